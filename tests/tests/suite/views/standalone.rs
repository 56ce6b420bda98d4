//! A member that goes on standalone after an epoch without writes gives out zxids below that epoch.
//! The checker and the views must accept that, and still see the cases in which data is lost.

use zablab_core::check::Property;
use zablab_core::scenario::{Runner, parse};
use zablab_tests::scripts;

const STOP: &str = "crash 1 process\ncrash 2 process\ncrash 3 process\n";
const START: &str = "start 1\nstart 2\nstart 3\nuntil quiet\n";
const WRITE: &str =
    "client a servers=2\na create /x \"1\"\nuntil reply a OK\na close\nuntil quiet\n";

fn alone(server: u8) -> String {
    format!(
        "members {server} {server}\nstart {server}\nrun 2s\nclient w servers={server}\n\
         w create /first \"1\"\nuntil reply w OK\n"
    )
}

fn played(lines: &str) -> Runner {
    let script = format!("ensemble servers=3 standalone=yes\nuntil quiet\n{lines}");
    let runner = scripts::run(parse(&script).expect(&script), |_, _| {});
    assert!(runner.checks().iter().all(|check| check.ok), "{script}");
    runner
}

#[test]
fn a_survivor_with_every_write_breaks_no_guarantee() {
    for past in [String::new(), format!("{WRITE}{STOP}{START}")] {
        for server in [1, 3] {
            let script = format!(
                "{past}{STOP}{}crash {server} power\nstart {server}\nrun 3s\n\
                 w set /first \"2\"\nuntil reply w OK\nexpect lost none\n\
                 crash {server} process\nmembers {server} 1,2,3\n{START}\
                 expect data /first \"2\" on=1,2,3\n",
                alone(server)
            );
            let runner = played(&script);
            let verdicts = runner.timeline().monitor().verdicts();
            let broken: Vec<_> = verdicts.violations().collect();
            assert!(broken.is_empty(), "{script}{broken:?}");
            assert_eq!(super::writes::check(runner.timeline()), Ok(()), "{script}");
        }
    }
}

#[test]
fn a_standalone_server_that_splits_the_history_is_still_reported() {
    let rejoins = format!("{}crash 3 process\nmembers 3 1,2,3\n{START}", alone(3));
    let alone = alone(1);
    for (why, script) in [
        (
            "the ensemble still serves",
            format!("crash 1 process\n{alone}"),
        ),
        (
            "it missed a write",
            format!("crash 1 process\n{WRITE}crash 2 process\ncrash 3 process\n{alone}"),
        ),
        (
            "the others return without it",
            format!("{STOP}{alone}start 2\nstart 3\nrun 5s\n"),
        ),
        (
            "another server's snapshot of the empty epoch wins the election",
            format!("{WRITE}{STOP}{START}{STOP}{START}{STOP}{rejoins}"),
        ),
    ] {
        let runner = played(&script);
        let verdicts = runner.timeline().monitor().verdicts();
        assert_eq!(verdicts.of(Property::S9).as_bool(), Some(false), "{why}");
    }
}
