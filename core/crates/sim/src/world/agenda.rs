//! The event queue. Events are ordered by time, and events at the same time by the order in which they were scheduled.

use std::sync::Arc;

use super::message::Message;
use crate::protocol::Timer;
use zablab_store::base::{ClientId, ConnId, FsyncId, Instant, Ordered, ServerId};
use zablab_store::model::Record;
use zablab_store::storage::SyncTicket;

/// An event's key in the queue: its time and a sequence number.
pub(crate) type EventKey = (Instant, u64);

/// A scheduled event. It happens unless it is cancelled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    Deliver(Arc<Message>),
    /// A server's timer expires.
    Timer(ServerId, Timer),
    /// A disk finishes an fsync.
    Synced(Arc<SyncDone>),
    /// A signal reaches a server process.
    Signal(ServerId, Signal),
    /// A client's timer expires.
    ClientWake(ClientId),
    /// A timer of a client's recipe expires.
    ProgramWake(ClientId),
    /// A client learns that its connection is gone.
    ClientClosed(ClientId, ConnId),
    /// A server learns that a client's connection is gone.
    ClientGone(ServerId, ClientId, ConnId),
    /// The next part of a backup or restore is due.
    Vault(VaultTask),
}

/// A scheduled part of a backup or restore. The `u64` is a job number, by which outdated tasks are recognised.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VaultTask {
    /// The next stage of a joint restore, which restores several servers from one backup.
    Restore,
    /// The next piece of the named backup.
    Piece(Arc<str>, u64),
    /// The next increment of a continuous backup of a server's log (log shipping). The string is the name of that backup.
    Ship(Arc<str>, u64),
    /// The next scheduled backup of the backup policy.
    Policy(u64),
}

/// An fsync in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SyncDone {
    pub server: ServerId,
    /// Identifies the server process that requested the fsync, so that a restarted process is not notified.
    pub incarnation: u64,
    pub id: FsyncId,
    /// The changes that this fsync makes durable.
    pub ticket: SyncTicket,
    /// The log records that it makes durable.
    pub records: Vec<Arc<Record>>,
}

/// An input that the simulator generates for a server, such as a connection event or a disk error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Signal {
    Boot,
    /// The election channel to a peer is up.
    LinkUp(ServerId),
    /// A quorum connection opened. The flag is true on the side that accepted it, which in ZAB is the leader.
    Opened(ServerId, ConnId, bool),
    /// A quorum connection is gone.
    Closed(ServerId, ConnId),
    /// Part of a SNAP has been transferred to or from this peer. The `u64` is the id of the message.
    Passes(ServerId, u64),
    /// The disk refused a write.
    DiskFailed,
    /// An fsync finished while the process was paused.
    Synced(FsyncId),
}

/// The queue of scheduled events.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Agenda {
    events: Ordered<EventKey, Event>,
    planned: u64,
}

impl Agenda {
    pub(crate) fn plan(&mut self, at: Instant, event: Event) -> EventKey {
        self.planned += 1;
        let slot = (at, self.planned);
        self.events.insert(slot, event);
        slot
    }

    pub(crate) fn cancel(&mut self, slot: EventKey) {
        self.events.remove(&slot);
    }

    /// The time of the next event.
    pub(crate) fn next_at(&self) -> Option<Instant> {
        self.events.first().map(|((at, _), _)| *at)
    }

    /// The next event and its time.
    pub(crate) fn first(&self) -> Option<(Instant, &Event)> {
        self.events.first().map(|((at, _), event)| (*at, event))
    }

    /// Removes and returns the next event.
    pub(crate) fn pop(&mut self) -> Option<(Instant, Event)> {
        self.events.pop_first().map(|((at, _), event)| (at, event))
    }

    /// Removes and returns, in order, the events at exactly `at` that match `wanted`.
    pub(crate) fn take_due(&mut self, at: Instant, wanted: impl Fn(&Event) -> bool) -> Vec<Event> {
        let due = self.events.iter().take_while(|((due, _), _)| *due <= at);
        let wanted = due.filter(|((due, _), e)| *due == at && wanted(e));
        let slots: Vec<EventKey> = wanted.map(|(slot, _)| *slot).collect();
        let taken = slots.into_iter().filter_map(|s| self.events.remove(&s));
        taken.collect()
    }

    /// All events in order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &Event> {
        self.events.values()
    }

    /// The events that are due at `limit` or earlier, in order.
    pub(super) fn until(&self, limit: Instant) -> impl Iterator<Item = &Event> {
        let due = self
            .events
            .iter()
            .take_while(move |((at, _), _)| *at <= limit);
        due.map(|(_, event)| event)
    }

    /// Removes and returns, in order, the events that match `wanted`.
    pub(crate) fn take(&mut self, wanted: impl Fn(&Event) -> bool) -> Vec<Event> {
        let found = self.events.iter().filter(|(_, event)| wanted(event));
        let slots: Vec<EventKey> = found.map(|(slot, _)| *slot).collect();
        let taken = slots.into_iter().filter_map(|s| self.events.remove(&s));
        taken.collect()
    }

    /// Removes and returns the messages in flight that match `lost`.
    pub(crate) fn take_messages(&mut self, lost: impl Fn(&Message) -> bool) -> Vec<Arc<Message>> {
        let taken = self.take(|e| matches!(e, Event::Deliver(m) if lost(m)));
        let messages = taken.into_iter().filter_map(|e| match e {
            Event::Deliver(m) => Some(m),
            _ => None,
        });
        messages.collect()
    }

    /// Cancels the events that match `gone`.
    pub(crate) fn drop_events(&mut self, gone: impl Fn(&Event) -> bool) {
        self.events.retain(|_, e| !gone(e));
    }
}
