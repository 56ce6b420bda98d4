//! `recover --until` and `backup restore --until` give exactly the data of that moment, or fail.

use std::fs;
use std::path::Path;

use zablab_core::base::SessionId;
use zablab_core::base::rng::{Dice, Subject};
use zablab_core::model::request::CreateMode;
use zablab_core::model::{Acl, Request, TxnBody, Zxid};
use zablab_core::storage::{FileOp, SnapshotPolicy, SnapshotWriter, snapshot};
use zablab_core::tree::{Database, Prep, PrepContext, TreeRules};
use zablab_tests::{Extent, seeds, sweep};

use super::{Past, put, run};
use crate::datadirs::{recorded, scratch, unpacked};
use crate::oracle::damage::Homes;
use crate::program::differences;

/// The size of the sections that follow the first seal of a snapshot.
const SECTIONS: usize = (20 + 13) + (8 + 13);

#[test]
fn the_log_of_another_release_gives_its_tree_and_the_release_is_named() {
    let home = unpacked().join("until-other-release");
    run(&home, "recover data --until 0x2 --path /invoice").is(0, &["\"17\"", "fit release 3.9.4"]);
    run(&home, "recover data --path /invoice")
        .is(0, &["there is no /invoice", "fit release 3.9.4"]);
    run(&home, "recover data --until 0x2 --as 3.9.4")
        .is(0, &[])
        .lacks("fit release");
}

#[test]
fn a_later_acl_is_left_out_or_reported() {
    let homes = Homes::damaged("until-later-acl", &[]);
    let line = "recover . --until 0x29 --path /t0";
    run(&homes.data(), line).is(0, &["skips snapshot.29", "aversion=1"]);
    fs::remove_file(homes.data().join("version-2/snapshot.0")).expect("it was copied");
    run(&homes.data(), line).is(
        1,
        &["not exact: the snapshot already has the later write 0x2a"],
    );
    run(&homes.data(), "recover . --until 0x2b --path /t0").is(0, &["aversion=2"]);
}

sweep!(
    #[ignore = "slow"]
    every_moment_of_a_recorded_directory_is_exact
);
fn every_moment_of_a_recorded_directory_is_exact(extent: Extent) {
    let mut exact = 0;
    for name in recorded().iter().filter(|name| name.contains('-')) {
        let home = unpacked().join(name);
        for zxid in (1..).step_by(extent.pick(29, 1)) {
            let done = run(&home, &format!("recover data --until {zxid:#x}"));
            if done.told.contains("not in the log") {
                break;
            }
            // A purge has removed the oldest moments.
            if !done.told.contains("there is no tree") {
                assert_eq!(done.code, 0, "{name}: {}", done.told);
                exact += 1;
            }
            assert!(zxid < 10_000, "{name}: {}", done.told);
        }
    }
    assert!(exact > extent.pick(40, 1_000), "only {exact} trees");
}

/// Gives the transactions the digests of `tree_of`, plus these errors.
fn digested(mut past: Past, tree_of: &Past, errors: &[i64]) -> Past {
    for (at, (txn, error)) in past.0.iter_mut().zip(errors).enumerate() {
        txn.digest = Some(tree_of.state(at + 1).tree.digest() + error);
    }
    past
}

#[test]
fn only_the_wrong_digests_of_healthy_servers_are_tolerated() {
    let history = |first: &str, path: &str| {
        Past::default()
            .create(1, "/a", "")
            .set(2, first, "x")
            .create(3, path, "")
            .set(4, "/a", "y")
    };
    let (root, plain) = (history("/", "/b"), history("/a", "/b"));
    for (past, code) in [
        (digested(root.clone(), &root, &[0, 0, 7, 7]), 0),
        (digested(root.clone(), &root, &[0, 0, 7, 8]), 1),
        (digested(plain.clone(), &plain, &[0, 0, 7, 7]), 1),
        (
            digested(history("/a", "/数据"), &history("/a", "/??"), &[0; 4]),
            0,
        ),
    ] {
        let home = scratch("digests");
        past.write(&home.join("data"), 0);
        run(&home, "recover data --until 0x4").is(code, &["the tree at 0x4"]);
        run(&home, "backup full --from data --to vault").is(0, &[]);
        run(&home, "backup verify --vault vault --until 0x4").is(code, &[]);
        run(&home, "backup restore --vault vault --to point --until 0x4").is(code, &[]);
        assert_eq!(home.join("point").exists(), code == 0);
        run(&home, "backup prune vault --keep 1").is(code, &[]);
        run(&home, "backup verify --vault vault").is(code, &[]);
        run(&home, "backup restore --vault vault --to unnamed").is(code, &[]);
        let end = run(&home, "backup restore full-1 --vault vault --to end");
        assert_eq!(
            end.is(0, &["is at 0x4"]).told.contains("not exact"),
            code == 1
        );
    }
}

