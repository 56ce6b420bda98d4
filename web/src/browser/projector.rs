//! Implements `?density=projector`, which makes everything 1.4 times as large for use in a lecture hall.
//!
//! In a window that is 1440 pixels wide, for example, the page is laid out for 1028 pixels, and CSS `zoom` scales the result
//! up to 1440.
//!
//! The style sheet is rewritten once: lengths in media queries are scaled up, and viewport units are scaled down. Only code
//! that compares screen coordinates with the layout needs to know about the zoom: [`own`] converts to layout pixels. Safari
//! before 26.4 and Chrome before 128 implement an older `zoom`, so its effect is measured first.
//!
//! The browser's own zoom has the same effect, but it is a persistent setting of one user. The two are independent.

use std::cell::Cell;

use js_sys::{Array, Reflect};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::CssStyleSheet;
use zablab_lab::navigation::Key;

use crate::browser::address;

/// The zoom factor.
const LARGER: f64 = 1.4;

thread_local! {
    static ZOOM: Cell<Option<Zoom>> = const { Cell::new(None) };
}

/// Which measurements CSS `zoom` affects in this browser. According to the CSS standard, both fields are true.
#[derive(Clone, Copy)]
struct Zoom {
    /// Whether the sizes that `getBoundingClientRect` reports include the zoom factor.
    boxes: bool,
    viewport_units: bool,
}

#[wasm_bindgen]
extern "C" {
    /// A constructed style sheet. `web_sys` has no constructor for it.
    #[wasm_bindgen(js_name = CSSStyleSheet)]
    type Sheet;
    #[wasm_bindgen(constructor, js_class = "CSSStyleSheet", catch)]
    fn new() -> Result<Sheet, JsValue>;
    #[wasm_bindgen(method, catch, js_name = replaceSync)]
    fn replace(this: &Sheet, text: &str) -> Result<(), JsValue>;
}

/// Enlarges the page if the URL asks for it. If the browser cannot do that, the page keeps its normal size.
pub(crate) fn set_up() {
    if address::query().is(Key::Density, "projector") {
        ZOOM.set(enlarge().ok());
    }
}

/// Adds a style sheet that is compiled into the code. Unlike a `<style>`, it is allowed by a strict content security
/// policy.
pub(crate) fn adopt(css: &str) -> Result<(), JsValue> {
    let sheet = Sheet::new()?;
    match ZOOM.get() {
        Some(zoom) => sheet.replace(&resized(css, zoom.viewport_units))?,
        None => sheet.replace(css)?,
    }
    let (document, key) = (gloo_utils::document(), "adoptedStyleSheets".into());
    let all = Array::from(&Reflect::get(&document, &key)?).concat(&Array::of1(&sheet));
    Reflect::set(&document, &key, &all).map(drop)
}

/// Converts screen pixels to layout pixels.
pub(crate) fn own(pixels: f64) -> f64 {
    ZOOM.get().map_or(pixels, |_| pixels / LARGER)
}

/// Converts layout pixels to screen pixels.
pub(crate) fn on_screen(pixels: f64) -> f64 {
    ZOOM.get().map_or(pixels, |_| pixels * LARGER)
}

/// Converts a length from `getBoundingClientRect` to layout pixels.
pub(crate) fn own_box(pixels: f64) -> f64 {
    match ZOOM.get() {
        Some(Zoom { boxes: true, .. }) => own(pixels),
        _ => pixels,
    }
}

/// Finds out what CSS `zoom` affects in this browser. It zooms a body that is as wide as the window, and compares the
/// body's width with that of the root element and of the window.
fn measure() -> Result<Zoom, JsValue> {
    adopt(&format!(
        ":root{{zoom:{}}}body{{width:100vw}}",
        decimal(LARGER)
    ))?;
    let window = gloo_utils::window().inner_width()?.as_f64();
    let [root, body] = [gloo_utils::document_element(), gloo_utils::body().into()]
        .map(|it| it.get_bounding_client_rect().width());
    // Each ratio below is about 1 or about the zoom factor. A scrollbar makes it inexact, so compare with a value between
    // the two.
    let is_zoomed = |ratio: f64| ratio > LARGER.sqrt();
    Ok(Zoom {
        boxes: !is_zoomed(window.unwrap_or(root) / root),
        viewport_units: is_zoomed(body / root),
    })
}

