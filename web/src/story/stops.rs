//! The bar at the bottom of the story: a stop for each chapter, back and again; and what else there is to see.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;
use zablab_lab::{Chapter, Telling};

use super::story_words::{self as say, Word};
use super::{More, asks};
use crate::app::Tell;
use crate::desk::use_desk;
use crate::focus::focus;
use crate::icon::{Icon, icon_button};
use crate::place::Ui;

/// Properties of [`Stops`].
#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) told: Telling,
    pub(crate) more: More,
    pub(crate) playing: bool,
    /// In a frame of another page there is no more to show; the way back to the author's moment is, once it was left.
    pub(crate) home: Option<bool>,
    pub(crate) tell: Callback<Tell>,
}

/// The bar.
#[component]
pub(crate) fn Stops(props: &Props) -> Html {
    let desk = use_desk();
    let (told, lang) = (&props.told, desk.lang);
    let ask = |tell: Tell| props.tell.reform(move |_: MouseEvent| tell);
    let asks = asks(told);
    let first = told.number < 2;
    let next = props.more.next();
    let stop = |(at, chapter): (usize, &Chapter)| {
        let number = at + 1;
        let (class, name) = match number.cmp(&told.number) {
            std::cmp::Ordering::Less => ("gone", chapter.name.get(lang)),
            std::cmp::Ordering::Equal => ("now", chapter.name.get(lang)),
            std::cmp::Ordering::Greater => ("fut", ""),
        };
        let hidden = chapter.step.is_none();
        html! {
            <li class={classes!(class, (hidden && asks).then_some("hid"))}>
                <button type="button" onclick={ask(Tell::Chapter(number))} disabled={hidden} tabindex={(number != told.number.max(1)).then_some("-1")}
                    aria-current={(number == told.number).then_some("step")} data-kind="chapter" data-id={number.to_string()}>
                    <span class="sr">{ say::chapter(lang, number) }{ " " }{ name }</span>
                </button>
            </li>
        }
    };
    html! {
        <footer class="transport stopbar">
            if told.own {
                <span class="own">{ if told.lesson { Word::OwnRun.get(lang) } else { Word::OwnRunAlone.get(lang) } }</span>
                if told.lesson {
                    <button type="button" class="btn" onclick={ask(Tell::Lesson)} data-kind="story" data-id="lesson">{ Word::BackToLesson.get(lang) }</button>
                }
            } else {
                <ol class="stops" aria-label={Word::Chapters.get(lang)} onkeydown={walk}>{ for told.chapters.iter().enumerate().map(stop) }</ol>
                <span class="count"><b>{ told.number }</b><span>{ say::out_of(lang, told.chapters.len()) }</span></span>
                if !first {
                    <div class="keys">
                        { icon_button("btn i", Icon::Back.html(), Word::Back.get(lang), "story", "back", ask(Tell::Back)) }
                        { icon_button("btn i", Icon::Again.html(), Word::Again.get(lang), "story", "again", ask(Tell::Again)) }
                    </div>
                }
                if asks { <span class="veiln">{ Word::Hidden.get(lang) }</span> }
            }
            if props.home == Some(true) {
                <button type="button" class="btn quiet homeb" onclick={ask(Tell::Home)} data-kind="story" data-id="home">
                    { Icon::Undo.html() }<span>{ Word::Home.get(lang) }</span></button>
            }
            if props.home.is_none() {
            <div class="more">
                if props.more != More::Nothing {
                    <button type="button" class="btn quiet less" onclick={ask(Tell::Less)} data-kind="story" data-id="less">{ Word::ShowLess.get(lang) }</button>
                }
                if let Some(part) = next.and_then(More::part) {
                    <button type="button" class="btn quiet" onclick={ask(Tell::More)} data-kind="story" data-id="more">
                        { Icon::Plus.html() }<span>{ Word::ShowMore.get(lang) }<span class="what">{ say::part(lang, part.get(lang)) }</span></span></button>
                }
                <button type="button" class="btn quiet full" onclick={ask(Tell::View(Ui::Full))} data-kind="story" data-id="full">
                    { Icon::FullScreen.html() }{ Word::FullView.get(lang) }</button>
            </div>
            }
        </footer>
    }
}

/// The stops are one tab stop; arrows, which the page would take for "next", go from one to the next.
fn walk(event: KeyboardEvent) {
    let here: Option<Element> = event.target_dyn_into();
    let stop = here.and_then(|button| button.parent_element());
    let to = match event.key().as_str() {
        "ArrowDown" => stop.and_then(|stop| stop.next_element_sibling()),
        "ArrowUp" => stop.and_then(|stop| stop.previous_element_sibling()),
        _ => return,
    };
    if let Some(button) = to.and_then(|stop| stop.first_element_child()) {
        event.prevent_default();
        focus(button.dyn_into().ok());
    }
}
