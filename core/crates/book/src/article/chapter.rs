//! The chapters of an article: each text beside its figure, with its moves and its question.

use zablab_lab::lesson::Node as Block;
use zablab_lab::{Card, ConsoleLine, Group, LineKind, Still};
use zablab_store::say;
use zablab_view::Lang;
use zablab_view::stage::StageLayout;

use super::closing::{exercise_button, remember};
use super::content::{Article, Chapter, Picture, is_wide};
use super::key::key;
use super::map::map;
use super::numbering::are_numbered;
use super::question::question;
use super::stage::{NARROW, Painter, WIDE};
use super::writer::{Writer, div, symbol};
use crate::tree::{Element, Role, Widget, element};

/// The texts of a lesson with fewer bytes, about a hundred words, do not tell its story alone.
const TERSE: usize = 560;
/// So many moves fit beside the picture of a chapter that has no text.
const OPEN_MOVES_MAX: usize = 8;
const CONSOLE_LINES_MAX: usize = 30;
pub(super) const PLAY: &str = r#"<path d="M4.5 3v10l8-5z"/>"#;

struct Sections<'a> {
    article: &'a Article,
    writer: &'a Writer<'a>,
    painters: [Painter; 2],
    is_terse: bool,
    /// The chapters of an unlisted lesson are named in lower case.
    has_labels: bool,
    is_numbered_by_author: bool,
}

pub(super) fn sections(article: &Article, writer: &Writer, card: Option<&Card>) -> Vec<Element> {
    let chapters = &article.chapters;
    let lengths = chapters
        .iter()
        .map(|chapter| length(chapter.prose.get(Lang::En)));
    let names = chapters.iter().map(|chapter| chapter.name.get(writer.lang));
    let names: Vec<&str> = names.filter(|name| !name.is_empty()).collect();
    let mut sections = Sections {
        article,
        writer,
        painters: [WIDE, NARROW].map(|width| Painter::new(chapters, width, writer.lang)),
        is_terse: lengths.sum::<usize>() < TERSE,
        is_numbered_by_author: are_numbered(&names),
        has_labels: card.is_some_and(|card| !card.is_listed()),
    };
    let mut all = Vec::new();
    for (at, chapter) in chapters.iter().enumerate() {
        all.push(sections.section(at));
        all.extend(findings(writer, chapter));
    }
    let is_for_beginners = card.is_some_and(|card| card.group == Group::Start);
    let mut key = key(writer, sections.painters, is_for_beginners);
    // Only now are all marks known. Their key goes below the first picture.
    for section in all.iter_mut().filter(|it| it.attribute("hidden").is_none()) {
        section.visit(&mut |part| {
            if part.attribute("class") == Some("chapter-side")
                && let Some(key) = key.take()
            {
                part.children.insert(1, key.into());
            }
        });
    }
    all
}

