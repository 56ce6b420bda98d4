//! Shows one run of a map on the stage, as the reader's own run.

use zablab_script::scenario::{Action, print};
use zablab_store::base::Text;

use crate::base::unit::Unit;
use crate::explore::MapRun;
use crate::playing::consequence::Consequence;
use crate::playing::controls::acting;
use crate::playing::player::{Pace, Player};
use crate::run::{BranchState, DEPARTURE_NOTE};

#[derive(Clone, Debug)]
pub(super) struct WatchedRun {
    /// The player as it was under the map. Returning to it leaves no branch and no edit behind.
    pub(super) before: Box<Player>,
    pub(super) edition: u64,
    end: u64,
    result: Consequence,
}

/// The run's script, with the note that makes the fault the reader's own.
pub(super) fn script(run: &MapRun) -> String {
    let note = print::action(&Action::Note(DEPARTURE_NOTE.into()));
    let mut lines: Vec<&str> = run.script.lines().collect();
    lines.insert(run.fault_line, &note);
    lines.join("\n")
}

impl WatchedRun {
    /// `played` is the result of [`script`].
    pub(super) fn begin(
        player: &mut Player,
        run: &MapRun,
        played: &BranchState,
        watch: bool,
    ) -> Self {
        let (before, parent) = (Box::new(player.clone()), player.run.branch());
        let end = end_of_events(played);
        let shared = run.fault_at.min(parent.timeline.len());
        let branch = BranchState {
            title: text!("a run of the map", "故障图中的一次运行"),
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
        player.adopt(branch, run.fault_at, |_, _| Text::default());
        player.status.set_notice(None);
        player.update_stage();
        if watch {
            acting::play_to(player, end, true);
        }
        let result = Consequence {
            head: run.verdict.clone(),
            text: run.detail.clone(),
            ..Consequence::default()
        };
        Self {
            before,
            edition: player.run.edition(),
            end,
            result,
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

    /// Ends the run with the map's sentence. The usual one would only describe the last repair.
    pub(super) fn tell_result(&self, player: &mut Player) {
        if self.is_unchanged(player) && player.pace() != Pace::Writing {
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
