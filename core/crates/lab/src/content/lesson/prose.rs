//! Formatted text as a tree. A lesson is untrusted, so the page builds elements from this and never inserts HTML.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{Formula, Image};
use crate::content::glossary::TERMS;
use zablab_store::base::Text;
use zablab_view::Lang;

/// The formatted text of a chapter or of the feedback to an answer, in both languages.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Prose {
    shown: Option<[Arc<[Node]>; 2]>,
    why: Option<Arc<Self>>,
}

/// The glossary terms that have been explained so far, for each language.
pub(super) type Explained = [BTreeSet<&'static str>; 2];

/// A piece of formatted text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Node {
    /// Plain text. HTML that Markdown cannot express ends up here too, and is shown literally.
    Text(String),
    /// Code within a line.
    Code(String),
    /// Commands for the reader to copy. They are never run.
    CodeBlock(String),
    /// The name of a server, such as `S2`.
    Server(String),
    /// A word of the glossary, where it first occurs in the lesson.
    Term {
        /// The word as the author wrote it.
        word: String,
        /// The one-line explanation from the glossary.
        line: &'static str,
    },
    /// A line break that the author asked for.
    Break,
    /// Formatting around other nodes.
    Element(Element, Vec<Node>),
    /// An image that the lesson carries.
    Image(Arc<Image>),
    /// A formula that was written between `$` signs.
    Formula(Arc<Formula>),
}

/// The headings and answers of a lesson that contain formulas, by their plain text. They are plain [`Text`]s everywhere else.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FormulaLines(Arc<BTreeMap<String, Vec<Node>>>);

impl FormulaLines {
    /// The texts and formulas of a heading or an answer, or `None` if it has no formula.
    pub fn get(&self, line: &str) -> Option<&[Node]> {
        self.0.get(line).map(Vec::as_slice)
    }

    /// Returns the plain text of a heading or an answer, and keeps its formulas.
    pub(super) fn note(&mut self, nodes: &[Node]) -> String {
        let (line, pieces) = (plain(nodes), pieces(nodes));
        if pieces.iter().any(|it| matches!(it, Node::Formula(_))) {
            Arc::make_mut(&mut self.0).insert(line.clone(), pieces);
        }
        line
    }

    /// Notes that a heading is shown without its last characters, which were an id.
    pub(super) fn shorten(&mut self, whole: &str, shown: &str) {
        let Some([kept @ .., Node::Text(last)]) = self.get(whole) else {
            return;
        };
        let last = last.trim_end().strip_suffix(&whole[shown.len()..]);
        let pieces = [kept, &[Node::Text(last.unwrap_or_default().to_owned())]].concat();
        self.note(&pieces);
    }

    /// Notes the formulas of a `sentence` that ends by quoting a known line.
    pub(super) fn quote(&mut self, line: &str, sentence: &str) {
        if let Some((nodes, (before, after))) = self.get(line).zip(sentence.rsplit_once(line)) {
            let [before, after] = [before, after].map(|it| [Node::Text(it.to_owned())]);
            let nodes = [&before[..], nodes, &after].concat();
            Arc::make_mut(&mut self.0).insert(sentence.to_owned(), nodes);
        }
    }

    pub(super) fn extend(&mut self, other: &Self) {
        let lines = other
            .0
            .iter()
            .map(|(line, nodes)| (line.clone(), nodes.clone()));
        Arc::make_mut(&mut self.0).extend(lines);
    }
}

/// A kind of formatting.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "most are named as in Markdown")]
pub enum Element {
    Paragraph,
    /// The paragraph that states the main point for the reader to remember.
    Takeaway,
    Emphasis,
    Strong,
    /// A link. Its address is relative, or begins with `http://` or `https://`.
    Link(String),
    Quote,
    /// A list. If it is numbered, this holds the number of its first item.
    List(Option<u64>),
    Item,
    Table,
    HeadRow,
    Row,
    Cell,
    /// A heading within a chapter, with its number of `#` signs and the author's `{#id}`.
    Heading {
        level: u8,
        id: Option<String>,
    },
    /// Words that are struck through.
    Struck,
    /// Encloses one [`Node::CodeBlock`] whose fence names this language.
    Language(String),
    /// The blocks of the footnote with this label, where the author wrote them.
    Footnote(String),
    /// A reference to the footnote with this label.
    FootnoteMark(String),
}

