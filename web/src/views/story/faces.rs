//! The label, the icon, the attributes and the effect of each [`Button`].

use yew::prelude::*;
use zablab_lab::navigation::Ui;
use zablab_lab::task::TaskAction;
use zablab_lab::{Action, Activity, Button, Direction, Lab, ReplayAction, ScreenKind};

use super::story_words::Word;
use super::{Controls, story_words as say};
use crate::widgets::context::PageContext;
use crate::widgets::destination::Destination;
use crate::widgets::icon::Icon;
use crate::widgets::requests::StoryRequest;

pub(crate) struct Face {
    pub(crate) kind: &'static str,
    pub(crate) id: &'static str,
    pub(crate) icon: Option<Icon>,
    pub(crate) label: AttrValue,
    pub(crate) onclick: Callback<MouseEvent>,
}

impl Controls {
    pub(crate) fn face(&self, context: &PageContext, button: Button) -> Face {
        let (kind, id) = self.attributes(button);
        let label = match button {
            Button::StepByStep => say::step_by_step(context.lang, self.story.moves.of).into(),
            Button::NextLesson
                if let Some(unit) = &context.lesson.unit
                    && unit.next(&context.progress).is_none() =>
            {
                unit.onward(context).1.to_owned().into()
            }
            _ => self.word(button).get(context.lang).into(),
        };
        Face {
            kind,
            id,
            icon: self.icon(button),
            label,
            onclick: self.onclick(context, button),
        }
    }

    /// The address of a button that leads to another page, and is therefore a link.
    pub(super) fn href(&self, context: &PageContext, button: Button) -> Option<String> {
        match (button, &context.lesson.unit) {
            _ if !context.lesson.opens_lessons => None,
            (Button::NextLesson, Some(shown)) => {
                Some(shown.unit.link_to(shown.next(&context.progress)?))
            }
            (Button::NextLesson, None) => {
                Some(Destination::Lesson(self.story.then.as_ref()?.id.clone()).href())
            }
            (Button::LessonList, _) => Some(Destination::List.href()),
            _ => None,
        }
    }

    pub(super) fn is_from_experiment(&self) -> bool {
        self.lab.ask(|lab| lab.experiment_behind().is_some())
    }

    fn word(&self, button: Button) -> Word {
        match (button, self.activity) {
            (Button::Answer, _) => Word::Answer,
            (Button::Skip, _) => Word::Skip,
            (Button::Hint, _) => Word::Hint,
            (Button::NextStep, _) => Word::NextStep,
            (Button::NextPhase, _) => Word::NextPhase,
            (Button::LetTimePass, _) => Word::LetTimePass,
            (Button::Play, _) if self.buttons.main == Button::BackToNow => Word::PlayFromHere,
            (Button::Play, _) => Word::Play,
            (Button::PlayFromStart, _) => Word::PlayFromStart,
            (Button::Pause, _) => Word::Pause,
            (Button::Finish, Activity::Task(_)) => Word::SkipAhead,
            (Button::Finish, Activity::Recording(_)) => Word::SkipToNow,
            (Button::Finish, _) => Word::Finish,
            (Button::BackToNow, _) => Word::BackToNow,
            (Button::ChapterBack, _) => Word::ChapterBack,
            (Button::Again, _) if self.kind == ScreenKind::Card => Word::WatchAgain,
            (Button::Again, _) => Word::Again,
            (Button::StepBack, _) if self.buttons.has_transport() => Word::Back,
            (Button::StepForward, _) if self.buttons.has_transport() => Word::Step,
            (Button::StepBack, _) => Word::StepBack,
            (Button::StepForward, _) => Word::StepForward,
            (Button::SendWrite, _) => Word::SendWrite,
            (Button::WriteSomething, _) => Word::SendAny,
            (Button::Undo, _) if self.lab.ask(Lab::shows_other_run) => Word::BackToAnswer,
            (Button::Undo, _) => Word::UndoLast,
            (Button::FreePlay, _) if self.story.task.is_some() => Word::DoTask,
            (Button::FreePlay, _) => Word::BreakIt,
            (Button::GoBack(_), _) => Word::GoBack,
            (Button::Restart, _) => Word::Restart,
            (Button::TryYourself, _) => Word::TryYourself,
            (Button::AnotherWay, _) => Word::AnotherWay,
            (Button::BackToLesson, _) if self.lab.ask(Lab::is_sandbox) => Word::BackToSandbox,
            (Button::BackToLesson, _) => Word::BackToLesson,
            (Button::BackToMap, _) if self.is_from_experiment() => Word::BackToExperiment,
            (Button::BackToMap, _) => Word::BackToMap,
            (Button::NextLesson, _) => Word::NextLesson,
            (Button::LessonList, _) => Word::ChooseNext,
            (Button::StartAgain, _) => Word::StartAgain,
            (Button::Home, _) => Word::Home,
            (Button::FullView, _) => Word::FullView,
            (Button::Blank, _) => Word::LectureBlank,
            (Button::LeaveLecture, _) => Word::LeaveLecture,
            _ => Word::Continue,
        }
    }

