//! A sheet over the page. It is a native modal `<dialog>`, so the browser handles Escape and the focus.
//!
//! Key events in a sheet do not propagate to the page.

use std::cell::Cell;
use std::rc::Rc;

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use crate::base::words::Word;
use crate::widgets::context::use_page_context;
use crate::widgets::icon::{Icon, icon_button};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The node from [`use_sheet`], which [`close`] also takes.
    pub(crate) node: NodeRef,
    /// `data-id` of the dialog.
    pub(crate) id: &'static str,
    pub(crate) title: AttrValue,
    /// Whether the dialog itself gets the focus instead of one of its fields. This avoids opening an on-screen keyboard,
    /// which would cover half of the dialog.
    #[prop_or_default]
    pub(crate) calm: bool,
    /// Content beside the title.
    #[prop_or_default]
    pub(crate) head: Html,
    /// Called when the dialog has closed, for whatever reason.
    #[prop_or_default]
    pub(crate) on_close: Option<Callback<Event>>,
    pub(crate) children: Html,
}

/// The dialog, which is initially closed.
#[component]
pub(crate) fn Sheet(props: &Props) -> Html {
    let context = use_page_context();
    let node = props.node.clone();
    let on_close = Callback::from(move |_: MouseEvent| close(&node));
    // A click on the backdrop has the dialog itself as its target.
    let onclick = Callback::from(|event: MouseEvent| {
        if let Some(dialog) = event.target_dyn_into::<HtmlDialogElement>() {
            dialog.close();
        }
    });
    html! {
        <dialog
            ref={props.node.clone()}
            class={classes!("sheet", props.id)}
            aria-label={props.title.clone()}
            data-kind="sheet"
            data-id={props.id}
            autofocus={props.calm}
            {onclick}
            onclose={props.on_close.clone()}
            onkeydown={|event: KeyboardEvent| event.stop_propagation()}
        >
            <div class="shin">
                <div class="shead">
                    <h2>{ props.title.clone() }</h2>
                    { props.head.clone() }
                    { icon_button("tool i", Icon::Close.html(), context.word(Word::Dismiss), "sheet-close", props.id, on_close) }
                </div>
                { props.children.clone() }
            </div>
        </dialog>
    }
}

/// Returns the node for a sheet that opens whenever `calls` changes to a non-zero value.
#[hook]
pub(crate) fn use_sheet(calls: u32) -> NodeRef {
    let node = use_node_ref();
    let shown = node.clone();
    use_effect_with(calls, move |calls| {
        let dialog = shown.cast::<HtmlDialogElement>();
        if let Some(dialog) = dialog.filter(|dialog| *calls > 0 && !dialog.open()) {
            // This fails only for a dialog that is already open or not in the document, and this one is neither.
            let _ = dialog.show_modal();
        }
    });
    node
}

/// Returns the node and the `on_close` callback for a sheet that follows `is_open`. `on_dismiss` is called only when the
/// reader closes the sheet, not when it closes because `is_open` became false.
///
/// The browser fires `close` in a later frame, by which time the page may have reopened the sheet. Passing on the event of
/// a programmatic close would then close the sheet a second time.
#[hook]
pub(crate) fn use_controlled_sheet(
    is_open: bool,
    on_dismiss: Callback<Event>,
) -> (NodeRef, Callback<Event>) {
    let node = use_sheet(u32::from(is_open));
    let own_closings = use_memo((), |()| Cell::new(0_u32));
    let (shown, closings) = (node.clone(), Rc::clone(&own_closings));
    use_effect_with(is_open, move |is_open| {
        let dialog = shown.cast::<HtmlDialogElement>();
        if let Some(dialog) = dialog.filter(|dialog| !is_open && dialog.open()) {
            closings.update(|count| count + 1);
            dialog.close();
        }
    });
    let on_close = Callback::from(move |event| match own_closings.get() {
        0 => on_dismiss.emit(event),
        count => own_closings.set(count - 1),
    });
    (node, on_close)
}

/// Closes a sheet. The browser restores the previous focus.
pub(crate) fn close(node: &NodeRef) {
    if let Some(dialog) = node.cast::<HtmlDialogElement>() {
        dialog.close();
    }
}
