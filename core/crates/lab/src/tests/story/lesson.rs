//! Tests of going through a lesson from its first chapter to its last, and of the reader's own experiments with its run.

use super::*;
use crate::Given;
use zablab_view::frame::ClientOutcome;

const NEXT: Action = Action::Next { watch: false };

fn lesson() -> Lab {
    Lab::open(Some("leader-dies"))
}

/// Advances to the chapter with this number, and answers any question on the way.
fn at_chapter(lab: &mut Lab, number: usize) {
    while lab.story_view().number < number {
        if lab.is_asking() {
            lab.dispatch(Action::Give(Given::Answer(1)));
        }
        lab.dispatch(NEXT);
    }
}

fn followed(lab: &Lab) -> zablab_view::frame::FollowedView {
    lab.frame()
        .followed
        .clone()
        .expect("a lesson is about a write")
}

#[test]
fn the_lesson_is_told_chapter_by_chapter() {
    let mut lab = lesson();
    let mut seen = Vec::new();
    for number in 1..=6 {
        at_chapter(&mut lab, number);
        let told = lab.story_view();
        assert_eq!(
            (told.number, told.chapters.len(), told.here, told.own),
            (number, 6, true, false)
        );
        seen.push((told.next.en.clone(), followed(&lab).answer));
    }
    use OutcomeView::{Pending, Unknown};
    let buttons = [
        "Send the write",
        "Cut the power of S3",
        "Watch them elect a leader",
        "See who wins",
        "Give S3 its power back",
        "",
    ];
    let answers = [
        ClientOutcome::NotSent,
        ClientOutcome::Asked(Pending),
        ClientOutcome::Asked(Pending),
        ClientOutcome::Asked(Unknown),
        ClientOutcome::Asked(Unknown),
        ClientOutcome::ReadBack,
    ];
    for (seen, wanted) in seen.iter().zip(buttons.into_iter().zip(answers)) {
        assert_eq!((seen.0.as_str(), &seen.1), (wanted.0, &wanted.1));
    }
    assert!(lab.story_view().challenge.is_some());
    assert!(followed(&lab).is_final);
}

#[test]
fn behind_an_open_question_there_is_nothing() {
    let mut lab = lesson();
    let asked = |lab: &Lab| (lab.is_asking(), lab.frame().step, lab.transport().total);
    at_chapter(&mut lab, 3);
    let (asks, at, total) = asked(&lab);
    assert!(asks && at == total);
    let told = lab.story_view();
    assert!(
        told.chapters[3..]
            .iter()
            .all(|chapter| *chapter == Chapter::default())
    );
    assert!(lab.script().ends_with("beat power-loss\n"));
    assert_eq!(lab.saved(), None, "nobody has changed the run");
    for action in [
        NEXT,
        Action::Step(1),
        Action::StepBy(Unit::Notable, Direction::Forward),
        Action::Seek(u64::MAX),
        Action::Play,
    ] {
        lab.dispatch(action);
        finish(&mut lab);
        lab.advance(5_000_000);
        assert_eq!(asked(&lab), (true, at, total));
    }
    // A freshly opened lesson has as many steps as this one, which shows that the steps after the question are hidden from
    // the start.
    assert_eq!(lesson().transport().total, total);
    lab.dispatch(Action::Give(Given::Answer(0)));
    let (asks, here, total) = asked(&lab);
    assert!(!asks && here == at && total > at);
    let told = lab.story_view();
    assert_eq!(
        told.answer.map(|(at, given)| (at, given.right)),
        Some((0, false))
    );
    lab.dispatch(NEXT);
    assert_eq!(lab.story_view().number, 4);
}

#[test]
fn who_goes_to_a_later_moment_has_skipped_the_question() {
    let mut lab = lesson();
    lab.dispatch(Action::Go("beat:nonsense".to_owned()));
    assert!(lab.notice().is_some_and(|n| n.kind == NoticeKind::Refused));
    assert_eq!(lab.story_view().number, 1);
    lab.dispatch(Action::Go("beat:new-leader".to_owned()));
    assert_eq!((lab.story_view().number, lab.notice()), (5, None));
    lab.dispatch(Action::Go("beat:power-loss".to_owned()));
    assert!(!lab.is_asking() && lab.story_view().question.is_none());
}

/// Plays as a reader who experiments: sends the lesson's write, and cuts the power of `server` after `after_us` of playback time.
fn broken(after_us: u64, server: u8) -> Lab {
    let mut lab = lesson();
    at_chapter(&mut lab, 6);
    lab.dispatch(Action::FreePlay);
    assert!(lab.story_view().sends);
    lab.dispatch(Action::SendWrite { watch: true });
    let mut left_us = after_us;
    while left_us > 0 && lab.is_playing() {
        lab.advance(10_000);
        left_us = left_us.saturating_sub(10_000);
    }
    let command = crash(server, CrashKind::Power);
    lab.dispatch(Action::TryOut {
        command,
        watch: false,
    });
    lab
}

#[test]
fn a_fault_of_the_readers_own_is_told_with_what_it_did() {
    let lost = broken(300_000, 3);
    assert_eq!(consequence(&lost), "The write is lost.");
    assert!(followed(&lost).is_gone);
    // The reader's experiment ran on a fork, so the lesson's original run is unchanged.
    let mut lab = lost;
    lab.dispatch(Action::BackToLesson);
    let told = lab.story_view();
    assert_eq!((told.number, told.own), (6, false));
    assert_eq!(
        consequence(&broken(1_800_000, 2)),
        "The write is committed."
    );
}

