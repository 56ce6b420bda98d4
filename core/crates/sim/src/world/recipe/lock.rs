//! The lock recipe: the client with the first sequential znode holds the lock.
//!
//! ```text
//!   Starting ─► Waiting ─► Holding ─► Leaving ─► Done
//!                             │ ▲ │
//!        connection lost      ▼ │ └─ session over, or refused by the store ─► Lost
//!                         Doubting
//! ```
//! While a client believes that it holds the lock, it writes to an external store once a second. Each write carries a
//! fencing token: the czxid of its znode, which grows from holder to holder. The lock alone cannot stop two clients
//! from writing, because a paused client continues before it learns that its session has expired. Only a store that
//! rejects old tokens can.

use super::place::QueuePosition;
use super::{ProgramEffect, ProgramEvent, RecipeState, Standing};
use zablab_store::base::Duration;

/// The interval between writes to the store.
const PERIOD: Duration = Duration::from_s(1);

/// A client that wants a lock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::world) struct Lock {
    place: QueuePosition,
    hold: Option<Duration>,
    /// Whether the client has acquired the lock. It stays true while the connection is lost, and is reset when the client's
    /// znode is no longer first in line.
    held: bool,
    /// How much longer the client will hold the lock, or `None` to hold it until the recipe is stopped.
    left: Option<Duration>,
    /// The duration of the timer that is currently set.
    asleep: Duration,
    refused: bool,
    over: bool,
}

impl Lock {
    pub(super) fn new(path: String, mark: String, hold: Option<Duration>) -> Self {
        Self {
            place: QueuePosition::new(path, mark),
            hold,
            held: false,
            left: hold,
            asleep: Duration::ZERO,
            refused: false,
            over: false,
        }
    }

    pub(super) fn hear(&mut self, heard: ProgramEvent<'_>) -> Vec<ProgramEffect> {
        if self.over {
            return Vec::new();
        }
        match heard {
            ProgramEvent::SessionOver => {
                self.over = true;
                return Vec::new();
            }
            ProgramEvent::Woken => return self.woken(),
            ProgramEvent::Stored { accepted: false } => {
                self.refused = true;
                return self.leave();
            }
            _ => {}
        }
        let mut wishes: Vec<ProgramEffect> = self.place.hear(heard).into_iter().collect();
        if !self.place.was_first() {
            self.held = false;
        }
        if self.place.first().is_some() && !self.held {
            self.held = true;
            self.left = self.hold;
            wishes.extend(self.use_it());
        }
        wishes
    }

    pub(super) fn behind(&self) -> Option<&str> {
        self.place.before()
    }

    pub(super) fn standing(&self) -> Standing {
        let state = self.state();
        let token = self.place.first();
        Standing {
            token: token.filter(|_| state == RecipeState::Holding),
            ..Standing::at(state)
        }
    }

    fn state(&self) -> RecipeState {
        let place = &self.place;
        match () {
            () if place.has_failed() => RecipeState::Failed,
            () if self.refused || self.over && !place.is_leaving() => RecipeState::Lost,
            () if self.over || place.has_left() => RecipeState::Done,
            () if place.is_leaving() => RecipeState::Leaving,
            () if place.first().is_some() => RecipeState::Holding,
            () if self.held => RecipeState::Doubting,
            () if place.is_in_line() => RecipeState::Waiting,
            () => RecipeState::Starting,
        }
    }

    /// Writes to the store and sets the timer for the next write.
    fn use_it(&mut self) -> Vec<ProgramEffect> {
        let token = self.place.first();
        let write = token.map(|token| ProgramEffect::Store { token });
        self.asleep = self.left.map_or(PERIOD, |left| left.min(PERIOD));
        write
            .into_iter()
            .chain([ProgramEffect::Wake(self.asleep)])
            .collect()
    }

    fn woken(&mut self) -> Vec<ProgramEffect> {
        if !self.held || self.place.is_leaving() {
            return Vec::new();
        }
        if let Some(left) = &mut self.left {
            *left = *left - self.asleep;
            if *left == Duration::ZERO {
                return self.leave();
            }
        }
        self.use_it()
    }

    fn leave(&mut self) -> Vec<ProgramEffect> {
        self.place.hear(ProgramEvent::Stop).into_iter().collect()
    }
}
