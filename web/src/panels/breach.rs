//! What is broken: the sentence, the assumption that did not hold, and the steps that show it.

use yew::prelude::*;
use zablab_lab::{Action, Breach};
use zablab_view::Lang;

use crate::desk::{set_to, use_desk};
use crate::words::{self, Word};

/// Properties of [`BreachCard`].
#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// Those with a lamp first.
    pub(crate) breaches: Vec<Breach>,
    /// Steps shown.
    pub(crate) step: u64,
}

/// The card: one breach in full, the others by name.
#[component]
pub(crate) fn BreachCard(props: &Props) -> Html {
    let desk = use_desk();
    let chosen = use_state(String::new);
    let found = props.breaches.iter().find(|b| b.property == *chosen);
    let Some(breach) = found.or(props.breaches.first()) else {
        return Html::default();
    };
    let others = props.breaches.iter().map(|other| {
        let onclick = set_to(&chosen, other.property.clone());
        html! {
            <button type="button" {onclick} aria-pressed={(other.property == breach.property).to_string()}
                data-kind="breach" data-id={other.property.clone()}>{ name(desk.lang, other) }</button>
        }
    });
    // No guarantee is broken, and what was done to a server explains it.
    let head = match (&breach.lamp, &breach.why) {
        (None, Some(_)) => Word::SideEffect,
        _ => Word::BrokenHead,
    };
    html! {
        <section class={classes!("breach", breach.lamp.is_none().then_some("quiet"))} role="alert"
            data-kind="breach-card" data-id={breach.property.clone()}>
            <div class="tabs">
                <b>{ desk.word(head) }</b>
                { for others }
            </div>
            <p class="bwhy">{ words::named(desk.lang, Word::ShouldHold, breach.title.get(desk.lang)) }</p>
            <p class="bwhat">
                // Later it may be otherwise.
                if breach.at != props.step { <span class="num">{ words::back_then(desk.lang, breach.at, &words::instant(breach.at_us)) }</span> }
                { breach.what.get(desk.lang) }
            </p>
            if let Some(why) = &breach.why { <p class="bwhy">{ why.get(desk.lang) }</p> }
            <p class="bwhy">{ desk.word(Word::Witnesses) }</p>
            <ol class="bwit">{ for breach.witness.iter().map(|line| {
                let now = line.step + 1 == props.step;
                html! {
                    <li class={classes!(now.then_some("now"))}>
                        <button type="button" onclick={desk.ask(Action::Seek(line.step + 1))}
                            aria-current={now.then_some("step")} data-kind="witness" data-id={line.step.to_string()}>
                            <span class="n">{ format!("#{}", line.step + 1) }</span>
                            <span class="n">{ words::instant(line.at_us) }</span>
                            <span>{ line.text.get(desk.lang) }</span>
                        </button>
                    </li>
                }
            }) }</ol>
            // Away from the step that broke it, a way back.
            if props.step != breach.at {
                <button type="button" class="btn" onclick={desk.ask(Action::Seek(breach.at))} data-kind="breach" data-id="back">
                    { words::back_to_break(desk.lang, breach.at) }
                </button>
            }
        </section>
    }
}

/// `I1 no OK is lost`.
fn name(lang: Lang, breach: &Breach) -> String {
    let lamp = breach.lamp.as_deref().unwrap_or_default();
    format!("{lamp} {}", breach.name.get(lang))
        .trim()
        .to_owned()
}
