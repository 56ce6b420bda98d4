//! The chapters of a run: its beats, and for a plain script those that follow from its episodes.

use zablab_view::moves::{OPENING_BEAT, ScriptChapter, opening};

use super::{Origin, Run};
use crate::base::anchor::Anchor;
use crate::base::script_head;

impl Run {
    /// The chapters after a script's last beat. A fork has those of its past.
    pub(crate) fn script_chapters(&self) -> &[ScriptChapter] {
        let all = self.main_script_chapters();
        match self.shown() {
            0 => &all[..all.partition_point(|it| it.step <= self.branch().timeline.len())],
            _ => &all[..all.partition_point(|it| it.step <= self.own_start())],
        }
    }

    pub(crate) fn main_script_chapters(&self) -> &[ScriptChapter] {
        match self.origin() {
            Origin::Script => &self.branches()[0].script_chapters,
            _ => &[],
        }
    }

    /// The steps of all chapters of the shown branch, even those that a question still hides.
    pub(crate) fn chapter_steps(&self) -> impl Iterator<Item = u64> {
        let beats = self.branch().whole().timeline.recording().beats.iter();
        let derived = self.script_chapters().iter();
        beats.map(|it| it.at_step).chain(derived.map(|it| it.step))
    }

    pub(crate) fn next_chapter(&self, at: u64) -> Option<u64> {
        let end = self.branch().timeline.len();
        self.chapter_steps().find(|it| (at + 1..=end).contains(it))
    }

    /// Returns 0 if there is no chapter before this step.
    pub(crate) fn previous_chapter(&self, at: u64) -> u64 {
        let earlier = self.chapter_steps().take_while(|it| *it < at);
        earlier.last().unwrap_or(0)
    }

    /// The step at which a plain script opens, which is after its set-up.
    pub(crate) fn script_opening(&self) -> Option<u64> {
        let main = &self.branches()[0];
        let end = || opening(&main.timeline, main.index.notes.episodes());
        (self.origin() == Origin::Script).then(end)
    }

    /// Like a lesson, a plain script opens at `beat:start`, even if it has no such beat. Returns
    /// that step if `name` means it.
    pub(crate) fn opening_named(&self, name: &str) -> Option<u64> {
        let is_opening = Anchor::parse(name) == Some(Anchor::Beat(OPENING_BEAT.to_owned()));
        let is_unnamed = is_opening && self.branch().beat(OPENING_BEAT).is_none();
        is_unnamed.then(|| self.script_opening())?
    }

    /// The text of a comment `# title: TEXT` above a plain script's commands.
    pub(crate) fn script_title(&self) -> Option<&str> {
        script_head::title(self.branches()[0].source.as_deref()?)
    }
}
