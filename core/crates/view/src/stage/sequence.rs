//! The scenes of a stretch of a run: one at its beginning and one after each move.
//!
//! The run is played twice: once to find the moves, and once to read each server and client after the last step that it has
//! in each of them.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use super::outline::Outline;
use super::people::Person;
use super::scene::{Activity, Scene, Told};
use super::sends::{Traffic, Turn};
use super::shot::Shot;
use super::state::{Client, Held, Look, Reader, Server, State};
use super::story::{Overlay, Story, Which};
use super::words;
use crate::log_index::LogIndex;
use crate::moves::{self, Kind, Move, Position, acts};
use crate::writes::{Notes, WriteId, Writes};
use zablab_sim::history::Timeline;
use zablab_sim::protocol::zab::Packet;
use zablab_sim::protocol::{ClientPacket, Effect};
use zablab_sim::world::{Actor, Cause, End, Message, Outcome, Payload, Step, World};
use zablab_store::base::{ClientId, Order, ServerId, StepId};
use zablab_store::model::{Record, Zxid};

/// Znodes that a tree shows at most.
const ZNODES: usize = 5;

/// A stretch of a run, ready to be shown.
#[derive(Clone, Debug)]
pub struct Stage {
    span: Range<u64>,
    moves: Vec<Move>,
    scenes: Vec<Arc<Scene>>,
    outline: Arc<Outline>,
}

/// What the replay finds for one move.
#[derive(Default)]
struct Findings {
    told: Vec<Step>,
    /// Everybody, where the move ends with the whole run so far.
    whole: Option<State>,
    is_stop: bool,
    in_flight: Option<Vec<Arc<Message>>>,
    servers: Vec<Arc<Server>>,
    clients: Vec<Arc<Client>>,
    gone: Vec<(ServerId, Held)>,
    paths: Vec<Arc<str>>,
}

/// The second replay.
struct Replay<'a> {
    timeline: &'a Timeline,
    notes: &'a Notes,
    logs: LogIndex,
    named: Vec<Arc<Record>>,
    /// Each server as it was read last.
    last: BTreeMap<ServerId, Arc<Server>>,
    traffic: Traffic,
}

impl Stage {
    /// The stage for some steps of a run. `stops` are ascending numbers of steps at which a move must end, such as chapters.
    pub fn of(
        timeline: &Timeline,
        notes: &Notes,
        span: Range<u64>,
        stops: &[u64],
        story: Story,
    ) -> Self {
        let mut moves = moves::within(timeline, span.clone(), stops, &story.focus);
        let mut replay = Replay {
            timeline,
            notes,
            logs: LogIndex::default(),
            named: named_records(timeline, &story),
            last: BTreeMap::new(),
            traffic: Traffic::default(),
        };
        let found = replay.run(&span, stops, &moves);
        let scenes = replay.scenes(found, (span.start, &moves), &story);
        let outline = Outline::of(&scenes, story, timeline, &span);
        for it in &mut moves {
            it.line = outline.line(&it.line);
        }
        Self {
            span,
            moves,
            scenes,
            outline: Arc::new(outline),
        }
    }

    /// Gives two stages that stand side by side the same plan.
    pub fn align(&mut self, other: &mut Self) {
        Arc::make_mut(&mut self.outline).make_room_for(&other.outline);
        Arc::make_mut(&mut other.outline).make_room_for(&self.outline);
    }

    /// The steps that it covers.
    pub fn span(&self) -> Range<u64> {
        self.span.clone()
    }

    /// Its moves.
    pub fn moves(&self) -> &[Move] {
        &self.moves
    }

    /// The scene after so many moves.
    pub fn scene(&self, moves: usize) -> &Scene {
        &self.scenes[moves]
    }

    /// Where the run stands after so many moves.
    pub fn position(&self, moves: usize) -> Position {
        let last = moves.checked_sub(1).map(|at| self.moves[at].position);
        last.unwrap_or(Position::after(self.span.start))
    }

    /// The move that leads to the scene after so many moves; for none, the first scene at rest.
    pub fn shot(&self, moves: usize, overlay: Overlay) -> Shot {
        let line = moves.checked_sub(1).map(|at| self.moves[at].line.clone());
        Shot {
            line: line.unwrap_or_default(),
            before: Arc::clone(&self.scenes[moves.saturating_sub(1)]),
            after: Arc::clone(&self.scenes[moves]),
            outline: Arc::clone(&self.outline),
            overlay,
        }
    }

    /// The scene after so many moves, standing still while something else moves.
    pub fn still(&self, moves: usize, overlay: Overlay) -> Shot {
        Shot {
            before: Arc::clone(&self.scenes[moves]),
            ..self.shot(moves, overlay)
        }
    }
}

