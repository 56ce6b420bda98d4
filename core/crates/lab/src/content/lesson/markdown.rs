//! Parses Markdown into the blocks that a lesson consists of, each with its line number.

use std::sync::Arc;

use pulldown_cmark::{CodeBlockKind, Event, Tag};

use super::claim_span::is_claim;
use super::events::events;
use super::images::{FileImages, not_carried};
use super::problem::Problems;
use super::prose::{Element, FormulaLines, Node, plain, push};
use super::slugs::Slugs;
use super::{Formula, Image};

/// The maximum nesting depth of formatting. Anything deeper is flattened, so that no file can overflow the stack.
const DEPTH_MAX: usize = 12;

pub(super) enum Block {
    /// A heading with its level, counted from 1, and its text.
    Heading(u8, Vec<Node>),
    /// A fenced code block tagged `zab` (script), or `lesson`, `task` or `write` (settings): its info string in lower case, and
    /// its text.
    Fence(String, String),
    Answers(Vec<AnswerItem>),
    Prose(Node),
}

/// One answer to a question, written as an item of a Markdown task list (`- [x] …`).
#[derive(Debug)]
pub(super) struct AnswerItem {
    pub(super) line: u32,
    pub(super) is_right: bool,
    pub(super) text: String,
    /// The answer's code spans that begin with `expect`.
    pub(super) claims: Vec<String>,
    pub(super) reply: Vec<Node>,
}

/// An element whose end has not been read yet.
struct OpenElement<'a> {
    tag: Tag<'a>,
    line: u32,
    nodes: Vec<Node>,
    /// For a list item with a checkbox, whether the box is checked.
    tick: Option<bool>,
    /// For a list, the line number of each item, and whether its checkbox is checked (`None` if it has none).
    items: Vec<(u32, Option<bool>)>,
}

/// What the blocks of one file need and produce besides their text.
pub(super) struct FileContext<'a> {
    pub(super) images: &'a FileImages,
    pub(super) formula_lines: &'a mut FormulaLines,
    pub(super) problems: &'a mut Problems,
    pub(super) headings: Slugs,
    /// The links to headings, each with its line and the slug that it names.
    pub(super) heading_links: Vec<(u32, String)>,
}

/// The addresses of the images that a text shows.
pub(super) fn image_addresses(text: &str, images: &FileImages) -> Vec<String> {
    if !text.contains("![") && !text.contains('<') {
        return Vec::new();
    }
    let events = events(&with_plain_spelling(text), images, &mut Problems::default());
    let address = |(_, event)| match event {
        Event::Start(Tag::Image { dest_url, .. }) => Some(dest_url.into_string()),
        _ => None,
    };
    events.into_iter().filter_map(address).collect()
}

/// Parses a text whose lines end in `\n` into blocks, each with its line number.
pub(super) fn blocks(text: &str, file: &mut FileContext) -> Vec<(u32, Block)> {
    let (mut blocks, mut stack, mut too_deep) = (Vec::new(), Vec::<OpenElement>::new(), 0);
    for (line, event) in events(text, file.images, file.problems) {
        let is_full = stack.len() == DEPTH_MAX;
        match (event, stack.last_mut()) {
            (Event::Start(_), _) if is_full => too_deep += 1,
            (Event::Start(tag), _) => stack.push(OpenElement {
                tag,
                line,
                nodes: Vec::new(),
                tick: None,
                items: Vec::new(),
            }),
            (Event::End(_), _) if too_deep > 0 => too_deep -= 1,
            (Event::End(_), _) => match (stack.pop(), stack.last_mut()) {
                (Some(open), Some(outer)) => {
                    outer.items.push((open.line, open.tick));
                    for node in nodes(open, file) {
                        push(&mut outer.nodes, node);
                    }
                }
                (Some(open), None) => {
                    let line = open.line;
                    blocks.extend(block(open, file).map(|it| (line, it)));
                }
                (None, _) => {}
            },
            (Event::TaskListMarker(tick), _) => {
                if let Some(item) = stack.iter_mut().rfind(|it| it.tag == Tag::Item) {
                    item.tick = Some(tick);
                }
            }
            (Event::FootnoteReference(label), Some(open)) => {
                let mark = vec![Node::Text(format!("[{label}]"))];
                open.nodes.push(Node::Element(
                    Element::FootnoteMark(label.to_lowercase()),
                    mark,
                ));
            }
            (Event::Text(it), Some(open)) => {
                push(&mut open.nodes, Node::Text(it.into_string()));
            }
            (Event::Code(code), Some(open)) => open.nodes.push(Node::Code(code.into_string())),
            (Event::InlineMath(latex), Some(open)) => {
                push(&mut open.nodes, formula(&latex, "$", line, file.problems));
            }
            (Event::DisplayMath(latex), Some(open)) => {
                push(&mut open.nodes, formula(&latex, "$$", line, file.problems));
            }
            (Event::SoftBreak, Some(open)) => push(&mut open.nodes, Node::Text(" ".to_owned())),
            (Event::HardBreak, Some(open)) => open.nodes.push(Node::Break),
            _ => {}
        }
    }
    blocks
}

