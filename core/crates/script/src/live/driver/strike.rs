//! Strikes one request of a real program with a fault, for the program's failure map.
//!
//! The fault is made of ordinary commands, so the run file replays it like a typed one. It counts
//! as struck only when the run has shown its effect.

use std::sync::Arc;

use super::Live;
use super::baseline::RequestFinder;
use super::late_commit::LateCommit;
use super::requests::{ListedRequest, Requests, owns_ephemeral};
use crate::scenario::Problem;
use zablab_sim::protocol::{ClientPacket, ServerPacket};
use zablab_sim::world::aim::{AimedEffect, AimedFault, Leg};
use zablab_sim::world::{Client, Command, CrashKind, Outcome, Payload, Step, World};
use zablab_store::base::{ClientId, ConnId, Duration, Instant, ServerId, SessionId};

/// A follower answers reads until it hears of a crash or an expiry. So the request stays on the
/// wire for this long, and the follower closes the connection before it arrives.
const REQUEST_DELAY: Duration = Duration::from_s(5);

/// What happens when the chosen request arrives from its socket.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestFault {
    Lose(Leg),
    /// The connection breaks while the servers take this long to fsync the write.
    CommitLate {
        fsync: Duration,
    },
    KillLeader {
        repair_after: Duration,
    },
    Expire,
    /// The session of this other client expires, and then the request is carried out.
    ExpireOwner(String),
}

/// Why a run proves nothing about its fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Miss {
    NoRequest,
    /// For example, there was no leader, or the client had hung up.
    NoEffect,
    /// The late write was committed before its client reconnected.
    ReconnectedTooLate,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Strike {
    /// `None` if nobody has asked for the list.
    requests: Option<Requests>,
    found: Option<usize>,
    pub phase: Phase,
    /// The command that ends the fault.
    pub repair: Option<(Instant, Command)>,
}

#[derive(Clone, Debug, Default)]
pub(super) enum Phase {
    #[default]
    Idle,
    Searching(RequestFault, RequestFinder),
    /// The request waits for the replies to earlier ones, which the fault would otherwise hit too.
    AwaitingReplies(RequestFault, Held),
    /// The request waits until every server has ended this session.
    AwaitingExpiry(SessionId, Held),
    AwaitingLoss(Leg, Target),
    Committing(LateCommit),
    Struck,
}

/// The chosen request, as the world will know it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Target {
    pub client: ClientId,
    pub server: ServerId,
    pub connection: ConnId,
    pub cxid: i32,
}

impl Target {
    pub(super) fn client(self, world: &World) -> &Client {
        &world.clients()[usize::from(self.client.0)]
    }

    pub(super) fn is_connected(self, world: &World) -> bool {
        self.client(world).connection() == Some(self.connection)
    }

    fn is_lost_in(self, leg: Leg, outcome: &Outcome) -> bool {
        let Outcome::Lost(message) = outcome else {
            return false;
        };
        match (leg, &message.payload) {
            (Leg::Request, Payload::ToServer(ClientPacket::Request { cxid, .. }))
            | (Leg::Reply, Payload::ToClient(ServerPacket::Reply { cxid, .. })) => {
                message.conn == self.connection && *cxid == self.cxid
            }
            _ => false,
        }
    }
}

/// A request that has been read, but not performed. Later ones stay in its socket.
#[derive(Clone, Debug)]
pub(super) struct Held {
    socket: u64,
    target: Target,
    command: Command,
}

impl Strike {
    pub(super) fn deadline(&self) -> Option<Instant> {
        self.repair.as_ref().map(|(due, _)| *due)
    }

    pub(super) fn holds(&self, socket: u64) -> bool {
        match &self.phase {
            Phase::AwaitingReplies(_, held) | Phase::AwaitingExpiry(_, held) => {
                held.socket == socket
            }
            Phase::Committing(commit) => commit.holds(socket),
            _ => false,
        }
    }

    pub(super) fn observe(&mut self, step: &Step, world: &World) {
        match &mut self.phase {
            Phase::AwaitingLoss(leg, target)
                if step
                    .outcomes
                    .iter()
                    .any(|outcome| target.is_lost_in(*leg, outcome)) =>
            {
                self.phase = Phase::Struck;
            }
            Phase::Committing(commit) => commit.observe(step, world),
            _ => {}
        }
    }
}

impl Live {
    /// Lists the requests from now on. The fault strikes the first one that its finder finds.
    pub fn list_requests(&mut self, fault: Option<(RequestFault, RequestFinder)>) {
        self.strike.requests = Some(Requests::default());
        if let Some((fault, finder)) = fault {
            self.strike.phase = Phase::Searching(fault, finder);
        }
    }

    pub fn listed_requests(&self) -> &[ListedRequest] {
        let requests = self.strike.requests.as_ref();
        requests.map_or(&[], |requests| &requests.listed)
    }

