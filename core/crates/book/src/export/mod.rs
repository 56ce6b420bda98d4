//! A lesson or a unit as files for a teacher's own site: self-contained HTML, or plain Markdown.

mod heading_links;
pub mod mark;
mod markdown;
pub mod origin;
mod pictures;
pub mod snippet;

use std::sync::Arc;

use zablab_lab::course::{Course, LinkTarget};
use zablab_lab::lesson::{Lesson, LessonImages};
use zablab_lab::navigation::{Address, Key, UnitFile};
use zablab_lab::{LESSON_LINK_MAX, without_comments};
use zablab_view::Lang;

use self::mark::{HTML_MARK, MARKDOWN_MARK};
use crate::article::{Article, Options, unit_cover};
use crate::site::addresses::FileLinks;
use crate::site::document::{SCRIPT, STYLES, html};
use crate::site::{OutputFile, SiteAddress};
use crate::tree::{Element, element};

/// One HTML file with its styles, and with the script for live figures if `is_live`.
pub fn standalone(title: &str, lang: Lang, articles: Vec<Element>, is_live: bool) -> String {
    let styles = STYLES.concat();
    let mut head =
        format!("{HTML_MARK}\n<link rel=\"icon\" href=\"data:,\">\n<style>\n{styles}</style>\n");
    if is_live {
        head.extend(["<script>\n", SCRIPT, "</script>\n"]);
    }
    html(title, lang, &head, &[element("main").children(articles)])
}

pub struct Export {
    pub lang: Lang,
    /// Without it, the pictures are stills.
    pub site: Option<SiteAddress>,
    pub is_markdown: bool,
}

/// A document, and the picture files that it shows if it is Markdown.
pub struct Exported {
    pub document: OutputFile,
    pub pictures: Vec<OutputFile>,
}

/// Each variant has the lesson's path or id.
#[derive(Debug)]
pub enum ExportError {
    DoesNotRun(String),
    TooLongForLink(String),
}

impl Export {
    /// `source` is the id of a bundled lesson, or the path of a teacher's.
    pub fn lesson(&self, source: &str, lesson: &Arc<Lesson>) -> Result<Exported, ExportError> {
        let article = self.article(source, lesson, self.links(None, &[]))?;
        let document = (stem(source), lesson.title().get(self.lang), vec![article]);
        Ok(self.linked(vec![document]).remove(0))
    }

    /// The cover as `index`, and then the lessons. Their numbers keep equal names apart.
    pub fn unit(&self, unit: &Course) -> Result<Vec<Exported>, ExportError> {
        let source = |at: usize| match &unit.parts[at].target {
            LinkTarget::File(source) | LinkTarget::BuiltIn(source) => source,
        };
        let name = |at: usize| format!("{:02}-{}", at + 1, stem(source(at)));
        let file = |at: usize| self.file_name(&name(at));
        let files: Vec<String> = (0..unit.parts.len()).map(file).collect();
        let links = |part| self.links(Some(UnitFile { unit, part }), &files);
        let cover = unit_cover(unit, &self.options(&links(None)), &|at| Some(file(at)));
        let title = unit.title.get(self.lang);
        let mut all = vec![("index".to_owned(), title, vec![cover])];
        let way = |file: String, label: String| {
            element("p").child(element("a").with("href", file).child(label))
        };
        for (at, part) in unit.parts.iter().enumerate() {
            let next = unit.parts.get(at + 1).map(|next| next.title.get(self.lang));
            let ways = element("nav")
                .class("unit-ways")
                .with("aria-label", title)
                .child(way(self.file_name("index"), format!("↑ {title}")))
                .children(next.map(|next| way(file(at + 1), format!("{next} →"))));
            let article = self.article(source(at), &part.lesson, links(Some(at)))?;
            all.push((name(at), part.title.get(self.lang), vec![article, ways]));
        }
        Ok(self.linked(all))
    }

    fn article(
        &self,
        source: &str,
        lesson: &Arc<Lesson>,
        mut links: FileLinks,
    ) -> Result<Element, ExportError> {
        if lesson.is_bundled() {
            links.content.set(Key::Scenario, Some(source));
        } else if self.site.is_some() {
            let too_long = || ExportError::TooLongForLink(source.to_owned());
            links.content =
                Address::default().with_fragment(&fragment(lesson).ok_or_else(too_long)?);
        }
        let article = Article::of_lesson(lesson, None);
        let article = article.ok_or_else(|| ExportError::DoesNotRun(source.to_owned()))?;
        Ok(article.render(&self.options(&links)))
    }

    fn links<'a>(&'a self, unit_file: Option<UnitFile<'a>>, parts: &'a [String]) -> FileLinks<'a> {
        FileLinks {
            page: self.site.as_ref().map(SiteAddress::page),
            lang: self.lang,
            content: Address::default(),
            articles: &[],
            unit_file,
            parts,
        }
    }

    /// There are no cards, because on a teacher's site a lesson is not part of a bundled course.
    fn options<'a>(&self, links: &'a FileLinks) -> Options<'a> {
        Options {
            lang: self.lang,
            links,
            cards: &[],
        }
    }

    fn file_name(&self, name: &str) -> String {
        format!("{name}.{}", if self.is_markdown { "md" } else { "html" })
    }

    /// Exports documents that may link to each other. Each is a name, a title and its parts.
    fn linked(&self, mut documents: Vec<(String, &str, Vec<Element>)>) -> Vec<Exported> {
        if self.is_markdown {
            let files = documents
                .iter_mut()
                .map(|(name, _, parts)| (self.file_name(name), &mut parts[0]));
            heading_links::redirect(files.collect());
        }
        documents
            .into_iter()
            .map(|(name, title, parts)| self.exported(&name, title, parts))
            .collect()
    }

    fn exported(&self, name: &str, title: &str, parts: Vec<Element>) -> Exported {
        let (text, pictures) = if self.is_markdown {
            let mut pictures = pictures::Pictures::new(name, title, self.lang);
            let text = markdown::of(&element("main").children(parts), &mut pictures);
            (format!("{text}\n\n{MARKDOWN_MARK}\n"), pictures.files)
        } else {
            (
                standalone(title, self.lang, parts, self.site.is_some()),
                Vec::new(),
            )
        };
        Exported {
            document: OutputFile::new(self.file_name(name), text),
            pictures,
        }
    }
}

/// The lesson for a link. The stage needs no images, so they are left out if they do not fit.
fn fragment(lesson: &Lesson) -> Option<String> {
    let files = without_comments(lesson.files());
    let (texts, _) = LessonImages::split(&files);
    let mut fragments = [&files, &texts].into_iter().map(|files| files.fragment());
    fragments.find(|fragment| fragment.len() <= LESSON_LINK_MAX)
}

/// A path's last name without its ending, and with nothing that a link would have to escape.
fn stem(path: &str) -> String {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    stem.replace(
        |sign: char| !sign.is_alphanumeric() && !"._".contains(sign),
        "-",
    )
}
