//! Where the links of an article lead when it is a file.

use std::str::FromStr;

use zablab_lab::navigation::{Address, Key, UnitFile};
use zablab_lab::{Card, Group, encoded_address};
use zablab_view::Lang;

use crate::article::Links;
use crate::rules::anchor;

/// The page's folder, as seen from a document of the site.
pub(super) const FOLDER: &str = "../../";
/// Links name the file, because not every host serves a folder's `index.html` in its place.
pub(super) const PAGE: &str = "../../index.html";

/// The address at which the page is served.
#[derive(Clone, Debug)]
pub struct SiteAddress(String);

impl FromStr for SiteAddress {
    type Err = &'static str;

    /// A query or a fragment is dropped, so the address can be copied from any open lesson.
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let address = text.trim().split(['?', '#']).next().unwrap_or_default();
        let address = address.trim_end_matches('/');
        match address.split_once("://") {
            Some(("http" | "https", rest)) if !rest.starts_with('/') && !rest.contains(' ') => {
                let end = if rest.ends_with(".html") { "" } else { "/" };
                Ok(Self(encoded_address(address) + end))
            }
            _ => Err("give the address at which ZabLab is served, such as https://HOST/zablab/"),
        }
    }
}

impl SiteAddress {
    pub(crate) fn page(&self) -> &str {
        &self.0
    }

    pub(super) fn folder(&self) -> &str {
        self.0.trim_end_matches("index.html")
    }

    pub(super) fn of_document(&self, name: &str, lang: Lang) -> String {
        format!("{}read/{}/{name}.html", self.folder(), folder(lang))
    }
}

pub(super) const fn folder(lang: Lang) -> &'static str {
    lang.pick("en", "zh")
}

pub(super) fn in_page(keys: &str, lang: Lang) -> String {
    Address::parse(keys)
        .on_page(PAGE)
        .with_lang(lang)
        .to_string()
}

pub(super) fn in_rules(place: &str) -> String {
    match place {
        "" => "rules.html".to_owned(),
        _ => format!("rules.html#{}", anchor(place)),
    }
}

pub(crate) struct FileLinks<'a> {
    /// Without the page's address, the pictures are stills.
    pub(crate) page: Option<&'a str>,
    pub(crate) lang: Lang,
    /// The keys that name this lesson.
    pub(crate) content: Address,
    /// The bundled lessons whose articles lie beside this one.
    pub(crate) articles: &'a [&'a Card],
    pub(crate) unit_file: Option<UnitFile<'a>>,
    /// The names of the files to which the unit's lessons are written.
    pub(crate) parts: &'a [String],
}

impl FileLinks<'_> {
    fn in_view(&self, view: &str, keys: Address) -> Option<String> {
        self.page(keys.with(Key::Ui, view).with_lang(self.lang))
    }
}

fn in_file(file: &str, chapter: Option<&str>) -> String {
    chapter.map_or_else(|| file.to_owned(), |id| format!("{file}#ch-{id}"))
}

impl Links for FileLinks<'_> {
    fn play(&self, chapter: &str) -> Option<String> {
        self.in_view("story", self.content.clone().with_chapter(chapter))
    }

    fn frame(&self, chapter: &str) -> Option<String> {
        self.in_view("figure", self.content.clone().with_chapter(chapter))
    }

    fn task(&self) -> Option<String> {
        self.in_view("story", self.content.clone().with(Key::Task, "on"))
    }

    fn lesson(&self, id: &str, chapter: Option<&str>) -> Option<String> {
        if self.articles.iter().any(|card| card.id == id) {
            return Some(in_file(&format!("{id}.html"), chapter));
        }
        let view = if super::catalogue::has_article(id) {
            "read"
        } else {
            "story"
        };
        self.in_view(
            view,
            Address::default()
                .with(Key::Scenario, id)
                .with_chapter(chapter),
        )
    }

    fn revision(&self, course: Group) -> Option<String> {
        let name = super::catalogue::revision_name(course);
        (self.page == Some(PAGE)).then(|| format!("{name}.html"))
    }

    fn rules(&self, place: &str) -> Option<String> {
        match self.page? {
            PAGE => Some(in_rules(place)),
            _ => self.page(
                Address::default()
                    .with_lang(self.lang)
                    .with(Key::Rules, place),
            ),
        }
    }

    fn unit_file(&self) -> Option<UnitFile<'_>> {
        self.unit_file
    }

    fn part(&self, index: usize, chapter: Option<&str>) -> Option<String> {
        Some(in_file(self.parts.get(index)?, chapter))
    }

    /// Without a player, a chapter can still be reached in the article itself.
    fn moment(&self, place: &Address) -> Option<String> {
        self.in_view("story", self.content.with_fragment_of(place))
            .or_else(|| Some(in_file("", Some(&place.chapter()?))))
    }

    fn page(&self, keys: Address) -> Option<String> {
        Some(keys.on_page(self.page?).to_string())
    }
}
