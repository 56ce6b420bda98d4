//! Makes typical mistakes in the tasks of the course "Using ZooKeeper". None of them may win, while harmless variations must.

use zablab_core::lab::lesson::{Lesson, LessonFiles};
use zablab_core::lab::task::Judge;
use zablab_tests::scripts;

/// Each line has a lesson, a part of its solution, and what replaces that part. `;` separates requests.
const MISTAKES: &str = r#"znodes|job- "pack" sequential|job-0000000001 "pack"
znodes|a create /store/db "db1"|a create /store/db
versions|"7" version=0|"7"
versions|"5" version=1|"5"
versions|"5" version=1|"8" version=1
versions|b get /stock|
ephemerals|"alpha:80" ephemeral|"alpha:80"
ephemerals|"beta:80" ephemeral|"beta:80"
watches|"green";a get /config watch|"green";a get /config
watches|a ls /config watch|a get /config watch
lock-by-hand|"a" ephemeral|"a"
lock-by-hand|"b" ephemeral|"b"
lock-by-hand|b get /lock/n-0000000000 watch|
lock-by-hand|b ls /lock;b get|b ls /lock watch;b get
lock-by-hand|a delete|b delete
lock-by-hand|0000;b ls /lock|0000
create-timed-out|b sync /jobs|
create-timed-out|b sync /jobs;b ls /jobs|b ls /jobs;b sync /jobs
create-timed-out|b sync /jobs|b create /jobs/p1- "pack" sequential;b sync /jobs
create-timed-out|b ls /jobs|b ls /jobs;b create /jobs/p2- "ship" sequential
create-timed-out|b sync /jobs;b ls /jobs;b create /jobs/p1- "pack" sequential|b ls /jobs;b sync /jobs;b create /jobs/p1- "pack" sequential;b ls /jobs
fencing|b set /report "draft" version=0|
fencing|"late" version=0|"late" version=7
fencing|b ls /lock|b ls /lock;a set /report "late" version=0
queues-and-leaders|"mail" sequential|"mail" ephemeral sequential
queues-and-leaders|"a" ephemeral|"a"
queues-and-leaders|a ls /elect|
queues-and-leaders|j-0000000001|j-0000000002
kinds-of-znode|"b" ephemeral|"b"
kinds-of-znode|b set /note "hi"|b get /note
access-control|anyone:r|anyone:rw
access-control|a acl /db/key auth::cdrwa|"#;

const VARIATIONS: &str = r#"lock-by-hand|b get|b exists
lock-by-hand|/lock/n- "b"|/lock/b-
lock-by-hand|b create|b create /lock/oops;b delete /lock/oops;b create
kinds-of-znode|b set|a set
access-control|/db/key auth::cdrwa|/db/key auth::ra
watches|a get /config watch|a watch /config;a get /config"#;

/// Plays a changed solution, and returns why it does not win.
fn failure(case: &str) -> Option<String> {
    let case = case.replace(';', "\nuntil quiet\n");
    let [id, was, is] = case.split('|').collect::<Vec<_>>()[..] else {
        panic!("{case} needs three parts");
    };
    let source = std::fs::read_to_string(scripts::lesson(id)).expect("it is bundled");
    let (before, solution) = source.split_at(source.find("```zab solution").expect("it has one"));
    assert!(solution.contains(was), "{case}");
    let lesson = Lesson::read(LessonFiles {
        lesson: before.to_owned() + &solution.replace(was, is),
        translation: None,
    });
    let judge = Judge::new(&lesson.expect("it can be read")).expect("it has a task");
    judge.solution().err().map(|it| it.en.to_string())
}

#[test]
#[ignore = "slow"]
fn a_typical_mistake_misses_a_goal() {
    for case in MISTAKES.lines() {
        let why = failure(case).unwrap_or_default();
        assert!(why.starts_with("The goals never hold"), "{case}: {why}");
    }
}

#[test]
fn another_right_way_wins() {
    for case in VARIATIONS.lines() {
        assert_eq!(failure(case), None, "{case}");
    }
}
