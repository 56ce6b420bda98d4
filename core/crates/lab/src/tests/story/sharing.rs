//! Tests that own runs survive sharing, both as they are and as lessons.

use zablab_store::base::rng::{Dice, Subject};
use zablab_view::Lang;
use zablab_view::inspect::Operation;

use super::moves::play_out;
use super::own_run::random_offer;
use super::*;
use crate::content::lesson::Lesson;
use crate::navigation::{Address, exact_moment};
use crate::seeds;

const SANDBOXES: [&str; 2] = ["playground-3", "sandbox-5"];

pub(super) fn opened(sender: &Lab, fragment: &str) -> Lab {
    let mut lab = Lab::open_story(sender.scenario().as_deref());
    let action = Shared::action(fragment, sender.scenario()).expect("it has a run");
    lab.dispatch(action.expect("it can be read"));
    finish(&mut lab);
    lab
}

fn digest(lab: &Lab) -> u64 {
    lab.run().world().expect("a step is shown").digest()
}

fn picture(lab: &Lab) -> String {
    format!(
        "{:?}",
        lab.shot().expect("a stage").animation(1_220, 600, Lang::En)
    )
}

/// Returns false if the run has not changed.
fn act_at_random(lab: &mut Lab, dice: &mut Dice, watch: bool) -> bool {
    let edition = lab.edition();
    match random_offer(lab, dice).filter(|_| *dice.pick(&[true, true, false])) {
        Some(offer) => lab.dispatch(Action::Act {
            operation: offer.operation,
            watch,
        }),
        None => lab.dispatch(Action::SendWrite { watch }),
    }
    finish(lab);
    lab.edition() != edition
}

fn as_lesson(sender: &Lab, title: &str, lang: Lang) -> Lab {
    let files = sender
        .demonstration()
        .expect("an own run")
        .files(title, lang);
    let lesson =
        Lesson::read(files.clone()).unwrap_or_else(|why| panic!("{why:?}\n{}", files.lesson));
    Lab::open_lesson(Arc::new(lesson)).expect("its script runs")
}

/// A lesson has a space after a bold sentence, which a Chinese result has not.
fn letters(lab: &Lab, lang: Lang) -> String {
    lab.story_view().plain().get(lang).replace(' ', "")
}

#[test]
fn a_link_to_a_random_own_run_shows_the_senders_world_picture_and_caption() {
    let (mut results, mut moves, mut forks) = (0, 0, 0);
    for seed in seeds::or_fresh(0..24) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let id = [SANDBOXES[0], SANDBOXES[1], "leader-dies"][seed as usize % 3];
        let mut sender = Lab::open_story(Some(id));
        for turn in 0..4 {
            let watch = *dice.pick(&[true, false]);
            if !act_at_random(&mut sender, &mut dice, watch) {
                continue;
            }
            if sender.is_playing() {
                sender.dispatch(Action::Hold);
            }
            let direction = if watch {
                Direction::Forward
            } else {
                Direction::Back
            };
            for _ in 0..*dice.pick(&[0, 0, 1, 3]) {
                sender.dispatch(Action::Move {
                    direction,
                    watch: false,
                });
                sender.dispatch(Action::Hold);
            }
            let link = exact_moment(&sender).fragment();
            let (receiver, place) = (opened(&sender, &link), format!("{seed}.{turn} {id} {link}"));
            assert_eq!(
                (digest(&receiver), receiver.notice()),
                (digest(&sender), None),
                "{place}"
            );
            assert_eq!(
                receiver.story_view().plain(),
                sender.story_view().plain(),
                "{place}"
            );
            // While a client keeps writing, a picture also depends on the one before it.
            assert!(
                sender.keeps_writing() || picture(&receiver) == picture(&sender),
                "{place}"
            );
            match sender.story_view().consequence {
                Some(_) => results += 1,
                None => moves += 1,
            }
            forks += usize::from(sender.is_sandbox() && sender.run().shown() > 0);
        }
    }
    assert!(
        results > 10 && moves > 10 && forks > 0,
        "{results} {moves} {forks}"
    );
}

