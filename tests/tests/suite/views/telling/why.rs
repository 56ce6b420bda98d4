//! Checks the answers to "Why?". What they name as a cause is repaired on one clone of the world,
//! and left alone on another.

use std::collections::BTreeMap;

use zablab_core::base::{Duration, ServerId};
use zablab_core::history::{Keep, Timeline};
use zablab_core::protocol::zab::Packet;
use zablab_core::protocol::zab::state::Role;
use zablab_core::protocol::{Effect, Protocol, Switch};
use zablab_core::world::{
    Cause, Command, DiskFault, End, Message, Outcome, Payload, RequestOutcome, World,
};
use zablab_tests::{Extent, outages, sweep};
use zablab_view::why::{
    Anomaly, Answer, Exclusion, Experiment, Explainer, Finding, Hindrance, Need, Obstacle, Purpose,
    Question, Remark, Wait,
};
use zablab_view::writes::{Notes, Writes};

use super::{Verdict, anomalies, assert_none, effects, ensure, improvised, log_of, seeds};

/// An answer looks at earlier steps, so the run is kept whole.
pub(super) fn played(lines: &mut Vec<String>) -> Timeline {
    let runner = outages::play(lines);
    Timeline::replay(
        runner.timeline().recording(),
        runner.timeline().len(),
        Keep::Everything,
    )
}

/// Reads the disks of the moment at which a new leader began without a write.
fn check_loss(answer: &Answer, timeline: &Timeline) -> Result<&'static str, String> {
    let (Question::Gone(write), Some(_), Some(step)) = (
        &answer.wait.question,
        answer.wait.need.server(),
        answer.steps[0],
    ) else {
        return Ok("past");
    };
    let world = timeline.world_at(step + 1);
    for Hindrance { party, obstacle } in &answer.wait.hindrances {
        let End::Server(id) = *party else { continue };
        let has_it = log_of(&world, id).iter().any(|it| it.txn == write.txn);
        ensure!(!has_it || *obstacle == Obstacle::LeftOut, id, obstacle);
    }
    Ok("loss")
}

/// Checks who is said to count against the server's own member lists.
fn check_count(answer: &Answer, world: &World) -> Verdict {
    let (
        Need::Quorum {
            server, have, of, ..
        },
        None,
    ) = (&answer.wait.need, answer.at)
    else {
        return Ok(());
    };
    let peer = world.host(*server).process.as_ref().ok_or("it is down")?;
    let list = peer.membership().lists().find(|it| it.voters == of.voters);
    let list = list.ok_or("it has no such list")?;
    ensure!(have.iter().all(|it| list.is_voter(*it)), have);
    let config = world.config();
    if config.protocol == Protocol::Zab && config.switches.on(Switch::StrictQuorum) {
        ensure!(of.needed.is_none_or(|it| it == list.majority_size()), of);
    }
    let said = Vec::from_iter(answer.remarks.iter().flat_map(|it| match it {
        Remark::Uncounted { servers, .. } => servers.clone(),
        _ => Vec::new(),
    }));
    for host in world.hosts().iter().filter(|it| it.is_up() && !it.paused) {
        let truth = match list.is_voter(host.id) {
            true => (list.weight(host.id) == 0).then_some(Exclusion::Weightless),
            false if list.observers.contains(&host.id) => Some(Exclusion::Observer),
            false => Some(Exclusion::Unlisted),
        };
        let told = said.iter().find(|it| it.0 == host.id).map(|it| it.1);
        ensure!(told == truth, host.id, said);
    }
    Ok(())
}

/// Checks what is said to have become of a write against the steps up to `world`.
fn check_fate(answer: &Answer, timeline: &Timeline, world: &World) -> Result<bool, String> {
    let (Question::Unanswered(it, _), Some(remark)) =
        (&answer.wait.question, answer.remarks.last())
    else {
        return Ok(false);
    };
    let asked = &world.clients()[usize::from(it.client.0)].history[it.entry as usize];
    let (own, steps) = (
        (asked.session, asked.cxid),
        timeline.steps(0..world.steps()),
    );
    let proposed = steps.iter().flat_map(effects).find_map(|it| match it {
        Effect::Propose(it) if it.txn.header.request() == own => Some(it.zxid()),
        _ => None,
    });
    let is_request = |message: &Message| {
        matches!(&message.payload, Payload::Peer(Packet::Request { caller, .. })
            if (caller.session, caller.cxid) == own)
    };
    let mut outcomes = steps.iter().flat_map(|it| &it.outcomes);
    let forwarded = outcomes.find_map(|it| match it {
        Outcome::Sent(it) | Outcome::Lost(it) if is_request(it) => Some(it.to),
        _ => None,
    });
    let has_reached_leader =
        (steps.iter()).any(|step| matches!(&step.cause, Cause::Delivered(it) if is_request(it)));
    match *remark {
        Remark::NeverSent => {
            ensure!(asked.server.is_none());
        }
        Remark::Proposed { zxid, .. } => {
            ensure!(proposed == Some(zxid), proposed);
        }
        Remark::NeverProposed {
            via,
            to,
            has_arrived,
        } => {
            ensure!(proposed.is_none() && via.or(Some(to)) == asked.server);
            // A follower whose connection is closed forwards a write without any message.
            ensure!(forwarded.is_none_or(|it| via.is_some() && it == End::Server(to)));
            ensure!(via.is_none() || has_arrived == has_reached_leader);
        }
        _ => return Ok(false),
    }
    Ok(true)
}

