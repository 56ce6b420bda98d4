//! Tests of what Play says, and for how long. The clock is simulated.

use zablab_view::inspect::Operation;

use super::*;
use crate::{Direction, Given};

const TICK_MS: u32 = 50;

/// Plays to the end, and returns each sentence with its time on the screen.
fn played(lab: &mut Lab) -> Vec<(String, u32)> {
    let mut said: Vec<(String, u32)> = Vec::new();
    while lab.is_playing() {
        let text = lab.story_view().text.en;
        match said.last_mut() {
            Some((last, ms)) if *last == text => *ms += TICK_MS,
            _ => said.push((text, TICK_MS)),
        }
        lab.advance(u64::from(TICK_MS) * 1_000);
    }
    said
}

fn sentences(said: &[(String, u32)]) -> Vec<&str> {
    said.iter().map(|(text, _)| text.as_str()).collect()
}

fn writing() -> Lab {
    let mut lab = Lab::open_story(Some("playground-5"));
    let form = lab.write_form().expect("a sandbox has one");
    lab.dispatch(form.write("/x", "1", true).expect("it is valid"));
    lab
}

#[test]
fn a_write_plays_under_one_short_sentence_for_each_phase() {
    let said = played(&mut writing());
    assert_eq!(
        sentences(&said),
        [
            "The write goes to the leader.",
            "The leader numbers the write and proposes it.",
            "Servers log the write and acknowledge it.",
            "With enough acknowledgements, the leader commits the write.",
            "The client gets its answer. Any slower servers finish later.",
        ]
    );
    assert!(
        said.iter().all(|(_, ms)| (3_000..5_000).contains(ms)),
        "{said:?}"
    );
}

#[test]
fn a_failover_waits_for_its_fault_and_for_nothing_else() {
    let mut lab = Lab::open_story(Some("playground-5"));
    let operation = Operation::Do(crash(5, CrashKind::Power));
    lab.dispatch(Action::Act {
        operation,
        watch: true,
    });
    let said = played(&mut lab);
    let (fault, phases) = said.split_first().expect("it plays");
    assert!(fault.0.starts_with("S5 loses power"), "{said:#?}");
    assert!(
        fault.1 >= 300 * fault.0.split(' ').count() as u32,
        "{said:#?}"
    );
    assert_eq!(
        sentences(phases)[..5],
        [
            "The leader is out of action. Noticing that takes time.",
            "Servers without a leader send their votes.",
            "Followers and their chosen leader compare epochs.",
            "The leader brings its followers’ logs into line.",
            "The epoch is established, and synchronized servers start serving.",
        ],
        "{said:#?}"
    );
    let is_short = |(text, ms): &(String, u32)| text.split(' ').count() <= 10 && *ms >= 3_000;
    assert!(phases.iter().all(is_short), "{said:#?}");
}

#[test]
fn a_pause_and_a_step_show_the_moves_own_sentence() {
    let mut lab = writing();
    let of_phase = lab.story_view().text;
    lab.dispatch(Action::Pause);
    assert!(
        lab.story_view()
            .text
            .en
            .starts_with("Client a sends create /x")
    );
    lab.dispatch(Action::Play);
    assert_eq!(lab.story_view().text, of_phase);
    lab.dispatch(Action::Move {
        direction: Direction::Forward,
        watch: true,
    });
    assert!(
        lab.story_view().text.en.contains("S1 forwards"),
        "{:?}",
        lab.story_view().text
    );
}

#[test]
fn the_first_lesson_plays_in_its_own_plain_words() {
    let mut lab = Lab::open_story(Some("leader-dies"));
    lab.dispatch(Action::Next { watch: true });
    assert_eq!(
        sentences(&played(&mut lab)),
        [
            "The write goes to the leader.",
            "The leader numbers the write and sends out copies.",
            "Servers put their copy on disk.",
        ]
    );
    for _ in 3..=6 {
        lab.dispatch(Action::Give(Given::Skipped));
        lab.dispatch(Action::Next { watch: true });
        for (text, _) in played(&mut lab) {
            assert!(
                !text.contains("epoch") && !text.contains("quorum"),
                "{text}"
            );
        }
    }
}

#[test]
fn play_does_not_say_that_the_quorum_is_lost_on_the_way_to_an_open_question() {
    let mut told = 0;
    for id in [
        "leader-dies",
        "guarantees",
        "read-only",
        "two-leaders",
        "paused-leader",
    ] {
        let mut lab = Lab::open_story(Some(id));
        while lab.story_view().number < lab.story_view().chapters.len() {
            lab.dispatch(Action::Give(Given::Skipped));
            lab.dispatch(Action::Next { watch: true });
            let says_it = played(&mut lab)
                .iter()
                .any(|(text, _)| text.contains("Noticing that"));
            assert!(!(says_it && lab.is_asking()), "{id}");
            told += usize::from(says_it);
        }
    }
    assert!(told > 0);
}
