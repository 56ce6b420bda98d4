//! Checks that each incident has happened.

use zablab_core::base::Duration;
use zablab_core::model::{ErrorCode, Record, ReplyBody, Request};
use zablab_core::protocol::zab::Packet;
use zablab_core::protocol::zab::election::{Criterion, Vote};
use zablab_core::protocol::zab::state::Role;
use zablab_core::protocol::{Decision, Effect};
use zablab_core::tree::DataTree;
use zablab_core::world::{
    Actor, Cause, End, Invocation, Message, Outcome, Payload, RequestOutcome, Step, World,
};
use zablab_view::incidents::{
    AnswerFlaw, BadAnswer, Discard, DiscardedWrite, Incident, MessageFault, SenderState, Victory,
};
use zablab_view::moves::Move;
use zablab_view::writes::Gone;

use zablab_view::watching::RenewedWatches;

use super::{Played, Verdict, anomalies, clients, decisions, effects, ensure, log_of, upkeep};

pub(super) const KINDS: [&str; 28] = [
    "revived",
    "restarted",
    "lost",
    "session",
    "refused",
    "unproposed",
    "delayed",
    "broken",
    "down",
    "behind",
    "cut",
    "frozen",
    "slow",
    "full",
    "no copy",
    "left out",
    "copy",
    "breach",
    "error",
    "stale",
    "unknown",
    "committed",
    "expired",
    "won",
    "stalled",
    "dead",
    "deposed",
    "left",
];

pub(super) const fn kind(incident: &Incident) -> &'static str {
    match incident {
        Incident::Struck(fault, _) => match fault {
            MessageFault::Lost => "lost",
            MessageFault::Delayed(_) => "delayed",
            MessageFault::LostWithConnection => "broken",
            MessageFault::Down(_) => "down",
            MessageFault::BehindDelayed => "behind",
            MessageFault::Cut => "cut",
            MessageFault::Frozen => "frozen",
            MessageFault::SlowLink => "slow",
        },
        Incident::SessionEnded(_) => "session",
        Incident::RefusedAgain(_) => "refused",
        Incident::WatchesRenewed(..) => "renewed",
        Incident::LateNotification(_) => "notified",
        Incident::DiskFull(..) => "full",
        Incident::Discarded(it) => match it.how {
            Discard::Gone(Gone::NoDisk) => "no copy",
            Discard::Gone(_) | Discard::UndoneOn(_) => "left out",
            Discard::CopyOf(_) => "copy",
        },
        Incident::Breach { .. } => "breach",
        Incident::BadAnswer(it) => match it.flaw {
            AnswerFlaw::Error(_) => "error",
            AnswerFlaw::OwnAttempt(_) => "retry",
            AnswerFlaw::NeverProposed => "unproposed",
            AnswerFlaw::Stale { .. } => "stale",
            AnswerFlaw::Unanswered => "unknown",
            AnswerFlaw::CommittedUnknowingly => "committed",
            AnswerFlaw::SessionExpired => "expired",
        },
        Incident::Won(_) => "won",
        Incident::Stalled(_) => "stalled",
        Incident::BackupStopped(_) => "backup",
        Incident::ClaimLost(..) => "claim",
        Incident::OldNews(_, SenderState::Down) => "dead",
        Incident::OldNews(_, SenderState::NoLongerLeads) => "deposed",
        Incident::OldNews(_, SenderState::Disconnected) => "left",
        Incident::TwoLeaders(_) => "two leaders",
        Incident::BackupStalled(_) => "backup stalled",
        Incident::RestoreFailed(_) => "restore",
        Incident::Revived(_) => "revived",
        Incident::TimeoutRestarted(..) => "restarted",
    }
}

