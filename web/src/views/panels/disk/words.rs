//! The disk panel's texts in English and Chinese.

use zablab_view::Lang;
use zablab_view::disk::{FileRow, FileView, Outlook, PartRow, RecoveryTrigger, Safety};

use crate::base::words::Word as PageWord;

crate::base::words::words! {
    File: "File", "文件";
    ForceSyncOn: "forceSync on", "forceSync 开";
    ForceSyncOff: "forceSync off", "forceSync 关";
    Lying: "disk lies", "磁盘谎报";
    Filled: "filled", "已用";
    NoFiles: "No file on this disk yet.", "磁盘上还没有文件。";
    Outlook: "What recovery would do now", "此刻恢复会怎样";
    AfterAnswer: "What recovery would do: after your answer.", "恢复结果在你回答之后显示。";
    WhilePlaying: "Pause the run to see what recovery would do.", "暂停运行后显示恢复结果。";
    Newest: "Newest", "最新";
    List: "List", "列表";
    Parts: "Records", "记录";
    Fields: "Fields", "字段";
    Bytes: "Bytes", "字节";
    Earlier: "Earlier", "向前";
    Later: "Later", "向后";
    First: "First", "最前";
    Last: "Last", "最后";
    MoreFiles: "More files", "更多文件";
    MoreFields: "More fields", "更多字段";
    MoreBytes: "More bytes", "更多字节";
    Offset: "offset", "偏移";
    What: "what", "内容";
    Unreadable: "not used", "不采用";
    Hint: "Point at a field or a byte, or use the arrow keys, to see its name here.", "指向字段或字节，或用方向键移动，这里会显示名称。";
}

crate::base::words::phrases! {
    /// The accepted epoch and the current epoch that a recovering server would find on its disk.
    epochs(accepted: i64, current: i64): "epoch accepted {accepted}, current {current}", "epoch accepted {accepted}，current {current}";
    lost(range: &str): "lost: {range}", "丢失：{range}";
    /// The length and offset of a record.
    stands(len: u64, at: u64): ", {len} B at {at}", "，偏移 {at}，{len} 字节";
    reading(done: u64, total: u64): "Reading {done} of {total} B …", "正在读取 {done} / {total} 字节…";
}

/// Says whether bytes survive a power loss.
pub(super) const fn safety(lang: Lang, safety: Safety) -> &'static str {
    match safety {
        Safety::Durable => PageWord::OnDisk.get(lang),
        Safety::Pending => lang.pick(
            "not on disk yet: a power loss would lose it",
            "未落盘：此时断电会丢失",
        ),
        Safety::Dropped => lang.pick("recovery drops it", "恢复时丢弃"),
        Safety::Zeros => lang.pick("reserved space", "预分配"),
    }
}

/// An extra note that is shown with a file's sizes, such as "name not on disk", or `None` if there is nothing to add.
pub(super) fn file_note(lang: Lang, file: &FileRow) -> Option<String> {
    let FileRow {
        lost, back, zeros, ..
    } = file;
    Some(match (lost, back, file.name_pending, zeros) {
        (0, 0, false, 0) => return None,
        (0, 0, false, _) => say!(lang, "+{zeros} B of zeros", "另有 {zeros} 字节零"; zeros),
        (0, 0, true, _) => lang.pick("name not on disk", "文件名未落盘").to_owned(),
        (0, ..) => {
            say!(lang, "a power loss brings {back} B back", "断电后会重现 {back} 字节"; back)
        }
        _ => say!(lang, "−{lost} B lost in this step", "此步丢失 {lost} 字节"; lost),
    })
}

/// The start of a line that predicts a recovery, such as "If it lost power now:".
pub(super) const fn cause(lang: Lang, cause: RecoveryTrigger) -> &'static str {
    match cause {
        RecoveryTrigger::Crash => lang.pick("If it crashed now:", "如果此刻宕机："),
        RecoveryTrigger::Power => lang.pick("If it lost power now:", "如果此刻断电："),
        RecoveryTrigger::Process => lang.pick("If only its process died:", "如果只是进程退出："),
        RecoveryTrigger::Start => lang.pick("When it starts:", "启动时："),
    }
}

/// The rest of a line that predicts a recovery: how far the server would recover, or why it would refuse to start.
pub(super) fn outcome(lang: Lang, outlook: &Outlook) -> String {
    if let Some(refusal) = &outlook.refusal {
        return say!(lang, "it refuses to start: {lang}", "拒绝启动：{lang}"; lang = refusal.get(lang));
    }
    let ends = outlook.ends.map(|ends| ends.to_string());
    ends.unwrap_or_default()
}

/// The position of a part, such as a log record, in its file.
pub(super) fn place(lang: Lang, file: &FileView, row: &PartRow) -> String {
    if row.zxid.is_some() {
        let (number, all) = (row.number, file.records);
        return say!(lang, "Record {number} of {all}: ", "记录 {number} / {all}："; number, all);
    }
    say!(
        lang,
        "Part {number} of {all}: {word}, {len} B at {at}",
        "部分 {number} / {all}：{word}，偏移 {at}，{len} 字节";
        number = row.number + 1, all = file.parts, word = row.word, len = row.len, at = row.at
    )
}

/// The accessible name of a part's cell.
pub(super) fn cell(lang: Lang, row: &PartRow) -> String {
    let mut name = match row.zxid {
        Some(zxid) => format!("{zxid} "),
        None => String::new(),
    };
    name.push_str(row.word.get(lang));
    if !row.about.is_empty() {
        name.push(' ');
        name.push_str(&row.about);
    }
    let comma = lang.pick(", ", "，");
    name.push_str(comma);
    name.push_str(safety(lang, row.safety));
    if !row.good && row.safety != Safety::Dropped {
        name.push_str(comma);
        name.push_str(Word::Unreadable.get(lang));
    }
    name
}

/// The range of items on the current page, and their total: `5–8 / 12`.
pub(super) fn window(first: usize, last: usize, all: usize) -> String {
    format!("{first}–{last} / {all}")
}

/// A line of the recovery preview as plain text.
pub(super) fn line(lang: Lang, one: &Outlook) -> String {
    let mut line = format!("{} {} → ", cause(lang, one.cause), one.story.get(lang));
    line.push_str(&outcome(lang, one));
    if let Some((accepted, current)) = one.epochs {
        line.push_str(&epochs(lang, accepted, current));
    }
    if let Some(range) = one.lost_range() {
        line.push_str(&lost(lang, &range));
    }
    line
}
