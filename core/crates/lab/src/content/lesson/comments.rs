//! Takes the words out of a file's HTML comments before anything else reads it.
//!
//! Markdown overlooks a comment that begins within a block and has a blank line, or that has a `|`
//! in a table. Its author still expects it to be private.

use pulldown_cmark::{Event, Parser, Tag};

use super::LessonFiles;
use super::events::{LineEnds, OPTIONS};
use super::markdown::{our_fence, with_plain_spelling};
use super::problem::Problems;

/// This remains of a comment, because one can separate two blocks.
pub(super) const EMPTY_COMMENT: &str = "<!-- -->";

pub(super) struct Uncommented {
    pub(super) text: String,
    /// For each line of the text, its number in the file.
    pub(super) lines: Vec<u32>,
}

pub(super) fn uncommented(file: &str, problems: &mut Problems) -> Uncommented {
    let (mut code, mut limits) = (Vec::new(), Vec::new());
    let parsed = if file.contains("<!--") { file } else { "" };
    let mut block_start = 0;
    for (event, range) in Parser::new_ext(parsed, OPTIONS).into_offset_iter() {
        // A stray `<!--` must not remove chapters, commands or answers, on which grades depend.
        match event {
            Event::Start(Tag::Heading { .. }) => limits.push(range.start),
            Event::Start(Tag::Item) => block_start = range.start,
            Event::TaskListMarker(_) => limits.push(block_start),
            Event::Start(tag @ Tag::CodeBlock(_)) => {
                limits.extend(our_fence(&tag).map(|_| range.start));
                code.push(range);
            }
            Event::Code(_) => code.push(range),
            _ => {}
        }
    }
    let ends = LineEnds::of(file);
    let (mut text, mut lines, mut done) = (String::new(), vec![1], 0);
    for (at, _) in file.match_indices("<!--") {
        let next_code = code.get(code.partition_point(|range| range.end <= at));
        let is_escaped = (at - file[..at].trim_end_matches('\\').len()) % 2 == 1;
        if at < done || is_escaped || next_code.is_some_and(|range| range.contains(&at)) {
            continue;
        }
        text.extend([&file[done..at], EMPTY_COMMENT]);
        lines.extend(ends.line_at(done) + 1..=ends.line_at(at));
        let limit = limits.get(limits.partition_point(|start| *start <= at));
        let rest = &file[at + 2..limit.copied().unwrap_or(file.len())];
        let length = rest.find("-->").map(|end| end + 3).unwrap_or_else(|| {
            problems.warn(ends.line_at(at), text!(
                "This comment has no end before the next heading, answer or zab block, and hides only the text up to there. Begin it on a line of its own, and end it with -->.",
                "这条注释到下一个标题、选项或 zab 代码块时仍未结束，只有在那之前的文字会被隐藏。请让它另起一行，并用 --> 结束。"
            ));
            rest.trim_end().len()
        });
        done = at + 2 + length;
    }
    text += &file[done..];
    lines.extend(ends.line_at(done) + 1..=ends.line_at(file.len()));
    Uncommented { text, lines }
}

/// The same lesson for a link in a published article, from which anyone can recover the files.
pub fn without_comments(files: &LessonFiles) -> LessonFiles {
    LessonFiles {
        lesson: public_text(&files.lesson),
        translation: files.translation.as_deref().map(public_text),
    }
}

pub(crate) fn public_text(file: &str) -> String {
    uncommented(&with_plain_spelling(file), &mut Problems::default()).text
}