#[test]
fn a_difference_that_begins_in_an_increment_is_refused() {
    let home = scratch("increment");
    let past = Past::default().create(1, "/a", "").create(2, "/b", "");
    let past = digested(past.clone(), &past, &[0, 7]);
    Past(past.0[..1].to_vec()).write(&home.join("data"), 0);
    run(&home, "backup full --from data --to vault").is(0, &[]);
    past.write(&home.join("data"), 0);
    run(&home, "backup incremental --from data --to vault").is(0, &[]);
    run(&home, "backup verify inc-2 --vault vault").is(1, &["not exact"]);
    run(&home, "backup restore --vault vault --to out").is(1, &["not exact"]);
    run(&home, "backup restore --vault vault --to out --until 0x1").is(0, &[]);
}

fn random_request(dice: &mut Dice, db: &Database, session: SessionId) -> Request {
    if !db.sessions.contains_key(&session) {
        return Request::CreateSession { timeout_ms: 4_000 };
    }
    let path = (*dice.pick(&["/a", "/a/x", "/b", "/c", "/zookeeper/quota/a"])).to_owned();
    let data = Some(vec![dice.below(256) as u8].into());
    // Every list permits everything, and differs from the others in its second entry.
    let acl = vec![Acl::world(31), Acl::world(dice.between(1, 4) as i32)];
    let version = -1;
    if db.tree.node(&path).is_none() {
        let mode = *dice.pick(&[CreateMode::Persistent, CreateMode::Ephemeral]);
        return Request::Create {
            path,
            data,
            acl,
            mode,
            op: mode.op(),
        };
    }
    match dice.below(6) {
        0 => Request::CloseSession,
        1 => Request::SetData {
            path,
            data,
            version,
        },
        2 | 3 => Request::Delete { path, version },
        _ => Request::SetAcl { path, acl, version },
    }
}

fn random_past(dice: &mut Dice, len: i64) -> Past {
    let (mut db, mut past, mut sessions) = (Database::new(), Past::default(), [1, 2]);
    let rules = TreeRules::zablab();
    for zxid in 1..=len {
        let number = &mut sessions[dice.below(2) as usize];
        let session = SessionId(*number);
        let request = random_request(dice, &db, session);
        if request == Request::CloseSession {
            *number += 2;
        }
        let context = PrepContext {
            session,
            cxid: 0,
            zxid: Zxid(zxid),
            time_ms: zxid,
            ids: &[],
            ttl_allowed: true,
            enforce_quota: false,
            refused: None,
            rules,
        };
        let txn = Prep::new().prepare(&db, context, &request);
        db.apply(&txn, rules);
        past.0.push(txn);
    }
    past
}

/// A snapshot during which transactions are applied, also between the choice of its name and the copy of the sessions.
fn fuzzy_snapshot(dice: &mut Dice, past: &Past, from: usize) -> Vec<u8> {
    let mut at = from + dice.below(2) as usize;
    let (mut writer, mut ops) = SnapshotWriter::begin(&past.state(at), SnapshotPolicy::IN_PLACE);
    loop {
        let (more, done) = writer.step(&past.state(at), 1);
        ops.extend(more);
        at = past.0.len().min(at + dice.below(2) as usize);
        if done {
            let bytes = ops.iter().flat_map(|op| match op {
                FileOp::Write { bytes, .. } => &bytes[..],
                _ => &[],
            });
            return bytes.copied().collect();
        }
    }
}

