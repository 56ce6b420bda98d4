//! Tests that an own run can be replayed, asked about, and run again without an action.

use zablab_sim::world::Endpoint;
use zablab_store::base::rng::{Dice, Subject};
use zablab_view::Target;
use zablab_view::inspect::Operation;

use super::menus::offers;
use super::*;
use crate::seeds;
use crate::{ReplayAction, WhyAction};

fn act(lab: &mut Lab, operation: Operation) {
    lab.dispatch(Action::Act {
        operation,
        watch: false,
    });
    finish(lab);
}

fn replay(lab: &mut Lab, action: ReplayAction) {
    lab.dispatch(Action::Replay(action));
    finish(lab);
}

fn digest(lab: &Lab) -> u64 {
    lab.run().branch().timeline.world().digest()
}

/// Two followers lose power, a write waits in vain, and one of them returns.
fn demonstration() -> Lab {
    let mut lab = Lab::open_story(Some("playground-3"));
    lab.dispatch(Action::StayPaused);
    for id in [1, 2] {
        act(&mut lab, Operation::Do(crash(id, CrashKind::Power)));
    }
    act(&mut lab, Operation::Write(ServerId(3)));
    lab.dispatch(Action::NextChapter);
    act(&mut lab, Operation::Do(Command::Restart(ServerId(2))));
    lab.dispatch(Action::NextChapter);
    lab
}

#[test]
fn a_run_without_an_action_equals_its_script_and_can_be_undone() {
    let mut removals = 0;
    for seed in seeds::or_fresh(0..16) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let mut lab = Lab::open_story(Some(["playground-3", "leader-dies"][seed as usize % 2]));
        for _ in 0..7 {
            let (total, before) = (lab.own_actions().total, digest(&lab));
            if total == 0 || dice.chance(3, 5) {
                let mut all = offers(
                    &mut lab,
                    &Target::Server(ServerId(dice.between(1, 3) as u8)),
                );
                all.retain(|it| {
                    [
                        "write", "crash", "restart", "cut-off", "heal", "pause", "resume",
                    ]
                    .iter()
                    .any(|id| it.id.starts_with(id))
                });
                act(&mut lab, dice.pick(&all).operation.clone());
                continue;
            }
            replay(
                &mut lab,
                ReplayAction::Without(dice.below(total as u64) as usize),
            );
            assert!(lab.own_actions().total < total, "{}", lab.script());
            assert!(consequence(&lab).starts_with("Without"), "{}", lab.script());
            assert_eq!(
                digest(&at_end(&lab.script())),
                digest(&lab),
                "{}",
                lab.script()
            );
            removals += 1;
            if dice.chance(1, 2) {
                lab.dispatch(Action::Undo);
                assert_eq!(digest(&lab), before, "seed {seed}");
            }
        }
    }
    assert!(removals > 20, "{removals}");
}

#[test]
fn a_replay_keeps_all_actions_and_reaches_each_of_them() {
    let mut lab = demonstration();
    let before = digest(&lab);
    for index in [2, 0, 3, 1] {
        replay(&mut lab, ReplayAction::GoTo(index));
        assert_eq!(lab.own_actions().done, index + 1);
    }
    replay(&mut lab, ReplayAction::ToStart);
    assert_eq!((lab.own_actions().done, lab.own_actions().total), (0, 4));
    lab.dispatch(Action::Play);
    lab.dispatch(Action::NextChapter);
    assert_eq!((lab.own_actions().done, digest(&lab)), (4, before));
}

#[test]
fn an_answer_stays_open_along_its_links_and_returns_to_its_moment() {
    let mut lab = demonstration();
    replay(&mut lab, ReplayAction::GoTo(2));
    let (position, before) = (lab.position(), digest(&lab));
    lab.dispatch(Action::Why(WhyAction::Open(0)));
    assert!(lab.is_testing_cause() && lab.why().answers[0].sentences.len() == 2);
    finish(&mut lab);
    let why = lab.why();
    let did = &why.answers[0].sentences[2];
    assert!(
        did.text
            .en
            .starts_with("You switched off S1 and S2; without that"),
        "{did:?}"
    );
    lab.dispatch(Action::Why(WhyAction::Show(did.places[0].0)));
    assert_eq!((lab.own_actions().done, &lab.why()), (1, &why));
    lab.dispatch(Action::Why(WhyAction::Close));
    assert_eq!(
        (lab.position(), digest(&lab), lab.why().open),
        (position, before, None)
    );
}

