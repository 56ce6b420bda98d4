//! The vault: backups of servers, kept outside of the ensemble.
//!
//! A backup is a set of files from a server's `version-2` directory, plus metadata: the source server, the method, the time and
//! the transactions in the files. Backups survive server crashes. The diagram lists the commands that take a backup, and below
//! them those that use one. The names in parentheses are submodules.
//!
//! ```text
//!   backup cold         every file as the file system shows it       at once
//!   backup hot          one snapshot, streamed by the admin server   at once, and the server must serve
//!   backup full         snapshot, then log, or in the wrong order    piece after piece   (job)
//!   backup incremental  the log behind the parent's last record      piece after piece   (job)
//!   backup ship, policy increments and full backups by a rule, and which of them may go  (rule)
//!        │
//!        ├── verify         is it restorable, and to where? a trial recovery says
//!        ├── copy           the files replace those on a disk; that server must be down
//!        ├── admin-restore  a streamed tree replaces that of a running server
//!        └── restore        one history for all servers, its loss declared               (restore)
//! ```
//!
//! Only `verify` and `restore` check the backup. Copying old files onto enough disks loses the writes that were committed since
//! the backup. ZAB assumes that disks keep their data, so the safety checker blames such a loss on the copy.
//!
//! What a backup contains and whether it can be restored is decided in [`zablab_store::storage::backup`], which also
//! works on real directories. In ZooKeeper: `cp -r`, `Commands.SnapshotCommand`,
//! `Commands.RestoreCommand`.

mod event;
mod history;
mod job;
mod order;
mod restore;
mod rule;

use std::collections::BTreeMap;
use std::sync::Arc;

use rpds::RedBlackTreeMapSync;
use serde::Serialize;

use litemap::LiteMap;

use super::agenda::VaultTask;
use super::command::Command;
use super::refusal::Refusal;
use super::step::{Actor, Cause, Outcome, Step};
use super::world::World;
use crate::protocol::zab::Peer;
use crate::protocol::{Config, Input, Profile};
use zablab_store::base::{Gather, Instant, ServerId};
use zablab_store::model::{Epoch, Zxid};
use zablab_store::storage::backup::{
    Assembling, BackupExtent, Excerpt, Heading, Link, Links, Manifest, ManifestState,
    NotRestorable, NotThere, Stopped, Taking, TrialResult, Verifying, Way, chain_of,
};
use zablab_store::storage::{Content, FileName, LastLog, ReadFiles, purge, scan, snapshot};
use zablab_store::tree::Database;

pub use event::{Declared, Held, StopReason, VaultEvent};
pub use history::{History, HistoryForks};
pub use job::{BackupJob, CopyState, Shipping, Transfer};
pub use order::{PolicyOrder, RATE, RestoreOrder, ShipOrder, TakeOrder, VaultFault, VaultOrder};
pub use restore::JointRestore;
pub use rule::Rule;
pub use zablab_store::storage::backup::{CopyOrder, FirstSnapshot, RestorePoint};

/// How many usable snapshots a refusal lists.
const SUGGESTED: usize = 5;

/// What a backup holds, and how it was taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum BackupKind {
    /// All files of one server, as they are on its disk.
    Cold,
    /// A snapshot of a running server's tree, as streamed by the admin command `snapshot`.
    Hot,
    /// A snapshot and the log that follows it, copied piece by piece.
    Full,
    /// The log records written since an earlier backup.
    Incremental,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backup {
    pub kind: BackupKind,
    /// The server from which the backup was taken.
    pub source: ServerId,
    /// The last transaction in the backup, committed or not.
    pub zxid: Zxid,
    pub begun_at: Instant,
    /// When the backup was completed or, if it is incomplete, last worked on.
    pub taken_at: Instant,
    /// The files of the backup, by their names in the server's `version-2` directory.
    pub files: BTreeMap<FileName, Content>,
    pub manifest: Manifest,
    /// The contents of `files`, cut down to the byte ranges that the manifest lists. This removes, for example, a log's
    /// preallocated zeros. Only cold and hot backups need it: for the other kinds it is `None`, because `files` holds only
    /// those ranges.
    parts: Option<BTreeMap<FileName, Content>>,
    /// What a full backup may copy of the disk, if it was told where to begin.
    excerpt: Option<Excerpt>,
    /// Whether the backup is being copied or has stopped.
    pub work: CopyState,
    /// The result and time of the last verification.
    pub judged: Option<(Arc<TrialResult>, Instant)>,
    /// The copy rate in bytes per second.
    rate: u64,
}

