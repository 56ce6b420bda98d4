//! Records the past protocol decisions that the page needs in order to draw and explain the current state.
//!
//! Most of the page is computed from the current world, but some of it needs history: which records a server just truncated, why
//! a vote changed, how a follower is being synchronized, and which later transactions a fuzzy snapshot may contain. These are
//! recorded with their step number and can be queried for any step, so the page looks the same whether the user played or jumped
//! there.
//!
//! This module only holds the data. `full_view::phase` and `full_view::rows` turn it into what is displayed.

use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::protocol::zab::sync_plan::SyncPlan;
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::{Actor, Cause, Outcome, Step, World};
use zablab_store::base::{Duration, Instant, ServerId};
use zablab_store::model::Zxid;

/// The maximum number of records that are still drawn after a truncation has removed them from a log.
const GHOSTS: usize = 24;

/// How long a truncated record is still drawn, unless a major event (see `fade`) removes it sooner.
const LINGERS: Duration = Duration::from_s(1);

/// The recorded decisions of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct PastDecisions {
    cuts: Vec<Cut>,
    election_steps: Vec<ElectionStep>,
    plans: Vec<SyncDecision>,
    snapshots: Vec<Fuzzy>,
    losses: Vec<LostBytes>,
}

/// The log bytes that a server lost in a power loss.
#[derive(Clone, Copy, Debug)]
struct LostBytes {
    at: u64,
    server: ServerId,
    bytes: u64,
    /// The step count from which the loss is no longer shown. It is set when the user gives the next command for this
    /// server.
    until: Option<u64>,
}

/// Records that a server has truncated from its log.
#[derive(Clone, Debug)]
struct Cut {
    server: ServerId,
    zxids: Vec<Zxid>,
    since: u64,
    when: Instant,
    /// The step count from which the truncated records are no longer drawn.
    until: Option<u64>,
}

/// A step of an election.
#[derive(Clone, Debug)]
pub(crate) struct ElectionStep {
    at: u64,
    pub(crate) server: ServerId,
    pub(crate) decision: Decision,
    /// Whether the server takes part in the vote. False for an observer, which only asks who leads.
    pub(crate) votes: bool,
    /// Whether half of the voters are a quorum in this run.
    pub(crate) by_half: bool,
    /// The server's vote after this step.
    pub(crate) vote: Vote,
}

/// How a leader has decided to synchronise a follower or observer.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SyncDecision {
    at: u64,
    pub(crate) leader: ServerId,
    pub(crate) learner: ServerId,
    /// The last zxid of the server that is being synchronised.
    pub(crate) peer: Zxid,
    /// The plan with its reason.
    pub(crate) plan: SyncPlan,
}

#[derive(Clone, Copy, Debug)]
struct Fuzzy {
    at: u64,
    server: ServerId,
    zxid: Zxid,
    to: Zxid,
}

/// A view of the decisions recorded up to a given step.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Recall<'a> {
    memory: &'a PastDecisions,
    at: u64,
}

impl PastDecisions {
    /// Records the decisions of a step. `world` is the state after that step. `notable` says that the step is a major event,
    /// which can end the display of truncated records (see `fade`).
    pub(crate) fn note(&mut self, step: &Step, world: &World, notable: bool) {
        let at = step.id.0 + 1;
        self.fade(at, step, world, notable);
        self.note_losses(at, step);
        let Actor::Server(server) = step.actor else {
            return;
        };
        for outcome in &step.outcomes {
            if let Outcome::Effect(Effect::Decide(decision)) = outcome {
                self.decided(at, server, decision, step, world);
            }
        }
    }

