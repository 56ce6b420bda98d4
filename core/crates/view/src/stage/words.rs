//! The labels on the stage. Where a label has several forms, the longest comes first.

use super::facts::members::SiteFaults;
use super::facts::scene::{Counted, DiskActivity};
use super::facts::state::{DiskCondition, RecordLook, ShownRole};
use crate::facts::servers::files::{SnapshotFile, SnapshotState};
use crate::facts::servers::ranges::ZxidRanges;
use crate::telling::moves::RecoveryPart;
use crate::telling::moves::notation::{numbered_member_list, numbers, short_member_list};
use crate::telling::moves::recovery::precedes_all_writes;
use crate::words::caption;
pub(crate) use crate::words::names::label as message;
use crate::words::value;
use zablab_sim::protocol::HaltReason;
use zablab_sim::protocol::zab::election::Criterion;
use zablab_store::base::Lang;
use zablab_store::model::txn::TxnBody;
use zablab_store::model::{Ensemble, Members, Record, Zxid};
use zablab_store::phrase::{Notation, Phrase, ToPhrase};
use zablab_store::storage::StartRefusal;
use zablab_store::storage::epochs::EpochRefusal;

/// A range of zxids: `e1·6`, `e1·2–5` or `e1·5–e2·2`.
pub(crate) fn range((first, last): (Zxid, Zxid)) -> Phrase {
    let last = match first.epoch() == last.epoch() {
        _ if first == last => return first.on_page().phrase(),
        true => last.counter().phrase(),
        false => last.on_page().phrase(),
    };
    phrase!("{first}–{last}", "{first}–{last}"; first = first.on_page(), last)
}

/// The label of a box of records. The shortest forms name only the last record.
pub(crate) fn ranges(all: &ZxidRanges, zxids: Notation) -> Vec<String> {
    // A range may run on into the next epoch, but not across records that are missing.
    let parts = all.all().chunk_by(|_, next| next.0.counter() == 1);
    let parts: Vec<(Zxid, Zxid)> = parts.map(|it| (it[0].0, it[it.len() - 1].1)).collect();
    let Some(&(first, last)) = parts.last() else {
        return vec![String::new()];
    };
    let written: Vec<String> = parts.iter().map(|it| range(*it).english(zxids)).collect();
    let mut texts = vec![written.join(", ")];
    if let [_, .., newest] = &written[..] {
        texts.push(format!("…, {newest}"));
    } else if first != last {
        texts.push(format!("…{}", zxids.of(last)));
        // Counters alone are ambiguous after the first epoch.
        if first.epoch() == last.epoch() && last.epoch().0 <= 1 {
            texts.push(format!("{}–{}", first.counter(), last.counter()));
        }
    }
    texts.push(zxids.of(last));
    texts.extend((first != last).then(|| format!("..{}", last.counter())));
    texts.push(last.counter().to_string());
    texts
}

/// Stands for a value that would give an answer away.
pub(crate) const fn hidden(lang: Lang) -> &'static str {
    lang.pick("hidden", "已遮住")
}

pub(crate) fn round(round: u64, lang: Lang) -> String {
    say!(lang, "round {round}", "第 {round} 轮"; round)
}

pub(crate) const fn role(role: ShownRole, lang: Lang) -> [&'static str; 2] {
    let long = match role {
        ShownRole::Leader => lang.pick("leader", "Leader"),
        ShownRole::Follower => lang.pick("follower", "Follower"),
        ShownRole::Observer => lang.pick("observer", "Observer"),
        ShownRole::Looking => lang.pick("looking", "选举中"),
        ShownRole::Elected => lang.pick("elected", "已当选"),
        ShownRole::Joining => lang.pick("catching up", "正在同步"),
        ShownRole::Starting => lang.pick("starting", "正在启动"),
        ShownRole::Peer => lang.pick("running", "运行中"),
        ShownRole::NoPower => lang.pick("no power", "断电"),
        ShownRole::Stopped => lang.pick("stopped", "已停止"),
        ShownRole::Refuses => lang.pick("refuses to start", "拒绝启动"),
    };
    let short = match role {
        ShownRole::Joining => lang.pick("joining", "同步"),
        ShownRole::NoPower => lang.pick("off", "断电"),
        ShownRole::Stopped => lang.pick("down", "停止"),
        ShownRole::Refuses => lang.pick("refuses", "拒绝"),
        _ => long,
    };
    [long, short]
}

