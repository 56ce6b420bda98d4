//! Runs the Markdown parser, and adjusts its events to what authors mean. They then have no HTML.

use std::ops::Range;

use pulldown_cmark::{BrokenLink, CowStr, Event, LinkType, Options, Parser, Tag, TagEnd};

use super::comments::{EMPTY_COMMENT, uncommented};
use super::dollars::with_literal_signs_escaped;
use super::html::without_html;
use super::images::FileImages;
use super::markdown::is_chinese;
use super::problem::Problems;

pub(crate) const OPTIONS: Options = Options::ENABLE_TABLES
    .union(Options::ENABLE_TASKLISTS)
    .union(Options::ENABLE_STRIKETHROUGH)
    .union(Options::ENABLE_FOOTNOTES);

/// The parser treats it like a letter. Unicode reserves it for internal use, so no text has it.
pub(super) const FILLER: &str = "\u{fdd0}";

/// Events, each with its line in the file.
pub(super) type Events = Vec<(u32, Event<'static>)>;

pub(super) struct LineEnds(Vec<usize>);

impl LineEnds {
    pub(super) fn of(text: &str) -> Self {
        Self(text.match_indices('\n').map(|(at, _)| at).collect())
    }

    /// Lines are counted from 1.
    pub(super) fn line_at(&self, offset: usize) -> u32 {
        self.0.partition_point(|end| *end < offset) as u32 + 1
    }

    pub(super) fn line_start(&self, offset: usize) -> usize {
        let earlier = &self.0[..self.line_at(offset) as usize - 1];
        earlier.last().map_or(0, |end| end + 1)
    }
}

/// The lines of `file` must end in `\n`.
pub(super) fn events(file: &str, images: &FileImages, problems: &mut Problems) -> Events {
    let source = uncommented(file, problems);
    let text = with_chinese_emphasis(&source.text);
    let (text, options) = match with_literal_signs_escaped(&text, OPTIONS) {
        Some(text) => (text, OPTIONS | Options::ENABLE_MATH),
        None => (text, OPTIONS),
    };
    let (ends, mut all, mut cell_end) = (LineEnds::of(&text), Vec::new(), 0);
    for (event, range) in parsed(&text, options, images) {
        let line = source.lines[ends.line_at(range.start) as usize - 1];
        match event {
            // Chinese has no spaces between words, so a wrapped line is joined without one.
            Event::SoftBreak if text[..range.start].trim_end().ends_with(is_chinese) => continue,
            Event::End(TagEnd::TableCell) => cell_end = range.end,
            Event::End(TagEnd::TableRow)
                if (text.get(cell_end..range.end)).is_some_and(|rest| {
                    !rest
                        .replace(EMPTY_COMMENT, "")
                        .trim_matches(['|', ' ', '\t', '\n'])
                        .is_empty()
                }) =>
            {
                problems.warn(line, text!(
                    "This row has more cells than the table's first, and the rest is left out. Add a column, or write \\| for a bar within a cell.",
                    "这一行的单元格比表头多，多出的不会显示。请增加一列，或把单元格里的竖线写成 \\|。"
                ));
            }
            _ => {}
        }
        all.push((line, event));
    }
    for line in unused_definitions(&text, options, &ends) {
        problems.warn(source.lines[line as usize - 1], text!(
            "This line defines a link that nothing uses, so it is not shown. Use or remove it, or begin it with \\[ if it is text.",
            "这一行定义的链接没有被引用，所以不会显示。请引用或删除它；如果它是正文，请以 \\[ 开头。"
        ));
    }
    without_html(all, images, problems)
}

/// The lines of the link definitions that are neither used nor meant as comments.
fn unused_definitions(text: &str, options: Options, ends: &LineEnds) -> Vec<u32> {
    if !text.contains("]:") {
        return Vec::new();
    }
    let mut parser = Parser::new_ext(text, options);
    let mut is_unused = vec![false; ends.line_at(text.len()) as usize + 1];
    for (label, link) in parser.reference_definitions().iter() {
        is_unused[ends.line_at(link.span.start) as usize] =
            label != "//" && !matches!(&*link.dest, "" | "#") && !link.dest.starts_with("data:");
    }
    while let Some(event) = parser.next() {
        if let Event::Start(Tag::Link { id, .. } | Tag::Image { id, .. }) = event
            && let Some(link) = parser.reference_definitions().get(&id)
        {
            is_unused[ends.line_at(link.span.start) as usize] = false;
        }
    }
    (0..)
        .zip(is_unused)
        .filter_map(|(line, is_unused)| is_unused.then_some(line))
        .collect()
}

pub(super) fn parsed(
    text: &str,
    options: Options,
    images: &FileImages,
) -> Vec<(Event<'static>, Range<usize>)> {
    let parser =
        Parser::new_with_broken_link_callback(text, options, Some(|link| restored(link, images)));
    let mut all = Vec::new();
    for (mut event, range) in parser.into_offset_iter() {
        match &mut event {
            // A single tilde usually means "about", or a range.
            Event::Start(Tag::Strikethrough) | Event::End(TagEnd::Strikethrough)
                if !text[range.start..].starts_with("~~") =>
            {
                event = Event::Text("~".into())
            }
            Event::Text(words)
            | Event::Code(words)
            | Event::InlineHtml(words)
            | Event::InlineMath(words)
            | Event::DisplayMath(words)
            | Event::Start(
                Tag::Link {
                    dest_url: words, ..
                }
                | Tag::Image {
                    dest_url: words, ..
                },
            ) if words.contains(FILLER) => *words = words.replace(FILLER, "").into(),
            _ => {}
        }
        if !matches!(&event, Event::Text(words) if words.is_empty()) {
            all.push((event.into_static(), range));
        }
    }
    all
}

/// The images were taken out of the text, so a reference such as `![Servers][image1]` has lost its
/// definition.
fn restored<'a>(link: BrokenLink<'a>, images: &FileImages) -> Option<(CowStr<'a>, CowStr<'a>)> {
    let is_image = link.link_type == LinkType::Reference && images.get(&link.reference).is_some();
    is_image.then(|| (link.reference, "".into()))
}

