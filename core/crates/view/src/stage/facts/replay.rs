//! Replays a run and collects one `MoveFindings` per move. It holds the state of each server and client that acted in the move,
//! read after that actor's last step in the move.

use std::ops::Range;
use std::sync::Arc;

use litemap::LiteMap;

use super::delays::{Delays, WaitingLine};
use super::flights::{Flights, InFlight};
use super::reader::{self, StateBuilder};
use super::restore::{self, Rebuild, Restore};
use super::sends::Traffic;
use super::state::VoteState;
use super::state::{ClientFacts, RecordLook, Server, ServerWrite, State};
use super::vault::VaultFacts;
use super::znodes;
use crate::facts::decisions;
use crate::facts::incidents::is_stale_reply;
use crate::facts::servers::files::FileCache;
use crate::facts::servers::log_index::LogIndex;
use crate::facts::writes::{Notes, Writes};
use crate::stage::story::{StageLayout, Story};
use crate::telling::moves::{Move, MoveKind, MovePosition, RestorePart, acts, recovery};
use zablab_sim::history::Timeline;
use zablab_sim::protocol::Decision;
use zablab_sim::protocol::{ClientPacket, Effect};
use zablab_sim::world::vault::{VaultFault, VaultOrder};
use zablab_sim::world::{
    Actor, Cause, Command, ExternalStore, Message, Outcome, Payload, Step, World,
};
use zablab_store::base::{Duration, Instant, Order, ServerId, StepId};
use zablab_store::model::Record;
use zablab_store::tree::DataTree;

/// The data that replaying the run collects for one move. The move's scene is built from it.
#[derive(Default)]
pub(crate) struct MoveFindings {
    pub(crate) told: Vec<Step>,
    /// The state of all servers and clients. Grouping steps into moves reorders them, so the picture matches a real moment of the
    /// run only at a fault or where playback stops, such as at a chapter. This is `None` everywhere else.
    pub(crate) whole: Option<State>,
    pub(crate) is_stop: bool,
    pub(crate) in_flight: Option<Vec<Arc<Message>>>,
    pub(crate) waiting: Vec<WaitingLine>,
    pub(crate) flights: Vec<InFlight>,
    pub(crate) votes: Vec<Arc<Message>>,
    /// The messages that were in flight before the move, and that it loses or delivers.
    pub(crate) lost: Vec<Arc<Message>>,
    pub(crate) arrived: Vec<u64>,
    pub(crate) is_unplanned: bool,
    /// The latest time that the moves up to this one have shown.
    pub(super) ends_at: Instant,
    pub(crate) servers: Vec<Arc<Server>>,
    pub(crate) clients: Vec<Arc<ClientFacts>>,
    pub(crate) gone: Vec<(ServerId, ServerWrite)>,
    /// The votes of the servers that count a quorum in this move.
    pub(crate) quorum_ballots: Vec<(ServerId, VoteState)>,
    pub(crate) paths: Vec<Arc<str>>,
    /// If the move shows one part of a server's recovery from disk, the data tree rebuilt up to the end of that part.
    pub(crate) tree: Option<DataTree>,
    /// The external store that lock holders write to, if a client wrote to it in this move.
    pub(crate) store: Option<ExternalStore>,
    /// The restore that the move completes, if any.
    pub(crate) restore: Option<Restore>,
    /// The restore whose replay the move shows. The state does not have it yet.
    pub(crate) coming_restore: Option<Restore>,
    pub(crate) rebuild: Option<Rebuild>,
    /// The length of the outage (the time without a successful write) around the run's last restore. `None` until it is over.
    pub(crate) outage: Option<Duration>,
}

/// The state of a replay.
pub(crate) struct StageReplay<'a> {
    timeline: &'a Timeline,
    notes: &'a Notes,
    logs: LogIndex,
    snapshots: Option<FileCache>,
    reads_disks: bool,
    named: Vec<Arc<Record>>,
    /// The most recently read state of the vault.
    pub(crate) vault: Arc<VaultFacts>,
    /// The most recently read state of each server.
    last: LiteMap<ServerId, Arc<Server>>,
    /// The ids of the messages so far that carry a stale answer.
    stale_replies: Vec<u64>,
    pub(crate) traffic: Traffic,
}

impl<'a> StageReplay<'a> {
    pub(crate) fn new(timeline: &'a Timeline, notes: &'a Notes, story: &Story) -> Self {
        let reads_disks = story.layouts.has(StageLayout::Storage(None));
        Self {
            timeline,
            notes,
            logs: LogIndex::default(),
            reads_disks,
            snapshots: (!story.is_bare || story.shows_snapshots || reads_disks)
                .then(FileCache::default),
            named: story.records(timeline),
            vault: Arc::default(),
            last: LiteMap::new(),
            stale_replies: Vec::new(),
            traffic: Traffic::default(),
        }
    }