fn answers(timeline: &Timeline, notes: &Notes, world: &World) -> Vec<Answer> {
    let writes = &Writes::at(world, timeline.monitor(), notes);
    Explainer { timeline, writes }.answers(0)
}

pub(super) fn serves(world: &World, id: ServerId) -> bool {
    let host = world.host(id);
    !host.paused && host.process.as_ref().is_some_and(|it| it.serves())
}

/// Checks a wait against the state that it describes.
pub(super) fn is_so(wait: &Wait, world: &World) -> Verdict {
    if !matches!(wait.question, Question::NoMajority(_)) {
        ensure!(!is_over(&wait.question, world, world), wait);
    }
    for Hindrance { party, obstacle } in &wait.hindrances {
        let End::Server(id) = *party else { continue };
        let (host, status) = (
            world.host(id),
            world.host(id).process.as_ref().map(|it| it.status()),
        );
        let holds = match obstacle {
            Obstacle::Down | Obstacle::NotStarted | Obstacle::Halted(_) => status.is_none(),
            Obstacle::Frozen => host.paused,
            Obstacle::DiskFull => host.disk.is_full(),
            Obstacle::Cut { to, .. } => world.is_cut_from(*party, *to),
            Obstacle::Message(_, message) => world.in_flight().any(|it| it == message),
            Obstacle::Follows(leader) => status.is_some_and(|it| it.leader == Some(*leader)),
            Obstacle::RepeatsVote | Obstacle::FinalWait | Obstacle::Unconfirmed { .. } => {
                status.is_some_and(|it| it.role == Role::Looking)
            }
            Obstacle::Leads => status.is_some_and(|it| it.role == Role::Leading),
            Obstacle::NotServing => !serves(world, id),
            _ => true,
        };
        ensure!(holds, party, obstacle);
    }
    Ok(())
}

fn is_over(question: &Question, asked: &World, now: &World) -> bool {
    let leads = |id: ServerId| {
        serves(now, id)
            && now
                .host(id)
                .process
                .iter()
                .any(|it| it.role() == Role::Leading)
    };
    match question {
        Question::Waiting(it) => matches!(
            now.clients()[usize::from(it.client.0)].history[it.entry as usize].outcome,
            RequestOutcome::Told { .. }
        ),
        Question::NotServing(id) => serves(now, *id),
        // A leader without followers steps down within this time.
        Question::NoMajority(_) if now.now() < asked.now() + Duration::from_s(8) => false,
        _ => now.hosts().iter().any(|it| leads(it.id)),
    }
}

/// Whether the wait ends within two minutes, since a vote may be repeated only once a minute.
fn ends(question: &Question, asked: &World, repairs: &[Command]) -> (bool, World) {
    let mut world = asked.clone();
    for command in [Command::Disarm].iter().chain(repairs) {
        // A server may be named twice, and then runs already.
        _ = world.perform(&command.clone().into());
    }
    let limit = world.now()
        + Duration::from_s(if matches!(question, Question::Waiting(_)) {
            15
        } else {
            120
        });
    while !is_over(question, asked, &world)
        && world.steps() < asked.steps() + 20_000
        && world.step_until(limit).is_some()
    {}
    (is_over(question, asked, &world), world)
}

/// `None` if no command undoes it.
fn repair(Hindrance { party, obstacle }: &Hindrance, world: &World) -> Option<Vec<Command>> {
    let own = world.endpoint(*party);
    Some(match (obstacle, *party) {
        (Obstacle::EmptyDisk | Obstacle::NewerEpoch | Obstacle::Behind, _) => return None,
        (Obstacle::Halted(_), End::Server(id)) if !world.host(id).disk.is_full() => return None,
        (Obstacle::Down | Obstacle::Halted(_), End::Server(id)) => vec![Command::Restart(id)],
        (Obstacle::Frozen, End::Server(id)) => vec![Command::Resume(id)],
        (Obstacle::Frozen, End::Client(id)) => vec![Command::ResumeClient {
            client: world.clients()[usize::from(id.0)].name.clone(),
        }],
        (Obstacle::DiskFull | Obstacle::SlowDisk, End::Server(server)) => vec![Command::Disk {
            server,
            fault: DiskFault::Ok,
        }],
        (Obstacle::Cut { to, .. }, _) => vec![Command::Heal(Some((own, world.endpoint(*to))))],
        (Obstacle::SlowLink(to), _) => vec![Command::Slow {
            a: own,
            b: world.endpoint(*to),
            by: Duration::ZERO,
        }],
        _ => Vec::new(),
    })
}

