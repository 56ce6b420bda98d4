//! Renders one Markdown text as a page of the manual.

use std::collections::BTreeMap;

use pulldown_cmark::html::push_html;
use pulldown_cmark::{Alignment, Event, HeadingLevel, Options, Parser, Tag, TagEnd};

/// The minimum number of sections for which a page gets a table of contents.
const SECTIONS_MIN: usize = 3;

pub(super) struct Document {
    /// The first heading, as HTML.
    title: String,
    /// The list items of the table of contents.
    sections: Vec<String>,
    body: String,
}

impl Document {
    /// Parses and renders `markdown`. `resolve` maps the address of each link and image to its published address, or to
    /// `None` to keep only its text.
    pub(super) fn new(markdown: &str, mut resolve: impl FnMut(&str) -> Option<String>) -> Self {
        let options = Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH;
        let source: Vec<Event> = Parser::new_ext(markdown, options).collect();
        let (mut title, mut sections, mut events) = (None, Vec::new(), Vec::new());
        let (mut anchors, mut links_kept) = (BTreeMap::new(), Vec::new());
        let mut table = Table::default();
        for (at, mut event) in source.iter().cloned().enumerate() {
            match &mut event {
                Event::Start(Tag::Heading { level, id, .. }) => {
                    let text = heading_text(&source[at..]);
                    let anchor = anchor(&text, &mut anchors);
                    let text = rendered([Event::Text(text.into())]);
                    if *level == HeadingLevel::H2 {
                        sections.push(format!("<li><a href=\"#{anchor}\">{text}</a></li>"));
                    }
                    title.get_or_insert(text);
                    *id = Some(anchor.into());
                }
                Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                    let address = resolve(dest_url);
                    links_kept.push(address.is_some());
                    let Some(address) = address else { continue };
                    *dest_url = address.into();
                }
                Event::End(TagEnd::Link | TagEnd::Image) if links_kept.pop() == Some(false) => {
                    continue;
                }
                // Make code blocks focusable, so that keyboard users can scroll them sideways.
                Event::Start(Tag::CodeBlock(_)) => {
                    event = Event::Html("<pre tabindex=\"0\"><code>".into());
                }
                // A browser would show a line break between Chinese characters as a space.
                Event::SoftBreak if is_inside_chinese(&source, at) => continue,
                _ => {}
            }
            events.push(table.tag(&event).map_or(event, |it| Event::Html(it.into())));
        }
        Self {
            title: title.unwrap_or_default(),
            sections,
            // Turn empty header cells into plain cells, or screen readers would announce an empty header for every cell
            // below them.
            body: rendered(events).replace("<th></th>", "<td></td>"),
        }
    }

    /// The complete HTML file. `up` is the relative path from it to the folder of the built ZabLab page.
    pub(super) fn html(&self, up: &str, is_chinese: bool) -> String {
        let [lang, index, manual, open, contents] = match is_chinese {
            true => [
                "zh-CN",
                "index.zh-CN",
                "ZabLab 手册",
                "打开 ZabLab",
                "本页内容",
            ],
            false => [
                "en",
                "index",
                "ZabLab manual",
                "Open ZabLab",
                "On this page",
            ],
        };
        let Self { title, body, .. } = self;
        // The table of contents is written twice, once inside a `<details>` for narrow windows. The style sheet shows one
        // of the two, because CSS cannot open a closed `<details>` in a wide window.
        let list = format!("<ul>{}</ul>", self.sections.concat());
        let nav = match self.sections.len() < SECTIONS_MIN {
            true => String::new(),
            false => format!(
                "<nav aria-label=\"{contents}\"><details><summary>{contents}</summary>{list}</details>\
                 <div><b>{contents}</b>{list}</div></nav>\n"
            ),
        };
        format!(
            "<!DOCTYPE html>\n<html lang=\"{lang}\">\n<head>\n<meta charset=\"utf-8\">\n\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
             <title>{title} · {manual}</title>\n<link rel=\"icon\" href=\"data:,\">\n\
             <link rel=\"stylesheet\" href=\"{up}manual/manual.css\">\n</head>\n<body>\n\
             <header><a href=\"{up}manual/{index}.html\">{manual}</a><a href=\"{up}index.html\">{open}</a></header>\n\
             {nav}<main>\n{body}</main>\n</body>\n</html>\n"
        )
    }
}

