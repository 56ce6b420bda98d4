//! The joint restore: it restores all servers from one backup at once, and reports the confirmed writes that are lost. The
//! files are first copied to every server (staged), and only then replace the servers' own files (swapped).
//!
//! ```text
//!   order ──► verified, loss declared, servers stopped ──► staged, server by server ──► swapped ──► started
//!     │ refused: nothing has changed                          │ given up: nothing has changed
//! ```
//!
//! Four things make it safe where a plain copy is not:
//!
//! - **All servers.** Every server of the ensemble gets the same tree at the same zxid. A server that is left out must
//!   be down and have an empty disk. Otherwise its old history could later win an election, or be truncated at a zxid
//!   that the new history never had.
//! - **A new epoch.** It is higher than any epoch on a disk, in the vault, or seen by a client. So no zxid is used twice, and a
//!   server that appears later with an old epoch counts as out of date.
//! - **One consistent snapshot**, named after the last zxid that is kept. All other snapshots and logs are deleted.
//! - **Declared loss.** The confirmed writes that the new history does not have are listed before the restore, and
//!   again after it.
//!
//! `copy` and `admin-restore` have none of these safeguards. No release of ZooKeeper has a joint restore.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::super::agenda::{Event, VaultTask};
use super::super::host::DownReason;
use super::super::refusal::Refusal;
use super::super::step::{Actor, Cause, Outcome, Step};
use super::super::world::World;
use super::event::{Declared, VaultEvent};
use super::history::History;
use super::job::Transfer;
use super::order::RestoreOrder;
use crate::world::client::RequestOutcome;
use crate::world::command::CrashKind;
use zablab_store::base::{Duration, Gather, ServerId};
use zablab_store::model::{Epoch, ErrorCode, Zxid};
use zablab_store::storage::backup::{self, KeepSessions, NotThere, RestorePoint};
use zablab_store::storage::epochs::{EpochFile, epoch_in};
use zablab_store::storage::{Content, FileName, ReadFiles};

/// The time needed to copy a backup's files to a server's disk: a fixed part per server, and a part per KiB.
const STAGE: Duration = Duration::from_ms(20);
const STAGE_KIB: Duration = Duration::from_ms(1);

/// A restore of all servers together (a joint restore) that is in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JointRestore {
    declared: Declared,
    files: BTreeMap<FileName, Content>,
    history: History,
    epoch: Epoch,
    staged: usize,
    /// The copy of the backup's files to one server that is in progress.
    transfer: Option<Transfer>,
}

impl World {
    /// The restore of all servers together that is in progress, if any.
    pub fn restoring(&self) -> Option<&JointRestore> {
        self.restoring.as_deref()
    }

    /// Starts a restore of all servers together, or refuses it.
    pub(in crate::world) fn begin_restore(
        &mut self,
        order: &RestoreOrder,
        cause: Cause,
    ) -> Result<Step, Refusal> {
        let restoring = self.plan_restore(order)?;
        let mut outcomes = vec![Outcome::Vault(VaultEvent::Declared(
            restoring.declared.clone(),
        ))];
        for server in restoring.declared.servers.iter() {
            if self.host(*server).is_up() {
                let died = outcomes.len();
                self.stop_process(*server, DownReason::Process, &mut outcomes);
                let stopped = Outcome::Died {
                    server: *server,
                    kind: CrashKind::Process,
                    point: None,
                    lost: None,
                };
                outcomes.insert(died, stopped);
            }
        }
        self.go_on_restoring(restoring);
        Ok(self.finish_step(Actor::World, cause, outcomes, None))
    }

    /// Computes which writes a restore of all servers would keep and lose, without performing it.
    pub fn forecast(&self, order: &RestoreOrder) -> Result<Declared, Refusal> {
        self.plan_restore(order).map(|restoring| restoring.declared)
    }

    /// Why these servers cannot be restored now, whatever the backup.
    pub fn refuses_restore(&self, to: &[ServerId]) -> Option<Refusal> {
        match self.restoring {
            Some(_) => Some(Refusal::Restores),
            None => self.names_everybody(to).err(),
        }
    }