/// Whether this is a Chinese character or a full-width punctuation mark.
pub(super) const fn is_chinese(sign: char) -> bool {
    matches!(sign, '\u{3000}'..='\u{9fff}' | '\u{ff00}'..='\u{ffef}')
}

/// Converts a formula, or keeps it as the author typed it, between its `signs`.
fn formula(latex: &str, signs: &str, line: u32, problems: &mut Problems) -> Node {
    match Formula::new(latex, signs == "$$") {
        Ok(formula) => Node::Formula(Arc::new(formula)),
        Err(why) => {
            problems.warn(line, text!(
                "This formula is shown as text. {why} If it is no formula, write \\$ for the dollar sign.",
                "这个公式只显示为文字。{why}如果这不是公式，请把美元符号写成 \\$。"; why
            ));
            Node::Text(format!("{signs}{latex}{signs}"))
        }
    }
}

fn raw_text(nodes: Vec<Node>) -> String {
    match nodes.into_iter().next() {
        Some(Node::Text(text)) => text,
        _ => String::new(),
    }
}

/// Returns the info string of a fenced code block that holds script or settings. Returns `None` for code that is only displayed.
pub(super) fn our_fence(tag: &Tag) -> Option<String> {
    let Tag::CodeBlock(CodeBlockKind::Fenced(info)) = tag else {
        return None;
    };
    let info = info.to_ascii_lowercase();
    let words: Vec<&str> = info.split_whitespace().collect();
    matches!(
        words.first(),
        Some(&("zab" | "lesson" | "map" | "task" | "write"))
    )
    .then(|| words.join(" "))
}

fn block(open: OpenElement, file: &mut FileContext) -> Option<Block> {
    if let Some(info) = our_fence(&open.tag) {
        return Some(Block::Fence(info, raw_text(open.nodes)));
    }
    match open.tag {
        Tag::Heading { level, .. } => {
            note_heading(&open.nodes, file);
            Some(Block::Heading(level as u8, open.nodes))
        }
        Tag::List(_) if open.items.iter().any(|(_, tick)| tick.is_some()) => {
            let items = open.items.into_iter().zip(open.nodes);
            let answers = items.map(|((line, tick), item)| {
                if tick.is_none() {
                    file.problems.warn(line, text!(
                        "This answer has no box and counts as wrong. Begin it with “- [ ]” or “- [x]”.",
                        "这个选项没有方框，按错误选项处理。请以“- [ ]”或“- [x]”开头。"
                    ));
                }
                answer(line, tick == Some(true), item, file)
            });
            Some(Block::Answers(answers.collect()))
        }
        _ => nodes(open, file).pop().map(Block::Prose),
    }
}

fn note_heading(nodes: &[Node], file: &mut FileContext) {
    let (words, id) = split_id(&plain(nodes));
    file.headings.add(&words);
    if let Some(id) = id.filter(|id| !file.headings.leads_somewhere(id)) {
        file.headings.add(&id);
    }
}

/// A heading that is neither a chapter nor a question keeps its formatting.
pub(super) fn subheading(level: u8, mut nodes: Vec<Node>) -> Node {
    let mut id = None;
    if let Some(Node::Text(last)) = nodes.last_mut() {
        (*last, id) = split_id(last.trim_end());
    }
    Node::Element(Element::Heading { level, id }, nodes)
}

/// Splits a trailing `{#id}` off a heading. Braces without `#` stay in it, as in `Quorum {S1, S2}`.
pub(super) fn split_id(heading: &str) -> (String, Option<String>) {
    let found = heading.strip_suffix('}').and_then(|it| it.rsplit_once('{'));
    match found.and_then(|(words, id)| Some((words, id.trim().strip_prefix('#')?))) {
        Some((words, id)) => (words.trim_end().to_owned(), Some(id.to_owned())),
        None => (heading.to_owned(), None),
    }
}

