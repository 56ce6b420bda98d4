//! The front page: what ZooKeeper is for, and the catalogue with a picture for each course.

use std::slice;

use zablab_lab::course::BuiltInUnit;
use zablab_lab::{Card, Group};
use zablab_store::say;
use zablab_view::Lang;

use super::addresses::{FileLinks, PAGE, in_page, in_rules};
use super::catalogue::{
    SHELVES, about, courses, errors_title, further, lessons_and_minutes, lessons_of, on_shelf,
    questions_title, revise, variations,
};
use super::document::Document;
use super::header::{FIND, icon};
use super::rules::link_to_sheet;
use super::{Book, glossary, link, questions};
use crate::article::content::Picture;
use crate::article::stage::{NARROW, Painter};
use crate::article::{Article, Links};
use crate::onward::{route_length, route_name};
use crate::rules::{DEFECTS, defects_by_rule};
use crate::tree::{Element, element};

const FIRST_LESSON: &str = "leader-dies";
pub(super) const CHALLENGE: &str = "lose-a-write";
/// `site.css` gives the pictures a column of this width.
const WIDE: u32 = 560;

struct Front<'a> {
    book: &'a Book<'a>,
    links: FileLinks<'a>,
    lang: Lang,
}

pub(super) fn document(book: &Book, lang: Lang) -> Document<'static> {
    let front = Front {
        book,
        links: book.links(FIRST_LESSON, lang),
        lang,
    };
    let title = lang.pick(
        "How ZooKeeper works, and how it fails",
        "ZooKeeper 怎样工作，又会怎样出错",
    );
    let lessons = element("div")
        .with("id", "lessons")
        .child(search(lang))
        .child(front.route())
        .children(
            courses()
                .zip(1..)
                .map(|(group, number)| front.course(group, number)),
        );
    let parts = [front.opening(title), front.uses(), lessons, front.more()];
    Document {
        name: "index",
        lang,
        title,
        description: lang.pick(
            "Short lessons on ZooKeeper and ZAB, with pictures that you can run and break.",
            "讲解 ZooKeeper 和 ZAB 的短课程，每张图都能运行，也能亲手弄坏。",
        ),
        is_lesson: false,
        main: element("main").class("site-main").children(parts),
    }
}

/// The lesson and the chapter whose picture stands for a course.
const fn key_moment(course: Group) -> (&'static str, &'static str) {
    match course {
        Group::Using => ("lock-by-hand", "waiting"),
        Group::Zab => ("one-write", "ack"),
        Group::Persistence => ("full-and-incremental", "gap"),
        Group::Operations => ("three-sites", "survived"),
        _ => ("ok-and-lost", "ok"),
    }
}

