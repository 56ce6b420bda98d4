//! The dialog that lists the errors and warnings in a teacher's files, with file and line.

use yew::prelude::*;
use zablab_view::Lang;

use crate::sources::lesson_source::{LoadProblem, LoadProblems};
use crate::widgets::context::use_page_context;
use crate::widgets::sheet::{Sheet, use_sheet};

crate::base::words::words! {
    Title: "The lesson did not open", "课程未能打开";
    Opened: "The lesson is open, with warnings", "课程已打开，但有警告";
    UnitTitle: "The unit did not open", "单元未能打开";
    UnitOpened: "The unit is open, with warnings", "单元已打开，但有警告";
    Warning: "Warning: ", "警告：";
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) problems: LoadProblems,
    /// A counter of the attempts to load a lesson. The dialog opens whenever it changes to a
    /// non-zero value.
    pub(crate) attempt: u32,
}

#[component]
pub(crate) fn ProblemSheet(props: &Props) -> Html {
    let lang = use_page_context().lang;
    let node = use_sheet(props.attempt);
    let has_error = props.problems.all.iter().any(|it| it.is_error);
    let title = match (props.problems.is_of_unit, has_error) {
        (false, true) => Word::Title,
        (false, false) => Word::Opened,
        (true, true) => Word::UnitTitle,
        (true, false) => Word::UnitOpened,
    };
    let line = |it: &LoadProblem| {
        html! {
            <li data-kind="problem" data-id={it.place.clone()}>
                if !it.place.is_empty() {
                    <code>{ &it.place }</code>
                }
                <span>
                    if has_error && !it.is_error {
                        <i>{ Word::Warning.get(lang) }</i>
                    }
                    { it.what.get(lang) }
                </span>
            </li>
        }
    };
    html! {
        <Sheet {node} id="problems" title={title.get(lang)}>
            <ul tabindex="0">{ for props.problems.all.iter().map(line) }</ul>
        </Sheet>
    }
}
