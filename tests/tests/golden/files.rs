//! Finds the files that are tests, and names them.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The files of that kind at any depth below this folder of the package, in order.
pub fn below(folder: &str, extension: &str) -> BTreeSet<PathBuf> {
    let mut folders = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)];
    let mut found = BTreeSet::new();
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).expect("the folder can be read") {
            let path = entry.expect("the folder can be read").path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|it| it == extension) {
                found.insert(path);
            }
        }
    }
    found
}

pub fn stem(path: &Path) -> String {
    path.file_stem()
        .unwrap_or_default()
        .to_string_lossy()
        .into_owned()
}

/// The short name of a file: its folder and its own name, such as `election::NAME`.
pub fn short(path: &Path) -> String {
    let folder = path.parent().map(stem).unwrap_or_default();
    format!("{folder}::{}", stem(path))
}
