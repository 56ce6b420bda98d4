//! Tests `zablab experiment`: its table, CSV, JSON and SVG, the scripts that it prints, and its
//! errors.

use std::fs;
use std::process::Command;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::program::program;

const VOTERS: &str = "# title: Voters <b>& co</b>
# vary: servers=3,5
# measure: messages, latency
ensemble servers=3 latency=2ms fsync=5ms
until quiet
client a server=1
until quiet
a create /x
until quiet
";

/// A folder with the script `e.zab`.
fn folder(script: &str) -> TempDir {
    let folder = tempfile::tempdir().expect("there is a folder for temporary files");
    fs::write(folder.path().join("e.zab"), script).expect("it can be written to");
    folder
}

/// Checks the exit code, and returns the output and then the errors.
#[track_caller]
fn zablab(folder: &TempDir, arguments: &str, code: i32) -> String {
    let mut command = Command::new(program());
    let done = command
        .current_dir(folder)
        .args(arguments.split(' '))
        .output();
    let done = done.expect("the program starts");
    let all = String::from_utf8([done.stdout, done.stderr].concat()).expect("it is text");
    assert_eq!(done.status.code(), Some(code), "{arguments}: {all}");
    all
}

#[test]
fn the_table_the_rows_and_the_plot_have_the_same_numbers() {
    let folder = folder(VOTERS);
    let table = zablab(&folder, "experiment e.zab --out e.svg", 0);
    let expected = "Voters <b>& co</b>

  servers  messages           latency, ms
        3         7 (7..7)             17 (17..17)
        5        13 (13..13)           17 (17..17)
";
    assert!(table.starts_with(expected), "{table}");
    let svg = fs::read_to_string(folder.path().join("e.svg")).expect("it was written");
    assert!(svg.contains(">13<") && svg.contains("&lt;b") && !svg.contains("<b>"));

    let csv = zablab(&folder, "experiment e.zab --csv", 0);
    let rows = Vec::from_iter(csv.lines());
    assert_eq!(rows[0], "servers,run,messages,latency-ms,failure");
    assert_eq!((rows.len(), rows[22]), (23, "5,11,13,17,"));

    let json = zablab(&folder, "experiment e.zab --json", 0);
    let json: Value = serde_json::from_str(&json).expect("it is JSON");
    assert_eq!(
        json["means"][1],
        json!({"value": "5", "messages": 13.0, "latency": 17.0})
    );
    assert_eq!(
        json["runs"][0],
        json!({"value": "3", "run": 1, "messages": 7.0, "latency": 17.0, "failure": null})
    );
    assert_eq!(
        json["measures"][1],
        json!({"name": "latency", "unit": "ms"})
    );
    assert!(zablab(&folder, "experiment e.zab --lang zh-CN", 0).contains("服务器数量"));
}

#[test]
fn options_replace_the_comments_also_in_a_lesson() {
    let lesson = format!(
        "# Costs\n\n```zab\nuntil quiet\n```\n\n## Count {{#count}}\n\nLook.\n\n```experiment\n{VOTERS}```\n"
    );
    let folder = folder(VOTERS);
    fs::write(folder.path().join("costs.md"), lesson).expect("it can be written to");
    for source in ["e.zab", "costs", "costs.md --chapter count"] {
        let arguments = format!("experiment {source} --vary fsync=1ms,9ms --measure latency --csv");
        let csv = zablab(&folder, &arguments, 0);
        assert!(
            csv.contains("\n1ms,1,13,") && csv.contains("\n9ms,1,21,"),
            "{csv}"
        );
    }
    let said = zablab(&folder, "experiment costs --chapter other", 2);
    assert!(
        said.ends_with("only these have an experiment: count\n"),
        "{said}"
    );
    assert!(zablab(&folder, "experiment voters-and-observers", 0).contains("25 (25..25)"));
}

#[test]
fn a_failed_run_is_named_and_its_script_fails_too() {
    let folder = folder(&format!("{VOTERS}expect leader 3\n"));
    let table = zablab(&folder, "experiment e.zab", 1);
    assert!(
        table.contains("11 of 22") && table.contains("--run 5:1 fails. Line 10 of its script: "),
        "{table}"
    );
    let csv = zablab(&folder, "experiment e.zab --csv", 1);
    assert_eq!(csv.matches("does not hold").count(), 11, "{csv}");
    for (run, code) in [("3:1", 0), ("5:1", 1)] {
        let script = zablab(&folder, &format!("experiment e.zab --run {run}"), 0);
        fs::write(folder.path().join("one.zab"), script).expect("it can be written to");
        assert!(zablab(&folder, "run one.zab", code).contains("> reseed 1"));
    }
}

#[test]
fn bad_input_is_told_with_its_place_and_the_next_step() {
    let folder = folder(&VOTERS.replace("messages,", "mesages,"));
    fs::write(folder.path().join("plain.zab"), "run 1s\n").expect("it can be written to");
    for (arguments, said) in [
        ("e.zab", "e.zab:3:1: expected a measure"),
        (
            "e.zab --measure lost --vary sevrers=3,5",
            "did you mean \"servers\"?",
        ),
        ("e.zab --measure lost --vary servers", "like servers=3,5,7"),
        ("e.zab --measure lost --run 4:1", "choose one of 3, 5"),
        ("e.zab --run 3:12", "a run from 1 to 11"),
        ("e.zab --out e.png", "must end in .svg"),
        ("e.zab --csv --json", "--csv"),
        ("plain.zab", "plain.zab:1:1: an experiment needs a comment"),
        ("absent.zab", "absent.zab: "),
        ("leader-dies", "has no experiment block"),
    ] {
        let all = zablab(&folder, &format!("experiment {arguments}"), 2);
        assert!(all.contains(said), "{arguments}: {all}");
    }
    zablab(&folder, "run e.zab", 0);
}
