//! Tests of what-if branches. Such a branch is a copy of the run in which one event is changed and the user's later commands are
//! replayed.

use super::*;
use crate::features::what_if::Fork;
use zablab_sim::history::{Arrival, Recorded};
use zablab_sim::world::{Cause, CrashPoint, Outcome};
use zablab_view::inspect::PastChange;

/// A run with commands after the writes: a crash, a restart and another write.
const LONG: &str = "zablab 1
ensemble servers=3 seed=7
until leader within=5s
client a server=1
run 200ms
a create /x \"1\"
until reply a within=2s
run 50ms
a set /x \"2\"
until reply a within=2s
crash 2 power
run 300ms
a set /x \"3\"
until quiet within=5s
restart 2
run 3s
";

fn digest_of_script(lab: &Lab) -> String {
    let again = at_end(&lab.script());
    again.frame().digest.clone()
}

/// The ids of the messages of this type that had arrived by the end.
fn messages(lab: &Lab, word: &str) -> Vec<u64> {
    let timeline = &lab.run().branch().timeline;
    let steps = timeline.steps(0..timeline.len());
    let delivered = steps.iter().filter_map(|step| match &step.cause {
        Cause::Delivered(m) if m.payload.word() == word => Some(m.id),
        _ => None,
    });
    delivered.collect()
}

fn commands(lab: &Lab) -> Vec<String> {
    let script = lab.script();
    let verbs = script
        .lines()
        .filter(|l| !l.starts_with("at ") && !l.starts_with("beat"));
    verbs.map(str::to_owned).collect()
}

#[test]
fn a_what_if_strikes_its_own_message_unless_an_earlier_fault_sees_that() {
    // The DIFF for S2 has several proposals, and a new client sends its waiting requests at once.
    let diff = LONG.replace("restart 2", "a set /x \"4\"\nrun 1s\nFAULT\nrestart 2");
    let writes = LONG.replace("a create", "FAULT\na create");
    let reads = format!("{LONG}client b server=1\nFAULT\nrepeat 3 b get /x\nrun 1s\n");
    for (script, fault, word, refusals) in [
        (&diff, "", "proposal", 0),
        (&diff, "late 3 2 proposal 5ms", "proposal", 1),
        (&diff, "late 3 2 proposal 5ms nth=2", "proposal", 2),
        (&writes, "late 3 1 proposal 5ms nth=2", "proposal", 2),
        (&reads, "late b 1 request 5ms", "request", 1),
        (&writes, "late next reply 5ms", "reply", 1),
    ] {
        let lab = at_end(&script.replace("FAULT", fault));
        let mut refused = 0;
        for id in messages(&lab, word) {
            let Ok(fork) = Fork::of(lab.run().branch(), PastChange::Lost(id)) else {
                refused += 1;
                continue;
            };
            let mut other = lab.clone();
            other.dispatch(Action::WhatIf(PastChange::Lost(id)));
            finish(&mut other);
            let timeline = &other.run().branch().timeline;
            let steps = timeline.steps(fork.after..timeline.len());
            let mut outcomes = steps.iter().flat_map(|step| &step.outcomes);
            let lost = outcomes.find_map(|outcome| match outcome {
                Outcome::Struck { message, delay } => delay.is_none().then_some(message.id),
                _ => None,
            });
            assert_eq!(lost, Some(id), "{fault}");
        }
        assert_eq!(refused, refusals, "{fault}");
    }
}

#[test]
fn every_message_has_a_way_and_its_trap_catches_that_message_only() {
    let lab = at_end(LONG);
    let timeline = &lab.run().branch().timeline;
    let all = timeline.steps(0..timeline.len());
    let sent = timeline.world().messages_sent();
    let mut ends = [0; 3];
    for number in 1..=sent {
        let trace = timeline.message_trace(number).expect("it was sent");
        let (message, step) = (&trace.message, &all[trace.sent as usize]);
        assert_eq!((message.id, message.sent), (number, step.at));
        let Some((at, arrival)) = trace.end else {
            assert!(timeline.world().in_flight().any(|m| m.id == number));
            continue;
        };
        ends[arrival as usize] += 1;
        let arrived = matches!(&all[at as usize].cause, Cause::Delivered(m) if m.id == number);
        assert_eq!(arrived, arrival == Arrival::Delivered, "{number}");
    }
    assert!(ends[0] > 100 && ends[2] > 0, "{ends:?}");
    assert_eq!(timeline.message_trace(0), None);
    assert_eq!(timeline.message_trace(sent + 1), None);
}

