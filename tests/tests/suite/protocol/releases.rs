//! Plays the course lessons as release 3.9.4 would. They run with ZabLab's corrections, but teach ZooKeeper.

use std::sync::Arc;

use zablab_core::check::Property;
use zablab_core::lab::Group;
use zablab_core::lab::lesson::{Lesson, LessonFiles};
use zablab_core::lab::scenarios::SCENARIOS;
use zablab_core::protocol::Profile;
use zablab_core::scenario::{Action, Options, Progress, Runner, parse, print};
use zablab_tests::scripts;

/// What a reader can see of a finished run.
#[derive(Debug, PartialEq)]
struct Ending {
    is_finished: bool,
    failed_checks: Vec<String>,
    broken: Vec<Property>,
    running: Vec<bool>,
}

/// Plays a lesson from disks that are settled as soon as the ensemble has formed.
fn ending(id: &str, release: Option<Profile>) -> Ending {
    let mut program = scripts::read(&scripts::lesson(id));
    if let Some(release) = release {
        let Action::Ensemble(config) = &mut program.lines[0].action else {
            panic!("{id} does not begin with its ensemble");
        };
        let config = Arc::make_mut(config);
        (config.profile, config.switches) = (release, release.switches());
    }
    let mut lines: Vec<String> = program.actions().map(print::action).collect();
    let formed = lines
        .iter()
        .position(|it| it.starts_with("until quiet") || it.starts_with("run "));
    lines.insert(
        formed.expect("the ensemble forms") + 1,
        "disk all settle".to_owned(),
    );
    let program = parse(&lines.join("\n")).expect("it was printed");
    let mut runner = Runner::new(Arc::new(program), Options::default()).without_causes();
    let is_finished = runner.finish_with(&mut ()) == Progress::Finished;
    let failed = runner.checks().iter().filter(|it| !it.ok);
    let violations = runner.timeline().monitor().verdicts().violations();
    // A release acknowledges every SNAP before the name of its file is durable. That shows only if the power then fails.
    let is_visible = |it: &Property| !matches!(it, Property::S10 | Property::S11);
    Ending {
        is_finished,
        failed_checks: failed.map(|it| it.text.clone()).collect(),
        broken: violations
            .map(|it| it.property)
            .filter(is_visible)
            .collect(),
        running: runner.world().hosts().iter().map(|it| it.is_up()).collect(),
    }
}

#[test]
#[ignore = "slow"]
fn a_course_lesson_has_a_note_exactly_if_a_release_ends_differently() {
    let mut courses = 0;
    for scenario in SCENARIOS {
        let id = scenario.id;
        let source = std::fs::read_to_string(scripts::lesson(id)).expect("it is bundled");
        let setting = |key: &str| source.lines().find_map(|it| it.strip_prefix(key));
        let has_note = setting("release: ").is_some();
        let is_course = Group::ALL
            .into_iter()
            .any(|it| it.is_course() && setting("group: ") == Some(it.id()));
        courses += usize::from(is_course);
        if is_course || has_note {
            let (ours, theirs) = (ending(id, None), ending(id, Some(Profile::V3_9_4)));
            assert_eq!(has_note, ours != theirs, "{id}: {ours:?}, but {theirs:?}");
        }
    }
    assert!(courses >= 29, "only {courses} lessons");
}

#[test]
#[ignore = "slow"]
fn the_answers_and_tasks_of_using_zookeeper_hold_in_a_release() {
    let read = |id| std::fs::read_to_string(scripts::lesson(id)).expect("it is bundled");
    let mut sources: Vec<String> = SCENARIOS.iter().map(|it| read(it.id)).collect();
    sources.retain(|it| it.contains("\ngroup: using\n"));
    assert!(sources.len() >= 10, "only {} lessons", sources.len());
    for source in sources {
        let lesson = source.replace("zab\nensemble ", "zab\nensemble profile=3.9.4 ");
        assert_ne!(lesson, source);
        let lesson = Lesson::read(LessonFiles {
            lesson,
            translation: None,
        })
        .expect("it can be read");
        assert_eq!(lesson.check().problems, [], "{:?}", source.lines().next());
    }
}
