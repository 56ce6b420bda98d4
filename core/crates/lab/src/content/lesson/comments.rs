//! Takes the words out of a file's HTML comments before anything else reads it.
//!
//! Markdown overlooks a comment that begins within a block and has a blank line, or that has a `|`
//! in a table. Its author still expects it to be private.

use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};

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

/// The kinds of code, which differ in what `<!--` means there.
#[derive(Clone, Copy, PartialEq)]
enum Code {
    Literal,
    Indented,
    Settings,
}

pub(super) fn uncommented(file: &str, problems: &mut Problems) -> Uncommented {
    let (mut code, mut limits, mut table_ends) = (Vec::new(), Vec::new(), Vec::new());
    let parsed = if file.contains("<!--") { file } else { "" };
    let (ends, mut block_start) = (LineEnds::of(file), 0);
    for (event, range) in Parser::new_ext(parsed, OPTIONS).into_offset_iter() {
        // A stray `<!--` must not remove chapters, commands or answers, on which grades depend.
        match event {
            Event::Start(Tag::Heading { .. }) => limits.push(range.start),
            Event::Start(Tag::Item) => block_start = range.start,
            Event::TaskListMarker(_) => limits.push(block_start),
            Event::Start(Tag::Table(_)) => table_ends.push(range.end),
            Event::Start(tag @ Tag::CodeBlock(_)) => {
                limits.push(ends.line_start(range.start));
                let kind = match our_fence(&tag) {
                    Some(info) if !info.starts_with("zab") => Code::Settings,
                    _ if tag == Tag::CodeBlock(CodeBlockKind::Indented) => Code::Indented,
                    _ => Code::Literal,
                };
                code.push((range, kind));
            }
            Event::Code(_) => code.push((range, Code::Literal)),
            _ => {}
        }
    }
    let (mut text, mut lines, mut done) = (String::new(), vec![1], 0);
    for (at, _) in file.match_indices("<!--") {
        let next_code = code.get(code.partition_point(|(range, _)| range.end <= at));
        let kind = next_code.and_then(|(range, kind)| range.contains(&at).then_some(*kind));
        let (line, before) = (ends.line_at(at), &file[ends.line_start(at)..at]);
        let is_escaped = (before.len() - before.trim_end_matches('\\').len()) % 2 == 1;
        let begins_line = before.trim_end_matches([' ', '\t', '>']).is_empty();
        let (remains, length) = match kind {
            _ if at < done || is_escaped => continue,
            Some(Code::Indented) if begins_line => {
                problems.warn(line, text!(
                    "This comment is indented, so it is shown as code. Move it to the left margin, or between ``` fences if you mean to show it.",
                    "这条注释有缩进，会显示为代码。请顶格写；如果本来就想显示它，请放进 ``` 代码块。"
                ));
                continue;
            }
            Some(Code::Settings) if !is_literal_setting(before) => {
                ("", length_in_setting(&file[at + 2..], line, problems))
            }
            Some(_) => continue,
            None => {
                let limit = limits.get(limits.partition_point(|start| *start <= at));
                let rest = &file[at + 2..limit.copied().unwrap_or(file.len())];
                let length = length_in_text(rest, begins_line, line, problems);
                if table_ends.binary_search(&(at - before.len())).is_ok()
                    && rest[length..]
                        .lines()
                        .nth(1)
                        .is_some_and(|next| next.contains('|'))
                {
                    problems.warn(line, text!(
                        "This comment ends the table, and the rows below it are shown as text. Move it below the table.",
                        "表格到这条注释就结束了，后面的行会显示为文字。请把注释移到表格下方。"
                    ));
                }
                (EMPTY_COMMENT, length)
            }
        };
        text.extend([&file[done..at], remains]);
        lines.extend(ends.line_at(done) + 1..=line);
        done = at + 2 + length;
    }
    text += &file[done..];
    lines.extend(ends.line_at(done) + 1..=ends.line_at(file.len()));
    Uncommented { text, lines }
}

fn length_in_text(rest: &str, begins_line: bool, line: u32, problems: &mut Problems) -> usize {
    let Some(length) = rest.find("-->").map(|end| end + 3) else {
        problems.warn(line, text!(
            "This comment has no end before the next heading, answer or code block, and hides only the text up to there. Begin it on a line of its own, and end it with -->.",
            "这条注释到下一个标题、选项或代码块时仍未结束，只有在那之前的文字会被隐藏。请让它另起一行，并用 --> 结束。"
        ));
        return rest.trim_end().len();
    };
    let is_blank = |text: &str| text.trim_matches([' ', '\t', '>']).is_empty();
    if !begins_line && rest[..length].lines().any(is_blank) {
        problems.warn(line, text!(
            "This comment hides several paragraphs, up to the next -->. Begin it on a line of its own, or put <!-- between backticks if you mean the text.",
            "这条注释会隐藏下一个 --> 之前的多个段落。请让它另起一行；如果本来就想显示 <!--，请用反引号括起来。"
        ));
    }
    length
}

/// The comment ends with its line, because grades depend on the settings below.
fn length_in_setting(rest: &str, line: u32, problems: &mut Problems) -> usize {
    let rest = rest.lines().next().unwrap_or_default();
    rest.find("-->").map(|end| end + 3).unwrap_or_else(|| {
        problems.warn(
            line,
            text!(
                "A comment among settings hides only the rest of its line. End it there with -->.",
                "设置里的注释只能隐藏本行余下的内容。请在本行用 --> 结束。"
            ),
        );
        rest.len()
    })
}

/// Whether a setting that begins with `before` goes on with code or with a znode's data.
fn is_literal_setting(before: &str) -> bool {
    let key = before.split([':', '：']).next().unwrap_or_default();
    match &*key.trim().to_ascii_lowercase() {
        "data" => true,
        "goal" | "offer" | "fact" => before.matches(['"', '“', '”']).count() % 2 == 1,
        _ => before.matches('`').count() % 2 == 1,
    }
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
