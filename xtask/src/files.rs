//! File operations whose errors name the path.

use std::path::Path;
use std::{fs, io};

pub(crate) fn failed(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("{}: {error}", path.display())
}

pub(crate) fn read(file: &Path) -> Result<String, String> {
    fs::read_to_string(file).map_err(failed(file))
}

/// Writes a file, and creates the folders above it.
pub(crate) fn write(file: &Path, content: impl AsRef<[u8]>) -> Result<(), String> {
    create_parent(file)?;
    fs::write(file, content).map_err(failed(file))
}

/// Copies a file, or a folder recursively.
pub(crate) fn copy(from: &Path, to: &Path) -> Result<(), String> {
    if !from.is_dir() {
        create_parent(to)?;
        return fs::copy(from, to).map(drop).map_err(failed(from));
    }
    fs::create_dir_all(to).map_err(failed(to))?;
    names(from)?
        .iter()
        .try_for_each(|name| copy(&from.join(name), &to.join(name)))
}

/// Removes a file or a folder, if it exists.
pub(crate) fn remove(path: &Path) -> Result<(), String> {
    match path.is_dir() {
        true => fs::remove_dir_all(path).map_err(failed(path)),
        false if path.exists() => fs::remove_file(path).map_err(failed(path)),
        false => Ok(()),
    }
}

/// Creates an empty folder at this path, after removing whatever is there.
pub(crate) fn clear(folder: &Path) -> Result<(), String> {
    remove(folder)?;
    fs::create_dir_all(folder).map_err(failed(folder))
}

/// The sorted names of a folder's entries.
pub(crate) fn names(folder: &Path) -> Result<Vec<String>, String> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder).map_err(failed(folder))? {
        let name = entry.map_err(failed(folder))?.file_name();
        names.push(name.to_string_lossy().into_owned());
    }
    names.sort();
    Ok(names)
}

/// The sorted paths of all files below a folder, relative to it and with `/`.
pub(crate) fn below(folder: &Path) -> Result<Vec<String>, String> {
    let mut paths = Vec::new();
    for name in names(folder)? {
        match folder.join(&name) {
            inner if inner.is_dir() => {
                paths.extend(below(&inner)?.iter().map(|it| format!("{name}/{it}")));
            }
            _ => paths.push(name),
        }
    }
    Ok(paths)
}

fn create_parent(file: &Path) -> Result<(), String> {
    file.parent()
        .map_or(Ok(()), |it| fs::create_dir_all(it).map_err(failed(it)))
}

/// A temporary folder with these files.
#[cfg(test)]
pub(crate) fn folder_with(files: &[(&str, &str)]) -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("a temporary folder");
    for (name, text) in files {
        write(&folder.path().join(name), text).expect("it can be written");
    }
    folder
}
