//! Tests of the moves of runs that a reader has made, against the world and its events.

use std::collections::{BTreeMap, BTreeSet};

use zablab_sim::protocol::zab::sync_plan::{SyncMode, SyncReason};
use zablab_sim::protocol::zab::{Packet, Peer, Phase};
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::{
    Actor, Cause, End, Endpoint, Host, Outcome, PacketMatch, Payload, Step, World,
};
use zablab_store::base::Duration;
use zablab_store::base::rng::{Dice, Subject};
use zablab_store::model::Zxid;
use zablab_view::inspect::Operation;

use super::moves::labels;
use super::*;
use crate::seeds;

fn act(lab: &mut Lab, operation: Operation) {
    let watch = false;
    lab.dispatch(Action::Act { operation, watch });
}

fn step(lab: &mut Lab, direction: Direction) {
    let watch = false;
    lab.dispatch(Action::Move { direction, watch });
}

fn world(lab: &Lab) -> &World {
    lab.run().world().expect("a moment")
}

fn events(lab: &Lab) -> Vec<Step> {
    let timeline = &lab.run().branch().timeline;
    timeline.steps(0..timeline.len())
}

fn effects(step: &Step) -> impl Iterator<Item = &Effect> {
    step.outcomes.iter().filter_map(|it| match it {
        Outcome::Effect(effect) => Some(effect),
        _ => None,
    })
}

fn name(zxid: Zxid) -> String {
    format!("e{}·{}", zxid.epoch().0, zxid.counter())
}

/// Goes from the sandbox's first screen to the end of the run, and visits each move with its line.
fn walk(mut lab: Lab, mut visit: impl FnMut(&Lab, &str)) {
    let end = lab.run().branch().timeline.len();
    lab.dispatch(Action::Go("beat:ready".to_owned()));
    while lab.position().steps < end {
        step(&mut lab, Direction::Forward);
        visit(&lab, &lab.shot().expect("a stage").line.en);
    }
}

fn random_run(seed: u64) -> Lab {
    let mut dice = Dice::new(seed, Subject::Generator);
    let count = *dice.pick(&[3, 5, 5]);
    let servers: Vec<_> = (1..=count).map(ServerId).collect();
    let mut lab = Lab::open_story(Some(&format!("sandbox-{count}")));
    for _ in 0..2 {
        let leads =
            |id: &&ServerId| lab.frame().servers[usize::from(id.0) - 1].leader == Some(**id);
        let any = *dice.pick(&servers);
        let target = *dice.pick(&[any, *servers.iter().find(leads).unwrap_or(&any)]);
        act(&mut lab, Operation::Write(target));
        for _ in 0..dice.below(10) {
            step(&mut lab, Direction::Back);
        }
        let is_apart = |id: &ServerId| *id == target || id.0 == target.0 % count + 1;
        let side = |wanted| {
            let ids = servers.iter().filter(|id| is_apart(id) == wanted);
            ids.map(|id| Endpoint::Server(*id)).collect()
        };
        let (stop, start) = (
            crash(target.0, CrashKind::Process),
            Command::Restart(target),
        );
        let (faults, repair) = match dice.below(4) {
            0 => (vec![stop], start),
            1 => (vec![stop, Command::Wipe(target)], start),
            _ => (
                vec![Command::Partition(vec![side(true), side(false)])],
                Command::Heal(None),
            ),
        };
        for fault in faults {
            lab.dispatch(Action::Perform(fault));
        }
        act(&mut lab, Operation::Write(*dice.pick(&[any, target])));
        for _ in 0..dice.below(6) {
            step(&mut lab, Direction::Back);
        }
        act(&mut lab, Operation::Do(repair));
    }
    lab
}

/// The tallies of ACKs among the labels of a picture, each with its write.
fn tallies(labels: &[String]) -> Vec<(String, usize)> {
    let tally = |label: &String| {
        let (write, count) = label.trim_start_matches("ACKs for ").split_once(": ")?;
        let count = count.split_once('/')?.0.parse().ok()?;
        write.contains('·').then(|| (write.to_owned(), count))
    };
    labels.iter().filter_map(tally).collect()
}

