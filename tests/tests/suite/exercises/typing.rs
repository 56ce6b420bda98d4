//! Types into the consoles below the stage: in the sandbox, in a lesson and in its task.

use std::sync::Arc;

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::lab::lesson::{Lesson, LessonFiles};
use zablab_core::lab::task::{Attempt, Judge, TaskAction};
use zablab_core::lab::{Action, ClientId, Command, CrashKind, Direction, Given, Lab, ServerId};
use zablab_core::view::inspect::Operation;
use zablab_tests::seeds;
use zablab_tests::tasks::typed_ways;

const LESSON: &str = include_str!("../../../console/typed-task.md");

fn read(source: &str) -> Lesson {
    Lesson::read(LessonFiles {
        lesson: source.to_owned(),
        translation: None,
    })
    .expect("it can be read")
}

fn lesson() -> Lab {
    Lab::open_lesson(Arc::new(read(LESSON))).expect("it runs")
}

fn task() -> Lab {
    let mut lab = lesson();
    lab.dispatch(Action::FreePlay);
    lab
}

fn sandbox() -> Lab {
    let mut lab = Lab::open_story(Some("sandbox-3"));
    lab.dispatch(Action::ShowConsoles(true));
    lab
}

fn enter(lab: &mut Lab, client: &str, text: &str, watch: bool) {
    let (client, text) = (client.to_owned(), text.to_owned());
    lab.dispatch(Action::Type {
        client,
        text,
        watch,
    });
}

fn play(lab: &mut Lab) {
    assert!((0..5_000).any(|_| !lab.advance(500_000)), "it never ends");
}

fn output(lab: &Lab, client: usize) -> String {
    let lines = lab.consoles().swap_remove(client).view.lines;
    lines.into_iter().map(|it| it.text.en + "\n").collect()
}

#[track_caller]
fn assert_ends(lab: &Lab, client: usize, end: &str) {
    let output = output(lab, client);
    assert!(output.trim_end().ends_with(end), "{output}");
}

fn waiting(lab: &Lab) -> Vec<String> {
    lab.consoles()
        .into_iter()
        .flat_map(|it| it.waiting)
        .collect()
}

/// Whether the task is solved, on which the page and the grader must agree.
fn is_solved(lab: &Lab) -> bool {
    let judge = Judge::new(lab.lesson().expect("a lesson")).expect("a task");
    let graded = judge
        .replay(&lab.attempt().expect("an attempt"))
        .expect("it keeps the rules");
    assert_eq!(lab.task().map(|it| it.is_solved), Some(graded.is_solved));
    graded.is_solved
}

/// The index of the action that has put a goal out of reach.
fn blamed_action(lab: &Lab) -> Option<usize> {
    Some(lab.task().expect("a task").dead_end?.action)
}

fn crash(server: u8) -> Action {
    let operation = Operation::Do(Command::Crash {
        server: ServerId(server),
        kind: CrashKind::Process,
    });
    Action::Act {
        operation,
        watch: true,
    }
}

#[test]
#[ignore = "slow"]
fn every_lesson_of_the_course_is_completed_and_its_task_is_won_by_typing() {
    for (id, lines) in typed_ways() {
        let mut lab = Lab::open_story(Some(&id));
        for _ in 0..=lab.story_view().chapters.len() {
            if lab.is_asking() {
                lab.dispatch(Action::Give(Given::Answer(0)));
            }
            if !lab.story_view().is_end {
                lab.dispatch(Action::NextChapter);
            }
        }
        assert!(lab.story_view().is_end, "{id}");
        lab.dispatch(Action::FreePlay);
        let attempts = [false, true].map(|watch| {
            lab.dispatch(Action::Task(TaskAction::Restart));
            assert!(!is_solved(&lab), "{id}");
            for (client, line) in &lines {
                enter(&mut lab, client, line, watch);
                assert_eq!(blamed_action(&lab), None, "{id}: {line}");
            }
            play(&mut lab);
            assert!(
                is_solved(&lab),
                "{id}, {watch}:\n{}{}",
                output(&lab, 0),
                output(&lab, 1)
            );
            lab.attempt()
        });
        assert_eq!(attempts[0], attempts[1], "{id}");
    }
}

fn bundled_task(id: &str) -> Lab {
    let mut lab = Lab::open_story(Some(id));
    lab.dispatch(Action::ReplayAttempt(Attempt::default()));
    lab
}

