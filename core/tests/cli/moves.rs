//! Tests that `zablab run --moves` tells what the page tells.

use std::fs;
use std::process::Command;

use crate::program::program;

#[test]
fn a_move_that_looks_back_at_an_earlier_step_is_told_in_full() {
    let script = "until quiet\nclient a server=1\nclient b server=2\nuntil quiet\n\
        b exists /x watch\nuntil quiet\nlate 2 b event 2s\na create /x\nrun 3s\n";
    let folder = tempfile::tempdir().expect("there is a folder for temporary files");
    let file = folder.path().join("late.zab");
    fs::write(&file, script).expect("it can be written to");
    let mut command = Command::new(program());
    let done = command.arg("run").arg(&file).arg("--moves").output();
    let text = String::from_utf8(done.expect("the program starts").stdout).expect("it is text");
    assert!(
        text.contains("The notification for /x is 2 s late"),
        "{text}"
    );
}
