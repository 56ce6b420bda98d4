//! Saves the page as one HTML file, which works from disk, in a mail or in a sandboxed `<iframe>`, without a network.
//!
//! ```text
//!   served page   style, code, wasm and lessons are fetched and packed   ─┐
//!   saved file    the same parts are read from its own elements            ├──► one text, offered as a file
//!   what to show  `?s=…&lang=…#at=…` in <meta name="zablab">               ─┘
//! ```
//! [`crate::browser::address`] falls back to the `<meta>` element for what the URL does not say.

use js_sys::{ArrayBuffer, Uint8Array};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;
use zablab_lab::navigation::Address;
use zablab_view::Lang;

use crate::browser::download::gzip;
use crate::browser::own_files::{self, CopyError};
use crate::sources::lesson_source::bundled::{self, SAVED_LESSONS};
use crate::teaching::share::still::still;

/// The opening tag of the element that shows the loading message.
const LOADS: &str = "<p class=\"loads\">";

/// Separates the page's code from the lines that start it.
const START: &str = "\n/* start */\n";

/// How many bytes are base64-encoded at once. It is a multiple of three, so that no padding appears between the pieces.
const PIECE: usize = 3 << 13;

/// Shows a notice when the wasm fails.
const RECOVERY: &str = include_str!("../../../../static/recovery.js");
/// Tells the reader of an old browser what to use instead.
const TOO_OLD: &str = include_str!("../../../../static/too_old.js");

/// The MPL requires this of a file that travels without the release's list of licences.
const NOTICE: &str = "<!-- This page contains libraries under the Mozilla Public License 2.0. \
    Their source code and licence are at crates.io/crates/imbl and \
    crates.io/crates/imbl-sized-chunks -->";

/// Unpacks the wasm and starts the page. If that fails, it restores the fallback message.
const BOOT: &str = "{
  const loads = document.querySelector('.loads');
  const before = [...loads.childNodes];
  addEventListener('error', () => loads.replaceChildren(...before), { once: true });
  loads.textContent = loads.dataset.wait;
  const packed = Uint8Array.from(atob(document.getElementById('zablab-wasm').textContent), c => c.charCodeAt(0));
  const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
  await __wbg_init({ module_or_path: new Response(stream, { headers: { 'Content-Type': 'application/wasm' } }) });
}
";

crate::base::words::words! {
    Loads: "Loading…", "正在载入……";
    NeedsScripts: "This picture moves when scripts are allowed.", "在允许运行脚本的地方，画面会动起来。";
}

/// Describes the file to save.
#[derive(Clone, Debug)]
pub(crate) struct Saved {
    pub(crate) title: String,
    /// The URL whose content the file shows.
    pub(crate) address: String,
    pub(crate) lang: Lang,
    /// Whether to include a still picture of the current page, which is visible without scripts.
    pub(crate) still: bool,
}

impl Saved {
    /// The query and fragment of the URL.
    pub(crate) fn asked(&self) -> Address {
        Address::parse(&self.address).on_page("")
    }

    /// The HTML that is shown before the page starts, or if it cannot run.
    fn body(&self) -> String {
        let title = escaped(&self.title);
        let mut still = if self.still { still() } else { String::new() };
        if still.is_empty() {
            still = format!(
                "<main class=\"coming\"><h1 class=\"story-title\">{title}</h1>{LOADS}</p></main>"
            );
        }
        let mut says = Word::NeedsScripts.get(self.lang).to_owned();
        if self.address.starts_with("http") && !Address::parse(&self.address).is_local() {
            let address = escaped(&self.address);
            says += &format!(" <a href=\"{address}\" target=\"_blank\">{title}</a>");
        }
        let wait = Word::Loads.get(self.lang);
        let loads = format!("<p class=\"loads\" data-wait=\"{wait}\">{says}");
        still.replace(LOADS, &loads)
    }
}

