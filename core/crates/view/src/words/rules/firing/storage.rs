//! The values with which Snapshot, Purge and Recover fire.

use zablab_sim::protocol::Decision;
use zablab_sim::protocol::zab::sync_plan::SyncMode;
use zablab_sim::world::Cause;

use super::Fired;
use super::step::ServerStep;
use crate::words::caption::z;
use crate::words::rules::Sentence;

impl ServerStep<'_> {
    pub(super) fn of_storage(
        &mut self,
        mut sentence: Sentence,
        decision: &Decision,
    ) -> Option<&mut Fired> {
        let cause = &self.step.cause;
        let values = match *decision {
            Decision::SnapshotBegun { zxid, .. } => {
                // An operator's snapshot is not due, and begins no new log file.
                if self.before.logged == self.after.logged {
                    sentence = Sentence::SnapshotStore;
                }
                phrase!("the copy starts at `{zxid}`", "从 `{zxid}` 开始复制"; zxid = z(zxid))
            }
            Decision::SnapshotDone { zxid, fuzzy_to } if self.peer.serves() => phrase!(
                "began at `{zxid}`, ended at `{end}`", "始于 `{zxid}`，止于 `{end}`";
                zxid = z(zxid), end = z(fuzzy_to)
            ),
            Decision::Purged { ref purge } => {
                let files = purge.deleted_snapshots.len() + purge.deleted_logs.len();
                phrase!("deletes `{files}` of its files", "删除 `{files}` 个文件"; files)
            }
            Decision::Recovered {
                snapshot,
                replayed,
                zxid,
                ..
            } if matches!(cause, Cause::Boot) => phrase!(
                "snapshot `{from}` + `{replayed}` from the log → `{zxid}`",
                "快照 `{from}` + `{replayed}` 条记录 → `{zxid}`";
                from = z(snapshot?), replayed, zxid = z(zxid)
            ),
            Decision::Recovered { zxid, .. }
                if self.earlier.mode == Some(SyncMode::Snap)
                    && !matches!(cause, Cause::DiskFailed) =>
            {
                sentence = Sentence::SettleReload;
                phrase!("unstored SNAP, {tree}", "SNAP 未落盘，{tree}"; tree = self.tree_to(zxid))
            }
            _ => return None,
        };
        // With `forceSync=no`, a snapshot does not wait for the log.
        let holds = sentence != Sentence::SnapshotStore || self.peer.config().force_sync;
        holds.then(|| self.fire(sentence, values))
    }
}