/// The number of filled slots in each server's count of votes.
fn drawn_votes(lab: &Lab) -> Vec<usize> {
    let animation = lab
        .shot()
        .expect("a stage")
        .animation(1_220, 600, zablab_view::Lang::En);
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for group in animation.at(u32::MAX).groups {
        if let Some((server, _)) = group.key.split_once("/votes") {
            *counts.entry(server.to_owned()).or_default() +=
                usize::from(group.content.contains("fill-hue"));
        }
    }
    counts.into_values().collect()
}

/// The ACKs that the leaders get for each write until they commit it.
#[derive(Default)]
struct Acks {
    have: BTreeMap<String, BTreeSet<End>>,
    /// The uncommitted writes, each with its leader and whether it is more than a session's.
    open: BTreeMap<Zxid, (Actor, bool)>,
}

impl Acks {
    /// Returns the writes to znodes whose count the step raises.
    fn pass(&mut self, step: &Step) -> Vec<Zxid> {
        let (from, mut zxids) = match &step.cause {
            Cause::Delivered(it) if let Payload::Peer(Packet::Ack { zxid }) = it.payload => {
                (Some(it.from), vec![zxid])
            }
            Cause::Synced { records, .. } => (
                step.actor.end(),
                records.iter().map(|it| it.zxid()).collect(),
            ),
            _ => (None, Vec::new()),
        };
        zxids.retain(|zxid| self.open.get(zxid).is_some_and(|it| it.0 == step.actor));
        for zxid in &zxids {
            self.have.entry(name(*zxid)).or_default().extend(from);
        }
        zxids.retain(|zxid| self.open[zxid].1);
        for effect in effects(step) {
            match effect {
                Effect::Propose(it) => {
                    self.open
                        .insert(it.zxid(), (step.actor, !it.txn.body.is_of_session()));
                }
                Effect::Decide(Decision::QuorumOfAcks { zxid, .. }) => {
                    self.open.remove(zxid);
                }
                Effect::Decide(Decision::StartedRound { .. }) => {
                    self.open.retain(|_, it| it.0 != step.actor)
                }
                _ => {}
            }
        }
        zxids
    }
}

/// The votes that each looking server has counted for its candidate.
fn votes(world: &World) -> Vec<usize> {
    let peers = world.hosts().iter().filter_map(|it| it.process.as_ref());
    let counts = peers.filter_map(|peer| {
        let election = peer.election()?;
        let others = election
            .received
            .iter()
            .filter(|(id, it)| **id != peer.id() && it.vote == election.vote);
        Some(others.count() + 1)
    });
    counts.collect()
}

#[test]
fn a_tally_equals_the_events_so_far_and_rises_by_one_ack_per_move() {
    let (mut of_acks, mut of_votes) = (0, 0);
    for seed in seeds::or_fresh(0..8) {
        let mut lab = random_run(seed);
        if seed % 2 == 1 {
            lab.ask_questions(false);
            lab.show_stage(true);
        }
        let (events, mut acks, mut done) = (events(&lab), Acks::default(), 0);
        walk(lab, |lab, line| {
            let at = lab.frame().step as usize;
            let place = format!("seed {seed} at {at}: {line}");
            let raised: Vec<_> = events[done..at]
                .iter()
                .flat_map(|it| acks.pass(it))
                .collect();
            assert_eq!(BTreeSet::from_iter(&raised).len(), raised.len(), "{place}");
            done = at;
            let labels = labels(lab);
            for (write, count) in tallies(&labels) {
                assert_eq!(
                    count,
                    acks.have.get(&write).map_or(0, BTreeSet::len),
                    "{place}"
                );
                of_acks += 1;
            }
            // The winning votes stay in the picture for a moment after their election has ended.
            let is_joining = |it: &Host| {
                it.process
                    .iter()
                    .map(Peer::status)
                    .any(|it| it.leader.is_some() && it.phase != Phase::Broadcast)
            };
            if !world(lab).hosts().iter().any(is_joining) {
                let mut votes = votes(world(lab));
                for count in drawn_votes(lab) {
                    let at = votes.iter().position(|it| *it == count);
                    votes.remove(at.unwrap_or_else(|| panic!("{place}: {labels:?}")));
                    of_votes += 1;
                }
            }
        });
    }
    assert!(of_acks > 80 && of_votes > 40, "{of_acks} {of_votes}");
}