sweep!(
    #[ignore = "slow"]
    a_fuzzy_snapshot_never_passes_later_writes_off_as_exact
);
fn a_fuzzy_snapshot_never_passes_later_writes_off_as_exact(extent: Extent) {
    const FROM: usize = 10;
    const LEN: usize = 18;
    let mut codes = [0; 3];
    for seed in seeds::or_fresh(0..extent.seeds(extent.pick(60, 120))) {
        let dice = &mut Dice::new(seed, Subject::Generator);
        let truth = random_past(dice, LEN as i64);
        let (mut logged, mut fuzzy) = (truth.clone(), fuzzy_snapshot(dice, &truth, FROM));
        // The seeds take turns: digests on, digests off, and a release before 3.6.
        if seed % 3 > 0 {
            fuzzy.truncate(fuzzy.len() - SECTIONS);
            for txn in &mut logged.0 {
                txn.digest = None;
                if let (TxnBody::CloseSession { paths }, 2) = (&mut txn.body, seed % 3) {
                    *paths = None;
                }
            }
        }
        let home = scratch("fuzzy");
        for dir in ["whole", "purged"] {
            let files = logged.write(&home.join(dir), 0);
            put(
                &files.join(&*snapshot::file_name(Zxid(FROM as i64))),
                &fuzzy,
            );
        }
        fs::remove_file(home.join("purged/version-2/snapshot.0")).expect("it was written");
        run(&home, "backup full --from purged --to vault").is(0, &[]);
        for until in FROM..=LEN {
            Past(truth.0[..until].to_vec()).write(&home.join("truth"), until);
            codes[compare_moment(&home, until, seed)] += 1;
        }
        fs::remove_dir_all(&home).expect("ours");
    }
    assert!(codes[0] > codes[1] && codes[1] > 0, "{codes:?}");
}

/// Compares every result that claims to be exact with `truth`, and returns the exit code for the directory `purged`.
fn compare_moment(home: &Path, until: usize, seed: u64) -> usize {
    let wanted = run(home, "recover truth --json").json();
    let code_of = |line: String| {
        let done = run(home, &line);
        if done.code == 0 {
            let got = done.json();
            assert_eq!(
                differences(&wanted["tree"], &got["tree"]),
                [""; 0],
                "seed {seed}: {line}"
            );
            assert_eq!(wanted["sessions"], got["sessions"], "seed {seed}: {line}");
        }
        done.code as usize
    };
    assert_eq!(
        code_of(format!("recover whole --json --until {until:#x}")),
        0,
        "seed {seed}"
    );
    let line = format!("backup restore --vault vault --to out{until} --until {until:#x}");
    let restored = run(home, &line);
    let recovered = code_of(format!("recover purged --json --until {until:#x}"));
    match restored.code {
        0 => assert_eq!(code_of(format!("recover out{until} --json")), 0),
        code => assert!(
            code == 1 && recovered != 0,
            "seed {seed}: {}",
            restored.told
        ),
    }
    run(
        home,
        &format!("backup verify --vault vault --until {until:#x}"),
    )
    .is(restored.code, &[]);
    recovered
}

#[test]
fn every_point_after_a_received_snapshot_without_a_digest_is_restored() {
    let home = scratch("received");
    let past = Past::default()
        .create(1, "/a", "")
        .set(2, "/a", "x")
        .delete(3, "/a")
        .create(4, "/b", "");
    let files = digested(past.clone(), &past, &[0; 4]).write(&home.join("data"), 1);
    let whole = snapshot::whole(&past.state(1));
    put(&files.join("snapshot.1"), &whole[..whole.len() - SECTIONS]);
    run(&home, "backup full --from data --to vault").is(0, &[]);
    run(&home, "backup verify --vault vault").is(0, &["0x1..0x4"]);
    for until in 1..=4 {
        let line =
            format!("backup restore --vault vault --to out{until} --until {until:#x} --json");
        let digest = past.state(until).tree.digest().to_string();
        assert_eq!(run(&home, &line).is(0, &[]).json()["digest"], digest);
    }
}
