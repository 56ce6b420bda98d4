//! The lessons, one after the other, and which of them were done.

use yew::prelude::*;
use zablab_lab::{Card, Group};

use super::gallery_words::{Word, lessons, long};
use super::list::Listed;
use crate::desk::Desk;
use crate::icon::Icon;
use crate::place;

/// Remembers that the last chapter of a lesson was reached, where the browser allows it.
pub(crate) fn note_done(lesson: &str) {
    if !is_done(lesson) {
        place::remember(&key(lesson), "yes");
    }
}

fn is_done(lesson: &str) -> bool {
    place::remembered(&key(lesson)).is_some()
}

fn key(lesson: &str) -> String {
    format!("done.{lesson}")
}

/// Those that are listed, each a line; the first that is not done is the one to start.
pub(super) fn lesson_list(desk: &Desk, listed: &Listed) -> Html {
    let lang = desk.lang;
    let cards = &listed.cards;
    let next = cards.iter().find(|card| !is_done(&card.id));
    let next = next.filter(|_| !listed.found).map(|card| &card.id);
    let line = |card: &Card| {
        let (done, next) = (is_done(&card.id), next == Some(&card.id));
        let class = classes!("lsrow", done.then_some("done"), next.then_some("next"));
        let inside = html! {<>
            <span class="lno">
                if done { { Icon::Tick.html() }<span class="sr">{ Word::Done.get(lang) }</span> } else { { card.order() } }
            </span>
            <span class="ltitle">{ card.title.get(lang) }</span>
            <span class="lmin">{ long(lang, card.minutes) }</span>
            if next { <span class="btn primary">{ Word::Start.get(lang) }{ Icon::Next.html() }</span> }
        </>};
        html! { <li key={card.id.clone()}>{ listed.button(desk, card, class, inside) }</li> }
    };
    let minutes = cards.iter().map(|card| card.minutes).sum();
    html! {
        <section class="glessons">
            <div class="ghead">
                if listed.found {
                    <h3>{ Word::Lessons.get(lang) }</h3>
                } else {
                    <h3>{ Group::Start.title().get(lang) }</h3><span>{ lessons(lang, cards.len(), minutes) }</span>
                }
            </div>
            <ol>{ for cards.iter().map(line) }</ol>
        </section>
    }
}
