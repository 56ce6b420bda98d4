//! The main button of a task, and the smaller ones beside it.

use yew::prelude::*;
use zablab_lab::Action;
use zablab_lab::task::TaskAction;

use super::Props;
use super::words::Word;
use crate::app::StoryRequest;
use crate::context::{PageContext, toggle};
use crate::story::Word as StoryWord;
use crate::widgets::icon::Icon;

pub(super) fn controls(
    context: &PageContext,
    props: &Props,
    is_hint_open: &UseStateHandle<bool>,
) -> Html {
    let (lang, task) = (context.lang, &props.task);
    let press = |request: StoryRequest| props.on_story.reform(move |_: MouseEvent| request);
    // An inactive button uses `aria-disabled`, so that it stays in place and keeps the focus.
    let button = |id: &'static str,
                  icon: Icon,
                  label: &'static str,
                  onclick: Callback<MouseEvent>,
                  is_on: bool| {
        html! {
            <button type="button" class="btn" {onclick} aria-disabled={(!is_on).then_some("true")}
                aria-expanded={(id == "hint").then(|| is_hint_open.to_string())} data-kind="story" data-id={id}>{ icon.html() }<span>{ label }</span></button>
        }
    };
    let restart = context.ask(Action::Task(TaskAction::Restart));
    let (label, id, onclick) = match task.is_solved {
        false if let Some((action, _)) = props.dead_end => (
            Word::BeforeLine.get(lang),
            "go-back",
            context.ask(Action::Task(TaskAction::GoBack(action))),
        ),
        false => (
            StoryWord::NextStep.get(lang),
            "story",
            press(StoryRequest::Next),
        ),
        true if task.shows_solution => (Word::TryYourself.get(lang), "restart", restart.clone()),
        true if let Some(word) = context.lesson.onward => {
            (word.get(lang), "lesson", press(StoryRequest::NextLesson))
        }
        true if props.has_next_lesson => (
            Word::NextLesson.get(lang),
            "lesson",
            press(StoryRequest::NextLesson),
        ),
        true => (
            StoryWord::BackToLesson.get(lang),
            "back",
            press(StoryRequest::Lesson),
        ),
    };
    let is_idle = task.is_quiet && !task.is_solved && props.dead_end.is_none();
    let icon = if props.dead_end.is_some() {
        Icon::Undo
    } else {
        Icon::Next
    };
    html! {
        <div class="act">
            <button type="button" class="btn primary onward" {onclick}
                aria-disabled={is_idle.then_some("true")} data-kind="next" data-id={id}>
                <span>{ label }</span>{ icon.html() }
                if props.playing && props.story.moves.hold_ms.is_some() {
                    <span class="wait-line"><i></i></span>
                }
            </button>
            <div class="task-buttons">
                if task.is_solved {
                    { button("again", Icon::Again, StoryWord::Again.get(lang), press(StoryRequest::Again), true) }
                    if !task.shows_solution { { button("another", Icon::Restart, Word::AnotherWay.get(lang), restart, true) } }
                } else {
                    { button("finish", Icon::NextNotable, Word::Skip.get(lang), press(StoryRequest::Finish), !is_idle) }
                    { button("undo", Icon::Undo, StoryWord::UndoLast.get(lang), press(StoryRequest::Undo), !task.is_at_start) }
                    if !task.hints.is_empty() || task.has_solution { { button("hint", Icon::Help, StoryWord::Hint.get(lang), toggle(is_hint_open), true) } }
                }
            </div>
        </div>
    }
}
