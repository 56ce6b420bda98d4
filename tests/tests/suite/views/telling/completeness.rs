//! Lists the incidents of a run from its steps, and looks for each in the moves after folding.

use std::collections::{BTreeMap, BTreeSet};

use zablab_core::check::Property;
use zablab_core::model::{ErrorCode, Request, TxnBody};
use zablab_core::protocol::{ClientPacket, Decision, Effect, ServerPacket};
use zablab_core::world::aim::AimedEffect;
use zablab_core::world::{Actor, Command, End, Message, Outcome, Payload, RequestOutcome, Step};
use zablab_view::incidents::{Discard, Incident};
use zablab_view::moves::Move;

use super::claims::{is_stale, kind, shows};
use super::{Played, Verdict, decisions, effects, ensure, incidents};

pub(super) fn wins(step: &Step) -> bool {
    decisions(step).any(|it| {
        matches!(it, Decision::Elected { leader, .. } | Decision::JoinedEstablished { leader, .. }
            if step.actor == Actor::Server(*leader))
    })
}

pub(super) fn check(run: &Played<'_>, told: &[Move]) -> Verdict {
    let moves = told.iter().enumerate();
    let move_of =
        BTreeMap::from_iter(moves.flat_map(|(at, it)| it.steps.iter().map(move |it| (*it, at))));
    let struck = BTreeSet::from_iter(incidents(told).filter_map(|it| match it {
        Incident::Struck(_, message) => Some(message.id),
        _ => None,
    }));
    for step in &run.steps {
        let index = move_of.get(&step.id).copied();
        let own = index.map_or(&[][..], |it| &told[it].incidents);
        let line = index.map_or("", |it| &told[it].line.en);
        let so_far = &told[..index.map_or(0, |it| it + 1)];
        faults(run, step, own, &struck)
            .and_then(|()| answers(run, step, own))
            .and_then(|()| writes(run, step, so_far))
            .map_err(|why| format!("{:?} {line}\nuntold: {why}", step.at))?;
    }
    let verdicts = run.timeline.monitor().verdicts();
    for violation in verdicts.violations() {
        let name = zablab_view::guarantee::name(violation.property);
        let follows_loss = matches!(violation.property, Property::S14 | Property::S15)
            && verdicts
                .of(Property::S9)
                .violation()
                .is_some_and(|it| it.at <= violation.at);
        ensure!(
            follows_loss || told.iter().any(|it| it.line.en.contains(&name.en)),
            violation
        );
    }
    Ok(())
}

fn carries_work(message: &Message) -> bool {
    match &message.payload {
        Payload::Peer(it) => !matches!(it.word(), "notification" | "ping" | "pingreply"),
        Payload::ToServer(ClientPacket::Request { cxid, .. })
        | Payload::ToClient(ServerPacket::Reply { cxid, .. }) => *cxid >= 0,
        _ => false,
    }
}

fn faults(run: &Played<'_>, step: &Step, own: &[Incident], struck: &BTreeSet<u64>) -> Verdict {
    let has = |wanted: &[&str]| own.iter().any(|it| wanted.contains(&kind(it)));
    for fault in run
        .after(step)
        .struck_faults()
        .skip(run.before(step).struck_faults().len())
    {
        let is_crash = match fault {
            Command::Aim(it) => matches!(it.effect, AimedEffect::Crash(_)),
            it => it.server().is_some(),
        };
        ensure!(
            is_crash || has(&["lost", "delayed", "cut", "down", "broken"]),
            fault
        );
    }
    for outcome in &step.outcomes {
        match outcome {
            Outcome::Lost(it) if carries_work(it) && !run.arrivals.contains_key(&it.id) => {
                let hangs_up = it.step != step.id
                    && (matches!(step.actor, Actor::Client(_))
                        || effects(step)
                            .any(|it| matches!(it, Effect::Close(_) | Effect::CloseClient { .. })));
                ensure!(hangs_up || struck.contains(&it.id), it.payload.word());
            }
            Outcome::Refused(_) if let Actor::Server(id) = step.actor => {
                ensure!(has(&["full"]) || !run.after(step).host(id).disk.is_full());
            }
            _ => {}
        }
    }
    ensure!(!wins(step) || step.after.is_none() || has(&["won"]));
    Ok(())
}

