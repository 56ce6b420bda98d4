//! Chooses the moment up to which a run is replayed for a question, and what it is about.

use zablab_sim::history::Timeline;
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Command, World};
use zablab_store::base::{ClientId, Instant};

use super::probe::EVENT_TAIL;
use super::request::{TrackedRequest, end_of};
use super::suspects::is_suspect;
use super::watch::TrackedWatch;
use crate::facts::explainer::Explainer;
use crate::facts::why::actions::so_far;
use crate::facts::why::{Answer, BackupTrouble, ClientFact, Need, Question, SessionEndCause};

/// The number of steps after which the event of a question is over, so that later commands had no
/// part in it. It is `None` for a state, and for an event that may show only after later repairs.
pub(super) fn end_of_event(
    timeline: &Timeline,
    now: &World,
    answer: &Answer,
    request: Option<&TrackedRequest>,
    watch: Option<&TrackedWatch>,
) -> Option<u64> {
    let after = |at: Instant| timeline.briefs().first_at(Instant(at.0 + 1));
    match (&answer.wait.question, &answer.wait.need) {
        (Question::Stale(_) | Question::Failed(_) | Question::Unanswered(..), _) => {
            end_of(request?.asked(now).next()?).map(after)
        }
        // A late notification is tested as a missing one.
        (Question::Watch { is_missed, .. }, _) if !is_missed => watch?.overdue_at().map(after),
        // Its client finds out only when it has reached another server.
        (_, Need::Client(fact))
            if matches!(&**fact, ClientFact::SessionEnded(it)
                if matches!(it.how, SessionEndCause::LocalDropped(_))) =>
        {
            None
        }
        (
            Question::SessionEnded(_)
            | Question::ClaimLost(_)
            | Question::Won(_)
            | Question::NotWon(_)
            | Question::Backup(..)
            | Question::Restore { .. }
            | Question::Broken(_),
            _,
        ) => Some(answer.steps.into_iter().flatten().max()? + 1),
        _ => None,
    }
}

/// The time of the run before which a like fact is an earlier one, if such a fact can repeat.
pub(super) fn earliest(
    explainer: Explainer<'_>,
    moment: &World,
    question: &Question,
) -> Option<Instant> {
    let timeline = explainer.timeline;
    let shortly_before = |at: Instant| Instant(at.0.saturating_sub(EVENT_TAIL.as_us()));
    let has_recipe = |id: ClientId| moment.clients()[usize::from(id.0)].recipe().is_some();
    match question {
        Question::TwoLeaders(..) => Some(shortly_before(moment.now())),
        Question::Backup(_, BackupTrouble::Stalled) => Some(moment.now()),
        Question::Backup(name, trouble) => {
            rule_of(name, *trouble, moment).map(|_| shortly_before(moment.now()))
        }
        // An election is the one that follows the previous leader's time and the next fault.
        Question::Won(_) | Question::NotWon(_) => {
            let led = explainer.writes.in_world(moment).last_established_in()?;
            let mut commands = so_far(timeline, moment).iter();
            let fault = commands.find(|it| it.at_step >= led && is_suspect(&it.command));
            Some(timeline.index(fault.map_or(led, |it| it.at_step))?.at)
        }
        Question::Waiting(it) | Question::Unanswered(it, _) if has_recipe(it.client) => {
            Some(moment.clients()[usize::from(it.client.0)].history[it.entry as usize].invoked)
        }
        // A recipe opens a new session. In another timing, it learns later that the old one ended.
        Question::SessionEnded(id) | Question::ClaimLost(id) if has_recipe(*id) => {
            let before = timeline.world_at(moment.steps() - 1);
            let session = before.clients()[usize::from(id.0)].session;
            let mut records = timeline.monitor().seen();
            let (_, step) = records.find(|(it, _)| it.txn.header.session == session)?;
            let opened = timeline.index(step.0)?.at;
            Some(opened + moment.now().since(opened).divided_by(2).min(EVENT_TAIL))
        }
        _ => None,
    }
}

/// The policy or log shipping that has numbered a backup. That number may differ in another run,
/// except for a trial, whose command has named it.
pub(super) fn rule_of<'a>(name: &'a str, trouble: BackupTrouble, world: &World) -> Option<&'a str> {
    let (rule, _) = name.rsplit_once('-')?;
    let is_numbered = matches!(trouble, BackupTrouble::Stopped | BackupTrouble::Broken);
    (is_numbered && world.vault().is_schedule(rule)).then_some(rule)
}

/// The step of the command that has ordered the backup or restore of a question.
pub(super) fn order_of(timeline: &Timeline, moment: &World, question: &Question) -> Option<u64> {
    let orders = |command: &Command| match (question, command) {
        (Question::Backup(name, _), Command::Vault(VaultOrder::Take(order))) => order.name == *name,
        (Question::Restore { backup, .. }, Command::Vault(VaultOrder::Restore(order))) => {
            order.name == **backup
        }
        (
            Question::Restore { server, .. },
            Command::Copy { to, .. } | Command::AdminRestore { to, .. },
        ) => to == server,
        _ => false,
    };
    let mut commands = so_far(timeline, moment).iter();
    Some(commands.rfind(|it| orders(&it.command))?.at_step)
}
