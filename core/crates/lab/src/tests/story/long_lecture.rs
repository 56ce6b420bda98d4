//! Tests of a sandbox with so many actions that only a part of it has moves at a time.

use zablab_script::scenario::parser::COMMANDS_MAX;
use zablab_store::base::rng::{Dice, Subject};
use zablab_view::Target;
use zablab_view::inspect::Operation;
use zablab_view::moves::MovePosition;

use super::menus::offers;
use super::sharing::opened;
use super::*;
use crate::ReplayAction;
use crate::seeds;

const ACTIONS: usize = 45;

fn lecture(seed: u64) -> Lab {
    let mut dice = Dice::new(seed, Subject::Generator);
    let mut lab = Lab::open_story(Some("playground-3"));
    for _ in 0..ACTIONS {
        let server = ServerId(dice.between(1, 3) as u8);
        let mut all = offers(&mut lab, &Target::Server(server));
        let wanted: &[&str] = match dice.chance(1, 4) {
            true => &["crash-power", "restart", "cut-off"],
            false => &["write", "restart", "heal"],
        };
        all.retain(|it| wanted.iter().any(|id| it.id.starts_with(id)));
        let operation = match all.is_empty() {
            true => Operation::Do(crash(server.0, CrashKind::Power)),
            false => dice.pick(&all).operation.clone(),
        };
        lab.dispatch(Action::Act {
            operation,
            watch: false,
        });
    }
    lab
}

/// Steps until `end`, and returns the position of each picture with its caption.
fn walk(lab: &mut Lab, direction: Direction, end: u64) -> Vec<(MovePosition, String)> {
    let mut seen = Vec::new();
    loop {
        let (position, watch) = (lab.position(), false);
        seen.push((position, lab.player().move_line().unwrap_or_default().en));
        if position == MovePosition::after(end) {
            return seen;
        }
        lab.dispatch(Action::Move { direction, watch });
        assert_ne!(lab.position(), position, "{direction:?} does nothing");
    }
}

#[test]
fn stepping_through_a_long_run_shows_the_moves_that_its_replay_has() {
    for seed in seeds::or_fresh(0..3) {
        let own = lecture(seed);
        let end = own.run().at();
        let mut whole = at_end(&own.script());
        whole.ask_questions(true);
        let (built, mut stepped) = (whole.story_view().moves.count, whole.clone());

        whole.dispatch(Action::Replay(ReplayAction::ToStart));
        let start = whole.run().at();
        whole.dispatch(Action::Replay(ReplayAction::PlayFromStart));
        assert_eq!(whole.player().end_of_way(), Some(end), "seed {seed}");
        whole.dispatch(Action::Hold);
        let expected = walk(&mut whole, Direction::Forward, end);
        assert!(
            built < expected.len() * 2 / 3,
            "{built} of {}",
            expected.len()
        );

        let mut back = walk(&mut stepped, Direction::Back, start);
        back.reverse();
        let forward = walk(&mut stepped, Direction::Forward, end);
        for found in [back, forward] {
            let differ = found[1..]
                .iter()
                .zip(&expected)
                .find(|(it, other)| it != other);
            assert_eq!(
                (differ, found.len() - 1),
                (None, expected.len()),
                "seed {seed}"
            );
        }
    }
}

#[test]
fn a_link_from_a_paused_replay_leads_on_to_the_end() {
    let mut sender = lecture(0);
    let end = sender.run().at();
    sender.dispatch(Action::Replay(ReplayAction::PlayFromStart));
    sender.dispatch(Action::Hold);
    let reader = opened(&sender, &sender.shared_as_seen().fragment());
    assert_eq!(reader.position(), sender.position());
    assert_eq!(reader.player().end_of_way(), Some(end));
}

#[test]
fn back_undoes_the_step_onto_the_first_chapter() {
    let mut lab = Lab::open_story(Some("playground-3"));
    let chapter = lab.run().at();
    lab.dispatch(Action::Seek(1));
    let way = walk(&mut lab, Direction::Forward, chapter);
    let (direction, watch) = (Direction::Back, false);
    lab.dispatch(Action::Move { direction, watch });
    assert_eq!(lab.position(), way[way.len() - 2].0);
}

#[test]
fn a_run_with_more_commands_than_a_script_may_have_survives_a_reload() {
    let mut lab = at_end("ensemble servers=1\nuntil quiet\nbeat ready");
    for _ in 0..=COMMANDS_MAX / 2 {
        for command in [Command::Pause(ServerId(1)), Command::Resume(ServerId(1))] {
            lab.player_mut().perform(vec![command]);
        }
    }
    lab.dispatch(Action::Pause);
    assert!(Lab::new(&lab.script()).is_err());
    let mut reloaded = Lab::open(None);
    reloaded.dispatch(Action::Restore(lab.saved().expect("it has changed")));
    finish(&mut reloaded);
    assert_eq!(reloaded.script(), lab.script());
    assert_eq!(reloaded.run().at(), lab.run().at());
}