impl Story {
    /// The records that the writes of the story have anywhere in a run.
    pub fn records(&self, timeline: &Timeline) -> Vec<Arc<Record>> {
        named_records(timeline, self)
    }
}

fn named_records(timeline: &Timeline, story: &Story) -> Vec<Arc<Record>> {
    let world = timeline.world();
    let mut requests = Vec::new();
    for write in &story.writes {
        if let Which::Request(follow) = &write.which {
            let history = world
                .client_named(&follow.client)
                .into_iter()
                .flat_map(|it| &it.history);
            let own = history.filter(|it| it.request.is_write() && follow.is_of(&it.request));
            requests.extend(own.map(|it| (it.session, it.cxid)));
        }
    }
    let is_named = |record: &&Arc<Record>| {
        let has_zxid = |it: &super::NamedWrite| it.which == Which::Zxid(record.zxid());
        requests.contains(&record.txn.header.request()) || story.writes.iter().any(has_zxid)
    };
    match story.writes.is_empty() {
        true => Vec::new(),
        false => timeline
            .monitor()
            .seen()
            .map(|(record, _)| record)
            .filter(is_named)
            .cloned()
            .collect(),
    }
}

impl Replay<'_> {
    /// The findings for the beginning and for each move.
    fn run(&mut self, span: &Range<u64>, stops: &[u64], moves: &[Move]) -> Vec<Findings> {
        let timeline = self.timeline;
        let mut found: Vec<Findings> = (0..=moves.len()).map(|_| Findings::default()).collect();
        let mut move_of: BTreeMap<StepId, usize> = BTreeMap::new();
        let mut wholes: BTreeMap<u64, Vec<usize>> = BTreeMap::from([(span.start, vec![0])]);
        for (index, it) in (1..).zip(moves) {
            move_of.extend(it.steps.iter().map(|step| (*step, index)));
            let Position { steps, part } = it.position;
            let is_stop = part == 0 && (steps == span.end || stops.contains(&steps));
            found[index].is_stop = is_stop;
            if is_stop || matches!(it.kind, Kind::Fault | Kind::BeforeFault) {
                wholes.entry(steps).or_default().push(index);
            }
        }
        // Who acts is known only in the replay, so the last step of each actor in a move is found by looking ahead.
        let actor_of = |step: &StepId| timeline.index(step.0).map(|it| it.actor);
        let mut walk = timeline.walk(span.start);
        while walk.at() < span.start && walk.next(timeline).is_some() {}
        loop {
            for index in wholes.remove(&walk.at()).unwrap_or_default() {
                self.read_all(walk.world(), &mut found[index]);
            }
            let Some(step) = walk.next(timeline).filter(|it| it.id.0 < span.end) else {
                return found;
            };
            let Some(&index) = move_of.get(&step.id) else {
                continue;
            };
            let it = &moves[index - 1];
            let is_told = it.told.binary_search(&step.id).is_ok();
            self.traffic.note(&step, index, is_told);
            found[index].paths.extend(paths(&step));
            let later = &it.steps[it.steps.partition_point(|other| *other <= step.id)..];
            let actor = acts(&step, walk.world());
            if !later.iter().any(|other| actor_of(other) == Some(actor)) {
                self.read_one(walk.world(), actor, &mut found[index]);
            }
            if index > 1 && moves[index - 2].told.binary_search(&step.id).is_ok() {
                found[index - 1].told.push(step.clone());
            }
            if is_told {
                found[index].told.push(step);
            }
        }
    }

    fn reader<'a>(&'a mut self, world: &'a World) -> Reader<'a> {
        Reader {
            world,
            writes: Writes::at(world, self.timeline.monitor(), self.notes),
            logs: &mut self.logs,
            named: &self.named,
        }
    }

    fn read_all(&mut self, world: &World, found: &mut Findings) {
        let state = self.reader(world).state();
        for server in &state.servers {
            self.note_losses(world, server, found);
        }
        let mut in_flight: Vec<Arc<Message>> = world.in_flight().cloned().collect();
        in_flight.order_by_key(|it| it.id);
        (found.whole, found.in_flight) = (Some(state), Some(in_flight));
        found.servers.clear();
        found.clients.clear();
    }

    fn read_one(&mut self, world: &World, actor: Actor, found: &mut Findings) {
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

    fn note_losses(&mut self, world: &World, server: &Arc<Server>, found: &mut Findings) {
        let Some(before) = self.last.insert(server.id, Arc::clone(server)) else {
            return;
        };
        let mut reader = self.reader(world);
        for had in &before.records {
            let is_kept = server
                .records
                .iter()
                .any(|it| it.id == had.id || it.zxid == had.zxid);
            if !is_kept && reader.has_lost(server.id, had) {
                found.gone.push((server.id, had.clone()));
            }
        }
    }

    fn scenes(
        &mut self,
        found: Vec<Findings>,
        (start, moves): (u64, &[Move]),
        story: &Story,
    ) -> Vec<Arc<Scene>> {
        let config = self.timeline.world().config();
        let writes = Writes::at(self.timeline.world(), self.timeline.monitor(), self.notes);
        let mut scenes: Vec<Arc<Scene>> = Vec::new();
        let mut requests_at_start = Vec::new();
        for (index, found) in found.into_iter().enumerate() {
            let it = index.checked_sub(1).map(|at| &moves[at]);
            let (kind, before) = (it.map_or(Kind::Plain, |it| it.kind), scenes.last().cloned());
            let state = composed(before.as_deref(), &found, kind, &writes);
            let requests =
                |it: &Option<Arc<Client>>| it.as_ref().map_or(0, |it| it.whole.history.len());
            if index == 0 {
                requests_at_start = state.clients.iter().map(requests).collect();
            }
            let before = before.unwrap_or_else(|| Arc::new(opening(&state)));
            let sends = self.traffic.sends(&Turn {
                index,
                kind,
                told: &found.told,
                state: &state,
                in_flight: found.in_flight.as_deref(),
            });
            let steps = it.map_or(start, |it| {
                it.position.steps + u64::from(it.position.part > 0)
            });
            let paths = recent_paths((&before.paths, &found.paths), story, steps);
            let told = Told {
                kind,
                steps: &found.told,
            };
            let activity = |(earlier, after): (_, &Arc<Server>)| {
                let gone = found.gone.iter().filter(|(id, _)| *id == after.id);
                let gone = gone.map(|(_, it)| it.clone()).collect();
                Activity::of(earlier, after, (told, config), (gone, &paths))
            };
            let ends = sends.iter().flat_map(|it| [it.from, it.to]);
            let active = ends.chain(found.told.iter().filter_map(|it| it.actor.end()));
            let person = |id: ClientId| {
                let earlier = requests_at_start.get(usize::from(id.0)).copied();
                let client = state.clients.get(usize::from(id.0))?.as_ref()?;
                Some(Person::of(client, earlier.unwrap_or(0), story))
            };
            let named: Vec<_> = story
                .writes
                .iter()
                .map(|it| named(&it.which, &state, &before))
                .collect();
            let highlighted = story
                .writes
                .iter()
                .zip(&named)
                .filter(|(it, _)| it.highlighted.contains(&steps));
            let mut scene = Scene {
                is_stop: found.is_stop,
                highlighted: highlighted.filter_map(|(_, id)| *id).collect(),
                steps,
                is_first: index == 0,
                activities: before.servers().zip(&state.servers).map(activity).collect(),
                people: by_activity(active, &before, &state)
                    .into_iter()
                    .filter_map(person)
                    .collect(),
                touched: found.told.iter().flat_map(touched).collect(),
                named,
                named_zxids: Vec::new(),
                paths,
                sends,
                state,
            };
            scene.keep_from(&before);
            scenes.push(Arc::new(scene));
        }
        scenes
    }
}

