//! A list of operations in groups: the first stands open, the others unfold.

use yew::prelude::*;
use zablab_core::lab::Action;
use zablab_core::view::Target;
use zablab_core::view::inspect::{Offer, Offers};

use super::words::Word;
use crate::desk::{Desk, use_desk};
use crate::lab_handle::LabHandle;
use crate::popover::use_close;

/// Properties of [`Operations`].
#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) offers: Vec<Offers>,
    /// Called when something was done.
    #[prop_or_default]
    pub(super) on_done: Callback<()>,
}

/// The list.
#[component]
pub(super) fn Operations(props: &Props) -> Html {
    let desk = use_desk();
    html! {
        <div class="deeds">
            { for props.offers.iter().enumerate().map(|(at, group)| html! {
                <details open={at == 0} key={group.name.en.clone()}>
                    <summary>{ group.name.get(desk.lang) }</summary>
                    <ul>{ for group.all.iter().map(|offer| operation(&desk, offer, &props.on_done)) }</ul>
                </details>
            }) }
        </div>
    }
}

/// One operation: what it does, and the line that it writes or why it cannot be done.
fn operation(desk: &Desk, offer: &Offer, on_done: &Callback<()>) -> Html {
    let action = Action::from(offer.operation.clone());
    let act = callback!([desk.act, on_done], move |_| {
        act.emit(action.clone());
        on_done.emit(());
    });
    let about = match &offer.refusal {
        Some(why) => html! { <small>{ why.get(desk.lang) }</small> },
        None => html! { <code>{ &offer.line }</code> },
    };
    let grave = Word::Grave.get(desk.lang);
    html! {
        <li key={offer.id.clone()}>
            <button type="button" class={classes!("deed", offer.destructive.then_some("grave"))} onclick={act}
                disabled={offer.refusal.is_some()} data-kind="deed" data-id={offer.id.clone()}>
                <span>{ offer.label.get(desk.lang) }
                    // What takes something away for good is marked by a sign, not by its colour alone.
                    if offer.destructive { <i title={grave}>{ "!" }<span class="sr">{ grave }</span></i> }
                </span>{ about }
            </button>
        </li>
    }
}

/// Properties of [`FaultMenu`].
#[derive(PartialEq, Properties)]
pub(crate) struct MenuProps {
    pub(crate) lab: LabHandle,
    pub(crate) target: Target,
}

/// The operations of a target inside of a box that closes when one is done.
#[component]
pub(crate) fn FaultMenu(props: &MenuProps) -> Html {
    let offers = use_memo(
        (props.lab.clone(), props.target.clone()),
        |(lab, target)| lab.ask_mut(|lab| lab.offers(target)),
    );
    let on_done = use_close();
    html! { <Operations offers={(*offers).clone()} {on_done} /> }
}
