//! Generates the list of the lessons in `static/scenarios` for the Cargo feature `embedded`. Without that feature the build does
//! not depend on the lesson files, so editing a lesson does not rebuild the page.

#![allow(clippy::disallowed_methods, reason = "a build script reads files")]

use std::path::PathBuf;
use std::{env, fs};

fn main() {
    println!("cargo:rerun-if-changed=build.rs");
    if env::var_os("CARGO_FEATURE_EMBEDDED").is_none() {
        return;
    }
    let root = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo says where"));
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo says where to"));
    let home = root.join("../../../static/scenarios");
    println!("cargo:rerun-if-changed={}", home.display());
    let found = fs::read_dir(&home).expect("static/scenarios is part of the source tree");
    let names = found.map(|entry| entry.expect("it can be listed").file_name());
    let mut ids: Vec<String> = names
        .filter_map(|name| Some(name.to_str()?.strip_suffix(".md")?.to_owned()))
        .filter(|id| !id.contains('.'))
        .collect();
    ids.sort();
    let all: String = ids.iter().map(|id| scenario(id)).collect();
    fs::write(out.join("scenarios.rs"), format!("&[\n{all}]\n"))
        .expect("the build folder can be written");
}

fn scenario(id: &str) -> String {
    // The paths are resolved at compile time, because a build folder may be reused with another copy of the source tree.
    let [lesson, translation] = ["md", "zh.md"].map(|ending| {
        let place = format!("/../../../static/scenarios/{id}.{ending}");
        format!("include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {place:?}))")
    });
    format!("    Scenario {{ id: {id:?}, texts: [{lesson}, {translation}] }},\n")
}
