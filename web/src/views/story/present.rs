//! Lecture mode: a question in large type, the picture, and the answers in a row. A key reveals the right one.
//!
//! The lesson and its questions are the same as for a single reader, but the whole audience answers and the speaker
//! advances. The text has a fixed number of lines, and a longer one continues on the next press.
//! Only an answer to "Why?" takes further lines from the picture. A speaker who needs no text hides
//! it, and the picture gets its room.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;
use zablab_lab::{Activity, Button, Lab, Question, StoryView};
use zablab_view::{Lang, Text};

use super::scrolling::ScrollingText;
use super::story_words::Word;
use super::{Controls, end, many, own_actions, phases, read, story_words as say};
use crate::views::help::Help;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::icon::Icon;
use crate::widgets::lesson_context::LessonContext;
use crate::widgets::popover::{Item, Popover};
use crate::widgets::progress::in_next_frame;
use crate::widgets::requests::StoryRequest;

/// In a narrower window, the footer has no room for the key that hides the text.
const THIRD_KEY_FROM: u32 = 1000;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) controls: Controls,
    pub(crate) pictures: Html,
    pub(crate) is_blank: bool,
    /// A counter of requests to open the help dialog. The dialog opens whenever it changes to a non-zero value.
    pub(crate) help: u32,
}

#[component]
pub(crate) fn Present(props: &Props) -> Html {
    let (context, controls) = (use_page_context(), &props.controls);
    let (lang, lesson, story) = (context.lang, &context.lesson, &controls.story);
    let head = match &story.question {
        Some(question) => question.stem.get(lang),
        None if controls.hides_text => heading(story).get(lang),
        None if read::needs_remember(lang, story) => Word::Remember.get(lang),
        None => story.title.get(lang),
    };
    let title = html! { <h1 lang={lesson.lang_tag(lang)}>{ lesson.texts.line(head) }</h1> };
    html! {
        <>
            <main class="page lecture" data-kind={end(story)}>
                <div class="read" onclick={release_focus} data-kind="caption" data-id="story">
                    { phases::over_title(&context, controls, title) }
                    if !controls.hides_text {
                        { text(lang, lesson, story) }
                    }
                </div>
                { props.pictures.clone() }
                if let Some(question) = &story.question {
                    { answers(lang, lesson, question, controls) }
                }
            </main>
            if controls.may_jump {
                { chapters(lang, controls) }
            }
            { lecture_keys(&context, controls, props.help, props.is_blank) }
        </>
    }
}

/// Without the text, only its heading can say what a chapter is about. The first one introduces the
/// lesson.
fn heading(story: &StoryView) -> &Text {
    let name = story
        .chapters
        .get(story.number.wrapping_sub(1))
        .map(|it| &it.name);
    name.filter(|it| story.number > 1 && !story.own && !it.is_empty())
        .unwrap_or(&story.title)
}

fn text(lang: Lang, lesson: &LessonContext, story: &StoryView) -> Html {
    // A reply that comes at a later chapter has to leave that chapter's new text in sight.
    let is_replaced = read::answered(story).is_some_and(|(question, _)| question.then.is_empty());
    html! {
        <ScrollingText lang={read::text_lang(lang, lesson, story)} moment={read::moment(story)}>
            <div class={classes!(is_replaced.then_some("replaced"))}>
                { read::chapter(lang, lesson, story) }
            </div>
            if let Some((question, given)) = read::answered(story) {
                <div class="reply">{ read::reply(lang, lesson, question, given) }</div>
            }
        </ScrollingText>
    }
}

/// A number for each chapter. The titles are not shown, because they give answers away.
fn chapters(lang: Lang, controls: &Controls) -> Html {
    let reached = controls
        .lab
        .ask(Lab::reached_chapter)
        .map(|(number, _)| number);
    let chapter = |(number, title): (usize, Text)| {
        html! {
            <button
                type="button"
                title={title.get(lang).to_owned()}
                aria-label={say::chapter(lang, number)}
                aria-current={(Some(number) == reached).then_some("step")}
                onclick={controls.on_story.reform(move |_| StoryRequest::Chapter(number))}
                data-kind="chapter"
                data-id={number.to_string()}
            >
                { number }
            </button>
        }
    };
    html! {
        <nav class="lecture-chapters" aria-label={Word::Chapters.get(lang)} onclick={release_focus}>
            { for (1..).zip(controls.lab.ask(Lab::chapter_titles)).map(chapter) }
        </nav>
    }
}

/// A button that kept the focus after a click would show the hall a focus ring at the next key.
fn release_focus(event: MouseEvent) {
    const PRESSED: &str = ":is(button, summary):not([aria-expanded=true], .box *, dialog *)";
    if event.detail() > 0 {
        in_next_frame(|| {
            let focused = gloo_utils::document().active_element();
            let pressed = focused.filter(|it| it.matches(PRESSED) == Ok(true));
            if let Some(button) = pressed.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
                let _ = button.blur();
            }
        });
    }
}