#[test]
fn a_power_loss_between_two_acks_leaves_exactly_the_pictured_copies() {
    let copies = |lab: &Lab| -> Vec<usize> {
        let shot = lab.shot().expect("a stage");
        let servers = shot.scene().state.servers.iter();
        servers
            .map(|it| it.records.iter().filter(|it| it.is_durable).count())
            .collect()
    };
    for count in [3, 5, 7] {
        let mut lab = Lab::open_story(Some(&format!("sandbox-{count}")));
        act(&mut lab, Operation::Write(ServerId(1)));
        let (events, mut seen) = (events(&lab), 0);
        walk(lab, |lab, line| {
            if !tallies(&labels(lab)).contains(&("e1·2".to_owned(), seen + 1)) {
                return;
            }
            seen += 1;
            let mut synced = vec![0; usize::from(count)];
            for step in &events[..lab.run().at() as usize] {
                if let (Actor::Server(id), Cause::Synced { records, .. }) =
                    (step.actor, &step.cause)
                {
                    synced[usize::from(id.0) - 1] += records.len();
                }
            }
            assert_eq!(copies(lab), synced, "{line}");
            let mut after = lab.clone();
            after.dispatch(Action::Perform(crash(count, CrashKind::Power)));
            assert_eq!(after.run().at(), lab.run().at() + 1, "{line}");
        });
        assert_eq!(seen, usize::from(count) / 2 + 1);
    }
}

/// For each DIFF with content, TRUNC or SNAP that arrives: the words that its line must have.
fn syncs(events: &[Step]) -> Vec<Vec<String>> {
    let (mut plans, mut all) = (BTreeMap::new(), Vec::new());
    for step in events {
        for effect in effects(step) {
            if let Effect::Decide(Decision::PlannedSync {
                learner,
                peer,
                plan,
            }) = effect
            {
                plans.insert(End::Server(*learner), (*learner, *peer, *plan));
            }
        }
        if let Cause::Delivered(it) = &step.cause
            && matches!(it.payload.word(), "diff" | "trunc" | "snap")
            && let (learner, peer, plan) = plans[&it.to]
            && (plan.mode != SyncMode::Diff || plan.count > 0)
        {
            let leaders = match plan.reason {
                SyncReason::OtherEpoch { entry } => entry,
                _ => plan.zxid,
            };
            let zxids = [peer, leaders].into_iter().filter(|it| *it > Zxid::ZERO);
            let words = [format!("({})", plan.mode.word()), learner.to_string()];
            all.push(words.into_iter().chain(zxids.map(name)).collect());
        }
    }
    all
}

#[test]
fn each_sync_has_a_move_with_its_zxids_and_no_vote_crosses_a_partition() {
    let (mut modes, mut split_elections) = (BTreeSet::new(), 0);
    for seed in seeds::or_fresh(0..8) {
        let lab = random_run(seed);
        let ready = lab.run().branch().beat("ready").expect("a sandbox");
        let mut untold = syncs(&events(&lab)[ready as usize..]);
        walk(lab, |lab, line| {
            // Each incident adds a sentence to the 25 words of a move.
            let incidents = [
                "holds up",
                "as far as proposing",
                "first attempt",
                "timeout of",
                "has ended the session",
                "keep refusing",
                "are set again",
                " late: ",
                " lost",
                " is stuck",
                " drags on",
                "claim to lead",
                "committed",
                "got OK",
                "guarantee",
                "broken",
                "writes a snapshot",
            ];
            let added = line
                .split(". ")
                .filter(|it| incidents.iter().any(|word| it.contains(word)));
            assert!(
                line.split_whitespace().count() <= 25 * (1 + added.count()),
                "{line}"
            );
            if let Some(at) = untold
                .iter()
                .position(|it| it.iter().all(|word| line.contains(word)))
            {
                modes.insert(untold.remove(at).remove(0));
            }
            let Some((who, _)) = line
                .split_once(" change their votes")
                .or(line.split_once(" count enough votes"))
            else {
                return;
            };
            let world = world(lab);
            let ids = || world.hosts().iter().map(|it| it.id);
            let named: Vec<_> = ids().filter(|id| who.contains(&id.to_string())).collect();
            let size = who[..1].parse().unwrap_or(named.len());
            let is_side_of = |a| {
                let reaches = |b: &ServerId| !world.is_cut(End::Server(a), End::Server(*b));
                named.iter().all(reaches) && ids().filter(reaches).count() >= size
            };
            assert!(ids().any(is_side_of), "seed {seed}: {line}");
            split_elections += usize::from(world.cuts().next().is_some());
        });
        assert!(untold.is_empty(), "seed {seed}: {untold:?}");
    }
    assert!(
        modes.len() == 3 && split_elections > 2,
        "{modes:?} {split_elections}"
    );
}

