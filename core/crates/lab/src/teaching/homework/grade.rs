//! Grades hand-ins. Each file gets one row, whose result comes from replaying the student's actions on their variant of the
//! lesson (the lesson with renumbered servers). The student's name selects the variant.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::Arc;

use zablab_store::base::{Order, Text};

use super::hand_in::sign;
use super::student::one_line;
use super::uploader::Uploader;
use super::{HandIn, Homework};
use crate::content::lesson::Lesson;
use crate::content::task::{Attempt, Judge};
use crate::{Action, Given, Lab};

/// The maximum number of other students that a note lists by name. Any further ones are only counted.
const NAMED_MAX: usize = 2;
/// Students who go straight to the goal often do exactly the same. Equal attempts get a note only if they also share a detour of
/// this many commands, compared with the median of the class.
const DETOUR_MIN: usize = 2;

/// A student's result for one question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuestionResult {
    /// `None` if the student never reached the question.
    pub given: Option<Given>,
    /// False if there is no answer.
    pub is_right: bool,
}

impl QuestionResult {
    /// Returns the letter of the chosen answer, `?` if the question was skipped, or `-` if it was never reached.
    pub fn sign(self) -> char {
        sign(self.given)
    }

    fn of(right: Option<usize>, given: Option<&Option<Given>>) -> Self {
        let given = given.copied().flatten();
        let is_right = right.is_some() && given == right.map(Given::Answer);
        Self { given, is_right }
    }
}

/// What the replay of a student's actions has shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskResult {
    /// The goal was reached. The number says how many faults, such as crashes, the student injected.
    Solved(u32),
    /// The goal was not reached, or the actions broke the task's rules.
    NotSolved,
}

/// The result of one file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GradeRow {
    /// The name of the handed-in file.
    pub file: String,
    /// The student's name, or the file name if the file has none.
    pub name: String,
    /// The number of the student's variant (the lesson with renumbered servers), counted from 1. It is derived from the name.
    pub variant: Option<usize>,
    /// False if the file could not be graded at all. A note then says why.
    pub is_graded: bool,
    /// `None` if the lesson has no task or the file was not graded.
    pub task: Option<TaskResult>,
    /// The results for the lesson's questions.
    pub answers: Vec<QuestionResult>,
    /// The results for the practice questions that were generated for this student.
    pub practice: Vec<QuestionResult>,
    /// Remarks for the teacher, such as why the file could not be graded.
    pub notes: Vec<Text>,
    /// The student's actions in the task, or `None` if there are none that can be replayed.
    pub replay: Option<AttemptReplay>,
    student_key: Option<String>,
    /// Whether other files show that the number in the path may belong to several students.
    shares_number: bool,
    /// Whether the teacher has said that no groups handed in.
    is_individual: bool,
}

/// A student's actions in the task, with the variant of the lesson in which they were performed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AttemptReplay {
    lesson: Arc<Lesson>,
    attempt: Attempt,
}

impl AttemptReplay {
    /// Returns a new lab that shows the end of the student's actions.
    pub fn lab(&self) -> Option<Lab> {
        let mut lab = Lab::open_lesson(Arc::clone(&self.lesson)).ok()?;
        lab.skip_questions(self.lesson.chapters.keys().cloned().collect());
        lab.dispatch(Action::ReplayAttempt(self.attempt.clone()));
        Some(lab)
    }
}

impl GradeRow {
    /// The student's points, out of [`Homework::points_max`].
    pub fn points(&self) -> usize {
        let right = self
            .answers
            .iter()
            .chain(&self.practice)
            .filter(|it| it.is_right);
        right.count() + usize::from(self.faults().is_some())
    }

    /// The student's number on Moodle or Canvas, if the path of the file leaves no doubt about it.
    pub fn participant(&self) -> Option<&str> {
        let uploader = Uploader::of(&self.file)?;
        let is_students = !self.shares_number && (self.is_individual || !uploader.may_be_group);
        uploader.number.filter(|_| is_students)
    }

    /// Whether the path has a number that only the teacher can tell from a group's; see
    /// [`Gradebook::set_individual`].
    pub fn may_be_from_group(&self) -> bool {
        Uploader::of(&self.file).is_some_and(|it| it.may_be_group && it.number.is_some())
    }

    /// The number of faults that the student used, if the task is solved.
    pub const fn faults(&self) -> Option<u32> {
        match self.task {
            Some(TaskResult::Solved(faults)) => Some(faults),
            _ => None,
        }
    }

    /// "solved", "not solved" or "not graded"; empty for a graded file of a lesson without a task.
    pub fn verdict(&self) -> Text {
        match self.task {
            Some(TaskResult::Solved(_)) => text!("solved", "已完成"),
            Some(TaskResult::NotSolved) => text!("not solved", "未完成"),
            None if self.is_graded => Text::default(),
            None => text!("not graded", "未评分"),
        }
    }

    /// All notes on one line.
    pub fn note(&self) -> Text {
        Text::joined(self.notes.iter().map(Text::without_stop), "; ", "；")
    }
}