/// The footer: the place in a unit, Undo, a dot for each action, the main keys, and a menu with the
/// other keys.
pub(crate) fn lecture_keys(
    context: &PageContext,
    controls: &Controls,
    help: u32,
    is_blank: bool,
) -> Html {
    let lang = context.lang;
    let is_over = context.lesson.unit.is_some() && controls.story.is_end;
    let describe = |(at, button): (usize, Button)| {
        let is_next = at == 0 && !matches!(controls.activity, Activity::Recording(_));
        let (key, word) = match button {
            Button::Answer => (Word::SpaceKey.get(lang), Word::ShowAnswer),
            Button::NextLesson => (Word::SpaceKey.get(lang), Word::LectureNextLesson),
            Button::NextPhase => (Word::SpaceKey.get(lang), Word::LecturePhase),
            _ if is_next && is_over => ("", Word::LectureEnd),
            _ if is_next => (Word::SpaceKey.get(lang), Word::GoOn),
            Button::BackToMap if controls.is_from_experiment() => ("←", Word::LectureExperiment),
            Button::BackToMap => ("←", Word::LectureMap),
            Button::BackToLesson => ("←", Word::LectureReturn),
            Button::ChapterBack => ("←", Word::LectureBack),
            Button::StepForward => ("⇧ →", Word::LectureStep),
            Button::StepBack => ("⇧ ←", Word::LectureStepBack),
            Button::Pause => ("K", Word::LecturePause),
            Button::Finish if controls.buttons.has_transport() => ("End", Word::LectureFinish),
            Button::Finish | Button::BackToNow => ("End", Word::LectureNow),
            Button::Narration if controls.hides_text => ("N", Word::ShowText),
            Button::Narration => ("N", Word::HideText),
            Button::Blank => (".", Word::LectureBlank),
            Button::LeaveLecture => ("Esc", Word::LeaveLecture),
            _ => ("K", Word::LecturePlay),
        };
        let mut face = controls.face(context, if is_next { Button::Continue } else { button });
        if is_next {
            (face.kind, face.id) = ("hall", "next");
        }
        (key, word, face)
    };
    let key_button = |entry: (usize, Button)| {
        let (key, word, face) = describe(entry);
        html! {
            <button
                key={format!("{} {key}", face.kind)}
                type="button"
                class="lecture-key"
                onclick={face.onclick}
                data-kind={face.kind}
                data-id={face.id}
            >
                if !key.is_empty() {
                    <kbd>{ key }</kbd>
                }
                { word.get(lang) }
            </button>
        }
    };
    let buttons = &controls.buttons;
    // Two keys are enough for the hall. A way back also stays in sight, as in the story view.
    let second = [Button::Pause, Button::StepForward]
        .into_iter()
        .find(|it| *it != buttons.main && buttons.offers(*it));
    let keys = buttons.all().enumerate().filter(|it| it.1 != Button::Undo);
    // The speaker's own actions need the room that the footer has to spare in a lesson.
    let has_room = !buttons.has_transport() && buttons.returns.is_empty();
    let third = (has_room && context.width >= THIRD_KEY_FROM).then_some(Button::Narration);
    let (shown, others): (Vec<_>, Vec<_>) = keys.partition(|(at, it)| {
        *at == 0 || [second, third].contains(&Some(*it)) || buttons.returns.contains(it)
    });
    let other = |entry: (usize, Button)| {
        let (key, word, face) = describe(entry);
        html! {
            <Item kind={face.kind} id={face.id} onclick={face.onclick} note={key}>
                { word.get(lang) }
            </Item>
        }
    };
    html! {
        <footer class="lecture-keys" onclick={release_focus}>
            if let Some(unit) = context.lesson.unit.as_ref().filter(|_| has_room) {
                { unit.menu(lang, &controls.on_story) }
            }
            if buttons.offers(Button::Undo) {
                { controls.button(context, Button::Undo, "link") }
            }
            { own_actions::dots(context, controls, &controls.lab.ask(Lab::own_actions)) }
            <div class="main-keys">{ for shown.into_iter().map(key_button) }</div>
            <Popover
                id="keys"
                label={Word::LectureKeys.get(lang)}
                face={Icon::More.html()}
                class="i"
                keeps_children=true
            >
                { controls.switch_in_lecture(context) }
                { for others.into_iter().map(other) }
            </Popover>
            <Help summons={help} />
            if is_blank {
                <button
                    type="button"
                    class="lecture-blank"
                    onclick={controls.face(context, Button::Blank).onclick}
                    data-kind="hall"
                    data-id="show"
                >
                    <span class="sr" role="status">{ Word::ShowAgain.get(lang) }</span>
                </button>
            }
        </footer>
    }
}

fn answers(lang: Lang, lesson: &LessonContext, question: &Question, controls: &Controls) -> Html {
    let (chosen, on_story) = (controls.chosen, &controls.on_story);
    let open = controls.story.answer.is_some();
    let option = |(place, at): (usize, usize)| {
        let answer = &question.answers[at];
        let letter = char::from(b'A' + place as u8);
        let state = match (open, answer.right) {
            (true, true) => Some("right"),
            (true, false) => Some("other"),
            (false, _) => (chosen == Some(at)).then_some("called"),
        };
        html! {
            <li>
                <button
                    type="button"
                    class={classes!("lecture-option", state)}
                    disabled={open}
                    aria-pressed={(chosen == Some(at)).to_string()}
                    onclick={on_story.reform(move |_: MouseEvent| StoryRequest::Choose(place))}
                    data-kind="answer"
                    data-id={char::from(b'a' + at as u8).to_string()}
                >
                    <kbd>{ letter }</kbd>
                    <span>{ lesson.texts.line(answer.text.get(lang)) }</span>
                    { Icon::Tick.html() }
                </button>
            </li>
        }
    };
    html! {
        <ol lang={lesson.lang_tag(lang)} class={classes!("lecture-options", many(question))}>
            { for controls.answer_order(question).into_iter().enumerate().map(option) }
        </ol>
    }
}