/// Returns how the wait has ended.
fn confirm(answer: &Answer, explainer: Explainer<'_>) -> Result<&'static str, String> {
    let (wait, world) = (&answer.wait, explainer.writes.world());
    is_so(wait, world)?;
    let Some(mut repairs) = wait
        .hindrances
        .iter()
        .map(|it| repair(it, world))
        .collect::<Option<Vec<_>>>()
    else {
        return Ok("beyond repair");
    };
    let is_lasting = |it: &Hindrance| {
        matches!(
            it.obstacle,
            Obstacle::Down | Obstacle::Halted(_) | Obstacle::Frozen | Obstacle::Cut { .. }
        )
    };
    if ends(&wait.question, world, &[]).0 {
        ensure!(!wait.hindrances.iter().all(is_lasting), "it ends by itself");
        return Ok("ends by itself");
    }
    // A write that is said to wait only for the protocol's own work must get its ACKs.
    let waits_for_acks = matches!(
        wait.need,
        Need::Quorum {
            purpose: Purpose::Acks(_),
            ..
        }
    );
    let finding = Experiment::new(explainer, answer).map(|mut it| it.finish(explainer.timeline));
    let blamed = finding.as_ref().map(Finding::commands).unwrap_or_default();
    let has_fault = wait.hindrances.iter().any(|it| it.obstacle.is_fault());
    ensure!(
        !waits_for_acks || has_fault || !blamed.is_empty(),
        "no fault is named"
    );
    // A partition cuts more links than a wait depends on at one moment.
    let mut commands = explainer.timeline.recording().commands.iter();
    let has_cut = wait
        .hindrances
        .iter()
        .any(|it| matches!(it.obstacle, Obstacle::Cut { .. }));
    if has_cut && commands.any(|it| matches!(*it.command, Command::Partition(_))) {
        repairs.push(vec![Command::Heal(None)]);
    }
    if ends(&wait.question, world, &repairs.concat()).0 {
        return Ok("repaired");
    }
    // A request dies with its connection, so a repair may come too late for it.
    ensure!(
        matches!(wait.question, Question::Waiting(_)),
        "the repair does not help"
    );
    Ok("request ends unanswered")
}

/// Whether ZooKeeper must survive all that the script does.
pub(super) fn is_survivable(lines: &[String]) -> bool {
    !["wipe", "lying", "off=", "protocol=", "profile="]
        .iter()
        .any(|word| lines.iter().any(|it| it.contains(word)))
}

sweep!(repairing_what_an_answer_names_ends_the_wait);
fn repairing_what_an_answer_names_ends_the_wait(extent: Extent) {
    let (mut counts, mut faults) = (BTreeMap::<&str, usize>::new(), Vec::new());
    for seed in seeds(extent.seeds(800)) {
        let mut lines = improvised::script(seed);
        let timeline = &played(&mut lines);
        let notes = Notes::of(timeline);
        let commands = timeline.recording().commands.iter().skip(4).step_by(5);
        for at in commands
            .map(|it| it.at_step)
            .chain([timeline.len() / 2, timeline.len()])
        {
            let world = timeline.world_at(at);
            for answer in answers(timeline, &notes, &world) {
                let (wait, said) = (
                    &answer.wait,
                    Vec::from_iter(
                        answer
                            .sentences(&world)
                            .iter()
                            .map(|it| it.phrase.text().en),
                    ),
                );
                let verdict = match (wait.question.is_of_past(), is_survivable(&lines)) {
                    _ if let Need::Anomaly(anomaly) = &wait.need
                        && let Anomaly::Rivalry(rivalry) = &**anomaly =>
                    {
                        anomalies::both_lead(rivalry, &world).map(|()| "two leaders")
                    }
                    (true, true) => check_loss(&answer, timeline),
                    (true, false) => Ok("past"),
                    (false, true) => {
                        let writes = &Writes::at(&world, timeline.monitor(), &notes);
                        confirm(&answer, Explainer { timeline, writes })
                    }
                    (false, _) => is_so(wait, &world).map(|()| "state"),
                };
                let fate = check_count(&answer, &world)
                    .and_then(|()| check_fate(&answer, timeline, &world));
                *counts.entry("fate").or_default() += usize::from(fate == Ok(true));
                match fate.and(verdict) {
                    Ok(kind) => *counts.entry(kind).or_default() += 1,
                    Err(why) => faults.push(format!(
                        "seed {seed}, t={at}: {why}\n{said:?}\nscript: {}",
                        lines.join("; ")
                    )),
                }
            }
        }
    }
    println!("{counts:?}");
    assert_none(&faults);
    assert!(
        counts["repaired"] > 20 && counts["ends by itself"] > 20 && counts["fate"] > 20,
        "{counts:?}"
    );
}
