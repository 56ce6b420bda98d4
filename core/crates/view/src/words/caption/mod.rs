//! Captions: the sentences that describe a step.
//!
//! A `Step` becomes a list of [`Caption`]s, and each caption becomes a [`Phrase`]. The matches are exhaustive and have
//! both languages side by side, so a new event or decision does not compile without its sentence. The same sentence is
//! used as the caption, in the event list and for screen readers.
//!
//! Style: write simple sentences that start with something visible on screen, such as a server. Keep packet names in English.

mod answer;
pub mod breach;
mod change;
mod clause;
mod client;
mod command;
pub(crate) mod decision;
mod event;
mod from_step;
mod members;
mod outside;
mod recipe;
mod request;
pub mod source;
mod vault;

use std::sync::Arc;

pub(crate) use super::names::{NAMED_MAX, SubjectNames};
pub(crate) use change::phase;
pub use change::{change, role};
pub use clause::clause;
pub(crate) use client::after_renewal;
pub(crate) use event::{halt_parts, halt_reason as halted, moment, znodes};
pub use from_step::captions;
pub use members::member_list;
pub(crate) use members::{added, edited, lists_differ};
pub(crate) use recipe::state as recipe_state;
pub(crate) use request::{
    answered, is_within, refusal, replied, request_in_full, subject, transaction, watch_of,
    with_watch_result,
};
pub use request::{deleted, request, watch_result};
pub(crate) use vault::{policy, stopped, time};

use crate::facts::watching::RenewedWatches;
use crate::words::value;
use zablab_sim::history::classify::{self, Weight};
use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::protocol::{Decision, HaltReason, Protocol, Timer};
use zablab_sim::world::{
    Command, CrashKind, CrashPoint, Endpoint, Obstacle, Recipe, Running, Standing, VaultEvent,
    World,
};
use zablab_store::base::{ServerId, Text};
use zablab_store::model::{ErrorCode, WatchEvent, Zx, Zxid};
use zablab_store::phrase::{Phrase, ToPhrase};

