//! The units that come with ZabLab: each course, the short route across three of them, and the
//! lecture plans.

use zablab_store::base::{Lang, Text};

use super::{Lecture, lessons_of};
use crate::content::gallery::{Card, Group};
use crate::content::lesson::{LessonFiles, escaped};
use crate::teaching::practice::PracticeKind;

/// What `?course=` can name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BuiltInUnit {
    Course(Group),
    /// The short route from a write to a recovery.
    Route,
    Lecture(Lecture),
}

impl BuiltInUnit {
    /// The lessons of the short route. They keep their places in their own courses.
    pub(crate) const ROUTE_LESSONS: [&str; 9] = [
        "leader-dies",
        "ok-and-lost",
        "half-a-write",
        "one-write",
        "election",
        "new-epoch",
        "catching-up",
        "where-a-write-lives",
        "automatic-recovery",
    ];

    pub(crate) fn all() -> impl Iterator<Item = Self> {
        let courses = Group::ALL.into_iter().filter(|group| group.is_course());
        let others = [Self::Route]
            .into_iter()
            .chain(Lecture::ALL.map(Self::Lecture));
        courses.map(Self::Course).chain(others)
    }

    pub const fn id(self) -> &'static str {
        match self {
            Self::Course(group) => group.id(),
            Self::Route => "recovery",
            Self::Lecture(lecture) => lecture.id(),
        }
    }

    pub fn title(self) -> Text {
        match self {
            Self::Course(group) => group.title(),
            Self::Route => text!("From a write to a recovery", "从写入到恢复"),
            Self::Lecture(lecture) => lecture.title(),
        }
    }

    pub fn lessons(self, cards: &[Card]) -> Vec<&Card> {
        let card = |id: &&str| cards.iter().find(|card| card.id == *id);
        let ids = match self {
            Self::Course(group) => return lessons_of(cards, group).collect(),
            Self::Route => &Self::ROUTE_LESSONS,
            Self::Lecture(lecture) => lecture.lesson_ids(),
        };
        ids.iter().filter_map(card).collect()
    }

    /// The practice that follows the last lesson. It does not count for the score.
    pub const fn drills(self) -> &'static [PracticeKind] {
        match self {
            Self::Course(_) | Self::Lecture(_) => &[],
            Self::Route => &[PracticeKind::Sync, PracticeKind::Restart],
        }
    }

    /// The Markdown that lists the lessons, or `None` for a group that is not a course.
    pub fn files(self, cards: &[Card]) -> Option<LessonFiles> {
        let [en, zh] = self.introduction()?;
        let file = |introduction: &str, lang: Lang| {
            let item = |card: &Card| {
                let [title, term] = [&card.title, &card.term].map(|it| escaped(it.get(lang)));
                format!("1. [{title}](?s={}): {term}\n", card.id)
            };
            let list: String = self.lessons(cards).into_iter().map(item).collect();
            let introduction = introduction.replace('\r', "");
            let (above, below) = introduction
                .split_once("\n\n")
                .unwrap_or((&introduction, ""));
            format!("# {}\n\n{above}\n\n{list}\n{below}", self.title().get(lang))
        };
        Some(LessonFiles {
            lesson: file(en, Lang::En),
            translation: Some(file(zh, Lang::Zh)),
        })
    }

    const fn introduction(self) -> Option<[&'static str; 2]> {
        macro_rules! both {
            ($name:literal) => {
                [both!($name, ".md"), both!($name, ".zh.md")]
            };
            ($name:literal, $end:literal) => {
                include_str!(concat!("../../../../../../static/courses/", $name, $end))
            };
        }
        Some(match self {
            Self::Course(Group::Start) => both!("start"),
            Self::Course(Group::Using) => both!("using"),
            Self::Course(Group::Zab) => both!("zab"),
            Self::Course(Group::Persistence) => both!("persistence"),
            Self::Course(Group::Operations) => both!("operations"),
            Self::Course(_) => return None,
            Self::Route => both!("recovery"),
            Self::Lecture(_) => both!("lecture"),
        })
    }
}

/// Returns a built-in course as a unit (a Markdown file that lists lessons), or `None` if the group
/// of lessons is not a course.
pub fn as_unit(cards: &[Card], group: Group) -> Option<LessonFiles> {
    BuiltInUnit::Course(group).files(cards)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Lab;
    use crate::teaching::course::{Course, CourseFiles, without_waiting};

    #[test]
    fn each_course_route_and_lecture_is_a_unit_of_its_lessons() {
        let cards = Lab::gallery();
        for group in Group::ALL {
            assert_eq!(as_unit(&cards, group).is_some(), group.is_course());
        }
        for unit in BuiltInUnit::all() {
            let (files, source) = (unit.files(&cards).expect("a unit"), CourseFiles::default());
            let reading = without_waiting(Course::read(files, &source, None)).expect("it is there");
            assert_eq!(reading.unit.problems, []);
            let course = reading.course.expect("it opens");
            assert_eq!((&course.title, course.lang), (&unit.title(), None));
            let parts = course.parts.iter().map(|it| (&it.title, &it.note));
            let listed = unit.lessons(&cards).into_iter();
            let listed = listed.map(|it| (&it.title, &it.term));
            assert_eq!(parts.collect::<Vec<_>>(), listed.collect::<Vec<_>>());
            for lang in [Lang::En, Lang::Zh] {
                assert!(!course.above.get(lang).is_empty());
                assert!(!course.below.get(lang).is_empty());
            }
        }
    }

    #[test]
    fn the_route_is_short_keeps_the_courses_order_and_teaches_its_drills() {
        let cards = Lab::gallery();
        let lessons = BuiltInUnit::Route.lessons(&cards);
        assert_eq!(lessons.len(), BuiltInUnit::ROUTE_LESSONS.len());
        assert!(lessons.is_sorted_by_key(|it| (it.group, it.order())));
        let minutes: u32 = lessons.iter().map(|it| it.minutes).sum();
        assert!((40..=50).contains(&minutes), "{minutes}");
        for drill in BuiltInUnit::Route.drills() {
            assert!(
                BuiltInUnit::ROUTE_LESSONS.contains(&drill.lesson_id()),
                "{drill:?}"
            );
        }
    }
}