/// The plain text of a title, a chapter's heading, a question or an answer.
pub(super) fn one_line(
    nodes: &[Node],
    line: u32,
    formula_lines: &mut FormulaLines,
    problems: &mut Problems,
) -> String {
    if nodes.iter().any(|it| matches!(it, Node::Image(_))) {
        problems.warn(line, text!(
            "A heading or an answer shows only the description of an image. Move the image into the text above it.",
            "标题和选项里只显示图片的说明文字，请把图片移到上方的正文中。"
        ));
    }
    if nodes
        .iter()
        .any(|it| matches!(it, Node::Element(Element::Struck, _)))
    {
        problems.warn(line, text!(
            "This heading or answer cannot strike words through, and shows the tildes. Reword it.",
            "这个标题或选项不支持删除线，波浪号会原样显示。请换一种写法。"
        ));
    }
    if nodes.iter().any(hides_address) {
        problems.warn(line, text!(
            "This heading or answer shows only the words of a link. Move the link into the text nearby.",
            "这个标题或选项只显示链接的文字，不含地址。请把链接移到附近的正文中。"
        ));
    }
    formula_lines.note(nodes)
}

fn hides_address(node: &Node) -> bool {
    match node {
        Node::Element(Element::Link(address), words) => plain(words) != *address,
        Node::Element(_, inside) => inside.iter().any(hides_address),
        _ => false,
    }
}

fn answer(line: u32, is_right: bool, item: Node, file: &mut FileContext) -> AnswerItem {
    fn take(node: Node, answer: &mut AnswerItem, words: &mut Vec<Node>) {
        match node {
            Node::Element(Element::Quote, inner) => answer.reply.extend(inner),
            Node::Element(Element::Item | Element::Paragraph, inner) => {
                inner.into_iter().for_each(|it| take(it, answer, words));
                words.push(Node::Break);
            }
            Node::Code(code) if is_claim(&code) => answer.claims.push(code),
            other => words.push(other),
        }
    }
    let mut answer = AnswerItem {
        line,
        is_right,
        text: String::new(),
        claims: Vec::new(),
        reply: Vec::new(),
    };
    let mut words = Vec::new();
    take(item, &mut answer, &mut words);
    answer.text = one_line(&words, line, file.formula_lines, file.problems);
    answer
}

/// Converts an element to nodes. An unsupported element is replaced by its content.
fn nodes(mut open: OpenElement, file: &mut FileContext) -> Vec<Node> {
    let problems = &mut *file.problems;
    if our_fence(&open.tag).is_some() {
        problems.warn(open.line, text!(
            "This block is inside a list or a quote, so it is only shown. Move it to the left margin.",
            "这个代码块位于列表或引用之内，只会显示，不会生效。请把它顶格写。"
        ));
    }
    let kind = match open.tag {
        Tag::CodeBlock(kind) => {
            open.nodes = vec![Node::CodeBlock(raw_text(open.nodes).trim_end().to_owned())];
            match language(&kind) {
                Some(name) => Element::Language(name.to_owned()),
                None => return open.nodes,
            }
        }
        Tag::Paragraph => {
            // Comments and tags leave spaces, which would hide a bold label or a lone image.
            let is_blank =
                |node: &Node| matches!(node, Node::Text(text) if text.trim_ascii().is_empty());
            open.nodes.pop_if(|last| is_blank(last));
            match open.nodes.first() {
                None => return Vec::new(),
                Some(first) if is_blank(first) => drop(open.nodes.remove(0)),
                Some(_) => {}
            }
            Element::Paragraph
        }
        Tag::Heading { level, .. } => {
            note_heading(&open.nodes, file);
            return vec![subheading(level as u8, open.nodes)];
        }
        Tag::FootnoteDefinition(label) => {
            let mark = Node::Text(format!("[{label}] "));
            match open.nodes.first_mut() {
                Some(Node::Element(Element::Paragraph, inside)) => inside.insert(0, mark),
                _ => open.nodes.insert(0, mark),
            }
            Element::Footnote(label.to_lowercase())
        }
        Tag::Strikethrough => Element::Struck,
        Tag::Emphasis => Element::Emphasis,
        Tag::Strong => Element::Strong,
        Tag::BlockQuote(_) => Element::Quote,
        Tag::List(first) => Element::List(first),
        Tag::Item => Element::Item,
        Tag::Table(_) => Element::Table,
        Tag::TableHead => Element::HeadRow,
        Tag::TableRow => Element::Row,
        Tag::TableCell => Element::Cell,
        Tag::Link { dest_url, .. } if is_safe(&dest_url) => {
            file.heading_links
                .extend(Slugs::in_link(&dest_url).map(|slug| (open.line, slug)));
            Element::Link(dest_url.into_string())
        }
        Tag::Link { .. } => {
            problems.warn(open.line, text!(
                "This link is shown as text. An address must be relative, or begin with http: or https:.",
                "这个链接只显示为文字。地址必须是相对地址，或以 http: 或 https: 开头。"
            ));
            return open.nodes;
        }
        Tag::Image { dest_url, .. } => {
            let Some(data_url) = file.images.get(&dest_url) else {
                problems.warn(open.line, not_carried(&dest_url));
                return open.nodes;
            };
            let description = plain(&open.nodes);
            return vec![Node::Image(Arc::new(Image {
                data_url,
                description,
            }))];
        }
        _ => return open.nodes,
    };
    vec![Node::Element(kind, open.nodes)]
}

