//! What the client's view shows after a move: the committed tree, its last change, and what each client sent and received.

use std::sync::Arc;

use super::lock::{LockQueue, LockStanding};
use super::sends::is_bad_news;
use crate::Text;
use crate::facts::committed::{Committed, serving};
use crate::panels::clients::{self, ClientState, ClientView};
use crate::stage::words;
use crate::telling::moves::client_side::arriving_request;
use crate::words::outcome::Service;
use zablab_sim::history::Timeline;
use zablab_sim::world::{Actor, Cause, Client, Outcome, Recipe, RequestOutcome, Step, World};
use zablab_store::base::{ClientId, Instant, ServerId, SessionId, StepId};
use zablab_store::model::{ErrorCode, Record, Reply, ReplyBody, Request, WatchEvent};
use zablab_store::tree::{DataTree, NodeOwner};

#[derive(Clone, Debug)]
pub(crate) struct ClientScene {
    pub(crate) now: Instant,
    pub(crate) committed: Committed,
    /// The tree before the last move that changed it, and the writes of that move.
    pub(crate) earlier: DataTree,
    pub(crate) written: Vec<Arc<Record>>,
    /// The znodes that are first in the queue of a lock.
    pub(crate) holders: Vec<String>,
    pub(crate) clients: Vec<SessionFacts>,
    /// Each client's last request or reply in this move.
    pub(crate) exchanges: Vec<Exchange>,
    /// The notifications since the tree last changed, each with the step in which it arrived.
    pub(crate) notifications: Vec<(StepId, ClientId, Arc<WatchEvent>)>,
    pub(crate) serving: Vec<ServerId>,
    pub(crate) takes_writes: bool,
    has_leader: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct SessionFacts {
    pub(crate) view: ClientView,
    pub(crate) whole: Client,
    pub(crate) lags: bool,
    pub(crate) lock: Option<LockStanding>,
}

#[derive(Clone, Debug)]
pub(crate) struct Exchange {
    pub(crate) step: StepId,
    pub(crate) client: ClientId,
    pub(crate) path: String,
    pub(crate) request: Option<&'static str>,
    /// The reply's message id and name, and whether it is an error.
    pub(crate) reply: Option<(u64, Text, bool)>,
}

impl ClientScene {
    /// One scene for each of the ascending step counts in `positions`.
    pub(crate) fn all(timeline: &Timeline, positions: &[u64], lock: Option<&str>) -> Vec<Self> {
        let (start, queues) = (positions[0], queues(timeline, lock));
        let (mut scene, mut walk) = (
            Self::new(Committed::at(timeline, start)),
            timeline.walk(start),
        );
        let after = |end: &u64| {
            let mut unchanged = Some(scene.committed.tree.clone());
            scene.exchanges.clear();
            let mut last_actor = Actor::World;
            while walk.at() < *end
                && let Some(step) = walk.next(timeline)
            {
                if step.id.0 < start {
                    continue;
                }
                let written = scene.committed.follow(&step, walk.world());
                if let Some(tree) = unchanged.take_if(|_| !written.is_empty()) {
                    (scene.earlier, scene.written, scene.notifications) =
                        (tree, Vec::new(), Vec::new());
                }
                scene.written.extend(written.into_iter().cloned());
                scene.note_messages(&step, walk.world());
                if matches!(step.actor, Actor::Client(_)) {
                    last_actor = step.actor;
                }
            }
            scene.read(walk.world(), &queues, last_actor);
            scene.clone()
        };
        positions.iter().map(after).collect()
    }

    /// The scene of one moment during live playback, which has no time to replay the run for every picture.
    pub(crate) fn live(
        timeline: &Timeline,
        world: &World,
        before: Option<&Self>,
        lock: Option<&str>,
    ) -> Self {
        let unchanged = || {
            Some(
                before
                    .filter(|it| !it.has_leader && world.config().protocol.has_leader())?
                    .committed
                    .clone(),
            )
        };
        let known = Committed::of_leader(world).or_else(unchanged);
        let mut scene = Self::new(known.unwrap_or_else(|| Committed::at(timeline, world.steps())));
        scene.read(world, &queues(timeline, lock), Actor::World);
        scene
    }

    fn new(committed: Committed) -> Self {
        Self {
            now: Instant::ZERO,
            earlier: committed.tree.clone(),
            committed,
            written: Vec::new(),
            holders: Vec::new(),
            clients: Vec::new(),
            exchanges: Vec::new(),
            notifications: Vec::new(),
            serving: Vec::new(),
            takes_writes: false,
            has_leader: false,
        }
    }

    pub(crate) fn client_of(&self, session: SessionId) -> Option<&SessionFacts> {
        self.clients.iter().find(|it| it.whole.session == session)
    }