fn enlarge() -> Result<Zoom, JsValue> {
    // Firefox has `zoom` only from version 126.
    if !Reflect::has(&gloo_utils::body().style(), &"zoom".into())? {
        return Err(JsValue::NULL);
    }
    let document = gloo_utils::document();
    let sheets: Vec<CssStyleSheet> = Array::from(&document.style_sheets())
        .iter()
        .filter_map(|sheet| sheet.dyn_into().ok())
        .collect();
    let mut text = String::new();
    for sheet in &sheets {
        let rules = sheet.css_rules()?;
        let rules = (0..rules.length()).filter_map(|at| rules.item(at));
        text.extend(rules.map(|rule| rule.css_text()));
    }
    let large = Sheet::new()?;
    let zoom = measure()?;
    let text = resized(&text, zoom.viewport_units);
    large.replace(&format!("{text}:root{{zoom:{}}}", decimal(LARGER)))?;
    // Replacing the list also removes the style sheet that `measure` has added.
    Reflect::set(&document, &"adoptedStyleSheets".into(), &Array::of1(&large))?;
    for sheet in &sheets {
        sheet.set_disabled(true);
    }
    Ok(zoom)
}

/// Rewrites a style sheet for the zoomed page. Pixel lengths in media queries are multiplied by [`LARGER`]. Viewport units
/// are divided by it if `zooms_viewport_units` is true.
fn resized(css: &str, zooms_viewport_units: bool) -> String {
    let mut out = String::with_capacity(css.len() + css.len() / 16);
    let mut rest = css;
    let mut asks = false;
    while let Some(at) = rest.find(|sign: char| sign.is_ascii_digit() || "@{".contains(sign)) {
        let (before, found) = rest.split_at(at);
        out += before;
        let part_of_name =
            before.ends_with(|sign: char| sign.is_alphanumeric() || "-_#.".contains(sign));
        match found.as_bytes()[0] {
            b'@' => asks = found.starts_with("@media"),
            b'{' => asks = false,
            _ => {
                let length = found.find(|sign: char| !sign.is_ascii_digit() && sign != '.');
                let (number, after) = found.split_at(length.unwrap_or(found.len()));
                let end = after.find(|sign: char| !sign.is_ascii_alphabetic());
                let factor = match &after[..end.unwrap_or(after.len())] {
                    "px" if asks => LARGER,
                    "vw" | "vh" | "dvw" | "dvh" if zooms_viewport_units => 1.0 / LARGER,
                    _ => 1.0,
                };
                match factor != 1.0 && !part_of_name {
                    true => out += &decimal(js_sys::parse_float(number) * factor),
                    false => out += number,
                }
                rest = after;
                continue;
            }
        }
        out += &found[..1];
        rest = &found[1..];
    }
    out + rest
}

/// The browser reads and writes fractions, because Rust's own code for that would add 20 KB to the
/// download.
fn decimal(value: f64) -> String {
    let text = js_sys::Number::from(value).to_string_with_radix(10);
    text.map_or_default(String::from)
}

#[cfg(test)]
mod tests {
    use super::resized;

    #[wasm_bindgen_test::wasm_bindgen_test]
    fn a_sheet_is_made_for_a_smaller_window() {
        let css = "@media (max-width: 1000px) { .x2 { width: calc(70vw - 12px); height: 100dvh } } .h4 { top: 3px }";
        assert_eq!(
            resized(css, true),
            "@media (max-width: 1400px) { .x2 { width: calc(50vw - 12px); height: 71.42857142857143dvh } } .h4 { top: 3px }"
        );
        assert_eq!(resized("a{b:.7vw;c:#1vw2}", true), "a{b:.7vw;c:#1vw2}");
        assert_eq!(resized(css, false), css.replace("1000px", "1400px"));
    }
}
