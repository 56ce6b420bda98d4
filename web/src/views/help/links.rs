//! The links at the top of the help dialog: the manual, a single-file download of the app, and the list of releases.
//!
//! Not every build includes these files. A build that does gives their relative URLs in `<meta>` elements. A downloaded
//! copy and `trunk serve` have no such elements, so they link only to the glossary.

use yew::prelude::*;
use zablab_view::Lang;

use super::help_words::Word;

pub(super) fn links(lang: Lang, glossary: Html) -> Html {
    let manual = match lang {
        Lang::En => "index.html",
        Lang::Zh => "index.zh-CN.html",
    };
    let link = |(id, file, name, about): (&'static str, &str, Word, Word)| {
        let href = announced(id)? + file;
        let is_download = id == "download";
        Some(html! {
            <li>
                <a
                    {href}
                    download={is_download.then_some("")}
                    target={(!is_download).then_some("_blank")}
                    data-kind="help-link"
                    data-id={id}
                >
                    { name.get(lang) }
                </a>
                { about.get(lang) }
            </li>
        })
    };
    let all = [
        ("manual", manual, Word::Manual, Word::AboutManual),
        ("download", "", Word::Download, Word::AboutDownload),
        ("versions", "", Word::Versions, Word::AboutVersions),
    ];
    let items: Vec<Html> = all.into_iter().filter_map(link).collect();
    html! {
        <ul class="hlinks">
            <li>{ glossary }</li>
            { for items }
        </ul>
    }
}

/// The address of a page of `docs/` in the manual, if this build has one.
pub(crate) fn manual_page(name: &str) -> Option<String> {
    Some(format!("{}docs/{name}.html", announced("manual")?))
}

fn announced(id: &str) -> Option<String> {
    let meta = gloo_utils::document().query_selector(&format!("meta[name=zablab-{id}]"));
    meta.ok()??.get_attribute("content")
}