#[test]
fn the_winning_line_gets_its_reply() {
    let (id, lines) = typed_ways()
        .into_iter()
        .find(|(id, _)| id == "watches")
        .expect("it is bundled");
    for watch in [false, true] {
        let (mut lab, mut reloaded) = (bundled_task(&id), bundled_task(&id));
        for (client, line) in &lines {
            enter(&mut lab, client, line, watch);
        }
        play(&mut lab);
        assert_ends(&lab, 1, "Created /config/font");
        reloaded.dispatch(Action::ReplayAttempt(lab.attempt().expect("an attempt")));
        assert_ends(&reloaded, 1, "Created /config/font");
        lab.dispatch(Action::Task(TaskAction::ShowSolution { watch: false }));
        assert!((0..80).any(|_| {
            lab.dispatch(Action::Next { watch: false });
            lab.task().is_some_and(|task| task.is_solved)
        }));
        assert_ends(&lab, 1, "Created /config/font");
    }
}

#[test]
#[ignore = "slow"]
fn a_task_names_the_line_that_has_put_a_goal_out_of_reach() {
    // The line to blame ends in `!`. The other attempts can still be won.
    for (id, lines) in [
        (
            "lock-by-hand",
            "b get -w /lock;b ls -w /lock!;a create -e -s /lock/n-;b ls /lock",
        ),
        ("lock-by-hand", "b ls -w /lock;a ls /lock"),
        ("versions", "a get /stock;a set /stock 7!;b get /stock"),
        ("versions", "a set -v 0 /stock 7;b set -v 1 /stock 8!"),
        ("versions", "a set -v 3 /stock 7"),
        ("ephemerals", "a create /workers/main x!;b ls /workers"),
        ("ephemerals", "a close!"),
        ("ephemerals", "a create -e /workers/main x;b close!"),
        (
            "create-timed-out",
            "b create -s /jobs/p2- ship!;b create -s /jobs/p1- pack",
        ),
        ("create-timed-out", "b create -s /jobs/p1- pack!"),
        (
            "create-timed-out",
            "b sync /jobs;b ls /jobs;b create -s /jobs/p1- pak!",
        ),
        ("fencing", "a set -v 0 /report late!;b ls /lock"),
        ("queues-and-leaders", "b close!"),
        ("znodes", "a create /store wrong;a deleteall /shop"),
    ] {
        let mut lab = bundled_task(id);
        for line in lines.split(';') {
            enter(&mut lab, &line[..1], line[2..].trim_end_matches('!'), false);
        }
        let blamed = lines.split(';').position(|line| line.ends_with('!'));
        assert_eq!(blamed_action(&lab), blamed, "{lines}");
        lab.dispatch(Action::Task(TaskAction::GoBack(blamed.unwrap_or(0))));
        assert_eq!(blamed_action(&lab), None, "{lines}");
    }
}

#[test]
fn a_hint_follows_the_error_of_zkcli() {
    let mut lab = sandbox();
    for (line, error, meant) in [
        ("create /db db 1", "Acl is not valid", "create /db \"db 1\""),
        ("ls ／", "Path must start with /", "ls /"),
        ("rmr /db", "Command not found", "deleteall /db"),
    ] {
        enter(&mut lab, "a", line, false);
        let lines = lab.consoles().swap_remove(0).view.lines;
        let [refusal, hint] = lines.last_chunk().expect("two lines");
        assert!(refusal.text.en.starts_with(error), "{refusal:?}");
        assert_eq!(hint.instead.as_deref(), Some(meant));
    }
}

#[test]
#[ignore = "slow"]
fn lines_run_in_the_typed_order_however_fast_they_come() {
    for seed in seeds::or_fresh(0..6) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let mut lab = [sandbox, lesson, task][seed as usize % 3]();
        enter(&mut lab, "a", "create /q", false);
        let (mut at_once, mut typed) = (lab.clone(), Vec::new());
        for number in 0..8 {
            let client = dice.below(2) as usize;
            let other = ["", "ls -w /q", "ls -R /q", "get", "get /none"][dice.below(5) as usize];
            let text = format!("{other}\ncreate -e -s /q/n- {number}");
            enter(&mut lab, ["a", "b"][client], &text, true);
            enter(&mut at_once, ["a", "b"][client], &text, false);
            typed.push((client, format!("Created /q/n-{number:010}\n")));
            let visible = output(&lab, client) + &waiting(&lab).concat();
            assert!(
                visible.contains(&format!("/q/n- {number}")),
                "{seed}: {visible}"
            );
            for _ in 0..dice.below(12) {
                lab.advance(dice.below(3_000_000));
            }
            if number < 7 && dice.below(3) == 0 {
                lab.dispatch(Action::Hold);
            }
        }
        play(&mut lab);
        for (client, reply) in typed {
            assert!(
                output(&lab, client).contains(&reply),
                "{seed}: {reply}{}",
                output(&lab, client)
            );
        }
        assert_eq!(lab.script(), at_once.script(), "{seed}");
        assert_eq!(lab.consoles(), at_once.consoles(), "{seed}");
    }
}

