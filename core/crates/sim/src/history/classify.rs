//! The importance and the topic of each step, defined once for all code that filters or ranks steps. The diagram shows which
//! features use the classification, with their crates in parentheses.
//!
//! ```text
//!   Decision, Outcome, Cause ──table──► Topic, Weight ──► step sizes, playback     (lab)
//!                                                    ──► list of events, breakpoints (lab)
//!                                                    ──► the order of sentences      (view)
//! ```
//! Background steps are routine activity: pings and their replies, timers that only trigger another ping,
//! the pieces of a running snapshot, and connections opening. The classification never depends on language
//! or screen size.
//!
//! No match here has a wildcard arm, so a new decision or outcome does not compile until it is classified.

use crate::protocol::zab::packet::Packet;
use crate::protocol::zab::state::Status;
use crate::protocol::{ClientPacket, Decision, Effect, ServerPacket};
use crate::world::client::PING_XID;
use crate::world::{
    Actor, Cause, Command, Message, Outcome, Payload, RecipeState, Step, VaultEvent,
};

/// The importance of an event, from lowest to highest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Weight {
    /// Routine activity that also happens in an idle ensemble, such as a ping.
    #[default]
    Background,
    /// An event that changes nothing, such as a server keeping its vote or an ACK arriving too late.
    Detail,
    /// An ordinary action of a server or a client.
    Event,
    /// A server or a write enters another phase.
    Phase,
    /// A major event of the run.
    Milestone,
}

/// The topic by which a reader can filter steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Topic {
    /// Leader election, and the synchronisation of the other servers with the leader.
    Election,
    /// The path of a write: proposal, ACK, commit.
    Write,
    /// Clients: requests, answers, sessions.
    Client,
    /// Files being written, fsynced, truncated, lost or copied.
    Disk,
    /// What the user does to machines and links.
    Fault,
}

/// An event at which a breakpoint can stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Milestone {
    /// A leader is established.
    Leader,
    /// A quorum agreed on a new epoch.
    Epoch,
    /// The ensemble no longer has a quorum that serves clients.
    QuorumLost,
    /// A quorum of servers is serving clients under one leader.
    QuorumBack,
    /// A server truncated its log.
    Truncated,
    /// The leader expired a session.
    Expired,
    SnapshotBegun,
    /// A snapshot is complete.
    SnapshotDone,
    /// A server's tree or files were replaced from a backup.
    Restored,
}

/// The classification of one cause or outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Classification {
    pub topic: Topic,
    pub weight: Weight,
    /// The kind of breakpoint that this cause or outcome triggers, if any.
    pub milestone: Option<Milestone>,
}

const fn class(topic: Topic, weight: Weight) -> Classification {
    Classification {
        topic,
        weight,
        milestone: None,
    }
}

const fn named(topic: Topic, milestone: Milestone) -> Classification {
    Classification {
        topic,
        weight: Weight::Milestone,
        milestone: Some(milestone),
    }
}

/// The class of a decision.
pub const fn decision(decision: &Decision) -> Classification {
    use Topic::{Client, Disk, Election, Write};
    use Weight::{Detail, Event, Phase};
    match decision {
        Decision::KeptVote { .. } | Decision::IgnoredOldRound { .. } | Decision::RepeatedVote => {
            class(Election, Detail)
        }
        Decision::AdoptedVote { .. }
        | Decision::BetterVoteCame { .. }
        | Decision::TooFewVotes { .. }
        | Decision::NamedOldLeader { .. } => class(Election, Event),
        Decision::StartedRound { .. }
        | Decision::JoinedRound { .. }
        | Decision::QuorumOfVotes { .. }
        | Decision::Elected { .. }
        | Decision::JoinedEstablished { .. }
        | Decision::ProposedEpoch { .. }
        | Decision::AcceptedEpoch { .. }
        | Decision::AcceptedEpochAgain { .. }
        | Decision::RefusedEpoch { .. }
        | Decision::NeedsSnap
        | Decision::AckedNewLeader { .. }
        | Decision::Serving => class(Election, Phase),
        Decision::FollowerAhead { .. }
        | Decision::PlannedSync { .. }
        | Decision::LoadedSnap { .. }
        | Decision::WentLooking { .. }
        | Decision::DroppedLearner { .. }
        | Decision::NamedSuccessor { .. }
        | Decision::LearnerHasNewerMembers { .. }
        | Decision::CounterUsedUp => class(Election, Weight::Milestone),
        Decision::NotedMembers { .. }
        | Decision::DroppedMembers { .. }
        | Decision::ActivatedMembers { .. }
        | Decision::SkippedElection { .. } => class(Election, Phase),
        Decision::ServesReadOnly => class(Client, Weight::Milestone),
        Decision::RefusedReadOnly { .. } | Decision::LocalSession { .. } => class(Client, Event),
        Decision::EpochAgreed { .. } => named(Election, Milestone::Epoch),
        Decision::Established { .. } => named(Election, Milestone::Leader),
        Decision::Truncated { .. } => named(Election, Milestone::Truncated),
        Decision::QuorumOfAcks { .. } => class(Write, Weight::Milestone),
        Decision::LateAck { .. } => class(Write, Detail),
        Decision::GroupCommit { .. } => class(Write, Event),
        Decision::ForwardedWrite { .. } => class(Client, Detail),
        Decision::FailedRequest { .. } | Decision::SessionRevalidated { .. } => {
            class(Client, Event)
        }
        Decision::RefusedStaleServer { .. } => class(Client, Phase),
        Decision::ExpiredSession { .. } => named(Client, Milestone::Expired),
        Decision::TooBusyToSnap | Decision::DiskRefused => class(Disk, Event),
        Decision::Recovered { .. } | Decision::FreshDisk { .. } | Decision::Purged { .. } => {
            class(Disk, Phase)
        }
        Decision::SnapshotBegun { .. } => named(Disk, Milestone::SnapshotBegun),
        Decision::SnapshotDone { .. } => named(Disk, Milestone::SnapshotDone),
        Decision::Restored { .. } => named(Disk, Milestone::Restored),
    }
}

