//! Chooses the stretch of the reader's run that a result describes, the runs that it is compared
//! with, and what the reader is looking at. The view's `result` module does the telling.

use zablab_sim::world::command::CommandClass;
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Command, World};
use zablab_store::base::Duration;
use zablab_store::phrase::ToPhrase;
use zablab_view::moves::{self, ClientNews};
use zablab_view::result::{Audience, Span, Topic};
use zablab_view::writes::{WriteId, Writes};

use super::backup_outcome::backup_outcome;
use super::request_outcome::{read_outcome, request_outcome};
use super::summary::Summary;
use super::why;
use crate::content::task::TaskSession;
use crate::playing::consequence::RunResult;
use crate::playing::player::Player;
use crate::run::{BranchState, Run};

/// A longer run is not simulated a second time for comparison.
const COMPARED_STEPS: usize = 4_000;

/// Describes the effect of the reader's last command. It is `None` before their first command.
pub(crate) fn consequence(player: &Player) -> Option<RunResult> {
    let (run, start) = (&player.run, own_start(player));
    let (last, _) = run.last_action().filter(|it| it.0 >= start)?;
    if run.branch().is_untouched() {
        return None;
    }
    consequence_since(player, start_of_pause(run, last).max(start))
}

/// In a sandbox, the actions before a fork are the reader's too.
pub(super) fn own_start(player: &Player) -> u64 {
    match player.mode().is_sandbox() {
        true => 0,
        false => player.run.own_start(),
    }
}

/// The step of the first command at the same time as that of step `last`, or of a delay that still
/// lasts. Nothing has come of those commands one by one, so they share a result.
pub(super) fn start_of_pause(run: &Run, last: u64) -> u64 {
    let recording = run.branch().timeline.recording();
    let [earlier @ .., newest] = &recording.commands[..recording.commands_before(last + 1)] else {
        return last;
    };
    // Damage and a trial take no time, so they have had their own result, unless a wipe adds to it.
    let is_told = |it: &Command| {
        matches!(it, Command::Vault(VaultOrder::Verify(_)))
            || matches!(it.class(), CommandClass::Damage(_))
                && !matches!(*newest.command, Command::Wipe(_))
    };
    let lasting = |command: &Command| match command {
        Command::Late { by, .. } => *by,
        _ => Duration::ZERO,
    };
    let together = earlier
        .iter()
        .rev()
        .take_while(|it| it.at + lasting(&it.command) >= newest.at && !is_told(&it.command));
    together.last().map_or(last, |it| it.at_step)
}

pub(crate) fn consequence_since(player: &Player, since: u64) -> Option<RunResult> {
    let (run, mode) = (&player.run, player.mode());
    let (branch, world) = (run.branch(), run.world()?);
    let (earlier, now) = (branch.timeline.world_at(since), branch.writes(world));
    // The table has little room for text.
    let action = run.last_action().filter(|_| mode.has_stage());
    // A request alone is no fault, so there is nothing to compare.
    let is_compared = branch.departure().is_some()
        && action.is_some_and(|(step, it)| step > since || !matches!(it, Command::Invoke { .. }));
    let other = is_compared.then(|| without_action(run, since)).flatten();
    let without = other
        .as_ref()
        .map(|it| (&it.timeline, it.writes(it.timeline.world())));
    let lesson_end = end_of_lesson(run).filter(|_| mode.has_stage());
    let lesson = lesson_end.as_ref().map(|it| run.branches()[0].writes(it));
    let outages = branch.index.outages.ended_in(since..run.at());
    let span = Span {
        timeline: &branch.timeline,
        then: &branch.writes(&earlier),
        now: &now,
        command: action.map(|(_, command)| command),
        own_start: own_start(player),
        has_departed: branch.departure().is_some(),
        without: without.as_ref().map(|(timeline, end)| (*timeline, end)),
        lesson: lesson.as_ref(),
        outages: outages.map(|(begin, end)| begin..end).collect(),
        answers: why::answers_since(player, since),
    };
    let news = news_for_clients(player).unwrap_or_default();
    let audience = Audience {
        topic: topic(player, span.command, &news),
        has_stage: mode.has_stage(),
        is_story: mode.is_story(),
        is_sandbox: mode.is_sandbox(),
        // Guided play sends several writes, and stops at the first result.
        own_write: span
            .command
            .and_then(|it| sent_by(it, world))
            .filter(|_| !mode.uses_lessons_tools()),
        followed_write: followed_write(player, &now),
        news,
        last_move: player.move_line().map(|it| it.phrase()),
    };
    let report = span.report(&audience, &mut player.screen.logs().clone())?;
    let Some(shortfall) = player.reader.session(run).and_then(TaskSession::shortfall) else {
        return Some(Summary(report).worded(player));
    };
    let cause = why::answers_since(player, own_start(player))
        .iter()
        .find(|it| shortfall.is_explained_by(&it.wait.question, world))
        .map(|it| it.cause(world));
    Some(Summary(report).of_attempt(shortfall, cause, player))
}

