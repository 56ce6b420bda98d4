//! Without digests, only writes to znodes that do not exist show that an epoch is lost.

use std::collections::BTreeMap;
use std::fs;

use zablab_core::model::{Txn, TxnBody, Zxid};
use zablab_core::protocol::Profile;
use zablab_core::scenario::generate::{self, Class};
use zablab_core::storage::judge::MissingLog;
use zablab_core::storage::snapshot::{self, SnapshotPolicy, SnapshotWriter};
use zablab_core::storage::{
    Content, FileName, FileOp, Finding, LastLog, ReadFiles, RecoverOptions, encode_txn, log_writer,
    recover, scan,
};
use zablab_core::tree::{Database, TreeRules};
use zablab_tests::{Extent, seeds, sweep};

use super::{all_accept, imported, no_start};
use crate::datadirs::{recorded, scratch, unpacked};
use crate::verdicts::{Past, put, run, zxid};

type Files = BTreeMap<FileName, Content>;

const MISSING: &str = "an earlier log is missing";

/// The first write is `/kept`. The next two are all that epoch 2 has.
fn three_epochs() -> Past {
    Past::default()
        .create(zxid(1, 1), "/kept", "")
        .create(zxid(2, 1), "/topics", "")
        .create(zxid(2, 2), "/quota", "5")
        .set(zxid(3, 1), "/kept", "1")
        .create(zxid(3, 2), "/topics/b", "")
        .set(zxid(3, 3), "/quota", "6")
}

fn without_epoch_2(mut past: Past) -> Past {
    past.0.retain(|it| it.header.zxid.epoch().0 != 2);
    past
}

#[test]
fn the_loss_of_an_epoch_is_refused_after_any_snapshot() {
    for snapshot_after in [0, 1] {
        let home = scratch("lost-epoch");
        without_epoch_2(three_epochs()).write(&home.join("zk"), snapshot_after);
        let why = format!(
            "{MISSING}, because 0x300000002 needs /topics, which does not exist (the log needs 2 \
             such znodes)"
        );
        no_start(&home, "zk", &why, "copy the logs before log.");
        run(&home, "backup full --from zk --to vault").is(1, &[&why]);
        run(&home, "recover zk --until 0x300000001").is(1, &["not exact", MISSING]);
        three_epochs().write(&home.join("whole"), snapshot_after);
        all_accept(&home, "whole");
    }
}

#[test]
fn a_chain_that_has_lost_an_epoch_is_not_exact() {
    let (home, past) = (scratch("lost-increment"), without_epoch_2(three_epochs()));
    Past(past.0[..1].to_vec()).write(&home.join("zk"), 0);
    run(&home, "backup full --from zk --to vault").is(0, &[]);
    past.write(&home.join("zk"), 0);
    run(&home, "backup incremental --from zk --to vault");
    for verb in [
        "verify",
        "restore --to new",
        "restore --to new --until 0x300000001",
    ] {
        run(&home, &format!("backup {verb} --vault vault")).is(1, &["not exact", MISSING]);
    }
    run(
        &home,
        "backup restore --vault vault --to new --until 0x100000001",
    )
    .is(0, &[]);
}

#[test]
fn a_later_delete_excuses_a_fuzzy_snapshot_but_not_an_empty_one() {
    let listed = Some(vec!["/a".to_owned()]);
    for end in [
        TxnBody::Delete { path: "/a".into() },
        TxnBody::Multi(vec![TxnBody::Delete { path: "/a".into() }]),
        TxnBody::CloseSession { paths: listed },
        TxnBody::CloseSession { paths: None },
    ] {
        let home = scratch("excused");
        let mut past = Past::default()
            .create(zxid(1, 1), "/a", "")
            .create(zxid(1, 2), "/b", "")
            .set(zxid(2, 1), "/a", "1")
            .then(zxid(2, 2), end);
        past.0.remove(0);
        past.write(&home.join("fuzzy"), 1);
        all_accept(&home, "fuzzy");
        past.0.remove(0);
        past.write(&home.join("empty"), 0);
        run(&home, "recover empty --check").is(1, &[MISSING]);
        run(&home, "backup full --from empty --to vault").is(1, &[MISSING]);
    }
}

#[test]
fn a_failed_multi_needs_no_znode() {
    let home = scratch("failed-multi");
    let parts = vec![
        TxnBody::Delete {
            path: "/a/b".into(),
        },
        TxnBody::Error { code: -101 },
    ];
    let past = Past::default().then(zxid(2, 1), TxnBody::Multi(parts));
    past.write(&home.join("zk"), 0);
    all_accept(&home, "zk");
    assert!(imported(&home.join("zk"), Profile::V3_9_4).starts);
}

/// A log as releases before 3.6 write it: without digests, and without the ephemerals of a session.
fn old_log(txns: &[Txn]) -> Option<(FileName, Content)> {
    let name = format!("log.{:x}", txns.first()?.header.zxid.0);
    let mut log = log_writer::header().to_vec();
    for mut txn in txns.iter().cloned() {
        txn.digest = None;
        if let TxnBody::CloseSession { paths } = &mut txn.body {
            *paths = None;
        }
        log.extend_from_slice(&log_writer::frame(&encode_txn(&txn)));
    }
    Some((name.into(), Content::from(&log[..])))
}

