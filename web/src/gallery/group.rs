//! A group of scenarios: the first few, then all of them.

use yew::prelude::*;
use zablab_lab::{Badge, Card};
use zablab_view::Lang;

use super::gallery_words::{Word, all};
use super::list::Listed;
use crate::desk::{toggle, use_desk};

/// So many are shown at first.
const FIRST: usize = 3;

/// The theme. What was searched for is shown whole.
#[component]
pub(super) fn ScenarioGroup(props: &Listed) -> Html {
    let desk = use_desk();
    let lang = desk.lang;
    let open = use_state(|| false);
    let waits = |(at, card): (usize, &Card)| at >= FIRST && !props.found && !props.is_shown(card);
    let more = props.cards.iter().enumerate().any(waits);
    let line = |(at, card): (usize, &Card)| {
        let inside = html! {<>
            { card.title.get(lang) }
            { badge_of(&card.badge, lang) }
        </>};
        html! { <li key={card.id.clone()} hidden={!*open && waits((at, card))}>{ props.button(&desk, card, classes!(), inside) }</li> }
    };
    let title = props.group.title();
    html! {
        <section class="theme">
            <h4>{ title.get(lang) }</h4>
            <ul>{ for props.cards.iter().enumerate().map(line) }</ul>
            if more {
                <button type="button" class="gall" onclick={toggle(&open)} aria-expanded={open.to_string()} data-kind="gallery" data-id={props.group.id()}>
                    { if *open { Word::Fewer.get(lang).to_owned() } else { all(lang, props.cards.len()) } }
                    <span class="sr">{ " " }{ title.get(lang) }</span>
                </button>
            }
        </section>
    }
}

/// Which rules it runs under; the title names the release.
fn badge_of(badge: &Badge, lang: Lang) -> Html {
    let word = match badge {
        Badge::None => return Html::default(),
        Badge::Shipped(_) => Word::Release,
        Badge::Corrected => Word::Corrected,
    };
    html! {<>{ " " }<span class="badge">{ word.get(lang) }</span></>}
}
