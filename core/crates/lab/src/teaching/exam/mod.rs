//! A paper exam: several variants of a list of practice questions.
//!
//! At each position, all variants ask the same kind of question at the same level, so they are about equally hard. The same plan
//! always gives the same exam, so a teacher can print it again.

mod register;

use std::sync::Arc;

use crate::Handout;
use crate::teaching::practice::{Case, LEVELS, PracticeKind};
use zablab_store::base::Dice;
use zablab_store::base::rng::Subject;
use zablab_view::figure::FigureMoment;

pub use register::{ExamRegister, MarkedExam, PrintMark};

/// Some kinds have only a handful of different cases at a level, so the search for a new one has to end.
const TRIES_MAX: usize = 12;

/// What a teacher chooses for an exam.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExamPlan {
    /// The kinds, which take turns.
    pub kinds: Vec<PracticeKind>,
    /// The number of questions in each variant.
    pub questions: usize,
    pub variants: usize,
    /// With `None`, the level rises from the first third of the questions to the last.
    pub level: Option<u8>,
    pub seed: u32,
}

impl ExamPlan {
    pub const QUESTIONS_MAX: usize = 30;
    pub const VARIANTS_MAX: usize = 8;

    /// The number of questions in all variants together.
    pub fn total(&self) -> usize {
        match self.kinds.is_empty() {
            true => 0,
            false => self.questions * self.variants,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExamQuestion {
    pub case: Case,
    /// The stage while the question is open, without hints.
    pub moment: FigureMoment,
}

/// An exam that is generated one question at a time, so that a page stays responsive.
#[derive(Clone, Debug)]
pub struct Exam {
    plan: ExamPlan,
    /// The questions of the first variant, then those of the second, and so on.
    questions: Vec<ExamQuestion>,
}

impl Exam {
    pub const fn new(plan: ExamPlan) -> Self {
        Self {
            plan,
            questions: Vec::new(),
        }
    }

    pub const fn plan(&self) -> &ExamPlan {
        &self.plan
    }

    pub const fn generated(&self) -> usize {
        self.questions.len()
    }

    pub fn variants(&self) -> impl Iterator<Item = &[ExamQuestion]> {
        self.questions.chunks(self.plan.questions.max(1))
    }

    /// The number of questions that occur earlier in their own variant, because their kind and level have no more cases.
    pub fn repeats(&self) -> usize {
        let of_variant = |all: &[ExamQuestion]| {
            let is_repeat =
                |at: &usize| all[..*at].iter().any(|it| it.case.is_like(&all[*at].case));
            (0..all.len()).filter(is_repeat).count()
        };
        self.variants().map(of_variant).max().unwrap_or(0)
    }

    /// The number of positions at which two variants ask the same case.
    pub fn shared(&self) -> usize {
        let is_shared = |at: &usize| {
            let all: Vec<&ExamQuestion> = self.variants().filter_map(|it| it.get(*at)).collect();
            (0..all.len()).any(|one| all[..one].iter().any(|it| it.case.is_like(&all[one].case)))
        };
        (0..self.plan.questions).filter(is_shared).count()
    }

    /// Generates the next question. Returns false if the exam is complete.
    pub fn work(&mut self) -> bool {
        let ExamPlan {
            kinds,
            questions,
            level,
            seed,
            ..
        } = &self.plan;
        let done = self.questions.len();
        if done >= self.plan.total() {
            return false;
        }
        let (variant, at) = (done / questions, done % questions);
        let level = level.unwrap_or((1 + at * usize::from(LEVELS) / questions) as u8);
        // The streams of single cases have smaller numbers.
        let stream = (variant as u64 + 1) << 32 | at as u64;
        let mut dice = Dice::numbered((*seed).into(), Subject::Generator, stream);
        let mut best: Option<((bool, usize, bool), Case)> = None;
        for _ in 0..TRIES_MAX {
            let case = Case::new(kinds[at % kinds.len()], level, dice.below(100_000) as u32);
            let is_used = |it: &&ExamQuestion| it.case.is_like(&case);
            let on_this_sheet = self.questions[done - at..].iter().any(|it| is_used(&it));
            let on_others = self
                .questions
                .iter()
                .skip(at)
                .step_by(*questions)
                .filter(is_used)
                .count();
            // Neighbours get successive variants, so copying a letter should not pay.
            let neighbour = done.checked_sub(*questions).map(|it| &self.questions[it]);
            let has_same_letter = neighbour.is_some_and(|it| it.case.right() == case.right());
            let repeats = (on_this_sheet, on_others, has_same_letter);
            if best.as_ref().is_none_or(|it| repeats < it.0) {
                best = Some((repeats, case));
            }
            if repeats == (false, 0, false) {
                break;
            }
        }
        let (_, case) = best.expect("there is at least one try");
        let moment = picture_of(&case);
        self.questions.push(ExamQuestion { case, moment });
        true
    }
}

fn picture_of(case: &Case) -> FigureMoment {
    let handout = Handout::of_lesson(&Arc::new(case.lesson_without_outcome()), None);
    let asked = handout.and_then(|mut handout| handout.chapters.pop());
    let moment = asked.expect("generated lessons are tested").moment;
    FigureMoment {
        shot: Arc::new(moment.shot.without_hints()),
        text: case.situation().clone(),
        ..moment
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use zablab_store::base::Lang;

    fn exam(plan: &ExamPlan) -> Exam {
        let mut exam = Exam::new(plan.clone());
        while exam.work() {}
        exam
    }

    fn names(exam: &Exam) -> Vec<Vec<String>> {
        let name = |it: &ExamQuestion| it.case.to_string();
        exam.variants()
            .map(|all| all.iter().map(name).collect())
            .collect()
    }

    #[test]
    fn variants_ask_other_cases_of_the_same_kinds_and_show_no_outcome() {
        let plan = ExamPlan {
            kinds: PracticeKind::ALL.to_vec(),
            questions: 6,
            variants: 3,
            level: None,
            seed: 7,
        };
        let exam = exam(&plan);
        let variants: Vec<&[ExamQuestion]> = exam.variants().collect();
        assert_eq!((variants.len(), exam.repeats(), exam.shared()), (3, 0, 0));
        for (at, (kind, level)) in PracticeKind::ALL
            .into_iter()
            .zip([1, 1, 2, 2, 3, 3])
            .enumerate()
        {
            for (number, variant) in variants.iter().enumerate() {
                let ExamQuestion { case, moment } = &variant[at];
                assert_eq!((case.kind(), case.level()), (kind, level));
                assert!(
                    !variants[..number]
                        .iter()
                        .any(|it| it[at].case.is_like(case)),
                    "{case}"
                );
                if let Some(neighbour) = variants[..number].last() {
                    assert_ne!(neighbour[at].case.right(), case.right(), "{case}");
                }
                assert_eq!(&moment.text, case.situation(), "{case}");
                let picture = moment
                    .shot
                    .animation(696, 316, Lang::En)
                    .at(u32::MAX)
                    .to_svg("");
                assert!(!picture.contains(&case.summary().en), "{case}");
            }
        }
    }

    #[test]
    fn a_case_that_two_variants_share_is_counted_once_for_its_position() {
        let mut exam = exam(&ExamPlan {
            kinds: vec![PracticeKind::Election],
            questions: 2,
            variants: 3,
            level: Some(2),
            seed: 1,
        });
        assert_eq!(exam.shared(), 0);
        for later in [3, 5] {
            exam.questions[later] = exam.questions[1].clone();
            assert_eq!(exam.shared(), 1);
        }
    }

    #[test]
    fn a_plan_gives_the_same_exam_again_also_with_one_more_variant() {
        let plan = ExamPlan {
            kinds: vec![PracticeKind::Commit],
            questions: 3,
            variants: 2,
            level: Some(2),
            seed: 1,
        };
        let first = names(&exam(&plan));
        assert_eq!(
            names(&exam(&ExamPlan {
                variants: 3,
                ..plan.clone()
            }))[..2],
            first
        );
        assert_ne!(
            names(&exam(&ExamPlan {
                seed: 2,
                ..plan.clone()
            })),
            first
        );
        assert_eq!(
            exam(&ExamPlan {
                kinds: Vec::new(),
                ..plan
            })
            .generated(),
            0
        );
    }
}
