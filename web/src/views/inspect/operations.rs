//! The menu of a target beside the table. Unlike on the stage, a choice does not start playback.

use yew::prelude::*;
use zablab_lab::Action;
use zablab_view::Target;
use zablab_view::inspect::{MenuItem, Offers};

use crate::base::lab_handle::LabHandle;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::menu::MenuList;
use crate::widgets::popover::use_close;

/// Renders the list. `on_done` is called after an operation was chosen.
pub(super) fn operations(context: &PageContext, offers: &[Offers], on_done: &Callback<()>) -> Html {
    let choose = callback!([context.act, on_done], move |item| {
        if let MenuItem::Offer(offer) = item {
            act.emit(Action::from(offer.operation));
            on_done.emit(());
        }
    });
    let list = MenuList {
        lang: context.lang,
        is_on_stage: false,
        shows_costs: false,
        shows_effects: false,
        preview: Callback::noop(),
        tools: &[],
        choose,
    };
    let groups = offers.iter().map(|it| MenuItem::Page(it.clone().into()));
    html! { <div class="deeds">{ list.html(&groups.collect::<Vec<_>>()) }</div> }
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