    /// Replays the steps in `span`. Returns one `MoveFindings` for the start of the span, followed by one for each move.
    pub(crate) fn run(
        &mut self,
        span: &Range<u64>,
        stops: &[u64],
        moves: &[Move],
        unplanned_from: Option<u64>,
    ) -> Vec<MoveFindings> {
        let timeline = self.timeline;
        let mut found: Vec<MoveFindings> =
            (0..=moves.len()).map(|_| MoveFindings::default()).collect();
        let mut move_of: LiteMap<StepId, usize> = LiteMap::new();
        let mut wholes: LiteMap<u64, Vec<usize>> = LiteMap::new();
        wholes.insert(span.start, vec![0]);
        for (index, it) in (1..).zip(moves) {
            for step in &it.steps {
                move_of.insert(*step, index);
            }
            let MovePosition { steps, part } = it.position;
            let is_stop = part == 0 && (steps == span.end || stops.contains(&steps));
            found[index].is_stop = is_stop;
            if is_stop || matches!(it.kind, MoveKind::Fault | MoveKind::BeforeFault) {
                wholes.entry(steps).or_default().push(index);
            }
        }
        // The state of a server or client is read only once per move, after its last step. A step is the last one if no later
        // step of the move has the same actor.
        let actor_of = |step: &StepId| timeline.index(step.0).map(|it| it.actor);
        let by_hand = restore::restores_by_hand(timeline);
        let outage = restore::outage(timeline);
        let earlier_vault = self.vault_before(span.start);
        self.vault = Arc::clone(&earlier_vault);
        let mut walk = timeline.walk(span.start);
        while walk.at() < span.start && walk.next(timeline).is_some() {}
        let mut delays = Delays::at(walk.world());
        let mut flights = Flights::at(walk.world());
        found[0].ends_at = walk.world().now();
        loop {
            for index in wholes.remove(&walk.at()).unwrap_or_default() {
                self.read_all(walk.world(), &mut found[index]);
                if let (0, Some(state)) = (index, &mut found[index].whole) {
                    state.vault.keep_deleted(&earlier_vault, false);
                }
                let over = outage.filter(|(end, _)| *end <= walk.world().now());
                found[index].outage = over.map(|(_, length)| length);
            }
            let Some(step) = walk.next(timeline).filter(|it| it.id.0 < span.end) else {
                let mut now = Instant::ZERO;
                for (index, it) in found.iter_mut().enumerate() {
                    // A silence has no step of its own, and lasts until its timeout.
                    now = now
                        .max(it.ends_at)
                        .max(it.told.last().map_or(now, |step| step.at));
                    (it.waiting, it.ends_at) = (delays.lines(index, now), now);
                    let steps = index
                        .checked_sub(1)
                        .map_or(span.start, |at| moves[at].position.steps);
                    it.is_unplanned = unplanned_from.is_some_and(|from| from < steps);
                }
                flights.hand_out(&mut found);
                self.hand_out_stale_replies(&mut found);
                return found;
            };
            // Heartbeats belong to no move, but they wait behind a delayed message too.
            let own = move_of.get(&step.id).copied();
            let passing = own.unwrap_or_else(|| {
                (moves.partition_point(|it| it.position.steps <= step.id.0) + 1).min(moves.len())
            });
            delays.note(&step, passing, walk.world());
            flights.note(&step, passing, walk.world());
            found[passing].ends_at = step.at;
            let Some(index) = own else {
                continue;
            };
            let it = &moves[index - 1];
            let is_told = it.told.binary_search(&step.id).is_ok();
            self.traffic.note(&step, index, is_told);
            self.note_stale_replies(walk.world(), messages_of(&step));

            found[index].paths.extend(paths(&step));
            if let Actor::Server(id) = step.actor
                && decisions(&step).any(|it| matches!(it, Decision::QuorumOfVotes { .. }))
            {
                let ballot = walk
                    .world()
                    .host(id)
                    .process
                    .as_ref()
                    .and_then(reader::ballot);
                found[index]
                    .quorum_ballots
                    .extend(ballot.map(|it| (id, it)));
            }
            let later = &it.steps[it.steps.partition_point(|other| *other <= step.id)..];
            let actor = acts(&step, walk.world());
            if !later.iter().any(|other| actor_of(other) == Some(actor)) {
                self.read_one(walk.world(), actor, &mut found[index]);
            }
            let is_stored = |it: &Outcome| matches!(it, Outcome::Stored { .. });
            if step.outcomes.iter().any(is_stored) {
                found[index].store = reader::store(walk.world());
            }
            let writes = Writes::at(walk.world(), timeline.monitor(), self.notes);
            if let Some(restore) = Restore::done_in(&step, &by_hand, &writes, timeline.monitor()) {
                found[index].restore = Some(restore);
            }
            let is_part = |it: &&Move| it.told.binary_search(&step.id).is_ok();
            let first = index - moves[..index - 1].iter().rev().take_while(is_part).count();
            for found in &mut found[first..index] {
                found.told.push(step.clone());
            }
            if let (Cause::Boot, Actor::Server(id), true) = (&step.cause, step.actor, first < index)
            {
                let (host, config) = (walk.world().host(id), walk.world().config());
                let parts = recovery::parts(host, config, recovery::SINGLY);
                for (found, shown) in found[first..index].iter_mut().zip(&moves[first - 1..]) {
                    let Some(part) = parts.iter().find(|part| {
                        matches!(shown.kind, MoveKind::Recovery(it) if it.ends_like(part.what))
                    }) else {
                        continue;
                    };
                    found
                        .paths
                        .extend(part.last.iter().flat_map(|it| znodes::written_by(it)));
                    found.tree = Some(part.tree.clone());
                }
            }
            if is_told {
                note_rebuild(
                    &step,
                    &writes,
                    &moves[first - 1..index - 1],
                    &mut found[first..=index],
                );
                found[index].told.push(step);
            }
        }
    }

