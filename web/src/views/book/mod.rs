//! Shows the articles that `zablab_book` renders.

mod figure;
mod links;
mod progress;
mod reading;
mod tree;

use yew::Html;
use zablab_book::article::{Article, Options, unit_cover};
use zablab_book::tree::{Element, element};
use zablab_lab::Lab;
use zablab_lab::navigation::{Address, UnitFile};
use zablab_view::Lang;

use self::links::PageLinks;
use crate::browser::{host, styles};
use crate::sources::lesson_source::bundled;
use crate::views::figure::Scoring;
use crate::widgets::lesson_context::LessonContext;

pub(crate) use figure::LiveFigure;
pub(crate) use progress::show_answers;
pub(crate) use reading::Reading;
pub(crate) use tree::{in_article, in_player};

/// Nobody would type a longer URL from paper.
const PRINTED_ADDRESS_MAX: usize = 200;

crate::base::words::words! {
    DoesNotRun: "This lesson does not run. Open it on the screen to see why.",
        "这一课无法运行，请在屏幕上打开它查看原因。";
}

fn load_styles() {
    styles::load_once(
        "book",
        concat!(
            include_str!("../../../../static/styles/book/article.css"),
            include_str!("../../../../static/styles/book/page.css")
        ),
    );
}

/// The lesson or the whole unit on the screen, as it leaves the page on paper or in a file.
pub(crate) struct Handout<'a> {
    pub(crate) lab: &'a Lab,
    pub(crate) lesson: &'a LessonContext,
    pub(crate) scoring: &'a Scoring,
    pub(crate) lang: Lang,
    /// The link to its beginning.
    pub(crate) address: &'a str,
}

impl Handout<'_> {
    pub(crate) fn printed(&self) -> Html {
        load_styles();
        let mut pages = self.articles(None);
        if let Some(first) = pages.first_mut()
            && self.address.len() < PRINTED_ADDRESS_MAX
            && self.is_whole()
        {
            let source = element("p")
                .class("handout-note")
                .child(format!("ZabLab {}", self.address));
            first.children.insert(0, source.into());
        }
        pages.iter().map(in_article).collect()
    }

    pub(crate) fn saved(&self, title: &str) -> String {
        let is_live = self.address.starts_with("http")
            && self.address.len() <= zablab_lab::LESSON_LINK_MAX
            && self.is_whole();
        let address = is_live.then(|| Address::parse(self.address).without_comments().to_string());
        zablab_book::export::standalone(
            title,
            self.lang,
            self.articles(address.as_deref()),
            is_live,
        )
    }

    /// A frame reports each answer to its host, which may be a platform that grades it. Outside a
    /// frame only the reader sees a unit's score, and a teacher needs all of it without answering.
    fn is_scored(&self) -> bool {
        host::window().is_some() || *self.scoring == Scoring::Lesson
    }

    /// The address opens the lesson without its score, so it is withheld with the later chapters.
    fn is_whole(&self) -> bool {
        let (answered, questions) = match self.scoring {
            Scoring::Unit(record) => (record.score().answered, record.score().questions),
            _ => (self.lab.results().len(), self.lab.story_view().questions),
        };
        !self.lesson.is_homework && (answered == questions || !self.is_scored())
    }

    fn articles(&self, address: Option<&str>) -> Vec<Element> {
        let (lang, cards) = (self.lang, bundled::library().cards());
        let links = |part, file| PageLinks {
            address,
            unit_file: self.lesson.unit.as_ref().map(|shown| UnitFile {
                part,
                ..shown.file()
            }),
            file,
            lang,
        };
        let is_in_lesson = !self.lab.story_view().own || self.lab.task().is_some();
        let Some(unit) = self
            .lesson
            .unit
            .as_ref()
            .filter(|_| is_in_lesson)
            .map(|shown| &shown.unit)
        else {
            let links = &links(None, self.lesson.address.clone());
            return vec![Article::of(self.lab, self.is_scored()).render(&Options {
                lang,
                links,
                cards: &cards,
            })];
        };
        let cover = Options {
            lang,
            links: &links(None, unit.address_of(None)),
            cards: &[],
        };
        let mut pages = vec![unit_cover(&unit.course, &cover, &|_| None)];
        let record = match self.scoring {
            Scoring::Unit(record) if self.is_scored() => Some(record),
            _ => None,
        };
        let articles = Article::of_course(&unit.course, record);
        for (at, article) in articles.into_iter().enumerate() {
            let links = &links(Some(at), unit.address_of(Some(at)));
            let mut page = match article {
                Some(article) => article.render(&Options { links, ..cover }),
                None => element("article")
                    .class("book")
                    .child(Word::DoesNotRun.get(lang)),
            };
            let number = say!(lang, "Lesson {number}", "第 {number} 课"; number = at + 1);
            page.children
                .insert(0, element("p").class("handout-note").child(number).into());
            pages.push(page);
        }
        pages
    }
}
