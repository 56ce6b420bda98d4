//! A lesson as an article. `collect` plays the lesson and fills the `content`, which the other
//! modules turn into elements. They are styled by `static/styles/book/article.css`.

mod chapter;
pub(crate) mod closing;
mod collect;
pub(crate) mod content;
mod inner_links;
mod key;
pub(crate) mod map;
mod names;
mod numbering;
mod opening;
pub(crate) mod outline;
mod plot;
mod question;
pub(crate) mod stage;
#[cfg(test)]
mod tests;
pub(crate) mod writer;

use zablab_lab::Card;
use zablab_lab::course::{Course, UnitEntry, lessons_of};
use zablab_store::say;

pub use self::content::Article;
use self::content::add_terms;
pub use self::writer::{Links, Options};
use self::writer::{Writer, div};
use crate::tree::{Element, Node, element};

impl Article {
    pub fn render(&self, options: &Options) -> Element {
        let (lang, lesson) = (options.lang, self.lesson.as_deref());
        let text_tag = lesson.map(|lesson| lesson.lang_tag(lang));
        let writer = Writer {
            lang,
            links: options.links,
            text_tag: text_tag.filter(|tag| !tag.is_empty()).unwrap_or(lang.tag()),
            formulas: lesson.map(|lesson| lesson.formula_lines()),
        };
        let card = options
            .cards
            .iter()
            .find(|card| Some(&card.id) == self.id.as_ref());
        let header = element("header")
            .children(card.map(|card| self.place(&writer, options.cards, card)))
            .child(
                element("h1")
                    .heading(self.title.get(lang), None)
                    .children(writer.line(&self.title)),
            )
            .child(opening::opening(self, &writer));
        let awaited = self.awaits_answer.then_some(lang.pick(
            "This question counts for your score. Answer it in the lesson to read on.",
            "这道题计入成绩。在课程中作答后，才能继续阅读。",
        ));
        let note = awaited.or(self.corrections_note.as_ref().map(|note| note.get(lang)));
        let task = |exercise| closing::task(&writer, exercise, self.id.is_some());
        let onward = card.filter(|_| !self.awaits_answer);
        let article = element("article")
            .class("book")
            .with("lang", writer.text_tag)
            .child(header)
            .children(chapter::sections(self, &writer, card))
            .children(note.map(|note| writer.note(note)))
            .children(self.exercise.as_ref().map(task))
            .children(closing::terms(&writer, self.terms(lang)))
            .children(closing::sources(&writer, self))
            .children(onward.and_then(|card| closing::neighbours(&writer, options.cards, card)));
        inner_links::connected(outline::added(article, &writer, options.cards, onward))
    }

    /// "Start here · Lesson 1 of 6 · 4 minutes"
    fn place(&self, writer: &Writer, cards: &[Card], card: &Card) -> Element {
        let (lang, lessons) = (writer.lang, lessons_of(cards, card.group));
        let at = lessons.clone().position(|other| other.id == card.id);
        let number = at.filter(|_| card.group.is_course()).map(|at| {
            let (number, all) = (at + 1, lessons.count());
            say!(lang, " · Lesson {number} of {all}", " · 第 {number} 课，共 {all} 课"; number, all)
        });
        let minutes = match card.minutes {
            1 => lang.pick(" · 1 minute", " · 1 分钟").to_owned(),
            minutes => say!(lang, " · {minutes} minutes", " · {minutes} 分钟"; minutes),
        };
        let last = self
            .chapters
            .last()
            .filter(|last| last.remember(lang).is_some());
        let skip = last.map(|_| {
            let link = writer
                .word("a", "Skip to the point", "直接看要点")
                .with("href", "#remember");
            element("span").class("book-skip").child(" · ").child(link)
        });
        let course = element("b")
            .class("book-kicker")
            .child(card.group.title().get(lang));
        element("p")
            .class("book-note")
            .child(course)
            .children(number)
            .child(minutes)
            .children(skip)
    }
}

/// A unit's title, introduction and list of lessons. `part` gives the address of each lesson.
pub fn unit_cover(
    unit: &Course,
    options: &Options,
    part: &dyn Fn(usize) -> Option<String>,
) -> Element {
    let (lang, tags) = (options.lang, unit.lang_tags());
    let writer = Writer {
        lang,
        links: options.links,
        text_tag: &tags[lang as usize],
        formulas: None,
    };
    let entry = |(at, entry): (usize, &UnitEntry)| {
        let title = part(at).map_or(element("span"), |href| element("a").with("href", href));
        let note = element("p").class("book-note").child(entry.note.get(lang));
        element("li")
            .child(title.child(entry.title.get(lang)))
            .child(note)
    };
    let mut terms = Vec::new();
    let [above, below] = [&unit.above, &unit.below].map(|prose| {
        add_terms(prose.get(lang), &mut terms);
        div("book-prose").children(writer.prose(prose.get(lang)))
    });
    let entries = unit.parts.iter().enumerate().map(entry);
    let title = unit.title.get(lang);
    let cover = element("article")
        .class("book book-cover")
        .with("lang", writer.text_tag)
        .child(element("header").child(element("h1").heading(title, None).child(title)))
        .children([
            above,
            element("ol").class("book-contents").children(entries),
            below,
        ])
        .children(closing::terms(&writer, terms));
    inner_links::connected(cover)
}

/// The patterns that the pictures refer to. A document needs them once.
pub fn definitions() -> Vec<Node> {
    let patterns = zablab_view::stage::definitions();
    vec![Node::Svg(format!(
        r#"<svg class="book-patterns" width="0" height="0" aria-hidden="true">{patterns}</svg>"#
    ))]
}