#[test]
fn each_action_of_a_random_run_becomes_a_chapter_with_its_world_and_its_result() {
    let mut chapters = 0;
    for seed in seeds::or_fresh(0..18) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let id = [SANDBOXES[0], SANDBOXES[1], "leader-dies"][seed as usize % 3];
        let (mut sender, lang) = (Lab::open_story(Some(id)), *dice.pick(&[Lang::En, Lang::Zh]));
        assert!(!sender.has_demonstration());
        let mut seen = Vec::new();
        for _ in 0..5 {
            let mut next = sender.clone();
            // A change of the past replaces what was seen, and steady writing has no result.
            if act_at_random(&mut next, &mut dice, false)
                && next
                    .run()
                    .branch()
                    .agrees_with(sender.run().branch(), sender.run().at())
                && !next.keeps_writing()
            {
                sender = next;
                seen.push((digest(&sender), letters(&sender, lang)));
            }
        }
        let mut lesson = as_lesson(&sender, "Monday", lang);
        let place = format!("{seed}\n{}", lesson.lesson_files().expect("a file").lesson);
        let steps = sender
            .demonstration()
            .expect("an own run")
            .slide_steps(true);
        assert_eq!(
            (lesson.slide_steps(true), seen.len() + 1),
            (steps.clone(), steps.len()),
            "{place}"
        );
        for (step, (world, result)) in steps.into_iter().skip(1).zip(seen) {
            lesson.dispatch(Action::Go(step.at));
            assert_eq!(digest(&lesson), world, "{place}");
            // A lesson has its own names for clients, which are not handed on.
            if sender.is_sandbox() {
                assert_eq!(letters(&lesson, lang), result, "{place}");
            }
            chapters += 1;
        }
    }
    assert!(chapters > 60, "{chapters}");
}

#[test]
fn actions_in_one_pause_get_a_chapter_each_and_a_link_plays_on_to_the_same_result() {
    let mut sender = Lab::open_story(Some(SANDBOXES[0]));
    sender.dispatch(Action::StayPaused);
    for operation in [
        Operation::Write(ServerId(2)),
        Operation::Isolate(ServerId(3)),
        Operation::LoseAllDisks,
    ] {
        sender.dispatch(Action::Act {
            operation,
            watch: false,
        });
        let receiver = opened(&sender, &exact_moment(&sender).fragment());
        let [sent, received] = [sender.clone(), receiver].map(|mut lab| {
            let paused = letters(&lab, Lang::En);
            lab.dispatch(Action::NextChapter);
            (paused, digest(&lab), letters(&lab, Lang::En))
        });
        assert_eq!(received, sent);
    }
    let titles = as_lesson(&sender, "Monday", Lang::En).chapter_titles();
    let titles: Vec<_> = titles[1..].iter().map(|title| &title.en).collect();
    assert_eq!(
        titles,
        ["Client c creates /key1", "Cut off S3", "Lose all disks"]
    );
}

#[test]
fn titles_paths_and_values_stay_text() {
    for typed in [
        "<img src=x> & <!-- b",
        "**a** [b](c) $x$ `d` #",
        "a {#b}",
        "```",
        "1. &amp; \\",
        "“过半”_写_",
    ] {
        let mut sender = Lab::open_story(Some(SANDBOXES[0]));
        let form = sender.write_form().expect("a sandbox has one");
        let write = form
            .write(&format!("/{typed}"), typed, false)
            .expect("a valid path");
        sender.dispatch(write);
        let mut lesson = as_lesson(&sender, typed, Lang::En);
        lesson.dispatch(Action::NextChapter);
        assert_eq!(lesson.title().en, typed);
        assert_eq!(
            lesson.chapter_titles()[1].en,
            format!("Client a creates /{typed}")
        );
        assert_eq!(letters(&lesson, Lang::En), letters(&sender, Lang::En));
        assert_eq!(digest(&lesson), digest(&sender));
    }
}

#[test]
fn a_link_without_the_senders_view_opens_as_a_script_and_a_wrong_one_keeps_the_run() {
    let mut sender = Lab::open_story(Some("sandbox-3"));
    sender.dispatch(Action::SendWrite { watch: false });
    let plain = sender.shared().fragment();
    assert!(!opened(&sender, &plain).story_view().own);
    for wrong in [
        "fork=0+until=0",
        "fork=99999+part=99+until=99999",
        "stops=99999,x,,0,0",
        "sto",
    ] {
        let mut lab = opened(&sender, &format!("{plain}~%23+own+{wrong}"));
        assert_eq!(digest(&lab), digest(&sender), "{wrong}");
        lab.dispatch(Action::Play);
        lab.advance(10_000_000);
    }
}

#[test]
fn only_the_host_decides_whether_an_address_is_local() {
    let is_local = |rest: &str| Address::parse(&format!("{}://{rest}", "http")).is_local();
    for rest in [
        "localhost/",
        "a.localhost:80/b",
        "127.0.0.1:8080/?s=a",
        "[::1]:1/",
        "0.0.0.0/",
    ] {
        assert!(is_local(rest), "{rest}");
    }
    for rest in [
        "localhost.example/",
        "127.example/",
        "a.example//localhost",
        "[::1:2]/",
    ] {
        assert!(!is_local(rest), "{rest}");
    }
}

