//! The course cards of the lesson list, with the reader's progress in each course.

use yew::prelude::*;
use zablab_book::onward::{route_length, route_name};
use zablab_book::site::catalogue::{about, lessons_and_minutes, lessons_of, revise, revision_name};
use zablab_lab::course::{BuiltInUnit, Lecture, WRITE_AHEAD, recommended};
use zablab_lab::progress::RouteStep;
use zablab_lab::{Card, Group};
use zablab_view::Lang;

use super::answers::book_link;
use super::emblems::emblem;
use super::gallery_words::{Word, done_of, missed};
use super::row::{minutes, plain_names, row};
use super::{THREE_COLUMNS, practice, resume, rules};
use crate::browser::focus::{find_all, focus_in_place};
use crate::sources::lesson_source::bundled;
use crate::widgets::context::{PageContext, set_to, use_page_context};
use crate::widgets::destination::{Destination, LinkTo};
use crate::widgets::icon::Icon;
use crate::widgets::progress::in_next_frame;

/// The first row of three shows both halves of the subject: replication, and what disks keep.
const COURSES: [Group; 5] = [
    Group::Start,
    Group::Zab,
    Group::Persistence,
    Group::Using,
    Group::Operations,
];

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) shown: Option<String>,
}

/// The course cards. If the window is so narrow that they form a single column, only the course with the recommended next
/// lesson starts out expanded.
#[component]
pub(super) fn Courses(props: &Props) -> Html {
    let context = use_page_context();
    let (lang, cards) = (context.lang, bundled::library().cards());
    // A variation has no row, so the lesson that it deepens is marked in its place.
    let shown = cards.iter().find(|it| Some(&it.id) == props.shown.as_ref());
    let shown = shown.map(|it| it.deepens().unwrap_or(&it.id));
    let is_done = |card: &Card| context.progress.is_finished(&card.id);
    let last = context
        .progress
        .place
        .as_ref()
        .map(|place| place.lesson.as_str());
    let next = recommended(&cards, last.or(shown), is_done);
    let toggled = use_state(Vec::<Group>::new);
    let folds = context.width < THREE_COLUMNS;
    let course = |group: Group| {
        let lessons: Vec<(&Card, bool)> = lessons_of(&cards, group)
            .map(|it| (it, is_done(it)))
            .collect();
        let is_current = next.is_some_and(|it| it.group == group);
        let is_unfolded = !folds || is_current != toggled.contains(&group);
        let mut after_press = (*toggled).clone();
        after_press.retain(|it| *it != group);
        after_press.extend((!toggled.contains(&group)).then_some(group));
        let go = match lessons
            .iter()
            .any(|(card, is_done)| *is_done || last == Some(&card.id))
        {
            true => Word::Continue,
            false => Word::Start,
        };
        let line = |(at, &(card, is_done)): (usize, &(&Card, bool))| {
            let is_next = next == Some(card);
            let to_review = context
                .progress
                .missed()
                .filter(|id| *id == card.id)
                .count();
            let place = context
                .progress
                .place
                .as_ref()
                .filter(|place| is_next && place.lesson == card.id);
            let to =
                place.map_or_else(|| Destination::Lesson(card.id.clone()), resume::destination);
            let inside = html! {
                <>
                    <span class="list-number">
                        if is_done {
                            { tick(lang) }
                        } else {
                            { at + 1 }
                        }
                    </span>
                    { plain_names(lang, card) }
                    if is_next {
                        <span class="btn primary">{ go.get(lang) }</span>
                    } else if to_review > 0 {
                        <span class="list-minutes">{ missed(lang, to_review) }</span>
                    } else if !is_done {
                        { minutes(lang, card) }
                    }
                </>
            };
            let class = classes!(is_done.then_some("done"), is_next.then_some("next"));
            html! { <li>{ row(&context, card, to, shown, class, inside) }</li> }
        };
        let title = group.title().get(lang).to_owned();
        html! {
            <section
                class={classes!("course", is_current.then_some("current"))}
                data-kind="course"
                data-id={group.id()}
            >
                <div class="course-head">
                    if folds {
                        <h3>
                            <button
                                type="button"
                                onclick={set_to(&toggled, after_press)}
                                aria-expanded={is_unfolded.to_string()}
                                data-kind="gallery"
                                data-id={group.id()}
                            >
                                { &title }
                                { Icon::Down.at(20) }
                            </button>
                        </h3>
                    } else {
                        { emblem(lang, group) }
                        <h3>{ &title }</h3>
                        <p>{ about(lang, group) }</p>
                    }
                    { progress(lang, &lessons) }
                </div>
                if is_unfolded {
                    if group == Group::Persistence {
                        { for write_ahead(&context, shown) }
                    }
                    <ol>{ for lessons.iter().enumerate().map(line) }</ol>
                    { practice::after_course(&context, group) }
                    if group == Group::Zab {
                        { rules::link("course", "", zablab_book::rules::title(lang)) }
                    }
                    { book_link(lang, &revision_name(group), revise(lang)) }
                    <LinkTo
                        class="link"
                        to={Destination::Course(BuiltInUnit::Course(group))}
                        kind="open-unit"
                        id={group.id()}
                    >
                        { Word::AsUnit.get(lang) }
                        <span class="sr">{ ": " }{ &title }</span>
                    </LinkTo>
                }
            </section>
        }
    };
    // Each half has the name of its lecture. A single column has no halves.
    let half = |lecture: Lecture| html! { <p class="list-half">{ lecture.title().get(lang) }</p> };
    html! {
        <>
            if !folds {
                { for [Lecture::Failover, Lecture::Backup].map(half) }
            }
            { for COURSES.map(course) }
        </>
    }
}

