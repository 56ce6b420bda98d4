//! The rows of a map: the sets of servers that fail, and their names.

use zablab_sim::protocol::zab::state::Role;
use zablab_sim::world::Command;
use zablab_store::base::{Order, ServerId, Text};
use zablab_store::phrase::{Phrase, ToPhrase};
use zablab_view::machines;

use super::fork::Fork;
use super::request::FaultKind;
use super::stretch::{Judged, Stretch};
use super::traits::{Traits, named_by_command, named_by_fact, past_of};

/// Up to this many servers, every set has a row of its own.
const ALL_SETS_MAX: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Row {
    Servers(Vec<ServerId>),
    Client(String),
}

impl Row {
    pub(super) fn key(&self) -> String {
        match self {
            Self::Servers(ids) => {
                let names: Vec<String> = ids.iter().map(|it| format!("s{}", it.0)).collect();
                names.join("-")
            }
            Self::Client(name) => name.clone(),
        }
    }

    pub(super) fn servers(&self) -> &[ServerId] {
        match self {
            Self::Servers(ids) => ids,
            Self::Client(_) => &[],
        }
    }
}

/// Who takes part in a stretch, and as what.
#[derive(Clone, Debug, Default)]
pub(super) struct Roles {
    /// The servers that run at some time, in id order.
    pub(super) servers: Vec<(ServerId, ServerRole)>,
    clients: Vec<String>,
    /// The servers that the fact, an armed fault or a command of the stretch singles out.
    named: Vec<ServerId>,
}

/// Servers are interchangeable if all of this is equal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ServerRole {
    /// It leads at some time of the stretch.
    pub(super) leads: bool,
    observes: bool,
    /// The write is sent to it.
    has_client: bool,
    past: Vec<String>,
    /// Its traits at the start, and after each change.
    traits: Vec<Traits>,
}

impl Roles {
    pub(super) fn of(stretch: &Stretch) -> Self {
        let named = match &stretch.subject {
            Judged::Fact(claim) => named_by_fact(&claim.fact),
            // The script's own next fault should have a cell, although no run plays that line.
            Judged::Write(_) => {
                Vec::from_iter(stretch.later_faults.first().and_then(Command::server))
            }
        };
        Self {
            named,
            ..Self::default()
        }
    }

    pub(super) fn name_servers_of(&mut self, command: &Command) {
        for id in named_by_command(command) {
            if !self.named.contains(&id) {
                self.named.push(id);
            }
        }
    }

    pub(super) fn note(&mut self, fork: &Fork, of_client: Option<ServerId>) {
        let world = fork.world();
        for host in machines::in_service(world) {
            let (id, Some(peer)) = (host.id, &host.process) else {
                continue;
            };
            let index = self.servers.partition_point(|it| it.0 < id);
            if self.servers.get(index).is_none_or(|it| it.0 != id) {
                let role = ServerRole {
                    observes: !world.ensemble().is_voter(id),
                    past: past_of(id, fork.runner.timeline().recording()),
                    ..ServerRole::default()
                };
                self.servers.insert(index, (id, role));
            }
            let role = &mut self.servers[index].1;
            role.leads |=
                world.config().protocol.has_leader() && peer.status().role == Role::Leading;
            role.has_client |= of_client == Some(id);
            let traits = Traits::of(host, world);
            if role.traits.last() != Some(&traits) {
                role.traits.push(traits);
            }
        }
        for client in world.clients().iter().filter(|it| it.is_active()) {
            if !self.clients.contains(&client.name) {
                self.clients.push(client.name.clone());
            }
        }
    }

    /// The rows, smallest set first. Of interchangeable servers, those with the lowest ids fail.
    pub(super) fn rows(&self, fault: FaultKind) -> Vec<Row> {
        if fault == FaultKind::Connection {
            return self.clients.iter().cloned().map(Row::Client).collect();
        }
        let mut sets: Vec<Vec<ServerId>> = vec![Vec::new()];
        for (index, (id, _)) in self.servers.iter().enumerate() {
            let twin = self.earlier_twin(index);
            let extended = sets
                .iter()
                .filter(|set| twin.is_none_or(|it| set.contains(&it)));
            let extended: Vec<_> = extended.map(|set| [set, &[*id][..]].concat()).collect();
            sets.extend(extended);
        }
        sets.order_by_key(|set| {
            (
                set.len(),
                self.count(set, |it| it.leads),
                self.count(set, |it| it.observes),
                self.count(set, |it| !it.has_client),
            )
        });
        sets.into_iter().skip(1).map(Row::Servers).collect()
    }

    /// Whether a row stands for other sets too, which are not tried.
    pub(super) fn shares_rows(&self) -> bool {
        (0..self.servers.len()).any(|it| self.earlier_twin(it).is_some())
    }

    fn earlier_twin(&self, index: usize) -> Option<ServerId> {
        let twin = self.servers[..index]
            .iter()
            .rfind(|other| self.are_twins(other, &self.servers[index]));
        twin.map(|(id, _)| *id)
    }

    fn are_twins(&self, one: &(ServerId, ServerRole), other: &(ServerId, ServerRole)) -> bool {
        let is_named = self.named.contains(&one.0) || self.named.contains(&other.0);
        one.0 == other.0 || self.servers.len() > ALL_SETS_MAX && !is_named && one.1 == other.1
    }