#[test]
fn the_code_block_of_a_random_own_run_opens_before_its_first_action_and_ends_as_it_does() {
    for seed in seeds::or_fresh(0..12) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let id = [SANDBOXES[0], SANDBOXES[1], "leader-dies"][seed as usize % 3];
        let mut sender = Lab::open_story(Some(id));
        assert_eq!(sender.code_block(), None);
        let acted = (0..3).filter(|_| act_at_random(&mut sender, &mut dice, false));
        if acted.count() == 0 {
            continue;
        }
        let script = sender.code_block().expect("an own run");
        let mut block = Lab::open_story(None);
        block.dispatch(Action::Load(script.clone()));
        finish(&mut block);
        let story = block.story_view();
        assert_eq!((block.notice(), story.number), (None, 1), "{script}");
        assert!(!story.moves.can_go_back, "{script}");
        let commands = &sender.run().branch().timeline.recording().commands;
        let opening = sender.run().branch().timeline.recording().beats.first();
        let first = block.frame().step;
        assert!(commands.iter().any(|it| it.at_step == first), "{script}");
        assert!(opening.is_none_or(|it| it.at_step <= first), "{script}");
        let end = sender.run().branch().timeline.len();
        assert_eq!(block.run().branch().timeline.len(), end, "{script}");
        assert!(block.run().branch().agrees_with(sender.run().branch(), end));
    }
}

fn of_script(script: &str) -> Lab {
    let mut lab = Lab::open_story(None);
    lab.dispatch(Action::Load(script.replace("; ", "\n")));
    finish(&mut lab);
    assert_eq!(lab.notice(), None, "{script}");
    lab
}

fn cut_power(lab: &mut Lab) {
    lab.dispatch(Action::Perform(crash(1, CrashKind::Power)));
    finish(lab);
}

#[test]
fn the_original_of_a_changed_run_is_the_lesson_or_the_script_as_it_was_opened() {
    let script = of_script("zablab 1; until quiet; client a; a create /x; until quiet");
    for mut lab in [Lab::open_story(Some("leader-dies")), script] {
        let before = lab.fragment_from_beginning();
        assert_eq!(lab.fragment_of_original(), None);
        cut_power(&mut lab);
        assert_ne!(lab.fragment_from_beginning(), before);
        assert_eq!(lab.fragment_of_original(), Some(before));
    }
    let mut task = Lab::open_story(Some("backup"));
    let before = task.fragment_from_beginning();
    task.go_to_task();
    cut_power(&mut task);
    assert_eq!(task.fragment_of_original(), Some(before));

    let mut sandbox = Lab::open_story(Some(SANDBOXES[0]));
    cut_power(&mut sandbox);
    assert_eq!(sandbox.fragment_of_original(), None);
}

#[test]
fn the_main_button_leads_to_the_end_of_a_script_wherever_its_beats_are() {
    for script in [
        "until leader",
        "run 1s",
        "until quiet; client a; until quiet",
        "until quiet; client a; a create /x; until quiet; run 30s",
        "until quiet; client a; a get /; until quiet; a close; until quiet",
        "until quiet; crash 1 power",
        "until quiet; beat start; crash 3 power; until leader 2; expect lost none",
        "until leader; beat elected; run 5s",
    ] {
        let mut lab = of_script(&format!("zablab 1; {script}"));
        lab.go_to_opening();
        assert!(!lab.is_at_end(&lab.story_view()), "{script}");
        let ends = (0..200).any(|_| {
            lab.dispatch(Action::Next { watch: true });
            play_out(&mut lab);
            lab.is_at_end(&lab.story_view())
        });
        assert!(ends, "{script}");
    }
}

#[test]
fn a_script_that_goes_on_leaves_its_clients_on_their_sides() {
    let sides = |script: &str| {
        let mut lab = of_script(script);
        lab.dispatch(Action::Go("beat:seen".to_owned()));
        let stage = lab.shot().expect("a stage").animation(1_220, 600, Lang::En);
        let svg = stage.at(u32::MAX).to_svg("");
        ["a", "b"].map(|name| {
            let (before, _) = svg.split_once(&format!(">{name}</text>"))?;
            let x = before.rsplit_once(" x=\"")?.1.split('"').next()?;
            Some(x.parse::<f32>().ok()? > 610.0)
        })
    };
    for (a, b) in [(1, 3), (3, 1), (3, 3), (2, 1), (1, 1)] {
        let start = format!("zablab 1; until quiet; client a server={a}; until quiet");
        let one = format!("{start}; a create /x; until quiet");
        let two = format!("{one}; client b server={b}; b create /y; until quiet; beat seen");
        let both = sides(&two);
        assert!(
            both[0].is_some() && both[1] == both[0].map(|it| !it),
            "{two}"
        );
        assert_eq!(sides(&format!("{one}; beat seen"))[0], both[0], "{two}");
        for split in ["1,a 2,3,b", "1,b 2,3,a", "1,2 3"] {
            let more = format!("{two}; run 1s; partition {split}; run 5s");
            assert_eq!(sides(&more), both, "{more}");
        }
    }
}
