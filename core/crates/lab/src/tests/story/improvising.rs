//! The sandbox's first screen, its four playback buttons, and faults that are combined in a pause.

use zablab_sim::world::{RequestOutcome, World};
use zablab_store::base::rng::{Dice, Subject};
use zablab_view::Target;
use zablab_view::inspect::Operation;
use zablab_view::stage::DeliveryState;

use super::menus::choose;
use super::own_run::random_offer;
use super::*;

fn world(lab: &Lab) -> &World {
    lab.run().world().expect("a moment")
}

fn write(lab: &mut Lab, client: &str, path: &str, value: &str) {
    lab.dispatch(Action::ChooseWriter(client.to_owned()));
    let action = lab.write_form().expect("a form").write(path, value, true);
    lab.dispatch(action.expect("it is valid"));
}

fn to_result(lab: &mut Lab) {
    lab.dispatch(Action::NextChapter);
    assert!(lab.story_view().consequence.is_some());
}

fn value(lab: &Lab, server: u8, path: &str) -> Option<String> {
    let peer = world(lab).host(ServerId(server)).process.as_ref()?;
    let data = peer.db().tree.node(path)?.data.as_deref()?;
    Some(String::from_utf8_lossy(data).into_owned())
}

fn is_answered(lab: &Lab, client: &str) -> bool {
    let asked = world(lab)
        .client_named(client)
        .and_then(|client| client.last());
    matches!(
        asked.expect("a request").outcome,
        RequestOutcome::Told { .. }
    )
}

#[test]
fn both_sides_of_a_split_write_with_the_clients_of_the_first_screen() {
    let mut lab = Lab::open_story(Some("playground-5"));
    let choices = lab.write_form().expect("a form").view().choices;
    assert_eq!(choices, [("a".to_owned(), true), ("b".to_owned(), false)]);
    assert!(lab.story_view().turn.is_some());
    lab.dispatch(Action::StayPaused);
    choose(
        &mut lab,
        &Target::Server(ServerId(5)),
        &["links", "isolate-S4"],
    );
    write(&mut lab, "b", "/x", "east");
    to_result(&mut lab);
    write(&mut lab, "a", "/x", "west");
    to_result(&mut lab);
    assert!(is_answered(&lab, "a") && !is_answered(&lab, "b"));
    assert_eq!(value(&lab, 1, "/x").as_deref(), Some("west"));
    assert!(
        world(&lab)
            .clients()
            .iter()
            .all(|client| client.is_active())
    );
    let mut later = lab.clone();
    choose(&mut lab, &Target::Server(ServerId(5)), &["heal"]);
    to_result(&mut lab);
    assert_eq!(value(&lab, 5, "/x").as_deref(), Some("west"));
    // The expiry has only been left for later, and a new client takes the place in the form.
    to_result(&mut later);
    choose(&mut later, &Target::Server(ServerId(5)), &["heal"]);
    to_result(&mut later);
    assert!(!world(&later).clients()[1].is_active());
    write(&mut later, "c", "/y", "1");
    to_result(&mut later);
    assert!(is_answered(&later, "c"));
}

#[test]
fn two_backups_outlast_a_delete_and_the_loss_of_all_disks() {
    let mut lab = Lab::open_story(Some("playground-3"));
    for (path, backup) in [("/x", "full"), ("/y", "incremental")] {
        write(&mut lab, "a", path, "1");
        to_result(&mut lab);
        choose(&mut lab, &Target::Vault, &[backup]);
        to_result(&mut lab);
    }
    choose(
        &mut lab,
        &Target::Znode(ServerId(1), "/y".to_owned()),
        &["delete"],
    );
    to_result(&mut lab);
    choose(&mut lab, &Target::Vault, &["lose-disks"]);
    to_result(&mut lab);
    assert!(lab.script().contains("wipe 1\nwipe 2\nwipe 3\n"));
    let mut undone = lab.clone();
    undone.dispatch(Action::Undo);
    assert!(world(&undone).hosts().iter().all(|host| host.is_up()));
    choose(&mut lab, &Target::Vault, &["restore", "restore-jointly-b2"]);
    to_result(&mut lab);
    assert!((1..=3).all(|server| value(&lab, server, "/y").is_some()));
}

#[test]
fn the_menus_write_what_is_typed_in_the_form() {
    let mut lab = Lab::open_story(Some("playground-3"));
    for (target, entries, typed) in [
        (Target::Client(ClientId(1)), &["write"][..], "Monday"),
        (Target::Server(ServerId(1)), &["more", "write"], "Tuesday"),
        (
            Target::Znode(ServerId(3), "/exam".to_owned()),
            &["set"],
            "Friday",
        ),
    ] {
        lab.set_write_fields("/exam".to_owned(), typed.to_owned());
        choose(&mut lab, &target, entries);
        to_result(&mut lab);
        assert_eq!(value(&lab, 2, "/exam").as_deref(), Some(typed));
    }
}

