//! The gallery: what there is to understand. The lessons, a cluster of one's own, and every scenario by theme.
//!
//! The title in the top bar opens it. By keyboard: type to search, Enter opens the first that is found,
//! the arrows walk through the list, Escape closes.

mod gallery_words;
mod group;
mod lesson_file;
mod lessons;
mod list;
mod sandbox;

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::{Action, Card, Search};
use zablab_view::{Lang, Text};

use crate::desk::{Layout, use_desk};
use crate::focus::{find_all, focus};
use crate::icon::Icon;
use crate::sheet::{self, Sheet, use_sheet};
use crate::words as page;
use gallery_words::Word;
pub(crate) use lessons::note_done;
use list::list;

/// Properties of [`Gallery`].
#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The scenario that is shown; none for a script of one's own.
    pub(crate) scenario: Option<String>,
    /// The title of the teacher's lesson that is shown.
    #[prop_or_default]
    pub(crate) lesson: Option<Text>,
    /// What the button says in place of the title.
    #[prop_or_default]
    pub(crate) label: Option<AttrValue>,
}

/// The title of what is shown, and the sheet that it opens.
#[component]
pub(crate) fn Gallery(props: &Props) -> Html {
    let desk = use_desk();
    let lang = desk.lang;
    let cards = use_memo((), |()| crate::bundled::library().cards().to_vec());
    let opened = use_state(|| 0_u32);
    let node = use_sheet(*opened);
    let query = use_state(String::new);
    let onclick = callback!([opened, query], move |_: MouseEvent| {
        query.set(String::new());
        opened.set(*opened + 1);
    });
    let close = callback!([node], move |()| sheet::close(&node));
    let on_pick = callback!([desk.act, close], move |id: String| {
        close.emit(());
        act.emit(Action::Open(id));
    });
    let title = match &props.lesson {
        Some(title) => title.get(lang).to_owned(),
        None => title(&cards, props.scenario.as_deref(), lang),
    };
    // Where keys are drawn on the glass, they would cover half of the list. Before it opens, nothing asks for the focus.
    let shown = *opened > 0;
    let calm = shown && desk.layout == Layout::Phone;
    let head = field(lang, shown && !calm, &query, &cards, &on_pick);
    let button = match &props.label {
        Some(label) => html! {
            <button type="button" class="tool" {onclick} aria-haspopup="dialog" data-kind="tool" data-id="gallery">{ label }</button>
        },
        None => html! {
            <h1 class="lesson">
                <button type="button" class="lessonb gbtn" {onclick} aria-haspopup="dialog" title={Word::Open.get(lang)}
                    data-kind="tool" data-id="gallery">
                    <span class="sr">{ desk.word(page::Word::Scenario) }{ ": " }</span>
                    <span class="gname">{ title }</span>{ Icon::Down.at(12) }
                </button>
            </h1>
        },
    };
    html! {
        <>
            { button }
            <Sheet {node} id="gallery" title={Word::Gallery.get(lang)} {head} {calm}>
                if shown { { list(&desk, &cards, &query, props.scenario.as_ref(), &on_pick, close) } }
            </Sheet>
        </>
    }
}

fn title(cards: &[Card], scenario: Option<&str>, lang: Lang) -> String {
    let shown = cards.iter().find(|card| Some(&*card.id) == scenario);
    let own = || page::Word::OwnScript.get(lang).to_owned();
    shown.map_or_else(own, |card| card.title.get(lang).to_owned())
}

/// The field to search in.
fn field(
    lang: Lang,
    autofocus: bool,
    query: &UseStateHandle<String>,
    cards: &Rc<Vec<Card>>,
    on_pick: &Callback<String>,
) -> Html {
    let oninput = callback!([query], move |event: InputEvent| {
        query.set(event.target_unchecked_into::<HtmlInputElement>().value());
    });
    let onkeydown = callback!(
        [query, cards, on_pick],
        move |event: KeyboardEvent| match event.key().as_str() {
            // That one ends a Chinese word.
            "Enter" if event.is_composing() => {}
            "Enter" => {
                let search = Search::new(&query);
                let first = cards.iter().find(|card| card.is_about(&search));
                if let Some(card) = first.filter(|_| !search.is_empty()) {
                    on_pick.emit(card.id.clone());
                }
            }
            "ArrowDown" => walk(event),
            _ => {}
        }
    );
    html! {
        <label class="gfind">{ Icon::Find.html() }<span class="sr">{ Word::Search.get(lang) }</span>
            <input type="search" value={(**query).clone()} placeholder={Word::Example.get(lang)}
                {oninput} {onkeydown} {autofocus} autocomplete="off" spellcheck="false" data-kind="gallery" data-id="filter" />
        </label>
    }
}

/// Walks from card to card with the arrows.
fn walk(event: KeyboardEvent) {
    let by = match event.key().as_str() {
        "ArrowDown" => 1,
        "ArrowUp" => -1,
        _ => return,
    };
    let Some(here) = gloo_utils::document().active_element() else {
        return;
    };
    // They have their own use for arrows.
    if matches!(here.tag_name().as_str(), "SELECT" | "PRE") {
        return;
    }
    let cards = find_all(&gloo_utils::body(), ".gallery li:not([hidden]) > .scn");
    let at = cards.iter().position(|card| **card == here);
    let next = at.map_or(Some(0), |at| at.checked_add_signed(by));
    if let Some(next) = next.and_then(|at| cards.get(at).cloned()) {
        event.prevent_default();
        focus(Some(next));
    }
}
