//! One student's assignment, and the progress in it.

use std::sync::Arc;

use zablab_store::base::{Gather, Text};

use super::{HandIn, Homework, PracticeSetting, Student, Variant};
use crate::content::lesson::Lesson;
use crate::content::lesson::script::beat_of;
use crate::content::task::{Attempt, Judge};
use crate::{Action, Given, Lab};

/// One student's homework. Its parts are the student's variant of the lesson, and then one small lesson for each practice
/// question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assignment {
    parts: Vec<Arc<Lesson>>,
    hand_in: HandIn,
    /// The number of faults that the student injected in the recorded attempt at the exercise, or `None` if it is not solved.
    solved_with: Option<u32>,
    /// The student's variant and the homework's checksum. The hand-in has earlier ones while its
    /// solution is outdated.
    variant: Variant,
    checksum: u32,
    practice: PracticeSetting,
}

/// How much of an assignment is done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AssignmentProgress {
    /// How many of the lesson's questions were answered or skipped, and their total number.
    pub questions: (usize, usize),
    /// How many practice questions were answered or skipped, and their total number.
    pub practice: (usize, usize),
    /// Whether the task is solved, or `None` if the lesson has no task with a goal.
    pub is_solved: Option<bool>,
}

impl AssignmentProgress {
    /// Is nothing left to do?
    pub fn is_complete(&self) -> bool {
        let all = |(done, all): (usize, usize)| done == all;
        all(self.of_lesson()) && all(self.practice)
    }

    /// The lesson's questions and its task together: how many are done, and how many there are.
    pub fn of_lesson(&self) -> (usize, usize) {
        let (done, all) = self.questions;
        (
            done + usize::from(self.is_solved == Some(true)),
            all + usize::from(self.is_solved.is_some()),
        )
    }
}

impl Assignment {
    /// Starts the assignment, or resumes it if `kept` is the text of this student's saved hand-in for this homework.
    ///
    /// # Errors
    /// If the student's variant cannot be parsed. That happens only with a link that was edited by hand.
    pub fn begin(homework: &Homework, student: Student, kept: &str) -> Result<Self, Text> {
        let (index, version) = (homework.variant_of(&student), homework.version());
        let (variant, checksum) = (homework.variants[index].clone(), homework.checksum());
        let mut work = Self {
            parts: vec![homework.lesson_in(index)?],
            hand_in: HandIn {
                student,
                title: homework.title(),
                id: homework.id.clone(),
                version,
                checksum: Some(checksum),
                practice_version: version,
                practice_kinds: homework.practice.words().collect(),
                variant: variant.clone(),
                answers: vec![None; homework.questions().len()],
                practice: Vec::new(),
                claims_solved: false,
                actions: String::new(),
            },
            solved_with: None,
            variant,
            checksum,
            practice: homework.practice.clone(),
        };
        work.begin_practice(version);
        work.take_over_if_named(homework, kept);
        Ok(work)
    }

    fn begin_practice(&mut self, version: u32) {
        let cases = self.practice.cases(&self.hand_in.student, version);
        self.parts.truncate(1);
        self.parts.extend(cases.map(|it| Arc::new(it.lesson())));
        self.hand_in.practice = vec![None; self.practice.count];
        self.hand_in.practice_version = version;
    }

    /// Like [`Self::take_over`], for a text that may be another homework's.
    pub(crate) fn take_over_if_named(&mut self, homework: &Homework, kept: &str) {
        if HandIn::read(kept.as_bytes()).is_ok_and(|it| homework.is_named_by(&it)) {
            self.take_over(kept);
        }
    }

    /// Adds the text of a saved hand-in of any title. Its answers were saved first, so they count.
    pub(crate) fn take_over(&mut self, kept: &str) {
        if let Ok(kept) = HandIn::read(kept.as_bytes())
            && kept.version == self.hand_in.version
        {
            self.merge(kept);
        }
    }

