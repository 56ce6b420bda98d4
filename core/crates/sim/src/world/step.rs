//! A step: one event of the run and all its outcomes.
//!
//! Steps only describe what happened. They are the input for captions, animation, the chart, the
//! checks and the output of test scripts. The simulation's state is never rebuilt from them.

use std::sync::Arc;

use super::client::Obstacle;
use super::command::{Command, CrashKind, CrashPoint};
use super::message::{End, Message};
use super::recipe::{Recipe, Standing};
use super::vault::VaultEvent;
use crate::protocol::zab::state::Status;
use crate::protocol::{Effect, Timer};
use zablab_store::base::{ClientId, Duration, FsyncId, Instant, Mix, ServerId, StepId};
use zablab_store::model::{Record, Zxid};
use zablab_store::storage::PowerLoss;

/// The party that handles a step's event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Actor {
    Server(ServerId),
    Client(ClientId),
    /// The user or the network.
    World,
}

impl Actor {
    /// The actor as a network endpoint, or `None` for [`Self::World`].
    pub const fn end(self) -> Option<End> {
        match self {
            Self::Server(id) => Some(End::Server(id)),
            Self::Client(id) => Some(End::Client(id)),
            Self::World => None,
        }
    }
}

impl From<End> for Actor {
    fn from(end: End) -> Self {
        match end {
            End::Server(id) => Self::Server(id),
            End::Client(id) => Self::Client(id),
        }
    }
}

/// The event that started a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The user did something.
    Command(Arc<Command>),
    Delivered(Arc<Message>),
    /// A message arrived on a connection that its receiver no longer has open.
    Dropped(Arc<Message>),
    /// A server's timer expired.
    Timer(Timer),
    /// An fsync finished.
    Synced {
        id: FsyncId,
        /// The log records that became durable, in order.
        records: Vec<Arc<Record>>,
    },
    /// A server process starts.
    Boot,
    /// The election channel to a peer is up.
    LinkUp(ServerId),
    /// A quorum connection with a peer opened.
    Opened(ServerId),
    /// A quorum connection with a peer is gone.
    Closed(ServerId),
    /// A large message (a SNAP packet) that the actor is sending or receiving has made progress, but has not arrived yet.
    Passes(Arc<Message>),
    /// A write was refused by the disk.
    DiskFailed,
    /// A client's connection to a server opened. The simulator never produces this cause.
    ClientConnected,
    /// The client or server that handles this step learns that a client connection has closed.
    ClientDisconnected(ClientId),
    /// A client's timer expired, so the client reconnects, sends a ping, or gives up waiting.
    ClientTimer,
    /// The timer of a client's recipe expired.
    ProgramWake,
    /// The next scheduled part of a backup or restore is due.
    Operator,
}

/// A result of a step. A step lists its outcomes in the order in which they happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The simulator carried out an effect (an action) that a server's state machine requested.
    Effect(Effect),
    /// A disk write or fsync that was not performed, because the disk is full. The server has not been told of the failure yet.
    Refused(Effect),
    /// A message went onto the wire.
    Sent(Arc<Message>),
    /// A message on the wire was lost.
    Lost(Arc<Message>),
    /// A server crashed.
    Died {
        server: ServerId,
        kind: CrashKind,
        /// The point in the server's work (such as "after an fsync") at which the crash was set to happen, if any.
        point: Option<CrashPoint>,
        /// What the disk lost, if it was a power loss.
        lost: Option<PowerLoss>,
    },
    /// A client received the reply to a request.
    Told {
        client: ClientId,
        /// Index in the client's history.
        entry: u32,
        /// The zxid of the request's transaction, even if that transaction records an error. `None` if the request produced
        /// none.
        txn: Option<Zxid>,
    },
    /// A client lost its connection: these requests have an unknown outcome.
    Unknown {
        client: ClientId,
        /// Indexes in the client's history.
        entries: Vec<u32>,
    },
    /// A server did not give a client a session. This is reported once per server while the client is connecting.
    TurnedAway {
        client: ClientId,
        server: ServerId,
        why: Obstacle,
        /// The server that the client will try next.
        next: ServerId,
    },
    /// A client's session has expired, so these queued requests fail without being sent.
    Expired {
        client: ClientId,
        /// Indexes in the client's history.
        entries: Vec<u32>,
    },
    /// A client received a watch event.
    Notified {
        client: ClientId,
        /// The index in the client's list of received watch events.
        entry: u32,
    },
    /// A client's recipe changed its state, or a value shown with it, such as its count or fencing token.
    Recipe {
        client: ClientId,
        recipe: Recipe,
        path: Arc<str>,
        /// The new state.
        standing: Standing,
    },
    /// A lock holder wrote to the external store, which stands for the resource that the lock protects.
    Stored {
        client: ClientId,
        /// The fencing token that the client presented.
        token: Zxid,
        /// The highest token that the store had seen before.
        highest: Option<Zxid>,
        /// False when the store refused it.
        accepted: bool,
    },
    /// A backup or restore made progress.
    Vault(VaultEvent),
    /// A client ended its session by itself, after 4/3 of its timeout without a sign of any server.
    GaveUpSession { client: ClientId },
    /// An armed `lose` or `late` has hit this message, which the next outcome sends or loses.
    Struck {
        message: Arc<Message>,
        /// `None` for a loss.
        delay: Option<Duration>,
    },
}

