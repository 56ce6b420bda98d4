//! Leader election among clients: the client with the first sequential znode leads.
//!
//! It works like the lock recipe, except that leadership is meant to last and the other clients act as followers. A leader that
//! loses its connection steps down until it reconnects, because its session may have expired.
//!
//! This is unrelated to the leader election among the servers.

use super::place::QueuePosition;
use super::{ProgramEffect, ProgramEvent, RecipeState, Standing};

/// One client's part in the leader election recipe.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::world) struct ElectionRecipe {
    place: QueuePosition,
    led: bool,
    over: bool,
}

impl ElectionRecipe {
    pub(super) fn new(path: String, mark: String) -> Self {
        Self {
            place: QueuePosition::new(path, mark),
            led: false,
            over: false,
        }
    }

    pub(super) fn hear(&mut self, heard: ProgramEvent<'_>) -> Vec<ProgramEffect> {
        if self.over {
            return Vec::new();
        }
        if matches!(heard, ProgramEvent::SessionOver) {
            self.over = true;
            return Vec::new();
        }
        let wish = self.place.hear(heard);
        let first = self.place.first().is_some();
        self.led = first || self.led && self.place.was_first();
        wish.into_iter().collect()
    }

    pub(super) fn behind(&self) -> Option<&str> {
        self.place.before()
    }

    pub(super) fn standing(&self) -> Standing {
        let place = &self.place;
        let state = match () {
            () if place.has_failed() => RecipeState::Failed,
            () if self.over && !place.is_leaving() => RecipeState::Lost,
            () if self.over || place.has_left() => RecipeState::Done,
            () if place.is_leaving() => RecipeState::Leaving,
            () if place.first().is_some() => RecipeState::Leading,
            () if self.led => RecipeState::Doubting,
            () if place.is_in_line() => RecipeState::Following,
            () => RecipeState::Starting,
        };
        let token = place.first().filter(|_| state == RecipeState::Leading);
        Standing {
            token,
            ..Standing::at(state)
        }
    }
}
