//! The reason behind a chapter's rule, which is folded away so that playing stays brief.

use web_sys::Element;
use yew::prelude::*;
use zablab_lab::StoryView;
use zablab_view::Lang;

use super::prose::formatted;

pub(crate) fn why(lang: Lang, story: &StoryView) -> Html {
    let blocks = story.prose.why(lang);
    if blocks.is_empty() {
        return Html::default();
    }
    // In a box that scrolls, the text would otherwise unfold out of sight.
    let ontoggle = |event: Event| {
        let fold: Element = event.target_unchecked_into();
        if fold.has_attribute("open") {
            super::scrolling::reveal(&fold);
        }
    };
    // The key folds it again at the next chapter.
    html! {
        <details key={story.number} class="folded-why" {ontoggle}>
            <summary lang={lang.tag()} data-kind="story" data-id="why">
                { lang.pick("Why?", "为什么？") }
            </summary>
            { formatted(blocks) }
        </details>
    }
}
