//! Released run files still replay, and `zablab live --json` prints what test fixtures read.

use std::net::SocketAddr;
use std::path::Path;

use serde_json::Value;
use zablab_core::live::{ReplayProgress, RunFileEnding};
use zablab_core::scenario::parse;
use zablab_tests::live::Live;
use zablab_tests::released::Release;
use zablab_tests::rig;

use crate::{each_entry, same, text};

/// The first release that had `zablab live`.
const RELEASE: &str = "932e9f6c";

#[test]
fn run_files_leave_the_znodes_that_their_clients_wrote() {
    each_entry(
        RELEASE,
        "run-files.json",
        |_| true,
        |release, path, claims| {
            let (replay, end) = rig::replayed(&release.text(path), u64::MAX);
            if end != ReplayProgress::Ended(RunFileEnding::Complete) || replay.is_edited() {
                return Err(format!("{end:?}, edited: {}", replay.is_edited()));
            }
            let mut runner = replay.runner().ok_or("it has not run")?.clone();
            let claims = parse(text(claims)).map_err(|error| error.to_string())?;
            for claim in claims.actions() {
                let played = runner.play(claim.clone(), &mut ());
                played.map_err(|error| format!("{error:?}"))?;
            }
            match runner.passed() {
                true => Ok(()),
                false => Err(format!("{:?}", runner.checks())),
            }
        },
    );
}

#[test]
fn typed_lines_get_the_same_json_answers() {
    for release in Release::since(RELEASE) {
        let output = release.lines("live/output.jsonl");
        let read = |line: &String| serde_json::from_str(line).expect("it is JSON");
        let output: Vec<Value> = output.iter().map(read).collect();
        let mut live = Live::start(Path::new(env!("CARGO_BIN_EXE_zablab")), &[]);
        assert_eq!(has_fields(&live.ready, &output[0]), Ok(()));
        let servers = [1, 2, 3].map(|id| live.server(id));
        assert_eq!(live.connect(), servers.join(","));
        assert!(
            servers
                .iter()
                .all(|server| server.parse::<SocketAddr>().is_ok())
        );
        let input = release.text("live/input.txt");
        assert_eq!(input.lines().count(), output.len() - 1);
        for (line, then) in input.lines().zip(&output[1..]) {
            assert_eq!(has_fields(&live.ask(line), then), Ok(()), "{line}");
        }
    }
}

/// A line may gain fields. Ports differ in each run and errors may be reworded, so of all texts
/// only `line` is compared.
fn has_fields(now: &Value, then: &Value) -> Result<(), String> {
    for (key, old) in then.as_object().expect("it is an object") {
        let new = now
            .get(key)
            .ok_or_else(|| format!("{now} has no `{key}`"))?;
        match (new, old) {
            (_, Value::Object(_)) => has_fields(new, old)?,
            (Value::Array(new), Value::Array(old))
                if new.len() == old.len() && old.iter().all(Value::is_object) =>
            {
                for (new, old) in new.iter().zip(old) {
                    has_fields(new, old)?;
                }
            }
            (Value::String(_), Value::String(_)) if key != "line" => {}
            _ => same(key, new, old)?,
        }
    }
    Ok(())
}
