//! Playback: shows steps as wall time passes, and pauses where there is something to read.

use super::moves;
use crate::notice::NoticeKind;
use crate::playback::Pass;
use crate::player::Player;
use crate::unit::Unit;

/// The maximum number of steps for one call of [`advance`], so that a slow page stays responsive.
const SHOWN_AT_ONCE: usize = 64;
/// Playback pauses after this much simulated time with nothing but heartbeats.
const QUIET_US: u64 = 20_000_000;

pub(crate) fn play(player: &mut Player) {
    match player.staging() {
        Some(_) => moves::resume(player),
        None => player.clock.play(&mut player.run, player.screen.frame()),
    }
}

/// Advances playback by this much wall time. Returns true if another step is shown now, or an animation has ended.
pub(crate) fn advance(player: &mut Player, wall_us: u64) -> bool {
    let mut time_us = wall_us * player.clock.pace() / 1_000;
    if player.staging().is_some() {
        return moves::pass(player, time_us);
    }
    let mut shown = player.run.at();
    for _ in 0..SHOWN_AT_ONCE {
        let pauses = match player.clock.pass(&player.run, time_us) {
            None | Some(Pass::Waiting) => break,
            Some(Pass::Show { left_us }) if player.grow_to(shown + 1) => {
                player.clock.note_shown();
                shown += 1;
                time_us = left_us;
                say_breakpoint(player, shown) || pauses_at(player, shown)
            }
            Some(Pass::Show { .. } | Pass::Nothing) => true,
        };
        if pauses {
            player.clock.pause();
            player.status.mark_changed();
            break;
        }
    }
    let has_moved = shown != player.run.at();
    if has_moved {
        player.status.mark_changed();
        player.show(shown);
    }
    has_moved
}

/// Shows a notice for the breakpoint that is hit at this step. Returns false if there is none.
pub(super) fn say_breakpoint(player: &mut Player, steps: u64) -> bool {
    let Some(hit) = player.breakpoints.hit_at(player.run.branch(), steps) else {
        return false;
    };
    let text = text!("Breakpoint: {hit}.", "断点：{hit}。"; hit = hit.text());
    player.status.say(NoticeKind::Done, text);
    true
}

/// Whether playback pauses after this many steps. It pauses where an invariant is violated, and at the target of a tour (playback
/// up to a given step). Without a tour, it pauses at each chapter of a lesson.
fn pauses_at(player: &Player, steps: u64) -> bool {
    let branch = player.run.branch();
    let mut beats = branch.timeline.recording().beats.iter();
    let is_stop = match player.clock.tour_end() {
        Some(end) => end == steps,
        None => player.run.shows_authors_branch() && beats.any(|it| it.at_step == steps),
    };
    is_stop || branch.broken().any(|it| it == steps)
}

/// Whether playback has reached the last step simulated so far, and has shown nothing but heartbeats for a long time.
pub(crate) fn is_idle(player: &Player) -> bool {
    let (branch, at) = (player.run.branch(), player.run.at());
    if !player.clock.is_playing() || player.staging().is_some() || at < branch.timeline.len() {
        return false;
    }
    let last = branch.index.traces.previous(Unit::Message, at + 1);
    let last = branch.timeline.index(last.unwrap_or(0));
    last.is_some_and(|last| branch.timeline.now().since(last.at).as_us() >= QUIET_US)
}
