//! What a student sees in addition to the lesson when doing homework: the name form, the top bar, and the receipt after
//! handing in.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::homework::{Assignment, Homework};
use zablab_view::{Lang, Text};

use super::assigned::{HostStorage, Receipt, name_of_file};
use super::words::{self, Word};
use super::{HomeworkRequest, adopt_style};
use crate::base::words::Word as PageWord;
use crate::browser::focus::focus_on;
use crate::browser::host;
use crate::widgets::context::use_page_context;
use crate::widgets::icon::{Icon, icon_button, logo};
use crate::widgets::sheet::{Sheet, close, use_sheet};

#[derive(PartialEq, Properties)]
pub(crate) struct FormProps {
    pub(crate) homework: Rc<Homework>,
    /// The name that was typed last and, if it was rejected, the reason.
    pub(crate) typed: (String, Option<Text>),
    pub(crate) ask: Callback<HomeworkRequest>,
}

#[component]
pub(crate) fn NameForm(props: &FormProps) -> Html {
    let lang = use_page_context().lang;
    let name = use_state(|| props.typed.0.clone());
    let onsubmit = callback!([props.ask, name], move |event: SubmitEvent| {
        event.prevent_default();
        ask.emit(HomeworkRequest::Begin((*name).clone()));
    });
    let oninput = callback!([name], move |event: InputEvent| {
        name.set(event.target_unchecked_into::<HtmlInputElement>().value());
    });
    use_effect_with((), |()| {
        // An embedded page must not take the focus from its host.
        if host::window().is_none() {
            focus_on("#student");
        }
    });
    let (lesson, refusal) = (props.homework.lesson(), props.typed.1.as_ref());
    html! {
        <main class="name-form">
            <form {onsubmit}>
                <p>
                    <span class="homework-pill">{ Word::Homework.get(lang) }</span>
                    { words::contents(lang, &props.homework) }
                </p>
                <h1 lang={lesson.lang_tag(lang).to_owned()}>{ lesson.title().get(lang) }</h1>
                <label for="student">{ Word::YourName.get(lang) }</label>
                <div>
                    <input
                        id="student"
                        type="text"
                        value={(*name).clone()}
                        {oninput}
                        autocomplete="off"
                        spellcheck="false"
                        aria-describedby="about-student"
                        aria-invalid={refusal.is_some().to_string()}
                        data-kind="field"
                        data-id="student"
                    />
                    <button type="submit" class="btn primary" data-kind="homework" data-id="begin">
                        { Word::Begin.get(lang) }
                        { Icon::Next.html() }
                    </button>
                </div>
                <p class="refusal" role="alert">{ refusal.map(|it| it.get(lang)) }</p>
                <p id="about-student">{ Word::AboutName.get(lang) }</p>
                <p>{ Word::Rules.get(lang) }</p>
                <p>{ Word::AboutStorage.get(lang) }</p>
            </form>
        </main>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct BarProps {
    /// `None` until the student has entered a name.
    pub(crate) work: Option<Rc<Assignment>>,
    pub(crate) part: usize,
    /// `None` if the browser stores the work.
    pub(crate) storage: Option<HostStorage>,
    pub(crate) receipt: Receipt,
    pub(crate) ask: Callback<HomeworkRequest>,
    pub(crate) on_lang: Callback<MouseEvent>,
    pub(crate) on_theme: Callback<MouseEvent>,
}

/// The homework's top bar. It replaces the normal one, so the student cannot reach the lesson list, the editor or other
/// views.
#[component]
pub(crate) fn Bar(props: &BarProps) -> Html {
    adopt_style();
    let context = use_page_context();
    let (lang, node) = (context.lang, use_sheet(props.receipt.calls));
    html! {
        <>
            <header class="top homework-bar">
                <span class="brand">
                    { logo() }
                    <span>{ "ZabLab" }</span>
                </span>
                if let Some(work) = &props.work {
                    <button
                        type="button"
                        class="tool student"
                        disabled={props.storage.is_some()}
                        onclick={props.ask.reform(|_| HomeworkRequest::OtherName)}
                        title={Word::OtherName.get(lang)}
                        data-kind="homework"
                        data-id="student"
                    >
                        <span>{ work.student().name() }</span>
                    </button>
                    { parts(lang, work, props) }
                    <button
                        type="button"
                        class={classes!("btn", work.progress().is_complete().then_some("complete"))}
                        onclick={props.ask.reform(|_| HomeworkRequest::HandIn)}
                        aria-haspopup="dialog"
                        data-kind="homework"
                        data-id="hand-in"
                    >
                        { Word::HandIn.get(lang) }
                    </button>
                    { receipt(lang, work, props, node) }
                }
                <button
                    type="button"
                    class="tool"
                    onclick={props.on_lang.clone()}
                    lang={lang.other().tag()}
                    data-kind="tool"
                    data-id="lang"
                >
                    { context.word(PageWord::OtherLanguage) }
                </button>
                { icon_button("tool", Icon::Theme.html(), context.word(PageWord::Theme), "tool", "theme", props.on_theme.clone()) }
            </header>
            if props.part == 0 && props.work.as_ref().is_some_and(|it| it.has_outdated_solution()) {
                <aside class="homework-changed" aria-label={Word::Task.get(lang)}>
                    <p role="status" data-kind="homework" data-id="changed">
                        { Word::TaskHasChanged.get(lang) }
                    </p>
                </aside>
            }
        </>
    }
}

/// The buttons that switch between the lesson and the practice questions, each with its progress.
fn parts(lang: Lang, work: &Assignment, props: &BarProps) -> Html {
    let progress = work.progress();
    let button = |id: &'static str, word: Word, (done, all): (usize, usize), part: usize| {
        let is_shown = (part == 0) == (props.part == 0);
        html! {
            <button
                type="button"
                class="tool"
                aria-current={is_shown.then_some("step")}
                onclick={props.ask.reform(move |_| HomeworkRequest::Part(part))}
                data-kind="homework"
                data-id={id}
            >
                { word.get(lang) }
                if done == all {
                    { Icon::Tick.html() }
                    <span class="sr">{ Word::Done.get(lang) }</span>
                } else {
                    <small>{ format!("{done}/{all}") }</small>
                }
            </button>
        }
    };
    // Once all practice questions are answered, the practice button cycles through them, so their answers can be reviewed.
    let practice = work
        .next_practice()
        .unwrap_or(props.part % progress.practice.1.max(1) + 1);
    html! {
        <nav aria-label={Word::Homework.get(lang)}>
            { button("lesson", Word::Lesson, progress.of_lesson(), 0) }
            if progress.practice.1 > 0 {
                { button("practice", Word::Practice, progress.practice, practice) }
            }
        </nav>
    }
}

fn receipt(lang: Lang, work: &Assignment, props: &BarProps, node: NodeRef) -> Html {
    let progress = work.progress();
    let count = |word: Word, (done, all): (usize, usize)| {
        html! {
            if all > 0 {
                <dt>{ word.get(lang) }</dt>
                <dd>{ words::answered(lang, done, all) }</dd>
            }
        }
    };
    let asks = props.receipt.asks;
    let said = |word: Word| word.get(lang).to_owned();
    let (title, text) = match props.storage {
        None => (
            Word::FileSaved,
            words::send_file(lang, &name_of_file(work, lang)),
        ),
        Some(HostStorage::Failed) => (Word::NotHandedIn, said(Word::PlatformLacksIt)),
        Some(_) if asks => (Word::HandInEarly, said(Word::EndsAttempt)),
        Some(HostStorage::Pending) => (Word::HandIn, said(Word::WaitingForPlatform)),
        Some(_) => (Word::HandedIn, said(Word::PlatformHasIt)),
    };
    let unfinished = match props.storage {
        None => Word::NotComplete,
        Some(_) => Word::FinishInThisVisit,
    };
    let button =
        |id: &'static str, class: &'static str, word: Word, onclick: Callback<MouseEvent>| {
            html! {
                <button type="button" {class} {onclick} data-kind="homework" data-id={id}>
                    { word.get(lang) }
                </button>
            }
        };
    let save_file = |class| {
        let onclick = props.ask.reform(|_| HomeworkRequest::SaveFile);
        button("save-file", class, Word::SaveFile, onclick)
    };
    let sheet = node.clone();
    html! {
        <Sheet {node} id="receipt" title={title.get(lang)}>
            <p role="status">{ text }</p>
            <dl>
                <dt>{ Word::Name.get(lang) }</dt>
                <dd>{ work.student().name() }</dd>
                { count(Word::Questions, progress.questions) }
                if let Some(is_solved) = progress.is_solved {
                    <dt>{ Word::Task.get(lang) }</dt>
                    <dd>
                        { if is_solved { Word::Solved.get(lang) } else { Word::NotSolved.get(lang) } }
                    </dd>
                }
                { count(Word::Practice, progress.practice) }
            </dl>
            if props.storage == Some(HostStorage::Failed) {
                <p>{ save_file("btn primary") }</p>
            } else if asks {
                <p class="receipt-buttons">
                    { button("keep-working", "btn primary", Word::KeepWorking, Callback::from(move |_| close(&sheet))) }
                    { button("hand-in-anyway", "btn", Word::HandInAnyway, props.ask.reform(|_| HomeworkRequest::HandInAnyway)) }
                </p>
            } else {
                if !progress.is_complete() {
                    <p>{ unfinished.get(lang) }</p>
                }
                if props.storage.is_some() {
                    <p>{ Word::KeepCopy.get(lang) }</p>
                    <p>{ save_file("btn") }</p>
                }
            }
        </Sheet>
    }
}