/// The state after a move.
fn composed(before: Option<&Scene>, found: &Findings, kind: Kind, writes: &Writes<'_>) -> State {
    let whole = found.whole.as_ref().or(before.map(|it| &it.state));
    let mut state = whole.cloned().unwrap_or_default();
    for server in &found.servers {
        let place = state.servers.iter_mut().find(|it| it.id == server.id);
        place.into_iter().for_each(|it| *it = Arc::clone(server));
    }
    for client in &found.clients {
        let at = usize::from(client.view.id.0);
        state.clients.resize(state.clients.len().max(at + 1), None);
        state.clients[at] = Some(Arc::clone(client));
    }
    for step in found.told.iter().filter(|_| kind == Kind::BeforeFault) {
        let actor = state
            .servers
            .iter_mut()
            .find(|it| Actor::Server(it.id) == step.actor);
        actor
            .into_iter()
            .for_each(|it| begin_step(Arc::make_mut(it), step, writes));
    }
    state
}

/// The engine has no state in the middle of a step. What the step has written or forced before its fault is in its outcomes.
fn begin_step(server: &mut Server, step: &Step, writes: &Writes<'_>) {
    if let Cause::Synced { records, .. } = &step.cause {
        let is_forced = |it: &&mut Held| records.iter().any(|record| record.zxid() == it.zxid);
        for record in server.records.iter_mut().filter(is_forced) {
            (record.is_durable, record.look) = (true, record.look.max(Look::Durable));
        }
    }
    if let (Cause::Delivered(message), Some(quorums)) = (&step.cause, &mut server.quorums)
        && let (Payload::Peer(Packet::Ack { zxid }), End::Server(from)) =
            (&message.payload, message.from)
    {
        let counts = quorums
            .acks
            .iter_mut()
            .filter(|(it, have)| it == zxid && !have.contains(&from));
        counts.for_each(|(_, have)| have.push(from));
    }
    for outcome in &step.outcomes {
        if let Outcome::Effect(Effect::Append { record, .. }) = outcome
            && server
                .records
                .last()
                .is_none_or(|last| last.zxid < record.zxid())
        {
            server.records.push(Held {
                id: writes.id_of(record),
                zxid: record.zxid(),
                record: Some(Arc::clone(record)),
                look: Look::Volatile,
                is_durable: false,
            });
        }
    }
}

