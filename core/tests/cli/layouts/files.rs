//! Files left by servers with other settings, by other tools and by people. Each is either read, or refused with
//! advice.

use std::collections::BTreeSet;
use std::fs;
use std::io::Write;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::Value;
use zablab_core::base::SessionId;
use zablab_core::model::{Acl, Txn, TxnBody, TxnHeader, Zxid};
use zablab_core::storage::{encode_txn, log_writer, snapshot};
use zablab_core::tree::{Database, TreeRules};

use super::{ends, member_dirs};
use crate::datadirs::scratch;
use crate::program::zablab;

/// Too long for a server's default limit, but within a `jute.maxbuffer` of 4 MB.
const LONG: usize = 3_000_000;

fn txn(zxid: i64, body: TxnBody) -> Txn {
    Txn {
        header: TxnHeader {
            session: SessionId(1),
            cxid: zxid as i32,
            zxid: Zxid(zxid),
            time_ms: 1_767_225_600_000 + zxid,
        },
        body,
        digest: None,
    }
}

fn create(zxid: i64, path: &str, bytes: usize) -> Txn {
    let body = TxnBody::Create {
        path: path.into(),
        data: Some(vec![b'x'; bytes].into()),
        acl: Acl::open(),
        ephemeral: false,
        parent_cversion: zxid as i32,
        create2: false,
    };
    txn(zxid, body)
}

fn log_of(txns: &[Txn]) -> Vec<u8> {
    let mut bytes = log_writer::header().to_vec();
    for txn in txns {
        bytes.extend_from_slice(&log_writer::frame(&encode_txn(txn)));
    }
    bytes
}

fn state_after(txns: &[Txn]) -> Database {
    let mut db = Database::new();
    for txn in txns {
        db.apply(txn, TreeRules::v3_9_4());
    }
    db
}

/// A data directory with these files.
fn with(name: &str, files: &[(&str, Vec<u8>)]) -> PathBuf {
    let home = scratch(name);
    fs::create_dir(home.join("version-2")).expect("a folder");
    for (file, bytes) in files {
        fs::write(home.join("version-2").join(file), bytes).expect("written");
    }
    home
}

fn recovered(dir: &Path, options: &[&str]) -> Value {
    zablab("recover", &[dir.to_path_buf()], options).expect("a verdict")
}

#[test]
#[ignore = "slow"]
fn long_values_need_the_servers_own_limit_and_a_backup_needs_none() {
    let long = create(2, "/long", LONG);
    let empty = snapshot::whole(&Database::new());
    let in_log = log_of(&[create(1, "/a", 1), long.clone(), create(3, "/b", 1)]);
    let logged = with("long-record", &[("snapshot.0", empty), ("log.1", in_log)]);
    let state = snapshot::whole(&state_after(&[create(1, "/a", 1), long]));
    let rest = log_of(&[create(3, "/b", 1)]);
    let kept = with("long-node", &[("snapshot.2", state), ("log.3", rest)]);
    for dir in [&logged, &kept] {
        let usual = recovered(dir, &["--no-tree"]);
        assert_eq!(usual["started"], false);
        assert!(
            usual["next"].to_string().contains("jute.maxbuffer"),
            "{usual}"
        );
        let larger = recovered(dir, &["--jute-maxbuffer", "4M", "--no-tree"]);
        assert_eq!(
            (&larger["started"], &larger["zxid"]),
            (&true.into(), &"0x3".into())
        );

        let vault = scratch("long-vault").join("vault").display().to_string();
        let from = dir.display().to_string();
        let taken = zablab("backup", &[], &["full", "--from", &from, "--to", &vault]);
        assert_eq!(taken.expect("an answer")["whole"], true);
        let tried = zablab("backup", &[], &["verify", "--vault", &vault]);
        let tried = tried.expect("an answer").to_string();
        assert!(tried.contains("jute.maxbuffer"), "{tried}");
        let to = scratch("long-restored").display().to_string();
        let restored = zablab("backup", &[], &["restore", "--vault", &vault, "--to", &to]);
        assert_eq!(restored.expect("an answer")["zxid"], "0x3");
    }
}