impl Sections<'_> {
    fn section(&mut self, at: usize) -> Element {
        let (writer, chapters) = (self.writer, &self.article.chapters);
        let (lang, chapter) = (writer.lang, &chapters[at]);
        let previous = chapters[..at].last();
        let blocks = chapter.prose.get(lang);
        let (told, point) = blocks.split_at(chapter.point[lang as usize].unwrap_or(blocks.len()));
        let figure = self.figure(chapter, previous);
        let consoles = chapter
            .consoles
            .iter()
            .map(|(name, lines)| console(writer, name, lines));
        let consoles = filled("chapter-consoles", consoles);
        let side = filled("chapter-side", figure.into_iter().chain(consoles));
        let text = (!told.is_empty() || point.is_empty())
            .then(|| self.text(chapter, told, side.is_none()));

        let needs_moves = self.is_terse || told.is_empty() && chapter.moves.len() <= OPEN_MOVES_MAX;
        let mut more = Vec::from_iter(moves(
            writer,
            chapter,
            needs_moves || needs_numbers(chapter),
        ));
        if let Some(asked) = &chapter.question
            && let Some(lesson) = &self.article.lesson
        {
            more.push(question(writer, lesson, chapter, asked));
            more.extend((!asked.hint.is_empty()).then(|| writer.hint(&asked.hint)));
            more.extend(predicted_map(writer, chapter));
            let after = writer.prose(chapter.after.get(lang));
            let is_here = !after.is_empty() && chapter.plot.is_none();
            more.extend(is_here.then(|| div("book-prose").children(after)));
        }

        let passage = writer.prose(chapter.passage.get(lang));
        if !passage.is_empty() {
            more.insert(0, div("chapter-passage book-prose").children(passage));
        }
        // A picture should not stand beside an empty column.
        let is_bare =
            told.is_empty() && side.is_some() && !(needs_moves && chapter.moves.len() > 1);
        let mut below = remember(writer, point);
        let text = text.or(below.take_if(|_| is_bare && !point.iter().any(is_wide)));

        let mut section = element("section")
            .class("chapter")
            .with("id", format!("ch-{}", chapter.id))
            .with("data-chapter", &chapter.id)
            .with("data-button", self.main_button(at));
        if chapter.is_replaced {
            // The player still begins here, and its loading screen takes this text and picture.
            section = section.with("hidden", "").role(Role::Decoration);
            self.painters.iter_mut().for_each(Painter::forget_previous);
        }
        let mut answers = previous
            .iter()
            .filter(|previous| previous.plot.is_none())
            .flat_map(|previous| &previous.question)
            .flat_map(|asked| &asked.answers);
        if answers.any(|answer| answer.right) {
            section = veiled(section, lang);
        }
        section
            .child(
                div("chapter-main")
                    .children(self.heading(at))
                    .children(text),
            )
            .children(side)
            .children(filled("chapter-more", more))
            .children(below)
    }

    fn heading(&self, at: usize) -> Option<Element> {
        let chapters = &self.article.chapters;
        let Chapter { id, name, .. } = Some(&chapters[at]).filter(|it| !it.name.is_empty())?;
        let mut number = element("span").class("chapter-number");
        if !self.is_numbered_by_author {
            let named = chapters[..=at].iter().filter(|it| !it.name.is_empty());
            number = number
                .child(named.count().to_string())
                .child(element("span").child(". "));
        }
        let lesson = self.article.lesson.as_ref();
        let heading = match lesson.and_then(|lesson| lesson.article_text().opening.as_ref()) {
            Some(opening) if opening == id => element("h2"),
            _ => element("h2").heading(name.get(self.writer.lang), Some(id)),
        };
        let words = element("span").class(if self.has_labels {
            "chapter-name is-label"
        } else {
            "chapter-name"
        });
        Some(
            heading
                .child(number)
                .child(words.children(self.writer.line(name))),
        )
    }

    /// Without a picture, tables, code and images take its column.
    fn text(&self, chapter: &Chapter, blocks: &[Block], has_room: bool) -> Element {
        let writer = self.writer;
        let text = if chapter.is_authored {
            element("div")
        } else {
            writer.own("div")
        };
        match blocks
            .iter()
            .position(is_wide)
            .filter(|at| has_room && *at > 0)
        {
            Some(at) => {
                let column = |blocks| div("book-prose").children(writer.prose(blocks));
                text.class("chapter-text book-columns")
                    .children([&blocks[..at], &blocks[at..]].map(column))
            }
            None => text
                .class("chapter-text book-prose")
                .children(writer.prose(blocks)),
        }
    }

    fn figure(&mut self, chapter: &Chapter, previous: Option<&Chapter>) -> Option<Element> {
        let (writer, id) = (self.writer, &chapter.id);
        if let Some(plot) = chapter.plot.as_ref().filter(|_| chapter.question.is_none()) {
            return Some(plot.figure(writer, id));
        }
        let lang = writer.lang;
        let mut figure = element("figure")
            .class("book-figure")
            .with("data-chapter", id);
        let (mut picture, mut caption) = (
            writer.own("div").class("figure-picture"),
            writer.own("span"),
        );
        let href = writer.links.play(id).filter(|_| !id.is_empty());
        let mut run = href.map(|href| element("a").class("figure-run").with("href", href));
        let label = match chapter.picture.as_ref()? {
            Picture::Map(shown) => {
                picture = picture.child(map(shown, lang));
                caption = caption.child(shown.title.get(lang));
                writer.word("span", "Explore the map", "打开故障图")
            }
            Picture::Stage(moment) => {
                for painter in &mut self.painters {
                    picture = picture.child(painter.paint(chapter, moment));
                }
                if let Still::Earlier(_) = chapter.still {
                    caption = caption.child(lang.pick("On the way: ", "途中的一步："));
                }
                caption = caption.child(if chapter.charted_moves > 1 {
                    lang.pick(
                        "Time runs from left to right, row by row.",
                        "时间从左到右，逐行向下。",
                    )
                } else if previous.is_none() && moment.shot.layout() == StageLayout::Servers {
                    lang.pick(
                        "Each server has its memory above and its disk below. ",
                        "每台服务器的上半部分是内存，下半部分是磁盘。",
                    )
                } else {
                    moment.line.get(lang)
                });
                if let Some(frame) = writer.links.frame(id).filter(|_| run.is_some()) {
                    let invitation = lang.pick(
                        "Press any picture to act in it.",
                        "点任意一张图即可动手操作。",
                    );
                    let invitation = element("span").class("figure-invitation").child(invitation);
                    caption = caption.children(previous.is_none().then_some(invitation));
                    run = run.map(|link| link.with("data-frame", frame));
                }
                if !id.is_empty() {
                    figure = figure.widget(Widget::Figure(id.clone()));
                }
                match previous.filter(|previous| !previous.button.is_empty()) {
                    Some(previous) => element("span").children(writer.line(&previous.button)),
                    // No moves lead to the first chapter, so there is nothing to replay.
                    None if previous.is_none() => writer.word("span", "Try it", "动手试试"),
                    None => writer.word("span", "Run it", "运行"),
                }
            }
        };
        let icon = symbol("0 0 16 16", PLAY);
        let run = run.map(|link| link.child(icon).child(label));
        let caption = element("figcaption").child(caption).children(run);
        Some(figure.child(picture).child(caption))
    }

    fn main_button(&self, at: usize) -> &str {
        let (lang, chapters) = (self.writer.lang, &self.article.chapters);
        match &self.article.exercise {
            _ if chapters[at].question.is_some() => lang.pick("Answer", "作答"),
            Some(exercise) if at + 1 == chapters.len() => exercise_button(exercise, lang),
            _ if chapters[at].button.is_empty() => lang.pick("Continue", "继续"),
            _ => chapters[at].button.get(lang),
        }
    }
}

