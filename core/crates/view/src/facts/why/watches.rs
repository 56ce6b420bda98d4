//! Compares the changes of a watched znode with the notifications that its client has got.

use zablab_sim::history::Timeline;
use zablab_sim::protocol::{ClientPacket, Effect, ServerPacket};
use zablab_sim::world::{
    Actor, Cause, Client, ClientState, End, Invocation, Outcome, Payload, ReceivedEvent,
    RequestOutcome, Step, World,
};
use zablab_store::base::{ClientId, ConnId, Duration, Instant, ServerId};
use zablab_store::model::watch::WatchMode;
use zablab_store::model::{ErrorCode, EventKind, Request, TxnBody, WatchEvent, Zxid};
use zablab_store::tree::auth::may_read;

use crate::facts::watching::sets_watch;
use crate::facts::writes::Writes;
use crate::facts::znode_changes::{ZnodeChange, changes, parent};

/// A notification within this time of the commit is prompt, even between distant sites.
pub(crate) const PROMPT_WITHIN: Duration = Duration::from_ms(200);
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
    /// The oldest change that was not reported in time. Replays look for its notification.
    pub due: Zxid,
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
    /// The request for the watch has ended with this error.
    NeverSet(ErrorCode),
    /// The client had removed the watch.
    Removed,
    /// The client may not read the znode that has changed.
    Withheld,
    /// No watch covers a change of the ACL.
    OnlyAcl,
    /// Only a recursive watch covers this change below the znode.
    Below,
    /// A watch on children does not cover this change of data.
    ChildsData,
    /// A watch on data does not cover this creation or deletion of a child.
    NewChild,
}

impl GapKind {
    pub(crate) const fn is_missed(self) -> bool {
        !matches!(self, Self::Renewed | Self::SlowWay(_) | Self::SlowServer(_))
    }

