//! The controls that most readers do not need, in one box.

use std::sync::Arc;

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::explore::{FaultKind, REPEATS, SEARCH_BUDGET, Subject};
use zablab_lab::map::{MapAction, ShownMap};
use zablab_lab::{Action, Chapter};
use zablab_view::Text;

use super::words::{self, Word};
use crate::views::figure::save_map;
use crate::widgets::context::use_page_context;
use crate::widgets::picker::Picker;
use crate::widgets::popover::Item;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) map: Arc<ShownMap>,
    pub(super) chapters: Vec<Chapter>,
    /// What was tried. A small window has no other room for it.
    pub(super) scope: String,
}

#[component]
pub(super) fn MapOptions(props: &Props) -> Html {
    let (context, map) = (use_page_context(), &props.map);
    let (lang, request) = (context.lang, &map.request);
    let ask = |action| context.ask::<MouseEvent>(Action::Map(action));
    let picker = |word: Word,
                  kind: &'static str,
                  options: Vec<(String, String)>,
                  value: &str,
                  action: fn(&str) -> Option<MapAction>| {
        html! {
            <>
                <span>{ word.get(lang) }</span>
                <Picker
                    label={word.get(lang)}
                    class="btn"
                    {kind}
                    {options}
                    value={value.to_owned()}
                    on_pick={context.pick(move |it| action(it).map(Action::Map))}
                />
            </>
        }
    };
    let faults = FaultKind::ALL.map(|it| (it.word().to_owned(), it.name().get(lang).to_owned()));
    let others = map
        .alternatives
        .iter()
        .map(|it| (it.rules.clone(), it.name.get(lang).to_owned()));
    let rules = map
        .alternatives
        .get(map.alternative)
        .map_or("", |it| &it.rules);
    let fact = match &request.subject {
        Subject::Fact(fact) => fact.clone(),
        _ => String::new(),
    };
    let (start, end) = match (&request.from, &request.to) {
        (None, None) if fact.is_empty() => (Word::WriteBegins, Word::WriteEnds),
        _ => (Word::Start, Word::End),
    };
    let chapters = |none: Word| {
        let known = props.chapters.iter().filter(|it| it.step.is_some());
        let mut all = vec![(String::new(), none.get(lang).to_owned())];
        all.extend(known.map(|it| (it.id.clone(), it.name.get(lang).to_owned())));
        all
    };
    let item = |id: &'static str,
                word: Word,
                about: String,
                on: Option<bool>,
                onclick: Callback<MouseEvent>| {
        html! { <Item kind="map" {id} {about} {on} {onclick}>{ word.get(lang) }</Item> }
    };
    let save = callback!([map], move |_| save_map(&map, lang));
    html! {
        <>
            <div class="map-options">
                { picker(Word::Fault, "map-fault", faults.into(), request.fault.word(), |it| FaultKind::from_word(it).map(MapAction::Fault)) }
                { picker(Word::CompareWith, "map-compare", others.collect(), rules, |it| Some(MapAction::CompareWith(it.to_owned()))) }
            </div>
            if !map.is_chapters {
                <FactForm fact={fact.clone()} error={map.error.clone()} />
                // Another fact may move the stretch, and a `<select>` that was used ignores the `selected` attribute.
                <div class="map-options" key={fact}>
                    { picker(Word::From, "map-from", chapters(start), request.from.as_deref().unwrap_or_default(), |it| Some(MapAction::From(unless_empty(it)))) }
                    { picker(Word::To, "map-to", chapters(end), request.to.as_deref().unwrap_or_default(), |it| Some(MapAction::To(unless_empty(it)))) }
                </div>
            }
            if map.view.is_some() {
                <hr class="msep" />
                { item("repeat", Word::Repeat, words::repeats(lang, REPEATS), Some(map.repeats), ask(MapAction::Repeat(!map.repeats))) }
                { item("search", Word::Search, words::search_budget(lang, SEARCH_BUDGET), None, ask(MapAction::Search { watch: !context.still })) }
                { item("save", Word::SaveFigure, String::new(), None, save) }
                <p class="mh">{ &props.scope }</p>
            }
        </>
    }
}

fn unless_empty(value: &str) -> Option<String> {
    (!value.is_empty()).then(|| value.to_owned())
}

#[derive(PartialEq, Properties)]
struct FactProps {
    fact: String,
    error: Option<Text>,
}

/// It repeats the map's error, which the box may cover.
#[component]
fn FactForm(props: &FactProps) -> Html {
    let context = use_page_context();
    let lang = context.lang;
    let typed = use_state(|| props.fact.clone());
    let oninput = callback!([typed], move |event: InputEvent| typed
        .set(event.target_unchecked_into::<HtmlInputElement>().value()));
    let onsubmit = callback!([typed, context.act], move |event: SubmitEvent| {
        event.prevent_default();
        let fact = unless_empty(typed.trim());
        act.emit(Action::Map(MapAction::Fact(fact)));
    });
    let note = props
        .error
        .as_ref()
        .map_or(Word::FactHelp.get(lang), |it| it.get(lang));
    html! {
        <form class="map-options" {onsubmit}>
            <span>{ Word::Fact.get(lang) }</span>
            <input
                type="text"
                value={(*typed).clone()}
                {oninput}
                aria-label={Word::Fact.get(lang)}
                aria-invalid={props.error.is_some().to_string()}
                autocapitalize="off"
                spellcheck="false"
                data-kind="field"
                data-id="map-fact"
            />
            <button class="btn" data-kind="map" data-id="fact">{ Word::Apply.get(lang) }</button>
            <small role="status">{ note }</small>
        </form>
    }
}
