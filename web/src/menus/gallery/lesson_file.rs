//! The section of the list that opens a lesson from a file.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::gallery_words::Word;
use crate::sources::upload::Picked;
use crate::teaching::exam::{self, ExamButton};
use crate::views::panels::pressing;
use crate::widgets::context::use_page_context;

#[component]
pub(super) fn LessonFile() -> Html {
    let context = use_page_context();
    let (lang, field) = (context.lang, use_node_ref());
    let onchange = callback!([context.take_lesson], move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let picked = Picked::listed(field.files().as_ref());
        // Clear the field, so that `change` fires again when a teacher picks the same file after an edit.
        field.set_value("");
        take_lesson.emit(picked);
    });
    html! {
        <section>
            <h3>{ Word::OwnLesson.get(lang) }</h3>
            <p>{ Word::OwnLessonLine.get(lang) }</p>
            <input
                ref={&field}
                class="hide"
                type="file"
                multiple=true
                {onchange}
                aria-label={Word::OpenFile.get(lang)}
                tabindex="-1"
                data-kind="field"
                data-id="lesson"
            />
            <button
                type="button"
                class="btn"
                onclick={pressing(&field)}
                data-kind="gallery"
                data-id="lesson"
            >
                { Word::OpenFile.get(lang) }
            </button>
            <crate::teaching::editor::WriteButtons />
            <ExamButton class="btn" id="open">{ exam::Word::Open.get(lang) }</ExamButton>
        </section>
    }
}