    /// The index in the list of the request that the fault has struck.
    pub fn struck_request(&self) -> Result<usize, Miss> {
        let index = self.strike.found.ok_or(Miss::NoRequest)?;
        match &self.strike.phase {
            Phase::Struck => Ok(index),
            Phase::Committing(commit) => commit.miss().map_or(Ok(index), Err),
            _ => Err(Miss::NoEffect),
        }
    }

    pub(super) fn perform_request(&mut self, socket: u64, command: Command) -> Result<(), Problem> {
        let (world, strike) = (self.runner.world(), &mut self.strike);
        if let Some(requests) = &mut strike.requests
            && let Command::Outside { client, action } = &command
            && let Some(client) = world.client_named(client)
            && let Some((server, connection)) = client.server.zip(client.connection())
            && let Some(request) = action.request(world.config().tree_rules())
            && let Some(listed) = requests.add(client, &request, world)
            && let Phase::Searching(fault, finder) = &mut strike.phase
            && finder.finds(listed)
        {
            let target = Target {
                client: client.id,
                server,
                connection,
                cxid: client.cxid_for(&request),
            };
            strike.found = Some(requests.listed.len() - 1);
            strike.phase = Phase::AwaitingReplies(
                fault.clone(),
                Held {
                    socket,
                    target,
                    command,
                },
            );
            self.continue_strike();
            return Ok(());
        }
        self.perform(command)
    }

    /// Takes the fault as far as it can go without more time.
    pub(super) fn continue_strike(&mut self) {
        let world = self.runner.world();
        match std::mem::take(&mut self.strike.phase) {
            Phase::AwaitingReplies(_, held) | Phase::AwaitingExpiry(_, held)
                if !held.target.is_connected(world) => {}
            Phase::AwaitingReplies(fault, held) if held.target.client(world).pending() == 0 => {
                self.begin_fault(fault, held);
            }
            Phase::AwaitingExpiry(session, held) if world.has_forgotten(session) => {
                self.release(held, Phase::Struck);
            }
            phase => self.strike.phase = phase,
        }
        self.continue_late_commit();
    }

    pub(super) fn repair_strike(&mut self) {
        let now = self.now();
        if let Some((_, repair)) = self.strike.repair.take_if(|(due, _)| *due <= now) {
            // A refusal means that the killed leader runs already.
            self.perform(repair).ok();
        }
    }

    /// If a command is refused, its effect never shows, so the fault counts as missed.
    fn begin_fault(&mut self, fault: RequestFault, held: Held) {
        self.recorder.await_fault();
        let delay = AimedEffect::Late(Leg::Request, REQUEST_DELAY);
        match fault {
            RequestFault::Lose(leg) => self.release_into(AimedEffect::Lose(leg), leg, held),
            RequestFault::CommitLate { fsync } => {
                let commit = self.slow_down_disks(fsync, held.target);
                self.release(held, Phase::Committing(commit));
            }
            RequestFault::KillLeader { repair_after } => {
                let Some(server) = self.runner.leader() else {
                    return self.release(held, Phase::Idle);
                };
                self.release_into(delay, Leg::Request, held);
                let kind = CrashKind::Process;
                self.perform(Command::Crash { server, kind }).ok();
                self.strike.repair = Some((self.now() + repair_after, Command::Restart(server)));
            }
            RequestFault::Expire => {
                let client = held.target.client(self.world()).name.clone();
                self.release_into(delay, Leg::Request, held);
                if self.perform(Command::Expire { client }).is_err() {
                    self.strike.phase = Phase::Idle;
                }
            }
            RequestFault::ExpireOwner(client) => {
                let owner = self.world().client_named(&client);
                let owner = owner.filter(|owner| {
                    owner.id != held.target.client && owns_ephemeral(owner, self.world())
                });
                if let Some(session) = owner.map(|owner| owner.session)
                    && self.perform(Command::Expire { client }).is_ok()
                {
                    self.strike.phase = Phase::AwaitingExpiry(session, held);
                } else {
                    self.release(held, Phase::Idle);
                }
            }
        }
    }

    /// Arms `effect` for the request, sends it, and watches for the loss of one of its legs.
    fn release_into(&mut self, effect: AimedEffect, lost: Leg, held: Held) {
        let target = held.target;
        let aimed = AimedFault {
            effect,
            operation: None,
            path: None,
            client: Some(target.client(self.world()).name.clone()),
            nth: 1,
        };
        self.perform(Command::Aim(Arc::new(aimed))).ok();
        self.release(held, Phase::AwaitingLoss(lost, target));
    }

    fn release(&mut self, held: Held, next: Phase) {
        self.strike.phase = next;
        self.sockets.read_again(held.socket);
        self.perform(held.command).ok();
    }
}
