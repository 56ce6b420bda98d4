//! The reader's progress in a lesson: the chapter, the answers, and the attempt at its task.
//!
//! A run can fork into branches. The branch that the lesson's script produces is cut off at the first question that is neither
//! answered nor skipped. The whole branch is kept in `BranchState::rest`, and comes back when the reader answers or skips. So no
//! view has to hide anything, because the steps that would reveal the answer are not in the branch.

mod activity;
mod focus;
mod layout;
mod mode;
mod place;
mod task;

use std::collections::BTreeMap;
use std::sync::Arc;

use litemap::LiteMap;

use zablab_sim::history::Beat;
use zablab_store::base::Text;

use crate::content::group::Group;
use crate::content::lesson;
use crate::content::lesson::guide::{Guide, Question};
use crate::content::task::TaskSession;
use crate::playing::consequence::RunResult;
use crate::run::{BranchState, Run};

use self::activity::LeftAt;
pub use self::activity::{Activity, ReaderPosition};
pub(crate) use self::focus::writes_in_spotlight;
pub(crate) use self::layout::LayoutChoice;
pub(crate) use self::mode::Mode;
pub(crate) use self::place::ReaderPlace;

/// The reader's response to a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Given {
    /// The index of the chosen answer.
    Answer(usize),
    Skipped,
}

/// The part of [`ReaderState`] that is saved with the run.
#[derive(Clone, Debug, Default)]
pub(crate) struct ReaderProgress {
    /// The reader's answers, each keyed by the id of the chapter that asks the question.
    pub(crate) given: LiteMap<String, Given>,
    /// Several chapters can be located at the same simulation step. This counts those at the current step that the reader has
    /// already clicked past.
    pub(crate) chapters_turned: usize,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ReaderState {
    /// Whether the page is in its mode for lessons, the story view. Other views ask only the questions of a lesson that tracks a
    /// client's write.
    is_story: bool,
    /// The author's texts for each chapter, by the chapter's name in the script.
    chapters: BTreeMap<String, lesson::LessonChapter>,
    group: Option<Group>,
    /// The lesson's questions and its display names for clients, znodes and backups. `None` if the current view does not use
    /// them.
    guide: Option<Guide>,
    progress: ReaderProgress,
    /// The chapters whose questions a lecturer has jumped over. They are skipped only until the
    /// lesson returns to them, and count for no score.
    postponed: Vec<String>,
    task: Option<TaskSession>,
    left_at: Option<LeftAt>,
    pub(crate) layout_choice: LayoutChoice,
    /// Whether clients and writes are named as in the panels, instead of as in the lesson.
    pub(crate) uses_script_names: bool,
    /// A summary of what the reader's own commands caused, such as a lost write, as of the last pause.
    consequence: Option<RunResult>,
}

impl ReaderState {
    pub(crate) const fn set_story(&mut self, is_story: bool) {
        self.is_story = is_story;
    }

    /// Loads the texts and questions of the run's lesson. The reader's answers are kept.
    pub(crate) fn read_lesson(&mut self, run: &Run) {
        let lesson = run.lesson();
        let guide = lesson.and_then(|it| it.guide.clone());
        self.guide = guide.filter(|it| self.is_story || it.has_write());
        self.chapters = lesson.map(|it| it.chapters.clone()).unwrap_or_default();
        self.point_at_znodes(run);
        self.group = lesson.and_then(|it| it.group);
        self.progress.chapters_turned = 0;
    }

    /// Switches the lesson's questions on in the story view and off in other views, and returns true.
    ///
    /// Does nothing and returns false if the lesson has no `Guide`, or if it tracks a client's write, because such a lesson
    /// asks its questions in every view.
    pub(crate) fn match_guide_to_view(&mut self, run: &Run) -> bool {
        let guide = run.lesson().and_then(|it| it.guide.as_ref());
        let Some(guide) = guide.filter(|it| !it.has_write()) else {
            return false;
        };
        self.guide = self.is_story.then(|| guide.clone());
        true
    }

    pub(crate) const fn guide(&self) -> Option<&Guide> {
        self.guide.as_ref()
    }

    pub(crate) const fn group(&self) -> Option<Group> {
        self.group
    }

    pub(crate) fn chapter(&self, name: &str) -> Option<&lesson::LessonChapter> {
        self.chapters.get(name)
    }