fn topic(player: &Player, command: Option<&Command>, news: &[ClientNews]) -> Topic {
    if let Some(report) = backup_outcome(&player.run) {
        return Topic::Vault(report);
    }
    let leaves_data_alone = command.is_some_and(|command| match command {
        Command::Invoke { request, .. } => !request.is_write(),
        command => matches!(command, Command::Close { .. } | Command::Client { .. }),
    });
    let answer = request_outcome(player, false)
        .or_else(|| read_outcome(player))
        .or_else(|| request_outcome(player, leaves_data_alone));
    // Freezing a client or stopping its recipe does nothing to the ensemble.
    let is_of_client =
        |it: &Command| it.client().is_some() && !matches!(it, Command::Invoke { .. });
    match (answer, player.run.last_action()) {
        (Some(answer), _) => Topic::Request(answer),
        (None, Some((_, command))) if is_of_client(command) && !news.is_empty() => Topic::Clients,
        _ => Topic::Servers,
    }
}

fn sent_by(command: &Command, world: &World) -> Option<WriteId> {
    let Command::Invoke { client, request } = command else {
        return None;
    };
    let client = world.client_named(client).filter(|_| request.is_write())?;
    let entry = client
        .history
        .iter()
        .rposition(|it| it.request == *request)?;
    Some(WriteId::request(client.id, entry as u32))
}

/// The table and free play follow one write, even when that was decided long ago. A task's result
/// is about the attempt, which that write may have preceded.
fn followed_write(player: &Player, now: &Writes<'_>) -> Option<WriteId> {
    let mode = player.mode();
    let is_about_it = !mode.has_stage()
        || mode.uses_hints() && !mode.is_task() && player.reader.guide()?.has_write();
    let zxid = player.screen.frame().followed.as_ref()?.zxid?;
    is_about_it.then(|| now.named_by(zxid.into()))
}

/// The run up to the present time if the reader had not acted after `step` steps. What happens
/// there too is no cost of their action.
fn without_action(run: &Run, step: u64) -> Option<BranchState> {
    let (mut other, end) = (run.branch().fork(step, String::new()), run.world()?.now());
    if run.branch().departure() == Some(step) {
        other.disarm();
    }
    (0..COMPARED_STEPS)
        .any(|_| !other.step_until(end))
        .then_some(other)
}

/// This is withheld while any question is open, because the end of the run may be the answer.
fn end_of_lesson(run: &Run) -> Option<World> {
    let (main, departure) = (&run.branches()[0], run.branch().departure()?);
    let end = main.timeline.recording().beats.last()?.at_step;
    (main.rest.is_none() && end > departure).then(|| main.timeline.world_at(end))
}

/// In the client's view, the replies and notifications since the reader's last command.
fn news_for_clients(player: &Player) -> Option<Vec<ClientNews>> {
    let run = &player.run;
    let (since, _) = run.last_action().filter(|_| player.shows_clients_view())?;
    Some(moves::client_news(&run.branch().timeline, since..run.at()))
}
