//! A lesson's text as numbered lines, each with its syntactic role, and edits of that text.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};

/// The syntactic role of a line in a lesson.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LineRole {
    /// Prose, or a blank line.
    #[default]
    Text,
    /// The first `#` heading.
    Title,
    /// The heading of a chapter or of a task.
    Chapter,
    /// A heading with answers below it.
    Question,
    /// The first line of an answer.
    Answer,
    /// A line of the block quote below an answer, which is the feedback for choosing that answer.
    Reply,
    /// The first or the last line of a code block.
    Fence,
    /// A line of script, in a code block tagged `zab`.
    Script,
    /// A line of a code block tagged `zab check`.
    Check,
    /// A line of settings, in a code block tagged `lesson`, `map`, `task` or `write`.
    Setting,
    /// A line of any other code block.
    Code,
}

/// The kind of each line of a text whose lines end in `\n`.
pub fn line_kinds(text: &str) -> Vec<LineRole> {
    LessonLines::of(text).kinds
}

/// An edit of the lesson's text. It is a single replacement, so that one undo reverts it. The ranges count UTF-16 code units, as
/// browsers do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    /// The range to remove, in the text before the edit.
    pub replaced: Range<u32>,
    /// The text to insert.
    pub text: String,
    /// The range to select afterwards, in the text after the edit.
    pub selected: Range<u32>,
}

/// Returns the line number, counted from 1, at an offset in UTF-16 code units.
pub fn line_at_offset(text: &str, offset: u32) -> u32 {
    let before = text.encode_utf16().take(offset as usize);
    before.filter(|it| *it == u16::from(b'\n')).count() as u32 + 1
}

/// The offset in UTF-16 of the end of a line.
pub fn end_of_line(text: &str, line: u32) -> u32 {
    let lines = text.split('\n').take(line as usize);
    let with_breaks: u32 = lines.map(|it| units(it) + 1).sum();
    with_breaks.saturating_sub(1)
}

fn units(text: &str) -> u32 {
    text.encode_utf16().count() as u32
}

/// The lines of a lesson's text, each with its role. Line numbers count from 1.
#[derive(Clone, Debug, Default)]
pub(super) struct LessonLines {
    texts: Vec<String>,
    kinds: Vec<LineRole>,
    /// The code blocks that the check reads besides the script: maps, experiments, the task and its
    /// solution.
    checked_blocks: Vec<Range<u32>>,
    maps: Vec<Range<u32>>,
    /// The first line of the first `task` block.
    task: Option<u32>,
}

