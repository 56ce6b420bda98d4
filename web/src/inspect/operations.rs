//! Renders the actions that the user can take on a selected item, such as crashing a server. They are listed in
//! collapsible groups, and the first group starts expanded.

use yew::prelude::*;
use zablab_lab::Action;
use zablab_view::Target;
use zablab_view::inspect::{Offer, Offers};

use super::words::Word;
use crate::context::{PageContext, use_page_context};
use crate::lab_handle::LabHandle;
use crate::widgets::popover::use_close;

/// Renders the list. `on_done` is called after an operation was chosen.
pub(super) fn operations(context: &PageContext, offers: &[Offers], on_done: &Callback<()>) -> Html {
    html! {
        <div class="deeds">
            { for offers.iter().enumerate().map(|(at, group)| html! {
                <details open={at == 0} key={group.name.en.clone()}>
                    <summary>{ group.name.get(context.lang) }</summary>
                    <ul>{ for group.all.iter().map(|offer| operation(context, offer, on_done)) }</ul>
                </details>
            }) }
        </div>
    }
}

/// The button for one action. Under its label it shows the script line that the action adds, or why it is disabled.
fn operation(context: &PageContext, offer: &Offer, on_done: &Callback<()>) -> Html {
    let action = Action::from(offer.operation.clone());
    let act = callback!([context.act, on_done], move |_| {
        act.emit(action.clone());
        on_done.emit(());
    });
    let about = match &offer.refusal {
        Some(why) => html! { <small>{ why.get(context.lang) }</small> },
        None => html! { <code>{ &offer.line }</code> },
    };
    let grave = Word::Grave.get(context.lang);
    html! {
        <li key={offer.id.clone()}>
            <button type="button" class={classes!("deed", offer.destructive.then_some("grave"))} onclick={act}
                disabled={offer.refusal.is_some()} data-kind="deed" data-id={offer.id.clone()}>
                <span>{ offer.label.get(context.lang) }
                    // A destructive operation is marked with a symbol, not only with a colour.
                    if offer.destructive { <i title={grave}>{ "!" }<span class="sr">{ grave }</span></i> }
                </span>{ about }
            </button>
        </li>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct MenuProps {
    pub(crate) lab: LabHandle,
    pub(crate) target: Target,
}

/// A popover with the actions that the user can take on an item such as a server. It closes when one is chosen.
#[component]
pub(crate) fn FaultMenu(props: &MenuProps) -> Html {
    let (context, close) = (use_page_context(), use_close());
    let asked = (props.lab.clone(), props.target.clone());
    let offers = use_memo(asked, |(lab, target)| lab.ask_mut(|lab| lab.offers(target)));
    operations(&context, &offers, &close)
}
