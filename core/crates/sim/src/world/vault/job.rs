//! Copies a backup piece by piece. Each piece is a simulation event of its own, so any fault can happen between two pieces.
//!
//! ```text
//!   begun ──► piece ──► piece ──► … ──► taken
//!     ▲          │ vault full, link cut, source without power, an operator's word ──► stopped ──► resumed
//!     │          └ a file purged, a log cut ──► broken for good
//!     └ by an operator, by a rule, or as the next increment of a log that is shipped
//! ```
//! A backup is started by an operator, a policy or log shipping. It always ends as complete, stopped (it can be resumed) or broken
//! (it cannot), and the last two report a reason.
//!
//! [`zablab_store::storage::backup`] decides what is copied and when a backup is complete. This module adds only timing and faults.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::super::agenda::{Event, VaultTask};
use super::super::refusal::Refusal;
use super::super::step::{Actor, Cause, Outcome, Step};
use super::super::world::World;
use super::event::{StopReason, VaultEvent};
use super::order::{ShipOrder, TakeOrder};
use super::{Backup, BackupKind};
use zablab_store::base::{Duration, Gather, Instant, ServerId, StepId};
use zablab_store::storage::backup::{
    BackupExtent, BrokenReason, CopyResult, Excerpt, FilePart, Heading, ManifestState, SourceFault,
    Stopped, Store, Taking, Way,
};
use zablab_store::storage::{Content, FileName, ReadFiles};

/// A backup is copied in pieces of at least `PIECE` bytes. A large backup uses larger pieces, so that there are at most
/// about `PIECES` of them.
const PIECE: u64 = 1 << 10;
const PIECES: u64 = 256;

/// A backup under way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BackupJob {
    pub(super) taking: Taking,
    /// The copy rate in bytes per second.
    pub(super) rate: u64,
    /// Identifies this job in scheduled events. A backup that is stopped and resumed gets a new number, so events left over
    /// from before the stop are ignored.
    pub(super) run: u64,
    /// The file that was copied last.
    pub(super) file: FileName,
    /// The piece that is being transferred.
    pub(super) transfer: Option<Transfer>,
    /// The name of the policy or log shipping that started this job, or `None` if an operator did.
    pub(super) rule: Option<Arc<str>>,
}

/// A transfer between a server's disk and the backup storage (the vault), which lasts from `since` to `until`. The simulation moves
/// the data all at once: at `since` for a piece of a backup, and at `until` for the files of a restore.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transfer {
    /// The step that started it.
    pub step: StepId,
    pub bytes: u64,
    pub since: Instant,
    pub until: Instant,
}

/// The state of log shipping, which backs up a server's log continuously as a series of incremental backups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shipping {
    pub order: ShipOrder,
    /// The parent of the next incremental backup.
    pub last: Arc<str>,
    /// The number of incremental backups so far.
    pub count: u32,
    /// When the next incremental backup is due.
    pub next: Instant,
    pub(super) run: u64,
}

/// Whether a backup is being copied, has stopped halfway, or is idle. The backup's manifest does not record this.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CopyState {
    Idle,
    /// The backup is being copied.
    Running(Box<BackupJob>),
    /// The backup stopped before the end.
    Stopped(StopReason),
}

impl CopyState {
    /// The copy job, if the backup is being copied.
    pub fn job(&self) -> Option<&BackupJob> {
        match self {
            Self::Running(job) => Some(job),
            Self::Idle | Self::Stopped(_) => None,
        }
    }
}

impl BackupJob {
    /// The bytes copied so far, and the total size as far as it is known.
    pub fn progress(&self) -> (u64, u64) {
        self.taking.progress()
    }

    /// The file that was copied last.
    pub fn file(&self) -> &FileName {
        &self.file
    }

    /// The copy rate in bytes per second.
    pub const fn rate(&self) -> u64 {
        self.rate
    }

    /// The piece that is being transferred.
    pub const fn transfer(&self) -> Option<Transfer> {
        self.transfer
    }

    /// The name of the policy or log shipping that started this job, or `None` if an operator did.
    pub fn rule(&self) -> Option<&Arc<str>> {
        self.rule.as_ref()
    }
}

/// Lets a backup write its files to the backup storage (the vault), within the free space `room`.
struct VaultStore<'a> {
    files: &'a mut BTreeMap<FileName, Content>,
    room: Option<u64>,
}

