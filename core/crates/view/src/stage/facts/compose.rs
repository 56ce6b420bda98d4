//! Builds the scenes of the animation from the data collected while replaying a run. A move is a group of similar simulation
//! steps that are animated together, and its scene is the state to draw after it.

use std::sync::Arc;

use super::aftermath::Aftermath;
use super::flights;
use super::people::Person;
use super::replay::MoveFindings;
use super::scene::{Activity, CaptionedSteps, Scene};
use super::sends::{MoveInput, Traffic};
use super::slots::ZnodeSlots;
use super::state::{ClientFacts, RecordLook, Server, ServerWrite, ShownRole, State};
use super::transfer::VaultTransfer;
use super::znodes;
use super::znodes::ZNODES;
use crate::facts::writes::{WriteId, Writes};
use crate::stage::story::{Story, Which};
use crate::stage::words;
use crate::telling::moves::{Move, MoveKind, RecoveryPart};
use zablab_sim::protocol::Effect;
use zablab_sim::protocol::zab::Packet;
use zablab_sim::world::{Actor, Cause, End, Outcome, Payload, Step};
use zablab_store::base::{ClientId, Order};
use zablab_store::model::{Record, Zxid};
use zablab_store::tree::DataTree;

/// Builds the initial scene (the state to draw after `start` steps), followed by one scene for each move. `writes` covers the
/// whole run, and is only used to look up the ids of writes.
pub(crate) fn scenes(
    (found, mut traffic): (Vec<MoveFindings>, Traffic),
    (start, moves): (u64, &[Move]),
    story: &Story,
    writes: &Writes<'_>,
) -> Vec<Arc<Scene>> {
    let mut scenes: Vec<Arc<Scene>> = Vec::new();
    let mut requests_at_start = Vec::new();
    let mut aftermath = Aftermath::default();
    for (index, mut found) in found.into_iter().enumerate() {
        let it = index.checked_sub(1).map(|at| &moves[at]);
        let (kind, before) = (
            it.map_or(MoveKind::Plain, |it| it.kind),
            scenes.last().cloned(),
        );
        let mut state = composed(before.as_deref(), &mut found, kind, writes);
        if let Some(before) = &before {
            keep_stopped_servers(&mut state, &before.state);
        }
        let requests =
            |it: &Option<Arc<ClientFacts>>| it.as_ref().map_or(0, |it| it.whole.history.len());
        if index == 0 {
            requests_at_start = state.clients.iter().map(requests).collect();
        }
        let before = before.unwrap_or_else(|| Arc::new(opening(&state)));
        let mut sends = traffic.sends(&MoveInput {
            index,
            kind,
            told: &found.told,
            state: &state,
            in_flight: found.in_flight.as_deref(),
        });
        if found.is_unplanned {
            flights::add_losses(&mut sends, &found.lost);
            traffic.drawn.extend(found.lost.iter().map(|it| it.id));
        } else {
            // A chapter's own picture stays as its author saw it, so it gives no answer away.
            let may_add = kind == MoveKind::Plain && !story.is_bare && !found.is_stop;
            for flight in &mut found.flights {
                let completes_broadcast = may_add
                    && !state.is_down(flight.send.to)
                    && traffic.completes_broadcast(&flight.messages[0], index)
                    && sends.iter().all(|drawn| drawn.id != flight.send.id);
                let old = before.flights.iter().find(|it| flight.continues(it));
                flight.was_shown = old.is_some_and(|it| it.is_shown || it.was_shown);
                flight.is_shown = !flight.is_held
                    && (completes_broadcast || traffic.is_under_way(flight.send.id));
            }
        }
        flights::release(&mut found.flights, &before.flights, &state);
        let steps = it.map_or(start, |it| {
            it.position.steps + u64::from(it.position.part > 0)
        });
        let paths = recent_paths((&before, &found.paths), story, (steps, &state));
        let told = CaptionedSteps {
            kind,
            steps: &found.told,
            restores: found.restore.is_some(),
        };
        let activity = |(earlier, after): (_, &Arc<Server>)| {
            let gone = found.gone.iter().filter(|(id, _)| *id == after.id);
            let gone = gone.map(|(_, it)| it.clone()).collect();
            let ballot = found.quorum_ballots.iter().rfind(|(id, _)| *id == after.id);
            Activity {
                quorum_ballot: ballot.map(|(_, it)| it.clone()),
                ..Activity::of(earlier, after, (told, writes.world()), (gone, &paths))
            }
        };
        let ends = sends.iter().flat_map(|it| [it.from, it.to]);
        let active = ends.chain(found.told.iter().filter_map(|it| it.actor.end()));
        let person = |id: ClientId| {
            let earlier = requests_at_start.get(usize::from(id.0)).copied();
            let client = state.clients.get(usize::from(id.0))?.as_ref()?;
            Some(Person::of(
                client,
                earlier.unwrap_or(0),
                story,
                state.store.as_ref(),
            ))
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
            touched: match kind {
                MoveKind::Recovery(RecoveryPart::Replays(first, last)) => vec![first, last],
                _ => found.told.iter().flat_map(touched).collect(),
            },
            transfers: VaultTransfer::all(&found.told, &before.state.vault, &state.vault),
            rebuild: found.rebuild.take().map(|it| it.with_paths(&paths)),
            restore: found
                .restore
                .clone()
                .or(found.coming_restore.take())
                .or(state.vault.restore.clone()),
            named,
            named_zxids: Vec::new(),
            client_side: None,
            flights: std::mem::take(&mut found.flights),
            votes: std::mem::take(&mut found.votes),
            arrived: std::mem::take(&mut found.arrived),
            draws_all_messages: found.is_unplanned,
            waiting: std::mem::take(&mut found.waiting),
            slots: ZnodeSlots::default(),
            paths,
            sends,
            state,
        };
        scene.keep_from(&before);
        scene.count_rivals();
        znodes::keep_deleted(&mut scene, &before, story.mentioned_at(steps));
        if let Some(restore) = scene.restore.as_mut().filter(|it| it.is_done) {
            restore.outage = restore.outage.or(found.outage);
        }
        if story.is_sandbox {
            scene.slots = before.slots.in_next(&scene);
        }
        for person in &mut scene.people {
            person.find_side(&scene.state, &before.people);
        }
        aftermath.note(&mut scene, &found);
        scene.show_restored_trees(told);
        scenes.push(Arc::new(scene));
    }
    scenes
}

