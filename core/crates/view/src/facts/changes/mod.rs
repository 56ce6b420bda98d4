//! What a reader's action has done, read from the steps after it and from the difference between
//! the world before it and the present one.
//!
//! The findings are plain values, so that those of two runs can be compared.

mod clients;
pub(crate) mod data;
mod effects;
mod servers;

use zablab_sim::history::Timeline;
use zablab_sim::protocol::zab::election::Criterion;
use zablab_sim::protocol::zab::sync_plan::SyncMode;
use zablab_sim::protocol::{Decision, HaltReason};
use zablab_sim::world::{Actor, Command, End, Step, World};
use zablab_store::base::{ClientId, ServerId};

pub(crate) use self::effects::Effect;
use super::decisions;
use super::departures::{self, FaultyMessage};
use super::why::ExpiryReason;

/// Later steps are not replayed, so that the cost does not grow with the run.
const STEPS_MAX: u64 = 4_000;

/// Servers or clients of which the same is true. The list is never empty.
pub(crate) type Parties = Vec<End>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum EnsembleChange {
    /// `by` is known only for a single voter, because several may each have their own reason.
    Voted {
        who: Parties,
        candidate: ServerId,
        by: Option<Criterion>,
    },
    NewLeader(ServerId),
    ElectedAgain(ServerId),
    /// These servers have caught up with this leader, in whatever way.
    InSync(Parties, ServerId),
    Joined {
        who: Parties,
        leader: ServerId,
        how: CatchUp,
        was_serving: bool,
    },
    Looking(Parties),
    /// A server has been started, and does not serve yet.
    Starting(ServerId),
    Halted(ServerId, HaltReason),
    WritesStop,
    /// The leader still commits, without these former followers if there are any.
    WritesGoOn(Option<Parties>),
    /// The leader does without the `absent` servers, because it has the `voters`.
    Quorum {
        absent: Vec<(Absence, Parties)>,
        voters: Parties,
        is_majority: bool,
    },
    NoneToSpare,
    /// A client's recipe has got its lock or leadership.
    Holds(ClientId),
    Moved(Parties, ServerId),
    Disconnected(Parties),
    /// These clients have seen a newer zxid than these servers.
    Refused {
        clients: Parties,
        servers: Parties,
    },
    Unanswered(Parties),
    Expired(Parties, ExpiryReason),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CatchUp {
    pub(crate) mode: SyncMode,
    pub(crate) had_missed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Absence {
    NoPower,
    Down,
    Frozen,
    CutOff,
}

/// The stretch of a run from some commands that belong together to the present.
pub(crate) struct Aftermath<'a> {
    timeline: &'a Timeline,
    before: &'a World,
    now: &'a World,
    /// The newest of the reader's commands.
    pub(crate) command: &'a Command,
    steps: Vec<Step>,
    /// The lost and delayed messages that have ended a connection.
    breaks: Vec<FaultyMessage>,
}

impl<'a> Aftermath<'a> {
    pub(crate) fn new(
        timeline: &'a Timeline,
        before: &'a World,
        command: &'a Command,
        now: &'a World,
    ) -> Self {
        let (start, mut steps) = (before.steps(), Vec::new());
        let range = start..now.steps().min(start + STEPS_MAX);
        let breaks = departures::replay(timeline, range, |step| steps.push(step));
        Self {
            timeline,
            before,
            now,
            command,
            steps,
            breaks,
        }
    }

    /// What may also happen without the command, the most important first.
    pub(crate) fn changes(&self) -> Vec<EnsembleChange> {
        let all = [
            self.voted(),
            self.new_leader(),
            self.new_holder(),
            self.joined(),
            self.looking(),
            self.moved().or_else(|| self.disconnected()),
            self.none_to_spare(),
        ];
        all.into_iter().flatten().collect()
    }

    fn decisions_of(&self, server: ServerId) -> impl Iterator<Item = &Decision> {
        let is_own = move |step: &&Step| step.actor == Actor::Server(server);
        self.steps.iter().filter(is_own).flat_map(decisions)
    }
}

fn parties(all: impl Iterator<Item = End>) -> Option<Parties> {
    Some(Vec::from_iter(all)).filter(|all| !all.is_empty())
}
