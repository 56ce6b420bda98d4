//! The rows of a map: the sets of servers that fail, and their names.

use zablab_sim::protocol::zab::state::Role;
use zablab_sim::world::{End, World};
use zablab_store::base::{Order, ServerId, Text};
use zablab_store::phrase::{Phrase, ToPhrase};
use zablab_view::machines;

use super::request::FaultKind;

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
}

/// Servers are interchangeable if all of this is equal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ServerRole {
    /// It leads at some time of the stretch.
    pub(super) leads: bool,
    observes: bool,
    /// The write is sent to it.
    has_client: bool,
    /// Its own id, if a command of the stretch names it.
    named: Option<ServerId>,
    disk_slowness: u32,
    is_paused: bool,
    cut_from: Vec<End>,
    site: Option<String>,
}

impl Roles {
    pub(super) fn note(
        &mut self,
        world: &World,
        of_client: Option<ServerId>,
        named: Option<ServerId>,
    ) {
        for host in machines::in_service(world) {
            let (id, Some(peer)) = (host.id, &host.process) else {
                continue;
            };
            let index = self.servers.partition_point(|it| it.0 < id);
            if self.servers.get(index).is_none_or(|it| it.0 != id) {
                let others = world.hosts().iter().map(|it| End::Server(it.id));
                let role = ServerRole {
                    observes: !world.ensemble().is_voter(id),
                    disk_slowness: host.slow,
                    is_paused: host.paused,
                    cut_from: others
                        .filter(|it| world.is_cut(End::Server(id), *it))
                        .collect(),
                    site: world.config().site_of(id).map(|it| it.name.clone()),
                    ..ServerRole::default()
                };
                self.servers.insert(index, (id, role));
            }
            let role = &mut self.servers[index].1;
            role.leads |=
                world.config().protocol.has_leader() && peer.status().role == Role::Leading;
            role.has_client |= of_client == Some(id);
            role.named = role.named.or(named.filter(|it| *it == id));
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
            .rfind(|it| it.1 == self.servers[index].1);
        twin.filter(|_| self.servers.len() > ALL_SETS_MAX)
            .map(|it| it.0)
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
        match has_one_leader {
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