    /// The row that stands for this set of servers.
    pub(super) fn row_for(&self, set: &[ServerId]) -> Row {
        let mut row = Vec::new();
        for server in self.servers.iter().filter(|(id, _)| set.contains(id)) {
            let twins = self
                .servers
                .iter()
                .filter(|other| self.are_twins(other, server));
            let free = twins.map(|(id, _)| *id).find(|id| !row.contains(id));
            row.extend(free);
        }
        row.order();
        Row::Servers(row)
    }

    /// Whether "a follower" and "an observer" are enough to tell the rows apart.
    fn has_only_plain_roles(&self) -> bool {
        let plain = self
            .servers
            .iter()
            .filter(|(_, role)| !role.leads && !role.has_client);
        self.servers.len() <= ALL_SETS_MAX
            || plain.clone().all(|one| {
                let mut peers = plain
                    .clone()
                    .filter(|other| other.1.observes == one.1.observes);
                peers.all(|other| self.are_twins(one, other))
            })
    }

    fn count(&self, set: &[ServerId], is: fn(&ServerRole) -> bool) -> usize {
        self.servers
            .iter()
            .filter(|(id, role)| set.contains(id) && is(role))
            .count()
    }

    /// A row's name by roles, and a short one by ids. `is_yours` says that the write is the reader's.
    pub(super) fn names(&self, row: &Row, is_yours: bool) -> [Phrase; 2] {
        let set = match row {
            Row::Client(name) => return [Phrase::client(name), Phrase::client(name)],
            Row::Servers(set) => set,
        };
        let all: Vec<ServerId> = self.servers.iter().map(|it| it.0).collect();
        let has_one_leader = self.count(&all, |it| it.leads) == 1;
        let short = match set[..] {
            [_, _, _, ..] if *set == all => {
                let name = match all.len() {
                    3 => phrase!("all three", "全部三台"),
                    n => phrase!("all {n}", "全部 {n} 台"; n),
                };
                return [name.clone(), name];
            }
            [id] if has_one_leader && self.count(set, |it| it.leads) == 1 => {
                phrase!("{id}, leader", "{id}，Leader"; id)
            }
            [id] if is_yours && self.count(set, |it| it.has_client) == 1 => {
                phrase!("{id}, yours", "{id}，你连的"; id)
            }
            [a, b] => phrase!("{a} + {b}", "{a} + {b}"; a, b),
            _ => id_list(set).phrase(),
        };
        match has_one_leader && self.has_only_plain_roles() {
            true => [self.by_roles(set, &all, is_yours), short],
            false => [short.clone(), short],
        }
    }

    fn by_roles(&self, set: &[ServerId], all: &[ServerId], is_yours: bool) -> Phrase {
        let follows: fn(&ServerRole) -> bool = |it| !it.leads && !it.observes;
        let is_plain: fn(&ServerRole) -> bool = |it| !it.leads && !it.observes && !it.has_client;
        if [
            set.len(),
            self.count(set, follows),
            self.count(all, follows),
        ] == [2; 3]
        {
            return phrase!("both followers", "两台 Follower");
        }
        let is_alone = set.len() == 1;
        let leader = (self.count(set, |it| it.leads) > 0).then(|| match is_alone {
            true => phrase!("the leader", "Leader"),
            false => phrase!("leader", "Leader"),
        });
        let of_client = (self.count(set, |it| it.has_client && !it.leads) > 0).then(|| {
            match (is_yours, is_alone) {
                (true, true) => phrase!("your server", "你连接的服务器"),
                (true, false) => phrase!("yours", "你连的"),
                (false, true) => phrase!("the client’s server", "客户端所连服务器"),
                (false, false) => phrase!("client’s", "客户端所连"),
            }
        });
        let is_the_other = (self.count(all, is_plain), self.count(all, follows)) == (1, 2);
        let followers = match self.count(set, is_plain) {
            0 => None,
            1 if is_the_other && is_alone => Some(phrase!("the other follower", "另一台 Follower")),
            1 if is_the_other => Some(phrase!("the other", "另一台")),
            1 => Some(phrase!("a follower", "1 台 Follower")),
            n => Some(phrase!("{n} followers", "{n} 台 Follower"; n)),
        };
        let observers = match self.count(set, |it| it.observes && !it.has_client && !it.leads) {
            0 => None,
            1 => Some(phrase!("an observer", "1 台 Observer")),
            n => Some(phrase!("{n} observers", "{n} 台 Observer"; n)),
        };
        let parts = [leader, of_client, followers, observers]
            .into_iter()
            .flatten();
        parts
            .reduce(|a, b| phrase!("{a} + {b}", "{a} + {b}"; a, b))
            .unwrap_or_default()
    }
}

/// `S1, S2`, or from three servers on `S1,2,4`.
pub(super) fn id_list(ids: &[ServerId]) -> Text {
    if ids.len() < 3 {
        return Text::list(ids);
    }
    let numbers: Vec<String> = ids.iter().map(|it| it.0.to_string()).collect();
    Text::same(format!("S{}", numbers.join(",")))
}
