//! The filter of the event list, by kind of event and by search text. `/` focuses the field, and `Esc` clears it.

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::{Action, EventCategory, EventFilter};

use super::words::{Word, kind};
use crate::widgets::context::use_page_context;
use crate::widgets::icon::{Icon, icon_button};
use crate::widgets::picker::Picker;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) filter: EventFilter,
    pub(super) searching: bool,
}

#[component]
pub(super) fn FilterBar(props: &Props) -> Html {
    let context = use_page_context();
    let options = EventCategory::ALL.map(|k| (k.id().to_owned(), kind(context.lang, k).to_owned()));
    let text = props.filter.text.clone();
    let on_pick = context.pick(move |id| {
        let kind = EventCategory::ALL
            .into_iter()
            .find(|kind| kind.id() == id)?;
        let text = text.clone();
        Some(Action::FilterEvents(EventFilter { kind, text }))
    });
    let (act, kind) = (context.act.clone(), props.filter.kind);
    let narrow = move |text: String| act.emit(Action::FilterEvents(EventFilter { kind, text }));
    let oninput = callback!([narrow], move |event: InputEvent| {
        narrow(event.target_unchecked_into::<HtmlInputElement>().value());
    });
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.stop_propagation();
            narrow(String::new());
        }
    });
    let open = props.filter.is_open();
    html! {
        <div class="evbar" role="search" aria-label={Word::Filter.get(context.lang)}>
            <span class="evs" role="status">
                if props.searching {
                    { Word::Searching.get(context.lang) }
                }
            </span>
            <Picker
                label={Word::Kind.get(context.lang)}
                class="quiet"
                kind="event-kind"
                options={options.to_vec()}
                value={props.filter.kind.id()}
                {on_pick}
            />
            <input
                type="text"
                class="evq"
                maxlength="100"
                autocomplete="off"
                spellcheck="false"
                value={props.filter.text.clone()}
                {oninput}
                {onkeydown}
                placeholder={Word::Hint.get(context.lang)}
                aria-label={Word::Filter.get(context.lang)}
                data-kind="filter"
                data-id="events"
            />
            if !open {
                { icon_button("tool i", Icon::Close.html(), Word::Clear.get(context.lang), "filter", "clear",
                    context.ask(Action::FilterEvents(EventFilter::default()))) }
            }
        </div>
    }
}
