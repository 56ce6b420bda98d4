//! Performs the reader's commands, and continues the run to show their result.
//!
//! The run is simulated ahead to find where to stop. `BranchState::foreseen` marks those extra steps as provisional: if the user
//! gives a command among them, the steps after it are overwritten, and the run does not fork.

use std::sync::Arc;

use zablab_sim::world::Command;
use zablab_store::base::Text;
use zablab_view::frame::Phase;
use zablab_view::inspect::Operation;
use zablab_view::moves::MovePosition;

use super::{moves, playing, writing};
use crate::base::notice::NoticeKind;
use crate::playing::player::{Pace, Player};
use crate::run::{BranchState, Run, step_told};

/// Performs commands, and continues the run to their first visible result: a client gets a reply or loses its connection, a
/// server starts serving, or a quorum is lost or regained.
pub(crate) fn try_out(player: &mut Player, commands: Vec<Command>, watch: bool) {
    let before = player.position();
    player.perform(commands);
    if player
        .status
        .notice()
        .is_some_and(|it| it.kind != NoticeKind::Branched)
    {
        return;
    }
    if player.pace() == Pace::Writing {
        return go_on_writing(player);
    }
    let news = player.look_ahead(BranchState::next_news);
    if waits(player) {
        moves::show_edit(player, before, news.unwrap_or(player.run.at()), watch);
    } else if watch && player.mode().has_stage() {
        // Playback starts at the position before the command, so that the command itself is animated too.
        moves::play(player, before, news.unwrap_or(player.run.at()));
    } else if let Some(news) = news {
        playing::go_on_to(player, news, watch);
    }
}

/// Performs an operation chosen from a menu, and simulates until no server or write changes its state any more.
pub(crate) fn act(player: &mut Player, operation: &Operation, watch: bool) {
    act_with(player, player.commands_of(operation), watch);
}

pub(crate) fn act_with(player: &mut Player, commands: Vec<Command>, watch: bool) {
    let (mut from, edition) = (player.position(), player.run.edition());
    let seen = player.seen();
    player.perform(commands);
    if player.run.edition() == edition {
        return;
    }
    if watch && !seen.missing.is_empty() && player.pace() != Pace::Writing {
        // A move must end before the command, or the missing steps could be folded into a later one. The moves are built anew
        // when the run grows, so it grows first.
        grow_until_quiet(player);
        player.stage_way(MovePosition::after(seen.steps), seen.steps);
        let before = player
            .staging()
            .and_then(|it| it.position_before(&seen.missing));
        from = before.unwrap_or(from);
    }
    play_out(player, from, 0, watch);
}

/// Shows the effects of an edit that was made at position `from`. The run continues for at least
/// `min_steps` steps in all, and from there until no server or write changes its state any more.
pub(crate) fn play_out(player: &mut Player, from: MovePosition, min_steps: u64, watch: bool) {
    if player.pace() == Pace::Writing {
        return go_on_writing(player);
    }
    let quiet = grow_until_quiet_after(player, player.run.at().max(min_steps));
    let end = end_of_read(&player.run).map_or(quiet, |read| read.min(quiet));
    // A result is shown where the run ends, also after a reload or in a link, so the steps beyond
    // it are dropped.
    if end < player.run.branch().timeline.len() {
        let branch = player.run.branch();
        let shorter = BranchState {
            foreseen: branch.foreseen,
            ..branch.cut(end)
        };
        let at = player.run.at();
        player
            .run
            .swap_branch(player.run.shown(), Arc::new(shorter));
        player.show(at);
    }
    match waits(player) {
        true => moves::show_edit(player, from, end, watch),
        false => show_way(player, from, end, watch),
    }
}

/// Stops at the move that shows the cross or the clock of a message, which the reader has just
/// lost or delayed.
pub(crate) fn show_message_fault(player: &mut Player, message: u64, watch: bool) {
    let staging = player.staging().filter(|_| waits(player));
    if let Some(at) = staging.and_then(|staging| staging.next_drawing(message)) {
        moves::begin_move(player, at, watch, None);
    }
}

/// Whether an action shows its first step and waits there.
pub(crate) fn waits(player: &Player) -> bool {
    player.clock.stays_paused && player.mode().is_story()
}

pub(crate) fn go_on_writing(player: &mut Player) {
    writing::play_from_here(player);
    if waits(player) {
        moves::hold(player);
    }
}

/// The story view hides that runs can fork, so the notice about a new branch is dropped there.
pub(crate) fn hide_fork(player: &mut Player) {
    let notice = player.status.notice();
    if player.mode().hides_branches() && notice.is_some_and(|it| it.kind == NoticeKind::Branched) {
        player.status.set_notice(None);
    }
}