#[test]
#[ignore = "slow"]
fn no_mix_of_lines_and_presses_leaves_a_console_stuck() {
    let lines = [
        "create /old/x",
        "deleteall /old",
        "ls -R /",
        "set /old 1",
        "close",
        "connect",
        "create /new 1",
        "?",
    ];
    for seed in seeds::or_fresh(0..18) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let mut lab = [sandbox, lesson, task][seed as usize % 3]();
        for _ in 0..25 {
            let (watch, client) = (dice.below(3) > 0, dice.below(2) as usize);
            match dice.below(12) {
                0 if lab.task().is_some() || lab.can_undo_own() => lab.dispatch(Action::Undo),
                1 => lab.dispatch(Action::Move {
                    direction: Direction::Back,
                    watch,
                }),
                2 => lab.dispatch(Action::Next { watch }),
                3 => lab.dispatch(crash(1 + dice.below(3) as u8)),
                4 => lab.dispatch(Action::Interrupt(ClientId(client as _))),
                5 | 6 => _ = lab.advance(5_000_000),
                _ => enter(
                    &mut lab,
                    ["a", "b"][client],
                    lines[dice.below(8) as usize],
                    watch,
                ),
            }
            if lab.task().is_some() {
                is_solved(&lab);
            }
        }
        play(&mut lab);
        enter(&mut lab, "a", "ruok 9", true);
        play(&mut lab);
        assert_eq!(waiting(&lab), [""; 0], "{seed}\n{}", lab.script());
    }
}

#[test]
fn pasted_text_loses_its_prompts_its_output_and_its_blank_lines() {
    for text in [
        "create /p 1\r\n\r\n \r\nget /p\r\n",
        "create /p 1\rget /p",
        "[zk: [::1]:2181(CONNECTED) 0] create /p 1\nCreated /p\n  [zk: b] get /p\n1\n[zk: s1(CONNECTED) 2]",
    ] {
        let mut lab = sandbox();
        enter(&mut lab, "a", text, false);
        assert_eq!(
            output(&lab, 0),
            "[zk: a] create /p 1\nCreated /p\n[zk: a] get /p\n1\n"
        );
    }
    for (client, count, why) in [("a", 65, "at most 64 lines"), ("x", 1, "no client x")] {
        let mut lab = sandbox();
        enter(&mut lab, client, &"ls /\n".repeat(count), false);
        assert!(lab.notice().is_some_and(|it| it.text.en.contains(why)));
        assert_eq!(output(&lab, 0), "");
    }
}

#[test]
fn a_lessons_requests_are_printed_only_as_far_as_it_is_shown() {
    let mut lab = lesson();
    assert!(output(&lab, 0).starts_with("[zk: a] create /old\n[API: a] multi {"));
    assert_ends(&lab, 0, "Created /old\nOK");
    assert_eq!(output(&lab, 1), "");
    lab.dispatch(Action::Give(Given::Skipped));
    lab.dispatch(Action::NextChapter);
    assert!(output(&lab, 1).starts_with("[zk: b] ls -w /old\n[1, 2]\nWATCHER::\nWatchedEvent state:SyncConnected type:NodeChildrenChanged path:/old"));
}

#[test]
fn a_request_starts_an_own_run_whose_caption_is_about_that_request() {
    let mut lab = lesson();
    enter(&mut lab, "a", "lss", false);
    assert!(lab.is_asking() && lab.own_run().is_none());
    for (line, caption) in [
        ("ls /", "S2 has answered “ls /”. It asked no other server."),
        (
            "stat -w /x",
            "“stat -w /x” returns NONODE. Client b has set a watch on /x.",
        ),
        ("create /x", "A watch event has reached client b."),
        (
            "create /x",
            "returns NODEEXISTS. A rejected write changes no znode.",
        ),
        ("close", "Client b has closed its session."),
        ("connect s1", "Client d has opened a session at S1."),
    ] {
        enter(&mut lab, "b", line, true);
        play(&mut lab);
        let said = lab.story_view().plain().en;
        assert!(said.contains(caption) && lab.own_run().is_some(), "{said}");
    }
    lab.dispatch(Action::BackToLesson);
    assert!(lab.is_asking() && output(&lab, 1).is_empty());
}

#[test]
fn one_undo_takes_back_one_line_and_drops_those_that_wait() {
    for mut lab in [lesson(), task()] {
        let state = |lab: &Lab| (lab.frame().digest.clone(), output(lab, 0));
        enter(&mut lab, "a", "create /old/2/x", false);
        let before = state(&lab);
        enter(&mut lab, "a", "deleteall /old\nls /", false);
        assert_ends(&lab, 0, "deleteall /old\n[zk: a] ls /\n[zookeeper]");
        lab.dispatch(Action::Undo);
        lab.dispatch(Action::Undo);
        assert_eq!(state(&lab), before);
        enter(&mut lab, "a", "create /x\ncreate /y", true);
        assert_eq!(waiting(&lab), ["create /y"]);
        lab.dispatch(Action::Undo);
        assert_eq!((state(&lab), waiting(&lab)), (before, Vec::new()));
    }
}