    fn decided(
        &mut self,
        at: u64,
        server: ServerId,
        decision: &Decision,
        step: &Step,
        world: &World,
    ) {
        match decision {
            Decision::Truncated { to } => self.cuts.push(Cut {
                server,
                zxids: step
                    .before
                    .map_or_else(Vec::new, |b| cut_away(b.logged, *to)),
                since: at,
                when: step.at,
                until: None,
            }),
            Decision::PlannedSync {
                learner,
                peer,
                plan,
            } => self.plans.push(SyncDecision {
                at,
                leader: server,
                learner: *learner,
                peer: *peer,
                plan: *plan,
            }),
            Decision::SnapshotDone { zxid, fuzzy_to } => self.snapshots.push(Fuzzy {
                at,
                server,
                zxid: *zxid,
                to: *fuzzy_to,
            }),
            Decision::StartedRound { .. }
            | Decision::AdoptedVote { .. }
            | Decision::KeptVote { .. }
            | Decision::JoinedRound { .. }
            | Decision::IgnoredOldRound { .. }
            | Decision::QuorumOfVotes { .. }
            | Decision::BetterVoteCame { .. } => {
                let peer = world.host(server).process.as_ref();
                let election = peer.and_then(Peer::election);
                self.election_steps.push(ElectionStep {
                    at,
                    server,
                    decision: decision.clone(),
                    votes: !world.host(server).ensemble().observers.contains(&server),
                    by_half: crate::facts::members::quorum::half_decides(world),
                    vote: election.map_or(Vote::NOBODY, |e| e.vote),
                });
            }
            _ => {}
        }
    }

    /// Records power losses. A loss is reported until the next command for that server.
    fn note_losses(&mut self, at: u64, step: &Step) {
        let asked = match &step.cause {
            Cause::Command(command) => command.server(),
            _ => None,
        };
        for loss in &mut self.losses {
            if loss.until.is_none() && asked == Some(loss.server) {
                loss.until = Some(at);
            }
        }
        for outcome in &step.outcomes {
            let Outcome::Died {
                server,
                lost: Some(lost),
                ..
            } = outcome
            else {
                continue;
            };
            let logs = lost.files.iter().filter(|it| it.file.starts_with("log."));
            self.losses.push(LostBytes {
                at,
                server: *server,
                bytes: logs.map(|it| it.lost).sum(),
                until: None,
            });
        }
    }

    /// Decides when truncated records stop being drawn. They stay at least while their server is synchronizing. After that
    /// they disappear once `LINGERS` has passed since the truncation, or earlier at a `notable` step (one of
    /// `Weight::Milestone`).
    fn fade(&mut self, at: u64, step: &Step, world: &World, notable: bool) {
        let newest = self.cuts.iter_mut().rev();
        for cut in newest.take_while(|cut| cut.until.is_none()) {
            if !notable && step.at.0 - cut.when.0 < LINGERS.as_us() {
                continue;
            }
            let peer = world.host(cut.server).process.as_ref();
            let rests = peer.map(Peer::status).is_none_or(|status| {
                status.phase == Phase::Broadcast || status.role == Role::Looking
            });
            if rests {
                cut.until = Some(at);
            }
        }
    }

    /// A copy with only the decisions of the first `steps` steps, for a fork of the run that continues differently from there.
    #[must_use]
    pub(crate) fn before(&self, steps: u64) -> Self {
        let mut kept = self.clone();
        kept.cuts.retain(|cut| cut.since <= steps);
        for cut in &mut kept.cuts {
            cut.until.take_if(|until| *until > steps);
        }
        kept.election_steps.retain(|step| step.at <= steps);
        kept.plans.retain(|plan| plan.at <= steps);
        kept.snapshots.retain(|snapshot| snapshot.at <= steps);
        kept.losses.retain(|loss| loss.at <= steps);
        for loss in &mut kept.losses {
            loss.until.take_if(|until| *until > steps);
        }
        kept
    }

    /// The decisions known after `steps` steps.
    pub(crate) const fn at(&self, steps: u64) -> Recall<'_> {
        Recall {
            memory: self,
            at: steps,
        }
    }
}

