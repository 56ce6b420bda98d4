//! Tests of how far a press of a lesson's main button goes.

use super::*;
use crate::Given;
use crate::content::group::Group;
use crate::teaching::course::BuiltInUnit;

fn main_button(lab: &Lab) -> Button {
    lab.buttons(&lab.story_view(), Surroundings::default()).main
}

fn play_on(lab: &mut Lab) {
    while lab.advance(1_000_000) {}
}

/// The presses that lead to the last chapter, if the reader watches all that plays by itself.
fn presses(id: &str) -> usize {
    let mut lab = Lab::open_story(Some(id));
    for count in 0..200 {
        if lab.story_view().is_at_last_chapter() {
            return count;
        }
        lab.dispatch(match main_button(&lab) {
            Button::Answer => Action::Give(Given::Answer(0)),
            _ => Action::Next { watch: true },
        });
        play_on(&mut lab);
    }
    panic!("{id} does not end");
}

#[test]
fn no_lesson_of_the_backup_course_or_the_short_route_takes_more_than_14_presses() {
    let all = Lab::gallery();
    let units = [BuiltInUnit::Course(Group::Persistence), BuiltInUnit::Route];
    let cards = units.map(|unit| unit.lessons(&all)).concat();
    assert!(cards.len() >= 21);
    let counts = cards.iter().map(|card| (&card.id, presses(&card.id)));
    let long: Vec<_> = counts.filter(|(_, count)| *count > 14).collect();
    assert_eq!(long, []);
}

#[test]
fn one_press_plays_a_restore_record_by_record_and_step_by_step_stops_at_each() {
    let mut played = Lab::open_story(Some("undo-a-delete"));
    played.dispatch(Action::Go("saved".to_owned()));
    played.dispatch(Action::Give(Given::Skipped));
    let (mut stepped, next) = (played.clone(), played.story_view().number + 1);
    let line = |lab: &Lab| lab.story_view().plain().en;

    let mut shown = Vec::new();
    played.dispatch(Action::Next { watch: true });
    while played.is_playing() {
        assert_eq!(main_button(&played), Button::Continue);
        // The page would put the chapter's own label on the button.
        assert_eq!(played.story_view().next.en, "");
        shown.extend(played.player().move_line().map(|it| it.en));
        played.advance(100_000);
    }
    shown.dedup();
    assert_eq!(played.story_view().number, next);

    let mut stops = Vec::new();
    let (direction, watch) = (Direction::Forward, true);
    stepped.dispatch(Action::Move { direction, watch });
    while stepped.story_view().number < next {
        assert_eq!(main_button(&stepped), Button::NextStep);
        stops.push(line(&stepped));
        play_on(&mut stepped);
        stepped.dispatch(Action::Next { watch });
    }
    let replays = |lines: &[String]| {
        let all = lines.iter().filter(|line| line.contains("replays"));
        all.cloned().collect::<Vec<_>>()
    };
    // The snapshot has e1·4, and the restore stops after e1·6.
    assert_eq!(replays(&shown).len(), 2, "{shown:#?}");
    assert_eq!(replays(&stops), replays(&shown));
}

#[test]
fn a_first_answer_brings_no_offer_to_clear_the_progress() {
    let around = Surroundings {
        has_record: true,
        ..Surroundings::default()
    };
    let offers_to_clear = |lab: &Lab| {
        lab.buttons(&lab.story_view(), around)
            .offers(Button::StartAgain)
    };
    assert!(offers_to_clear(&Lab::open_story(Some("leader-dies"))));

    let all = Lab::gallery();
    let course = BuiltInUnit::Course(Group::Persistence).lessons(&all);
    let mut labs = course.iter().map(|card| Lab::open_story(Some(&card.id)));
    let mut lab = labs
        .find(Lab::is_asking)
        .expect("some lesson begins with a question");
    lab.dispatch(Action::Give(Given::Answer(0)));
    assert_eq!(main_button(&lab), Button::Continue);
    assert!(!offers_to_clear(&lab));
}
