//! The differences between the trees of two servers, side by side.

use yew::prelude::*;
use zablab_view::difference::{DifferenceRow, Differs, ValuePair};
use zablab_view::frame::ServerRow;
use zablab_view::znode::DataView;

use super::markup::{element, line};
use super::service_words as words;
use super::service_words::Word;
use crate::base::lab_handle::LabHandle;
use crate::widgets::context::PageContext;

/// Shows whether the trees are equal, which server is behind, and each difference.
pub(super) fn differences(
    context: &PageContext,
    lab: &LabHandle,
    left: &ServerRow,
    right: &ServerRow,
) -> Html {
    let Some(view) = lab.ask(|lab| lab.tree_difference(left.id, right.id)) else {
        let down = [left, right]
            .into_iter()
            .filter(|row| !row.power.has_memory());
        return html! {
            <>
                { for down.map(|row| html! { <p class="svgone" data-kind="tree" data-id="gone">{ words::gone(context.lang, row) }</p> }) }
            </>
        };
    };
    html! {
        <>
            <p
                class="svsum"
                data-kind="difference"
                data-id={if view.is_equal() { "equal" } else { "differs" }}
            >
                { element("b", "", words::equality(context.lang, &view).into()) }
                { words::progress(context.lang, &view) }
            </p>
            if !view.is_equal() {
                <div
                    class="svscroll"
                    role="region"
                    tabindex="0"
                    aria-label={words::equality(context.lang, &view)}
                >
                    { table(context, view.sides.map(|side| side.server.to_string()), &view.rows) }
                    if view.more > 0 {
                        { line("svmore", words::more(context.lang, view.more)) }
                    }
                </div>
            }
        </>
    }
}

/// The table of differences, with the names of the two trees as column headings.
pub(super) fn table(
    context: &PageContext,
    [left, right]: [String; 2],
    rows: &[DifferenceRow],
) -> Html {
    html! {
        <table class="diff">
            <thead>
                <tr>
                    <th scope="col">{ "znode" }</th>
                    <th scope="col">{ left }</th>
                    <th scope="col">{ right }</th>
                </tr>
            </thead>
            { for rows.iter().map(|row| group(context, row)) }
        </table>
    }
}

/// The rows for one path at which the trees differ.
fn group(context: &PageContext, row: &DifferenceRow) -> Html {
    match &row.what {
        Differs::Only { side, data } => {
            let data = data.as_ref().map(DataView::quoted);
            let here = element("td", "only", data.unwrap_or_else(null).into());
            let there = element("td", "away", Word::NotHere.get(context.lang).into());
            let cells = if *side == 0 {
                [here, there]
            } else {
                [there, here]
            };
            html! {
                <tbody
                    data-kind="difference-row"
                    data-id={row.path.clone()}
                    data-state={format!("only-{side}")}
                >
                    <tr>
                        <th scope="row" class="path">{ &row.path }</th>
                        { for cells }
                    </tr>
                </tbody>
            }
        }
        Differs::Values(pairs) => html! {
            <tbody data-kind="difference-row" data-id={row.path.clone()} data-state="values">
                <tr>
                    <th scope="rowgroup" class="path" colspan="3">{ &row.path }</th>
                </tr>
                { for pairs.iter().map(values) }
            </tbody>
        },
    }
}

fn values(pair: &ValuePair) -> Html {
    let class = if pair.name == "data" { "mono" } else { "" };
    let cell =
        |value: &Option<String>| element("td", class, value.clone().unwrap_or_else(null).into());
    html! {
        <tr>
            <th scope="row" class="field">{ pair.name }</th>
            { for pair.values.iter().map(cell) }
        </tr>
    }
}

fn null() -> String {
    "null".to_owned()
}
