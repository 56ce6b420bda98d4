//! Decides which steps are shown in which layout. The choice of the reader or the address
//! comes first, then the chapter's, then that of the lesson or the script.

use zablab_sim::history::{Beat, Timeline};
use zablab_view::stage::{Layouts, StageLayout};

use super::ReaderState;
use crate::run::{Origin, Run};

impl ReaderState {
    pub(crate) fn layout_of(&self, run: &Run, chapter: Option<&Beat>) -> StageLayout {
        let authored = run.lesson().map(|lesson| {
            let own = lesson
                .chapter_layouts
                .iter()
                .find(|(id, _)| chapter.is_some_and(|it| it.name == *id));
            own.map_or(lesson.layout, |(_, it)| *it)
        });
        let authored = authored.or_else(|| run.script_layout());
        self.chosen_layout.or(authored).unwrap_or_default()
    }

    /// `timeline` is that of the shown branch, or of the run beside it.
    pub(crate) fn layouts(&self, run: &Run, timeline: &Timeline) -> Layouts {
        let beats = timeline.recording().beats.iter();
        let chapters = beats.map(|it| (it.at_step, self.layout_of(run, Some(it))));
        // A run of the reader's own keeps the layout of the chapter in which it began.
        let mut authored = run.branches()[0].whole().timeline.recording().beats.iter();
        let left = run
            .branch()
            .departure()
            .and_then(|at| authored.find(|it| it.at_step >= at));
        Layouts {
            chapters: chapters.collect(),
            rest: self.layout_of(run, left),
        }
    }

    /// The number of steps before the reader's own commands, if there are any.
    pub(crate) fn own_from(&self, run: &Run) -> Option<u64> {
        match run.origin() {
            Origin::Script | Origin::RunFile if run.branch().source.is_some() => None,
            Origin::Script if run.shown() == 0 => run.chapter_steps().last().or(Some(0)),
            Origin::Script | Origin::RunFile => Some(run.own_start()),
            Origin::Lesson | Origin::Sandbox => self.unplanned_from(run),
        }
    }

    pub(crate) fn unplanned_from(&self, run: &Run) -> Option<u64> {
        let branch = run.branch();
        match run.origin() {
            Origin::Sandbox => Some(branch.timeline.recording().beats.first()?.at_step),
            Origin::Script | Origin::RunFile => Some(0),
            Origin::Lesson => {
                let is_own = branch.source.is_none() && branch.parent.is_some();
                branch
                    .noted_departure()
                    .or_else(|| is_own.then(|| run.own_start()))
            }
        }
    }
}
