//! Records the events of a run that cost something, such as messages, fsyncs and outages.

use std::ops::Range;

use crate::facts::writes::WriteId;
use zablab_sim::check::Monitor;
use zablab_sim::protocol::zab::Packet;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::{
    Actor, Cause, Client, Command, CrashKind, Outcome, Payload, Recipe, RequestOutcome, Step,
    VaultEvent, World,
};
use zablab_store::base::{Duration, FsyncId, Instant, ServerId, StepLog};
use zablab_store::model::{ErrorCode, Zxid};
use zablab_store::storage::SyncTarget;

/// A longer time without a confirmed write is an outage.
const GAP_MAX: Duration = Duration::from_s(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TallyEvent {
    pub at: Instant,
    pub kind: TallyKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TallyKind {
    /// A client gets an OK for a write.
    Ok {
        latency: Duration,
        write: WriteId,
        zxid: Option<Zxid>,
        /// How many servers are running.
        servers: u8,
        /// How many OKs came before it.
        number: usize,
    },
    /// An fsync of a log file ends.
    Fsync {
        server: ServerId,
        began: Instant,
        records: usize,
    },
    /// A server sends another one REQUEST, PROPOSAL, ACK, COMMIT or INFORM.
    Message(MessageKind),
    /// `snapCount` triggers a snapshot.
    Snapshot {
        server: ServerId,
    },
    /// A server starts. Its snapshot has the writes that were confirmed until `since`.
    Replayed {
        server: ServerId,
        records: u64,
        since: Instant,
    },
    /// A backup is whole.
    Backup,
    /// At the end of the run, these writes are gone. They were confirmed between the two instants.
    Lost {
        writes: usize,
        since: Instant,
        until: Instant,
    },
    Crash {
        server: ServerId,
        is_power_loss: bool,
    },
    Frozen {
        server: ServerId,
    },
    Resumed {
        server: ServerId,
    },
    /// Any other fault that is ordered, such as a partition.
    Fault,
    /// A leader is established. It is a false alarm if the leader before it has not crashed.
    Leader {
        server: ServerId,
        is_false_alarm: bool,
    },
}

/// The messages of a write, in the order in which they are sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    Request,
    Proposal,
    Ack,
    /// COMMIT, or INFORM for an observer.
    Commit,
}

/// What happened in a run, from the first step that it is given. Each list is ordered by the
/// number of steps after which its entries hold.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    pub(super) events: Vec<(u64, TallyEvent)>,
    /// When steady writing began, with `true`, and when it ended.
    pub(super) periods: Vec<(u64, (Instant, bool))>,
    /// The outages that have ended.
    pub(super) outages: Vec<(u64, Range<Instant>)>,
    /// The last established leader, or `None` once it has crashed.
    pub(super) leaders: Vec<(u64, Option<ServerId>)>,
    /// The fsyncs that have begun. Only those that count, which are of a log, have their time.
    fsyncs: Vec<(u64, Fsync)>,
}

type Fsync = (ServerId, FsyncId, Option<Instant>);

/// The first client that runs the recipe `write`.
pub fn steady_writer(world: &World) -> Option<&Client> {
    world.clients().iter().find(|client| {
        client
            .recipe()
            .is_some_and(|it| it.is_running() && matches!(it.recipe, Recipe::Write { .. }))
    })
}

impl Tally {
    /// Records a step. `world` is the state right after it.
    pub fn note(&mut self, step: &Step, world: &World) {
        let (steps, at) = (step.id.0 + 1, step.at);
        if self.leaders.is_empty() {
            self.leaders.push((steps, leader_of(world)));
        }
        if let Some(kind) = self.note_cause(step, world) {
            self.events.push((steps, TallyEvent { at, kind }));
        }
        for outcome in &step.outcomes {
            if let Some(kind) = self.note_outcome(outcome, step, world) {
                self.events.push((steps, TallyEvent { at, kind }));
            }
        }
        let is_writing = steady_writer(world).is_some();
        if is_writing != self.writing_since(steps).is_some() {
            self.end_outage(steps, at);
            self.periods.push((steps, (at, is_writing)));
        }
    }

    /// Records the confirmed writes that are gone. It reads the whole history, so it is for the
    /// end of a run.
    pub fn note_lost(&mut self, world: &World, monitor: &Monitor) {
        let Some(cost) = monitor.disaster_cost().filter(|it| !it.lost.is_empty()) else {
            return;
        };
        let (since, until) = cost
            .gap
            .unwrap_or((Instant::ZERO, cost.last_before.unwrap_or_default()));
        let kind = TallyKind::Lost {
            writes: cost.lost.len(),
            since,
            until,
        };
        let at = world.now();
        self.events.push((world.steps(), TallyEvent { at, kind }));
    }