/// The incident must hold at some step of its move. Returns its kind.
pub(super) fn check(
    run: &Played<'_>,
    shown: &Move,
    incident: &Incident,
) -> Result<&'static str, String> {
    let mut verdicts = shown
        .steps
        .iter()
        .rev()
        .map(|it| holds(run, run.step(*it), incident));
    match verdicts.next().ok_or("a move without steps")? {
        Err(why) if verdicts.all(|it| it.is_err()) => Err(format!("{}: {why}", kind(incident))),
        _ => Ok(kind(incident)),
    }
}

fn holds(run: &Played<'_>, step: &Step, incident: &Incident) -> Verdict {
    let world = run.after(step);
    match incident {
        Incident::Struck(fault, message) => return struck(run, step, *fault, message),
        Incident::SessionEnded(end) => return clients::has_ended(run, step, end),
        Incident::RefusedAgain(refusal) => return clients::is_refused_again(run, step, refusal),
        Incident::WatchesRenewed(client, server, kind) => {
            let (before, own) = (run.before(step), End::Client(*client));
            let all = before.clients()[usize::from(client.0)].watches.list();
            let lasts = !(all.persistent.is_empty() && all.recursive.is_empty());
            ensure!(!all.is_empty() && lasts == (*kind != RenewedWatches::OneTime));
            ensure!(step.actor == Actor::Server(*server));
            ensure!(matches!(&step.cause, Cause::Delivered(it) if it.from == own));
        }
        Incident::LateNotification(gap) => return clients::is_late(run, step, gap),
        Incident::Discarded(write) => return discarded(run, step, write),
        Incident::BadAnswer(answer) => return answered(run, step, answer),
        Incident::Stalled(wait) => return super::why::is_so(wait, run.after(step)),
        Incident::Won(victory) => return won(run, step, victory),
        Incident::DiskFull(id, _) => {
            ensure!(step.actor == Actor::Server(*id) && world.host(*id).disk.is_full());
        }
        Incident::BackupStopped(event) => {
            ensure!(step.outcomes.contains(&Outcome::Vault(event.clone())));
        }
        Incident::ClaimLost(id, _) => {
            let running = run.before(step).clients()[usize::from(id.0)].recipe();
            ensure!(running.is_some() && step.actor == Actor::Client(*id));
        }
        Incident::Breach { violation, .. } => {
            ensure!(violation.at == step.id);
        }
        Incident::OldNews(End::Server(id), state) => {
            let role = world.host(*id).process.as_ref().map(|it| it.status().role);
            ensure!(role != Some(Role::Leading) && role.is_none() == (*state == SenderState::Down));
        }
        Incident::OldNews(End::Client(id), _) => {
            let server = world.clients()[usize::from(id.0)].server;
            ensure!(server.map(Actor::Server) != Some(step.actor));
        }
        Incident::TwoLeaders(rivalry) => return anomalies::both_lead(rivalry, world),
        Incident::BackupStalled(stall) => return anomalies::has_stalled(stall, step, world),
        Incident::RestoreFailed(restore) => return anomalies::has_failed(restore, run, step),
        Incident::Revived(revival) => return upkeep::is_revived(run, step, revival),
        Incident::TimeoutRestarted(leader, client) => {
            return upkeep::is_restarted(run, step, *leader, *client);
        }
    }
    Ok(())
}