impl Store for VaultStore<'_> {
    fn create(&mut self, name: &FileName) -> Result<(), SourceFault> {
        let gone = self.files.get(name).map_or(0, Content::len);
        self.room = self.room.map(|room| room + gone);
        self.files.create(name)
    }

    fn write(&mut self, name: &FileName, at: u64, bytes: &[u8]) -> Result<(), SourceFault> {
        if let Some(room) = self.room {
            let left = room.checked_sub(bytes.len() as u64);
            self.room = Some(left.ok_or(SourceFault::Full)?);
        }
        self.files.write(name, at, bytes)
    }

    fn finish(&mut self, name: &FileName) -> Result<(), SourceFault> {
        self.files.finish(name)
    }

    fn discard(&mut self, name: &FileName) -> Result<(), SourceFault> {
        self.files.discard(name)
    }

    fn keep_only(&mut self, parts: &[FilePart]) -> Result<(), SourceFault> {
        self.files.keep_only(parts)
    }
}

impl World {
    /// Starts a backup that an operator ordered.
    pub(super) fn take(&mut self, order: &TakeOrder, cause: Cause) -> Result<Step, Refusal> {
        self.can_take(order)?;
        let excerpt = self.excerpt(order.from, order.snapshot)?;
        let begun = self.begin_taking(order, excerpt, None);
        Ok(self.vault_step(cause, vec![begun]))
    }

    pub(super) fn can_take(&self, order: &TakeOrder) -> Result<(), Refusal> {
        self.server_exists(order.from)?;
        self.name_is_free(&order.name)?;
        self.vault_is_reached(order.from)?;
        match &order.parent {
            Some(parent) if !self.vault.found(parent)?.manifest.is_whole() => {
                Err(Refusal::NotWhole(parent.to_string()))
            }
            _ => Ok(()),
        }
    }

    /// Refuses if server `from` has no power or the link to the backup storage is cut.
    fn vault_is_reached(&self, from: ServerId) -> Result<(), Refusal> {
        if self.vault.cut {
            return Err(Refusal::VaultCut);
        }
        let power = self.host(from).has_power();
        power.then_some(()).ok_or(Refusal::NoPower(from))
    }

    /// The clock of a server, in milliseconds since 1970.
    pub(super) fn wall_ms(&self, server: ServerId) -> i64 {
        self.config.clock_ms + (self.now.0 / 1_000) as i64 + self.host(server).clock_offset_ms
    }

    pub(super) fn begin_taking(
        &mut self,
        order: &TakeOrder,
        excerpt: Option<Excerpt>,
        rule: Option<(Arc<str>, Way)>,
    ) -> Outcome {
        let (rule, way) = rule.unzip();
        let heading = Heading {
            id: Arc::clone(&order.name),
            source: format!("server {}", order.from.0),
            way: way.unwrap_or(Way::Copy(order.order)),
            started_ms: self.wall_ms(order.from),
        };
        let parent = order.parent.as_ref();
        let parent = parent.and_then(|parent| self.vault.get(parent)).cloned();
        let taking = match &parent {
            Some(parent) => Taking::incremental(heading, &parent.manifest),
            None => Taking::full(heading),
        };
        let taking = self.on_its_base(taking, order.parent.as_deref());
        let manifest = taking.manifest(self.wall_ms(order.from));
        let kind = BackupKind::of(manifest.kind);
        let backup = Backup {
            kind,
            source: order.from,
            zxid: manifest.zxid(),
            begun_at: self.now,
            taken_at: self.now,
            files: BTreeMap::new(),
            parts: None,
            excerpt,
            manifest,
            work: CopyState::Idle,
            judged: None,
            rate: order.rate,
        };
        self.go_to_work(&order.name, backup, taking, order.rate, rule);
        Outcome::Vault(VaultEvent::Begun {
            backup: Arc::clone(&order.name),
            server: order.from,
            kind,
            parent: order.parent.clone(),
            again: false,
        })
    }

    /// Tells `taking`, an incremental backup in progress, which full backup it ultimately builds on. If `parent` or one of its
    /// ancestors is missing, `taking` is returned unchanged, and verification reports the problem later.
    fn on_its_base(&self, taking: Taking, parent: Option<&str>) -> Taking {
        let chain = parent.and_then(|parent| self.vault.chain(parent).ok());
        match chain.as_deref() {
            Some([full, ..]) => taking.on_base(full),
            _ => taking,
        }
    }

    /// Resumes a stopped backup.
    pub(super) fn resume_taking(&mut self, name: &Arc<str>, cause: Cause) -> Result<Step, Refusal> {
        let backup = self.vault.found(name)?;
        if backup.work.job().is_some() {
            return Err(Refusal::UnderWay(name.to_string()));
        }
        let mut backup = Arc::unwrap_or_clone(backup);
        let taking = match Taking::resume(backup.manifest.clone(), &mut backup.files) {
            Ok(taking) => self.on_its_base(taking, backup.manifest.parent.as_deref()),
            Err(why) => {
                let name = name.to_string();
                return Err(Refusal::CannotResume { name, why });
            }
        };
        self.vault_is_reached(backup.source)?;
        let (server, kind) = (backup.source, backup.kind);
        let parent = backup.manifest.parent.clone();
        let rate = backup.rate.max(1);
        self.go_to_work(name, backup, taking, rate, None);
        let begun = Outcome::Vault(VaultEvent::Begun {
            backup: Arc::clone(name),
            server,
            kind,
            parent,
            again: true,
        });
        Ok(self.vault_step(cause, vec![begun]))
    }

