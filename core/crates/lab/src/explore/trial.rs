//! One run of a map: it injects a fault, repairs it, lets the ensemble settle, and judges the end.

use std::collections::VecDeque;
use std::sync::Arc;

use zablab_script::scenario::Action;
use zablab_script::scenario::ast::{Claim, Fact};
use zablab_sim::check::Property;
use zablab_sim::world::client::ClientState;
use zablab_sim::world::command::{CrashKind, Endpoint};
use zablab_sim::world::{Command, End};
use zablab_store::base::{Duration, ServerId};
use zablab_store::storage::Unsynced;
use zablab_view::machines;
use zablab_view::writes::WriteId;

use super::effect::{outcome_of, owners};
use super::fork::Fork;
use super::plan::Plan;
use super::request::FaultKind;
use super::rows::Row;
use super::stretch::Judged;
use super::view::Outcome;

/// The time between the repairs of two servers in a repeated run. It is enough for those that are back to elect a leader.
pub(super) const STAGGER: Duration = Duration::from_s(2);

#[derive(Clone, Debug)]
pub(super) struct Fault {
    pub(super) kind: FaultKind,
    pub(super) row: Row,
}

#[derive(Clone, Debug)]
pub(super) struct MapTrial {
    /// The index of the event that the fault follows.
    pub(super) event: usize,
    pub(super) fault: Fault,
    /// 0 for the map's own run. Each higher number has another seed and order of repairs.
    pub(super) repeat: usize,
    /// A second fault, and the step count at which it strikes.
    pub(super) second: Option<(u64, Fault)>,
}

/// A run that any thread can carry out.
pub struct MapJob<'a> {
    pub(super) plan: &'a Plan,
    pub(super) trial: MapTrial,
    /// Whether the ending lists the moments for a second fault.
    pub(super) lists_events: bool,
}

#[derive(Clone, Debug)]
pub struct TrialEnding {
    pub(super) outcome: Outcome,
    /// The guarantees that hold without the fault, but not with it.
    pub(super) broken: Vec<Property>,
    /// The length of the whole run.
    pub(super) steps: u64,
    pub(super) events: Vec<u64>,
}

impl TrialEnding {
    pub(super) fn breaks_a_guarantee(&self) -> bool {
        self.outcome == Outcome::Lost || !self.broken.is_empty()
    }
}

impl MapJob<'_> {
    pub fn run(&self) -> TrialEnding {
        let mut run = FaultyRun::new(self.plan, self.trial.event, self.trial.repeat);
        run.inject(&self.trial.fault);
        run.fork.seen.events = self.lists_events.then(Vec::new);
        if let Some((steps, fault)) = &self.trial.second {
            run.play_up_to(*steps);
            run.inject(fault);
        }
        run.finish()
    }
}

pub(super) struct FaultyRun<'a> {
    plan: &'a Plan,
    event: usize,
    repeat: usize,
    pub(super) fork: Fork,
    /// The waits and repairs that are still to come.
    rest: VecDeque<Action>,
}

impl<'a> FaultyRun<'a> {
    pub(super) fn new(plan: &'a Plan, event: usize, repeat: usize) -> Self {
        let mut fork = plan.fork_after(event);
        if plan.stretch.disarms && fork.world().has_armed_faults() {
            fork.perform(Command::Disarm);
        }
        if repeat > 0 {
            fork.perform(Command::Reseed(
                plan.config().seed.wrapping_add(repeat as u64),
            ));
        }
        Self {
            plan,
            event,
            repeat,
            fork,
            rest: VecDeque::new(),
        }
    }

    /// The end of the run that leaves the script after the same event, but adds no fault.
    pub(super) fn without_fault(plan: &'a Plan, event: usize) -> Fork {
        let mut run = Self::new(plan, event, 0);
        run.rest.push_back(Action::Run(plan.repair_after));
        run.rest.extend(settling(plan));
        run.play_to_end();
        run.fork
    }

    /// Returns whom the fault has hit: a server that is down already stays as it is. The repairs of an earlier fault that are
    /// still due are put off until this one is repaired.
    pub(super) fn inject(&mut self, fault: &Fault) -> Option<Row> {
        let mut hit = fault.row.servers().to_vec();
        hit.retain(|it| self.fork.world().host(*it).is_up());
        let mut repairs = Vec::new();
        for server in &hit {
            repairs.extend(self.strike(fault.kind, *server));
        }
        self.rest.retain(|it| matches!(it, Action::Perform(_)));
        self.rest.push_front(Action::Run(self.plan.repair_after));
        let mut waiting = in_order(hit.clone(), self.repeat);
        while waiting.pop_front().is_some() {
            let is_due = |it: &mut Repair| !it.servers.iter().any(|it| waiting.contains(it));
            let due = repairs.extract_if(.., is_due);
            self.rest
                .extend(due.map(|it| Action::Perform(Arc::new(it.command))));
            if self.repeat > 0 && !waiting.is_empty() {
                self.rest.push_back(Action::Run(STAGGER));
            }
        }
        self.rest.extend(settling(self.plan));
        match &fault.row {
            Row::Servers(_) => (!hit.is_empty()).then_some(Row::Servers(hit)),
            Row::Client(name) => self
                .fork
                .perform(Command::Drop {
                    client: name.clone(),
                })
                .then(|| fault.row.clone()),
        }
    }

