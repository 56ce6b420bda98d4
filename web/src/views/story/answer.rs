//! The question that a paused moment raises, and its answer, which takes the place of the text.

use web_sys::{Element, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;
use zablab_lab::navigation::Ui;
use zablab_lab::{Action, WhyAction, WhyAnswer, WhySentence};
use zablab_view::Lang;

use super::Link;
use super::terms::with_issues;
use crate::base::words::seconds;
use crate::browser::focus::focus_on;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::motion::is_still;
use crate::widgets::progress::in_next_frame;

crate::base::words::words! {
    Why: "Why?", "为什么？";
    Close: "Close", "收起";
    Another: "Another question", "换个问题";
    Testing: "Replaying the run to test each cause…", "正在重放，逐一检验起因…";
    ShowMe: "Show me", "演示给我看";
}

/// The first question, or the open one with its answer, the other questions and the other facts.
/// A lecture shows only the answer's sentences.
#[component]
pub(crate) fn WhyFold() -> Html {
    let context = use_page_context();
    let (lang, why) = (context.lang, &context.lesson.why);
    let (node, is_lecture) = (use_node_ref(), context.ui == Ui::Present);
    use_effect_with((node.clone(), why.open), |(node, open)| {
        if let Some(fold) = node.cast().filter(|_| open.is_some()) {
            show_beginning(&fold);
        }
    });
    let Some(shown) = why.answers.get(why.open.unwrap_or(0)) else {
        return Html::default();
    };
    let other = |(index, it): (usize, &WhyAnswer)| {
        html! {
            if why.open != Some(index) {
                <button
                    type="button"
                    onclick={ask(&context, WhyAction::Open(index))}
                    data-kind="why"
                    data-id={it.kind}
                >
                    { it.question.get(lang) }
                </button>
            }
        }
    };
    let toggle = why.open.map_or(WhyAction::Open(0), |_| WhyAction::Close);
    html! {
        <details
            class="folded-why asked-why"
            ref={node}
            open={why.open.is_some()}
            lang={lang.tag()}
        >
            <summary
                onclick={ask(&context, toggle)}
                data-kind="story"
                data-id="details"
                data-state={shown.kind}
                data-short={Word::Why.get(lang)}
            >
                { shown.question.get(lang) }
            </summary>
            if let Some(open) = why.open.filter(|_| is_lecture) {
                { lecture_tools(&context, open) }
                { sentences(&context, shown) }
            } else if why.open.is_some() {
                { sentences(&context, shown) }
                <div class="why-rest">
                    <div class="why-others">{ for why.answers.iter().enumerate().map(other) }</div>
                    if !why.details.is_empty() {
                        <p>{ with_issues(why.details.get(lang)) }</p>
                    }
                </div>
            }
        </details>
    }
}

/// The reader may have scrolled far down to reach the question.
fn show_beginning(fold: &Element) {
    super::scrolling::reveal(fold);
    // In the full view it is the whole column that scrolls.
    if let Ok(Some(_)) = fold.closest(".lessoncard")
        && let Some(question) = fold.first_element_child()
    {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        question.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// These share the line of the question, because the answer needs the other three.
fn lecture_tools(context: &PageContext, open: usize) -> Html {
    let (lang, answers) = (context.lang, &context.lesson.why.answers);
    let next = (open + 1) % answers.len();
    html! {
        <div class="why-tools">
            if answers[open].has_other_run {
                { show_me(context) }
            }
            if next != open {
                <button
                    type="button"
                    class="link"
                    title={answers[next].question.get(lang).to_owned()}
                    onclick={ask(context, WhyAction::Open(next))}
                    data-kind="why"
                    data-id={answers[next].kind}
                >
                    { Word::Another.get(lang) }
                </button>
            }
            <button
                type="button"
                class="link"
                onclick={ask(context, WhyAction::Close)}
                data-kind="story"
                data-id="close-why"
            >
                { Word::Close.get(lang) }
            </button>
        </div>
    }
}

/// The fold is rendered anew in another place, so the keyboard's focus has to follow it.
fn ask(context: &PageContext, action: WhyAction) -> Callback<MouseEvent> {
    callback!([context.act], move |event: MouseEvent| {
        event.prevent_default();
        act.emit(Action::Why(action));
        if event.detail() == 0 {
            in_next_frame(|| focus_on(".asked-why > summary, [data-id=undo]"));
        }
    })
}

/// The third sentence arrives later, so a screen reader is told of it.
fn sentences(context: &PageContext, answer: &WhyAnswer) -> Html {
    let (lang, count) = (context.lang, answer.sentences.len());
    let paragraph = |(index, it): (usize, &WhySentence)| {
        html! {
            <p>
                { it.text.get(lang) }
                { " " }
                if context.ui != Ui::Present {
                    if answer.has_other_run && index + 1 == count {
                        { show_me(context) }
                    }
                    { links(context, it) }
                }
            </p>
        }
    };
    html! {
        <div class="why-answer" aria-live="polite" aria-busy={answer.is_testing.to_string()}>
            { for answer.sentences.iter().enumerate().map(paragraph) }
            if answer.is_testing {
                <p class="why-testing">{ Word::Testing.get(lang) }</p>
            }
        </div>
    }
}

fn show_me(context: &PageContext) -> Html {
    html! {
        <button
            type="button"
            class={classes!("why-show", (context.ui == Ui::Present).then_some("link"))}
            onclick={ask(context, WhyAction::ShowOtherRun { watch: !is_still() })}
            data-kind="story"
            data-id="show-other-run"
        >
            { Word::ShowMe.get(context.lang) }
        </button>
    }
}

fn links(context: &PageContext, it: &WhySentence) -> Html {
    let (lang, mut places) = (context.lang, it.places.clone());
    // Of the actions of one moment, the last shows them all.
    places.reverse();
    places.dedup_by_key(|(_, at)| seconds(at.0));
    let links = places.iter().rev().map(|(steps, at)| {
        html! {
            <button
                type="button"
                onclick={context.ask(Action::Why(WhyAction::Show(*steps)))}
                title={lang.pick("Show this moment", "查看这一时刻")}
                data-kind="why-step"
                data-id={steps.to_string()}
            >
                { seconds(at.0) }
            </button>
        }
    });
    html! {
        <>
            { for links }
            if let Some(rule) = it.rule {
                <Link href={format!("#rules={}", rule.id())}>
                    { lang.pick("Rule: ", "查看规则：") }{ rule.name(lang) }
                </Link>
            }
        </>
    }
}
