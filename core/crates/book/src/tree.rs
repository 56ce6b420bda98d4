//! A tree of HTML elements. A lesson's author is not trusted, so their text only ever becomes a
//! text node or the value of an attribute.

use std::fmt::{self, Display};
use std::sync::Arc;

use zablab_lab::lesson::Image;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Node {
    Text(String),
    Element(Element),
    /// An `<svg>` from the views, which escape every text that they draw.
    Svg(String),
    Stage(Stage),
}

/// A picture of the stage, which an export can also save as a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stage {
    pub(crate) width: u32,
    pub(crate) height: u32,
    pub(crate) description: String,
    /// The markup inside its `<svg>`.
    pub(crate) body: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Element {
    pub tag: &'static str,
    pub attributes: Vec<(&'static str, String)>,
    pub children: Vec<Node>,
    pub widget: Option<Widget>,
    pub(crate) role: Option<Role>,
}

/// What an element means, where its tag does not say that.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    /// It repeats another part, or makes sense only with the style sheet.
    Decoration,
    /// A word or two that introduce the next block.
    Label,
    Question,
    /// The text between a question and its answers.
    Context,
    /// The words of the answer with this letter.
    Answer(char),
    /// The reply to the answer with this letter, or else to all of them.
    Reply(Option<char>),
    /// Code in this language.
    Code(String),
    /// One of the author's headings, with its words as they wrote them and its `{#id}`.
    Heading {
        words: String,
        id: Option<String>,
    },
    /// The footnote with this label.
    Footnote(String),
    /// The words of a link to the heading with this slug. Only an article makes them a link.
    HeadingLink(String),
    /// The same for the footnote with this label.
    FootnoteLink(String),
}

/// What the page makes of an element. A file has the element as it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Widget {
    /// A term of the glossary, which the page replaces with a button that shows `line`.
    Term { word: String, line: &'static str },
    /// A block of this code, to which the page adds a button that copies it.
    Code(String),
    /// An image outside a link, which the page enlarges when it is pressed.
    Image(Arc<Image>),
    /// A link of the author's, with the address as they wrote it.
    Link(String),
    /// The picture of this chapter, in which the page mounts the stage.
    Figure(String),
    /// The same, where it is repeated in the article's opening.
    KeyFigure(String),
}

pub const fn element(tag: &'static str) -> Element {
    Element {
        tag,
        attributes: Vec::new(),
        children: Vec::new(),
        widget: None,
        role: None,
    }
}

impl Element {
    pub fn with(mut self, name: &'static str, value: impl Into<String>) -> Self {
        self.attributes.push((name, value.into()));
        self
    }

    pub fn class(self, class: impl Into<String>) -> Self {
        self.with("class", class)
    }

    pub fn child(self, child: impl Into<Node>) -> Self {
        self.children([child])
    }

    pub(crate) fn children(mut self, children: impl IntoIterator<Item = impl Into<Node>>) -> Self {
        self.children.extend(children.into_iter().map(Into::into));
        self
    }

    pub(crate) fn widget(mut self, widget: Widget) -> Self {
        self.widget = Some(widget);
        self
    }

    pub(crate) fn role(mut self, role: Role) -> Self {
        self.role = Some(role);
        self
    }

    pub(crate) fn heading(self, words: &str, id: Option<&str>) -> Self {
        self.role(Role::Heading {
            words: words.to_owned(),
            id: id.map(str::to_owned),
        })
    }

    /// Visits this element and all inside it, in the order of the document.
    pub(crate) fn visit(&mut self, visitor: &mut dyn FnMut(&mut Self)) {
        visitor(self);
        for child in &mut self.children {
            if let Node::Element(inner) = child {
                inner.visit(visitor);
            }
        }
    }

    /// The words inside it, with each formula as plain text.
    pub(crate) fn text(&self) -> String {
        let of = |node: &Node| match node {
            Node::Text(text) => text.replace('\r', "\n"),
            Node::Element(inner) if inner.tag == "br" => " ".to_owned(),
            Node::Element(inner) => inner
                .attribute("alttext")
                .map_or_else(|| inner.text(), str::to_owned),
            Node::Svg(_) | Node::Stage(_) => String::new(),
        };
        self.children.iter().map(of).collect()
    }

    pub(crate) fn heading_level(&self) -> Option<usize> {
        self.tag.strip_prefix('h')?.parse().ok()
    }

    pub(crate) fn attribute(&self, name: &str) -> Option<&str> {
        let (_, value) = self.attributes.iter().find(|(key, _)| *key == name)?;
        Some(value)
    }
}

impl From<Element> for Node {
    fn from(element: Element) -> Self {
        Self::Element(element)
    }
}

impl From<&str> for Node {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<String> for Node {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

impl Display for Node {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Self::Text(text) => out.write_str(&escaped(text)),
            Self::Element(element) => element.fmt(out),
            Self::Svg(markup) => out.write_str(markup),
            Self::Stage(stage) => element("svg")
                .class("stage")
                .with("viewBox", format!("0 0 {} {}", stage.width, stage.height))
                .with("role", "img")
                .with("aria-label", &stage.description)
                .child(Self::Svg(stage.body.clone()))
                .fmt(out),
        }
    }
}

impl Display for Element {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        write!(out, "<{}", self.tag)?;
        for (name, value) in &self.attributes {
            write!(out, " {name}=\"{}\"", escaped(value).replace('"', "&quot;"))?;
        }
        out.write_str(">")?;
        if matches!(self.tag, "br" | "hr" | "img" | "input" | "link" | "meta") {
            return Ok(());
        }
        self.children.iter().try_for_each(|child| child.fmt(out))?;
        write!(out, "</{}>", self.tag)
    }
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
}