/// One thing that happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Caption {
    /// A user's command that has no more specific caption.
    Command(Arc<Command>),
    Died {
        server: ServerId,
        kind: CrashKind,
        /// The protocol step at which the crash was scheduled to happen, such as "after the fsync", if any.
        point: Option<CrashPoint>,
        /// The number of bytes that the server's disk lost.
        lost: u64,
        /// Bytes that no fsync had covered and that survived by chance.
        kept: u64,
        /// Whether the last surviving write is torn.
        torn: bool,
        /// The number of file creations, renames and deletions that were rolled back.
        undone: usize,
    },
    /// A process exited by itself.
    Halted(ServerId, HaltReason),
    /// Messages on the wire were lost.
    Lost(Vec<MessageRef>),
    Booted(ServerId),
    /// The connection over which two servers exchange election votes is up.
    LinkUp(ServerId, ServerId),
    /// A connection between a leader and a follower or observer was opened.
    Opened(ServerId, ServerId),
    /// A connection between a leader and a follower or observer was closed or broke.
    Closed(ServerId, ServerId),
    /// Part of a SNAP has been transferred.
    Passes {
        from: ServerId,
        to: ServerId,
        percent: u8,
        /// Whether the server that acts in this step is the sender of the SNAP, rather than its receiver.
        sent: bool,
    },
    Received(MessageRef),
    /// A message arrived at a server or client that had already closed the connection.
    Dropped(MessageRef),
    /// A timer expired, and no more specific caption applies.
    TimerFired(ServerId, Timer),
    /// A heartbeat is due, but there is no other server to ping.
    TickedAlone(ServerId),
    /// A server sends its vote.
    Voted(ServerId, Vote),
    /// The first server is an observer, which has no vote. From the votes that it has received, it expects the second server to
    /// lead.
    Expects(ServerId, ServerId),
    /// The first server has finished its election, and tells a LOOKING server that the second server is the leader. The two
    /// ids may be the same.
    NamedLeader(ServerId, ServerId),
    /// A leader assigns a zxid to a write and proposes it.
    Proposed {
        leader: ServerId,
        zxid: Zxid,
        /// The request in short, like `create /orders/2`.
        what: Phrase,
        /// Whether the run uses a leaderless protocol, in which each server assigns zxids itself.
        alone: bool,
    },
    /// A server appends to its log.
    Appended(ServerId, TxnRange),
    /// An fsync of log records finished.
    Forced(ServerId, TxnRange),
    /// An fsync finished that covered no log records.
    ForcedFile(ServerId),
    /// A server acknowledges records.
    Acked {
        server: ServerId,
        /// The server that receives the ACK. A leader sends its own ACK to itself.
        leader: ServerId,
        run: TxnRange,
    },
    /// The ACKs for a proposal have reached a quorum.
    Quorum {
        zxid: Zxid,
        /// The number of acknowledgements.
        acks: usize,
        /// The total number of voters.
        voters: usize,
        /// The protocol, which decides how many acknowledgements are enough.
        protocol: Protocol,
    },
    /// Replaces [`Self::Quorum`] in a run that allows reconfiguration. A step does not record how many voters there were, so this
    /// caption names the servers that acknowledged instead of saying "2 of 3".
    QuorumOf {
        zxid: Zxid,
        acks: Vec<ServerId>,
        rule: QuorumRule,
    },
    /// A leader commits a `reconfig`.
    Activated {
        leader: ServerId,
        zxid: Zxid,
    },
    Committed {
        leader: ServerId,
        run: TxnRange,
        /// Whether the ensemble has observers, which learn of the commit through INFORM.
        observers: bool,
    },
    /// A server applies transactions to its data tree.
    Applied(ServerId, TxnRange),
    /// A server answers a client.
    Answered {
        server: ServerId,
        client: String,
        zxid: Option<Zxid>,
        error: ErrorCode,
    },
    /// A client receives the reply to a request.
    Told {
        client: String,
        /// The request in short form, such as `create /orders/2`.
        request: String,
        server: ServerId,
        zxid: Option<Zxid>,
        error: ErrorCode,
        /// The reply's body in a few words, such as the data that was read. `None` if it has nothing worth showing.
        answer: Option<Text>,
    },
    /// A client lost its connection, so the outcome of these requests is unknown.
    Unknown {
        client: String,
        requests: Vec<String>,
    },
    /// A client's session ended before the client had sent these requests.
    NeverSent {
        client: String,
        requests: Vec<String>,
    },
    /// A client gives up requests that it could not send, because no server accepted its connection.
    NoServer {
        client: String,
        requests: Vec<String>,
    },
    /// A client fails to establish a session with a server.
    TurnedAway {
        client: String,
        server: ServerId,
        why: Obstacle,
        /// The server that the client will try next.
        next: ServerId,
    },
    /// A client registers its watches again after reconnecting.
    WatchesAgain {
        client: String,
        server: ServerId,
        watches: RenewedWatches,
    },
    /// A client receives a watch event.
    Notified {
        client: String,
        event: Arc<WatchEvent>,
    },
    /// A client's recipe changed its state.
    Recipe {
        client: String,
        recipe: Recipe,
        path: String,
        /// The new state.
        standing: Standing,
    },
    /// A client wrote to the external store, a resource outside ZooKeeper that clients protect with a lock.
    Stored {
        client: String,
        /// The fencing token that the client presented.
        token: Zxid,
        /// A higher token that the store had already seen.
        newer: Option<Zxid>,
        /// Whether the store accepted the write.
        accepted: bool,
    },
    /// A backup or restore made progress.
    Vault(VaultEvent),
    /// A timer of a client's recipe expired.
    Woke(String),
    /// A client issues a request.
    Asked {
        client: String,
        /// The request in short form, such as `create /orders/2`.
        request: String,
        /// The server that the request is sent to, or `None` if the client is not connected.
        server: Option<ServerId>,
    },
    /// A client tries to connect to a server.
    Dialled {
        client: String,
        server: ServerId,
    },
    /// A client has a session.
    Connected {
        client: String,
        server: ServerId,
        kind: SessionKind,
    },
    /// A client was told that its session is over.
    Expired(String),
    /// A client's connection is gone.
    Disconnected(String),
    /// A client looks for a server and reaches none.
    Stranded(String),
    /// An outside client has stayed away for longer than its session timeout.
    Absent {
        client: String,
        has_expired: bool,
    },
    /// A client sends a ping.
    Pinged(Endpoint),
    /// A heartbeat arrived.
    HeardPing {
        /// The receiver of the ping.
        to: Endpoint,
        from: Endpoint,
    },
    /// A disk refused a write.
    DiskFailed(ServerId),
    /// A server's decision.
    Decided(ServerId, Decision),
    /// Like [`Self::Decided`], in a run whose quorum rule is weakened so that exactly half of the voters is enough.
    DecidedByHalf(ServerId, Decision),
    /// Replaces [`Self::Told`] when an `exists` request has found its znode.
    Exists {
        client: String,
        request: String,
        server: ServerId,
        czxid: Zxid,
        version: i32,
    },
    /// A client ends its session by itself, because it has heard from no server for too long.
    GaveUpSession(String),
}

