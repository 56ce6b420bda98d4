//! The list of simulation events, one row per step. Clicking a row goes to that step. The list is one tab stop, in which
//! the up and down arrows move by one step. With a filter it shows the matching steps both before and after the current
//! moment.

mod filter;
mod words;

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;
use zablab_lab::{Action, EventFilter, EventLine, EventPage};
use zablab_view::Target;

use self::filter::FilterBar;
use self::words::{Word as PanelWord, now};
use crate::base::words as page_words;
use crate::base::words::Word;
use crate::views::transport::Word as TransportWord;
use crate::widgets::context::{Layout, PageContext, use_page_context};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) page: EventPage,
    pub(crate) filter: EventFilter,
    /// The current step.
    pub(crate) step: u64,
    /// When two branches (alternative continuations of a run) are compared, the first step in which they differ.
    pub(crate) differs: Option<u64>,
}

/// After a jump to a distant step, none of the rendered lines can be reused. Only this many lines are then rendered at
/// first.
const FEW: usize = 12;
/// After such a jump, the older lines are rendered only after this many milliseconds, which keeps repeated jumps fast.
const STAYS_MS: u32 = 200;

/// How many of the `past` lines to render. This is normally all of them, but only `FEW` for the first `STAYS_MS` after a
/// jump to a distant step.
#[hook]
fn use_lines(past: &[EventLine]) -> usize {
    let step = |line: Option<&EventLine>| line.map_or(0, |line| line.step);
    let (oldest, newest) = (step(past.first()), step(past.last()));
    let whole = use_mut_ref(|| (oldest, newest));
    let again = use_force_update();
    let (from, to) = *whole.borrow();
    let few = past.len() > FEW && (to < oldest || newest < from);
    if !few {
        *whole.borrow_mut() = (oldest, newest);
    }
    use_effect_with((oldest, newest, few), move |&(oldest, newest, few)| {
        let all = move || {
            *whole.borrow_mut() = (oldest, newest);
            again.force_update();
        };
        let later = few.then(|| Timeout::new(STAYS_MS, all));
        move || drop(later)
    });
    if few { FEW } else { past.len() }
}

#[component]
pub(crate) fn Events(props: &Props) -> Html {
    let context = use_page_context();
    let wide = context.layout == Layout::Widescreen;
    let list = use_node_ref();
    let lines = use_lines(&props.page.past);
    let filtered = !props.filter.is_open();
    {
        let list = list.clone();
        use_effect_with((props.page.clone(), lines, filtered), move |_| {
            if filtered && let Some(list) = list.cast::<HtmlElement>() {
                keep_now_in_view(&list);
            }
        });
    }
    let act = context.act.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let steps = match event.key().as_str() {
            "ArrowUp" => -1,
            "ArrowDown" => 1,
            _ => return,
        };
        event.prevent_default();
        act.emit(Action::Step(steps));
    });
    let EventPage {
        past,
        ahead,
        searching,
    } = &props.page;
    let shown = past.last().is_some_and(|line| line.step + 1 == props.step);
    let empty = past.is_empty() && ahead.is_empty() && !searching;
    let here = filtered && !shown;
    let said = |key: &'static str, class: Option<&'static str>, text: String| {
        html! {
            <tr {key} {class}>
                <td colspan={if wide { "5" } else { "4" }}>{ text }</td>
            </tr>
        }
    };
    // All rows are in one keyed list, so Yew reuses those that stay.
    let line = |line| row(&context, line, props);
    let older = past.len() - lines;
    // Step numbers and times with many digits, such as #33021 and 1350.067 s, need wider columns.
    let long = past
        .last()
        .is_some_and(|line| line.step >= 9_999 || line.at_us >= 1_000_000_000);
    let here = here.then(|| said("now", Some("here"), now(context.lang, props.step)));
    let nothing = || {
        said(
            "none",
            None,
            PanelWord::Nothing.get(context.lang).to_owned(),
        )
    };
    let rows: Html = past[older..]
        .iter()
        .map(line)
        .chain(here)
        .chain(ahead.iter().map(line))
        .chain(empty.then(nothing))
        .collect();
    html! {
        <section class={classes!("events", filtered.then_some("filtered"))}>
            <FilterBar filter={props.filter.clone()} searching={*searching} />
            <div
                ref={list}
                class="evw"
                tabindex="0"
                {onkeydown}
                role="region"
                aria-label={context.word(Word::Events)}
            >
                <table class={classes!(long.then_some("hours"))}>
                    <thead>
                        <tr>
                            <th class="n">{ "#" }</th>
                            <th class="n">{ "s" }</th>
                            <th class="w">{ context.word(Word::Who) }</th>
                            <th>{ context.word(Word::Event) }</th>
                            if wide {
                                <th class="chg">{ context.word(Word::WhatChanged) }</th>
                            }
                        </tr>
                    </thead>
                    <tbody>{ rows }</tbody>
                </table>
            </div>
        </section>
    }
}

/// One row. Future steps are dimmed.
fn row(context: &PageContext, line: &EventLine, props: &Props) -> Html {
    let step = props.step;
    let (now, ahead) = (line.step + 1 == step, line.step >= step);
    let text = line.text.get(context.lang);
    let show = context.go_and_look(line.step, Target::Step(line.step));
    html! {
        <tr
            key={line.step}
            class={classes!(now.then_some("now"), ahead.then_some("ahead"))}
            aria-current={now.then_some("step")}
            data-kind="event"
            data-id={line.step.to_string()}
        >
            <td class="n">{ line.step + 1 }</td>
            <td class="n">{ page_words::instant(line.at_us) }</td>
            <td class="w">{ &line.who }</td>
            <td class="ev">
                <button
                    type="button"
                    class="evb"
                    tabindex="-1"
                    title={text.to_owned()}
                    onclick={show.clone()}
                >
                    { text }
                </button>
                if props.differs == Some(line.step) {
                    <span class="conc differ">
                        { TransportWord::FirstDifference.get(context.lang) }
                    </span>
                }
                if line.more > 0 {
                    <span
                        class="conc"
                        title={page_words::more_long(context.lang, line.more)}
                        onclick={show}
                    >
                        { page_words::more(context.lang, line.more) }
                    </span>
                }
            </td>
            if context.layout == Layout::Widescreen {
                <td class="chg">{ line.change.get(context.lang) }</td>
            }
        </tr>
    }
}

/// Scrolls the list, but not the page around it, so that the current step is in the list's lower half.
fn keep_now_in_view(list: &HtmlElement) {
    let found = list.query_selector(".now, .here").ok().flatten();
    if let Some(row) = found.and_then(|row| row.dyn_into::<HtmlElement>().ok()) {
        list.set_scroll_top(row.offset_top() - list.client_height() * 3 / 5);
    }
}