/// If the reader has just sent a read, the position at which its client learns the result. The reader wants to compare that with what
/// the servers hold at that moment.
fn end_of_read(run: &Run) -> Option<u64> {
    let last = run.branch().timeline.recording().commands.last();
    let last = last.filter(|it| it.at_step + 1 == run.at())?;
    let Command::Invoke { client, request } = &*last.command else {
        return None;
    };
    let client = run
        .world()?
        .client_named(client)
        .filter(|_| !request.is_write())?;
    let told = step_told(run, client.id, client.history.len().checked_sub(1)? as u32)?;
    Some(told + 1).filter(|it| *it > run.at())
}

/// Sends a write through a server that is serving clients, preferably one that already has a client.
pub(crate) fn write_anywhere(player: &mut Player, watch: bool) {
    let frame = player.screen.frame();
    let serving = frame
        .servers
        .iter()
        .filter(|row| row.phase == Some(Phase::Broadcast));
    let has_client = |id| frame.clients.iter().any(|it| it.server == Some(id));
    match serving.map(|row| row.id).min_by_key(|id| !has_client(*id)) {
        Some(server) => act(player, &Operation::Write(server), watch),
        None => player.status.say(
            NoticeKind::Refused,
            text!(
                "No server takes a write now. A majority must run and reach each other.",
                "现在没有服务器能接受写入：需要过半的服务器在运行，并且彼此连通。"
            ),
        ),
    }
}

/// Forks the lesson's run so that the user can experiment. The fork starts at the chapter that the lesson names for this purpose,
/// or else at the first chapter.
pub(crate) fn begin_free_play(player: &mut Player) {
    let first_branch = Arc::clone(&player.run.branches()[0]);
    let main = first_branch.whole();
    let from = player
        .reader
        .guide()
        .and_then(|lesson| lesson.from.as_ref());
    let named = from.and_then(|from| main.beat(from));
    let first = main.timeline.recording().beats.first();
    let Some(start) = named.or(first.map(|beat| beat.at_step)) else {
        return;
    };
    let title = text!("your own run", "你自己的运行");
    let mut branch = BranchState {
        title,
        ..main.fork(start, player.run.free_branch_name())
    };
    // A task is judged on the lesson's run as it is, and its author may have armed a fault for it.
    if player.run.lesson().is_none_or(|it| it.task().is_none()) {
        branch.disarm();
    }
    let start = branch.timeline.len();
    player.clock.pause();
    player.reader.forget_task();
    player.adopt(branch, start, |_, _| Text::default());
    player.status.set_notice(None);
}

/// Continues until no server or write changes its state any more. Returns false if that is already so.
pub(super) fn let_time_pass(player: &mut Player, watch: bool) -> bool {
    let (from, at) = (player.position(), player.run.at());
    let (mode, branch) = (player.mode(), player.run.branch());
    let (head, is_what_if) = (branch.timeline.len(), mode.is_what_if());
    // On the way to a result that is known already, the run must go exactly that far.
    let is_result_ahead = (is_what_if || mode.is_sandbox())
        && branch.foreseen.is_some_and(|from| from <= at)
        && at < head;
    let end = if is_result_ahead || has_later_action(&player.run) {
        head
    } else if is_what_if {
        // A reload forgets which steps were foreseen, but the result is still at their end.
        grow_until_quiet(player).max(head)
    } else {
        grow_until_quiet(player)
    };
    if end > at {
        show_way(player, from, end, watch);
    }
    end > at
}

/// A replay goes through all the actions, however quiet the ensemble is between them.
pub(crate) fn has_later_action(run: &Run) -> bool {
    let last = run.branch().timeline.recording().commands.last();
    last.is_some_and(|it| it.at_step >= run.at())
}

/// Shows steps that have been simulated already, up to `end`.
pub(crate) fn play_to(player: &mut Player, end: u64, watch: bool) {
    show_way(player, player.position(), end, watch);
}

pub(crate) fn show_way(player: &mut Player, from: MovePosition, end: u64, watch: bool) {
    match player.pace() {
        Pace::Writing => writing::play_from_here(player),
        Pace::Moves if watch => moves::play(player, from, end),
        _ => player.pause_at(end),
    }
}

/// Simulates ahead until the run is quiet (no server or write changes its state any more), and returns that step.
pub(crate) fn grow_until_quiet(player: &mut Player) -> u64 {
    grow_until_quiet_after(player, player.run.at())
}

/// Like [`grow_until_quiet`], but no quiet time before the position `start` counts.
fn grow_until_quiet_after(player: &mut Player, start: u64) -> u64 {
    let (branch, at) = (player.run.branch(), player.run.at());
    let end = match player.mode().is_sandbox() {
        true => branch.result_after(start),
        false => branch.quiet_after(start),
    };
    let end = end.unwrap_or(start);
    let last = branch.timeline.recording().commands.last();
    let done = last.map_or(at, |it| at.max(it.at_step + 1));
    player.grow_to(end);
    let branch = player.run.branch_mut();
    // In a fork made by the user, the steps simulated ahead are marked as provisional, so that an edit replaces them. The
    // lesson's scripted run must stay intact, so its steps are not marked, and an edit there forks the run.
    if branch.source.is_none() {
        branch.foreseen = Some(done);
    }
    end.min(branch.timeline.len())
}
