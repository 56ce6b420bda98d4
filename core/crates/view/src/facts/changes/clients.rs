//! What has changed for the clients: their connections, sessions and locks.

use zablab_sim::world::{Client, ClientState, End, RecipeState, RequestOutcome};
use zablab_store::base::ServerId;

use super::{Aftermath, EnsembleChange, Parties, parties};
use crate::facts::why::servers::serves;
use crate::facts::why::{ExpiryReason, SessionEnd, ends_session, is_behind};
use crate::facts::writes::WriteId;

impl Aftermath<'_> {
    /// One change for each reason for which sessions have expired.
    pub(crate) fn expired(&self) -> Vec<EnsembleChange> {
        let mut groups: Vec<(Parties, ExpiryReason)> = Vec::new();
        for (index, new) in self.now.clients().iter().enumerate() {
            let old = self.before.clients().get(index);
            let was_over = old.is_some_and(|it| it.state == ClientState::Expired);
            let has_ended = new.state == ClientState::Expired
                || self.steps.iter().any(|it| ends_session(it, new));
            let end = (has_ended && !was_over)
                .then(|| SessionEnd::of(self.timeline, new.id, self.now.steps() - 1));
            let Some(reason) = end.flatten().map(|it| it.reason()) else {
                continue;
            };
            match groups.iter_mut().find(|(_, other)| *other == reason) {
                Some((clients, _)) => clients.push(End::Client(new.id)),
                None => groups.push((vec![End::Client(new.id)], reason)),
            }
        }
        Vec::from_iter(
            groups
                .into_iter()
                .map(|(who, why)| EnsembleChange::Expired(who, why)),
        )
    }

    pub(super) fn new_holder(&self) -> Option<EnsembleChange> {
        use RecipeState::{Holding, Leading};
        let holds = |client: &Client| matches!(client.recipe_state(), Some(Holding | Leading));
        let (_, client) = self.pairs().find(|(old, new)| holds(new) && !holds(old))?;
        Some(EnsembleChange::Holds(client.id))
    }

    pub(super) fn moved(&self) -> Option<EnsembleChange> {
        let new_home = |old: &Client, new: &Client| {
            home(new).filter(|_| home(old) != home(new) && old.session == new.session)
        };
        let server = self.pairs().find_map(|(old, new)| new_home(old, new))?;
        let who = self.clients(|old, new| new_home(old, new) == Some(server))?;
        Some(EnsembleChange::Moved(who, server))
    }

    pub(super) fn disconnected(&self) -> Option<EnsembleChange> {
        self.clients(|old, new| home(old).is_some() && new.state == ClientState::Connecting)
            .map(EnsembleChange::Disconnected)
    }

    pub(crate) fn refused(&self) -> Option<EnsembleChange> {
        let refuses = |id: ServerId, client: &Client| {
            client.state == ClientState::Connecting
                && !client.paused
                && serves(self.now.host(id))
                && is_behind(self.now, id, client)
        };
        let hosts = self.now.hosts();
        Some(EnsembleChange::Refused {
            servers: self.servers(|id| self.pairs().any(|(_, client)| refuses(id, client)))?,
            clients: self.clients(|_, client| hosts.iter().any(|host| refuses(host.id, client)))?,
        })
    }

    /// The clients whose request has no answer. The caller describes the write `told` itself.
    pub(crate) fn unanswered(&self, told: Option<WriteId>) -> Option<EnsembleChange> {
        let who = self.clients(|old, new| {
            let is_told = matches!(told, Some(WriteId::Request { client, .. }) if client == new.id);
            let outcome = new.last().map(|asked| &asked.outcome);
            let is_unknown = matches!(outcome, Some(RequestOutcome::Unknown { .. }));
            is_unknown && !is_told && new.recipe().is_none() && old.last() != new.last()
        });
        who.map(EnsembleChange::Unanswered)
    }

    /// Each client before the command and now.
    fn pairs(&self) -> impl Iterator<Item = (&Client, &Client)> {
        self.before.clients().iter().zip(self.now.clients())
    }

    fn clients(&self, is_meant: impl Fn(&Client, &Client) -> bool) -> Option<Parties> {
        let meant = self.pairs().filter(|(old, new)| is_meant(old, new));
        parties(meant.map(|(_, client)| End::Client(client.id)))
    }
}

fn home(client: &Client) -> Option<ServerId> {
    client
        .server
        .filter(|_| client.state == ClientState::Connected)
}
