//! Checks the answers to "Why?". What they name as a cause is repaired on one clone of the world,
//! and left alone on another.

use std::collections::BTreeMap;

use zablab_core::base::{Duration, Instant, ServerId};
use zablab_core::history::{Keep, Timeline};
use zablab_core::protocol::zab::state::Role;
use zablab_core::scenario::print;
use zablab_core::world::{Command, DiskFault, End, RequestOutcome, World};
use zablab_tests::{Extent, outages, sweep};
use zablab_view::why::{
    Answer, Explainer, Hindrance, Need, Obstacle, Purpose, Question, Transit, Wait,
};
use zablab_view::writes::{Notes, Writes};

use super::{Verdict, assert_none, cases, ensure, improvised, log_of, seeds};

/// An answer looks at earlier steps, so the run is kept whole.
fn played(lines: &mut Vec<String>) -> Timeline {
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

fn answers(timeline: &Timeline, notes: &Notes, world: &World) -> Vec<Answer> {
    let writes = &Writes::at(world, timeline.monitor(), notes);
    Explainer { timeline, writes }.answers(0)
}

fn serves(world: &World, id: ServerId) -> bool {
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
            Obstacle::RepeatsVote | Obstacle::FinalWait => {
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
fn confirm(Answer { wait, actions, .. }: &Answer, world: &World) -> Result<&'static str, String> {
    is_so(wait, world)?;
    let Some(mut repairs) = wait
        .hindrances
        .iter()
        .map(|it| repair(it, world))
        .collect::<Option<Vec<_>>>()
    else {
        return Ok("beyond repair");
    };
    // A partition is one action, however many links it has cut.
    if actions
        .iter()
        .any(|it| matches!(*it.command, Command::Partition(_)))
    {
        repairs.push(vec![Command::Heal(None)]);
    }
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
    ensure!(!waits_for_acks || !actions.is_empty(), "no fault is named");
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
fn is_survivable(lines: &[String]) -> bool {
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
                assert!(
                    said.len() <= 3 && answer.actions.iter().all(|it| it.at_step < at),
                    "{said:?}"
                );
                let verdict = match (wait.question.is_of_past(), is_survivable(&lines)) {
                    (true, true) => check_loss(&answer, timeline),
                    (true, false) => Ok("past"),
                    (false, true) if answer.is_cause_known => confirm(&answer, &world),
                    (false, _) => is_so(wait, &world).map(|()| "state"),
                };
                if is_survivable(&lines) {
                    *counts
                        .entry(if answer.is_cause_known {
                            "known"
                        } else {
                            "unknown"
                        })
                        .or_default() += 1;
                }
                match verdict {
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
    assert!(counts["known"] > 10 * counts.get("unknown").unwrap_or(&0));
    assert!(
        counts["repaired"] > 20 && counts["ends by itself"] > 20,
        "{counts:?}"
    );
}

/// The first answer of this kind: its hindrances, and its actions as lines of a script.
fn facts(script: &str, kind: &str, at_ms: Option<u64>) -> (Vec<(End, Obstacle)>, String) {
    let timeline = &played(&mut script.lines().map(str::to_owned).collect());
    let world = timeline.world_at(at_ms.map_or(timeline.len(), |it| {
        timeline.briefs().first_at(Instant(it * 1_000))
    }));
    let mut all = answers(timeline, &Notes::of(timeline), &world).into_iter();
    let answer = all.find(|it| it.wait.question.word() == kind).expect(kind);
    assert!(answer.is_cause_known);
    let actions = Vec::from_iter(answer.actions.iter().map(|it| print::command(&it.command)));
    (
        answer
            .wait
            .hindrances
            .into_iter()
            .map(|it| (it.party, it.obstacle))
            .collect(),
        actions.join("; "),
    )
}

#[test]
fn the_examples_give_their_facts() {
    macro_rules! case {
        ($name:literal, $kind:literal, $at:expr, $actions:literal, $($id:literal: $obstacle:pat),+) => {
            let (found, actions) = facts(&cases::script($name), $kind, $at);
            assert_eq!(actions, $actions, $name);
            $(assert!(
                found.iter().any(|it| matches!(it, (End::Server(ServerId($id)), $obstacle))),
                "{}: {found:?}", $name
            );)+
        };
    }
    use Obstacle::{Cut, Down, Follows, Lacked, LeftOut, LostCopy, Message, RepeatsVote};
    case!("lost-ack", "waiting", None, "cut 1 3 one-way; cut 2 3 one-way",
        1: Cut { held: Some(_), .. }, 2: Cut { held: Some(_), .. });
    case!("loss-unsaid", "gone", None, "crash 1 power; crash 2 process; wipe 3",
        1: Lacked(_), 2: LeftOut, 3: LostCopy);
    case!("lost-reply", "failed", None, "lose next reply", 2: Message(Transit::Lost, _));
    case!("stale-read", "stale", None, "late 3 2 commit 800ms", 3: Message(Transit::Delayed, _));
    case!("vote-reason", "won", None, "crash 2 process; crash 3 process", 2: Lacked(_), 3: Down);
    case!("stalled-election", "no-leader", Some(8_000), "crash 3 power", 2: RepeatsVote, 3: Down);
    case!("stuck-outside", "not-serving", None, "cut 1 3", 3: Cut { .. });
    case!("old-news", "no-leader", None, "slow 2 3 2500ms; crash 1 process", 1: Down, 2: Follows(_));
}

#[test]
fn an_answer_names_the_actions_that_matter_and_no_others() {
    let backup = |name| format!("backup full from=3 as={name}; until backup {name} whole");
    let two_restores = format!(
        "{}; a create /q; until quiet; {}; restore b2 to=1,2,3; until quiet; \
         restore b1 to=1,2,3; until quiet",
        backup("b1"),
        backup("b2")
    );
    let lost_parent = format!("{two_restores}; client b; b create /q/c; run 2s");
    let (lost_acks, lost_proposals) = (
        "lose 1 3 ack; lose 2 3 ack",
        "lose 3 1 proposal; lose 3 2 proposal",
    );
    let flip = "disk 1 flip file=log.100000001 offset=20 bit=3";
    for (script, kind, wanted) in [
        (&two_restores[..], "gone", "restore b1 to=1,2,3"),
        (&lost_parent, "failed", "restore b1 to=1,2,3"),
        (
            &format!("{lost_proposals}; a create /x; run 3ms"),
            "waiting",
            lost_proposals,
        ),
        (
            &format!("{lost_acks}; a create /x; run 5s"),
            "won",
            lost_acks,
        ),
        (
            &format!("{lost_acks}; a create /x; run 5s"),
            "failed",
            lost_acks,
        ),
        // No fault lasts, but the leader has not yet noticed that it is alone.
        (
            "crash 1 process; crash 2 power; restart 1; restart 2; a create /x; run 15ms",
            "waiting",
            "crash 1 process; crash 2 power",
        ),
        // The leader was replaced while it was frozen, and has not yet noticed.
        (
            "pause 3; a create /x; run 3s; resume 3; run 20ms",
            "waiting",
            "pause 3",
        ),
        (
            "pause 3; a create /x; run 2100ms; resume 3; run 20ms",
            "waiting",
            "pause 3",
        ),
        // The freeze begins when the followers have already left.
        (
            "cut 1 3; cut 2 3; a create /x; run 2100ms; pause 3; run 1s; heal; resume 3; run 20ms",
            "waiting",
            "cut 1 3; cut 2 3",
        ),
        // A slightly slow link and a disk that refused no write cause no timeout.
        (
            "slow 1 3 1ms; pause 3; disk 3 full; run 3s; disk 3 ok; a create /x; resume 3; \
             run 20ms",
            "waiting",
            "pause 3",
        ),
        (
            "slow 1 3 9s; slow 2 3 9s; a create /x; run 2100ms; slow 1 3 0ms; slow 2 3 0ms",
            "waiting",
            "slow 1 3 9s; slow 2 3 9s",
        ),
        // A freeze at the moment of the timeout does not hide the slow links.
        (
            "slow 1 3 9s; slow 2 3 9s; a create /x; run 1700ms; pause 3; run 400ms; \
             slow 1 3 0ms; slow 2 3 0ms; resume 3",
            "waiting",
            "slow 1 3 9s; slow 2 3 9s; pause 3",
        ),
        // A later crash does not hide why the followers left.
        (
            "pause 3; a create /x; run 3s; crash 1 process; restart 1; crash 2 process; restart 2; \
             resume 3; run 20ms",
            "waiting",
            "pause 3; crash 1 process; crash 2 process",
        ),
        // S1 has last stopped because of its damaged log, and not in the crash.
        (
            &format!(
                "crash 1 process; {flip}; restart 1; run 1s; {flip}; crash 2 power; restart 1; \
                 restart 2; a create /x; run 15ms"
            ),
            "waiting",
            &format!("{flip}; crash 2 power"),
        ),
        // Two of three voters are enough.
        ("crash 1 process; a create /x; step 2", "waiting", ""),
        ("lose 3 1 proposal; a create /x; step 2", "waiting", ""),
        (
            &format!("crash 1 process; {flip}; disk 1 lying; restart 1; run 1s"),
            "not-serving",
            flip,
        ),
        (
            &format!(
                "crash 1 process; {flip}; disk 1 lying; crash 2 power; restart 2; restart 1; run 2s"
            ),
            "not-serving",
            flip,
        ),
        (
            "a create /x; until quiet; crash 1 process; restart 1; until quiet; crash 1 power; \
             crash 2 power; crash 3 power; wipe 2; wipe 3; restart 2; restart 3; run 5s; \
             restart 1; run 5s",
            "gone",
            "crash 1 power; wipe 2; wipe 3",
        ),
        (
            "lose 3 1 proposal; a create /x; run 3ms; cut 1 3; cut 1 2; run 10s; \
             crash 2 process; run 10s",
            "no-leader",
            "cut 1 3; crash 2 process",
        ),
        (
            "crash 2 process; a create /x; until quiet; wipe 2; crash 1 process; run 3s; \
             restart 2; run 5s",
            "won",
            "crash 2 process; wipe 2; crash 1 process",
        ),
        (
            "client b server=1; until quiet; pause 1; b get /x; a create /x; until reply a OK; \
             b get /x; run 100ms; resume 1; run 1s",
            "stale",
            "pause 1",
        ),
    ] {
        let script = format!("until quiet; client a server=3; until quiet; {script}");
        let (_, actions) = facts(&script.replace("; ", "\n"), kind, None);
        assert_eq!(actions, wanted, "{kind}: {script}");
    }
    let alone = "ensemble servers=1\nrun 1s\nclient a\nrun 1s\ndisk 1 full\na create /x\nrun 1s";
    assert_eq!(facts(alone, "not-serving", None).1, "disk 1 full");
}

/// The page asks only about what has happened since the reader's last action.
#[test]
fn a_fault_is_named_when_the_question_begins_at_its_repair() {
    let script = "until quiet; client a server=3; until quiet; pause 3; a create /x; run 3s";
    let mut lines = Vec::from_iter(script.split("; ").map(str::to_owned));
    let repaired_at = played(&mut lines).len();
    lines.extend(["resume 3", "run 20ms"].map(str::to_owned));
    let timeline = &played(&mut lines);
    let (world, notes) = (timeline.world_at(timeline.len()), Notes::of(timeline));
    let writes = &Writes::at(&world, timeline.monitor(), &notes);
    let all = Explainer { timeline, writes }.answers(repaired_at);
    let is_waiting = |it: &&Answer| matches!(it.wait.question, Question::Waiting(_));
    let answer = all.iter().find(is_waiting).expect("the write waits");
    let actions = Vec::from_iter(answer.actions.iter().map(|it| print::command(&it.command)));
    assert_eq!(actions, ["pause 3"]);
}

#[test]
fn a_leader_that_hands_over_has_not_lost_its_followers_to_a_fault() {
    let mut seen = 0;
    for delay in 0..12 {
        let script = format!(
            "ensemble servers=3 reconfig=yes super=secret; until quiet; client a server=3; \
             client b server=3; a auth digest \"super:secret\"; until quiet; \
             a reconfig remove=3; run {delay}ms; b create /x; run 50ms"
        );
        let timeline = &played(&mut script.split("; ").map(str::to_owned).collect());
        let notes = Notes::of(timeline);
        for step in 0..timeline.len() {
            for answer in answers(timeline, &notes, &timeline.world_at(step)) {
                let Wait {
                    need, hindrances, ..
                } = &answer.wait;
                let has_left =
                    |it: &Hindrance| matches!(it.obstacle, Obstacle::Follows(_) | Obstacle::Leads);
                if matches!(
                    need,
                    Need::Quorum {
                        purpose: Purpose::Acks(_),
                        ..
                    }
                ) && hindrances.iter().any(has_left)
                {
                    assert!(
                        answer.is_cause_known && answer.actions.is_empty(),
                        "{answer:?}"
                    );
                    seen += 1;
                }
            }
        }
    }
    assert!(seen > 0, "no write waited for the old leader");
}

#[test]
fn a_copy_that_outlives_a_power_loss_is_not_said_to_be_lost_in_it() {
    let script = "until quiet; client a server=3; a create /x; until quiet; crash 1 power; \
                  crash 2 power; crash 3 power; wipe 1; wipe 2; restart 1; restart 2; run 5s; \
                  restart 3; run 5s";
    let (found, _) = facts(&script.replace("; ", "\n"), "gone", None);
    let obstacles = Vec::from_iter(found.into_iter().map(|it| it.1));
    assert_eq!(
        obstacles,
        [Obstacle::LostCopy, Obstacle::LostCopy, Obstacle::LeftOut]
    );
}

#[test]
fn four_stopped_servers_are_named_together() {
    let stops = [1, 2, 3, 4].map(|id| format!("crash {id} process"));
    let script = format!(
        "ensemble servers=5\nuntil quiet\n{}\nrun 5s",
        stops.join("\n")
    );
    let down = [1, 2, 3, 4].map(|id| (End::Server(ServerId(id)), Obstacle::Down));
    assert_eq!(
        facts(&script, "no-leader", None),
        (down.to_vec(), stops.join("; "))
    );
}
