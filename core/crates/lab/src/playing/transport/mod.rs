//! The data for the playback controls and the timeline: the current step, the length of the run, the marks on the slider (such as
//! chapters and crashes) and the run's branches.

mod marks;
mod scale;

use std::sync::Arc;

use zablab_store::base::Text;

use self::marks::marks;
use crate::base::anchor::AnchorOffer;
use crate::base::unit::Unit;
use crate::playing::playback::Speed;
use crate::playing::player::Player;
use crate::run::compare::ComparedBranches;
use crate::run::cover::{Cover, CoverGap, cover_gap, covers};
use crate::run::{BranchState, Run};

pub use self::scale::Scale;
pub use crate::base::notice::{Notice, NoticeKind};
pub use crate::run::EventLine;

/// The maximum number of jump targets that [`places`] returns.
const OFFERED: usize = 24;

/// The state of the playback controls and of the timeline slider.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Transport {
    /// The current step.
    pub step: u64,
    /// The number of steps recorded on this branch.
    pub total: u64,
    /// Maps steps to places on the timeline.
    pub scale: Scale,
    pub playing: bool,
    pub speed: Speed,
    /// The unit by which the step buttons move.
    pub unit: Unit,
    /// The number of other events that happen at the same simulated time as the current step.
    pub concurrent: u32,
    /// The number of breakpoints that are set.
    pub breakpoints: u32,
    /// The index of the first step in which this branch differs from the one that it is compared with. To show that step, seek to
    /// `differs + 1`.
    pub differs: Option<u64>,
    /// The branches that are compared.
    pub compared: Option<(usize, usize)>,
    /// The marks on the timeline, in step order.
    pub marks: Vec<TimelineMark>,
    /// The backups, each with the range of steps during which it was copied.
    pub covers: Vec<Cover>,
    /// The writes that no backup covers at the current step.
    pub gap: Option<CoverGap>,
    /// Every branch; the first is the main one.
    pub branches: Vec<Branch>,
    /// Index of the branch that is shown.
    pub branch: usize,
    /// The name of the edit that an undo would take back.
    pub undo: Option<Text>,
    /// The name of the edit that a redo would repeat.
    pub redo: Option<Text>,
}

/// A marker on the timeline slider, such as for a chapter or a crash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimelineMark {
    /// The number of steps before the mark.
    pub step: u64,
    pub kind: MarkKind,
    pub name: Text,
    /// The name by which a link refers to this position, if it has one.
    pub anchor: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MarkKind {
    /// A named moment of the script.
    Beat,
    /// A server dies.
    Crash,
    /// An invariant is violated.
    Broken,
    /// The reader has set a bookmark.
    Bookmark,
    /// A breakpoint is hit.
    Flag,
}

/// A branch as the list shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Branch {
    /// The name of the branch, such as `main`, `b2` or `b3`.
    pub name: String,
    /// A description of the action that created the branch.
    pub title: Text,
    /// The step at which the branch forks from its parent.
    pub from: u64,
    /// The index of the parent branch, or `None` for a root branch.
    pub parent: Option<usize>,
    /// The number of steps recorded.
    pub total: u64,
}

pub(crate) fn transport(player: &Player, compared: &ComparedBranches) -> Transport {
    let (run, clock) = (&player.run, &player.clock);
    let timeline = &run.branch().timeline;
    let chapters = timeline.recording().beats.iter().map(|it| it.at_step);
    let instant = run.branch().instant(run.at());
    Transport {
        step: run.at(),
        total: timeline.len(),
        scale: Scale::new(timeline.len(), chapters),
        playing: clock.is_playing(),
        speed: clock.speed(),
        unit: clock.unit(run),
        concurrent: u32::try_from((instant.end - instant.start).saturating_sub(1))
            .unwrap_or(u32::MAX),
        breakpoints: u32::try_from(player.breakpoints.conditions().len()).unwrap_or(u32::MAX),
        differs: compared.first_difference(run),
        compared: compared.indices(run),
        marks: marks(player),
        covers: covers(run),
        gap: cover_gap(run, player.screen.frame()),
        branches: branches(run),
        branch: run.shown(),
        undo: run.undo_name().cloned(),
        redo: run.redo_name().cloned(),
    }
}

/// Returns the chapters and crashes that the user can jump to, up to the first [`OFFERED`] of them.
pub(crate) fn places(player: &Player) -> Vec<AnchorOffer> {
    let offer = |mark: TimelineMark| {
        Some(AnchorOffer {
            anchor: mark.anchor?,
            text: mark.name,
            step: mark.step,
        })
    };
    let offers = marks(player).into_iter().filter_map(offer);
    offers.take(OFFERED).collect()
}

/// Every branch, in the order in which they were begun.
fn branches(run: &Run) -> Vec<Branch> {
    let listed = |branch: &Arc<BranchState>| Branch {
        name: branch.name.clone(),
        title: branch.title.clone(),
        from: branch.from,
        parent: branch.parent.as_ref().and_then(|it| run.branch_named(it)),
        total: branch.timeline.len(),
    };
    run.branches().iter().map(listed).collect()
}
