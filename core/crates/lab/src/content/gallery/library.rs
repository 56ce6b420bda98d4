//! The bundled lessons, which a front end can open by their ids.
//!
//! With the Cargo feature `embedded`, an empty library falls back to the lessons that are compiled in. The page is built without
//! that feature, and fills its library from the files that `cargo xtask lessons` writes. Each file is a series of lessons, and
//! each lesson has three parts that begin with a form feed: its id, its Markdown, and its translation.
//!
//! `index.txt` holds every lesson up to its first chapter, and the heading and block of its
//! experiment.
//! `ID.txt` holds one lesson, plus the version with the bug fixed if the
//! lesson shows a ZooKeeper bug. `all.txt` holds every lesson in full, for a page that is saved as one file.
//! It ends with the common questions, in the same three parts.

use std::sync::Arc;

use litemap::LiteMap;
use zablab_script::scenario::error::nearest;

#[cfg(feature = "embedded")]
use super::scenarios::{SCENARIOS, Scenario};
use super::{Card, in_order};
use crate::content::lesson::Lesson;

/// The scenario that is shown when none is asked for.
pub const USUAL_SCENARIO: &str = "happy-path";

/// What the common questions have in place of an id. No lesson's file can have this name.
const QUESTIONS: &str = "/questions";

/// The shortest prefix that is completed to a lesson id. A shorter one would match too many ids.
const PREFIX_MIN: usize = 4;

/// The list of bundled lessons, with the full content of those that have been loaded. It is cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct Library {
    cards: Arc<[Card]>,
    lessons: LiteMap<String, Arc<Lesson>>,
}

impl Library {
    /// Builds a library from the text of `index.txt`. Returns `None` if the text is not an index, for example a server's error
    /// page.
    pub fn from_index(text: &str) -> Option<Self> {
        let cards = in_order(lessons_in(text).map(|(id, texts)| Card::read(id, texts)));
        (!cards.is_empty()).then(|| Self {
            cards: cards.into(),
            lessons: LiteMap::new(),
        })
    }

    /// Loads the lesson with this id from the text of a file. If the lesson shows a ZooKeeper bug and names a version with the
    /// bug fixed, that is loaded too. Returns false if either lesson is missing from the file or has errors.
    pub fn add_lesson(&mut self, id: &str, text: &str) -> bool {
        let mut add = |id: &str| {
            let (_, texts) = lessons_in(text).find(|(it, _)| *it == id)?;
            let lesson = Arc::new(Lesson::read_bundled(id, texts).ok()?);
            self.lessons.insert(id.to_owned(), Arc::clone(&lesson));
            Some(lesson)
        };
        add(id).is_some_and(|it| it.corrected.as_deref().is_none_or(|id| add(id).is_some()))
    }

    /// Every lesson, group by group.
    pub fn cards(&self) -> Arc<[Card]> {
        #[cfg(feature = "embedded")]
        if self.cards.is_empty() {
            return in_order(SCENARIOS.iter().map(Scenario::card)).into();
        }
        Arc::clone(&self.cards)
    }

    /// Returns the lesson that the user most likely meant by a mistyped or truncated id.
    pub(crate) fn nearest(&self, typed: &str) -> Option<Card> {
        let typed = typed.to_ascii_lowercase();
        let typed = typed.trim_matches(|it: char| !it.is_ascii_alphanumeric());
        let cards = self.cards();
        let ids = || cards.iter().map(|it| it.id.as_str());
        let completed = || ids().find(|id| typed.len() >= PREFIX_MIN && id.starts_with(typed));
        let exact = ids().find(|id| *id == typed);
        let id = exact.or_else(completed).or_else(|| nearest(typed, ids()))?;
        cards.iter().find(|it| it.id == id).cloned()
    }

    /// Returns the lesson with this id, or `None` if it does not exist or has not been loaded yet.
    pub fn lesson(&self, id: &str) -> Option<Arc<Lesson>> {
        #[cfg(feature = "embedded")]
        if self.cards.is_empty() {
            return Scenario::find(id).map(|it| Arc::new(it.lesson()));
        }
        self.lessons.get(id).cloned()
    }
}

pub(crate) fn lessons_in(text: &str) -> impl Iterator<Item = (&str, [&str; 2])> {
    entries_in(text).filter(|(id, _)| *id != QUESTIONS)
}

pub(crate) fn questions_in(text: &str) -> [&str; 2] {
    let entry = entries_in(text).find(|(id, _)| *id == QUESTIONS);
    entry.unwrap_or_default().1
}

fn entries_in(text: &str) -> impl Iterator<Item = (&str, [&str; 2])> {
    let text = text.strip_prefix('\u{c}').unwrap_or_default();
    let mut parts = text.split('\u{c}');
    std::iter::from_fn(move || Some((parts.next()?.trim(), [parts.next()?, parts.next()?])))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Action, Lab};

    fn file(ids: &[&str]) -> String {
        let entry = |id: &&str| {
            let [lesson, translation] = Scenario::find(id).expect("it is bundled").texts;
            format!("\u{c}{id}\n\u{c}{lesson}\u{c}{translation}")
        };
        ids.iter().map(entry).collect()
    }

    #[test]
    fn a_lab_opens_what_its_library_was_given_and_nothing_else() {
        let all = file(&["old-backup-shipped", "old-backup-corrected", "purge"]);
        let mut library = Library::from_index(&all).expect("it is an index");
        assert_eq!((library.cards().len(), library.lesson("purge")), (3, None));
        assert!(library.add_lesson("old-backup-shipped", &all));
        let mut lab = Lab::open_in(library, Some("old-backup-shipped"), true);
        assert_eq!(lab.compares(), Some(false));
        lab.dispatch(Action::Open("purge".to_owned()));
        while lab.work(u64::MAX) {}
        assert_eq!(lab.scenario().as_deref(), Some("old-backup-shipped"));
    }

    #[test]
    fn an_error_page_or_half_a_file_is_no_lesson() {
        assert!(Library::from_index("<!DOCTYPE html>\u{c}a\u{c}b\u{c}c").is_none());
        let mut library = Library::default();
        assert!(!library.add_lesson("purge", "<!DOCTYPE html>"));
        assert!(!library.add_lesson("old-backup-shipped", &file(&["old-backup-shipped"])));
    }
}
