//! Recipes: programs that clients run on top of plain requests, as the applications of a real ZooKeeper do. A program receives
//! events, such as a reply or a lost connection, and returns effects, such as a request or a timer.
//!
//! ```text
//!   ProgramEvent ──► program ──► ProgramEffect, ProgramEffect, …
//!   an answer, an event,   a request, a pause,
//!   a lost connection      a write to an outside store
//! ```
//! A program is a pure state machine without a clock, an RNG or a socket. The simulator (`programs.rs`) passes it the client's
//! events and applies its effects, so a recipe's requests appear in the client's history like any other request.
//!
//! # Rules for every program
//! - It has at most one outstanding request, unless it is a writer with a rate.
//! - After a lost connection it does not guess whether a create succeeded. It sends a `sync` and then looks for the znode by its
//!   unique name. It retries requests that are safe to repeat.
//! - It watches as little as it can. A waiting client watches only its predecessor, so a release wakes one client and
//!   causes no herd effect.
//!
//! This is not a client library. A permanent error, such as `NOAUTH` or a bad path, simply ends the program.
//!
//! In ZooKeeper: the recipes of its documentation (`WriteLock`, `LeaderElectionSupport`, `DistributedQueue`)
//! and of Curator.

mod asking;
mod barrier;
mod config;
mod election;
mod group;
mod lock;
mod making;
mod place;
mod queue;
#[cfg(test)]
mod tests;
mod writer;

pub use self::asking::Tag;
use self::barrier::Barrier;
use self::config::ConfigWatcher;
use self::election::ElectionRecipe;
use self::group::GroupMember;
use self::lock::Lock;
use self::queue::{Consumer, Producer};
use self::writer::SteadyWriter;
use zablab_store::base::Duration;
use zablab_store::model::txn::Data;
use zablab_store::model::{Reply, Request, WatchEvent, Zxid};

/// A recipe that a client can run on a path.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Recipe {
    /// Acquires a lock, holds it and releases it.
    Lock {
        /// How long the lock is held. `None` means until the recipe is stopped.
        hold: Option<Duration>,
    },
    /// Puts items into a queue.
    Produce { items: u32 },
    /// Takes items from a queue.
    Consume {
        /// The number of items. `None` means until the recipe is stopped.
        items: Option<u32>,
    },
    /// Watches a value and reads each change.
    Config,
    /// Joins a leader election, and leads while its znode is the first.
    Election,
    /// A double barrier: all clients enter together and leave together.
    Barrier {
        /// The number of clients that must arrive before any enters.
        size: u32,
        /// How long the client stays inside the barrier. `None` means until the recipe is stopped.
        hold: Option<Duration>,
    },
    /// Joins a group and tracks its members.
    Group,
    /// Writes the numbers from `from` upwards to a znode, until it is stopped.
    Write {
        from: u32,
        /// The rate at which it writes without waiting for replies. With `None`, it writes every
        /// [`Self::WRITE_INTERVAL`] if no request is outstanding.
        per_second: Option<u32>,
    },
}

impl Recipe {
    pub const WRITE_INTERVAL: Duration = Duration::from_ms(250);

    /// The names in scripts of the recipes by which clients coordinate, which are all but `write`.
    pub const WORDS: [&str; 6] = ["lock", "queue", "config", "election", "barrier", "group"];

    /// The name of this recipe in scripts.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Lock { .. } => "lock",
            Self::Produce { .. } | Self::Consume { .. } => "queue",
            Self::Config => "config",
            Self::Election => "election",
            Self::Barrier { .. } => "barrier",
            Self::Group => "group",
            Self::Write { .. } => "write",
        }
    }
}

/// The state that a recipe believes it is in. It can be wrong: a paused client may believe that it holds a lock that has
/// long passed to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RecipeState {
    /// The client is still setting up.
    Starting,
    /// The client waits for other clients.
    Waiting,
    /// The client holds the lock.
    Holding,
    Leading,
    /// Another client leads.
    Following,
    /// The connection is lost, so the client cannot know whether it still holds the lock or leads.
    Doubting,
    /// The client puts items into a queue, or keeps writing.
    Producing,
    /// The client takes items from a queue.
    Taking,
    /// The client knows the configuration value and watches for changes.
    Watching,
    /// The client is inside the barrier.
    Inside,
    /// The client is a member of the group.
    Member,
    /// The client is leaving: for example, it is releasing its lock or leaving the barrier.
    Leaving,
    /// The client has finished its work.
    Done,
    /// The recipe ended without finishing, because its session ended or the external store refused its fencing token. The
    /// client need not have held a lock or role.
    Lost,
    /// A request failed with an error that retrying cannot fix.
    Failed,
}

impl RecipeState {
    pub const ALL: [Self; 15] = [
        Self::Starting,
        Self::Waiting,
        Self::Holding,
        Self::Leading,
        Self::Following,
        Self::Doubting,
        Self::Producing,
        Self::Taking,
        Self::Watching,
        Self::Inside,
        Self::Member,
        Self::Leaving,
        Self::Done,
        Self::Lost,
        Self::Failed,
    ];

    /// The name of this state in scripts.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Starting => "starting",
            Self::Waiting => "waiting",
            Self::Holding => "holding",
            Self::Leading => "leading",
            Self::Following => "following",
            Self::Doubting => "doubting",
            Self::Producing => "producing",
            Self::Taking => "taking",
            Self::Watching => "watching",
            Self::Inside => "inside",
            Self::Member => "member",
            Self::Leaving => "leaving",
            Self::Done => "done",
            Self::Lost => "lost",
            Self::Failed => "failed",
        }
    }

    /// Whether the recipe has ended.
    pub const fn is_over(self) -> bool {
        matches!(self, Self::Done | Self::Lost | Self::Failed)
    }
}

