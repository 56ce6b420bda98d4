//! What stands below an article's title: the problem, the key picture and the introduction.

use std::slice;

use zablab_store::say;

use super::chapter::PLAY;
use super::content::{Article, Picture};
use super::map::map;
use super::stage::{NARROW, Painter, WIDE};
use super::writer::{Writer, div, symbol};
use crate::tree::{Element, Widget, element};

pub(super) fn opening(article: &Article, writer: &Writer) -> Element {
    let introduction = writer.prose(article.introduction.get(writer.lang));
    if article.problem.is_empty() {
        return div("book-lede book-prose").children(introduction);
    }
    div("book-opening")
        .child(div("book-prose").children(writer.prose(article.problem.get(writer.lang))))
        .children(key_figure(article, writer))
        .child(div("book-prose").children(introduction))
}

/// The caption only leads to the chapter, whose heading would answer the questions before it.
fn key_figure(article: &Article, writer: &Writer) -> Option<Element> {
    let wanted = &article.lesson.as_ref()?.article_text().opening_picture;
    let (lang, at) = (writer.lang, article.pictured(wanted.as_deref())?);
    let chapter = &article.chapters[at];
    let named = article.chapters[..=at]
        .iter()
        .filter(|it| !it.name.is_empty());
    // The first chapter's picture follows at once anyway.
    let (id, number) = (&chapter.id, Some(named.count()).filter(|it| *it > 1)?);
    let source = element("a").with("href", format!("#ch-{id}")).child(
        say!(lang, "Chapter {number} explains this picture.", "这张图在第 {number} 章讲解。"; number)
    );
    let mut figure = writer.own("figure").class("book-figure key-figure");
    let (mut picture, mut run) = (div("figure-picture"), None);
    match chapter.picture.as_ref()? {
        Picture::Map(shown) => picture = picture.child(map(shown, lang)),
        Picture::Stage(moment) => {
            for width in [WIDE, NARROW] {
                let mut painter = Painter::new(slice::from_ref(chapter), width, lang);
                picture = picture.child(painter.paint(chapter, moment));
            }
            figure = figure
                .with("data-key-chapter", id)
                .widget(Widget::KeyFigure(id.clone()));
            run = run_link(writer, id);
        }
    }
    let caption = element("figcaption")
        .child(element("span").child(source))
        .children(run);
    Some(figure.child(picture).child(caption))
}

fn run_link(writer: &Writer, chapter: &str) -> Option<Element> {
    let link = element("a")
        .class("figure-run")
        .with("href", writer.links.play(chapter)?)
        .child(symbol("0 0 16 16", PLAY))
        .child(writer.word("span", "Run it", "运行"));
    Some(match writer.links.frame(chapter) {
        Some(frame) => link.with("data-frame", frame),
        None => link,
    })
}