impl<'a> Recall<'a> {
    /// All records that any server has truncated so far.
    pub(crate) fn all_cut(&self) -> impl Iterator<Item = Zxid> + use<'a> {
        let cuts = self.memory.cuts.iter();
        let at = self.at;
        let known = cuts.filter(move |cut| cut.since <= at);
        known.flat_map(|cut| cut.zxids.iter().copied())
    }

    /// The records that a server truncated recently.
    pub(crate) fn ghosts(&self, server: ServerId) -> Vec<Zxid> {
        let cuts = self.memory.cuts.iter().rev();
        let shown = cuts.filter(|cut| {
            cut.server == server
                && cut.since <= self.at
                && cut.until.is_none_or(|until| self.at < until)
        });
        shown.flat_map(|cut| cut.zxids.iter().copied()).collect()
    }

    /// The steps of elections, the newest first.
    pub(crate) fn election_steps(&self) -> impl Iterator<Item = &'a ElectionStep> + use<'a> {
        let election_steps = &self.memory.election_steps;
        let known = election_steps.partition_point(|step| step.at <= self.at);
        election_steps[..known].iter().rev()
    }

    /// How `leader` most recently chose to synchronize `learner`, a follower or observer: by DIFF, TRUNC or SNAP.
    pub(crate) fn plan(&self, leader: ServerId, learner: ServerId) -> Option<&'a SyncDecision> {
        let plans = &self.memory.plans;
        let known = plans.partition_point(|plan| plan.at <= self.at);
        let mut newest = plans[..known].iter().rev();
        newest.find(|plan| plan.leader == leader && plan.learner == learner)
    }

    /// The number of log bytes that a server lost in its last power loss. Returns 0 once there has been another command for
    /// that server, such as a start.
    pub(crate) fn lost(&self, server: ServerId) -> u64 {
        let mut losses = self.memory.losses.iter().rev();
        let newest = losses.find(|loss| loss.server == server && loss.at <= self.at);
        let lasts = newest.filter(|loss| loss.until.is_none_or(|until| self.at < until));
        lasts.map_or(0, |loss| loss.bytes)
    }

    /// If the server's latest snapshot named after `zxid` is fuzzy, the last transaction whose effects it may contain.
    pub(crate) fn fuzzy_to(&self, server: ServerId, zxid: Zxid) -> Option<Zxid> {
        let mut done = self.memory.snapshots.iter();
        let last = done.rfind(|s| s.at <= self.at && s.server == server && s.zxid == zxid);
        fuzzy_end(zxid, last?.to)
    }
}

/// Returns `applied` if it makes the snapshot named after `zxid` fuzzy. `applied` is the server's last zxid while it wrote the
/// snapshot. The start of an epoch is no transaction, so it does not count.
pub(crate) fn fuzzy_end(zxid: Zxid, applied: Zxid) -> Option<Zxid> {
    (applied > zxid && !applied.is_epoch_start()).then_some(applied)
}

/// The zxids removed by truncating a log that ends at `had` back to `to`, at most `GHOSTS` of them. Only those in the epoch
/// of `had` are returned, because the two zxids do not say where earlier epochs ended.
fn cut_away(had: Zxid, to: Zxid) -> Vec<Zxid> {
    // If the truncation reaches into an earlier epoch, it removes all writes of the epoch of `had`, starting at counter 1.
    let first = match had.epoch() == to.epoch() {
        true => to.counter().saturating_add(1),
        false if had > to => 1,
        false => return Vec::new(),
    };
    let counters = first..=had.counter();
    let zxids = counters.map(|counter| Zxid::new(had.epoch(), counter));
    zxids.take(GHOSTS).collect()
}

#[cfg(test)]
mod tests {
    use super::{Zxid, fuzzy_end};
    use zablab_store::model::Epoch;

    #[test]
    fn only_a_later_transaction_makes_a_snapshot_fuzzy() {
        let zxid = |epoch, counter| Zxid::new(Epoch(epoch), counter);
        let end = |applied| fuzzy_end(zxid(1, 5), applied);
        assert_eq!(end(zxid(1, 5)), None);
        assert_eq!(end(zxid(2, 0)), None);
        assert_eq!(end(zxid(1, 6)), Some(zxid(1, 6)));
        assert_eq!(end(zxid(2, 1)), Some(zxid(2, 1)));
    }
}
