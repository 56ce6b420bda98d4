//! A command's exit code does not depend on whether its output is read.

use std::fs;
use std::io::{self, PipeWriter};
use std::path::Path;
use std::process::{Command, Stdio};

use tempfile::TempDir;

use crate::program::program;

const WRITES: &str = "ensemble servers=3 pre-alloc=4K\nuntil quiet\nclient a server=1\n\
    until quiet\nrepeat 9 {\na create /n$i\nrun 50ms\n}\n";
const HAND_IN: &str = include_str!("../../../tests/released/homework/hand-in-1.txt");
const TRACE: &str = include_str!("../../../tests/traces/3.8.0/fixed.json");

/// Each has its exit code. They run in this order, because some read what others wrote.
const COMMANDS: &[(i32, &str)] = &[
    (0, "--help"),
    (0, "completions bash"),
    (0, "run good.zab"),
    (0, "swarm --seeds 0..1"),
    (0, "lesson list"),
    #[cfg(unix)]
    (0, "lesson grade leader-dies hand-in.txt --csv /dev/stdout"),
    (0, "figure good.zab --out good.svg"),
    (0, "embed good.zab --picture --site http://127.0.0.1/"),
    (0, "backup list vault"),
    (0, "backup full --from good --to new/vault"),
    (1, "run failing.zab"),
    (1, "run failing.zab --json"),
    (1, "run failing.zab --moves"),
    (1, "run failing.zab --why"),
    (1, "run scripts"),
    (1, "shrink failing.zab"),
    (1, "explore unsafe.zab"),
    (1, "explore unsafe.zab --find"),
    (1, "figure failing.zab --out failing.svg"),
    (1, "embed failing.zab --site http://127.0.0.1/"),
    (1, "export failing.zab --server 1 --out exported"),
    (1, "lesson check failing.md"),
    (1, "replay failing.json"),
    (1, "recover damaged --check"),
    (1, "recover damaged --check --json"),
    (1, "inspect damaged"),
    (1, "inspect damaged --json"),
    (1, "diff good other"),
    (1, "boot damaged other"),
    (1, "backup full --from damaged --to second"),
    (1, "backup incremental --from damaged --to third"),
    (1, "backup run scheduled"),
    (1, "backup verify --vault vault"),
    (1, "backup restore --vault vault --to restored"),
    (1, "backup prune vault --keep 1"),
    (2, "run missing.zab"),
    (2, "no-such-verb"),
];

fn zablab(dir: &Path, line: &str) -> Command {
    let mut command = Command::new(program());
    command.args(line.split(' ')).current_dir(dir);
    command
}

/// A folder with the inputs of all commands.
fn inputs() -> TempDir {
    let folder = TempDir::new().expect("there is room for a temporary folder");
    let dir = folder.path();
    fs::create_dir(dir.join("scripts")).expect("a folder of the test");
    let failing = format!("{WRITES}expect absent /n1\n");
    let lesson = format!("# Title\n## Chapter\n```zab\n{failing}```\nText.\n");
    let without_fsync = "ensemble servers=3 force-sync=no\nuntil quiet\nclient a server=1\n\
        until quiet\na create /x\nuntil quiet\n";
    for (name, text) in [
        ("good.zab", WRITES),
        ("other.zab", &WRITES.replace("/n", "/other")),
        ("failing.zab", &failing),
        ("scripts/a.zab", WRITES),
        ("scripts/b.zab", &failing),
        ("unsafe.zab", without_fsync),
        ("failing.md", &lesson),
        (
            "failing.json",
            &TRACE.replacen("\"create\"", "\"delete\"", 1),
        ),
        ("hand-in.txt", HAND_IN),
        ("zoo.cfg", "dataDir=damaged\n"),
    ] {
        fs::write(dir.join(name), text).expect("a file of the test");
    }
    for line in [
        "export good.zab --server 1 --out good",
        "export good.zab --server 1 --out damaged",
        "export other.zab --server 2 --out other",
        "backup full --from good --to vault",
        "backup full --from damaged --to third",
        "backup init scheduled --config zoo.cfg --server-check off",
    ] {
        let output = zablab(dir, line).output().expect("it starts");
        assert!(output.status.success(), "{line}: {output:?}");
    }
    for copy in ["damaged/version-2", "vault/full-1"] {
        let log = dir.join(copy).join("log.100000001");
        let mut bytes = fs::read(&log).expect("it has a log");
        bytes[300] ^= 0xff;
        fs::write(log, bytes).expect("a file of the test");
    }
    fs::remove_file(dir.join("third/full-1/log.100000001")).expect("it has a log");
    folder
}

/// Its reader has gone before the command starts, so that even the first line finds it closed.
fn closed_pipe() -> PipeWriter {
    io::pipe().expect("there is a free descriptor").1
}

fn assert_exit_codes(stdout: fn() -> Stdio, stderr: fn() -> Stdio) {
    let folder = inputs();
    let wrong = COMMANDS.iter().filter_map(|&(code, line)| {
        let mut command = zablab(folder.path(), line);
        let status = command.stdout(stdout()).stderr(stderr()).status();
        let status = status.expect("it starts");
        (status.code() != Some(code)).then(|| format!("{line}: {status}, and not {code}"))
    });
    assert_eq!(Vec::from_iter(wrong), [""; 0]);
}

#[test]
fn these_are_the_exit_codes_if_all_output_is_taken() {
    assert_exit_codes(Stdio::null, Stdio::null);
}

#[test]
fn they_survive_a_closed_standard_output() {
    assert_exit_codes(|| closed_pipe().into(), Stdio::null);
}

#[test]
fn they_survive_if_standard_error_is_closed_too() {
    assert_exit_codes(|| closed_pipe().into(), || closed_pipe().into());
}

#[test]
#[cfg(target_os = "linux")]
fn output_that_a_full_disk_refuses_is_still_an_error() {
    let full = fs::File::options().write(true).open("/dev/full");
    let mut command = zablab(Path::new("."), "lesson list");
    let output = command.stdout(full.expect("Linux has it")).output();
    assert_eq!(output.expect("it starts").status.code(), Some(2));
}
