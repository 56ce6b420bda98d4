//! An imported disk in the storage view. It lies over the page, so the reader's run stays as it is.

use std::sync::Arc;

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;
use zablab_lab::{Action, ImportView, OpenedDisk, ServerId};

use super::words::Word;
use super::{button, state, verdict_line, warnings};
use crate::stage::{StageComponent, Stages};
use crate::widgets::context::use_page_context;
use crate::widgets::picker::Picker;
use crate::widgets::sheet::{Sheet, close, use_sheet};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) view: Arc<ImportView>,
    pub(crate) opened: OpenedDisk,
}

#[component]
pub(crate) fn DiskSheet(props: &Props) -> Html {
    let (context, node) = (use_page_context(), use_sheet(1));
    // The picture is a still, so it does not share the clock of the run's stages.
    let stages = use_memo((), |()| Stages::default());
    let (lang, disks) = (context.lang, &props.view.disks);
    let OpenedDisk { index, shot } = props.opened.clone();
    let disk = &disks[index];
    let on_tab = context
        .act
        .reform(|id: ServerId| Action::OpenDisk(Some(usize::from(id.0) - 1)));
    // Both buttons lead to the Files panel, which says what a choice of disks would lose.
    let leading_to = |word: Word, id, css: String| {
        let onclick = callback!([node], move |_| {
            close(&node);
            if let Ok(Some(it)) = gloo_utils::document().query_selector(&css) {
                // A button can always take the focus.
                let _ = it.unchecked_ref::<HtmlElement>().focus();
            }
        });
        button(word.get(lang), onclick, false, ["opened-disk", id])
    };
    let card = format!("[data-kind=open-disk][data-id='{index}']");
    let head = html! {
        <div class="frow">
            if disks.len() > 1 {
                <Picker
                    label={Word::Directory.get(lang)}
                    class="cmp"
                    kind="opened-directory"
                    options={super::words::names(&props.view)}
                    value={index.to_string()}
                    on_pick={context.pick(|it| Some(Action::OpenDisk(it.parse().ok())))}
                />
            }
            { leading_to(Word::ToReport, "report", card) }
            { leading_to(Word::ToStart, "start", "[data-kind=import][data-id=use]".to_owned()) }
        </div>
    };
    html! {
        <Sheet
            node={node.clone()}
            id="opened-disk"
            title={disk.name.clone()}
            calm=true
            {head}
            on_close={context.ask::<Event>(Action::OpenDisk(None))}
        >
            <div class="opened-body">
                if let Some(verdict) = &disk.verdict {
                    <div class={classes!("fdisk", state(verdict))} data-kind="disk-verdict">
                        { verdict_line(lang, verdict) }
                        { warnings(lang, verdict) }
                    </div>
                }
                <div class="pictures">
                    <StageComponent
                        {shot}
                        label={disk.name.clone()}
                        {lang}
                        stages={Stages::clone(&stages)}
                        {on_tab}
                    />
                </div>
            </div>
        </Sheet>
    }
}