/// All backups by name, and the rules that create and delete them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Vault {
    backups: RedBlackTreeMapSync<Arc<str>, Arc<Backup>>,
    /// The current backup policy.
    pub policy: Option<Arc<Rule>>,
    /// The state of each continuous log shipping (a series of incremental backups), by name.
    pub ships: Arc<LiteMap<Arc<str>, Shipping>>,
    /// Each log shipping and policy that was ever started, oldest first, with the parent of a
    /// shipping's first backup. A restore can name one that has stopped.
    schedules: Vec<(Arc<str>, Option<Arc<str>>)>,
    /// Backups that the policy would delete if other backups did not depend on them.
    pub held: Arc<[Held]>,
    /// The capacity in bytes, or `None` if it is unlimited.
    pub capacity: Option<u64>,
    /// Whether the link between the servers and the vault is cut.
    pub cut: bool,
    /// The points at which restores of all servers discarded transactions and started a new branch of the history.
    forks: HistoryForks,
    runs: u64,
}

impl BackupKind {
    pub const ALL: [Self; 4] = [Self::Full, Self::Incremental, Self::Cold, Self::Hot];

    /// The name of this kind of backup in scripts.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Cold => "cold",
            Self::Hot => "hot",
            Self::Full => "full",
            Self::Incremental => "incremental",
        }
    }

    const fn of(kind: BackupExtent) -> Self {
        match kind {
            BackupExtent::Full => Self::Full,
            BackupExtent::Incremental => Self::Incremental,
        }
    }
}

impl Backup {
    /// Whether the backup is complete and has not failed a verification.
    pub fn counts(&self) -> bool {
        let refused = |(verdict, _): &(Arc<TrialResult>, Instant)| verdict.restorable.is_err();
        self.manifest.is_whole() && !self.judged.as_ref().is_some_and(refused)
    }

    /// The size of its files, without preallocated zeros.
    pub fn bytes(&self) -> u64 {
        self.files.values().map(Content::data_end).sum()
    }

    /// Whether the backup has failed and cannot be resumed.
    pub(crate) const fn is_broken(&self) -> bool {
        matches!(self.manifest.state, ManifestState::Broken(_))
    }

    /// Whether the backup has no parent, so that it can be restored without other backups.
    pub fn stands_alone(&self) -> bool {
        self.manifest.parent.is_none()
    }

    /// A cold backup: every file of a disk, or of an excerpt from it, as it reads now.
    fn of_files(world: &World, source: ServerId, name: &str, excerpt: Option<Excerpt>) -> Self {
        let disk = &world.host(source).disk;
        let content = |name: FileName| {
            let content = disk.content(&name)?.clone();
            Some((name, content))
        };
        let files = match excerpt {
            Some(excerpt) => excerpt.files(disk),
            None => disk.names().into_iter().filter_map(content).gather(),
        };
        let zxid = last_in(&files, &world.config);
        Self::at_once(world, BackupKind::Cold, source, name, zxid, files)
    }

    /// A hot backup: a server's in-memory tree as one snapshot.
    fn of_stream(world: &World, peer: &Peer, name: &str) -> Self {
        let mut content = Content::default();
        content.write(0, &snapshot::whole(peer.db()));
        let zxid = peer.db().last_zxid;
        let files = BTreeMap::from([(snapshot::file_name(zxid), content)]);
        Self::at_once(world, BackupKind::Hot, peer.id(), name, zxid, files)
    }

