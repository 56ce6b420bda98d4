//! A lesson as a row of the list: its title, and the textbook's term below it.

use yew::prelude::*;
use zablab_lab::{Badge, Card};
use zablab_view::Lang;

use super::Destination;
use super::gallery_words::{Word, long};
use crate::context::PageContext;

/// The button that opens a lesson. `shown` is the id of the lesson behind the list.
pub(super) fn row(
    context: &PageContext,
    card: &Card,
    shown: Option<&str>,
    class: Classes,
    inside: Html,
) -> Html {
    let onclick = context.visit(Destination::Lesson(card.id.clone()));
    // The lesson's description could give away the answer to the open question.
    let about = (!context.asks).then(|| card.about.get(context.lang).to_owned());
    html! {
        <button type="button" class={classes!("list-row", class)} {onclick} title={about}
            aria-current={(shown == Some(&card.id)).then_some("true")} data-kind="scenario" data-id={card.id.clone()}>{ inside }</button>
    }
}

/// The lesson's title and the textbook term for its topic, each rendered by `written`.
pub(super) fn names(lang: Lang, card: &Card, written: impl Fn(&str) -> Html) -> Html {
    let rules = match card.badge {
        // The badge says whether a lesson runs a ZooKeeper release's rules or corrected ones, which does not matter in a course.
        _ if card.group.is_course() => None,
        Badge::None => None,
        Badge::Shipped(_) => Some(Word::Release),
        Badge::Corrected => Some(Word::Corrected),
    };
    html! {<>
        <b>{ written(card.title.get(lang)) }</b>
        <small>{ written(card.term.get(lang)) }
            if let Some(rules) = rules { { " " }<span class="badge">{ rules.get(lang) }</span> }
        </small>
    </>}
}

pub(super) fn plain_names(lang: Lang, card: &Card) -> Html {
    html! { <span class="list-names">{ names(lang, card, |text| text.into()) }</span> }
}

pub(super) fn minutes(lang: Lang, card: &Card) -> Html {
    html! { <span class="list-minutes">{ long(lang, card.minutes) }</span> }
}
