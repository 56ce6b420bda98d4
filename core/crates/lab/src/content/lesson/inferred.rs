//! Guesses what an author's text is about, where the settings `draw` and `picture` do not say so.
//!
//! All keywords that steer a picture are here, in English and Chinese. They are looked for only in
//! what an author has written, so rewording the engine's sentences does not affect them.

use zablab_store::base::Text;
use zablab_view::moves::MoveEvent;

use super::Lesson;
use super::drawn::{Detail, Drawn};
use super::guide::Guide;

/// A keyword in capitals is the name of a message, and must be a whole word. Any other may be part
/// of a word, so the space keeps " file" from being found in "profile".
const DETAILS: [(Detail, &[&str]); 9] = [
    (Detail::Files, &[" file", "logfile", "文件"]),
    (Detail::Trees, &[" tree", "树"]),
    (Detail::Epochs, &["epoch", "纪元"]),
    (Detail::Snapshots, &["snapshot", "快照"]),
    (Detail::Zxids, &["·"]),
    (Detail::Recoveries, &["replay", "重放", "回放"]),
    (Detail::Checksums, &["checksum", "校验和"]),
    (Detail::Elections, &["vote", "投票", "选票"]),
    (Detail::CatchUps, &["DIFF", "TRUNC", "SNAP"]),
];

/// Events that leave little to see afterwards, and how the words begin that ask for their move. Of
/// two that a chapter names, the upper one wins.
pub(crate) const FLEETING: [(MoveEvent, &str); 8] = [
    (MoveEvent::Trial, "verif fails works 验证"),
    (MoveEvent::Refusal, "refus reject 拒绝"),
    (MoveEvent::Replay, "replay 重放"),
    (MoveEvent::Load, "loads 加载"),
    (MoveEvent::Vote, "decides tie 胜出"),
    (MoveEvent::Expiry, "expire 过期"),
    (MoveEvent::Notification, "notifi 通知"),
    (MoveEvent::Copy, "copies hot cold 复制 热备 冷备"),
];

/// The details that a lesson's texts mention. Only the texts that are shown with English controls
/// are read, so both languages get the same picture.
pub(super) fn drawn(lesson: &Lesson, guide: &Guide, about: &Text) -> Drawn {
    let chapters = lesson.chapters.values();
    let mut texts = vec![&lesson.title, about];
    texts.extend(chapters.flat_map(|it| [&it.name, &it.caption, &it.next]));
    for question in &guide.questions {
        texts.extend([&question.stem, &question.hint, &question.head]);
        texts.extend(question.answers.iter().flat_map(|it| [&it.text, &it.why]));
    }
    texts.extend(lesson.beside.iter().flat_map(|it| &it.names));
    texts.extend(&guide.challenge);
    let mut text: String = texts.iter().flat_map(|it| [&*it.en, " "]).collect();
    text.make_ascii_lowercase();
    let has = |keyword: &&str| {
        let mut words = text.split(|it: char| !it.is_ascii_alphabetic());
        match keyword.starts_with(|it: char| it.is_ascii_uppercase()) {
            true => words.any(|it| it.eq_ignore_ascii_case(keyword)),
            false => text.contains(keyword),
        }
    };
    let mentioned = DETAILS.iter().filter(|(_, all)| all.iter().any(has));
    Drawn {
        details: mentioned.map(|(detail, _)| *detail).collect(),
        is_authored: false,
    }
}

/// The events for which `text` asks to see an earlier move, the most telling first.
pub(crate) fn fleeting_events(text: &str) -> impl Iterator<Item = MoveEvent> {
    let named = FLEETING.iter().filter(|(_, words)| mentions(text, words));
    named.map(|(event, _)| *event)
}

/// Whether `text` is close enough to an event for the event's sentence to stand beside it.
pub(crate) fn speaks_of(text: &str, event: MoveEvent) -> bool {
    let beginnings = match event {
        MoveEvent::Request => "request send store 请求 存储",
        MoveEvent::Reply => "answer repl 响应",
        MoveEvent::Session | MoveEvent::Expiry => "session connect 会话 连接",
        MoveEvent::Notification => "watch notifi 监听 通知",
        MoveEvent::Refusal => "refus reject 拒绝",
        MoveEvent::Proposal => "propos 提议",
        MoveEvent::Fsync => "fsync disk power stor 盘 断电 保存",
        MoveEvent::Ack => "ack 确认",
        MoveEvent::Commit => "commit 提交",
        MoveEvent::Election | MoveEvent::Vote => "vot elect lead 票 选举",
        MoveEvent::Discovery => "epoch 纪元",
        MoveEvent::CatchUp => "catch lead 追 同步",
        MoveEvent::Reconfig => "member list 成员",
        MoveEvent::Crash => "crash power lost 崩溃 断电 丢",
        MoveEvent::Pause => "freez continu 暂停 冻结 继续",
        MoveEvent::Start => "start recover disk 启动 恢复 盘",
        MoveEvent::Load | MoveEvent::Snapshot => "snapshot 快照",
        MoveEvent::Replay => "replay 重放",
        MoveEvent::Disk => "disk file 盘 文件",
        MoveEvent::Network => "network link 网络 链路",
        MoveEvent::Backup | MoveEvent::Copy => "backup cop 备份 复制",
        MoveEvent::Trial | MoveEvent::Restore => "restor backup 恢复 备份",
        MoveEvent::Wait => "second pass 秒",
    };
    mentions(text, beginnings)
}

/// Whether `text` speaks of the message with this name. `None` if no keyword decides that.
pub(crate) fn speaks_of_message(text: &str, name: &str) -> Option<bool> {
    Some(match name {
        "notification" => mentions(text, "vot ballot elect 票 选举"),
        "connect" | "connected" => mentions(text, "connect reconnect session refus 连 会话"),
        "ack" if mentions(text, "acknowledg majorit quorum 确认") => true,
        "proposal" => mentions(text, "propos 提议"),
        "diff" | "snap" | "trunc" if mentions(text, "sent send cop suppl 同步") => true,
        _ => return None,
    })
}

/// Whether `text` speaks of all the marks of this kind, which have no names of their own.
pub fn speaks_of_marks(text: &str, kind: &str) -> bool {
    match kind {
        "snapshot" | "backup-snapshot" => mentions(text, "snapshot 快照"),
        "watch" => mentions(text, "watch addwatch setwatch 监听"),
        _ => false,
    }
}

pub(crate) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_ascii_alphanumeric())
}

/// Whether a word of `text` has one of these beginnings. Chinese has no spaces between its words.
pub(crate) fn mentions(text: &str, beginnings: &str) -> bool {
    let text = text.to_ascii_lowercase();
    beginnings.split(' ').any(|start| {
        words(&text).any(|it| it.starts_with(start)) || !start.is_ascii() && text.contains(start)
    })
}
