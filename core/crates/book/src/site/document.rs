//! The HTML document around an article, and what its head tells search engines and chats.

use zablab_view::Lang;

use super::LANGS;
use super::addresses::{FOLDER, SiteAddress, folder};
use crate::article::definitions;
use crate::tree::{Element, Node, element};

/// What every file with an article needs.
pub(crate) const STYLES: [&str; 4] = [
    include_str!("../../../../../static/tokens.css"),
    include_str!("../../../../../static/stage.css"),
    include_str!("../../../../../static/styles/book/article.css"),
    include_str!("../../../../../static/styles/book/document.css"),
];
pub(crate) const SCRIPT: &str = include_str!("../../../../../static/book.js");

pub(super) struct Document<'a> {
    /// The name of the file without `.html`, which for a lesson is its id.
    pub(super) name: &'a str,
    pub(super) lang: Lang,
    pub(super) title: &'a str,
    pub(super) description: &'a str,
    pub(super) is_lesson: bool,
    pub(super) main: Element,
}

impl Document<'_> {
    pub(super) fn in_language(&self, lang: Lang) -> String {
        format!("../{}/{}.html", folder(lang), self.name)
    }

    pub(super) fn head(&self, site: Option<&SiteAddress>) -> String {
        let meta = |key, name: &str, content: &str| {
            element("meta").with(key, name).with("content", content)
        };
        let related =
            |kind: &str, address: &str| element("link").with("rel", kind).with("href", address);
        let kind = if self.is_lesson { "article" } else { "website" };
        let mut tags = vec![
            related("stylesheet", "../book.css"),
            // It is not deferred, because it applies the stored theme before anything is painted.
            element("script").with("src", "../book.js"),
            related("icon", &format!("{FOLDER}icon.svg")),
            meta("name", "description", self.description),
            meta("property", "og:type", kind),
            meta("property", "og:site_name", "ZabLab"),
            meta("property", "og:title", self.title),
            meta("property", "og:description", self.description),
            meta("property", "og:locale", self.lang.pick("en_GB", "zh_CN")),
        ];
        // Search engines and chats accept only absolute addresses in these tags.
        if let Some(site) = site {
            let address = |lang| site.of_document(self.name, lang);
            tags.extend(
                LANGS.map(|lang| related("alternate", &address(lang)).with("hreflang", lang.tag())),
            );
            tags.extend([
                related("canonical", &address(self.lang)),
                meta("property", "og:url", &address(self.lang)),
                meta(
                    "property",
                    "og:image",
                    &format!("{}read/preview.png", site.folder()),
                ),
                meta("name", "twitter:card", "summary_large_image"),
            ]);
        }
        tags.iter().map(|tag| format!("{tag}\n")).collect()
    }
}

/// `head` is markup, so it must not hold an author's text unescaped.
pub(crate) fn html(title: &str, lang: Lang, head: &str, body: &[Element]) -> String {
    let (title, lang) = (element("title").child(title), lang.tag());
    let definitions: String = definitions().iter().map(Node::to_string).collect();
    let body: String = body.iter().map(Element::to_string).collect();
    format!(
        "<!DOCTYPE html>\n<html lang=\"{lang}\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         {title}\n{head}</head>\n<body>\n{definitions}\n{body}\n</body>\n</html>\n"
    )
}
