//! Renders the buttons that the lab gives a screen, and the answers to a question.

use web_sys::HtmlElement;
use yew::prelude::*;
use zablab_lab::{Activity, Button, Buttons, Lab, Question, ScreenKind, StoryView};
use zablab_view::Text;
use zablab_view::episodes::PhaseStrip;
use zablab_view::stage::StageLayout;

use super::erase::EraseLessonLink;
use super::faces::{Face, main_id};
use super::story_words::Word;
use super::{many, story_words as say, what_if};
use crate::base::lab_handle::LabHandle;
use crate::stage::sandbox::{WriteForm, WriteLink};
use crate::views::transport::speed;
use crate::widgets::context::{PageContext, set_to, toggle, use_page_context};
use crate::widgets::destination::in_this_tab;
use crate::widgets::icon::Icon;
use crate::widgets::requests::StoryRequest;

/// What a lesson, a task, the sandbox or a recording needs to render its controls.
#[derive(Clone, PartialEq)]
pub(crate) struct Controls {
    pub(crate) story: StoryView,
    pub(crate) buttons: Buttons,
    pub(crate) strip: Option<PhaseStrip>,
    /// The view that is shown, or `None` where there is no stage to switch.
    pub(crate) layout: Option<StageLayout>,
    pub(crate) activity: Activity,
    pub(crate) kind: ScreenKind,
    pub(crate) has_record: bool,
    pub(crate) is_review: bool,
    /// Whether a lecturer can go to any chapter.
    pub(crate) may_jump: bool,
    /// Whether a lecturer has hidden the text.
    pub(crate) hides_text: bool,
    /// The index of the selected answer in the lesson's file.
    pub(crate) chosen: Option<usize>,
    /// How sure the reader is of it, from 0 for a guess to 2.
    pub(crate) sure: Option<usize>,
    pub(crate) lab: LabHandle<u64>,
    pub(crate) on_story: Callback<StoryRequest>,
}

impl Controls {
    pub(super) fn answer_order(&self, question: &Question) -> Vec<usize> {
        let order = self
            .lab
            .ask(|lab| Some(lab.lesson()?.answer_order(question)));
        order.unwrap_or_default()
    }

    /// The answers, while a question is open.
    pub(super) fn answers(&self, context: &PageContext) -> Html {
        let (Some(question), None) = (&self.story.question, &self.story.answer) else {
            return Html::default();
        };
        let PageContext { lang, lesson, .. } = context;
        let option = |(place, at): (usize, usize)| {
            let id = char::from(b'a' + at as u8);
            let picked = self.chosen == Some(at);
            let onchange = self
                .on_story
                .reform(move |_: Event| StoryRequest::Choose(place));
            html! {
                <label class={classes!("opt", picked.then_some("sel"))} key={at}>
                    <input
                        type="radio"
                        name="answer"
                        value={id.to_string()}
                        checked={picked}
                        {onchange}
                        aria-checked={picked.to_string()}
                        data-kind="answer"
                        data-id={id.to_string()}
                    />
                    <kbd>{ char::from(b'A' + place as u8) }</kbd>
                    <span>{ lesson.texts.line(question.answers[at].text.get(*lang)) }</span>
                </label>
            }
        };
        html! {
            <div
                class={classes!("answers", many(question))}
                lang={lesson.lang_tag(*lang)}
                role="radiogroup"
                aria-labelledby="stem"
            >
                { for self.answer_order(question).into_iter().enumerate().map(option) }
            </div>
        }
    }

    /// The main button and the links beside it.
    pub(crate) fn act(&self, context: &PageContext) -> Html {
        let has_form = self.buttons.main == Button::WriteForm;
        let links = self
            .buttons
            .beside
            .iter()
            .map(|button| self.link(context, *button));
        html! {
            <div class={classes!("act", has_form.then_some("sandbox-act"))}>
                if has_form {
                    <WriteForm lab={self.lab.clone()} is_sandbox=true />
                } else {
                    { self.main_button(context) }
                }
                <div class="links">{ for links }</div>
            </div>
        }
    }

