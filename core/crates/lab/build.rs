//! Finds the scenarios: every folder of `static/scenarios` that holds a script is compiled in. What the gallery needs of
//! each is written beside it, so that no file has to be read for that.

use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    let root = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo says where"));
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo says where to"));
    let home = root.join("../../../static/scenarios");
    println!("cargo:rerun-if-changed={}", home.display());
    println!("cargo:rerun-if-changed=build.rs");
    let found = fs::read_dir(&home).expect("static/scenarios is part of the source tree");
    let dirs = found.map(|entry| entry.expect("it can be listed").path());
    let mut dirs: Vec<PathBuf> = dirs
        .filter(|dir| dir.join("scenario.zab").is_file())
        .collect();
    dirs.sort();
    let all: String = dirs.iter().map(|dir| one(dir)).collect();
    let text =
        format!("/// Every built-in scenario.\npub const SCENARIOS: &[Scenario] = &[\n{all}];\n");
    fs::write(out.join("scenarios.rs"), text).expect("the build folder can be written");
}

fn one(dir: &Path) -> String {
    let id = dir.file_name().expect("a folder has a name");
    let id = id.to_string_lossy();
    let read = |name: &str| fs::read_to_string(dir.join(name)).unwrap_or_default();
    let (script, texts) = (read("scenario.zab"), read("scenario.toml"));
    let head = texts.split("\n[").next().unwrap_or_default();
    let has_write = texts.lines().any(|line| line.trim() == "[write]");
    let settings = script.lines().find(|line| line.starts_with("ensemble"));
    let mut settings = settings.unwrap_or_default().split_whitespace();
    let release = settings.find_map(|word| word.strip_prefix("profile="));
    // The build folder may outlive this copy of the source tree.
    let file = |name: &str| {
        let place = format!("/../../../static/scenarios/{id}/{name}");
        format!("|| include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {place:?}))")
    };
    format!(
        "    Scenario {{ id: {id:?}, head: {head:?}, release: {release:?}, has_write: {has_write}, script: {}, texts: {} }},\n",
        file("scenario.zab"),
        file("scenario.toml"),
    )
}
