//! A unit is a sequence of lessons that a teacher has put together, with one overall score. The code calls it a "course", because
//! the name [`crate::Unit`] is taken by the step size of playback.
//!
//! `listing` parses the unit's file (`unit.md` and its translation) into links to lessons. `reading` loads these lessons from a
//! [`UnitSource`], such as a folder, a web site or a link, and builds the [`Course`]. A [`UnitRecord`] holds one reader's progress in it.

mod built_in;
mod built_in_unit;
mod lecture;
mod link;
mod listing;
mod reading;
pub(super) mod record;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::sync::Arc;

pub use crate::content::gallery::WRITE_AHEAD;
pub use built_in::{SHELVES, further, lessons_of, on_shelf, recommended};
pub use built_in_unit::BuiltInUnit;
pub use built_in_unit::as_unit;
pub use lecture::Lecture;
pub use listing::{is_unit, normalized};
pub use reading::{FileReport, Reading, UnitSource, bundled, without_waiting};
pub use record::{Score, UnitRecord};

use crate::content::lesson::{Introduction, Lesson, LessonFiles, Prose};
use crate::{Handout, Lab, Question};
use zablab_store::base::Text;
use zablab_view::Lang;

/// The maximum number of lessons that a unit may list.
pub(crate) const LESSONS_MAX: usize = 50;
/// The limit on the total size of the lesson files of a unit without their images, in bytes.
pub(crate) const COURSE_BYTES_MAX: usize = 1024 * 1024;
/// The limit on the total size of their images.
const IMAGES_BYTES_MAX: usize = 12 << 20;

/// A unit: a sequence of lessons that a teacher has put together, with all of them loaded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Course {
    /// The unit's title. Without a translation, it is the same in both languages.
    pub title: Text,
    /// The language of the text, or `None` if it is available in both English and Chinese.
    pub lang: Option<Lang>,
    /// The text above the list of lessons.
    pub above: Prose,
    /// The text below the list of lessons, up to the first `##` heading.
    pub below: Prose,
    /// The lessons in order. There is at least one.
    pub parts: Vec<UnitEntry>,
    /// The files that the unit was read from.
    pub files: CourseFiles,
}

/// One entry of a unit: a lesson, with the title and note that the unit gives it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnitEntry {
    /// The text of the link to the lesson.
    pub title: Text,
    /// The text that follows the link in the unit's list.
    pub note: Text,
    /// Where the link leads.
    pub target: LinkTarget,
    pub lesson: Arc<Lesson>,
}

impl UnitEntry {
    pub(crate) fn questions(&self) -> impl Iterator<Item = &Question> {
        self.lesson.graded_questions()
    }
}

/// What a link in a teacher's list of lessons points to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LinkTarget {
    /// A path relative to the unit's folder.
    File(String),
    /// The id of a built-in lesson, such as `leader-dies` in the link `?s=leader-dies`.
    BuiltIn(String),
}

/// The Markdown files of a unit and of its lessons. Built-in lessons are not included.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CourseFiles {
    /// The unit's own file, and its translation.
    pub unit: LessonFiles,
    /// The lesson files, by their paths relative to the unit's folder.
    pub lessons: BTreeMap<String, String>,
}

impl Course {
    /// Runs each lesson for its handout, which is `None` if the script cannot be run. With a reader's `record`, each handout
    /// ends at the first question that has no result yet.
    pub fn handouts(&self, record: Option<&UnitRecord>) -> Vec<Option<Handout>> {
        let scores = record.map(UnitRecord::scores);
        let handout = |(at, part): (usize, &UnitEntry)| {
            let answered = (scores.as_ref()).map(|all| all.get(at).map_or(0, |it| it.answered));
            Handout::of_lesson(&part.lesson, answered)
        };
        self.parts.iter().enumerate().map(handout).collect()
    }

    /// The language tags, such as `es`, of the unit's own text as it is shown with English and with Chinese controls.
    pub fn lang_tags(&self) -> [String; 2] {
        let LessonFiles {
            lesson,
            translation,
        } = &self.files.unit;
        let own = Introduction::read(lesson).unwrap_or_default();
        [Lang::En, Lang::Zh].map(|lang| {
            match translation.is_some() && self.lang.is_none() && lang != own.lang {
                true => lang.tag().to_owned(),
                false => own.lang_tag.clone(),
            }
        })
    }

    pub(crate) fn part_shown(&self, lab: &Lab) -> Option<usize> {
        // While a new script is loading, the lab still shows the previous lesson.
        self.position(lab.lesson().filter(|_| lab.working().is_none())?)
    }

    /// Returns the index of a lesson in this unit.
    pub fn position(&self, lesson: &Arc<Lesson>) -> Option<usize> {
        let lessons = || self.parts.iter().map(|it| &it.lesson);
        // Pointers are compared first, because two files may have the same content. A run that is restored after a reload has
        // parsed its lesson again, so it matches only by content.
        let same = lessons().position(|it| Arc::ptr_eq(it, lesson));
        same.or_else(|| lessons().position(|it| it == lesson))
    }
}
