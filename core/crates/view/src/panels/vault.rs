//! The data of the panel that shows the vault: the backups with their ranges and verification results, the backup policy, and the
//! cost of the last disaster.
//!
//! The panel draws each backup as a bar over the zxids that it covers, and marks the part in which its snapshot is fuzzy. It also
//! shows each backup's parent, its progress and its verification result, and the committed writes that no backup covers.
//!
//! The view is plain data for the moment that is shown, computed when the panel asks for it.

use std::sync::Arc;

use crate::panels::full_view::frame::{GapView, Zx};
use crate::words::caption;
use crate::words::names::measured;
use zablab_sim::check::DisasterCost;
use zablab_sim::world::World;
pub use zablab_sim::world::vault::BackupKind;
use zablab_sim::world::vault::{Backup, CopyState, Held, Vault};
use zablab_store::base::{Duration, Order, ServerId, Text};
use zablab_store::storage::backup::{BackupTail, CopyOrder, Manifest, ManifestState, Warning, Way};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VaultView {
    /// The backups, oldest first.
    pub backups: Vec<VaultBackup>,
    /// The backup policy.
    pub policy: Option<PolicyView>,
    /// The rules for continuous log shipping.
    pub ships: Vec<ShipView>,
    /// Bytes of all backups.
    pub bytes: u64,
    /// The capacity of the vault in bytes, or `None` if it is unlimited.
    pub capacity: Option<u64>,
    /// The link to the vault is cut.
    pub cut: bool,
    /// A restore of the whole ensemble that is in progress.
    pub restoring: Option<RestoringView>,
    /// The data loss and the downtime that the last disaster caused.
    pub toll: Option<DisasterCostView>,
    /// How servers recovered, automatically or with an operator's help, oldest first.
    pub recoveries: Vec<RecoveryView>,
    /// The committed writes that no backup covers.
    pub gap: Option<GapView>,
    /// The number of confirmed writes that no backup covers and that are already lost.
    pub lost_in_gap: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VaultBackup {
    /// What scripts and `Target::Backup` call the backup.
    pub id: String,
    /// What the reader sees. It is the id, unless the lesson gives the backup a name.
    pub name: String,
    pub server: ServerId,
    pub kind: BackupKind,
    /// How the backup was taken, in words.
    pub way: Text,
    /// For an incremental backup, the backup that it continues.
    pub parent: Option<String>,
    /// The first transaction in the backup's own files, or `None` if the backup covers the history from the beginning.
    pub from: Option<Zx>,
    /// The last transaction in the backup.
    pub to: Zx,
    /// The zxid of the backup's snapshot and, if the snapshot is fuzzy, the last transaction that it may contain.
    pub snapshot: Option<(Zx, Option<Zx>)>,
    /// The backup's size in bytes, without its parents.
    pub bytes: u64,
    /// The backup's size in bytes, including all its parents.
    pub chain_bytes: u64,
    /// The backup's files with their lengths.
    pub files: Vec<(String, u64)>,
    pub state: VaultState,
    /// Whether the backup's last transactions may be uncommitted, so that the ensemble may still discard them.
    pub tail_may_go: bool,
    /// The result of the last verification, if there was one.
    pub verdict: Option<VerdictView>,
}

/// The progress of a backup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VaultState {
    /// The backup is being copied.
    Taking {
        /// The number of bytes copied so far.
        done: u64,
        /// The total number of bytes, as far as it is known.
        all: u64,
        /// The file that is being copied.
        file: String,
        /// The estimated time until the backup is complete, in microseconds.
        eta_us: u64,
    },
    /// Copying stopped before the end, and can be resumed.
    Stopped {
        /// The number of bytes copied.
        done: u64,
        /// The total number of bytes, as far as it is known.
        all: u64,
        why: Text,
    },
    Whole,
    /// The backup can never be completed, for the given reason.
    Broken(Text),
}

/// The result of verifying a backup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VerdictView {
    /// The first and last zxid to which the backup can be restored, or `None` if it cannot be restored.
    pub range: Option<(Zx, Zx)>,
    /// A sentence that gives the restorable range, or says why the backup cannot be restored.
    pub words: Text,
    /// Problems that do not prevent a restore.
    pub warnings: Vec<Text>,
}

/// A rule by which backups are taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PolicyView {
    /// The rule in words.
    pub words: Text,
    /// When the next backup is due, in microseconds from now.
    pub next_us: Option<u64>,
    /// Expired backups that are kept because an incremental backup still depends on them, as pairs of parent and child.
    pub held: Vec<(String, String)>,
}

/// A rule for continuous log shipping.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShipView {
    pub server: ServerId,
    /// The interval in microseconds.
    pub every_us: u64,
    /// The parent of the next incremental backup.
    pub last: String,
}

