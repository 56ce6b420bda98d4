//! Advice for an operator whose server does not start from its files.
//!
//! For each reason to refuse the data or the epoch files, one sentence names the repair that loses the least data, and says when
//! that repair applies.
//!
//! Nothing is tried here, because each trial is a whole recovery. `zablab recover` tries repairs,
//! and uses these sentences only where it finds none.
//!
//! The reason for the refusal is described by the view's `findings`.

use crate::base::Text;
use crate::storage::epochs::{EpochFile, EpochRefusal};
use crate::storage::log_writer::HEADER_LEN;
use crate::storage::{Corrupt, Finding, Recovery, StartRefusal, Why};

/// Advice for a recovery that failed, or `None` if it gave a tree.
pub(super) fn after_refusal(recovery: &Recovery) -> Option<Text> {
    let too_long = recovery.report.iter().find_map(|finding| match finding {
        Finding::SnapshotCorrupt(corrupt) => longer(corrupt),
        _ => None,
    });
    match &recovery.outcome {
        Err(StartRefusal::NoUsableSnapshot) if too_long.is_some() => too_long,
        Err(why) => Some(after(why)),
        Ok(_) => None,
    }
}

/// Advice for files that recovery refuses.
fn after(why: &StartRefusal) -> Text {
    match why {
        StartRefusal::NoSnapshot => trust_logs(),
        StartRefusal::Corrupt(corrupt) if let Some(next) = longer(corrupt) => next,
        StartRefusal::Corrupt(Corrupt {
            file: Some(file),
            offset,
            why: Why::End,
        }) if file.starts_with("log.") && *offset < HEADER_LEN => text!(
            "{file} holds no transaction: if it is the newest log, move it away. It may have lost \
             writes, so start a member only while the others have a leader without it",
            "{file} 里没有事务：如果它是最新的日志，把它移走。它可能丢过写入，\
             所以集群成员要等其余成员选出 Leader 后再启动"; file
        ),
        _ => text!(
            "run zablab recover on these files to look for a small repair. Failing that, {other}",
            "对这些文件运行 zablab recover，查找改动最小的修复办法。找不到时，{other}";
            other = other_data()
        ),
    }
}

/// Advice for logs without a snapshot.
pub fn trust_logs() -> Text {
    text!(
        "if the logs go back to the first write and have no gap, start once with \
         snapshot.trust.empty=true",
        "如果日志从第一次写入开始都在，中间也没有空洞，用 snapshot.trust.empty=true 启动一次"
    )
}

/// Advice for when no simple repair applies: replace the server's data with the leader's or with a backup.
///
/// Only a leader that was elected without this member is sure to have every confirmed write. A
/// member that is merely down may have more than a backup, so all the others are started first.
pub fn other_data() -> Text {
    text!(
        "if it is a member, stop it and start all the others. Once they have a leader, {aside}, \
         and start it: the leader sends its data. If there can be no such leader, restore a backup",
        "如果它是集群成员，先停掉它，启动其余所有成员。等它们选出 Leader，{aside}再启动，\
         Leader 会发来数据。实在选不出 Leader，才从备份恢复"; aside = set_aside()
    )
}

/// How to empty a member. `acceptedEpoch` is a promise and must stay, but with its `currentEpoch`
/// an empty member could win an election.
pub fn set_aside() -> Text {
    text!(
        "move everything but acceptedEpoch out of version-2, also in dataLogDir",
        "把 version-2（包括 dataLogDir 下的）中除 acceptedEpoch 以外的文件移走"
    )
}

/// Advice for a record or value that is longer than the server accepts.
fn longer(corrupt: &Corrupt) -> Option<Text> {
    match corrupt.why {
        Why::Length(length) if length > 0 => Some(text!(
            "if the value is really that long, start with a jute.maxbuffer above {length}",
            "如果该值确实这么长，用大于 {length} 的 jute.maxbuffer 启动"; length
        )),
        _ => None,
    }
}

/// Advice for epoch files that do not match the data. None lowers `acceptedEpoch`, because the
/// member could then follow a leader that it has promised to refuse.
pub fn after_epochs(why: &EpochRefusal) -> Text {
    match why {
        EpochRefusal::CurrentBehindLog { log, .. } => text!(
            "if this data is meant to be here, move currentEpoch away and start again. Keep \
             acceptedEpoch, but raise it to {log} if it is lower",
            "如果数据确实应该在这里，把 currentEpoch 移走再启动。保留 acceptedEpoch，\
             若它小于 {log} 则改为 {log}"; log
        ),
        EpochRefusal::AcceptedBehindCurrent { current, .. } => text!(
            "write {current} into acceptedEpoch and start again",
            "把 {current} 写入 acceptedEpoch 再启动"; current
        ),
        EpochRefusal::Corrupt(it) if it.file.as_deref() == Some(EpochFile::Accepted.name()) => {
            text!(
                "write the highest number in any member's epoch files into acceptedEpoch and start again",
                "把所有成员的 epoch 文件中最大的数写入 acceptedEpoch 再启动"
            )
        }
        EpochRefusal::Corrupt(_) => text!(
            "move currentEpoch away, keep acceptedEpoch, and start again",
            "把 currentEpoch 移走，保留 acceptedEpoch，再启动"
        ),
    }
}
