//! The panel that shows and edits the run's script, in which every user action is one line. An edited, pasted or opened
//! script runs from the start; an invalid one is reported with its line number and changes nothing.

mod words;

use js_sys::Uint8Array;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlElement, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;
use zablab_lab::{Action, Lab, Notice, NoticeKind};
use zablab_script::scenario::decode_lossy;
use zablab_script::scenario::parser::SCRIPT_FILE_BYTES;

use self::words::Word as PanelWord;
use super::markup::pressing;
use crate::base::lab_handle::LabHandle;
use crate::base::words as page_words;
use crate::base::words::Word;
use crate::browser::download;
use crate::sources::link;
use crate::widgets::context::{PageContext, use_page_context};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The script of the run that is shown.
    pub(crate) script: AttrValue,
    /// The script line that the run has reached at the moment shown, numbered from 1.
    pub(crate) line: Option<u32>,
    pub(crate) lab: LabHandle,
    /// Copies a link to this moment.
    pub(crate) on_link: Callback<MouseEvent>,
    pub(crate) notice: Option<Notice>,
}

/// The script editor. Edits are kept until they are run or reverted.
#[component]
pub(crate) fn ScriptBox(props: &Props) -> Html {
    let context = use_page_context();
    let (node, file) = (use_node_ref(), use_node_ref());
    let draft = use_state(|| None::<String>);
    let text = (*draft).clone().unwrap_or_else(|| props.script.to_string());
    let (mark, behind_it) = (use_node_ref(), use_node_ref());
    let marked = (props.line, draft.is_none());
    use_effect_with((node.clone(), mark.clone(), marked), |(node, mark, _)| {
        let field = node.cast::<HtmlTextAreaElement>();
        if let (Some(mark), Some(field)) = (mark.cast::<HtmlElement>(), field) {
            let (top, room) = (mark.offset_top(), field.client_height());
            if top < field.scroll_top() || top + 24 > field.scroll_top() + room {
                field.set_scroll_top(top - room / 2);
            }
        }
    });
    let onscroll = callback!([behind_it], move |event: Event| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        if let Some(behind) = behind_it.cast::<HtmlElement>() {
            behind.set_scroll_top(field.scroll_top());
        }
    });
    let notice = props.notice.as_ref();
    let error = notice.filter(|n| n.kind == NoticeKind::Script);
    let typed = draft.clone();
    use_effect_with(props.script.clone(), move |script| {
        // Once the run uses the typed script, the field no longer has unapplied edits.
        if typed.as_deref() == Some(script.as_str()) {
            typed.set(None);
        }
    });
    let oninput = callback!([draft], move |event: InputEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        draft.set(Some(field.value()));
    });
    let run = context.ask::<MouseEvent>(Action::Load(text.clone()));
    let revert = callback!([draft, context.act], move |_: MouseEvent| {
        draft.set(None);
        act.emit(Action::Dismiss);
    });
    let opened = callback!([context.act, draft], move |event: Event| {
        let (act, draft) = (act.clone(), draft.clone());
        read(&event.target_unchecked_into(), move |text| {
            draft.set(Some(text.clone()));
            act.emit(Action::Load(text));
        });
    });
    let now = props.line.filter(|_| draft.is_none()).and_then(|line| {
        let said = text.lines().nth(line.checked_sub(1)? as usize)?;
        Some((line, said.to_owned()))
    });
    let copy = callback!([text], move |_: MouseEvent| {
        let text = text.clone();
        // If the clipboard is not allowed, the user can still select the text.
        spawn_local(async move {
            let _ = link::copy(&text).await;
        });
    });
    let lang = context.lang;
    let save = callback!([text, props.lab], move |_| match lab.ask(Lab::has_disks) {
        true => download::offer(lab.ask(Lab::download_run), lang),
        false => download::offer_text("run.zab", &text, lang),
    });
    let tool =
        |word: PanelWord, why: PanelWord, id: &'static str, onclick: Callback<MouseEvent>| {
            html! {
                <button
                    type="button"
                    class="btn"
                    {onclick}
                    disabled={word == PanelWord::Link && draft.is_some()}
                    title={why.get(context.lang)}
                    data-kind="script"
                    data-id={id}
                >
                    { word.get(context.lang) }
                </button>
            }
        };
    html! {
        <section class="scriptbox" aria-label={context.word(Word::Script)}>
            <div class="zabtext">
                if draft.is_none() {
                    { behind(&text, props.line, &mark, &behind_it) }
                }
                <textarea
                    ref={node}
                    {oninput}
                    {onscroll}
                    value={text.clone()}
                    spellcheck="false"
                    autocomplete="off"
                    wrap="soft"
                    aria-label={context.word(Word::ScriptLabel)}
                    aria-invalid={error.is_some().to_string()}
                    data-kind="script"
                    data-id="text"
                />
            </div>
            if let Some(error) = error {
                { error_box(&context, error, &text) }
            }
            <p
                class="shint"
                data-kind="script"
                data-id="now"
            >
                if let Some((line, text)) = &now {
                    <b>{ words::now(context.lang, *line) }</b>
                    { " " }
                    <code>{ text }</code>
                } else {
                    { context.word(Word::ScriptHint) }
                }
            </p>
            <div class="row2">
                // The input has no `accept` attribute, because iOS would grey out files whose extension it does not know.
                <input
                    ref={file.clone()}
                    class="hide"
                    type="file"
                    onchange={opened}
                    aria-label={context.word(Word::OpenFile)}
                    tabindex="-1"
                    data-kind="script"
                    data-id="file"
                />
                <button
                    type="button"
                    class="btn"
                    onclick={pressing(&file)}
                    data-kind="script"
                    data-id="open"
                >
                    { context.word(Word::OpenFile) }
                </button>
                { tool(PanelWord::Download, PanelWord::AboutDownload, "download", save) }
                { tool(PanelWord::Copy, PanelWord::AboutCopy, "copy", copy) }
                { tool(PanelWord::Link, PanelWord::AboutLink, "link", props.on_link.clone()) }
                <span class="gap" />
                <button
                    type="button"
                    class="btn"
                    onclick={revert}
                    disabled={draft.is_none()}
                    data-kind="script"
                    data-id="revert"
                >
                    { context.word(Word::Revert) }
                </button>
                <button
                    type="button"
                    class="btn primary"
                    onclick={run}
                    data-kind="script"
                    data-id="run"
                >
                    { context.word(Word::Run) }
                </button>
            </div>
        </section>
    }
}

