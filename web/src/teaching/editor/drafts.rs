//! The dialog that lists all drafts (lessons being written) and starts new ones.

use std::collections::BTreeMap;

use js_sys::Date;
use wasm_bindgen::JsValue;
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;
use zablab_lab::Order;
use zablab_lab::lesson::{LessonFiles, text_of};
use zablab_view::{Lang, Text};

use super::storage::{self, Stored};
use super::words::{self, Word};
use super::{Msg, confirms, example};
use crate::sources::lesson_source::{self, image_among, image_bytes, is_image};
use crate::sources::upload::Picked;
use crate::views::panels::pressing;
use crate::widgets::context::use_page_context;
use crate::widgets::icon::{Icon, icon_button};
use crate::widgets::sheet::{self, Sheet, use_sheet};

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    /// Counts the requests to open the dialog. It opens whenever this changes to a non-zero value.
    pub(super) calls: u32,
    /// The key of the draft that is open.
    pub(super) open: String,
    /// Why the files picked last could not be opened.
    pub(super) refusal: Option<Text>,
    pub(super) on_open: Callback<Stored>,
    pub(super) on_files: Callback<Picked>,
}

#[component]
pub(super) fn Drafts(props: &Props) -> Html {
    let lang = use_page_context().lang;
    let (node, field, redraw) = (use_sheet(props.calls), use_node_ref(), use_force_update());
    let on_open = callback!([node, props.on_open], move |stored| {
        sheet::close(&node);
        on_open.emit(stored);
    });
    let onchange = callback!([node, props.on_files], move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        sheet::close(&node);
        on_files.emit(Picked::listed(field.files().as_ref()));
        field.set_value("");
    });
    let row = |stored: Stored| {
        let title = title(&stored.files, lang).to_owned();
        let key = stored.key.clone();
        let on_delete = callback!([title, key, redraw], move |_: MouseEvent| {
            if confirms(&words::really_delete(lang, &title)) {
                storage::delete(&key);
                redraw.force_update();
                crate::browser::focus::focus_on("[data-kind=editor][data-id=new]");
            }
        });
        let saved =
            Date::new(&stored.saved_ms.into()).to_locale_string(lang.tag(), &JsValue::UNDEFINED);
        let is_open = key == props.open;
        let when = if is_open {
            Word::IsOpen.get(lang).to_owned()
        } else {
            saved.into()
        };
        html! {
            <li key={&*key}>
                <button
                    type="button"
                    onclick={on_open.reform(move |_| stored.clone())}
                    data-kind="draft"
                    data-id={key.clone()}
                >
                    <b>{ &title }</b>
                    <small>{ when }</small>
                </button>
                if !is_open {
                    { icon_button("tool i", Icon::Trash.html(), format!("{}: {title}", Word::Delete.get(lang)), "delete-draft", key.clone(), on_delete) }
                }
            </li>
        }
    };
    html! {
        <Sheet node={node.clone()} id="drafts" title={Word::Drafts.get(lang)}>
            if props.calls > 0 {
                <div class="drafts-inside">
                    if let Some(refusal) = &props.refusal {
                        <p class="editor-note" role="alert">{ refusal.get(lang) }</p>
                    }
                    <p>
                        <button
                            type="button"
                            class="btn"
                            onclick={on_open.reform(move |_| Stored::new_lesson(&example(lang)))}
                            data-kind="editor"
                            data-id="new"
                        >
                            { Icon::Plus.html() }
                            { Word::NewLesson.get(lang) }
                        </button>
                        <button
                            type="button"
                            class="btn"
                            onclick={pressing(&field)}
                            data-kind="editor"
                            data-id="open"
                        >
                            { Word::OpenFile.get(lang) }
                        </button>
                        <input
                            ref={&field}
                            class="hide"
                            type="file"
                            multiple=true
                            {onchange}
                            aria-label={Word::OpenFile.get(lang)}
                            tabindex="-1"
                            data-kind="field"
                            data-id="draft"
                        />
                    </p>
                    <ul>{ for storage::all().into_iter().map(row) }</ul>
                    <small>{ Word::AboutDrafts.get(lang) }</small>
                </div>
            }
        </Sheet>
    }
}

fn title(files: &LessonFiles, lang: Lang) -> &str {
    let title = Some(files.title()).filter(|it| !it.is_empty());
    title.unwrap_or(Word::Untitled.get(lang))
}

/// Reads images for the open draft, or else a lesson with its images for a new one.
pub(super) async fn read(picked: Picked) -> Msg {
    let mut picked = picked.plain_files().await;
    picked.retain(|(path, _)| !path.contains("/."));
    let (images, texts): (Vec<_>, Vec<_>) = picked.into_iter().partition(|it| is_image(&it.0));
    if !texts.is_empty() {
        return Msg::Open(read_lesson(texts, &images).await.map(|it| Stored::of(&it)));
    }
    let mut added = Vec::new();
    for (path, file) in &images {
        added.push((path.clone(), image_bytes(file).await));
    }
    Msg::Images(added)
}

/// Reads a lesson's files without checking them for errors.
async fn read_lesson(
    mut picked: Vec<(String, File)>,
    images: &[(String, File)],
) -> Result<LessonFiles, Text> {
    picked.order_by_key(|(name, _)| name.len());
    let names: Vec<&str> = picked.iter().map(|(name, _)| &**name).collect();
    if !lesson_source::is_one_lesson(&names) {
        return Err(text!(
            "Choose one lesson: NAME.md alone, or together with its translation NAME.zh.md.",
            "请只选一课：单独的 NAME.md，或者连同它的译文 NAME.zh.md。"
        ));
    }
    let mut texts = BTreeMap::new();
    for (name, file) in &picked {
        texts.insert(name.clone(), text_of(&lesson_source::bytes(file).await?));
    }
    let files = LessonFiles {
        lesson: texts[names[0]].clone()?,
        translation: names.get(1).map(|name| texts[*name].clone()).transpose()?,
    };
    Ok(files
        .with_images(|address| image_among(images, &texts, names[0], address))
        .await
        .0)
}
