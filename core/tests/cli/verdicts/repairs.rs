//! The repair that `recover` names is carried out as printed, and gives what it promises.

use std::fs;
use std::io::{Read, Write};
use std::path::{Path, PathBuf};

use flate2::{Compression, read::GzDecoder, write::GzEncoder};
use zablab_core::base::rng::{Dice, Subject};
use zablab_core::storage::{FileOp, SnapshotPolicy, SnapshotWriter, snapshot};
use zablab_tests::{Extent, seeds, sweep};

use super::{Done, Past, put, run, zxid};
use crate::datadirs::scratch;

const KEEPS_ALL: &str = "keeps every write that these files hold";

/// A znode gets a new access list after the snapshot has written its table of lists.
const MISSING_LIST: &str = r#"ensemble servers=3 profile=3.8.0
until quiet
client a server=3
repeat 200 a create /n-$i "v"
a create /z "v"
a create /z/new "0" acl=world:anyone:rw
a delete /z/new
until quiet
snapshot 1
until snapshot 1 has /n-1
a create /z/new "1" acl=world:anyone:rw
a set /z/new "2"
until quiet
run 5s
"#;

/// Four writes in `log.1`. Returns the data directory and that log.
fn orders() -> (PathBuf, PathBuf) {
    let home = scratch("repair");
    let past = (1..=4).fold(Past::default(), |it, n| {
        it.create(n, &format!("/o{n}"), "paid")
    });
    let log = past.write(&home, 0).join("log.1");
    (home, log)
}

fn read(file: &Path) -> Vec<u8> {
    fs::read(file).expect("a file of the test")
}

fn remove(file: &Path) {
    fs::remove_file(file).expect("a file of the test");
}

fn gzip(file: &Path) {
    let mut packed = GzEncoder::new(Vec::new(), Compression::fast());
    packed.write_all(&read(file)).expect("it is in memory");
    put(
        &file.with_added_extension("gz"),
        packed.finish().expect("it is in memory"),
    );
    remove(file);
}

fn files(home: &Path) -> Vec<(PathBuf, Vec<u8>)> {
    let entries = fs::read_dir(home.join("version-2")).expect("a folder of the test");
    let mut files: Vec<_> = entries
        .flatten()
        .map(|it| (it.path(), read(&it.path())))
        .collect();
    files.sort();
    files
}

/// Follows each way that the advice names on a copy, and returns the checks of those copies.
fn follow(home: &Path, advice: &str, release: &str) -> Vec<Done> {
    let Some((ways, promise)) = advice.split_once(". The server then ") else {
        return Vec::new();
    };
    let after = |text: &str, words| text.rsplit(words).next().unwrap_or_default().to_owned();
    let ways = after(&after(ways, "what to do: "), "a copy of the files, and ");
    let follow = |way: &str| {
        let copy = scratch("repaired");
        let dir = copy.join("version-2");
        for (file, bytes) in files(home) {
            put(&dir.join(file.file_name().expect("it has a name")), bytes);
        }
        let (mut release, mut options) = (release, "");
        for step in way.split(", then ") {
            let words: Vec<&str> = step.split(' ').filter(|it| *it != "and").collect();
            match words[..] {
                ["move", ref names @ .., "out", "of", "version-2"] => {
                    names.iter().for_each(|name| remove(&dir.join(name)));
                }
                ["unpack", ref names @ .., "with", "gunzip"] => {
                    for file in names.iter().map(|name| dir.join(name)) {
                        let mut plain = Vec::new();
                        GzDecoder::new(&read(&file)[..])
                            .read_to_end(&mut plain)
                            .expect("it is whole");
                        put(&file.with_extension(""), plain);
                        remove(&file);
                    }
                }
                ["truncate", name, "to", len, "bytes"] => {
                    let file = dir.join(name);
                    put(&file, &read(&file)[..len.parse().expect("a length")]);
                }
                ["use", "ZooKeeper", other] => release = other,
                [.., "snapshot.trust.empty=true"] => options = " --trust-empty",
                _ => panic!("cannot follow {step:?} in {advice}"),
            }
        }
        let done = run(&copy, &format!("recover . --check --as {release}{options}"));
        let (start, _) = promise.split_once(',').expect("the loss follows");
        done.is(0, &[&format!("{start}:")]);
        fs::remove_dir_all(copy).expect("a folder of the test");
        done
    };
    ways.split(", or ").map(follow).collect()
}