fn logged(files: &impl ReadFiles) -> Vec<Txn> {
    let records = scan::records(files, Zxid::ZERO, LastLog::MayBeTorn).map_while(Result::ok);
    records.map(|it| it.record.txn.clone()).collect()
}

fn verdict(files: &Files, rules: &RecoverOptions) -> Option<MissingLog> {
    let recovery = recover(files, rules);
    let loaded = recovery.report.iter().rev().find_map(|it| match it {
        Finding::SnapshotLoaded { file, .. } => Some(&**file),
        _ => None,
    });
    MissingLog::find(files, loaded, recovery.outcome.as_ref().ok()?)
}

/// The snapshots of a disk, with the same history in an old log.
fn as_of_old_release(disk: &impl ReadFiles) -> Files {
    let mut names = disk.names();
    names.retain(|it| it.starts_with("snapshot."));
    let file = |name: FileName| Some((name.clone(), disk.content(&name)?.clone()));
    let snapshots = names.into_iter().filter_map(file);
    snapshots.chain(old_log(&logged(disk))).collect()
}

/// Snapshots a whole history from every tenth write on, a znode for each write, so that the
/// snapshots are far more fuzzy than those of a run. Returns how many of them span two epochs.
fn check_slow_snapshots(txns: &[Txn], rules: &RecoverOptions, title: &str) -> usize {
    let (mut at_start, mut spanning) = (Database::new(), 0);
    for (begun, txn) in txns.iter().enumerate() {
        at_start.apply(txn, TreeRules::zablab());
        if begun % 10 != 0 {
            continue;
        }
        let mut db = at_start.clone();
        let (mut writer, mut ops) = SnapshotWriter::begin(&db, SnapshotPolicy::IN_PLACE);
        for txn in &txns[begun + 1..] {
            db.apply(txn, TreeRules::zablab());
            let (more, is_done) = writer.step(&db, 1);
            ops.extend(more);
            if is_done {
                break;
            }
        }
        ops.extend(writer.step(&db, usize::MAX).0);
        spanning += usize::from(db.last_zxid.epoch() > at_start.last_zxid.epoch());
        let mut content = Content::default();
        for op in ops {
            if let FileOp::Write { offset, bytes, .. } = op {
                content.write(offset, &bytes);
            }
        }
        let mut files = Files::from_iter(old_log(txns));
        files.insert(snapshot::file_name(at_start.last_zxid), content);
        assert_eq!(verdict(&files, rules), None, "{title}, from write {begun}");
    }
    spanning
}

sweep!(
    #[ignore = "slow"]
    random_runs_without_digests_lack_a_log_only_if_an_epoch_is_removed
);
fn random_runs_without_digests_lack_a_log_only_if_an_epoch_is_removed(extent: Extent) {
    let (mut spanning, mut found) = (0, 0);
    for seed in seeds::or_fresh(0..extent.seeds(1_000)) {
        let (runner, _) = generate::play(seed, Class::A);
        let rules = runner.world().config().recover_options();
        for host in runner.world().hosts() {
            let title = format!("seed {seed}, {}", host.id);
            let files = as_of_old_release(&host.disk);
            assert_eq!(verdict(&files, &rules), None, "{title}");
            let mut txns = logged(&host.disk);
            // The digests show whether the log has the whole history, which a SNAP interrupts.
            let mut db = Database::new();
            let is_whole = txns.iter().all(|txn| {
                db.apply(txn, rules.rules);
                txn.digest.is_none_or(|it| it == db.tree.digest())
            });
            if !is_whole || txns.is_empty() {
                continue;
            }
            spanning += check_slow_snapshots(&txns, &rules, &title);
            let empty = Content::from(&snapshot::whole(&Database::new())[..]);
            let with_log = |txns: &[Txn]| {
                let snapshot = (snapshot::file_name(Zxid::ZERO), empty.clone());
                Files::from_iter(old_log(txns).into_iter().chain([snapshot]))
            };
            assert_eq!(verdict(&with_log(&txns), &rules), None, "{title}");
            let first = txns[0].header.zxid.epoch();
            txns.retain(|it| it.header.zxid.epoch() != first);
            found += usize::from(verdict(&with_log(&txns), &rules).is_some());
        }
    }
    assert!(
        spanning > 0 && found > 0,
        "{spanning} spanning snapshots, {found} losses"
    );
}

#[test]
#[ignore = "slow"]
fn no_directory_of_a_real_server_lacks_a_log_when_its_digests_are_removed() {
    let mut backed_up = 0;
    for name in recorded() {
        let folders = ["", "data", "txn", "datalog", "log"];
        let folders = folders.map(|it| unpacked().join(&name).join(it).join("version-2"));
        let all = folders
            .iter()
            .filter(|it| it.is_dir())
            .flat_map(|it| super::files(it));
        let disk: Files = all
            .map(|(name, it)| (name.into(), Content::from(&it[..])))
            .collect();
        let home = scratch("old-release");
        for (file, content) in as_of_old_release(&disk) {
            put(&home.join("zk/version-2").join(&*file), content.to_vec());
        }
        run(&home, "recover zk --as zablab")
            .is(0, &["starts at"])
            .lacks(MISSING);
        let taken = run(&home, "backup full --from zk --to vault");
        backed_up += usize::from(taken.lacks(MISSING).code == 0);
        run(&home, "backup verify --vault vault").lacks(MISSING);
        fs::remove_dir_all(home).expect("a folder of the test");
    }
    assert!(backed_up > 30, "only {backed_up}");
}
