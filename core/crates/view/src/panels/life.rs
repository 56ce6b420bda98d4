//! Traces one write from the client's request to a backup. For a client `a` connected to follower S3, with leader S1, the path
//! is:
//!
//! ```text
//!   a asks ─► S3 forwards ─► S1 proposes ─► each server: writes ─► forces, ACK ─► quorum: committed
//!          ─► each server applies ─► a is told ─► a snapshot holds it ─► a backup holds it
//! ```
//! A *station* on this path is a step of the run, together with what that step did for the write. The caller finds the steps, and
//! this module describes them.

use crate::facts::commits;
use crate::panels::full_view::frame::Zx;
use crate::words::describe::wire::name;
use zablab_sim::protocol::zab::packet::Packet;
use zablab_sim::protocol::{ClientPacket, Decision, Effect};
use zablab_sim::world::{Actor, Cause, End, Message, Outcome, Payload, Step, World};
use zablab_store::base::{ServerId, Text};
use zablab_store::model::Zxid;

/// The stations of a write, which are the steps of the run that did something for it, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Life {
    pub zxid: Zx,
    pub stations: Vec<Station>,
    /// The steps in which a message about the write arrives. Some are no station, such as a late
    /// ACK.
    pub arrivals: Vec<u64>,
}

/// A step of the run that did something for the write, such as proposing or applying it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Station {
    /// The step's zero-based index, so its result is visible once `step + 1` steps have run.
    pub step: u64,
    /// The most advanced thing that the step did for the write.
    pub kind: StationKind,
    pub text: Text,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StationKind {
    Asked,
    /// A server forwards the request to the leader.
    Forwarded,
    /// The leader assigns a zxid to the write and proposes it.
    Proposed,
    /// A server appends the write to its log.
    Written,
    /// A server's fsync makes the write durable.
    Forced,
    /// A quorum has acknowledged the write, so it is committed.
    Committed,
    /// A server applies the write to its tree.
    Applied,
    /// The client receives the reply.
    Told,
    /// A server truncates the write from its log.
    Cut,
    /// A snapshot now contains the write.
    Snapshot,
    /// A backup now contains the write.
    Backup,
}

impl Life {
    /// The stations' steps and the arrivals, in no order.
    pub fn steps(&self) -> impl Iterator<Item = u64> {
        let stations = self.stations.iter().map(|station| station.step);
        stations.chain(self.arrivals.iter().copied())
    }

    /// Adds a step before the proposal, in which the request travels towards the leader.
    pub fn ask(&mut self, step: &Step, world: &World) {
        let mut requests = step.outcomes.iter().filter_map(|outcome| match outcome {
            Outcome::Sent(message) if is_request(message) => Some(message),
            _ => None,
        });
        let Some(request) = requests.next_back() else {
            return;
        };
        let (from, to) = (name(request.from, world), name(request.to, world));
        let (kind, text) = match request.from {
            End::Client(_) => (
                StationKind::Asked,
                text!("{from} asks {to}", "{from} 请求 {to}"; from, to),
            ),
            End::Server(_) => (
                StationKind::Forwarded,
                text!("{from} forwards it to {to}", "{from} 转发给 {to}"; from, to),
            ),
        };
        self.station(step.id.0, vec![(kind, text)]);
    }

    /// Records what a step did for the write with this zxid. Use it from the step that proposes the write onwards, and `ask`
    /// before that.
    pub fn add_step(&mut self, step: &Step, zxid: Zxid, world: &World) {
        let mut done: Vec<(StationKind, Text)> = Vec::new();
        let server = match step.actor {
            Actor::Server(id) => id,
            Actor::Client(_) | Actor::World => ServerId(0),
        };
        if let Cause::Delivered(message) | Cause::Dropped(message) = &step.cause
            && is_about(message, zxid)
        {
            self.arrivals.push(step.id.0);
        }
        if let Cause::Synced { records, .. } = &step.cause
            && records.iter().any(|record| record.zxid() == zxid)
        {
            done.push((
                StationKind::Forced,
                text!("{server}: on disk", "{server} 已落盘"; server),
            ));
        }
        for outcome in &step.outcomes {
            done.extend(station(outcome, zxid, server, world));
        }
        done.retain(|(kind, _)| *kind != StationKind::Committed || commits(step, zxid));
        if cuts(step, zxid) {
            done.push((
                StationKind::Cut,
                text!("{server} cuts it off", "{server} 将其截断"; server),
            ));
        }
        self.station(step.id.0, done);
    }

