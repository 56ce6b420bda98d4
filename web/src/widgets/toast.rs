//! Overlays on the run: notices, such as "branch created" or a refused command, and the drop zone for files.

use yew::prelude::*;
use zablab_view::Lang;

use crate::base::words::Word;
use crate::widgets::icon::{Icon, icon_button};

/// A notice with an optional button, given by its label, id and callback. `bad` styles it as an error. The notice stays
/// until it is dismissed or the next action is taken.
pub(crate) fn toast(
    lang: Lang,
    text: String,
    bad: bool,
    button: Option<(Word, &'static str, Callback<MouseEvent>)>,
    on_close: Callback<MouseEvent>,
) -> Html {
    html! {
        <div
            class={classes!("toast", bad.then_some("bad"))}
            role="status"
            data-kind="notice"
            data-id="toast"
        >
            <span>{ text }</span>
            if let Some((label, id, onclick)) = button {
                <button type="button" class="btn quiet" {onclick} data-kind="notice" data-id={id}>
                    { label.get(lang) }
                </button>
            }
            { icon_button("tool i", Icon::Close.at(12), Word::Dismiss.get(lang), "notice", "close", on_close) }
        </div>
    }
}

/// The overlay that shows that dragged files can be dropped anywhere.
pub(crate) fn veil(lang: Lang) -> Html {
    html! {
        <div class="veil" role="status" data-kind="drop" data-id="veil">
            <p>
                <b>{ Word::DropHere.get(lang) }</b>
                { Word::DropWhat.get(lang) }
            </p>
        </div>
    }
}
