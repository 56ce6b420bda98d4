//! Fetches the page's own style sheets, script and wasm again, so that the page can be saved as a single file.
//!
//! After a new release these files may be gone, and the server then sends an error or an HTML page with status 200. So
//! each response is checked for the expected content.

use std::io::Read;

use flate2::read::GzDecoder;
use js_sys::{Array, Uint8Array, WebAssembly};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{CssStyleSheet, Element, Response, Url};
use zablab_script::scenario::decode;

/// Why the page could not be copied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum CopyError {
    /// The server did not deliver the file with this name.
    Missing(String),
    /// The browser lacks a required feature, or has run out of memory.
    Browser,
}

impl From<JsValue> for CopyError {
    fn from(_: JsValue) -> Self {
        Self::Browser
    }
}

/// The text of all style sheets, in order. A release build links only one, while `trunk serve` links each source file.
pub(crate) async fn style() -> Result<String, CopyError> {
    let mut all = String::new();
    for address in &addresses("link[rel=stylesheet]", "href")? {
        all += &text(address, "text/css").await?;
    }
    let whole = Some(all).filter(|all| !all.is_empty());
    whole.ok_or_else(|| missing("*.css"))
}

/// The rules of the page's style sheets as the browser holds them, without a request.
pub(crate) fn rules() -> String {
    let mut text = String::new();
    for sheet in Array::from(&gloo_utils::document().style_sheets()).iter() {
        // The style sheet of a browser extension may be unreadable.
        let rules = sheet.unchecked_ref::<CssStyleSheet>().css_rules();
        if let Ok(rules) = rules {
            let rules = (0..rules.length()).filter_map(|at| rules.item(at));
            text.extend(rules.map(|rule| rule.css_text()));
        }
    }
    text
}

/// Fetches the JavaScript glue code that connects the wasm to the browser.
pub(crate) async fn code() -> Result<String, CopyError> {
    text(&first("link[rel=modulepreload]", "href")?, "script").await
}

/// Fetches the wasm. Servers send it with all kinds of media types, so its bytes are validated instead.
pub(crate) async fn wasm() -> Result<Uint8Array, CopyError> {
    let address = first("meta[name=zablab-wasm]", "content")?;
    match fetched(&address).await.map(|(_, bytes)| inflated(bytes)) {
        Some(bytes) if WebAssembly::validate(&bytes)? => Ok(bytes),
        _ => Err(missing(&address)),
    }
}

/// `static/download.js` may have taken the compressed copy. Other bytes are returned as they are.
fn inflated(bytes: Uint8Array) -> Uint8Array {
    let mut plain = Vec::new();
    let read = GzDecoder::new(&*bytes.to_vec()).read_to_end(&mut plain);
    read.map_or(bytes, |_| plain.as_slice().into())
}

fn first(css: &str, attribute: &str) -> Result<String, CopyError> {
    let first = addresses(css, attribute)?.into_iter().next();
    first.ok_or_else(|| missing(css))
}

/// The URLs in `attribute` of the elements that match `css`. Only same-origin URLs are returned, because browser
/// extensions and translators add links to other origins.
fn addresses(css: &str, attribute: &str) -> Result<Vec<String>, JsValue> {
    let document = gloo_utils::document();
    let page = Url::new(&document.base_uri()?.unwrap_or_default())?;
    let own = |element: JsValue| {
        let address = element
            .unchecked_ref::<Element>()
            .get_attribute(attribute)?;
        let address = Url::new_with_base(&address, &page.href()).ok()?;
        (address.origin() == page.origin()).then(|| address.href())
    };
    let elements = Array::from(document.query_selector_all(css)?.as_ref());
    Ok(elements.iter().filter_map(own).collect())
}

/// Fetches a text file, and fails unless its media type contains `kind`. The check is safe with any working server, because
/// the browser required the same type when it first loaded the file.
async fn text(address: &str, kind: &str) -> Result<String, CopyError> {
    let (media_type, bytes) = fetched(address).await.ok_or_else(|| missing(address))?;
    let text = decode(&bytes.to_vec()).map_or_default(String::from);
    // Neither CSS nor JavaScript begins with a tag.
    let first = text.trim_start().chars().next();
    let good = media_type.contains(kind) && first.is_some_and(|first| first != '<');
    good.then_some(text).ok_or_else(|| missing(address))
}

/// The media type and the body of a successful response.
async fn fetched(address: &str) -> Option<(String, Uint8Array)> {
    let response = JsFuture::from(gloo_utils::window().fetch_with_str(address)).await;
    let response = Some(response.ok()?.unchecked_into()).filter(Response::ok)?;
    let media_type = response.headers().get("Content-Type").ok()?;
    let bytes = JsFuture::from(response.array_buffer().ok()?).await.ok()?;
    let media_type = media_type.unwrap_or_default().to_ascii_lowercase();
    Some((media_type, Uint8Array::new(&bytes)))
}

fn missing(address: &str) -> CopyError {
    CopyError::Missing(address.rsplit('/').next().unwrap_or(address).to_owned())
}
