//! The sentences for lost writes, broken guarantees and outages.

use zablab_sim::check::Violation;
use zablab_store::phrase::{Phrase, ToPhrase};

use crate::facts::changes::data::{Loss, LossCause, Outage};
use crate::words::caption::{breach, z};
use crate::words::guarantee;
use crate::words::names::{lasting, listed};

impl Loss {
    pub(crate) fn headline(&self) -> Phrase {
        match (&self.saved, self.missing) {
            (None, _) if self.writes.len() == 1 => phrase!(
                "A write is lost, although its client got an OK.",
                "一次已返回成功的写入丢了。"
            ),
            (None, _) => phrase!(
                "Several writes are lost, although each got an OK.",
                "多次已返回成功的写入丢了。"
            ),
            (Some(_), Some(_)) => phrase!(
                "The servers have lost data, and the vault holds only a part of it.",
                "服务器丢了数据，备份里只有一部分。"
            ),
            (Some(_), None) => phrase!(
                "The servers have lost data, but the vault still holds it.",
                "服务器丢了数据，但备份里还有。"
            ),
        }
    }

    pub(crate) fn extent(&self) -> Option<Phrase> {
        let saved = self
            .saved
            .as_ref()
            .map(|(last, name)| (z(*last), Phrase::backup(name)));
        Some(match (saved, self.missing) {
            (Some((last, backup)), Some((first, _))) => phrase!(
                "{backup} holds the writes up to {last}, but none from {first} on.",
                "{backup}含有截至 {last} 的写入，但没有 {first} 及以后的。";
                backup, last, first = z(first)
            ),
            (Some((last, backup)), None) => phrase!(
                "{backup} holds the writes up to {last}.", "{backup}含有截至 {last} 的写入。";
                backup, last
            ),
            (None, missing) => phrase!(
                "{zxid} is gone because {why}.", "{zxid} 丢了，原因是{why}。";
                zxid = z(missing?.0), why = missing?.1.text()
            ),
        })
    }
}

impl LossCause {
    pub(crate) fn phrase(&self) -> Phrase {
        match self {
            Self::Wipes(servers, zxid) => phrase!(
                "The wipe of {who} removed {zxid} from disk.",
                "{zxid} 原本在 {who} 上落盘，但磁盘被清空了。";
                who = listed(servers.iter().map(ToPhrase::phrase).collect()), zxid = z(*zxid)
            ),
            Self::Assumption(it) => breach::assumption(it).phrase(),
        }
    }
}

pub(crate) fn nothing_lost() -> Phrase {
    phrase!("No confirmed write is lost.", "已确认的写入都还在。")
}

/// Names a guarantee that the lesson had broken already, and one that has broken since.
pub(crate) fn broken(old: Option<&Violation>, new: Option<&Violation>) -> Option<Phrase> {
    Some(
        match [old, new].map(|it| Some(guarantee::name(it?.property))) {
            [None, None] => return None,
            [None, Some(new)] => {
                phrase!("The guarantee “{new}” is broken.", "“{new}”这项保证已被破坏。"; new)
            }
            [Some(old), None] => phrase!(
                "The guarantee “{old}” broke before you acted.",
                "“{old}”这项保证在你操作之前就被破坏了。"; old
            ),
            [Some(old), Some(new)] => phrase!(
                "The guarantee “{old}” broke before you acted, and now “{new}” is broken too.",
                "“{old}”这项保证在你操作之前就被破坏了，现在“{new}”也不再成立。"; old, new
            ),
        },
    )
}

impl Outage {
    pub(crate) fn phrase(self) -> Phrase {
        match self {
            Self::Avoided => phrase!("There was no outage.", "集群的写入没有中断。"),
            Self::Lasted(time) => phrase!(
                "Writes were unavailable for {time}.", "写入中断了 {time}。"; time = lasting(time)
            ),
            Self::Continued(time) => phrase!(
                "Writes were unavailable for {time}, starting before you acted.",
                "写入在你操作之前就已中断，共 {time}。"; time = lasting(time)
            ),
        }
    }
}
