//! Handles actions while the user is in a lesson's task. There, injecting a fault lets no simulated time pass, and each press of
//! the main button advances by one move.

use std::sync::Arc;

use zablab_sim::world::Command;
use zablab_store::base::Text;
use zablab_view::moves::MovePosition;

use super::{acting, moves};
use crate::base::notice::NoticeKind;
use crate::base::unit::Direction;
use crate::content::task::{Attempt, TaskSession, TaskView, request_arrival};
use crate::playing::player::Player;
use crate::playing::reader::Activity;
use crate::run::BranchState;

/// The state of the lesson's task at the current step, or `None` if the user is not working on it.
pub(crate) fn view(player: &Player) -> Option<TaskView> {
    let timeline = &player.run.branch().timeline;
    let mut view = player.reader.session(&player.run)?.view(
        timeline,
        &player.run.branch().index.clients,
        player.run.at(),
        player.reader.guide()?,
    );
    view.is_at_start &= player.position().part == 0;
    view.is_request_waiting &= player.position().part == 0 && !player.clock.is_playing();
    view.is_quiet &= !player.clock.is_playing();
    Some(view)
}

/// Goes by one move, but neither before the start of the task nor beyond the attempt's end.
pub(crate) fn step(player: &mut Player, direction: Direction, watch: bool) {
    match direction {
        Direction::Back if player.position() <= MovePosition::after(start(player)) => {}
        Direction::Forward if player.run.is_at_head() => moves::hold(player),
        _ => moves::step(player, direction, watch),
    }
}

pub(crate) fn seek_move(player: &mut Player, position: MovePosition) {
    moves::seek(player, position.max(MovePosition::after(start(player))));
}

pub(crate) fn play(player: &mut Player) {
    if !player.run.is_at_head() {
        moves::play(
            player,
            player.position(),
            player.run.branch().timeline.len(),
        );
    }
}

pub(crate) fn restart(player: &mut Player) {
    cut_attempt(player, start(player));
}

fn start(player: &Player) -> u64 {
    player.reader.task_start(&player.run).unwrap_or(0)
}

fn is_typed(player: &Player) -> bool {
    let task = player.run.lesson().and_then(|lesson| lesson.task());
    task.is_some_and(|task| task.is_typed())
}

/// Opens the task, or free play. An unsolved attempt at a typed task goes on, so that the reader can look a command up in the
/// lesson without typing everything again.
pub(crate) fn begin_or_resume(player: &mut Player) {
    if player.activity() == Activity::Lesson {
        player.reader.note_departure(None, player.here());
    }
    let Some(index) = player
        .reader
        .newest_attempt(&player.run)
        .filter(|_| is_typed(player))
    else {
        return acting::begin_free_play(player);
    };
    player.run.switch_to(index);
    player.pause_at(player.run.branch().timeline.len());
    update(player);
    if player.reader.is_task_solved(&player.run) {
        restart(player);
    }
}

/// Replaces the user's current attempt at the exercise with `attempt`, and shows its end.
pub(crate) fn replay_attempt(player: &mut Player, attempt: &Attempt) {
    if !player.mode().is_task() {
        acting::begin_free_play(player);
        update(player);
    }
    let Some(judge) = player.reader.session(&player.run).map(TaskSession::judge) else {
        return;
    };
    let replay = match judge.read(attempt) {
        Ok(actions) => judge.play(actions, false),
        Err(why) => return player.status.say(NoticeKind::Refused, why),
    };
    let (start, replayed) = (judge.start(), &replay.timeline);
    let end = replay.goals.solved_at.unwrap_or(replayed.len());
    let mut branch = player.run.branch().cut(start);
    let commands = replayed.recording().commands.iter();
    for done in commands.filter(|it| (start..end).contains(&it.at_step)) {
        while branch.timeline.len() < done.at_step && branch.step() {}
        branch.timeline.advance_to(done.at);
        let performed = branch.perform(Command::clone(&done.command));
        debug_assert!(performed.is_ok(), "the judge has just carried it out");
    }
    while branch.timeline.len() < end && branch.step() {}
    replace_attempt(player, branch);
    if replay.goals.solved_at.is_some() && is_typed(player) {
        update(player);
        player.jump(player.run.branch().timeline.len());
    }
    if let Some(why) = replay.problem {
        player.status.say(NoticeKind::Refused, why);
    }
}

