//! The revision page of a course: the key picture, the point, the tables and the commands of each
//! lesson, and then their terms.

use std::slice;

use zablab_lab::lesson::Node as Block;
use zablab_lab::practice::PracticeKind;
use zablab_lab::{Card, Group, LineKind};
use zablab_store::say;
use zablab_view::Lang;

use super::catalogue::{lessons_of, questions_title, revision_name};
use super::document::Document;
use super::rules::link_to_sheet;
use super::{Book, LANGS, OutputFile, link};
use crate::article::content::{Chapter, Picture, is_wide};
use crate::article::map::map;
use crate::article::stage::{NARROW, Painter};
use crate::article::writer::{Writer, div};
use crate::article::{Article, closing};
use crate::tree::{Element, element};

/// `revision.css` gives the pictures a column of this width.
const WIDE: u32 = 560;
/// The programs of these chapters would double the paper, so they are only linked.
const SAMPLES: [&str; 2] = ["python", "java"];

/// A book with only some articles is for a quick look, so it does not run the other lessons.
pub(super) fn files(book: &Book, course: Group) -> [OutputFile; 2] {
    let lessons: Vec<(&Card, Article)> = lessons_of(book.cards, course)
        .filter(|card| book.articles.contains(card))
        .filter_map(|card| {
            Some((
                card,
                Article::of_lesson(&book.library.lesson(&card.id)?, None)?,
            ))
        })
        .collect();
    LANGS.map(|lang| {
        let title = course.title();
        book.file(Document {
            name: &revision_name(course),
            lang,
            title: &say!(lang, "Revision: {name}", "复习：{name}"; name = title.get(lang)),
            description: about(lang),
            is_lesson: false,
            main: element("main").child(page(book, course, &lessons, lang)),
        })
    })
}

const fn about(lang: Lang) -> &'static str {
    lang.pick(
        "The whole course on one page: the picture and the point of each lesson.",
        "一页看完整门课：每课一张图，一个要点。",
    )
}

fn page(book: &Book, course: Group, lessons: &[(&Card, Article)], lang: Lang) -> Element {
    let links = book.links("", lang);
    let writer = &Writer {
        lang,
        links: &links,
        text_tag: lang.tag(),
        formulas: None,
    };
    let entry = |(card, _): &(&Card, Article)| {
        element("li").child(link(format!("#lesson-{}", card.id)).child(card.title.get(lang)))
    };
    let rules = (course == Group::Zab).then(|| {
        element("p")
            .child(lang.pick("For the rules themselves, see ", "协议的规则见"))
            .child(link_to_sheet(lang))
            .child(lang.pick(".", "。"))
    });
    let header = element("header")
        .child(writer.word("p", "Revision", "复习").class("book-kicker"))
        .child(element("h1").child(course.title().get(lang)))
        .child(
            div("book-lede")
                .child(element("p").child(about(lang)))
                .children(rules),
        )
        .child(
            element("ol")
                .class("revision-contents")
                .children(lessons.iter().map(entry)),
        );
    let mut terms = Vec::new();
    for line in lessons.iter().flat_map(|(_, article)| article.terms(lang)) {
        if !terms.contains(&line) {
            terms.push(line);
        }
    }
    let sections = lessons.iter().map(|(card, article)| {
        Summary {
            writer,
            card,
            article,
        }
        .section()
    });
    let list = closing::term_list(writer, terms.clone(), closing::explanation);
    let onward = [
        link("index.html#lessons").child(lang.pick("All lessons", "全部课程")),
        link("questions.html")
            .with("rel", "next")
            .child(questions_title(lang)),
    ];
    element("article")
        .class("book revision")
        .child(header)
        .children(sections)
        .children(list.map(|list| list.class("book-terms")))
        .children(closing::terms(writer, terms))
        .child(
            div("book-onward")
                .children(
                    PracticeKind::after_course(course).and_then(|it| closing::practice(writer, it)),
                )
                .children(onward),
        )
}

struct Summary<'a> {
    writer: &'a Writer<'a>,
    card: &'a Card,
    article: &'a Article,
}

