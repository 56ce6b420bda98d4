//! Replaces the HTML in a lesson: a tag that Markdown can express becomes that, and any other
//! becomes text, with a warning.

use std::collections::BTreeSet;

use pulldown_cmark::{Event, LinkType, Options, Parser, Tag, TagEnd};

use super::comments::EMPTY_COMMENT;
use super::dollars::with_literal_signs_escaped;
use super::events::{Events, FILLER, parsed};
use super::images::FileImages;
use super::problem::Problems;

/// A tag with any other attribute may mean more than its replacement would show.
const ATTRIBUTES: [&str; 9] = [
    "align", "alt", "class", "height", "loading", "src", "style", "title", "width",
];

pub(super) fn without_html(events: Events, images: &FileImages, problems: &mut Problems) -> Events {
    let (mut out, mut is_in_title, mut warned_line) = (Vec::new(), false, 0);
    let events = with_blocks_as_paragraphs(events, images, problems);
    let (mut closed, mut text_lines) = (BTreeSet::new(), BTreeSet::new());
    for (line, event) in &events {
        match event {
            Event::InlineHtml(tag) => {
                closed.extend(tag.strip_prefix("</").map(|name| format!("<{name}")))
            }
            Event::Text(text) if !text.trim().is_empty() => {
                text_lines.insert(*line);
            }
            _ => {}
        }
    }
    for (line, event) in events {
        match &event {
            // A chapter's id is made of its heading as written, and links and scores depend on it.
            Event::Start(Tag::Heading { level, .. }) => is_in_title = *level as u8 <= 2,
            Event::End(TagEnd::Heading(_)) => is_in_title = false,
            _ => {}
        }
        let (Event::InlineHtml(html) | Event::Html(html)) = event else {
            out.push((line, event));
            continue;
        };
        // Within text and without an end tag, it is probably a word, as in `List<Div>`.
        let is_word = matches!(&*html.to_ascii_lowercase(), "<p>" | "<div>" | "<center>")
            && text_lines.contains(&line)
            && !closed.contains(&*html);
        if let Some(events) = replacement(&html).filter(|_| !is_in_title && !is_word) {
            out.extend(events.into_iter().map(|event| (line, event)));
        } else if &*html != EMPTY_COMMENT {
            if !html.starts_with("</") && std::mem::replace(&mut warned_line, line) != line {
                let tag: String = html.chars().take(40).collect();
                problems.warn(line, text!(
                    "The HTML tag {tag} is shown as text. Write Markdown instead, or put it between backticks if you mean the text.",
                    "HTML 标签 {tag} 会原样显示为文字。请改用 Markdown；如果本来就想显示它，请用反引号括起来。"; tag
                ));
            }
            out.push((line, Event::Text(html)));
        }
    }
    out
}

/// The parser does not look into a block of HTML. Behind a letter and on one line, the same text is
/// a paragraph, in which it finds the tags and the entities.
fn with_blocks_as_paragraphs(
    events: Events,
    images: &FileImages,
    problems: &mut Problems,
) -> Events {
    let (mut flattened, mut warned_line) = (None, 0);
    let (mut out, mut block, mut lines) = (Vec::new(), String::new(), Vec::new());
    for (line, event) in events {
        match event {
            Event::Start(Tag::HtmlBlock) => (block, lines) = (FILLER.to_owned(), vec![(0, line)]),
            Event::Html(text) | Event::Text(text) if !block.is_empty() => {
                flattened = flattened.or_else(|| begins_block(text.trim()).then_some(line));
                lines.push((block.len(), line));
                block.extend([text.trim(), " "]);
            }
            Event::End(TagEnd::HtmlBlock) => {
                if let Some(line) = flattened.take() {
                    problems.warn(line, text!(
                        "This Markdown is directly below HTML, so it is read as running text. Leave a blank line above it.",
                        "这段 Markdown 紧接在 HTML 之后，会被当成普通文字。请在它上方空一行。"
                    ));
                }
                let has_formula = with_literal_signs_escaped(&block, Options::empty()).is_some();
                for (event, range) in parsed(&block, Options::ENABLE_STRIKETHROUGH, images) {
                    let after = lines.partition_point(|(start, _)| *start <= range.start);
                    let (line, rest) = (lines[after - 1].1, &block[range.start..]);
                    if let Event::Text(text) = &event
                        && (rest.starts_with("[^")
                            || rest.starts_with("][")
                            || has_formula && text.contains('$'))
                        && std::mem::replace(&mut warned_line, line) != line
                    {
                        problems.warn(line, text!(
                            "After a leading tag or comment, formulas, footnotes and reference links are shown as typed. Leave a blank line before this text.",
                            "紧跟在行首标签或注释后的公式、脚注和引用式链接会原样显示。请在这段文字之前空一行。"
                        ));
                    }
                    out.push((line, event));
                }
                block.clear();
            }
            other => out.push((line, other)),
        }
    }
    out
}

fn begins_block(line: &str) -> bool {
    line.starts_with('|')
        || matches!(
            Parser::new_ext(line, Options::empty()).next(),
            Some(Event::Start(
                Tag::Heading { .. } | Tag::CodeBlock(_) | Tag::List(_)
            ))
        )
        || line.starts_with("> ")
}

fn replacement(tag: &str) -> Option<Vec<Event<'static>>> {
    let inside = tag
        .strip_suffix('>')?
        .trim_start_matches('<')
        .trim_matches('/');
    let (name, rest) = inside
        .split_once(char::is_whitespace)
        .unwrap_or((inside, ""));
    let attributes = attributes(rest)?;
    let value = |wanted: &str| {
        let (_, value) = attributes.iter().find(|(name, _)| *name == wanted)?;
        Some((*value).to_owned())
    };
    Some(match &*name.to_ascii_lowercase() {
        "br" => vec![Event::HardBreak],
        // A style can hide the text inside, so the author has to hear that it does not apply.
        "p" | "div" | "center" if value("style").is_none() => vec![Event::SoftBreak],
        "img" => vec![
            Event::Start(Tag::Image {
                link_type: LinkType::Inline,
                dest_url: value("src")?.into(),
                title: "".into(),
                id: "".into(),
            }),
            Event::Text(value("alt").unwrap_or_default().into()),
            Event::End(TagEnd::Image),
        ],
        _ => return None,
    })
}

/// Returns the names and values, or `None` if a name is unknown.
fn attributes(mut text: &str) -> Option<Vec<(&'static str, &str)>> {
    let mut all = Vec::new();
    while !text.trim().is_empty() {
        let (name, rest) = text.split_once('=')?;
        let name = ATTRIBUTES
            .into_iter()
            .find(|known| name.trim().eq_ignore_ascii_case(known))?;
        let rest = rest.trim_start();
        let (value, after) = match rest.chars().next()? {
            quote @ ('"' | '\'') => rest[1..].split_once(quote)?,
            _ => rest.split_once(char::is_whitespace).unwrap_or((rest, "")),
        };
        all.push((name, value));
        text = after;
    }
    Some(all)
}
