//! The folds that keep playing brief: the reason behind a chapter's rule, and the rest of a result.

use web_sys::Element;
use yew::prelude::*;
use zablab_lab::StoryView;
use zablab_view::{Lang, Text};

use super::prose::formatted;
use super::terms::with_issues;

pub(crate) fn why(lang: Lang, story: &StoryView) -> Html {
    let blocks = story.prose.why(lang);
    if blocks.is_empty() {
        return Html::default();
    }
    // The key folds it again at the next chapter.
    html! {
        <details key={story.number} class="folded-why" ontoggle={|it| reveal(&it)}>
            <summary lang={lang.tag()} data-kind="story" data-id="why">
                { lang.pick("Why?", "为什么？") }
            </summary>
            { formatted(blocks) }
        </details>
    }
}

pub(crate) fn result_details(lang: Lang, details: &Text) -> Html {
    html! {
        if !details.is_empty() {
            <details key={details.en.as_str()} class="folded-why" ontoggle={|it| reveal(&it)}>
                <summary data-kind="story" data-id="details">
                    { lang.pick("Details", "详情") }
                </summary>
                <p>{ with_issues(details.get(lang)) }</p>
            </details>
        }
    }
}

/// In a box that scrolls, the text would otherwise unfold out of sight.
fn reveal(event: &Event) {
    let fold: Element = event.target_unchecked_into();
    if fold.has_attribute("open") {
        super::scrolling::reveal(&fold);
    }
}
