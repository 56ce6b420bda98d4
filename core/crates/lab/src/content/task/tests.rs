//! Tests of a task: how it is parsed, checked, played and judged.

use std::sync::Arc;

use zablab_view::Target;
use zablab_view::inspect::{MenuItem, Operation};

use super::{Attempt, AttemptOutcome, Judge, TaskAction};
use crate::content::lesson::{Lesson, LessonFiles};
use crate::{Action, Command, CrashKind, Lab, ServerId};

const KEYS: &str = "goal: leader 2\nfaults: at most 1\nallow: crash, create";
const SOLUTION: &str = "crash 3 power";

/// Builds a lesson with these task settings and this solution. The first setting is on line 14.
fn lesson(keys: &str, solution: &str) -> Lesson {
    let lesson = format!(
        "# T\n```zab\nensemble servers=3 latency=2ms fsync=5ms\nuntil quiet\nclient a server=1\nuntil quiet\n```\n\
        ## One\nText.\n\n## Task: crown S2\nDo it.\n```task\n{keys}\n```\n```zab solution\n{solution}\n```\n"
    );
    let translation = None;
    Lesson::read(LessonFiles {
        lesson,
        translation,
    })
    .expect("warnings never block")
}

fn in_task(keys: &str) -> Lab {
    let mut lab = Lab::open_lesson(Arc::new(lesson(keys, SOLUTION))).expect("it runs");
    lab.dispatch(Action::FreePlay);
    lab
}

fn crash(lab: &mut Lab, server: u8) {
    let (server, kind) = (ServerId(server), CrashKind::Power);
    let operation = Operation::Do(Command::Crash { server, kind });
    lab.dispatch(Action::Act {
        operation,
        watch: false,
    });
}

/// Lists the ids of the entries in a server's menu. Disabled entries are in brackets.
fn menu(lab: &mut Lab, server: u8) -> String {
    let menu = lab
        .menu_page(&Target::Server(ServerId(server)))
        .unwrap_or_default();
    let ids = menu.items.iter().map(|item| match item {
        MenuItem::Offer(it) if it.refusal.is_some() => format!("[{}]", it.id),
        _ => item.id().to_owned(),
    });
    ids.collect::<Vec<_>>().join(" ")
}

#[test]
fn the_check_proves_the_solution_and_names_the_line_of_what_is_wrong() {
    let sound = lesson(KEYS, SOLUTION).check();
    assert_eq!((sound.holds, sound.problems), (true, Vec::new()));
    for (keys, solution, holds, line, said) in [
        (
            KEYS,
            "crash 1 power",
            false,
            19,
            "this is missing: leader 2",
        ),
        (
            KEYS,
            "crash 1 power\ncrash 3 power",
            false,
            19,
            "one fault more",
        ),
        (KEYS, "pause 3", false, 19, "does not allow “pause 3”"),
        (KEYS, "run 1s\ncrush 3", false, 20, "crash"),
        (KEYS, "", true, 19, "Nothing proves"),
        ("goal: leader 3", SOLUTION, false, 14, "who does nothing"),
        ("goal: leader 7", SOLUTION, true, 14, "only free play"),
        (
            "goal: leader 2\nallow: crash, wype",
            SOLUTION,
            true,
            15,
            "“wipe”",
        ),
        (
            "goal: leader 2\nfaults: few",
            SOLUTION,
            true,
            15,
            "Write a number",
        ),
        (
            "label: S2\ngoal: leader 2",
            SOLUTION,
            true,
            14,
            "below its goal",
        ),
        (
            "goal: data /x \"1\"",
            "a create /x \"1\"",
            true,
            17,
            "offer: a create /x \"1\"",
        ),
        (
            "goal: leader 2\nallow: crash\noffer: a get /x",
            SOLUTION,
            true,
            16,
            "to “allow”",
        ),
    ] {
        let checked = lesson(keys, solution).check();
        let is_it = |it: &crate::content::lesson::LessonProblem| {
            it.line == line && it.what.en.contains(said)
        };
        assert!(checked.problems.iter().any(is_it), "{said}: {checked:?}");
        assert_eq!(checked.holds, holds, "{said}");
    }
}

