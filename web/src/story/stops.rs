//! The bar at the bottom of a lesson: a dot for each chapter, the back and forward buttons, and links to other views.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;
use zablab_lab::{Chapter, Direction, StoryView};
use zablab_view::Lang;

use super::story_words::{self as say, Word};
use super::{asks, can_go_forward, is_first_screen, is_on_the_way};
use crate::app::StoryRequest;
use crate::browser::focus::focus;
use crate::browser::place::Ui;
use crate::context::use_page_context;
use crate::widgets::icon::{Icon, icon_button};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) story: StoryView,
    /// Whether there is a lesson to return to after the reader has taken control of the simulation.
    pub(crate) is_lesson: bool,
    pub(crate) is_sandbox: bool,
    pub(crate) can_undo: bool,
    /// Whether the space-time diagram (the "timeline") is shown, or `None` if there is no room for it.
    pub(crate) timeline: Option<bool>,
    /// `Some` in an embedded page, which offers no other views. The value is true once the reader has left the moment that
    /// the page opened at, and the bar then shows a button to return there.
    pub(crate) home: Option<bool>,
    pub(crate) on_story: Callback<StoryRequest>,
}

#[component]
pub(crate) fn Stops(props: &Props) -> Html {
    let context = use_page_context();
    let (story, lang) = (&props.story, context.lang);
    let button = |id: &'static str, icon: Icon, word: Word, request: StoryRequest| {
        html! {
            <button type="button" class="btn quiet" onclick={props.on_story.reform(move |_| request)} title={word.get(lang)} data-kind="story" data-id={id}>
                { icon.html() }<span>{ word.get(lang) }</span></button>
        }
    };
    let undo = html! {
        if props.can_undo {
            <button type="button" class="link" onclick={props.on_story.reform(|_| StoryRequest::Undo)} data-kind="story" data-id="undo">{ Icon::Undo.html() }{ Word::UndoLast.get(lang) }</button>
        }
    };
    let from = context
        .lesson
        .own_run
        .as_ref()
        .map_or(story.number, |it| it.chapter);
    let (is_from_map, leads_back) = (context.lesson.is_from_map, context.lesson.leads_back());
    let back = if props.is_sandbox {
        Word::BackToSandbox
    } else {
        Word::BackToLesson
    };
    let has_lesson = props.is_lesson || context.lesson.own_run.is_some();
    html! {
        <footer class="stopbar">
            if story.own {
                <span class="own">{ Word::OwnRun.get(lang) }if is_from_map { <span>{ Word::FromMap.get(lang) }</span> } else if has_lesson && from > 0 { <span>{ say::from_chapter(lang, from) }</span> }</span>
                { undo }
                if is_from_map && !leads_back {
                    <button type="button" class="btn" onclick={props.on_story.reform(|_| StoryRequest::Map)} data-kind="story" data-id="map">{ Word::BackToMap.get(lang) }</button>
                }
                if has_lesson && (is_from_map || !leads_back) {
                    <button type="button" class="btn" onclick={props.on_story.reform(|_| StoryRequest::Lesson)} data-kind="story" data-id="lesson">{ back.get(lang) }</button>
                }
            } else {
                { chapters(lang, story, &props.on_story) }
                { undo }
                if asks(story) { <span class="rest-hidden">{ Word::Hidden.get(lang) }</span> }
            }
            <div class="more home">if props.home == Some(true) { { button("home", Icon::Undo, Word::Home, StoryRequest::Home) } }</div>
            { keys(lang, story, &props.on_story) }
            <div class="more">
                if let Some(shown) = props.timeline {
                    if shown { { button("less", Icon::Close, Word::ShowLess, StoryRequest::Less) } } else { { button("more", Icon::Plus, Word::ShowTimeline, StoryRequest::More) } }
                }
                if props.home.is_none() && !context.lesson.is_homework { { button("full", Icon::FullScreen, Word::FullView, StoryRequest::View(Ui::Full)) } }
            </div>
        </footer>
    }
}

