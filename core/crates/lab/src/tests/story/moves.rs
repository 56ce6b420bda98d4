//! Tests of going through a lesson move by move: stepping, playing, pausing, links, and what the stage shows on the way. A move
//! is a group of similar steps that one sentence describes.

use super::*;
use crate::{Direction, Given};
use zablab_view::Lang;
use zablab_view::stage::DeliveryState;

const FORWARD: Action = Action::Move {
    direction: Direction::Forward,
    watch: false,
};
const BACK: Action = Action::Move {
    direction: Direction::Back,
    watch: false,
};
const NEXT: Action = Action::Next { watch: true };

fn lesson() -> Lab {
    Lab::open_story(Some("leader-dies"))
}

/// The text labels in the picture once its animation has ended.
pub(super) fn labels(lab: &Lab) -> Vec<String> {
    let animation = lab
        .shot()
        .expect("it tells a story")
        .animation(1220, 600, Lang::En);
    animation.labels().into_iter().map(|it| it.text).collect()
}

fn has_label(lab: &Lab, text: &str) -> bool {
    labels(lab).iter().any(|it| it == text)
}

/// Skips any open question, and advances by one move. Returns false at the last chapter.
pub(super) fn forward(lab: &mut Lab) -> bool {
    if lab.is_asking() {
        lab.dispatch(Action::Give(Given::Skipped));
    }
    let told = lab.story_view();
    let goes_on = told.number < told.chapters.len();
    if goes_on {
        lab.dispatch(FORWARD);
    }
    goes_on
}

/// Plays until playback stops, and returns the time that this took.
pub(super) fn play_out(lab: &mut Lab) -> u64 {
    let mut played_us = 0;
    while let Some(wait_us) = lab.wait_us() {
        played_us += wait_us.max(16_000);
        lab.advance(wait_us.max(16_000));
    }
    played_us
}

#[test]
fn the_first_lesson_names_each_part_of_the_mechanism_in_order() {
    let (mut lab, mut seen) = (lesson(), Vec::new());
    let wanted = [
        "PROPOSAL 6",
        "↓ fsync",
        "ACK 6",
        "no power",
        "silence 2 s",
        "vote for S2",
        "elected",
        "committed",
    ];
    while forward(&mut lab) {
        seen.extend(
            wanted
                .into_iter()
                .filter(|it| has_label(&lab, it) && !seen.contains(it))
                .collect::<Vec<_>>(),
        );
    }
    assert_eq!(seen, wanted);
}

#[test]
#[ignore = "slow"]
fn going_back_and_following_a_link_show_what_going_forward_showed() {
    for id in ["leader-dies", "all-must-agree", "tail-truncated"] {
        let mut lab = Lab::open_story(Some(id));
        while forward(&mut lab) {}
        let look = |lab: &Lab| {
            (
                lab.position(),
                lab.story_view().moves.count,
                lab.story_view().text,
                labels(lab),
            )
        };
        let mut backwards = vec![look(&lab)];
        while lab.story_view().moves.can_go_back {
            lab.dispatch(BACK);
            backwards.push(look(&lab));
        }
        assert!(
            backwards.iter().any(|(position, ..)| position.part > 0),
            "{id} has a step of several moves"
        );
        for expected in backwards.into_iter().rev() {
            assert_eq!(look(&lab), expected, "{id}");
            let (anchor, mut linked) = (lab.anchor().to_string(), lab.clone());
            linked.dispatch(Action::Seek(0));
            linked.dispatch(Action::Go(anchor.clone()));
            assert_eq!(look(&linked), expected, "{id} at {anchor}");
            lab.dispatch(FORWARD);
        }
    }
}

#[test]
fn a_question_comes_only_after_the_last_move_to_it_and_ends_the_moves() {
    let mut lab = lesson();
    lab.dispatch(Action::NextChapter);
    lab.dispatch(NEXT);
    while lab.is_playing() {
        let told = lab.story_view();
        assert_eq!(
            (told.number, told.here, told.question),
            (2, false, None),
            "{}",
            told.text.en
        );
        lab.advance(100_000);
    }
    assert!(lab.is_asking());
    let asked = lab.position();
    lab.dispatch(FORWARD);
    lab.dispatch(Action::Play);
    assert_eq!((lab.position(), lab.is_playing()), (asked, false));
}

#[test]
fn the_first_lesson_plays_for_about_a_minute() {
    let (mut lab, mut played_us) = (lesson(), 0);
    for number in 2..=6 {
        lab.dispatch(Action::Give(Given::Skipped));
        lab.dispatch(NEXT);
        played_us += play_out(&mut lab);
        assert_eq!(
            (lab.story_view().number, lab.story_view().here),
            (number, true)
        );
    }
    assert!((40_000_000..70_000_000).contains(&played_us), "{played_us}");
}

#[test]
fn a_pause_holds_the_motion_and_a_press_ends_first_the_motion_and_then_the_wait() {
    let mut lab = lesson();
    lab.dispatch(NEXT);
    lab.advance(600_000);
    let moved = lab.motion_ms();
    assert!(moved >= Some(600));
    lab.dispatch(Action::Pause);
    lab.advance(9_000_000);
    assert_eq!(
        (lab.held_ms(), lab.motion_ms(), lab.wait_us()),
        (600, moved, None)
    );
    lab.dispatch(Action::Play);
    lab.dispatch(NEXT);
    assert_eq!(
        (
            lab.story_view().moves.count,
            lab.motion_ms(),
            lab.is_playing()
        ),
        (1, None, true)
    );
    assert!(
        lab.wait_us() >= Some(100_000),
        "nothing has to be drawn until the next move"
    );
    lab.dispatch(NEXT);
    assert_eq!(
        (lab.story_view().moves.count, lab.motion_ms()),
        (2, Some(0))
    );
    lab.dispatch(Action::NextChapter);
    assert_eq!(
        (
            lab.story_view().number,
            lab.story_view().here,
            lab.is_playing()
        ),
        (2, true, false)
    );
}