/// The state of a running recipe, as shown to the user.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Standing {
    pub state: RecipeState,
    /// A count whose meaning depends on the recipe: queue items put or taken, configuration values seen, clients at the
    /// barrier, members of the group, or confirmed writes. It is 0 for the other recipes.
    pub count: u32,
    /// For a consumer, the item that it took last. For a configuration reader, the value that it read last. For a steady
    /// writer, the value that was confirmed last.
    pub data: Option<Data>,
    /// The fencing token: the zxid that created the client's znode. It distinguishes this lock holder or leader from earlier
    /// ones.
    pub token: Option<Zxid>,
}

impl Standing {
    const fn at(state: RecipeState) -> Self {
        Self {
            state,
            count: 0,
            data: None,
            token: None,
        }
    }

    const fn counting(state: RecipeState, count: u32) -> Self {
        Self {
            state,
            count,
            data: None,
            token: None,
        }
    }
}

/// An input to a running recipe.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ProgramEvent<'a> {
    Begin,
    /// A request was answered.
    Told {
        /// Identifies the request.
        tag: Tag,
        reply: &'a Reply,
    },
    /// The connection broke before the answer came.
    Unknown {
        /// Identifies the request.
        tag: Tag,
    },
    /// A watch fired.
    Event(&'a WatchEvent),
    /// The client is connected, with a new session or its old one.
    Connected,
    /// The connection is lost, but the session may still be alive.
    Disconnected,
    /// The session has ended, which deletes its ephemeral znodes.
    SessionOver,
    /// The timer that the recipe set has expired.
    Woken,
    /// The external store answered a write of the lock holder.
    Stored {
        /// False if the store refused the write.
        accepted: bool,
    },
    /// The user stops the recipe.
    Stop,
}

/// An action that a running recipe asks its client to take.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ProgramEffect {
    /// Sends a request.
    Ask {
        /// The answer comes back with this tag.
        tag: Tag,
        request: Request,
    },
    /// Sets the timer, replacing any earlier one.
    Wake(Duration),
    /// Writes to the external store, which stands for the resource that a lock protects.
    Store {
        /// The fencing token to present.
        token: Zxid,
    },
    /// Replaces an expired session. If the client was closed instead, the recipe is stopped.
    NewSession,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum RecipeProgram {
    Lock(Lock),
    Producer(Producer),
    Consumer(Consumer),
    Config(ConfigWatcher),
    Election(ElectionRecipe),
    Barrier(Barrier),
    Group(GroupMember),
    Writer(SteadyWriter),
}

impl RecipeProgram {
    /// Creates a recipe that has had no input yet. `client` is the client's name, and `run` tells this recipe from the
    /// others that the same client has started. A lock, an election and a producer put both into the names of their znodes,
    /// to make those unique. A barrier and a group use the client's name alone.
    pub(super) fn new(recipe: Recipe, path: &str, client: &str, run: u32) -> Self {
        let path = path.to_owned();
        let (name, mark) = (client.to_owned(), format!("{client}-{run}-"));
        match recipe {
            Recipe::Lock { hold } => Self::Lock(Lock::new(path, mark, hold)),
            Recipe::Produce { items } => Self::Producer(Producer::new(path, mark, items)),
            Recipe::Consume { items } => Self::Consumer(Consumer::new(path, items)),
            Recipe::Config => Self::Config(ConfigWatcher::new(path)),
            Recipe::Election => Self::Election(ElectionRecipe::new(path, mark)),
            Recipe::Barrier { size, hold } => {
                Self::Barrier(Barrier::new(path, name, size as usize, hold))
            }
            Recipe::Group => Self::Group(GroupMember::new(path, name)),
            Recipe::Write { from, per_second } => {
                Self::Writer(SteadyWriter::new(path, from, per_second))
            }
        }
    }

    /// Handles one input and returns the resulting actions.
    pub(super) fn hear(&mut self, heard: ProgramEvent<'_>) -> Vec<ProgramEffect> {
        match self {
            Self::Lock(program) => program.hear(heard),
            Self::Producer(program) => program.hear(heard),
            Self::Consumer(program) => program.hear(heard),
            Self::Config(program) => program.hear(heard),
            Self::Election(program) => program.hear(heard),
            Self::Barrier(program) => program.hear(heard),
            Self::Group(program) => program.hear(heard),
            Self::Writer(program) => program.hear(heard),
        }
    }

    /// For a lock or an election, the znode just before the client's own, whose deletion the client waits for.
    pub(super) fn behind(&self) -> Option<&str> {
        match self {
            Self::Lock(program) => program.behind(),
            Self::Election(program) => program.behind(),
            _ => None,
        }
    }

    /// The state of the recipe, as shown to the user.
    pub(super) fn standing(&self) -> Standing {
        match self {
            Self::Lock(program) => program.standing(),
            Self::Producer(program) => program.standing(),
            Self::Consumer(program) => program.standing(),
            Self::Config(program) => program.standing(),
            Self::Election(program) => program.standing(),
            Self::Barrier(program) => program.standing(),
            Self::Group(program) => program.standing(),
            Self::Writer(program) => program.standing(),
        }
    }
}
