//! What follows the text of a lesson's last chapter: its task, and the lessons that deepen it.

use yew::prelude::*;
use zablab_lab::course::further;
use zablab_lab::{Card, StoryView};

use super::prose::Link;
use super::story_words as say;
use super::story_words::Word;
use crate::sources::lesson_source::bundled;
use crate::widgets::context::PageContext;

pub(super) fn ending(context: &PageContext, story: &StoryView) -> Html {
    let lang = context.lang;
    let invitation = match (&story.task, &story.challenge) {
        (Some(title), _) => Some(say::task(lang, title.get(lang))),
        (None, Some(challenge)) => Some(say::to_try(lang, story.back_to.as_ref(), challenge)),
        (None, None) => None,
    };
    html! {
        <>
            if let Some(invitation) = invitation {
                <p class="challenge" lang={lang.tag()}>{ invitation }</p>
            }
            if story.is_end {
                { for further_links(context) }
            }
        </>
    }
}

/// A unit, a homework or a frame has none, because its author chose the lessons.
fn further_links(context: &PageContext) -> Option<Html> {
    let (lesson, lang) = (&context.lesson, context.lang);
    if !lesson.opens_lessons || lesson.unit.is_some() {
        return None;
    }
    let cards = bundled::library().cards();
    let cards = further(&cards, lesson.bundled_id.as_deref()?);
    let link = |card: &&Card| {
        html! { <Link href={format!("?s={}", card.id)}>{ card.title.get(lang).to_owned() }</Link> }
    };
    (!cards.is_empty()).then(|| {
        html! {
            <p class="further" lang={lang.tag()}>
                <span>{ Word::GoFurther.get(lang) }</span>
                { for cards.iter().map(link) }
            </p>
        }
    })
}
