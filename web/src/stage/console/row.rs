//! The consoles below the stage. Two stand side by side, and any other client has a narrow card. Where that does not fit, they are
//! tabs.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;
use zablab_lab::{Action, ClientConsole, Lab};
use zablab_view::stage::{CONSOLE_COLUMNS, StageLayout};

use super::terminal::Terminal;
use super::words::{self, Word};
use crate::base::lab_handle::LabHandle;
use crate::browser::focus::{focus, focus_on};
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::icon::Icon;
use crate::widgets::motion::SizeObserver;
use crate::widgets::progress::in_next_frame;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle<u64>,
}

#[component]
pub(crate) fn ConsoleRow(props: &Props) -> Html {
    super::load_styles();
    let (context, root) = (use_page_context(), use_node_ref());
    let width = use_state_eq(|| context.width);
    use_effect_with((root.clone(), width.setter()), |(root, width)| {
        let observer = root.cast::<Element>().map(|it| {
            SizeObserver::of(
                &it,
                callback!([it, width], move |()| width
                    .set(it.client_width().unsigned_abs())),
            )
        });
        move || drop(observer)
    });
    let all: Vec<_> = props
        .lab
        .ask(Lab::consoles)
        .into_iter()
        .map(Rc::new)
        .collect();
    let (least_width, most_columns) = CONSOLE_COLUMNS;
    let has_tabs = (*width as f32) < least_width || all.len() > most_columns;
    let has_heads = !has_tabs && props.lab.ask(Lab::layout) == StageLayout::Clients;
    let card = |it: &Rc<ClientConsole>| {
        let is_open = if has_tabs { it.is_current } else { it.is_open };
        html! {
            // A closed console stays in the document, so that it keeps a half-typed line.
            <div
                key={it.name.clone()}
                class={classes!("console-card", (!is_open).then_some("shut"), (has_heads && it.has_client).then_some("joined"))}
            >
                <Terminal lab={props.lab.clone()} console={Rc::clone(it)} />
                if !is_open && !has_tabs {
                    { opener(&context, it) }
                }
            </div>
        }
    };
    html! {
        <section
            class={classes!("consoles", has_tabs.then_some("tabbed"))}
            ref={root}
            aria-label={Word::Consoles.get(context.lang)}
            data-kind="consoles"
        >
            <div class="console-cards">
                if has_tabs && all.len() > 1 {
                    <div class="console-tabs">{ for all.iter().map(|it| tab(&context, it)) }</div>
                }
                { for all.iter().map(card) }
            </div>
            <p hidden=true id="console-hint">{ Word::Hint.get(context.lang) }</p>
        </section>
    }
}

fn tab(context: &PageContext, console: &ClientConsole) -> Html {
    let id = console.id;
    let onclick = context.act.reform(move |event: MouseEvent| {
        // A low console shows its output while it has the focus, and Safari does not focus a pressed button.
        focus(event.target_dyn_into());
        Action::Console(id)
    });
    html! {
        <button
            type="button"
            aria-pressed={console.is_current.to_string()}
            {onclick}
            data-kind="console-open"
            data-id={console.name.clone()}
        >
            <span>{ context.word(crate::base::words::Word::Console) }{ " " }</span>
            { &console.name }
            if !console.is_current {
                { news(context, console) }
            }
        </button>
    }
}

fn opener(context: &PageContext, console: &ClientConsole) -> Html {
    let id = console.id;
    let onclick = context.act.reform(move |_: MouseEvent| {
        in_next_frame(move || focus_on(&format!(".console-card:nth-child({}) input", id.0 + 1)));
        Action::Console(id)
    });
    html! {
        <button
            type="button"
            class="link"
            {onclick}
            data-kind="console-open"
            data-id={console.name.clone()}
        >
            { words::console_of(context.lang, &console.name) }
            { news(context, console) }
        </button>
    }
}

/// Marks a closed console that has waiting lines, or output since the newest command.
fn news(context: &PageContext, console: &ClientConsole) -> Html {
    let has_output = console
        .view
        .lines
        .last()
        .is_some_and(|it| it.number >= console.fresh_from);
    html! {
        if has_output || !console.waiting.is_empty() {
            <i class="console-news" role="img" aria-label={Word::News.get(context.lang)} />
        }
    }
}

/// The button that shows or hides the consoles of a sandbox.
pub(crate) fn switch(context: &PageContext, lab: &Lab) -> Html {
    let label = Word::Consoles.get(context.lang);
    let shown = lab.layout();
    let show = |is_shown: bool| {
        // Unlike the servers, the client's view has room for the whole names that the reader types.
        // A reader who has chosen any other view keeps it.
        let (from, to) = match is_shown {
            true => (StageLayout::Servers, StageLayout::Clients),
            false => (StageLayout::Clients, StageLayout::Servers),
        };
        callback!([context.act], move |_: MouseEvent| {
            act.emit(Action::ShowConsoles(is_shown));
            if shown == from {
                act.emit(Action::Layout(to));
            }
        })
    };
    html! {
        if let Some(is_on) = lab.wants_consoles() {
            <button
                type="button"
                class="btn console-switch"
                aria-pressed={is_on.to_string()}
                onclick={show(!is_on)}
                title={label}
                aria-label={label}
                data-kind="story"
                data-id="consoles"
            >
                { Icon::Prompt.html() }
                <span>{ label }</span>
            </button>
        }
    }
}