    /// The author's title of a chapter, or else its name in the script.
    pub(crate) fn title_of(&self, beat: &Beat) -> Text {
        match self.chapter(&beat.name) {
            Some(chapter) => chapter.name.clone(),
            None if beat.name == zablab_view::moves::OPENING_BEAT => text!("Start", "开始"),
            None => Text::same(&*beat.name),
        }
    }

    pub(crate) const fn progress(&self) -> &ReaderProgress {
        &self.progress
    }

    pub(crate) const fn set_chapters_turned(&mut self, count: usize) {
        self.progress.chapters_turned = count;
    }

    /// Goes to the next of several chapters at the same step.
    pub(crate) const fn turn_chapter(&mut self) {
        self.progress.chapters_turned += 1;
    }

    pub(crate) const fn consequence(&self) -> Option<&RunResult> {
        self.consequence.as_ref()
    }

    pub(crate) fn set_consequence(&mut self, consequence: Option<RunResult>) {
        self.consequence = consequence;
    }

    pub(crate) fn questions(&self) -> impl Iterator<Item = &Question> {
        self.guide.iter().flat_map(|it| &it.questions)
    }

    pub(crate) fn graded_questions(&self) -> impl Iterator<Item = &Question> {
        self.guide.iter().flat_map(Guide::graded_questions)
    }

    pub(crate) fn given(&self, question: &Question) -> Option<Given> {
        self.progress.given.get(&question.at).copied()
    }

    /// The question of a chapter, unless it has been answered or skipped.
    pub(crate) fn open_question(&self, chapter: &str) -> Option<&Question> {
        self.questions()
            .find(|it| it.at == chapter && self.given(it).is_none())
    }

    /// Records the response to a chapter's question, unless it already has one.
    pub(crate) fn give(&mut self, chapter: String, given: Given) {
        self.progress.given.entry(chapter).or_insert(given);
    }

    pub(crate) fn postpone(&mut self, chapter: &str) {
        if self.open_question(chapter).is_some() {
            self.give(chapter.to_owned(), Given::Skipped);
            self.postponed.push(chapter.to_owned());
        }
    }

    pub(crate) fn postponed(&self) -> &[String] {
        &self.postponed
    }

    pub(crate) fn set_answers(&mut self, given: LiteMap<String, Given>) {
        self.postponed
            .retain(|chapter| given.get(chapter) == Some(&Given::Skipped));
        self.progress.given = given;
    }

    pub(crate) fn forget_answers(&mut self) {
        self.progress.given.clear();
        self.postponed.clear();
        // That place may lie behind a question that is open again.
        self.left_at = None;
    }

    /// Returns the chapter of each closed graded question, with whether the answer was right, or
    /// `None` if it was skipped.
    pub(crate) fn results(&self) -> Vec<(&str, Option<bool>)> {
        let results = self.graded_questions().filter_map(|question| {
            let right = match self.given(question)? {
                Given::Answer(at) => Some(question.answers.get(at)?.right),
                Given::Skipped if self.postponed.contains(&question.at) => return None,
                Given::Skipped => None,
            };
            Some((question.at.as_str(), right))
        });
        results.collect()
    }

    /// Returns the part of the lesson's steps that the reader may see: up to the first unanswered question, or all of them if
    /// every question is answered or skipped. Returns `None` if the run already holds exactly that part.
    pub(crate) fn visible_branch(&self, run: &Run) -> Option<Arc<BranchState>> {
        let main = run.branches().first()?;
        let whole = main.rest.as_ref().unwrap_or(main);
        let mut open = self.questions().filter(|it| self.given(it).is_none());
        match open.find_map(|question| Some((whole.beat(&question.at)?, &question.at))) {
            Some((at, _)) if main.rest.is_some() && main.timeline.len() == at => None,
            Some((at, beat)) => Some(Arc::new(whole.up_to_question(at, beat))),
            None => main.rest.clone(),
        }
    }

    /// Whether the reader has to press a button for each animation between here and the next chapter. Otherwise these
    /// animations play automatically.
    pub(crate) fn goes_by_moves(&self, run: &Run) -> bool {
        let mut beats = run.branch().timeline.recording().beats.iter();
        let next = beats.find(|it| it.at_step > run.at());
        let next = next.and_then(|it| self.chapter(&it.name));
        self.is_story && next.is_some_and(|it| it.goes_by_moves)
    }
}