/// Checks the user's attempt against the exercise's goals. Also simulates ahead, so that the user can step through the attempt:
/// up to the step that solves the exercise, or else until no server or write changes its state any more.
pub(crate) fn update(player: &mut Player) {
    let Some((start, lesson)) = player
        .reader
        .task_start(&player.run)
        .zip(player.run.lesson())
    else {
        return;
    };
    player.reader.enter_task(lesson);
    // A jump to an earlier chapter must not leave the exercise, so the position is clamped to the exercise's start.
    if player.run.at() < start {
        player.jump(start);
    }
    // Extending the run now would rebuild the picture and cut off the current animation.
    if player.clock.is_playing() {
        return;
    }
    let solved_at = player.reader.judge_attempt(&player.run);
    let len = player.run.branch().timeline.len();
    match solved_at {
        // The goals can hold before the winning line has its reply, which the console must show.
        Some(end) if is_typed(player) => {
            if player.grow_to(end)
                && let Some(quiet) = player.run.branch().quiet_after(end)
            {
                player.grow_to(quiet);
            }
        }
        Some(end) if end < len => {
            let solved = Arc::new(player.run.branch().cut(end));
            player.run.swap_branch(player.run.shown(), solved);
            player.jump(player.run.at().min(end));
        }
        Some(end) => drop(player.grow_to(end)),
        None if player.run.is_at_head() => drop(acting::grow_until_quiet(player)),
        None => {}
    }
    // Mark all steps of the attempt as replaceable, so that acting at an earlier step overwrites the later ones instead of
    // starting another branch.
    if player.run.branch().foreseen != Some(start) {
        player.run.branch_mut().foreseen = Some(start);
    }
}

/// Why the task rules out these commands. Outside a task, nothing does.
pub(crate) fn refusal(player: &Player, commands: &[Command]) -> Option<Text> {
    let (reader, run) = (&player.reader, &player.run);
    let is_refused =
        reader.is_task_solved(run) || commands.iter().any(|it| reader.task_forbids(run, it));
    is_refused.then(|| {
        text!(
            "The task does not allow that now.",
            "任务里现在不能这样做。"
        )
    })
}

pub(crate) fn act(player: &mut Player, commands: Vec<Command>, watch: bool) {
    finish_step(player);
    if commands.is_empty() || player.reader.is_task_solved(&player.run) {
        return;
    }
    if let Some(why) = refusal(player, &commands) {
        return player.status.say(NoticeKind::Refused, why);
    }
    let (before, edition) = (player.position(), player.run.edition());
    player.clock.pause();
    player.perform(commands);
    if player.run.edition() != edition {
        player.reader.set_shows_solution(false);
        update(player);
        let (timeline, at) = (&player.run.branch().timeline, player.run.at());
        let done = request_arrival(timeline, at).unwrap_or(at);
        player.jump(done);
        if watch {
            moves::play(player, before, done);
        }
    }
}

/// Skips to the end of the current engine step. Some steps, such as a restart, are animated in several parts, and no command can
/// be inserted between those parts.
pub(crate) fn finish_step(player: &mut Player) {
    while player.position().part > 0 {
        let before = player.position();
        moves::step(player, Direction::Forward, false);
        if player.position() == before {
            break;
        }
    }
}

/// Rewinds the attempt at the exercise to just before the user's action with this index, or before the last action if `index` is
/// `None`. If there is no such action, it rewinds to the start of the exercise.
pub(crate) fn go_back(player: &mut Player, index: Option<usize>) {
    finish_step(player);
    let Some(session) = player.reader.session(&player.run) else {
        return;
    };
    let branch = player.run.branch();
    let actions = session.actions(&branch.timeline, &branch.index.clients, player.run.at());
    let action = index.map_or(actions.last(), |it| actions.get(it));
    cut_attempt(
        player,
        action.map_or(session.judge().start(), |(begins, _)| *begins),
    );
}

fn cut_attempt(player: &mut Player, steps: u64) {
    replace_attempt(player, player.run.branch().cut(steps));
}

fn replace_attempt(player: &mut Player, branch: BranchState) {
    let end = branch.timeline.len();
    player.reader.set_shows_solution(false);
    player.clock.pause();
    player.run.extend_branch(branch);
    player.jump(end);
}

pub(crate) fn show_solution(player: &mut Player, watch: bool) {
    let Some(judge) = player.reader.session(&player.run).map(TaskSession::judge) else {
        return;
    };
    match judge.solution() {
        Ok(solution) => {
            replay_attempt(player, &solution);
            player.reader.set_shows_solution(true);
            update(player);
            again(player, watch);
        }
        Err(why) => player.status.say(NoticeKind::Refused, why),
    }
}

pub(crate) fn again(player: &mut Player, watch: bool) {
    player.pause_at(start(player));
    if watch {
        play(player);
    }
}