/// A crash can leave a partly written record, so such a record counts as the end of the log. If its length field exceeds the
/// server's `jute.maxbuffer` limit, it counts as damage instead.
#[test]
fn a_long_record_that_is_cut_short_is_damage_or_the_end() {
    let empty = snapshot::whole(&Database::new());
    let mut bytes = log_of(&[create(1, "/a", 1), create(2, "/b", LONG)]);
    let half = bytes.len() - LONG / 2;
    bytes[half..].fill(0);
    let dir = with("cut-short", &[("snapshot.0", empty), ("log.1", bytes)]);
    let usual = recovered(&dir, &[]);
    assert!(
        usual["error"].to_string().contains("impossible length 3"),
        "{usual}"
    );
    let larger = recovered(&dir, &["--jute-maxbuffer", "4M"]);
    assert_eq!(
        (&larger["started"], &larger["zxid"]),
        (&true.into(), &"0x1".into())
    );
}

#[test]
fn packed_snapshots_are_read_as_java_reads_them() {
    let state = snapshot::whole(&state_after(&[create(1, "/a", 10)]));
    let pack = |bytes: &[u8]| {
        let mut packed = GzEncoder::new(Vec::new(), Compression::fast());
        packed.write_all(bytes).expect("in memory");
        packed.finish().expect("in memory")
    };
    let (one, other) = state.split_at(100);
    let parts = [pack(one), pack(other)].concat();
    // Bytes after the last gzip stream are ignored.
    let parts = [&parts[..], &[0; 100]].concat();
    for (name, bytes) in [("snapshot.1.gz", parts), ("snapshot.1.GZ", pack(&state))] {
        let dir = with("packed", &[(name, bytes)]);
        let found = recovered(&dir, &[]);
        assert_eq!(
            (&found["snapshot"], &found["zxid"]),
            (&name.into(), &"0x1".into())
        );
        let vault = scratch("packed-vault").join("vault").display().to_string();
        let from = dir.display().to_string();
        let taken = zablab("backup", &[], &["full", "--from", &from, "--to", &vault]);
        assert_eq!(taken.expect("an answer")["whole"], true, "{name}");
        // A snapshot from the admin server may be saved under any name.
        let saved = dir.join("monday");
        fs::rename(dir.join("version-2").join(name), &saved).expect("it moves");
        let shown = zablab("inspect", &[saved], &[]).expect("its nodes");
        assert_eq!(shown["files"][0]["kind"], "snapshot");
        assert!(shown.to_string().contains("/a "), "{shown}");
    }
}

/// A real ZooKeeper server starts without complaint when its log skips zxids, so `recover` must point the gap out and give
/// advice.
#[test]
fn a_hole_in_the_log_is_told_with_what_to_do() {
    let make = |zxids: [i64; 2]| log_of(&zxids.map(|n| create(n, &format!("/n{n}"), 1)));
    let empty = snapshot::whole(&Database::new());
    let files = [
        ("snapshot.0", empty),
        ("log.1", make([1, 2])),
        ("log.5", make([5, 6])),
    ];
    let found = recovered(&with("hole", &files), &["--no-tree"]);
    assert_eq!(
        (&found["started"], &found["zxid"]),
        (&true.into(), &"0x6".into())
    );
    assert!(
        found["warnings"]
            .to_string()
            .contains("0x5 comes after 0x2"),
        "{found}"
    );
    assert!(found["next"].to_string().contains("version-2"), "{found}");
}