#[test]
fn next_always_moves_or_says_that_nothing_will_happen() {
    let mut lab = broken(300_000, 3);
    let branches = lab.transport().branches.len();
    let mut moved = 0;
    loop {
        let before = lab.frame().step;
        lab.dispatch(NEXT);
        if lab.frame().step == before {
            break;
        }
        moved += 1;
    }
    assert!(moved > 0);
    assert!(
        lab.notice()
            .is_some_and(|n| n.text.en.starts_with("Nothing more will happen"))
    );
    let total = lab.transport().total;
    lab.dispatch(NEXT);
    assert_eq!(lab.transport().total, total, "no heartbeat was added");
    // The steps after the current one were simulated only to find where to pause. Another command overwrites them instead of
    // forking a new branch.
    lab.dispatch(Action::TryOut {
        command: Command::Restart(ServerId(3)),
        watch: false,
    });
    assert_eq!(lab.transport().branches.len(), branches);
}

#[test]
fn the_way_to_a_chapter_is_short_and_can_be_cut_short() {
    let mut lab = lesson();
    for number in 2..=6 {
        if lab.is_asking() {
            lab.dispatch(Action::Give(Given::Skipped));
        }
        lab.dispatch(Action::Next { watch: true });
        let mut played_us = 0;
        while lab.is_playing() {
            lab.advance(16_000);
            played_us += 16_000;
        }
        assert_eq!(lab.story_view().number, number);
        assert!(
            (200_000..4_000_000).contains(&played_us),
            "{number}: {played_us}"
        );
    }
    lab.dispatch(Action::Again { watch: true });
    assert!(lab.is_playing());
    lab.dispatch(Action::Next { watch: true });
    assert_eq!((lab.is_playing(), lab.story_view().number), (false, 6));
}

/// Returns the heading of the highlighted write's row on the stage.
fn told_about(lab: &Lab) -> String {
    let mut story = lab.clone();
    story.ask_questions(true);
    let picture = story
        .shot()
        .expect("it tells a story")
        .animation(1220, 600, zablab_view::Lang::En)
        .at(u32::MAX);
    let heads = picture
        .groups
        .iter()
        .filter(|it| it.key.starts_with("head") && it.content.contains("text-bold"));
    heads
        .filter_map(|it| Some(it.content.split_once('>')?.1.split_once('<')?.0))
        .collect()
}

#[test]
fn a_lesson_turns_to_its_second_write_and_free_play_stays_with_the_first() {
    let mut lab = Lab::open(Some("ok-and-lost"));
    for (chapter, write) in [(1, "order 4"), (4, "order 4"), (5, "order 5")] {
        at_chapter(&mut lab, chapter);
        assert_eq!(told_about(&lab), write, "chapter {chapter}");
    }
    at_chapter(&mut lab, 6);
    lab.dispatch(Action::FreePlay);
    lab.dispatch(Action::SendWrite { watch: false });
    let kept = 2_000_i64;
    lab.dispatch(Action::Step(kept));
    finish(&mut lab);
    assert!(lab.frame().step > kept.unsigned_abs());
    assert_eq!(told_about(&lab), "order 4");
    std::assert_matches!(followed(&lab).answer, ClientOutcome::Asked(_));
}

#[test]
fn no_check_answers_a_question_that_is_open() {
    let mut lab = Lab::open(Some("backup"));
    at_chapter(&mut lab, 4);
    let red = |lab: &Lab| {
        lab.invariants()
            .iter()
            .any(|invariant| invariant.holds == Some(false))
    };
    assert!(lab.is_asking() && !red(&lab) && lab.breaches().is_empty());
    lab.dispatch(Action::Give(Given::Skipped));
    assert!(red(&lab) && !lab.breaches().is_empty());
}

#[test]
fn a_scenario_asks_only_who_follows_its_story() {
    let id = Some("leader-power-loss");
    let mut full = Lab::open(id);
    let whole = full.transport().total;
    full.dispatch(Action::SeekBeat("power-loss".to_owned()));
    assert!(!full.is_asking());

    let mut told = Lab::open_story(id);
    assert_eq!(
        told.story_view().number,
        1,
        "a story begins at its beginning"
    );
    while !told.is_asking() {
        told.dispatch(NEXT);
    }
    assert!(
        told.transport().total < whole,
        "the answer is not there yet"
    );
    let asked = told.story_view().question.expect("it asks");
    let right = asked.answers.iter().position(|answer| answer.right);
    told.dispatch(Action::Give(Given::Answer(right.expect("one is right"))));
    assert_eq!(told.transport().total, whole);

    // When the reader switches from the detailed view to the guided one, questions before the current step count as skipped.
    full.dispatch(Action::SeekBeat("new-leader".to_owned()));
    let at = full.frame().step;
    full.ask_questions(true);
    assert_eq!((full.frame().step, full.is_asking()), (at, false));
    let mut early = Lab::open_story(id);
    early.ask_questions(false);
    assert_eq!(early.transport().total, whole);
}
