//! The part of a lesson file before its first chapter, which is all that a list of lessons needs.

use super::outline::{LessonOutline, Section};
use super::problem::Problems;
use super::prose::plain;

pub(crate) struct FrontMatter(Section);

impl FrontMatter {
    /// Parses the text up to its first chapter, so the rest of the file may be missing. Problems are ignored here, and reported
    /// when the whole lesson is read.
    pub(crate) fn read(text: &str) -> Self {
        let head = text.split("\n## ").next().unwrap_or_default();
        let outline = LessonOutline::read(head, &mut Problems::default());
        Self(outline.unwrap_or_default().top)
    }

    pub(crate) fn title(&self) -> &str {
        &self.0.heading
    }

    /// The first paragraph, which serves as the lesson's summary.
    pub(crate) fn about(&self) -> String {
        plain(self.0.prose.get(..1).unwrap_or_default())
    }

    /// Returns the value of a setting, or an empty string if it is not set.
    pub(crate) fn setting(&self, key: &str) -> String {
        self.0.settings.value(key)
    }

    /// The line of a setting, or 1 if it is not set.
    pub(crate) fn line_of(&self, key: &str) -> u32 {
        self.0.settings.get(key).map_or(1, |it| it.line)
    }

    pub(crate) fn has_write(&self) -> bool {
        !self.0.writes.is_empty()
    }

    /// The release of ZooKeeper whose rules the script asks for, or `None` if it uses the default rules.
    pub(crate) fn profile(&self) -> Option<&str> {
        let mut lines = self.0.script.lines.iter();
        let (_, ensemble) = lines.find(|(_, it)| it.starts_with("ensemble"))?;
        let mut words = ensemble.split_whitespace();
        words.find_map(|it| it.strip_prefix("profile="))
    }
}
