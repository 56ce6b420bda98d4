//! The tabs that select a panel. Rarely used ones are hidden until the "more" button is pressed.

use yew::prelude::*;

use crate::base::words::Word;
use crate::widgets::context::{Layout, toggle, use_page_context};
use crate::widgets::icon::Icon;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    Caption,
    Events,
    Script,
    Highlights,
    /// This tab has no panel. It opens the storage view and the Details of the selected server.
    Disk,
    Tree,
    Ledger,
    Vault,
    Console,
    Files,
    Inspect,
}

impl Panel {
    /// All panels in tab order.
    const ALL: [Self; 11] = [
        Self::Caption,
        Self::Ledger,
        Self::Tree,
        Self::Disk,
        Self::Events,
        Self::Vault,
        Self::Highlights,
        Self::Script,
        Self::Console,
        Self::Files,
        Self::Inspect,
    ];

    /// The panel's id, which is also the `data-id` of its tab, and the tab's label.
    pub(crate) const fn names(self) -> (&'static str, Word) {
        match self {
            Self::Caption => ("caption", Word::Caption),
            Self::Events => ("events", Word::Events),
            Self::Script => ("script", Word::Script),
            Self::Highlights => ("highlights", Word::Highlight),
            Self::Disk => ("disk", Word::Disk),
            Self::Tree => ("tree", Word::Tree),
            Self::Ledger => ("ledger", Word::Ledger),
            Self::Vault => ("vault", Word::Vault),
            Self::Console => ("console", Word::Console),
            Self::Files => ("files", Word::Files),
            Self::Inspect => ("inspect", Word::Inspect),
        }
    }
}

/// How many tabs are visible before "more" is pressed. The `Embed` layout has room for one more, the tab for backups.
const fn first(layout: Layout) -> usize {
    match layout {
        Layout::Embed => 6,
        Layout::Widescreen | Layout::Phone => 5,
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) shown: Panel,
    pub(crate) on_show: Callback<Panel>,
}

/// The row of tabs.
#[component]
pub(crate) fn Tabs(props: &Props) -> Html {
    let (context, all) = (use_page_context(), use_state(|| false));
    // In the widest layout, the caption, the event list and the highlights are always visible and
    // need no tab.
    let is_widescreen = context.layout == Layout::Widescreen;
    let own_place = |it: &Panel| matches!(it, Panel::Caption | Panel::Events | Panel::Highlights);
    let panels = Panel::ALL
        .into_iter()
        .filter(|it| !is_widescreen || !own_place(it));
    let tab = |(at, panel): (usize, Panel)| {
        let (id, name) = panel.names();
        let away = at >= first(context.layout) && !*all && panel != props.shown;
        html! {
            <button
                type="button"
                aria-pressed={(panel == props.shown).to_string()}
                hidden={away}
                onclick={props.on_show.reform(move |_| panel)}
                data-kind="tab"
                data-id={id}
            >
                { context.word(name) }
            </button>
        }
    };
    html! {
        <div class="tabs" role="group" aria-label={context.word(Word::Panel)}>
            { for panels.enumerate().map(tab) }
            <button
                type="button"
                class="tmore"
                onclick={toggle(&all)}
                aria-expanded={all.to_string()}
                title={context.word(Word::MorePanels)}
                data-kind="tab"
                data-id="more"
            >
                { Icon::More.html() }
                <span class="sr">{ context.word(Word::MorePanels) }</span>
            </button>
        </div>
    }
}
