//! The lesson list, a dialog that covers the page. It shows the short route and the courses, then
//! the myths and the defects, then the sandbox (a run without a lesson) and the reader's lessons.
//!
//! Typing searches, Enter opens the first result, the arrow keys move through the list, and Escape closes it.

mod answers;
mod courses;
mod emblems;
mod gallery_words;
mod glossary;
mod index;
mod lesson_file;
mod log;
mod practice;
mod results;
mod resume;
mod row;
mod rules;
mod sandbox;
mod shelves;
mod teaching;

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_book::rules::Sought;
use zablab_book::site::catalogue::{errors_title, questions_title};
use zablab_lab::course::Lecture;
use zablab_lab::navigation::Overlay;
use zablab_lab::practice::is_sought;
use zablab_lab::search::{PageTool, PastedLog, QUERY_MAX, seeks_teaching};
use zablab_view::Lang;
use zablab_view::rules::Clause;

use self::courses::Courses;
use self::gallery_words::Word;
use self::index::IndexState;
use self::log::Log;
use self::sandbox::Sandbox;
use crate::browser::focus::{find_all, focus, focus_on};
use crate::browser::listen::{is_composing, pasted_text};
use crate::browser::styles;
use crate::menus::header::{Header, Word as HeaderWord};
use crate::sources::lesson_source::bundled;
use crate::widgets::context::{Layout, PageContext, use_page_context};
use crate::widgets::destination::Destination;
use crate::widgets::icon::Icon;
use crate::widgets::sheet::{Sheet, use_controlled_sheet};

pub(crate) use resume::resume_line;

/// From this window width in pixels, the lesson list has three columns. `static/styles/features/list.css` has the same number.
const THREE_COLUMNS: u32 = 1000;

pub(crate) fn overlay_title(overlay: &Overlay, lang: Lang) -> &'static str {
    match overlay {
        Overlay::List => HeaderWord::Lessons,
        Overlay::Search(_) => HeaderWord::Search,
        Overlay::Glossary(_) => HeaderWord::Glossary,
        Overlay::Rules(_) => return zablab_book::rules::title(lang),
    }
    .get(lang)
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// `None` while the dialog is closed.
    pub(crate) overlay: Option<Overlay>,
    pub(crate) on_search: Callback<String>,
    /// The id of the bundled lesson that is open behind the list.
    pub(crate) shown: Option<String>,
    /// The clauses of the rules that the open run lacks.
    pub(crate) struck: Vec<&'static Clause>,
    pub(crate) on_lang: Callback<MouseEvent>,
    pub(crate) on_theme: Callback<MouseEvent>,
}