#[track_caller]
fn advises(home: &Path, says: &[&str]) -> Vec<Done> {
    let done = run(home, "recover . --check");
    follow(home, &done.is(1, says).told, "3.8.0")
}

#[test]
fn a_missing_access_list_is_named_with_both_ways_out() {
    let home = scratch("repair");
    put(&home.join("in.zab"), MISSING_LIST);
    run(&home, "export in.zab --server 1 --out data");
    let says = [
        "the write to /z/new needs an access list that snapshot.1000000cc lacks (ZOOKEEPER-4846)",
        "what to do: move snapshot.1000000cc out of version-2, or use ZooKeeper 3.9.4.",
        KEEPS_ALL,
    ];
    for repaired in advises(&home.join("data"), &says) {
        repaired.is(0, &["starts at 0x1000000ce: 206 znodes"]);
    }
    run(&home, "diff data data").is(2, &says);
    remove(&home.join("data/version-2/snapshot.0"));
    advises(&home.join("data"), &["what to do: use ZooKeeper 3.9.4."]);
}

#[test]
fn a_log_of_zeros_is_moved_away_alone() {
    let (home, log) = orders();
    put(&log.with_file_name("log.5"), vec![0; 2 << 20]);
    let advice = "what to do: move log.5 out of version-2. The server then starts at 0x4";
    advises(&home, &["only zeros", advice, "If log.5 once held writes"]);
}

#[test]
fn a_compressed_log_is_unpacked_but_never_over_another_file() {
    let (home, log) = orders();
    let plain = read(&log);
    gzip(&log);
    advises(
        &home,
        &[
            "is gzipped",
            "what to do: unpack log.1.gz with gunzip.",
            "at 0x4",
            KEEPS_ALL,
        ],
    );
    put(&log, plain);
    advises(
        &home,
        &[
            "move log.1.gz out",
            "at 0x4",
            "any write that only log.1.gz holds",
        ],
    );
    remove(&log.with_file_name("log.1.gz"));
    put(&log.with_file_name("log.5.xz"), [0xfd; 99]);
    assert!(advises(&home, &["unpack it and check again"]).is_empty());
}

#[test]
fn of_two_copies_of_a_log_the_better_one_stays() {
    // An interrupted gunzip leaves an empty log, or only its header.
    for len in [0, 16] {
        let (home, log) = orders();
        let plain = read(&log);
        gzip(&log);
        put(&log, &plain[..len]);
        advises(
            &home,
            &[
                "move log.1 out of version-2, then unpack log.1.gz",
                "at 0x4",
            ],
        );
    }
}

#[test]
fn a_repair_that_loses_writes_comes_after_the_leader_and_a_backup() {
    let (home, log) = orders();
    let mut bytes = read(&log);
    let at = bytes.windows(3).position(|it| it == b"/o3");
    bytes[at.expect("it is logged")] = b'?';
    put(&log, bytes);
    let loss = "starts at 0x2, and gives up all later writes, which reach at least 0x4";
    advises(
        &home,
        &[
            "what to do: if it is a member, stop it and start all the others",
            "truncate log.1 to",
            loss,
        ],
    );
}

#[test]
fn logs_without_a_snapshot_are_trusted_only_from_the_first_write() {
    for (first, says) in [
        (1, "what to do: start once with"),
        (zxid(2, 1), "what to do: if the logs go back"),
        (5, "restore a backup\n"),
    ] {
        let home = scratch("repair");
        remove(
            &Past::default()
                .create(first, "/a", "")
                .write(&home, 0)
                .join("snapshot.0"),
        );
        advises(&home, &[says]);
    }
}

#[test]
fn a_skipped_snapshot_is_moved_away_too_because_it_leaves_traces() {
    let (home, log) = orders();
    let mut bytes = read(&log.with_file_name("snapshot.0"));
    bytes[10] ^= 1;
    put(&log.with_file_name("snapshot.2"), bytes);
    gzip(&log);
    advises(
        &home,
        &["move snapshot.2 out of version-2, then unpack", KEEPS_ALL],
    );
}