    /// Whether a notification was due and has not come. Else the rules of watches explain the gap.
    pub(crate) const fn is_undelivered(self) -> bool {
        use GapKind::{Away, NotArrived, SessionOver, Skipped, Undone};
        matches!(self, Away | NotArrived(_) | SessionOver | Skipped | Undone)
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

/// A watch that a client has asked for.
struct Watch<'a> {
    path: &'a str,
    scope: Scope,
    seen: Zxid,
    at: Instant,
    /// The error for which the watch was not set.
    error: Option<ErrorCode>,
}

struct Commit {
    path: String,
    zxid: Zxid,
    change: ZnodeChange,
    step: u64,
    at: Instant,
}

impl<'a> Watch<'a> {
    fn of(asked: &'a Invocation) -> Option<Self> {
        let (outcome, seen, at) = match &asked.outcome {
            RequestOutcome::Told { reply, at, .. } => (reply.outcome(), reply.zxid, *at),
            RequestOutcome::Unknown { at } => (ErrorCode::ConnectionLoss, Zxid::ZERO, *at),
            _ => return None,
        };
        let is_missing = outcome == ErrorCode::NoNode;
        let scope = match *asked.request {
            Request::Exists { watch: true, .. } if is_missing => Scope::Absence,
            Request::Exists { watch: true, .. } | Request::GetData { watch: true, .. } => {
                Scope::Data
            }
            // Its client expects to hear of the znode's creation too.
            Request::GetChildren { watch: true, .. } if is_missing => Scope::Persistent,
            Request::GetChildren { watch: true, .. } => Scope::Children,
            Request::AddWatch { mode, .. } => match mode {
                WatchMode::Persistent => Scope::Persistent,
                WatchMode::Recursive => Scope::Recursive,
            },
            _ => return None,
        };
        Some(Self {
            path: asked.request.path()?,
            scope,
            seen,
            at,
            error: (!sets_watch(&asked.request, outcome)?).then_some(outcome),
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
                        path: path.to_owned(),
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

    /// The newest change after `seen` that a reader may have expected a waiting watch to report.
    fn uncovered(&self, seen: Zxid, writes: &Writes<'_>) -> Option<(Zxid, GapKind)> {
        let records = writes.committed_after(seen, writes.world().steps());
        let mut records = records.filter(|it| writes.takes_effect(it));
        records.find_map(|record| {
            let body = &record.txn.body;
            let kind = changes(body).into_iter().find_map(|(path, change)| {
                let is_child = path != self.path && parent(path) == self.path;
                match (self.scope, change) {
                    (Scope::Children, ZnodeChange::Set) if is_child || path == self.path => {
                        Some(GapKind::ChildsData)
                    }
                    (Scope::Data, ZnodeChange::Create | ZnodeChange::Delete) if is_child => {
                        Some(GapKind::NewChild)
                    }
                    // Every write is below the root.
                    _ => (path.strip_prefix(self.path)?.starts_with('/')).then_some(GapKind::Below),
                }
            });
            let is_of_acl = matches!(body, TxnBody::SetAcl { path, .. } if path == self.path);
            Some(record.zxid()).zip(kind.or(is_of_acl.then_some(GapKind::OnlyAcl)))
        })
    }

    /// Whether the client has removed a watch of this path since, and before `until`.
    fn is_removed(&self, client: &Client, until: Instant) -> bool {
        client.history.iter().any(|it| {
            matches!(&*it.request, Request::RemoveWatches { path, .. } if path == self.path)
                && matches!(&it.outcome, RequestOutcome::Told { reply, at, .. }
                    if reply.outcome() == ErrorCode::Ok && (self.at..until).contains(at))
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

    /// The oldest of `commits` for which no notification has come.
    fn first_unreported<'c>(&self, client: &Client, commits: &'c [Commit]) -> Option<&'c Commit> {
        let own = (client.events.iter()).filter(|it| self.covers(&it.event.path, it.event.kind));
        let events = Vec::from_iter(own);
        commits.iter().rfind(|commit| {
            let later = &events[events.partition_point(|it| it.at < commit.at)..];
            !later.iter().any(|it| reports(it, commit.zxid, commit.at))
        })
    }

    /// Whether an earlier one of `commits` has fired the watch, so that the newest found none. The
    /// client has set its next watch at `until`.
    fn was_used(&self, client: &Client, commits: &[Commit], until: Instant) -> bool {
        let [newest, .., first] = commits else {
            return false;
        };
        let events = client.events.iter().rev().take_while(|it| it.at >= self.at);
        let mut own =
            events.filter(|it| it.at <= until && self.covers(&it.event.path, it.event.kind));
        // A late notification has an answer of its own, which counts the changes.
        let is_prompt = |at| at < newest.at || at <= first.at + PROMPT_WITHIN;
        self.is_one_shot()
            && self.error.is_none()
            && first.zxid < newest.zxid
            && own.next().is_some_and(|it| is_prompt(it.at))
            // A second notification is that of another watch, which has reported a later change.
            && own.next().is_none()
    }

    /// Why the client has not heard of all of `commits`, if that is so.
    fn shortfall(&self, client: &Client, commits: &[Commit], world: &World) -> Option<GapKind> {
        let newest = commits.first()?;
        let events = client.events.iter().rev().take_while(|it| it.at >= self.at);
        let mut events = events.filter(|it| self.covers(&it.event.path, it.event.kind));
        if let Some(error) = self.error {
            // Another watch of the client may have done the job, or be about to.
            let is_covered = |it: Watch<'_>| {
                it.error.is_none() && it.covers(self.path, EventKind::Deleted) && it.is_set(client)
            };
            let is_untold = events.next().is_none() && !Watch::all(client).any(is_covered);
            return (is_untold && self.at < newest.at).then_some(GapKind::NeverSet(error));
        }
        if !self.is_set(client) {
            if events.next().is_none() || !self.is_one_shot() {
                let is_untold = self.first_unreported(client, &commits[..1]).is_some();
                return (is_untold && self.is_removed(client, newest.at))
                    .then_some(GapKind::Removed);
            }
            return self
                .was_used(client, commits, world.now())
                .then_some(GapKind::Used);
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
            _ if is_guarded(commits, server, world) => GapKind::Withheld,
            _ => GapKind::NotArrived(server),
        })
    }
}

/// Whether one of the changed znodes has an ACL that does not let everyone read it.
fn is_guarded(commits: &[Commit], server: ServerId, world: &World) -> bool {
    let tree = world.host(server).process.as_ref().map(|it| &it.db().tree);
    let acl_of = |it: &Commit| tree?.acl_of(tree?.node(&it.path)?);
    (commits.iter().filter_map(acl_of)).any(|acl| !may_read(acl, &[]))
}

/// Whether a notification can stand for a change. One that follows a reconnect has no zxid.
pub(crate) fn reports(event: &ReceivedEvent, zxid: Zxid, committed: Instant) -> bool {
    event.at >= committed && event.event.zxid.is_none_or(|it| it == zxid)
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

pub(crate) fn connection(world: &World, client: ClientId) -> Option<ConnId> {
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
        let mut set = Watch::all(client).filter(|it| it.error.is_none());
        let watch = set.find(|it| it.covers(path, *kind) && !has_fired(it))?;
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
            due: first.zxid,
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
            let next = newer.iter().rfind(|it| {
                it.path == watch.path
                    && (it.scope == Scope::Children) == (watch.scope == Scope::Children)
            });
            let mut commits = watch.commits(timeline, writes, world.steps(), usize::MAX);
            commits.retain(|it| next.is_none_or(|next| it.zxid <= next.seen));
            let has_reconnected = |since: Instant| {
                let then = timeline.world_at(timeline.briefs().first_at(since));
                connection(&then, client.id) != connection(world, client.id)
            };
            // A client that watches a znode again can have missed only what came in between.
            let kind = match next {
                Some(next) => watch
                    .was_used(client, &commits, next.at)
                    .then_some(GapKind::Used),
                None => watch.shortfall(client, &commits, world),
            };
            let due =
                kind.and_then(|_| watch.first_unreported(client, &commits).or(commits.first()));
            let is_withheld = |due: &Commit| {
                (client.server).is_some_and(|it| is_guarded(&commits, it, world))
                    && !has_reconnected(due.at)
            };
            let kind = kind.zip(due).and_then(|(kind, due)| match kind {
                GapKind::Skipped | GapKind::Undone if is_withheld(due) => Some(GapKind::Withheld),
                GapKind::Skipped | GapKind::Undone => has_reconnected(watch.at).then_some(kind),
                GapKind::Withheld if !is_withheld(due) => client.server.map(GapKind::NotArrived),
                _ => Some(kind),
            });
            all.extend(kind.zip(due).map(|(kind, due)| Self {
                client: client.id,
                path: watch.path.to_owned(),
                zxid: commits[0].zxid,
                commit: commits[0].step,
                due: due.zxid,
                changes: commits.len(),
                delay: world.now().since(commits[0].at),
                kind,
            }));
            let has_heard = || client.events.last().is_some_and(|it| it.at >= watch.at);
            let seen = commits.first().map_or(watch.seen, |it| it.zxid);
            if (commits.is_empty() && !has_heard() || !watch.is_one_shot())
                && next.is_none()
                && watch.error.is_none()
                && watch.is_set(client)
                && let Some((zxid, kind)) = watch.uncovered(seen, writes)
                && let Some(count) = writes.commits().committed_in(zxid)
                && let Some(commit) = timeline.index(count - 1)
                // Another watch of the client may have reported that change.
                && client.events.last().is_none_or(|it| it.at < commit.at)
            {
                all.push(Self {
                    client: client.id,
                    path: watch.path.to_owned(),
                    zxid,
                    commit: count - 1,
                    due: zxid,
                    changes: 0,
                    delay: Duration::ZERO,
                    kind,
                });
            }
            newer.extend((watch.error.is_none() || kind.is_some()).then_some(watch));
        }
        all
    }
}
