//! Turns dropped or picked files and folders into a flat list of files with unique paths.

use std::collections::{BTreeSet, VecDeque};

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    DataTransfer, File, FileList, FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry,
};
use zablab_lab::Lab;

use super::kind::is_named_like_archive;
use super::words::{Skipped, Skips};

/// The maximum number of files and directories that are visited.
pub(super) const ENTRIES_MAX: usize = 10_000;

/// What was dropped or picked.
pub enum Picked {
    /// Directories and files of a drop.
    Entries(Vec<FileSystemEntry>),
    /// Files with their paths.
    Files(Vec<(String, File)>),
}

impl Picked {
    /// The content of a drop. It can only be read while the drop event is being handled.
    pub(crate) fn dropped(transfer: &DataTransfer) -> Self {
        let items = transfer.items();
        let items = (0..items.length()).filter_map(|i| items.get(i));
        let entries = items.filter_map(|item| item.webkit_get_as_entry().ok().flatten());
        let entries: Vec<FileSystemEntry> = entries.collect();
        if entries.is_empty() {
            return Self::listed(transfer.files().as_ref());
        }
        Self::Entries(entries)
    }

    /// The files of a file input.
    pub(crate) fn listed(files: Option<&FileList>) -> Self {
        let of = |files: &FileList| {
            let all = (0..files.length()).filter_map(|i| files.get(i));
            all.map(|file| (path_of(&file), file)).collect()
        };
        Self::Files(files.map(of).unwrap_or_default())
    }

    /// The files, for a caller that does not report skipped ones.
    pub(crate) async fn plain_files(self) -> Vec<(String, File)> {
        self.files(&mut Skips::default()).await
    }

    /// Every file with its path.
    pub(crate) async fn files(self, skips: &mut Skips) -> Vec<(String, File)> {
        let files = match self {
            Self::Entries(entries) => return walk(entries, skips).await,
            Self::Files(files) => files,
        };
        let mut names = UsedNames::default();
        let named = |(path, file): (String, File)| Some((names.unique(&path, true, skips)?, file));
        files.into_iter().filter_map(named).collect()
    }
}

/// The path of a file inside the directory that was picked, or its name.
fn path_of(file: &File) -> String {
    let path = Reflect::get(file, &"webkitRelativePath".into()).ok();
    let path = path.and_then(|path| path.as_string()).unwrap_or_default();
    if path.is_empty() { file.name() } else { path }
}

/// The names already used in one drop.
#[derive(Default)]
struct UsedNames(BTreeSet<String>);

impl UsedNames {
    /// Makes a name unique. A second `data` or `zk.tar.gz` is taken to come from another server, and is renamed as in `data
    /// (2)`. A second `log.1` is skipped, with the result `None`: ZooKeeper would not read it under another name, and it is
    /// unknown which server it belongs to.
    fn unique(&mut self, name: &str, is_file: bool, skips: &mut Skips) -> Option<String> {
        let mut unique = name.to_owned();
        for number in 2.. {
            if self.0.insert(unique.clone()) {
                break;
            }
            if is_file && Lab::wants_file(name) && !is_named_like_archive(name) {
                skips.add(Skipped::Twice, name);
                return None;
            }
            unique = format!("{name} ({number})");
        }
        Some(unique)
    }
}

/// Collects the files of directories recursively.
async fn walk(entries: Vec<FileSystemEntry>, skips: &mut Skips) -> Vec<(String, File)> {
    let mut names = UsedNames::default();
    let named = |entry: FileSystemEntry| {
        Some((names.unique(&entry.name(), entry.is_file(), skips)?, entry))
    };
    let mut left: VecDeque<_> = entries.into_iter().filter_map(named).collect();
    let mut files = Vec::new();
    for _ in 0..ENTRIES_MAX {
        let Some((path, entry)) = left.pop_front() else {
            break;
        };
        if entry.is_directory() {
            let Some(inside) = inside(entry.unchecked_ref()).await else {
                skips.add(Skipped::Unreadable, &path);
                continue;
            };
            let inside = inside.into_iter();
            left.extend(inside.map(|entry| (format!("{path}/{}", entry.name()), entry)));
        } else {
            let entry: FileSystemFileEntry = entry.unchecked_into();
            let file = called(|done, failed| entry.file_with_callback_and_callback(done, failed));
            match file.await {
                Ok(file) => files.push((path, file.unchecked_into())),
                Err(_) => skips.add(Skipped::Unreadable, &path),
            }
        }
    }
    for (path, _) in &left {
        skips.add(Skipped::TooMany, path);
    }
    files
}

/// The entries of a directory, or `None` if the browser refuses. They arrive in batches, the last of which is empty.
async fn inside(directory: &FileSystemDirectoryEntry) -> Option<Vec<FileSystemEntry>> {
    let (reader, mut all) = (directory.create_reader(), Vec::new());
    while all.len() <= ENTRIES_MAX {
        let portion = called(|done, failed| {
            if let Err(error) = reader.read_entries_with_callback_and_callback(done, failed) {
                // Rejecting a promise cannot fail.
                let _ = failed.call1(&error, &error);
            }
        });
        let portion: Array = portion.await.ok()?.unchecked_into();
        if portion.length() == 0 {
            break;
        }
        all.extend(portion.iter().map(FileSystemEntry::from));
    }
    Some(all)
}

/// Turns a function with success and error callbacks into a future.
fn called(call: impl Fn(&Function, &Function)) -> JsFuture {
    let promise = Promise::new(&mut |done, failed| call(&done, &failed));
    JsFuture::from(promise)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[wasm_bindgen_test::wasm_bindgen_test(unsupported = test)]
    fn equal_names_are_made_different_or_get_a_note() {
        let (mut names, mut skips) = (UsedNames::default(), Skips::default());
        for (name, is_file, unique) in [
            ("log.tar", true, Some("log.tar")),
            ("log.tar (2)", false, Some("log.tar (2)")),
            ("log.tar", true, Some("log.tar (3)")),
            ("log.1", true, Some("log.1")),
            ("log.1", true, None),
        ] {
            assert_eq!(names.unique(name, is_file, &mut skips).as_deref(), unique);
        }
        assert!(skips.notes()[0].en.contains("twice: log.1."));
    }
}