    fn note_cause(&mut self, step: &Step, world: &World) -> Option<TallyKind> {
        Some(match &step.cause {
            Cause::Command(command) => match **command {
                Command::Pause(server) => TallyKind::Frozen { server },
                Command::Resume(server) => TallyKind::Resumed { server },
                Command::Crash { .. } | Command::CrashAt { .. } => return None,
                _ => command.class().is_fault().then_some(TallyKind::Fault)?,
            },
            Cause::Synced { id, records } => {
                let mut begun = self.fsyncs.iter().map(|(_, it)| it);
                let (server, _, began) =
                    *begun.rfind(|it| step.actor == Actor::Server(it.0) && it.1 == *id)?;
                // A frozen server hears of this fsync in another step, which must not count again.
                if world.host(server).paused {
                    self.fsyncs.push((step.id.0 + 1, (server, *id, None)));
                }
                TallyKind::Fsync {
                    server,
                    began: began?,
                    records: records.len(),
                }
            }
            _ => return None,
        })
    }

    fn note_outcome(&mut self, outcome: &Outcome, step: &Step, world: &World) -> Option<TallyKind> {
        let steps = step.id.0 + 1;
        match (outcome, step.actor) {
            (Outcome::Sent(message), _) => Some(TallyKind::Message(match message.payload {
                Payload::Peer(Packet::Request { .. }) => MessageKind::Request,
                Payload::Peer(Packet::Proposal(_)) => MessageKind::Proposal,
                Payload::Peer(Packet::Ack { .. }) => MessageKind::Ack,
                Payload::Peer(Packet::Commit { .. } | Packet::Inform(..)) => MessageKind::Commit,
                _ => return None,
            })),
            (Outcome::Told { client, entry, txn }, _) => {
                let asked = &world.clients()[usize::from(client.0)].history[*entry as usize];
                let RequestOutcome::Told { reply, .. } = &asked.outcome else {
                    return None;
                };
                if reply.outcome() != ErrorCode::Ok || !asked.request.is_write() {
                    return None;
                }
                self.end_outage(steps, step.at);
                Some(TallyKind::Ok {
                    latency: step.at.since(asked.invoked),
                    write: WriteId::request(*client, *entry),
                    zxid: *txn,
                    servers: world.hosts().iter().filter(|it| it.is_up()).count() as u8,
                    number: self.confirmed(steps),
                })
            }
            (Outcome::Died { server, kind, .. }, _) => {
                Some(self.note_crash(steps, *server, *kind == CrashKind::Power))
            }
            (Outcome::Vault(VaultEvent::Taken { .. }), _) => Some(TallyKind::Backup),
            (Outcome::Effect(effect), Actor::Server(server)) => {
                self.note_effect(effect, server, step)
            }
            _ => None,
        }
    }

    fn note_effect(&mut self, effect: &Effect, server: ServerId, step: &Step) -> Option<TallyKind> {
        let steps = step.id.0 + 1;
        let replayed = |records, snapshot| TallyKind::Replayed {
            server,
            records,
            since: self.last_ok_up_to(snapshot).unwrap_or_default(),
        };
        match (effect, &step.cause) {
            (Effect::Sync { id, target }, _) => {
                let is_log = matches!(target, SyncTarget::Files(names)
                    if names.iter().any(|it| it.starts_with("log.")));
                let began = is_log.then_some(step.at);
                self.fsyncs.push((steps, (server, *id, began)));
                None
            }
            (Effect::Halt(_), _) => Some(self.note_crash(steps, server, false)),
            (Effect::Decide(decision), cause) => match (decision, cause) {
                (Decision::SnapshotBegun { .. }, Cause::Command(_)) => None,
                (Decision::SnapshotBegun { walk: true, .. }, _) => {
                    Some(TallyKind::Snapshot { server })
                }
                (Decision::FreshDisk { .. }, Cause::Boot) => Some(replayed(0, None)),
                (
                    Decision::Recovered {
                        snapshot,
                        replayed: records,
                        ..
                    },
                    Cause::Boot,
                ) => Some(replayed(*records, *snapshot)),
                (Decision::Established { .. }, _) => {
                    let is_false_alarm = self.leader().is_some();
                    self.leaders.push((steps, Some(server)));
                    Some(TallyKind::Leader {
                        server,
                        is_false_alarm,
                    })
                }
                _ => None,
            },
            _ => None,
        }
    }

    fn note_crash(&mut self, steps: u64, server: ServerId, is_power_loss: bool) -> TallyKind {
        if self.leader() == Some(server) {
            self.leaders.push((steps, None));
        }
        TallyKind::Crash {
            server,
            is_power_loss,
        }
    }

    fn end_outage(&mut self, steps: u64, now: Instant) {
        if let Some(outage) = self.open_outage(steps, now) {
            self.outages.push((steps, outage));
        }
    }

    fn leader(&self) -> Option<ServerId> {
        self.leaders.last()?.1
    }

