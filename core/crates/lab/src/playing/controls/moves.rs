//! Navigation through the moves of the stage: one move forward, one back, or playback at reading pace up to a given step. A move
//! is a group of similar steps with a one-line caption.

use zablab_store::base::Duration;
use zablab_view::moves::MovePosition;

use super::{questions, say_breakpoint, say_quiet};
use crate::base::unit::{Direction, Unit};
use crate::content::task::request_arrival;
use crate::playing::playback::PlayRange;
use crate::playing::player::Player;
use crate::playing::staging::Staging;
use crate::run::BranchState;

/// How much simulated time an action may take during a pause. No timeout is this short.
const FIRST_MOVE_MAX: Duration = Duration::from_ms(50);

/// Pauses, and skips to the end of the current animation.
pub(crate) fn hold(player: &mut Player) {
    player.clock.pause();
    player.clock.finish_motion();
}

/// Pauses after the move that ends at this position.
pub(crate) fn seek(player: &mut Player, position: MovePosition) {
    // As after Back, the next action waits after its first step.
    player.clock.stays_paused = true;
    player.pause_at(position.steps);
    if player.run.at() == position.steps {
        player.stage_at(position);
    }
}

/// Animates the steps from position `from` to step `end`. Outside the story view, it stops earlier at a breakpoint or a violated
/// invariant.
pub(super) fn play(player: &mut Player, from: MovePosition, end: u64) {
    player.clock.stays_paused = false;
    let end = first_halt(player, from.steps, end).unwrap_or(end);
    if let Some((first, last)) = player.stage_way(from, end) {
        begin_move(player, first, true, Some(last));
    }
}

/// Shows the move of the edit that was just made, and waits there. An earlier move would not do,
/// because a second action would then come before this one and replace it.
pub(crate) fn show_edit(player: &mut Player, from: MovePosition, end: u64, watch: bool) {
    let (branch, edited) = (player.run.branch(), player.run.at());
    let latest = branch.time_after(edited) + FIRST_MOVE_MAX;
    let arrival = request_arrival(&branch.timeline, edited);
    let done = arrival
        .filter(|steps| branch.time_after(*steps) <= latest)
        .unwrap_or(edited);
    let Some(((first, last), staging)) = player.stage_way(from, end).zip(player.staging()) else {
        return;
    };
    let (showing, seen) = staging.first_showing(first, last, done);
    if player.run.branch().time_after(seen) <= latest {
        return begin_move(player, showing, watch, None);
    }
    // The edit has no move of its own, and has joined one as late as a timeout.
    if let Some((_, last)) = player.stage_way(from, done) {
        begin_move(player, last, watch, None);
        if let Some(staging) = player.staging_mut() {
            staging.pass_through_here();
        }
    }
}

/// Returns the first step before `end` that hits a breakpoint or violates an invariant. Always `None` in the story view, which
/// does not halt there.
fn first_halt(player: &mut Player, from: u64, end: u64) -> Option<u64> {
    if !player.mode().halts_at_breakpoints() {
        return None;
    }
    let branch = player.run.branch();
    let halts = player
        .breakpoints
        .next_hit(branch, from)
        .into_iter()
        .chain(branch.broken());
    halts.filter(|at| (from + 1..end).contains(at)).min()
}

/// Goes forward or back by one move.
pub(crate) fn step(player: &mut Player, direction: Direction, watch: bool) {
    let last = player.clock.last_move();
    player.clock.stop();
    let Some(staging) = player.staging() else {
        return;
    };
    // When the last animation before a chapter is over, the chapter's text is shown before any further animation.
    if last == Some(staging.index()) && direction == Direction::Forward {
        return;
    }
    if staging.is_near_edge(&player.run) {
        player.stage_at(staging.position());
    }
    let Some(staging) = player.staging() else {
        return;
    };
    let (previous, next) = (staging.previous_move(), staging.next_move());
    let (position, continues_earlier) = (staging.position(), staging.continues_earlier());
    match (direction, previous, next) {
        (Direction::Back, Some(previous), _) => begin_move(player, previous, false, None),
        (Direction::Back, ..) if continues_earlier => player.jump(position.steps - 1),
        (Direction::Back, ..) => {}
        _ if player.place().is_asking() => questions::say_answer_first(player),
        _ if player.place().chapters_ahead() > 0 => player.reader.turn_chapter(),
        (.., Some(next)) => begin_move(player, next, watch, None),
        (.., None) => step_beyond(player, position, watch),
    }
}

/// Prepares more moves after the last one has been shown, and shows the first of them. Simulates more steps if necessary.
fn step_beyond(player: &mut Player, position: MovePosition, watch: bool) {
    let next_stop =
        |branch: &BranchState, at| branch.next_news(at).or(branch.next_stop(Unit::Beat, at));
    if player.run.is_at_head() && player.look_ahead(next_stop).is_none() {
        return say_quiet(player);
    }
    player.stage_at(position);
    if let Some(next) = player.staging().and_then(Staging::next_move) {
        begin_move(player, next, watch, None);
    }
}

pub(crate) fn begin_move(player: &mut Player, at: usize, watch: bool, way_end: Option<usize>) {
    // In an exercise, automatic playback ends without a pause for reading the last caption. That caption stays on screen
    // anyway, and the user can act again at once.
    let way_end = way_end.filter(|end| *end != at || !player.mode().is_task());
    let Some(timer) = player.begin_move(at, watch, way_end) else {
        return;
    };
    let steps = player.staging().map_or(0, |it| it.position().steps);
    player.clock.start(
        way_end.map_or(PlayRange::ThisMove, PlayRange::ToMove),
        timer,
    );
    // The result of the reader's run would hide the caption of the move.
    player.reader.set_consequence(None);
    player.show(steps);
}

/// Goes on to the next move of the range that is played, or stops at its end.
pub(crate) fn end_move(player: &mut Player) {
    let last = player.clock.last_move();
    player.clock.stop();
    match last.zip(player.staging().map(Staging::index)) {
        Some((last, at)) if at < last => begin_move(player, at + 1, true, Some(last)),
        Some(_) if player.mode().halts_at_breakpoints() => {
            say_breakpoint(player, player.run.at());
        }
        _ => {}
    }
}
