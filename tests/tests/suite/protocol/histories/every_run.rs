//! Checks that every run is tested for watch order and linearizability at its end, or else reports that it was not tested.

use zablab_core::check::{Property, REQUESTS_MAX, Unjudged};
use zablab_core::history::{Keep, Timeline};
use zablab_core::model::Request;
use zablab_core::scenario::{Runner, parse};
use zablab_core::world::Command;
use zablab_tests::scripts;

const START: &str = "until quiet\nclient a server=1\nclient b server=2\nuntil quiet\n";

fn run(lines: &str) -> Runner {
    let program = parse(&format!("{START}{lines}")).expect("it is valid");
    scripts::run(program, |_, _| {})
}

fn verdicts(timeline: &Timeline) -> [Option<bool>; 2] {
    [Property::S18, Property::S19].map(|it| timeline.monitor().verdicts().of(it).as_bool())
}

#[test]
fn an_ordinary_run_is_judged_and_a_line_may_ask_in_the_middle() {
    let runner = run(
        "a create /p \"1\" acl=world:anyone:rw\nuntil quiet\nb get /p watch\nb acl /p none\nb get /zookeeper/config\n\
         until quiet\nexpect property WriteLinear true\na set /p \"2\"\nuntil quiet\nb get /p\nuntil quiet",
    );
    assert!(runner.passed(), "{:?}", runner.checks());
    assert_eq!(verdicts(runner.timeline()), [Some(true); 2]);
}

#[test]
fn a_tree_that_is_swapped_under_a_watch_breaks_both() {
    let script = format!(
        "ensemble profile=3.9.4\n{START}a create /p \"old\"\nuntil quiet\nbackup hot from=1 as=old\n\
         a set /p \"new\"\nuntil quiet\na get /p watch\nuntil quiet\nadmin-restore old to=1\n\
         b create /q\nb create /r\nuntil quiet\nb create /s\na create /t\nuntil quiet\na get /p\nrun 1s"
    );
    let runner = scripts::run(parse(&script).expect("it is valid"), |_, _| {});
    assert_eq!(verdicts(runner.timeline()), [Some(false); 2]);
}

#[test]
fn after_a_joint_restore_the_run_says_that_it_is_not_judged() {
    let runner = run(
        "backup cold from=1 as=old\na create /p\nuntil quiet\nrestore old to=1,2,3\nuntil quiet\nexpect property S19 true",
    );
    assert_eq!(verdicts(runner.timeline()), [None; 2]);
    let saw = runner
        .checks()
        .last()
        .and_then(|check| Some(&*check.saw.as_ref()?.en));
    let wanted = "WriteLinear is not judged: a restore has given up writes on purpose";
    assert_eq!(saw, Some(wanted));
}

#[test]
fn the_stated_size_is_judged_and_one_request_more_is_not() {
    let runner = run("");
    let start = runner.timeline();
    let mut timeline = Timeline::replay(start.recording(), start.len(), Keep::NoHistory);
    for (requests, wanted, why) in [
        (REQUESTS_MAX, Some(true), None),
        (1, None, Some(Unjudged::TooLong)),
    ] {
        for _ in 0..requests {
            let request = Request::Exists {
                path: "/".to_owned(),
                watch: false,
            };
            let (client, request) = ("a".to_owned(), request.into());
            timeline
                .perform(Command::Invoke { client, request })
                .expect("a takes requests");
            while timeline.world().clients()[0].pending() > 0 {
                timeline.step();
            }
        }
        let (monitor, world) = timeline.monitor_mut();
        monitor.finish(world);
        assert_eq!(monitor.unjudged(), why);
        assert_eq!(verdicts(&timeline), [wanted; 2]);
    }
}