    /// Builds a backup from files that were all captured at one moment. To get a manifest, it runs the normal copying code
    /// (`Taking`) over them.
    fn at_once(
        world: &World,
        kind: BackupKind,
        source: ServerId,
        name: &str,
        zxid: Zxid,
        files: BTreeMap<FileName, Content>,
    ) -> Self {
        let now_ms = world.wall_ms(source);
        let mut taking = Taking::full(Heading {
            id: name.into(),
            source: format!("server {}", source.0),
            way: match kind {
                BackupKind::Hot => Way::Stream,
                _ => Way::Cold,
            },
            started_ms: now_ms,
        });
        let mut parts = BTreeMap::new();
        while !taking.is_done() {
            match taking.advance(&files, &mut parts, u64::MAX) {
                Ok(_) => {}
                Err(Stopped::Broken(_) | Stopped::Fault(_)) => break,
            }
        }
        Self {
            kind,
            source,
            zxid,
            begun_at: world.now,
            taken_at: world.now,
            files,
            manifest: taking.manifest(now_ms),
            parts: Some(parts),
            excerpt: None,
            work: CopyState::Idle,
            judged: None,
            rate: RATE,
        }
    }

    fn parts(&self) -> &BTreeMap<FileName, Content> {
        self.parts.as_ref().unwrap_or(&self.files)
    }

    /// The tree in a hot backup. Returns `None` for other kinds of backup, or if the snapshot cannot be read.
    fn streamed(&self, config: &Config) -> Option<Database> {
        if self.kind != BackupKind::Hot {
            return None;
        }
        let (name, content) = self.files.first_key_value()?;
        let rules = config.recover_options().read_rules();
        let read = snapshot::read(content, name, rules);
        read.ok().map(|loaded| loaded.database)
    }
}

/// The last transaction that can be read from these files.
fn last_in(files: &BTreeMap<FileName, Content>, config: &Config) -> Zxid {
    let tmp = config.recover_options().tmp_counts;
    let newest = purge::whole_snapshots(files, tmp).into_iter().next();
    let base = newest.map_or(Zxid::ZERO, |(zxid, _)| zxid);
    let readable = scan::records(files, base.next(), LastLog::MayBeTorn).map_while(Result::ok);
    readable.last().map_or(base, |found| found.record.zxid())
}

impl Default for Vault {
    fn default() -> Self {
        Self {
            backups: RedBlackTreeMapSync::new_sync(),
            policy: None,
            ships: Arc::default(),
            schedules: Vec::new(),
            held: Arc::from([]),
            capacity: None,
            cut: false,
            forks: HistoryForks::default(),
            runs: 0,
        }
    }
}

impl Vault {
    pub fn get(&self, name: &str) -> Option<&Arc<Backup>> {
        self.backups.get(name)
    }

    /// All backups in order of their names.
    pub fn iter(&self) -> impl Iterator<Item = (&Arc<str>, &Arc<Backup>)> {
        self.backups.iter()
    }

    /// The total size of all backups.
    pub fn bytes(&self) -> u64 {
        self.iter().map(|(_, backup)| backup.bytes()).sum()
    }

    /// The manifests of a backup and all its ancestors, starting with the full backup.
    pub fn chain(&self, name: &str) -> Result<Vec<Manifest>, NotRestorable> {
        let manifest = |id: &Arc<str>| self.get(id).map(|backup| backup.manifest.clone());
        chain_of(&name.into(), manifest)
    }

    /// The manifests and files of a backup and all its ancestors, starting with the full backup.
    fn links(&self, name: &str) -> Result<Links<BTreeMap<FileName, Content>>, NotRestorable> {
        let manifests = self.chain(name)?.into_iter();
        let link = |manifest: Manifest| {
            let backup = self.get(&manifest.id);
            let files = backup
                .map(|backup| backup.parts().clone())
                .unwrap_or_default();
            Link { manifest, files }
        };
        Ok(manifests.map(link).collect())
    }