/// The row has no number, because the lesson is no part of the course.
fn write_ahead(context: &PageContext, shown: Option<&str>) -> Option<Html> {
    let (lang, card) = (context.lang, bundled::card(WRITE_AHEAD)?);
    let is_done = context.progress.is_finished(&card.id);
    let inside = html! {
        <>
            <span class="list-number">
                if is_done {
                    { tick(lang) }
                } else {
                    { Icon::Compare.at(18) }
                }
            </span>
            <span class="list-names">
                <b>{ Word::WriteAhead.get(lang) }</b>
                <small>{ card.title.get(lang) }</small>
            </span>
        </>
    };
    let class = classes!("beside-course", is_done.then_some("done"));
    let to = Destination::Lesson(card.id.clone());
    Some(row(context, &card, to, shown, class, inside))
}

fn tick(lang: Lang) -> Html {
    html! { <>{ Icon::Tick.at(14) }<span class="sr">{ Word::Done.get(lang) }</span></> }
}

/// A progress bar with one segment per lesson, and a text that gives the same progress in words.
fn progress(lang: Lang, lessons: &[(&Card, bool)]) -> Html {
    let words = match lessons.iter().filter(|it| it.1).count() {
        0 => lessons_and_minutes(lang, lessons.iter().map(|(card, _)| *card)),
        done => done_of(lang, done, lessons.len()),
    };
    html! {
        <div class="course-progress">
            <span>
                { for lessons.iter().map(|it| html! { <i class={it.1.then_some("done")}></i> }) }
            </span>
            { words }
        </div>
    }
}

/// The short route, and a link to each course, because some lie below the first screen.
pub(super) fn shortcuts(context: &PageContext, cards: &[Card]) -> Html {
    let (lang, route) = (context.lang, BuiltInUnit::Route);
    let (all, open) = (
        RouteStep::all().count(),
        context.progress.open_steps().count(),
    );
    let length = match context.progress.has_joined_route() {
        true => done_of(lang, all - open, all),
        false => route_length(lang, cards),
    };
    let link = |(nth, group): (usize, Group)| {
        let onclick = move |_: MouseEvent| show_course(nth);
        html! {
            <button
                type="button"
                class="link"
                {onclick}
                data-kind="gallery"
                data-id={format!("to-course-{}", group as u8 + 1)}
            >
                { group.title().get(lang) }
            </button>
        }
    };
    html! {
        <div class="list-top">
            <LinkTo
                class="list-row"
                to={Destination::Course(route)}
                kind="open-unit"
                id={route.id()}
            >
                <span class="list-names">
                    <b>{ route_name(lang) }</b>
                    <small>{ length }</small>
                </span>
                { Icon::Next.html() }
            </LinkTo>
            <div class="list-shortcuts">{ for COURSES.into_iter().enumerate().map(link) }</div>
        </div>
    }
}

/// Unfolds a course first, because the list may otherwise be too short to scroll to it.
fn show_course(nth: usize) {
    let courses = find_all(&gloo_utils::document_element(), "section.course");
    let Some(course) = courses.into_iter().nth(nth) else {
        return;
    };
    for fold in find_all(&course, "[aria-expanded=false]") {
        fold.click();
    }
    in_next_frame(move || {
        course.scroll_into_view();
        focus_in_place(find_all(&course, "button, a").into_iter().next());
    });
}
