//! Compares the changes of a watched znode with the notifications that its client has got.

use zablab_sim::history::Timeline;
use zablab_sim::protocol::{ClientPacket, Effect, ServerPacket};
use zablab_sim::world::{
    Actor, Cause, Client, ClientState, End, Invocation, Outcome, Payload, RequestOutcome, Step,
    World,
};
use zablab_store::base::{ClientId, ConnId, Duration, Instant, ServerId};
use zablab_store::model::watch::WatchMode;
use zablab_store::model::{ErrorCode, EventKind, Request, WatchEvent, Zxid};

use crate::facts::writes::Writes;
use crate::facts::znode_changes::{ZnodeChange, changes, parent};

/// A notification within this time of the commit is prompt, even between distant sites.
const PROMPT_WITHIN: Duration = Duration::from_ms(200);
/// How many of a client's newest watches are checked, so that a long run costs no more.
const CHECKED_WATCHES: usize = 8;

/// A notification that came late, or has not come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatchGap {
    pub client: ClientId,
    pub path: String,
    /// The first change that a late notification stands for, or the newest of a missed one.
    pub zxid: Zxid,
    /// The step that committed that change.
    pub commit: u64,
    pub changes: usize,
    /// The time since that commit.
    pub delay: Duration,
    pub kind: GapKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GapKind {
    /// It fired when the client set its watches again.
    Renewed,
    SlowWay(ServerId),
    /// The server applied the write long after its commit.
    SlowServer(ServerId),
    /// The rest describe a notification that has not come.
    Used,
    SessionOver,
    Away,
    NotArrived(ServerId),
    /// The znode was created and deleted between two connections.
    Undone,
    /// A persistent watch has had fewer notifications than changes.
    Skipped,
    /// A watch on children does not cover this change of data.
    ChildsData,
    /// A watch on data does not cover this creation or deletion of a child.
    NewChild,
}

impl GapKind {
    pub(crate) const fn is_missed(self) -> bool {
        !matches!(self, Self::Renewed | Self::SlowWay(_) | Self::SlowServer(_))
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    Data,
    Absence,
    Children,
    Persistent,
    Recursive,
}

/// A watch as the reply to its request has confirmed it.
struct Watch<'a> {
    path: &'a str,
    scope: Scope,
    seen: Zxid,
    at: Instant,
}

#[derive(Clone, Copy)]
struct Commit {
    zxid: Zxid,
    change: ZnodeChange,
    step: u64,
    at: Instant,
}

impl<'a> Watch<'a> {
    fn of(asked: &'a Invocation) -> Option<Self> {
        let RequestOutcome::Told { reply, at, .. } = &asked.outcome else {
            return None;
        };
        let scope = match (&*asked.request, reply.outcome()) {
            (Request::Exists { watch: true, .. }, ErrorCode::NoNode) => Scope::Absence,
            (_, error) if error != ErrorCode::Ok => return None,
            (Request::Exists { watch: true, .. } | Request::GetData { watch: true, .. }, _) => {
                Scope::Data
            }
            (Request::GetChildren { watch: true, .. }, _) => Scope::Children,
            (Request::AddWatch { mode, .. }, _) => match mode {
                WatchMode::Persistent => Scope::Persistent,
                WatchMode::Recursive => Scope::Recursive,
            },
            _ => return None,
        };
        Some(Self {
            path: asked.request.path()?,
            scope,
            seen: reply.zxid,
            at: *at,
        })
    }

    /// Newest first.
    fn all(client: &'a Client) -> impl Iterator<Item = Self> {
        client.history.iter().rev().filter_map(|it| Self::of(it))
    }

    const fn is_one_shot(&self) -> bool {
        !matches!(self.scope, Scope::Persistent | Scope::Recursive)
    }

    fn covers(&self, path: &str, kind: EventKind) -> bool {
        let is_of_children = kind == EventKind::ChildrenChanged;
        match self.scope {
            Scope::Recursive => {
                let below = path.strip_prefix(self.path.trim_end_matches('/'));
                !is_of_children && below.is_some_and(|it| it.is_empty() || it.starts_with('/'))
            }
            _ if path != self.path => false,
            Scope::Data | Scope::Absence => !is_of_children,
            Scope::Children => is_of_children || kind == EventKind::Deleted,
            Scope::Persistent => true,
        }
    }