/// The label for the state of a record. The simplified picture for beginners (`is_bare`) does not distinguish committed from
/// applied.
pub(crate) const fn look(
    look: RecordLook,
    is_durable: bool,
    is_bare: bool,
    lang: Lang,
) -> [&'static str; 2] {
    let (long, short) = match look {
        RecordLook::Volatile => (
            lang.pick("not on disk yet", "尚未落盘"),
            lang.pick("in memory", "未落盘"),
        ),
        RecordLook::Durable => (lang.pick("on disk", "已落盘"), ""),
        RecordLook::Committed | RecordLook::Applied if !is_durable => (
            lang.pick("committed, not on disk", "已提交，未落盘"),
            lang.pick("committed", "已提交"),
        ),
        RecordLook::Applied if !is_bare => (lang.pick("applied", "已应用"), ""),
        RecordLook::Committed | RecordLook::Applied => (lang.pick("committed", "已提交"), ""),
        RecordLook::InSnapshot => (
            lang.pick("in the snapshot", "在快照里"),
            lang.pick("snapshot", "快照"),
        ),
        RecordLook::Unreachable => (lang.pick("out of reach", "读不到"), ""),
        RecordLook::Undone => (
            lang.pick("given up by the restore", "恢复备份时已放弃"),
            lang.pick("given up", "已放弃"),
        ),
        RecordLook::Stray => (
            lang.pick("only in this tree", "只在这棵树里"),
            lang.pick("stray", "残留"),
        ),
        RecordLook::Skipped => (
            lang.pick("not in the tree", "不在数据树里"),
            lang.pick("skipped", "未应用"),
        ),
        RecordLook::Displaced => (lang.pick("overwritten", "已被覆盖"), ""),
        RecordLook::Torn => (
            lang.pick("half written", "只写了一半"),
            lang.pick("torn", "残缺"),
        ),
        RecordLook::Corrupt => (
            lang.pick("wrong checksum", "校验和错误"),
            lang.pick("damaged", "已损坏"),
        ),
        RecordLook::Lost => (lang.pick("lost", "已丢失"), ""),
        RecordLook::Dropped => (lang.pick("dropped", "已丢弃"), ""),
    };
    [long, short]
}

/// The last segment of a path, and whether it looks sequential. A sequence number loses its leading
/// zeros.
pub(crate) fn znode_name(path: &str) -> (String, bool) {
    let name = path.rsplit('/').next().unwrap_or(path);
    let parts = name
        .len()
        .checked_sub(10)
        .and_then(|at| name.split_at_checked(at));
    match parts.and_then(|(stem, number)| Some((stem, number.parse::<u32>().ok()?))) {
        Some((stem, number)) => (format!("{}…{number}", stem.trim_end_matches('-')), true),
        None => (name.to_owned(), false),
    }
}

/// Shortens a path such as `/orders/3` to `…/3`. The slash is kept, so that a znode such as `/lost` is not mistaken for a word.
pub(crate) fn short_path(path: &str) -> String {
    let is_top = path.rfind('/') == Some(0);
    format!("{}/{}", if is_top { "" } else { "…" }, znode_name(path).0)
}

/// What a record does: `/orders/3: paid`, `delete /orders/3`, `session`.
pub(crate) fn operation(record: &Record, lang: Lang) -> Vec<String> {
    let body = &record.txn.body;
    if let TxnBody::Reconfig {
        data: Some(data), ..
    } = body
        && let Some(members) = Members::parse(data)
    {
        let list = short_member_list(&members.ensemble);
        return vec![
            say!(lang, "new list {list}", "新列表 {list}"; list),
            list,
            lang.pick("list", "列表").to_owned(),
        ];
    }
    // This is how a `deleteall` arrives. Its last part deletes the root of the subtree.
    if let TxnBody::Multi(parts) = body
        && parts.iter().all(|it| matches!(it, TxnBody::Delete { .. }))
        && let Some(path) = parts.last().and_then(TxnBody::path)
    {
        let word = lang.pick("delete", "删除");
        let longest = match parts.len() - 1 {
            0 => format!("{word} {path}"),
            more => format!("{word} {path} +{more}"),
        };
        return vec![longest, word.to_owned()];
    }
    let Some(path) = body.path() else {
        return match body {
            TxnBody::CreateSession { .. } => vec![
                lang.pick("new session", "新会话"),
                lang.pick("session", "会话"),
            ],
            TxnBody::CloseSession { .. } => vec![
                lang.pick("session ends", "会话结束"),
                lang.pick("end", "结束"),
            ],
            TxnBody::Error { .. } => vec![lang.pick("refused", "被拒绝")],
            _ => vec![body.word()],
        }
        .into_iter()
        .map(str::to_owned)
        .collect();
    };
    let name = short_path(path);
    let value = body
        .data()
        .and_then(|data| data.as_deref().map(value::label));
    match (body, value.filter(|it| !it.is_empty() && it.len() < 80)) {
        (TxnBody::Delete { .. } | TxnBody::DeleteContainer { .. }, _) => {
            let word = lang.pick("delete", "删除");
            vec![
                format!("{word} {path}"),
                format!("{word} {name}"),
                word.to_owned(),
            ]
        }
        (_, Some(value)) => vec![format!("{path}: {value}"), format!("{name}: {value}"), name],
        (_, None) => vec![path.to_owned(), name],
    }
}