    fn go_to_work(
        &mut self,
        name: &Arc<str>,
        mut backup: Backup,
        taking: Taking,
        rate: u64,
        rule: Option<Arc<str>>,
    ) {
        let run = self.vault.next_run();
        backup.rate = rate;
        backup.work = CopyState::Running(Box::new(BackupJob {
            taking,
            rate,
            run,
            file: FileName::from(""),
            transfer: None,
            rule,
        }));
        self.vault.put(name, backup);
        self.plan_piece(name, run, PIECE, rate);
    }

    fn plan_piece(&mut self, name: &Arc<str>, run: u64, bytes: u64, rate: u64) {
        let task = VaultTask::Piece(Arc::clone(name), run);
        let at = self.now + carrying(bytes, rate);
        self.agenda.plan(at, Event::Vault(task));
    }

    /// A transfer that starts in the current step.
    pub(super) fn transfer(&self, bytes: u64, lasts: Duration) -> Transfer {
        Transfer {
            step: StepId(self.steps()),
            bytes,
            since: self.now,
            until: self.now + lasts,
        }
    }

    /// Whether the job with this number is still running.
    pub(in crate::world) fn waits_for_piece(&self, name: &str, run: u64) -> bool {
        let job = self.vault.get(name).and_then(|backup| backup.work.job());
        job.is_some_and(|job| job.run == run)
    }

    /// Copies the next piece of a backup.
    pub(in crate::world) fn piece(&mut self, name: &Arc<str>) -> Option<Step> {
        let backup = Arc::clone(self.vault.get(name)?);
        let mut backup = Arc::unwrap_or_clone(backup);
        let CopyState::Running(mut job) = std::mem::replace(&mut backup.work, CopyState::Idle)
        else {
            return None;
        };
        let server = backup.source;
        let now_ms = self.wall_ms(server);
        let room = self.vault.room();
        let (_, all) = job.taking.progress();
        let size = PIECE.max(all / PIECES);
        let mut store = VaultStore {
            files: &mut backup.files,
            room,
        };
        let disk = &self.host(server).disk;
        let went = match self.host(server).has_power() {
            false => Err(StopReason::SourceDown),
            true if self.vault.cut => Err(StopReason::Fault(SourceFault::Cut)),
            true => Ok(match &backup.excerpt {
                Some(it) => next_bytes(&mut job, &it.files(disk), &mut store, size),
                None => next_bytes(&mut job, disk, &mut store, size),
            }),
        };
        backup.manifest = job.taking.manifest(now_ms);
        backup.zxid = backup.manifest.zxid();
        backup.taken_at = self.now;
        let id = Arc::clone(name);
        let (done, all) = job.taking.progress();
        let event = match went {
            Ok(Ok(CopyResult::Copied {
                file, at, bytes, ..
            })) => {
                job.file = file.clone();
                let (run, rate) = (job.run, job.rate);
                job.transfer = Some(self.transfer(bytes, carrying(bytes, rate)));
                backup.work = CopyState::Running(job);
                self.vault.put(name, backup);
                self.plan_piece(name, run, bytes, rate);
                return Some(self.vault_step(
                    Cause::Operator,
                    vec![Outcome::Vault(VaultEvent::Copying {
                        backup: id,
                        server,
                        file,
                        from: at,
                        bytes,
                        done,
                        all,
                    })],
                ));
            }
            Ok(Ok(CopyResult::PassedOver { file })) => {
                let (run, rate) = (job.run, job.rate);
                job.transfer = None;
                backup.work = CopyState::Running(job);
                self.vault.put(name, backup);
                self.plan_piece(name, run, PIECE, rate);
                let event = VaultEvent::PassedOver {
                    backup: id,
                    server,
                    file,
                };
                return Some(self.vault_step(Cause::Operator, vec![Outcome::Vault(event)]));
            }
            Ok(Ok(CopyResult::Whole)) => return Some(self.taken(name, backup, *job)),
            Ok(Err(Stopped::Broken(why))) => {
                backup.manifest.state = ManifestState::Broken(why.clone());
                VaultEvent::Broken {
                    backup: id,
                    server,
                    why,
                }
            }
            Ok(Err(Stopped::Fault(fault))) => {
                stopped(&mut backup, id, StopReason::Fault(fault), (done, all))
            }
            Err(why) => stopped(&mut backup, id, why, (done, all)),
        };
        self.vault.put(name, backup);
        let mut outcomes = vec![Outcome::Vault(event)];
        self.rule_hears(&job.rule, name, false, &mut outcomes);
        Some(self.vault_step(Cause::Operator, outcomes))
    }