/// What stands before the first scene: the same state, and the znodes that were written last.
fn opening(state: &State) -> Scene {
    let records = state.servers.iter().flat_map(|it| &it.records);
    let mut records: Vec<&Arc<Record>> = records.filter_map(|it| it.record.as_ref()).collect();
    records.order_by_key(|it| std::cmp::Reverse(it.zxid()));
    Scene {
        state: state.clone(),
        activities: vec![Activity::default(); state.servers.len()],
        paths: records
            .iter()
            .flat_map(|it| it.txn.body.paths())
            .map(Arc::from)
            .collect(),
        ..Scene::default()
    }
}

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
            paths.extend(record.txn.body.paths().into_iter().map(Arc::from));
        }
    }
    paths
}

/// The znodes of the story's writes, then those used last. A parent is left out where one of its children is shown.
fn recent_paths(
    (earlier, used): (&[Arc<str>], &[Arc<str>]),
    story: &Story,
    steps: u64,
) -> Vec<Arc<str>> {
    let highlighted = story
        .writes
        .iter()
        .filter(|it| it.highlighted.contains(&steps));
    let named = highlighted
        .chain(&story.writes)
        .filter_map(|it| match &it.which {
            Which::Request(follow) => Some(Arc::from(&*follow.path)),
            Which::Zxid(_) => None,
        });
    let mut paths: Vec<Arc<str>> = Vec::new();
    for path in named.chain(used.iter().rev().chain(earlier).cloned()) {
        if paths.len() < 2 * ZNODES && &*path != "/" && !paths.contains(&path) {
            paths.push(path);
        }
    }
    let is_below = |child: &str, parent: &str| {
        child
            .strip_prefix(parent)
            .is_some_and(|it| it.starts_with('/'))
    };
    let leaves = paths
        .iter()
        .filter(|path| !paths.iter().any(|it| is_below(it, path)));
    let mut leaves: Vec<Arc<str>> = leaves.take(ZNODES).cloned().collect();
    // Of sequential znodes the lowest matters most, because it holds the lock or is next in the queue.
    if leaves.iter().all(|it| words::znode_name(it).1) {
        leaves.order_by_key(|it| it[it.len() - 10..].to_owned());
    }
    leaves
}

/// All clients: those of this move, then the others as they stood before.
fn by_activity(active: impl Iterator<Item = End>, before: &Scene, state: &State) -> Vec<ClientId> {
    let active = active.filter_map(|end| match end {
        End::Client(id) => Some(id),
        End::Server(_) => None,
    });
    let all = state.clients.iter().flatten().map(|it| it.view.id);
    let mut ids = Vec::new();
    for id in active
        .chain(before.people.iter().map(|it| it.id))
        .chain(all)
    {
        if !ids.contains(&id) {
            ids.push(id);
        }
    }
    ids
}

fn touched(step: &Step) -> Option<Zxid> {
    match &step.cause {
        Cause::Delivered(message)
            if matches!(
                message.payload.word(),
                "proposal" | "ack" | "commit" | "inform"
            ) =>
        {
            message.payload.zxid()
        }
        Cause::Synced { records, .. } => records.last().map(|it| it.zxid()),
        _ => None,
    }
}

fn named(which: &Which, state: &State, before: &Scene) -> Option<WriteId> {
    match which {
        Which::Zxid(zxid) => {
            let held = state
                .servers
                .iter()
                .chain(&before.state.servers)
                .flat_map(|it| &it.records);
            let mut records = held.chain(before.activities.iter().flat_map(|it| &it.gone));
            records.find(|it| it.zxid == *zxid).map(|it| it.id)
        }
        Which::Request(follow) => {
            let client = state
                .clients
                .iter()
                .flatten()
                .find(|it| it.view.name == follow.client)?;
            let mut history = client.whole.history.iter();
            let entry =
                history.rposition(|it| it.request.is_write() && follow.is_of(&it.request))?;
            Some(WriteId::request(client.view.id, u32::try_from(entry).ok()?))
        }
    }
}
