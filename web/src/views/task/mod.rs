//! The screen of a task. It replaces the lesson's chapters while the reader works on the task. It is laid out like this:
//!
//! ```text
//!   Task  title                               goals      state, faults
//!   the stage, whose objects open menus with the actions that the task allows
//!   a caption of what happened, or a hint                let time pass; skip, undo, hint
//!   the instructions, until the task is solved
//!   the actions so far                                   step back, restart, back to the lesson
//! ```

mod footer;
mod status;
mod words;

use yew::prelude::*;
use zablab_lab::Lab;
use zablab_lab::task::{TaskAction, TaskView};
use zablab_lab::{Action, Button, ClientId, ServerId};
use zablab_view::{Lang, Target};

use self::words::Word;
use crate::browser::styles;
use crate::views::story::{Controls, ScrollingText, formatted, result_details, what_if};
use crate::widgets::context::{PageContext, set_to, toggle, use_page_context};
use crate::widgets::icon::Icon;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) task: TaskView,
    pub(crate) controls: Controls,
    pub(crate) is_typed: bool,
    pub(crate) pictures: Html,
    /// In an embedded page, the URL that opens the full page.
    pub(crate) whole: Option<String>,
}

/// Everything below the top bar.
#[component]
pub(crate) fn TaskScreen(props: &Props) -> Html {
    styles::load_once(
        "task",
        include_str!("../../../../static/styles/features/task.css"),
    );
    let (context, task) = (use_page_context(), &props.task);
    let (is_hint_open, hint_index) = (use_state_eq(|| false), use_state_eq(|| 0_usize));
    // An open hint covers the caption, so close the hint when that changes: the run has advanced,
    // or the solution is shown.
    let close_hint = is_hint_open.setter();
    use_effect_with(
        (props.controls.story.moves.count, task.shows_solution),
        move |_| {
            close_hint.set(false);
        },
    );
    let news = match *is_hint_open {
        true => Some(hint(&context, task, &hint_index)),
        false => news(&context, props),
    };
    let text = match task.is_solved {
        true => success(&context, props),
        false => with_instructions(&context, props, news),
    };
    html! {
        <main
            class="page task"
            data-kind="task"
            data-state={if task.is_solved { "solved" } else { "open" }}
        >
            <div class="title-row">
                <h1 class="story-title">
                    <span class="task-badge">{ Word::Task.get(context.lang) }</span>
                    { " " }
                    <span lang={context.lesson.lang_tag(context.lang)}>
                        { task.title.get(context.lang) }
                    </span>
                </h1>
                { props.controls.switch_in_frame(&context, props.whole.as_deref()) }
                { status::status(&context, task) }
            </div>
            <div class="views">{ props.pictures.clone() }</div>
            <section class="tell">
                <div class="read" data-kind="caption" data-id="story">
                    <ScrollingText
                        moment={(props.controls.story.number, props.controls.story.moves.count, *is_hint_open)}
                    >
                        { text }
                    </ScrollingText>
                </div>
                { buttons(&context, &props.controls, &is_hint_open) }
            </section>
            { footer::footer(&context, props) }
        </main>
    }
}

fn buttons(
    context: &PageContext,
    controls: &Controls,
    is_hint_open: &UseStateHandle<bool>,
) -> Html {
    let beside = controls.buttons.beside.iter().map(|&button| match button {
        Button::Hint => {
            let face = controls.face(context, button);
            html! {
                <button
                    type="button"
                    class="btn"
                    onclick={toggle(is_hint_open)}
                    aria-expanded={is_hint_open.to_string()}
                    data-kind={face.kind}
                    data-id={face.id}
                >
                    { for face.icon.map(Icon::html) }
                    <span>{ face.label }</span>
                </button>
            }
        }
        _ => controls.button(context, button, "btn"),
    });
    html! {
        <div class="act">
            { controls.main_button(context) }
            <div class="task-buttons">{ for beside }</div>
        </div>
    }
}

fn success(context: &PageContext, props: &Props) -> Html {
    let (lang, task) = (context.lang, &props.task);
    let head = match task.faults_max {
        _ if task.shows_solution => Word::OneSolution.get(lang).to_owned(),
        Some(0) => Word::Solved.get(lang).to_owned(),
        _ => words::solved_with(lang, task.faults),
    };
    let explanation = Some(task.explanation.get(lang)).filter(|it| !it.is_empty());
    html! {
        <div class="success" data-kind="success">
            { Icon::Tick.at(22) }
            <div>
                <h2>{ head }</h2>
                <p lang={explanation.and(context.lesson.lang_tag(lang))}>
                    { explanation.map_or_else(|| caption(lang, props).into(), with_code) }
                </p>
            </div>
        </div>
    }
}

