//! Generates the membership changes of a random scenario: a simulated operator adds machines and runs `reconfig` while faults are
//! happening.
//!
//! In class A (only faults that ZooKeeper promises to survive), the operator follows ZooKeeper's manual. A machine joins only
//! once. Its initial member list holds the present members and itself, and it is started only after the ensemble's list has a
//! version. In class B (any fault), the operator also writes arbitrary lists into the servers' files by hand.

use std::sync::Arc;

use super::super::ast::Action;
use super::super::error::ScriptError;
use super::{Class, ScenarioGenerator};
use zablab_sim::protocol::zab::Peer;
use zablab_sim::world::command::{Command, CrashKind};
use zablab_sim::world::config::Config;
use zablab_sim::world::{Host, RequestOutcome};
use zablab_store::base::{Dice, Duration, ServerId};
use zablab_store::model::{Ensemble, Member, MemberChange, Members, Request, Zxid};

const PASSWORD: &str = "secret";
const SPARE: u8 = 3;
/// The maximum number of times that the operator looks for servers that cannot recover by themselves, once per second.
const REPAIRS_MAX: u32 = 20;

/// The state of the simulated operator who changes the membership: a separate RNG, and the machines that are running but for
/// which no `reconfig` has been requested yet.
pub(super) struct Reconfigurer {
    dice: Dice,
    joiners: Vec<ServerId>,
}

impl Reconfigurer {
    pub(super) fn new(mut dice: Dice, class: Class, config: &mut Config) -> Self {
        config.reconfig = class == Class::A || dice.chance(1, 2);
        config.read_only = dice.chance(1, 3);
        config.local_sessions = config.read_only;
        config.spare = SPARE;
        config.super_password = Some(PASSWORD.to_owned());
        let joiners = Vec::new();
        Self { dice, joiners }
    }

    /// A random change to the active member list `present`.
    fn change(&mut self, present: &Members, leader: Option<ServerId>) -> MemberChange {
        let mut members = present.ensemble.members();
        let mut change = MemberChange::default();
        let any = *self.dice.pick(&members);
        let count = self.dice.between(0, self.joiners.len() as u64) as usize;
        let mut joining: Vec<Member> = self.joiners.drain(..count).map(Member::voter).collect();
        for member in &mut joining {
            member.is_observer = self.dice.chance(1, 5);
        }
        let mut leaving = Vec::new();
        for _ in 0..self.dice.below(3) {
            let other = self.dice.pick(&members).id;
            leaving.push(leader.filter(|_| self.dice.chance(1, 2)).unwrap_or(other));
        }
        // A request that lists an existing member is made conditional on the current config version. Otherwise it could wait in a
        // client's queue and then bring back a machine that has left meanwhile.
        if self.dice.chance(1, 3) {
            let is_observer = !any.is_observer;
            joining.push(Member { is_observer, ..any });
            change.version = Some(present.version);
        }
        let lines = |members: Vec<Member>| joined(members.into_iter().map(Member::line));
        if self.dice.chance(1, 4) {
            members.retain(|it| !leaving.contains(&it.id));
            members.extend(joining);
            change.members = lines(members);
            change.version = Some(present.version);
        } else {
            change.joining = lines(joining);
            change.leaving = joined(leaving.iter().map(|id| id.0.to_string()));
        }
        change
    }
}

fn joined(entries: impl Iterator<Item = String>) -> Option<String> {
    Some(entries.collect::<Vec<_>>().join(",")).filter(|list| !list.is_empty())
}

impl ScenarioGenerator {
    /// May add a machine, and may request a `reconfig`. A few steps after that request, it performs up to two random faults
    /// or repairs.
    pub(super) fn reconfigure(&mut self) -> Result<(), ScriptError> {
        self.read_without_leader()?;
        if self.class == Class::B {
            self.edit_by_hand()?;
        }
        let present = self.world().members().clone();
        let spare = self
            .world()
            .hosts()
            .iter()
            .find(|it| it.is_spare)
            .map(|it| it.id);
        let leads = |it: &Host| {
            it.process
                .as_ref()
                .is_some_and(|p| p.status().leader == Some(it.id))
        };
        let leader = self.servers(leads).first().copied();
        let Some(operator) = self
            .reconfigurer
            .as_mut()
            .filter(|_| present.version != Zxid::ZERO)
        else {
            return Ok(());
        };
        let change = operator
            .dice
            .chance(2, 3)
            .then(|| operator.change(&present, leader));
        let added = spare.filter(|_| operator.dice.chance(1, 2));
        operator.joiners.extend(added);
        let (steps, faults) = (operator.dice.between(1, 30), operator.dice.below(3));
        if let Some(server) = added {
            self.perform(Command::AddMachine { server, list: None })?;
            self.perform(Command::Start(server))?;
        }
        let Some(change) = change else {
            return Ok(());
        };
        self.ask_for(change)?;
        self.play(Action::Step(steps))?;
        (0..faults).try_for_each(|_| self.fault())
    }