/// Builds the HTML file, which opens at the saved URL's moment.
pub(crate) async fn file(saved: &Saved) -> Result<String, CopyError> {
    let body = saved.body();
    let (style, code, wasm) = match own("zablab-wasm") {
        Some(wasm) => {
            let code = own("zablab-code").unwrap_or_default();
            let code = code.split(START).next().unwrap_or_default().to_owned();
            let style = own("zablab-style").unwrap_or_default();
            (style, code, wasm)
        }
        None => {
            let (style, code) = (own_files::style().await?, own_files::code().await?);
            (style, code, packed(&own_files::wasm().await?).await?)
        }
    };
    let lessons = match own(SAVED_LESSONS) {
        Some(lessons) => lessons,
        None => {
            let all = bundled::all().await;
            let all = all.ok_or_else(|| CopyError::Missing("all.txt".to_owned()))?;
            packed(&all.as_bytes().into()).await?
        }
    };
    // Escape closing tags, which would end the inline element early.
    let style = style.replace("</style", "<\\/style");
    let code = code.replace("</script", "<\\/script");
    let icon = js_sys::encode_uri_component(include_str!("../../../../static/icon.svg"));
    Ok(format!(
        "<!DOCTYPE html>\n<html lang=\"{}\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"zablab\" content=\"{}\">\n<title>{}</title>\n\
         <link rel=\"icon\" href=\"data:image/svg+xml,{icon}\">\n\
         {NOTICE}\n<style id=\"zablab-style\">{style}</style>\n\
         <script type=\"text/plain\" id=\"zablab-wasm\">{wasm}</script>\n\
         <script type=\"text/plain\" id=\"{SAVED_LESSONS}\">{lessons}</script>\n\
         <script type=\"module\" id=\"zablab-code\">{code}{START}{RECOVERY}{BOOT}</script>\n</head>\n\
         <body>{body}<script>{TOO_OLD}</script></body>\n</html>\n",
        saved.lang.tag(),
        escaped(&saved.asked().to_string()),
        escaped(&saved.title),
    ))
}

/// Escapes a text for use in an HTML attribute or element.
pub(crate) fn escaped(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('<', "&lt;");
    text.replace('"', "&quot;")
}

/// The text of the element with this id. The element exists only if the running page is itself a saved single file.
fn own(id: &str) -> Option<String> {
    gloo_utils::document().get_element_by_id(id)?.text_content()
}

/// Compresses bytes with gzip and encodes them as base64.
async fn packed(bytes: &Uint8Array) -> Result<String, JsValue> {
    let (out, into) = gzip()?;
    let response = Response::new_with_opt_buffer_source(Some(bytes))?;
    let body = response.body().ok_or(JsValue::NULL)?;
    let sent = body.pipe_to(&into);
    let bytes = Response::new_with_opt_readable_stream(Some(&out))?.array_buffer()?;
    let bytes: ArrayBuffer = JsFuture::from(bytes).await?.unchecked_into();
    JsFuture::from(sent).await?;
    let bytes = Uint8Array::new(&bytes).to_vec();
    let window = gloo_utils::window();
    let mut letters = String::with_capacity(bytes.len() * 4 / 3 + 4);
    for piece in bytes.chunks(PIECE) {
        let signs: String = piece.iter().map(|byte| char::from(*byte)).collect();
        letters.push_str(&window.btoa(&signs)?);
    }
    Ok(letters)
}

/// Builds the app as one HTML file that opens on the default start screen. `cargo xtask dist` calls this.
///
/// # Errors
///
/// Fails if the browser cannot fetch or compress the page's own files.
#[wasm_bindgen]
pub async fn single_file() -> Result<String, JsValue> {
    let saved = Saved {
        title: "ZabLab".to_owned(),
        address: String::new(),
        lang: Lang::En,
        still: true,
    };
    let failed = |failure| format!("{failure:?}").into();
    file(&saved).await.map_err(failed)
}