/// The title of a quorum count, such as "votes for S3", in a long and a short form.
pub(crate) fn counted(of: Counted, zxids: Notation, lang: Lang) -> [String; 2] {
    match of {
        Counted::Votes(vote) => [
            say!(lang, "votes for {it}", "{it} 的票数"; it = vote.leader),
            String::new(),
        ],
        Counted::Reports => [
            lang.pick("have reported", "已报到"),
            lang.pick("reports", "报到"),
        ]
        .map(str::to_owned),
        Counted::Promises(epoch) => [
            say!(lang, "have accepted e{epoch}", "已接受 e{epoch}"; epoch),
            format!("e{epoch}"),
        ],
        Counted::Logs => [
            lang.pick("have my log", "已有我的日志"),
            lang.pick("synced", "已同步"),
        ]
        .map(str::to_owned),
        Counted::Followers => [lang.pick("follow me", "跟随我的"), ""].map(str::to_owned),
        Counted::Acks(zxid) => [
            say!(lang, "ACKs for {it}", "{it} 的 ACK"; it = zxids.of(zxid)),
            "ACK".to_owned(),
        ],
    }
}

pub(crate) fn verdict(have: usize, voters: usize, need: usize, lang: Lang) -> [String; 3] {
    let long = match have >= need {
        true => {
            say!(lang, "{have} of {voters}: enough", "{voters} 台中 {have} 台：够了"; have, voters)
        }
        false => {
            say!(lang, "{have} of {voters}, needs {need}", "{voters} 台中 {have} 台，需 {need} 台"; have, voters, need)
        }
    };
    [
        long,
        say!(lang, "{have} of {voters}", "{voters} 台中 {have} 台"; have, voters),
        format!("{have}/{voters}"),
    ]
}

pub(crate) const fn criterion(criterion: Criterion, lang: Lang) -> &'static str {
    match criterion {
        Criterion::Epoch => lang.pick("epoch", "epoch"),
        Criterion::Zxid => "zxid",
        Criterion::Id => lang.pick("id", "myid"),
    }
}

pub(crate) const fn disk_fault(fault: DiskCondition, lang: Lang) -> [&'static str; 2] {
    match fault {
        DiskCondition::Full => [
            lang.pick("disk full", "磁盘已满"),
            lang.pick("full", "已满"),
        ],
        DiskCondition::Lying => [
            lang.pick("lying disk", "磁盘谎报落盘"),
            lang.pick("lying", "谎报"),
        ],
        DiskCondition::Empty => [lang.pick("empty disk", "空磁盘"), lang.pick("empty", "空")],
        DiskCondition::Slow => [lang.pick("slow disk", "慢盘"), lang.pick("slow", "慢")],
    }
}

/// The label on the top edge of a disk while its files are read or written, in a long and a short form. `None` if this kind
/// of work has no label.
pub(crate) const fn disk_work(work: DiskActivity, lang: Lang) -> Option<[&'static str; 2]> {
    Some(match work {
        DiskActivity::Recovers(RecoveryPart::LoadsSnapshot) => [lang.pick("↑ load", "↑ 加载"), "↑"],
        DiskActivity::Recovers(RecoveryPart::Replays(..)) => [lang.pick("↑ replay", "↑ 重放"), "↑"],
        DiskActivity::Saves => [lang.pick("↓ snapshot", "↓ 写快照"), "↓"],
        DiskActivity::Purges => [lang.pick("purge", "清理"), ""],
        DiskActivity::Recovers(_) | DiskActivity::EndsRecovery => return None,
    })
}

pub(crate) fn snapshot(file: &SnapshotFile, zxids: Notation, lang: Lang) -> [String; 3] {
    let word = lang.pick("snapshot", "快照");
    let is_empty = precedes_all_writes(file.zxid);
    let name = match is_empty {
        true => lang.pick("empty snapshot", "空快照").to_owned(),
        false => format!("{word} {}", zxids.of(file.zxid)),
    };
    let state = match file.state {
        SnapshotState::Writing => lang.pick("being written", "正在写"),
        SnapshotState::Unfinished => lang.pick("unfinished", "没写完"),
        SnapshotState::Damaged => lang.pick("damaged", "已损坏"),
        _ if file.fuzzy_to.is_some() => lang.pick("fuzzy", "模糊"),
        SnapshotState::Unforced => lang.pick("not forced", "未落盘"),
        SnapshotState::Whole => {
            // The name of an empty snapshot's file is shorter than its title, and says as much.
            return match is_empty {
                true => [
                    name,
                    file.name.to_string(),
                    lang.pick("empty", "空").to_owned(),
                ],
                false => [String::new(), name, word.to_owned()],
            };
        }
    };
    let short = match file.state {
        SnapshotState::Unfinished | SnapshotState::Damaged | SnapshotState::Whole => state,
        _ => word,
    };
    [
        say!(lang, "{name}, {state}", "{name}，{state}"; name, state),
        say!(lang, "{word}, {state}", "{word}，{state}"; word, state),
        short.to_owned(),
    ]
}

