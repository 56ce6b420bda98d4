//! Pausing and resuming a server or client process, as by SIGSTOP and SIGCONT or a long garbage collection.
//!
//! Messages, closed connections and timers for a paused process are held, and produce no step. To the others the process is just
//! unresponsive. When it resumes, the held events happen at once and in order. In a client, the application thread continues before
//! the thread that reads the socket. The client's recipe (such as a lock) therefore acts first, on what it knew before the pause.

use std::sync::Arc;

use super::agenda::Event;
use super::message::{End, Message};
use super::refusal::Refusal;
use super::world::{World, receiver};
use zablab_store::base::{ClientId, Queue, ServerId};

impl World {
    /// The messages that have reached a paused process, which has not read them yet.
    pub fn unread(&self) -> impl Iterator<Item = &Arc<Message>> {
        let of_servers = self.hosts.iter().flat_map(|it| it.held.iter());
        let of_clients = self.clients.iter().flat_map(|it| it.held.iter());
        of_servers
            .chain(of_clients)
            .filter_map(|event| match event {
                Event::Deliver(message) => Some(message),
                _ => None,
            })
    }

    pub(super) fn is_paused(&self, end: End) -> bool {
        match end {
            End::Server(id) => self.host(id).paused,
            End::Client(id) => self.client(id).paused,
        }
    }

    pub(super) fn pause(&mut self, id: ServerId) -> Result<(), Refusal> {
        self.needs_up(id)?;
        let host = self.host_mut(id);
        if host.paused {
            return Err(Refusal::PauseState(id));
        }
        host.paused = true;
        Ok(())
    }

    pub(super) fn resume(&mut self, id: ServerId) -> Result<(), Refusal> {
        self.needs_up(id)?;
        let host = self.host_mut(id);
        if !host.paused {
            return Err(Refusal::PauseState(id));
        }
        host.paused = false;
        let held = std::mem::take(&mut host.held);
        for event in self.with_due(held, End::Server(id)).drain_all() {
            let timer = match &event {
                Event::Timer(_, timer) => Some(*timer),
                _ => None,
            };
            let slot = self.agenda.plan(self.now, event);
            if let Some(timer) = timer {
                self.host_mut(id).timers[timer as usize] = Some(slot);
            }
        }
        Ok(())
    }

    pub(super) fn pause_client(&mut self, id: ClientId) -> Result<(), Refusal> {
        let client = self.client_mut(id);
        if client.paused {
            return Err(Refusal::ClientPauseState(client.name.clone()));
        }
        client.paused = true;
        Ok(())
    }

    pub(super) fn resume_client(&mut self, id: ClientId) -> Result<(), Refusal> {
        let client = self.client_mut(id);
        if !client.paused {
            return Err(Refusal::ClientPauseState(client.name.clone()));
        }
        client.paused = false;
        let held = std::mem::take(&mut client.held);
        let mut held = self.with_due(held, End::Client(id));
        let of_program = |event: &Event| matches!(event, Event::ProgramWake(_));
        let (first, then): (Vec<Event>, Vec<Event>) = held.drain_all().partition(of_program);
        for event in first.into_iter().chain(then) {
            let (of_program, of_client) = match &event {
                Event::ProgramWake(_) => (true, false),
                event => (false, matches!(event, Event::ClientWake(_))),
            };
            let slot = self.agenda.plan(self.now, event);
            let client = self.client_mut(id);
            if of_client {
                client.wake = Some(slot);
            } else if of_program && let Some(running) = &mut client.running {
                running.wake = Some(slot);
            }
        }
        Ok(())
    }

    /// Moves a resumed process's events that are due right now to the end of `held`, so that they run after the events that were
    /// held during its pause.
    fn with_due(&mut self, mut held: Queue<Event>, end: End) -> Queue<Event> {
        let due = self
            .agenda
            .take_due(self.now, |event| receiver(event) == Some(end));
        held.extend(due);
        held
    }
}
