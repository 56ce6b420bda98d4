//! Splits a server's recovery into parts for playback. The simulation starts a server in a single step, but the user should see
//! the snapshot being loaded and the records being replayed.
//!
//! The files used, the number of replayed records and the end of the log come from the report of
//! the server's own recovery. Only the intermediate trees are computed here, from the same bytes.
//!
//! There is one move for each snapshot that is skipped or loaded, one for the log records, and one
//! for a torn tail. A lesson gives each of the newest three records its own move. More than 10,000
//! znodes or records make a single move. A story shows these moves if it is about disks, or
//! mentions snapshots, checksums or replay. Servers that start together and find the same data
//! share one move.

use std::sync::Arc;

use crate::words::caption::{self, z};
use crate::words::describe::findings;
use zablab_sim::protocol::Config;
use zablab_sim::world::Host;
use zablab_store::base::ServerId;
use zablab_store::model::TxnBody;
use zablab_store::model::{Record, Zxid};
use zablab_store::phrase::Phrase;
use zablab_store::storage::{Finding, Found, ReadFiles, StopWhy, scan, snapshot};
use zablab_store::tree::{DataTree, Database};

/// The number of log records at the end of a recovery that are replayed in one move each, because each has its own row in
/// the picture.
pub(crate) const SINGLY: usize = 3;
/// A recovery with more znodes or records than this is not split, to avoid repeating a large
/// recovery just to draw it.
pub(super) const SIZE_MAX: u64 = 10_000;

/// What a server does in one move of its recovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecoveryPart {
    /// The server skips a snapshot that cannot be used.
    SkipsSnapshot,
    /// The server reads a snapshot into its tree.
    LoadsSnapshot,
    /// The server applies the log records from the first zxid to the second, inclusive.
    Replays(Zxid, Zxid),
    /// The server ignores the rest of its log after this zxid.
    DropsTail(Zxid),
}

impl RecoveryPart {
    pub(super) const fn is_of_damage(self) -> bool {
        matches!(self, Self::SkipsSnapshot | Self::DropsTail(_))
    }

    /// Whether both parts leave the same tree.
    pub(crate) fn ends_like(self, other: Self) -> bool {
        match (self, other) {
            (Self::Replays(_, own), Self::Replays(_, other)) => own == other,
            _ => self == other,
        }
    }
}

/// One move of a recovery, with the tree after it.
#[derive(Clone, Debug)]
pub(crate) struct RecoveryMove {
    pub(crate) what: RecoveryPart,
    pub(crate) line: Phrase,
    pub(crate) tree: DataTree,
    /// The last record that is replayed in this part.
    pub(crate) last: Option<Arc<Record>>,
}

/// The stages of the recovery that `host` has just run, such as loading a snapshot. If it failed, only those before the failure.
/// The last `singly` records get a move each, and the older ones share one.
pub(crate) fn parts(host: &Host, config: &Config, singly: usize) -> Vec<RecoveryMove> {
    let report = host.recovery.as_deref().map_or(&[][..], Vec::as_slice);
    let is_loaded = |it: &Finding| matches!(it, Finding::SnapshotLoaded { .. });
    let (skipped, used) = report.split_at(report.iter().rposition(is_loaded).unwrap_or(0));
    let replayed = used.iter().map(|it| match it {
        Finding::Replayed { records, .. } => *records,
        _ => 0,
    });
    let replayed: u64 = replayed.sum();
    let mut recovery = RecoveryMoves {
        server: host.id,
        config,
        database: Database::new(),
        loaded: Database::new().tree,
        parts: Vec::new(),
    };
    // Recovery may load a fuzzy snapshot and reject it afterwards, if the log lacks the records that would make it
    // consistent.
    let is_given_up = used.iter().any(is_skip);
    for finding in skipped.iter().chain(used).filter(|it| is_skip(it)) {
        let line = phrase!("{s} {what}.", "{s} {what}。"; s = host.id, what = skip(finding));
        recovery.add(RecoveryPart::SkipsSnapshot, line);
    }
    if let Some(Finding::SnapshotLoaded { file, nodes, .. }) = used.first()
        && !is_given_up
        && replayed.max(*nodes as u64) <= SIZE_MAX
        && let Some(content) = host.disk.content(file)
        && let Ok(loaded) = snapshot::read(content, file, config.recover_options().read_rules())
    {
        let from = loaded.database.last_zxid;
        recovery.load(loaded.database, file, !recovery.parts.is_empty());
        let records = scan::records(&host.disk, from.next(), config.recover_options().last_log);
        let records: Vec<Found> = records
            .map_while(Result::ok)
            .take(replayed as usize)
            .collect();
        let (older, newest) = records.split_at(records.len().saturating_sub(singly));
        recovery.replay(older, newest.is_empty());
        for run in newest.chunks(1) {
            recovery.replay(run, false);
        }
        // Show a torn record being dropped only if it is in the newest log file, because an earlier recovery already dropped
        // any in older files. A failed recovery drops nothing.
        if let Some(Finding::LogEnds(stop)) = used.iter().rfind(|it| is_of_log(it))
            && matches!(stop.why, StopWhy::Torn | StopWhy::NoEndByte)
            && host.is_up()
        {
            recovery.drop_tail(stop.hides.is_some());
        }
    }
    recovery.parts
}

struct RecoveryMoves<'a> {
    server: ServerId,
    config: &'a Config,
    database: Database,
    /// The tree as the snapshot had it.
    loaded: DataTree,
    parts: Vec<RecoveryMove>,
}

