//! Reads the sentences back, as a student would, and compares what they claim with the world.

use std::collections::BTreeSet;

use zablab_core::base::ServerId;
use zablab_core::model::{Epoch, Quorum, Zxid};
use zablab_core::protocol::zab::state::Role;
use zablab_core::protocol::{Decision, Effect};
use zablab_core::storage::ReadFiles;
use zablab_core::world::{Actor, Cause, Command, End, Outcome, RequestOutcome, Step, World};
use zablab_view::moves::{Move, MoveKind};

use super::claims::kind;
use super::{Played, Verdict, decisions, effects, ensure, log_of, upkeep};

const WORDS_MAX: usize = 25;

/// A line, and one of the steps that it describes.
pub(super) struct Reading<'a> {
    pub(super) line: &'a str,
    pub(super) step: &'a Step,
    pub(super) world: &'a World,
    pub(super) run: &'a Played<'a>,
}

type Claim = fn(&Reading<'_>) -> Option<bool>;

/// Words, and what must hold in every step that is described with them.
pub(super) const CLAIMS: [(&str, Claim); 26] = [
    ("does not have.", |it| {
        let (zxid, leader) = (zxids(it.line)[0], servers(it.line)[1]);
        let mut log = log_of(it.world, leader).into_iter();
        Some(log.all(|it| it.zxid() != zxid))
    }),
    ("That is too few", |it| {
        let numbers = Vec::from_iter(it.line.split(' ').filter_map(|it| it.parse::<usize>().ok()));
        (it.world.ensemble().quorum == Quorum::Majority).then(|| 2 * numbers[0] <= numbers[1])
    }),
    ("tries to join", |it| {
        let leader = it.step.after?.leader?;
        Some(it.line.contains("Meanwhile") != leads(it.world, leader))
    }),
    ("which is a promise", |it| {
        let disk = &it.world.host(it.server()?).disk;
        Some(
            disk.names()
                .iter()
                .any(|it| it.starts_with("acceptedEpoch"))
                && !disk.is_full(),
        )
    }),
    (" waits.", |it| {
        let mut newest = it.world.clients().iter().filter_map(|it| it.history.last());
        Some(
            newest.any(|asked| {
                asked.invoked == it.step.at && asked.outcome == RequestOutcome::Pending
            }),
        )
    }),
    ("into the log", |it| {
        let is_refused = it
            .step
            .outcomes
            .iter()
            .any(|it| matches!(it, Outcome::Refused(_)));
        Some(!is_refused && leads(it.world, servers(it.line)[0]))
    }),
    ("the server that it is connected to", |it| {
        let End::Client(id) = it.sender()? else {
            return Some(false);
        };
        Some(it.world.clients()[usize::from(id.0)].server == it.server())
    }),
    ("a power loss cannot take", |it| {
        let Cause::Synced { records, .. } = &it.step.cause else {
            return Some(false);
        };
        Some(records[0].zxid() == zxids(it.line)[0] && !it.world.host(it.server()?).disk.is_lying())
    }),
    ("which is enough", |it| {
        Some(effects(it.step).any(|it| matches!(it, Effect::Commit(_))))
    }),
    ("needs more of them", |it| {
        let (status, zxid) = (it.step.after?, *zxids(it.line).last()?);
        Some(status.role == Role::Leading && status.committed < zxid)
    }),
    ("has committed already", |it| {
        Some(it.step.after?.committed >= zxids(it.line)[0])
    }),
    ("to the tree", |it| {
        Some(effects(it.step).any(|it| matches!(it, Effect::Apply(_))))
    }),
    (" drops ", |it| {
        let is_named = |id| servers(it.line).contains(id) || it.line.contains(" servers");
        Some(decisions(it.step).all(
            |it| !matches!(it, Decision::DroppedLearner { learner, .. } if !is_named(learner)),
        ))
    }),
    ("the leader’s own disk", |it| {
        Some(it.world.config().protocol.has_leader() && leads(it.world, it.server()?))
    }),
    ("steps down", |it| Some(!leads(it.world, it.server()?))),
    ("complete snapshots", upkeep::names_purged_files),
    ("has purged its log", upkeep::has_purged_the_log),
    ("has no record", |it| Some(!upkeep::leader_had_record(it)?)),
    ("exceed a third", upkeep::leader_had_record),
    ("deletes the ephemeral", |it| {
        let all = upkeep::doomed_ephemerals(it)?;
        let named = all.iter().filter(|path| it.line.contains(*path)).count();
        let more = format!("and {} more", all.len().checked_sub(1)?);
        Some(named == all.len() || named == 1 && it.line.contains(&more))
    }),
    ("no ephemeral znode to delete", |it| {
        Some(upkeep::doomed_ephemerals(it)?.is_empty())
    }),
    ("so the timeout of", upkeep::is_silent_since),
    ("has its quorum without", upkeep::names_late_reports),
    (" in a new role.", |it| {
        let (id, (change, rejoin)) = (it.server()?, it.line.split_once(" alone.")?);
        let named = match rejoin.starts_with(" They ") {
            true => change.split_once(", so ")?.1.split(" now count").next()?,
            false => rejoin.split('.').next()?,
        };
        let observes = |world: &World| world.host(id).ensemble().observers.contains(&id);
        let has_changed = observes(it.run.before(it.step)) != observes(it.world);
        Some(has_changed == servers(named).contains(&id))
    }),
    ("makes no new promise", |it| {
        Some(it.step.before?.accepted == it.step.after?.accepted)
    }),
    ("has named its successor", |it| {
        let names = |it: &Decision| matches!(it, Decision::NamedSuccessor { .. });
        let mut own = it.run.up_to(it.step).iter();
        Some(own.any(|step| step.actor == it.step.actor && decisions(step).any(names)))
    }),
];

impl Reading<'_> {
    pub(super) const fn server(&self) -> Option<ServerId> {
        match self.step.actor {
            Actor::Server(id) => Some(id),
            _ => None,
        }
    }

    pub(super) fn sender(&self) -> Option<End> {
        match &self.step.cause {
            Cause::Delivered(it) => Some(it.from),
            _ => None,
        }
    }
}

