//! The bar below a task. It lists the reader's actions so far; clicking one rewinds to just before that action. It also has
//! buttons to restart or leave the task.

use yew::prelude::*;
use zablab_lab::task::{ActionView, TaskAction};
use zablab_lab::{Action, Button};

use super::Props;
use super::words::{self, Word};
use crate::widgets::context::PageContext;
use crate::widgets::icon::fault_mark;

pub(super) fn footer(context: &PageContext, props: &Props) -> Html {
    let (lang, task) = (context.lang, &props.task);
    let action = |(at, action): (usize, &ActionView)| {
        let label = action.label.get(lang);
        let is_to_blame = props.task.dead_end.is_some_and(|it| it.action == at);
        html! {
            <li>
                <button
                    type="button"
                    onclick={context.ask(Action::Task(TaskAction::GoBack(at)))}
                    title={words::back_before(lang, label)}
                    class={classes!(is_to_blame.then_some("to-blame"))}
                    data-kind="action"
                    data-id={(at + 1).to_string()}
                >
                    if action.is_fault {
                        { fault_mark(true) }
                    }
                    { label.to_owned() }
                </button>
            </li>
        }
    };
    let quiet = |&button: &Button| props.controls.button(context, button, "btn quiet");
    html! {
        <footer class="stopbar">
            <div class="task-actions">
                if !task.actions.is_empty() {
                    <ol aria-label={Word::Actions.get(lang)}>
                        { for task.actions.iter().enumerate().map(action) }
                    </ol>
                }
            </div>
            { props.controls.switch_in_bar(context, None) }
            <div class="more">{ for props.controls.buttons.views.iter().map(quiet) }</div>
        </footer>
    }
}
