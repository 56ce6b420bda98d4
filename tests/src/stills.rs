//! Generates `static/first.html`, which the page shows until its wasm has loaded. The file holds a pre-rendered opening
//! screen of the first lesson for each window size and language, and the titles of all bundled lessons. `static/first.js`
//! picks the screen that fits the visitor's window and language.

use std::fmt::Write as _;

use serde_json::{Map, Value, json};
use zablab_core::lab::Lab;

use crate::browser::{Browser, Site, View};

pub const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/first.html");

/// The name of each responsive layout of the lesson view, with a window width and height that selects it.
pub const SIZES: [(&str, u32, u32); 5] = [
    ("tall", 1920, 1080),
    ("laptop", 1440, 900),
    ("low", 1280, 720),
    ("frame", 800, 500),
    ("phone", 390, 844),
];

/// Returns the content of `static/first.html`, by asking the page at `site` for its first picture in each size and language.
///
/// # Panics
/// When the page shows no picture.
pub async fn stills(site: &Site, browser: &Browser) -> String {
    let mut text = String::new();
    for (size, width, height) in SIZES {
        for lang in ["en", "zh-CN"] {
            let mut view = View::sized(width, height).lang(lang);
            view.reduced_motion = true;
            let page = browser.open(&site.page(), "", "", &view).await;
            let still = page.value("wasmBindings.still()").await;
            let still = still.as_str().expect("the page gives a text");
            let at = still.find("<div").expect("the page shows a picture");
            let (defs, app) = still.split_at(at);
            if text.is_empty() {
                text = template("defs", defs);
            }
            text += &template(&format!("{size}-{lang}"), app);
        }
    }
    let titles: Map<String, Value> = Lab::scenarios()
        .into_iter()
        .map(|(id, title)| (id, json!([title.en, title.zh])))
        .collect();
    let names = json!({ "first": Lab::lessons().first(), "titles": titles });
    // Escape `<`, so that a name cannot close the script element.
    let names = names.to_string().replace('<', "\\u003c");
    let _ = writeln!(
        text,
        "<script type=\"application/json\" id=\"first-titles\">{names}</script>"
    );
    text
}

fn template(id: &str, html: &str) -> String {
    format!("<template id=\"first-{id}\">{html}</template>\n")
}
