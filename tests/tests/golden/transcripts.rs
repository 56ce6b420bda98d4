//! Each file below `transcripts/` lists a reader's actions, and what the page tells them after
//! each. `transcripts/README.md` describes the format.

use std::fs;
use std::path::Path;

use libtest_mimic::{Failed, Trial};

use crate::expected::{self, LINES_MAX};
use crate::files;
use crate::reader::Reader;

pub fn trials() -> Vec<Trial> {
    let paths = files::below("transcripts", "txt");
    assert!(!paths.is_empty(), "there are no transcripts");
    let of_files = paths.into_iter().map(|path| {
        let name = format!("transcript::{}", files::short(&path));
        Trial::test(name, move || is_up_to_date(&path))
    });
    let of_runner = [
        Trial::test(
            "transcript::only_the_output_is_rewritten",
            only_the_output_is_rewritten,
        ),
        Trial::test(
            "transcript::a_wrong_command_fails_with_its_line",
            a_wrong_command_fails_with_its_line,
        ),
    ];
    of_files.chain(of_runner).collect()
}

fn is_up_to_date(path: &Path) -> Result<(), Failed> {
    let text = rewritten(&fs::read_to_string(path)?)
        .map_err(|(line, why)| format!("{}:{line}: {why}", path.display()))?;
    match text.lines().count() {
        0..=LINES_MAX => expected::compare(path, &text),
        count => Err(format!(
            "{count} lines are too many to read, at most {LINES_MAX}; `briefly` leaves moves out"
        )
        .into()),
    }
}

/// The transcript with the output of this run, or the number of a line and what is wrong with it.
fn rewritten(transcript: &str) -> Result<String, (usize, String)> {
    if !transcript.starts_with("# ") {
        return Err((1, "no comment says what the transcript shows".to_owned()));
    }
    let written = (1..).zip(transcript.lines());
    let mut written = written.filter(|(_, it)| !it.starts_with(' ')).peekable();
    let (mut reader, mut lines) = (Reader::new(), Vec::new());
    while let Some((number, line)) = written.next() {
        lines.push(line.to_owned());
        if line.is_empty() || line.starts_with('#') {
            continue;
        }
        let mut script = String::new();
        while let Some((_, quoted)) = written.next_if(|(_, it)| it.starts_with('|')) {
            lines.push(quoted.to_owned());
            script.extend([quoted[1..].trim_start(), "\n"]);
        }
        let told = reader.follow(line, &script).map_err(|why| (number, why))?;
        // The indentation is what marks a line as output, so even the longest label gets some.
        let indented = |(label, text)| format!("  {label:>7}  {text}");
        lines.extend(told.into_iter().map(indented));
    }
    Ok(lines.join("\n") + "\n")
}

fn only_the_output_is_rewritten() -> Result<(), Failed> {
    let written = "# First.\n\nscript\n| until quiet\n| beat start\n| crash 1 power\n# Last.\n";
    let fresh = rewritten(written).expect("it is valid");
    let kept = fresh.lines().filter(|it| !it.starts_with(' '));
    assert!(kept.eq(written.lines()) && fresh != written, "{fresh}");
    let stale = fresh.replace("# Last.", "  Outdated.\n# Last.");
    assert_eq!(rewritten(&stale.replace('\n', "\r\n")), Ok(fresh));
    Ok(())
}

fn a_wrong_command_fails_with_its_line() -> Result<(), Failed> {
    for command in [
        "opne sandbox-3",
        "open no-such-lesson",
        "language fr",
        "script",
        "script\n| crash",
        "script\n| expect leader 1",
        "play\n| run 1s",
        "do run 1s",
        "do restart 1",
        "quietly do restart 1",
        "press S9 crash-power",
        "press S1 restart",
        "press vault incremental",
        "step twice",
        "go nowhere",
        "answer 1",
        "without 1",
        "undo",
    ] {
        let failure = rewritten(&format!("# Why.\nopen sandbox-3\n  Output.\n{command}\n"));
        assert_eq!(failure.map_err(|(line, _)| line), Err(4), "{command}");
    }
    Ok(())
}
