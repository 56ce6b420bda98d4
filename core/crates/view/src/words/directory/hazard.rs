//! The ways in which readable files give the wrong data, each with its advice.

use zablab_store::base::Text;
use zablab_store::model::Zxid;
use zablab_store::storage::FileName;
use zablab_store::storage::scan::zxid_in_name;

use super::RestoreNote;

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Hazard {
    /// The log skips writes after the loaded snapshot. Earlier gaps are normal after SNAP.
    Gap {
        file: FileName,
        after: Zxid,
        found: Zxid,
    },
    /// The tree does not have the digests that were logged from `zxid` on, which is in `file`.
    /// Nothing else shows that the end of an epoch is missing.
    Digest { file: FileName, zxid: Zxid },
    /// `file` holds writes that the restore to `restored` gave up.
    OldLog { file: FileName, restored: Zxid },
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
            Self::OldLog { file, restored } => text!(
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
            Self::OldLog { file, .. } => {
                return text!(
                    "move {file} and all other old logs away, also those in dataLogDir. If a \
                     server has already run with them, restore again. If you want these writes, \
                     delete version-2/{note} instead",
                    "把 {file} 和其他旧日志全部移走，包括 dataLogDir 中的。如果服务器已带着它们\
                     运行过，请重新恢复。如果确实需要这些写入，则改为删除 version-2/{note}";
                    file, note = RestoreNote::FILE
                );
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

fn hex(zxid: Zxid) -> String {
    format!("{zxid:#x}")
}