fn refused_records(step: &Step) -> impl Iterator<Item = Zxid> {
    step.outcomes.iter().filter_map(|it| match it {
        Outcome::Refused(Effect::Append { record, .. }) => Some(record.zxid()),
        _ => None,
    })
}

fn leads(world: &World, id: ServerId) -> bool {
    world
        .host(id)
        .process
        .iter()
        .any(|it| it.status().role == Role::Leading)
}

fn words(line: &str) -> impl Iterator<Item = &str> {
    line.split(|it: char| !it.is_ascii_alphanumeric() && it != '·')
}

pub(super) fn servers(line: &str) -> Vec<ServerId> {
    words(line)
        .filter_map(|it| it.strip_prefix('S')?.parse().ok().map(ServerId))
        .collect()
}

pub(super) fn zxids(line: &str) -> Vec<Zxid> {
    let zxid = |word: &str| {
        let (epoch, counter) = word.strip_prefix('e')?.split_once('·')?;
        Some(Zxid::new(Epoch(epoch.parse().ok()?), counter.parse().ok()?))
    };
    words(line).filter_map(zxid).collect()
}

/// Checks an English line against one step.
pub(super) fn claims(
    run: &Played<'_>,
    line: &str,
    step: &Step,
    seen: &mut BTreeSet<&'static str>,
) -> Verdict {
    let world = run.after(step);
    for (words, holds) in CLAIMS.into_iter().filter(|it| line.contains(it.0)) {
        let verdict = holds(&Reading {
            line,
            step,
            world,
            run,
        });
        ensure!(verdict != Some(false), words);
        seen.extend(verdict.map(|_| words));
    }
    Ok(())
}