    /// The changes that concern the watch among the first `steps` steps, newest first.
    fn commits(
        &self,
        timeline: &Timeline,
        writes: &Writes<'_>,
        steps: u64,
        most: usize,
    ) -> Vec<Commit> {
        let mut all = Vec::new();
        for record in writes.committed_after(self.seen, steps) {
            for (path, change) in changes(&record.txn.body).into_iter().rev() {
                let kind = match change {
                    ZnodeChange::Create => EventKind::Created,
                    ZnodeChange::Set => EventKind::DataChanged,
                    ZnodeChange::Delete => EventKind::Deleted,
                };
                let is_covered = self.covers(path, kind)
                    || change != ZnodeChange::Set
                        && self.covers(parent(path), EventKind::ChildrenChanged);
                if is_covered
                    && writes.takes_effect(record)
                    && let Some(count) = writes.commits().committed_in(record.zxid())
                    && let Some(brief) = timeline.index(count - 1)
                {
                    all.push(Commit {
                        zxid: record.zxid(),
                        change,
                        step: count - 1,
                        at: brief.at,
                    });
                }
            }
            if all.len() >= most {
                break;
            }
        }
        all
    }

    /// The newest change that a reader may have expected a waiting watch to report.
    fn uncovered(&self, writes: &Writes<'_>) -> Option<(Zxid, GapKind)> {
        let mut records = writes.committed_after(self.seen, writes.world().steps());
        records.find_map(|record| {
            let mut all = changes(&record.txn.body).into_iter();
            let kind = all.find_map(|(path, change)| match (self.scope, change) {
                _ if parent(path) != self.path => None,
                (Scope::Children, ZnodeChange::Set) => Some(GapKind::ChildsData),
                (Scope::Data, ZnodeChange::Create | ZnodeChange::Delete) => Some(GapKind::NewChild),
                _ => None,
            });
            Some(record.zxid()).zip(kind)
        })
    }

    fn is_set(&self, client: &Client) -> bool {
        let list = client.watches.list();
        let paths = match self.scope {
            Scope::Data => list.data,
            Scope::Absence => list.exist,
            Scope::Children => list.children,
            Scope::Persistent => list.persistent,
            Scope::Recursive => list.recursive,
        };
        paths.iter().any(|it| it == self.path)
    }

    /// Why the client has not heard of all of `commits`, if that is so.
    fn shortfall(&self, client: &Client, commits: &[Commit], world: &World) -> Option<GapKind> {
        let newest = commits.first()?;
        let events = client.events.iter().rev().take_while(|it| it.at >= self.at);
        let mut events = events.filter(|it| self.covers(&it.event.path, it.event.kind));
        if !self.is_set(client) {
            let is_used = self.is_one_shot() && commits.len() > 1 && events.next()?.at < newest.at;
            return is_used.then_some(GapKind::Used);
        }
        let is_due = |it: &&Commit| it.at + PROMPT_WITHIN < world.now();
        let told = if self.is_one_shot() {
            0
        } else {
            events.count()
        };
        if commits.iter().filter(is_due).count() <= told {
            return None;
        }
        let own = End::Client(client.id);
        let server = match (client.state, client.server) {
            (ClientState::Closed, _) => return None,
            (ClientState::Expired, _) => return Some(GapKind::SessionOver),
            (ClientState::Connected, Some(id))
                if !client.holds_dead_connection() && !world.is_cut(own, End::Server(id)) =>
            {
                id
            }
            _ => return Some(GapKind::Away),
        };
        let is_coming = world.in_flight().any(|it| {
            it.to == own && matches!(it.payload, Payload::ToClient(ServerPacket::Event(_)))
        });
        let mut peer = world.host(server).process.iter();
        let has_applied = peer.any(|it| it.db().last_zxid >= newest.zxid);
        Some(match self.scope {
            _ if client.paused => GapKind::Away,
            _ if is_coming || !has_applied => GapKind::NotArrived(server),
            Scope::Absence if newest.change == ZnodeChange::Delete => GapKind::Undone,
            Scope::Persistent | Scope::Recursive => GapKind::Skipped,
            _ => GapKind::NotArrived(server),
        })
    }
}

/// The client that sets its watches again in this step, and the server that takes them.
pub(crate) fn renews_watches(step: &Step) -> Option<(ClientId, ServerId)> {
    let Cause::Delivered(message) = &step.cause else {
        return None;
    };
    match (message.from, message.to, &message.payload) {
        (
            End::Client(client),
            End::Server(server),
            Payload::ToServer(ClientPacket::Request { request, .. }),
        ) if matches!(**request, Request::SetWatches { .. })
            && !step.outcomes.iter().any(closes_connection) =>
        {
            Some((client, server))
        }
        _ => None,
    }
}