/// The hand-ins of one homework.
pub struct Gradebook {
    homework: Homework,
    /// Caches each variant (the lesson with renumbered servers), so that it is parsed and simulated up to its exercise only once,
    /// however many students have it.
    variants: BTreeMap<usize, Prepared>,
    rows: Vec<GradeRow>,
    is_individual: bool,
}

struct Prepared {
    lesson: Arc<Lesson>,
    judge: Judge,
}

impl Gradebook {
    pub const fn new(homework: Homework) -> Self {
        Self {
            homework,
            variants: BTreeMap::new(),
            rows: Vec::new(),
            is_individual: false,
        }
    }

    /// Says that each student has handed in alone. Until then, Moodle's numbers are left out.
    pub const fn set_individual(&mut self, is_individual: bool) {
        self.is_individual = is_individual;
    }

    pub const fn homework(&self) -> &Homework {
        &self.homework
    }

    /// Grades a file, or notes why it could not be read. Adding the same file with the same result again has no effect.
    pub fn add(&mut self, file: &str, bytes: Result<&[u8], Text>) {
        let mut row = match bytes.and_then(HandIn::read) {
            Ok(hand_in) => self.grade(&hand_in),
            Err(why) => GradeRow {
                name: one_line(file),
                notes: vec![why],
                ..GradeRow::default()
            },
        };
        row.file = one_line(file);
        if !self.rows.iter().any(|it| it.file == row.file && *it == row) {
            self.rows.push(row);
        }
    }

    /// Grades one hand-in. The notes that compare it with other hand-ins are added later, by [`Self::rows`].
    pub fn grade(&mut self, hand_in: &HandIn) -> GradeRow {
        let mut row = GradeRow {
            name: hand_in.student.name().to_owned(),
            student_key: Some(hand_in.student.key().to_owned()),
            ..GradeRow::default()
        };
        if let Err(why) = self.fill(&mut row, hand_in) {
            row.notes.push(why);
        }
        row
    }

