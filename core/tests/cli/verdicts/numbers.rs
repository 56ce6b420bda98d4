//! Checks that `boot` uses the server ids from the `myid` files, even if they are not 1, 2 and 3.

use super::{member, put, run};
use crate::datadirs::scratch;

#[test]
fn any_numbers_elect_the_highest_and_name_the_order() {
    for [low, middle, high] in [[0, 1, 2], [1001, 1002, 1003], [-5, 9, 10], [2, 4, 6_i64]] {
        let home = scratch("numbers");
        for (dir, number) in [("a", high), ("b", low), ("c", middle)] {
            member(&home.join(dir), &number.to_string());
        }
        let leads = |number: i64| format!("server {number}: leader");
        let sent = format!("for peer sid: {low}");
        run(&home, "boot a b c")
            .is(0, &[&leads(high), &sent])
            .lacks("no myid");
        let ordered = format!("boot a b c --order={low},{middle},{high} --json");
        let booted = run(&home, &ordered).is(0, &[]).json();
        assert_eq!(booted["servers"][middle.to_string()]["mode"], "leader");
        let wanted = format!("like {low},{middle},{high}");
        run(&home, "boot a b c --order 7,8,9").is(2, &[&wanted]);
        let by_rank = run(&home, "boot a b c --order 1,2,3");
        assert_eq!(by_rank.code, if low == 2 { 0 } else { 2 });
        put(&home.join("b/version-2/currentEpoch"), "x");
        run(&home, "boot a b c").is(1, &[&format!("S{low} refuses to start")]);
    }
}

#[test]
fn a_number_that_a_server_cannot_read_or_that_two_have_is_told() {
    let home = scratch("odd-numbers");
    for (dir, myid) in [("a", "1"), ("b", "2 "), ("c", "1")] {
        member(&home.join(dir), myid);
    }
    run(&home, "recover --check b/version-2").is(1, &["myid has a blank"]);
    run(&home, "boot a b").is(1, &["does not start: b/myid:1"]);
    run(&home, "boot a c").is(0, &["each member needs its own"]);
}
