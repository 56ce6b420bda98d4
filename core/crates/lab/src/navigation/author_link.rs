//! Resolves a link that an author has written, for the player, Read and the exports alike.

use super::address::Address;
use super::key::{Key, Role};
use crate::base::percent::decoded_path;
use crate::content::lesson::original_name;
use crate::teaching::course::{Course, LinkTarget, normalized};

/// The file of a unit in which a link stands.
#[derive(Clone, Copy, Debug)]
pub struct UnitFile<'a> {
    pub unit: &'a Course,
    /// The lesson's index, or `None` for the unit's own file.
    pub part: Option<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AuthorLink {
    /// A place in the same lesson, such as `#at=beat:copies` or `#task=on`.
    Moment(Address),
    /// Another lesson of the same unit.
    Part {
        index: usize,
        chapter: Option<String>,
    },
    Bundled {
        id: String,
        chapter: Option<String>,
    },
    /// Any other address of the page, such as `?practice=sync`.
    Page(Address),
    /// Another site, or a file whose path is relative to the author's.
    Elsewhere,
}

impl AuthorLink {
    pub fn resolve(written: &str, file: Option<UnitFile>) -> Self {
        let address = Address::parse(written);
        let chapter = address.chapter();
        let index_of = |target: LinkTarget| {
            file?
                .unit
                .parts
                .iter()
                .position(|part| part.target == target)
        };
        if !address.page().is_empty() {
            let path = file.and_then(|file| file.path_of(address.page()));
            // A translation links to the other translations.
            let original = path.as_deref().and_then(original_name);
            let index = path
                .into_iter()
                .chain(original)
                .map(LinkTarget::File)
                .find_map(index_of);
            return index.map_or(Self::Elsewhere, |index| Self::Part { index, chapter });
        }
        if !written.starts_with('?') && !address.has_any(Role::Content) {
            return Self::Moment(address);
        }
        // A view, a language or an exact moment is the author's choice, and is kept as it is.
        let mut rest = address.clone().with(Key::Scenario, None);
        if chapter.is_some() {
            rest.set(Key::At, None);
        }
        match address
            .get(Key::Scenario)
            .filter(|_| rest == Address::default())
        {
            Some(id) if let Some(index) = index_of(LinkTarget::BuiltIn(id.clone())) => {
                Self::Part { index, chapter }
            }
            Some(id) => Self::Bundled { id, chapter },
            None => Self::Page(address),
        }
    }
}

impl UnitFile<'_> {
    /// Turns a path from this file into one from the unit's.
    fn path_of(self, written: &str) -> Option<String> {
        let path = Some(decoded_path(written)).filter(|path| !path.starts_with('/'))?;
        Some(normalized(
            &match self.part.map(|index| &self.unit.parts[index].target) {
                Some(LinkTarget::File(own)) => format!("{own}/../{path}"),
                _ => path,
            },
        ))
    }
}
