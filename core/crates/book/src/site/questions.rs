//! The common questions and the error messages as two documents. Each entry has its short answer,
//! and the chapter that shows it.

use zablab_lab::CommonQuestion;
use zablab_view::Lang;

use super::catalogue::{errors_title, questions_title, short_answer, shown_in};
use super::document::Document;
use super::{Book, link};
use crate::article::{Links, outline};
use crate::tree::{Element, element};

const FILES: [&str; 2] = [
    include_str!("../../../../../static/courses/questions.md"),
    include_str!("../../../../../static/courses/questions.zh.md"),
];

pub(super) const fn about(lang: Lang) -> &'static str {
    lang.pick(
        "Short answers on ZooKeeper, for an exam or an interview.",
        "ZooKeeper 考试和面试常见问题的简答。",
    )
}

pub(super) const fn about_errors(lang: Lang) -> &'static str {
    lang.pick(
        "What ZooKeeper 3.9.4 prints when it does not start or join, and what to do.",
        "ZooKeeper 3.9.4 启动不了、加入不了集群时会报什么错，该怎么处理。",
    )
}

pub(super) fn documents(book: &Book, lang: Lang) -> [Document<'static>; 2] {
    let all = CommonQuestion::read_all(FILES).into_iter();
    let (errors, questions): (Vec<_>, Vec<_>) = all.partition(CommonQuestion::is_about_error);
    let document = |name, title, description, contents, entries: &[CommonQuestion]| {
        let header = element("header").child(element("h1").child(title)).child(
            element("div")
                .class("book-lede")
                .child(element("p").child(description)),
        );
        Document {
            name,
            lang,
            title,
            description,
            is_lesson: false,
            main: element("main").child(article(book, lang, header, contents, entries)),
        }
    };
    [
        document(
            "questions",
            questions_title(lang),
            about(lang),
            lang.pick("List of questions", "问题列表"),
            &questions,
        ),
        document(
            "errors",
            errors_title(lang),
            about_errors(lang),
            lang.pick("List of symptoms", "现象列表"),
            &errors,
        ),
    ]
}

/// `contents` is the label of the folded table of contents, which ends the header.
fn article(
    book: &Book,
    lang: Lang,
    header: Element,
    contents: &str,
    all: &[CommonQuestion],
) -> Element {
    let links = book.links("", lang);
    let answer = |asked: &CommonQuestion| {
        let lesson = asked.shown.as_ref().and_then(|(lesson, chapter)| {
            let to = link(links.lesson(lesson, Some(chapter))?);
            let note = element("p").class("book-note");
            Some(note.child(to.child(shown_in(lang, book.card(lesson)?))))
        });
        let text = element("div")
            .class("book-prose")
            .children(short_answer(asked, lang))
            .children(lesson);
        element("div")
            .class("short-answer")
            .with("id", &asked.id)
            .child(element("h3").child(asked.question.get(lang)))
            .child(text)
    };
    let (mut lists, mut sections, mut numbers) = (Vec::new(), Vec::new(), 1..);
    for (group, number) in all
        .chunk_by(|asked, next| asked.topic == next.topic)
        .zip(1..)
    {
        let (topic, id) = (group[0].topic.get(lang), format!("topic-{number}"));
        let entries = group.iter().zip(&mut numbers).map(|(asked, number)| {
            let href = format!("#{}", asked.id);
            outline::entry(Some(href), &format!("{number}. "), asked.question.get(lang))
        });
        lists.push(outline::list(element("p").child(topic), entries.collect()));
        let section = element("section")
            .with("id", id)
            .child(element("h2").child(topic));
        sections.push(section.children(group.iter().map(answer)));
    }
    let summary = element("summary").child(contents);
    element("article")
        .class("book revision")
        .child(header.child(outline::folded(summary, lists)))
        .children(sections)
}