    /// Records that from `step` on, the snapshot of `server` that is named after the zxid `file` contains the write.
    pub fn snapshot(&mut self, step: u64, server: ServerId, file: Zxid) {
        let file = format!("snapshot.{:x}", file.0);
        let text = text!("in {file} of {server}", "{server} 的 {file} 包含它"; file, server);
        self.station(step, vec![(StationKind::Snapshot, text)]);
    }

    /// Records that from `step` on, the backup `name` contains the write.
    pub fn backup(&mut self, step: u64, name: &str) {
        let text = text!("in backup {name}", "备份 {name} 包含它"; name);
        self.station(step, vec![(StationKind::Backup, text)]);
    }

    fn station(&mut self, step: u64, mut done: Vec<(StationKind, Text)>) {
        done.dedup();
        let Some(kind) = done.iter().map(|(kind, _)| *kind).max() else {
            return;
        };
        self.stations.push(Station {
            step,
            kind,
            text: Text::joined(done.into_iter().map(|(_, text)| text), ", ", "，"),
        });
    }
}

fn station(
    outcome: &Outcome,
    zxid: Zxid,
    s: ServerId,
    world: &World,
) -> Option<(StationKind, Text)> {
    let number = Zx::from(zxid);
    Some(match outcome {
        Outcome::Effect(Effect::Propose(record)) if record.zxid() == zxid => (
            StationKind::Proposed,
            text!("{s} proposes {number}", "{s} 发出提案 {number}"; s, number),
        ),
        Outcome::Effect(Effect::Append { record, .. }) if record.zxid() == zxid => (
            StationKind::Written,
            text!("{s} adds it to its log", "{s} 写入日志"; s),
        ),
        Outcome::Effect(Effect::Decide(Decision::QuorumOfAcks { zxid: z, acks })) if *z == zxid => {
            (
                StationKind::Committed,
                text!("{acks} ACKs: {s} commits", "{acks} 个 ACK，{s} 提交"; acks = acks.len(), s),
            )
        }
        Outcome::Effect(Effect::Apply(record)) if record.zxid() == zxid => {
            (StationKind::Applied, text!("{s} applies it", "{s} 应用"; s))
        }
        Outcome::Sent(message) if is_ack(message, zxid) => {
            (StationKind::Forced, text!("ACK", "回复 ACK"))
        }
        Outcome::Told { client, txn, .. } if *txn == Some(zxid) => {
            let name = name(End::Client(*client), world);
            (
                StationKind::Told,
                text!("{name} gets the answer", "{name} 收到响应"; name),
            )
        }
        _ => return None,
    })
}

fn is_request(message: &Message) -> bool {
    matches!(
        &message.payload,
        Payload::Peer(Packet::Request { .. }) | Payload::ToServer(ClientPacket::Request { .. })
    )
}

/// Votes and pings carry a zxid too, but they do nothing for that write.
fn is_about(message: &Message, zxid: Zxid) -> bool {
    let is_broadcast = matches!(
        &message.payload,
        Payload::Peer(
            Packet::Proposal(_) | Packet::Ack { .. } | Packet::Commit { .. } | Packet::Inform(..)
        )
    );
    is_broadcast && message.payload.zxid() == Some(zxid)
}

fn is_ack(message: &Message, zxid: Zxid) -> bool {
    matches!(&message.payload, Payload::Peer(Packet::Ack { zxid: z }) if *z == zxid)
}

/// Whether the step truncates this write from the server's log.
fn cuts(step: &Step, zxid: Zxid) -> bool {
    let had = step.before.is_some_and(|status| status.logged >= zxid);
    had && step.outcomes.iter().any(|outcome| match outcome {
        Outcome::Effect(Effect::Decide(Decision::Truncated { to })) => *to < zxid,
        _ => false,
    })
}
