//! The rows of the Share dialog, each with a button that copies or saves and says how that went.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;
use zablab_lab::LINK_MAX;
use zablab_lab::navigation::Ui;
use zablab_view::Lang;

use super::single::{self, Saved};
use super::subject::Subject;
use super::words::{Word, not_delivered};
use super::{scorm, site};
use crate::browser::download::{self, file_name};
use crate::browser::own_files::CopyError;
use crate::sources::link::{self, LinkOptions};
use crate::widgets::picker::choices;

/// The result of the last button press.
#[derive(Clone, PartialEq)]
pub(super) struct ButtonResult {
    /// The row that was pressed.
    id: &'static str,
    /// The button's new label.
    word: Word,
    /// Why the action failed, or `None` if it has not.
    reason: Option<String>,
}

impl ButtonResult {
    const fn fine(id: &'static str, word: Word) -> Option<Self> {
        let reason = None;
        Some(Self { id, word, reason })
    }
}

pub(super) struct Rows {
    /// The language of the dialog, which need not be that of the subject.
    pub(super) lang: Lang,
    pub(super) subject: Rc<Subject>,
    pub(super) done: UseStateHandle<Option<ButtonResult>>,
    /// Whether the teacher wants a package of their own run, and not of the lesson that it changes.
    pub(super) packs_run: UseStateHandle<bool>,
}

impl Rows {
    /// The words are the row's name, its description and the label of its button.
    pub(super) fn button(
        &self,
        id: &'static str,
        words: [Word; 3],
        onclick: Callback<MouseEvent>,
    ) -> Html {
        self.row(id, words, Html::default(), onclick)
    }

    fn row(
        &self,
        id: &'static str,
        [head, about, usual]: [Word; 3],
        field: Html,
        onclick: Callback<MouseEvent>,
    ) -> Html {
        let own = self.done.as_ref().filter(|outcome| outcome.id == id);
        let (head, said) = (
            head.get(self.lang),
            own.map_or(usual, |outcome| outcome.word).get(self.lang),
        );
        html! {
            <li>
                <div>
                    <b>{ head }</b>
                    <span>{ about.get(self.lang) }</span>
                    { field }
                </div>
                <button
                    type="button"
                    class="btn"
                    {onclick}
                    aria-label={format!("{head}: {said}")}
                    data-kind="share"
                    data-id={id}
                >
                    { said }
                </button>
            </li>
        }
    }

    pub(super) fn text(&self, id: &'static str, head: Word, about: Word, text: String) -> Html {
        let field = format!("share-{id}");
        let copy = copy(field.clone(), text.clone(), id, self.done.setter());
        let label = head.get(self.lang);
        // An `<input>` would drop the line ends from what the reader copies by hand.
        let field = html! {
            if text.contains('\n') {
                <textarea
                    id={field}
                    rows="3"
                    wrap="off"
                    readonly=true
                    value={text}
                    aria-label={label}
                    data-kind="share-text"
                    data-id={id}
                />
            } else {
                <input
                    id={field}
                    type="text"
                    readonly=true
                    value={text}
                    aria-label={label}
                    data-kind="share-text"
                    data-id={id}
                />
            }
        };
        self.row(id, [head, about, Word::Copy], field, copy)
    }

    /// The link with its warnings, or the reason why there is none.
    pub(super) fn link(&self, link: &str, head: Word, about: Word) -> Html {
        let may_be_cut = self
            .subject
            .unit()
            .map_or(Word::MayBeCut, |_| Word::UnitMayBeCut);
        html! {
            <>
                { site::rows(self.lang, &self.subject.site, link) }
                if let Some(why) = self.subject.too_long(link) {
                    <li>{ why.get(self.lang) }</li>
                } else if link.starts_with("http") {
                    { self.text("link", head, about, link.to_owned()) }
                    if link.len() > LINK_MAX {
                        <li>
                            <span>{ may_be_cut.get(self.lang) }</span>
                        </li>
                    }
                }
            </>
        }
    }

    pub(super) fn one_file(&self) -> Html {
        let onclick = self.saving("file", |subject| subject.file(subject.wanted));
        let words = [Word::OneFile, Word::AboutFile, Word::Save];
        self.button("file", words, onclick)
    }