    /// This stays the same element as the lesson goes on, so that it keeps the focus.
    pub(crate) fn main_button(&self, context: &PageContext) -> Html {
        let main = self.buttons.main;
        let face = self.face(context, main);
        let label = self.main_label(context, &face);
        let next = Face {
            kind: "next",
            id: main_id(main),
            ..self.face(context, main)
        };
        let Face {
            kind,
            id,
            icon,
            onclick,
            ..
        } = match (self.activity, main) {
            (Activity::Recording(_), _) | (_, Button::GoBack(_) | Button::PlayFromStart) => face,
            // "Next" is ignored right after playback, when a press was meant to skip the animation.
            (
                Activity::OwnRun(_) | Activity::MapRun(_),
                Button::BackToLesson | Button::BackToMap,
            ) => Face {
                onclick: self.on_story.reform(|_| StoryRequest::Next),
                ..next
            },
            _ => Face { icon: None, ..next },
        };
        if let Some(href) = self.href(context, main) {
            // A reader who has come this far with the space bar expects it to work here too.
            let onkeydown = |event: KeyboardEvent| {
                if event.key() == " " {
                    event.prevent_default();
                    event.target_unchecked_into::<HtmlElement>().click();
                }
            };
            return html! {
                <a
                    {href}
                    class="btn primary onward"
                    onclick={in_this_tab(onclick)}
                    {onkeydown}
                    data-kind={kind}
                    data-id={id}
                >
                    { label }
                    { Icon::Next.html() }
                </a>
            };
        }
        html! {
            <button
                type="button"
                class={classes!("btn", (main != Button::Pause).then_some("primary"), "onward")}
                {onclick}
                aria-disabled={self.aria_disabled(main)}
                data-kind={kind}
                data-id={id}
            >
                { label }
                { icon.unwrap_or(Icon::Next).html() }
                if self.lab.ask(Lab::is_playing) && self.story.moves.hold_ms.is_some() {
                    <span class="wait-line">
                        <i />
                    </span>
                }
            </button>
        }
    }

    fn main_label(&self, context: &PageContext, face: &Face) -> Html {
        let (story, lesson, lang) = (&self.story, &context.lesson, context.lang);
        let two_lines = |above: &str, title: &str| {
            html! {
                <span>
                    <small>{ above }</small>
                    { title }
                </span>
            }
        };
        match self.buttons.main {
            Button::NextLesson if let Some(word) = &lesson.onward => {
                html! { <span>{ word.get(lang) }</span> }
            }
            _ if matches!(self.activity, Activity::Task(_)) => {
                html! { <span>{ &face.label }</span> }
            }
            Button::NextLesson if let Some(unit) = &lesson.unit => {
                let (above, title) = unit.onward(context);
                two_lines(&above, title)
            }
            Button::NextLesson if let Some(course) = story.next_course => {
                two_lines(Word::NextCourse.get(lang), course.title().get(lang))
            }
            Button::NextLesson if let Some(card) = &story.then => {
                two_lines(&say::next_lesson(lang, card.minutes), card.title.get(lang))
            }
            Button::BackToLesson | Button::BackToMap => {
                html! { <span data-kind={face.kind} data-id={face.id}>{ &face.label }</span> }
            }
            Button::NextReview => match context.progress.missed().count() {
                0 => two_lines(Word::Reviewed.get(lang), Word::ToLessons.get(lang)),
                1 if story.answer.as_ref().is_none_or(|(_, given)| !given.right) => {
                    two_lines(&say::left_to_review(lang, 1), Word::TryAgain.get(lang))
                }
                left => two_lines(&say::left_to_review(lang, left), Word::NextReview.get(lang)),
            },
            Button::Continue if !story.next.get(lang).is_empty() => {
                html! { <span lang={lesson.lang_tag(lang)}>{ story.next.get(lang) }</span> }
            }
            _ => html! { <span>{ &face.label }</span> },
        }
    }

    fn link(&self, context: &PageContext, button: Button) -> Html {
        let (story, lang) = (&self.story, context.lang);
        match button {
            Button::Hint => {
                let hints = Text::joined(story.hints.iter().cloned(), " ", "");
                match (&story.question, self.kind) {
                    (Some(asked), ScreenKind::Card) => {
                        html! { <span class="challenge">{ asked.hint.get(lang) }</span> }
                    }
                    (Some(asked), _) => html! { <Hint text={asked.hint.get(lang).to_owned()} /> },
                    (None, _) => html! { <Hint text={hints.get(lang).to_owned()} /> },
                }
            }
            Button::Confidence => self.confidence(context),
            Button::StartAgain => html! {
                <EraseLessonLink
                    label={self.face(context, button).label}
                    title={story.title.clone()}
                    on_story={&self.on_story}
                />
            },
            Button::WhatIf => what_if::link(lang),
            Button::OpenMap => what_if::map_link(lang, self.face(context, button).onclick),
            Button::Speed => speed(context, self.lab.ask(Lab::speed)),
            Button::WriteForm => {
                let is_second = story.sends || self.buttons.offers(Button::WriteSomething);
                html! { <WriteLink lab={self.lab.clone()} {is_second} /> }
            }
            _ if let Some(href) = self.href(context, button) => {
                let face = self.face(context, button);
                html! {
                    <a
                        {href}
                        class="link"
                        onclick={in_this_tab(face.onclick)}
                        data-kind={face.kind}
                        data-id={face.id}
                    >
                        { face.label }
                    </a>
                }
            }
            _ => self.button(context, button, "link"),
        }
    }