/// Builds the state after a move. It starts from the complete state in `found`, or else from the previous scene, and updates the
/// servers and clients that acted in the move.
fn composed(
    before: Option<&Scene>,
    found: &mut MoveFindings,
    kind: MoveKind,
    writes: &Writes<'_>,
) -> State {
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
    for step in found.told.iter().filter(|_| kind == MoveKind::BeforeFault) {
        let actor = state
            .servers
            .iter_mut()
            .find(|it| Actor::Server(it.id) == step.actor);
        actor
            .into_iter()
            .for_each(|it| begin_step(Arc::make_mut(it), step, writes));
    }
    state.store = found.store.take().or(state.store);
    if let (MoveKind::Recovery(part), Some(tree)) = (kind, found.tree.take())
        && let Some(server) = (state.servers.iter_mut()).find(|it| {
            found
                .told
                .iter()
                .any(|step| step.actor == Actor::Server(it.id))
        })
    {
        let id = server.id;
        let dropped = recover(Arc::make_mut(server), part, tree);
        found.gone.extend(dropped.into_iter().map(|it| (id, it)));
    }
    // Recovery ignores a torn record but leaves it in the file. Once the picture has dropped the record, keep it hidden while the
    // server is starting.
    let earlier = before.into_iter().flat_map(Scene::servers);
    for (old, _) in earlier.filter(|(it, _)| it.role == ShownRole::Starting) {
        let is_same = |it: &&mut Arc<Server>| it.id == old.id && it.role == ShownRole::Starting;
        if let Some(server) = state.servers.iter_mut().find(is_same)
            && old.records.iter().all(|it| it.look != RecordLook::Torn)
        {
            Arc::make_mut(server)
                .records
                .retain(|it| it.look != RecordLook::Torn);
        }
    }
    state
}

/// A server that does not run learns nothing, so its records keep their colours whatever the others
/// commit or abandon.
fn keep_stopped_servers(state: &mut State, before: &State) {
    let is_plain =
        |it: &ServerWrite| matches!(it.look, RecordLook::Durable | RecordLook::Committed);
    for (server, old) in state.servers.iter_mut().zip(&before.servers) {
        if !server.role.is_down() || !old.role.is_down() || Arc::ptr_eq(server, old) {
            continue;
        }
        for record in Arc::make_mut(server)
            .records
            .iter_mut()
            .filter(|it| is_plain(it))
        {
            if let Some(had) = old
                .records
                .iter()
                .find(|it| it.id == record.id && is_plain(it))
            {
                record.look = had.look;
            }
        }
    }
}

/// Advances a starting server to the end of one part of its recovery. Returns the records that it
/// drops.
fn recover(server: &mut Server, part: RecoveryPart, tree: DataTree) -> Vec<ServerWrite> {
    server.tree = Some(tree);
    let reached = match part {
        RecoveryPart::SkipsSnapshot => None,
        RecoveryPart::LoadsSnapshot => server.snapshot,
        RecoveryPart::Replays(_, last) => Some(last),
        RecoveryPart::DropsTail(last) => {
            let is_behind = |it: &mut ServerWrite| it.zxid > last;
            return server.records.extract_if(.., is_behind).collect();
        }
    };
    for record in &mut server.records {
        if record.look == RecordLook::Committed && Some(record.zxid) <= reached {
            record.look = RecordLook::Applied;
        }
    }
    Vec::new()
}