#[test]
fn leaving_an_answer_ends_its_search() {
    let mut lab = demonstration();
    replay(&mut lab, ReplayAction::GoTo(2));
    lab.dispatch(Action::Why(WhyAction::Open(0)));
    assert!(lab.work(1) && lab.is_testing_cause());
    lab.dispatch(Action::Why(WhyAction::Close));
    assert!(!lab.work(1));
}

#[test]
fn the_run_without_the_cause_is_shown_and_leaves_no_trace() {
    let mut lab = demonstration();
    replay(&mut lab, ReplayAction::GoTo(2));
    lab.dispatch(Action::Why(WhyAction::Open(0)));
    finish(&mut lab);
    let state = |lab: &Lab| (lab.why(), lab.position(), lab.script(), lab.transport());
    let (before, saved) = (state(&lab), lab.saved());
    lab.dispatch(Action::Why(WhyAction::ShowOtherRun { watch: false }));
    finish(&mut lab);
    assert!(
        lab.shows_other_run() && !lab.script().contains("crash"),
        "{}",
        lab.script()
    );
    assert!(
        consequence(&lab).contains("the request gets OK"),
        "{}",
        consequence(&lab)
    );
    assert_eq!(digest(&at_end(&lab.script())), digest(&lab));
    assert_eq!(lab.saved(), saved);
    lab.dispatch(Action::Undo);
    assert_eq!(state(&lab), before);
}

#[test]
fn the_way_back_keeps_the_chosen_view_and_the_comparison_that_was_shown() {
    let mut lab = demonstration();
    replay(&mut lab, ReplayAction::Without(3));
    let comparison = consequence(&lab);
    for is_story in [true, false] {
        lab.dispatch(Action::Why(WhyAction::Open(0)));
        finish(&mut lab);
        lab.dispatch(Action::Why(WhyAction::ShowOtherRun { watch: false }));
        assert_ne!(consequence(&lab), comparison);
        lab.ask_questions(is_story);
        lab.dispatch(Action::Undo);
        assert_eq!(lab.player().mode().is_story(), is_story);
        assert_eq!(consequence(&lab), comparison);
    }
}

#[test]
fn an_answer_does_not_outlive_its_run() {
    let mut lab = demonstration();
    lab.dispatch(Action::Load("run 1s".to_owned()));
    lab.dispatch(Action::Why(WhyAction::Open(0)));
    assert_eq!(lab.why().open, Some(0));
    finish(&mut lab);
    assert_eq!(lab.why().open, None);
}

#[test]
fn the_chapters_of_a_lesson_raise_no_question() {
    let mut lab = Lab::open_story(Some("leader-dies"));
    while moves::forward(&mut lab) {
        assert_eq!(lab.why().answers, []);
    }
}

#[test]
fn the_menu_of_a_stopped_server_says_what_its_return_brings() {
    let (mut lab, id) = (Lab::open_story(Some("playground-3")), ServerId(2));
    for (operation, mode) in [
        (Operation::Do(crash(2, CrashKind::Power)), "(an empty DIFF)"),
        (Operation::Write(ServerId(1)), "(DIFF)"),
        (Operation::Do(Command::Wipe(id)), "(SNAP)"),
    ] {
        act(&mut lab, operation);
        let about = lab.menu_page(&Target::Server(id)).expect("a menu").about.en;
        assert!(about.contains(mode), "{about}");
    }
}

#[test]
fn later_writes_outlive_the_write_that_brought_their_client() {
    let mut lab = Lab::open_story(Some("playground-3"));
    for _ in 0..3 {
        act(&mut lab, Operation::Write(ServerId(2)));
    }
    replay(&mut lab, ReplayAction::Without(0));
    assert_eq!(lab.own_actions().total, 2, "{}", lab.script());
}

