//! What the buttons and keys do to a [`Player`], which holds a run and the position shown in it. These functions keep no state of
//! their own.
//!
//! A submodule uses only those in the rows below it.
//!
//! ```text
//!   next, task           Play and a lesson's main button; the same actions during a task
//!   places               go to a named moment
//!   phases               go by phase, or to an episode
//!   acting               do something, and see what comes of it
//!   playing              let time pass
//!   moves, steps         go through the moves of the stage, or by a unit
//!   writing, recording   the next picture while a client keeps writing, or of a run file
//!   questions, history   answer or skip; undo, redo and branches
//!   returning            go back from the reader's own run to the lesson
//! ```

pub(crate) mod acting;
pub(crate) mod history;
pub(crate) mod moves;
pub(crate) mod next;
pub(crate) mod phases;
pub(crate) mod places;
pub(crate) mod playing;
pub(crate) mod questions;
pub(crate) mod recording;
pub(crate) mod returning;
pub(crate) mod steps;
pub(crate) mod task;
mod writing;

use zablab_sim::world::Command;

use crate::base::notice::NoticeKind;
use crate::playing::highlight::Highlight;
use crate::playing::player::{Pace, Player};
use crate::playing::reader::LayoutChoice;
use crate::playing::story;

/// Updates everything that depends on the position in the run: the exercise, the stage, the summary of what the reader's command
/// caused, and the script text. It is called after every action.
pub(crate) fn settle(player: &mut Player) {
    player.questions.take();
    if player.pace() == Pace::Recording {
        return recording::wake(player);
    }
    task::update(player);
    player.update_stage();
    if let Some((moment, result)) = &player.variation
        && *moment == (player.run.edition(), player.run.at())
        && !player.clock.is_playing()
        && !player.place().is_on_the_way
    {
        player.reader.set_consequence(Some(result.clone()));
    } else if player.pace() == Pace::Writing {
        player
            .reader
            .set_consequence(story::writing_status(player).map(Into::into));
    } else if !player.clock.is_playing() {
        let is_shown = player.mode().has_result()
            && !player.place().is_on_the_way
            && task::view(player).is_none_or(|it| it.is_quiet && !it.is_solved);
        let consequence = is_shown.then(|| story::consequence(player)).flatten();
        player.reader.set_consequence(consequence);
    }
    player.set_resting(has_come_to_rest(player));
    player.update_script();
}

/// Whether the run has ended with an answer that is not about the messages of its last move. In a
/// task and in guided play, the reader may still want to act on those.
fn has_come_to_rest(player: &Player) -> bool {
    let (run, mode) = (&player.run, player.mode());
    let is_about_reply = || match run.last_action() {
        Some((_, Command::Invoke { request, .. })) => {
            !request.is_write() || player.shows_clients_view()
        }
        _ => false,
    };
    player.reader.consequence().is_some()
        && mode.is_story()
        && run.is_at_head()
        && !(player.pace() == Pace::Writing
            || mode.uses_lessons_tools()
            || mode.is_task()
            || is_about_reply())
}

/// Turns the story view on or off. Questions before the current step count as skipped.
pub(crate) fn set_story(player: &mut Player, is_story: bool) {
    if player.mode().is_story() == is_story {
        return;
    }
    player.reader.set_story(is_story);
    player.forget_stage();
    if player.reader.match_guide_to_view(&player.run) {
        questions::skip_before(player, player.run.at());
        player.jump(player.run.at());
    }
    settle(player);
}

pub(crate) fn show_stage(player: &mut Player, shown: bool) {
    if player.want_stage(shown) {
        player.forget_stage();
        player.status.mark_changed();
        settle(player);
    }
}

pub(crate) fn highlight(player: &mut Player, wanted: Option<Highlight>) {
    if std::mem::replace(&mut player.highlighter.wanted, wanted) != wanted {
        player.status.mark_changed();
        settle(player);
    }
}

pub(crate) fn use_script_names(player: &mut Player, uses: bool) {
    // Without a guide, there are no other names.
    let uses = uses && player.run.lesson().is_some_and(|it| it.guide.is_some());
    if std::mem::replace(&mut player.reader.uses_script_names, uses) == uses {
        return;
    }
    if player.mode().has_stage() {
        player.rebuild_stage(player.position());
    }
    player.status.mark_changed();
    settle(player);
}

/// Shows a notice for the breakpoint that is hit at this step. Returns false if there is none.
fn say_breakpoint(player: &mut Player, steps: u64) -> bool {
    let Some(hit) = player.breakpoints.hit_at(player.run.branch(), steps) else {
        return false;
    };
    let text = text!("Breakpoint: {hit}.", "断点：{hit}。"; hit = hit.text());
    player.status.say(NoticeKind::Done, text);
    true
}

pub(crate) fn say_quiet(player: &mut Player) {
    if player.clock.stays_paused && player.mode().is_story() {
        let text = text!(
            "Nothing is under way. Your next action will wait after its first step.",
            "集群目前空闲。下一个操作会停在第一步。"
        );
        return player.status.say(NoticeKind::Done, text);
    }
    let text = text!(
        "Nothing more will happen. Write something, or break or repair a server.",
        "之后不会再有事发生。可以写入数据，也可以弄坏或修复一台服务器。"
    );
    player.status.say(NoticeKind::Done, text);
}

/// Shows the present moment in the chosen layout.
pub(crate) fn switch_layout(player: &mut Player, chosen: LayoutChoice) {
    match player.pace() {
        Pace::Recording => recording::switch_layout(player, chosen),
        _ => player.switch_layout(chosen),
    }
}