#[test]
fn in_a_pause_random_actions_add_up_and_the_four_buttons_stay() {
    use Button::{Finish, Play, StepBack, StepForward};
    let mut waited = 0;
    let ids = ["playground-3", "playground-5", "one-write"];
    for (seed, id) in seeds::or_fresh(1..=18).zip(ids.iter().cycle()) {
        let (mut lab, mut dice) = (
            Lab::open_story(Some(id)),
            Dice::new(seed, Subject::Generator),
        );
        let commands = |lab: &Lab| -> Vec<Command> {
            let recorded = lab.run().branch().timeline.recording().commands.iter();
            recorded
                .map(|recorded| Command::clone(&recorded.command))
                .collect()
        };
        lab.dispatch(Action::StayPaused);
        for turn in 0..5 {
            let Some(offer) = random_offer(&mut lab, &mut dice) else {
                continue;
            };
            let place = format!("{id}, seed {seed}, turn {turn}: {}", offer.id);
            let (before, was_own, watch) =
                (commands(&lab), lab.story_view().own, dice.chance(1, 2));
            let began = world(&lab).now();
            lab.dispatch(Action::Act {
                operation: offer.operation,
                watch,
            });
            let position = lab.position();
            while lab.advance(1_000_000) {}
            assert_eq!(lab.position(), position, "{place}");
            assert!(
                !was_own || world(&lab).now() <= began + Duration::from_ms(100),
                "{place}"
            );
            let after = commands(&lab);
            assert!(
                !was_own || offer.id.starts_with("what-if") || after.starts_with(&before),
                "{place}"
            );
            let buttons = lab.buttons(&lab.story_view(), Surroundings::default());
            assert_eq!(
                buttons.steps,
                [StepBack, Play, StepForward, Finish],
                "{place}"
            );
            waited += u32::from(buttons.offers(Finish));
            if dice.chance(1, 2) {
                lab.dispatch(Action::Move {
                    direction: Direction::Forward,
                    watch,
                });
            }
        }
        lab.dispatch(Action::Play);
        while lab.advance(5_000_000) {}
        assert!(
            !lab.stays_paused() && lab.story_view().consequence.is_some(),
            "{id}, seed {seed}"
        );
    }
    assert!(waited > 20, "{waited}");
}

#[test]
fn going_back_in_an_own_run_shows_steps_where_the_lesson_had_chapters() {
    let (mut lab, watch) = (Lab::open_story(Some("leader-dies")), false);
    lab.dispatch(Action::Go("beat:copies".to_owned()));
    let (start, operation) = (lab.run().at(), Operation::Do(crash(3, CrashKind::Power)));
    lab.dispatch(Action::Act { operation, watch });
    while lab.run().at() > start {
        assert_eq!(
            lab.story_view().consequence.is_some(),
            lab.run().is_at_head()
        );
        lab.dispatch(Action::Move {
            direction: Direction::Back,
            watch,
        });
    }
}

#[test]
fn a_client_has_left_its_dead_server_by_the_result_but_not_in_a_pause() {
    let mut lab = Lab::open_story(Some("playground-3"));
    let began = world(&lab).now();
    lab.dispatch(Action::StayPaused);
    choose(&mut lab, &Target::Server(ServerId(1)), &["crash-power"]);
    let mut paused = lab.clone();
    write(&mut paused, "a", "/x", "1");
    assert_eq!(world(&paused).now(), began);
    to_result(&mut lab);
    write(&mut lab, "a", "/x", "1");
    to_result(&mut lab);
    assert!(is_answered(&lab, "a"));
}

#[test]
fn a_chapter_keeps_its_result_when_a_later_action_is_replaced() {
    let mut lab = Lab::open_story(Some("playground-3"));
    write(&mut lab, "a", "/x", "1");
    to_result(&mut lab);
    let (at, result) = (lab.run().at(), lab.story_view().consequence);
    for server in [1, 2] {
        lab.dispatch(Action::Seek(at));
        choose(
            &mut lab,
            &Target::Server(ServerId(server)),
            &["crash-power"],
        );
        to_result(&mut lab);
    }
    let chapters = lab.demonstration().expect("an own run").chapters;
    assert_eq!(
        (chapters.len(), Some(&chapters[0].result)),
        (2, result.as_ref())
    );
}

#[test]
fn in_a_pause_a_lost_proposal_is_drawn_at_once() {
    let mut lab = Lab::open_story(Some("playground-3"));
    let proposal = |lab: &Lab, course| {
        let shot = lab.shot().expect("a stage");
        let mut sends = shot.scene().sends.iter();
        sends
            .find(|send| send.word == "proposal" && send.course == course)
            .map(|send| send.id)
    };
    lab.dispatch(Action::StayPaused);
    write(&mut lab, "a", "/x", "1");
    for _ in 0..2 {
        lab.dispatch(Action::Move {
            direction: Direction::Forward,
            watch: false,
        });
    }
    let id = proposal(&lab, DeliveryState::Arrives).expect("the third move shows it");
    choose(&mut lab, &Target::Message(id), &["what-if-lost"]);
    assert_eq!(proposal(&lab, DeliveryState::Lost), Some(id));
}