/// The session that a server confirms to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SessionKind {
    New,
    Kept,
    ReadOnly,
}

/// Why the ACKs of a proposal are enough.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuorumRule {
    Majority,
    /// The ACKs are from a majority of both the old and the new member list.
    BothLists,
    /// The run uses a protocol other than ZAB, or a weakened quorum rule: half of the voters is enough, or observers count too.
    Other,
}

/// A range of consecutive transactions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TxnRange {
    pub first: Zxid,
    pub last: Zxid,
    pub count: usize,
}

/// The parts of a message that a sentence names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageRef {
    pub from: Endpoint,
    pub to: Endpoint,
    /// The packet type in capitals, or the text of a client's request.
    pub word: String,
    pub zxid: Option<Zxid>,
}

/// The state of a client's recipe as a sentence.
pub fn recipe_phrase(client: &str, running: &Running) -> Phrase {
    recipe::sentence(
        &Phrase::client(client),
        running.recipe,
        &running.path,
        &running.standing,
    )
}

impl ToPhrase for Caption {
    fn phrase(&self) -> Phrase {
        event::sentence(self)
    }
}

impl Caption {
    /// The caption of a decision, worded for this world's quorum rule.
    pub(crate) fn decided(world: &World, server: ServerId, decision: &Decision) -> Self {
        match crate::facts::members::quorum::half_decides(world) {
            true => Self::DecidedByHalf(server, decision.clone()),
            false => Self::Decided(server, decision.clone()),
        }
    }

    pub fn text(&self) -> Text {
        self.phrase().text()
    }

    /// The caption in a few words, as the label of a mark on the timeline. A caption without a short form gives its whole
    /// sentence.
    pub fn short(&self) -> Text {
        match self {
            Self::Died {
                server,
                kind: CrashKind::Power,
                ..
            } => text!("{server} loses power", "{server} 断电"; server),
            Self::Died { server, .. } => {
                text!("{server} dies", "{server} 进程退出"; server)
            }
            Self::Command(command) => command::short(command).text(),
            _ => self.text(),
        }
    }

    /// The importance of the caption. For a decision or a recipe, [`classify`] supplies it.
    pub(crate) fn weight(&self) -> Weight {
        match self {
            Self::TimerFired(..) | Self::TickedAlone(_)
            | Self::Pinged(_)
            | Self::HeardPing { .. }
            | Self::LinkUp(..)
            | Self::ForcedFile(_)
            | Self::Woke(_)
            | Self::Dropped(_) => Weight::Background,
            Self::Received(_)
            | Self::Voted(..)
            | Self::NamedLeader(..)
            | Self::Opened(..)
            | Self::Dialled { .. }
            | Self::Answered { .. }
            | Self::Disconnected(_)
            | Self::Absent { .. }
            | Self::Stranded(_) => Weight::Detail,
            Self::Decided(_, decision) | Self::DecidedByHalf(_, decision) => classify::decision(decision).weight,
            Self::Recipe { standing, .. } => classify::recipe(standing.state),
            Self::Vault(event) if event.is_progress() => Weight::Detail,
            // The copy finished in the same step as the user's command, whose caption already describes it.
            Self::Vault(event) if event.is_at_once() => Weight::Event,
            Self::Stored {
                newer: None,
                accepted: true,
                ..
            }
            | Self::Command(_)
            | Self::Lost(_)
            | Self::Passes { .. }
            | Self::Booted(_)
            | Self::Closed(..)
            | Self::Expects(..)
            | Self::Proposed { .. }
            | Self::Appended(..)
            | Self::Forced(..)
            | Self::Acked { .. }
            // A quorum ranks low so that the commit, which happens in the same step, becomes the step's main caption.
            | Self::Quorum { .. }
            | Self::QuorumOf { .. }
            | Self::Applied(..)
            | Self::Told { .. }
            | Self::Exists { .. }
            | Self::Notified { .. }
            | Self::NeverSent { .. }
            | Self::TurnedAway { .. }
            | Self::WatchesAgain { .. }
            | Self::Asked { .. }
            | Self::Connected { .. } => Weight::Event,
            Self::Stored { .. }
            | Self::Vault(_)
            | Self::Died { .. }
            | Self::Halted(..)
            | Self::Committed { .. }
            | Self::Activated { .. }
            | Self::Unknown { .. }
            | Self::NoServer { .. }
            | Self::Expired(_)
            | Self::GaveUpSession(_)
            | Self::DiskFailed(_) => Weight::Milestone,
        }
    }
}