fn answers(run: &Played<'_>, step: &Step, own: &[Incident]) -> Verdict {
    for (before, client) in run
        .before(step)
        .clients()
        .iter()
        .zip(run.after(step).clients())
    {
        for (entry, asked) in client.history.iter().enumerate() {
            if before
                .history
                .get(entry)
                .is_some_and(|it| it.outcome != RequestOutcome::Pending)
            {
                continue;
            }
            let has = |wanted: &str| {
                own.iter().filter(|it| kind(it) == wanted).any(|it| {
                    matches!(it, Incident::BadAnswer(it)
                        if (it.client, it.entry as usize) == (client.id, entry))
                })
            };
            let is_told = match &asked.outcome {
                RequestOutcome::Pending => true,
                RequestOutcome::Unknown { .. } => has("unknown"),
                RequestOutcome::Expired { .. } => has("expired"),
                RequestOutcome::Told { reply, .. } => {
                    let is_old =
                        is_stale(run, step, asked) == Some(true) && run.has_one_history(step);
                    let fails = reply.outcome() != ErrorCode::Ok
                        && !matches!(*asked.request, Request::Exists { .. });
                    (!fails || has("error")) && (!is_old || has("stale"))
                }
            };
            ensure!(is_told, asked.request);
        }
    }
    Ok(())
}

fn writes(run: &Played<'_>, step: &Step, so_far: &[Move]) -> Verdict {
    let Actor::Server(id) = step.actor else {
        return Ok(());
    };
    let told_of = |hash: u64| {
        incidents(so_far).filter_map(move |it| match it {
            Incident::Discarded(it) if it.record.hash == hash => Some(it.how),
            _ => None,
        })
    };
    let (Some(before), Some(after)) = (
        &run.before(step).host(id).process,
        &run.after(step).host(id).process,
    ) else {
        return Ok(());
    };
    let is_established = decisions(step).any(|it| matches!(it, Decision::Established { .. }));
    let syncs = decisions(step)
        .any(|it| matches!(it, Decision::Truncated { .. } | Decision::LoadedSnap { .. }));
    if !is_established && !syncs {
        return Ok(());
    }
    let proposed = Vec::from_iter(run.up_to(step).iter().flat_map(effects).filter_map(
        |it| match it {
            Effect::Propose(record) => Some(record),
            _ => None,
        },
    ));
    // A persistent znode that nobody has touched again shows whether a tree has its write.
    let lasting = proposed.iter().filter(|record| {
        matches!(&record.txn.body, TxnBody::Create { path, ephemeral: false, .. }
            if proposed.iter().filter(|it| it.txn.body.paths().contains(&path.as_str()))
                .count() == 1)
    });
    for record in lasting.filter(|it| !shows(&after.db().tree, it)) {
        if is_established {
            // A defect can keep a write of the history out of the trees, which is told as a breach.
            let monitor = run.timeline.monitor();
            let is_in_history = monitor
                .verdicts()
                .of(Property::S14)
                .violation()
                .is_some_and(|it| it.at <= step.id)
                && monitor.overruled(record.zxid(), step.id.0 + 1).is_none();
            // With a reused epoch, the other servers' history may still prevail.
            let is_reused = record.zxid().epoch() >= after.status().current;
            ensure!(
                is_in_history
                    || is_reused
                    || told_of(record.hash)
                        .any(|it| matches!(it, Discard::Gone(_) | Discard::UndoneOn(_))),
                record.zxid()
            );
        } else if shows(&before.db().tree, record) {
            let mut sent = run
                .steps
                .iter()
                .rev()
                .flat_map(|it| &it.outcomes)
                .filter_map(|it| match it {
                    Outcome::Sent(it) | Outcome::Lost(it) if it.to == End::Server(id) => Some(it),
                    _ => None,
                });
            let order = sent
                .clone()
                .find(|it| it.step < step.id && matches!(it.payload.word(), "trunc" | "snap"));
            let comes_again = sent.any(|it| {
                order.is_some_and(|order| it.id > order.id && it.conn == order.conn)
                    && it.payload.zxid() == Some(record.zxid())
            });
            ensure!(
                comes_again || told_of(record.hash).any(|it| it == Discard::CopyOf(id)),
                record.zxid()
            );
        }
    }
    Ok(())
}
