//! Generates scenarios in which clients run random workloads against five servers, so that the clients' histories of requests and
//! replies can be checked for consistency.
//!
//! Each of three to six clients has its own mix of requests, timeout and server list. They work on a few shared znodes, so their
//! requests conflict. Only faults that ZooKeeper promises to survive are used. At the end all faults are repaired, the ensemble
//! is expected to work again, and one client per server reads back every znode that may exist.
//!
//! ```text
//!   5 servers ─► clients ─► { their requests, faults, a little time } × 15..30 ─► repairs ─► read back
//! ```

use std::collections::BTreeSet;
use std::sync::Arc;

use super::super::ast::{Action, Fact};
use super::super::error::ScriptError;
use super::super::runner::{Runner, Witness};
use super::requests::{acl, data};
use super::{Class, ScenarioGenerator, setup};
use zablab_sim::check::history::{Histories, ProposalOrder};
use zablab_sim::history::Timeline;
use zablab_sim::world::client::RequestOutcome;
use zablab_sim::world::command::Command;
use zablab_sim::world::step::Step;
use zablab_store::base::rng::Subject;
use zablab_store::base::{Dice, Duration};
use zablab_store::model::request::{CreateMode, CreateOp};
use zablab_store::model::{Acl, Ensemble, ReplyBody, Request};

const SERVERS: u8 = 5;
/// The name prefix of the clients that read everything back.
const READS_BACK: &str = "end";
/// The maximum number of attempts to read everything back.
const TRIES_MAX: usize = 4;
/// The znodes that the clients work on.
const PATHS: [&str; 7] = ["/a", "/b", "/c", "/a/x", "/a/y", "/b/z", "/a/x/p"];
/// The path prefixes of sequential znodes.
const PREFIXES: [&str; 4] = ["/q-", "/a/s-", "/b/", "/c/n-"];

impl Witness for Option<ProposalOrder> {
    fn step(&mut self, step: &Step, _timeline: &Timeline) {
        if let Some(order) = self {
            order.note(step);
        }
    }
}

/// A client's mix of requests, in percent.
#[derive(Clone, Copy, Debug)]
struct Taste {
    writes: u64,
    watches: u64,
    syncs: u64,
    /// The maximum number of requests per round.
    burst: u64,
}

/// Runs the client programs of a seed. Returns the run, the clients' histories, and any error of the generator.
pub fn play(seed: u64) -> (Runner, Histories, Option<ScriptError>) {
    let mut dice = Dice::new(seed, Subject::Generator);
    let mut config = setup::config(seed, Class::A, &mut dice);
    config.ensemble = Ensemble::majority(SERVERS, 0);
    let mut player = ScenarioGenerator::with(Class::A, dice, config);
    player.order = Some(ProposalOrder::default());
    let error = player.programs().err();
    player.runner.close();
    let mut order = player.order.take();
    if let Some(order) = &mut order {
        order.close(player.runner.world());
    }
    let histories = Histories::of(player.runner.world(), order, READS_BACK);
    (player.runner, histories, error)
}

impl ScenarioGenerator {
    fn programs(&mut self) -> Result<(), ScriptError> {
        let mut tastes = Vec::new();
        for _ in 0..self.dice.between(3, 6) {
            self.client_with_servers()?;
            tastes.push(Taste {
                writes: self.dice.between(30, 80),
                watches: self.dice.between(20, 90),
                syncs: self.dice.between(2, 15),
                burst: self.dice.between(1, 4),
            });
        }
        self.until_quiet()?;
        self.plant()?;
        for _ in 0..self.dice.between(15, 30) {
            for (place, taste) in tastes.iter().enumerate() {
                self.round_of(&format!("c{}", place + 1), *taste)?;
            }
            if self.dice.chance(1, 2) {
                self.fault()?;
            }
            self.let_time_pass()?;
        }
        self.make_peace()?;
        self.read_everything_back()
    }

    /// Creates the first znodes, so that the clients have some to share.
    fn plant(&mut self) -> Result<(), ScriptError> {
        for path in &PATHS[..3] {
            let persistent = CreateMode::Persistent;
            let request = Request::create((*path).to_owned(), None, Acl::open(), persistent);
            self.perform(Command::Invoke {
                client: "c1".to_owned(),
                request: Arc::new(request),
            })?;
        }
        self.until_quiet()
    }

    /// Adds a client that knows either all servers or a random subset.
    fn client_with_servers(&mut self) -> Result<(), ScriptError> {
        self.clients += 1;
        let server = self.any_server();
        let mut servers = Vec::new();
        if self.dice.chance(1, 2) {
            servers.push(server);
            for other in self.servers(|h| h.id != server) {
                if self.dice.chance(1, 2) {
                    servers.push(other);
                }
            }
        }
        let timeout = Duration::from_ms(self.dice.between(4, 20) * 500);
        self.perform(Command::Client {
            name: format!("c{}", self.clients),
            server,
            servers,
            timeout,
        })
    }

    /// One round of a client: it sends requests, and occasionally drops its connection or closes.
    fn round_of(&mut self, name: &str, taste: Taste) -> Result<(), ScriptError> {
        for _ in 0..=self.dice.below(taste.burst) {
            let client = self.world().client_named(name);
            if !client.is_some_and(|c| c.takes_requests()) {
                return Ok(());
            }
            let client = name.to_owned();
            match self.dice.below(80) {
                0 => self.perform(Command::Close { client })?,
                1..=3 => self.perform(Command::Drop { client })?,
                _ => {
                    let request = Arc::new(taste.next(&mut self.dice));
                    self.perform(Command::Invoke { client, request })?;
                }
            }
        }
        Ok(())
    }