fn struck(run: &Played<'_>, step: &Step, fault: MessageFault, message: &Message) -> Verdict {
    let (world, took) = (run.after(step), message.due.since(message.sent));
    let has_fired = world.struck_faults().len() > run.before(step).struck_faults().len();
    // After a cut, a message is sent again with another id.
    let key = |it: &Message| (it.step, it.from, it.to, it.payload.clone());
    let later = &run.steps[step.id.0 as usize + 1..];
    let arrival = later.iter().position(|it| {
        matches!(&it.cause, Cause::Delivered(it)
            if it.id == message.id
                || it.sent > message.sent && it.step == message.step && key(it) == key(message))
    });
    let waits_while = |is_hindered: &dyn Fn(&World) -> bool| {
        is_hindered(world)
            && arrival.is_none_or(|at| later[..at].iter().any(|it| !is_hindered(run.after(it))))
    };
    let holds = match fault {
        MessageFault::Lost => has_fired && arrival.is_none(),
        MessageFault::Delayed(by) => has_fired && took > by,
        MessageFault::LostWithConnection => arrival.is_none(),
        MessageFault::Down(id) => arrival.is_none() && world.host(id).process.is_none(),
        MessageFault::BehindDelayed => world.in_flight().any(|it| {
            it.id < message.id
                && (it.from, it.to, it.due) == (message.from, message.to, message.due)
        }),
        MessageFault::Cut => waits_while(&|it| it.is_cut(message.from, message.to)),
        MessageFault::Frozen => waits_while(&|it| match message.to {
            End::Server(id) => it.host(id).paused,
            End::Client(id) => it.clients()[usize::from(id.0)].paused,
        }),
        MessageFault::SlowLink => took > Duration::from_ms(5),
    };
    ensure!(holds, message.id, arrival);
    Ok(())
}

fn is_applied_by(steps: &[Step], is_it: impl Fn(&Record) -> bool) -> bool {
    steps
        .iter()
        .flat_map(effects)
        .any(|it| matches!(it, Effect::Apply(it) if is_it(it)))
}

/// Whether a znode in the tree was last changed or created by this transaction.
pub(super) fn shows(tree: &DataTree, record: &Record) -> bool {
    let (zxid, time) = (record.zxid(), record.txn.header.time_ms);
    let node = record.txn.body.path().and_then(|it| tree.node(it));
    node.is_some_and(|it| {
        [
            (it.stat.czxid, it.stat.ctime),
            (it.stat.mzxid, it.stat.mtime),
        ]
        .contains(&(zxid, time))
    })
}

fn discarded(run: &Played<'_>, step: &Step, write: &DiscardedWrite) -> Verdict {
    let (world, record) = (run.after(step), &write.record);
    let is_in_tree = |id| {
        world
            .host(id)
            .process
            .iter()
            .any(|it| shows(&it.db().tree, record))
    };
    let is_logged = |world, id| log_of(world, id).iter().any(|it| it.hash == record.hash);
    // With a correction off, a tree can keep what the log has lost, which is told as a breach.
    let has_defect = world.config().switches.off().next().is_some();
    let keeps = |id| is_in_tree(id) && (!has_defect || is_logged(world, id));
    match write.how {
        Discard::Gone(Gone::Overruled { leader, .. }) => {
            ensure!(!keeps(leader), record.zxid());
        }
        Discard::Gone(Gone::NoDisk | Gone::Declared) => {
            ensure!(
                world
                    .hosts()
                    .iter()
                    .all(|it| !is_in_tree(it.id) && !is_logged(world, it.id)),
                record.zxid()
            );
        }
        Discard::Gone(Gone::Replaced | Gone::Displaced) => {
            ensure!(
                run.timeline
                    .monitor()
                    .claimants(record.zxid(), world.steps())
                    .count()
                    > 1
            );
        }
        Discard::UndoneOn(id) => {
            let own = (run.up_to(step).iter()).filter(|it| it.actor == Actor::Server(id));
            let has_loaded = own
                .flat_map(decisions)
                .any(|it| matches!(it, Decision::Restored { zxid, .. } if *zxid < record.zxid()));
            ensure!(has_loaded && is_logged(world, id), record.zxid());
            ensure!(
                !world.hosts().iter().any(|it| is_in_tree(it.id)),
                record.zxid()
            );
        }
        Discard::CopyOf(id) => {
            let earlier = run
                .up_to(step)
                .iter()
                .filter(|it| it.actor == Actor::Server(id));
            let mut worlds = earlier.rev().take(4).map(|it| run.before(it));
            let had = |it: &World| {
                it.host(id)
                    .process
                    .iter()
                    .any(|it| shows(&it.db().tree, record))
            };
            ensure!(worlds.any(|it| had(it) || is_logged(it, id)), record.zxid());
            ensure!(!keeps(id), record.zxid());
        }
    }
    let mut requests = world.clients().iter().flat_map(|it| &it.history);
    let got_ok = requests.any(|it| {
        (it.session, it.cxid) == record.txn.header.request()
            && matches!(&it.outcome, RequestOutcome::Told { reply, .. }
                if reply.outcome() == ErrorCode::Ok)
    });
    ensure!(write.was_confirmed == got_ok, record.zxid());
    if run.has_one_history(step) && !write.was_committed {
        ensure!(!is_applied_by(run.up_to(step), |it| it.hash == record.hash));
    }
    Ok(())
}

