//! Connects recipes to their clients: a client's events become inputs of the recipe, and the recipe's actions become
//! requests.
//!
//! A recipe is a standard ZooKeeper client program, such as a lock or a leader election. It runs in its client's process, so it
//! gets no input while that process is paused. After the pause it may act on stale knowledge before the client has read its socket.

use std::sync::Arc;

use super::agenda::{Event, EventKey};
use super::client::Client;
use super::recipe::{
    ProgramEffect, ProgramEvent, Recipe, RecipeProgram, RecipeState, Standing, Tag,
};
use super::refusal::Refusal;
use super::step::{Actor, Cause, Outcome, Step};
use super::world::World;
use zablab_store::base::{ClientId, Instant};
use zablab_store::model::{Reply, WatchEvent};

/// A recipe that a client runs, or has run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Running {
    pub recipe: Recipe,
    /// The znode that the recipe works on.
    pub path: Arc<str>,
    /// The recipe's own view of its state, which may be out of date.
    pub standing: Standing,
    /// When it entered that state.
    pub since: Instant,
    program: RecipeProgram,
    /// The recipe's unanswered requests. Each is an index into the client's request history, and the tag (id) that the
    /// recipe gave the request.
    asked: Vec<(u32, Tag)>,
    pub(super) wake: Option<EventKey>,
}

impl Running {
    /// Whether the recipe has not ended yet.
    pub const fn is_running(&self) -> bool {
        !self.standing.state.is_over()
    }

    /// For a lock or an election, the znode that the recipe believes to be directly ahead of its own.
    pub fn behind(&self) -> Option<&str> {
        self.program.behind()
    }

    /// Follows a history whose first `count` requests were removed.
    pub(super) fn shift_entries(&mut self, count: u32) {
        self.asked.retain(|(entry, _)| *entry >= count);
        self.asked.iter_mut().for_each(|(entry, _)| *entry -= count);
    }

    /// Marks the request at index `entry` of the client's history as answered, and returns the tag (id) that the recipe gave
    /// it. Returns `None` if the recipe is not waiting for that request.
    fn tag_of(&mut self, entry: u32) -> Option<Tag> {
        let at = self.asked.iter().position(|(e, _)| *e == entry)?;
        Some(self.asked.swap_remove(at).1)
    }
}

impl World {
    pub(super) fn begin_recipe(
        &mut self,
        id: ClientId,
        recipe: Recipe,
        path: &str,
        outcomes: &mut Vec<Outcome>,
    ) -> Result<(), Refusal> {
        let now = self.now;
        let client = self.awake_client(id)?;
        if !client.takes_requests() {
            return Err(Refusal::ClientClosed(client.name.clone()));
        }
        if client.running.as_ref().is_some_and(|r| r.is_running()) {
            return Err(Refusal::RunsRecipe(client.name.clone()));
        }
        client.runs += 1;
        let program = RecipeProgram::new(recipe, path, &client.name, client.runs);
        client.running = Some(Box::new(Running {
            recipe,
            path: path.into(),
            standing: program.standing(),
            since: now,
            program,
            asked: Vec::new(),
            wake: None,
        }));
        self.hear(id, ProgramEvent::Begin, outcomes);
        Ok(())
    }

    pub(super) fn stop_recipe(
        &mut self,
        id: ClientId,
        outcomes: &mut Vec<Outcome>,
    ) -> Result<(), Refusal> {
        let client = self.awake_client(id)?;
        if !client.running.as_ref().is_some_and(|r| r.is_running()) {
            return Err(Refusal::RunsNoRecipe(client.name.clone()));
        }
        self.hear(id, ProgramEvent::Stop, outcomes);
        Ok(())
    }

    /// Handles the expiry of a recipe's timer.
    pub(super) fn program_wake(&mut self, id: ClientId) -> Step {
        let mut outcomes = Vec::new();
        if let Some(running) = &mut self.client_mut(id).running {
            running.wake = None;
        }
        self.hear(id, ProgramEvent::Woken, &mut outcomes);
        self.finish_step(Actor::Client(id), Cause::ProgramWake, outcomes, None)
    }

    /// Passes the reply to a request in the client's history to the recipe that issued it.
    pub(super) fn hear_reply(
        &mut self,
        id: ClientId,
        entry: u32,
        reply: &Reply,
        outcomes: &mut Vec<Outcome>,
    ) {
        if let Some(tag) = self.tag_of(id, entry) {
            self.hear(id, ProgramEvent::Told { tag, reply }, outcomes);
        }
    }

