//! A row of the lesson list: the lesson's title and, below it, the textbook term for its topic.

use yew::prelude::*;
use zablab_lab::{Badge, Card};
use zablab_view::Lang;

use super::gallery_words::{Word, long};
use crate::widgets::context::PageContext;
use crate::widgets::destination::{Destination, in_this_tab};

/// The link that opens a lesson. `shown` is the id of the lesson that is already open; its row is marked as current.
pub(super) fn row(
    context: &PageContext,
    card: &Card,
    to: Destination,
    shown: Option<&str>,
    class: Classes,
    inside: Html,
) -> Html {
    let (href, onclick) = (to.href(), in_this_tab(context.visit(to)));
    // No tooltip while the reader is being asked a question: the lesson's description could give away the answer.
    let about = (!context.asks).then(|| card.about.get(context.lang).to_owned());
    html! {
        <a
            {href}
            class={classes!("list-row", class)}
            {onclick}
            title={about}
            aria-current={(shown == Some(&card.id)).then_some("true")}
            data-kind="scenario"
            data-id={card.id.clone()}
        >
            { inside }
        </a>
    }
}

/// Renders the lesson's title and the textbook term for its topic. `written` turns each of the two texts into HTML.
pub(super) fn names(lang: Lang, card: &Card, written: impl Fn(&str) -> Html) -> Html {
    let rules = match card.badge {
        // The badge says whether a lesson simulates a real ZooKeeper release or one with its defects fixed. That does not
        // matter for the lessons of a course, so they get no badge.
        _ if card.group.is_course() => None,
        Badge::None => None,
        Badge::Shipped(_) => Some(Word::Release),
        Badge::Corrected => Some(Word::Corrected),
    };
    html! {
        <>
            <b>{ written(card.title.get(lang)) }</b>
            <small>
                { written(card.term.get(lang)) }
                if let Some(rules) = rules {
                    { " " }
                    <span class="badge">{ rules.get(lang) }</span>
                }
            </small>
        </>
    }
}

pub(super) fn plain_names(lang: Lang, card: &Card) -> Html {
    html! { <span class="list-names">{ names(lang, card, |text| text.into()) }</span> }
}

pub(super) fn minutes(lang: Lang, card: &Card) -> Html {
    html! { <span class="list-minutes">{ long(lang, card.minutes) }</span> }
}
