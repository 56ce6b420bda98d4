//! The status button for the six safety invariants that the simulator checks. Pressing it opens a list of all six.
//!
//! After a violation, the button counts only the invariants that broke in the earliest violating step. Its state is shown
//! by shape as well as by colour.

use yew::prelude::*;
use zablab_view::frame::InvariantView;
use zablab_view::{Lang, Target, guarantee};

use crate::base::words::{Word, plurals};
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::popover::{Popover, use_close};

plurals! {
    broken(n: usize): "{n} guarantee broken" | "{n} guarantees broken", "{n} 项保证不成立";
}

/// Renders the status button and the list that it opens.
pub(crate) fn invariants(context: &PageContext, invariants: &[InvariantView]) -> Html {
    let first = guarantee::broken_first(invariants);
    let (holds, said) = match first.len() {
        // While the reader is being asked a question, stay neutral: "Guarantees hold" could give away the answer.
        _ if context.asks => (None, context.lang.pick("Guarantees", "各项保证").to_owned()),
        // "Why?" can ask about a broken guarantee that is not one of these six.
        0 => (
            Some(true),
            context
                .lang
                .pick("Main guarantees hold", "主要保证成立")
                .to_owned(),
        ),
        n => (Some(false), broken(context.lang, n)),
    };
    let (state, _) = state(holds);
    let face = html! {
        <>
            { sign(holds) }
            <span class="invariants-said">{ said }</span>
        </>
    };
    html! {
        <div
            class={classes!("invariants", state)}
            data-kind="guarantees"
            data-id={first.len().to_string()}
            data-state={state}
        >
            <Popover
                id="guarantees"
                label={context.word(Word::Invariants)}
                {face}
                class={classes!((state != "bad").then_some("quiet"))}
                keeps_children=true
            >
                <ul>
                    { for invariants.iter().map(|invariant| html! { <Line invariant={invariant.clone()} is_first={first.contains(&invariant)} /> }) }
                </ul>
            </Popover>
        </div>
    }
}

const fn state(holds: Option<bool>) -> (&'static str, Word) {
    match holds {
        Some(true) => ("ok", Word::Holds),
        Some(false) => ("bad", Word::BrokenHead),
        None => ("un", Word::NotApplicable),
    }
}

#[derive(PartialEq, Properties)]
struct LineProps {
    invariant: InvariantView,
    is_first: bool,
}

#[component]
fn Line(props: &LineProps) -> Html {
    let (context, close, invariant) = (use_page_context(), use_close(), &props.invariant);
    let (state, verdict) = state(invariant.holds);
    let is_later = invariant.broken.is_some() && !props.is_first;
    let target = Target::Lamp(invariant.id.clone());
    let broken = invariant.broken.as_ref();
    // For a violated invariant, also go to the step that shows the violation.
    let look = match broken.and_then(|broken| broken.witness.last()) {
        Some(step) => context.go_and_look(*step, target),
        None => context.look_at(target),
    };
    let onclick = Callback::from(move |event: MouseEvent| {
        close.emit(());
        look.emit(event);
    });
    html! {
        <li
            class={classes!("invariant", state, is_later.then_some("later"))}
            data-kind="lamp"
            data-id={invariant.id.clone()}
            data-state={state}
        >
            <button type="button" class="item" {onclick}>
                { sign(invariant.holds) }
                <b>{ &invariant.id }</b>
                <span>
                    { invariant.meaning.get(context.lang) }
                    { " " }
                    <small class={classes!(broken.is_none().then_some("sr"))}>
                        { context.word(if is_later { Word::BrokenLater } else { verdict }) }
                    </small>
                </span>
            </button>
        </li>
    }
}

fn sign(holds: Option<bool>) -> Html {
    match holds {
        Some(true) => html! {
            <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true">
                <circle class="lm ok" r="5.2" />
                <path class="lk" d="M-2.6 0-.6 2.2 2.8-2" />
            </svg>
        },
        Some(false) => html! {
            <svg width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
                <path class="lm bad" d="M0-7.5 7.5 6H-7.5Z" />
                <path class="lx" d="M0-2.8V1.8M0 3.6V4.6" />
            </svg>
        },
        None => html! {
            <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true">
                <circle class="lm un" r="5.2" />
            </svg>
        },
    }
}