/// A restore of the whole ensemble that is in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RestoringView {
    pub backup: String,
    /// The last transaction that is kept.
    pub to: Zx,
    /// Servers that are restored.
    pub servers: Vec<ServerId>,
    /// The servers whose restored files are ready.
    pub staged: Vec<ServerId>,
    /// The confirmed writes that the restore has announced it will discard.
    pub lost: Vec<Zx>,
}

/// The data loss and the downtime that a disaster caused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DisasterCostView {
    /// Confirmed writes that are gone.
    pub lost: Vec<Zx>,
    /// The number of lost writes that no restore had announced it would discard.
    pub undeclared: u64,
    /// The amount of data lost (RPO): the time from the last surviving write to the last lost one, in microseconds.
    pub rpo_us: Option<u64>,
    /// The downtime (RTO): the time from the last confirmed write before the recovery to the first one after it, in microseconds.
    /// `None` until a write has succeeded again.
    pub rto_us: Option<u64>,
    /// The data loss (RPO) and the downtime (RTO) in words.
    pub words: Text,
}

/// How a server recovered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecoveryView {
    pub server: ServerId,
    pub means: Means,
    /// If an operator restored the server's files, how the leader synchronized the server afterwards.
    pub then: Option<Means>,
    /// When the server served clients again, in microseconds since the start of the run.
    pub at_us: u64,
    /// The time from the server's start until it served clients again, in microseconds.
    pub took_us: u64,
    /// The number of bytes that were sent to the server or put on its disk.
    pub bytes: u64,
}

/// The way in which a server got its data back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Means {
    /// The leader sent the transactions that the server lacked.
    Diff,
    /// The leader made the server truncate transactions that the leader does not have.
    Trunc,
    /// The leader sent the whole tree.
    Snap,
    /// An operator copied the files of this backup to the server.
    Copy(String),
    /// An operator restored this backup on all servers.
    Restore(String),
}

impl Means {
    /// Whether the server recovered without an operator.
    pub const fn is_automatic(&self) -> bool {
        matches!(self, Self::Diff | Self::Trunc | Self::Snap)
    }

    pub fn words(&self) -> Text {
        match self {
            Self::Diff => text!("DIFF from the leader", "Leader 发来 DIFF"),
            Self::Trunc => text!("TRUNC by the leader", "Leader 要求 TRUNC"),
            Self::Snap => text!("SNAP from the leader", "Leader 发来 SNAP"),
            Self::Copy(name) => {
                text!("files of {name}", "放入 {name} 的文件"; name)
            }
            Self::Restore(name) => {
                text!("{name}, restored on all servers by ZabLab", "由 ZabLab 用 {name} 同时恢复"; name)
            }
        }
    }
}

impl VaultView {
    /// The view of the vault without the parts that need the run's history: the disaster cost, the
    /// recoveries and the gap.
    pub fn without_history(world: &World) -> Self {
        let vault = world.vault();
        let mut all: Vec<_> = vault.iter().collect();
        all.order_by_key(|(name, backup)| (backup.begun_at, (*name).clone()));
        let now = world.now();
        let policy = vault.policy.as_ref().map(|rule| PolicyView {
            words: caption::policy(&rule.order),
            next_us: Some(rule.next.since(now).as_us()),
            held: vault.held.iter().map(pair).collect(),
        });
        let ships = vault.ships.values().map(|ship| ShipView {
            server: ship.order.from,
            every_us: ship.order.every.as_us(),
            last: ship.last.to_string(),
        });
        Self {
            bytes: vault.bytes(),
            backups: all.iter().map(|(name, b)| view(vault, name, b)).collect(),
            policy,
            ships: ships.collect(),
            capacity: vault.capacity,
            cut: vault.cut,
            restoring: restoring(world),
            ..Self::default()
        }
    }
}

fn pair(held: &Held) -> (String, String) {
    (held.parent.to_string(), held.child.to_string())
}

fn view(vault: &Vault, name: &Arc<str>, backup: &Backup) -> VaultBackup {
    let manifest = &backup.manifest;
    let chain = vault.chain(name).unwrap_or_default();
    let base = manifest.snapshot.as_ref();
    let files = backup.files.iter();
    let own = manifest.log().map(|log| Zx::from(log.first));
    let verdict = backup.judged.as_ref();
    VaultBackup {
        id: name.to_string(),
        name: name.to_string(),
        server: backup.source,
        kind: backup.kind,
        way: match &manifest.parent {
            Some(_) if manifest.way != Way::Shipped => text!("new log records", "新增的日志记录"),
            _ => way(manifest.way),
        },
        parent: manifest.parent.as_ref().map(ToString::to_string),
        from: own.filter(|_| base.is_none()),
        to: backup.zxid.into(),
        snapshot: base.map(|base| (base.zxid.into(), base.fuzzy_to.map(Zx::from))),
        bytes: backup.bytes(),
        chain_bytes: match backup.stands_alone() {
            true => backup.bytes(),
            false => chain.iter().map(Manifest::bytes).sum(),
        },
        files: files
            .map(|(name, content)| (name.to_string(), content.data_end()))
            .collect(),
        state: state(backup),
        tail_may_go: manifest.tail == BackupTail::MayBeUncommitted,
        verdict: verdict.map(|(verdict, _)| VerdictView {
            range: verdict
                .restorable
                .as_ref()
                .ok()
                .map(|range| (range.first.into(), range.last.into())),
            words: verdict.text(),
            warnings: verdict.warnings.iter().map(Warning::text).collect(),
        }),
    }
}