    /// If a server is in read-only mode, connects a client that allows read-only servers to it.
    fn read_without_leader(&mut self) -> Result<(), ScriptError> {
        let is_read_only = |it: &Host| it.process.as_ref().is_some_and(Peer::is_read_only);
        let Some(&server) = self.servers(is_read_only).first() else {
            return Ok(());
        };
        self.new_client_at(server)?;
        let client = format!("c{}", self.clients);
        self.perform(Command::AcceptReadOnly { client })
    }

    /// Picks a random list of voters, and restarts some of the machines in it with that list written into their files.
    fn edit_by_hand(&mut self) -> Result<(), ScriptError> {
        let machines = self.world().config().machines();
        let Some(operator) = &mut self.reconfigurer else {
            return Ok(());
        };
        let named: Vec<ServerId> = machines.filter(|_| operator.dice.chance(1, 2)).collect();
        let is_due = operator.dice.chance(1, 3);
        let edited = named
            .iter()
            .copied()
            .filter(|_| is_due && operator.dice.chance(2, 3));
        let ensemble = Ensemble::of(named.iter().copied().map(Member::voter));
        for server in edited.collect::<Vec<_>>() {
            let host = self.world().host(server);
            if host.is_spare {
                self.perform(Command::AddMachine { server, list: None })?;
            } else if host.is_up() {
                let kind = CrashKind::Process;
                self.perform(Command::Crash { server, kind })?;
            }
            let (ensemble, version) = (ensemble.clone(), Zxid::ZERO);
            self.give_list(server, Members { ensemble, version })?;
            self.perform(Command::Start(server))?;
        }
        Ok(())
    }

    fn ask_for(&mut self, change: MemberChange) -> Result<(), ScriptError> {
        let Some(client) = self
            .world()
            .clients()
            .iter()
            .rfind(|it| it.takes_requests())
        else {
            return self.new_client();
        };
        let client = client.name.clone();
        let auth = Request::Auth {
            scheme: "digest".to_owned(),
            auth: format!("super:{PASSWORD}").into_bytes(),
        };
        let reconfig = match change == MemberChange::default() {
            true => Request::Reconfig,
            false => Request::ChangeMembers(Arc::new(change)),
        };
        [auth, reconfig].into_iter().try_for_each(|request| {
            let (client, request) = (client.clone(), Arc::new(request));
            self.perform(Command::Invoke { client, request })
        })
    }

    /// Restarts the stopped servers. If a server's member list is too outdated for it to rejoin, the list is rewritten. A
    /// server that has been removed from the ensemble stays down once it has stopped. All this repeats while a `reconfig` is
    /// pending, because its outcome may make a stopped server a member.
    pub(super) fn start_all_members(&mut self) -> Result<(), ScriptError> {
        let mut retired = Vec::new();
        for _ in 0..REPAIRS_MAX {
            let mut is_done = true;
            for server in self.servers(|it| !it.is_up() && !retired.contains(&it.id)) {
                is_done &= !self.start_if_needed(server)?;
            }
            for server in self.servers(|it| is_done && self.is_stranded(it)) {
                is_done = false;
                let kind = CrashKind::Process;
                self.perform(Command::Crash { server, kind })?;
                match self.world().ensemble().contains(server) {
                    true => self.give_list(server, self.world().members().clone())?,
                    false => retired.push(server),
                }
            }
            if is_done && !self.awaits_reconfig() {
                break;
            }
            self.play(Action::Run(Duration::from_s(1)))?;
        }
        Ok(())
    }

    fn awaits_reconfig(&self) -> bool {
        let clients = self.world().clients().iter();
        let mut requests = clients.flat_map(|it| it.history.iter());
        requests.any(|it| it.request.is_reconfig() && matches!(it.outcome, RequestOutcome::Pending))
    }

    /// Starts a stopped server. If the member list in its files does not include the server itself, that list is replaced
    /// first. Returns false and leaves the server down if it is in neither its own list, nor the ensemble's active list, nor
    /// a newer pending one.
    fn start_if_needed(&mut self, server: ServerId) -> Result<bool, ScriptError> {
        let world = self.world();
        if !world.host(server).ensemble().contains(server) {
            let hosts = world.hosts().iter();
            let mut pending = hosts.filter_map(|it| it.member_files.membership.pending.as_ref());
            let newest = world.members();
            let members = if newest.ensemble.contains(server) {
                newest.clone()
            } else if pending.any(|it| it.version > newest.version && it.ensemble.contains(server))
            {
                Members {
                    ensemble: world.joining_list(server),
                    version: Zxid::ZERO,
                }
            } else {
                return Ok(false);
            };
            self.give_list(server, members)?;
        }
        self.perform(Command::Restart(server))?;
        Ok(true)
    }

    fn give_list(&mut self, server: ServerId, members: Members) -> Result<(), ScriptError> {
        let members = Arc::new(members);
        self.perform(Command::EditMembers { server, members })
    }

    /// True if a server runs with an outdated member list and too few of that list's voters are up for a quorum. Such a server
    /// may never learn the new list (ZOOKEEPER-2865).
    fn is_stranded(&self, host: &Host) -> bool {
        let (running, own) = (self.servers(Host::is_up), &host.member_files.membership);
        host.is_up()
            && own.active.version < self.world().members().version
            && !own
                .lists()
                .all(|list| list.is_quorum(running.iter().copied()))
    }
}