/// The tree of the server that has got furthest while it served. `None` if the step itself
/// commits, or if a leader has died in the step of its last commit.
fn committed_tree<'a>(run: &'a Played<'_>, step: &Step) -> Option<&'a DataTree> {
    let peers = run.up_to(step).iter().filter_map(|it| match it.actor {
        Actor::Server(id) => run
            .after(it)
            .host(id)
            .process
            .as_ref()
            .filter(|it| it.serves()),
        _ => None,
    });
    let db = peers.max_by_key(|it| it.db().last_zxid)?.db();
    let mut ledger = run.timeline.monitor().ledger();
    let is_known =
        ledger.all(|(it, at, ..)| at > step.id || at < step.id && it.zxid() <= db.last_zxid);
    is_known.then_some(&db.tree)
}

/// Whether the committed tree would have given another answer than the one that `step` delivers.
pub(super) fn is_stale(run: &Played<'_>, step: &Step, asked: &Invocation) -> Option<bool> {
    let (Cause::Delivered(message), RequestOutcome::Told { reply, .. }) =
        (&step.cause, &asked.outcome)
    else {
        return None;
    };
    let (Request::GetData { path, .. }
    | Request::Exists { path, .. }
    | Request::GetChildren { path, .. }) = &*asked.request
    else {
        return None;
    };
    let node = committed_tree(run, run.step(message.step))?.node(path);
    Some(match (&reply.body, node) {
        _ if reply.error != ErrorCode::Ok => reply.error == ErrorCode::NoNode && node.is_some(),
        (_, None) => true,
        (ReplyBody::Data { stat, .. } | ReplyBody::Stat(stat), Some(it)) => {
            stat.mzxid != it.stat.mzxid
        }
        (ReplyBody::Children { names, .. }, Some(it)) => {
            !names.iter().map(|it| &**it).eq(it.children.iter())
        }
        _ => return None,
    })
}