/// The instructions become smaller and move below any news, so that a low box shows the news first.
fn with_instructions(context: &PageContext, props: &Props, news: Option<Html>) -> Html {
    let (lang, task) = (context.lang, &props.task);
    let how_to = match task.is_at_start && news.is_none() {
        false => String::new(),
        true if task.shows_solution => Word::SolutionPlays.get(lang).to_owned(),
        true if props.is_typed => Word::HowToType.get(lang).to_owned(),
        true => props.controls.lab.ask(|lab| invitation(lang, lab)),
    };
    html! {
        <>
            if let Some(news) = news {
                <div class="task-news">{ news }</div>
            }
            <div class="task-instructions" lang={context.lesson.lang_tag(lang)}>
                { formatted(task.prose.get(lang)) }
            </div>
            { note(&how_to) }
        </>
    }
}

/// What has just happened, or why the attempt cannot go on.
fn news(context: &PageContext, props: &Props) -> Option<Html> {
    let (lang, task) = (context.lang, &props.task);
    if let Some(problem) = &task.problem {
        return Some(html! {
            <>
                <p>{ problem.get(lang) }</p>
                { note(Word::DoesNotCount.get(lang)) }
            </>
        });
    }
    if let Some(end) = task.dead_end {
        let (line, goal) = (&task.actions[end.action].label, &task.goals[end.goal].label);
        let why = words::dead_end(lang, line.get(lang), goal.get(lang));
        return Some(html! { <p role="alert" data-kind="task" data-id="dead-end">{ why }</p> });
    }
    // The consoles of a typed task show what happens.
    if task.is_at_start || props.is_typed && !task.shows_solution {
        return None;
    }
    let below = match task {
        _ if task.shows_solution => Word::SolutionPlays.get(lang),
        _ if task.is_quiet => Word::Quiet.get(lang),
        _ => "",
    };
    Some(html! {
        <>
            if let Some(it) = &props.controls.story.consequence {
                { what_if::result(lang, it, result_details(lang, &it.details), None) }
            } else {
                <p>{ caption(lang, props) }</p>
            }
            { note(below) }
        </>
    })
}

fn caption(lang: Lang, props: &Props) -> &str {
    match props.task.is_request_waiting {
        true => Word::RequestWaits.get(lang),
        false => props.controls.story.text.get(lang),
    }
}

fn note(text: &str) -> Html {
    html! {
        if !text.is_empty() {
            <small class="task-note">{ text }</small>
        }
    }
}

/// A setting is plain text, but a command in it may stand between backticks.
fn with_code(text: &str) -> Html {
    if text.matches('`').count() % 2 == 1 {
        return text.into();
    }
    let part = |(at, part): (usize, &str)| {
        html! {
            if at % 2 == 1 {
                <code>{ part }</code>
            } else {
                { part }
            }
        }
    };
    text.split('`').enumerate().map(part).collect()
}

/// Names only what has a menu in this task.
fn invitation(lang: Lang, lab: &Lab) -> String {
    let (frame, has) = (lab.frame(), |target| lab.has_menu(&target));
    let things = [
        (Word::Vault, !frame.backups.is_empty() && has(Target::Vault)),
        (
            Word::Server,
            frame.servers.iter().any(|it| has(Target::Server(it.id))),
        ),
        (Word::Client, has(Target::Client(ClientId(0)))),
        (Word::Link, has(Target::Link(ServerId(1), ServerId(2)))),
    ];
    let names = things.iter().filter(|(_, has_menu)| *has_menu);
    let names: Vec<&str> = names.map(|(name, _)| name.get(lang)).collect();
    match &names[..] {
        [] => String::new(),
        [only] => words::how_to(lang, only),
        [first @ .., last] => {
            let first = first.join(lang.pick(", ", "、"));
            words::how_to(lang, &[&first, lang.pick(" or ", "或"), last].concat())
        }
    }
}

/// One hint at a time. The solution is offered after the last one.
fn hint(context: &PageContext, task: &TaskView, index: &UseStateHandle<usize>) -> Html {
    let (lang, count) = (context.lang, task.hints.len());
    let at = **index % count.max(1);
    let link = |id: &'static str, word: Word, onclick: Callback<MouseEvent>| {
        html! {
            <button type="button" class="link" {onclick} data-kind="task" data-id={id}>
                { word.get(lang) }
            </button>
        }
    };
    let solution = Action::Task(TaskAction::ShowSolution {
        watch: !context.still,
    });
    let another = if at + 1 < count {
        Word::NextHint
    } else {
        Word::FirstHint
    };
    html! {
        <div class="task-hint" role="status" data-kind="hint">
            if let Some(hint) = task.hints.get(at) {
                <p lang={context.lesson.lang_tag(context.lang)}>{ with_code(hint.get(lang)) }</p>
            }
            <div
                class="links"
            >
                if count > 1 {
                    { link("next-hint", another, set_to(index, at + 1)) }
                }
                if task.has_solution && at + 1 >= count {
                    { link("solution", Word::ShowSolution, context.ask(solution)) }
                }
            </div>
        </div>
    }
}