impl RecoveryMoves<'_> {
    fn add(&mut self, what: RecoveryPart, line: Phrase) -> &mut RecoveryMove {
        self.parts.push_mut(RecoveryMove {
            what,
            line,
            tree: self.database.tree.clone(),
            last: None,
        })
    }

    fn load(&mut self, database: Database, file: &str, is_fallback: bool) {
        let (s, zxid) = (self.server, database.last_zxid);
        let which = match is_fallback {
            true => phrase!("an older snapshot", "更早的快照"),
            false => phrase!("its newest snapshot", "最新的快照"),
        };
        // A fuzzy snapshot can have znodes although it began before the first write.
        let is_empty = precedes_all_writes(zxid) && database.tree.len() == self.loaded.len();
        let line = match is_empty {
            true => phrase!(
                "{s} loads {which}, {file}. It is from before the first write, so the tree is still empty.",
                "{s} 加载{which} {file}。它早于第一条事务，所以数据树还是空的。";
                s, which, file
            ),
            false => phrase!(
                "{s} loads {which}, {file}, which has every write up to {zxid}.",
                "{s} 加载{which} {file}，其中有到 {zxid} 为止的全部写入。";
                s, which, file, zxid = z(zxid)
            ),
        };
        self.loaded = database.tree.clone();
        self.database = database;
        self.add(RecoveryPart::LoadsSnapshot, line);
    }

    /// With `is_all`, no later move can tell of a record that a fuzzy snapshot has already.
    fn replay(&mut self, records: &[Found], is_all: bool) {
        let (Some(first), Some(last)) = (records.first(), records.last()) else {
            return;
        };
        let (s, body) = (self.server, &last.record.txn.body);
        let (from, to) = (first.record.zxid(), last.record.zxid());
        let what = caption::transaction(body);
        let saved = |found: &Found| {
            let node = self.loaded.node(found.record.txn.body.path()?)?;
            Some(node.stat.mzxid)
        };
        let is_in_snapshot = |found: &Found| saved(found) == Some(found.record.zxid());
        let line = match is_in_snapshot(last) {
            _ if is_all && records.len() > 1 && records.iter().any(is_in_snapshot) => phrase!(
                "{s} replays {from} to {to}, in order. The snapshot had some of them already, and \
                 to apply those twice does no harm.",
                "{s} 按顺序重放 {from} 至 {to}。其中有些写入快照里已经有了，再应用一次也没有影响。";
                s, from = z(from), to = z(to)
            ),
            _ if records.len() > 1 => phrase!(
                "The log has what came after the snapshot, so {s} replays {from} to {to}, in order.",
                "快照之后的写入都在事务日志里，所以 {s} 按顺序重放 {from} 至 {to}。";
                s, from = z(from), to = z(to)
            ),
            true => phrase!(
                "{s} replays {to} ({what}). The snapshot had it already, and to apply it twice does no harm.",
                "{s} 重放 {to}（{what}）。快照里已经有它，再应用一次也没有影响。";
                s, to = z(to), what
            ),
            false if matches!(body, TxnBody::SetData { .. }) && saved(last) > Some(to) => phrase!(
                "{s} replays {to} ({what}). The snapshot had a later value, so the znode goes back \
                 until that write is replayed too.",
                "{s} 重放 {to}（{what}）。快照里的值更新，所以 znode 先退回旧值，等重放到那次写入再恢复。";
                s, to = z(to), what
            ),
            false => phrase!(
                "{s} replays {to} ({what}) from its log, because it came after the snapshot.",
                "{to}（{what}）发生在快照之后，所以 {s} 从事务日志重放它。";
                s, to = z(to), what
            ),
        };
        let rules = self.config.recover_options().rules;
        for found in records {
            self.database.apply(&found.record.txn, rules);
        }
        self.add(RecoveryPart::Replays(from, to), line).last = Some(Arc::clone(&last.record));
    }

    fn drop_tail(&mut self, hides_records: bool) {
        let s = self.server;
        let line = match hides_records {
            true => phrase!(
                "{s} takes a damaged record for the end of its log, so it drops the good records behind it too.",
                "{s} 把一条损坏的记录当成了日志的结尾，于是它后面完好的记录也被丢弃。";
                s
            ),
            false => phrase!(
                "The last record looks half written and cannot be read, so {s} drops it.",
                "最后一条记录像是只写了一半，读不出来，所以 {s} 丢弃它。";
                s
            ),
        };
        self.add(RecoveryPart::DropsTail(self.database.last_zxid), line);
    }
}

/// Whether a snapshot with this zxid in its name is that of an empty tree.
pub(crate) const fn precedes_all_writes(zxid: Zxid) -> bool {
    zxid.counter() == 0 && zxid.epoch().0 <= 1
}

const fn is_skip(finding: &Finding) -> bool {
    matches!(
        finding,
        Finding::SnapshotUnfinished { .. }
            | Finding::SnapshotCorrupt(_)
            | Finding::SnapshotUnrepaired { .. }
    )
}

const fn is_of_log(finding: &Finding) -> bool {
    matches!(finding, Finding::LogEnds(_) | Finding::Replayed { .. })
}

/// Describes a skipped snapshot. The offset of the damage is omitted, to keep the sentence short.
fn skip(finding: &Finding) -> Phrase {
    match finding {
        Finding::SnapshotCorrupt(why) if let Some(file) = &why.file => {
            phrase!("skips {file}, which is damaged", "跳过 {file}：快照已损坏"; file)
        }
        _ => findings::finding_phrase(finding),
    }
}
