//! Helpers that run the program and compare the trees that it prints.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

pub fn program() -> &'static Path {
    Path::new(env!("CARGO_BIN_EXE_zablab"))
}

/// Runs `zablab VERB … --json`, and returns the JSON that it prints, whatever its exit code is. If it prints no JSON, the
/// error has its exit status and error message.
pub fn zablab(verb: &str, dirs: &[PathBuf], options: &[&str]) -> Result<Value, String> {
    let mut command = Command::new(program());
    let done = command.arg(verb).args(dirs).args(options).arg("--json");
    let done = done.output().map_err(|e| e.to_string())?;
    serde_json::from_slice(&done.stdout).map_err(|e| {
        let words = String::from_utf8_lossy(&done.stderr);
        format!("{verb}: {}: {e}: {words}", done.status)
    })
}

/// Describes the first three paths at which two trees differ. The list is empty if the trees are equal.
pub fn differences(wanted: &Value, got: &Value) -> Vec<String> {
    let (Value::Object(wanted), Value::Object(got)) = (wanted, got) else {
        return vec!["one of them is no tree".to_owned()];
    };
    let mut paths: Vec<&String> = wanted.keys().chain(got.keys()).collect();
    paths.sort();
    paths.dedup();
    let differs = |path: &&String| wanted.get(*path) != got.get(*path);
    let tell = |path: &String| {
        let (wanted, got) = (wanted.get(path), got.get(path));
        format!("{path}: wanted {wanted:?}, got {got:?}")
    };
    paths
        .into_iter()
        .filter(differs)
        .take(3)
        .map(tell)
        .collect()
}
