//! Practice mode: one generated question after another. Each is played as a small lesson.

mod servers;
mod view;
mod words;

use std::rc::Rc;
use std::sync::Arc;

use zablab_lab::answers::ReaderRecord;
use zablab_lab::lesson::Lesson;
use zablab_lab::practice::{AnsweredCases, Case, PracticeKind, Streak};
use zablab_view::Text;

use crate::browser::storage;

pub(crate) use view::PracticeView;

const ANSWERED_KEY: &str = "practice-answered";

/// A request from the practice view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PracticeRequest {
    /// Submits the answer with this index among the question's answers.
    Answer(usize),
    /// Switches to this kind of question, at the difficulty level that the reader has reached for it. `None` means the kind
    /// that was practised last.
    Kind(Option<PracticeKind>),
    /// Goes to the next question at this difficulty level. With `None`, the level rises after enough right answers in a row.
    Next(Option<u8>),
}

/// The current practice question, and the reader's progress with its kind.
#[derive(Clone, PartialEq)]
pub(crate) struct PracticeState {
    case: Rc<Case>,
    lesson: Arc<Lesson>,
    streak: Streak,
    chosen: Option<usize>,
    /// Whether the reader had answered this case before, so that `chosen` does not count.
    is_repeat: bool,
    /// Whether `chosen` has completed a drill of the short route.
    completes_drill: bool,
}

impl PracticeState {
    fn of(case: Case) -> Self {
        let mut streak = remembered_streak(case.kind());
        streak.begin(case.level());
        Self {
            lesson: Arc::new(case.lesson()),
            case: Rc::new(case),
            streak,
            chosen: None,
            is_repeat: false,
            completes_drill: false,
        }
    }

    /// A new random question of this kind, or of the kind that was practised last.
    pub(crate) fn any(kind: Option<PracticeKind>) -> Self {
        let kind = kind.or_else(|| PracticeKind::from_name(&storage::remembered("practice")?));
        let kind = kind.unwrap_or(PracticeKind::Election);
        let level = remembered_streak(kind).next_level();
        Self::of(Case::new(kind, level, new_seed()))
    }

    /// Parses the value of `?practice=`, which names one question (`election-2-4711`) or a kind of question, or is empty.
    pub(crate) fn named(name: &str) -> Result<Self, Text> {
        match PracticeKind::from_name(name) {
            None if !name.is_empty() => name.parse().map(Self::of),
            kind => Ok(Self::any(kind)),
        }
    }

    /// The next question at this difficulty level. With `None`, the level rises after enough right answers in a row.
    pub(crate) fn next(&self, level: Option<u8>) -> Self {
        let level = level.unwrap_or_else(|| self.streak.next_level());
        // Carry the streak over directly, because local storage may be unavailable.
        let mut streak = self.streak;
        streak.begin(level);
        Self {
            streak,
            ..Self::of(self.case.next(level, new_seed()))
        }
    }

    pub(crate) fn name(&self) -> String {
        self.case.to_string()
    }

    pub(crate) const fn lesson(&self) -> &Arc<Lesson> {
        &self.lesson
    }

    /// The index of the answer that names the server with the id `digit`, so that the key 2 chooses S2.
    pub(crate) fn answer_of_digit(&self, digit: usize) -> Option<usize> {
        let mut answers = self.case.answers().iter();
        answers.position(|it| it.server.is_some_and(|id| usize::from(id.0) == digit))
    }

    /// The indices of the answers that are not servers. Their keys are A, B, C and so on.
    pub(crate) fn lettered_answers(&self) -> impl Iterator<Item = usize> {
        let answers = self.case.answers().iter().enumerate();
        answers.filter_map(|(at, it)| it.server.is_none().then_some(at))
    }

    pub(crate) fn answer(&mut self, at: usize) {
        let saved = storage::remembered(ANSWERED_KEY).unwrap_or_default();
        let mut answered = AnsweredCases::from_saved(&saved);
        self.chosen = Some(at);
        self.is_repeat = !answered.insert(self.name());
        if self.is_repeat {
            return;
        }
        storage::remember(ANSWERED_KEY, &answered.saved());
        self.streak.note(at == self.case.right());
        let kind = self.case.kind();
        storage::remember("practice", kind.name());
        storage::remember(&streak_key(kind), &self.streak.saved());
    }

    pub(crate) fn count_for_route(&mut self, record: &mut ReaderRecord) {
        let (kind, is_right) = (self.case.kind(), self.chosen == Some(self.case.right()));
        if is_right && !self.is_repeat && record.progress().awaits_drill(kind) {
            record.pass_drill(kind);
            self.completes_drill = true;
        }
    }
}

fn streak_key(kind: PracticeKind) -> String {
    format!("practice.{}", kind.name())
}

fn remembered_streak(kind: PracticeKind) -> Streak {
    let saved = storage::remembered(&streak_key(kind));
    saved
        .and_then(|it| Streak::from_saved(&it))
        .unwrap_or_default()
}

/// A random seed for a question. Five digits give enough variety, and are short enough to read out in class.
pub(crate) fn new_seed() -> u32 {
    (js_sys::Math::random() * 100_000.0) as u32
}
