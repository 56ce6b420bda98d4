//! Finds the steps at which a write is gone, or a server gives up its copy of one.

use std::collections::BTreeSet;
use std::sync::Arc;

use litemap::LiteMap;
use zablab_sim::history::Timeline;
use zablab_sim::protocol::zab::Packet;
use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::protocol::zab::sync_plan::{SyncMode, SyncReason};
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::{Actor, Cause, Command, Host, Outcome, Payload, Step, VaultEvent, World};
use zablab_store::base::ServerId;
use zablab_store::model::{Record, Zxid};
use zablab_store::storage::FileName;
use zablab_store::storage::scan::zxid_in_name;

use crate::facts::decisions;
use crate::facts::servers::log_index::LogIndex;
use crate::facts::why::actions;
use crate::facts::writes::{Gone, Told, WriteId, WriteState, Writes};

#[derive(Clone, Debug)]
pub struct DiscardedWrite {
    pub record: Arc<Record>,
    pub how: Discard,
    pub was_committed: bool,
    /// Whether its client has got OK.
    pub was_confirmed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Discard {
    Gone(Gone),
    /// This server gives up its copy in a TRUNC or SNAP.
    CopyOf(ServerId),
    /// The write is gone because this server has loaded a backup, although its log has the record.
    UndoneOn(ServerId),
}

impl DiscardedWrite {
    fn of(state: WriteState, how: Discard) -> Option<Self> {
        Some(Self {
            record: state.record.filter(|it| changes_data(it))?,
            how,
            was_committed: state.fate.was_committed(),
            was_confirmed: matches!(state.told, Told::Ok(_)),
        })
    }

    /// Whether a znode of this server was created or last changed by the write.
    pub(crate) fn is_in_tree_of(&self, host: &Host) -> bool {
        let txn = &self.record.txn;
        let tree = host.process.as_ref().map(|it| &it.db().tree);
        let node = tree
            .zip(txn.body.path())
            .and_then(|(tree, path)| tree.node(path));
        node.is_some_and(|it| {
            [
                (it.stat.czxid, it.stat.ctime),
                (it.stat.mzxid, it.stat.mtime),
            ]
            .contains(&(self.record.zxid(), txn.header.time_ms))
        })
    }

    pub(crate) const fn standing(&self) -> (bool, bool) {
        (self.was_committed, self.was_confirmed)
    }
}

/// What a leader has of the last write of a follower that gets a TRUNC or SNAP.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LeadersCopy {
    Missing,
    /// The follower is sent the write again.
    OpenProposal,
    /// A defect has kept it out of the leader's history.
    OnlyLogged,
    /// It has purged the log file in which that write would be.
    Purged,
}

#[derive(Default)]
pub(super) struct Discards {
    logs: LogIndex,
    gone: BTreeSet<WriteId>,
    /// For each server, what its leader had of its last write at its last sync.
    tails: LiteMap<ServerId, LeadersCopy>,
}

impl Discards {
    pub(super) fn new(writes: Option<&Writes<'_>>) -> Self {
        let mut discards = Self::default();
        if let Some(writes) = writes {
            discards.newly_gone(writes);
        }
        discards
    }

    /// Returns what the acting server's leader had at their last sync.
    pub(super) fn note_plans(
        &mut self,
        step: &Step,
        world: &World,
        timeline: &Timeline,
    ) -> Option<LeadersCopy> {
        let Actor::Server(id) = step.actor else {
            return None;
        };
        for decision in decisions(step) {
            if let Decision::PlannedSync {
                learner,
                peer,
                plan,
            } = decision
            {
                let (host, tmp_counts) =
                    (world.host(id), world.config().recover_options().tmp_counts);
                let is_open = host.process.iter().any(|it| match it.part() {
                    RoleState::Leading(it) => {
                        it.outstanding.values().any(|it| it.record.zxid() == *peer)
                    }
                    _ => false,
                });
                let mut is_logged = || {
                    self.logs
                        .whole(id, &host.disk, tmp_counts)
                        .find(*peer)
                        .next()
                        .is_some()
                };
                let copy = match plan.mode {
                    SyncMode::Trunc if is_open => LeadersCopy::OpenProposal,
                    SyncMode::Trunc if is_logged() => LeadersCopy::OnlyLogged,
                    SyncMode::Snap if has_purged(timeline, world, id, *peer) => LeadersCopy::Purged,
                    _ => LeadersCopy::Missing,
                };
                self.tails.insert(*learner, copy);
            }
        }
        self.tails.get(&id).copied()
    }

    pub(super) fn pass(&mut self, step: &Step, writes: &Writes<'_>) -> Vec<DiscardedWrite> {
        if !may_discard(step) {
            return self.overruled_proposals(step, writes);
        }
        let mut found = self.copies(step, writes).unwrap_or_default();
        found.extend(self.newly_gone(writes));
        found
    }