/// The state for writing table tags ourselves. pulldown-cmark would align cells with inline styles, which the content
/// security policy forbids.
#[derive(Default)]
struct Table {
    alignments: Vec<Alignment>,
    column: usize,
    is_in_head: bool,
}

impl Table {
    fn tag(&mut self, event: &Event) -> Option<String> {
        let cell = if self.is_in_head { "th" } else { "td" };
        Some(match event {
            Event::Start(Tag::Table(alignments)) => {
                self.alignments.clone_from(alignments);
                "<div class=\"table\" tabindex=\"0\"><table>".to_owned()
            }
            Event::Start(tag @ (Tag::TableHead | Tag::TableRow)) => {
                (self.column, self.is_in_head) = (0, *tag == Tag::TableHead);
                return None;
            }
            Event::Start(Tag::TableCell) => {
                self.column += 1;
                match self.alignments.get(self.column - 1) {
                    Some(Alignment::Right) => format!("<{cell} class=\"right\">"),
                    Some(Alignment::Center) => format!("<{cell} class=\"center\">"),
                    _ => format!("<{cell}>"),
                }
            }
            Event::End(TagEnd::TableCell) => format!("</{cell}>"),
            Event::End(TagEnd::Table) => "</tbody></table></div>\n".to_owned(),
            _ => return None,
        })
    }
}

fn rendered<'a>(events: impl IntoIterator<Item = Event<'a>>) -> String {
    let mut html = String::new();
    push_html(&mut html, events.into_iter());
    html
}

/// The plain text of the heading that these events begin with.
fn heading_text(events: &[Event]) -> String {
    let is_end = |it: &&Event| matches!(it, Event::End(TagEnd::Heading(_)));
    let inside = events.iter().take_while(|it| !is_end(it));
    let texts = inside.filter_map(|event| match event {
        Event::Text(text) | Event::Code(text) => Some(&**text),
        _ => None,
    });
    texts.collect()
}

/// The anchor that GitHub gives a heading, so that the same link works on GitHub and in the manual. `used` counts how often
/// each anchor has occurred, because repeated ones get a number.
fn anchor(heading: &str, used: &mut BTreeMap<String, usize>) -> String {
    let mut anchor = heading.to_lowercase().replace(' ', "-");
    anchor.retain(|c| c.is_alphanumeric() || "-_".contains(c));
    let count = used.entry(anchor.clone()).or_default();
    *count += 1;
    match *count - 1 {
        0 => anchor,
        earlier => format!("{anchor}-{earlier}"),
    }
}

fn is_inside_chinese(events: &[Event], at: usize) -> bool {
    let is_wide = |c: char| c >= '\u{2e80}';
    let text = |at: usize| match events.get(at) {
        Some(Event::Text(text)) => &**text,
        _ => "",
    };
    text(at - 1).ends_with(is_wide) && text(at + 1).starts_with(is_wide)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn document(markdown: &str) -> Document {
        Document::new(markdown, |_| None)
    }

    #[test]
    fn headings_get_the_anchors_of_github() {
        let page = document("# A <b\n## `zoo.cfg`, and my_id\n## 课程：单元\n## 课程：单元");
        assert_eq!(page.title, "A &lt;b");
        for id in ["zoocfg-and-my_id", "课程单元", "课程单元-1"] {
            assert!(page.body.contains(&format!("<h2 id=\"{id}\">")), "{id}");
            assert!(page.html("", false).contains(&format!("href=\"#{id}\"")));
        }
    }

    #[test]
    fn cells_are_aligned_by_class() {
        let body = document("| a | b |\n| --- | ---: |\n| c | 1 |").body;
        assert!(
            body.contains("<th>a</th><th class=\"right\">b</th>"),
            "{body}"
        );
        assert!(
            body.contains("<td>c</td><td class=\"right\">1</td>"),
            "{body}"
        );
    }

    #[test]
    fn a_line_break_is_a_space_except_between_chinese_characters() {
        assert_eq!(document("甲，\n乙\nLeader").body, "<p>甲，乙\nLeader</p>\n");
    }
}