    /// An outside client that has left is shown only in the move that ends with its step.
    fn read(&mut self, world: &World, queues: &[LockQueue], last_actor: Actor) {
        let Committed { tree, zxid } = &self.committed;
        let facts = |client: &Client| SessionFacts {
            view: clients::as_it_believes(world, client),
            whole: client.clone(),
            lags: client.state == ClientState::Connected
                && client
                    .server
                    .is_some_and(|it| self.committed.is_ahead_of(it, world)),
            lock: queues
                .iter()
                .find_map(|it| it.standing(client.session, tree, *zxid)),
        };
        let is_shown = |it: &&Client| !it.has_left() || Actor::Client(it.id) == last_actor;
        self.clients = world.clients().iter().filter(is_shown).map(facts).collect();
        self.holders = queues
            .iter()
            .filter_map(|it| it.head(tree, *zxid))
            .map(str::to_owned)
            .collect();
        let running = world.hosts().iter().filter(|it| !it.paused).map(|it| it.id);
        self.serving = running.filter(|it| serving(world, *it).is_some()).collect();
        self.takes_writes = Service::of(world).takes_writes();
        self.has_leader = Committed::of_leader(world).is_some();
        self.now = world.now();
    }

    fn note_messages(&mut self, step: &Step, world: &World) {
        if let Some((client, request)) = arriving_request(step) {
            self.exchange(step, client, path_of(request), Some(request.word()), None);
        }
        let Cause::Delivered(message) = &step.cause else {
            return;
        };
        let of = |id: ClientId| &world.clients()[usize::from(id.0)];
        for outcome in &step.outcomes {
            match *outcome {
                Outcome::Told { client, entry, .. } => {
                    let asked = &of(client).history[entry as usize];
                    let path = match &asked.outcome {
                        RequestOutcome::Told { reply, .. }
                            if let ReplyBody::Created { path, .. } = &reply.body =>
                        {
                            Some(&**path)
                        }
                        RequestOutcome::Told { reply, .. } => {
                            path_of(deciding_part(&asked.request, reply))
                        }
                        _ => path_of(&asked.request),
                    };
                    let is_sent_now = self
                        .exchanges
                        .iter()
                        .any(|it| it.client == client && it.request.is_some());
                    let reply = (
                        message.id,
                        words::message(&message.payload).0,
                        is_bad_news(&message.payload),
                    );
                    self.exchange(
                        step,
                        client,
                        path,
                        is_sent_now.then(|| asked.request.word()),
                        Some(reply),
                    );
                }
                Outcome::Notified { client, entry } => {
                    let event = &of(client).events[entry as usize].event;
                    self.notifications
                        .retain(|(_, id, it)| (*id, &it.path) != (client, &event.path));
                    self.notifications
                        .push((step.id, client, Arc::clone(event)));
                }
                _ => {}
            }
        }
    }

    fn exchange(
        &mut self,
        step: &Step,
        client: ClientId,
        path: Option<&str>,
        request: Option<&'static str>,
        reply: Option<(u64, Text, bool)>,
    ) {
        self.exchanges.retain(|it| it.client != client);
        self.exchanges.extend(path.map(|it| Exchange {
            step: step.id,
            client,
            path: it.to_owned(),
            request,
            reply,
        }));
    }
}

impl SessionFacts {
    /// Whether the ensemble has ended the session, even if the client does not know that yet.
    pub(crate) fn has_ended(&self) -> bool {
        !self.whole.is_active()
            || self
                .view
                .session
                .as_ref()
                .is_some_and(|it| it.clock == clients::ClockView::Over)
    }

    /// Whether its last request has left a watch on an ephemeral znode of its own session.
    pub(crate) fn watches_own_znode(&self, tree: &DataTree) -> bool {
        let path = self.whole.last().and_then(|it| it.request.path());
        let watched = path.filter(|path| self.watched().any(|it| **it == **path));
        let owner = watched.and_then(|it| Some(tree.node(it)?.stat.owner()));
        owner == Some(NodeOwner::Session(self.whole.session))
    }

    pub(crate) fn watched(&self) -> impl Iterator<Item = &Arc<str>> {
        self.whole
            .watches
            .paths()
            .into_iter()
            .filter(|_| !self.has_ended())
    }
}

/// The operation at which a `multi` has failed, or else the whole request.
fn deciding_part<'a>(request: &'a Request, reply: &Reply) -> &'a Request {
    let (Request::Multi(parts), ReplyBody::Multi(results)) = (request, &reply.body) else {
        return request;
    };
    let mut all = parts.iter().zip(results);
    all.find(|(_, (code, _))| *code != ErrorCode::Ok)
        .map_or(request, |(part, _)| part)
}

fn path_of(request: &Request) -> Option<&str> {
    match request {
        Request::Multi(parts) | Request::MultiRead(parts) => parts.first()?.path(),
        _ => request.path(),
    }
}

/// The queues of the lesson's lock and of those that recipes use.
fn queues(timeline: &Timeline, lock: Option<&str>) -> Vec<LockQueue> {
    let mut paths = Vec::from_iter(lock);
    for running in timeline
        .world()
        .clients()
        .iter()
        .filter_map(|it| it.recipe())
    {
        if matches!(running.recipe, Recipe::Lock { .. }) && !paths.contains(&&*running.path) {
            paths.push(&running.path);
        }
    }
    paths
        .into_iter()
        .map(|it| LockQueue::of(it, timeline))
        .collect()
}