/// Writes a history with several epochs, logs and fuzzy snapshots.
fn random_server(home: &Path, dice: &mut Dice) -> Past {
    let (mut past, mut next, mut paths) = (Past::default(), zxid(1, 1), Vec::<String>::new());
    let has_digests = dice.chance(2, 3);
    let mut walks = Vec::new();
    for log in 0..dice.between(1, 4) {
        let from = past.0.len();
        for _ in 0..dice.between(3, 6) {
            past = match dice.below(4) {
                0 if !paths.is_empty() => past.delete(next, &paths.remove(0)),
                1 if !paths.is_empty() => past.set(next, dice.pick(&paths).as_str(), "new"),
                _ => {
                    paths.push(format!("/n{next:x}"));
                    past.create(next, &format!("/n{next:x}"), "old")
                }
            };
            let at = past.0.len();
            past.0[at - 1].digest = has_digests.then(|| past.state(at).tree.digest());
            next += 1;
        }
        let name = snapshot::file_name(past.state(from).last_zxid);
        let file = past.write(home, from).join(&*name);
        match dice.below(3) {
            0 if log > 0 => remove(&file),
            1 if log > 0 => walks.push((file, from)),
            _ => {}
        }
        if dice.chance(1, 3) {
            next = zxid((next >> 32) + 1, 1);
        }
    }
    for (file, from) in walks {
        let (mut writer, mut ops) =
            SnapshotWriter::begin(&past.state(from), SnapshotPolicy::IN_PLACE);
        ops.extend(writer.step(&past.state(from + 1), 2).0);
        ops.extend(writer.step(&past.state(from + 3), 100).0);
        let pieces = ops.iter().filter_map(|op| match op {
            FileOp::Write { bytes, .. } => Some(bytes.to_vec()),
            _ => None,
        });
        put(&file, pieces.flatten().collect::<Vec<u8>>());
    }
    past
}

/// Damages some files, each in a way that leaves a trace.
fn damage(home: &Path, dice: &mut Dice) {
    for (file, mut bytes) in files(home) {
        let at = dice.below(bytes.len() as u64) as usize;
        let is_log = file.file_stem().is_some_and(|it| it == "log");
        match dice.below(10) {
            0 | 1 if is_log => gzip(&file),
            0 => remove(&file),
            2 => put(&file, vec![0; bytes.len()]),
            3 => put(&file, &bytes[..at % 16]),
            4 | 5 => {
                bytes[at] ^= 1 << dice.below(8);
                put(&file, bytes);
            }
            _ => {}
        }
    }
}

sweep!(advice_for_random_damage_keeps_its_promises);
fn advice_for_random_damage_keeps_its_promises(extent: Extent) {
    let (mut whole, mut partial) = (0, 0);
    for seed in seeds::or_fresh(0..extent.pick(24, 4_000)) {
        let (home, mut dice) = (scratch("damaged"), Dice::new(seed, Subject::Generator));
        let past = random_server(&home, &mut dice);
        damage(&home, &mut dice);
        let (before, release) = (files(&home), *dice.pick(&["3.8.0", "3.9.4", "zablab"]));
        let done = run(&home, &format!("recover . --as {release}"));
        let told = &done.is(0, &[]).told;
        assert!(files(&home) == before, "seed {seed} changes the files");
        for repaired in follow(&home, told, release) {
            let kept = (0..=past.0.len()).find(|upto| {
                let db = past.state(*upto);
                let (zxid, nodes, digest) = (db.last_zxid, db.tree.len(), db.tree.digest());
                repaired
                    .told
                    .contains(&format!("at {zxid:#x}: {nodes} znodes, digest {digest}\n"))
            });
            let kept = kept.unwrap_or_else(|| panic!("seed {seed}: no such tree existed: {told}"));
            let lost: Vec<_> = past.0[kept..].iter().map(|it| it.header.zxid).collect();
            if told.contains("all later writes") {
                let is_named = |zxid| told.contains(&format!("at least {zxid:#x}"));
                assert!(lost.iter().any(is_named), "seed {seed}: {told}");
            }
            match lost.first() {
                None => whole += 1,
                Some(_) if told.contains("gives up") => partial += 1,
                Some(first) => {
                    let blank = told.split_once("hold. If ").unwrap_or_default().1;
                    assert!(
                        blank.contains(&format!("log.{first:x}")),
                        "seed {seed}: {told}"
                    );
                }
            }
        }
        fs::remove_dir_all(home).expect("a folder of the test");
    }
    assert!(whole >= 3 && partial >= 3, "{whole} and {partial} repairs");
}
