//! The story view is the page's mode for lessons. It has the stage, one text and one main action. The stage shows one move at a
//! time.
//!
//! ```text
//!   Header   name, lessons, search, language, menu
//!   Story    title as a question, or the strip of phases
//!            the stage, in all the room that is left
//!            text (left)          answers          main button (right): always at the same place
//!   Stops    a dot for each chapter and a tick for each move; back and forward; the switch; full view
//! ```
//! A long text stands beside the stage instead. The stage and the main button are always visible, and the text scrolls.
//!
//! Lecture mode shows the same story larger, see [`present`]. The texts come from `lab.story_view()` and the picture from
//! `lab.shot()`. The view works for any run; a lesson only adds its author's texts.

mod act;
mod answer;
mod ending;
pub(crate) mod erase;
mod faces;
mod image;
pub(crate) mod layout_switch;
mod own_actions;
mod phases;
mod pictures;
mod present;
mod prose;
mod read;
mod route;
pub(crate) mod rules;
mod scrolling;
mod size;
mod stops;
pub(crate) mod story_words;
mod terms;
mod unit;
pub(crate) mod what_if;
mod why;

use yew::prelude::*;
use zablab_lab::{Question, StoryView};
use zablab_view::Lang;

use crate::widgets::context::use_page_context;
use crate::widgets::icon::Icon;
use crate::widgets::requests::StoryRequest;

pub(crate) use act::{Controls, Hint};
pub(crate) use answer::WhyFold;
pub(crate) use image::LessonImage;
pub(crate) use pictures::pictures;
pub(crate) use present::{Present, lecture_keys};
pub(crate) use prose::{CopyButton, Link, formatted, paragraph};
pub(crate) use read::has_long_text;
pub(crate) use scrolling::{ScrollingText, scroll_text, wanted_height};
pub(crate) use size::{SizeClass, is_text_beside};
pub(crate) use story_words::Word;
pub(crate) use terms::Explained;
pub(crate) use unit::UnitSheet;
pub(crate) use why::{result_details, why};

/// The CSS class for the lesson's current state, such as an open question. It selects the layout below the picture.
pub(crate) fn state(story: &StoryView) -> &'static str {
    match (&story.question, &story.answer) {
        (Some(_), None) => "asks",
        (Some(_), Some(_)) => "explains",
        _ if story.is_end => "concludes",
        _ if story.own => "plays",
        _ => "tells",
    }
}

/// The CSS class that lays out more than four answers in several columns.
fn many(question: &Question) -> Option<&'static str> {
    (question.answers.len() > 4).then_some("many")
}

/// The `data-kind` that marks the last card of a lesson.
fn end(story: &StoryView) -> Option<&'static str> {
    story.is_end.then_some("end")
}

/// The link from an embedded page to the whole one.
pub(crate) fn open_whole(lang: Lang, address: Option<&str>) -> Html {
    html! {
        if let Some(address) = address {
            <a
                class="open-whole"
                href={address.to_owned()}
                target="_blank"
                rel="noopener"
                data-kind="tool"
                data-id="open"
            >
                { Word::OpenInZabLab.get(lang) }
            </a>
        }
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct CardProps {
    pub(crate) controls: Controls,
}

/// A lesson in the full view, with the same text, question and controls as in the story view.
#[component]
pub(crate) fn LessonCard(props: &CardProps) -> Html {
    let (context, controls) = (use_page_context(), &props.controls);
    let (lang, lesson, story) = (context.lang, &context.lesson, &controls.story);
    let chapter = story
        .chapters
        .get(story.number.wrapping_sub(1))
        .filter(|_| !story.own);
    html! {
        <section class="lessoncard" data-kind="caption" data-id="story">
            if let Some(chapter) = chapter {
                <p class="chap">
                    { format!("{}/{} ", story.number, story.chapters.len()) }
                    <b lang={lesson.lang_tag(lang)}>{ chapter.name.get(lang) }</b>
                </p>
            }
            <div
                class="read"
                data-kind={end(story)}
            >
                { read::read(lang, lesson, story, Html::default()) }
            </div>
            { controls.answers(&context) }
            { controls.act(&context) }
            { ending::ending(&context, story) }
        </section>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) controls: Controls,
    pub(crate) pictures: Html,
    /// In an embedded page, the URL that opens the full page.
    pub(crate) whole: Option<String>,
    /// In a sandbox, the choice of its size and of its consoles.
    pub(crate) sandbox: Option<Html>,
    /// In a sandbox, what the writes of a steady writer cost.
    pub(crate) counts: Option<Html>,
    /// Whether the row of the title has room for a button for each view.
    pub(crate) has_view_row: bool,
}

/// Everything below the top bar.
#[component]
pub(crate) fn Story(props: &Props) -> Html {
    let (context, controls) = (use_page_context(), &props.controls);
    let (lang, lesson, story) = (context.lang, &context.lesson, &controls.story);
    let on_story = &controls.on_story;
    let title = html! {
        <h1 class="story-title" lang={lesson.lang_tag(lang)}>
            { lesson.texts.line(story.title.get(lang)) }
        </h1>
    };
    let in_row = controls.layout.filter(|_| props.has_view_row);
    html! {
        <main class={classes!("page", props.sandbox.is_some().then_some("sandbox"))}>
            <div class="title-row">
                { phases::over_title(&context, controls, title) }
                if controls.is_review {
                    <span class="badge">{ Word::Review.get(lang) }</span>
                }
                if let Some(unit) = &lesson.unit {
                    { unit.button(lang, on_story) }
                }
                if let Some(compares) = story.compares.filter(|_| props.whole.is_none()) {
                    <button
                        type="button"
                        class="btn compare-fix"
                        aria-pressed={compares.to_string()}
                        onclick={on_story.reform(|_: MouseEvent| StoryRequest::Compare)}
                        title={Word::CompareWithFix.get(lang)}
                        data-kind="story"
                        data-id="compare"
                    >
                        { Icon::Compare.html() }
                        <span>{ Word::CompareWithFix.get(lang) }</span>
                    </button>
                }
                { for in_row.map(|shown| layout_switch::row(&context, shown)) }
                { for props.sandbox.clone() }
                { rules::back_link(&context) }
                { controls.switch_in_frame(&context, props.whole.as_deref()) }
            </div>
            <div class="views">{ props.pictures.clone() }</div>
            <section class="tell" data-kind={end(story)}>
                <div class="read" data-kind="caption" data-id="story">
                    { read::read(lang, lesson, story, ending::ending(&context, story)) }
                    { for props.counts.clone() }
                </div>
                { controls.answers(&context) }
                { controls.act(&context) }
            </section>
            { stops::bar(&context, controls, in_row.is_none()) }
            <rules::RulesColumn />
        </main>
    }
}