    fn fill(&mut self, row: &mut GradeRow, hand_in: &HandIn) -> Result<(), Text> {
        let homework = &self.homework;
        let title: String = hand_in.title.chars().take(100).collect();
        if !homework.is_meant_by(hand_in) {
            return Err(
                text!("Made for another lesson: “{title}”", "属于另一节课：“{title}”"; title),
            );
        }
        if !homework.is_named_by(hand_in) {
            row.notes
                .push(match homework.id().and(hand_in.id.as_ref()) {
                    Some(_) => text!(
                        "Made for a lesson with another id, such as a copy: “{title}”",
                        "属于 id 不同的另一节课，例如它的副本：“{title}”"; title
                    ),
                    None => text!(
                        "Made for another lesson, or under an earlier title: “{title}”",
                        "属于另一节课，或用的是旧标题：“{title}”"; title
                    ),
                });
        }
        let has_other_task = hand_in.checksum.is_some_and(|it| it != homework.checksum());
        let has_changed = has_other_task || hand_in.version != homework.version();
        if has_changed {
            row.notes.push(text!(
                "Made with another version of the lesson",
                "用的是这节课的另一个版本"
            ));
        }
        let own = homework.variant_of(&hand_in.student);
        row.variant = Some(own + 1);
        let mut variants = homework.variants.iter();
        let variant = match variants.position(|it| *it == hand_in.variant) {
            Some(made) if made == own => Ok(own),
            Some(made) => Err(
                text!("Made for another variant ({made})", "属于另一个变体（{made}）"; made = made + 1),
            ),
            None => Err(text!(
                "Made for a variant that this lesson does not have ({made})",
                "属于这节课没有的变体（{made}）"; made = hand_in.variant.to_string()
            )),
        };
        // Another task can have other variants, so the answers count then. The actions do not,
        // because whoever copies a file can also edit its checksum.
        if !has_other_task {
            variant.clone()?;
        }
        if hand_in.practice_version != hand_in.version {
            row.notes.push(text!(
                "The practice questions are those of an earlier version",
                "练习题来自较早的版本"
            ));
        }
        let right = homework.lesson().graded_questions();
        let right = right.map(|it| it.answers.iter().position(|it| it.right));
        row.answers = marks(right, &hand_in.answers);
        let cases = (homework.practice).cases(&hand_in.student, hand_in.practice_version);
        row.practice = marks(cases.map(|it| Some(it.right())), &hand_in.practice);
        row.is_graded = true;
        row.task = homework.lesson().task().map(|_| TaskResult::NotSolved);
        if row.task.is_none() || hand_in.actions.is_empty() && !hand_in.claims_solved {
            return Ok(());
        }
        let variant = variant?;
        let Prepared { lesson, judge } = &*match self.variants.entry(variant) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => {
                let lesson = homework.lesson_in(variant)?;
                let judge = Judge::new(&lesson)?;
                new.insert(Prepared { lesson, judge })
            }
        };
        replay(row, hand_in, lesson, judge)?;
        if !hand_in.claims_solved || row.faults().is_some() {
            return Ok(());
        }
        Err(match hand_in.checksum {
            _ if has_changed => text!(
                "Marked “solved”, but not for the task as it is now. To grade it as the student saw \
                 it, drop the file on the earlier link",
                "标记为“已完成”，但不能完成现在的任务。要按学生当时的任务评分，请把文件拖到原来的链接上"
            ),
            Some(_) => text!(
                "Claims “solved”, but the replay fails",
                "声称“已完成”，但重放没有达到目标"
            ),
            None => text!(
                "Marked “solved”, but the replay fails. The task may have changed since",
                "标记为“已完成”，但重放没有达到目标，任务可能后来改动过"
            ),
        })
    }

    /// Returns all rows, sorted by name. A row gets a note if its student handed in several files, or if its actions are
    /// identical to those of another student and unlikely to be so by chance.
    pub fn rows(&self) -> Vec<GradeRow> {
        let mut rows = self.rows.clone();
        rows.order_by_key(|it| (it.name.to_lowercase(), it.file.clone()));
        let mut files = BTreeMap::<String, usize>::new();
        let mut names = BTreeMap::<&str, Vec<&String>>::new();
        let mut authors = BTreeMap::<(usize, String), BTreeMap<String, String>>::new();
        let unusual = self.usual_command_count() + DETOUR_MIN;
        let actions = |row: &GradeRow| {
            let attempt =
                Some(&row.replay.as_ref()?.attempt).filter(|it| it.command_count() >= unusual)?;
            Some((row.variant?, attempt.to_string()))
        };
        for row in &self.rows {
            let number = Uploader::of(&row.file).and_then(|it| it.number);
            if let Some((number, key)) = number.zip(row.student_key.as_ref()) {
                names.entry(number).or_default().push(key);
            }
        }
        for row in &rows {
            if let Some(key) = &row.student_key {
                *files.entry(key.clone()).or_default() += 1;
                if let Some(actions) = actions(row) {
                    let same = authors.entry(actions).or_default();
                    same.insert(key.clone(), row.name.clone());
                }
            }
        }
        for row in &mut rows {
            row.is_individual = self.is_individual;
            let key = row.student_key.as_ref();
            if let Some(count) = key.map(|it| files[it]).filter(|it| *it > 1) {
                row.notes.push(text!("One of {count} files with this name", "同名的文件共有 {count} 份"; count));
            }
            if let Some(uploader) = Uploader::of(&row.file)
                && let Some(number) = uploader.number
                && let Some(used) = names.get(number)
                && used.iter().any(|name| *name != used[0])
            {
                row.shares_number = !used.iter().any(|name| uploader.is_called(name));
                if row.shares_number {
                    row.notes.push(text!(
                        "Several names share the number {number}, which may be a group's",
                        "编号 {number} 对应多个姓名，可能是小组的编号"; number
                    ));
                } else if key.is_some() {
                    row.notes.push(text!(
                        "This participant also handed in under another name",
                        "同一学生还用别的姓名交过作业"
                    ));
                }
            }
            let same = actions(row).and_then(|it| authors.get(&it));
            let others = same.into_iter().flatten().filter(|it| Some(it.0) != key);
            row.notes
                .extend(same_actions(others.map(|it| it.1).collect()));
        }
        rows
    }

    /// The median number of commands in the attempts of the class.
    fn usual_command_count(&self) -> usize {
        let attempts = self.rows.iter().filter_map(|it| it.replay.as_ref());
        let mut counts: Vec<usize> = attempts
            .map(|it| it.attempt.command_count())
            .filter(|it| *it > 0)
            .collect();
        counts.order_by_key(|it| *it);
        counts
            .get(counts.len().saturating_sub(1) / 2)
            .copied()
            .unwrap_or(0)
    }
}

fn marks(
    right: impl Iterator<Item = Option<usize>>,
    given: &[Option<Given>],
) -> Vec<QuestionResult> {
    let marks = right
        .enumerate()
        .map(|(at, right)| QuestionResult::of(right, given.get(at)));
    marks.collect()
}

fn replay(
    row: &mut GradeRow,
    hand_in: &HandIn,
    lesson: &Arc<Lesson>,
    judge: &Judge,
) -> Result<(), Text> {
    if !hand_in.actions.is_empty() {
        let attempt = Attempt::parse(&hand_in.actions)?;
        let outcome = judge.replay(&attempt)?;
        row.replay = Some(AttemptReplay {
            lesson: Arc::clone(lesson),
            attempt,
        });
        if outcome.is_solved {
            row.task = Some(TaskResult::Solved(outcome.faults));
        }
    }
    Ok(())
}

fn same_actions(others: Vec<&String>) -> Option<Text> {
    let names = Text::list(others.iter().take(NAMED_MAX));
    match others.len() {
        0 => None,
        1..=NAMED_MAX => Some(text!("Same actions as {names}", "操作与 {names} 相同"; names)),
        all => Some(text!(
            "Same actions as {names} and {more} more",
            "操作与 {names} 及另外 {more} 人相同"; names, more = all - NAMED_MAX
        )),
    }
}