/// The most important caption. The first wins a tie.
pub fn main(said: &[Caption]) -> Option<&Caption> {
    said.get(place_of_main(said))
}

/// The index of the most important caption, or 0 if there are no captions.
pub(crate) fn place_of_main(said: &[Caption]) -> usize {
    let most = said.iter().map(Caption::weight).max();
    let mut said = said.iter();
    said.position(|caption| Some(caption.weight()) == most)
        .unwrap_or(0)
}

/// If a partition cuts one server or client off from all others, returns that endpoint and the others.
fn alone(groups: &[Vec<Endpoint>]) -> Option<(&Endpoint, &[Endpoint])> {
    match groups {
        [others, one] | [one, others] if one.len() == 1 && others.len() > 1 => {
            Some((one.first()?, others))
        }
        _ => None,
    }
}

/// Short text in quotes, or a few bytes in hexadecimal. Other data is shown as its size.
fn quoted(data: &[u8]) -> String {
    const LENGTH_MAX: usize = 40;
    match value::as_text(data) {
        Some(text) if text.chars().count() <= LENGTH_MAX => format!("{text:?}"),
        None if data.len() <= LENGTH_MAX => value::hex(data, LENGTH_MAX),
        _ => format!("{} B", data.len()),
    }
}

impl TxnRange {
    pub const fn one(zxid: Zxid) -> Self {
        Self {
            first: zxid,
            last: zxid,
            count: 1,
        }
    }

    /// Extends the range by one transaction.
    #[must_use]
    pub const fn then(self, zxid: Zxid) -> Self {
        Self {
            last: zxid,
            count: self.count + 1,
            ..self
        }
    }
}

/// A zxid as the argument of a sentence.
pub(crate) const fn z(zxid: Zxid) -> Zx {
    zxid.on_page()
}

#[cfg(test)]
mod tests {
    use super::*;
    use zablab_store::model::Epoch;

    fn texts(caption: &Caption) -> [String; 2] {
        let text = caption.text();
        [text.en, text.zh]
    }

    #[test]
    fn the_sentences_of_the_catalogue() {
        let zxid = Zxid::new(Epoch(1), 3);
        let (s1, s2) = (ServerId(1), ServerId(2));
        let of = |caption: Caption| texts(&caption);
        assert_eq!(
            of(Caption::Forced(s2, TxnRange::one(zxid))),
            [
                "The disk of S2 reports that e1·3 is stored.",
                "S2 的磁盘报告 e1·3 已落盘。"
            ]
        );
        assert_eq!(
            of(Caption::Quorum {
                zxid,
                acks: 2,
                voters: 3,
                protocol: Protocol::Zab
            }),
            [
                "ACKs for e1·3 are in from 2 of 3 voters: a majority.",
                "已收到 3 台投票服务器中 2 台对 e1·3 的 ACK，过半。"
            ]
        );
        assert_eq!(
            of(Caption::Committed {
                leader: s1,
                run: TxnRange::one(zxid),
                observers: true
            }),
            [
                "S1 commits e1·3. Followers get COMMIT, observers get INFORM.",
                "S1 提交 e1·3，向 Follower 发送 COMMIT，向 Observer 发送 INFORM。"
            ]
        );
    }

    #[test]
    fn a_run_of_several_names_its_ends() {
        let z = |counter| Zxid::new(Epoch(2), counter);
        let run = TxnRange::one(z(1)).then(z(2)).then(z(3));
        let caption = Caption::Applied(ServerId(1), run);
        assert_eq!(caption.text().en, "S1 applies e2·1 to e2·3.");
    }
}
