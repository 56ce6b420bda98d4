//! Solves each task of the bundled lessons through the menus of the stage, and judges it as a grader would.

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::lab::lesson::{Lesson, LessonFiles};
use zablab_core::lab::task::{AttemptOutcome, Judge, TaskAction};
use zablab_core::lab::{Action, Direction, Lab, Library};
use zablab_core::view::inspect::{MenuItem, Operation};
use zablab_core::view::{Lang, Target};
use zablab_tests::tasks::{ReaderInput, WAYS_TO_WIN, presses, typed_ways};
use zablab_tests::{Extent, sweep};

fn in_task(id: &str) -> Lab {
    let mut lab = Lab::open_story(Some(id));
    lab.dispatch(Action::FreePlay);
    assert!(lab.task().is_some_and(|it| it.is_at_start), "{id}");
    lab
}

/// The objects on the stage that have a menu, each with its id. The picture is laid out for a phone.
fn things(lab: &Lab) -> Vec<(String, Target)> {
    let picture = lab
        .shot()
        .expect("a story has a stage")
        .animation(378, 260, Lang::En);
    let all = picture.pressables().into_iter();
    all.filter(|it| lab.has_menu(&it.target))
        .map(|it| (it.id, it.target))
        .collect()
}

fn choose(lab: &mut Lab, thing: &str, lines: &str, watch: bool) -> Result<(), String> {
    lab.dispatch(Action::Hold);
    let all = things(lab);
    let (_, target) = all
        .iter()
        .find(|(id, _)| id == thing)
        .ok_or(format!("no {thing} among {all:?}"))?;
    let mut items = lab.menu_page(target).ok_or("no menu")?.items;
    for line in lines.split('/') {
        let ids: Vec<_> = items.iter().map(MenuItem::id).collect();
        let item = items.iter().find(|it| it.id() == line).cloned();
        match item.ok_or(format!("no {line} among {ids:?}"))? {
            MenuItem::Page(page) => items = page.items,
            MenuItem::Offer(offer) => {
                if let Some(why) = offer.refusal {
                    return Err(format!("{line}: {}", why.en));
                }
                let operation = offer.operation;
                lab.dispatch(Action::Act { operation, watch });
            }
        }
    }
    Ok(())
}

fn judge(lab: &Lab) -> Judge {
    Judge::new(lab.lesson().expect("it is bundled")).expect("it has a task")
}

