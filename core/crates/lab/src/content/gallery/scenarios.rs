//! The bundled lessons as they are compiled in: `static/scenarios/ID.md`, each with its translation `ID.zh.md`.

use std::collections::BTreeMap;

use super::Card;
pub use crate::content::lesson::LessonChapter;
use crate::content::lesson::script::beat_of;
use crate::content::lesson::{Flaw, Lesson, house_rules};
use zablab_store::base::Text;

/// A bundled lesson. Nothing is cached: each method parses what it needs.
#[derive(Clone, Copy, Debug)]
pub struct Scenario {
    /// The id by which links name the lesson.
    pub id: &'static str,
    /// The Markdown of the lesson and of its Chinese translation.
    pub(crate) texts: [&'static str; 2],
}

/// Every bundled lesson, in the order of their ids.
pub const SCENARIOS: &[Scenario] = include!(concat!(env!("OUT_DIR"), "/scenarios.rs"));

impl Scenario {
    /// The scenario of that id.
    pub fn find(id: &str) -> Option<&'static Self> {
        SCENARIOS.iter().find(|scenario| scenario.id == id)
    }

    /// The scenario whose script has the same lines.
    pub fn with_script(script: &str) -> Option<&'static Self> {
        // Parsing all lessons takes long, and one line rules out nearly all of them. Only the
        // `beat` lines of a script do not stand in the lesson's file.
        let own = script.lines().filter(|it| beat_of(it).is_none());
        let longest = own.max_by_key(|it| it.len())?.trim();
        let mut candidates = SCENARIOS.iter().filter(|it| it.texts[0].contains(longest));
        candidates.find(|it| it.lesson().script().lines().eq(script.lines()))
    }

    /// Parses the lesson with its script, chapters and questions.
    ///
    /// # Panics
    /// If its file was edited and has errors, which [`Self::check`] names.
    pub fn lesson(&self) -> Lesson {
        let read = Lesson::read_bundled(self.id, self.texts);
        read.unwrap_or_else(|problems| panic!("{}: {problems:?}", self.id))
    }

    pub(crate) fn card(&self) -> Card {
        Card::read(self.id, self.texts)
    }

    /// Returns the script. Each call leaks the string, so a program that calls this often should keep [`Self::lesson`] instead.
    pub fn script(&self) -> &'static str {
        self.lesson().script().to_owned().leak()
    }

    pub fn title(&self) -> Text {
        self.card().title
    }

    /// A one-line summary of the lesson.
    pub fn about(&self) -> Text {
        self.card().about
    }

    /// The lesson's chapters, keyed by the name of the `beat` line that marks each chapter in the script.
    pub fn beats(&self) -> BTreeMap<String, LessonChapter> {
        self.lesson().chapters
    }

    pub fn has_questions(&self) -> bool {
        self.lesson().guide.is_some()
    }

    /// Checks the lesson against the stricter rules for bundled lessons, and returns the violations.
    pub fn check(&self) -> Vec<Flaw> {
        match Lesson::read_bundled(self.id, self.texts) {
            Ok(lesson) => house_rules::flaws(&lesson, self.id),
            Err(problems) => problems.iter().map(|it| it.in_lesson(self.id)).collect(),
        }
    }

    /// The chapter at which the lesson opens, as `beat:NAME`.
    pub fn start(&self) -> Option<String> {
        let lesson = self.lesson();
        let first = lesson.script().lines().find_map(beat_of);
        lesson
            .start
            .clone()
            .or(first.map(|it| format!("beat:{it}")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn each_scenario_is_found_by_its_script_and_by_no_other() {
        for scenario in SCENARIOS {
            let script = scenario.script();
            let found = Scenario::with_script(script).map(Scenario::script);
            assert_eq!(found, Some(script), "{}", scenario.id);
            assert!(Scenario::with_script(&format!("{script}run 7ms\n")).is_none());
        }
    }
}