fn way(way: Way) -> Text {
    match way {
        Way::Cold => text!("all files at one moment", "同一时刻的全部文件"),
        Way::Stream => text!("a snapshot, streamed", "由服务器导出的快照"),
        Way::Copy(CopyOrder::SnapshotFirst) => {
            text!("copied, snapshot first", "逐文件复制，先快照后日志")
        }
        Way::Copy(CopyOrder::LogsFirst) => {
            text!("copied, log first", "逐文件复制，先日志后快照")
        }
        Way::Shipped => text!("shipped log", "日志传送"),
    }
}

fn state(backup: &Backup) -> VaultState {
    let (done, all) = match &backup.manifest.state {
        ManifestState::Whole => return VaultState::Whole,
        ManifestState::Broken(why) => return VaultState::Broken(why.text()),
        ManifestState::Taking { done, all } => (*done, (*all).max(*done)),
    };
    let stopped = |why| VaultState::Stopped { done, all, why };
    match &backup.work {
        CopyState::Running(job) => VaultState::Taking {
            done,
            all,
            file: job.file().to_string(),
            eta_us: (all - done) * 1_000_000 / job.rate().max(1),
        },
        CopyState::Stopped(why) => stopped(caption::stopped(why)),
        CopyState::Idle => stopped(text!("It is not under way.", "没有在进行。")),
    }
}

fn restoring(world: &World) -> Option<RestoringView> {
    let restoring = world.restoring()?;
    let declared = restoring.declared();
    Some(RestoringView {
        backup: declared.backup.to_string(),
        to: declared.zxid.into(),
        servers: declared.servers.to_vec(),
        staged: restoring.staged().to_vec(),
        lost: declared.lost.iter().map(|zxid| Zx::from(*zxid)).collect(),
    })
}

impl From<&DisasterCost> for DisasterCostView {
    fn from(toll: &DisasterCost) -> Self {
        Self {
            lost: toll.lost.iter().map(|zxid| Zx::from(*zxid)).collect(),
            undeclared: toll.undeclared as u64,
            rpo_us: toll.rpo().map(Duration::as_us),
            rto_us: toll.rto().map(Duration::as_us),
            words: cost(toll),
        }
    }
}

fn writes(count: usize) -> Text {
    match count {
        1 => text!("1 write with an OK", "1 次已返回成功的写入"),
        _ => text!("{count} writes with an OK", "{count} 次已返回成功的写入"; count),
    }
}

/// Describes the data loss (RPO) and the downtime (RTO) of a disaster, in one sentence each.
fn cost(toll: &DisasterCost) -> Text {
    let count = toll.lost.len();
    let lost = match (count, toll.rpo()) {
        (0, _) => text!(
            "RPO 0: every write with an OK is still on some server.",
            "RPO 为 0：已返回成功的写入都还在某台服务器上。"
        ),
        (_, Some(rpo)) if toll.undeclared == 0 => text!(
            "RPO: the restore gave up {lost}, the last {last}.", "RPO：恢复时放弃了 {lost}，即最后 {last} 的数据。"; lost = writes(count), last = measured(rpo)
        ),
        (_, Some(rpo)) => text!(
            "RPO: {lost} lost, the last {last}.", "RPO：丢失 {lost}，即最后 {last} 的数据。"; lost = writes(count), last = measured(rpo)
        ),
        // Some confirmed writes survived, but none with a zxid below the first lost one (for example because zxids were
        // reused). The RPO's time span then has no starting point.
        (_, None) if toll.left > 0 => {
            text!("RPO: {lost} lost.", "RPO：丢失 {lost}。"; lost = writes(count))
        }
        (_, None) => {
            text!("RPO: {lost} lost: all there were.", "RPO：丢失全部 {lost}。"; lost = writes(count))
        }
    };
    let down = match toll.rto() {
        Some(rto) => {
            text!(" RTO: {time} without a successful write.", "RTO：写服务中断 {time}。"; time = measured(rto))
        }
        None => text!(
            " RTO: no write has succeeded since.",
            "RTO：写服务尚未恢复。"
        ),
    };
    text!("{lost}{down}", "{lost}{down}"; lost, down)
}
