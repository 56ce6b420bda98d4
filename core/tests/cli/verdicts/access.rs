//! Tests that the program reports files and directories that a server could not write to. It is run as a non-root user.

use std::fs::{self, Permissions};
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::Command;

use super::{Done, member, put};
use crate::program::program;

/// The user and the group `nobody`.
const NOBODY: u32 = 65_534;

fn set_mode(path: &Path, mode: u32) {
    fs::set_permissions(path, Permissions::from_mode(mode)).expect("the test owns it");
}

#[test]
fn a_directory_that_the_user_cannot_write_to_stops_the_server() {
    // Use the system's temporary directory, because the user `nobody` may have no access to the build folder.
    let room = tempfile::tempdir().expect("a folder of the test");
    let home = room.path();
    // Copy the program with `cp`. If this process wrote the file, a child of a parallel test could inherit it while it is open, and
    // running the copy would fail with "Text file busy".
    let copied = Command::new("cp").arg(program()).arg(home).status();
    assert!(copied.expect("cp runs").success());
    member(&home.join("data"), "1");
    for dir in ["fresh", "log/version-2", "conf"] {
        fs::create_dir_all(home.join(dir)).expect("a folder of the test");
    }
    let lines = "initLimit=1\nsyncLimit=1\ndataDir=data\nserver.1=zk1:1:2\nserver.2=zk2:1:2\n";
    let reconfig = format!("{lines}reconfigEnabled=true");
    put(&home.join("conf/zoo.cfg"), reconfig);
    put(
        &home.join("fresh.cfg"),
        "dataDir=fresh\ndatadir.autocreate=false",
    );
    let opened = Command::new("chmod")
        .arg("-R")
        .arg("a+rwX")
        .arg(home)
        .status();
    assert!(opened.expect("chmod runs").success());
    let is_root = home.metadata().expect("it is there").uid() == 0;
    let run = |line: &str| {
        let mut command = Command::new(home.join("zablab"));
        command.args(line.split(' ')).current_dir(home);
        if is_root {
            command.uid(NOBODY).gid(NOBODY);
        }
        Done::of(&mut command)
    };
    for (dir, line) in [
        ("data/version-2", "recover --check data"),
        ("fresh", "recover --check fresh"),
        ("log/version-2", "recover --check fresh:log"),
        ("conf", "recover --check --config conf/zoo.cfg"),
    ] {
        run(line).is(0, &["not judged: whether the server may", "another user"]);
        set_mode(&home.join(dir), 0o555);
        run(line).is(1, &["does not start", dir, "may not write", "mode 555"]);
        run(&line.replace(" --check", "")).is(0, &["starts at"]);
        set_mode(&home.join(dir), 0o777);
    }
    run("recover --check --config fresh.cfg").is(1, &["datadir.autocreate"]);
    if is_root {
        set_mode(&home.join("data/version-2"), 0o555);
        super::run(home, "recover --check data").is(0, &["than root", "owner 0", "mode 555"]);
    }
}
