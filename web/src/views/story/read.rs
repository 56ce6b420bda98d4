//! The text area of a lesson: the caption of a move or the text of a chapter, with its question and the reply.

use yew::prelude::*;
use zablab_lab::lesson::{Element, Node};
use zablab_lab::{Choice, Question, StoryView};
use zablab_view::{Lang, Text};

use super::WhyFold;
use super::prose::{formatted, is_long};
use super::rules::RuleCaption;
use super::scrolling::ScrollingText;
use super::story_words::Word;
use super::terms::with_issues;
use super::what_if;
use super::why::{result_details, scripts, why};
use crate::widgets::icon::Icon;
use crate::widgets::lesson_context::LessonContext;

/// Renders the lesson's current text, followed by `end`. An open question is placed below the scrolling part, so it stays
/// visible.
pub(super) fn read(lang: Lang, lesson: &LessonContext, story: &StoryView, end: Html) -> Html {
    let stem = |question: &Question| {
        let stem = question.stem.get(lang);
        lesson
            .texts
            .formula_lines
            .get(stem)
            .map_or_else(|| with_issues(stem), formatted)
    };
    let text = html! {
        <>
            if needs_remember(lang, story) {
                <h2 class="lead-in" lang={lang.tag()}>{ Word::Remember.get(lang) }</h2>
            }
            { chapter(lang, lesson, story) }
        </>
    };
    let text = match answered(story) {
        None => html! { <div>{ text }</div> },
        Some((question, given)) => {
            let asked = html! { <h2 class="asked">{ stem(question) }</h2> };
            let reply = html! {
                <div class="reply">
                    { given_answer(lang, lesson, given) }
                    { reply(lang, lesson, question, given) }
                </div>
            };
            // Below the text of a later chapter, the question would seem to be about that text.
            let shown = story.chapters.get(story.number.wrapping_sub(1));
            match shown.is_some_and(|it| it.id != question.at) {
                true => html! {
                    <>
                        <div class="earlier">{ asked }{ reply }</div>
                        <div>{ text }</div>
                    </>
                },
                false => html! {
                    <>
                        <div>{ text }{ asked }</div>
                        { reply }
                    </>
                },
            }
        }
    };
    html! {
        <>
            <ScrollingText lang={text_lang(lang, lesson, story)} moment={moment(story)}>
                { text }
                { end }
                if let Some(note) = &story.corrections_note {
                    <small class="corrections" lang={lang.tag()} data-kind="corrections">
                        { note.get(lang) }
                    </small>
                }
            </ScrollingText>
            if let Some(question) = story.question.as_ref().filter(|_| story.has_open_question()) {
                <h2 id="stem" lang={lesson.lang_tag(lang)}>{ stem(question) }</h2>
            }
        </>
    }
}

/// Whether the last text is headed "Remember", because it has no such label of its own.
pub(super) fn needs_remember(lang: Lang, story: &StoryView) -> bool {
    let has_label = |block: &Node| matches!(block, Node::Element(Element::Takeaway, inside) if inside.len() > 1);
    story.lesson && story.challenge.is_some() && !story.prose.get(lang).iter().any(has_label)
}

/// Whether the text belongs beside the stage where the window is wide enough.
pub(crate) fn has_long_text(lang: Lang, story: &StoryView, is_lecture: bool) -> bool {
    // A lecture makes room for the reply in advance, so that revealing it leaves the stage alone.
    let mut choices = story.question.iter().flat_map(|it| &it.answers);
    let given = answered(story).map(|(_, given)| given);
    let shown = given.or_else(|| choices.find(|it| it.right && is_lecture));
    is_long(nodes(lang, story)) || shown.is_some_and(|it| is_long(it.reply.get(lang)))
}

pub(super) fn answered(story: &StoryView) -> Option<(&Question, &Choice)> {
    Some((story.question.as_ref()?, &story.answer.as_ref()?.1))
}

/// The author's formatted text for this moment. It is empty if a plain text is shown instead.
fn nodes(lang: Lang, story: &StoryView) -> &[Node] {
    match story.consequence.is_some() || story.turn.is_some() {
        true => &[],
        false => split(lang, story).0,
    }
}