/// The list's dialog. It keeps the expanded sections while it is closed, so the browser's Back button
/// returns to the list as it was. Opening the list anew creates a new component, which starts empty.
#[component]
pub(crate) fn Gallery(props: &Props) -> Html {
    styles::load_once(
        "list",
        concat!(
            include_str!("../../../../static/styles/features/list.css"),
            include_str!("../../../../static/styles/features/search.css")
        ),
    );
    let context = use_page_context();
    let lang = context.lang;
    let (node, on_close) = use_controlled_sheet(
        props.overlay.is_some(),
        context.visit(Destination::BehindList),
    );
    let (query, term) = match &props.overlay {
        Some(Overlay::Search(query)) => (query.clone(), None),
        Some(Overlay::Glossary(term)) => (String::new(), Some(term.clone())),
        _ => (String::new(), None),
    };
    let is_search = matches!(props.overlay, Some(Overlay::Search(_)));
    use_effect_with(is_search, |is_search| {
        if *is_search {
            focus_field();
        }
    });
    let reference = props
        .overlay
        .as_ref()
        .filter(|it| matches!(it, Overlay::Glossary(_) | Overlay::Rules(_)));
    let title = reference.map_or(Word::Gallery.get(lang), |it| overlay_title(it, lang));
    let log = use_state(|| None);
    let is_waiting = is_search && matches!(*log, Some(Log::Waiting(_)));
    let index = index::use_index(is_waiting || !query.trim().is_empty());
    // Otherwise an index that arrives late would reopen a search that the reader has left.
    let can_read = is_search && index == IndexState::Whole;
    log::use_reading(&log, can_read, &props.on_search);
    let findings = match &*log {
        Some(Log::Read(findings)) if is_search && findings.offers(&query) => Some(findings),
        _ => None,
    };
    let on_text = callback!([log, props.on_search], move |text: String| {
        let is_log = text.len() > QUERY_MAX;
        // The field is emptied first, because reading a log may fill it at once.
        on_search.emit(if is_log { String::new() } else { text.clone() });
        log.set(is_log.then(|| Log::Waiting(Rc::new(PastedLog::new(&text)))));
    });
    let lectures = Lecture::sought(&query);
    // No lesson is about lectures, so any that is found merely shares a word with the query.
    let found = results::use_search(&query, index).filter(|_| lectures.is_empty());
    let seeks_practice = is_sought(&query);
    let tools = PageTool::sought(&query);
    let seeks_teaching = seeks_teaching(&query);
    let has_results = found.as_deref().is_some_and(results::has_results);
    let rule = Sought::by(&query);
    let seeks_rule = rule.is_some_and(|it| it.is_certain || !has_results);
    let has_tools = !(tools.is_empty() && lectures.is_empty());
    let seeks_more = seeks_rule || seeks_practice || seeks_teaching || has_tools;
    let has_verdict = found.is_some() && !seeks_more;
    let status = match (index.status(lang), findings, &found) {
        (Some(status), ..) if has_verdict || is_waiting => status.to_owned(),
        (_, Some(findings), _) => log::status(lang, findings),
        (_, _, Some(found)) if has_verdict => results::status(lang, found, &query),
        _ => String::new(),
    };
    // No autofocus on a phone, where the on-screen keyboard would cover half of the list.
    let calm = context.layout == Layout::Phone || reference.is_some();
    let head = html! {
        <>
            <Header
                is_compact={context.width < 760}
                on_lang={&props.on_lang}
                on_theme={&props.on_theme}
            />
            if props.overlay == Some(Overlay::List) {
                { resume_line(&context, "gallery") }
            }
            { field(&context, !calm, &query, &on_text) }
        </>
    };
    let (cards, shown) = (bundled::library().cards(), props.shown.clone());
    html! {
        <Sheet {node} id="gallery" {title} {head} {calm} {on_close}>
            <div class="list-body" onkeydown={walk}>
                <p class="list-status" role="status">{ status }</p>
                if index == IndexState::Failed && (has_verdict || is_waiting) {
                    { index::retry_button(lang) }
                }
                if let Some(findings) = findings {
                    { log::others(lang, findings, &query, &props.on_search) }
                }
                if has_tools {
                    { results::tools(lang, &tools, &lectures) }
                }
                if seeks_teaching {
                    { teaching::results(lang) }
                }
                if seeks_practice {
                    { practice::results(&context) }
                }
                if let Some(rule) = rule {
                    { rules::result(lang, rule) }
                }
                if let Some(term) = term {
                    <glossary::Glossary {term} />
                } else if let Some(Overlay::Rules(place)) = &props.overlay {
                    <rules::Rules place={place.clone()} struck={props.struck.clone()} />
                } else if let Some(found) = found.filter(|_| has_results) {
                    { results::list(&context, &cards, &found, shown.as_deref()) }
                } else if !seeks_more {
                    { courses::shortcuts(&context, &cards) }
                    <div class="list-columns">
                        <Courses shown={shown.clone()} />
                        <div>
                            { shelves::shelves(lang, &cards, shown.as_deref()) }
                            { answers::book_link(lang, "questions", questions_title(lang)) }
                            { answers::book_link(lang, "errors", errors_title(lang)) }
                            <Sandbox />
                        </div>
                    </div>
                }
            </div>
        </Sheet>
    }
}

fn focus_field() {
    focus_on("[data-kind=gallery][data-id=filter]");
}

/// The search field. Enter opens the best result.
fn field(context: &PageContext, autofocus: bool, query: &str, on_text: &Callback<String>) -> Html {
    let lang = context.lang;
    let oninput = on_text
        .reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let onpaste = callback!([on_text], move |event: Event| {
        // The field would lose a log's line breaks, and be slow to lay out so much text.
        if let Some(log) = pasted_text(&event).filter(|text| text.len() > QUERY_MAX) {
            event.prevent_default();
            on_text.emit(log);
        }
    });
    let onkeydown = callback!([context.go], move |event: KeyboardEvent| {
        // The field can be ahead of the last render, if the reader types quickly.
        let typed = event.target_unchecked_into::<HtmlInputElement>().value();
        match event.key().as_str() {
            // While a Chinese word is being composed, these keys belong to the input method.
            _ if is_composing(&event) => {}
            "Enter" if let Some(first) = results::first(&typed, lang) => {
                // Otherwise this Enter would also press the button that gets the focus when the lesson list closes.
                event.prevent_default();
                go.emit(first);
            }
            "ArrowDown" => walk(event),
            _ => {}
        }
    });
    html! {
        <label class="list-find">
            { Icon::Find.html() }
            <span class="sr">{ Word::Search.get(context.lang) }</span>
            <input
                type="search"
                value={query.to_owned()}
                placeholder={Word::Example.get(context.lang)}
                {oninput}
                {onpaste}
                {onkeydown}
                {autofocus}
                autocomplete="off"
                spellcheck="false"
                data-kind="gallery"
                data-id="filter"
            />
        </label>
    }
}

/// Moves the focus from row to row with the arrow keys.
fn walk(event: KeyboardEvent) {
    let by = match event.key().as_str() {
        "ArrowDown" => 1,
        "ArrowUp" => -1,
        _ => return,
    };
    let Some(here) = gloo_utils::document().active_element() else {
        return;
    };
    // These elements use the arrow keys themselves.
    if matches!(here.tag_name().as_str(), "SELECT" | "PRE") {
        return;
    }
    let rows = find_all(&gloo_utils::body(), ".list-row");
    let at = rows.iter().position(|row| **row == here);
    let next = at.map_or(Some(0), |at| at.checked_add_signed(by));
    if let Some(next) = next.and_then(|at| rows.get(at).cloned()) {
        event.prevent_default();
        focus(Some(next));
    }
}