    /// Like [`Self::run`] for a single move from the state `before` to `world`, without replaying anything. `logs` is kept by
    /// the caller, so that only the new records are decoded.
    pub(crate) fn leap(
        &mut self,
        before: Option<&State>,
        world: &World,
        told: Option<&Step>,
        logs: &mut LogIndex,
    ) -> Vec<MoveFindings> {
        for server in before.iter().flat_map(|it| &it.servers) {
            self.last.insert(server.id, Arc::clone(server));
        }
        let mut found = MoveFindings {
            is_stop: true,
            ..MoveFindings::default()
        };
        std::mem::swap(&mut self.logs, logs);
        self.read_all(world, &mut found);
        std::mem::swap(&mut self.logs, logs);
        found.in_flight = None;
        found.waiting = Delays::at(world).lines(0, world.now());
        (found.is_unplanned, found.ends_at) = (true, world.now());
        Flights::at(world).hand_out(std::slice::from_mut(&mut found));
        if let Some(step) = told {
            self.traffic.note(step, 1, true);
            self.note_stale_replies(world, messages_of(step));
            found.told.push(step.clone());
        }
        self.hand_out_stale_replies(std::slice::from_mut(&mut found));
        let whole = before.or(found.whole.as_ref()).cloned();
        vec![
            MoveFindings {
                whole,
                waiting: found.waiting.clone(),
                ..MoveFindings::default()
            },
            found,
        ]
    }

    /// The backups as they were before the deletions and flipped bits that precede `start`, since
    /// the vault itself no longer tells what they held.
    fn vault_before(&self, start: u64) -> Arc<VaultFacts> {
        let (timeline, monitor) = (self.timeline, self.timeline.monitor());
        let mut known = Arc::<VaultFacts>::default();
        for it in timeline
            .recording()
            .commands
            .iter()
            .take_while(|it| it.at_step < start)
        {
            if let Command::Vault(VaultOrder::Fault(
                VaultFault::Delete(_) | VaultFault::Flip { .. },
            )) = &*it.command
            {
                let mut walk = timeline.walk(it.at_step);
                while walk.at() < it.at_step && walk.next(timeline).is_some() {}
                let writes = Writes::at(walk.world(), monitor, self.notes);
                let mut vault = Arc::new(VaultFacts::of(&writes, monitor, &known));
                vault.keep_deleted(&known, false);
                known = vault;
            }
        }
        known
    }

    fn reader<'b>(&'b mut self, world: &'b World) -> StateBuilder<'b> {
        StateBuilder {
            world,
            writes: Writes::at(world, self.timeline.monitor(), self.notes),
            logs: &mut self.logs,
            snapshots: self.snapshots.as_mut(),
            reads_disks: self.reads_disks,
            named: &self.named,
        }
    }

