//! Records how each server recovered, so that a synchronization by the leader can be compared with a restore by an operator.
//!
//! A recovery begins when a process starts, and ends when it serves clients. Even a recovery that fetched only a few
//! transactions is listed, so that bytes and time can be compared.
//!
//! The ends of outages are recorded too. An outage here means that an operator restored a server's files while no server was
//! serving. It ends when that server serves again, whether or not a write was lost.

use std::sync::Arc;

use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::sync_plan::SyncMode;
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::{Actor, Cause, Outcome, Step, VaultEvent, World};
use zablab_store::base::{Instant, ServerId, StepLog};
use zablab_store::storage::{FileOp, snapshot};
use zablab_view::vault::{Means, RecoveryView};

/// How many of the newest recoveries are listed.
const LISTED_MAX: usize = 12;

/// All recoveries of a branch.
#[derive(Clone, Debug, Default)]
pub(crate) struct Recoveries {
    done: Vec<(u64, RecoveryView)>,
    /// For each server id, that server's progress after each step that changed it. The earlier entries are kept because a
    /// fork may begin in the middle of a recovery.
    progress: Vec<Vec<(u64, RestartProgress)>>,
    /// The step and time at which each outage ended. An outage here means that a server's files were restored while no server was
    /// serving. It ends when that server serves again.
    outages: Vec<(u64, Instant)>,
}

/// How far a server has come on the way from a crash to serving clients again.
#[derive(Clone, Debug, Default)]
struct RestartProgress {
    /// Whether the server has crashed and not restarted. The first start of a server is not a recovery.
    is_dead: bool,
    /// The files that an operator has put on the server's disk since it crashed.
    by_hand: Option<ByHand>,
    open: Option<OpenRecovery>,
}

/// Files that an operator restored onto a disk.
#[derive(Clone, Debug)]
struct ByHand {
    means: Means,
    bytes: u64,
    /// Whether the whole ensemble was out of service when the files were copied.
    outage: bool,
}

/// A server that has started and does not serve yet.
#[derive(Clone, Debug)]
struct OpenRecovery {
    since: Instant,
    /// How an operator restored the server's disk, if that happened.
    by_hand: Option<Means>,
    /// Whether an operator restored the server's files while the whole ensemble was out of service.
    outage: bool,
    /// How the leader synchronized the server.
    sync: Option<Means>,
    bytes: u64,
}

impl Recoveries {
    /// Records a step that has led to `world`.
    pub(crate) fn note(&mut self, step: &Step, world: &World) {
        if let (Cause::Boot, Actor::Server(server)) = (&step.cause, step.actor) {
            let progress = self.progress_mut(step, server);
            let by_hand = progress.by_hand.take();
            if !std::mem::take(&mut progress.is_dead) && by_hand.is_none() {
                return;
            }
            let open = OpenRecovery {
                since: step.at,
                outage: by_hand.as_ref().is_some_and(|put| put.outage),
                bytes: by_hand.as_ref().map_or(0, |put| put.bytes),
                by_hand: by_hand.map(|put| put.means),
                sync: None,
            };
            progress.open = Some(open);
        }
        for outcome in &step.outcomes {
            self.outcome(step, outcome, world);
        }
    }

    /// Adds an entry for `step` to the server's progress, as a copy of the previous one, and returns it to be changed.
    fn progress_mut(&mut self, step: &Step, server: ServerId) -> &mut RestartProgress {
        let at = usize::from(server.0);
        if self.progress.len() <= at {
            self.progress.resize_with(at + 1, Vec::new);
        }
        let log = &mut self.progress[at];
        let latest = log.last().map(|(_, it)| it.clone()).unwrap_or_default();
        &mut log.push_mut((step.id.0 + 1, latest)).1
    }

    /// The server's current recovery, to be changed in `step`, or `None` if the server is not recovering.
    fn open_mut(&mut self, step: &Step, server: ServerId) -> Option<&mut OpenRecovery> {
        let (_, latest) = self.progress.get(usize::from(server.0))?.last()?;
        latest.open.as_ref()?;
        self.progress_mut(step, server).open.as_mut()
    }

