//! What a step is worth, and what it is about: one table for all who sort steps.
//!
//! ```text
//!   Decision, Outcome, Cause ──table──► Topic, Weight ──► step sizes, playback     (lab)
//!                                                    ──► list of events, breakpoints (lab)
//!                                                    ──► columns of the space-time view
//!                                                    ──► the order of sentences      (view)
//! ```
//! Background is what happens while nothing happens: pings and their answers, timers that end in another
//! ping, the pieces of a running snapshot, connections that open. It never depends on language or screen.
//!
//! No match here has an arm for "all others": whoever adds a decision or an outcome is asked what it is worth.

use crate::protocol::zab::packet::Packet;
use crate::protocol::zab::state::Status;
use crate::protocol::{ClientPacket, Decision, Effect, ServerPacket};
use crate::world::client::PING_XID;
use crate::world::{
    Actor, Cause, Command, Message, Outcome, Payload, RecipeState, Step, VaultEvent,
};

/// How much something matters, from least to most.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Weight {
    /// It would happen if nothing happened.
    #[default]
    Background,
    /// It changes nothing: a vote that is kept, an ACK that comes too late.
    Detail,
    /// Somebody does something.
    Event,
    /// A server stands elsewhere, or a write does.
    Phase,
    /// What a run is remembered for.
    Milestone,
}

/// What something is about, as a reader would ask for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Topic {
    /// Who leads, and how the others are brought up to date.
    Election,
    /// The path of a write: proposal, ACK, commit.
    Write,
    /// Clients: requests, answers, sessions.
    Client,
    /// Files: written, forced, cut, lost, copied.
    Disk,
    /// What the user does to machines and links.
    Fault,
}

/// A turn of a run that a breakpoint can name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Milestone {
    /// A leader is established.
    Leader,
    /// A quorum agreed on a new epoch.
    Epoch,
    /// No quorum serves any more.
    QuorumLost,
    /// A quorum serves under one leader.
    QuorumBack,
    /// A server cut its log.
    Truncated,
    /// The leader gave up a session.
    Expired,
    /// A snapshot began.
    SnapshotBegun,
    /// A snapshot is complete.
    SnapshotDone,
    /// Another tree, or the files of a backup, took the place of a server's own.
    Restored,
}

/// What the table says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Class {
    /// What it is about.
    pub topic: Topic,
    /// How much it matters.
    pub weight: Weight,
    /// The breakpoint that it meets.
    pub milestone: Option<Milestone>,
}

const fn class(topic: Topic, weight: Weight) -> Class {
    Class {
        topic,
        weight,
        milestone: None,
    }
}

const fn named(topic: Topic, milestone: Milestone) -> Class {
    Class {
        topic,
        weight: Weight::Milestone,
        milestone: Some(milestone),
    }
}

/// The class of a decision.
pub const fn decision(decision: &Decision) -> Class {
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
        | Decision::CounterUsedUp => class(Election, Weight::Milestone),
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

/// The class of what came of a step.
pub fn outcome(outcome: &Outcome) -> Class {
    use Topic::{Client, Disk, Fault};
    use Weight::{Background, Event, Phase};
    match outcome {
        Outcome::Effect(effect) => of_effect(effect),
        Outcome::Refused(_) => class(Disk, Event),
        Outcome::Sent(message) | Outcome::Lost(message) => of_message(message),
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
        Outcome::Notified { .. } | Outcome::TurnedAway { .. } => class(Client, Event),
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

const fn of_effect(effect: &Effect) -> Class {
    use Topic::{Client, Disk, Election, Fault, Write};
    use Weight::{Background, Event, Phase};
    match effect {
        Effect::Decide(decided) => decision(decided),
        Effect::Propose(_) | Effect::Commit(_) | Effect::Apply(_) => class(Write, Phase),
        Effect::Append { .. } => class(Disk, Event),
        Effect::Halt(_) => class(Fault, Weight::Milestone),
        Effect::Write(_) | Effect::Sync { .. } => class(Disk, Background),
        Effect::ToClient { .. } | Effect::CloseClient { .. } => class(Client, Background),
        // What is sent is an outcome of its own.
        Effect::Connect(_)
        | Effect::Close(_)
        | Effect::Send { .. }
        | Effect::Arm { .. }
        | Effect::Disarm(_) => class(Election, Background),
    }
}

/// The class of a message that is sent, lost, or arrives.
fn of_message(message: &Message) -> Class {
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
            | Packet::Inform(_)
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

/// How much it matters that a recipe comes to stand so: to hold, to lead and to lose it is what it is about.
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

/// The class of a step's cause by itself.
fn cause(step: &Step) -> Class {
    use Topic::{Client, Disk, Election, Fault};
    use Weight::{Background, Event};
    match &step.cause {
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
        // Both ends notice the same bytes; told once is enough.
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

/// What a client is made to do is the client's; everything else happens to the ensemble.
const fn is_asked_of_client(command: &Command) -> bool {
    matches!(command, Command::Client { .. } | Command::Invoke { .. })
}

/// The classes of a step's cause and of all that came of it.
pub fn classes(step: &Step) -> impl Iterator<Item = Class> {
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

/// True for a step that would happen if nothing happened.
pub fn is_background(step: &Step) -> bool {
    weight(step) == Weight::Background
}

/// True for a message by which somebody only says that it is alive.
pub fn is_background_message(payload: &Payload) -> bool {
    match payload {
        Payload::Peer(packet) => matches!(packet, Packet::Ping { .. } | Packet::PingReply { .. }),
        Payload::ToServer(ClientPacket::Request { cxid, .. })
        | Payload::ToClient(ServerPacket::Reply { cxid, .. }) => *cxid == PING_XID,
        Payload::ToServer(_) | Payload::ToClient(_) => false,
    }
}
