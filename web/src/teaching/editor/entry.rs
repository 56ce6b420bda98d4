//! The buttons that lead into the editor.

use yew::prelude::*;

use super::storage;
use super::words::Word;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::requests::{EditorOpener, EditorRequest, Start};

impl EditorOpener {
    fn word(&self) -> Word {
        if self.is_copy {
            Word::EditCopy
        } else {
            Word::MakeLesson
        }
    }
}

/// The entry in the header's menu.
pub(crate) fn edit_button(context: &PageContext) -> Html {
    let Some(entry) = &context.editor else {
        return Html::default();
    };
    let name = entry.word().get(context.lang);
    let onclick = entry.ask.reform(|_| EditorRequest::Open(Start::Shown));
    html! {
        <button type="button" class="tool" {onclick} data-kind="tool" data-id="edit">
            { name }
        </button>
    }
}

/// The buttons in the list of lessons that open the editor.
#[component]
pub(crate) fn WriteButtons() -> Html {
    let context = use_page_context();
    let Some(entry) = &context.editor else {
        return Html::default();
    };
    let button = |word: Word, id: &'static str, start: Start| {
        let onclick = entry.ask.reform(move |_| EditorRequest::Open(start));
        html! {
            <button type="button" class="btn" {onclick} data-kind="gallery" data-id={id}>
                { word.get(context.lang) }
            </button>
        }
    };
    html! {
        <div class="gwrite">
            { button(Word::NewLesson, "write", Start::Example) }
            { button(entry.word(), "edit", Start::Shown) }
            if !storage::all().is_empty() {
                { button(Word::LastDraft, "draft", Start::LastDraft) }
            }
        </div>
    }
}