    /// Adds the work on another version, whose questions had these [`Homework::question_marks`].
    pub(crate) fn carry_over(&mut self, homework: &Homework, kept: &str, marks: &[&str]) {
        let Ok(mut kept) = HandIn::read(kept.as_bytes()) else {
            return;
        };
        let mut earlier: Vec<_> = marks.iter().copied().zip(kept.answers).collect();
        let answer = |mark: String| {
            let index = earlier.iter().position(|it| it.0 == mark)?;
            earlier.remove(index).1
        };
        kept.answers = homework.question_marks().into_iter().map(answer).collect();
        self.merge(kept);
    }

    /// The answers have the same letters in every variant, so only the actions depend on it.
    fn merge(&mut self, mut kept: HandIn) {
        if kept.student.key() != self.student().key() {
            return;
        }
        let add = |own: &mut [Option<Given>], kept: &[Option<Given>]| {
            (own.iter_mut().zip(kept)).for_each(|(own, kept)| *own = kept.or(*own));
        };
        add(&mut self.hand_in.answers, &kept.answers);
        let kinds = kept.practice_kinds.iter().zip(&self.hand_in.practice_kinds);
        for ((then, now), answer) in kinds.zip(&mut kept.practice) {
            answer.take_if(|_| then != now);
        }
        if kept.practice.iter().any(Option::is_some) {
            if kept.practice_version != self.hand_in.practice_version {
                self.begin_practice(kept.practice_version);
            }
            add(&mut self.hand_in.practice, &kept.practice);
        }
        let attempt = Attempt::parse(&kept.actions).ok();
        let attempt = attempt.filter(|_| kept.variant == self.variant);
        let outcome = attempt.and_then(|it| Judge::new(&self.parts[0]).ok()?.replay(&it).ok());
        let has_solved_other_task = kept.claims_solved
            && !kept.actions.is_empty()
            && kept.checksum != Some(self.checksum)
            && self.parts[0].task().is_some();
        match outcome {
            Some(outcome) if outcome.is_solved => self.attempt(&kept.actions, Some(outcome.faults)),
            _ if has_solved_other_task && self.solved_with.is_none() => {
                // The teacher can still grade this solution by the earlier lesson.
                let own = &mut self.hand_in;
                (own.actions, own.claims_solved) = (kept.actions, true);
                (own.variant, own.checksum) = (kept.variant, kept.checksum.or(Some(0)));
            }
            Some(_) => self.attempt(&kept.actions, None),
            None => {}
        }
    }

    /// Whether the student has solved the task only as it was before the teacher changed it.
    pub const fn has_outdated_solution(&self) -> bool {
        self.hand_in.claims_solved && self.solved_with.is_none()
    }

    /// The chapter of each question of a part, with its first answer.
    pub(crate) fn answers(&self, part: usize) -> impl Iterator<Item = (&str, Option<Given>)> {
        let answers = match part {
            0 => &self.hand_in.answers[..],
            _ => &self.hand_in.practice[part - 1..part],
        };
        let chapters = self.parts[part].graded_questions().map(|it| it.at.as_str());
        chapters.zip(answers.iter().copied())
    }

    pub(crate) fn answer(&mut self, part: usize, chapter: &str, given: Given) {
        let index = self.answers(part).position(|it| it.0 == chapter);
        let first = match (part, index) {
            (_, None) => return,
            (0, Some(index)) => &mut self.hand_in.answers[index],
            _ => &mut self.hand_in.practice[part - 1],
        };
        first.get_or_insert(given);
    }

    /// Keeps the solution with the fewest faults, and the latest attempt until there is one.
    pub(crate) fn attempt(&mut self, actions: &str, solved_with: Option<u32>) {
        let is_better = match solved_with {
            Some(faults) => self.solved_with.is_none_or(|best| faults < best),
            None => !self.hand_in.claims_solved,
        };
        if is_better {
            self.hand_in.variant = self.variant.clone();
            self.hand_in.checksum = Some(self.checksum);
            actions.clone_into(&mut self.hand_in.actions);
            self.hand_in.claims_solved = solved_with.is_some();
            self.solved_with = solved_with;
        }
    }

    pub const fn student(&self) -> &Student {
        &self.hand_in.student
    }

    /// The lesson, then the practice questions.
    pub fn parts(&self) -> &[Arc<Lesson>] {
        &self.parts
    }

    /// The file that the student would hand in now.
    pub const fn hand_in(&self) -> &HandIn {
        &self.hand_in
    }