/// The class of one outcome of a step.
pub fn outcome(outcome: &Outcome) -> Classification {
    use Topic::{Client, Disk, Fault};
    use Weight::{Background, Event, Phase};
    match outcome {
        Outcome::Effect(effect) => of_effect(effect),
        Outcome::Refused(_) => class(Disk, Event),
        Outcome::Sent(message) | Outcome::Lost(message) | Outcome::Struck { message, .. } => {
            of_message(message)
        }
        Outcome::Died { lost: None, .. } => class(Fault, Weight::Milestone),
        Outcome::Died { lost: Some(_), .. } => class(Disk, Weight::Milestone),
        Outcome::Told { txn, .. } => class(Client, if txn.is_some() { Phase } else { Event }),
        Outcome::Unknown { entries, .. } => class(
            Client,
            match entries.is_empty() {
                true => Background,
                false => Weight::Milestone,
            },
        ),
        Outcome::Expired { entries, .. } => class(
            Client,
            if entries.is_empty() {
                Background
            } else {
                Phase
            },
        ),
        Outcome::Notified { .. } | Outcome::TurnedAway { .. } | Outcome::GaveUpSession { .. } => {
            class(Client, Event)
        }
        Outcome::Recipe { standing, .. } => class(Client, recipe(standing.state)),
        Outcome::Stored { token, highest, .. } => class(
            Client,
            match highest.is_some_and(|highest| *token < highest) {
                true => Weight::Milestone,
                false => Phase,
            },
        ),
        Outcome::Vault(VaultEvent::CopiedBack { .. } | VaultEvent::Restored { .. }) => {
            named(Disk, Milestone::Restored)
        }
        Outcome::Vault(event) => class(
            Disk,
            match event.is_progress() {
                true => Event,
                false => Weight::Milestone,
            },
        ),
    }
}

const fn of_effect(effect: &Effect) -> Classification {
    use Topic::{Client, Disk, Election, Fault, Write};
    use Weight::{Background, Event, Phase};
    match effect {
        Effect::Decide(decided) => decision(decided),
        Effect::Propose(_) | Effect::Commit(_) | Effect::Apply(_) => class(Write, Phase),
        Effect::Append { .. } => class(Disk, Event),
        Effect::Halt(_) => class(Fault, Weight::Milestone),
        Effect::Write(_) | Effect::Sync { .. } | Effect::SaveMembers(_) => class(Disk, Background),
        Effect::ToClient { .. } | Effect::CloseClient { .. } => class(Client, Background),
        // These effects count as background. A message that is sent is classified separately, as `Outcome::Sent`.
        Effect::Connect(_)
        | Effect::Close(_)
        | Effect::Send { .. }
        | Effect::Arm { .. }
        | Effect::Disarm(_) => class(Election, Background),
    }
}