impl Front<'_> {
    fn link_to(&self, id: &str) -> Element {
        link(self.links.lesson(id, None).unwrap_or_default()).with("data-lesson", id)
    }

    fn list<'a>(&self, tag: &'static str, cards: impl IntoIterator<Item = &'a Card>) -> Element {
        let title = |card: &Card| self.link_to(&card.id).child(card.title.get(self.lang));
        element(tag).children(
            cards
                .into_iter()
                .map(|card| element("li").child(title(card))),
        )
    }

    fn opening(&self, title: &str) -> Element {
        let lang = self.lang;
        let purpose = lead(lang.pick(
            "Programs on many machines must agree on a few small facts: who leads, who holds the \
             lock, who is alive. ZooKeeper is a ",
            "分布在多台机器上的程序，需要对几件小事达成一致：谁是主节点，锁归谁，谁还活着。ZooKeeper 是一种",
        ))
        .child(element("b").child(lang.pick("coordination service", "协调服务")))
        .child(lang.pick(
            " that keeps those facts on several servers, so that they outlive any one of them.",
            "，它把这些信息存在多台服务器上，坏掉任何一台都不会丢。",
        ));
        let invitation = lead(lang.pick(
            "Every picture in this book is a moment of a simulated ensemble. \
             Press one, and break it yourself.",
            "书里的每张图，都是模拟集群的一个瞬间。点一下，就能亲手把它弄坏。",
        ));
        // The script shows one of the two, and the button keeps its size.
        let labels = [
            lang.pick("Read the first lesson →", "阅读第一课 →"),
            lang.pick("Continue →", "继续阅读 →"),
        ];
        let buttons = element("div").class("front-buttons").children([
            self.link_to(FIRST_LESSON)
                .class("front-start")
                .with("aria-describedby", "front-place")
                .children(labels.map(|label| element("span").child(label))),
            link(in_page("?s=playground-3", lang)).child(lang.pick("Open the sandbox", "打开沙盒")),
        ]);
        let place = element("p").with("id", "front-place");
        let text = [
            element("h1").child(title),
            purpose,
            invitation,
            buttons,
            place,
        ];
        element("div")
            .class("front-opening")
            .child(element("div").children(text))
            .children(self.figure((FIRST_LESSON, "no-answer")))
    }

    fn uses(&self) -> Element {
        let lang = self.lang;
        let uses = [
            ("watches", lang.pick("Configuration", "配置管理")),
            ("ephemerals", lang.pick("Membership", "成员管理")),
            ("lock-by-hand", lang.pick("Locks", "分布式锁")),
            ("queues-and-leaders", lang.pick("Leader election", "选主")),
        ];
        let entry = |(id, name): (&str, &str)| {
            let title = element("small")
                .child(self.book.card(id)?.title.get(lang))
                .child("\u{a0}→");
            Some(
                self.link_to(id)
                    .child(element("b").child(name))
                    .child(title),
            )
        };
        let heading = element("b").child(lang.pick("What it is used for", "它能用来做什么"));
        element("section")
            .class("front-uses")
            .child(element("h2").class("front-label").child(heading))
            .child(element("div").children(uses.into_iter().filter_map(entry)))
    }

    fn route(&self) -> Element {
        let address = format!("?course={}", BuiltInUnit::Route.id());
        link(in_page(&address, self.lang))
            .class("front-route")
            .child(element("b").child(route_name(self.lang)))
            .child(element("small").child(route_length(self.lang, self.book.cards)))
    }

    fn course(&self, group: Group, number: u32) -> Element {
        let (lang, cards) = (self.lang, self.book.cards);
        let lessons = lessons_of(cards, group);
        let label = element("p")
            .class("front-label")
            .child(element("b").child(say!(lang, "Course {number}", "课程 {number}"; number)))
            .child(format!(" · {}", lessons_and_minutes(lang, lessons.clone())));
        let title = element("h2").child(group.title().get(lang));
        let revision = link(self.links.revision(group).unwrap_or_default())
            .class("front-revise")
            .child(revise(lang));
        let rules = (group == Group::Zab).then(|| link_to_sheet(lang).class("front-revise"));
        let deeper: Vec<&Card> = lessons
            .clone()
            .flat_map(|card| further(cards, &card.id))
            .collect();
        let deeper = (!deeper.is_empty())
            .then(|| fold(variations(lang, deeper.len()), self.list("ul", deeper)));
        element("section")
            .class("front-course")
            .with("id", group.id())
            .child(
                element("div")
                    .children([label, title, lead(about(lang, group)), revision])
                    .children(rules),
            )
            .child(
                element("div")
                    .child(self.list("ol", lessons))
                    .children(deeper),
            )
            .children(self.figure(key_moment(group)))
    }

    /// The shelves, the questions, the glossary, the sandbox and its challenge.
    fn more(&self) -> Element {
        let (lang, cards) = (self.lang, self.book.cards);
        let words =
            |title: &str, line: &str| [element("h2").child(title), element("small").child(line)];
        let shelf = |group: &Group| {
            let lessons = on_shelf(cards, *group);
            let index = link(in_rules(DEFECTS))
                .class("front-revise")
                .child(defects_by_rule(lang));
            element("section")
                .children(words(group.title().get(lang), about(lang, *group)))
                .child(fold(
                    lessons_and_minutes(lang, lessons.clone()),
                    self.list("ul", lessons),
                ))
                .children((*group == Group::Museum).then_some(index))
        };
        let challenge = |card: &Card| {
            self.link_to(&card.id).children(words(
                lang.pick("Challenge →", "挑战 →"),
                card.title.get(lang),
            ))
        };
        let glossary = words(lang.pick("Glossary →", "术语表 →"), glossary::about(lang));
        let questions = words(
            &format!("{} →", questions_title(lang)),
            questions::about(lang),
        );
        let errors = words(
            &format!("{} →", errors_title(lang)),
            questions::about_errors(lang),
        );
        let sandbox = words(
            lang.pick("Sandbox →", "沙盒 →"),
            about(lang, Group::Sandbox),
        );
        element("div")
            .class("front-more")
            .children(SHELVES.iter().map(shelf))
            .child(link("questions.html").children(questions))
            .child(link("errors.html").children(errors))
            .child(link("glossary.html").children(glossary))
            .child(link(in_page("?s=playground-3", lang)).children(sandbox))
            .children(self.book.card(CHALLENGE).map(challenge))
    }

    /// A figure as in an article, but narrower, and with its lesson as the caption.
    fn figure(&self, (id, chapter): (&str, &str)) -> Option<Element> {
        let (lang, links) = (self.lang, self.book.links(id, self.lang));
        let article = Article::of_lesson(&self.book.library.lesson(id)?, None)?;
        let shown = article.chapters.iter().find(|shown| shown.id == chapter)?;
        let Some(Picture::Stage(moment)) = &shown.picture else {
            return None;
        };
        let pictures = [(WIDE, "front-wide"), (NARROW, "front-narrow")].map(|(width, class)| {
            let painting = Painter::new(slice::from_ref(shown), width, lang).paint(shown, moment);
            element("div").class(class).children(painting.children)
        });
        let run = link(links.play(chapter)?)
            .class("figure-run")
            .with("data-frame", links.frame(chapter)?)
            .child(icon("M4.5 3v10l8-5z"))
            .child(lang.pick("Run it", "运行"));
        let caption = element("span").child(article.title.get(lang));
        let figure = element("figure")
            .class("book-figure")
            .child(element("div").class("figure-picture").children(pictures))
            .child(element("figcaption").child(caption).child(run));
        Some(element("div").class("book").child(figure))
    }
}

fn lead(text: &str) -> Element {
    element("p").class("site-lead").child(text)
}

fn fold(label: String, inside: Element) -> Element {
    element("details")
        .child(element("summary").child(label))
        .child(inside)
}

/// A form that opens the page's search.
fn search(lang: Lang) -> Element {
    let label = lang.pick("Search", "搜索");
    let input = |kind: &str, name: &str| element("input").with("type", kind).with("name", name);
    let example = lang.pick("election, hot backup, lock…", "选举、热备份、锁……");
    element("form")
        .class("front-search")
        .with("role", "search")
        .with("action", PAGE)
        .child(
            input("search", "search")
                .with("aria-label", label)
                .with("placeholder", example),
        )
        .child(input("hidden", "lang").with("value", lang.tag()))
        .child(input("hidden", "from").with("value", "index.lessons"))
        .child(
            element("button")
                .with("aria-label", label)
                .child(icon(FIND)),
        )
}
