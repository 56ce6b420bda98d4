//! What the Share dialog hands over, and its address and its article.

use std::cell::OnceCell;
use std::rc::Rc;
use std::sync::Arc;

use yew::UseStateHandle;
use zablab_book::export::mark;
use zablab_book::export::origin::Origin;
use zablab_lab::lesson::{Lesson, LessonFiles};
use zablab_lab::navigation::{Address, Key, LabOptions, Ui};
use zablab_lab::{Demonstration, LESSON_LINK_MAX, LINK_MAX, Lab, SlideStep};
use zablab_view::Lang;

use super::single::Saved;
use super::site::on_site;
use super::words::Word;
use crate::base::lab_handle::LabHandle;
use crate::sources::lesson_source::InUnit;
use crate::sources::link::{self, LinkOptions};
use crate::views::book::Handout;
use crate::views::figure::Scoring;
use crate::widgets::context::PageContext;
use crate::widgets::lesson_context::LessonContext;

#[derive(Clone, PartialEq)]
pub(super) enum Content {
    /// The lesson, the unit or the run on the screen.
    Shown,
    /// Like `Shown`, for a run without chapters. Where those are needed, it becomes a lesson.
    OwnRun,
    OwnLesson,
    /// Its URL fragment.
    Homework(Rc<str>),
}

#[derive(Clone)]
pub(super) struct Subject {
    pub(super) content: Content,
    pub(super) title: String,
    pub(super) wanted: LinkOptions,
    pub(super) lab: LabHandle<()>,
    pub(super) context: PageContext,
    pub(super) scoring: Scoring,
    pub(super) site: UseStateHandle<Option<String>>,
    /// It is slow to make, so that waits until it is needed.
    pub(super) demonstration: Rc<OnceCell<Option<Demonstration>>>,
}

impl Subject {
    pub(super) fn lang(&self) -> Lang {
        self.wanted.lang.unwrap_or(self.context.lang)
    }

    pub(super) const fn is_on_screen(&self) -> bool {
        matches!(self.content, Content::Shown | Content::OwnRun)
    }

    pub(super) fn unit(&self) -> Option<&InUnit> {
        self.context
            .lesson
            .unit
            .as_ref()
            .filter(|_| self.is_on_screen())
    }

    /// The lesson that stands for the reader's run in a link with these options.
    pub(super) fn own_lesson(&self, wanted: LinkOptions) -> Option<&Demonstration> {
        let needs_chapters = wanted.begin || wanted.ui == Some(Ui::Read);
        let is_used =
            self.content == Content::OwnLesson || self.content == Content::OwnRun && needs_chapters;
        is_used
            .then(|| {
                self.demonstration
                    .get_or_init(|| self.lab.ask(Lab::demonstration))
            })?
            .as_ref()
    }

    pub(super) fn code_block(&self) -> Option<String> {
        self.is_on_screen().then(|| self.lab.ask(Lab::code_block))?
    }

    pub(super) fn files(&self, lesson: &Demonstration) -> LessonFiles {
        lesson.files(&self.title, self.lang())
    }

    pub(super) fn address(&self, wanted: LinkOptions) -> String {
        let carrying = |fragment: &str| Address::default().with_fragment(fragment);
        let here = match (&self.content, self.own_lesson(wanted)) {
            (Content::Homework(fragment), _) => {
                link::finished(carrying(fragment), LinkOptions { ui: None, ..wanted })
            }
            (_, Some(lesson)) => {
                let chapter = (!wanted.begin).then(|| lesson.shown_chapter());
                link::finished(
                    carrying(&self.files(lesson).fragment()).with_chapter(chapter.as_deref()),
                    wanted,
                )
            }
            _ => self.lab.ask(|lab| link::address(lab, self.unit(), wanted)),
        };
        on_site(here, self.site.as_deref())
    }

    /// Why a link of this length is not offered.
    pub(super) fn too_long(&self, link: &str) -> Option<Word> {
        let is_teachers = self.lab.ask(|lab| link::is_teachers(lab, None));
        let (length_max, why) = match self.content {
            Content::Homework(_) => (LESSON_LINK_MAX, Word::HomeworkTooLong),
            Content::OwnLesson => (LESSON_LINK_MAX, Word::TooLong),
            _ if self.unit().is_some() => (LESSON_LINK_MAX, Word::UnitTooLong),
            _ if is_teachers => (LESSON_LINK_MAX, Word::LessonTooLong),
            Content::OwnRun => (LINK_MAX, Word::OwnRunTooLong),
            Content::Shown => (LINK_MAX, Word::TooLong),
        };
        (link.len() > length_max).then_some(why)
    }

    pub(super) fn file(&self, wanted: LinkOptions) -> Saved {
        Saved {
            title: self.title.clone(),
            address: self.address(LinkOptions {
                offline: true,
                ..wanted
            }),
            lang: self.lang(),
            // A still picture of the page is true only if the file starts with what is shown now.
            still: !wanted.begin && self.is_on_screen() && self.lang() == self.context.lang,
        }
    }

    /// The lesson or the script as its author wrote it, if the reader's changes would otherwise
    /// take its place.
    pub(super) fn original(&self, wanted: LinkOptions) -> Option<Saved> {
        if !self.is_on_screen() || self.unit().is_some() {
            return None;
        }
        self.lab.ask(|lab| {
            let keys = Address::default()
                .with_fragment(&lab.fragment_of_original()?)
                .with(Key::Scenario, lab.scenario().as_deref());
            let address = link::finished(LabOptions::of(lab).written_into(keys), wanted);
            Some(Saved {
                title: lab.title().get(self.context.lang).to_owned(),
                address: on_site(address, self.site.as_deref()),
                lang: self.lang(),
                still: false,
            })
        })
    }

    pub(super) fn slide_steps(&self) -> Vec<SlideStep> {
        match self.own_lesson(self.wanted) {
            Some(lesson) => lesson.slide_steps(self.wanted.begin),
            None => self.lab.ask(|lab| lab.slide_steps(self.wanted.begin)),
        }
    }

    pub(super) fn article(&self) -> String {
        let wanted = LinkOptions {
            begin: true,
            ui: None,
            ..self.wanted
        };
        let (address, scoring, lang) = (&self.address(wanted), &self.scoring, self.lang());
        let saved = |lab: &Lab, lesson: &LessonContext| {
            let article = Handout {
                lab,
                lesson,
                scoring,
                lang,
                address,
            }
            .saved(&self.title);
            // By this, `zablab lesson render` knows which lesson may replace the file.
            let origin = match lab.lesson().filter(|_| lesson.unit.is_none()) {
                Some(_) if let Some(id) = lab.scenario() => Origin::of_bundled(&id, lang),
                Some(own) => Origin::of_saved(&own.title().en, own.script(), lang),
                None => Origin::of_saved(&self.title, "", lang),
            };
            mark::with_origin(&article, &origin.to_string())
        };
        let own = self
            .own_lesson(wanted)
            .and_then(|lesson| Lesson::read(self.files(lesson)).ok());
        match own.and_then(|lesson| Lab::open_lesson(Arc::new(lesson)).ok()) {
            Some(lab) => saved(&lab, &LessonContext::default()),
            None => self.lab.ask(|lab| saved(lab, &self.context.lesson)),
        }
    }
}
