//! One client's console: its output, the lines that wait, and the field.

use std::rc::Rc;

use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;
use zablab_lab::{Action, ClientConsole, ConsoleLine, LineKind};

use super::field::{Keys, Pressed, complete, put, take_line, take_pasted};
use super::words::{self, Word};
use crate::base::lab_handle::LabHandle;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::destination::{Destination, LinkTo};
use crate::widgets::icon::Icon;
use crate::widgets::motion::SizeObserver;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) lab: LabHandle<u64>,
    pub(super) console: Rc<ClientConsole>,
    /// Whether this is the only console, in the full view.
    #[prop_or_default]
    pub(super) is_panel: bool,
}

#[component]
pub(super) fn Terminal(props: &Props) -> Html {
    let context = use_page_context();
    let (lang, console, view) = (context.lang, &props.console, &props.console.view);
    let (field, offered) = (use_node_ref(), use_state_eq(Vec::<String>::new));
    let keys = use_mut_ref(Keys::default);
    let log = use_scrolled_to_end((
        view.lines.last().cloned(),
        console.id,
        console.waiting.len(),
    ));
    let watch = !context.still;
    let enter = callback!(
        [offered, context.act, props.console],
        move |text: String| {
            offered.set(Vec::new());
            act.emit(Action::Type {
                client: console.name.clone(),
                text,
                watch,
            });
        }
    );
    let onkeydown = callback!([offered, enter, props.lab, props.console], move |event| {
        let pressed = keys.borrow_mut().press(&event, &console, &lab);
        match pressed {
            Pressed::Nothing => return,
            Pressed::Done => offered.set(Vec::new()),
            Pressed::Offered(names) => offered.set(names),
            Pressed::Entered(line) => enter.emit(line),
        }
        event.prevent_default();
    });
    let onpaste = callback!([enter], move |event: Event| {
        if let Some(text) = take_pasted(&event) {
            enter.emit(text);
        }
    });
    let submit = callback!([field], move |_: MouseEvent| {
        if let Some(input) = field.cast::<HtmlInputElement>() {
            enter.emit(take_line(&input));
        }
    });
    let tab = callback!(
        [field, offered, props.lab, props.console],
        move |_: MouseEvent| {
            if let Some(input) = field.cast()
                && let Pressed::Offered(names) = complete(&input, console.id, &lab)
            {
                offered.set(names);
            }
        }
    );
    let instead = callback!([field], move |line: String| {
        if let Some(input) = field.cast::<HtmlInputElement>() {
            put(&input, &line);
        }
    });
    // Below the stage, `data-id` tells the consoles apart.
    let id = |part: &str| {
        if props.is_panel {
            part.to_owned()
        } else {
            console.name.clone()
        }
    };
    let kind = |of_row: &'static str| if props.is_panel { "console" } else { of_row };
    let is_locked = context.lesson.is_locked;
    let waiting = |line: &String| {
        html! {
            <p class="cqueued" data-kind="console-waiting">
                { line.clone() }
                { " " }
                <small>{ Word::Waiting.get(lang) }</small>
            </p>
        }
    };
    html! {
        <div class="terminal">
            <div class="coutput">
                // A lesson's captions already tell a screen reader what its script does.
                <div
                    class="clog"
                    ref={log}
                    role="log"
                    aria-live={if view.history.is_empty() { "off" } else { "polite" }}
                    tabindex="0"
                    aria-label={words::output_of(lang, &console.name)}
                    data-kind={kind("console-log")}
                    data-id={id("log")}
                >
                    if view.lines.is_empty() && console.waiting.is_empty() {
                        <p class="ca">{ Word::Empty.get(lang) }</p>
                    }
                    { for view.lines.iter().map(|it| printed(&context, console, it, &instead)) }
                    { for console.waiting.iter().map(waiting) }
                </div>
                if !offered.is_empty() {
                    <p class="coffer" role="status" data-kind="console" data-id="offered">
                        { offered.join("  ") }
                    </p>
                }
            </div>
            <div class="cprompt">
                <label>
                    <span>{ view.prompt.trim_end() }</span>
                    <input
                        ref={field}
                        id={props.is_panel.then_some("console-line")}
                        type="text"
                        {onkeydown}
                        {onpaste}
                        onfocus={(!props.is_panel).then(|| context.ask(Action::Console(console.id)))}
                        disabled={is_locked}
                        placeholder={is_locked.then(|| Word::AnswerFirst.get(lang))}
                        autocomplete="off"
                        autocapitalize="off"
                        autocorrect="off"
                        spellcheck="false"
                        enterkeyhint="go"
                        aria-label={words::line_of(lang, &console.name)}
                        aria-describedby="console-hint"
                        data-kind={kind("console-line")}
                        data-id={id("line")}
                    />
                </label>
                // A phone has no Tab key. The field keeps the focus, so that the keyboard stays open.
                <button
                    type="button"
                    class="ctab"
                    tabindex="-1"
                    onclick={tab}
                    onmousedown={|event: MouseEvent| event.prevent_default()}
                    title={Word::Complete.get(lang)}
                    data-kind={kind("console-complete")}
                    data-id={id("complete")}
                >
                    { "Tab" }
                </button>
                if view.busy || !console.waiting.is_empty() {
                    <button
                        type="button"
                        onclick={context.ask(Action::Interrupt(console.id))}
                        title={Word::GiveUp.get(lang)}
                        aria-label={Word::GiveUp.get(lang)}
                        data-kind={kind("console-stop")}
                        data-id={id("stop")}
                    >
                        { Icon::Close.html() }
                    </button>
                }
                if props.is_panel {
                    <button
                        type="button"
                        onclick={submit}
                        title={Word::Enter.get(lang)}
                        aria-label={Word::Enter.get(lang)}
                        data-kind="console"
                        data-id="enter"
                    >
                        { Icon::Next.html() }
                    </button>
                }
            </div>
        </div>
    }
}

