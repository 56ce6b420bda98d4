//! Finds the files of the book: for a reader who has come from one, for the search or the list, and
//! for a frame.

use js_sys::{JSON, Reflect};
use wasm_bindgen::JsValue;
use web_sys::Url;
use zablab_book::site::catalogue::has_article;
use zablab_lab::navigation::Key;
use zablab_view::Lang;

use super::{address, document};

/// The address of the document and the place that the reader has come from.
pub(crate) fn way_back() -> Option<String> {
    let from = address::query().get(Key::From)?;
    let (name, place) = from.split_once('.').unwrap_or((&from, ""));
    file(name, "#", place)
}

/// The address of a lesson's article, if the reader has come from the book.
pub(crate) fn article(lesson: &str, chapter: &str) -> Option<String> {
    way_back().filter(|_| has_article(lesson))?;
    file(lesson, "#ch-", chapter)
}

/// The absolute address of a bundled lesson's article, if it has been written beside this page.
pub(crate) fn written_article(lesson: &str, lang: Lang) -> Option<String> {
    // The build notes the two titles of each lesson there, and then whether it has an article.
    // The element is in the head, because the page replaces the body.
    let noted = gloo_utils::document().get_element_by_id("first-lessons")?;
    let noted = JSON::parse(&noted.text_content()?).ok()?;
    let get = |inside: JsValue, key: &str| Reflect::get(&inside, &key.into()).ok();
    let is_written = ["lessons", lesson, "2"].into_iter().try_fold(noted, get)?;
    let file = document::in_book(lesson, lang).filter(|_| is_written.is_truthy())?;
    Some(
        Url::new_with_base(&file, address::in_bar().page())
            .ok()?
            .href(),
    )
}

/// Anyone can write the name into a link, so it must not be able to leave the book's folder.
fn file(name: &str, prefix: &str, place: &str) -> Option<String> {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
    if name.is_empty() || !name.bytes().all(is_plain) {
        return None;
    }
    let lang = Lang::from_tag(&gloo_utils::document_element().get_attribute("lang")?)?;
    Some(document::in_book(name, lang)? + if place.is_empty() { "" } else { prefix } + place)
}