    fn icon(&self, button: Button) -> Option<Icon> {
        Some(match button {
            Button::Hint => Icon::Help,
            Button::Play | Button::PlayFromStart => Icon::Play,

            Button::Pause => Icon::Stop,
            Button::Finish | Button::BackToNow => Icon::NextNotable,
            Button::ChapterBack => Icon::First,
            Button::Again => Icon::Again,
            Button::StepBack => Icon::StepBack,
            Button::StepForward => Icon::StepForward,
            Button::Undo | Button::GoBack(_) | Button::Home => Icon::Undo,
            Button::FreePlay if self.story.task.is_some() => Icon::Flag,
            Button::FreePlay => Icon::Power,
            Button::Restart | Button::AnotherWay => Icon::Restart,
            Button::BackToLesson if matches!(self.activity, Activity::Task(_)) => Icon::Story,
            Button::FullView => Icon::FullScreen,
            _ => return None,
        })
    }

    /// The `data-kind` and `data-id` of a button, unless it is the main one of a lesson or a task.
    /// They are released, which is why they differ between screens.
    fn attributes(&self, button: Button) -> (&'static str, &'static str) {
        let is_recording = matches!(self.activity, Activity::Recording(_));
        let playback = match self.kind {
            _ if is_recording => "live",
            ScreenKind::Lecture => "hall",
            _ => "story",
        };
        match button {
            Button::PlayFromStart if !is_recording => ("replay", "play"),
            Button::TryYourself if self.buttons.has_transport() => ("replay", "take-over"),
            Button::Play | Button::PlayFromStart => (playback, "play"),
            Button::Pause => (playback, "pause"),
            Button::ChapterBack => (playback, "back"),
            Button::Finish | Button::BackToNow if is_recording => ("live", "now"),
            Button::StepBack if is_recording => ("live", "back"),
            Button::StepForward if is_recording => ("live", "forward"),
            Button::StepBack => ("move", "back"),
            Button::StepForward => ("move", "next"),
            Button::Skip => ("skip", "question"),
            Button::Hint => ("story", "hint"),
            Button::StepByStep => ("story", "steps"),
            Button::Finish => ("story", "finish"),
            Button::Again if self.kind == ScreenKind::Card => ("story", "watch"),
            Button::Again => ("story", "again"),
            Button::WriteSomething => ("story", "write"),
            Button::Undo => ("story", "undo"),
            Button::Restart => ("task", "restart"),
            Button::AnotherWay => ("story", "another"),
            Button::BackToLesson => ("story", "lesson"),
            Button::BackToMap => ("story", "map"),
            Button::Home => ("story", "home"),
            Button::FullView => ("story", "full"),
            Button::Narration => ("hall", "narration"),
            Button::Blank => ("hall", "blank"),
            Button::LeaveLecture => ("hall", "leave"),
            _ => ("next", main_id(button)),
        }
    }

    fn onclick(&self, context: &PageContext, button: Button) -> Callback<MouseEvent> {
        let request = match button {
            Button::PlayFromStart if self.buttons.has_transport() => {
                return context.ask(Action::Replay(ReplayAction::PlayFromStart));
            }
            Button::TryYourself if self.buttons.has_transport() => {
                return context.ask(Action::Replay(ReplayAction::TakeOver));
            }
            Button::Play | Button::PlayFromStart => return context.ask(Action::Play),
            Button::Pause => {
                let act = context.act.clone();
                return Callback::from(move |_| {
                    act.emit(Action::StayPaused);
                    act.emit(Action::Pause);
                });
            }
            Button::GoBack(action) => return context.ask(Action::Task(TaskAction::GoBack(action))),
            Button::Restart | Button::TryYourself | Button::AnotherWay => {
                return context.ask(Action::Task(TaskAction::Restart));
            }
            Button::Answer => StoryRequest::Answer,
            Button::Skip => StoryRequest::Skip,
            Button::StepByStep => StoryRequest::StepByStep,
            Button::Finish | Button::BackToNow => StoryRequest::Finish,
            Button::ChapterBack => StoryRequest::Back,
            Button::Again => StoryRequest::Again,
            Button::StepBack => StoryRequest::Move(Direction::Back),
            Button::StepForward => StoryRequest::Move(Direction::Forward),
            Button::SendWrite | Button::WriteSomething => StoryRequest::Send,
            Button::Undo => StoryRequest::Undo,
            Button::FreePlay => StoryRequest::FreePlay,
            Button::BackToLesson => StoryRequest::Lesson,
            Button::BackToMap | Button::OpenMap => StoryRequest::Map,
            Button::NextLesson => StoryRequest::NextLesson,
            Button::LessonList => StoryRequest::AllLessons,
            Button::NextReview => StoryRequest::NextReview,
            Button::Home => StoryRequest::Home,
            Button::FullView => StoryRequest::View(Ui::Full),
            Button::Narration => StoryRequest::Narration,
            Button::Blank => StoryRequest::Blank,
            Button::LeaveLecture => StoryRequest::View(Ui::Story),
            _ => StoryRequest::Next,
        };
        self.on_story.reform(move |_| request)
    }
}

/// The `data-id` of the main button, whose `data-kind` is `next`.
pub(super) const fn main_id(button: Button) -> &'static str {
    match button {
        Button::Answer => "answer",
        Button::BackToLesson | Button::BackToMap => "back",
        Button::NextLesson => "lesson",
        Button::WriteSomething => "write",
        Button::LessonList => "list",
        Button::NextReview => "review",
        Button::GoBack(_) => "go-back",
        Button::TryYourself => "restart",
        _ => "story",
    }
}