/// One event of the simulation run, with everything that it caused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// Its number, from 0.
    pub id: StepId,
    pub at: Instant,
    pub actor: Actor,
    pub cause: Cause,
    pub outcomes: Vec<Outcome>,
    /// The status of the acting server before the step, or `None` if it was down or the actor is not a server.
    pub before: Option<Status>,
    /// The status of the acting server after the step, or `None` if it is down or the actor is not a server.
    pub after: Option<Status>,
}

/// Adds a step's cause, actor, time and outcomes to `digest`, the running hash over all steps of a simulation run.
pub(super) fn mix(digest: Mix, step: &Step) -> Mix {
    let (kind, subject) = match &step.cause {
        Cause::Command(_) => (0, 0),
        Cause::Delivered(m) => (1, m.id),
        Cause::Dropped(m) => (2, m.id),
        Cause::Timer(t) => (3, *t as u64),
        Cause::Synced { id, records } => (4, id.0 << 16 | records.len() as u64),
        Cause::Boot => (5, 0),
        Cause::LinkUp(s) => (6, u64::from(s.0)),
        Cause::Opened(s) => (7, u64::from(s.0)),
        Cause::Closed(s) => (8, u64::from(s.0)),
        Cause::DiskFailed => (9, 0),
        Cause::ClientConnected => (10, 0),
        Cause::ClientDisconnected(c) => (11, u64::from(c.0)),
        Cause::ClientTimer => (12, 0),
        Cause::ProgramWake => (13, 0),
        Cause::Operator => (14, 0),
        Cause::Passes(m) => (15, m.id),
    };
    let actor = match step.actor {
        Actor::Server(s) => u64::from(s.0),
        Actor::Client(c) => 1 << 16 | u64::from(c.0),
        Actor::World => 1 << 17,
    };
    let digest = digest.add(step.at.0).add(kind << 32 | actor).add(subject);
    let digest = step.outcomes.iter().fold(digest, mix_outcome);
    match step.after {
        Some(s) => digest
            .add((s.role as u64) << 8 | s.phase as u64)
            .add(s.logged.0 as u64)
            .add(s.committed.0 as u64)
            .add(s.applied.0 as u64),
        None => digest,
    }
}

fn mix_outcome(digest: Mix, outcome: &Outcome) -> Mix {
    match outcome {
        Outcome::Sent(m) => digest.add(m.id).add(m.due.0),
        Outcome::Lost(m) => digest.add(!m.id),
        Outcome::Effect(Effect::Append { record, .. }) => digest.add(record.hash),
        Outcome::Effect(Effect::Apply(record)) => digest.add(!record.hash),
        Outcome::Effect(Effect::Commit(zxid)) => digest.add(zxid.0 as u64),
        Outcome::Effect(_) => digest.add(1),
        Outcome::Refused(_) => digest.add(5 << 48),
        Outcome::Died { server, kind, .. } => {
            digest.add(2 << 32 | u64::from(server.0) << 8 | *kind as u64)
        }
        Outcome::Told { client, entry, txn } => digest
            .add(3 << 48 | u64::from(client.0) << 32 | u64::from(*entry))
            .add(txn.map_or(0, |z| z.0 as u64)),
        Outcome::Unknown { client, entries } => {
            digest.add(4 << 48 | u64::from(client.0) << 32 | entries.len() as u64)
        }
        // Nothing to hash: this outcome only explains why a connection closed, and the closing was hashed as the step's cause.
        Outcome::TurnedAway { .. } => digest,
        // These only explain the step, and saved runs have digests without them.
        Outcome::GaveUpSession { .. } | Outcome::Struck { .. } => digest,
        Outcome::Expired { client, entries } => {
            digest.add(6 << 48 | u64::from(client.0) << 32 | entries.len() as u64)
        }
        Outcome::Notified { client, entry } => {
            digest.add(7 << 48 | u64::from(client.0) << 32 | u64::from(*entry))
        }
        Outcome::Recipe {
            client, standing, ..
        } => digest
            .add(8 << 48 | u64::from(client.0) << 32 | standing.state as u64)
            .add(u64::from(standing.count))
            .add(standing.token.map_or(0, |z| z.0 as u64)),
        Outcome::Stored {
            client,
            token,
            accepted,
            ..
        } => digest
            .add(9 << 48 | u64::from(client.0) << 32 | u64::from(*accepted))
            .add(token.0 as u64),
        Outcome::Vault(event) => event.mix(digest),
    }
}
