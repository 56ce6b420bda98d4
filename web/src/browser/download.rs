//! Downloads: saves texts, and archives that the browser compresses, as files.

use gloo_timers::callback::Timeout;
use js_sys::{Array, Function, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, HtmlElement, ReadableStream, Response, Url, WritableStream};
use zablab_lab::Download;
use zablab_view::Lang;

/// How many bytes are compressed at a time.
const PIECE: u64 = 256 << 10;
/// How long an object URL stays valid. Safari fetches the file some time after the click, and may first ask whether
/// downloads are allowed.
const KEPT_MS: u32 = 5 * 60_000;

crate::base::words::phrases! {
    not_saved(name: &str): "This browser could not save {name}. Try again, or use another browser.", "浏览器未能保存 {name}。请重试，或换一个浏览器。";
}

/// Compresses an archive with gzip and downloads it.
pub(crate) fn offer(download: Download, lang: Lang) {
    spawn_local(async move {
        let name = format!("{}.gz", download.name);
        let saved = packed(download).await.and_then(|blob| save(&blob, &name));
        report(saved, &name, lang);
    });
}

/// Downloads a text file.
pub(crate) fn offer_text(name: &str, text: &str, lang: Lang) {
    report(save_bytes(name, text.as_bytes()), name, lang);
}

/// Downloads bytes as a file. The caller reports a failure.
pub(crate) fn save_bytes(name: &str, bytes: &[u8]) -> Result<(), JsValue> {
    let parts = Array::of1(&Uint8Array::from(bytes));
    save(&Blob::new_with_u8_array_sequence(&parts)?, name)
}

/// Reports a failure in a browser alert, because the reader may have left the panel during compression.
fn report(saved: Result<(), JsValue>, name: &str, lang: Lang) {
    if saved.is_err() {
        // Ignore a failure. If the page is in a frame that may not show dialogs, there is no other way to tell the reader.
        let _ = gloo_utils::window().alert_with_message(&not_saved(lang, name));
    }
}

pub(crate) async fn packed(mut download: Download) -> Result<Blob, JsValue> {
    let (out, into) = gzip()?;
    let blob = Response::new_with_opt_readable_stream(Some(&out))?.blob()?;
    let writer = into.get_writer()?;
    while let Some(piece) = download.next(PIECE) {
        let piece = Uint8Array::from(&piece[..]);
        JsFuture::from(writer.write_with_chunk(&piece)).await?;
    }
    JsFuture::from(writer.close()).await?;
    Ok(JsFuture::from(blob).await?.unchecked_into())
}

/// The two ends of a `CompressionStream`, for which `web_sys` has no stable binding.
pub(crate) fn gzip() -> Result<(ReadableStream, WritableStream), JsValue> {
    let class = Reflect::get(&js_sys::global(), &"CompressionStream".into())?;
    let stream = Reflect::construct(&class.dyn_into::<Function>()?, &Array::of1(&"gzip".into()))?;
    let end = |name: &str| Reflect::get(&stream, &name.into());
    Ok((
        end("readable")?.unchecked_into(),
        end("writable")?.unchecked_into(),
    ))
}

/// Downloads a blob by clicking a temporary link.
pub(crate) fn save(blob: &Blob, name: &str) -> Result<(), JsValue> {
    let link = gloo_utils::document().create_element("a")?;
    let address = Url::create_object_url_with_blob(blob)?;
    link.set_attribute("href", &address)?;
    link.set_attribute("download", name)?;
    link.unchecked_ref::<HtmlElement>().click();
    Timeout::new(KEPT_MS, move || drop(Url::revoke_object_url(&address))).forget();
    Ok(())
}

/// A file name made from a title, with only letters, digits and hyphens.
pub(crate) fn file_name(title: &str) -> String {
    let words = title.split(|sign: char| !sign.is_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    match words.is_empty() {
        true => "lesson".to_owned(),
        false => words.join("-"),
    }
}