    /// When the last write up to this zxid was confirmed.
    fn last_ok_up_to(&self, last: Option<Zxid>) -> Option<Instant> {
        let is_meant =
            |it: &TallyEvent| matches!(it.kind, TallyKind::Ok { zxid, .. } if zxid <= last);
        Some(self.events.iter().rfind(|(_, it)| is_meant(it))?.1.at)
    }

    /// The time and the number of the last OK in the first `steps` steps.
    pub(super) fn last_ok(&self, steps: u64) -> Option<(Instant, usize)> {
        let mut newest = self.events.up_to(steps).iter().rev();
        newest.find_map(|(_, it)| match it.kind {
            TallyKind::Ok { number, .. } => Some((it.at, number)),
            _ => None,
        })
    }

    /// The number of OKs in the first `steps` steps.
    pub(super) fn confirmed(&self, steps: u64) -> usize {
        self.last_ok(steps).map_or(0, |(_, number)| number + 1)
    }

    /// When the steady writing began that goes on after `steps` steps.
    pub(super) fn writing_since(&self, steps: u64) -> Option<Instant> {
        let (_, (since, is_writing)) = self.periods.up_to(steps).last()?;
        is_writing.then_some(*since)
    }

    pub(super) fn open_outage(&self, steps: u64, now: Instant) -> Option<Range<Instant>> {
        let began = self.writing_since(steps)?;
        let start = self.last_ok(steps).map_or(began, |(at, _)| began.max(at));
        (now.since(start) > GAP_MAX).then_some(start..now)
    }

    /// The tally of the first `steps` steps, for a fork.
    pub(super) fn before(&self, steps: u64) -> Self {
        Self {
            events: self.events.up_to(steps).to_vec(),
            periods: self.periods.up_to(steps).to_vec(),
            outages: self.outages.up_to(steps).to_vec(),
            leaders: self.leaders.up_to(steps).to_vec(),
            fsyncs: self.fsyncs.up_to(steps).to_vec(),
        }
    }

    /// The events within a span of time, and at both its ends.
    pub fn events(
        &self,
        span: &Range<Instant>,
    ) -> impl DoubleEndedIterator<Item = &TallyEvent> + Clone + use<'_> {
        let all = &self.events[..self.events.partition_point(|(_, it)| it.at <= span.end)];
        let first = all.partition_point(|(_, it)| it.at < span.start);
        all[first..].iter().map(|(_, it)| it)
    }

    /// The times without an OK while a client keeps writing, however short, cut to `span`.
    pub fn gaps(&self, span: &Range<Instant>) -> Vec<Range<Instant>> {
        let mut gaps = Vec::new();
        for (index, (_, (began, is_writing))) in self.periods.iter().enumerate() {
            let next = self.periods.get(index + 1);
            let end = next.map_or(span.end, |(_, (at, _))| span.end.min(*at));
            let mut last = span.start.max(*began);
            if !is_writing || last > end {
                continue;
            }
            for event in self.events(&(last..end)) {
                if let TallyKind::Ok { .. } = event.kind {
                    gaps.push(last..event.at);
                    last = event.at;
                }
            }
            gaps.push(last..end);
        }
        gaps
    }

    /// The outages within `span`, including one that has not ended.
    pub fn outages(&self, span: &Range<Instant>) -> Vec<Range<Instant>> {
        let mut gaps = self.gaps(span);
        gaps.retain(|it| it.end.since(it.start) > GAP_MAX);
        gaps
    }

    /// Whether the longest outage ends only because the writer stops or the run ends.
    pub fn is_outage_unfinished(&self, span: &Range<Instant>) -> bool {
        let outages = self.outages(span).into_iter();
        let longest = outages.max_by_key(|it| it.end.since(it.start));
        longest.is_some_and(|it| {
            let mut at_end = self.events(&(it.end..it.end));
            !at_end.any(|it| matches!(it.kind, TallyKind::Ok { .. }))
        })
    }

    /// The freezes that begin within `span`.
    pub fn freezes(&self, span: &Range<Instant>) -> Vec<(ServerId, Range<Instant>)> {
        let (mut events, mut freezes) = (self.events(span), Vec::new());
        while let Some(event) = events.next() {
            if let TallyKind::Frozen { server: frozen } = event.kind {
                let end = events.clone().find(|it| {
                    use TallyKind::{Crash, Resumed};
                    matches!(it.kind, Resumed { server } | Crash { server, .. } if server == frozen)
                });
                freezes.push((frozen, event.at..end.map_or(span.end, |it| it.at)));
            }
        }
        freezes
    }
}

/// The running leader of the newest epoch.
fn leader_of(world: &World) -> Option<ServerId> {
    let leaders = world.hosts().iter().filter_map(|host| {
        let status = host.process.as_ref()?.status();
        let leads = status.role == Role::Leading && status.phase == Phase::Broadcast;
        leads.then_some((status.committed, host.id))
    });
    Some(leaders.max()?.1)
}
