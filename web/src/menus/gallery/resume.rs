//! The line that greets a returning reader with their place and their missed questions.

use yew::prelude::*;
use zablab_lab::course::{BuiltInUnit, recommended};
use zablab_lab::progress::{LastPlace, LessonPart, Progress, RouteStep};
use zablab_view::{Lang, Text};

use super::gallery_words::Word;
use crate::sources::lesson_source::bundled;
use crate::widgets::context::PageContext;
use crate::widgets::destination::{Destination, LinkTo};
use crate::widgets::icon::Icon;

crate::base::words::plurals! {
    to_review(count: usize): "{count} question to review" | "{count} questions to review",
        "{count} 道错题待复习";
}

crate::base::words::phrases! {
    route_lesson(number: usize, all: usize): "Short route, lesson {number} of {all}: ", "快速路线第 {number}/{all} 课：";
    route_drill(number: usize, all: usize): "Short route, drill {number} of {all}: ", "快速路线练习 {number}/{all}：";
}

struct Offer {
    lead: String,
    title: Text,
    to: Destination,
}

pub(super) fn destination(place: &LastPlace) -> Destination {
    let lesson = place.lesson.clone();
    match place.part {
        LessonPart::Task => Destination::Task(lesson),
        _ => Destination::Chapter {
            lesson,
            chapter: place.chapter.clone(),
        },
    }
}

/// The next step for a reader who follows the short route, or the lesson that comes after its end.
fn offer_on_route(progress: &Progress, lang: Lang) -> Option<Offer> {
    let in_task = (progress.place.as_ref())
        .filter(|place| place.part == LessonPart::Task)
        .and_then(|place| RouteStep::of_lesson(&place.lesson))
        .filter(|step| progress.has_taken_up(*step));
    let Some(step) = in_task.or_else(|| progress.next_step()) else {
        let sequel = bundled::card(RouteStep::SEQUEL).filter(|it| !progress.is_finished(&it.id))?;
        let lead = lang.pick(
            "You have finished the short route. Next: ",
            "快速路线已学完。下一课：",
        );
        return Some(Offer {
            lead: lead.to_owned(),
            title: sequel.title,
            to: Destination::Lesson(sequel.id),
        });
    };
    let (number, all) = step.number();
    let (lead, title) = match step {
        RouteStep::Drill(kind) => (route_drill(lang, number, all), kind.title()),
        RouteStep::Lesson(_) if progress.is_at_end_of_route() && in_task.is_none() => (
            lang.pick("Still open on the short route: ", "快速路线上还没学完：")
                .to_owned(),
            bundled::card(step.id())?.title,
        ),
        RouteStep::Lesson(_) => (
            route_lesson(lang, number, all),
            bundled::card(step.id())?.title,
        ),
    };
    let to = Destination::resuming(step, progress);
    Some(Offer { lead, title, to })
}

fn offer(progress: &Progress, lang: Lang) -> Option<Offer> {
    if progress.follows_route()
        && let Some(offer) = offer_on_route(progress, lang)
    {
        return Some(offer);
    }
    let place = progress.place.as_ref();
    let lead = match place.map(|place| place.part) {
        // An article does not count the chapter "Start", so a number would fit only the player.
        Some(LessonPart::Chapter(_)) => lang.pick("You stopped in: ", "上次学到：").to_owned(),
        Some(LessonPart::Task) => lang
            .pick("You stopped in the task of ", "上次做到这一课的任务：")
            .to_owned(),
        None if *progress == Progress::default() => return None,
        Some(LessonPart::End) | None => {
            let (cards, last) = (
                bundled::library().cards(),
                place.map(|place| &*place.lesson),
            );
            let card = recommended(&cards, last, |card| progress.is_finished(&card.id))?.clone();
            let lead = lang.pick("Your next lesson: ", "下一课：").to_owned();
            return Some(Offer {
                lead,
                to: Destination::Lesson(card.id.clone()),
                title: card.title,
            });
        }
    };
    Some(Offer {
        lead,
        title: bundled::card(&place?.lesson)?.title,
        to: destination(place?),
    })
}

/// `kind` is the `data-kind` of its links.
pub(crate) fn resume_line(context: &PageContext, kind: &'static str) -> Html {
    let lang = context.lang;
    let (offer, missed) = (
        offer(&context.progress, lang),
        context.progress.missed().count(),
    );
    let progress = &context.progress;
    let has_left_route =
        progress.has_joined_route() && !progress.follows_route() && !progress.is_at_end_of_route();
    html! {
        if offer.is_some() || missed > 0 {
            <nav class="resume" aria-label={Word::Continue.get(lang)}>
                if let Some(Offer { lead, title, to }) = offer {
                    <p>
                        { lead }
                        <b>{ title.get(lang) }</b>
                    </p>
                    <LinkTo {to} class="btn primary" {kind} id="continue">
                        { Word::Continue.get(lang) }
                        { Icon::Next.html() }
                    </LinkTo>
                }
                if has_left_route {
                    <LinkTo
                        to={Destination::Course(BuiltInUnit::Route)}
                        class="link"
                        {kind}
                        id="route"
                    >
                        { lang.pick("Short route", "快速路线") }
                    </LinkTo>
                }
                if missed > 0 {
                    <LinkTo to={Destination::Review} class="link" {kind} id="review">
                        { to_review(lang, missed) }
                    </LinkTo>
                }
            </nav>
        }
    }
}