    /// Finishes a backup whose files are all copied. An empty incremental backup that a policy or log shipping started is
    /// discarded instead.
    fn taken(&mut self, name: &Arc<str>, backup: Backup, job: BackupJob) -> Step {
        let empty =
            backup.manifest.kind == BackupExtent::Incremental && backup.manifest.log().is_none();
        let mut outcomes = Vec::new();
        if empty && job.rule.is_some() {
            self.vault.remove(name);
            self.number_is_free(&job.rule);
            outcomes.push(Outcome::Vault(VaultEvent::NothingNew {
                backup: Arc::clone(name),
                server: backup.source,
            }));
        } else {
            outcomes.push(self.keep(name, backup, false));
            self.rule_hears(&job.rule, name, true, &mut outcomes);
        }
        self.vault_step(Cause::Operator, outcomes)
    }

    /// An operator stops a backup, or the shipping of a log.
    pub(super) fn stop_taking(&mut self, name: &Arc<str>, cause: Cause) -> Result<Step, Refusal> {
        let mut outcomes = Vec::new();
        let ships = self.vault.stop_shipping(name);
        let all: Vec<Arc<str>> = self
            .vault
            .iter()
            .map(|(name, _)| Arc::clone(name))
            .collect();
        let of_it = |backup: &Backup| {
            let job = backup.work.job();
            job.is_some_and(|job| job.rule.as_ref() == Some(name))
        };
        for backup in all {
            let Some(found) = self.vault.get(&backup) else {
                continue;
            };
            let Some(job) = found.work.job() else {
                continue;
            };
            if backup != *name && !of_it(found) {
                continue;
            }
            let progress = job.progress();
            let mut found = Backup::clone(found);
            let event = stopped(
                &mut found,
                Arc::clone(&backup),
                StopReason::Operator,
                progress,
            );
            outcomes.push(Outcome::Vault(event));
            self.vault.put(&backup, found);
        }
        if outcomes.is_empty() && !ships {
            return Err(Refusal::NotUnderWay(name.to_string()));
        }
        Ok(self.vault_step(cause, outcomes))
    }

    /// Fails the running backups of `servers`, whose files are about to be replaced. Continuing would mix old and new files.
    pub(super) fn break_backups_of(&mut self, servers: &[ServerId], outcomes: &mut Vec<Outcome>) {
        let under_way = self.vault.iter().filter_map(|(name, backup)| {
            let job = backup.work.job()?;
            let found = (Arc::clone(name), job.rule.clone());
            servers.contains(&backup.source).then_some(found)
        });
        for (name, rule) in under_way.gather::<Vec<_>>() {
            let Some(backup) = self.vault.get(&name) else {
                continue;
            };
            let mut backup = Backup::clone(backup);
            let why = BrokenReason::SourceRestored;
            backup.work = CopyState::Idle;
            backup.manifest.state = ManifestState::Broken(why.clone());
            outcomes.push(Outcome::Vault(VaultEvent::Broken {
                backup: Arc::clone(&name),
                server: backup.source,
                why,
            }));
            self.vault.put(&name, backup);
            self.rule_hears(&rule, &name, false, outcomes);
        }
    }

    pub(super) fn vault_step(&mut self, cause: Cause, outcomes: Vec<Outcome>) -> Step {
        self.finish_step(Actor::World, cause, outcomes, None)
    }
}

/// The time that a transfer of `bytes` takes at `rate` bytes per second, but at least a millisecond.
fn carrying(bytes: u64, rate: u64) -> Duration {
    Duration::from_us((bytes.max(1) * 1_000_000 / rate.max(1)).max(1_000))
}

/// Copies the next piece, skipping empty ones.
fn next_bytes(
    job: &mut BackupJob,
    disk: &impl ReadFiles,
    store: &mut VaultStore<'_>,
    size: u64,
) -> Result<CopyResult, Stopped> {
    loop {
        match job.taking.advance(disk, store, size)? {
            CopyResult::Copied { bytes: 0, .. } => {}
            piece => return Ok(piece),
        }
    }
}

fn stopped(
    backup: &mut Backup,
    name: Arc<str>,
    why: StopReason,
    (done, all): (u64, u64),
) -> VaultEvent {
    backup.work = CopyState::Stopped(why.clone());
    VaultEvent::Stopped {
        backup: name,
        server: backup.source,
        why,
        done,
        all,
    }
}
