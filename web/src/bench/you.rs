//! Somebody in a story: who wants something, what, and what he knows of it; with a line to his server. A backup
//! stands there in the same way.

use yew::prelude::*;
use zablab_lab::{Does, Kept, Person};
use zablab_view::Lang;
use zablab_view::frame::{
    Answer, ClientState, ClientView, EndView, FollowedView, Frame, Glyph, OutcomeView, RequestView,
};

use super::client::headline;
use super::client_words::{outcome, trouble};
use super::glyph;
use crate::desk::Desk;
use crate::motion::Way;
use crate::node_name::node_name;
use crate::story::{Word, answer, more_clients, read_from, with};
use crate::words;

/// A client, as a story shows it.
pub(super) struct You<'a> {
    pub(super) client: &'a ClientView,
    /// Who it is, in a lesson.
    pub(super) person: Option<&'a Person>,
    pub(super) write: Option<&'a FollowedView>,
    /// Clients that have no room here.
    pub(super) others: usize,
}

/// Draws it. While a question is open (`asks`), nothing says yet that the write is gone.
pub(super) fn you(desk: &Desk, frame: &Frame, you: &You<'_>, asks: bool) -> Html {
    let You {
        client,
        person,
        write,
        others,
    } = *you;
    let lang = desk.lang;
    let known = write.map_or(&Answer::NotSent, |write| &write.answer);
    let is_gone = !asks && write.is_some_and(|write| write.is_gone);
    let online = client.state == ClientState::Connected && !client.cut;
    // The picture is about one write; the client may have asked for more since.
    let told = write.map(|write| write.request.clone());
    let request = client.request.as_ref();
    let newest = || request.map(|request| request.text.clone());
    let asked = told.filter(|told| !told.is_empty()).or_else(newest);
    let read = request.and_then(|request| request.read.clone());
    let (what, value, said, bad) = match person.map(|person| &person.does) {
        Some(Does::Read(what, value, from)) => {
            let what = format!("{}{}", what.get(lang), Word::Colon.get(lang));
            let value = value.get(lang).to_owned();
            (what, Some(value), read_from(lang, *from), false)
        }
        Some(Does::Nothing) => (String::new(), None, String::new(), false),
        Some(Does::Writes(_, name)) => {
            let (said, bad) = answer(lang, known, is_gone);
            (name.get(lang).to_owned(), None, said.to_owned(), bad)
        }
        // What it asks for a recipe is the recipe's own, but for a setting that it follows.
        None if let Some(recipe) = &client.recipe
            && recipe.word != "config" =>
        {
            (headline(client, lang), None, String::new(), false)
        }
        None if let Some((value, from)) = read.filter(|_| write.is_none()) => {
            let what = format!("{}{}", asked.unwrap_or_default(), Word::Colon.get(lang));
            (what, Some(value), read_from(lang, from), false)
        }
        None => {
            let (said, bad) = answer(lang, known, is_gone);
            let newest = request.filter(|_| write.is_none());
            let said = match (newest, &asked) {
                (Some(newest), _) => outcome(desk, newest),
                (None, None) => words::Word::Idle.get(lang).to_owned(),
                _ => said.to_owned(),
            };
            (asked.unwrap_or_default(), None, said, bad)
        }
    };
    let idle = *known == Answer::NotSent || value.is_some();
    let answered = |asked: &RequestView| matches!(asked.outcome, OutcomeView::Confirmed(_));
    let answered = value.is_none() && request.is_some_and(answered);
    let said = match client.state {
        // That ends what it got by the write, as a lock.
        ClientState::Expired if person.is_none() => Word::SessionOver.get(lang).to_owned(),
        ClientState::Expired | ClientState::Closed if idle => {
            Word::SessionOver.get(lang).to_owned()
        }
        ClientState::Connecting if idle && !answered => Word::Connecting.get(lang).to_owned(),
        _ if client.paused => trouble(lang, client).unwrap_or_default(),
        _ => said,
    };
    let who = match person {
        Some(person) => match person.name.get(lang) {
            "" => Word::You.get(lang).to_owned(),
            name => name.to_owned(),
        },
        None => {
            let short = client.name.chars().take(2);
            short.collect::<String>().to_ascii_uppercase()
        }
    };
    // Who has no session has no line to a server either.
    let ended = matches!(client.state, ClientState::Expired | ClientState::Closed);
    let gone = !online;
    let pending = |asked: &RequestView| asked.outcome == OutcomeView::Pending;
    let asks = match write {
        Some(write) => write.answer == Answer::NotSent,
        None => person.is_some() || request.is_some_and(pending),
    };
    let waits = asks && value.is_none() && !what.is_empty() && online && !client.paused;
    let flights = frame.messages.iter().filter_map(|message| {
        let me = EndView::Client(client.id);
        let way = match (message.from == me, message.to == me) {
            (true, _) => Way::along(false),
            (_, true) => Way::along(true),
            _ => return None,
        };
        (message.glyph != Glyph::Ping).then(|| glyph::dot(desk, message, way))
    });
    html! {
        <div class="you" data-kind="client" data-id={client.name.clone()}>
            { bubble(&who, person.is_some()) }
            <span class="ct"><span class="sr">{ who.clone() }{ " " }</span>
                <b title={what.clone()}><span class="asked">{ node_name(&what) }</span>if let Some(value) = value { <span class="rval">{ value }</span> }</b>
                <span data-kind="outcome" data-id={client.name.clone()}>if bad { <em class="bad">{ said }</em> } else { { said } }</span>
                if others > 0 { <small>{ more_clients(lang, others) }</small> }</span>
            <div class="lead1" aria-hidden="true">
                if !ended { <svg width="100%" height="20">
                    <line class={classes!("wire", gone.then_some("cut"))} x1="0" x2="100%" y1="50%" y2="50%" marker-end={waits.then_some("url(#ah)")} />
                    if gone { <svg class="ov" x="50%" y="50%" width="1" height="1"><path class="wx" d="M-5-5 5 5M5-5-5 5" /></svg> }
                </svg> }
                { for flights }
            </div>
            if let Some(server) = client.server.filter(|_| !ended) { <span class={classes!("athome", gone.then_some("unreached"))} aria-hidden="true">{ server.to_string() }</span> }
        </div>
    }
}

