//! Tests that the answer of the reader's own run is about their action, and fits its picture.

use zablab_sim::world::{ClientState, DownReason};
use zablab_view::LogIndex;
use zablab_view::Target;
use zablab_view::inspect::{Operation, PastChange};
use zablab_view::result::{Audience, Span, Topic};

use super::menus::{offers, pressables};
use super::moves::forward;
use super::*;

/// Checks the answer to any action against the servers and clients themselves.
pub(super) fn assert_about_action(before: &Lab, lab: &Lab, operation: &Operation, place: &str) {
    let (shown, said) = (lab.story_view().plain().en, unfolded(lab));
    let place = format!("{place}: {said}");
    let named = match operation {
        Operation::WhatIf(PastChange::Lost(_)) => {
            assert!(said.contains("the connection broke"), "{place}");
            " was lost".to_owned()
        }
        Operation::WhatIf(PastChange::Late(..)) => " late".to_owned(),
        Operation::Isolate(server) => server.to_string(),
        Operation::Do(Command::Vault(_)) => String::new(),
        Operation::Do(command) if command.client().is_none() => command
            .server()
            .map(|server| server.to_string())
            .unwrap_or_default(),
        _ => return,
    };
    assert!(said.contains(&named), "{place}");
    assert!(sentence_count(&shown) <= 3, "{place}");
    assert_eq!(lab.shot().expect("a stage").scene().sends, [], "{place}");

    let now = lab.run().world().expect("a moment");
    let then = before
        .run()
        .branch()
        .timeline
        .world_at(before.player().seen().steps);
    for (old, new) in then.clients().iter().zip(now.clients()) {
        let has_expired = new.state == ClientState::Expired && old.state != new.state;
        assert!(!has_expired || said.contains("expired, because"), "{place}");
    }
    for (old, new) in then.hosts().iter().zip(now.hosts()) {
        let has_halted = old.is_up() && matches!(new.down, Some(DownReason::Halted(_)));
        let is_told = said.contains("stops itself") || said.contains("refuses to start");
        assert!(!has_halted || is_told, "{place}");
    }
}

fn at_chapter(lesson: &str, chapter: &str) -> Lab {
    let mut lab = Lab::open_story(Some(lesson));
    lab.dispatch(Action::Go(format!("beat:{chapter}")));
    lab
}

fn act(lab: &mut Lab, operation: Operation) {
    let before = lab.clone();
    lab.dispatch(Action::Act {
        operation: operation.clone(),
        watch: false,
    });
    finish(lab);
    assert_about_action(&before, lab, &operation, &format!("{operation:?}"));
}

fn press(lab: &mut Lab, target: &Target, id: &str) {
    let offer = offers(lab, target).into_iter().find(|offer| offer.id == id);
    act(lab, offer.expect(id).operation);
}

/// The words of these answers are in `tests/transcripts/what-if/`.
#[test]
fn the_world_and_the_picture_fit_the_answers_that_were_once_wrong() {
    let mut lab = at_chapter("leader-dies", "copies");
    let ack = pressables(&lab)
        .into_iter()
        .rfind(|thing| thing.name.contains("ACK"));
    press(&mut lab, &ack.expect("it is drawn").target, "what-if-lost");

    let mut lab = at_chapter("grow-to-five", "uncounted");
    press(&mut lab, &Target::Server(ServerId(3)), "crash-power");

    let mut lab = at_chapter("full-and-incremental", "full");
    assert!(forward(&mut lab));
    press(&mut lab, &Target::Vault, "restore-jointly-sunday");

    let mut lab = at_chapter("election", "first");
    act(&mut lab, Operation::Do(Command::Start(ServerId(5))));

    let mut lab = Lab::open_story(Some("lock-with-fencing"));
    while lab.position().steps < 148 {
        assert!(forward(&mut lab));
    }
    act(&mut lab, Operation::Isolate(ServerId(1)));
    assert!(unfolded(&lab).contains("cannot know whether getChildren /lock"));

    let mut lab = Lab::open_story(Some("majority-gone"));
    while lab.position().steps < 148 {
        assert!(forward(&mut lab));
    }
    press(&mut lab, &Target::Server(ServerId(3)), "restart");
    assert!(lab.story_view().plain().en.contains("member lists differ"));

    let mut lab = Lab::open_story(Some("recipe-election"));
    while lab.position().steps < 191 {
        assert!(forward(&mut lab));
    }
    let first = Target::Server(ServerId(1));
    press(&mut lab, &first, "process-after-fsync");
    assert!(unfolded(&lab).contains("A watch is set."));

    let jump = Command::Clock {
        server: ServerId(1),
        by_ms: 5,
    };
    let mut lab = at_chapter("leader-dies", "power-loss");
    act(&mut lab, Operation::Do(jump));
}

#[test]
fn a_late_message_before_a_quiet_time_is_answered_at_the_end_of_the_run() {
    let mut lab = at_chapter("not-on-disk", "end");
    let message = lab.shot().expect("a stage").scene().sends[0].id;
    press(&mut lab, &Target::Message(message), "what-if-late-200");
    assert!(lab.run().is_at_head());
}

#[test]
fn a_delay_is_blamed_only_for_a_timeout_that_it_has_caused() {
    for (faults, is_cause) in [
        ("late 3 1 ping 2s\nrun 20s", true),
        ("late 3 1 ping 15s\nrun 20s", true),
        ("late 3 1 ping 20ms\nrun 2s\ncut 1 3\nrun 15s\nheal", false),
        (
            "late 3 1 ping 20ms\nslow 1 3 15s\nrun 15s\nslow 1 3 0ms",
            false,
        ),
        ("cut 1 3\nlate 3 1 ping 15s\nrun 15s\nheal", false),
        (
            "slow 1 3 3s\nlate 3 1 ping 15s\nrun 15s\nslow 1 3 0ms",
            false,
        ),
        ("late 3 2 ping 1s\nrun 600ms\nlate 3 1 ping 2s", true),
    ] {
        let lab = at_end(&format!(
            "zablab 1\nensemble servers=3 seed=1\nuntil leader\nrun 1s\n{faults}\nrun 40s\n"
        ));
        let timeline = &lab.run().branch().timeline;
        let delays: Vec<_> = (timeline.recording().commands.iter())
            .filter(|it| matches!(*it.command, Command::Late { .. }))
            .collect();
        let (first, last) = (delays[0], delays[delays.len() - 1]);
        let (branch, earlier) = (lab.run().branch(), timeline.world_at(first.at_step));
        let span = Span {
            timeline,
            then: &branch.writes(&earlier),
            now: &branch.writes(timeline.world()),
            command: Some(&last.command),
            own_start: 0,
            has_departed: false,
            without: None,
            lesson: None,
            outages: Vec::new(),
            answers: Vec::new(),
        };
        let audience = Audience {
            topic: Topic::Clients,
            has_stage: true,
            is_story: true,
            is_sandbox: false,
            own_write: None,
            followed_write: None,
            news: Vec::new(),
            last_move: None,
        };
        // Such a result lists the actions in order.
        let report = span.report(&audience, &mut LogIndex::default());
        let newest = report.and_then(|mut it| it.main.pop());
        let said = newest.expect("a delay has a sentence").text().en;
        assert!(said.contains("held up"), "{faults}: {said}");
        assert_eq!(said.contains("timed out"), is_cause, "{faults}: {said}");
    }
}
