//! Makes a static HTML copy of the story view, which a saved file shows until its code has loaded.
//!
//! The copy has no working controls. Its main button is replaced by an empty `.loads` element,
//! which takes the loading message. Without a style sheet only the texts are visible.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;

/// Selects what the copy leaves out: controls that need the page's code, announcements for screen
/// readers, and the progress of the reader who saves it.
const GONE: &str = "dialog, .top > :not(.brand), .tools, .resume, .act > *, .more, .keys, .hands, \
    .layout-switch, .layout-row, .tree-scroll, .sr, [data-way], [data-kind=story], [role=status]";

/// The current story view as static HTML. It is empty in any other view.
pub(crate) fn still() -> String {
    taken().unwrap_or_default()
}

fn taken() -> Result<String, JsValue> {
    let document = gloo_utils::document();
    let Some(app) = document.query_selector(".app.storied")? else {
        return Ok(String::new());
    };
    let copy: Element = app.clone_node_with_deep(true)?.dyn_into()?;
    for gone in all(&copy, GONE)? {
        gone.remove();
    }
    for button in all(&copy, "button")? {
        button.set_attribute("disabled", "")?;
    }
    let act = copy.query_selector(".act")?.ok_or(JsValue::NULL)?;
    act.insert_adjacent_html("beforeend", "<p class=\"loads\"></p>")?;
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