#[test]
fn records_behind_a_damaged_one_are_shown() {
    let txns = [1, 2, 3].map(|n| create(n, &format!("/n{n}"), 10));
    let mut bytes = log_of(&txns);
    let second = log_of(&txns[..1]).len();
    bytes[second + 40] ^= 1;
    let dir = with("flipped", &[("log.1", bytes)]);
    let shown = zablab("inspect", &[dir.join("version-2/log.1")], &[]).expect("its records");
    let lines = shown["files"][0]["lines"].as_array().expect("lines");
    let texts: Vec<&str> = lines
        .iter()
        .filter_map(|line| line["text"].as_str())
        .collect();
    assert!(
        texts[0].contains("/n1") && texts[2].contains("/n3"),
        "{texts:?}"
    );
    assert!(texts[1].starts_with("DAMAGED"), "{texts:?}");
    assert_eq!(shown["files"][0]["whole"], false);
}

/// `log.1` and `log.1.bak` have the same zxid in their names, so the order of the directory listing decides which one a
/// server reads. `recover` warns about both, and follows the listing order on this machine.
#[test]
fn a_copy_beside_a_log_is_named() {
    let txns = [1, 2, 3].map(|n| create(n, &format!("/n{n}"), 10));
    let (good, mut bad) = (log_of(&txns), log_of(&txns));
    let last = bad.len() - 20;
    bad[last] ^= 1;
    let state = snapshot::whole(&state_after(&txns[..2]));
    let files = [("snapshot.2", state), ("log.1", good), ("log.1.bak", bad)];
    let dir = with("copies", &files);
    let listed = fs::read_dir(dir.join("version-2")).expect("a folder");
    let names = listed.map(|entry| entry.expect("a file").file_name());
    let first = names
        .into_iter()
        .find(|name| name.to_string_lossy().starts_with("log."));
    let found = recovered(&dir, &[]);
    assert_eq!(
        found["started"],
        first.expect("a log") == "log.1",
        "{found}"
    );
    let told = found["warnings"].to_string();
    assert!(
        told.contains("log.1 ") && told.contains("log.1.bak"),
        "{told}"
    );
}

/// If the data and log directories are symlinks to the same directory, a server still treats them as separate, and refuses
/// to start.
#[test]
fn one_volume_under_two_names_is_refused() {
    let empty = snapshot::whole(&Database::new());
    let volume = with(
        "volume",
        &[
            ("snapshot.0", empty),
            ("log.1", log_of(&[create(1, "/a", 1)])),
        ],
    );
    let home = scratch("links");
    for name in ["data", "datalog"] {
        symlink(&volume, home.join(name)).expect("a link");
    }
    let log = home.join("datalog").display().to_string();
    assert_eq!(
        recovered(&home.join("data"), &["--log-dir", &log])["started"],
        false
    );
    let same = home.join("data").display().to_string();
    assert_eq!(
        recovered(&home.join("data"), &["--log-dir", &same])["started"],
        true
    );
}

#[test]
fn nodes_that_a_server_deletes_at_its_start_are_told() {
    let body = TxnBody::CreateTtl {
        path: "/cache".into(),
        data: None,
        acl: Acl::open(),
        parent_cversion: 1,
        ttl_ms: 60_000,
    };
    let state = snapshot::whole(&state_after(&[txn(1, body), create(2, "/kept", 1)]));
    let dir = with("ttl", &[("snapshot.2", state)]);
    let nodes = |found: &Value| found["tree"].as_object().map(serde_json::Map::len);
    let (known, usual) = (
        recovered(&dir, &[]),
        recovered(&dir, &["--no-extended-types"]),
    );
    assert_eq!(nodes(&known), nodes(&usual).map(|nodes| nodes + 1));
    for found in [known, usual] {
        assert!(found["warnings"].to_string().contains("/cache"), "{found}");
    }
}