/// Blurs what would give away the answer to the question above it.
fn veiled(part: Element, lang: Lang) -> Element {
    let note = lang.pick(
        "Choose an answer, or just scroll on ↓",
        "选一个答案，或继续往下读 ↓",
    );
    part.with("data-veil", note)
}

/// The plot that answers a chapter's prediction, beside what all replies have in common. It looks
/// like a chapter, but is no `section`, because the reader's place is counted in those.
fn findings(writer: &Writer, chapter: &Chapter) -> Option<Element> {
    let (plot, question) = chapter.plot.as_ref().zip(chapter.question.as_ref())?;
    let summary = element("p").children(writer.line(&question.head));
    let text = div("book-prose")
        .children((!question.head_is_answer).then_some(summary))
        .children(writer.prose(chapter.explanation.get(writer.lang)))
        .children(writer.prose(chapter.after.get(writer.lang)));
    let findings = div("chapter chapter-findings")
        .child(div("chapter-side").child(plot.figure(writer, &chapter.id)))
        .child(div("chapter-main").child(text));
    Some(veiled(findings, writer.lang))
}

/// Returns `None` in place of an empty box.
fn filled(class: &str, children: impl IntoIterator<Item = Element>) -> Option<Element> {
    Some(div(class).children(children)).filter(|whole| !whole.children.is_empty())
}

fn length(nodes: &[Block]) -> usize {
    let of = |node: &Block| match node {
        Block::Text(text) | Block::Code(text) | Block::Term { word: text, .. } => text.len(),
        Block::Element(_, inside) => length(inside),
        _ => 2,
    };
    nodes.iter().map(of).sum()
}

/// Whether the picture is understood only with the list of its moves. A chart refers to them by
/// number, and of a short exchange of messages, the servers show only the last.
fn needs_numbers(chapter: &Chapter) -> bool {
    let Some(Picture::Stage(moment)) = &chapter.picture else {
        return false;
    };
    let moves = chapter.moves.iter();
    let sending = moves.filter(|it| !it.shot.scene().sends.is_empty());
    chapter.charted_moves > 0
        || moment.shot.layout() == StageLayout::Servers
            && moment.beside.is_none()
            && chapter.still == Still::LastMove
            && matches!(chapter.moves.len(), 3 | 4)
            && sending.count() >= 2
}

/// A single move needs no list, because it is the figure's caption.
fn moves(writer: &Writer, chapter: &Chapter, is_open: bool) -> Option<Element> {
    let (lang, count) = (writer.lang, chapter.moves.len());
    let summary = match chapter.earlier_moves {
        _ if count < 2 => return None,
        0 => say!(lang, "The {count} steps that led here", "到这里经过的 {count} 步"; count),
        _ => {
            say!(lang, "The last {count} steps that led here", "到这里之前的最后 {count} 步"; count)
        }
    };
    let lines = chapter
        .moves
        .iter()
        .map(|moment| element("li").child(moment.line.get(lang)));
    let list = writer
        .own("details")
        .class("chapter-moves")
        .child(element("summary").child(summary))
        .child(element("ol").children(lines));
    Some(if is_open { list.with("open", "") } else { list })
}

fn predicted_map(writer: &Writer, chapter: &Chapter) -> Option<Element> {
    let (shown, lang) = (chapter.predicted_map.as_ref()?, writer.lang);
    let summary = lang.pick("Check your answer on the map", "看故障图，核对答案");
    let folded = writer
        .own("details")
        .class("book-hint")
        .child(element("summary").child(summary))
        .child(element("p").child(shown.title.get(lang)))
        .child(map(shown, lang));
    Some(folded)
}

fn console(writer: &Writer, name: &str, lines: &[ConsoleLine]) -> Element {
    let line = |line: &ConsoleLine| {
        let tag = match line.kind {
            LineKind::Entered => "kbd",
            LineKind::Printed => "samp",
            LineKind::Refused => "strong",
            LineKind::Heard | LineKind::Advice => "i",
        };
        element(tag).child(format!("{}\n", line.text.get(writer.lang)))
    };
    let left_out = lines.len().saturating_sub(CONSOLE_LINES_MAX);
    let printed = element("pre").children((left_out > 0).then_some("…\n"));
    writer
        .own("div")
        .class("book-console")
        .child(element("p").child(say!(writer.lang, "Console of {name}", "{name} 的控制台"; name)))
        .child(printed.children(lines[left_out..].iter().map(line)))
}