impl LessonLines {
    pub(super) fn of(text: &str) -> Self {
        let texts: Vec<String> = text.split('\n').map(str::to_owned).collect();
        let ends: Vec<usize> = text.match_indices('\n').map(|(at, _)| at).collect();
        let index = |offset| ends.partition_point(|end| *end < offset);
        let mut kinds = vec![LineRole::Text; texts.len()];
        let (mut checked_blocks, mut maps) = (Vec::new(), Vec::new());
        let mut task = None;
        let options = Options::ENABLE_TABLES
            | Options::ENABLE_TASKLISTS
            | Options::ENABLE_YAML_STYLE_METADATA_BLOCKS;
        let (mut depth, mut has_begun, mut minor_heading) = (0_usize, false, None);
        let (mut block, mut is_in_question) = (None, false);
        for (event, range) in Parser::new_ext(text, options).into_offset_iter() {
            let (first, last) = (index(range.start), index(range.end.max(1) - 1));
            let rows = first..=last.max(first);
            match &event {
                Event::Start(Tag::Heading { level, .. }) if depth == 0 => {
                    (minor_heading, is_in_question) = (None, false);
                    match *level as usize {
                        1 if !has_begun => kinds[first] = LineRole::Title,
                        1 | 2 => kinds[first] = LineRole::Chapter,
                        _ => minor_heading = Some(first),
                    }
                    has_begun |= minor_heading.is_none();
                }
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) if depth == 0 => {
                    kinds[rows].fill(LineRole::Fence);
                    block = Some(kind_in_block(info));
                    let info = info.to_lowercase();
                    let words: Vec<&str> = info.split_whitespace().collect();
                    let lines = first as u32 + 1..last as u32 + 2;
                    match words[..] {
                        ["task"] => task = task.or(Some(lines.start)),
                        ["map" | "experiment"] => maps.push(lines.clone()),
                        _ => {}
                    }
                    if matches!(
                        words[..],
                        ["map" | "experiment" | "task"] | ["zab", "solution"]
                    ) {
                        checked_blocks.push(lines);
                    }
                }
                Event::Text(_) if let Some(kind) = block => kinds[rows].fill(kind),
                Event::TaskListMarker(_) => {
                    (kinds[first], is_in_question) = (LineRole::Answer, true);
                    if let Some(heading) = minor_heading {
                        kinds[heading] = LineRole::Question;
                    }
                }
                Event::Start(Tag::BlockQuote(_)) if is_in_question => {
                    let quoted = kinds[rows].iter_mut().filter(|it| **it == LineRole::Text);
                    quoted.for_each(|it| *it = LineRole::Reply);
                }
                _ => {}
            }
            match event {
                Event::Start(_) => depth += 1,
                Event::End(_) => (depth, block) = (depth.saturating_sub(1), None),
                _ => {}
            }
        }
        Self {
            texts,
            kinds,
            checked_blocks,
            maps,
            task,
        }
    }

    /// All line numbers.
    pub(super) fn all(&self) -> Range<u32> {
        1..self.texts.len() as u32 + 1
    }

    pub(super) fn text(&self, line: u32) -> &str {
        let found = self.texts.get((line as usize).wrapping_sub(1));
        found.map_or("", String::as_str)
    }

    pub(super) fn kind(&self, line: u32) -> LineRole {
        let found = self.kinds.get((line as usize).wrapping_sub(1));
        found.copied().unwrap_or_default()
    }

    /// Returns the lines in `among` that have this kind.
    pub(super) fn of_kind(
        &self,
        kind: LineRole,
        among: Range<u32>,
    ) -> impl DoubleEndedIterator<Item = u32> {
        among.filter(move |it| self.kind(*it) == kind)
    }

    /// Returns the lines of the chapter that contains `line`, from its heading to the next chapter. For a line before the first
    /// chapter, it returns all lines before that chapter.
    pub(super) fn section(&self, line: u32) -> Range<u32> {
        let all = self.all();
        let start = self.of_kind(LineRole::Chapter, 1..line + 1).next_back();
        let end = self.of_kind(LineRole::Chapter, line + 1..all.end).next();
        start.unwrap_or(all.start)..end.unwrap_or(all.end)
    }

    /// The question that a line belongs to, from its heading to the next question or chapter.
    pub(super) fn question(&self, line: u32) -> Option<Range<u32>> {
        let section = self.section(line);
        let mut before = self.of_kind(LineRole::Question, section.start..line + 1);
        let mut after = self.of_kind(LineRole::Question, line + 1..section.end);
        Some(before.next_back()?..after.next().unwrap_or(section.end))
    }

    /// Returns the value if the line has the form `key: value` and is one of the lesson's settings.
    pub(super) fn setting(&self, line: u32, key: &str) -> Option<&str> {
        let (found, value) = self.text(line).split_once([':', '：'])?;
        let is_it = self.kind(line) == LineRole::Setting && found.trim().eq_ignore_ascii_case(key);
        is_it.then(|| value.trim())
    }

    pub(super) fn is_in_checked_block(&self, line: u32) -> bool {
        self.checked_blocks.iter().any(|it| it.contains(&line))
    }

    pub(super) const fn has_task(&self) -> bool {
        self.task.is_some()
    }

    /// Whether the line is anywhere in the section of the task.
    pub(super) fn is_in_task(&self, line: u32) -> bool {
        self.task
            .is_some_and(|task| self.section(task).contains(&line))
    }

    pub(super) fn is_in_map(&self, line: u32) -> bool {
        self.maps.iter().any(|block| block.contains(&line))
    }

    /// Adds a block at the end of a section, with an empty line on both sides.
    pub(super) fn append(&self, section: &Range<u32>, block: &str, selected: Selected) -> Edit {
        let is_filled = |line: &u32| !self.text(*line).trim().is_empty();
        let behind = section
            .clone()
            .rfind(is_filled)
            .map_or(section.start, |it| it + 1);
        let gap = if section.end < self.all().end {
            "\n"
        } else {
            ""
        };
        let text = format!("\n{block}{gap}");
        self.replace(behind..section.end, &text, selected)
    }

    /// Returns the edit that replaces whole lines with `text`, or inserts it before a line if the range is empty. `text` must end
    /// in a line break.
    pub(super) fn replace(&self, lines: Range<u32>, text: &str, wanted: Selected) -> Edit {
        let offset = |line: u32| -> u32 { (1..line).map(|it| units(self.text(it)) + 1).sum() };
        let end_of_text = offset(self.all().end) - 1;
        let (start, end) = (offset(lines.start), offset(lines.end));
        // The last line does not end in a line break, so text that is appended after it must start with one.
        let text = match start > end_of_text {
            true => format!("\n{text}"),
            false => text.to_owned(),
        };
        let start = start.min(end_of_text);
        let (found, len) = match wanted {
            Selected::Words(words) => (text.find(words), units(words)),
            Selected::Behind(words) => (text.rfind(words).map(|at| at + words.len()), 0),
        };
        let from = start + units(&text[..found.unwrap_or_default()]);
        Edit {
            replaced: start..end.min(end_of_text),
            text,
            selected: from..from + len,
        }
    }
}

/// Where the cursor is after an edit.
#[derive(Clone, Copy, Debug)]
pub(super) enum Selected<'a> {
    /// Selects the first occurrence of these words in the new text.
    Words(&'a str),
    /// Puts the cursor after the last occurrence of these words in the new text.
    Behind(&'a str),
}

fn kind_in_block(info: &str) -> LineRole {
    let info = info.to_lowercase();
    match info.split_whitespace().collect::<Vec<_>>()[..] {
        ["zab"] => LineRole::Script,
        ["zab", "check"] => LineRole::Check,
        ["lesson" | "map" | "task" | "write"] => LineRole::Setting,
        _ => LineRole::Code,
    }
}
