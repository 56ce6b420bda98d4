//! The status line of the external store, a service outside ZooKeeper that lock holders write to.

use yew::prelude::*;
use zablab_view::frame::StoreView;

use super::words as say;
use crate::widgets::context::use_page_context;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) store: StoreView,
}

/// Shows how many writes the store has accepted and refused. The icon is a cross if the last write was refused or the store
/// has accepted a stale fencing token, and otherwise a tick.
#[component]
pub(crate) fn StoreLine(props: &Props) -> Html {
    let lang = use_page_context().lang;
    let store = &props.store;
    let last = store.last.as_ref();
    let refused = last.is_some_and(|last| !last.accepted);
    let state = match (store.out_of_order, refused) {
        (true, _) => "out-of-order",
        (_, true) => "refused",
        _ => "in-order",
    };
    let now = last.is_some_and(|last| last.now);
    let about = say::about_store(lang, store);
    html! {
        <div
            class={classes!("store", state, now.then_some("now"))}
            role="group"
            aria-label={about.clone()}
            title={about}
            data-kind="store"
            data-id="store"
            data-state={state}
        >
            if last.is_some() {
                { super::shape(if store.out_of_order || refused { "fail" } else { "done" }) }
            }
            <span>
                { say::store(lang, store) }
            </span>
        </div>
    }
}
