//! The form that starts a sandbox (a run without a lesson), in which the reader chooses the servers and the rules. It
//! generates the first lines of a script.

use yew::prelude::*;
use zablab_book::site::catalogue::about;
use zablab_lab::{Group, sandbox_with_clients};

use super::gallery_words::Word;
use super::lesson_file::LessonFile;
use crate::widgets::context::use_page_context;
use crate::widgets::destination::{Destination, LinkTo};
use crate::widgets::picker::Picker;

/// Numbers of voters that can be chosen.
const VOTERS: [u8; 5] = [1, 3, 5, 7, 9];
/// The cluster sizes that exist as bundled scenarios, so a link to them needs no script.
const BUILT_IN: [u8; 3] = [3, 5, 7];
const OBSERVERS: [u8; 3] = [0, 1, 2];
/// The ZooKeeper releases that can be simulated with their known defects.
const RELEASES: [&str; 2] = ["3.9.4", "3.8.0"];

#[component]
pub(super) fn Sandbox() -> Html {
    let context = use_page_context();
    let lang = context.lang;
    let voters = use_state(|| 3_u8);
    let observers = use_state(|| 0_u8);
    let rules = use_state(String::new);
    let script = sandbox_with_clients(*voters, *observers, &rules);
    let plain = *observers == 0 && rules.is_empty() && BUILT_IN.contains(&voters);
    let sandbox = match plain {
        true => Destination::Lesson(format!("playground-{}", *voters)),
        false => Destination::Script(script.clone()),
    };
    let number = |state: &UseStateHandle<u8>| {
        let state = state.clone();
        Callback::from(move |value: String| state.set(value.parse().unwrap_or(3)))
    };
    let mut of_rules = vec![(String::new(), Word::Corrected.get(lang).to_owned())];
    let shipped = |release: &str| format!("{release} {}", Word::Release.get(lang));
    of_rules.extend(RELEASES.map(|release| (release.to_owned(), shipped(release))));
    let field = |word: Word, kind: &'static str, options, value: String, on_pick| {
        html! {
            <div class="sfield">
                <span aria-hidden="true">{ word.get(lang) }</span>
                <Picker label={word.get(lang)} class="boxed" {kind} {options} {value} {on_pick} />
            </div>
        }
    };
    html! {
        <div class="gown">
            <section>
                <h3>{ Group::Sandbox.title().get(lang) }</h3>
                <p>{ about(lang, Group::Sandbox) }</p>
                <LinkTo class="btn" to={sandbox} kind="gallery" id="sandbox">
                    { Word::Sandbox.get(lang) }
                </LinkTo>
                <details>
                    <summary>{ Word::Settings.get(lang) }</summary>
                    { field(Word::Voters, "voters", numbers(&VOTERS), voters.to_string(), number(&voters)) }
                    { field(Word::Observers, "observers", numbers(&OBSERVERS), observers.to_string(), number(&observers)) }
                    { field(Word::Rules, "rules", of_rules, rules.to_string(), rules.setter().into()) }
                    <pre
                        class="zab"
                        tabindex="0"
                        role="region"
                        aria-label={Word::Script.get(lang)}
                    >
                        { script }
                    </pre>
                </details>
            </section>
            <section>
                <h3>{ Word::Challenge.get(lang) }</h3>
                <p>{ Word::ChallengeLine.get(lang) }</p>
                <LinkTo
                    class="btn"
                    to={Destination::Lesson("lose-a-write".to_owned())}
                    kind="gallery"
                    id="challenge"
                >
                    { Word::Try.get(lang) }
                </LinkTo>
            </section>
            <LessonFile />
        </div>
    }
}

fn numbers(of: &[u8]) -> Vec<(String, String)> {
    let of = of.iter().map(|n| n.to_string());
    of.map(|n| (n.clone(), n)).collect()
}
