//! Reads the files of a Markdown lesson for the command line, and formats its problems with file and line.

use std::fs::File;
use std::future::ready;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use zablab_core::base::{Lang, Text};
use zablab_core::lab::course::without_waiting;
use zablab_core::lab::lesson::{
    self, FILE_BYTES_MAX, ImageFailures, Lesson, LessonFiles, LessonProblem,
};
use zablab_core::scenario::bytes_to_read;

use super::image::{Capitals, image_beside};
use crate::output::{CliError, io_reason, lang};

pub fn is_markdown(path: &Path) -> bool {
    lesson::is_markdown(&path.to_string_lossy())
}

/// A lesson file and the translation beside it.
pub struct LessonPaths {
    lesson: PathBuf,
    translation: Option<PathBuf>,
}

impl LessonPaths {
    /// Finds a lesson and its translation from the path of either one, because a shell pattern like `*.md` passes both.
    pub fn of(path: &Path) -> Self {
        let (stem, ending) = (
            path.with_extension(""),
            path.extension().unwrap_or_default(),
        );
        let beside = |stem: &Path, middle: &str| {
            let mut name = stem.as_os_str().to_owned();
            name.push(middle);
            name.push(ending);
            Some(PathBuf::from(name)).filter(|it| it.is_file())
        };
        let is_translation = stem.extension().is_some_and(|it| it == "zh" || it == "en");
        match beside(&stem.with_extension(""), ".").filter(|_| is_translation) {
            Some(lesson) => Self {
                lesson,
                translation: Some(path.to_owned()),
            },
            None => Self {
                lesson: path.to_owned(),
                translation: beside(&stem, ".zh.").or_else(|| beside(&stem, ".en.")),
            },
        }
    }

    /// Builds the paths of a lesson that belongs to a unit. `paths` are the lesson's file and its translation, relative to
    /// `folder`.
    pub fn in_folder(folder: &Path, paths: &[String]) -> Self {
        let mut paths = paths.iter().map(|it| folder.join(it));
        Self {
            lesson: paths.next().unwrap_or_default(),
            translation: paths.next(),
        }
    }

    /// The lesson's main file, which contains the script, as opposed to its translation.
    pub fn lesson(&self) -> &Path {
        &self.lesson
    }

    /// The language in the name of `path`, if that is the translation.
    pub fn translation_lang(&self, path: &Path) -> Option<Lang> {
        let stem = self
            .translation
            .as_ref()
            .filter(|it| *it == path)?
            .with_extension("");
        Some(if stem.extension()? == "zh" {
            Lang::Zh
        } else {
            Lang::En
        })
    }

    pub fn into_paths(self) -> impl Iterator<Item = PathBuf> {
        [self.lesson].into_iter().chain(self.translation)
    }

    /// The texts of both files.
    pub fn files(&self) -> Result<LessonFiles, CliError> {
        let text_of = |path: &Path| text_of(path).map_err(|why| CliError::at(path, &why));
        Ok(LessonFiles {
            lesson: text_of(&self.lesson)?,
            translation: self.translation.as_deref().map(text_of).transpose()?,
        })
    }

    /// Adds the images that the files show, which are read from the lesson's folder.
    pub fn with_images(
        &self,
        files: LessonFiles,
        capitals: Capitals,
    ) -> (LessonFiles, ImageFailures) {
        let loading =
            files.with_images(|address| ready(image_beside(&self.lesson, &address, capitals)));
        without_waiting(loading).expect("a folder answers at once")
    }

    /// The lesson, or all its problems as one failure.
    pub fn read(&self) -> Result<Lesson, CliError> {
        let (files, _) = self.with_images(self.files()?, Capitals::AsOnThisDisk);
        Lesson::read(files).map_err(|problems| {
            let lines: Vec<String> = problems.iter().map(|it| self.describe(it)).collect();
            CliError::Input(lines.join("\n"))
        })
    }

    /// A problem as compilers print it, so that an editor can jump to its line.
    pub fn describe(&self, problem: &LessonProblem) -> String {
        let translation = self.translation.as_ref().filter(|_| problem.in_translation);
        let file = translation.unwrap_or(&self.lesson).display();
        let what = labelled(&problem.what, problem.is_error);
        format!("{file}:{}: {what}", problem.line)
    }
}

pub fn labelled(what: &Text, is_error: bool) -> String {
    let label = match is_error {
        true => lang().pick("error: ", "错误："),
        false => lang().pick("warning: ", "警告："),
    };
    format!("{label}{}", what.get(lang()))
}

/// Reads and decodes a Markdown file, up to the size limit of a lesson.
pub fn text_of(path: &Path) -> Result<String, Text> {
    let most = bytes_to_read(FILE_BYTES_MAX);
    let bytes = start_of(path, most).map_err(|error| io_reason(&error))?;
    if bytes.len() > most {
        return Err(lesson::too_large());
    }
    lesson::text_of(&bytes)
}

/// Reads at most one byte more than `limit`, which is enough to reject a larger file.
pub fn start_of(path: &Path, limit: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    File::open(path)?
        .take(limit as u64 + 1)
        .read_to_end(&mut bytes)?;
    Ok(bytes)
}