    fn plan_restore(&self, order: &RestoreOrder) -> Result<JointRestore, Refusal> {
        self.refuses_restore(&order.to).map_or(Ok(()), Err)?;
        let name = &order.name;
        let refused = |why| Refusal::NotRestorable {
            name: name.clone(),
            why,
        };
        let epoch = self.next_epoch().max(order.epoch.unwrap_or_default());
        self.vault.found(name)?;
        let links = self.vault.links(name);
        let links = links.map_err(|why| refused(NotThere::Backup(why)))?;
        let base = links
            .first()
            .and_then(|full| full.manifest.snapshot.clone());
        let keep = match order.drop_sessions {
            true => KeepSessions::NoSessions,
            false => KeepSessions::Sessions,
        };
        let mut work = backup::Restoring::new(
            links,
            order.until.unwrap_or(RestorePoint::End),
            keep,
            Some(epoch),
        );
        let mut files = BTreeMap::new();
        while !work.advance(&mut files, u64::MAX).map_err(refused)? {}
        let restored = work.restored().expect("it was said to be done");
        let base = base.map_or(Zxid::ZERO, |base| base.zxid);
        let forks = self.vault.forks.clone();
        let history = History::of(&self.vault.put_together(name)?, base, restored.zxid, forks);
        let declared = Declared {
            backup: name.as_str().into(),
            servers: order.to.clone().into(),
            zxid: history.zxid(),
            lost: self.confirmed_beyond(&history).into(),
            ephemerals: restored.dropped as u32,
            drop_sessions: order.drop_sessions,
        };
        Ok(JointRestore {
            files,
            declared,
            history,
            epoch,
            staged: 0,
            transfer: None,
        })
    }

    /// Checks that the servers `to` can be restored and form a quorum. The restore applies to the whole ensemble, so every
    /// other server must be down and have an empty disk.
    fn names_everybody(&self, to: &[ServerId]) -> Result<(), Refusal> {
        for id in to {
            self.server_exists(*id)?;
            self.needs_added(*id)?;
            if self.host(*id).disk.is_full() {
                return Err(Refusal::DiskFull(*id));
            }
        }
        let left_out = |host: &&super::super::host::Host| {
            !to.contains(&host.id) && (host.is_up() || !host.disk.names().is_empty())
        };
        if let Some(host) = self.hosts.iter().find(left_out) {
            return Err(Refusal::LeftOut(host.id));
        }
        let quorum = self.ensemble().is_quorum(to.iter().copied());
        quorum.then_some(()).ok_or(Refusal::NoQuorumOfRestored)
    }

    /// The writes that were confirmed to a client and are missing from `history`, oldest first. Writes that an earlier
    /// restore discarded are left out.
    fn confirmed_beyond(&self, history: &History) -> Vec<Zxid> {
        let asked = self.clients.iter().flat_map(|client| client.history.iter());
        let lost = asked.filter_map(|invocation| match &invocation.outcome {
            RequestOutcome::Told { reply, txn, .. } => {
                let done = reply.error == ErrorCode::Ok && invocation.request.is_write();
                let stands = |zxid: &Zxid| self.vault.forks.stand(*zxid);
                txn.filter(|zxid| done && !history.has(*zxid) && stands(zxid))
            }
            _ => None,
        });
        let once: BTreeSet<Zxid> = lost.gather();
        once.into_iter().collect()
    }

    /// One more than the highest epoch known to any disk, backup or client.
    fn next_epoch(&self) -> Epoch {
        let disks = self.hosts.iter().map(|host| {
            let disk = &host.disk;
            highest(disk.names(), |name| disk.content(name))
        });
        let vault = self.vault.iter().map(|(_, backup)| {
            let files = &backup.files;
            let named = highest(files.names(), |name| files.get(name));
            named.max(backup.zxid.epoch().0)
        });
        let clients = self.clients.iter().map(|client| client.last_zxid.epoch().0);
        let known = disks.chain(vault).chain(clients);
        Epoch(known.max().unwrap_or(0) + 1)
    }