    /// Reassembles the files of a backup and its ancestors, as they were in the server's
    /// `version-2` directory.
    pub fn put_together(&self, name: &str) -> Result<BTreeMap<FileName, Content>, Refusal> {
        let refused = |why| Refusal::NotRestorable {
            name: name.to_owned(),
            why: NotThere::Backup(why),
        };
        let links = self.links(name).map_err(refused)?;
        let mut work = Assembling::new(links).map_err(refused)?;
        while !work.advance(u64::MAX).map_err(refused)? {}
        Ok(work.finish())
    }

    fn found(&self, name: &str) -> Result<Arc<Backup>, Refusal> {
        let found = self.get(name).cloned();
        found.ok_or_else(|| Refusal::NoBackup(name.to_owned()))
    }

    fn put(&mut self, name: &Arc<str>, backup: Backup) {
        self.backups.insert_mut(Arc::clone(name), Arc::new(backup));
    }

    fn remove(&mut self, name: &Arc<str>) {
        self.backups.remove_mut(name);
    }

    /// The free bytes, or `None` if the capacity is unlimited.
    fn room(&self) -> Option<u64> {
        let capacity = self.capacity?;
        Some(capacity.saturating_sub(self.bytes()))
    }

    fn stop_shipping(&mut self, name: &str) -> bool {
        let ships = self.ships.contains_key(name);
        if ships {
            Arc::make_mut(&mut self.ships).remove(name);
        }
        ships
    }

    const fn next_run(&mut self) -> u64 {
        self.runs += 1;
        self.runs
    }
}

// --- commands of operators ---

impl World {
    /// Carries out a command that is about backups, as one step.
    pub(super) fn use_vault(&mut self, command: &Arc<Command>) -> Result<Step, Refusal> {
        let cause = Cause::Command(Arc::clone(command));
        let mut outcomes = Vec::new();
        match &**command {
            Command::Backup {
                kind,
                from,
                name,
                snapshot,
            } => match kind {
                BackupKind::Hot => return self.back_up_stream(*from, name, cause),
                _ => self.back_up_files(*from, name, *snapshot, &mut outcomes)?,
            },
            Command::Copy { name, to } => self.copy_backup(name, *to, &mut outcomes)?,
            Command::AdminRestore { name, to } => return self.admin_restore(name, *to, cause),
            Command::Vault(order) => return self.obey(order, cause),
            _ => unreachable!("the caller hands over what is about backups"),
        }
        Ok(self.finish_step(Actor::World, cause, outcomes, None))
    }

    fn obey(&mut self, order: &VaultOrder, cause: Cause) -> Result<Step, Refusal> {
        match order {
            VaultOrder::Take(order) => self.take(order, cause),
            VaultOrder::Ship(order) => self.ship(order, cause),
            VaultOrder::Resume(name) => self.resume_taking(name, cause),
            VaultOrder::Stop(name) => self.stop_taking(name, cause),
            VaultOrder::Verify(name) => self.verify(name, cause),
            VaultOrder::Policy(order) => self.set_policy(order.as_ref(), cause),
            VaultOrder::Restore(order) => self.begin_restore(order, cause),
            VaultOrder::Fault(fault) => self.vault_fault(fault, cause),
        }
    }

    /// Whether a scheduled backup or restore task still applies, because its job has not been stopped or replaced.
    pub(super) fn waits_for(&self, task: &VaultTask) -> bool {
        match task {
            VaultTask::Restore => self.restoring.is_some(),
            VaultTask::Piece(name, run) => self.waits_for_piece(name, *run),
            VaultTask::Ship(name, run) => self.waits_for_ship(name, *run),
            VaultTask::Policy(run) => self.waits_for_policy(*run),
        }
    }

