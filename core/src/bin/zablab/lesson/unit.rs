//! Checks a unit, which is a sequence of lessons. The lessons are read from the unit's folder, and each is checked.

use std::path::Path;
use std::sync::Arc;

use zablab_core::base::Text;
use zablab_core::lab::Library;
use zablab_core::lab::course::{
    Course, FileReport, Reading, UnitSource, bundled, is_unit, without_waiting,
};
use zablab_core::lab::lesson::{Lesson, LessonFiles};

use super::file::{LessonPaths, text_of};
use super::image::{Capitals, image_beside};
use crate::output::CliError;

struct UnitFolder<'a> {
    dir: &'a Path,
    capitals: Capitals,
}

impl UnitSource for UnitFolder<'_> {
    async fn file(&self, path: &str) -> Result<String, Text> {
        text_of(&self.dir.join(path))
    }

    fn has(&self, path: &str) -> bool {
        self.dir.join(path).is_file()
    }

    async fn image(&self, path: &str, address: String) -> Option<Result<Vec<u8>, Text>> {
        // Only the folder of the file matters, so any name will do for the unit's own.
        let file = if path.is_empty() { "unit.md" } else { path };
        image_beside(&self.dir.join(file), &address, self.capitals)
    }

    async fn built_in(&self, id: &str) -> Result<Arc<Lesson>, Text> {
        bundled(&Library::default(), id)
    }
}

/// Reads a unit with its lessons, and plays them if `check_steps` is given.
pub fn read(paths: &LessonPaths, files: LessonFiles, check_steps: Option<u64>) -> Reading {
    let folder = UnitFolder {
        dir: paths.lesson().parent().unwrap_or(Path::new("")),
        capitals: match check_steps {
            Some(_) => Capitals::AsOnTheWeb,
            None => Capitals::AsOnThisDisk,
        },
    };
    without_waiting(Course::read(files, &folder, check_steps)).expect("a folder answers at once")
}

/// Checks a Markdown file, which is a lesson or a unit. For a unit, the result has the unit's own report first and then one for
/// each lesson file.
pub fn check(paths: LessonPaths) -> Result<Vec<(LessonPaths, FileReport)>, CliError> {
    let files = paths.files()?;
    if !is_unit(&files.lesson) {
        let (files, failures) = paths.with_images(files, Capitals::AsOnTheWeb);
        let mut report = check_lesson(files);
        failures.explain(&mut report.problems);
        return Ok(vec![(paths, report)]);
    }
    let folder = paths.lesson().parent().unwrap_or(Path::new("")).to_owned();
    let reading = read(&paths, files, Some(u64::MAX));
    let lessons = reading.lessons.into_iter();
    let lessons = lessons.map(|it| (LessonPaths::in_folder(&folder, &it.paths), it));
    Ok([(paths, reading.unit)].into_iter().chain(lessons).collect())
}

pub fn check_lesson(files: LessonFiles) -> FileReport {
    let (problems, holds, variants) = match Lesson::read(files) {
        Ok(lesson) => {
            let (checked, variants) = lesson.check_and_vary(u64::MAX);
            (checked.problems, checked.holds, variants)
        }
        Err(problems) => (problems, false, None),
    };
    FileReport {
        problems,
        holds,
        variants,
        ..FileReport::default()
    }
}