    /// A package always starts at the beginning, because a learning platform scores the whole
    /// lesson and treats reaching the last chapter as completion.
    pub(super) fn package(&self, about: Word) -> Html {
        let wanted = LinkOptions {
            begin: true,
            ui: Some(Ui::Embed),
            ..self.subject.wanted
        };
        let (original, packs_run) = (self.subject.original(wanted), *self.packs_run);
        let contents = [
            ("pack-lesson", Word::PackLesson, false),
            ("pack-run", Word::PackRun, true),
        ];
        let choice = html! {
            if original.is_some() {
                { self.choices(Word::Pack, &self.packs_run, &contents) }
            }
        };
        let onclick = self.saving("platform", move |subject| match &original {
            Some(original) if !packs_run => original.clone(),
            _ => subject.file(wanted),
        });
        self.row(
            "platform",
            [Word::Platform, about, Word::Save],
            choice,
            onclick,
        )
    }

    fn saving(
        &self,
        id: &'static str,
        file: impl Fn(&Subject) -> Saved + 'static,
    ) -> Callback<MouseEvent> {
        let lang = self.lang;
        callback!([self.subject, self.done], move |_| {
            done.set(ButtonResult::fine(id, Word::Saving));
            spawn_local(save(file(&subject), id, lang, done.setter()));
        })
    }

    /// Each choice is an id, a label and the value that it gives to `state`.
    pub(super) fn choices<T: Copy + PartialEq + 'static>(
        &self,
        head: Word,
        state: &UseStateHandle<T>,
        all: &[(&'static str, Word, T)],
    ) -> Html {
        let buttons = all.iter().map(|&(id, label, value)| {
            let onclick = callback!([state, self.done], move |_| {
                done.set(None);
                state.set(value);
            });
            (id, label.get(self.lang), **state == value, onclick)
        });
        choices(head.get(self.lang), "share-choice", buttons.collect())
    }

    pub(super) fn status(&self, usual: Word) -> Html {
        let word = self.done.as_ref().map_or(usual, |outcome| outcome.word);
        let reason = self
            .done
            .as_ref()
            .and_then(|outcome| outcome.reason.as_deref());
        html! {
            <p class={classes!("soft", reason.map(|_| "failed"))} role="status">
                { reason.unwrap_or(word.get(self.lang)) }
            </p>
        }
    }
}

type Done = UseStateSetter<Option<ButtonResult>>;

/// A callback that copies a text. If the clipboard is not allowed, it selects the text instead.
fn copy(field: String, text: String, id: &'static str, done: Done) -> Callback<MouseEvent> {
    Callback::from(move |_: MouseEvent| {
        let (field, text, done) = (field.clone(), text.clone(), done.clone());
        spawn_local(async move {
            if link::copy(&text).await.is_ok() {
                return done.set(ButtonResult::fine(id, Word::Copied));
            }
            let field = gloo_utils::document().get_element_by_id(&field);
            match field.map(JsCast::dyn_into::<HtmlInputElement>) {
                Some(Ok(line)) => line.select(),
                Some(Err(lines)) => lines.unchecked_into::<HtmlTextAreaElement>().select(),
                None => {}
            }
            done.set(ButtonResult::fine(id, Word::Selected));
        });
    })
}

/// Saves the page as one HTML file, which is packed into a zip for a learning platform.
async fn save(saved: Saved, id: &'static str, lang: Lang, done: Done) {
    let zipped = id == "platform";
    let name = file_name(&saved.title) + if zipped { ".zip" } else { ".html" };
    let (word, reason) = match write(&saved, &name, zipped).await {
        Ok(()) => (Word::Saved, None),
        Err(CopyError::Missing(file)) => (Word::Failed, Some(not_delivered(lang, &file))),
        Err(CopyError::Browser) => (Word::Failed, Some(download::not_saved(lang, &name))),
    };
    done.set(Some(ButtonResult { id, word, reason }));
}

async fn write(saved: &Saved, name: &str, zipped: bool) -> Result<(), CopyError> {
    let page = single::file(saved).await?;
    let bytes = match zipped {
        true => scorm::package(saved, &page).map_err(|_| CopyError::Browser)?,
        false => page.into_bytes(),
    };
    Ok(download::save_bytes(name, &bytes)?)
}
