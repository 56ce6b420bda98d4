//! Collects what a printed handout shows of a lesson.
//!
//! The chapters after a question give its answer away. So where answers are scored, a handout ends at the first question that
//! the reader has neither answered nor skipped, as the screen does.

use std::sync::Arc;

use zablab_store::base::Text;
use zablab_view::figure::FigureMoment;
use zablab_view::moves::MoveTopic;

use super::Lab;
use super::figure::Storyboard;
use super::still::ChapterStill;
use crate::content::lesson::guide::Question;
use crate::content::lesson::task::Task;
use crate::content::lesson::{ExperimentBlock, Lesson, Prose};
use crate::explore::{MapView, OutcomeNames, figure};
use crate::features::action::Action;
use crate::features::console::ClientConsole;
use crate::playing::reader::Given;
use crate::playing::story::StoryView;

/// The steps that one map may take. A browser waits for the handout, so a chapter with a larger map shows its stage.
const MAP_STEPS_MAX: u64 = 1_000_000;
/// An explorer returns after each of its phases, so it cannot be given all steps at once.
const MAP_SLICE: u64 = 10_000;

/// A lesson as it is printed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Handout {
    /// Each chapter as it looks before its question is answered.
    pub chapters: Vec<HandoutChapter>,
    /// Whether the handout ends at a scored question that is still open. It then has neither `ending` nor `task`.
    pub awaits_answer: bool,
    /// The story view at the end of the lesson, which has its closing notes.
    pub ending: Option<StoryView>,
    /// The exercise that follows the last chapter.
    pub task: Option<Arc<Task>>,
    /// The id of a bundled lesson.
    pub lesson_id: Option<String>,
}

/// One chapter of a handout.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandoutChapter {
    /// The name of the chapter in the script.
    pub id: String,
    /// The title of the chapter, or empty for a position between chapters.
    pub name: Text,
    /// The chapter's picture, and its plain text without the question.
    pub moment: FigureMoment,
    /// The author's formatted text.
    pub prose: Prose,
    /// The question that is asked at this chapter.
    pub question: Option<Question>,
    /// The author's label for the main button at this chapter.
    pub button: Text,
    /// The moves since the previous chapter.
    pub moves: Vec<FigureMoment>,
    /// One for each of `moves`.
    pub(crate) topics: Vec<MoveTopic>,
    pub still: Option<ChapterStill>,
    /// The words of the setting `show`.
    pub shown: String,
    pub consoles: Vec<ClientConsole>,
    /// The failure map that is printed in place of the stage.
    pub map: Option<HandoutMap>,
    /// Whether the chapter's map would give away the answer to its question.
    pub predicts_map: bool,
    /// The experiment that is printed in place of the stage. It has not been run.
    pub experiment: Option<ExperimentBlock>,
}

/// A failure map whose runs have all been played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandoutMap {
    pub title: Text,
    pub view: MapView,
    /// What the map calls its outcomes.
    pub outcome_names: OutcomeNames,
}

impl HandoutChapter {
    /// The only chapter of a run that has none of its own.
    fn at_present(board: &Storyboard) -> Self {
        Self {
            id: String::new(),
            name: Text::default(),
            moment: board.present(),
            prose: Prose::default(),
            question: None,
            button: Text::default(),
            moves: Vec::new(),
            topics: Vec::new(),
            still: None,
            shown: String::new(),
            consoles: board.lab.consoles(),
            map: None,
            predicts_map: false,
            experiment: None,
        }
    }
}

impl Handout {
    /// The handout of what `lab` shows. A run of the reader's own has only its current position, unless it is an attempt at the
    /// lesson's task.
    pub fn of(lab: &Lab, is_scored: bool) -> Self {
        let mut board = Storyboard::of(lab);
        if board.lab.task().is_some() {
            board.lab.dispatch(Action::BackToLesson);
        }
        let answered = is_scored.then(|| board.lab.results().len());
        Self::collect(board, answered)
    }

    /// Runs a lesson for its handout. Returns `None` if its script cannot be run.
    pub fn of_lesson(lesson: &Arc<Lesson>, answered: Option<usize>) -> Option<Self> {
        let lab = Lab::open_lesson(Arc::clone(lesson)).ok()?;
        Some(Self::collect(Storyboard::of(&lab), answered))
    }

    /// `answered` is the number of graded questions that the reader has answered or skipped, or
    /// `None` if answers are not scored.
    fn collect(mut board: Storyboard, answered: Option<usize>) -> Self {
        let (mut handout, player) = (Self::default(), &mut board.lab.player);
        let main = player.run.branch().whole();
        let beats = main.timeline.recording().beats.clone();
        if main.source.is_none() || beats.is_empty() {
            handout.chapters.push(HandoutChapter::at_present(&board));
            return handout;
        }
        let open = answered.and_then(|count| player.reader.graded_questions().nth(count));
        let open = open.map(|it| it.at.clone());
        player.jump(0);
        player.reader.forget_answers();
        player.cut_at_question();
        handout.lesson_id = board.lab.lesson().and_then(|lesson| lesson.id.clone());
        let mut previous = None;
        for beat in &beats {
            (board.lab).dispatch(Action::Go(format!("beat:{}", beat.name)));
            let story = board.lab.story_view();
            let (lesson, is_open) = (board.lab.lesson(), open.as_ref() == Some(&beat.name));
            let block = lesson.and_then(|lesson| lesson.map_at(&beat.name));
            let predicts_map =
                story.question.is_some() && block.is_some_and(|block| !block.is_always_visible);
            let map = lesson
                .filter(|_| !(predicts_map && is_open))
                .and_then(|lesson| map_of(lesson, &beat.name));
            let experiment = lesson.and_then(|it| it.experiment_at(&beat.name).cloned());
            let since = previous
                .replace(beat.at_step)
                .filter(|step| *step < beat.at_step);
            let chapter = board.lab.player.reader.chapter(&beat.name);
            let way = board.lab.player.staging().zip(since);
            handout.chapters.push(HandoutChapter {
                id: beat.name.clone(),
                name: board.lab.player.reader.title_of(beat),
                moment: FigureMoment {
                    text: story.text,
                    ..board.present()
                },
                prose: story.prose,
                question: story.question,
                button: story.next,
                still: board.lab.clone().show_still(),
                shown: chapter.map(|it| it.spotlight.clone()).unwrap_or_default(),
                moves: way.map_or_else(Vec::new, |(staging, step)| staging.moves_after(step)),
                topics: way.map_or_else(Vec::new, |(staging, step)| staging.topics_after(step)),
                consoles: board.lab.consoles(),
                map,
                predicts_map,
                experiment,
            });
            if is_open {
                handout.awaits_answer = true;
                return handout;
            }
        }
        // A lesson has not ended while its last chapter asks a question.
        board.lab.dispatch(Action::Give(Given::Skipped));
        handout.ending = Some(board.lab.story_view());
        handout.task = board.lab.lesson().and_then(|it| it.task.clone());
        handout
    }
}

fn map_of(lesson: &Lesson, chapter: &str) -> Option<HandoutMap> {
    let mut explorer = lesson.map_at(chapter)?.explorer();
    for _ in 0..MAP_STEPS_MAX / MAP_SLICE {
        explorer.advance(MAP_SLICE);
    }
    let view = lesson.with_wording(|it| explorer.view(it))?;
    let outcome_names = lesson.with_wording(|it| explorer.outcome_names(it));
    (!explorer.is_busy()).then(|| HandoutMap {
        title: figure::title(&view, explorer.compared()),
        view,
        outcome_names,
    })
}