#[test]
fn a_fault_takes_no_time_and_the_run_stops_where_it_is_solved() {
    let mut lab = in_task(KEYS);
    let start = lab.transport().step;
    let task = lab.task().expect("it is open");
    assert_eq!(
        (&*task.title.en, &*task.goals[0].label.en),
        ("Crown S2", "S2 leads")
    );
    assert!(task.is_at_start && task.is_quiet && !task.is_solved);
    crash(&mut lab, 3);
    assert_eq!(lab.transport().step, start + 1);
    assert!(
        lab.task()
            .is_some_and(|it| it.faults == 1 && !it.is_quiet && !it.goals[0].holds)
    );
    lab.dispatch(Action::NextChapter);
    assert!(
        lab.task()
            .is_some_and(|it| it.is_solved && it.goals[0].holds)
            && !lab.has_hands()
    );
    let solved = lab.transport().step;
    lab.dispatch(Action::Next { watch: false });
    assert_eq!(lab.transport().step, solved);
    lab.dispatch(Action::BackToLesson);
    assert_eq!((lab.task(), lab.attempt()), (None, None));
}

#[test]
fn menus_hold_what_is_allowed_and_an_undo_gives_the_fault_back() {
    let mut lab = in_task("goal: leader 2\nfaults: 1\nallow: Crash, wipe, disk lying");
    assert_eq!(
        menu(&mut lab, 1),
        "crash-power crash-process disk-lying [wipe]"
    );
    crash(&mut lab, 1);
    lab.dispatch(Action::NextChapter);
    assert_eq!(menu(&mut lab, 1), "restart [wipe] [disk-lying]");
    crash(&mut lab, 3);
    assert!(lab.notice().is_some() && lab.task().is_some_and(|it| it.faults == 1));
    for _ in 0..2 {
        lab.dispatch(Action::Undo);
        assert!(
            lab.task()
                .is_some_and(|it| it.faults == 0 && it.is_at_start)
        );
    }
    crash(&mut lab, 3);
    lab.dispatch(Action::Task(TaskAction::Restart));
    assert_eq!(lab.attempt(), Some(Attempt::default()));
}

#[test]
fn an_attempt_survives_a_reload_and_an_edit_in_the_full_view_does_not_count() {
    let mut lab = Lab::open_story(Some("ok-and-lost"));
    lab.dispatch(Action::FreePlay);
    crash(&mut lab, 3);
    let mut again = Lab::open_story(None);
    again.dispatch(Action::Restore(lab.saved_in_any_case()));
    while again.working().is_some() {
        again.work(10_000);
    }
    assert_eq!((again.attempt(), again.task()), (lab.attempt(), lab.task()));
    lab.ask_questions(false);
    lab.dispatch(Action::Perform(Command::Pause(ServerId(1))));
    lab.ask_questions(true);
    let problem = lab.task().and_then(|it| it.problem).unwrap_or_default();
    assert_eq!(problem.en, "The task does not allow “pause 1”.");
}

#[test]
fn the_judge_trusts_only_the_replay() {
    let judge = Judge::new(&lesson(KEYS, SOLUTION)).expect("it has a task");
    let replay = |text: &str| {
        judge
            .replay(&Attempt::parse(text)?)
            .map(|it| (it.is_solved, it.faults))
    };
    assert_eq!(
        judge.replay(&Attempt::default()),
        Ok(AttemptOutcome::default())
    );
    assert_eq!(replay("  crash 3 power\r\n\r\nrun 10s\r\n"), Ok((true, 1)));
    assert_eq!(replay("crash 3 power\nexpect leader 2"), Ok((false, 1)));
    // Actions after the task is solved do not count as faults and cannot undo the result.
    assert_eq!(replay("crash 3 power\nrun 10s\nwipe 3"), Ok((true, 1)));
    for (text, said) in [
        ("crash 1 power\ncrash 3 power", "one fault more"),
        ("partition 3 1,2", "does not allow"),
        ("step 1000000", "longer than 20000 steps"),
        ("step 1\nsolved yes", "Action 2:"),
        ("restart 1", "server 1 is up"),
    ] {
        let why = replay(text).expect_err(text);
        assert!(why.en.contains(said), "{text}: {why:?}");
    }
}

#[test]
fn a_task_can_allow_the_verbs_for_members_and_sites() {
    let (_, problems) = crate::content::lesson::task::rules::Allowed::read(
        "add, members, site, reconfig, read-only",
    );
    assert_eq!(problems, []);
}