/// The bubble of somebody who speaks; a longer name makes it wider.
fn bubble(who: &str, person: bool) -> Html {
    let width = words::label_width(who);
    let long = who.chars().count() > 4 || width > 40;
    let right = if long { 53 } else { 21 };
    let outline = format!("M-21 -14H{right}V9H5L-2 16V9H-21Z");
    let middle = (right - 21) / 2;
    let squeezed = (width > 62).then_some("64");
    html! {
        <svg class={classes!("bub", person.then_some("me"), long.then_some("longb"))} viewBox={format!("-23 -16 {} 34", right + 25)} aria-hidden="true">
            <path class="cb" d={outline} /><text class="cid" x={middle.to_string()} y="-2" textLength={squeezed} lengthAdjust={squeezed.map(|_| "spacingAndGlyphs")}>{ who.to_owned() }</text></svg>
    }
}

/// A backup: what it holds, and where it was put just now.
pub(super) fn backup_box(lang: Lang, kept: &Kept) -> Html {
    let Kept { name, holds, to } = kept;
    let labels: Vec<&str> = holds.iter().map(|(label, _)| label.get(lang)).collect();
    let heads: Vec<&str> = holds.iter().map(|(_, head)| head.get(lang)).collect();
    html! {
        <div class="you" data-kind="backup" data-id="story">
            <svg class="bub me kbox" viewBox="-23 -16 46 34" aria-hidden="true">
                <path class="kboxb" d="M-20 -8H20V15H-20Z" /><path class="kboxl" d="M-22 -14H22V-8H-22Z" />
                <rect class="e com" x="-10" y="-4" width="20" height="15" rx="2" /><text class="cid" y="4">{ labels.join(" ") }</text></svg>
            <span class="ct"><b><span class="asked">{ name.get(lang) }</span></b><span>{ with(lang, &heads.join(", ")) }</span></span>
            if !to.is_empty() { <span class="putto">{ format!("→ {}", words::server_names(to)) }</span> }
        </div>
    }
}
