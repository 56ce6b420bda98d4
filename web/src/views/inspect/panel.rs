//! The inspector panel, which shows the state and history of a selected item, such as a server or a message.

use yew::prelude::*;
use zablab_lab::Action;
use zablab_view::Target;
use zablab_view::inspect::{Citation, Inspection, PastStep, Reason, Row};

use super::operations::operations;
use super::outlook::Forecast;
use super::words::{self, Word};
use crate::base::lab_handle::LabHandle;
use crate::base::words::instant;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::icon::{Icon, icon_button};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    /// The current step.
    pub(crate) step: u64,
}

#[component]
pub(crate) fn InspectPanel(props: &Props) -> Html {
    let context = use_page_context();
    let asked = (props.lab.clone(), context.inspected.clone());
    let found = use_memo(asked, |(lab, target)| {
        lab.ask_mut(|lab| lab.explain(target.as_ref()?))
    });
    let inside = match (&context.inspected, &*found) {
        (None, _) => html! { <p class="svgone">{ Word::Nothing.get(context.lang) }</p> },
        (Some(target), None) => html! {
            <>
                { close(&context) }
                <p class="svgone" data-kind="inspected" data-id={kind(target)}>
                    { Word::Gone.get(context.lang) }
                </p>
            </>
        },
        (Some(target), Some(found)) => shown(&context, target, found, props),
    };
    html! {
        <section
            class="inspect"
            aria-label={context.word(crate::base::words::Word::Inspect)}
            data-kind="panel"
            data-id="inspect"
        >
            { inside }
        </section>
    }
}

fn shown(context: &PageContext, target: &Target, found: &Inspection, props: &Props) -> Html {
    let (lang, step) = (context.lang, props.step);
    html! {
        <>
            <header class="ihead" data-kind="inspected" data-id={kind(target)}>
                <div>
                    <h2>{ found.title.get(lang) }</h2>
                    <p>{ found.about.get(lang) }</p>
                </div>
                <span class="itools">
                    { go(context, Icon::PreviousNotable, Word::Earlier, "earlier", earlier(&found.history, step)) }
                    { go(context, Icon::NextNotable, Word::Later, "later", later(found, step)) }
                    { close(context) }
                </span>
            </header>
            <div class="iscroll">
                <div class="icols">
                    { section(Word::Why.get(lang), html! { <ul class="iwhy">{ for found.why.iter().map(|r| reason(context, r)) }</ul> }) }
                    if let Target::Server(server) = *target {
                        <Forecast lab={props.lab.clone()} {server} />
                    }
                    { section(Word::State.get(lang), html! { <dl class="irows">{ for found.rows.iter().map(|r| row(context, r)) }</dl> }) }
                    if !found.offers.is_empty() {
                        { section(Word::Actions.get(lang), operations(context, &found.offers, &Callback::noop())) }
                    }
                    { section(Word::History.get(lang), history(context, found, step)) }
                    if !found.near.is_empty() {
                        { section(Word::Near.get(lang), near(context, found)) }
                    }
                </div>
            </div>
        </>
    }
}

pub(super) fn section(name: &str, inside: Html) -> Html {
    html! {
        <section class="ipart">
            <h3>{ name }</h3>
            { inside }
        </section>
    }
}

fn row(context: &PageContext, row: &Row) -> Html {
    let class = row.bad.then_some("bad");
    html! {
        <>
            <dt>{ row.name.get(context.lang) }</dt>
            <dd {class} title={row.hex.clone()}>
                if row.bad {
                    <i aria-hidden="true">{ "!" }</i>
                }
                { row.value.get(context.lang) }
                if let Some(hex) = &row.hex {
                    <span class="sr">{ hex }</span>
                }
            </dd>
        </>
    }
}

