//! The one caption of the full view: a chapter's text, or else what has just happened.

use yew::prelude::*;
use zablab_lab::{Action, ChapterCaption, Lab, StoryView};
use zablab_view::frame::{CaptionView, Frame};
use zablab_view::{Lang, Target};

use crate::base::words;
use crate::views::story::{Word as StoryWord, paragraph, result_details, why};
use crate::widgets::context::PageContext;

/// Renders the caption. Screen readers get it from [`crate::widgets::live_region`].
pub(crate) fn caption(
    context: &PageContext,
    lab: &Lab,
    frame: &Frame,
    story_view: &StoryView,
) -> Html {
    let lang = context.lang;
    let story = lab.caption().filter(|_| story_view.here);
    let moved = lab.shot().map(|it| it.line.get(lang).to_owned());
    let line = moved.filter(|it| !it.is_empty());
    // Offer to continue if playback is paused at a chapter and another one follows.
    let last = story_view.number == story_view.chapters.len();
    let goes_on = story_view.here && !story_view.own && !last && !lab.is_playing();
    html! {
        <section class={classes!("caption", story.is_some().then_some("told"))}>
            <div class="cmeta">
                <span class="num">{ words::after_step(lang, frame.step) }</span>
                <span class="num">{ format!("{} s", words::instant(frame.now_us)) }</span>
                <span>{ frame.caption.heading.get(lang) }</span>
            </div>
            if let Some(story) = &story {
                <div class="story">
                    <span class="chap">
                        { format!("{}/{} ", story.number, story.of) }
                        <b>{ story.name.get(lang) }</b>
                    </span>
                    { paragraph(story_view.prose.get(lang), story.caption.get(lang)) }
                    { why(lang, story_view) }
                </div>
                { look_at(context, story, goes_on) }
            } else if story_view.consequence.is_none() || line.is_none() {
                // The table can stop at any step, which the result of the reader's action does not describe.
                <p>{ line.unwrap_or_else(|| sentences(&frame.caption, lang, 3)) }</p>
            }
            if let Some(it) = &story_view.consequence {
                <div class="came" data-kind="consequence" data-id="write">
                    { it.head.get(lang) }
                    { " " }
                    <span>{ it.text.get(lang) }</span>
                    { result_details(lang, &it.details) }
                </div>
            }
        </section>
    }
}

/// The "Look at" buttons, one for each item (such as a server) that the chapter highlights. `goes_on` adds a "Continue"
/// button.
fn look_at(context: &PageContext, story: &ChapterCaption, goes_on: bool) -> Html {
    let button = |(word, target): &(String, Target)| {
        let onclick = context.look_at(target.clone());
        let name = word.replace('/', " · ");
        html! {
            <button
                type="button"
                class="btn spot"
                {onclick}
                data-kind="spotlight"
                data-id={word.clone()}
            >
                { name }
            </button>
        }
    };
    let head = context.lang.pick("Look at", "看这里");
    html! {
        <div class="spots">
            <span>{ head }</span>
            { for story.spotlight.iter().map(button) }
            if goes_on {
                <button
                    type="button"
                    class="btn spot on"
                    onclick={context.ask(Action::Play)}
                    data-kind="continue"
                    data-id="story"
                >
                    { StoryWord::Continue.get(context.lang) }
                </button>
            }
        </div>
    }
}

/// Joins at most `most` sentences of a caption.
pub(crate) fn sentences(caption: &CaptionView, lang: Lang, most: usize) -> String {
    let between = lang.pick(" ", "");
    let said = caption.shortened(most).map(|text| text.get(lang));
    said.collect::<Vec<&str>>().join(between)
}