    /// A deposed leader that has not noticed yet proposes writes that are gone from the start.
    fn overruled_proposals(&mut self, step: &Step, writes: &Writes<'_>) -> Vec<DiscardedWrite> {
        let mut found = Vec::new();
        for outcome in &step.outcomes {
            if let Outcome::Effect(Effect::Propose(record)) = outcome
                && let Some(gone) = writes.overruled(record)
            {
                self.gone.insert(writes.id_of(record));
                found.extend(changes_data(record).then(|| DiscardedWrite {
                    record: Arc::clone(record),
                    how: Discard::Gone(gone),
                    was_committed: false,
                    was_confirmed: false,
                }));
            }
        }
        found
    }

    fn newly_gone(&mut self, writes: &Writes<'_>) -> Vec<DiscardedWrite> {
        let new = writes
            .newly_gone(&mut self.gone, &mut self.logs)
            .into_iter();
        new.filter_map(|it| {
            let gone = it.fate.gone()?;
            let record = it.record.as_ref().filter(|_| gone == Gone::NoDisk);
            let server = record.and_then(|it| writes.undone_but_logged(it, &mut self.logs));
            let how = server.map_or(Discard::Gone(gone), Discard::UndoneOn);
            DiscardedWrite::of(it, how)
        })
        .collect()
    }

    fn copies(&mut self, step: &Step, writes: &Writes<'_>) -> Option<Vec<DiscardedWrite>> {
        let Actor::Server(server) = step.actor else {
            return None;
        };
        let end = decisions(step).find_map(|it| match *it {
            Decision::Truncated { to: zxid } | Decision::LoadedSnap { zxid } => Some(zxid),
            _ => None,
        });
        let end = end.filter(|_| self.tails.get(&server) != Some(&LeadersCopy::OpenProposal))?;
        let leader = step.before?.leader?;
        let sync = writes.recall().plan(leader, server)?;
        let end = match sync.plan.reason {
            SyncReason::OtherEpoch { entry } => {
                applied_before(writes.world(), leader, entry).unwrap_or(entry)
            }
            _ => end,
        };
        // A server that asks for a full copy reports no zxid.
        let own = sync.peer.max(step.before?.applied);
        let only_here = writes.only_in(own, end);
        let states = only_here.filter_map(|id| {
            let state = writes.state(id, &mut self.logs);
            (!writes.may_be_skipped_by(server, state.zxid?, &mut self.logs)).then_some(state)
        });
        let cut = states.filter_map(|it| DiscardedWrite::of(it, Discard::CopyOf(server)));
        // With a defect, a snapshot brings back what the log has lost.
        let host = writes.world().host(server);
        Some(cut.filter(|it| !it.is_in_tree_of(host)).collect())
    }
}

/// The last write that a server applied before `entry`. A defect can make a leader skip writes of
/// its own history, and its full copy then lacks them too.
fn applied_before(world: &World, server: ServerId, entry: Zxid) -> Option<Zxid> {
    let newest = world.host(server).process.as_ref()?.committed_log().rev();
    let zxids = newest.map(|it| it.zxid());
    zxids.skip_while(|it| *it != entry).nth(1)
}

/// Judging the writes reads every disk, so it is done only where a copy can vanish or be overruled.
fn may_discard(step: &Step) -> bool {
    let by_outcome = step.outcomes.iter().any(|outcome| match outcome {
        Outcome::Effect(Effect::Decide(decision)) => matches!(
            decision,
            Decision::Established { .. }
                | Decision::Truncated { .. }
                | Decision::LoadedSnap { .. }
                | Decision::WentLooking { .. }
                | Decision::Recovered { .. }
                | Decision::Restored { .. }
        ),
        Outcome::Lost(it) => {
            it.step != step.id && matches!(it.payload, Payload::Peer(Packet::Proposal(_)))
        }
        Outcome::Died { .. }
        | Outcome::Effect(Effect::Halt(_))
        | Outcome::Vault(VaultEvent::Restored { .. }) => true,
        _ => false,
    });
    by_outcome || matches!(&step.cause, Cause::Command(it) if it.class().damage().is_some())
}

/// Nobody misses the transaction of a session or of a failed request.
fn changes_data(record: &Record) -> bool {
    !record.txn.body.is_of_session() && !record.txn.body.is_error()
}

/// Whether a purge on `server` has deleted the log file whose range includes `zxid`.
fn has_purged(timeline: &Timeline, world: &World, server: ServerId, zxid: Zxid) -> bool {
    let reaches_back = |logs: &[FileName]| logs.iter().any(|it| zxid_in_name(it, "log") <= zxid);
    actions::so_far(timeline, world).iter().any(|it| {
        matches!(*it.command, Command::Purge { server: own, .. } if own == server)
            && timeline
                .steps(it.at_step..it.at_step + 1)
                .iter()
                .any(|step| {
                    decisions(step).any(|it| {
                        matches!(it, Decision::Purged { purge }
                        if reaches_back(&purge.deleted_logs) && !reaches_back(&purge.kept_logs))
                    })
                })
    })
}
