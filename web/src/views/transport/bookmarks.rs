//! The list of bookmarks, in which each can be visited, renamed or removed.

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::{Action, Bookmark, Lab};

use super::words::{self, Word};
use crate::base::lab_handle::LabHandle;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::icon::Icon;
use crate::widgets::popover::Item;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle<u64>,
    /// The current step.
    pub(crate) step: u64,
}

#[component]
pub(crate) fn BookmarkList(props: &Props) -> Html {
    let context = use_page_context();
    let lang = context.lang;
    let list = props.lab.ask(Lab::bookmarks);
    let here = list.iter().any(|b| b.step == props.step);
    let word = if here { Word::Unmark } else { Word::MarkHere };
    html! {
        <div class="books">
            <Item
                kind="bookmark"
                id="toggle"
                onclick={context.ask(Action::Bookmark)}
                note="B"
                stays=true
            >
                { word.get(lang) }
            </Item>
            <hr class="msep" />
            if list.is_empty() {
                <p class="mh">{ Word::NoBookmarks.get(lang) }</p>
            }
            <ul>
                { for list.iter().map(|b| row(&context, b, props.step)) }
            </ul>
        </div>
    }
}

fn row(context: &PageContext, b: &Bookmark, step: u64) -> Html {
    let (id, lang) = (b.id, context.lang);
    let onchange = context.act.reform(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        Action::NameBookmark(id, field.value())
    });
    let here = b.step == step;
    html! {
        <li key={b.id} class={classes!("row", here.then_some("on"))}>
            <button
                type="button"
                class="btn num"
                onclick={context.ask(Action::Seek(b.step))}
                title={words::go_to_step(lang, b.step)}
                data-kind="bookmark"
                data-id={b.step.to_string()}
            >
                { b.step }
                <span class="sr">{ b.text.get(lang) }</span>
            </button>
            <input
                type="text"
                class="field"
                value={b.name.clone()}
                {onchange}
                placeholder={Word::Name.get(lang)}
                aria-label={words::name_of(lang, b.text.get(lang))}
                maxlength="60"
                data-kind="bookmark-name"
                data-id={b.step.to_string()}
            />
            <button
                type="button"
                class="btn i quiet"
                onclick={context.ask(Action::RemoveBookmark(id))}
                title={Word::Remove.get(lang)}
                data-kind="bookmark-remove"
                data-id={b.step.to_string()}
            >
                { Icon::Close.at(12) }
                <span class="sr">{ words::remove_of(lang, b.text.get(lang)) }</span>
            </button>
        </li>
    }
}
