//! Decides which `$` signs of a Markdown text enclose a formula.
//!
//! The Markdown parser takes nearly any pair of them for one, also in `$5-$10` and `$HOME/$USER`. So every other sign is escaped
//! before the text is parsed with formulas.

use std::ops::Range;

use pulldown_cmark::{Event, LinkType, Options, Parser, Tag, TagEnd};

/// Returns the text with a backslash before each `$` that neither begins nor ends a formula, or `None` if it has no formula.
pub(super) fn with_literal_signs_escaped(text: &str, options: Options) -> Option<String> {
    if !text.contains('$') {
        return None;
    }
    let (mut literal, mut has_formula) = (Vec::new(), false);
    for passage in signs(text, options) {
        let mut rest = &passage[..];
        while let Some((first, others)) = rest.split_first() {
            match others.first().filter(|it| encloses(text, first, it)) {
                Some(_) => (rest, has_formula) = (&others[1..], true),
                None => {
                    literal.extend(first.clone());
                    rest = others;
                }
            }
        }
    }
    let (mut out, mut done) = (String::new(), 0);
    for at in literal {
        out.extend([&text[done..at], "\\"]);
        done = at;
    }
    has_formula.then(|| out + &text[done..])
}

/// Returns the runs of unescaped `$` signs, grouped by the passage of running text in which they stand. A block, a table's cell
/// or a code span ends a passage.
fn signs(text: &str, options: Options) -> Vec<Vec<Range<usize>>> {
    let (mut all, mut passage, mut is_verbatim) = (Vec::new(), Vec::<Range<usize>>::new(), false);
    for (event, range) in Parser::new_ext(text, options).into_offset_iter() {
        match event {
            Event::Text(_) if !is_verbatim => {
                for (at, _) in text[range.clone()].match_indices('$') {
                    let (at, before) = (range.start + at, &text[..range.start + at]);
                    let backslashes = before.len() - before.trim_end_matches('\\').len();
                    match passage.last_mut() {
                        _ if backslashes % 2 == 1 => {}
                        Some(run) if run.end == at => run.end += 1,
                        _ => passage.push(at..at + 1),
                    }
                }
            }
            // LaTeX can look like emphasis or HTML, as in `$a*b*c$` or `$a<b>c$`.
            Event::Start(Tag::Emphasis | Tag::Strong | Tag::Strikethrough)
            | Event::End(TagEnd::Emphasis | TagEnd::Strong | TagEnd::Strikethrough)
            | Event::InlineHtml(_)
            | Event::SoftBreak
            | Event::HardBreak
            | Event::Text(_) => {}
            other => {
                is_verbatim = matches!(
                    other,
                    Event::Start(
                        Tag::CodeBlock(_)
                            | Tag::Link {
                                link_type: LinkType::Autolink | LinkType::Email,
                                ..
                            }
                    )
                );
                all.extend((!passage.is_empty()).then(|| std::mem::take(&mut passage)));
            }
        }
    }
    all
}

fn encloses(text: &str, opening: &Range<usize>, closing: &Range<usize>) -> bool {
    let (before, inside, after) = (
        &text[..opening.start],
        &text[opening.end..closing.start],
        &text[closing.end..],
    );
    let is_tight = inside.trim() == inside;
    match (opening.len(), closing.len()) {
        (2, 2) => {
            let margin = before.trim_end_matches([' ', '\t', '>']);
            is_tight || margin.is_empty() || margin.ends_with('\n')
        }
        (1, 1) => {
            is_tight
                && !before.ends_with(|it: char| it.is_ascii_alphanumeric())
                && !inside.ends_with(['/', ':', '=', ',', ';', '"'])
                && !begins_like_price(inside)
                && !continues_like_variable(after)
        }
        _ => false,
    }
}

/// Whether a number is followed by a word, as in `$5 or 6$`.
fn begins_like_price(inside: &str) -> bool {
    let (first, rest) = inside.split_once(' ').unwrap_or_default();
    first.starts_with(|it: char| it.is_ascii_digit())
        && first
            .bytes()
            .all(|it| it.is_ascii_digit() || b".,".contains(&it))
        && rest.bytes().take_while(u8::is_ascii_alphabetic).count() > 1
}

/// Whether the text after a `$` makes it a price or a variable. The endings in `$n$th` and `$x$s` do not.
fn continues_like_variable(after: &str) -> bool {
    let length = after.bytes().take_while(u8::is_ascii_alphanumeric).count();
    match &after[..length] {
        "" => after.starts_with(['{', '(']),
        word => !["s", "st", "nd", "rd", "th"].contains(&word),
    }
}
