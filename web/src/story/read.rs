//! What is to be read: the line of a move, the text of a chapter, a question, or its explanation.

use yew::prelude::*;
use zablab_lab::Telling;
use zablab_view::{Lang, Text};

use super::story_words::Word;
use super::{Marked, asks};
use crate::icon::Icon;

/// The words. If they have no room and `scrolls` is set, the keyboard can scroll them; a question stays in sight.
pub(super) fn read(lang: Lang, told: &Telling, scrolls: bool) -> Html {
    let question = told.question.as_ref().filter(|_| asks(told));
    html! {<>
        <div class="prose" tabindex={scrolls.then_some("0")}>{ prose(lang, told) }</div>
        if let Some(question) = question { <h2 id="stem"><Marked text={question.stem.get(lang).to_owned()} /></h2> }
    </>}
}

fn prose(lang: Lang, told: &Telling) -> Html {
    let text = |text: &Text| html! { <p><Marked text={text.get(lang).to_owned()} /></p> };
    if let Some(it) = told.consequence.as_ref().filter(|it| it.is_success) {
        return html! { <div class="success" data-kind="success">{ Icon::Tick.at(22) }<div><h2>{ it.head.get(lang) }</h2>{ text(&it.text) }</div></div> };
    }
    if let Some(it) = &told.consequence {
        return html! {<><h2>{ it.head.get(lang) }</h2>{ text(&it.text) }</>};
    }
    if let Some(turn) = &told.turn {
        return html! {<><h2>{ Word::YourTurn.get(lang) }</h2>{ text(turn) }</>};
    }
    let (Some(question), Some((_, given))) = (&told.question, &told.answer) else {
        return html! {<>
            if told.lesson && told.challenge.is_some() { <h2>{ Word::Remember.get(lang) }</h2> }
            { text(&told.text) }
        </>};
    };
    let (mark, path) = match given.right {
        true => ("right-mark", "M3 8.5 6.500 12 13 4.500"),
        false => ("wrong-mark", "M4 4l8 8M12 4l-8 8"),
    };
    html! {<>
        <p class="mine"><svg width="18" height="18" viewBox="0 0 16 16" aria-hidden="true"><path class={mark} d={path} /></svg>
            <span>{ Word::YouSaid.get(lang) }{ given.text.get(lang) }</span></p>
        <h2>{ question.head.get(lang) }</h2>
        { text(&given.why) }
    </>}
}