#[test]
fn no_client_stays_cut_off_without_the_split() {
    let mut lab = Lab::open_story(Some("playground-3"));
    let all = offers(&mut lab, &Target::Server(ServerId(2)));
    let split = all.iter().find(|it| it.split().is_some()).expect("a split");
    act(&mut lab, split.operation.clone());
    act(&mut lab, Operation::Write(ServerId(2)));
    assert_eq!(lab.own_actions().total, 2, "{}", lab.script());
    assert!(lab.script().contains("\ncut "), "{}", lab.script());
    replay(&mut lab, ReplayAction::Without(0));
    assert!(!lab.script().contains("\ncut "), "{}", lab.script());
}

#[test]
fn commands_that_are_chosen_one_by_one_in_a_pause_stay_separate_actions() {
    let (a, server) = (Endpoint::Client("a".into()), |id| {
        Endpoint::Server(ServerId(id))
    });
    let cuts = [
        Command::Cut(server(1), server(2)),
        Command::Cut(a, server(1)),
    ];
    let wipes = [1, 2].map(|id| [crash(id, CrashKind::Power), Command::Wipe(ServerId(id))]);
    for commands in [cuts.to_vec(), wipes.concat()] {
        let mut lab = Lab::open_story(Some("playground-3"));
        lab.dispatch(Action::StayPaused);
        let count = commands.len();
        for command in commands {
            act(&mut lab, Operation::Do(command));
        }
        act(&mut lab, Operation::Write(ServerId(3)));
        assert_eq!(lab.own_actions().total, count + 1, "{}", lab.script());
        replay(&mut lab, ReplayAction::Without(count));
        assert_eq!(lab.own_actions().total, count, "{}", lab.script());
        act(&mut lab, Operation::LoseAllDisks);
        assert_eq!(lab.own_actions().total, count + 1, "{}", lab.script());
    }
}

#[test]
fn the_run_without_the_cause_tells_the_request_of_the_question_first() {
    let mut lab = Lab::open_story(Some("playground-3"));
    for id in [1, 2] {
        act(&mut lab, Operation::Do(crash(id, CrashKind::Power)));
    }
    lab.dispatch(Action::StayPaused);
    for (client, path) in [("a", "/one"), ("b", "/two")] {
        lab.dispatch(Action::Type {
            client: client.to_owned(),
            text: format!("create {path}"),
            watch: false,
        });
    }
    lab.dispatch(Action::NextChapter);
    let mut asked = Vec::new();
    for (index, answer) in lab.why().answers.iter().enumerate() {
        let paths = ["/one", "/two"];
        let Some(path) = paths.into_iter().find(|it| answer.question.en.contains(it)) else {
            continue;
        };
        lab.dispatch(Action::Why(WhyAction::Open(index)));
        finish(&mut lab);
        lab.dispatch(Action::Why(WhyAction::ShowOtherRun { watch: false }));
        finish(&mut lab);
        let text = lab.story_view().consequence.expect("a result").text.en;
        let first = text.split(". ").next().unwrap_or_default();
        assert!(first.contains(path), "{path}: {text}");
        asked.push(path);
        lab.dispatch(Action::Undo);
    }
    assert!(asked.contains(&"/two"), "{:?}", lab.why().answers);
}

#[test]
fn an_action_at_an_earlier_moment_says_how_many_later_ones_it_replaces() {
    let ways = [
        Action::Act {
            operation: Operation::Write(ServerId(3)),
            watch: false,
        },
        Action::Type {
            client: "a".to_owned(),
            text: "ls /".to_owned(),
            watch: false,
        },
    ];
    let places = [
        (1, Some("This replaces 2 later actions.")),
        (2, Some("This replaces one later action.")),
        (3, None),
    ];
    for way in ways {
        for (index, expected) in places {
            let mut lab = demonstration();
            replay(&mut lab, ReplayAction::GoTo(index));
            lab.dispatch(way.clone());
            let said = lab.notice().map(|it| it.text.en.clone());
            assert_eq!(said.as_deref(), expected, "{way:?}");
            lab.dispatch(Action::Undo);
            assert_eq!(lab.own_actions().total, 4);
        }
    }
}
