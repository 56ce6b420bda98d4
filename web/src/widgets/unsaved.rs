//! The notice that the browser has not stored the reader's work, with the offer of a file.

use yew::prelude::*;
use zablab_view::Lang;

use super::icon::{Icon, icon_button};
use crate::browser::download;

crate::base::words::words! {
    NotStored: "This browser could not store your work. Save it as a file before you leave.",
        "浏览器未能保存你的进度，请在离开前保存为文件。";
    DropLater: " To load it later, drop it on this page.", "以后把它拖到本页即可载入。";
    SaveFile: "Save as a file", "保存为文件";
}

#[derive(PartialEq, Eq, Properties)]
pub(crate) struct UnsavedProps {
    pub(crate) lang: Lang,
    pub(crate) name: String,
    pub(crate) text: String,
    /// Whether it is the reader's progress, which a drop loads again.
    pub(crate) is_progress: bool,
}

/// It stays dismissed for one file, because without storage it would return at every press.
#[component]
pub(crate) fn Unsaved(props: &UnsavedProps) -> Html {
    let dismissed = use_state(String::new);
    if *dismissed == props.name {
        return Html::default();
    }
    let (lang, name, text) = (props.lang, props.name.clone(), props.text.clone());
    let onclick = Callback::from(move |_| download::offer_text(&name, &text, lang));
    let name = props.name.clone();
    let close = Callback::from(move |_| dismissed.set(name.clone()));
    let label = crate::base::words::Word::Dismiss.get(lang);
    html! {
        <div class="toast bad unsaved" role="alert" data-kind="notice" data-id="unsaved">
            <span>
                { Word::NotStored.get(lang) }
                if props.is_progress {
                    { Word::DropLater.get(lang) }
                }
            </span>
            <button type="button" class="btn" {onclick} data-kind="notice" data-id="save-file">
                { Word::SaveFile.get(lang) }
            </button>
            { icon_button("tool i", Icon::Close.at(12), label, "notice", "close-unsaved", close) }
        </div>
    }
}