    fn go_on_restoring(&mut self, mut restoring: JointRestore) {
        let bytes = restoring.bytes();
        let wait = Duration(STAGE.0 + STAGE_KIB.0 * bytes.div_ceil(1024));
        let more = restoring.staged < restoring.declared.servers.len();
        restoring.transfer = more.then(|| self.transfer(bytes, wait));
        self.restoring = Some(Arc::new(restoring));
        let event = Event::Vault(VaultTask::Restore);
        self.agenda.plan(self.now + wait, event);
    }

    /// Copies the backup's files to the next server, or finishes or aborts the restore.
    pub(in crate::world) fn restore_goes_on(&mut self) -> Option<Step> {
        let restoring = self.restoring.take()?;
        let mut restoring = Arc::unwrap_or_clone(restoring);
        let servers = Arc::clone(&restoring.declared.servers);
        let in_the_way = |id: &&ServerId| self.host(**id).is_up() || self.host(**id).disk.is_full();
        let mut outcomes = Vec::new();
        let event = if let Some(server) = servers.iter().find(in_the_way) {
            VaultEvent::GivenUp {
                backup: Arc::clone(&restoring.declared.backup),
                server: *server,
            }
        } else if let Some(server) = servers.get(restoring.staged) {
            restoring.staged += 1;
            let staged = VaultEvent::Staged {
                backup: Arc::clone(&restoring.declared.backup),
                server: *server,
                bytes: restoring.bytes(),
            };
            self.go_on_restoring(restoring);
            staged
        } else {
            self.break_backups_of(&servers, &mut outcomes);
            self.swap(restoring)
        };
        outcomes.insert(0, Outcome::Vault(event));
        Some(self.finish_step(Actor::World, Cause::Operator, outcomes, None))
    }

    /// Switches all servers to the new files at once and starts them.
    fn swap(&mut self, restoring: JointRestore) -> VaultEvent {
        let lost = self.confirmed_beyond(&restoring.history);
        for server in restoring.declared.servers.iter() {
            self.host_mut(*server).replace_disk(&restoring.files);
            self.start_process(*server);
        }
        let forks = &mut self.vault.forks;
        forks.add_fork(restoring.epoch, restoring.history.zxid());
        let lost = lost.into();
        VaultEvent::Restored {
            declared: Declared {
                lost,
                ..restoring.declared
            },
            epoch: restoring.epoch,
        }
    }
}

impl JointRestore {
    pub const fn declared(&self) -> &Declared {
        &self.declared
    }

    /// The servers that have already received the backup's files. Their own files are not replaced yet.
    pub fn staged(&self) -> &[ServerId] {
        &self.declared.servers[..self.staged]
    }

    /// The snapshot and the epoch files that every server gets, and the epoch in the latter.
    pub const fn output(&self) -> (&BTreeMap<FileName, Content>, Epoch) {
        (&self.files, self.epoch)
    }

    /// The current transfer and its destination.
    pub fn transfer(&self) -> Option<(ServerId, Transfer)> {
        Some((*self.declared.servers.get(self.staged)?, self.transfer?))
    }

    fn bytes(&self) -> u64 {
        self.files.values().map(Content::data_end).sum()
    }
}

/// The highest epoch in the epoch files, or in the zxids in the names of logs and snapshots.
fn highest<'a>(names: Vec<FileName>, content: impl Fn(&str) -> Option<&'a Content>) -> i64 {
    let promised = [EpochFile::Accepted, EpochFile::Current].into_iter();
    let promised = promised.filter_map(|file| Some(epoch_in(content(file.name())?).ok()?.0));
    let named = names.into_iter().filter_map(|name| {
        let (kind, hex) = name.split_once('.')?;
        let is_history = matches!(kind, "log" | "snapshot");
        let zxid = i64::from_str_radix(hex, 16).ok().filter(|_| is_history)?;
        Some(Zxid(zxid).epoch().0)
    });
    promised.chain(named).max().unwrap_or(0)
}
