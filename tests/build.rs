//! Compiles the test scripts into the crate, because tests that run as wasm cannot read directories.
//!
//! Every `.zab` file below `tests/scripts` is included, so a new script needs no registration.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

const FOLDER: &str = "scripts";

fn main() {
    let package = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo sets it"));
    println!("cargo::rerun-if-changed=build.rs");
    let mut scripts = Vec::new();
    println!("cargo::rerun-if-changed={FOLDER}");
    collect(&package.join(FOLDER), FOLDER, &mut scripts);
    scripts.sort();
    let mut list = String::from("&[\n");
    for (name, path) in scripts {
        let place = path.strip_prefix(&package).expect("it lies there");
        let place = format!("/{}", place.display()).replace('\\', "/");
        // Resolve the path when the crate is compiled, because the build folder may be reused by another checkout.
        writeln!(
            list,
            "    ({name:?}, include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {place:?}))),"
        )
        .expect("writing to a string cannot fail");
    }
    list.push_str("]\n");
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    fs::write(out.join("scripts.rs"), list).expect("the build folder can be written to");
}

/// Collects the scripts below a folder, each with a relative name that is the same on every machine.
fn collect(folder: &Path, name: &str, scripts: &mut Vec<(String, PathBuf)>) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        let name = format!("{name}/{}", entry.file_name().to_string_lossy());
        if path.is_dir() {
            collect(&path, &name, scripts);
        } else if let Some(name) = name.strip_suffix(".zab") {
            scripts.push((name.to_owned(), path));
        }
    }
}
