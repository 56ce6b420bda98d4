//! The text area for one file. Its own text is transparent, and a copy behind it shows line numbers, colours and
//! problems. This leaves typing, selection, input methods and undo to the browser.

use std::ops::Range;
use std::rc::Rc;

use js_sys::{Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, FocusOptions, HtmlTextAreaElement};
use yew::prelude::*;
use zablab_lab::editor::{Edit, LineRole, first_claim, line_kinds};
use zablab_lab::lesson::LessonProblem;
use zablab_view::Lang;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) area: NodeRef,
    pub(super) is_translation: bool,
    pub(super) is_shown: bool,
    pub(super) label: &'static str,
    /// The text. It is put into the text area only once, because setting the value again would clear the browser's undo
    /// history.
    pub(super) text: AttrValue,
    pub(super) line: u32,
    /// The errors and warnings for both the lesson file and its translation.
    pub(super) problems: Rc<[LessonProblem]>,
    pub(super) lang: Lang,
    pub(super) on_input: Callback<InputEvent>,
    pub(super) on_blur: Callback<FocusEvent>,
}

/// The text area and its highlighted copy.
#[component]
pub(super) fn Field(props: &Props) -> Html {
    let (area, text) = (props.area.clone(), props.text.clone());
    use_effect_with((), move |()| {
        if let Some(area) = area.cast::<HtmlTextAreaElement>() {
            area.set_value(&text);
            select(&area, 0..0);
        }
    });
    let kinds = use_memo(props.text.clone(), |text| line_kinds(text));
    let problems = props.problems.iter();
    let problems: Vec<_> = problems
        .filter(|it| it.in_translation == props.is_translation)
        .collect();
    let row = |(line, (text, kind)): (u32, (&str, &LineRole))| {
        let here = problems.iter().filter(|it| it.line == line);
        let problem = here.min_by_key(|it| !it.is_error);
        let weight = problem.map(|it| {
            if it.is_error {
                "has-error"
            } else {
                "has-warning"
            }
        });
        html! {
            <div
                class={classes!(class(*kind), weight, (line == props.line).then_some("at-cursor"))}
            >
                <span>{ marked(text, *kind) }</span>
                if let Some(problem) = problem {
                    <i>{ problem.what.get(props.lang) }</i>
                }
            </div>
        }
    };
    let rows = (1..).zip(props.text.split('\n').zip(kinds.iter()));
    let id = if props.is_translation {
        "translation"
    } else {
        "lesson"
    };
    html! {
        <div class={classes!("editor-field", (!props.is_shown).then_some("behind"))}>
            <div class="editor-sheet">
                <div class="editor-lines" aria-hidden="true" translate="no">
                    { for rows.map(row) }
                </div>
                <textarea
                    ref={&props.area}
                    aria-label={props.label}
                    oninput={&props.on_input}
                    onblur={&props.on_blur}
                    spellcheck="false"
                    autocapitalize="off"
                    autocomplete="off"
                    data-kind="editor-text"
                    data-id={id}
                />
            </div>
        </div>
    }
}

const fn class(kind: LineRole) -> Option<&'static str> {
    Some(match kind {
        LineRole::Title | LineRole::Chapter | LineRole::Question => "is-heading",
        LineRole::Fence => "is-fence",
        LineRole::Script | LineRole::Check | LineRole::Setting | LineRole::Code => "is-code",
        LineRole::Text | LineRole::Answer | LineRole::Reply => return None,
    })
}

/// Highlights the parts of a lesson's source line that are hidden from students: a chapter's id, and the `expect` conditions
/// that decide whether an answer is right.
fn marked(text: &str, kind: LineRole) -> Html {
    let hidden = match kind {
        LineRole::Chapter => text.rfind("{#"),
        LineRole::Answer => first_claim(text),
        _ => None,
    };
    let (words, hidden) = text.split_at(hidden.unwrap_or(text.len()));
    html! {
        <>
            { words }
            if !hidden.is_empty() {
                <em>{ hidden }</em>
            }
        </>
    }
}

pub(super) fn select(area: &HtmlTextAreaElement, range: Range<u32>) {
    // This call fails only for form fields that hold no text, so the result can be ignored.
    let _ = area.set_selection_range(range.start, range.end);
}

/// The offset of the cursor, which is the moving end of the selection, in UTF-16 code units.
pub(super) fn cursor(area: &HtmlTextAreaElement) -> u32 {
    let offset = match area.selection_direction().ok().flatten().as_deref() {
        Some("forward") => area.selection_end(),
        _ => area.selection_start(),
    };
    offset.ok().flatten().unwrap_or(0)
}

pub(super) fn has_focus(area: &HtmlTextAreaElement) -> bool {
    let active = gloo_utils::document().active_element();
    active.is_some_and(|it| it.is_same_node(Some(area)))
}

/// Focuses without scrolling. The area is as tall as its text, so scrolling it into view would jump to its top.
pub(super) fn focus(area: &HtmlTextAreaElement) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = area.focus_with_options(&options);
}

/// Applies an edit as if it were typed. Only `execCommand` records it in the browser's undo history.
pub(super) fn apply(area: &HtmlTextAreaElement, edit: &Edit) {
    focus(area);
    select(area, edit.replaced.clone());
    let document = gloo_utils::document();
    let typed = Reflect::get(&document, &"execCommand".into()).and_then(|command| {
        let (name, text) = (JsValue::from("insertText"), JsValue::from(&edit.text));
        (command.dyn_into::<Function>()?).call3(&document, &name, &JsValue::FALSE, &text)
    });
    if !typed.is_ok_and(|it| it.is_truthy()) {
        let _ = area.set_range_text(&edit.text);
    }
    select(area, edit.selected.clone());
}

/// Scrolls the cursor's line into view, unless that line and a few lines below it are already visible.
pub(super) fn reveal_cursor(area: &HtmlTextAreaElement) -> Option<()> {
    const BELOW: f64 = 96.0;
    let field: Element = area.closest(".editor-field").ok()??;
    let row = field.query_selector(".at-cursor").ok()??;
    let (view, row) = (
        field.get_bounding_client_rect(),
        row.get_bounding_client_rect(),
    );
    if row.top() < view.top() || row.bottom() + BELOW > view.bottom() {
        let down = row.top() - view.top() - view.height() / 3.0;
        field.set_scroll_top(field.scroll_top() + crate::browser::projector::own_box(down) as i32);
    }
    Some(())
}