    /// Runs a scheduled backup or restore task. Returns `None` if the task is outdated, for example because its policy was
    /// replaced, or its backup was stopped and resumed after the task was scheduled.
    pub(super) fn vault_goes_on(&mut self, task: &VaultTask) -> Option<Step> {
        if !self.waits_for(task) {
            return None;
        }
        match task {
            VaultTask::Restore => self.restore_goes_on(),
            VaultTask::Piece(name, _) => self.piece(name),
            VaultTask::Ship(name, _) => self.ship_is_due(name),
            VaultTask::Policy(_) => self.policy_is_due(),
        }
    }

    /// Takes a backup of a server's files, whatever state they are in.
    fn back_up_files(
        &mut self,
        from: ServerId,
        name: &str,
        snapshot: Option<FirstSnapshot>,
        outcomes: &mut Vec<Outcome>,
    ) -> Result<(), Refusal> {
        self.server_exists(from)?;
        self.name_is_free(name)?;
        let backup = Backup::of_files(self, from, name, self.excerpt(from, snapshot)?);
        outcomes.push(self.keep(&name.into(), backup, true));
        Ok(())
    }

    /// The part of a server's disk that a backup copies, or `None` if it names no snapshot.
    fn excerpt(
        &self,
        server: ServerId,
        first: Option<FirstSnapshot>,
    ) -> Result<Option<Excerpt>, Refusal> {
        let Some(first) = first else {
            return Ok(None);
        };
        let disk = &self.host(server).disk;
        Excerpt::of(disk, first).map(Some).ok_or_else(|| {
            let all = purge::whole_snapshots(disk, false)
                .into_iter()
                .map(|it| it.0);
            let others = all.filter(|it| Excerpt::of(disk, FirstSnapshot::At(*it)).is_some());
            Refusal::NoSnapshot(server, others.take(SUGGESTED).collect())
        })
    }

    /// Takes a hot backup: a server that is serving clients streams a snapshot of its tree, and also saves it on its own disk.
    fn back_up_stream(
        &mut self,
        from: ServerId,
        name: &str,
        cause: Cause,
    ) -> Result<Step, Refusal> {
        let backup = Backup::of_stream(self, self.admin_server(from)?, name);
        self.name_is_free(name)?;
        let kept = self.keep(&name.into(), backup, true);
        Ok(self.server_step_after(vec![kept], from, cause, Input::StreamSnapshot))
    }

    /// Replaces the files of a stopped server by those of a backup and its parents. All of the server's files are deleted,
    /// including the epoch files, and the new ones are durable.
    fn copy_backup(
        &mut self,
        name: &str,
        to: ServerId,
        outcomes: &mut Vec<Outcome>,
    ) -> Result<(), Refusal> {
        let backup = self.vault.found(name)?;
        self.needs_down(to)?;
        if self.host(to).disk.is_full() {
            return Err(Refusal::DiskFull(to));
        }
        let files = match &backup.parts {
            Some(_) => backup.files.clone(),
            None => self.vault.put_together(name)?,
        };
        self.host_mut(to).replace_disk(&files);
        let bytes = files.values().map(Content::data_end).sum();
        outcomes.push(Outcome::Vault(VaultEvent::CopiedBack {
            backup: name.into(),
            server: to,
            bytes,
        }));
        Ok(())
    }

    /// Checks by a trial recovery whether a backup can be restored.
    fn verify(&mut self, name: &Arc<str>, cause: Cause) -> Result<Step, Refusal> {
        let mut backup = Arc::unwrap_or_clone(self.vault.found(name)?);
        let verdict = match self.vault.links(name) {
            Ok(links) => {
                let mut work = Verifying::new(links);
                while !work.advance(u64::MAX) {}
                work.verdict().expect("it was said to be there").clone()
            }
            Err(why) => TrialResult {
                restorable: Err(why),
                warnings: Vec::new(),
                txns: 0,
                epoch: Epoch::default(),
            },
        };
        let verdict = Arc::new(verdict);
        backup.judged = Some((Arc::clone(&verdict), self.now));
        self.vault.put(name, backup);
        let backup = Arc::clone(name);
        let outcome = Outcome::Vault(VaultEvent::Verified { backup, verdict });
        Ok(self.vault_step(cause, vec![outcome]))
    }

