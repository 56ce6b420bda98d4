//! The operations on whole folders that `xshell` lacks, and its file operations for code that runs no commands.

use std::path::Path;

pub(crate) fn read(file: &Path) -> Result<String> {
    Ok(Shell::new()?.read_file(file)?)
}

use anyhow::Result;
use xshell::Shell;

/// Writes a file, and creates the folders above it.
pub(crate) fn write(file: &Path, content: impl AsRef<[u8]>) -> Result<()> {
    Ok(Shell::new()?.write_file(file, content)?)
}

/// Removes a file or a folder, if it exists.
pub(crate) fn remove(path: &Path) -> Result<()> {
    Ok(Shell::new()?.remove_path(path)?)
}

/// Copies a file, or a folder recursively.
pub(crate) fn copy(from: &Path, to: &Path) -> Result<()> {
    if from.is_dir() {
        let inner = |name: &String| copy(&from.join(name), &to.join(name));
        return names(from)?.iter().try_for_each(inner);
    }
    let sh = Shell::new()?;
    sh.create_dir(to.with_file_name(""))?;
    Ok(sh.copy_file(from, to)?)
}

/// Creates an empty folder at this path, after removing whatever is there.
pub(crate) fn clear(folder: &Path) -> Result<()> {
    remove(folder)?;
    Shell::new()?.create_dir(folder)?;
    Ok(())
}

/// The sorted names of a folder's entries.
pub(crate) fn names(folder: &Path) -> Result<Vec<String>> {
    let paths = Shell::new()?.read_dir(folder)?;
    let names = paths.iter().filter_map(|path| path.file_name());
    Ok(names.map(|it| it.to_string_lossy().into_owned()).collect())
}

/// The sorted paths of all files below a folder, relative to it and with `/`.
pub(crate) fn below(folder: &Path) -> Result<Vec<String>> {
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

/// A temporary folder with these files.
#[cfg(test)]
pub(crate) fn folder_with(files: &[(&str, &str)]) -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("a temporary folder");
    for (name, text) in files {
        write(&folder.path().join(name), text).expect("it can be written");
    }
    folder
}
