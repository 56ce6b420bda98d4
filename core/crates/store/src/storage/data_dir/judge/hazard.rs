//! The ways in which readable files give the wrong data, each with its advice.

use crate::base::Text;
use crate::model::Zxid;
use crate::storage::scan::zxid_in_name;
use crate::storage::{FileName, snapshot};

use super::{MissingLog, RestoreNote};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hazard {
    /// The log skips writes after the loaded snapshot. Earlier gaps are normal after SNAP.
    Gap {
        file: FileName,
        after: Zxid,
        found: Zxid,
    },
    /// The tree does not have the digests that were logged from `zxid` on, which is in `file`.
    /// No zxid shows that the end of an epoch is missing.
    Digest { file: FileName, zxid: Zxid },
    /// `file` holds writes that the restore to `restored` gave up.
    OldLog { file: FileName, restored: Zxid },
    /// The same for the snapshot that a server loads.
    OldSnapshot { file: FileName, restored: Zxid },
    /// The log writes to znodes that do not exist.
    MissingLog(MissingLog),
}

impl Hazard {
    /// The gap, if any, between data that reaches `after` and the transaction `found` in `file`.
    pub fn gap(file: &FileName, after: Zxid, found: Zxid) -> Option<Self> {
        (found > after && !found.follows(after)).then(|| Self::Gap {
            file: file.clone(),
            after,
            found,
        })
    }

    /// What is wrong. Zxids are hexadecimal, because the reader compares them with file names.
    pub fn text(&self) -> Text {
        match self {
            Self::Gap { after, found, .. } => text!(
                "the writes between {after} and {found} are missing",
                "缺少 {after} 与 {found} 之间的写入";
                after = hex(*after), found = hex(*found)
            ),
            Self::Digest { zxid, .. } => text!(
                "the tree does not have the digest that was logged with {zxid}",
                "数据与日志中 {zxid} 的摘要不符"; zxid = hex(*zxid)
            ),
            Self::MissingLog(missing) => missing.text(),
            Self::OldLog { file, restored } | Self::OldSnapshot { file, restored } => text!(
                "{file} has old writes that undo the restore to {zxid}",
                "数据已恢复到 {zxid}，但 {file} 中的旧写入会撤销这次恢复";
                file, zxid = hex(*restored)
            ),
        }
    }

    /// How to mend the files. `otherwise` is the advice for when the missing ones cannot be found.
    pub fn advice(&self, otherwise: Text) -> Text {
        let copy = match self {
            Self::Gap { file, found, .. } if zxid_in_name(file, "log") == *found => text!(
                "copy the log that comes just before {file} from the original directory",
                "从原目录补上紧挨在 {file} 之前的那个日志"; file
            ),
            // A server goes on in the same log after SNAP, so a snapshot may be what is missing.
            Self::Gap { file, .. } => text!(
                "copy {file} and the newest snapshot again from the original directory",
                "从原目录重新复制 {file} 和最新的快照"; file
            ),
            Self::Digest { file, .. } => text!(
                "if the chosen release is the server's, copy {file}, the logs before it and the \
                 newest snapshot again from the original directory",
                "如果所选版本与服务器一致，从原目录重新复制 {file}、它之前的日志和最新的快照"; file
            ),
            Self::MissingLog(MissingLog { file, .. }) => text!(
                "copy the logs before {file} and the newest snapshot from the original directory",
                "从原目录补上 {file} 之前的日志和最新的快照"; file
            ),
            Self::OldLog { file, restored } => {
                let away = text!(
                    "move {file} and all other old logs away, also those in dataLogDir, and all \
                     old snapshots",
                    "把 {file} 和其他旧日志（包括 dataLogDir 中的）以及旧快照全部移走"; file
                );
                return keep_restore(away, *restored);
            }
            Self::OldSnapshot { file, restored } => {
                let away = text!(
                    "move {file} and all other old snapshots away, and all old logs, also those \
                     in dataLogDir",
                    "把 {file} 和其他旧快照以及旧日志（包括 dataLogDir 中的）全部移走"; file
                );
                return keep_restore(away, *restored);
            }
        };
        text!(
            "{copy}. Do not start a server first, because its next snapshot would hide the loss. \
             Failing that, {otherwise}",
            "{copy}。在此之前不要启动服务器，否则新快照会掩盖数据丢失。无法补齐时，{otherwise}";
            copy, otherwise
        )
    }
}

/// Completes the advice to move old files `away`. The note misjudges a standalone server whose
/// clock is behind, so that is the one reason to delete it.
fn keep_restore(away: Text, restored: Zxid) -> Text {
    text!(
        "{away}, but keep the restored {kept}. If a server has already run with them, restore \
         again. Only if a standalone server wrote them after the restore, delete \
         version-2/{note} instead",
        "{away}，但要保留恢复出来的 {kept}。如果服务器已带着它们运行过，请重新恢复。\
         只有当它们是单机服务器在恢复之后写入的，才改为删除 version-2/{note}";
        away, kept = snapshot::file_name(restored), note = RestoreNote::FILE
    )
}

fn hex(zxid: Zxid) -> String {
    format!("{zxid:#x}")
}
