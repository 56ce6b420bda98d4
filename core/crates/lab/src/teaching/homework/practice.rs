//! The practice questions of a homework: its `practice` line, and the questions (cases) that are generated from a student's name.

use zablab_store::base::Text;

use super::Student;
use super::student::half_width;
use crate::content::lesson::{FrontMatter, Lesson};
use crate::teaching::practice::{Case, LEVELS, PracticeKind};

const COUNT_MAX: usize = 20;

/// The `practice` setting of a lesson. For example, `practice: 6 election, sync` asks for six generated questions, alternating
/// between these two kinds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct PracticeSetting {
    pub(super) count: usize,
    kinds: Vec<PracticeKind>,
}

impl PracticeSetting {
    pub(super) fn is_asked(lesson: &Lesson) -> bool {
        !line(lesson).is_empty()
    }

    pub(super) fn of(lesson: &Lesson) -> Result<Self, Text> {
        let line: String = line(lesson).chars().map(half_width).collect();
        let line = line.to_lowercase().replace([',', '、'], " ");
        let mut words = line.split_whitespace();
        let Some(count) = words.next() else {
            return Ok(Self::default());
        };
        let count = count.parse().ok().filter(|it| (1..=COUNT_MAX).contains(it));
        let kinds: Option<Vec<PracticeKind>> = words.map(PracticeKind::from_name).collect();
        let (count, kinds) = count.zip(kinds).ok_or_else(|| {
            text!(
                "The practice line cannot be read. Write a number from 1 to {most}, and perhaps kinds, as in “practice: 4 election, sync”. The kinds are: {all}.",
                "practice 这一行读不懂。请写 1 到 {most} 的数字，后面可以跟题型，如“practice: 4 election, sync”。现有题型：{all}。";
                most = COUNT_MAX, all = Text::list(PracticeKind::ALL.map(PracticeKind::name))
            )
        })?;
        let kinds = if kinds.is_empty() {
            PracticeKind::ALL.to_vec()
        } else {
            kinds
        };
        Ok(Self { count, kinds })
    }

    /// The kind and level of each question, such as `sync-2`.
    pub(super) fn words(&self) -> impl Iterator<Item = String> {
        (self.questions()).map(|(kind, level)| format!("{}-{level}", kind.name()))
    }

    fn questions(&self) -> impl Iterator<Item = (PracticeKind, u8)> {
        (0..self.count).map(|at| {
            let level = (1 + at / self.kinds.len()).min(LEVELS.into()) as u8;
            (self.kinds[at % self.kinds.len()], level)
        })
    }

    /// Generates a student's practice questions. They cycle through the kinds, and each cycle is one level harder, up to the
    /// highest level. `version` is part of the seed, so that the same student gets different questions in different
    /// homework.
    pub(super) fn cases<'a>(
        &'a self,
        student: &'a Student,
        version: u32,
    ) -> impl Iterator<Item = Case> + 'a {
        self.questions()
            .enumerate()
            .map(move |(at, (kind, level))| {
                let seed = student.draw(&format!("practice {version:08x} {at}")) as u32;
                Case::new(kind, level, seed)
            })
    }
}

fn line(lesson: &Lesson) -> String {
    FrontMatter::read(&lesson.files().lesson).setting("practice")
}