fn reason(context: &PageContext, reason: &Reason) -> Html {
    let paper = reason.source.paper.map(|paper| paper.text());
    let text = reason.text.get(context.lang);
    html! {
        <li>
            if let Some(step) = reason.step {
                <button
                    type="button"
                    class="past"
                    onclick={context.ask(Action::Seek(step + 1))}
                    data-kind="reason"
                    data-id={step.to_string()}
                >
                    <b>{ "#" }{ step + 1 }</b>
                    <span>{ text }</span>
                </button>
            } else {
                <p>{ text }</p>
            }
            <small>
                if let Some(code) = reason.source.code {
                    <code>{ code }</code>
                } else {
                    { Citation::ours().get(context.lang) }
                }
                if let Some(paper) = paper {
                    { " · " }
                    { paper.get(context.lang) }
                }
            </small>
        </li>
    }
}

fn history(context: &PageContext, found: &Inspection, step: u64) -> Html {
    if found.history.is_empty() {
        return html! { <p class="shint">{ Word::NoHistory.get(context.lang) }</p> };
    }
    let line = |past: &PastStep| {
        let now = past.step + 1 == step;
        html! {
            <li key={past.step} class={now.then_some("now")}>
                <button
                    type="button"
                    class="past"
                    onclick={context.ask(Action::Seek(past.step + 1))}
                    aria-current={now.then_some("step")}
                    data-kind="past"
                    data-id={past.step.to_string()}
                >
                    <b>{ "#" }{ past.step + 1 }</b>
                    <i>{ instant(past.at_us) }</i>
                    <span>{ past.text.get(context.lang) }</span>
                </button>
            </li>
        }
    };
    html! {
        <>
            <ol class="ihist">{ for found.history.iter().map(line) }</ol>
            if found.searched_from > 0 {
                <p class="shint">{ words::searched(context.lang, found.searched_from + 1) }</p>
            }
        </>
    }
}

fn near(context: &PageContext, found: &Inspection) -> Html {
    let one = |near: &zablab_view::inspect::Near| {
        let onclick = context.look_at(near.target.clone());
        html! {
            <button
                type="button"
                class="btn chip"
                {onclick}
                data-kind="near"
                data-id={kind(&near.target)}
            >
                { near.name.get(context.lang) }
            </button>
        }
    };
    html! { <p class="inear">{ for found.near.iter().map(one) }</p> }
}

fn close(context: &PageContext) -> Html {
    let (icon, name) = (Icon::Close.at(14), Word::Close.get(context.lang));
    let onclick = context.inspect.reform(|_: MouseEvent| None);
    icon_button("btn quiet i", icon, name, "inspect", "close", onclick)
}

fn go(context: &PageContext, icon: Icon, word: Word, id: &'static str, to: Option<u64>) -> Html {
    let (icon, name) = (icon.at(14), word.get(context.lang));
    let onclick = to.map(|step| context.ask(Action::Seek(step + 1)));
    icon_button("btn quiet i", icon, name, "inspect", id, onclick)
}

/// The last step before the current moment that involves the inspected item. The result is a 0-based step index, while
/// `step` is the number of steps done, so the current step has the index `step - 1`.
fn earlier(history: &[PastStep], step: u64) -> Option<u64> {
    let steps = history.iter().map(|past| past.step);
    steps.filter(|at| at + 1 < step).max()
}

/// The 0-based index of the first step after the current moment that involves the inspected item.
fn later(found: &Inspection, step: u64) -> Option<u64> {
    let steps = found.history.iter().map(|past| past.step);
    let ahead = steps.chain(found.next);
    ahead.filter(|at| at + 1 > step).min()
}

/// The name of the inspected item's kind, such as `server`, for tests and style sheets.
fn kind(target: &Target) -> &'static str {
    match target {
        Target::Server(_) => "server",
        Target::Client(_) => "client",
        Target::Message(_) => "message",
        Target::Entry(..) => "entry",
        Target::Transaction(_) => "transaction",
        Target::File(..) => "file",
        Target::Lamp(_) => "lamp",
        Target::Step(_) => "step",
        Target::Link(..) => "link",
        Target::Backup(_) => "backup",
        Target::Vault => "vault",
        Target::Znode(..) => "znode",
    }
}
