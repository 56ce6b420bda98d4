//! Types for watches: what a client can register, and the notifications that it receives.

use std::sync::Arc;

use super::zxid::Zxid;

/// What `addWatch` asks for. ZooKeeper: `AddWatchMode`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WatchMode {
    /// Mode 0: watches the node and its list of children until it is removed.
    Persistent,
    /// Mode 1: watches the node and all its descendants until it is removed.
    Recursive,
}

impl WatchMode {
    /// The mode with that number on the wire.
    pub const fn from_code(code: i32) -> Option<Self> {
        match code {
            0 => Some(Self::Persistent),
            1 => Some(Self::Recursive),
            _ => None,
        }
    }
}

/// Selects the watches that `checkWatches` and `removeWatches` apply to. ZooKeeper:
/// `Watcher.WatcherType`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WatchKind {
    /// Type 1: child watches.
    Children,
    /// Type 2: data watches.
    Data,
    /// Type 3: all watches on the path.
    Any,
    /// Type 4, since 3.9: persistent watches.
    Persistent,
    /// Type 5, since 3.9: persistent recursive watches.
    Recursive,
}

impl WatchKind {
    /// The kind with that number on the wire.
    pub const fn from_code(code: i32) -> Option<Self> {
        match code {
            1 => Some(Self::Children),
            2 => Some(Self::Data),
            3 => Some(Self::Any),
            4 => Some(Self::Persistent),
            5 => Some(Self::Recursive),
            _ => None,
        }
    }
}

/// The watches that a client sets again on a new connection. ZooKeeper: `SetWatches2`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct WatchList {
    /// One-shot watches of data.
    pub data: Vec<String>,
    /// One-shot watches of nodes that were missing.
    pub exist: Vec<String>,
    /// One-shot watches of children.
    pub children: Vec<String>,
    pub persistent: Vec<String>,
    pub recursive: Vec<String>,
}

impl WatchList {
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub fn len(&self) -> usize {
        self.data.len()
            + self.exist.len()
            + self.children.len()
            + self.persistent.len()
            + self.recursive.len()
    }
}

/// The kind of change that a notification reports. ZooKeeper: `Watcher.Event.EventType`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EventKind {
    /// Type 1: the node was created.
    Created,
    /// Type 2: the node was deleted.
    Deleted,
    /// Type 3: the node's data changed.
    DataChanged,
    /// Type 4: a child was created or deleted.
    ChildrenChanged,
}

impl EventKind {
    pub const ALL: [Self; 4] = [
        Self::Created,
        Self::Deleted,
        Self::DataChanged,
        Self::ChildrenChanged,
    ];

    /// The name in ZooKeeper's sources and in scripts.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Created => "NodeCreated",
            Self::Deleted => "NodeDeleted",
            Self::DataChanged => "NodeDataChanged",
            Self::ChildrenChanged => "NodeChildrenChanged",
        }
    }

    /// Looks up a kind by its name.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|kind| kind.name() == name)
    }
}

/// The notification that a client receives when a watch fires. ZooKeeper: `WatcherEvent` and its reply header.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WatchEvent {
    pub kind: EventKind,
    pub path: Arc<str>,
    /// The transaction that triggered the event, since 3.9. It is -1 on the wire in older versions,
    /// and for events that fire when watches are restored.
    pub zxid: Option<Zxid>,
}
