//! Shows one run of a map or an experiment on the stage, as the reader's own run.

use zablab_script::scenario::{Action, Images, print};
use zablab_store::base::Text;
use zablab_view::moves::MovePosition;
use zablab_view::stage::StageLayout;

use crate::base::unit::Unit;
use crate::explore::MapRun;
use crate::playing::consequence::Consequence;
use crate::playing::controls::acting;
use crate::playing::player::{Pace, Player};
use crate::playing::reader::LayoutChoice;
use crate::run::{BranchState, DEPARTURE_NOTE, ScriptRun, Slice};

#[derive(Clone, Debug)]
pub(super) struct WatchedRun {
    /// The player as it was under the map. Returning to it leaves no branch and no edit behind.
    pub(super) before: Box<Player>,
    pub(super) edition: u64,
    end: u64,
    result: Consequence,
    /// Whether a steady writer is still to be paused at the end. The reader may then let it go on.
    stops_writer: bool,
}

pub(super) struct RunToWatch {
    pub(super) played: BranchState,
    pub(super) title: Text,
    /// The positions between which it is watched.
    pub(super) start: u64,
    pub(super) end: u64,
    /// Without one, the stage keeps its layout.
    pub(super) layout: Option<StageLayout>,
    pub(super) result: Consequence,
}

impl RunToWatch {
    /// `played` is the result of [`start`].
    pub(super) fn of_map(run: &MapRun, played: BranchState) -> Self {
        Self {
            title: text!("a run of the map", "故障图中的一次运行"),
            start: run.fault_at,
            end: end_of_events(&played),
            layout: None,
            result: Consequence {
                head: run.verdict.clone(),
                text: run.detail.clone(),
                ..Consequence::default()
            },
            played,
        }
    }
}

/// Begins to play a script, with a note at this line that makes the rest the reader's own.
pub(super) fn start(script: &str, line: usize, images: &Images) -> Slice {
    let note = print::action(&Action::Note(DEPARTURE_NOTE.into()));
    let mut lines: Vec<&str> = script.lines().collect();
    lines.insert(line, &note);
    ScriptRun::start(&lines.join("\n"), images.clone()).map_or_else(Slice::Failed, Slice::More)
}

impl WatchedRun {
    pub(super) fn begin(player: &mut Player, run: RunToWatch, watch: bool) -> Self {
        let (before, parent) = (Box::new(player.clone()), player.run.branch());
        let (played, end) = (run.played, run.end);
        let shared = run.start.min(parent.timeline.len());
        let branch = BranchState {
            title: run.title,
            from: if played.agrees_with(parent, shared) {
                shared
            } else {
                0
            },
            parent: Some(parent.name.clone()),
            ..played.cut(end)
        };
        // A second stage is labelled for the lesson's settings, which this run may not have.
        player.beside.read_lesson(None);
        if let Some(layout) = run.layout {
            player.reader.layout_choice = LayoutChoice::everywhere(layout);
        }
        player.adopt(branch, run.start, |_, _| Text::default());
        player.status.set_notice(None);
        player.update_stage();
        if watch {
            acting::play_to(player, end, true);
        }
        Self {
            before,
            edition: player.run.edition(),
            end,
            result: run.result,
            stops_writer: run.layout.is_some(),
        }
    }

    /// Whether the reader has only looked, so that the map's sentence still describes the run.
    pub(super) const fn is_unchanged(&self, player: &Player) -> bool {
        self.edition == player.run.edition()
    }

    pub(super) fn end_ahead(&self, player: &Player) -> Option<u64> {
        let is_waiting = self.is_unchanged(player) && player.clock.range().is_none();
        (is_waiting && player.run.at() < self.end).then_some(self.end)
    }

    pub(super) fn rests_at_end(&self, player: &Player) -> bool {
        player.run.at() == self.end && !player.clock.is_playing()
    }

    /// Ends the run with the map's sentence. The usual one would only describe the last repair.
    pub(super) fn tell_result(&mut self, player: &mut Player) {
        if !self.is_unchanged(player) {
            return;
        }
        let is_writing = player.pace() == Pace::Writing;
        // A steady writer has no end of its own, and an experiment has counted only up to here.
        if is_writing && self.stops_writer && player.run.at() >= self.end {
            self.stops_writer = false;
            player.pause_at(self.end);
            player.stage_at(MovePosition::after(self.end));
        }
        if !is_writing || self.rests_at_end(player) {
            let has_ended = player.run.at() >= self.end && !player.place().is_on_the_way;
            player
                .reader
                .set_consequence(has_ended.then(|| self.result.clone().into()));
        }
    }
}

/// The position after which the script only waits.
fn end_of_events(branch: &BranchState) -> u64 {
    let len = branch.timeline.len();
    let repaired = branch
        .timeline
        .recording()
        .commands
        .last()
        .map(|it| it.at_step + 1);
    let last = branch
        .index
        .traces
        .previous(Unit::Phase, len + 1)
        .max(repaired);
    last.and_then(|it| branch.quiet_after(it))
        .map_or(len, |it| it.min(len))
}
