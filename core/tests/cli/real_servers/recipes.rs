//! Runs the shell blocks of the course on backup and recovery, as printed, on real servers.
//!
//! `tests/oracle/backups/drills.py` says what each must do.

use std::ffi::OsString;
use std::fs;
use std::io::{self, Write};

use zablab_core::lab::scenarios::SCENARIOS;
use zablab_core::lab::{Group, Lab};
use zablab_tests::{Extent, scripts, sweep};

use super::{run_oracle, side_by_side};
use crate::program::program;

/// A backup, a restore to a point in time, and a recovery by hand.
const SAMPLE: [&str; 3] = ["full-and-incremental", "undo-a-delete", "manual-recovery"];

/// The shell blocks in one of a lesson's files. A block in an unknown language is an error,
/// because commands in it would escape these tests.
fn blocks(id: &str, extension: &str) -> Vec<String> {
    let file = scripts::lesson(id).with_extension(extension);
    let text = fs::read_to_string(file).expect("it is bundled");
    let fenced = text.split("```").skip(1).step_by(2);
    let shell = fenced.filter_map(|block| match block.split_once(['\n', ' ']) {
        Some(("sh", code)) => Some(code.to_owned()),
        Some(("experiment" | "lesson" | "map" | "task" | "write" | "zab", _)) => None,
        Some(("java" | "properties" | "python", _)) => None,
        _ => panic!("{id}.{extension}: commands belong in an `sh` block:\n{block}"),
    });
    shell.collect()
}

fn commands(block: &str) -> Vec<&str> {
    let lines = block.lines().filter(|it| !it.trim().starts_with('#'));
    lines
        .map(|it| it.split_once(" # ").map_or(it, |(code, _)| code.trim_end()))
        .collect()
}

#[test]
fn both_languages_have_the_same_commands() {
    let mut compared = 0;
    for id in SCENARIOS.iter().map(|it| it.id) {
        let (english, chinese) = (blocks(id, "md"), blocks(id, "zh.md"));
        assert_eq!(english.len(), chinese.len(), "{id}");
        for (english, chinese) in english.iter().zip(&chinese) {
            assert_eq!(commands(english), commands(chinese), "{id}");
            compared += 1;
        }
    }
    assert!(compared >= 21, "only {compared} blocks");
}

/// A server that closes the connection with a newline unread resets it, and `nc` may then print
/// nothing.
#[test]
fn four_letter_words_are_sent_without_a_newline() {
    for id in SCENARIOS.iter().map(|it| it.id) {
        let code = blocks(id, "md").concat();
        for line in code.lines().filter(|it| it.contains("| nc ")) {
            assert!(line.contains("printf "), "{id}: {line}");
        }
    }
}

sweep!(
    #[ignore = "starts real servers: cargo xtask test oracle"]
    every_recipe_does_what_its_lesson_says
);
fn every_recipe_does_what_its_lesson_says(extent: Extent) {
    let cards = Lab::gallery();
    let course = cards.iter().filter(|it| it.group == Group::Persistence);
    let ids: Vec<&str> = course.map(|it| it.id.as_str()).collect();
    assert!(ids.len() >= 12, "only {ids:?}");
    let ids = extent.pick(SAMPLE.to_vec(), ids);
    let failures = side_by_side(&ids, |id| {
        let mut args: Vec<OsString> = vec![program().into(), id.into()];
        args.extend(blocks(id, "md").into_iter().map(OsString::from));
        let skipped =
            run_oracle("backups/follow.py", args).map_err(|why| format!("{id}: {why}"))?;
        for why in skipped.as_array().expect("a list") {
            // Unlike `eprintln!`, this is also shown when the test passes.
            let note = format!("{id}: skipped {why}\n");
            io::stderr().write_all(note.as_bytes()).expect("a note");
        }
        Ok(())
    });
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