impl Prose {
    /// Builds the text from its English and its Chinese version, each tagged with the language that it is actually written in.
    /// Without a translation, both have the same language. A glossary term is marked only if it is not in `explained` yet, and is
    /// then added to that set.
    pub(super) fn new(texts: [(Lang, Vec<Node>); 2], explained: &mut Explained) -> Self {
        let has_text = texts.iter().any(|(_, nodes)| !nodes.is_empty());
        let mut sets = explained.iter_mut();
        let marked = |(lang, nodes): (Lang, Vec<Node>)| {
            let explained = sets.next().expect("there is one for each text");
            match nodes.is_empty() {
                true => nodes.into(),
                false => recognise(nodes, &spellings(lang), explained).into(),
            }
        };
        Self {
            shown: has_text.then(|| texts.map(marked)),
            why: None,
        }
    }

    /// Like [`Self::new`], but leaves the glossary's terms for the chapters to explain.
    pub(super) fn without_terms(texts: [(Lang, Vec<Node>); 2]) -> Self {
        let marked = |(_, nodes)| recognise(nodes, &[], &mut BTreeSet::new()).into();
        Self {
            shown: Some(texts.map(marked)),
            why: None,
        }
    }

    /// Like [`Self::new`], but keeps the paragraphs that begin with a bold "Why:" apart.
    pub(super) fn folding_why(
        mut texts: [(Lang, Vec<Node>); 2],
        explained: &mut Explained,
    ) -> Self {
        let why = texts.each_mut().map(|(lang, blocks)| {
            let why: Vec<Node> = blocks.iter().filter_map(as_why).collect();
            blocks.retain(|block| as_why(block).is_none());
            (*lang, why)
        });
        let shown = Self::new(texts, explained).shown;
        // The reader may never unfold it, so its terms are explained again where they next occur.
        let why = Self::new(why, &mut explained.clone());
        Self {
            shown,
            why: (!why.is_empty()).then(|| Arc::new(why)),
        }
    }

    /// The paragraphs that the player folds away. They are not part of [`Self::get`].
    pub fn why(&self, lang: Lang) -> &[Node] {
        self.why.as_ref().map_or(&[], |why| why.get(lang))
    }

    /// Splits the blocks into the text and the shell scripts that end it, which the player folds
    /// away in a last chapter. A text that is nothing but scripts keeps them.
    pub fn split_off_scripts(&self, lang: Lang) -> (&[Node], &[Node]) {
        let is_script = |block: &Node| matches!(block, Node::Element(Element::Language(name), _) if matches!(&**name, "sh" | "bash" | "shell"));
        let blocks = self.get(lang);
        let last_text = blocks.iter().rposition(|it| !is_script(it));
        blocks.split_at(last_text.map_or(blocks.len(), |at| at + 1))
    }

    /// Whether there is no formatted text. The caller then shows the plain text instead.
    pub const fn is_empty(&self) -> bool {
        self.shown.is_none()
    }

    /// The blocks of the text in the given language.
    pub fn get(&self, lang: Lang) -> &[Node] {
        self.shown.as_ref().map_or(&[], |both| &both[lang as usize])
    }

    /// The text without formatting, for screen readers and figure captions. Code blocks are left out unless there is nothing
    /// else.
    pub(super) fn plain(&self) -> Text {
        let words = self.words_of(|it| {
            !matches!(
                it,
                Node::CodeBlock(_) | Node::Element(Element::Language(_), _)
            )
        });
        match words.is_empty() {
            true => self.words_of(|_| true),
            false => words,
        }
    }

