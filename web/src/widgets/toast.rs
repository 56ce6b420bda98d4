//! Notices over the run, such as "branch created" or a refused command.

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
