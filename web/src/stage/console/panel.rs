//! The console panel of the full view: one console at a time, with a picker for its client.

use std::rc::Rc;

use yew::prelude::*;
use zablab_lab::{Action, ClientId, Lab};
use zablab_view::frame::ClientView;

use super::terminal::Terminal;
use super::words::{self, Word};
use crate::base::lab_handle::LabHandle;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::picker::Picker;

/// The value of the picker option that creates a client.
const NEW: &str = "+";

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle<u64>,
    pub(crate) clients: Vec<ClientView>,
}

#[component]
pub(crate) fn ConsolePanel(props: &Props) -> Html {
    super::load_styles();
    let context = use_page_context();
    html! {
        <section
            class="service console"
            aria-label={context.word(crate::base::words::Word::Console)}
            data-kind="panel"
            data-id="console"
        >
            if let Some(console) = props.lab.ask(Lab::selected_console) {
                <div class="svbar">{ chooser(&context, console.id, &props.clients) }</div>
                <Terminal lab={props.lab.clone()} console={Rc::new(console)} is_panel=true />
                <p class="shint" id="console-hint">{ Word::Hint.get(context.lang) }</p>
            } else {
                <p class="svgone">{ Word::NoClient.get(context.lang) }</p>
                <p>
                    <button
                        type="button"
                        class="btn primary"
                        onclick={context.ask(Action::Connect(context.selected))}
                        data-kind="console"
                        data-id="new"
                    >
                        { words::new_client(context.lang, context.selected) }
                    </button>
                </p>
            }
        </section>
    }
}

/// The picker for the client whose console is shown.
fn chooser(context: &PageContext, client: ClientId, clients: &[ClientView]) -> Html {
    let named = |client: &ClientView| {
        let server = client.server.map(|s| format!(" · {s}")).unwrap_or_default();
        (client.id.0.to_string(), format!("{}{server}", client.name))
    };
    let mut options: Vec<_> = clients.iter().map(named).collect();
    let server = context.selected;
    options.push((NEW.to_owned(), words::new_client(context.lang, server)));
    let on_pick = context.pick(move |value| match value {
        NEW => Some(Action::Connect(server)),
        id => id.parse().ok().map(|id| Action::Console(ClientId(id))),
    });
    let label = Word::Client.get(context.lang);
    html! {
        <>
            <span class="cwho" aria-hidden="true">{ label }</span>
            <Picker
                {label}
                class="cmp"
                kind="console"
                {options}
                value={client.0.to_string()}
                {on_pick}
            />
        </>
    }
}