    fn strike(&mut self, kind: FaultKind, server: ServerId) -> Vec<Repair> {
        self.fork.perform(match kind {
            FaultKind::Power => Command::PowerLoss {
                server,
                keep: Unsynced::None,
                at: None,
            },
            FaultKind::Kill => Command::Crash {
                server,
                kind: CrashKind::Process,
            },
            FaultKind::Isolation => return self.isolate(server),
            FaultKind::Connection => unreachable!("its rows have no servers"),
        });
        vec![Repair {
            servers: [server; 2],
            command: Command::Restart(server),
        }]
    }

    /// Cuts the links one by one, because healing a `partition` would also heal the script's own cuts.
    fn isolate(&mut self, server: ServerId) -> Vec<Repair> {
        let machines = machines::in_service(self.fork.world()).map(|host| host.id);
        let others: Vec<ServerId> = machines.filter(|id| *id != server).collect();
        let mut repairs = Vec::new();
        for other in others {
            let ways = [(server, other), (other, server)];
            let world = self.fork.world();
            let is_cut =
                ways.map(|(from, to)| world.is_cut_from(End::Server(from), End::Server(to)));
            let [outwards, inwards] = ways.map(|(from, to)| Command::CutOneWay {
                from: Endpoint::Server(from),
                to: Endpoint::Server(to),
            });
            let (a, b) = (Endpoint::Server(server), Endpoint::Server(other));
            let (cut, of_script) = match is_cut {
                [true, true] => continue,
                [true, false] => (inwards, Some(outwards)),
                [false, true] => (outwards, Some(inwards)),
                [false, false] => (Command::Cut(a.clone(), b.clone()), None),
            };
            self.fork.perform(cut);
            // `heal` opens both directions, so the script's own cut is made again at once.
            let commands = [Command::Heal(Some((a, b)))].into_iter().chain(of_script);
            repairs.extend(commands.map(|command| Repair {
                servers: [server, other],
                command,
            }));
        }
        repairs
    }

    pub(super) fn play_up_to(&mut self, steps: u64) {
        while self.fork.steps() < steps
            && let Some(action) = self.rest.pop_front()
        {
            self.fork.play(action, steps);
        }
    }

    fn play_to_end(&mut self) {
        self.play_up_to(u64::MAX);
        if self
            .plan
            .write()
            .is_some_and(|write| self.may_expire(write))
        {
            self.rest.push_back(Action::Run(settling_time(self.plan)));
            self.rest.extend(settling(self.plan));
            self.play_up_to(u64::MAX);
        }
        self.fork.runner.close();
    }

    /// Whether a znode of the write belongs to a session that its client is not keeping alive. An
    /// ensemble is quiet while it waits for that session's timeout.
    fn may_expire(&self, write: WriteId) -> bool {
        let (world, owners) = (self.fork.world(), owners(write, &self.fork));
        let mut clients = world
            .clients()
            .iter()
            .filter(|client| owners.contains(&client.session));
        clients.any(|client| {
            let is_cut_off = |server| world.is_cut(End::Client(client.id), End::Server(server));
            client.state != ClientState::Connected
                || client.paused
                || client.holds_dead_connection()
                || client.server.is_none_or(is_cut_off)
        })
    }

    pub(super) fn finish(&mut self) -> TrialEnding {
        self.play_to_end();
        let (fork, plan, event) = (&mut self.fork, self.plan, self.event);
        let holds_without_fault = |claim| {
            let known = &plan.events[event].holds_without_fault;
            *known.get_or_init(|| Self::without_fault(plan, event).runner.holds(claim))
        };
        let mut broken = fork.broken();
        broken.retain(|it| !self.plan.broken_anyway.contains(it));
        let outcome = match &self.plan.stretch.subject {
            Judged::Write(id) => outcome_of(&fork.state(*id), fork),
            Judged::Fact(claim) if fork.runner.holds(claim) => Outcome::Holds,
            Judged::Fact(claim) if holds_without_fault(claim) => Outcome::Fails,
            Judged::Fact(_) => Outcome::FailsAnyway,
        };
        TrialEnding {
            outcome,
            broken,
            steps: fork.steps(),
            events: fork.seen.events.take().unwrap_or_default(),
        }
    }
}

struct Repair {
    /// It is due when neither of these servers waits for its turn any more.
    servers: [ServerId; 2],
    command: Command,
}

/// The order of repairs. Repeats 1 to 6 give all six orders of three servers.
fn in_order(mut servers: Vec<ServerId>, repeat: usize) -> VecDeque<ServerId> {
    if repeat % 2 == 1 {
        servers.reverse();
    }
    let turn = (repeat / 2) % servers.len().max(1);
    servers.rotate_left(turn);
    servers.into()
}

/// How long the ensemble has after the last repair: enough for a failed synchronisation, another one, and the longest session
/// to expire.
pub(super) fn settling_time(plan: &Plan) -> Duration {
    let config = plan.config();
    let sessions = Duration::from_ms(config.session_timeouts().1.unsigned_abs().into());
    config.tick.times(2 * u64::from(config.init_limit)) + sessions
}

fn settling(plan: &Plan) -> Vec<Action> {
    let within = settling_time(plan);
    match plan.stretch.subject {
        // A fact can still change in a quiet ensemble, for example when a session expires.
        Judged::Fact(_) => vec![Action::Run(within)],
        // Without a leader, servers may still pass the write on while they look quiet.
        Judged::Write(_) if !plan.config().protocol.has_leader() => vec![Action::Run(within)],
        // An ensemble seems quiet until it has noticed the repair.
        Judged::Write(_) => {
            let claim = Claim {
                not: false,
                fact: Fact::Quiet,
            };
            vec![
                Action::Run(plan.config().tick),
                Action::Until { claim, within },
            ]
        }
    }
}