/// Renders a dot for each chapter, and the reader's position as text, such as `2 of 5`. Between two chapters, the number is
/// that of the next one.
fn chapters(lang: Lang, story: &StoryView, on_story: &Callback<StoryRequest>) -> Html {
    let (moves, on_the_way) = (&story.moves, is_on_the_way(story));
    let stop = |(at, chapter): (usize, &Chapter)| {
        let number = at + 1;
        let (class, name) = match number.cmp(&story.number) {
            std::cmp::Ordering::Equal if !on_the_way => ("now", chapter.name.get(lang)),
            std::cmp::Ordering::Greater => ("coming-up", ""),
            _ => ("gone", chapter.name.get(lang)),
        };
        // The first screen has few Tab stops, and there the dot would only lead to itself. Digits reach the other chapters.
        let hidden = chapter.step.is_none();
        html! {
            <li class={classes!(class, (hidden && asks(story)).then_some("hid"))}>
                if on_the_way && at == story.number { { ticks(moves.done, moves.of) } }
                <button type="button" onclick={on_story.reform(move |_| StoryRequest::Chapter(number))} disabled={hidden} tabindex={(number != story.number.max(1) || is_first_screen(story)).then_some("-1")}
                    aria-current={(number == story.number).then_some("step")} data-kind="chapter" data-id={number.to_string()}>
                    <span class="sr">{ say::chapter(lang, number) }{ " " }{ name }</span>
                </button>
            </li>
        }
    };
    let all = story.chapters.len();
    let number = (story.number + usize::from(on_the_way)).min(all);
    html! {<>
        <ol class="stops" aria-label={Word::Chapters.get(lang)} onkeydown={walk}>{ for story.chapters.iter().enumerate().map(stop) }</ol>
        <span class="count" data-kind="count"><b>{ number }</b><span>{ say::out_of(lang, all) }</span>
            if on_the_way { <span class="step-count">{ say::step(lang, moves.done, moves.of) }</span> }</span>
    </>}
}

/// A tick mark for each move up to the next chapter. With many moves the ticks get narrower, so that the bar does not grow.
fn ticks(done: usize, of: usize) -> Html {
    let lines = |moves: std::ops::Range<usize>, top: usize| {
        let line = |at: usize| format!("M{} {top}V{}", 2 * at + 1, 20 - top);
        moves.map(line).collect::<String>()
    };
    let now = done.saturating_sub(1);
    html! {
        <svg class={classes!("ticks", (of > 12).then_some("dense"))} width={(14 * of).min(280).to_string()} height="20" viewBox={format!("0 0 {} 20", 2 * of)}
            preserveAspectRatio="none" aria-hidden="true">
            <path d={lines(done..of, 6)} /><path class="gone" d={lines(0..now, 6)} /><path class="now" d={lines(now..done, 0)} />
        </svg>
    }
}

/// The step buttons. They are right-aligned with "forward" last, so that it stays under the pointer when others appear.
fn keys(lang: Lang, story: &StoryView, on_story: &Callback<StoryRequest>) -> Html {
    let key = |icon: Icon, word: Word, (kind, id), of: StoryRequest| {
        icon_button(
            "btn i",
            icon.html(),
            word.get(lang),
            kind,
            id,
            on_story.reform(move |_| of),
        )
    };
    let has_past = !story.own && (story.number > 1 || is_on_the_way(story));
    html! {
        <div class="keys">
            if has_past {
                // This is no Tab stop, because the dots and the left arrow do the same.
                <button type="button" class="btn i" tabindex="-1" onclick={on_story.reform(|_| StoryRequest::Back)} title={Word::ChapterBack.get(lang)}
                    data-kind="story" data-id="back">{ Icon::First.html() }<span class="sr">{ Word::ChapterBack.get(lang) }</span></button>
                { key(Icon::Again, Word::Again, ("story", "again"), StoryRequest::Again) }
            }
            if story.moves.can_go_back { { key(Icon::StepBack, Word::StepBack, ("move", "back"), StoryRequest::Move(Direction::Back)) } }
            if can_go_forward(story) {
                { key(Icon::StepForward, Word::StepForward, ("move", "next"), StoryRequest::Move(Direction::Forward)) }
            } else {
                <span class="btn i no-key">{ Icon::StepForward.html() }</span>
            }
        </div>
    }
}

/// Moves the focus between the chapter dots, which form one tab stop, with the up and down arrows. Left and right are not
/// used, because they step through the lesson.
fn walk(event: KeyboardEvent) {
    let here: Option<Element> = event.target_dyn_into();
    let stop = here.and_then(|button| button.parent_element());
    let to = match event.key().as_str() {
        "ArrowDown" => stop.and_then(|stop| stop.next_element_sibling()),
        "ArrowUp" => stop.and_then(|stop| stop.previous_element_sibling()),
        _ => return,
    };
    if let Some(button) = to.and_then(|stop| stop.last_element_child()) {
        event.prevent_default();
        focus(button.dyn_into().ok());
    }
}