#[test]
fn a_lost_message_of_the_past_starts_a_branch_that_keeps_the_later_commands() {
    let mut lab = at_end(LONG);
    let (main, end) = (lab.script(), lab.frame());
    for word in [
        "ack",
        "proposal",
        "commit",
        "request",
        "reply",
        "notification",
    ] {
        let number = *messages(&lab, word).last().expect("there is one");
        lab.dispatch(Action::WhatIf(PastChange::Lost(number)));
        assert_eq!(lab.working().map(|w| w.kind), Some(WorkKind::Branch));
        finish(&mut lab);
        let (transport, notice) = (lab.transport(), lab.notice().expect("it is told"));
        assert_eq!(
            notice.kind,
            NoticeKind::Branched,
            "{word}: {}",
            notice.text.en
        );
        let branch = transport.branches.last().expect("the new one");
        let title = format!("{} ", word.to_ascii_uppercase());
        assert!(branch.title.en.starts_with(&title), "{}", branch.title.en);
        assert!(branch.title.en.ends_with(" lost"), "{}", branch.title.en);
        // The lab shows the step in which the chosen message was lost.
        let step = lab
            .run()
            .branch()
            .timeline
            .here()
            .and_then(|m| m.step.clone());
        let lost = |o: &Outcome| matches!(o, Outcome::Lost(m) if m.id == number);
        assert!(step.expect("a step").outcomes.iter().any(lost), "{word}");
        // The new branch repeats the user's commands, unless the page reports that some were left out.
        let lines = commands(&lab);
        let kept = main
            .lines()
            .filter(|l| lines.iter().any(|m| m == l))
            .count();
        assert!(kept > 0, "{lines:?}");
        let left_out = notice.text.en.contains("Left out");
        for line in [
            "a create /x \"1\"",
            "a set /x \"2\"",
            "a set /x \"3\"",
            "crash 2 power",
        ] {
            assert!(
                left_out || lines.iter().any(|l| l == line),
                "{word}: {line}"
            );
        }
        // The new branch ends at the same time as the old one, and running its script reproduces it.
        lab.dispatch(Action::Seek(u64::MAX));
        assert_eq!(lab.frame().now_us, end.now_us);
        assert_eq!(lab.frame().digest, digest_of_script(&lab), "{word}");
        lab.dispatch(Action::SwitchBranch(0));
        assert_eq!(lab.script(), main, "the old branch stays");
    }
}

#[test]
fn a_late_message_delays_its_channel_and_the_script_says_so() {
    let mut lab = at_end(LONG);
    let number = *messages(&lab, "ack").last().expect("there is one");
    let sent = |lab: &Lab| {
        let trace = lab.run().branch().timeline.message_trace(number);
        trace.expect("it was sent").message
    };
    let due = sent(&lab).due;
    lab.dispatch(Action::WhatIf(PastChange::Late(
        number,
        Duration::from_ms(200),
    )));
    finish(&mut lab);
    let late = sent(&lab);
    assert!(late.due.since(due) >= Duration::from_ms(190), "{late:?}");
    assert!(commands(&lab).iter().any(|l| l.starts_with("late ")));
    lab.dispatch(Action::Seek(u64::MAX));
    assert_eq!(lab.frame().digest, digest_of_script(&lab));
}

#[test]
fn what_is_no_longer_possible_is_left_out_and_named() {
    let mut lab = at_end(LONG);
    let recorded = &lab.run().branch().timeline.recording().commands;
    let is_crash = |done: &&Recorded| matches!(*done.command, Command::Crash { .. });
    let found = recorded.iter().find(is_crash);
    let at_step = found.expect("the script has one").at_step;
    // Insert a crash of S2 just before the script's own crash of S2. The script's crash is then refused, and reported.
    lab.dispatch(Action::WhatIf(PastChange::Done {
        after: at_step - 1,
        command: crash(2, CrashKind::Process),
    }));
    finish(&mut lab);
    let notice = lab.notice().expect("it is told").text;
    assert!(
        notice.en.contains("crash 2 power (server 2 is down)"),
        "{}",
        notice.en
    );
    assert!(
        notice.zh.contains("crash 2 power（服务器 2 没有运行）"),
        "{}",
        notice.zh
    );
    assert!(commands(&lab).iter().any(|l| l == "restart 2"));
    // Without the crash, the server is still up, so the later restart is refused.
    lab.dispatch(Action::SwitchBranch(0));
    lab.dispatch(Action::WhatIf(PastChange::Without(at_step)));
    finish(&mut lab);
    let notice = lab.notice().expect("it is told").text;
    assert!(
        notice.en.contains("restart 2 (server 2 is up)"),
        "{}",
        notice.en
    );
    assert_eq!(lab.transport().branches.len(), 3);
    lab.dispatch(Action::Seek(u64::MAX));
    assert_eq!(lab.frame().digest, digest_of_script(&lab));
    assert!(lab.frame().servers.iter().all(|s| s.power == Power::Up));
}

#[test]
fn what_cannot_be_is_told_and_changes_nothing() {
    let mut lab = at_end(LONG);
    let before = lab.frame();
    for change in [
        PastChange::Lost(0),
        PastChange::Lost(u64::MAX),
        PastChange::Late(u64::MAX, Duration::from_ms(1)),
        PastChange::Without(0),
        PastChange::Done {
            after: u64::MAX,
            command: Command::Restart(ServerId(1)),
        },
    ] {
        lab.dispatch(Action::WhatIf(change));
        finish(&mut lab);
        assert_eq!(lab.notice().map(|n| n.kind), Some(NoticeKind::Refused));
        assert_eq!(
            (lab.transport().branches.len(), lab.frame()),
            (1, before.clone())
        );
    }
}

#[test]
fn an_unchanged_future_is_done_again_step_by_step() {
    // A fault that never triggers adds only its own step, and leaves the rest of the branch unchanged.
    let mut lab = at_end(LONG);
    let end = lab.frame();
    let never = Command::CrashAt {
        server: ServerId(3),
        kind: CrashKind::Power,
        point: CrashPoint::DuringSnapshot,
        zxid: None,
    };
    lab.dispatch(Action::WhatIf(PastChange::Done {
        after: 20,
        command: never,
    }));
    finish(&mut lab);
    lab.dispatch(Action::Seek(u64::MAX));
    let again = lab.frame();
    assert_eq!(again.step, end.step + 1);
    assert_eq!(
        (&again.servers, &again.clients),
        (&end.servers, &end.clients)
    );
    assert_eq!(again.now_us, end.now_us);
    assert!(!lab.notice().is_some_and(|n| n.text.en.contains("Left out")));
    let undo = lab.transport().undo.expect("it is an edit").en;
    assert!(undo.contains("S3"), "{undo}");
    lab.dispatch(Action::Undo);
    assert_eq!(lab.transport().branches.len(), 1);
}