pub(super) fn check(run: &Played<'_>, shown: &Move, seen: &mut BTreeSet<&'static str>) -> Verdict {
    let (en, zh, incidents) = (&shown.line.en, &shown.line.zh, &shown.incidents[..]);
    // Chinese writes "1" where English has "one", "a" or "once".
    let values = |line| {
        BTreeSet::from_iter(
            words(line).filter(|it| *it != "1" && it.contains(|it: char| it.is_ascii_digit())),
        )
    };
    ensure!(!en.is_empty() && values(en) == values(zh), zh);
    let is_of_vault = shown.told.iter().map(|it| run.step(*it)).any(|step| {
        matches!(&step.cause, Cause::Command(it) if matches!(**it, Command::Vault(_)))
            || step
                .outcomes
                .iter()
                .any(|it| matches!(it, Outcome::Vault(_)))
    });
    let routine = en.trim_end_matches(" A new leader first writes a snapshot.");
    ensure!(is_of_vault || !incidents.is_empty() || routine.split(' ').count() <= WORDS_MAX);
    counts_refusals(run, shown)?;
    let is_weighted = run.timeline.world().config().ensemble.quorum != Quorum::Majority;
    ensure!(!is_weighted || !en.contains("majority"));
    for incident in incidents {
        ensure!(
            words_for(kind(incident)).iter().any(|it| en.contains(it)),
            kind(incident)
        );
    }
    for step in shown.told.iter().map(|it| run.step(*it)) {
        let purges = decisions(step).any(|it| matches!(it, Decision::Purged { .. }));
        if shown.kind == MoveKind::Plain || purges {
            claims(run, en, step, seen)?;
        }
    }
    Ok(())
}

/// A count of what a full disk refuses is a claim about a whole move, which is usually folded.
fn counts_refusals(run: &Played<'_>, shown: &Move) -> Verdict {
    let Some((_, rest)) = shown.line.en.split_once("full disk") else {
        return Ok(());
    };
    let count = |unit| rest.split_once(unit)?.0.rsplit(' ').next()?.parse().ok();
    let steps = shown.steps.iter().map(|it| run.step(*it));
    let attempts = Vec::from_iter(steps.filter_map(|it| refused_records(it).next()));
    let writes = BTreeSet::from_iter(&attempts).len();
    ensure!(
        count(" writes").is_none_or(|it: usize| it == writes),
        writes
    );
    let is_right = |it: usize| (it, 1) == (attempts.len(), writes);
    ensure!(count(" attempts.").is_none_or(is_right), attempts);
    Ok(())
}

/// The words of which a line that tells such an incident has at least one.
fn words_for(kind: &str) -> &'static [&'static str] {
    match kind {
        "lost" | "broken" | "down" => &[" lost"],
        "session" => &["timeout", "The session of", "has ended the session"],
        "refused" => &["keep refusing"],
        "renewed" => &["watches"],
        "notified" => &[" late: "],
        "retry" => &["first attempt"],
        "unproposed" => &["as far as proposing"],
        "delayed" | "behind" | "slow" => &[" delay"],
        "cut" => &["cut holds up"],
        "frozen" => &["frozen"],
        "stalled" => &["is stuck: ", "still does not serve: ", "drags on: "],
        "full" => &["full disk"],
        "no copy" | "left out" | "copy" => &["committed.", "got OK"],
        "breach" => &["guarantee", "broken"],
        "error" => &["an error"],
        "stale" => &["stale"],
        "unknown" => &["cannot know", "CONNECTIONLOSS"],
        "committed" => &["have committed"],
        "expired" => &["is over"],
        "backup" => &["ackup"],
        "claim" => &["lient"],
        "won" => &["is elected", "without a contest"],
        "two leaders" => &["claim to lead"],
        "backup stalled" => &[" stall."],
        "revived" => &["brings back"],
        "restarted" => &["timeout again"],
        "restore" => &["restore"],
        _ => &["Meanwhile"],
    }
}
