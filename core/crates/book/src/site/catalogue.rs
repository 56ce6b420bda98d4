//! What the front page and the page's list both show: the courses and shelves, their lessons, and
//! what is said about them.

pub use zablab_lab::course::{SHELVES, further, lessons_of, on_shelf};
use zablab_lab::{Card, CommonQuestion, Group};
use zablab_store::say;
use zablab_view::Lang;

use crate::prose::formatted;
use crate::tree::{Node, element};

pub fn courses() -> impl Iterator<Item = Group> {
    Group::ALL.into_iter().filter(|group| group.is_course())
}

/// A sandbox has nothing to read.
pub fn has_article(id: &str) -> bool {
    !id.starts_with("sandbox-") && !id.starts_with("playground-")
}

/// One line about a course, a shelf or the sandbox.
pub const fn about(lang: Lang, group: Group) -> &'static str {
    match group {
        Group::Start => lang.pick(
            "What ZooKeeper promises. No knowledge needed.",
            "ZooKeeper 保证了什么。不需要任何基础。",
        ),
        Group::Using => lang.pick(
            "Znodes, watches and locks, typed in zkCli.",
            "在 zkCli 里亲手操作 znode、Watcher 和锁。",
        ),
        Group::Zab => lang.pick(
            "The protocol, message by message.",
            "一条消息一条消息地看协议。",
        ),
        Group::Persistence => lang.pick(
            "Where data lives, and how you get it back.",
            "数据存在哪里，丢了怎样找回来。",
        ),
        Group::Operations => lang.pick(
            "Add, replace and place servers without losing data.",
            "扩容、换机器、选机房，怎样才不丢数据。",
        ),
        Group::Myths => lang.pick(
            "Common beliefs, put to the test.",
            "流行的说法，跑一遍就知道对错。",
        ),
        Group::Museum => lang.pick(
            "What breaks when one rule is missing.",
            "少了一条规则，会出什么事。",
        ),
        Group::Sandbox => lang.pick(
            "An empty cluster of 3, 5 or 7 servers. Write, break, repair.",
            "3、5 或 7 台服务器的空集群。写入、破坏、修复都可以。",
        ),
        _ => "",
    }
}

pub fn lessons_and_minutes<'a>(
    lang: Lang,
    lessons: impl Iterator<Item = &'a Card> + Clone,
) -> String {
    let minutes: u32 = lessons.clone().map(|card| card.minutes).sum();
    say!(lang, "{n} lessons, {minutes} min", "{n} 课，{minutes} 分钟"; n = lessons.count(), minutes)
}

pub(super) fn variations(lang: Lang, number: usize) -> String {
    say!(lang, "Variations ({number})", "其他情形（{number}）"; number)
}

/// The link from a term of the glossary to its lesson.
pub fn taught_in(lang: Lang, title: &str) -> String {
    say!(lang, "Lesson: {title}", "课程：{title}"; title)
}

/// The name of a course's revision page, without `.html`.
pub fn revision_name(course: Group) -> String {
    format!("revise-{}", course.id())
}

pub const fn revise(lang: Lang) -> &'static str {
    lang.pick("Revise it on one page", "一页复习")
}

pub const fn questions_title(lang: Lang) -> &'static str {
    lang.pick("Common questions", "常见问题")
}

pub const fn errors_title(lang: Lang) -> &'static str {
    lang.pick("Error messages", "报错速查")
}

/// The messages come first, because the reader compares them with a log.
pub fn short_answer(asked: &CommonQuestion, lang: Lang) -> Vec<Node> {
    let message = |line: &String| element("li").child(element("samp").child(line.as_str()));
    let messages = asked.is_about_error().then(|| {
        element("ul")
            .class("logged")
            .with("lang", "en")
            .children(asked.messages.iter().map(message))
    });
    let messages = messages.into_iter().map(Node::from);
    messages.chain(formatted(&asked.answer(lang))).collect()
}

/// The link from a short answer to its lesson.
pub fn shown_in(lang: Lang, card: &Card) -> String {
    say!(lang, "See the lesson: {title}", "到课程里看：{title}"; title = card.title.get(lang))
}