impl Summary<'_> {
    fn section(&self) -> Element {
        let (writer, card, chapters) = (self.writer, self.card, &self.article.chapters);
        let title = link(writer.links.lesson(&card.id, None).unwrap_or_default());
        let number = element("b").child(format!("{} ", card.order()));
        let point = chapters.last().and_then(|last| last.remember(writer.lang));
        let point = point.map(|point| {
            element("p")
                .class("revision-point")
                .children(writer.prose(point))
        });
        let (samples, others): (Vec<_>, Vec<_>) = chapters
            .iter()
            .partition(|chapter| SAMPLES.contains(&&*chapter.id));
        let samples = samples.into_iter().map(|chapter| self.link_to(chapter));
        let text = div("book-prose")
            .children(point)
            .children(
                others
                    .into_iter()
                    .filter_map(|chapter| self.reference(chapter)),
            )
            .children(self.typed_commands())
            .child(div("book-note revision-samples").children(samples));
        element("section")
            .class("revision-lesson")
            .with("id", format!("lesson-{}", card.id))
            .child(
                element("h2")
                    .child(number)
                    .child(title.child(card.title.get(writer.lang))),
            )
            .children(self.figure())
            .child(text)
    }

    fn link_to(&self, chapter: &Chapter) -> Element {
        let address = self.writer.links.lesson(&self.card.id, Some(&chapter.id));
        link(address.unwrap_or_default()).child(chapter.name.get(self.writer.lang))
    }

    fn figure(&self) -> Option<Element> {
        let key = self.article.lesson.as_ref()?.key_chapter();
        let (lang, chapter) = (
            self.writer.lang,
            &self.article.chapters[self.article.pictured(key)?],
        );
        let figure = match chapter.picture.as_ref()? {
            Picture::Map(shown) => element("figure").child(map(shown, lang)),
            Picture::Stage(moment) => {
                let picture = |(width, class)| {
                    let mut painter = Painter::new(slice::from_ref(chapter), width, lang);
                    div(class).children(painter.paint(chapter, moment).children)
                };
                element("figure").children([(WIDE, "at-wide"), (NARROW, "at-narrow")].map(picture))
            }
        };
        Some(
            figure.child(
                element("figcaption")
                    .class("book-note")
                    .child(self.link_to(chapter)),
            ),
        )
    }

    /// A chapter's tables and commands. After the point, the text between them is kept too,
    /// because it says when the commands apply.
    fn reference(&self, chapter: &Chapter) -> Option<Element> {
        let lang = self.writer.lang;
        let (blocks, point) = (chapter.prose.get(lang), chapter.point[lang as usize]);
        let (told, after) = blocks.split_at(point.map_or(blocks.len(), |at| at + 1));
        let kept: Vec<Block> = told
            .iter()
            .filter(|block| is_wide(block))
            .chain(after)
            .cloned()
            .collect();
        let source = point
            .is_none()
            .then(|| element("p").class("book-note").child(self.link_to(chapter)));
        let whole = div("book-prose")
            .children(source)
            .children(self.writer.prose(&kept));
        kept.iter().any(is_wide).then_some(whole)
    }

    /// One example of each command, with each set of options, that the lesson's clients type.
    fn typed_commands(&self) -> Option<Element> {
        fn form(command: &str) -> impl Iterator<Item = &str> {
            let words = command.split(' ');
            words
                .clone()
                .take(1)
                .chain(words.filter(|word| word.starts_with('-')))
        }
        let consoles = self
            .article
            .chapters
            .iter()
            .flat_map(|chapter| &chapter.consoles);
        let mut commands: Vec<&str> = Vec::new();
        for line in consoles.flat_map(|(_, lines)| lines) {
            let text = line.text.get(self.writer.lang);
            let command = text
                .split_once("] ")
                .map_or(text, |(_prompt, command)| command);
            let is_new = commands.iter().all(|known| form(known).ne(form(command)));
            if line.kind == LineKind::Entered && text.starts_with("[zk") && is_new {
                commands.push(command);
            }
        }
        commands.first()?;
        let label = self.writer.lang.pick("Commands used", "用到的命令");
        let code = self.writer.prose(&[Block::CodeBlock(commands.join("\n"))]);
        Some(
            div("book-prose")
                .child(self.writer.note(label))
                .children(code),
        )
    }
}
