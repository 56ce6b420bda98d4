//! What a press on the chart does: a heading goes to its move, and an arrow can be lost.

use zablab_sim::history::Arrival;
use zablab_view::moves::MovePosition;
use zablab_view::stage::{ChartColumn, StageLayout};
use zablab_view::{Lang, Target};

use super::menus::choose;
use super::*;

fn columns(lab: &Lab) -> Vec<ChartColumn> {
    let shot = lab.shot().expect("a stage");
    let animation = shot.scrolled((4_000, 600), Lang::En, None);
    animation.chart_controls().expect("a chart").columns.clone()
}

fn sandbox_after_a_write() -> Lab {
    let mut lab = Lab::open_story(Some("playground-3"));
    lab.dispatch(Action::Layout(StageLayout::Messages));
    let action = lab.write_form().expect("a form").write("/x", "1", false);
    lab.dispatch(action.expect("it is valid"));
    lab
}

fn lesson_at_its_end() -> Lab {
    let mut lab = Lab::open_story(Some("one-write"));
    lab.dispatch(Action::Layout(StageLayout::Messages));
    let last = lab.moments_from(true).pop().expect("a chapter");
    lab.dispatch(Action::Go(last));
    lab
}

#[test]
fn every_arrow_of_an_earlier_move_can_be_lost() {
    for lab in [sandbox_after_a_write(), lesson_at_its_end()] {
        let earlier = columns(&lab)
            .into_iter()
            .filter(|it| it.position < lab.position());
        let arrows = Vec::from_iter(earlier.flat_map(|it| it.messages));
        assert!(arrows.len() >= 6, "{arrows:?}");
        for arrow in &arrows[arrows.len() - 6..] {
            let Target::Message(id) = arrow.target else {
                panic!("{arrow:?} is no message");
            };
            let trace = |lab: &Lab| lab.run().branch().timeline.message_trace(id);
            let mut changed = lab.clone();
            choose(&mut changed, &arrow.target, &["what-if-lost"]);
            finish(&mut changed);
            let [before, after] = [&lab, &changed].map(|it| trace(it).expect("it is sent"));
            assert_eq!(before.message.payload, after.message.payload);
            let fates = [before, after].map(|it| it.end.map(|(_, fate)| fate));
            let wanted = [Some(Arrival::Delivered), Some(Arrival::Lost)];
            assert_eq!(fates, wanted, "{}", arrow.name);
        }
    }
}

#[test]
fn a_heading_goes_to_the_move_that_back_reaches() {
    for lab in [sandbox_after_a_write(), lesson_at_its_end()] {
        let all = columns(&lab);
        assert!(all.len() >= 5);
        let mut stepped = lab.clone();
        for column in all.iter().rev() {
            while stepped.position() > column.position {
                let (direction, watch) = (Direction::Back, false);
                stepped.dispatch(Action::Move { direction, watch });
            }
            let mut pressed = lab.clone();
            pressed.dispatch(Action::SeekMove(column.position));
            assert_eq!(pressed.position(), column.position);
            assert_eq!(pressed.story_view().text, stepped.story_view().text);
            assert_eq!(columns(&pressed), columns(&stepped));
        }
    }
}

#[test]
fn no_heading_leads_before_the_start_of_a_task() {
    let mut lab = lesson_at_its_end();
    assert_eq!(lab.earliest_move(), MovePosition::default());
    lab.dispatch(Action::FreePlay);
    let start = lab.position();
    assert!(lab.task().is_some() && start.steps > 0);
    assert_eq!(lab.earliest_move(), start);
    lab.dispatch(Action::SeekMove(MovePosition::default()));
    assert_eq!(lab.position(), start);
}
