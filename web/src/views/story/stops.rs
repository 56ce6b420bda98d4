//! The bar at the bottom of a lesson: a dot for each chapter, the back and forward buttons, and the
//! ways to other views.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;
use zablab_lab::{Activity, Button, Chapter, Lab, StoryView};
use zablab_view::Lang;

use super::own_actions;
use super::story_words::Word;
use super::{Controls, story_words as say};
use crate::browser::focus::focus;
use crate::stage::sandbox::experiments::submenu;
use crate::widgets::context::{Layout, PageContext};
use crate::widgets::icon::Icon;
use crate::widgets::popover::Item;
use crate::widgets::requests::StoryRequest;

const DERIVED_DOTS: usize = 7;

pub(super) fn bar(context: &PageContext, controls: &Controls, has_switch: bool) -> Html {
    let (story, buttons, lang) = (&controls.story, &controls.buttons, context.lang);
    let returns = buttons.returns.iter().map(|&button| {
        controls.button(
            context,
            button,
            if button == Button::Undo {
                "link"
            } else {
                "btn"
            },
        )
    });
    let (home, views): (Vec<Button>, Vec<Button>) = buttons
        .views
        .iter()
        .partition(|button| **button == Button::Home);
    let actions = controls.lab.ask(Lab::own_actions);
    let is_other_run = controls.lab.ask(Lab::shows_other_run);
    let quiet = |button| controls.button(context, button, "btn quiet");
    // The bar of a phone has room for only one of these, so there the menu takes the others in.
    let is_in_menu = context.layout == Layout::Phone && controls.layout.is_some();
    let (in_menu, views): (Vec<Button>, Vec<Button>) = views.iter().partition(|_| is_in_menu);
    let item = |&button: &Button| {
        let face = controls.face(context, button);
        html! {
            <Item kind={face.kind} id={face.id} onclick={face.onclick}>
                { for face.icon.map(Icon::html) }
                { face.label }
            </Item>
        }
    };
    let mut last = Vec::from_iter(in_menu.iter().map(item));
    last.extend((is_in_menu && buttons.main == Button::WriteForm).then(|| submenu(context)));
    let last = (!last.is_empty()).then(|| last.into_iter().collect());
    html! {
        <footer class="stopbar">
            if buttons.has_transport() && controls.lab.ask(Lab::stays_paused) && !is_other_run {
                <span class="own">{ Word::Paused.get(lang) }</span>
            } else if is_other_run {
                <span class="own">{ Word::OtherRun.get(lang) }</span>
            } else if let Some(name) = controls.lab.ask(Lab::experiment_run_name) {
                <span class="own">{ name.get(lang) }</span>
            } else if story.own {
                <span class="own">
                    { Word::OwnRun.get(lang) }
                    <span>{ origin(context, controls) }</span>
                </span>
            } else if controls.activity != Activity::Sandbox {
                { chapters(lang, story, &controls.on_story) }
            }
            { for returns }
            { own_actions::dots(context, controls, &actions) }
            if story.has_open_question() {
                <span class="rest-hidden">{ Word::Hidden.get(lang) }</span>
            }
            <div
                class="more home"
            >
                { for home.into_iter().map(quiet) }
            </div>
            if !buttons.has_transport() {
                { controls.steps(context) }
            }
            if has_switch {
                { controls.switch_in_bar(context, last) }
            }
            <div class="more">{ for views.into_iter().map(quiet) }</div>
            // At the edge, no other button can push these aside.
            if buttons.has_transport() {
                { own_actions::start_and_speed(context, controls, &actions) }
                { controls.steps(context) }
            }
        </footer>
    }
}

