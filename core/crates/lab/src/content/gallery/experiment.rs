//! The experiment of a bundled lesson, as the sandbox offers it before the lesson is fetched.

use zablab_store::base::Text;

use crate::experiment::Experiment;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExperimentCard {
    /// The id of its chapter.
    pub chapter: String,
    /// The heading of that chapter.
    pub title: Text,
    script: String,
}

impl ExperimentCard {
    /// Finds the first `experiment` block. Every card is read at startup, so this parses neither
    /// the Markdown nor the script, and needs the chapter's `{#id}` in both files.
    pub(super) fn find([lesson, translation]: [&str; 2]) -> Option<Self> {
        let (before, block) = lesson.split_once("\n```experiment")?;
        let (title, chapter) = before.lines().rev().find_map(heading)?;
        let mut translated = translation.lines().filter_map(heading);
        let (translated, _) = translated.find(|(_, id)| *id == chapter)?;
        Some(Self {
            chapter: chapter.to_owned(),
            title: Text::new(title, translated),
            script: block.split_once("```")?.0.to_owned(),
        })
    }

    /// Parses the block, or returns `None` if it has a mistake.
    pub fn read(&self) -> Option<Experiment> {
        Experiment::read(&self.script).ok()?
    }
}

/// The words and the id of a chapter's heading.
fn heading(line: &str) -> Option<(&str, &str)> {
    line.strip_circumfix("## ", "}")?.split_once(" {#")
}
