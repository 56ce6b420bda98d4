//! The six invariants as lamps. Shape says it, colour repeats it.

use yew::prelude::*;
use zablab_view::Target;
use zablab_view::frame::Lamp;

use crate::desk::{Desk, Layout};
use crate::words::Word;

/// The lamps, each a button. On a phone the whole ones share a place, and so do the broken ones.
pub(crate) fn lamps(desk: &Desk, lamps: &[Lamp]) -> Html {
    let together = desk.layout == Layout::Phone;
    let broken = |lamp: &&Lamp| lamp.holds == Some(false);
    let red = lamps.iter().filter(broken).count();
    let shown: Vec<&Lamp> = match together {
        true => lamps.iter().find(broken).into_iter().collect(),
        false => lamps.iter().collect(),
    };
    html! {
        <ul class="lamps" aria-label={desk.word(Word::Invariants)}>
            if together && red == 0 && !lamps.is_empty() {
                <li class="lamp ok">{ sign(Some(true)) }<span>{ "I1–I6" }</span></li>
            }
            { for shown.into_iter().map(|lamp| one(desk, lamp)) }
            if together && red > 1 { <li class="lamp bad">{ format!("+{}", red - 1) }</li> }
        </ul>
    }
}

fn one(desk: &Desk, lamp: &Lamp) -> Html {
    let (class, verdict) = match lamp.holds {
        Some(true) => ("ok", Word::Holds),
        Some(false) => ("bad", Word::Broken),
        None => ("un", Word::NotApplicable),
    };
    let said = format!("{} {}", lamp.meaning.get(desk.lang), desk.word(verdict));
    let title = format!("{} {said}", lamp.id);
    let inside =
        html! {<>{ sign(lamp.holds) }<span>{ &lamp.id }</span><span class="sr">{ said }</span></>};
    let target = Target::Lamp(lamp.id.clone());
    let broken = lamp.broken.as_ref();
    // A broken one also leads to the step that shows it.
    let onclick = match broken.and_then(|broken| broken.witness.last()) {
        Some(step) => desk.go_and_look(*step, target),
        None => desk.look_at(target),
    };
    html! {
        <li class={classes!("lamp", class)} {title} data-kind="lamp" data-id={lamp.id.clone()} data-state={class}>
            <button type="button" {onclick}>{ inside }</button>
        </li>
    }
}

fn sign(holds: Option<bool>) -> Html {
    match holds {
        Some(true) => html! {
            <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true">
                <circle class="lm ok" r="5.2" /><path class="lk" d="M-2.6 0-.6 2.2 2.8-2" />
            </svg>
        },
        Some(false) => html! {
            <svg width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
                <path class="lm bad" d="M0-7.5 7.5 6H-7.5Z" /><path class="lx" d="M0-2.8V1.8M0 3.6V4.6" />
            </svg>
        },
        None => html! {
            <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true"><circle class="lm un" r="5.2" /></svg>
        },
    }
}
