//! What the sheet lists: all there is, or what was found of it.

use yew::prelude::*;
use zablab_lab::{Card, Group, Search};

use super::gallery_words::{Word, nothing, scenarios};
use super::group::ScenarioGroup;
use super::lessons::lesson_list;
use super::sandbox::Sandbox;
use super::walk;
use crate::desk::Desk;

/// Cards of one theme, and what is done with them: the properties of [`ScenarioGroup`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct Listed {
    pub(super) group: Group,
    pub(super) cards: Vec<Card>,
    /// They were searched for.
    pub(super) found: bool,
    /// The scenario that is shown.
    scenario: Option<String>,
    on_pick: Callback<String>,
}

impl Listed {
    pub(super) fn is_shown(&self, card: &Card) -> bool {
        self.scenario.as_ref() == Some(&card.id)
    }

    /// What opens a scenario. Its line is told as well, unless a question waits: the line may answer it.
    pub(super) fn button(&self, desk: &Desk, card: &Card, class: Classes, inside: Html) -> Html {
        let (id, shown) = (card.id.clone(), self.is_shown(card));
        let onclick = self.on_pick.reform(move |_: MouseEvent| id.clone());
        let about = card.about.get(desk.lang).to_owned();
        html! {
            <button type="button" class={classes!("scn", class, shown.then_some("on"))} {onclick} title={(!desk.asks).then_some(about)}
                aria-current={shown.then_some("true")} data-kind="scenario" data-id={card.id.clone()}>{ inside }</button>
        }
    }
}

/// All there is, or what was found of it.
pub(super) fn list(
    desk: &Desk,
    cards: &[Card],
    query: &str,
    scenario: Option<&String>,
    on_pick: &Callback<String>,
    on_done: Callback<()>,
) -> Html {
    let (lang, search) = (desk.lang, Search::new(query));
    let fit: Vec<&Card> = cards.iter().filter(|card| card.is_about(&search)).collect();
    let found = !fit.is_empty() && !search.is_empty();
    let listed = if found { fit } else { cards.iter().collect() };
    let in_group = |group| listed.iter().copied().filter(move |it| it.group == group);
    let theme = |group: Group| Listed {
        group,
        cards: in_group(group).cloned().collect(),
        found,
        scenario: scenario.cloned(),
        on_pick: on_pick.clone(),
    };
    let start = theme(Group::Start);
    // Empty clusters have a place of their own.
    let elsewhere = |it: &Listed| {
        it.group == Group::Sandbox && !found && !it.cards.iter().any(|card| it.is_shown(card))
    };
    let mut themes = Vec::from(Group::ALL.map(theme));
    themes.retain(|it| it.group != Group::Start && !it.cards.is_empty() && !elsewhere(it));
    let number = themes.iter().map(|it| it.cards.len()).sum();
    let told = match (search.is_empty(), found) {
        (true, _) => String::new(),
        (false, true) => search.also().get(lang).to_owned(),
        (false, false) => nothing(lang, query.trim()),
    };
    html! {
        <div class={classes!("gbody", found.then_some("found"))} onkeydown={walk}>
            <div class="galso" role="status">
                if found { <span class="sr">{ scenarios(lang, listed.len()) }</span> }
                if !told.is_empty() { <p>{ told }</p> }
            </div>
            if !start.cards.is_empty() { { lesson_list(desk, &start) } }
            <Sandbox {on_done} />
            if !themes.is_empty() {
                <section class="gthemes">
                    <div class="ghead"><h3>{ Word::Themes.get(lang) }</h3><span>{ scenarios(lang, number) }</span></div>
                    <div class="gtheme">{ for themes.into_iter().map(|it| html! { <ScenarioGroup key={it.group.id()} ..it.clone() /> }) }</div>
                </section>
            }
        </div>
    }
}
