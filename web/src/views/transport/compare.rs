//! Compares two branches side by side, from their first difference to their final state.

use yew::prelude::*;
use zablab_lab::compare::{ComparisonRow, FinalState};
use zablab_lab::{Action, EventLine};
use zablab_view::Lang;

use super::words::{self, Word};
use crate::base::lab_handle::LabHandle;
use crate::base::words as page;
use crate::browser::focus::focus;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::icon::{Icon, icon_button};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle<u64>,
    /// The indices of the two branches to compare.
    pub(crate) pair: (usize, usize),
}

/// The comparison panel, which covers the run until it is closed.
#[component]
pub(crate) fn ComparePanel(props: &Props) -> Html {
    let context = use_page_context();
    let lang = context.lang;
    let node = use_node_ref();
    use_effect_with((node.clone(), props.pair), |(node, _)| focus(node.cast()));
    let Some(c) = props.lab.ask(|lab| lab.compare(props.pair.0, props.pair.1)) else {
        return Html::default();
    };
    let [left, right] = &c.names;
    html! {
        <section
            class="cmpd"
            ref={node}
            tabindex="-1"
            role="dialog"
            aria-label={Word::Comparison.get(lang)}
            data-kind="compare"
            data-id="panel"
        >
            <div class="cmph">
                <h2>{ Word::Comparison.get(lang) }</h2>
                <span class="sub">
                    { c.differs.map_or_else(|| Word::TheSame.get(lang).to_owned(), |at| words::part(lang, &c.names, at)) }
                </span>
                if let Some(at) = c.differs {
                    <button
                        type="button"
                        class="btn"
                        onclick={context.ask(Action::Seek(at + 1))}
                        data-kind="compare"
                        data-id="first"
                    >
                        { Word::ShowThere.get(lang) }
                    </button>
                }
                { icon_button("tool i", Icon::Close.html(), context.word(page::Word::Dismiss), "compare", "close", context.ask(Action::Compare(None))) }
            </div>
            <div class="cmpb" tabindex="0" role="region" aria-label={Word::Comparison.get(lang)}>
                if c.differs.is_some() {
                    <table class="cmpt">
                        <caption>{ Word::From.get(lang) }</caption>
                        <thead>
                            <tr>
                                <th class="n">{ "s" }</th>
                                <th>{ left }</th>
                                <th>{ right }</th>
                            </tr>
                        </thead>
                        <tbody>
                            { for c.rows.iter().enumerate().map(|(at, row)| event_row(&context, at, row, props.pair)) }
                        </tbody>
                    </table>
                }
                <table
                    class="cmpt ends"
                >
                    <caption>{ Word::InTheEnd.get(lang) }</caption>
                    <thead>
                        <tr>
                            <td />
                            <th>
                                { left }
                                <small>{ page::seconds(c.ends_us[0]) }</small>
                            </th>
                            <th>
                                { right }
                                <small>{ page::seconds(c.ends_us[1]) }</small>
                            </th>
                        </tr>
                    </thead>
                    <tbody>{ for c.ends.iter().map(|end| end_row(lang, end)) }</tbody>
                </table>
            </div>
        </section>
    }
}

fn event_row(context: &PageContext, at: usize, row: &ComparisonRow, pair: (usize, usize)) -> Html {
    let class = classes!(row.same.then_some("same"), (at == 0).then_some("first"));
    html! {
        <tr {class} data-kind="compared" data-id={at.to_string()}>
            <td class="n">{ page::instant(row.at_us) }</td>
            { side(context, row.events[0].as_ref(), pair.0) }
            { side(context, row.events[1].as_ref(), pair.1) }
        </tr>
    }
}

fn side(context: &PageContext, line: Option<&EventLine>, branch: usize) -> Html {
    let Some(line) = line else {
        return html! {
            <td class="none">
                <span class="sr">{ Word::Nothing.get(context.lang) }</span>
            </td>
        };
    };
    let step = line.step + 1;
    let onclick = callback!([context.act], move |_| {
        act.emit(Action::SwitchBranch(branch));
        act.emit(Action::Seek(step));
    });
    html! {
        <td>
            <button
                type="button"
                {onclick}
                data-kind="compared-event"
                data-id={format!("{branch}-{}", line.step)}
            >
                <i class="num">{ line.step + 1 }</i>
                { line.text.get(context.lang) }
                if !line.change.is_empty() {
                    <small>{ line.change.get(context.lang) }</small>
                }
            </button>
        </td>
    }
}

fn end_row(lang: Lang, end: &FinalState) -> Html {
    let word = if end.same() {
        Word::SameHere
    } else {
        Word::Differs
    };
    html! {
        <tr class={classes!(end.same().then_some("same"))}>
            <th scope="row">
                { end.what.get(lang) }
                <span class="sr">{ " " }{ word.get(lang) }</span>
            </th>
            <td>{ end.sides[0].get(lang) }</td>
            <td>{ end.sides[1].get(lang) }</td>
        </tr>
    }
}