    /// Reads everything back through each server, with a client that knows only that server.
    fn read_everything_back(&mut self) -> Result<(), ScriptError> {
        for server in self.servers(|_| true) {
            let client = format!("{READS_BACK}{}", server.0);
            self.perform(Command::Client {
                name: client.clone(),
                server,
                servers: vec![server],
                timeout: Duration::from_s(10),
            })?;
            for _ in 0..TRIES_MAX {
                let before = self.asked(&client);
                self.read_all_as(&client)?;
                if self.all_told(&client, before) {
                    break;
                }
            }
        }
        Ok(())
    }

    fn read_all_as(&mut self, client: &str) -> Result<(), ScriptError> {
        let mut reads = vec![Request::Sync {
            path: "/".to_owned(),
        }];
        for path in self.known_paths() {
            let watch = false;
            reads.push(Request::GetData {
                path: path.clone(),
                watch,
            });
            reads.push(Request::GetChildren { path, watch });
        }
        for request in reads {
            self.perform(Command::Invoke {
                client: client.to_owned(),
                request: Arc::new(request),
            })?;
        }
        self.play(Action::Run(Duration::from_s(1)))?;
        self.until(Fact::Quiet, 30)
    }

    fn asked(&self, client: &str) -> usize {
        let client = self.world().client_named(client);
        client.map_or(0, |client| client.history.len())
    }

    fn all_told(&self, client: &str, from: usize) -> bool {
        let client = self.world().client_named(client);
        let told = |i: &Arc<_>| {
            let i: &zablab_sim::world::client::Invocation = i;
            matches!(i.outcome, RequestOutcome::Told { .. })
        };
        client.is_some_and(|client| client.history.iter().skip(from).all(told))
    }

    /// Every path in any tree, every path that was ever created, and all of `PATHS`.
    fn known_paths(&self) -> BTreeSet<String> {
        let mut paths: BTreeSet<String> = PATHS.iter().map(|p| (*p).to_owned()).collect();
        paths.insert("/".to_owned());
        for peer in self
            .world()
            .hosts()
            .iter()
            .filter_map(|h| h.process.as_ref())
        {
            let tree = &peer.db().tree;
            let all = tree.iter().map(|(path, _)| path.to_string());
            paths.extend(all.filter(|path| !path.starts_with("/zookeeper")));
        }
        for asked in self.world().clients().iter().flat_map(|c| &c.history) {
            if let RequestOutcome::Told { reply, .. } = &asked.outcome {
                created(&reply.body, &mut paths);
            }
        }
        paths
    }
}

fn created(body: &ReplyBody, paths: &mut BTreeSet<String>) {
    match body {
        ReplyBody::Created { path, .. } => drop(paths.insert(path.clone())),
        ReplyBody::Multi(results) => results.iter().for_each(|(_, one)| created(one, paths)),
        _ => {}
    }
}

impl Taste {
    fn next(self, dice: &mut Dice) -> Request {
        if dice.below(100) < self.writes {
            return match dice.below(8) {
                0 => Request::Multi(
                    (0..dice.between(1, 4))
                        .map(|_| operation(dice, true))
                        .collect(),
                ),
                _ => operation(dice, false),
            };
        }
        if dice.below(100) < self.syncs {
            return Request::Sync { path: path(dice) };
        }
        let watch = dice.below(100) < self.watches;
        let path = path(dice);
        match dice.below(8) {
            0..=2 => Request::GetData { path, watch },
            3 | 4 => Request::Exists { path, watch },
            5 | 6 => Request::GetChildren { path, watch },
            _ => match dice.chance(1, 2) {
                true => Request::GetEphemerals {
                    prefix: "/".to_owned(),
                },
                false => Request::MultiRead(vec![
                    Request::GetData {
                        path: path.clone(),
                        watch: false,
                    },
                    Request::GetChildren { path, watch: false },
                ]),
            },
        }
    }
}

/// A random write. With `in_multi` it is an operation of a multi, and may also be a version check.
fn operation(dice: &mut Dice, in_multi: bool) -> Request {
    let version = match dice.below(3) {
        0 => dice.below(4) as i32,
        _ => -1,
    };
    match dice.below(16) {
        0..=6 => create(dice, in_multi),
        7..=10 => Request::SetData {
            path: path(dice),
            data: data(dice),
            version,
        },
        11..=13 => Request::Delete {
            path: path(dice),
            version,
        },
        14 if !in_multi => Request::SetAcl {
            path: path(dice),
            acl: acl(),
            version: -1,
        },
        _ => match in_multi {
            true => Request::Check {
                path: path(dice),
                version,
            },
            false => create(dice, false),
        },
    }
}

fn create(dice: &mut Dice, in_multi: bool) -> Request {
    let ttl = dice.between(1_000, 100_000) as i64;
    let mode = match dice.below(14) {
        0..=5 => CreateMode::Persistent,
        6 | 7 => CreateMode::Ephemeral,
        8 | 9 => CreateMode::PersistentSequential,
        10 => CreateMode::EphemeralSequential,
        11 => CreateMode::Container,
        12 => CreateMode::Ttl(ttl),
        _ => CreateMode::TtlSequential(ttl),
    };
    let path = match mode.is_sequential() {
        true => (*dice.pick(&PREFIXES)).to_owned(),
        false => path(dice),
    };
    let with_stat = mode.op() == CreateOp::Create && !in_multi && dice.chance(1, 2);
    let op = match with_stat {
        true => CreateOp::Create2,
        false => mode.op(),
    };
    Request::Create {
        path,
        data: data(dice),
        acl: Acl::open(),
        mode,
        op,
    }
}

fn path(dice: &mut Dice) -> String {
    (*dice.pick(&PATHS)).to_owned()
}