/// Why a server does not start, and the file that causes it, if known.
pub(crate) fn refusal(why: &HaltReason, lang: Lang) -> ([&'static str; 2], Option<&str>) {
    let damaged = [
        lang.pick("a file is damaged", "文件已损坏"),
        lang.pick("damage", "损坏"),
    ];
    if *why == HaltReason::NotAMember {
        let long = lang.pick("not in its own list", "不在自己的列表中");
        return ([long, lang.pick("not listed", "不在列表")], None);
    }
    let HaltReason::Refused(why) = why else {
        let long = match why {
            HaltReason::Epochs(EpochRefusal::CurrentBehindLog { .. }) => {
                lang.pick("log newer than epoch", "日志比 epoch 新")
            }
            _ => lang.pick("the epoch files are wrong", "epoch 文件不对"),
        };
        return ([long, lang.pick("bad epoch", "epoch 不对")], None);
    };
    match why {
        StartRefusal::NoUsableSnapshot | StartRefusal::NoSnapshot => {
            let long = lang.pick("no snapshot to begin with", "没有可用的快照");
            ([long, lang.pick("no snapshot", "没有快照")], None)
        }
        StartRefusal::Corrupt(it) => (damaged, it.file.as_deref()),
        StartRefusal::Damaged(it) => (damaged, Some(&it.file)),
        StartRefusal::Gap(it) => {
            let long = lang.pick("writes are missing", "缺少写入");
            ([long, lang.pick("a gap", "有空洞")], Some(&it.file))
        }
        StartRefusal::Disorder(it) => {
            let long = lang.pick("writes are out of order", "写入顺序错误");
            ([long, lang.pick("disorder", "顺序错")], Some(&it.file))
        }
        StartRefusal::Poison(_) => {
            let long = lang.pick("a write cannot be applied", "有写入无法应用");
            ([long, lang.pick("bad write", "无法应用")], None)
        }
    }
}

pub(crate) fn member_list(list: &Ensemble, lang: Lang) -> Vec<String> {
    vec![
        caption::member_list(list).get(lang).to_owned(),
        numbered_member_list(list),
        short_member_list(list),
        numbers(&list.voters),
    ]
}

pub(crate) fn titled_list(list: &Ensemble, lang: Lang) -> Vec<String> {
    let mut texts = member_list(list, lang);
    let titled = say!(lang, "member list {it}", "成员列表 {it}"; it = texts[0]);
    texts.insert(0, titled);
    texts.extend(size_of_list(list));
    texts
}

/// Short labels for a member list, for when there is no room to name its members: the number of voters (`n=3` or `#3`).
fn size_of_list(list: &Ensemble) -> [String; 2] {
    ["n=", "#"].map(|sign| format!("{sign}{}", list.voters.len()))
}

pub(crate) fn change_of_list(old: &Ensemble, new: &Ensemble, lang: Lang) -> Vec<String> {
    let size = size_of_list(new);
    let (old, new) = (member_list(old, lang), member_list(new, lang));
    let forms = || old.iter().zip(&new);
    let explained = forms().take(3).map(|(old, new)| say!(lang, "old {old} → new {new}, pending", "旧 {old} → 新 {new}（待定）"; old, new));
    let plain = forms().skip(1).map(|(old, new)| format!("{old}→{new}"));
    let only_new = new.iter().skip(2).map(|it| format!("→{it}"));
    explained.chain(plain).chain(only_new).chain(size).collect()
}

/// The labels for the active and the pending member list during a reconfiguration.
pub(crate) const fn old_and_new(lang: Lang) -> [&'static str; 2] {
    [lang.pick("old", "旧"), lang.pick("new", "新")]
}

pub(crate) fn site(name: &str, faults: SiteFaults, lang: Lang) -> Vec<String> {
    let long = say!(lang, "site {name}", "机房 {name}"; name);
    let fault = match (faults.is_off, faults.is_cut) {
        (true, true) => lang.pick("no power, cut off", "断电、断网"),
        (true, false) => lang.pick("no power", "断电"),
        (false, true) => lang.pick("cut off", "断网"),
        (false, false) => return vec![long],
    };
    let with_fault = |name: &str| say!(lang, "{name}: {fault}", "{name}：{fault}"; name, fault);
    vec![with_fault(&long), with_fault(name)]
}
