//! One run of a map: it injects a fault, repairs it, lets the ensemble settle, and judges the end.

use std::collections::VecDeque;
use std::sync::Arc;

use zablab_script::scenario::Action;
use zablab_script::scenario::ast::{Claim, Fact};
use zablab_sim::check::Property;
use zablab_sim::world::command::{CrashKind, Endpoint};
use zablab_sim::world::{Command, End};
use zablab_store::base::{Duration, ServerId};
use zablab_store::storage::Unsynced;
use zablab_view::machines;
use zablab_view::outcome::Service;
use zablab_view::writes::{Fate, Told, WriteState};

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
pub(super) struct Trial {
    /// The index of the event that the fault follows.
    pub(super) event: usize,
    pub(super) fault: Fault,
    /// 0 for the map's own run. Each higher number has another seed and order of repairs.
    pub(super) repeat: usize,
    /// A second fault, and the step count at which it strikes.
    pub(super) second: Option<(u64, Fault)>,
}

/// A run that any thread can carry out.
pub struct Job<'a> {
    pub(super) plan: &'a Plan,
    pub(super) trial: Trial,
    /// Whether the ending lists the moments for a second fault.
    pub(super) lists_events: bool,
}

#[derive(Clone, Debug)]
pub struct Ending {
    pub(super) outcome: Outcome,
    /// The guarantees that hold without the fault, but not with it.
    pub(super) broken: Vec<Property>,
    /// The length of the whole run.
    pub(super) steps: u64,
    pub(super) events: Vec<u64>,
}

impl Job<'_> {
    pub fn run(&self) -> Ending {
        let mut run = FaultyRun::new(self.plan, &self.trial);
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
    repeat: usize,
    pub(super) fork: Fork,
    /// The waits and repairs that are still to come.
    rest: VecDeque<Action>,
}

impl<'a> FaultyRun<'a> {
    pub(super) fn new(plan: &'a Plan, trial: &Trial) -> Self {
        let mut fork = plan.fork_after(trial.event);
        if fork.world().has_armed_faults() {
            fork.perform(Command::Disarm);
        }
        if trial.repeat > 0 {
            fork.perform(Command::Reseed(
                plan.config().seed.wrapping_add(trial.repeat as u64),
            ));
        }
        Self {
            plan,
            repeat: trial.repeat,
            fork,
            rest: VecDeque::new(),
        }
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
        let world = self.fork.world();
        let is_linked =
            |it: &ServerId| *it != server && !world.is_cut(End::Server(server), End::Server(*it));
        let others: Vec<ServerId> = machines::in_service(world)
            .map(|it| it.id)
            .filter(is_linked)
            .collect();
        let cut = |other| {
            let (a, b) = (Endpoint::Server(server), Endpoint::Server(other));
            self.fork.perform(Command::Cut(a.clone(), b.clone()));
            Repair {
                servers: [server, other],
                command: Command::Heal(Some((a, b))),
            }
        };
        others.into_iter().map(cut).collect()
    }

    pub(super) fn play_up_to(&mut self, steps: u64) {
        while self.fork.steps() < steps
            && let Some(action) = self.rest.pop_front()
        {
            self.fork.play(action, steps);
        }
    }

    pub(super) fn finish(&mut self) -> Ending {
        self.play_up_to(u64::MAX);
        let fork = &mut self.fork;
        fork.runner.close();
        let mut broken = fork.broken();
        broken.retain(|it| !self.plan.broken_anyway.contains(it));
        let outcome = match &self.plan.stretch.subject {
            Judged::Write(id) => outcome_of(&fork.state(*id), fork),
            Judged::Fact(claim) if fork.runner.holds(claim) => Outcome::Holds,
            Judged::Fact(_) => Outcome::Fails,
        };
        Ending {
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

/// Whether the leader turned the request into a transaction that only records an error.
pub(super) fn is_refused(write: &WriteState) -> bool {
    matches!(write.told, Told::Refused(_))
        || write
            .record
            .as_ref()
            .is_some_and(|it| it.txn.body.is_error())
}

/// Whether the write is in the logs, but a defect has kept it out of the leader's tree, so that clients cannot read it.
pub(super) fn is_skipped(write: &WriteState, fork: &Fork) -> bool {
    let (Service::Led(leader), Some(zxid)) = (Service::of(fork.world()), write.zxid) else {
        return false;
    };
    // The model of writes cannot tell a skipped create from a later delete, but the parent's pzxid can.
    let lacks_znode = || {
        let tree = &fork.world().host(leader).process.as_ref()?.db().tree;
        let path = write.record.as_ref()?.txn.body.path()?;
        let parent = tree.node(&path[..path.rfind('/')?.max(1)])?;
        Some(tree.node(path).is_none() && parent.stat.pzxid < zxid)
    };
    matches!(write.fate, Fate::Kept | Fate::AtRisk)
        && fork.broken().contains(&Property::S5)
        && (write.on(leader).contradicted || lacks_znode() == Some(true))
}

fn outcome_of(write: &WriteState, fork: &Fork) -> Outcome {
    match (write.fate, write.told) {
        (Fate::Lost(_) | Fate::Dropped(_), Told::Ok(_)) => Outcome::Lost,
        _ if !Service::of(fork.world()).takes_writes() => Outcome::Unavailable,
        (_, Told::Ok(_)) if is_skipped(write, fork) => Outcome::Lost,
        _ if is_refused(write) || is_skipped(write, fork) => Outcome::Dropped,
        (Fate::Kept | Fate::AtRisk, Told::Ok(_)) => Outcome::Confirmed,
        (Fate::Kept | Fate::AtRisk, _) => Outcome::Kept,
        (Fate::Open | Fate::OnItsWay, _) | (Fate::NotSent, Told::Waiting) => Outcome::Unavailable,
        (Fate::NotSent | Fate::NeverProposed | Fate::Lost(_) | Fate::Dropped(_), _) => {
            Outcome::Dropped
        }
    }
}