/// The text, and the scripts that close a lesson. Unfolded, they would halve its last picture.
fn split(lang: Lang, story: &StoryView) -> (&[Node], &[Node]) {
    match story.is_end {
        true => story.prose.split_off_scripts(lang),
        false => (story.prose.get(lang), &[]),
    }
}

/// Automatic captions, unlike the author's texts, are in the page's language, so they need no `lang` attribute.
pub(super) fn text_lang(
    lang: Lang,
    lesson: &LessonContext,
    story: &StoryView,
) -> Option<AttrValue> {
    let is_authors = !nodes(lang, story).is_empty() || story.answer.is_some();
    lesson.lang_tag(lang).filter(|_| is_authors)
}

pub(super) fn moment(story: &StoryView) -> (usize, usize, bool) {
    (story.number, story.moves.count, story.answer.is_some())
}

fn formatted_or_plain(nodes: &[Node], plain: &str) -> Html {
    match nodes {
        [] => html! { <p>{ with_issues(plain) }</p> },
        nodes => formatted(nodes),
    }
}

pub(super) fn chapter(lang: Lang, lesson: &LessonContext, story: &StoryView) -> Html {
    if lesson.why.open.is_some() {
        return html! { <WhyFold /> };
    }
    let fold = |details| match lesson.why.answers.is_empty() {
        true => result_details(lang, details),
        false => html! { <WhyFold /> },
    };
    let text = |text: &Text| formatted_or_plain(nodes(lang, story), text.get(lang));
    let is_of_move = story.consequence.is_none() && story.turn.is_none() && !story.here;
    let text = match (&story.consequence, &story.turn) {
        (Some(it), _) if it.is_success => {
            html! {
                <div class="success" data-kind="success">
                    { Icon::Tick.at(22) }
                    <div>
                        <h2>{ it.head.get(lang) }</h2>
                        { text(&it.text) }
                        { fold(&it.details) }
                    </div>
                </div>
            }
        }
        (Some(it), _) => {
            let in_lesson = lesson.own_run.as_ref().and_then(|it| it.in_lesson.as_ref());
            what_if::result(lang, it, fold(&it.details), in_lesson)
        }
        (None, Some(turn)) => html! {
            <>
                <h2>{ Word::YourTurn.get(lang) }</h2>
                { text(turn) }
            </>
        },
        (None, None) => html! {
            <>
                { text(&story.text) }
                { scripts(lang, story, split(lang, story).1) }
                { why(lang, story) }
            </>
        },
    };
    html! {
        <>
            <RuleCaption {is_of_move}>{ text }</RuleCaption>
            if story.consequence.is_none() {
                <WhyFold />
            }
        </>
    }
}

fn given_answer(lang: Lang, lesson: &LessonContext, given: &Choice) -> Html {
    let (mark, path) = match given.right {
        true => ("right-mark", "M3 8.5 6.500 12 13 4.500"),
        false => ("wrong-mark", "M4 4l8 8M12 4l-8 8"),
    };
    let label = match lesson.is_slide && given.right {
        true => Word::AnswerIs,
        false => Word::YouSaid,
    };
    html! {
        <p class="mine">
            <svg width="18" height="18" viewBox="0 0 16 16" aria-hidden="true">
                <path class={mark} d={path} />
            </svg>
            <span lang={lang.tag()}>
                { label.get(lang) }
                <span lang={lesson.lang_tag(lang)}>
                    { lesson.texts.line(given.text.get(lang)) }
                </span>
            </span>
        </p>
    }
}

pub(super) fn reply(
    lang: Lang,
    lesson: &LessonContext,
    question: &Question,
    given: &Choice,
) -> Html {
    let head = lesson.texts.line(question.head.get(lang));
    let why = formatted_or_plain(given.reply.get(lang), given.why.get(lang));
    match (question.head_is_answer, given.right) {
        (false, _) => html! {
            <>
                <h2>{ head }</h2>
                { why }
            </>
        },
        (true, false) => html! {
            <>
                { why }
                <h2>{ head }</h2>
            </>
        },
        // The heading would only repeat the answer that was given.
        (true, true) => why,
    }
}