    /// Returns the index in [`Self::parts`] of the lesson that the lab shows.
    pub fn part_in(&self, lab: &Lab) -> Option<usize> {
        // While a new script is loading, the lab still shows the previous lesson.
        let shown = lab.lesson().filter(|_| lab.working().is_none())?;
        self.parts.iter().position(|it| Arc::ptr_eq(it, shown))
    }

    /// Returns the index in [`Self::parts`] of the first unanswered practice question.
    pub fn next_practice(&self) -> Option<usize> {
        let open = self.hand_in.practice.iter().position(Option::is_none);
        open.map(|at| at + 1)
    }

    /// Returns the index of the part to open after the one that the lab shows, or `None` if it is time to hand in.
    pub fn next_part(&self, lab: &Lab) -> Option<usize> {
        let (done, all) = self.progress().of_lesson();
        let is_lesson_open = done < all && self.part_in(lab) != Some(0);
        self.next_practice().or(is_lesson_open.then_some(0))
    }

    pub fn progress(&self) -> AssignmentProgress {
        let count = |all: &[Option<Given>]| (all.iter().flatten().count(), all.len());
        AssignmentProgress {
            questions: count(&self.hand_in.answers),
            practice: count(&self.hand_in.practice),
            is_solved: self.parts[0].task().map(|_| self.solved_with.is_some()),
        }
    }

    /// Opens a part in the lab and restores the student's answers. It shows `chapter` if one is given, and otherwise the place
    /// where the student left off.
    pub fn open(&self, part: usize, chapter: Option<&str>, lab: &mut Lab) {
        let Some(lesson) = self.parts.get(part) else {
            return;
        };
        let finish = |lab: &mut Lab, action| {
            lab.dispatch(action);
            while lab.work(u64::MAX) {}
        };
        finish(lab, Action::OpenLesson(Arc::clone(lesson)));
        let given: Vec<_> = self
            .answers(part)
            .filter_map(|(chapter, given)| Some((chapter.to_owned(), given?)))
            .collect();
        let last = given.last().map(|it| it.0.clone());
        lab.set_answers(given.into_iter().gather());
        let attempt = Attempt::parse(&self.hand_in.actions).ok();
        let attempt = attempt.filter(|it| !it.is_empty() && !self.has_outdated_solution());
        match attempt.filter(|_| part == 0 && chapter.is_none()) {
            Some(attempt) => {
                lab.skip_questions(predictions_before(lesson, None));
                finish(lab, Action::ReplayAttempt(attempt));
            }
            None => match chapter.map(str::to_owned).or(last) {
                Some(chapter) => {
                    lab.skip_questions(predictions_before(lesson, Some(&chapter)));
                    finish(lab, Action::SeekBeat(chapter));
                }
                None => lab.show_again(),
            },
        }
    }

    /// Returns the assignment updated with what the student has just done in the lab, or `None` if nothing has changed. It keeps
    /// the first answer to each question, and the solution with the fewest faults.
    pub fn after(&self, lab: &Lab) -> Option<Self> {
        let (part, mut work) = (self.part_in(lab)?, self.clone());
        for question in self.parts[part].graded_questions() {
            if let Some(given) = lab.given(question) {
                work.answer(part, &question.at, given);
            }
        }
        if let Some((attempt, task)) = lab.attempt().zip(lab.task()).filter(|_| part == 0) {
            work.attempt(&attempt.to_string(), task.is_solved.then_some(task.faults));
        }
        (work.hand_in != self.hand_in).then_some(work)
    }
}

/// The chapters with an ungraded question before this one, or else all of them. A hand-in has no
/// answers to those, and an open one would bar the way to where the student left off.
fn predictions_before(lesson: &Lesson, chapter: Option<&str>) -> Vec<String> {
    let questions = lesson.guide.iter().flat_map(|it| &it.questions);
    let chapters = lesson.script().lines().filter_map(beat_of);
    let before = chapters.take_while(|id| Some(*id) != chapter);
    let predicts = |id: &&str| questions.clone().any(|it| it.at == *id && !it.is_graded);
    before.filter(predicts).map(str::to_owned).collect()
}
