//! Reads a lesson folder, and writes it as Markdown for `zablab lesson convert`.

use std::path::{Path, PathBuf};

use zablab_core::lab::lesson::{ConvertedFolder, Flaw};
use zablab_core::text;

use super::file::{is_markdown, text_of};
use super::unused;
use crate::output::file::write_together;
use crate::output::{self, CliError};

pub const FILES: [&str; 2] = ["scenario.zab", "scenario.toml"];

/// Converts the folder at `path`, which may also be one of its two files. The inner error is a
/// syntax error in them.
pub fn converted(path: &Path) -> Result<Result<ConvertedFolder, Flaw>, CliError> {
    let [script, texts] = FILES.map(|name| {
        let file = folder_of(path).join(name);
        let text = match file.try_exists() {
            Ok(false) => Err(text!(
                "there is no such file; name a lesson's .md file, or a lesson folder with both its files",
                "没有这个文件；请指定以 .md 结尾的课程文件，或两个文件齐全的课程文件夹"
            )),
            _ => text_of(&file),
        };
        text.map(|text| text.replace("\r\n", "\n").replace('\r', "\n"))
            .map_err(|why| CliError::at(&file, &why))
    });
    Ok(ConvertedFolder::of(&script?, &texts?))
}

fn folder_of(path: &Path) -> &Path {
    match path.is_file() {
        true => path.parent().unwrap_or(path),
        false => path,
    }
}

/// The folder is left unchanged, and no file is overwritten.
pub fn convert(path: &Path, file: Option<&Path>) -> Result<(), CliError> {
    let dir = folder_of(path);
    let describe = |flaw: &Flaw| format!("{}: {}", dir.join(&flaw.place).display(), flaw.what);
    let folder = converted(dir)?.map_err(|flaw| CliError::Input(describe(&flaw)))?;
    let lesson = match file {
        Some(file) if is_markdown(file) => file.to_owned(),
        Some(file) => {
            return Err(CliError::Input(format!(
                "{}: let the name end in .md",
                file.display()
            )));
        }
        None => beside(dir)?,
    };
    let ending = lesson.extension().unwrap_or_default().display();
    let translation = lesson.with_extension(format!("zh.{ending}"));
    let files = folder.files;
    write_together(&[
        (unused(&lesson)?, files.lesson),
        (unused(&translation)?, files.translation.unwrap_or_default()),
    ])?;
    // A check of the written files cannot find these any more.
    for flaw in &folder.flaws {
        eprintln!("{}", describe(flaw));
    }
    let (lesson, translation) = (lesson.display(), translation.display());
    output::print(&format!(
        "Wrote {lesson} and {translation}. Check them with\n  zablab lesson check {lesson}\n"
    ))
}

/// The default output path: `week7.md` for the folder `week7`, even if it was given as `.`.
fn beside(dir: &Path) -> Result<PathBuf, CliError> {
    let whole = match dir.file_name() {
        Some(_) => Ok(dir.components().collect()),
        None => dir.join(".").canonicalize(),
    };
    let whole = whole.map_err(|error| CliError::Input(format!("{}: {error}", dir.display())))?;
    Ok(whole.with_added_extension("md"))
}
