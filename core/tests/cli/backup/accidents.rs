//! What each verb says after one accident to a vault or to a server's log.

use std::fs;
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::path::Path;

use serde_json::json;

use super::manual::{set_log_apart, shell};
use super::nights::{
    ELECTIONS, EMPTY, MONDAY, ORDERS, START, TUESDAY, back_up, export, restore, vault_of,
};
use super::pruning::left;
use super::vaults::as_nobody;
use super::{Told, tamper, text, told_in};
use crate::datadirs::scratch;

const SNAPSHOT: &str = "snapshot 1\nrun 1s\n";
const LATE: &str = "a create /late\nuntil quiet\n";

fn with_log_apart(room: &Path, script: &[&str]) {
    export(room, script);
    set_log_apart(room, "data", "ssd/wal");
}

fn take(room: &Path, options: &str) -> Told {
    told_in(room, &format!("{options} --to vault"))
}

/// All verbs that judge the whole vault give this exit code and these words.
#[track_caller]
fn all_say(room: &Path, code: i32, says: &[&str]) {
    told_in(room, "list vault").is(0, says);
    told_in(room, "verify --vault vault").is(code, says);
    told_in(room, "prune vault --keep 9").is(code, says);
    shell(room, "zablab inspect vault").is(code, says);
    for point in ["", "--before 9000-01-01T00:00Z"] {
        restore(room, point).is(code, says);
        assert_eq!(room.join("out").exists(), code == 0);
    }
}

/// Leaves the vault as release 0.6.0 would have.
fn remove_catalog(room: &Path) {
    fs::remove_file(room.join("vault/_catalog.json")).expect("ours");
}

#[test]
fn a_log_that_nobody_names_gets_one_warning_and_then_failures() {
    for is_old_vault in [false, true] {
        let room = scratch("no-log");
        with_log_apart(&room, MONDAY);
        let first = take(&room, "full --from data --json").is(0, &[]).json();
        assert!(first["warnings"].to_string().contains("full-1 has no log"));
        if is_old_vault {
            remove_catalog(&room);
        }
        all_say(&room, 0, &["full-1 has no log"]);
        take(&room, "incremental --from data").is(1, &["--config"]);
        take(&room, "full --from data").is(1, &["--config"]);
        if is_old_vault {
            remove_catalog(&room);
        }
        all_say(&room, 1, &["full-3 was taken without its server's log"]);
        restore(&room, "full-3").is(0, &["full-3 has no log"]);
        take(&room, "incremental --config zoo.cfg").is(0, &[]);
        all_say(&room, 0, &[]);
        restore(&room, "").is(0, &["is at 0x100000005"]);
    }
}

#[test]
fn a_log_that_has_vanished_fails_until_it_is_back() {
    let before = [START, ORDERS, SNAPSHOT, LATE].concat();
    for since in ["", SNAPSHOT, ELECTIONS] {
        for lost in ["ssd", "ssd/wal/version-2", "ssd/wal/version-2/*"] {
            let room = scratch("unmounted");
            with_log_apart(&room, &[&before]);
            take(&room, "full --config zoo.cfg").is(0, &[]);
            with_log_apart(&room, &[&before, since]);
            shell(&room, &format!("rm -r {lost}")).is(0, &[]);
            for verb in ["full", "incremental", "full"] {
                take(&room, &format!("{verb} --config zoo.cfg")).is(1, &["mounted"]);
            }
            restore(&room, "").is(1, &["full-4 was taken without its server's log"]);
            told_in(&room, "prune vault --keep 1").is(1, &["kept full-1: verified"]);
            with_log_apart(&room, &[&before, since]);
            take(&room, "full --config zoo.cfg").is(0, &[]);
            restore(&room, "").is(0, &["from full-5"]);
        }
    }
}

/// The server has one new snapshot, so its files look as if it had been wiped and given a SNAP.
#[test]
fn an_unmounted_log_is_noticed_without_a_configuration_too() {
    let room = scratch("unmounted");
    let backup = "full --from data --log-dir ssd/wal";
    with_log_apart(&room, &[START, ORDERS]);
    take(&room, backup).is(0, &[]);
    with_log_apart(&room, &[START, ORDERS, SNAPSHOT, LATE]);
    shell(&room, "rm -r ssd/wal/version-2").is(0, &[]);
    take(&room, backup).is(1, &["version-2 did not exist", "mounted"]);
}

#[test]
fn neither_a_purge_nor_a_stale_log_hides_that_the_log_is_gone() {
    let more = "a set /order-1 \"sent\"\nuntil quiet\nsnapshot 1\nrun 1s\n";
    let before = [START, ORDERS, SNAPSHOT, more, LATE].concat();
    for (since, accident) in [
        (more.repeat(3) + "purge 1\n", "rm ssd/wal/version-2/*"),
        (String::new(), "cp stale/version-2/log.* ssd/wal/version-2"),
    ] {
        let room = scratch("hidden-loss");
        export(&room, EMPTY);
        fs::rename(room.join("data"), room.join("stale")).expect("ours");
        with_log_apart(&room, &[&before]);
        take(&room, "full --config zoo.cfg").is(0, &[]);
        with_log_apart(&room, &[&before, &since]);
        shell(&room, accident).is(0, &[]);
        take(&room, "full --config zoo.cfg").is(1, &["since the earlier full-1"]);
    }
}

