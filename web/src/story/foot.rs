//! The line under the picture: what is new after "Show more", else what a store outside did, or how many disks have
//! the write.

use yew::prelude::*;
use zablab_lab::Telling;
use zablab_view::Frame;
use zablab_view::frame::Verdict;

use super::story_words::{self as say};
use super::{Marked, More, explained};
use crate::bench::{StoreLine, plain_verdict};
use crate::desk::Desk;

/// The line.
pub(super) fn foot(desk: &Desk, told: &Telling, frame: &Frame, more: More) -> Html {
    let lang = desk.lang;
    if let Some(question) = explained(told) {
        // Where there is room, the bracket on the picture says it.
        return html! { <div class="pfoot joins"><p><Marked text={question.joined.get(lang).to_owned()} /></p></div> };
    }
    if more != More::Nothing {
        return html! { <div class={classes!("pfoot", "intro", more.class())}><p><Marked text={more.about().get(lang)} /></p></div> };
    }
    if let Some(store) = frame.store.clone().filter(|store| store.last.is_some()) {
        return html! { <div class="pfoot"><StoreLine {store} /></div> };
    }
    // Of two writes side by side nobody could tell which one it is about.
    let compares = !told.lesson && told.picture.columns.len() > 1;
    let write = frame.followed.as_ref().filter(|_| !compares);
    let write = write.filter(|write| write.column.is_some() && write.undone.is_empty());
    let decided = write.is_some_and(|write| write.is_final || told.own);
    let verdict = frame.verdict.as_ref();
    let verdict = verdict.filter(|_| decided && told.question.is_none());
    html! { <div class="pfoot">{ for verdict.map(|verdict| on_disks(desk, verdict)) }</div> }
}

/// How many disks have the write, and how many it takes.
pub(super) fn on_disks(desk: &Desk, verdict: &Verdict) -> Html {
    let has = verdict.slots.iter().filter(|slot| slot.durable).count();
    let words = say::on_disks(desk.lang, has, verdict.slots.len(), verdict.majority.into());
    plain_verdict(desk, verdict, words)
}