/// Markdown wants a space after `**注意：**`, which Chinese does not write. Between two letters, stars
/// can both begin and end emphasis, so a filler goes between them and the punctuation.
fn with_chinese_emphasis(text: &str) -> String {
    let is_punctuation =
        |sign: char| !sign.is_alphanumeric() && !sign.is_whitespace() && !"\\_*~".contains(sign);
    let (mut out, mut rest) = (String::new(), text);
    while let Some(at) = rest.find(['*', '~']) {
        out += &rest[..at];
        let after = rest[at..].trim_start_matches(['*', '~']);
        let signs = &rest[at..rest.len() - after.len()];
        // Punctuation that English shares may stand between Chinese words and a Latin one.
        let has_chinese = |words: Option<&str>| words.is_some_and(|it| it.contains(is_chinese));
        let ends_chinese =
            after.starts_with(char::is_alphabetic) && has_chinese(rest[..at].rsplit('\n').next());
        let begins_chinese =
            after.starts_with(['“', '‘']) && has_chinese(after.split(['*', '~', '\n']).next());
        let applies = matches!(signs, "**" | "***" | "~~")
            && (out.ends_with(is_chinese)
                || after.starts_with(is_chinese)
                || ends_chinese
                || begins_chinese);
        if applies && out.ends_with(is_punctuation) && after.starts_with(char::is_alphanumeric) {
            out.extend([FILLER, signs]);
        } else if applies
            && out.ends_with(char::is_alphanumeric)
            && after.starts_with(is_punctuation)
        {
            out.extend([signs, FILLER]);
        } else {
            out += signs;
        }
        rest = after;
    }
    out + rest
}
