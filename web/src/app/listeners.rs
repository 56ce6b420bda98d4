//! Global event listeners: keys, window events, URL changes, host messages and dropped files.

use gloo_events::EventListener;
use web_sys::{DragEvent, Event, KeyboardEvent, MessageEvent};
use yew::html::Scope;

use super::drops::DropMsg;
use super::{App, Msg};
use crate::browser::listen::listen;
use crate::browser::{address, history, host, scheduler};
use crate::sources::upload::Picked;

/// Installs the global listeners, which send their messages to `link`.
pub(super) fn listeners(link: &Scope<App>) -> Vec<EventListener> {
    let (document, window) = (gloo_utils::document(), gloo_utils::window());
    let send = |name, message: fn() -> Msg| {
        let link = link.clone();
        listen(&window, name, move |_: &Event| link.send_message(message()))
    };
    let drag = |name, handle: fn(&DragEvent) -> Option<DropMsg>| {
        let link = link.clone();
        listen(&document, name, move |event: &DragEvent| {
            // Handle only dragged files, and leave other drags to the browser.
            let types = event.data_transfer().map(|transfer| transfer.types());
            if types.is_some_and(|types| types.includes(&"Files".into(), 0)) {
                event.prevent_default();
                if let Some(message) = handle(event) {
                    link.send_message(Msg::Drop(message));
                }
            }
        })
    };
    let (key, host) = (link.callback(Msg::Key), link.callback(Msg::Host));
    let moved = link.callback(|()| Msg::Moved(address::in_bar(), history::entry()));
    let leave = link.callback(|()| Msg::Leaves);
    vec![
        listen(&document, "keydown", move |event: &KeyboardEvent| {
            key.emit(event.clone());
            // If the message waited, the space bar would also press the focused button.
            if event.key() == " " {
                scheduler::flush();
            }
        }),
        listen(&window, "message", move |event: &MessageEvent| {
            if let Some(asked) = host::read(event) {
                host.emit(asked);
            }
        }),
        send("storage", || Msg::Stored),
        send("resize", || Msg::Resized),
        // Unlike `hashchange`, `popstate` also fires when the user follows a link to the fragment
        // that the URL already has.
        listen(&window, "popstate", move |_: &Event| {
            moved.emit(());
            // A message that waits could be overtaken by the next move.
            scheduler::flush();
        }),
        listen(&window, "pagehide", move |_: &Event| {
            leave.emit(());
            // No timer fires after this event, so a message that waits for one would never save the
            // run.
            scheduler::flush();
        }),
        send("visibilitychange", || Msg::Seen),
        // When the element under the pointer changes, this comes in place of `dragover`.
        drag("dragenter", |_| Some(DropMsg::Dragged(true))),
        drag("dragover", |_| Some(DropMsg::Dragged(true))),
        drag("dragleave", |event| {
            // `dragleave` also fires when the drag moves from one element of the page to another.
            let outside = event.related_target().is_none();
            outside.then_some(DropMsg::Dragged(false))
        }),
        drag("drop", |event| {
            Some(DropMsg::Take(
                Picked::dropped(&event.data_transfer()?),
                None,
            ))
        }),
    ]
}
