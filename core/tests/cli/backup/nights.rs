//! Builds small vaults from scripts, for the tests of choosing, listing and pruning.

use std::fs;
use std::path::{Path, PathBuf};

use super::{Told, told_in};
use crate::datadirs::scratch;
use crate::verdicts::run;

/// Its only transaction is 0x100000001.
pub const EMPTY: &[&str] = &[START];
/// It ends at 0x100000005.
pub const MONDAY: &[&str] = &[START, ORDERS];
/// It continues Monday with a write in each of three epochs, and a snapshot at 0x400000001.
pub const TUESDAY: &[&str] = &[START, ORDERS, ELECTIONS, "snapshot 1\nrun 1s\n"];

pub const START: &str = "ensemble servers=3\nuntil quiet\nclient a\nuntil quiet\n";
pub const ORDERS: &str = "repeat 4 {\na create /order-$i \"paid\"\nuntil quiet\nrun 1s\n}\n";
pub const ELECTIONS: &str = "repeat 3 {\ncrash 2 process\ncrash 3 process\nrestart 2\nrestart 3\n\
    run 5s\nuntil quiet\na set /order-1 \"$i\"\nuntil reply a OK\n}\nuntil quiet\n";

/// A folder whose `vault` has a backup of `data` for each verb and script.
pub fn vault_of(nights: &[(&str, &[&str])]) -> PathBuf {
    let room = scratch("nights");
    for (verb, script) in nights {
        back_up(&room, verb, script).is(0, &[]);
    }
    room
}

/// Replaces `data` with the disk that the script leaves on the first server.
pub fn export(room: &Path, script: &[&str]) {
    fs::write(room.join("day.zab"), script.concat()).expect("a file of the test");
    let _ = fs::remove_dir_all(room.join("data"));
    let exported = run(room, "export day.zab --server 1 --out data");
    assert_eq!(exported.code, 0, "{}", exported.told);
}

pub fn back_up(room: &Path, verb: &str, script: &[&str]) -> Told {
    export(room, script);
    told_in(room, &format!("{verb} --from data --to vault"))
}

pub fn restore(room: &Path, options: &str) -> Told {
    let _ = fs::remove_dir_all(room.join("out"));
    told_in(room, &format!("restore --vault vault --to out {options}"))
}

pub fn damage(room: &Path, file: &str) {
    let path = room.join("vault").join(file);
    let mut bytes = fs::read(&path).expect(file);
    bytes[0] ^= 8;
    fs::write(path, bytes).expect("ours");
}

/// Adds a backup with the files and the manifest of another.
pub fn copy(room: &Path, from: &str, to: &str, change: impl FnOnce(&mut serde_json::Value)) {
    let vault = room.join("vault");
    fs::create_dir(vault.join(to)).expect("a folder of the test");
    for file in fs::read_dir(vault.join(from)).expect(from).flatten() {
        fs::copy(file.path(), vault.join(to).join(file.file_name())).expect("copied");
    }
    super::tamper(&vault, to, |manifest| {
        manifest["id"] = to.into();
        change(manifest);
    });
}