#[test]
#[ignore = "slow"]
fn every_bundled_task_is_won_with_the_buttons_with_and_without_motion() {
    let library = Library::default();
    let cards = library.cards();
    let cards = cards.iter().map(|it| it.id.clone());
    let mut all: Vec<String> = cards
        .filter(|id| library.lesson(id).is_some_and(|it| it.task().is_some()))
        .collect();
    all.retain(|id| WAYS_TO_WIN.iter().all(|(known, _)| known != id));
    let typed = typed_ways();
    all.retain(|id| typed.iter().all(|(known, _)| known != id));
    assert_eq!(all, [""; 0], "these tasks need a way to win");
    let mut failures = Vec::new();
    for ((id, way), watch) in WAYS_TO_WIN
        .into_iter()
        .flat_map(|it| [(it, false), (it, true)])
    {
        let (mut lab, mut log) = (in_task(id), Vec::new());
        for it in presses(way) {
            let mut done = Ok(());
            match it {
                ReaderInput::Next => lab.dispatch(Action::Next { watch }),
                ReaderInput::Skip => lab.dispatch(Action::NextChapter),
                ReaderInput::Menu(thing, lines) => done = choose(&mut lab, thing, lines, watch),
            }
            log.push(format!("{it:?} {done:?} {}", lab.story_view().text.en));
        }
        let task = lab.task().expect("it is still open");
        let outcome = AttemptOutcome {
            is_solved: true,
            faults: task.faults,
        };
        let replayed = judge(&lab).replay(&lab.attempt().expect("it is the learner's"));
        if !task.is_solved || replayed != Ok(outcome) || log.iter().any(|it| it.contains("Err(")) {
            failures.push(format!(
                "{id}, {watch}: {:?} {replayed:?}\n{}",
                task.goals,
                log.join("\n")
            ));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
#[ignore = "slow"]
fn every_solution_can_be_stepped_through_and_is_nobodys_attempt() {
    let typed = typed_ways();
    for id in typed
        .iter()
        .map(|it| &*it.0)
        .chain(WAYS_TO_WIN.map(|it| it.0))
    {
        let mut lab = in_task(id);
        lab.dispatch(Action::Task(TaskAction::ShowSolution { watch: false }));
        let mut moves = 0;
        while !lab.task().is_some_and(|it| it.is_solved) {
            lab.dispatch(Action::Next { watch: false });
            moves += 1;
            assert!(moves < 80, "{id}");
        }
        let task = lab.task().expect("it is still open");
        assert!(
            task.shows_solution && task.goals.iter().all(|it| it.holds),
            "{id}"
        );
        assert!(lab.attempt().is_none() && !lab.has_hands(), "{id}");
    }
}

#[test]
#[ignore = "slow"]
fn no_goal_is_ticked_at_the_start_unless_the_reader_has_to_keep_it() {
    let typed = typed_ways();
    let mut ticked = Vec::new();
    for id in typed
        .iter()
        .map(|it| &*it.0)
        .chain(WAYS_TO_WIN.map(|it| it.0))
    {
        let goals = in_task(id).task().expect("it is open").goals;
        ticked.extend(
            goals
                .into_iter()
                .filter(|it| it.holds)
                .map(|it| it.label.en),
        );
    }
    let to_keep = [
        "The disk of S3 does not have it",
        "S1 serves, and there it is still yours",
        "No write is lost, and no server was stopped",
    ];
    assert_eq!(ticked, to_keep);
}

#[test]
fn the_backup_that_a_task_adds_has_a_name_in_each_language() {
    let mut lab = in_task("full-and-incremental");
    choose(&mut lab, "vault", "offer-1", false).expect("it is offered");
    lab.dispatch(Action::NextChapter);
    choose(&mut lab, "vault", "restore/restore-jointly-bridge", false).expect("it is whole");
    let restore = lab
        .task()
        .and_then(|mut it| it.actions.pop())
        .expect("it is done");
    assert!(!restore.label.zh.contains("bridge"), "{}", restore.label.zh);
}

/// Plays each way to win with one of its actions left out, and with only its first ones.
#[test]
#[ignore = "slow"]
fn the_result_of_a_wrong_attempt_names_the_missed_goal_and_no_older_write() {
    for (id, way) in WAYS_TO_WIN {
        let all: Vec<ReaderInput> = presses(way).collect();
        let actions = (0..all.len()).filter(|at| matches!(all[*at], ReaderInput::Menu(..)));
        let attempts =
            actions.flat_map(|at| [[&all[..at], &all[at + 1..]].concat(), all[..=at].to_vec()]);
        let mut failures = 0;
        for attempt in attempts.chain([vec![ReaderInput::Menu("client-a", "offer-1")]]) {
            let mut lab = in_task(id);
            for input in attempt.into_iter().chain([ReaderInput::Skip; 4]) {
                match input {
                    ReaderInput::Next => lab.dispatch(Action::Next { watch: false }),
                    ReaderInput::Skip => lab.dispatch(Action::NextChapter),
                    // An entry may be missing because an earlier action was left out.
                    ReaderInput::Menu(thing, lines) => _ = choose(&mut lab, thing, lines, false),
                }
            }
            let task = lab.task().expect("it is still open");
            if task.is_solved || task.actions.is_empty() || !task.is_quiet {
                continue;
            }
            failures += 1;
            let script = lab.attempt().expect("it is the learner's").to_string();
            let result = lab.story_view().consequence;
            let result = result.unwrap_or_else(|| panic!("{id} has no result for\n{script}"));
            let (head, text) = (&result.head.en, &result.text.en);
            let missed = task
                .goals
                .iter()
                .find(|it| !it.holds)
                .expect("it is unsolved");
            assert!(head.ends_with(&missed.label.en), "{id}: {head}\n{script}");
            assert!(
                !text.is_empty() && !result.is_success,
                "{id}: {text}\n{script}"
            );
            let has_written = [" create ", " set ", " delete ", " reconfig "]
                .iter()
                .any(|it| script.contains(it));
            // There the last write is on one disk only, so the attempt decides it.
            let is_at_stake = matches!(id, "replace-a-machine" | "one-to-three");
            assert!(
                has_written || is_at_stake || !text.contains("The write is committed."),
                "{id}: {text}\n{script}"
            );
        }
        // Behind its slow links, the run of `old-value` never comes to rest.
        assert!(
            failures > 0 || id == "old-value",
            "{id}: no attempt has failed"
        );
    }
}

/// Types each solution without one of its lines. The result is always about the last line.
#[test]
#[ignore = "slow"]
fn the_result_of_a_wrong_typed_attempt_is_about_its_last_line() {
    for (id, lines) in typed_ways() {
        for left_out in 0..lines.len() {
            let (mut lab, mut lines) = (in_task(&id), lines.clone());
            lines.remove(left_out);
            for (client, text) in lines.clone() {
                let watch = false;
                lab.dispatch(Action::Type {
                    client,
                    text,
                    watch,
                });
            }
            if lab.task().is_some_and(|it| it.is_solved) {
                continue;
            }
            let (_, last) = lines.last().expect("a solution has several lines");
            let start = last.split(' ').next().expect("a line has a command");
            let head = lab
                .story_view()
                .consequence
                .map(|it| it.head.en)
                .unwrap_or_default();
            assert!(head.contains(start), "{id}: {last}: {head}");
        }
    }
}

fn operations(items: &[MenuItem]) -> Vec<Operation> {
    let offers = items.iter().flat_map(MenuItem::offers);
    let allowed = offers.filter(|it| it.refusal.is_none());
    allowed.map(|it| it.operation.clone()).collect()
}

sweep!(
    #[ignore = "slow"]
    after_random_presses_the_page_and_the_judge_agree
);
/// Makes random presses in each task. The page must enforce the task's rules, and agree with the grader on whether the task is
/// solved.
fn after_random_presses_the_page_and_the_judge_agree(extent: Extent) {
    for (id, _) in WAYS_TO_WIN.into_iter().filter(|it| extent.has_lesson(it.0)) {
        let seed = sweep::spread(id) as u64;
        let (mut lab, mut dice) = (in_task(id), Dice::new(seed, Subject::Generator));
        let judge = judge(&lab);
        let mut pick = |count: usize| dice.below(count as u64) as usize;
        for _ in 0..25 {
            let watch = pick(2) == 0;
            let action = match pick(11) {
                0 | 1 => Action::Next { watch },
                2 => Action::NextChapter,
                3 => Action::Undo,
                5 => Action::Seek(0),
                4 => Action::Move {
                    direction: Direction::Back,
                    watch,
                },
                _ => {
                    lab.dispatch(Action::Hold);
                    let all = things(&lab);
                    let thing = all.get(pick(all.len().max(1)));
                    let menu = thing.and_then(|(_, target)| lab.menu_page(target));
                    let all = operations(&menu.unwrap_or_default().items);
                    let Some(operation) = all.get(pick(all.len().max(1))).cloned() else {
                        continue;
                    };
                    Action::Act { operation, watch }
                }
            };
            lab.dispatch(action.clone());
            let (task, attempt) = (
                lab.task().expect("no press leaves it"),
                lab.attempt().expect("it is the learner's"),
            );
            let shown = AttemptOutcome {
                is_solved: task.is_solved,
                faults: task.faults,
            };
            assert_eq!(
                (lab.notice(), &task.problem),
                (None, &None),
                "{id}: {action:?}"
            );
            assert_eq!(
                judge.replay(&attempt),
                Ok(shown),
                "{id}: {action:?}\n{attempt}"
            );
        }
        assert_eq!(lab.transport().branches.len(), 2, "{id}");
        let (attempt, mut again) = (lab.attempt().expect("as above"), Lab::open_story(Some(id)));
        again.dispatch(Action::ReplayAttempt(attempt.clone()));
        assert_eq!(again.attempt(), Some(attempt), "{id}");
    }
}

#[test]
fn the_task_in_the_manual_passes_its_check() {
    let manual = include_str!("../../../../docs/reference/tasks.md");
    let example = manual.split("````").nth(1).expect("it has an example");
    let files = LessonFiles {
        lesson: example.trim_start_matches("markdown").to_owned(),
        translation: None,
    };
    let lesson = Lesson::read(files).expect("it can be read");
    assert!(lesson.task().is_some_and(|it| it.has_solution()));
    assert_eq!(lesson.check().problems, []);
}
