//! The story view: the bench with fewer columns and larger rows, one text, one thing to do.
//!
//! ```text
//!   Top      name, one sentence, lessons, language
//!   Story    title as a question
//!            the bench, by a plan of its own: client, server, older writes, your write, in words
//!            one line below it: a verdict, or what is new
//!            read (left)                     act (right): always at the same place
//!   Stops    a stop for each chapter; show more; full view
//! ```
//! For a lecture hall the same is told larger, see [`present`].
//! What is *not* here: a second truth. What is said comes from `lab.telling()`, what is drawn from the frame, and
//! by the components of the bench. It tells any run; a lesson only has better words.

mod act;
mod foot;
mod marked;
mod more;
mod present;
mod size;
mod stops;
mod story_words;
mod top;
mod twofold;

use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::{Beside, Question, Telling};
use zablab_view::Frame;

use crate::app::Tell;
use crate::desk::use_desk;
pub(crate) use marked::Marked;
pub(crate) use more::More;
pub(crate) use present::Present;
pub(crate) use size::Size;
pub(crate) use stops::Stops;
pub(crate) use story_words::{
    Word, answer, epoch, more_clients, plain_role, read_from, row_words, with,
};
pub(crate) use top::Top;
use twofold::Pictures;

/// The class that says what is to be done: it decides how the parts below the picture share their room.
pub(crate) fn state(told: &Telling) -> &'static str {
    match (&told.question, &told.answer) {
        (Some(_), None) => "asks",
        (Some(_), Some(_)) => "explains",
        _ if told.own => "plays",
        _ => "tells",
    }
}

/// A question is open: nothing shows what only the answer would tell.
pub(crate) fn asks(told: &Telling) -> bool {
    told.question.is_some() && told.answer.is_none()
}

/// The question that was answered here, to be explained.
pub(crate) fn explained(told: &Telling) -> Option<&Question> {
    told.question.as_ref().filter(|_| told.answer.is_some())
}

/// The name under which the last card of a lesson is found.
fn end(told: &Telling) -> Option<&'static str> {
    told.challenge.as_ref().map(|_| "end")
}

/// Properties of [`LessonCard`].
#[derive(PartialEq, Properties)]
pub(crate) struct CardProps {
    pub(crate) told: Telling,
    pub(crate) chosen: (Option<usize>, Option<usize>),
    pub(crate) playing: bool,
    pub(crate) tell: Callback<Tell>,
}

/// A lesson in the full view: the same words, the same question, the same thing to do.
#[component]
pub(crate) fn LessonCard(props: &CardProps) -> Html {
    let desk = use_desk();
    let CardProps { told, tell, .. } = props;
    let chapter = told
        .chapters
        .get(told.number.wrapping_sub(1))
        .filter(|_| !told.own);
    html! {
        <section class="lessoncard" data-kind="caption" data-id="story">
            if let Some(chapter) = chapter {
                <p class="chap">{ format!("{}/{} ", told.number, told.chapters.len()) }<b>{ chapter.name.get(desk.lang) }</b></p>
            }
            <div class="read" data-kind={end(told)}>{ act::read(&desk, told) }</div>
            <div class="act">{ act::act(&desk, told, props.chosen, props.playing, tell) }</div>
        </section>
    }
}

/// Properties of [`Story`].
#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) told: Telling,
    pub(crate) frame: Arc<Frame>,
    /// The same script by other rules.
    pub(crate) beside: Option<Beside>,
    pub(crate) size: Size,
    pub(crate) more: More,
    /// What is said stands beside the picture, and the timeline below it.
    pub(crate) aside: bool,
    /// The answer that is chosen, and how sure it is.
    pub(crate) chosen: (Option<usize>, Option<usize>),
    pub(crate) playing: bool,
    pub(crate) tell: Callback<Tell>,
    /// The lines of the run, once the reader has asked for them.
    pub(crate) timeline: Html,
    /// In a frame of another page: the address of the whole page.
    pub(crate) whole: Option<String>,
}

/// Everything between the two bars.
#[component]
pub(crate) fn Story(props: &Props) -> Html {
    let desk = use_desk();
    let (told, tell, more) = (&props.told, &props.tell, props.more);
    html! {
        <main class="page">
            <div class="svrow"><h1 class="svt">{ told.title.get(desk.lang) }</h1>
                if let Some(compares) = told.compares.filter(|_| props.whole.is_none()) {
                    <button type="button" class="btn vs" aria-pressed={compares.to_string()} onclick={tell.reform(|_: MouseEvent| Tell::Compare)}
                        data-kind="story" data-id="compare">{ Word::CompareWithFix.get(desk.lang) }</button>
                }
                if let Some(whole) = &props.whole {
                    <a class="openz" href={whole.clone()} target="_blank" rel="noopener" data-kind="tool" data-id="open">{ Word::OpenInZabLab.get(desk.lang) }</a>
                }
            </div>
            <Pictures told={told.clone()} frame={Arc::clone(&props.frame)} beside={props.beside.clone()} size={props.size} {more} aside={props.aside} {tell} />
            <section class="tell" data-kind={end(told)}>
                <div class="read" data-kind="caption" data-id="story">{ act::read(&desk, told) }</div>
                <div class="act">{ act::act(&desk, told, props.chosen, props.playing, tell) }</div>
            </section>
            if props.size == Size::Phone { { more::below(&desk, &props.frame, more) } }
            if more == More::Timeline { <section class="fresh">{ props.timeline.clone() }</section> }
        </main>
    }
}