#[test]
fn an_unmounted_log_is_not_taken_for_a_directory_that_went_back() {
    let room = scratch("unmounted");
    with_log_apart(&room, MONDAY);
    take(&room, "full --config zoo.cfg").is(0, &[]);
    shell(&room, "rm -r ssd").is(0, &[]);
    take(&room, "full --config zoo.cfg").is(1, &[]);
    assert_eq!(restore(&room, "full-1").is(0, &[]).err, "");
    with_log_apart(&room, TUESDAY);
    take(&room, "full --config zoo.cfg").is(0, &[]);
    told_in(&room, "prune vault --keep 1").is(0, &[]);
    assert_eq!(left(&room), "full-3");
}

#[test]
fn a_history_that_lacks_an_increment_is_not_whole() {
    let room = vault_of(&[
        ("full", EMPTY),
        ("incremental", MONDAY),
        ("incremental", TUESDAY),
    ]);
    shell(&room, "rm -r vault/inc-2; zablab inspect vault").is(1, &["inc-3 needs inc-2"]);
}

#[test]
fn a_restored_server_has_no_log_and_that_is_no_failure() {
    let room = vault_of(&[("full", MONDAY)]);
    restore(&room, "--until 1.3 --epoch 2").is(0, &[]);
    shell(&room, "rm -r data && mv out data").is(0, &[]);
    for verb in ["full", "incremental", "full"] {
        take(&room, &format!("{verb} --from data")).is(0, &["has no log"]);
    }
    // The log's folder was set aside, and the server has not yet made a new one.
    set_log_apart(&room, "data", "ssd/wal");
    fs::remove_dir(room.join("ssd/wal/version-2")).expect("ours");
    take(&room, "full --config zoo.cfg").is(0, &["has no log"]);
    restore(&room, "").is(0, &["is at 0x100000003"]);
}

#[test]
fn an_unreadable_backup_is_not_an_absent_one() {
    for accident in [
        ": > vault/late/manifest.json",
        "rm vault/late/manifest.json",
        "rm -r vault/late",
        ": > vault/late/manifest.json; rm vault/_catalog.json",
    ] {
        let room = vault_of(&[("full", EMPTY), ("incremental --as late", MONDAY)]);
        shell(&room, accident).is(0, &[]);
        all_say(&room, 1, &["late may be the newest backup"]);
        restore(&room, "full-1").is(0, &["late cannot be read"]);
        restore(&room, "--until 1.1").is(0, &["late cannot be read"]);
        back_up(&room, "full", TUESDAY).is(0, &["late cannot be read"]);
        restore(&room, "").is(0, &["is at 0x400000001"]);
        told_in(&room, "prune vault --keep 1").is(0, &[]);
        let [parent, child] = ["vault/full-1", "vault/late"].map(|it| room.join(it).exists());
        assert_eq!(parent, child, "{accident}");
    }
}

#[test]
fn the_order_does_not_depend_on_the_clock() {
    let room = vault_of(&[("full", EMPTY)]);
    tamper(&room.join("vault"), "full-1", |it| {
        (it["started_ms"], it["taken_ms"]) = (json!(1_i64 << 42), json!(1_i64 << 42));
    });
    assert_eq!(back_up(&room, "full", MONDAY).err, "");
    let next = back_up(&room, "incremental --json", TUESDAY).json();
    assert_eq!(next["backup"]["parent"], "full-2");
    assert_eq!(restore(&room, "").is(0, &["from inc-3"]).err, "");
    told_in(&room, "prune vault --keep 1 --dry-run").is(0, &["would remove full-1"]);

    fs::write(room.join("vault/_catalog.json"), "{").expect("ours");
    all_say(&room, 1, &["_catalog.json cannot be read"]);
    told_in(&room, "prune vault --keep 1").is(1, &["freed 0 bytes"]);
    back_up(&room, "full", TUESDAY).is(0, &["_catalog.json cannot be read"]);
    restore(&room, "").is(0, &["from full-4"]);
}

#[test]
fn the_clock_places_a_backup_that_an_earlier_release_has_added() {
    let room = vault_of(&[("full", EMPTY)]);
    let path = room.join("vault/_catalog.json");
    let catalog = fs::read(&path).expect("it was written");
    back_up(&room, "full", MONDAY).is(0, &[]);
    fs::write(&path, catalog).expect("ours");
    restore(&room, "").is(0, &["from full-2"]);
    tamper(&room.join("vault"), "full-2", |it| {
        it["taken_ms"] = json!(5)
    });
    restore(&room, "").is(0, &["from full-1"]);
}