/// The first word behind a fence, as in `python title="a.py"` or `{r}`.
fn language<'a>(kind: &'a CodeBlockKind) -> Option<&'a str> {
    let CodeBlockKind::Fenced(info) = kind else {
        return None;
    };
    let mut words = info.split(|sign: char| !sign.is_alphanumeric() && !"+#-_.".contains(sign));
    words.find(|word| !word.is_empty())
}

/// Whether a link is relative or uses `http` or `https`. Browsers ignore spaces and control characters within a scheme such as
/// `javascript:`, so anything with a colon before the path is treated as having a scheme.
fn is_safe(address: &str) -> bool {
    let start = address.split(['/', '?', '#']).next().unwrap_or_default();
    let is_web = ["http:", "https:"].map(|it| start.eq_ignore_ascii_case(it));
    !start.contains(':') || is_web.contains(&true)
}

/// Escapes text for Markdown. Only characters that would have a meaning get a backslash, so that the file stays readable.
pub(crate) fn escaped(text: &str) -> String {
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let mut out = String::new();
    for (at, sign) in text.char_indices() {
        let (before, after) = (&text[..at], &text[at + sign.len_utf8()..]);
        let is_in_word =
            before.ends_with(char::is_alphanumeric) && after.starts_with(char::is_alphanumeric);
        let is_special = match sign {
            '\\' | '`' | '*' | '[' | ']' | '$' => true,
            '_' => !is_in_word,
            '<' | '&' => !after.starts_with(' '),
            '#' => at == 0 || after.is_empty(),
            '~' => at == 0 || before.ends_with('~') || after.starts_with('~'),
            '>' | '-' | '+' | '=' => at == 0,
            '.' | ')' => at == digits && at > 0 && (after.is_empty() || after.starts_with(' ')),
            _ => false,
        };
        out.extend(is_special.then_some('\\'));
        out.push(if sign.is_control() { ' ' } else { sign });
    }
    out
}

/// The no-break and the ideographic space, which Markdown takes for text. Many keyboards type the
/// first if a modifier is still held down, and Chinese input methods type the second.
const ODD_SPACES: [char; 2] = ['\u{a0}', '\u{3000}'];

/// Removes the byte order mark of pasted or stored text, and normalizes line ends to `\n`, so that
/// every parser counts the same lines. [`ODD_SPACES`] in the marks of a heading or an answer become
/// spaces.
pub(crate) fn with_plain_spelling(text: &str) -> String {
    let text = text.trim_start_matches('\u{feff}');
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let mut out = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let rest = after_marks(line).map_or(line, |it| it.strip_prefix(ODD_SPACES).unwrap_or(it));
        out += &line[..line.len() - rest.len()].replace(ODD_SPACES, " ");
        out += rest;
    }
    out
}

/// What follows the `#` of a heading, or the dash and box of an answer.
fn after_marks(line: &str) -> Option<&str> {
    if line.starts_with('#') {
        return Some(line.trim_start_matches('#'));
    }
    let is_space = |sign| sign == ' ' || ODD_SPACES.contains(&sign);
    let item = line.trim_start_matches(' ');
    let numbered = || {
        item.trim_start_matches(|it: char| it.is_ascii_digit())
            .strip_prefix(['.', ')'])
    };
    let rest = item.strip_prefix(['-', '*', '+']).or_else(numbered)?;
    let rest = rest.trim_start_matches(is_space).strip_prefix('[')?;
    let rest = rest.strip_prefix(|it| is_space(it) || matches!(it, 'x' | 'X'))?;
    rest.strip_prefix(']')
}
