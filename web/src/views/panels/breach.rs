//! The card that explains which invariant was violated first, and why. Its expandable details list the steps that show the
//! violation, and any other violations.

use yew::prelude::*;
use zablab_lab::{Action, Breach};
use zablab_view::{Lang, guarantee};

use crate::base::lab_handle::LabHandle;
use crate::base::words::{self, Word};
use crate::widgets::context::{PageContext, set_to, use_page_context};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    /// The violated properties. The six main invariants come first, and the other properties follow in order of time.
    pub(crate) breaches: Vec<Breach>,
    /// The current step.
    pub(crate) step: u64,
}

#[component]
pub(crate) fn BreachCard(props: &Props) -> Html {
    let context = use_page_context();
    let chosen = use_state(String::new);
    let is_safe_again = *use_memo(props.lab.clone(), |lab| {
        lab.ask_mut(|lab| guarantee::is_safe_again(&lab.invariants(), || lab.ledger()))
    });
    let Some(first) = props.breaches.first() else {
        return Html::default();
    };
    let find = |is: &dyn Fn(&Breach) -> bool| props.breaches.iter().find(|it| is(it));
    // Playback pauses at each newly violated invariant, so prefer the violation that happened in the current step.
    let just_now = find(&|it| it.at == props.step && it.lamp.is_some());
    let breach = find(&|it| it.property == *chosen)
        .or(just_now)
        .unwrap_or(first);
    let head = match (&breach.lamp, &breach.why) {
        // The violated property is not one of the six main invariants, and an action on a server caused the violation, so
        // the heading calls it a side effect.
        (None, Some(_)) => Word::SideEffect,
        _ if is_safe_again => Word::BrokenEarlier,
        _ if breach.at > first.at => Word::BrokenLater,
        _ => Word::BrokenHead,
    };
    let tabs = props.breaches.iter().map(|other| {
        let onclick = set_to(&chosen, other.property.clone());
        html! {
            <button
                type="button"
                {onclick}
                aria-pressed={(other.property == breach.property).to_string()}
                data-kind="breach"
                data-id={other.property.clone()}
            >
                { name(context.lang, other) }
            </button>
        }
    });
    let go = |id: &'static str, step: u64, words: String| {
        html! {
            if step != props.step {
                <button
                    type="button"
                    class="btn"
                    onclick={context.ask(Action::Seek(step))}
                    data-kind="breach"
                    data-id={id}
                >
                    { words }
                </button>
            }
        }
    };
    html! {
        <section
            class={classes!("breach", (first.lamp.is_none() || is_safe_again).then_some("quiet"))}
            role="alert"
            data-kind="breach-card"
            data-id={breach.property.clone()}
            data-state={if is_safe_again { "over" } else { "broken" }}
        >
            <p class="bname">{ words::named(context.lang, head, &name(context.lang, breach)) }</p>
            <p class="bwhat">
                // Say when the violation happened, because its description may no longer be true at the current step.
                if breach.at != props.step {
                    <span class="num">
                        { words::back_then(context.lang, breach.at, &words::instant(breach.at_us)) }
                    </span>
                }
                { breach.what.get(context.lang) }
                if is_safe_again {
                    { context.lang.pick(" ", "") }
                    <b>{ context.word(Word::SafeAgain) }</b>
                }
            </p>
            if let Some(why) = &breach.why {
                <p class="bwhy">
                    { words::named(context.lang, Word::Cause, why.get(context.lang)) }
                </p>
            }
            <div
                class="bgo"
            >
                { go("back", breach.at, words::back_to_break(context.lang, breach.at)) }
                { for breach.cause_at.map(|at| go("cause", at, context.word(Word::GoToCause).to_owned())) }
            </div>
            <details>
                <summary data-kind="breach" data-id="details">
                    { context.word(Word::Witnesses) }
                </summary>
                if props.breaches.len() > 1 {
                    <div class="tabs">{ for tabs }</div>
                }
                <p
                    class="bwhy"
                >
                    { words::named(context.lang, Word::ShouldHold, breach.title.get(context.lang)) }
                </p>
                { witnesses(&context, breach, props.step) }
            </details>
        </section>
    }
}

fn witnesses(context: &PageContext, breach: &Breach, step: u64) -> Html {
    html! {
        <ol class="bwit">
            { for breach.witness.iter().map(|line| {
            let now = line.step + 1 == step;
            html! {
                <li class={classes!(now.then_some("now"))}>
                    <button type="button" onclick={context.ask(Action::Seek(line.step + 1))}
                        aria-current={now.then_some("step")} data-kind="witness" data-id={line.step.to_string()}>
                        <span class="n">{ format!("#{}", line.step + 1) }</span>
                        <span class="n">{ words::instant(line.at_us) }</span>
                        <span>{ line.text.get(context.lang) }</span>
                    </button>
                </li>
            }
        }) }
        </ol>
    }
}

/// The name of a violated invariant, such as `I1 “commits are safe”`. Without the quotation marks, the name would read as a
/// statement that commits are safe.
fn name(lang: Lang, breach: &Breach) -> String {
    let invariant = breach.lamp.as_deref().unwrap_or_default();
    format!("{invariant} “{}”", breach.name.get(lang))
        .trim()
        .to_owned()
}
