//! What a view can ask of the app, which lies above it.

use std::sync::Arc;

use yew::Callback;
use zablab_lab::editor::{PreviewBlock, PreviewMoment};
use zablab_lab::lesson::{Lesson, LessonFiles};
use zablab_lab::navigation::Ui;
use zablab_lab::{Action, Direction, Given, PhaseAction, StoryView};
use zablab_view::Lang;

/// A request from the reader in the story view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoryRequest {
    /// Continues to the next chapter.
    Next,
    /// Skips to the end of what is playing.
    Finish,
    /// Goes back one chapter.
    Back,
    /// Goes forward or back by one move.
    Move(Direction),
    /// Goes forward or back by one phase.
    Phase(Direction),
    /// Plays only the first move towards the next chapter, then pauses.
    StepByStep,
    /// Pauses or resumes playback.
    PlayOrPause,
    /// Replays the animation that led to the chapter reached last.
    Again,
    /// Goes to a chapter, numbered from 1.
    Chapter(usize),
    /// In lecture mode, goes to the next or the previous chapter without playing or asking.
    Jump(Direction),
    /// Selects the answer that is shown at this place, without submitting it.
    Choose(usize),
    /// Selects how confident the user is in the chosen answer.
    Sure(usize),
    /// Submits the selected answer.
    Answer,
    /// Skips the question.
    Skip,
    /// Switches to another view.
    View(Ui),
    /// Leaves the lesson's script, so that the reader can act on the servers, freely or in the
    /// lesson's exercise.
    FreePlay,
    /// Makes the client send its write. This is offered in free play, where the reader acts outside
    /// the lesson's script.
    Send,
    /// Undoes the reader's last action.
    Undo,
    /// Ends free play, and returns to the lesson's scripted run.
    Lesson,
    /// Opens the failure map, or returns to it from one of its runs.
    Map,
    /// Opens the lesson that follows.
    NextLesson,
    /// Shows the lesson list and the score of the open unit.
    UnitList,
    /// Opens the lesson with this index, from 0, in the open unit.
    Part(usize),
    /// Restarts the open unit with all answers cleared.
    ClearAnswers,
    /// Asks the next question that the reader has missed.
    NextReview,
    /// Removes the lesson from the reader's progress, and opens it anew.
    StartAgain,
    /// Opens the list of all lessons.
    AllLessons,
    /// Goes back by one move if the position is between two chapters, and otherwise by one chapter.
    Previous,
    /// In lecture mode, toggles the black screen.
    Blank,
    /// In lecture mode, hides or shows the text, whose room goes to the picture.
    Narration,
    /// For a run that shows a ZooKeeper defect, shows or hides the corrected run beside it.
    Compare,
    /// In an embedded page, returns to the starting position that the embedding site chose.
    Home,
}

impl StoryRequest {
    pub(crate) const fn changes_view(self) -> bool {
        matches!(self, Self::View(_))
    }

    pub(crate) const fn turns_page(self) -> bool {
        matches!(self, Self::Next | Self::Back | Self::Previous)
    }

    pub(crate) const fn removes_its_button(self) -> bool {
        matches!(
            self,
            Self::Answer
                | Self::Skip
                | Self::FreePlay
                | Self::Send
                | Self::StepByStep
                | Self::Finish
                | Self::Lesson
        )
    }
}

/// What precedes the action of a request with which the reader pauses or steps.
pub(crate) fn lasting_pause(action: &Action) -> Option<Action> {
    matches!(action, Action::Pause | Action::Move { .. }).then_some(Action::StayPaused)
}

/// The lab action for a request, or `None` if it does not apply at this moment.
pub(crate) fn action_for(
    request: StoryRequest,
    story: &StoryView,
    chosen: Option<usize>,
    watch: bool,
    playing: bool,
) -> Option<Action> {
    // Several chapters of a teacher's lesson can share one step, so seek by chapter id where
    // possible.
    let seek = |at: usize| {
        let chapter = story.chapters.get(at)?;
        let step = chapter.step?;
        let namesakes = story.chapters.iter().filter(|it| it.id == chapter.id);
        // A script may give two chapters the same id, which is then ambiguous, so seek by step in
        // that case.
        Some(match namesakes.count() {
            1 if !chapter.id.is_empty() => Action::SeekBeat(chapter.id.clone()),
            _ => Action::Seek(step),
        })
    };
    Some(match request {
        StoryRequest::Next => Action::Next { watch },
        StoryRequest::Finish => Action::NextChapter,
        StoryRequest::Move(direction) => Action::Move { direction, watch },
        StoryRequest::Phase(Direction::Forward) => Action::Phase(PhaseAction::Next { watch }),
        StoryRequest::Phase(Direction::Back) => Action::Phase(PhaseAction::Back),
        StoryRequest::StepByStep => Action::Move {
            direction: Direction::Forward,
            watch,
        },
        StoryRequest::PlayOrPause if playing => Action::Pause,
        StoryRequest::PlayOrPause if story.is_between_chapters() || story.own => Action::Play,
        StoryRequest::PlayOrPause if !story.has_open_question() && !story.is_end => {
            Action::Next { watch }
        }
        StoryRequest::Again => Action::Again { watch },
        StoryRequest::Previous if story.is_between_chapters() => Action::Move {
            direction: Direction::Back,
            watch,
        },
        StoryRequest::Back | StoryRequest::Previous => {
            let passed = if story.here { 2 } else { 1 };
            seek(story.number.checked_sub(passed)?)?
        }
        StoryRequest::Chapter(number) => seek(number.checked_sub(1)?)?,
        StoryRequest::Answer if story.has_open_question() => Action::Give(Given::Answer(chosen?)),
        StoryRequest::Skip if story.has_open_question() => Action::Give(Given::Skipped),
        StoryRequest::FreePlay => Action::FreePlay,
        StoryRequest::Send => Action::SendWrite { watch },
        StoryRequest::Undo => Action::Undo,
        StoryRequest::Compare => Action::Beside(!story.compares?),
        StoryRequest::Lesson => Action::BackToLesson,
        StoryRequest::NextLesson => Action::Open(story.then.as_ref()?.id.clone()),
        _ => return None,
    })
}

/// A request from the editor, or for opening it, that the app's root component handles.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EditorRequest {
    Open(Start),
    OpenFiles(LessonFiles),
    /// Shows this moment of the lesson in the preview.
    Preview {
        lesson: Arc<Lesson>,
        moment: PreviewMoment,
        block: Option<PreviewBlock>,
        /// The language of the file that is being edited, if there is a translation.
        lang: Option<Lang>,
        /// Whether to run the lesson's script to its end in one go instead of in time slices,
        /// because the author may be about to share the lesson.
        at_once: bool,
    },
    Close,
}

/// The lesson text that the editor opens with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Start {
    /// A copy of the lesson that is shown, or a new lesson made from the user's own run.
    Shown,
    /// The example from the manual.
    Example,
    /// The draft that was saved last.
    LastDraft,
}

/// What the buttons need to open the editor.
#[derive(Clone, PartialEq)]
pub(crate) struct EditorOpener {
    pub(crate) ask: Callback<EditorRequest>,
    /// True if the editor would open a copy of the lesson on screen, and false if it would make a
    /// new lesson from the user's own run.
    pub(crate) is_copy: bool,
}