    /// Returns the passages to which the length limits apply: the running text, and the paragraph with the main point. Tables and
    /// code blocks are exempt, because readers only look things up in them.
    #[cfg(feature = "embedded")]
    pub(super) fn passages(&self) -> Vec<Text> {
        let running = self.words_of(|it| {
            !matches!(
                it,
                Node::CodeBlock(_)
                    | Node::Element(Element::Language(_) | Element::Table | Element::Takeaway, _)
            )
        });
        let takeaway = self.words_of(|it| matches!(it, Node::Element(Element::Takeaway, _)));
        [running, takeaway]
            .into_iter()
            .filter(|it| !it.is_empty())
            .collect()
    }

    fn words_of(&self, wanted: fn(&Node) -> bool) -> Text {
        let [en, zh] = [Lang::En, Lang::Zh].map(|lang| {
            let blocks = self.get(lang).iter().filter(|it| wanted(it));
            plain(&blocks.cloned().collect::<Vec<_>>())
        });
        Text::new(en, zh)
    }
}

/// Returns the block if it gives a reason. A colon after its bold label is moved into the label.
fn as_why(block: &Node) -> Option<Node> {
    let Node::Element(Element::Paragraph, inside) = block else {
        return None;
    };
    let mut inside = inside.clone();
    let [Node::Element(Element::Strong, label), next, ..] = &mut inside[..] else {
        return None;
    };
    if let Node::Text(text) = next
        && text.starts_with([':', '：'])
    {
        push(label, Node::Text(text.remove(0).into()));
    }
    let is_why = matches!(
        &*plain(label).to_ascii_lowercase(),
        "why:" | "原因：" | "原因:"
    );
    is_why.then_some(Node::Element(Element::Paragraph, inside))
}