    /// A button with its icon and its label, which a narrow layout may hide.
    pub(crate) fn button(
        &self,
        context: &PageContext,
        button: Button,
        class: &'static str,
    ) -> Html {
        let Face {
            kind,
            id,
            icon,
            label,
            onclick,
        } = self.face(context, button);
        html! {
            <button
                type="button"
                {class}
                {onclick}
                title={icon.map(|_| label.clone())}
                aria-disabled={self.aria_disabled(button)}
                data-kind={kind}
                data-id={id}
            >
                { for icon.map(Icon::html) }
                <span>{ label }</span>
            </button>
        }
    }

    /// The step buttons. "Forward" comes last, so that it stays in place when others appear.
    pub(crate) fn steps(&self, context: &PageContext) -> Html {
        if self.buttons.has_transport() {
            return self.transport(context);
        }
        let step = |&button: &Button| {
            let Face {
                kind,
                id,
                icon,
                label,
                onclick,
            } = self.face(context, button);
            let (icon, disabled) = (icon.map(Icon::html), !self.buttons.offers(button));
            // In a lesson, scripts take the absence of this button for the end of the way.
            let is_marked = !disabled || matches!(self.activity, Activity::Recording(_));
            // The dots and the left arrow do the same, so this one is no Tab stop.
            let tabindex = (button == Button::ChapterBack).then_some("-1");
            html! {
                <button
                    key={if button == self.buttons.main { String::new() } else { format!("{kind} {id}") }}
                    type="button"
                    class="btn i"
                    {disabled}
                    {tabindex}
                    {onclick}
                    title={label.clone()}
                    data-kind={is_marked.then_some(kind)}
                    data-id={is_marked.then_some(id)}
                >
                    { for icon }
                    <span class="sr">{ label }</span>
                </button>
            }
        };
        html! { <div class="keys">{ for self.buttons.steps.iter().map(step) }</div> }
    }

    fn transport(&self, context: &PageContext) -> Html {
        let key = |&button: &Button| {
            let face = self.face(context, button);
            // Scripts let time pass in the sandbox by these released attributes.
            let is_next = button == Button::Play
                && matches!(self.buttons.main, Button::WriteForm | Button::PlayFromStart);
            html! {
                <button
                    type="button"
                    class="btn"
                    onclick={self.buttons.offers(button).then_some(face.onclick)}
                    title={face.label.clone()}
                    aria-disabled={self.aria_disabled(button)}
                    data-kind={face.kind}
                    data-id={face.id}
                >
                    <i data-kind={is_next.then_some("next")} data-id={is_next.then_some("story")}>
                        { for face.icon.map(Icon::html) }
                    </i>
                    <span>{ face.label }</span>
                </button>
            }
        };
        html! {
            <div class="playback" role="group" aria-label={Word::Playback.get(context.lang)}>
                { for self.buttons.steps.iter().map(key) }
            </div>
        }
    }

    /// Unlike `disabled`, this lets a button keep the focus.
    fn aria_disabled(&self, button: Button) -> Option<&'static str> {
        (!self.buttons.offers(button)).then_some("true")
    }

    fn confidence(&self, context: &PageContext) -> Html {
        let level = |(at, word): (usize, Word)| {
            html! {
                <button
                    type="button"
                    aria-pressed={(self.sure == Some(at)).to_string()}
                    onclick={self.on_story.reform(move |_| StoryRequest::Sure(at))}
                    data-kind="sure"
                    data-id={at.to_string()}
                >
                    { word.get(context.lang) }
                </button>
            }
        };
        html! {
            <div class="conf" role="group" aria-label={Word::HowSure.get(context.lang)}>
                { for [Word::Guess, Word::ThinkSo, Word::Sure].into_iter().enumerate().map(level) }
            </div>
        }
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct HintProps {
    pub(crate) text: AttrValue,
}

/// A link that shows the hint as an overlay, so that the layout does not shift.
#[component]
pub(crate) fn Hint(props: &HintProps) -> Html {
    let PageContext { lang, lesson, .. } = use_page_context();
    let (open, button) = super::terms::use_tooltip();
    html! {
        <>
            <button
                type="button"
                ref={button}
                class="link"
                aria-expanded={open.to_string()}
                onclick={toggle(&open)}
                onblur={set_to(&open, false)}
                onkeydown={super::terms::close_on_escape(&open)}
                data-kind="story"
                data-id="hint"
            >
                { Word::Hint.get(lang) }
            </button>
            <span class="tip" role="status">
                if *open {
                    <span lang={lesson.lang_tag(lang)}>{ &props.text }</span>
                }
            </span>
        </>
    }
}