/// The session ids of server 255 start with 0xff, like the marker of an extended znode type. A server without extended types must
/// still keep the ephemeral znodes of those sessions.
#[test]
fn the_sessions_of_the_last_server_id_are_sessions() {
    let mut db = Database::new();
    let session = SessionId(0xff9b_76da_a92b_0000_u64.cast_signed());
    let mut born = txn(1, TxnBody::CreateSession { timeout_ms: 30_000 });
    let mut lock = create(2, "/lock", 1);
    (born.header.session, lock.header.session) = (session, session);
    let TxnBody::Create { ephemeral, .. } = &mut lock.body else {
        unreachable!("it was made as one");
    };
    *ephemeral = true;
    for txn in [born, lock] {
        db.apply(&txn, TreeRules::v3_9_4());
    }
    let dir = with("server-255", &[("snapshot.2", snapshot::whole(&db))]);
    let found = recovered(&dir, &["--no-extended-types"]);
    assert_eq!(found["started"], true, "{found}");
    assert!(found["tree"]["/lock"].is_object(), "{found}");
}

#[test]
fn a_reconfiguration_a_refused_hole_and_swapped_directories_are_judged_as_by_a_server() {
    let empty = || snapshot::whole(&Database::new());
    let body = TxnBody::Reconfig {
        path: "/zookeeper/config".into(),
        data: Some(b"version=1"[..].into()),
        version: 1,
    };
    let logs = log_of(&[txn(1, body), create(2, "/a", 1)]);
    let dir = with("reconfig", &[("snapshot.0", empty()), ("log.1", logs)]);
    assert_eq!(recovered(&dir, &["--no-tree"])["zxid"], "0x2");

    let hole = log_of(&[create(1, "/a", 1), create(4, "/b", 1)]);
    let dir = with("refused-hole", &[("snapshot.0", empty()), ("log.1", hole)]);
    assert_eq!(recovered(&dir, &[])["started"], true);
    assert_eq!(recovered(&dir, &["--as", "3.9.4"])["started"], false);

    let data = with("swapped-data", &[("log.1", log_of(&[create(1, "/a", 1)]))]);
    let log = with("swapped-log", &[("snapshot.0", empty())]);
    let found = recovered(&data, &["--log-dir", &log.display().to_string()]);
    assert_eq!(found["started"], false, "{found}");
}

/// Every server writes `/zookeeper/config` for itself when it starts, so that znode is not compared.
#[test]
fn two_healthy_members_are_equal() {
    let member = |time_ms: i64| {
        let body = TxnBody::SetData {
            path: "/zookeeper/config".into(),
            data: Some(b"version=0"[..].into()),
            version: 1,
        };
        let mut config = txn(1, body);
        config.header.time_ms = time_ms;
        let state = state_after(&[config, create(2, "/a", 1)]);
        with(
            "healthy",
            &[
                ("snapshot.2", snapshot::whole(&state)),
                ("log.3", log_of(&[])),
            ],
        )
    };
    let compared = zablab("diff", &[member(1_000), member(2_000)], &[]).expect("a comparison");
    assert_eq!(compared["equal"], true, "{compared}");
}

#[test]
fn a_refusal_names_the_next_step() {
    let logs = log_of(&[create(1, "/a", 1)]);
    let upgraded = recovered(&with("upgraded", &[("log.1", logs.clone())]), &[]);
    assert!(
        upgraded["next"]
            .to_string()
            .contains("snapshot.trust.empty"),
        "{upgraded}"
    );
    let whole = [
        ("snapshot.0", snapshot::whole(&Database::new())),
        ("log.1", logs),
    ];
    let crashed = with("crashed", &whole);
    fs::write(crashed.join("version-2/log.2"), b"").expect("written");
    let found = recovered(&crashed, &[]);
    assert!(found["next"].to_string().contains("log.2"), "{found}");
    fs::remove_file(crashed.join("version-2/log.2")).expect("it was there");
    for (accepted, current) in [("1", "2"), ("", "0")] {
        fs::write(crashed.join("version-2/acceptedEpoch"), accepted).expect("written");
        fs::write(crashed.join("version-2/currentEpoch"), current).expect("written");
        let found = recovered(&crashed, &[]);
        assert_eq!(found["started"], true, "alone it does");
        assert!(found["memberError"].is_string(), "{found}");
        assert!(
            found["next"].to_string().contains("acceptedEpoch"),
            "{found}"
        );
    }
}

