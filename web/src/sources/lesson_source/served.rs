//! Fetches lesson files from the page's own site. No link can make the page send a request to another site.

use js_sys::Uint8Array;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Response, Url};
use zablab_lab::lesson::{FILE_BYTES_MAX, too_large};
use zablab_script::scenario::decode_lossy;
use zablab_view::Text;

use crate::sources::lesson_source::bundled::fetch_fresh;

/// Fetches a file. The request is sent before the future is polled, so the lessons of a unit load concurrently.
pub(super) fn bytes(address: &str) -> impl Future<Output = Result<Vec<u8>, Text>> + use<> {
    // The `same-origin` mode also blocks a redirect to another site.
    let asked = on_own_site(address).map(|address| (fetch_fresh(&address, "same-origin"), address));
    answer(asked)
}

/// Fetches the image that the file at `lesson` shows as `address`. The result is `None` for an image of another site.
pub(super) fn image(
    lesson: &str,
    address: &str,
) -> impl Future<Output = Option<Result<Vec<u8>, Text>>> + use<> {
    let address = resolved(address, Some(lesson)).and_then(|it| on_own_site(&it));
    let asked = address.map(|it| bytes(&it));
    async move { Some(asked?.await) }
}

/// Resolves a URL against `base`, or else against the page's URL.
pub(crate) fn resolved(address: &str, base: Option<&str>) -> Option<String> {
    let page = gloo_utils::window().location().href().ok()?;
    let url = Url::new_with_base(address, base.unwrap_or(&page));
    url.ok().map(|it| it.href())
}

/// Resolves an author's link against the URL of the lesson's file, if the lesson has one.
pub(crate) fn beside_lesson(written: &str, file: Option<&str>) -> String {
    file.and_then(|file| resolved(written, Some(file)))
        .unwrap_or_else(|| written.to_owned())
}

/// Resolves `path` relative to the folder of the file at `address`.
pub(super) fn beside(address: &str, path: &str) -> String {
    resolved(&escaped_path(path), Some(address)).unwrap_or_default()
}

/// Percent-encodes a path, keeping its slashes.
fn escaped_path(path: &str) -> String {
    String::from(js_sys::encode_uri_component(path)).replace("%2F", "/")
}

async fn answer(asked: Option<(Result<JsFuture, JsValue>, String)>) -> Result<Vec<u8>, Text> {
    let (response, address) = asked.ok_or_else(|| {
        text!(
            "ZabLab fetches lessons only from the web site that serves it. Put the file there, or open it under All lessons.",
            "ZabLab 只从它所在的网站获取课程。请把文件放到这个网站上，或者在“全部课程”里打开它。"
        )
    })?;
    let no_answer = |_| {
        text!(
            "The server did not deliver this file. Check your connection and reload the page.",
            "服务器没有返回这个文件。请检查网络，然后刷新页面。"
        )
    };
    let response = response.map_err(no_answer)?.await;
    let response: Response = response.map_err(no_answer)?.unchecked_into();
    if !response.ok() {
        return Err(text!(
            "The server answers {status} for {address}. Check the name of the file.",
            "服务器对 {address} 返回了 {status}，请检查文件名。";
            status = response.status(), address
        ));
    }
    let buffer = JsFuture::from(response.array_buffer().map_err(no_answer)?).await;
    let all = Uint8Array::new(&buffer.map_err(no_answer)?);
    let bytes = all.subarray(0, FILE_BYTES_MAX as u32 + 1).to_vec();
    if is_web_page(&bytes) {
        return Err(text!(
            "The server sent a web page instead of the lesson. Check the name of the file. If your site turns .md files into pages, let the name end in .txt.",
            "服务器返回的是网页，不是课程文件。请检查文件名；如果网站会把 .md 文件转成网页，请把扩展名改为 .txt。"
        ));
    }
    if bytes.len() > FILE_BYTES_MAX {
        return Err(too_large());
    }
    Ok(bytes)
}

fn on_own_site(address: &str) -> Option<String> {
    let page = Url::new(&gloo_utils::window().location().href().ok()?).ok()?;
    let file = Url::new_with_base(address, &page.href()).ok()?;
    let is_own = file.protocol().starts_with("http") && file.origin() == page.origin();
    is_own.then(|| file.href())
}

/// Detects the HTML page that many servers send for a missing file. The media type does not help, because some servers
/// send `text/html` for every unknown kind of file.
fn is_web_page(bytes: &[u8]) -> bool {
    let head = decode_lossy(&bytes[..bytes.len().min(256)]).to_lowercase();
    let head = head.trim_start();
    head.starts_with("<!doctype") || head.starts_with("<html")
}
