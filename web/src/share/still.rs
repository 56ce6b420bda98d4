//! Makes a static HTML copy of the story view. The copy is a placeholder that the page, or a saved file, shows until its code has
//! loaded.
//!
//! The copy has no working controls. The links beside its main button are replaced by an empty `.loads` element, which takes
//! the loading message. Without a style sheet only the texts are visible.

use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;

/// A selector for the elements to remove from the copy: controls that need the page's code, and announcements for screen
/// readers.
const GONE: &str = "dialog, .tools, .more, .keys, .hands, .layout-button, .tree-scroll, .sr, [data-way], [data-kind=story], [role=status]";

/// The current story view as static HTML. It is empty in the full view.
#[wasm_bindgen]
#[must_use]
pub fn still() -> String {
    taken(".act > .links").unwrap_or_default()
}

/// The copy for a saved file, which needs the button's room to say that scripts are turned off.
pub(crate) fn still_without_button() -> String {
    taken(".act > *").unwrap_or_default()
}

/// `replaced` selects the controls that make way for the loading message.
fn taken(replaced: &str) -> Result<String, JsValue> {
    let document = gloo_utils::document();
    let Some(app) = document.query_selector(".app.storied")? else {
        return Ok(String::new());
    };
    let copy: Element = app.clone_node_with_deep(true)?.dyn_into()?;
    for gone in all(&copy, &format!("{GONE}, {replaced}"))? {
        gone.remove();
    }
    for button in all(&copy, "button")? {
        button.set_attribute("disabled", "")?;
    }
    if let Some(act) = copy.query_selector(".act")? {
        act.insert_adjacent_html("beforeend", "<p class=\"loads\"></p>")?;
    }
    for element in all(&copy, "*")? {
        for name in element.get_attribute_names() {
            let name = name.as_string().unwrap_or_default();
            if is_for_code(&name) {
                element.remove_attribute(&name)?;
            }
        }
    }
    for picture in all(&copy, ".pictures, .stops")? {
        picture.set_attribute("hidden", "")?;
        picture.set_attribute("aria-hidden", "true")?;
    }
    // Keep the hatch patterns and arrowheads, but drop the message shapes, which are no longer used.
    let defs = document.query_selector(".defs")?;
    let defs = defs.ok_or(JsValue::NULL)?.clone_node_with_deep(true)?;
    let defs: Element = defs.dyn_into()?;
    for shape in all(&defs, "defs > g")? {
        shape.remove();
    }
    Ok(defs.outer_html() + &copy.outer_html())
}

fn is_for_code(attribute: &str) -> bool {
    let starts = ["data-", "aria-"];
    let whole = ["role", "tabindex", "title", "type"];
    starts.iter().any(|start| attribute.starts_with(start)) || whole.contains(&attribute)
}

fn all(root: &Element, css: &str) -> Result<Vec<Element>, JsValue> {
    let found = root.query_selector_all(css)?;
    let nodes = (0..found.length()).filter_map(|at| found.item(at));
    Ok(nodes.filter_map(|node| node.dyn_into().ok()).collect())
}
