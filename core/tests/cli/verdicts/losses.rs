//! Tests that `boot` reports data that was in a server's directory but is missing once the ensemble has started. Data that
//! was deleted on purpose must not be reported.

use std::path::PathBuf;

use zablab_core::model::{Acl, TxnBody};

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

/// Boots two copies of `newer` and a copy of `older` whose epochs were raised, so that it leads. It tries each side with and
/// without its log, and checks that the same directories lose nothing before the epochs are raised.
fn overrule(older: &Past, newer: &Past, with_log: &[&str], without_log: &[&str]) {
    let (old, new) = (older.0.len(), newer.0.len());
    for (first, second, third) in [(0, 0, 0), (0, new, old), (new, new, old)] {
        let home = ensemble(&[
            Some((newer, first)),
            Some((newer, second)),
            Some((older, third)),
        ]);
        run(&home, "boot 1 2 3").is(0, &[]).lacks("dropped");
        if third > 0 {
            // A server without a log halts on TRUNC. A later snapshot makes the leader send its whole tree instead.
            let session = TxnBody::CreateSession { timeout_ms: 4000 };
            older
                .clone()
                .then(zxid(5, 1), session)
                .write(&home.join("3"), old + 1);
        }
        for file in ["currentEpoch", "acceptedEpoch"] {
            put(&home.join("3/version-2").join(file), "5");
        }
        let done = run(&home, "boot 1 2 3 --order 3,1,2");
        for what in if first == 0 { with_log } else { without_log } {
            done.is(1, &[&format!("lost: {what}; servers 1, 2 had that")]);
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_kind_of_write_can_be_lost() {
    let (next, conf) = (zxid(1, 3), "/app/conf");
    let set_acl = TxnBody::SetAcl {
        path: "/app".into(),
        acl: Acl::open(),
        version: 1,
    };
    let set = common().set(next, "/app", "x").0.remove(2).body;
    let multi = TxnBody::Multi(vec![set, TxnBody::Delete { path: conf.into() }]);
    let deleted = || common().delete(next, conf);
    let (delete, acl) = ("the delete of /app/conf", "the last ACL of /app");
    for (newer, lost) in [
        (deleted(), &[delete][..]),
        (
            deleted().delete(next + 1, "/app"),
            &["the delete of /app, /app/conf"],
        ),
        (deleted().create(next + 1, conf, "one"), &[delete, conf]),
        (
            common().set(next, conf, "one"),
            &["the last value of /app/conf"],
        ),
        (common().then(next, set_acl), &[acl]),
        (
            common().then(next, multi),
            &["the last value of /app", delete],
        ),
    ] {
        overrule(&common(), &newer, lost, lost);
    }
    let brief = common()
        .create(next, "/app/job", "")
        .delete(next + 1, "/app/job");
    overrule(
        &common(),
        &brief,
        &["/app/job", "the delete of /app/job"],
        &["the last change to the children of /app"],
    );
}

#[test]
fn different_writes_to_one_znode_make_no_quorum() {
    let [first, second, third] = [1, 2, 3].map(|epoch| {
        let counter = if epoch == 1 { 3 } else { 1 };
        common().set(zxid(epoch, counter), "/app/conf", &epoch.to_string())
    });
    let home = ensemble(&[Some((&first, 0)), Some((&second, 0)), Some((&third, 0))]);
    run(&home, "boot 1 2 3").is(0, &["only server 1 had", "only server 2 had"]);
}

#[test]
#[ignore = "slow"]
fn a_directory_that_only_lags_loses_nothing_wherever_the_logs_begin() {
    let whole = common()
        .create(zxid(1, 3), "/app/x", "")
        .delete(zxid(1, 4), "/app/conf")
        .set(zxid(2, 1), "/app/x", "two")
        .create(zxid(2, 2), "/app/conf", "")
        .delete(zxid(4, 1), "/app/x");
    for end in 1..=whole.0.len() {
        let behind = Past(whole.0[..end].to_vec());
        for purged in 0..=whole.0.len() {
            let home = ensemble(&[
                Some((&behind, 0)),
                Some((&behind, end)),
                Some((&whole, purged)),
            ]);
            run(&home, "boot 1 2 3").is(0, &[]).lacks("dropped");
        }
    }
}
