//! What keeps one server or client from doing its part for another.

use std::sync::Arc;

use zablab_sim::history::classify::is_background_message;
use zablab_sim::protocol::HaltReason;
use zablab_sim::world::{Command, DownReason, End, Message, World};
use zablab_store::base::{Duration, ServerId};
use zablab_store::model::Zxid;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hindrance {
    pub party: End,
    pub obstacle: Obstacle,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Obstacle {
    Down,
    NotStarted,
    Halted(HaltReason),
    Frozen,
    DiskFull,
    SlowDisk,
    /// Its disk is unexpectedly empty, so it does not vote.
    EmptyDisk,
    /// Nothing passes from the party to `to`. `held` is the first message that waits on that link.
    Cut {
        to: End,
        is_one_way: bool,
        held: Option<Arc<Message>>,
    },
    SlowLink(End),
    Message(Transit, Arc<Message>),
    Fsync,
    /// It does not vote, because it takes this server for its leader until a timeout.
    Follows(ServerId),
    /// It does not vote, because it tries to lead.
    Leads,
    /// It has a wait of its own.
    NotServing,
    /// It refuses a client that has seen a newer zxid.
    Behind,
    /// It has accepted a higher epoch than its leader's.
    NewerEpoch,
    /// It has enough votes, and waits for a better one.
    FinalWait,
    /// It repeats its vote only after a silence.
    RepeatsVote,
    /// It opens a connection, or waits for its next attempt.
    Connecting,
    /// Its connection is over, and it has not noticed that yet.
    Disconnected,
    /// It knows that this server leads or tries to, but too few others say so for it to join.
    Unconfirmed {
        leader: ServerId,
        is_established: bool,
    },
    /// The rest describe the past.
    Lacked(Zxid),
    LostCopy,
    /// It had the write, but no part in the new epoch.
    LeftOut,
    /// The restored backup was taken from it, and ends with this zxid.
    BackedUpOnly(String, Zxid),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transit {
    Travelling,
    Delayed,
    Lost,
}

impl Obstacle {
    pub(crate) fn at(self, party: impl Into<Party>) -> Hindrance {
        Hindrance {
            party: party.into().0,
            obstacle: self,
        }
    }

    /// Whether only a command can have caused it.
    pub const fn is_fault(&self) -> bool {
        matches!(
            self,
            Self::Down
                | Self::Halted(_)
                | Self::Frozen
                | Self::DiskFull
                | Self::SlowDisk
                | Self::EmptyDisk
                | Self::Cut { .. }
                | Self::SlowLink(_)
                | Self::Message(Transit::Delayed | Transit::Lost, _)
        )
    }
}

pub(crate) struct Party(End);

impl From<End> for Party {
    fn from(end: End) -> Self {
        Self(end)
    }
}

impl From<ServerId> for Party {
    fn from(id: ServerId) -> Self {
        Self(End::Server(id))
    }
}

impl Hindrance {
    /// A link is the same from both of its ends.
    pub(crate) fn is_same(&self, other: &Self) -> bool {
        match (&self.obstacle, &other.obstacle) {
            (Obstacle::Cut { to: a, .. }, Obstacle::Cut { to: b, .. })
            | (Obstacle::SlowLink(a), Obstacle::SlowLink(b)) => {
                [(other.party, *b), (*b, other.party)].contains(&(self.party, *a))
            }
            _ => self == other,
        }
    }
}

/// Why a server or client does nothing at all.
pub(crate) fn stopped(world: &World, party: End) -> Option<Hindrance> {
    let obstacle = match party {
        End::Client(id) => world.clients()[usize::from(id.0)]
            .paused
            .then_some(Obstacle::Frozen)?,
        End::Server(id) => match &world.host(id).down {
            _ if world.host(id).is_up() => world.host(id).paused.then_some(Obstacle::Frozen)?,
            Some(DownReason::Halted(why)) => Obstacle::Halted(why.clone()),
            Some(DownReason::NotStarted) => Obstacle::NotStarted,
            _ => Obstacle::Down,
        },
    };
    Some(obstacle.at(party))
}

/// All that has to be repaired before `party` can talk to `other`.
pub(crate) fn blocked(world: &World, party: End, other: End) -> Vec<Hindrance> {
    let mut all = Vec::from_iter(stopped(world, party));
    // A running server needs no disk to talk to a client.
    if let End::Server(id) = party
        && world.host(id).disk.is_full()
        && (matches!(other, End::Server(_)) || !world.host(id).is_up())
    {
        all.push(Obstacle::DiskFull.at(id));
    }
    if world.is_cut(party, other) {
        let (from, to) = if world.is_cut_from(party, other) {
            (party, other)
        } else {
            (other, party)
        };
        let mut held = world.held_back().filter(|it| is_between(it, party, other));
        let held = held.find(|it| !is_background_message(&it.payload)).cloned();
        all.push(
            Obstacle::Cut {
                to,
                is_one_way: !world.is_cut_from(to, from),
                held,
            }
            .at(from),
        );
    }
    all
}

pub(crate) fn is_between(message: &Message, a: End, b: End) -> bool {
    [(a, b), (b, a)].contains(&(message.from, message.to))
}

/// The first message between two ends that `matters`, and what slows it down.
pub(crate) fn under_way(
    world: &World,
    (party, other): (End, End),
    matters: &dyn Fn(&Message) -> bool,
) -> Vec<Hindrance> {
    let on_link = || world.in_flight().filter(|it| is_between(it, party, other));
    let relevant = on_link().filter(|it| !is_background_message(&it.payload) && matters(it));
    let first = relevant.min_by_key(|it| it.id).map(|first| {
        // TCP keeps the order, so a delayed heartbeat holds up what follows it.
        let ahead =
            on_link().filter(|it| (it.conn, it.to) == (first.conn, first.to) && it.id <= first.id);
        let (transit, message) = match ahead
            .filter(|it| is_delayed(world, it))
            .min_by_key(|it| it.id)
        {
            Some(delayed) => (Transit::Delayed, delayed),
            None => (Transit::Travelling, first),
        };
        Obstacle::Message(transit, Arc::clone(message)).at(party)
    });
    first
        .into_iter()
        .chain(slow_link(world, party, other))
        .collect()
}

pub(crate) fn slow_link(world: &World, party: End, other: End) -> Option<Hindrance> {
    (world.slowness(party, other) > Duration::ZERO).then(|| Obstacle::SlowLink(other).at(party))
}

/// A message does not record the fault that struck it, so it is recognised by its travel time.
fn is_delayed(world: &World, message: &Message) -> bool {
    let (taken, slowness) = (
        message.due.since(message.sent),
        world.slowness(message.from, message.to),
    );
    let delay = |fault: &Command| super::actions::effect_on(fault, message, world).flatten();
    world
        .struck_faults()
        .filter_map(delay)
        .any(|by| taken >= by + slowness)
}

pub(crate) fn disk_work(world: &World, id: ServerId) -> Option<Hindrance> {
    let host = world.host(id);
    let obstacle = if host.slow > 1 {
        Obstacle::SlowDisk
    } else {
        Obstacle::Fsync
    };
    host.process
        .as_ref()?
        .waits_for_disk()
        .then(|| obstacle.at(id))
}
