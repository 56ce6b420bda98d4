//! Converts a lesson folder, which has `scenario.zab` and `scenario.toml`, to Markdown. Nothing
//! else reads this older format: a folder is checked by checking its Markdown.

mod convert;
mod entries;
mod keys;
#[cfg(test)]
mod tests;

use super::{Flaw, LessonFiles, LessonProblem};
use convert::ScriptParts;
use entries::Entries;
use zablab_script::scenario::parse;
use zablab_view::Lang;

const SCRIPT: &str = "scenario.zab";
const TEXTS: &str = "scenario.toml";

/// A lesson folder as Markdown.
#[derive(Clone, Debug)]
pub struct ConvertedFolder {
    /// English with the script, and Chinese as its translation. Where a text has only one language,
    /// both files get that one.
    pub files: LessonFiles,
    /// The mistakes that the Markdown no longer shows, such as a misspelt key.
    pub flaws: Vec<Flaw>,
    /// For each line of the lesson and of its translation, the place that it was made from.
    places: [Vec<String>; 2],
}

impl ConvertedFolder {
    /// Converts the contents of `scenario.zab` and `scenario.toml`.
    ///
    /// # Errors
    /// If one of them has a syntax error.
    pub fn of(script: &str, texts: &str) -> Result<Self, Flaw> {
        let entries = Entries::read(texts).map_err(|(line, what)| Flaw {
            place: format!("{TEXTS}:{line}"),
            what: format!("this is not TOML: {what}"),
        })?;
        parse(script).map_err(|error| Flaw {
            place: format!("{SCRIPT}:{}:{}", error.at.line, error.at.column),
            what: error.problem.to_string(),
        })?;
        let parts = ScriptParts::of(script);
        let [en, zh] = [Lang::En, Lang::Zh].map(|lang| convert::markdown(&parts, &entries, lang));
        Ok(Self {
            files: LessonFiles {
                lesson: en.text,
                translation: Some(zh.text),
            },
            flaws: keys::flaws(&entries, &parts.beats()),
            places: [en.places, zh.places],
        })
    }

    /// The line of the script or the key of the TOML file behind a problem of the Markdown.
    pub fn place_of(&self, problem: &LessonProblem) -> &str {
        let places = &self.places[usize::from(problem.in_translation)];
        let place = places.get((problem.line as usize).saturating_sub(1));
        place.map_or(TEXTS, String::as_str)
    }
}

fn place_of_key(key: &str) -> String {
    format!("{TEXTS}, {key}")
}