fn connection(world: &World, client: ClientId) -> Option<ConnId> {
    let server = world.clients().get(usize::from(client.0))?.server?;
    let mut all = world.host(server).process.as_ref()?.service().connections();
    Some(all.find(|(id, _)| *id == client)?.1.conn)
}

const fn closes_connection(outcome: &Outcome) -> bool {
    matches!(outcome, Outcome::Effect(Effect::CloseClient { .. }))
}

impl WatchGap {
    /// The notification that arrives in this step, if it is late. `writes` is from after the step.
    pub(crate) fn late(step: &Step, timeline: &Timeline, writes: &Writes<'_>) -> Option<Self> {
        let (Cause::Delivered(message), Actor::Client(id)) = (&step.cause, step.actor) else {
            return None;
        };
        let (Payload::ToClient(ServerPacket::Event(event)), End::Server(server)) =
            (&message.payload, message.from)
        else {
            return None;
        };
        let WatchEvent { path, kind, .. } = &**event;
        let client = &writes.world().clients()[usize::from(id.0)];
        let has_fired = |watch: &Watch<'_>| {
            let earlier = client.events.iter().rev().skip(1);
            let mut since = earlier.take_while(|it| it.at >= watch.at);
            watch.is_one_shot() && since.any(|it| watch.covers(&it.event.path, it.event.kind))
        };
        let watch = Watch::all(client).find(|it| it.covers(path, *kind) && !has_fired(it))?;
        let (sent, most) = (
            message.step.0,
            if watch.is_one_shot() { usize::MAX } else { 1 },
        );
        let commits = watch.commits(timeline, writes, sent + 1, most);
        let (first, sending) = (commits.last()?, timeline.index(sent)?);
        let delay = step.at.since(first.at);
        // The index rules out most steps, which saves their replay.
        let asker = sending.sender.and_then(|it| timeline.index(it));
        let is_renewed = asker.is_some_and(|it| it.actor == step.actor)
            && (timeline.steps(sent..sent + 1).iter()).any(|it| renews_watches(it).is_some());
        let kind = match step.at.since(sending.at).times(2) > delay {
            _ if is_renewed => GapKind::Renewed,
            _ if delay <= PROMPT_WITHIN => return None,
            true => GapKind::SlowWay(server),
            false => GapKind::SlowServer(server),
        };
        Some(Self {
            client: id,
            path: path.to_string(),
            zxid: first.zxid,
            commit: first.step,
            changes: commits.len(),
            delay,
            kind,
        })
    }

    /// The watches of a client that have not told it of a change by the moment of `writes`.
    pub(crate) fn missed(client: &Client, timeline: &Timeline, writes: &Writes<'_>) -> Vec<Self> {
        let (world, mut all) = (writes.world(), Vec::new());
        let mut newer: Vec<Watch<'_>> = Vec::new();
        for watch in Watch::all(client).take(CHECKED_WATCHES) {
            // A client that watches a znode again has read what it may have missed.
            let is_replaced = newer.iter().any(|it| {
                it.path == watch.path
                    && (it.scope == Scope::Children) == (watch.scope == Scope::Children)
            });
            let commits = match is_replaced {
                true => continue,
                false => watch.commits(timeline, writes, world.steps(), usize::MAX),
            };
            // On a connection that has lasted, it is an ACL that has withheld the notification.
            let is_true = |kind: &GapKind| {
                !matches!(kind, GapKind::Skipped | GapKind::Undone) || {
                    let then = timeline.world_at(timeline.briefs().first_at(watch.at));
                    connection(&then, client.id) != connection(world, client.id)
                }
            };
            let kind = watch.shortfall(client, &commits, world).filter(is_true);
            all.extend(kind.map(|kind| Self {
                client: client.id,
                path: watch.path.to_owned(),
                zxid: commits[0].zxid,
                commit: commits[0].step,
                changes: commits.len(),
                delay: world.now().since(commits[0].at),
                kind,
            }));
            let has_heard = || client.events.last().is_some_and(|it| it.at >= watch.at);
            if commits.is_empty()
                && watch.is_set(client)
                && !has_heard()
                && let Some((zxid, kind)) = watch.uncovered(writes)
                && let Some(count) = writes.commits().committed_in(zxid)
            {
                all.push(Self {
                    client: client.id,
                    path: watch.path.to_owned(),
                    zxid,
                    commit: count - 1,
                    changes: 0,
                    delay: Duration::ZERO,
                    kind,
                });
            }
            newer.push(watch);
        }
        all
    }
}
