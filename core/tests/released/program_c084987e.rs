//! A program that uses what the release c084987e added for Rust programs. It is never adapted: when it no longer compiles or
//! passes, the promise of compatibility is broken.

use std::sync::Arc;

use zablab_core::base::{ClientId, ServerId};
use zablab_core::lab::homework::{Assignment, Gradebook, Homework, Student};
use zablab_core::lab::lesson::{Lesson, LessonFiles};
use zablab_core::lab::practice::{Case, Kind};
use zablab_core::lab::task::{Attempt, Judge};
use zablab_core::lab::{Action, Given, Lab, StoryView};
use zablab_core::scenario::{Options, Runner, parse};
use zablab_core::view::LogIndex;
use zablab_core::view::ledger::LedgerView;
use zablab_core::view::writes::{Fate, Notes, Told, Writes};

const LESSON: &str = "# Who leads?

```zab
ensemble servers=3 latency=2ms fsync=5ms
until quiet
client a server=1
a create /x \"1\"
until quiet
```

## Written {#written}

The write is committed.

### Which server leads?

- [ ] S1 `expect role 1 leading`
- [x] S3 `expect role 3 leading`

## Task: make S2 the leader

Use one fault.

```task
goal: leader 2
faults: at most 1
allow: crash
```

```zab solution
crash 3 power
until leader 2
```
";

fn lesson() -> Lesson {
    let files = LessonFiles {
        lesson: LESSON.to_owned(),
        translation: None,
    };
    Lesson::read(files).expect("the lesson is correct")
}

#[test]
fn a_lesson_is_checked_and_shown_on_the_stage() {
    assert!(lesson().check().holds);
    let mut lab = Lab::open_lesson(Arc::new(lesson())).expect("it runs");
    lab.show_stage(true);
    while lab.work(1_000) {}
    let story: StoryView = lab.story_view();
    assert_eq!((&*story.title.en, story.questions), ("Who leads?", 1));
    assert!(lab.shot().is_some());
    assert!(lab.invariants().iter().all(|it| it.broken.is_none()));
}

#[test]
fn attempts_at_a_task_are_judged() {
    let judge = Judge::new(&lesson()).expect("it has a task");
    let solution = judge.solution().expect("it has a solution");
    let outcome = judge.replay(&solution).expect("it is allowed");
    assert_eq!((outcome.is_solved, outcome.faults), (true, 1));
    let wrong = Attempt::parse("crash 1 power\nstep 200\n").expect("it is an attempt");
    assert!(!judge.replay(&wrong).expect("it is allowed").is_solved);
}

#[test]
fn homework_is_set_answered_and_graded() {
    let homework = Homework::of(&lesson()).expect("it can be graded");
    assert_eq!(homework.points_max(), 2);
    let student = Student::named("Ada").expect("it is a name");
    let work = Assignment::begin(&homework, student, "").expect("it begins");
    let mut lab = Lab::open_story(None);
    work.open(0, Some("written"), &mut lab);
    lab.dispatch(Action::Give(Given::Answer(1)));
    let work = work.after(&lab).expect("the answer is noted");
    let mut book = Gradebook::new(homework);
    book.add("ada.txt", Ok(work.hand_in().to_string().as_bytes()));
    let rows = book.rows();
    assert_eq!((&*rows[0].name, rows[0].points()), ("Ada", 1));
}

#[test]
fn a_practice_case_becomes_a_lesson() {
    let case = Case::new(Kind::Election, 2, 4711);
    assert_eq!(case.to_string(), "election-2-4711");
    assert!(case.answers()[case.right()].is_right);
    assert!(case.lesson().check().holds);
}

#[test]
fn the_fate_of_a_write_is_read_from_a_timeline() {
    let program = parse(lesson().script()).expect("the script is correct");
    let mut runner = Runner::new(Arc::new(program), Options::default());
    runner.finish_with(&mut ());
    let timeline = runner.timeline();
    let (notes, mut logs) = (Notes::of(timeline), LogIndex::default());
    let writes = Writes::at(timeline.world(), timeline.monitor(), &notes);
    let write = writes.of_request(ClientId(0), 0, &mut logs);
    assert_eq!(
        (write.fate, write.told),
        (Fate::Kept, Told::Ok(ServerId(1)))
    );
    assert!(write.on(ServerId(2)).durable);
    assert_eq!(LedgerView::of(&writes, &mut logs).confirmed, 1);
}
