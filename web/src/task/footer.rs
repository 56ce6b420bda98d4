//! The bar below a task. It lists the reader's actions so far; clicking one rewinds to just before that action. It also has
//! buttons to restart or leave the task.

use yew::prelude::*;
use zablab_lab::task::{ActionView, TaskAction};
use zablab_lab::{Action, Direction};

use super::words::{self, Word};
use super::{Props, fault_mark};
use crate::app::StoryRequest;
use crate::context::PageContext;
use crate::story::Word as StoryWord;
use crate::widgets::icon::Icon;

pub(super) fn footer(context: &PageContext, props: &Props) -> Html {
    let (lang, task) = (context.lang, &props.task);
    let action = |(at, action): (usize, &ActionView)| {
        let label = action.label.get(lang);
        let is_to_blame = props.dead_end.is_some_and(|(action, _)| action == at);
        html! {
            <li><button type="button" onclick={context.ask(Action::Task(TaskAction::GoBack(at)))} title={words::back_before(lang, label)}
                class={classes!(is_to_blame.then_some("to-blame"))}
                data-kind="action" data-id={(at + 1).to_string()}>if action.is_fault { { fault_mark(true) } }{ label.to_owned() }</button></li>
        }
    };
    let button = |(kind, id): (&'static str, &'static str),
                  icon: Icon,
                  label: &'static str,
                  onclick: Callback<MouseEvent>| {
        html! {
            <button type="button" class="btn quiet" {onclick} title={label} data-kind={kind} data-id={id}>{ icon.html() }<span>{ label }</span></button>
        }
    };
    let press = |request: StoryRequest| props.on_story.reform(move |_: MouseEvent| request);
    html! {
        <footer class="stopbar">
            <div class="task-actions">
                if !task.actions.is_empty() { <ol aria-label={Word::Actions.get(lang)}>{ for task.actions.iter().enumerate().map(action) }</ol> }
            </div>
            <div class="more">
                if !task.is_at_start {
                    { button(("move", "back"), Icon::StepBack, StoryWord::StepBack.get(lang), press(StoryRequest::Move(Direction::Back))) }
                    { button(("task", "restart"), Icon::Restart, Word::Restart.get(lang), context.ask(Action::Task(TaskAction::Restart))) }
                }
                { button(("story", "lesson"), Icon::Story, StoryWord::BackToLesson.get(lang), press(StoryRequest::Lesson)) }
            </div>
        </footer>
    }
}
