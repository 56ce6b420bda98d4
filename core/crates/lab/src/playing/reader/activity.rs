//! What the reader is doing, and where a detour leads back to.
//!
//! The activity is computed from the run instead of being stored beside it, because an undo, a
//! link or a restored run can each put the reader into a detour or take them out of it.

use zablab_view::moves::MovePosition;

use super::ReaderState;
use crate::run::{Origin, Run};

/// What the reader is doing. Each detour holds the place that it returns to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Activity {
    /// Following a lesson, or a script, as its author wrote it.
    #[default]
    Lesson,
    Sandbox,
    /// Acting freely, in the middle of a lesson or at its invitation.
    OwnRun(ReaderPosition),
    Task(ReaderPosition),
    /// Looking at a failure map that has the whole page. A chapter's map is part of its lesson.
    Map(ReaderPosition),
    /// Watching one run of a map, and perhaps acting in it.
    MapRun(ReaderPosition),
    /// Watching a run file, saved or still growing.
    Recording(ReaderPosition),
}

impl Activity {
    pub(crate) const fn way_back(self) -> Option<ReaderPosition> {
        match self {
            Self::Lesson | Self::Sandbox => None,
            Self::OwnRun(place)
            | Self::Task(place)
            | Self::Map(place)
            | Self::MapRun(place)
            | Self::Recording(place) => Some(place),
        }
    }
}

/// A moment as the reader sees it, which is finer than a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReaderPosition {
    pub(crate) position: MovePosition,
    pub(crate) chapters_turned: usize,
}

/// What was on the screen when the reader last left the lesson.
#[derive(Clone, Copy, Debug)]
pub(super) struct LeftAt {
    /// The step at which their run forked, which may lie before or after `place`. A task and free
    /// play have none, because they begin where the lesson says.
    departure: Option<u64>,
    place: ReaderPosition,
    is_story: bool,
}

impl ReaderState {
    /// The activity in this run. The lab adds the maps and recordings that can stand before it.
    pub(crate) fn activity(&self, run: &Run) -> Activity {
        let departure = run.branch().departure();
        if self.task_start(run).is_some() {
            Activity::Task(self.way_back(run, None))
        } else if departure.is_none() && run.origin() == Origin::Sandbox {
            Activity::Sandbox
        } else if run.branch().source.is_none() {
            Activity::OwnRun(self.way_back(run, departure))
        } else {
            Activity::Lesson
        }
    }

    pub(crate) const fn note_departure(&mut self, departure: Option<u64>, place: ReaderPosition) {
        self.left_at = Some(LeftAt {
            departure,
            place,
            is_story: self.is_story,
        });
    }

    /// The story view has no list of branches, so those that were made there would only pile up.
    pub(crate) fn drops_own_runs(&self) -> bool {
        self.is_story && self.left_at.is_some_and(|left| left.is_story)
    }

    /// After a reload or in a link, only the step of the departure is known. Without one, the way
    /// leads to the first open question, or else to the end of the lesson.
    pub(crate) fn way_back(&self, run: &Run, departure: Option<u64>) -> ReaderPosition {
        if let Some(left) = self.left_at.filter(|left| left.departure == departure) {
            return left.place;
        }
        if let Some(steps) = departure {
            return ReaderPosition {
                position: MovePosition::after(steps),
                chapters_turned: 0,
            };
        }
        let main = &run.branches()[0];
        let end = main.timeline.len();
        let beats = main.whole().timeline.recording().beats.iter();
        let mut here = beats.filter(|beat| beat.at_step == end);
        let last = here.clone().count().saturating_sub(1);
        let asking = here.position(|beat| self.open_question(&beat.name).is_some());
        ReaderPosition {
            position: MovePosition::after(end),
            chapters_turned: asking.unwrap_or(last),
        }
    }
}
