//! Tests of the playback clock, with and without the stage.

use super::*;

#[test]
fn nothing_changes_before_the_time_that_the_clock_names() {
    for has_stage in [false, true] {
        let mut lab = lab();
        lab.show_stage(has_stage);
        assert_eq!(lab.wait_us(), None);
        lab.dispatch(Action::SetSpeed(Speed::Half));
        for _ in 0..8 {
            lab.dispatch(Action::Play);
            while lab.motion_ms().is_some() {
                assert!(has_stage, "the table is not animated");
                assert_eq!(lab.wait_us(), Some(0));
                lab.advance(10_000);
            }
            let (wait_us, version) = (lab.wait_us().expect("it plays"), lab.version());
            lab.advance(wait_us - 2);
            assert_eq!(lab.version(), version);
            lab.advance(4);
            assert_ne!(lab.version(), version);
        }
    }
}

#[test]
fn the_table_plays_on_after_an_edit_and_reaches_a_chapter_in_a_few_seconds() {
    let mut lab = Lab::open(Some("happy-path"));
    lab.dispatch(Action::Seek(0));
    lab.dispatch(Action::Next { watch: true });
    let frames = (0..1_000).take_while(|_| lab.advance(10_000)).count();
    assert!((100..=360).contains(&frames), "{frames} frames of 10 ms");
    assert!(lab.story_view().here);
    lab.dispatch(Action::Play);
    lab.dispatch(Action::Write(ServerId(1)));
    let at = lab.frame().step;
    assert!(lab.advance(700_000) && lab.frame().step > at);
}

#[test]
fn playback_does_not_pass_an_open_question() {
    let mut lab = Lab::open(Some("fast-paxos"));
    while lab.advance(10_000) || !lab.is_asking() {
        lab.dispatch(Action::Play);
    }
    let before = lab.frame();
    for _ in 0..20 {
        lab.dispatch(Action::Play);
        assert!(!lab.advance(700_000));
    }
    assert_eq!(lab.frame(), before);
}
