//! Lets `week7` stand for the lesson `week7.md`, unless that name means something else.

use std::path::{Path, PathBuf};

use zablab_core::text;

use super::file::is_markdown;
use super::{bundled, folder};
use crate::args::{CliVerb, LessonVerb};
use crate::output::CliError;

/// Adds `.md` to each name of a lesson among the arguments.
pub fn complete(verb: &mut CliVerb) {
    let (names, folder_wins): (Vec<&mut PathBuf>, _) = match verb {
        // These two take folders of scripts.
        CliVerb::Run(options) => (vec![&mut options.path], true),
        CliVerb::Explore(options) => (options.path.iter_mut().collect(), true),
        CliVerb::Live(options) => (options.script.iter_mut().collect(), false),
        CliVerb::Experiment(options) => (vec![&mut options.path], false),
        CliVerb::Export(options) => (vec![&mut options.path], false),
        CliVerb::Shrink(options) => (vec![&mut options.path], false),
        CliVerb::Figure(options) => (vec![&mut options.source], false),
        CliVerb::Embed(options) => (vec![&mut options.source], false),
        CliVerb::Lesson(options) => match &mut options.verb {
            LessonVerb::Check { lessons, .. } => (lessons.iter_mut().collect(), false),
            LessonVerb::Render(options) => (vec![&mut options.lesson], false),
            LessonVerb::Grade(options) => (vec![&mut options.lesson], false),
            _ => return,
        },
        _ => return,
    };
    for name in names {
        let file = name.with_added_extension("md");
        if file.is_file() && !is_taken(name) && !(folder_wins && name.is_dir()) {
            *name = file;
        }
    }
}

/// The file that `zablab lesson new` writes for a name. A name that is taken is refused, because
/// `zablab lesson check` would then pass its verdict on something else.
pub fn new_file(name: &Path) -> Result<PathBuf, CliError> {
    if is_markdown(name) {
        return Ok(name.to_owned());
    }
    let file = name.with_added_extension("md");
    if is_taken(name) {
        let why = text!(
            "a file or a lesson of this name is there already; choose another name, or write {file}",
            "已经有同名的文件或课程；请换一个名字，或写成 {file}"; file = file.display().to_string()
        );
        return Err(CliError::at(name, &why));
    }
    Ok(file)
}

/// Whether the name is that of a file, a lesson folder or a bundled lesson. The last must win,
/// because `zablab lesson render ID --markdown` writes an article called `ID.md`.
fn is_taken(name: &Path) -> bool {
    name.exists() && !name.is_dir()
        || folder::FILES.iter().any(|file| name.join(file).exists())
        || matches!(bundled::find(name), Ok(Some(_)))
}
