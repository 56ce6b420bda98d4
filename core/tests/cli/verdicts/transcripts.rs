//! What `run` says about a session that ends without any server's doing.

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
