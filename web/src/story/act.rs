//! What is to be read, and what is to be done: a question, an explanation, or the main button.

use yew::prelude::*;
use zablab_lab::{Question, Telling};
use zablab_view::{Lang, Text};

use super::Marked;
use super::story_words::{Word, next_lesson, to_try};
use crate::app::Tell;
use crate::desk::Desk;
use crate::icon::Icon;

/// The left side.
pub(super) fn read(desk: &Desk, told: &Telling) -> Html {
    let lang = desk.lang;
    let text = |text: &Text| html! { <p><Marked text={text.get(lang).to_owned()} /></p> };
    if let Some(it) = &told.consequence {
        return html! {<><h2>{ it.head.get(lang) }</h2>{ text(&it.text) }</>};
    }
    if let Some(turn) = &told.turn {
        return html! {<><h2>{ Word::YourTurn.get(lang) }</h2>{ text(turn) }</>};
    }
    let Some(question) = &told.question else {
        return html! {<>
            if told.lesson && told.challenge.is_some() { <h2>{ Word::Remember.get(lang) }</h2> }
            { text(&told.text) }
        </>};
    };
    let Some((_, given)) = &told.answer else {
        return html! {<>{ text(&told.text) }<h2 id="stem"><Marked text={question.stem.get(lang).to_owned()} /></h2></>};
    };
    let (mark, path) = match given.right {
        true => ("okm", "M3 8.5 6.500 12 13 4.500"),
        false => ("nom", "M4 4l8 8M12 4l-8 8"),
    };
    html! {<>
        <p class="mine"><svg width="18" height="18" viewBox="0 0 16 16" aria-hidden="true"><path class={mark} d={path} /></svg>
            <span>{ Word::YouSaid.get(lang) }{ given.text.get(lang) }</span></p>
        <h2>{ question.head.get(lang) }</h2>
        { text(&given.why) }
    </>}
}

/// The right side.
pub(super) fn act(
    desk: &Desk,
    told: &Telling,
    (chosen, sure): (Option<usize>, Option<usize>),
    playing: bool,
    tell: &Callback<Tell>,
) -> Html {
    let lang = desk.lang;
    let main = |label: &str, of: Tell| {
        html! {
            <button type="button" key="next" class="btn primary onward" onclick={tell.reform(move |_: MouseEvent| of)} data-kind="next" data-id="story">
                <span>{ label.to_owned() }</span>{ Icon::Next.html() }</button>
        }
    };
    let other = |id: &'static str, label: &str, icon: Icon, of: Tell| {
        html! {
            <button type="button" key={id} class="btn go2" onclick={tell.reform(move |_: MouseEvent| of)} data-kind="story" data-id={id}>
                { icon.html() }<span>{ label.to_owned() }</span></button>
        }
    };
    if let Some(question) = told.question.as_ref().filter(|_| told.answer.is_none()) {
        return ask(lang, question, chosen, sure, tell);
    }
    let next = match told.next.get(lang) {
        "" => Word::Continue.get(lang),
        label => label,
    };
    if told.sends && !playing {
        return main(Word::SendWrite.get(lang), Tell::Send);
    }
    if told.plays {
        return html! {<>
            { main(next, Tell::Next) }
            if !told.lesson { { other("write", Word::SendAny.get(lang), Icon::Write, Tell::Send) } }
            if told.own { { other("undo", Word::UndoLast.get(lang), Icon::Undo, Tell::Undo) } }
        </>};
    }
    if let Some(challenge) = &told.challenge {
        let then = |above: &str, label: &str, id: &'static str, of: Tell| {
            html! {
                <button type="button" key="then" class="btn primary onward then" onclick={tell.reform(move |_: MouseEvent| of)} data-kind="next" data-id={id}>
                    <span><small>{ above }</small>{ label }</span>{ Icon::Next.html() }</button>
            }
        };
        return html! {<>
            if let Some(card) = &told.then {
                { then(&next_lesson(lang, card.minutes), card.title.get(lang), "lesson", Tell::NextLesson) }
            } else if told.lesson {
                { then(Word::KnowBasics.get(lang), Word::LoseOne.get(lang), "challenge", Tell::Challenge) }
            }
            <button type="button" key="next" class="btn go2" onclick={tell.reform(|_: MouseEvent| Tell::FreePlay)} data-kind="next" data-id="story">
                { Icon::Power.html() }<span>{ Word::BreakIt.get(lang) }</span></button>
            <p class="soft" key="challenge">{ to_try(lang, told.back_to.as_ref(), challenge) }</p>
        </>};
    }
    html! {<>
        { main(next, Tell::Next) }
        if told.answer.is_some() { { other("watch", Word::WatchAgain.get(lang), Icon::Again, Tell::Again) } }
    </>}
}

/// The answers; once one is chosen, how sure it is, and the button that answers.
fn ask(
    lang: Lang,
    question: &Question,
    chosen: Option<usize>,
    sure: Option<usize>,
    tell: &Callback<Tell>,
) -> Html {
    let pick = |of: Tell| tell.reform(move |_: MouseEvent| of);
    let option = |at: usize| {
        let letter = char::from(b'a' + at as u8);
        let picked = chosen == Some(at);
        let onchange = tell.reform(move |_: Event| Tell::Choose(at));
        html! {
            <label class={classes!("opt", picked.then_some("sel"))} key={at}>
                <input type="radio" name="answer" value={letter.to_string()} checked={picked} {onchange}
                    aria-checked={picked.to_string()} data-kind="answer" data-id={letter.to_string()} />
                <kbd>{ letter.to_ascii_uppercase() }</kbd><span>{ question.answers[at].text.get(lang) }</span>
            </label>
        }
    };
    let words = [Word::Guess, Word::ThinkSo, Word::Sure];
    html! {<>
        <div class="opts3" key="answers" role="radiogroup" aria-labelledby="stem">{ for (0..question.answers.len()).map(option) }</div>
        <div class="pend2" key="answer">
            if chosen.is_some() {
                <div class="conf" role="group" aria-label={Word::HowSure.get(lang)}>{ for words.into_iter().enumerate().map(|(at, word)| html! {
                    <button type="button" aria-pressed={(sure == Some(at)).to_string()} onclick={pick(Tell::Sure(at))}
                        data-kind="sure" data-id={at.to_string()}>{ word.get(lang) }</button>
                }) }</div>
                <button type="button" class="btn primary" onclick={pick(Tell::Answer)} data-kind="next" data-id="answer">{ Word::Answer.get(lang) }</button>
            } else {
                <span class="soft">{ question.hint.get(lang) }</span>
                <button type="button" class="link" onclick={pick(Tell::Skip)} data-kind="skip" data-id="question">{ Word::Skip.get(lang) }</button>
            }
        </div>
    </>}
}