    /// Applies a fault to the vault or to a file in it.
    fn vault_fault(&mut self, fault: &VaultFault, cause: Cause) -> Result<Step, Refusal> {
        match fault {
            VaultFault::Capacity(capacity) => self.vault.capacity = *capacity,
            VaultFault::Cut(cut) => self.vault.cut = *cut,
            VaultFault::Flip {
                backup: name,
                file,
                offset,
                bit,
            } => {
                let mut backup = Arc::unwrap_or_clone(self.vault.found(name)?);
                backup.flip(file, *offset, *bit)?;
                self.vault.put(name, backup);
            }
            VaultFault::Delete(name) => {
                self.vault.found(name)?;
                self.vault.remove(name);
            }
        }
        Ok(self.vault_step(cause, Vec::new()))
    }

    /// Restores a hot backup with the admin command `restore`: a server that is serving clients replaces its tree with the
    /// backup's snapshot.
    fn admin_restore(&mut self, name: &str, to: ServerId, cause: Cause) -> Result<Step, Refusal> {
        let backup = self.vault.found(name)?;
        self.admin_server(to)?;
        let tree = backup.streamed(&self.config);
        let tree = tree.ok_or_else(|| Refusal::NoStream(name.to_owned()))?;
        let input = Input::Restore(Arc::new(tree));
        Ok(self.server_step(to, cause, input))
    }

    /// Returns the server if it can answer admin commands: the simulated ZooKeeper release must have them, and the server
    /// must be serving clients.
    fn admin_server(&self, id: ServerId) -> Result<&Peer, Refusal> {
        self.needs_up(id)?;
        if self.config.profile == Profile::V3_8_0 {
            return Err(Refusal::NoAdminCommand);
        }
        let host = self.host(id);
        let awake = host.process.as_ref().filter(|_| !host.paused);
        let serving = awake.filter(|peer| peer.serves());
        serving.ok_or(Refusal::NotServing(id))
    }

    fn name_is_free(&self, name: &str) -> Result<(), Refusal> {
        match self.vault.get(name) {
            None => Ok(()),
            Some(_) => Err(Refusal::BackupExists(name.to_owned())),
        }
    }

    /// Stores a complete backup.
    fn keep(&mut self, name: &Arc<str>, backup: Backup, at_once: bool) -> Outcome {
        let event = VaultEvent::Taken {
            backup: Arc::clone(name),
            kind: backup.kind,
            server: backup.source,
            bytes: backup.bytes(),
            zxid: backup.zxid,
            at_once,
        };
        self.vault.put(name, backup);
        Outcome::Vault(event)
    }
}

impl Backup {
    /// Flips one bit of a file in the backup.
    fn flip(&mut self, file: &str, offset: u64, bit: u8) -> Result<(), Refusal> {
        let len = self.files.get(file).map(Content::data_end);
        let len = len.ok_or_else(|| Refusal::NoFileInBackup(file.to_owned()))?;
        if offset >= len {
            let file = file.to_owned();
            return Err(Refusal::BeyondEnd { file, len });
        }
        for files in [Some(&mut self.files), self.parts.as_mut()] {
            if let Some(content) = files.and_then(|files| files.get_mut(file)) {
                let byte = content.read(offset..offset + 1);
                let flipped: Vec<u8> = byte.iter().map(|byte| byte ^ (1 << (bit & 7))).collect();
                content.write(offset, &flipped);
            }
        }
        Ok(())
    }
}
