//! What the document says about itself: its `<meta>` elements, its media and its root's attributes.

use zablab_lab::navigation::{Theme, UrlSettings};
use zablab_view::Lang;

pub(super) fn meta(name: &str) -> Option<String> {
    let meta = gloo_utils::document().query_selector(&format!("meta[name={name}]"));
    meta.ok()??.get_attribute("content")
}

/// The address of a document of the book, or `None` if this build has no book.
pub(crate) fn in_book(name: &str, lang: Lang) -> Option<String> {
    let folder = meta("zablab-book")?;
    Some(format!("{folder}{}/{name}.html", lang.pick("en", "zh")))
}

/// Whether a media query matches.
pub(crate) fn matches(query: &str) -> bool {
    let found = gloo_utils::window().match_media(query);
    found.ok().flatten().is_some_and(|list| list.matches())
}

pub(crate) fn show_looks(settings: &UrlSettings) {
    let root = gloo_utils::document_element();
    // The attribute names are valid, so writing them cannot fail.
    let _ = root.set_attribute("lang", settings.lang.tag());
    let _ = match settings.theme {
        Theme::Auto => root.remove_attribute("data-theme"),
        other => root.set_attribute("data-theme", other.word()),
    };
}
