//! The title field and the chapters of the lesson that Share makes of the reader's run.

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::ActionChapter;

use super::rows::Rows;
use super::words::Word;
use crate::widgets::requests::EditorRequest;
use crate::widgets::sheet;

pub(super) fn form(rows: &Rows, title: &UseStateHandle<String>, dialog: &NodeRef) -> Option<Html> {
    let (lang, subject) = (rows.lang, &rows.subject);
    let (lesson, written_in) = (subject.own_lesson(subject.wanted)?, subject.lang());
    let oninput = callback!([title, rows.done], move |event: InputEvent| {
        done.set(None);
        title.set(event.target_unchecked_into::<HtmlInputElement>().value());
    });
    // An editor that is open already must keep its draft.
    let editor = subject
        .context
        .editor
        .as_ref()
        .filter(|_| subject.context.lesson.opens_lessons);
    let edit = editor.map(|editor| {
        let files = subject.files(lesson);
        callback!([editor.ask, dialog], move |_: MouseEvent| {
            sheet::close(&dialog);
            ask.emit(EditorRequest::OpenFiles(files.clone()));
        })
    });
    let item = |chapter: &ActionChapter| {
        html! {
            <li lang={written_in.tag()}>
                <b>{ chapter.heading.get(written_in) }</b>
                <span>{ chapter.result.head.get(written_in) }</span>
            </li>
        }
    };
    Some(html! {
        <div class="share-lesson">
            <div>
                <label>
                    <span>{ Word::Title.get(lang) }</span>
                    <input
                        type="text"
                        maxlength="100"
                        placeholder={Word::Untitled.get(written_in)}
                        value={(**title).clone()}
                        {oninput}
                        data-kind="field"
                        data-id="share-title"
                    />
                </label>
                if let Some(onclick) = edit {
                    <button type="button" class="link" {onclick} data-kind="share" data-id="edit">
                        { Word::Edit.get(lang) }
                    </button>
                }
            </div>
            <div>
                <span>{ Word::Chapters.get(lang) }</span>
                <ol tabindex="0" aria-label={Word::Chapters.get(lang)}>
                    { for lesson.chapters.iter().map(item) }
                </ol>
            </div>
        </div>
    })
}
