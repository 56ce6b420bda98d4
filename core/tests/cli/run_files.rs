//! Tests what the verbs do with a run file, also after an editor or an accident has changed it.

use std::fs;
use std::process::Command;

use zablab_tests::rig::sample_file;

use crate::program::program;

/// Runs the program beside the file `x`, and asserts its exit code and a part of what it prints.
#[track_caller]
fn assert_says(file: impl AsRef<[u8]>, arguments: &str, code: i32, part: &str) {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    fs::write(dir.path().join("x"), file).expect("it can be written to");
    let done = Command::new(program())
        .current_dir(&dir)
        .args(arguments.split(' '))
        .output();
    let done = done.expect("the program starts");
    let said = String::from_utf8_lossy(&[done.stdout, done.stderr].concat()).into_owned();
    assert!(
        done.status.code() == Some(code) && said.contains(part),
        "{arguments}: {}: {said}",
        done.status
    );
}

#[test]
fn run_takes_its_usual_options_and_other_verbs_point_to_it() {
    let file = sample_file();
    assert_says(&file, "run x", 0, "as recorded");
    assert_says(
        &file,
        "run x --json",
        0,
        r#""recording":{"end":"complete","verified":true}"#,
    );
    assert_says(&file, "run x --moves", 0, "> beat ready");
    assert_says(&file, "run x --verbose", 0, "PROPOSAL");
    assert_says(&file, "run x --show detail", 0, "> outside c1 ping");
    assert_says(&file, "run x --as 3.8.0", 0, "I1 green");
    for other in [
        "replay x",
        "inspect x",
        "shrink x",
        "explore x",
        "figure x --out y.svg",
        "export x --server 1 --out y",
        "live x --port 0",
    ] {
        assert_says(&file, other, 2, "replay it with zablab run FILE");
    }
}

#[test]
fn what_editors_do_to_a_file_does_not_matter() {
    let file = sample_file();
    let windows = format!("\u{feff}{}", file.replace('\n', "\r\n"));
    let wide: Vec<u8> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let remarks = format!("# Group 7\n{}", file.replace('\n', "  \n\n# a remark\n"));
    for same in [
        windows.as_bytes(),
        &wide,
        remarks.as_bytes(),
        format!("# Group 7\n{windows}").as_bytes(),
        file.trim_end().as_bytes(),
    ] {
        assert_says(same, "run x", 0, "as recorded");
    }
}

#[test]
fn a_file_in_utf_16_is_read_up_to_an_odd_byte_and_to_the_same_limit() {
    let wide = |text: &str| -> Vec<u8> {
        let marked = format!("\u{feff}{text}");
        marked.encode_utf16().flat_map(u16::to_le_bytes).collect()
    };
    let odd = |text: &str| [wide(text), vec![b'#']].concat();
    assert_says(
        odd("run 1s\nrun"),
        "run x",
        2,
        "x:2:4: this character cannot be decoded",
    );
    let cut = sample_file().replace("zablab end", "# zablab end");
    assert_says(odd(&cut), "run x", 2, "breaks off");
    let script = |comments: usize| wide(&("# remark\n".repeat(comments) + "expect role 1 down"));
    assert_says(script(7_000), "run x", 1, "x:7001:");
    assert_says(script(8_000), "run x", 2, "bytes in a script");
}

#[test]
fn a_changed_file_is_never_taken_for_the_recorded_run() {
    let file = sample_file();
    let crash = 1 + file.lines().take_while(|it| *it != "crash 2 power").count();
    for (from, to, code, part) in [
        ("\"one\"", "\"two\"", 1, "was changed"),
        ("beat ready", "beat other", 1, "was changed"),
        ("crash 2 power", "restart 2", 1, "was changed"),
        ("steps=", "steps=1", 1, "the version of ZabLab that wrote"),
        (
            "crash 2 power",
            "crash 9 power",
            2,
            &format!("x:{crash}:7:"),
        ),
        ("crash 2 power", "run 1s", 2, "only commands and at lines"),
        ("zablab live 2", "zablab live 3", 2, "use a newer ZabLab"),
        ("zablab end", "# zablab end", 2, "breaks off"),
        ("zablab end", "zablab limit", 0, "only the beginning"),
    ] {
        assert_says(file.replace(from, to), "run x", code, part);
    }
    assert_says(file.repeat(2), "run x", 2, "remove what follows");
}
