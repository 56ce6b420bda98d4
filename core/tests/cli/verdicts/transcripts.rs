//! What `run` says about a session that ends without any server's doing, and about a wait.

use super::{put, run};
use crate::datadirs::scratch;

#[test]
fn a_client_that_gives_up_its_session_says_so_once() {
    let home = scratch("transcript");
    let says = "Client a gives up its session";
    for fault in [
        "partition 1,2,3 a",
        "crash 1 process\ncrash 2 process\ncrash 3 power",
    ] {
        let script = format!("until quiet\nclient a timeout=4s\nuntil quiet\n{fault}\nrun 10s\n");
        put(&home.join("a.zab"), script);
        for line in ["run a.zab", "run a.zab --verbose", "run a.zab --moves"] {
            let done = run(&home, line);
            done.is(0, &[says, "4/3 of its timeout"]);
            let found = done.told.lines().find(|line| line.contains(says));
            let (time, _) = found
                .and_then(|line| line.split_once(says))
                .expect("it is there");
            done.lacks(&format!("{time}Client a reaches no server"));
            assert_eq!(done.told.matches(says).count(), 1);
        }
        run(&home, "run a.zab --as 3.8.0").is(0, &[]).lacks(says);
    }
}

#[test]
fn why_answers_at_the_end_or_at_a_moment() {
    let home = scratch("why");
    let script = "until quiet\nclient a server=3\nuntil quiet\nbeat ready\n\
                  pause 1\npause 2\na create /x\nrun 100ms\n";
    put(&home.join("a.zab"), script);
    run(&home, "run a.zab --why").is(
        0,
        &[
            "create /x still waiting?",
            "You froze S1 and S2; without that",
        ],
    );
    run(&home, "run a.zab --why --lang zh-CN").is(0, &["你冻结了"]);
    run(&home, "run a.zab --why --json").is(0, &[r#""kind":"waiting""#]);
    run(&home, "run a.zab --why --at ready")
        .is(0, &["Nothing waits"])
        .lacks("froze");
    run(&home, "run a.zab --why --json --at ready").is(0, &["win?"]);
    run(&home, "run a.zab --why --at nope").is(2, &["It has: ready"]);
}