/// `boot` can take the directories and members from `zoo.cfg` files. These look hand-edited: they have a byte order mark,
/// comments, extra blanks and Windows line endings.
#[test]
fn a_configuration_names_everything_at_once() {
    let dirs = member_dirs("zoo-cfg");
    let start = |options: &[&str]| zablab("boot", &[], options).expect("an ensemble");
    let mut options = Vec::new();
    for dir in &dirs {
        let log = dir.join("log/version-2");
        fs::create_dir_all(&log).expect("a folder");
        for name in log_names(&dir.join("version-2")) {
            fs::rename(dir.join("version-2").join(&name), log.join(&name)).expect("it moves");
        }
        let home = dir.display();
        let text = format!(
            "\u{feff}# the ensemble\r\n\r\ninitLimit=10\r\nsyncLimit=5\r\ndataDir = {home} \r\ndataLogDir={home}/log\r\n\
             server.1=zk1:2888:3888;2181\r\nserver.2=zk2:2888:3888;2181\r\nserver.3 = zk3:2888:3888;2181\r\n"
        );
        fs::write(dir.join("zoo.cfg"), text).expect("written");
        options.push(dir.join("zoo.cfg").display().to_string());
    }
    let each: Vec<&str> = options.iter().flat_map(|path| ["--config", path]).collect();
    let booted = start(&each);
    assert_eq!(booted["servers"]["3"]["mode"], "leader", "{booted}");
    let found = zablab("recover", &[], &["--config", &options[0], "--no-tree"]).expect("a verdict");
    assert!(found["txnsReplayed"].as_u64() > Some(0), "{found}");

    fs::write(dirs[0].join("myid"), "7").expect("written");
    let (told, code) = ends(&dirs[0], &["--config", &options[0], "--check"]);
    assert_eq!(code, Some(1), "{told}");
    assert!(
        told.contains("its myid is 7, and zoo.cfg has no server.7"),
        "{told}"
    );
    fs::write(&options[0], "dataDir=/data/of/another/machine\n").expect("written");
    let gone = zablab("recover", &[], &["--config", &options[0]]).expect_err("nothing is there");
    assert!(
        gone.contains("/data/of/another/machine is not here"),
        "{gone}"
    );
}

fn log_names(dir: &Path) -> BTreeSet<String> {
    let names = fs::read_dir(dir).expect("a folder").flatten();
    let names = names.map(|entry| entry.file_name().to_string_lossy().into_owned());
    names.filter(|name| name.starts_with("log.")).collect()
}

#[test]
fn a_restore_says_what_a_server_still_needs() {
    let empty = snapshot::whole(&Database::new());
    let dir = with(
        "needs",
        &[
            ("snapshot.0", empty),
            ("log.1", log_of(&[create(1, "/a", 1)])),
        ],
    );
    let vault = scratch("needs-vault").join("vault").display().to_string();
    let from = dir.display().to_string();
    zablab("backup", &[], &["full", "--from", &from, "--to", &vault]).expect("a backup");
    let home = scratch("needs-restored");
    for (to, needs_myid) in [("one", true), ("two", false)] {
        let to = home.join(to);
        fs::create_dir(&to).expect("a folder");
        if !needs_myid {
            fs::write(to.join("myid"), "1").expect("written");
        }
        let to = to.display().to_string();
        let done = zablab("backup", &[], &["restore", "--vault", &vault, "--to", &to]);
        let next = done.expect("an answer")["next"].to_string();
        assert_eq!(next.contains("/myid"), needs_myid, "{next}");
        assert!(next.contains("\"restart the clients"), "{next}");
        assert!(next.contains("an ensemble lets them in"), "{next}");
    }
}
