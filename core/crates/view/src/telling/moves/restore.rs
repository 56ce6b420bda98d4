//! Splits a restore or a trial restore into moves. The simulation does either in one step, but the
//! reader should see the snapshot being loaded and the records being replayed.
//!
//! The verdict and the restore point come from that step. Only the trees in between are computed
//! here, from the same bytes.

use std::sync::Arc;

use super::recovery::{SIZE_MAX, precedes_all_writes};
use crate::facts::vault_events;
use crate::words::caption::{self, z};
use zablab_sim::world::{Step, VaultEvent, World};
use zablab_store::model::{Epoch, Record, Zxid};
use zablab_store::phrase::Phrase;
use zablab_store::storage::backup::{Manifest, NotRestorable, trial_options};
use zablab_store::storage::{scan, snapshot};
use zablab_store::tree::Database;

/// What a restore or a trial restore does in one move, before it touches any server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestorePart {
    /// It reads the snapshot of the full backup into a tree of its own.
    LoadsSnapshot,
    /// It applies the records from the first zxid to the second, inclusive.
    Replays(Zxid, Zxid),
    /// It saves its tree as the snapshot that the servers will get. A trial does not.
    WritesSnapshot,
}

/// The input of a restore or a trial restore.
#[derive(Clone, Debug)]
pub(crate) struct BackupReplay {
    /// The full backup first.
    chain: Vec<Manifest>,
    pub(crate) base: Database,
    pub(crate) records: Vec<Arc<Record>>,
    /// The first record after the restore point.
    pub(crate) left_out: Option<Arc<Record>>,
    /// The epoch that the servers will get, or `None` in a trial.
    epoch: Option<Epoch>,
    drops_sessions: bool,
}

impl BackupReplay {
    /// `world` must be the state right after the step. Returns `None` if the step builds no tree
    /// from a backup, or if that is too large to be built again for a picture.
    pub(crate) fn of(step: &Step, world: &World) -> Option<Self> {
        let event = vault_events(step).next()?;
        let (until, epoch) = match event {
            VaultEvent::Declared(it) => (it.zxid, Some(world.restoring()?.output().1)),
            VaultEvent::Verified { verdict, .. } => match &verdict.restorable {
                Ok(range) => (range.last, None),
                Err(NotRestorable::SnapshotUnrepaired { log_ends, .. }) => (*log_ends, None),
                Err(_) => return None,
            },
            _ => return None,
        };
        let chain = world.vault().chain(event.backup()).ok()?;
        let files = world.vault().put_together(event.backup()).ok()?;
        let (name, options) = (&chain.first()?.snapshot.as_ref()?.file, trial_options(None));
        let base = snapshot::read(files.get(name)?, name, options.read_rules())
            .ok()?
            .database;
        let log = scan::records(&files, base.last_zxid.next(), options.last_log);
        let mut log = log.map_while(|it| Some(it.ok()?.record)).peekable();
        let kept = std::iter::from_fn(|| log.next_if(|it| it.zxid() <= until));
        let records: Vec<Arc<Record>> = kept.take(SIZE_MAX as usize + 1).collect();
        let is_small = records.len().max(base.tree.len()) as u64 <= SIZE_MAX;
        is_small.then(|| Self {
            left_out: log.next(),
            chain,
            base,
            records,
            epoch,
            drops_sessions: matches!(event, VaultEvent::Declared(it) if it.drop_sessions),
        })
    }

    pub(crate) const fn is_trial(&self) -> bool {
        self.epoch.is_none()
    }

    /// The zxid at which the replay ends.
    pub(crate) fn point(&self) -> Zxid {
        self.records
            .last()
            .map_or(self.base.last_zxid, |it| it.zxid())
    }

    /// The moves with their sentences. The last `singly` records get one each, and the older
    /// records share one.
    pub(super) fn parts(&self, singly: usize) -> Vec<(RestorePart, Phrase)> {
        let (older, newest) = self
            .records
            .split_at(self.records.len().saturating_sub(singly));
        let runs = [older].into_iter().chain(newest.chunks(1));
        let mut parts = vec![(RestorePart::LoadsSnapshot, self.loads())];
        parts.extend(runs.filter_map(|run| self.replays(run)));
        if let Some((next, (_, line))) = self.left_out.as_ref().zip(parts.last_mut()) {
            *line = phrase!(
                "{line} Here it stops, before {next}.", "{line}到此为止，从 {next}起不再重放。";
                line = *line, next = described(next)
            );
        }
        parts.extend(
            self.epoch
                .map(|it| (RestorePart::WritesSnapshot, self.saves(it))),
        );
        parts
    }

    fn saves(&self, epoch: Epoch) -> Phrase {
        let what = match self.drops_sessions {
            true => phrase!("sessions, ephemeral znodes or log", "会话、临时节点和日志"),
            false => phrase!("a log", "日志"),
        };
        phrase!(
            "The tree is saved as {file}, without {what}. With it goes a new epoch, e{epoch}, so no zxid is used twice.",
            "数据树保存为 {file}，不带{what}。同时写下新的 epoch e{epoch}，这样 zxid 就不会重复。";
            file = snapshot::file_name(self.point()), what, epoch
        )
    }

    fn loads(&self) -> Phrase {
        let who = match self.is_trial() {
            true => phrase!("A trial restore", "试恢复"),
            false => phrase!("The restore", "恢复"),
        };
        let full = Phrase::backup(&self.chain[0].id);
        match precedes_all_writes(self.base.last_zxid)
            && self.base.tree.len() == Database::new().tree.len()
        {
            true => phrase!(
                "{who} begins with an empty tree, because the snapshot in {full} is from before the first write.",
                "{full}的快照早于第一次写入，所以{who}从一棵空的数据树开始。";
                who, full
            ),
            false => phrase!(
                "{who} loads the snapshot in {full} into a tree of its own, which no server sees.",
                "{who}先把{full}的快照加载到一棵单独的数据树，不影响任何服务器。";
                who, full
            ),
        }
    }

    fn replays(&self, run: &[Arc<Record>]) -> Option<(RestorePart, Phrase)> {
        let (first, last) = (run.first()?.zxid(), run.last()?.zxid());
        let line = match run {
            [record] => phrase!(
                "It replays {record} from {backup}.", "重放{backup}中的 {record}。";
                record = described(record),
                backup = Phrase::backup(&self.chain.iter().find(|it| it.zxid() >= last)?.id)
            ),
            _ => phrase!(
                "It replays the {n} records from {first} to {last}, in order.",
                "按顺序重放 {first} 至 {last}，共 {n} 条记录。";
                n = run.len(), first = z(first), last = z(last)
            ),
        };
        Some((RestorePart::Replays(first, last), line))
    }
}

fn described(record: &Record) -> Phrase {
    let what = caption::transaction(&record.txn.body);
    phrase!("{zxid} ({what})", "{zxid}（{what}）"; zxid = z(record.zxid()), what)
}