/// Shows a step that a fault interrupts: applies to `server` the appends, fsyncs and ACKs that came before the fault. The
/// simulator keeps no state for the middle of a step, so they are reconstructed from the step's cause and outcomes.
fn begin_step(server: &mut Server, step: &Step, writes: &Writes<'_>) {
    if let Cause::Synced { records, .. } = &step.cause {
        let is_forced =
            |it: &&mut ServerWrite| records.iter().any(|record| record.zxid() == it.zxid);
        for record in server.records.iter_mut().filter(is_forced) {
            (record.is_durable, record.look) = (true, record.look.max(RecordLook::Durable));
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
            server.records.push(ServerWrite {
                id: writes.id_of(record),
                zxid: record.zxid(),
                record: Some(Arc::clone(record)),
                look: RecordLook::Volatile,
                is_durable: false,
                is_queued: false,
            });
        }
    }
}

/// Builds a dummy "previous scene" for the first scene. It has the same state, and lists the most recently written znodes
/// first.
fn opening(state: &State) -> Scene {
    let records = state.servers.iter().flat_map(|it| &it.records);
    let mut records: Vec<&Arc<Record>> = records.filter_map(|it| it.record.as_ref()).collect();
    records.order_by_key(|it| std::cmp::Reverse(it.zxid()));
    Scene {
        state: state.clone(),
        activities: vec![Activity::default(); state.servers.len()],
        paths: records
            .iter()
            .flat_map(|it| znodes::written_by(it))
            .collect(),
        ..Scene::default()
    }
}

/// The znodes to show: those of the writes that the lesson names, then those that the next chapter mentions, then the most
/// recently used. A parent is left out if one of its children is shown.
fn recent_paths(
    (before, used): (&Scene, &[Arc<str>]),
    story: &Story,
    (steps, state): (u64, &State),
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
    let trees = || state.servers.iter().filter_map(|it| it.tree.as_ref());
    let shown = || before.activities.iter().flat_map(|it| &it.znodes);
    let exists = |path: &&Arc<str>| {
        trees().any(|it| it.node(path).is_some()) || shown().any(|it| it.path == **path)
    };
    let mentioned = story.mentioned_at(steps).iter();
    let mentioned: Vec<Arc<str>> = mentioned.filter(exists).cloned().collect();
    let others = mentioned
        .iter()
        .chain(used.iter().rev())
        .chain(&before.paths);
    let mut paths: Vec<Arc<str>> = Vec::new();
    for path in named.chain(others.cloned()) {
        if paths.len() < 2 * ZNODES && &*path != "/" && !paths.contains(&path) {
            paths.push(path);
        }
    }
    let is_below = |child: &str, parent: &str| {
        child
            .strip_prefix(parent)
            .is_some_and(|it| it.starts_with('/'))
    };
    // If a chapter mentions a znode that has data, and mentions none of its children, show that znode instead of the children.
    for parent in &mentioned {
        let has_data = trees()
            .filter_map(|it| it.node(parent)?.data.as_ref())
            .any(|it| !it.is_empty());
        if has_data && !mentioned.iter().any(|it| is_below(it, parent)) {
            paths.retain(|it| !is_below(it, parent));
        }
    }
    let is_leaf = |path: &&Arc<str>| !paths.iter().any(|it| is_below(it, path));
    let mut leaves: Vec<Arc<str>> = paths.iter().filter(is_leaf).cloned().collect();
    // A child is shown in place of a mentioned parent, so it takes the parent's position in the order.
    leaves.order_by_key(|leaf| {
        let is_it = |it: &Arc<str>| it == leaf || mentioned.contains(it) && is_below(leaf, it);
        paths.iter().position(is_it)
    });
    leaves.truncate(ZNODES);
    // Sequential znodes are sorted by number, because the lowest one holds the lock or is next in the queue.
    if leaves.iter().all(|it| words::znode_name(it).1) {
        leaves.order_by_key(|it| it[it.len() - 10..].to_owned());
    }
    leaves
}

/// All clients: first those in `active`, then the rest in the order that they had in the scene `before`. An outside client
/// leaves the stage after its last move.
fn by_activity(active: impl Iterator<Item = End>, before: &Scene, state: &State) -> Vec<ClientId> {
    let active = active.filter_map(|end| match end {
        End::Client(id) => Some(id),
        End::Server(_) => None,
    });
    let all = state.clients.iter().flatten().map(|it| it.view.id);
    let stays = |id: &ClientId| !matches!(state.clients.get(usize::from(id.0)), Some(Some(it)) if it.whole.has_left());
    let idle = before.people.iter().map(|it| it.id).chain(all);
    let mut ids = Vec::new();
    for id in active.chain(idle.filter(stays)) {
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
                "proposal"
                    | "ack"
                    | "commit"
                    | "inform"
                    | "commitandactivate"
                    | "informandactivate"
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