#[test]
fn a_task_refuses_a_whole_line_and_says_what_it_allows() {
    let source = LESSON.replace("allow: create, delete", "allow: create");
    let mut lab = Lab::open_lesson(Arc::new(read(&source))).expect("it runs");
    lab.dispatch(Action::FreePlay);
    for (verb, rest) in [
        ("set", "/old 1"),
        ("deleteall", "/old"),
        ("close", ""),
        ("connect", ""),
    ] {
        enter(&mut lab, "a", &format!("{verb} {rest}"), true);
        assert_ends(
            &lab,
            0,
            &format!("This task does not allow {verb}. You can use create, ls, get, stat."),
        );
        assert!(lab.attempt().is_some_and(|it| it.is_empty()), "{verb}");
    }
    let mut lab = task();
    enter(
        &mut lab,
        "b",
        "deleteall /old\ncreate /new 1\ndelete /new",
        false,
    );
    assert_ends(&lab, 1, "The task is solved, and the run has stopped.");
    assert!(is_solved(&lab));
}

#[test]
fn the_check_reports_a_solution_that_cannot_be_typed() {
    assert_eq!(read(LESSON).check().problems, []);
    let source = LESSON.replace("a delete /old/2\n", "a multi {\ndelete /old/2\n}\n");
    assert!(format!("{:?}", read(&source).check().problems).contains("offer: a multi"));
}

#[test]
fn a_task_opens_on_the_console_of_the_client_that_acts_first() {
    let current = |lab: &Lab| {
        let all = lab.consoles().into_iter().filter(|it| it.is_current);
        all.map(|it| it.name).collect::<String>()
    };
    // In `access-control`, all goals are about b, but a must first allow them.
    for (id, first) in [("versions", "a"), ("access-control", "a"), ("fencing", "b")] {
        let mut lab = Lab::open_story(Some(id));
        lab.dispatch(Action::FreePlay);
        assert_eq!(current(&lab), first, "{id}");
    }
    let versions = include_str!("../../../../static/scenarios/versions.md");
    let (unsolved, _) = versions.split_once("```zab solution").expect("it has one");
    let mut lab = Lab::open_lesson(Arc::new(read(unsolved))).expect("it runs");
    lab.dispatch(Action::FreePlay);
    assert_eq!(current(&lab), "a");
    enter(&mut lab, "b", "get /stock", false);
    assert_eq!(current(&lab), "b");
}

#[test]
fn a_third_console_replaces_the_least_recently_used() {
    let mut lab = lesson();
    for (used, open) in [(1, "ab"), (2, "bc"), (0, "ac")] {
        lab.dispatch(Action::Console(ClientId(used)));
        let all = lab.consoles().into_iter().filter(|it| it.is_open);
        assert_eq!(all.map(|it| it.name).collect::<String>(), open);
    }
}

#[test]
fn a_line_ends_without_a_quorum_and_beside_a_steady_writer() {
    let mut lab = sandbox();
    enter(&mut lab, "b", "create /x", false);
    let mut busy = lab.clone();
    lab.dispatch(crash(2));
    lab.dispatch(crash(3));
    play(&mut lab);
    enter(&mut lab, "b", "get /x", false);
    assert_ends(&lab, 1, "ConnectionLoss for /x");

    busy.dispatch(Action::KeepWriting {
        path: "/n".to_owned(),
        from: 1,
    });
    enter(&mut busy, "a", "deleteall /x\nget /x", true);
    assert!((0..20).all(|_| busy.advance(500_000)));
    assert!(output(&busy, 0).contains("Node does not exist: /x"));
}

#[test]
#[ignore = "slow"]
fn an_attempt_goes_on_after_a_look_at_the_lesson_unless_it_is_solved() {
    for (id, lines) in typed_ways() {
        let mut lab = Lab::open_story(Some(&id));
        lab.dispatch(Action::FreePlay);
        for (done, (client, line)) in lines.iter().enumerate() {
            lab.dispatch(Action::BackToLesson);
            assert_eq!(lab.task(), None);
            lab.dispatch(Action::FreePlay);
            assert_eq!(lab.task().map(|it| it.actions.len()), Some(done), "{id}");
            enter(&mut lab, client, line, false);
        }
        assert!(is_solved(&lab), "{id}");
        lab.dispatch(Action::BackToLesson);
        lab.dispatch(Action::FreePlay);
        assert!(
            lab.task().is_some_and(|it| it.is_at_start && !it.is_solved),
            "{id}"
        );
    }
}
