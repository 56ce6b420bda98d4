//! Tests that `boot` reports data that was in a server's directory but is missing once the ensemble has started. Data that
//! was deleted on purpose must not be reported.

use std::path::PathBuf;

use super::{Past, put, run, zxid};
use crate::datadirs::scratch;

fn common() -> Past {
    let past = Past::default().create(zxid(1, 1), "/app", "");
    past.create(zxid(1, 2), "/app/conf", "one")
}

/// Writes one data directory per server, named `1`, `2` and so on. An entry gives the server's transactions and how many of
/// them are in its snapshot. With `None` the directory has only a `myid` file.
fn ensemble(servers: &[Option<(&Past, usize)>]) -> PathBuf {
    let home = scratch("losses");
    for (number, server) in (1..).zip(servers) {
        let dir = home.join(format!("{number}"));
        put(&dir.join("myid"), format!("{number}"));
        if let Some((past, snapshot_after)) = server {
            past.write(&dir, *snapshot_after);
        }
    }
    home
}

#[test]
fn two_empty_servers_that_start_first_lose_everything() {
    let alone = Past::default()
        .create(1, "/app", "")
        .create(2, "/app/conf", "one");
    for past in [alone, common()] {
        let home = ensemble(&[Some((&past, 0)), None, None]);
        let warning = "warning: servers 2, 3 are empty and a majority";
        run(&home, "boot 1 2 3").is(0, &[warning]).lacks("lost:");
        let done = run(&home, "boot 1 2 3 --order 2,3,1");
        done.is(1, &["lost: /app, /app/conf; server 1 had that"]);
        let booted = run(&home, "boot 1 2 3 --order 2,3,1 --json").json();
        assert_eq!(booted["ok"], false);
        assert_eq!(booted["lost"][0]["paths"][1], "/app/conf", "{booted}");
    }
}

#[test]
fn a_tail_that_few_had_is_named_and_fails_nothing() {
    let tail = common().set(zxid(1, 3), "/app/conf", "two");
    let (short, tail) = (common(), tail.create(zxid(1, 4), "/new", ""));
    let home = ensemble(&[Some((&short, 0)), Some((&short, 0)), Some((&tail, 0))]);
    let named = [
        "dropped: /new",
        "dropped: the last value of /app/conf",
        "unconfirmed",
    ];
    run(&home, "boot 1 2 3 --order 1,2,3").is(0, &named);
    run(&home, "boot 1 2 3")
        .is(0, &[])
        .lacks("dropped")
        .lacks("warning");
}

#[test]
fn a_later_epoch_of_one_server_overrules_what_two_had() {
    let tail = common().set(zxid(1, 3), "/app/conf", "two");
    let tail = tail.create(zxid(1, 4), "/app/new", "");
    let other = common().set(zxid(2, 1), "/app/conf", "three");
    let other = other.set(zxid(2, 2), "/app/conf", "four");
    let other = other
        .delete(zxid(2, 3), "/app/conf")
        .create(zxid(2, 4), "/app/x", "");
    let home = ensemble(&[Some((&tail, 0)), Some((&tail, 0)), Some((&other, 0))]);
    run(&home, "boot 1 2 3").is(1, &["lost: /app/new; servers 1, 2 had that"]);
}

#[test]
fn what_the_others_deleted_or_overwrote_meanwhile_is_not_lost() {
    let behind = common().create(zxid(1, 3), "/old", "");
    let ahead = behind.clone().delete(zxid(1, 4), "/old");
    let ahead = ahead
        .set(zxid(2, 1), "/app/conf", "two")
        .create(zxid(2, 2), "/b", "");
    let with_log = ensemble(&[Some((&behind, 0)), Some((&behind, 0)), Some((&ahead, 0))]);
    let done = run(&with_log, "boot 1 2 3");
    done.is(0, &[]).lacks("/old").lacks("/app");
    let purged = ensemble(&[Some((&behind, 0)), Some((&behind, 0)), Some((&ahead, 5))]);
    run(&purged, "boot 1 2 3")
        .is(0, &["gone: /old;"])
        .lacks("lost")
        .lacks("/app");
}

#[test]
fn without_the_leaders_log_its_tree_shows_that_nothing_was_deleted() {
    let other = Past::default().create(zxid(2, 1), "/other", "");
    let home = ensemble(&[
        Some((&common(), 0)),
        Some((&common(), 0)),
        Some((&other, 1)),
    ]);
    run(&home, "boot 1 2 3").is(1, &["lost: /app, /app/conf;"]);
}