/// The class of a message that is sent, lost, or arrives.
fn of_message(message: &Message) -> Classification {
    let weight = match is_background_message(&message.payload) {
        true => Weight::Background,
        false => Weight::Event,
    };
    let topic = match &message.payload {
        Payload::ToServer(_) | Payload::ToClient(_) => Topic::Client,
        Payload::Peer(packet) => match packet {
            Packet::Request { .. }
            | Packet::Proposal(_)
            | Packet::Ack { .. }
            | Packet::Commit { .. }
            | Packet::Inform(..)
            | Packet::Gossip(_)
            | Packet::Stamped(_) => Topic::Write,
            Packet::Revalidate { .. } | Packet::Revalidated { .. } | Packet::Sync { .. } => {
                Topic::Client
            }
            Packet::Notification { .. }
            | Packet::FollowerInfo { .. }
            | Packet::ObserverInfo { .. }
            | Packet::LeaderInfo { .. }
            | Packet::AckEpoch { .. }
            | Packet::Diff { .. }
            | Packet::Trunc { .. }
            | Packet::Snap { .. }
            | Packet::NewLeader { .. }
            | Packet::UpToDate
            | Packet::Ping { .. }
            | Packet::PingReply { .. } => Topic::Election,
        },
    };
    class(topic, weight)
}

/// The importance of a recipe (a client program such as a lock) entering this state. Gaining or losing a lock or the leadership
/// matters most.
pub const fn recipe(state: RecipeState) -> Weight {
    match state {
        RecipeState::Starting | RecipeState::Leaving => Weight::Event,
        RecipeState::Waiting
        | RecipeState::Following
        | RecipeState::Producing
        | RecipeState::Taking
        | RecipeState::Watching
        | RecipeState::Member
        | RecipeState::Done => Weight::Phase,
        RecipeState::Holding
        | RecipeState::Leading
        | RecipeState::Inside
        | RecipeState::Doubting
        | RecipeState::Lost
        | RecipeState::Failed => Weight::Milestone,
    }
}

/// The class of a step's cause, without regard to the step's outcomes.
fn cause(step: &Step) -> Classification {
    use Topic::{Client, Disk, Election, Fault};
    use Weight::{Background, Event};
    match &step.cause {
        Cause::Command(command) if matches!(&**command, Command::Outside { action, .. } if action.is_ping()) => {
            class(Client, Background)
        }
        Cause::Command(command) if is_asked_of_client(command) => class(Client, Event),
        Cause::Command(_) => class(Fault, Weight::Milestone),
        Cause::Delivered(message) | Cause::Dropped(message) => of_message(message),
        Cause::Synced { records, .. } => class(
            Disk,
            if records.is_empty() {
                Background
            } else {
                Event
            },
        ),
        // Progress in the transfer of a large message causes a step at both the sender and the receiver. Only the receiver's step
        // counts as an event.
        Cause::Passes(message) if step.actor == Actor::from(message.to) => class(Election, Event),
        Cause::Passes(_) => class(Election, Background),
        Cause::DiskFailed => class(Disk, Weight::Milestone),
        Cause::Operator => class(Disk, Event),
        Cause::Boot | Cause::Closed(_) => class(Election, Event),
        Cause::Timer(_) | Cause::LinkUp(_) | Cause::Opened(_) => class(Election, Background),
        Cause::ClientDisconnected(_) => class(Client, Event),
        Cause::ClientConnected | Cause::ClientTimer | Cause::ProgramWake => {
            class(Client, Background)
        }
    }
}

/// Whether the command creates a client or makes it send a request. All other commands are classified as faults.
const fn is_asked_of_client(command: &Command) -> bool {
    matches!(
        command,
        Command::Client { .. } | Command::Invoke { .. } | Command::Outside { .. }
    )
}

/// The classes of a step's cause and of all its outcomes.
pub fn classes(step: &Step) -> impl Iterator<Item = Classification> {
    let outcomes = step.outcomes.iter().map(outcome);
    std::iter::once(cause(step)).chain(outcomes)
}

/// How much a step matters.
pub fn weight(step: &Step) -> Weight {
    let place = |status: Option<Status>| status.map(|s| (s.role, s.phase, s.leader, s.current));
    let moved = match place(step.before) == place(step.after) {
        true => Weight::Background,
        false => Weight::Phase,
    };
    classes(step)
        .map(|class| class.weight)
        .fold(moved, Ord::max)
}

/// Whether the step would also happen in an idle ensemble.
pub fn is_background(step: &Step) -> bool {
    weight(step) == Weight::Background
}

/// Whether the message is only a heartbeat.
pub fn is_background_message(payload: &Payload) -> bool {
    match payload {
        Payload::Peer(packet) => matches!(packet, Packet::Ping { .. } | Packet::PingReply { .. }),
        Payload::ToServer(ClientPacket::Request { cxid, .. })
        | Payload::ToClient(ServerPacket::Reply { cxid, .. }) => *cxid == PING_XID,
        Payload::ToServer(_) | Payload::ToClient(_) => false,
    }
}