#[test]
fn a_lost_or_delayed_message_is_named_exactly_if_it_ends_a_connection() {
    let mut cases = BTreeSet::new();
    for seed in seeds::or_fresh(0..16) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let mut lab = Lab::open_story(Some("sandbox-3"));
        act(&mut lab, Operation::Write(ServerId(3)));
        let (word, from, to) = *dice.pick(&[("proposal", 3, 1), ("ack", 2, 3), ("commit", 3, 2)]);
        let message = format!("The {} from S{from} to S{to} ", word.to_uppercase());
        let [from, to] = [from, to].map(|it| Endpoint::Server(ServerId(it)));
        let packet = PacketMatch {
            from,
            to,
            word: word.to_owned(),
            zxid: None,
            nth: 1,
        };
        let (fault, verb) = match *dice.pick(&[0, 300, 3_000]) {
            0 => (Command::Lose(packet), "was lost"),
            ms => (
                Command::Late {
                    packet,
                    by: Duration::from_ms(ms),
                },
                "is delayed beyond",
            ),
        };
        lab.dispatch(Action::Perform(fault));
        act(&mut lab, Operation::Write(ServerId(3)));
        let ends = |it: &Effect| {
            matches!(
                it,
                Effect::Decide(Decision::WentLooking { .. } | Decision::DroppedLearner { .. })
            )
        };
        let (events, mut is_named) = (events(&lab), false);
        let breaks = events.iter().flat_map(effects).any(ends);
        // A later break of the same connection has another cause.
        act(&mut lab, Operation::Do(crash(3, CrashKind::Process)));
        walk(lab, |lab, line| {
            if line.starts_with(&format!("{message}{verb}")) {
                let last = events.get(lab.run().at() as usize - 1);
                assert!(
                    last.is_some_and(|it| effects(it).any(ends)),
                    "seed {seed}: {line}"
                );
                is_named = true;
            }
        });
        assert_eq!(is_named, breaks, "seed {seed}: {message}{verb}");
        cases.insert((verb, breaks));
    }
    assert_eq!(cases.len(), 3, "{cases:?}");
}

#[test]
fn a_client_that_is_refused_again_and_again_gets_one_move() {
    let mut lab = Lab::open_story(Some("sandbox-3"));
    for _ in 0..2 {
        act(&mut lab, Operation::Write(ServerId(3)));
    }
    let all = |verb: &str, rest: &str| [1, 2, 3].map(|id| format!("{verb} {id}{rest}\n")).concat();
    let wiped = [all("crash", " power"), all("wipe", ""), all("restart", "")].concat();
    let mut lab = at_end(&format!("{}\n{wiped}run 20s\n", lab.script()));
    lab.ask_questions(true);
    let refuses = |it: &&Effect| matches!(it, Effect::Decide(Decision::RefusedStaleServer { .. }));
    let (refusals, mut moves) = (
        events(&lab)
            .iter()
            .flat_map(effects)
            .filter(refuses)
            .count(),
        0,
    );
    walk(lab, |_, line| {
        moves += usize::from(line.contains(" refuse"))
    });
    assert!(refusals > 3 && moves == 1, "{refusals} {moves}");
}
