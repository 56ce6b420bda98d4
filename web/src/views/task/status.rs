//! Shows the goals of a task, whether it is solved, and how many of the allowed faults the reader has injected.

use yew::prelude::*;
use zablab_lab::task::{GoalView, TaskView};

use super::words::{self, Word};
use crate::widgets::context::PageContext;
use crate::widgets::icon::{Icon, fault_mark};

/// Up to this many allowed faults are drawn as one diamond each. More are shown only as a number.
const MARKS_MAX: u32 = 6;

pub(super) fn status(context: &PageContext, task: &TaskView) -> Html {
    let lang = context.lang;
    let goal = |goal: &GoalView| {
        let state = if goal.holds {
            Word::Holds
        } else {
            Word::NotYet
        };
        html! {
            <li data-kind="goal" data-state={if goal.holds { "holds" } else { "open" }}>
                <span class="goal-mark">{ Icon::Tick.at(12) }</span>
                <span lang={context.lesson.lang_tag(context.lang)}>{ goal.label.get(lang) }</span>
                <span class="sr">{ ": " }{ state.get(lang) }</span>
            </li>
        }
    };
    let state = match (task.shows_solution, task.is_solved) {
        (true, _) => Word::Solution,
        (false, true) => Word::Solved,
        (false, false) => Word::NotYet,
    };
    let faults = match task.faults_max {
        Some(0) => String::new(),
        Some(most) => words::faults_of(lang, task.faults, most),
        None => words::faults(lang, task.faults),
    };
    let marks = task.faults_max.filter(|it| *it <= MARKS_MAX).unwrap_or(0);
    html! {
        <div class="task-status">
            <ul aria-label={Word::Goals.get(lang)}>{ for task.goals.iter().map(goal) }</ul>
            <p role="status" data-kind="task" data-id="state">
                <b>{ state.get(lang) }</b>
                { " " }
                if !faults.is_empty() {
                    <span>{ for (0..marks).map(|at| fault_mark(at < task.faults)) }{ faults }</span>
                }
            </p>
        </div>
    }
}
