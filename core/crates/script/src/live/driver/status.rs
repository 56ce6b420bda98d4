//! The answer to `status`, from which a test learns what to name in its next fault.

use std::fmt;

use serde::Serialize;

use super::Live;
use crate::scenario::print;

/// The state of a live run, in the shape of its JSON.
#[derive(Clone, Debug, Serialize)]
pub struct RunStatus {
    leader: Option<u8>,
    clients: Vec<ClientStatus>,
    struck: Vec<String>,
    unstruck: Vec<String>,
}

#[derive(Clone, Debug, Serialize)]
struct ClientStatus {
    name: String,
    /// In hexadecimal, because JavaScript would round the number.
    session: String,
    state: &'static str,
    server: Option<u8>,
}

impl Live {
    pub fn status(&self) -> RunStatus {
        let world = self.world();
        let with_session = world
            .clients()
            .iter()
            .filter(|client| client.session.0 != 0);
        let clients = with_session.map(|client| ClientStatus {
            name: client.name.clone(),
            session: format!("{:#x}", client.session.0),
            state: client.state.word(),
            server: client
                .connection()
                .and(client.server)
                .map(|server| server.0),
        });
        RunStatus {
            leader: self.runner.leader().map(|server| server.0),
            clients: clients.collect(),
            struck: world.struck_faults().map(print::command).collect(),
            unstruck: world.unstruck_faults().map(print::command).collect(),
        }
    }
}

impl fmt::Display for RunStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.leader {
            Some(leader) => write!(f, "S{leader} is the leader.")?,
            None => write!(f, "Nobody leads.")?,
        }
        for ClientStatus {
            name,
            session,
            state,
            server,
        } in &self.clients
        {
            let place = server.map(|id| format!(" to S{id}")).unwrap_or_default();
            write!(f, "\n{name}, session {session}: {state}{place}")?;
        }
        self.struck
            .iter()
            .try_for_each(|fault| write!(f, "\nstruck: {fault}"))?;
        self.unstruck
            .iter()
            .try_for_each(|fault| write!(f, "\nnot struck: {fault}"))
    }
}