    fn read_all(&mut self, world: &World, found: &mut MoveFindings) {
        let monitor = self.timeline.monitor();
        let vault = VaultFacts::of(
            &Writes::at(world, monitor, self.notes),
            monitor,
            &self.vault,
        );
        let state = self.reader(world).state(Arc::new(vault));
        self.vault = Arc::clone(&state.vault);
        for server in &state.servers {
            self.note_losses(world, server, found);
        }
        let mut in_flight: Vec<Arc<Message>> = world.in_flight().cloned().collect();
        in_flight.order_by_key(|it| it.id);
        self.note_stale_replies(world, in_flight.iter());
        (found.whole, found.in_flight) = (Some(state), Some(in_flight));
        found.servers.clear();
        found.clients.clear();
    }

    fn note_stale_replies<'m>(
        &mut self,
        world: &World,
        messages: impl Iterator<Item = &'m Arc<Message>>,
    ) {
        for message in messages.filter(|it| matches!(it.payload, Payload::ToClient(_))) {
            let writes = Writes::at(world, self.timeline.monitor(), self.notes);
            if is_stale_reply(message, &writes) && !self.stale_replies.contains(&message.id) {
                self.stale_replies.push(message.id);
            }
        }
    }

    /// The other moves copy their state from an earlier one, so they get the list too.
    fn hand_out_stale_replies(&self, found: &mut [MoveFindings]) {
        let all: Arc<[u64]> = self.stale_replies.as_slice().into();
        for state in found.iter_mut().filter_map(|it| it.whole.as_mut()) {
            state.stale_replies = Arc::clone(&all);
        }
    }

    fn read_one(&mut self, world: &World, actor: Actor, found: &mut MoveFindings) {
        match actor {
            Actor::Server(id) => {
                let server = Arc::new(self.reader(world).server(id));
                self.note_losses(world, &server, found);
                found.servers.push(server);
            }
            Actor::Client(id) => {
                let client = self
                    .reader(world)
                    .client(&world.clients()[usize::from(id.0)]);
                found.clients.push(Arc::new(client));
            }
            Actor::World => {}
        }
    }

    fn note_losses(&mut self, world: &World, server: &Arc<Server>, found: &mut MoveFindings) {
        let Some(before) = self.last.insert(server.id, Arc::clone(server)) else {
            return;
        };
        let mut reader = self.reader(world);
        for had in &before.records {
            let is_kept = server
                .records
                .iter()
                .any(|it| it.id == had.id || it.zxid == had.zxid);
            if !is_kept && (had.look == RecordLook::Torn || reader.has_lost(server.id, had)) {
                found.gone.push((server.id, had.clone()));
            }
        }
    }
}

/// If the step restores or verifies a backup, adds the trees to the findings of its early `parts`
/// and of its own move.
fn note_rebuild(step: &Step, writes: &Writes<'_>, parts: &[Move], found: &mut [MoveFindings]) {
    let parts = parts.iter().filter_map(|it| match it.kind {
        MoveKind::Restore(part) => Some(part),
        _ => None,
    });
    let parts: Vec<RestorePart> = parts.collect();
    let trees = Rebuild::all(step, writes.world(), &parts);
    let restore = trees
        .first()
        .filter(|it| !it.is_trial)
        .and_then(|_| Restore::running(writes));
    for (found, rebuild) in found.iter_mut().zip(trees) {
        if let Some(mut restore) = restore.clone() {
            restore.output.take_if(|_| rebuild.reads());
            found.coming_restore = Some(restore);
            found.paths.extend(rebuild.paths.iter().rev().cloned());
        }
        found.rebuild = Some(rebuild);
    }
}

/// The znodes that a step reads or writes.
fn paths(step: &Step) -> Vec<Arc<str>> {
    let mut paths: Vec<Arc<str>> = Vec::new();
    if let Cause::Delivered(message) = &step.cause
        && let Payload::ToServer(ClientPacket::Request { request, .. }) = &message.payload
        && !request.is_write()
    {
        paths.extend(request.path().map(Arc::from));
    }
    for outcome in &step.outcomes {
        if let Outcome::Effect(Effect::Apply(record) | Effect::Propose(record)) = outcome {
            paths.extend(znodes::written_by(record));
        }
    }
    paths
}

/// The messages that a step delivers or sends.
fn messages_of(step: &Step) -> impl Iterator<Item = &Arc<Message>> {
    let delivered = match &step.cause {
        Cause::Delivered(message) => Some(message),
        _ => None,
    };
    let sent = step.outcomes.iter().filter_map(|it| match it {
        Outcome::Sent(message) => Some(message),
        _ => None,
    });
    delivered.into_iter().chain(sent)
}