#[test]
fn an_increment_on_a_chain_that_has_lost_a_file_is_refused() {
    for accident in [
        "rm vault/full-1/snapshot.0",
        ": > vault/inc-2/log.100000001",
    ] {
        let room = vault_of(&[("full", EMPTY), ("incremental", MONDAY)]);
        shell(&room, accident).is(0, &[]);
        let says = "is missing or has the wrong length";
        all_say(&room, 1, &[says]);
        back_up(&room, "incremental", TUESDAY).is(1, &[says, "Take a full backup"]);
    }
}

#[test]
fn a_stopped_member_shows_its_age_and_displaces_no_history() {
    let room = vault_of(&[("full", EMPTY), ("full", MONDAY)]);
    for _ in 0..4 {
        back_up(&room, "full", TUESDAY).is(0, &["last write was at 2026-01-01", " days ago"]);
        told_in(&room, "prune vault --keep 3").is(0, &[]);
    }
    assert_eq!(left(&room), "full-1 full-2 full-6");
}

#[test]
fn only_missing_parents_of_a_vault_get_a_warning() {
    let room = vault_of(&[("full", MONDAY)]);
    told_in(&room, "full --from data --to backup/zk1").is(0, &["backup did not exist"]);
    assert_eq!(told_in(&room, "full --from data --to backup/zk2").err, "");
}

#[test]
fn a_mistyped_point_is_refused_with_what_was_meant() {
    for (script, meant, typed) in [
        (MONDAY, "0x100000003", ["0x10000003", "0x1000000003"]),
        (TUESDAY, "0x400000001", ["0x40000001", "0x4000000001"]),
    ] {
        let room = vault_of(&[("full", script)]);
        let hint = format!("Did you mean {meant}?");
        for (name, typed) in [("", typed[0]), ("full-1", typed[0]), ("", typed[1])] {
            restore(&room, &format!("{name} --until {typed}")).is(1, &[&hint]);
            told_in(
                &room,
                &format!("verify --vault vault {name} --until {typed}"),
            )
            .is(1, &[&hint]);
        }
    }
    let room = vault_of(&[("full", &[START, ORDERS, ELECTIONS])]);
    for (asked, reached) in [
        ("0x0", "0x0,"),
        ("1.99", "0x100000005"),
        ("2.0", "0x100000005"),
    ] {
        restore(&room, &format!("--until {asked}")).is(0, &[&format!("is at {reached}")]);
    }
    told_in(&room, "verify --vault vault --until 1.99").is(0, &["has no transaction"]);
    restore(&room, "--before 20260101000001").is(2, &["2026-01-01T00:00:01Z"]);
    restore(&room, "--before 20260301").is(2, &["2026-03-01T00:00:00Z"]);
    restore(&room, "--before 2026010100000").is(0, &["ends before 2034"]);
}

/// For any user but root, all these commands have one user, and the owners agree anyway.
#[test]
fn what_root_adds_belongs_to_the_owner_of_the_vault() {
    let temporary = tempfile::tempdir().expect("there is a folder for temporary files");
    let (room, vault) = (temporary.path(), temporary.path().join("vault"));
    fs::set_permissions(room, fs::Permissions::from_mode(0o777)).expect("ours");
    export(room, EMPTY);
    let (data, v) = (room.join("data"), text(&vault));
    as_nobody(room, &["full", "--from", text(&data), "--to", v]).is(0, &[]);
    fs::remove_file(vault.join(".lock")).expect("ours");
    back_up(room, "full", MONDAY).is(0, &[]);
    told_in(room, "prune vault --keep 1").is(0, &["removed full-1"]);
    back_up(room, "incremental", TUESDAY).is(0, &[]);
    let owner = vault.metadata().expect("it exists").uid();
    assert_eq!(
        shell(room, &format!("find vault ! -user {owner}"))
            .is(0, &[])
            .out,
        ""
    );
    // The vault may be the root of a volume.
    shell(room, "mkdir -m 0 vault/lost+found").is(0, &[]);
    as_nobody(room, &["prune", v, "--keep", "1"]).is(0, &["full-2, inc-3: verified"]);
    shell(room, "chmod 0 vault/_pruned.json; rmdir vault/lost+found").is(0, &[]);
    let refused = as_nobody(room, &["prune", v, "--keep", "1"]);
    assert!(
        !refused
            .is(2, &["to its owner"])
            .err
            .contains("move it away")
    );
}

#[test]
fn a_full_disk_can_be_pruned() {
    let room = vault_of(&[("full", EMPTY), ("incremental", MONDAY), ("full", TUESDAY)]);
    let mount = "mkdir -p disk && mount -t tmpfs -o size=256k none disk";
    if shell(&room, &format!("unshare -rm sh -c '{mount}'")).code != 0 {
        return eprintln!("skipped, because this system gives no user a small file system");
    }
    let steps = format!(
        "{mount} && cp -r vault/* disk && ! cat /dev/zero > disk/filler && \
         zablab backup prune disk --keep 1 && zablab backup full --from data --to disk"
    );
    shell(&room, &format!("unshare -rm sh -c '{steps}'"))
        .is(0, &["removed full-1, inc-2", "full-4"]);
}
