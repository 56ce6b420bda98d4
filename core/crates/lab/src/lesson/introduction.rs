//! The title and the text before the first `##` of a Markdown file, read as in a lesson. A unit shows them.

use super::outline::Outline;
use super::problem::Problems;
use super::prose::{Explained, Node, Prose};
use super::translation::language;
use zablab_view::Lang;

#[derive(Debug, Default)]
pub(crate) struct Introduction {
    pub(crate) title: String,
    pub(crate) lang: Lang,
    pub(crate) text: Vec<Node>,
    /// The file has commands, so it is a lesson and neither a unit nor a translation.
    pub(crate) has_script: bool,
}

impl Introduction {
    /// `None` if the file is too large.
    pub(crate) fn read(text: &str) -> Option<Self> {
        let unheard = &mut Problems::default();
        let outline = Outline::read(text, unheard)?;
        let mut sections = std::iter::once(&outline.top).chain(&outline.sections);
        Some(Self {
            has_script: sections.any(|it| it.script.has_commands()),
            lang: language(&outline, unheard),
            title: outline.top.heading,
            text: outline.top.prose,
        })
    }

    /// A part of the text, from the file for English readers and from that for Chinese readers.
    pub(crate) fn prose(both: [&Self; 2], part: impl Fn(&[Node]) -> Vec<Node>) -> Prose {
        Prose::new(
            both.map(|it| (it.lang, part(&it.text))),
            &mut Explained::default(),
        )
    }
}
