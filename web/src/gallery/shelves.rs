//! The sections of the lesson list below the courses: myths about ZooKeeper, themes, and ZooKeeper's defects. Each
//! shows a few rows until it is expanded.

use yew::prelude::*;
use zablab_lab::course::lessons_of;
use zablab_lab::{Card, Group};

use super::THREE_COLUMNS;
use super::gallery_words::{Word, all, lessons};
use super::row::{plain_names, row};
use crate::context::{toggle, use_page_context};
use crate::lesson_source::bundled;
use crate::widgets::icon::Icon;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) shown: Option<String>,
}

/// The three columns below the courses: myths about ZooKeeper, themes, and ZooKeeper's defects.
#[component]
pub(super) fn Shelves(props: &Props) -> Html {
    let lang = use_page_context().lang;
    let shelf = |group| html! { <Shelf {group} shown={props.shown.clone()} /> };
    html! {
        <div class="list-columns">
            { shelf(Group::Myths) }
            <section class="shelf">
                <div class="shelf-head"><h3>{ Word::Themes.get(lang) }</h3></div>
                <ul>{ for themes().map(|group| html! { <Theme {group} shown={props.shown.clone()} /> }) }</ul>
            </section>
            { shelf(Group::Museum) }
        </div>
    }
}

fn themes() -> impl Iterator<Item = Group> {
    let has_own_place = |it: &Group| matches!(it, Group::Myths | Group::Museum | Group::Sandbox);
    Group::all().filter(move |it| !it.is_course() && !has_own_place(it))
}

#[derive(PartialEq, Properties)]
struct GroupProps {
    group: Group,
    shown: Option<String>,
}

/// The index of the open lesson within the group.
fn place_of_shown(cards: &[Card], props: &GroupProps) -> Option<usize> {
    lessons_of(cards, props.group).position(|it| Some(&it.id) == props.shown.as_ref())
}

#[component]
fn Shelf(props: &GroupProps) -> Html {
    let context = use_page_context();
    let (lang, cards) = (context.lang, bundled::library().cards());
    // When the sections are side by side, each shows as many rows as the list of themes, so they are about equally long.
    let few = match context.width < THREE_COLUMNS {
        true => 3,
        false => themes().count(),
    };
    let is_unfolded = use_state(|| place_of_shown(&cards, props) >= Some(few));
    let listed = lessons_of(&cards, props.group);
    let (number, title) = (listed.clone().count(), props.group.title());
    let line = |card| html! { <li>{ row(&context, card, props.shown.as_deref(), classes!(), plain_names(lang, card)) }</li> };
    html! {
        <section class="shelf">
            <div class="shelf-head">
                <h3>{ title.get(lang) }</h3>
                <button type="button" class="link" onclick={toggle(&is_unfolded)} aria-expanded={is_unfolded.to_string()} data-kind="gallery" data-id={props.group.id()}>
                    { if *is_unfolded { Word::Fewer.get(lang).to_owned() } else { all(lang, number) } }
                    <span class="sr">{ ": " }{ title.get(lang) }</span>
                </button>
            </div>
            <ul>{ for listed.take(if *is_unfolded { number } else { few }).map(line) }</ul>
        </section>
    }
}

#[component]
fn Theme(props: &GroupProps) -> Html {
    let context = use_page_context();
    let (lang, cards) = (context.lang, bundled::library().cards());
    let is_unfolded = use_state(|| place_of_shown(&cards, props).is_some());
    let listed = lessons_of(&cards, props.group);
    let line = |card| html! { <li>{ row(&context, card, props.shown.as_deref(), classes!(), plain_names(lang, card)) }</li> };
    html! {
        <li>
            <button type="button" class="list-row" onclick={toggle(&is_unfolded)} aria-expanded={is_unfolded.to_string()} data-kind="gallery" data-id={props.group.id()}>
                <span class="list-names"><b>{ props.group.title().get(lang) }</b><small>{ lessons(lang, listed.clone().count()) }</small></span>
                { Icon::Down.at(20) }
            </button>
            if *is_unfolded { <ul>{ for listed.map(line) }</ul> }
        </li>
    }
}
