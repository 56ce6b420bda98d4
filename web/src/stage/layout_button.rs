//! The button that unfolds the servers, or folds them into the client's view.

use yew::prelude::*;
use zablab_lab::Action;
use zablab_view::Lang;
use zablab_view::stage::{Area, StageLayout};

use super::{XHTML, placed};
use crate::widgets::context::use_page_context;
use crate::widgets::icon::Icon;

crate::base::words::words! {
    Unfold: "Show the servers", "展开服务器";
    Fold: "Client’s view", "客户端视角";
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) shown: StageLayout,
    /// In pixels of the stage.
    pub(super) area: Area,
}

#[component]
pub(super) fn LayoutButton(&Props { shown, area }: &Props) -> Html {
    let context = use_page_context();
    let (other, word, icon) = match shown {
        StageLayout::Clients => (StageLayout::Servers, Word::Unfold, Icon::Down),
        _ => (StageLayout::Clients, Word::Fold, Icon::Tree),
    };
    let (label, onclick) = (
        word.get(context.lang),
        context.act.reform(move |_| Action::Layout(other)),
    );
    // A pointer leaves the focus where it is, so that Space keeps driving the lesson.
    let onmousedown = Callback::from(|event: MouseEvent| event.prevent_default());
    let button = html! {
        <button
            xmlns={XHTML}
            type="button"
            {onclick}
            {onmousedown}
            title={label}
            aria-label={label}
            data-kind="layout"
            data-id={other.word()}
        >
            { icon.html() }
            if other == StageLayout::Clients && area.width > 2.0 * area.height {
                { label }
            }
        </button>
    };
    html! { <svg class="layout-button" role="none">{ placed(area, button) }</svg> }
}