/// Renders a copy of the script behind the text field, to highlight the current line. The copy scrolls with the field, and
/// is not shown while the field has unapplied edits.
fn behind(text: &str, line: Option<u32>, mark: &NodeRef, node: &NodeRef) -> Html {
    let wanted = line.and_then(|line| (line as usize).checked_sub(1));
    let mut lines = text.split_inclusive('\n');
    let before: String = lines.by_ref().take(wanted.unwrap_or(0)).collect();
    let marked = wanted.and_then(|_| lines.next());
    let after: String = lines.collect();
    html! {
        <pre class="back" ref={node.clone()} aria-hidden="true">
            { before }
            if let Some(marked) = marked {
                <mark ref={mark.clone()}>{ marked.trim_end_matches('\n') }</mark>
                { "\n" }
            }
            { after }
            { "\n" }
        </pre>
    }
}

/// Renders a script error: the message with its line and column, and the faulty script line with a `^` below that column.
fn error_box(context: &PageContext, error: &Notice, text: &str) -> Html {
    let shown = error.place.and_then(|(line, column)| {
        let line = text.lines().nth(line.checked_sub(1)? as usize)?;
        let before = column.saturating_sub(1) as usize;
        (line.chars().count() <= 200).then(|| format!("{line}\n{}^", " ".repeat(before)))
    });
    html! {
        <div class="serr" role="alert" tabindex="0" data-kind="notice" data-id="script">
            <p>
                if let Some((line, column)) = error.place {
                    <b>{ page_words::position(context.lang, line, column) }</b>
                    { " " }
                }
                { error.text.get(context.lang) }
            </p>
            if let Some(shown) = shown {
                <pre>{ shown }</pre>
            }
        </div>
    }
}

/// Reads the picked file, and clears the input so that the same file can be picked again.
fn read(input: &HtmlInputElement, done: impl Fn(String) + 'static) {
    let file = input.files().and_then(|files| files.get(0));
    let start = file.and_then(|file| {
        file.slice_with_f64_and_f64(0.0, SCRIPT_FILE_BYTES as f64)
            .ok()
    });
    input.set_value("");
    if let Some(start) = start {
        spawn_local(async move {
            if let Ok(bytes) = JsFuture::from(start.array_buffer()).await {
                done(decode_lossy(&Uint8Array::new(&bytes).to_vec()).into_owned());
            }
        });
    }
}
