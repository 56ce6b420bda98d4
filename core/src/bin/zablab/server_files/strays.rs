//! Finds snapshots and logs that lie near a server's directories, but not where it reads them.
//!
//! The server's own files cannot show that such data is unwanted: after a restore into the wrong
//! folder, it starts empty and writes new ones.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use zablab_core::model::Zxid;
use zablab_core::storage::judge::RestoreNote;
use zablab_core::storage::scan::zxid_in_name;

use super::data_dir::{self, STAGING};

/// How many levels of subfolders are searched.
const DEPTH: usize = 3;
/// How many folders are named, and how many files of each.
const NAMED: usize = 3;

/// A note for each folder with data that a server with these directories ignores. The level above
/// is searched only if `is_at_home`, because the surroundings of a copy say nothing about it.
pub fn notes(dirs: &[&PathBuf], is_at_home: bool) -> Vec<String> {
    let read: Vec<PathBuf> = dirs
        .iter()
        .flat_map(|dir| data_dir::version_2(dir))
        .collect();
    let is_restored = read.iter().any(|it| it.join(RestoreNote::FILE).is_file());
    let mut seen: BTreeSet<PathBuf> = read.iter().flat_map(fs::canonicalize).collect();
    dirs.iter()
        .flat_map(|dir| nearby(dir, is_at_home))
        .filter(|folder| fs::canonicalize(folder).is_ok_and(|real| seen.insert(real)))
        .filter_map(|folder| note(&folder, is_restored))
        .take(NAMED)
        .collect()
}

fn nearby(dir: &Path, is_at_home: bool) -> Vec<PathBuf> {
    let home = if dir.ends_with("version-2") {
        data_dir::home(dir)
    } else {
        dir.to_owned()
    };
    let mut level = vec![home.clone()];
    let mut found = level.clone();
    for _ in 0..DEPTH {
        let inside = level.iter().flat_map(fs::read_dir).flatten().flatten();
        level = inside.map(|entry| entry.path()).collect();
        // An unfinished restore has a message of its own.
        level.retain(|path| path.is_dir() && !path.ends_with(STAGING));
        level.sort();
        found.extend_from_slice(&level);
    }
    if is_at_home {
        found.extend([home.join(".."), home.join("../version-2")]);
    }
    found
}

fn note(folder: &Path, is_restored: bool) -> Option<String> {
    let mut names = data_dir::names_in(folder);
    names
        .retain(|name| zxid_in_name(name, "log").max(zxid_in_name(name, "snapshot")) >= Zxid::ZERO);
    names.sort();
    let files = match names.len() {
        0 => return None,
        1..=NAMED => names.join(", "),
        count => format!("{} and {} more", names[..NAMED].join(", "), count - NAMED),
    };
    // Copying these files back would skip the increments and the new epoch.
    if folder.join("manifest.json").is_file() {
        return Some(format!(
            "{} is a backup: name that folder to read it, or use zablab backup restore",
            folder.display()
        ));
    }
    // A restore begins with setting the old data aside, so going back to that would undo it.
    let next = match is_restored {
        true => "it uses the restored data instead",
        false => {
            "to start from it, stop the server, set its present files aside, and put these into \
             its version-2"
        }
    };
    Some(format!(
        "there is data in {}, where the server does not look: {files}; {next}",
        folder.display()
    ))
}