/// Scrolls an element to its end whenever its size or `content` changes.
#[hook]
fn use_scrolled_to_end<T: PartialEq + 'static>(content: T) -> NodeRef {
    let node = use_node_ref();
    use_effect_with((node.clone(), content), |(node, _)| {
        // A new observer reports once at its start.
        let observer = node.cast::<Element>().map(|it| {
            SizeObserver::of(
                &it,
                callback!([it], move |()| it.set_scroll_top(it.scroll_height())),
            )
        });
        move || drop(observer)
    });
    node
}

/// Renders one line of output. A hint is a button if it suggests a different command, and a link if
/// it leads to a lesson.
fn printed(
    context: &PageContext,
    console: &ClientConsole,
    line: &ConsoleLine,
    instead: &Callback<String>,
) -> Html {
    let class = match line.kind {
        LineKind::Entered => "ce",
        LineKind::Printed => "cp",
        LineKind::Refused => "cr",
        LineKind::Heard => "cevent",
        LineKind::Advice => "ca",
    };
    let (text, is_fresh) = (
        line.text.get(context.lang),
        line.number >= console.fresh_from,
    );
    let lesson = console.lessons.iter().find(|(it, _)| *it == line.number);
    let prompt_end = text.find("] ").filter(|_| line.kind == LineKind::Entered);
    html! {
        <p class={classes!(class, is_fresh.then_some("newest"))}>
            if let Some(other) = line.instead.clone() {
                <button
                    type="button"
                    class="btn"
                    onclick={instead.reform(move |_: MouseEvent| other.clone())}
                    data-kind="console"
                    data-id="instead"
                >
                    { text }
                </button>
            } else if let Some((_, id)) = lesson {
                { lesson_link(context, id, text) }
            } else if let Some((prompt, command)) = prompt_end.map(|at| text.split_at(at + 2)) {
                { prompt }
                <b>{ command }</b>
            } else {
                { text }
            }
        </p>
    }
}

/// A frame, a homework and the editor must stay open, so there the lesson gets a new tab.
fn lesson_link(context: &PageContext, id: &str, text: &str) -> Html {
    let (to, text) = (Destination::Lesson(id.to_owned()), text.to_owned());
    html! {
        if context.lesson.opens_lessons {
            <LinkTo {to} kind="console" id="lesson">{ text }</LinkTo>
        } else {
            <a href={to.href()} target="_blank" rel="noopener" data-kind="console" data-id="lesson">
                { text }
            </a>
        }
    }
}