#[test]
fn what_the_reader_does_is_a_move_and_takes_what_is_on_its_way() {
    let mut lab = lesson();
    while forward(&mut lab) {}
    lab.dispatch(Action::FreePlay);
    lab.dispatch(Action::SendWrite { watch: true });
    assert!(
        lab.story_view()
            .text
            .en
            .starts_with("Your client sends create"),
        "{:?}",
        lab.story_view().text
    );
    lab.dispatch(Action::TryOut {
        command: crash(3, CrashKind::Power),
        watch: true,
    });
    assert!(
        lab.story_view().text.en.starts_with("S3 loses power"),
        "{:?}",
        lab.story_view().text
    );
    let shot = lab.shot().expect("it tells a story");
    let sends = shot.scene().sends.iter().map(|it| (it.word, it.course));
    assert_eq!(
        sends.collect::<Vec<_>>(),
        [("request", DeliveryState::Lost)]
    );
    lab.dispatch(Action::NextChapter);
    assert!(lab.frame().followed.as_ref().is_some_and(|it| it.is_gone));
    assert!(lab.task().is_some_and(|it| it.is_solved));
}

#[test]
fn a_run_without_chapters_ahead_grows_by_moves_until_nothing_more_happens() {
    let mut lab = Lab::open_story(Some("sandbox-3"));
    lab.dispatch(Action::TryOut {
        command: crash(3, CrashKind::Power),
        watch: true,
    });
    lab.dispatch(Action::Pause);
    let mut lines = Vec::new();
    while lab
        .notice()
        .is_none_or(|it| !it.text.en.starts_with("Nothing more"))
    {
        lines.push(lab.story_view().text.en);
        lab.dispatch(FORWARD);
        assert!(lines.len() < 60, "{lines:#?}");
    }
    let why = "S1 changes its vote to S2: same epoch, same zxid, higher id";
    assert!(lines.iter().any(|it| it.starts_with(why)), "{lines:#?}");
    assert!(has_label(&lab, "leader"));
}

#[test]
fn a_long_run_is_staged_in_stretches_and_moves_cross_from_one_to_the_next() {
    let script = "ensemble servers=3\nuntil quiet\nbeat start\nrun 20m\ncrash 1 power\nbeat end\n";
    let mut lab = at_end(script);
    assert!(lab.transport().total > 21_000, "{}", lab.transport().total);
    lab.dispatch(Action::Go("beat:start".to_owned()));
    lab.ask_questions(true);
    let start = lab.position();
    let mut positions = vec![start];
    while forward(&mut lab) {
        positions.push(lab.position());
        assert!(positions.len() < 12, "{positions:?}");
    }
    assert!(
        positions.len() > 2 && positions.is_sorted_by(|a, b| a < b),
        "{positions:?}"
    );
    assert!(has_label(&lab, "no power"));
    for _ in 0..24 {
        lab.dispatch(BACK);
    }
    assert_eq!(lab.position(), start);
}

#[test]
fn two_runs_move_together_until_they_differ() {
    let mut lab = Lab::open_story(Some("all-must-agree"));
    let mut alone = Vec::new();
    while forward(&mut lab) {
        let (own, other) = (
            lab.shot().expect("a story"),
            lab.beside().and_then(|it| it.shot).expect("two runs"),
        );
        if lab.story_view().number < 3 && (own.motion_ms() == 0) != (other.motion_ms() == 0) {
            alone.push(lab.story_view().text.en);
        }
    }
    assert!(
        alone[0].starts_with("(ZooKeeper) ACK from S1") && alone[0].ends_with("S3 commits e1·2."),
        "{alone:#?}"
    );
}

#[test]
fn a_write_that_was_cut_from_a_log_is_still_seen_at_the_chapter_that_says_so() {
    let mut lab = Lab::open_story(Some("three-ways"));
    lab.dispatch(Action::Give(Given::Skipped));
    lab.dispatch(Action::NextChapter);
    assert!(
        has_label(&lab, "dropped") && has_label(&lab, "TRUNC"),
        "{:?}",
        labels(&lab)
    );
}

#[test]
fn the_full_view_has_no_stage_and_takes_over_at_the_same_step() {
    let mut lab = lesson();
    lab.dispatch(NEXT);
    let step = lab.frame().step;
    lab.ask_questions(false);
    assert_eq!(
        (lab.shot(), lab.is_playing(), lab.frame().step),
        (None, false, step)
    );
}

#[test]
fn two_writes_that_a_chapter_points_at_are_both_named_on_the_stage() {
    let mut lab = Lab::open_story(Some("fuzzy-replay"));
    lab.dispatch(Action::Go("beat:fuzzy".to_owned()));
    let labels = labels(&lab);
    let is_named = |path: &str| labels.iter().any(|it| it == path);
    assert!(is_named("/m01") && is_named("/z"), "{labels:?}");
}
