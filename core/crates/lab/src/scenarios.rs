//! The built-in scenarios: a script that runs by itself, and its texts in both languages.
//!
//! They live in `static/scenarios/<id>/` and are compiled in: a new folder is a new scenario. How their
//! texts are read: `toml.rs`.

use std::collections::BTreeMap;

use super::lesson::Prose;
use super::lesson::guide::Guide;
use super::lesson_check::{Flaw, check_lesson};
use super::toml::Entries;
use zablab_store::base::{Gather, Text};

/// A named moment, as its author tells it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Beat {
    /// The name of the chapter.
    pub name: Text,
    /// What is to be seen there.
    pub caption: Text,
    /// The same with its formatting, in a Markdown lesson.
    pub prose: Prose,
    /// The way to it takes one press for each move.
    pub goes_by_moves: bool,
    /// What the main button of the story says there; empty for "Continue".
    pub next: Text,
    /// What is to be looked at: words of [`zablab_view::Target::named`], with spaces between.
    pub spotlight: String,
}

/// A built-in scenario.
///
/// Its files are functions: most of them are never asked for, and the page fetches those later (see
/// `xtask/wasm-bindgen/src/bin/wasm-split/`). The rest is what the gallery needs of every scenario.
#[derive(Clone, Copy, Debug)]
pub struct Scenario {
    /// Its id, in links.
    pub id: &'static str,
    /// What stands before the first table of its texts: title, group, order.
    head: &'static str,
    /// The release whose rules it runs under, when it names one.
    pub(super) release: Option<&'static str>,
    has_write: bool,
    script: fn() -> &'static str,
    texts: fn() -> &'static str,
}

// `SCENARIOS`: every folder of `static/scenarios`, as the build script found them.
include!(concat!(env!("OUT_DIR"), "/scenarios.rs"));

/// The scenario that is shown when none is asked for.
const FIRST: &str = "happy-path";

impl Scenario {
    /// The scenario of that id.
    pub fn find(id: &str) -> Option<&'static Self> {
        SCENARIOS.iter().find(|scenario| scenario.id == id)
    }

    /// The one that is shown when none is asked for, or none of that id.
    pub fn first() -> &'static Self {
        Self::find(FIRST).unwrap_or(&SCENARIOS[0])
    }

    /// Its script.
    pub fn script(&self) -> &'static str {
        (self.script)()
    }

    /// Its title.
    pub fn title(&self) -> Text {
        self.head()
            .text("title")
            .unwrap_or_else(|| Text::same(self.id))
    }

    /// What it is about, in one line.
    pub fn about(&self) -> Text {
        self.head().text("about").unwrap_or_default()
    }

    /// All its beats, by their names in the script.
    pub fn beats(&self) -> BTreeMap<String, Beat> {
        let entries = self.entries();
        let text =
            |table: &str, id: &str| entries.text(&format!("{table}.{id}")).unwrap_or_default();
        let of = |key: &str| {
            let id = key.strip_prefix("beats.")?.strip_suffix(".en")?;
            let spotlight = entries.get(&format!("spotlight.{id}.show"));
            let beat = Beat {
                name: text("beats", id),
                caption: text("captions", id),
                next: text("next", id),
                spotlight: spotlight.unwrap_or_default().to_owned(),
                ..Beat::default()
            };
            Some((id.to_owned(), beat))
        };
        entries.keys().filter_map(of).gather()
    }

    /// The head of its texts.
    pub(super) fn head(&self) -> Entries {
        Entries::read(self.head).unwrap_or_default()
    }

    /// Does it ask before it shows?
    pub fn has_questions(&self) -> bool {
        Guide::read(&self.entries()).is_some()
    }

    /// Is it also about a write of the reader's?
    pub const fn is_lesson(&self) -> bool {
        self.has_write
    }

    /// What is wrong with it as a lesson.
    pub fn check(&self) -> Vec<Flaw> {
        check_lesson(self.script(), (self.texts)())
    }

    /// The beat at which it is opened.
    pub fn start(&self) -> Option<String> {
        self.head().get("start").map(str::to_owned)
    }

    /// Its texts; a test reads them all.
    pub(super) fn entries(&self) -> Entries {
        Entries::read((self.texts)()).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use zablab_script::scenario::parse;

    #[test]
    fn every_scenario_is_read_and_has_both_languages() {
        for scenario in SCENARIOS {
            let id = scenario.id;
            let read = Entries::read((scenario.texts)());
            let read = read.unwrap_or_else(|line| panic!("{id}: line {line}"));
            for key in read.keys() {
                for (lang, other) in [(".en", ".zh"), (".zh", ".en")] {
                    if let Some(bare) = key.strip_suffix(lang) {
                        let other = format!("{bare}{other}");
                        assert!(read.get(&other).is_some(), "{id}: {other} is missing");
                    }
                }
            }
            assert!(read.get("title.en").is_some(), "{id} has no title");
            let lesson = Guide::read(&read);
            let about_a_write = lesson.is_some_and(|lesson| lesson.has_write());
            assert_eq!(scenario.is_lesson(), about_a_write, "{id}");
            let program = parse(scenario.script()).unwrap_or_else(|error| panic!("{id}: {error}"));
            for action in program.actions() {
                if let zablab_script::scenario::Action::Beat(name) = action {
                    let named = scenario.beats().contains_key(name.as_str());
                    assert!(named, "{id}: beat {name} has no name");
                }
            }
        }
    }
}
