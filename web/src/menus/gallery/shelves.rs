//! The folded parts of the lesson list: the myths and the defects.

use yew::prelude::*;
use zablab_book::rules::{DEFECTS, defects_by_rule};
use zablab_book::site::catalogue::{SHELVES, about, on_shelf};
use zablab_lab::course::WRITE_AHEAD;
use zablab_lab::{Card, Group};
use zablab_view::Lang;

use super::gallery_words::lessons;
use super::row::{plain_names, row};
use crate::widgets::context::{toggle, use_page_context};
use crate::widgets::destination::Destination;
use crate::widgets::icon::Icon;

pub(super) fn shelves(lang: Lang, cards: &[Card], shown: Option<&str>) -> Html {
    let shelf = |&group: &Group| {
        let cards = on_shelf(cards, group).filter(|it| it.id != WRITE_AHEAD);
        let cards: Vec<Card> = cards.cloned().collect();
        let count = lessons(lang, cards.len());
        html! {
            <section class="shelf">
                <Fold {group} {cards} shown={shown.map(str::to_owned)}>
                    <span class="list-names">
                        <b>{ group.title().get(lang) }</b>
                        <small>{ about(lang, group) }</small>
                    </span>
                    <span class="list-minutes">{ count }</span>
                </Fold>
            </section>
        }
    };
    SHELVES.iter().map(shelf).collect()
}

#[derive(PartialEq, Properties)]
struct Props {
    group: Group,
    cards: Vec<Card>,
    shown: Option<String>,
    children: Html,
}

/// A button that unfolds lessons. It starts unfolded if one of them is open behind the list.
#[component]
fn Fold(props: &Props) -> Html {
    let context = use_page_context();
    let shown = props.shown.as_deref();
    let is_unfolded = use_state(|| props.cards.iter().any(|it| Some(&*it.id) == shown));
    let line = |card: &Card| {
        html! {
            <li>
                { row(&context, card, Destination::Lesson(card.id.clone()), shown, classes!(), plain_names(context.lang, card)) }
            </li>
        }
    };
    html! {
        <>
            <button
                type="button"
                class="list-row"
                onclick={toggle(&is_unfolded)}
                aria-expanded={is_unfolded.to_string()}
                data-kind="gallery"
                data-id={props.group.id()}
            >
                { props.children.clone() }
                { Icon::Down.at(14) }
            </button>
            if *is_unfolded {
                if props.group == Group::Museum {
                    { super::rules::link("defects", DEFECTS, defects_by_rule(context.lang)) }
                }
                <ul class="list-unfolded">{ for props.cards.iter().map(line) }</ul>
            }
        </>
    }
}
