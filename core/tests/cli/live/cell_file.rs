//! What `zablab run` prints for the run file of a map's cell, and for binary values.

use std::process::Command;

use serde_json::{Value, json};
use zablab_core::base::{Instant, Text};
use zablab_core::live::{RequestFault, add_verdict};
use zablab_core::scenario::print;
use zablab_core::world::aim::Leg;
use zablab_tests::rig::cell_file;

use super::file_with;
use crate::program::program;

fn run(text: &str, options: &[&str]) -> String {
    let mut command = Command::new(program());
    command.args(["run", &file_with(text)]).args(options);
    let output = command.output().expect("it starts");
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).expect("it is text")
}

#[test]
fn the_verdict_comes_last_and_leaves_the_exit_code() {
    for (holds, sign) in [(false, '✗'), (true, '✓')] {
        let mut file = cell_file(RequestFault::Lose(Leg::Reply), 0);
        add_verdict(&mut file, &Text::new("It ends.", "结束。"), holds);
        let report: Value = serde_json::from_str(&run(&file, &["--json"])).expect("it is JSON");
        let recording = &report["recording"];
        let verdict = json!({"holds": holds, "sentence": {"en": "It ends.", "zh": "结束。"}});
        assert_eq!(recording["verdict"], verdict);
        let at = Instant(recording["faultAtUs"].as_u64().expect("it has struck") / 1_000 * 1_000);
        let end =
            format!("\n\n{sign} Recorded verdict: It ends.\n  The fault strikes at {at} s.\n");
        for options in [&[][..], &["--moves"]] {
            let printed = run(&file, options);
            assert!(printed.ends_with(&end), "{printed}");
        }
    }
}

#[test]
fn binary_values_are_hexadecimal_and_a_long_line_keeps_their_end() {
    let (path, two) = ("n".repeat(80), "0000000000000002");
    let script = format!("client a\na create /{path} hex:{two}\na get /{path}\nrun 2s\n");
    let printed = run(&script, &[]);
    for part in [format!(" hex:{two}\n"), format!("0x{two}, version 0")] {
        assert!(printed.contains(&part), "{printed}");
    }
}

#[test]
fn one_control_character_does_not_double_a_printed_text() {
    let text = "a".repeat(100) + "\u{1b}";
    assert!(print::bytes(text.as_bytes()).len() < 120);
}
