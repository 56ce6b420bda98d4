//! The short answers above the search results, and the list's links into the book.

use yew::prelude::*;
use zablab_book::site::catalogue::{short_answer, shown_in};
use zablab_lab::CommonQuestion;
use zablab_view::Lang;

use crate::browser::document::in_book;
use crate::sources::lesson_source::bundled;
use crate::views::book::in_player;
use crate::widgets::destination::{Destination, LinkTo};

pub(super) fn answer(lang: Lang, asked: &CommonQuestion, is_open: bool) -> Html {
    let id = AttrValue::from(asked.id.clone());
    let shown = asked.shown.clone().and_then(|(lesson, chapter)| {
        let card = bundled::card(&lesson)?;
        Some((card, Destination::Chapter { lesson, chapter }))
    });
    html! {
        <details key={&*asked.id} class="list-answer" open={is_open}>
            <summary>{ asked.question.get(lang) }</summary>
            { in_player(&short_answer(asked, lang)) }
            if let Some((card, to)) = shown {
                <LinkTo {to} kind="short-answer" {id}>{ shown_in(lang, &card) }</LinkTo>
            }
        </details>
    }
}

/// A link to a document of the book, if this build has one.
pub(super) fn book_link(lang: Lang, name: &str, label: &str) -> Html {
    html! {
        if let Some(href) = in_book(name, lang) {
            <a class="link" {href} data-kind="book" data-id={name.to_owned()}>{ label }</a>
        }
    }
}