    /// Tells the recipe that these requests in the client's history have an unknown outcome.
    pub(super) fn hear_unknown(
        &mut self,
        id: ClientId,
        entries: &[u32],
        outcomes: &mut Vec<Outcome>,
    ) {
        for entry in entries {
            if let Some(tag) = self.tag_of(id, *entry) {
                self.hear(id, ProgramEvent::Unknown { tag }, outcomes);
            }
        }
    }

    pub(super) fn hear_event(
        &mut self,
        id: ClientId,
        event: &WatchEvent,
        outcomes: &mut Vec<Outcome>,
    ) {
        self.hear(id, ProgramEvent::Event(event), outcomes);
    }

    fn tag_of(&mut self, id: ClientId, entry: u32) -> Option<Tag> {
        self.client_mut(id).running.as_mut()?.tag_of(entry)
    }

    /// Passes an event to the client's recipe and carries out the resulting actions.
    pub(super) fn hear(
        &mut self,
        id: ClientId,
        heard: ProgramEvent<'_>,
        outcomes: &mut Vec<Outcome>,
    ) {
        let now = self.now;
        let Some(running) = &mut self.client_mut(id).running else {
            return;
        };
        let wishes = running.program.hear(heard);
        let standing = running.program.standing();
        if matches!(running.recipe, Recipe::Write { .. })
            && running.standing.state == standing.state
        {
            // The reply already reports each confirmed write, so the new count is no outcome of its own.
            running.standing = standing;
        } else if running.standing != standing {
            if running.standing.state != standing.state {
                running.since = now;
            }
            running.standing = standing.clone();
            outcomes.push(Outcome::Recipe {
                client: id,
                recipe: running.recipe,
                path: Arc::clone(&running.path),
                standing,
            });
        }
        for wish in wishes {
            self.grant(id, wish, outcomes);
        }
        self.let_sleep(id);
    }

    /// Cancels the timer of a recipe that has ended.
    fn let_sleep(&mut self, id: ClientId) {
        let running = self.client_mut(id).running.as_mut();
        let over = running.filter(|running| !running.is_running());
        if let Some(slot) = over.and_then(|running| running.wake.take()) {
            self.agenda.cancel(slot);
        }
    }

    fn grant(&mut self, id: ClientId, wish: ProgramEffect, outcomes: &mut Vec<Outcome>) {
        match wish {
            ProgramEffect::Ask { tag, request } => {
                let client = self.client_mut(id);
                let entry = client.history.len() as u32;
                if let Some(running) = &mut client.running {
                    running.asked.push((entry, tag));
                }
                // The request is refused if the client is closing, so stop waiting for its reply. The recipe will be told
                // that the session is over.
                if self.invoke(id, Arc::new(request), outcomes).is_err() {
                    self.tag_of(id, entry);
                }
            }
            ProgramEffect::Wake(after) => {
                let slot = self.agenda.plan(self.now + after, Event::ProgramWake(id));
                let running = self.client_mut(id).running.as_mut();
                let before = running.and_then(|running| running.wake.replace(slot));
                if let Some(before) = before {
                    self.agenda.cancel(before);
                }
            }
            ProgramEffect::NewSession if self.client(id).closing => {
                self.hear(id, ProgramEvent::Stop, outcomes)
            }
            ProgramEffect::NewSession => self.renew_session(id),
            ProgramEffect::Store { token } => {
                let highest = self.store.highest();
                let accepted = self.store.write(id, token, self.now);
                outcomes.push(Outcome::Stored {
                    client: id,
                    token,
                    highest,
                    accepted,
                });
                self.hear(id, ProgramEvent::Stored { accepted }, outcomes);
            }
        }
    }

    /// Returns the client, or refuses if its process is paused.
    pub(super) fn awake_client(&mut self, id: ClientId) -> Result<&mut Client, Refusal> {
        let client = self.client_mut(id);
        match client.paused {
            true => Err(Refusal::ClientPaused(client.name.clone())),
            false => Ok(client),
        }
    }
}

impl Client {
    /// The recipe that it runs, or that it ran last.
    pub fn recipe(&self) -> Option<&Running> {
        self.running.as_deref()
    }

    /// The state of its recipe, if it has one.
    pub fn recipe_state(&self) -> Option<RecipeState> {
        self.recipe().map(|running| running.standing.state)
    }
}