fn answered(run: &Played<'_>, step: &Step, answer: &BadAnswer) -> Verdict {
    let entry = |world: &World| {
        world
            .clients()
            .get(usize::from(answer.client.0))?
            .history
            .get(answer.entry as usize)
            .cloned()
    };
    let asked = entry(run.after(step)).ok_or("no such request")?;
    // A request can still be on its way when its client gives up.
    let ends_now = entry(run.before(step)).is_none_or(|it| it.outcome == RequestOutcome::Pending);
    ensure!(ends_now || answer.flaw == AnswerFlaw::NeverProposed);
    let holds = match (answer.flaw, &asked.outcome) {
        (AnswerFlaw::Error(error), RequestOutcome::Told { reply, .. }) => reply.outcome() == error,
        (AnswerFlaw::OwnAttempt(zxid), RequestOutcome::Told { reply, .. }) => {
            let history = &run.after(step).clients()[usize::from(answer.client.0)].history;
            let mut unanswered =
                (history.iter()).filter(|it| matches!(it.outcome, RequestOutcome::Unknown { .. }));
            reply.outcome() != ErrorCode::Ok
                && unanswered.any(|first| {
                    // A new leader commits its history without applying it in a step of its own.
                    first.request.path() == asked.request.path()
                        && run.timeline.monitor().ledger().any(|(record, at, _)| {
                            (record.zxid(), record.txn.header.request())
                                == (zxid, (first.session, first.cxid))
                                && at < step.id
                        })
                })
        }
        (AnswerFlaw::NeverProposed, RequestOutcome::Unknown { .. }) => {
            !run.steps.iter().flat_map(effects).any(|it| {
                matches!(it, Effect::Propose(it)
                    if it.txn.header.request() == (asked.session, asked.cxid))
            })
        }
        (
            AnswerFlaw::Stale { server, missing },
            RequestOutcome::Told {
                reply, server: own, ..
            },
        ) => {
            (server == *own && reply.zxid < missing)
                && (!run.has_one_history(step) || is_stale(run, step, &asked) != Some(false))
        }
        (AnswerFlaw::Unanswered, RequestOutcome::Unknown { .. })
        | (AnswerFlaw::SessionExpired, RequestOutcome::Expired { .. }) => true,
        (AnswerFlaw::CommittedUnknowingly, RequestOutcome::Unknown { .. }) => {
            let mut ledger = run.timeline.monitor().ledger();
            let is_it = |it: &Record| it.txn.header.request() == (asked.session, asked.cxid);
            is_applied_by(run.up_to(step), is_it) || ledger.any(|it| it.1 <= step.id && is_it(it.0))
        }
        _ => false,
    };
    ensure!(holds, asked.request);
    Ok(())
}

fn won(run: &Played<'_>, step: &Step, victory: &Victory) -> Verdict {
    let (leader, world) = (victory.leader, run.after(step));
    ensure!(step.actor == Actor::Server(leader) && super::completeness::wins(step));
    let peer = world.host(leader).process.as_ref().ok_or("it is down")?;
    let mut is_heard = std::collections::BTreeMap::new();
    let is_earlier = |it: &&Step| it.before.is_none_or(|it| it.role != Role::Looking);
    let own = run
        .up_to(step)
        .iter()
        .rev()
        .filter(|it| it.actor == step.actor);
    for it in own.take_while(|it| !is_earlier(it)) {
        if let Cause::Delivered(message) = &it.cause
            && let Payload::Peer(Packet::Notification { vote, round, .. }) = message.payload
            && round == peer.round()
        {
            is_heard.entry(message.from).or_insert(vote == peer.vote());
        }
    }
    for id in &victory.absent {
        ensure!(is_heard.get(&End::Server(*id)) != Some(&true), id);
    }
    ensure!(
        victory
            .weightless
            .iter()
            .all(|it| world.ensemble().weight(*it) == 0)
    );
    anomalies::has_lost(victory, world)?;
    let Some(compared) = victory.closest else {
        return Ok(());
    };
    for vote in [compared.better, compared.worse] {
        let mut all = run.up_to(step).iter().flat_map(decisions);
        let stood =
            all.any(|it| matches!(it, Decision::StartedRound { vote: own, .. } if *own == vote));
        let is_sent = |it: &Outcome| {
            matches!(it, Outcome::Sent(it)
            if matches!(it.payload, Payload::Peer(Packet::Notification { vote: sent, .. })
                if sent == vote))
        };
        ensure!(
            stood
                || run
                    .up_to(step)
                    .iter()
                    .flat_map(|it| &it.outcomes)
                    .any(is_sent),
            vote
        );
    }
    let rank = |vote: Vote, by| match by {
        Criterion::Epoch => vote.peer_epoch.0,
        Criterion::Zxid => vote.zxid.0,
        Criterion::Id => i64::from(vote.leader.0),
    };
    let mut earlier = Criterion::order(world.config().switches)
        .into_iter()
        .take_while(|it| *it != compared.by);
    ensure!(earlier.all(|it| rank(compared.better, it) == rank(compared.worse, it)));
    ensure!(compared.better.leader == leader);
    ensure!(rank(compared.better, compared.by) > rank(compared.worse, compared.by));
    Ok(())
}