    fn outcome(&mut self, step: &Step, outcome: &Outcome, world: &World) {
        match (outcome, step.actor) {
            (
                Outcome::Vault(VaultEvent::CopiedBack {
                    backup,
                    server,
                    bytes,
                }),
                _,
            ) => self.put(
                step,
                *server,
                Means::Copy(backup.to_string()),
                *bytes,
                world,
            ),
            (
                Outcome::Vault(VaultEvent::Staged {
                    backup,
                    server,
                    bytes,
                }),
                _,
            ) => {
                self.put(
                    step,
                    *server,
                    Means::Restore(backup.to_string()),
                    *bytes,
                    world,
                );
            }
            (Outcome::Died { server, .. }, _) => {
                let progress = self.progress_mut(step, *server);
                (progress.is_dead, progress.open) = (true, None);
            }
            (Outcome::Effect(Effect::Decide(decision)), Actor::Server(server)) => {
                self.decided(step, server, decision, world);
            }
            (Outcome::Effect(Effect::Append { ops, .. }), Actor::Server(server)) => {
                if let Some(open) = self.open_mut(step, server) {
                    let written = ops.iter().map(|op| match op {
                        FileOp::Write { bytes, .. } => bytes.len() as u64,
                        _ => 0,
                    });
                    open.bytes += written.sum::<u64>();
                }
            }
            _ => {}
        }
    }

    fn put(&mut self, step: &Step, server: ServerId, means: Means, bytes: u64, world: &World) {
        let mut processes = world
            .hosts()
            .iter()
            .filter_map(|host| host.process.as_ref());
        let outage = !processes.any(Peer::serves);
        let put = ByHand {
            means,
            bytes,
            outage,
        };
        self.progress_mut(step, server).by_hand = Some(put);
    }

    fn decided(&mut self, step: &Step, server: ServerId, decision: &Decision, world: &World) {
        match decision {
            Decision::PlannedSync { learner, plan, .. } => {
                if let Some(open) = self.open_mut(step, *learner) {
                    let by_leader = match plan.mode {
                        SyncMode::Diff => Means::Diff,
                        SyncMode::Trunc => Means::Trunc,
                        SyncMode::Snap => Means::Snap,
                    };
                    // If an operator restored the disk and the leader then sent an empty DIFF, only the restore is listed,
                    // because the leader added nothing.
                    let nothing = plan.mode == SyncMode::Diff && plan.count == 0;
                    if !nothing || open.by_hand.is_none() {
                        open.sync = Some(by_leader);
                    }
                }
            }
            Decision::LoadedSnap { .. } => {
                let peer = world.host(server).process.as_ref().map(Peer::db);
                if let (Some(open), Some(database)) = (self.open_mut(step, server), peer) {
                    open.bytes += snapshot::stream(database).len() as u64;
                }
            }
            Decision::Serving | Decision::Established { .. } => {
                let Some(open) = self.progress_mut(step, server).open.take() else {
                    return;
                };
                if open.outage {
                    self.outages.push((step.id.0 + 1, step.at));
                }
                let (means, then) = match open.by_hand {
                    Some(by_hand) => (Some(by_hand), open.sync),
                    None => (open.sync, None),
                };
                if let Some(means) = means {
                    let recovery = RecoveryView {
                        server,
                        means,
                        then,
                        at_us: step.at.0,
                        took_us: step.at.since(open.since).as_us(),
                        bytes: open.bytes,
                    };
                    self.done.push((step.id.0 + 1, recovery));
                }
            }
            _ => {}
        }
    }

    /// Returns the last [`LISTED_MAX`] recoveries that ended within the first `steps` steps, in the order in which they ended.
    pub(crate) fn by(&self, steps: u64) -> Arc<[RecoveryView]> {
        let known = self.done.up_to(steps);
        let listed = &known[known.len().saturating_sub(LISTED_MAX)..];
        listed
            .iter()
            .map(|(_, recovery)| recovery.clone())
            .collect()
    }

    /// Returns when the most recent outage within the first `steps` steps ended.
    pub(crate) fn after_outage(&self, steps: u64) -> Option<Instant> {
        self.outages.up_to(steps).last().map(|(_, at)| *at)
    }

    /// Returns the recoveries of the first `steps` steps.
    #[must_use]
    pub(crate) fn before(&self, steps: u64) -> Self {
        Self {
            done: self.done.up_to(steps).to_vec(),
            outages: self.outages.up_to(steps).to_vec(),
            progress: (self.progress.iter().map(|log| log.up_to(steps).to_vec())).collect(),
        }
    }
}