/// Says where the reader's own run began.
fn origin(context: &PageContext, controls: &Controls) -> String {
    let own_run = context.lesson.own_run.as_ref();
    match (
        controls.activity,
        own_run.map_or(controls.story.number, |run| run.chapter),
    ) {
        _ if controls.is_from_experiment() => String::new(),
        (Activity::MapRun(_), _) => Word::FromMap.get(context.lang).to_owned(),
        (_, chapter @ 1..) if controls.buttons.offers(Button::BackToLesson) => {
            say::from_chapter(context.lang, chapter)
        }
        _ => String::new(),
    }
}

/// Renders a dot for each chapter, and the reader's position as text, such as `2 of 5`. Between two chapters, the number is
/// that of the next one.
fn chapters(lang: Lang, story: &StoryView, on_story: &Callback<StoryRequest>) -> Html {
    let (moves, on_the_way) = (&story.moves, story.is_between_chapters());
    let stop = |(at, chapter): (usize, &Chapter)| {
        let number = at + 1;
        let (class, name) = match number.cmp(&story.number) {
            std::cmp::Ordering::Equal if !on_the_way => ("now", chapter.name.get(lang)),
            std::cmp::Ordering::Greater => ("coming-up", ""),
            _ => ("gone", chapter.name.get(lang)),
        };
        // The first screen has few Tab stops, and there the dot would only lead to itself. Digits reach the other chapters.
        let hidden = chapter.step.is_none();
        let title = (chapter.id.is_empty() && !hidden).then(|| chapter.name.get(lang).to_owned());
        html! {
            <li class={classes!(class, (hidden && story.has_open_question()).then_some("hid"))}>
                if on_the_way && at == story.number {
                    { ticks(moves.done, moves.of) }
                }
                <button
                    type="button"
                    onclick={on_story.reform(move |_| StoryRequest::Chapter(number))}
                    disabled={hidden}
                    {title}
                    tabindex={(number != story.number.max(1) || story.is_first_screen()).then_some("-1")}
                    aria-current={(number == story.number).then_some("step")}
                    data-kind="chapter"
                    data-id={number.to_string()}
                >
                    <span class="sr">{ say::chapter(lang, number) }{ " " }{ name }</span>
                </button>
            </li>
        }
    };
    let all = story.chapters.len();
    let number = (story.number + usize::from(on_the_way)).min(all);
    // Nobody has planned how many chapters a script's episodes make, so only some dots may fit.
    let is_derived = story
        .chapters
        .iter()
        .any(|it| it.id.is_empty() && it.step.is_some());
    let count = if is_derived {
        all.min(DERIVED_DOTS)
    } else {
        all
    };
    let class = classes!("stops", is_derived.then_some("derived"));
    let first = (number + count / 2).min(all).saturating_sub(count);
    html! {
        <>
            <ol {class} aria-label={Word::Chapters.get(lang)} onkeydown={walk}>
                { for story.chapters.iter().enumerate().skip(first).take(count).map(stop) }
            </ol>
            <span class="count" data-kind="count">
                <b>{ number }</b>
                <span>{ say::out_of(lang, all) }</span>
                if on_the_way {
                    <span class="step-count">{ say::step(lang, moves.done, moves.of) }</span>
                }
            </span>
        </>
    }
}

/// A tick mark for each move up to the next chapter. With many moves the ticks get narrower, so that the bar does not grow.
fn ticks(done: usize, of: usize) -> Html {
    let lines = |moves: std::ops::Range<usize>, top: usize| {
        let line = |at: usize| format!("M{} {top}V{}", 2 * at + 1, 20 - top);
        moves.map(line).collect::<String>()
    };
    let now = done.saturating_sub(1);
    html! {
        <svg
            class={classes!("ticks", (of > 12).then_some("dense"))}
            width={(14 * of).min(280).to_string()}
            height="20"
            viewBox={format!("0 0 {} 20", 2 * of)}
            preserveAspectRatio="none"
            aria-hidden="true"
        >
            <path d={lines(done..of, 6)} />
            <path class="gone" d={lines(0..now, 6)} />
            <path class="now" d={lines(now..done, 0)} />
        </svg>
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