/// The words of these nodes on one line.
pub(super) fn plain(nodes: &[Node]) -> String {
    let mut out = String::new();
    for piece in pieces(nodes) {
        match piece {
            Node::Formula(formula) => out += formula.plain(),
            Node::Text(text) => out += &text,
            _ => {}
        }
    }
    out.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Reduces nodes to a flat list of texts and formulas.
fn pieces(nodes: &[Node]) -> Vec<Node> {
    fn write(nodes: &[Node], out: &mut Vec<Node>) {
        let words = |out: &mut Vec<Node>, text: &str| push(out, Node::Text(text.to_owned()));
        for node in nodes {
            match node {
                Node::Text(text)
                | Node::Code(text)
                | Node::Server(text)
                | Node::Term { word: text, .. } => words(out, text),
                Node::CodeBlock(text) => words(out, &format!(" {text} ")),
                Node::Break => words(out, " "),
                Node::Image(image) => words(out, image.description()),
                Node::Formula(_) => out.push(node.clone()),
                Node::Element(
                    Element::Emphasis
                    | Element::Strong
                    | Element::Link(_)
                    | Element::FootnoteMark(_),
                    inner,
                ) => {
                    write(inner, out);
                }
                // Without the tildes, the sentence would claim what its author has withdrawn.
                Node::Element(Element::Struck, inner) => {
                    words(out, "~~");
                    write(inner, out);
                    words(out, "~~");
                }
                Node::Element(_, inner) => {
                    words(out, " ");
                    write(inner, out);
                    words(out, " ");
                }
            }
        }
    }
    let mut out = Vec::new();
    write(nodes, &mut out);
    out
}

/// Appends a node, and merges adjacent text. The parser splits text at special characters, which would hide glossary terms.
pub(super) fn push(nodes: &mut Vec<Node>, node: Node) {
    match (nodes.last_mut(), node) {
        (Some(Node::Text(before)), Node::Text(text)) => before.push_str(&text),
        (_, node) => nodes.push(node),
    }
}

/// Marks all server names, and the first occurrence of each glossary term.
fn recognise(
    nodes: Vec<Node>,
    spellings: &[Spelling],
    explained: &mut BTreeSet<&'static str>,
) -> Vec<Node> {
    let mut out = Vec::new();
    for node in nodes {
        match node {
            Node::Text(text) => split(&text, spellings, explained, &mut out),
            // Links are skipped, because a glossary term is rendered as a button, which HTML does not allow inside a link.
            Node::Element(kind, inner)
                if !matches!(kind, Element::Link(_) | Element::FootnoteMark(_)) =>
            {
                out.push(Node::Element(kind, recognise(inner, spellings, explained)));
            }
            other => out.push(other),
        }
    }
    out
}

fn split(
    text: &str,
    spellings: &[Spelling],
    explained: &mut BTreeSet<&'static str>,
    out: &mut Vec<Node>,
) {
    let mut done = 0;
    for (at, first) in text.char_indices() {
        if at < done || !first.is_alphabetic() || continues_word(text, at) {
            continue;
        }
        let rest = &text[at..];
        let found = match server_at(rest) {
            Some(name) => Some((name.len(), Node::Server(name.to_owned()))),
            None => term_at(rest, spellings)
                .filter(|(_, line)| explained.insert(line))
                .map(|(len, line)| {
                    let word = rest[..len].to_owned();
                    (len, Node::Term { word, line })
                }),
        };
        if let Some((len, node)) = found {
            out.extend((done < at).then(|| Node::Text(text[done..at].to_owned())));
            out.push(node);
            done = at + len;
        }
    }
    out.extend((done < text.len()).then(|| Node::Text(text[done..].to_owned())));
}

impl Node {
    /// Splits a generated sentence at the names of servers.
    pub fn with_servers(text: &str) -> Vec<Self> {
        let mut nodes = Vec::new();
        split(text, &[], &mut BTreeSet::new(), &mut nodes);
        nodes
    }
}

/// Whether offset `at` lies inside a Latin word or a path. Chinese text has no word boundaries, so this is always false there.
fn continues_word(text: &str, at: usize) -> bool {
    let is_part = |c: char| c.is_ascii_alphanumeric() || "/_".contains(c);
    text[..at].ends_with(is_part) && text[at..].starts_with(is_part)
}

fn server_at(text: &str) -> Option<&str> {
    let digits = text
        .strip_prefix('S')?
        .bytes()
        .take_while(u8::is_ascii_digit);
    let len = 1 + digits.count();
    ((2..=3).contains(&len) && !continues_word(text, len)).then(|| &text[..len])
}

/// One way to write a glossary term.
struct Spelling {
    /// The first character in lower case, which rules out nearly all spellings at each position of a text.
    initial: char,
    form: &'static str,
    line: &'static str,
}

fn spellings(lang: Lang) -> Vec<Spelling> {
    let all = TERMS.iter().flat_map(|term| {
        term.forms(lang).filter_map(move |form| {
            Some(Spelling {
                initial: form.chars().next()?.to_ascii_lowercase(),
                form,
                line: term.line[lang as usize],
            })
        })
    });
    all.collect()
}

/// The length of the longest word of the glossary with which the text begins, and its explanation.
fn term_at(text: &str, spellings: &[Spelling]) -> Option<(usize, &'static str)> {
    let initial = text.chars().next()?.to_ascii_lowercase();
    let is_here = |form: &str| {
        // A term in capitals matches only in capitals: `SNAP` is a message, but "snap" is an ordinary word.
        let fits = |it: &str| {
            it == form || it.eq_ignore_ascii_case(form) && it.to_ascii_lowercase() == form
        };
        text.get(..form.len()).is_some_and(fits) && !continues_word(text, form.len())
    };
    let here = spellings
        .iter()
        .filter(|it| it.initial == initial && is_here(it.form));
    // An exact match of case wins, so that `COMMIT` gets the explanation of the message and not that of the word "commit".
    let found = here.map(|it| (it.form.len(), text.starts_with(it.form), it.line));
    found.max().map(|(len, _, line)| (len, line))
}
