//! The moves of the client's view: requests, changes of the tree, replies, notifications, sessions and faults.
//!
//! Replication makes no move here. Steps keep their order, so every move ends at a moment that the run really had.
//!
//! A request and its reply are one move. In a task, the request, its commit and its reply are three.
//!
//! Outside a lesson, a failover is one move, and restarts, snapshots and backups get one only if
//! nothing else happens.

use std::ops::Range;

use super::classifying::{decided, expired, interruption};
use super::{Move, MoveKind, MovePlace, MovePosition, MoveRules, MoveTopic, Unplanned, line};
use crate::facts::committed::Committed;
use crate::facts::episodes::{EpisodeKind, OtherEvent};
use crate::facts::incidents::{Discard, FactTracker, Incident};
use crate::facts::interrupts;
use crate::facts::service::has_one_server;
use crate::words::caption::{self, Caption, SessionKind, SubjectNames};
use crate::words::incident;
use crate::words::text::znode::owner_of;
use zablab_sim::history::{Timeline, classify};
use zablab_sim::protocol::{ClientPacket, Decision};
use zablab_sim::world::{Cause, Command, End, Payload, Recipe, Step, VaultEvent, World};
use zablab_store::base::{ClientId, Instant, StepId};
use zablab_store::model::{Record, Request, TxnBody};
use zablab_store::phrase::{Phrase, ToPhrase};

/// The client's view has no phases, so it joins events if more than this many lead to a chapter.
const WAY_MAX: usize = 18;
/// Events that are further apart get a move each, so that the wait between them can be seen.
const TOGETHER_MS: u64 = 200;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum EventKind {
    Connected(SessionKind),
    Request,
    Commit,
    Reply,
    /// A recipe reaches another state.
    Progress,
    /// A watch fires with this event, such as `NodeDeleted /lock`.
    Notified(String),
    /// The loss of a connection or a session, or a write to the external store.
    News,
    /// A request ends without a reply.
    Unanswered,
    NewLeader,
    /// The step would need no sentence but for its incidents.
    Incident,
    Fault,
    Quiet,
}

/// One or more steps that a client can notice, under one sentence.
struct Event {
    kind: EventKind,
    at: Instant,
    told: Vec<StepId>,
    clients: Vec<End>,
    commits: usize,
    notifications: usize,
    phrase: Phrase,
    /// Whether `phrase` goes on to say if the request has set its watch.
    tells_of_watch: bool,
    topic: MoveTopic,
    incidents: Vec<Incident>,
    /// How many of the last incidents are of the step that `phrase` describes.
    said: usize,
    need: Need,
}

/// When an event gets a sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Need {
    Always,
    /// A client loses its connection, which a new leader's sentence covers.
    UnlessFailover,
    /// A client connects, which whatever follows implies.
    IfLast,
    /// No client notices this work of servers or operators.
    IfAlone,
}

/// The moves of the steps in `span`, with their sentences. With `is_detailed`, a request, its commit and its reply are three
/// moves, so that the reader can cause a fault between them.
pub(crate) fn moves(
    timeline: &Timeline,
    span: Range<u64>,
    stops: &[u64],
    is_detailed: bool,
    unplanned: Option<Unplanned<'_>>,
) -> Vec<Move> {
    let (events, steps) = events(timeline, &span, unplanned);
    let (mut events, mut steps) = (events.into_iter().peekable(), steps.into_iter().peekable());
    let time_after = |steps: u64| {
        timeline
            .index(steps.saturating_sub(1))
            .map_or(Instant::ZERO, |it| it.at)
    };
    let (mut moves, mut start) = (Vec::new(), span.start);
    for stop in stops
        .iter()
        .copied()
        .filter(|it| *it < span.end)
        .chain([span.end])
    {
        if stop <= start {
            continue;
        }
        let way = std::iter::from_fn(|| events.next_if(|it| it.told[0].0 < stop)).collect();
        let mut way = folded(needed(way), is_detailed, timeline.world());
        if unplanned.is_some_and(|it| it.from <= start && !it.is_task) {
            way = with_notifications_summed(way, timeline.world());
        }
        if way.is_empty() {
            way.push(Event::quiet(time_after(start), time_after(stop)));
        }
        let count = way.len();
        for (nth, it) in way.into_iter().enumerate() {
            let end = it
                .told
                .last()
                .filter(|_| nth + 1 < count)
                .map_or(stop, |it| it.0 + 1);
            let lead = (it.kind != EventKind::Incident).then_some(it.phrase);
            let last = it.incidents.len() - it.said;
            let untold = it
                .incidents
                .iter()
                .enumerate()
                .filter(|(at, it)| *at < last || !it.is_failed_request());
            let phrase = incident::told(lead, untold.map(|(_, it)| it).collect(), timeline.world());
            moves.push(Move {
                at: it.at,
                position: MovePosition::after(end),
                steps: std::iter::from_fn(|| steps.next_if(|it| it.0 < end)).collect(),
                told: it.told,
                kind: if it.kind == EventKind::Fault {
                    MoveKind::Fault
                } else {
                    MoveKind::Plain
                },
                line: phrase.text(),
                phrase,
                // The client's view shows no step of the protocol, so its moves light nothing.
                rules: MoveRules::default(),
                topic: it.topic,
                place: MovePlace::default(),
                incidents: it.incidents,
            });
        }
        start = stop;
    }
    moves
}

/// The caption of something that a client has noticed.
#[derive(Clone, Debug)]
pub struct ClientNews {
    pub phrase: Phrase,
    /// A second sentence says what became of a request without a reply, or of a reply's watch.
    pub has_second_sentence: bool,
}

/// What the steps in `span` meant for the clients: the first reply or other news, and then the last two.
pub fn client_news(timeline: &Timeline, span: Range<u64>) -> Vec<ClientNews> {
    use EventKind::{Connected, News, Notified, Progress, Reply, Unanswered};
    let mut all = events(timeline, &span, None).0;
    all.retain(|it| {
        matches!(
            it.kind,
            Connected(_) | News | Notified(_) | Progress | Reply | Unanswered
        )
    });
    let mut all = folded(all, true, timeline.world());
    // A notification can overtake the reply to the write that caused it.
    if let Some(reply) = all
        .iter()
        .position(|it| !matches!(it.kind, Notified(_) | Connected(_)))
    {
        all[..=reply].rotate_right(1);
    }
    if all.len() > 3 {
        all.drain(1..all.len() - 2);
    }
    Vec::from_iter(all.into_iter().map(|it| ClientNews {
        has_second_sentence: it.kind == Unanswered || it.tells_of_watch,
        phrase: it.phrase,
    }))
}

/// The application's request that reaches a server in this step. Those of the client library have negative cxids.
pub(crate) fn arriving_request(step: &Step) -> Option<(ClientId, &Request)> {
    let Cause::Delivered(message) = &step.cause else {
        return None;
    };
    match (message.from, &message.payload) {
        (End::Client(id), Payload::ToServer(ClientPacket::Request { cxid: 0.., request })) => {
            Some((id, request))
        }
        _ => None,
    }
}

/// The events in `span`, and all of its steps except heartbeats.
fn events(
    timeline: &Timeline,
    span: &Range<u64>,
    unplanned: Option<Unplanned<'_>>,
) -> (Vec<Event>, Vec<StepId>) {
    let (mut events, mut steps) = (Vec::new(), Vec::new());
    let (mut committed, mut walk) = (
        Committed::at(timeline, span.start),
        timeline.walk(span.start),
    );
    let mut tracker = unplanned.map(|it| FactTracker::new(timeline, Some(it.notes), walk.world()));
    let (mut repeated, mut full_disks) = (Vec::<Caption>::new(), Vec::new());
    while walk.at() < span.end
        && let Some(step) = walk.next(timeline)
    {
        let known = tracker.as_mut().map(|it| it.pass(&step, walk.world()));
        let mut incidents = known.unwrap_or_default().incidents;
        incidents
            .retain(|it| concerns_clients(it) && unplanned.is_some_and(|it| it.from <= step.id.0));
        // A full disk refuses every further write too, until someone changes it.
        if let Cause::Command(command) = &step.cause
            && let Command::Disk { server, .. } = **command
        {
            full_disks.retain(|it| *it != server);
        }
        incidents.retain(|it| match it {
            Incident::DiskFull(server, _) => {
                let is_new = !full_disks.contains(server);
                full_disks.extend(is_new.then_some(*server));
                is_new
            }
            _ => true,
        });
        if step.id.0 < span.start || classify::is_background(&step) && incidents.is_empty() {
            continue;
        }
        let world = walk.world();
        steps.push(step.id);
        let written = committed.follow(&step, world);
        // A lock holder keeps writing to the store, and a client without a server keeps trying. Once is enough to tell.
        let mut said = caption::captions(&step, world);
        said.retain(|it| !repeated.contains(it));
        for caption in &said {
            match caption {
                Caption::Stored { .. } | Caption::Disconnected(_) => repeated.push(caption.clone()),
                Caption::Connected { client, .. } => {
                    repeated.retain(|it| !matches!(it, Caption::Disconnected(it) if it == client))
                }
                _ => {}
            }
        }
        let record = written.last().map(|it| &***it);
        let only_incidents =
            || (!incidents.is_empty()).then(|| (EventKind::Incident, None, Phrase::default()));
        let stops_backup = |it: &Incident| {
            matches!((it, interruption(&said)),
                (Incident::BackupStopped(own), Some(Caption::Vault(event))) if own == event)
        };
        let event = described(&step, &said, record, world)
            .filter(|_| !incidents.iter().any(stops_backup))
            .or_else(only_incidents);
        events.extend(event.map(|(kind, client, phrase)| Event {
            topic: MoveTopic::for_clients(&kind, &step, &said, record, world),
            need: match unplanned.filter(|_| incidents.is_empty()) {
                Some(unplanned) => need(&kind, &step, &said, unplanned),
                None => Need::Always,
            },
            tells_of_watch: kind == EventKind::Reply && caption::watch_of(&step, world).is_some(),
            notifications: usize::from(matches!(kind, EventKind::Notified(_))),
            kind,
            at: step.at,
            told: vec![step.id],
            clients: Vec::from_iter(client),
            commits: written.len(),
            said: incidents.len(),
            incidents,
            phrase,
        }));
    }
    (events, steps)
}

/// The others only say how the servers fare under a fault that has its own sentence.
fn concerns_clients(incident: &Incident) -> bool {
    match incident {
        Incident::Struck(fault, it) => fault.is_aimed() || !matches!(it.payload, Payload::Peer(_)),
        Incident::Discarded(it) => matches!(it.how, Discard::Gone(_) | Discard::UndoneOn(_)),
        Incident::SessionEnded(_)
        | Incident::LateNotification(_)
        | Incident::Breach { .. }
        | Incident::BadAnswer(_)
        | Incident::DiskFull(..)
        | Incident::Stalled(_)
        | Incident::TwoLeaders(_)
        | Incident::BackupStopped(_)
        | Incident::BackupStalled(_)
        | Incident::Revived(_)
        | Incident::TimeoutRestarted(..)
        | Incident::RestoreFailed(_) => true,
        Incident::RefusedAgain(_)
        | Incident::WatchesRenewed(..)
        | Incident::ClaimLost(..)
        | Incident::Won(_)
        | Incident::OldNews(..) => false,
    }
}

fn need(kind: &EventKind, step: &Step, said: &[Caption], unplanned: Unplanned<'_>) -> Need {
    use EpisodeKind::{Backup, Other, Restart};
    let is_own = unplanned.own_from <= step.id.0 && matches!(step.cause, Cause::Command(_));
    if unplanned.is_task || step.id.0 < unplanned.from || is_own {
        return Need::Always;
    }
    let episodes = unplanned.notes.episodes();
    let episode = episodes.owner(step.id).map(|id| episodes.all()[id].kind);
    let only_disconnects = |it: &Caption| match it {
        Caption::Unknown { requests, .. } => requests.is_empty(),
        Caption::Disconnected(_) => true,
        _ => false,
    };
    match (kind, interruption(said)) {
        (EventKind::Connected(_), _) => Need::IfLast,
        (EventKind::News, _) if said.iter().any(only_disconnects) => {
            let mut news = said.iter().filter(|it| kind_of(it).is_some());
            match news.all(only_disconnects) {
                true => Need::UnlessFailover,
                false => Need::Always,
            }
        }
        (EventKind::Fault, Some(Caption::Died { .. } | Caption::Halted(..))) => Need::Always,
        (EventKind::Fault, Some(Caption::Vault(VaultEvent::Staged { .. }))) => Need::IfAlone,
        (EventKind::Fault, _) => match episode {
            Some(Backup | Restart | Other(OtherEvent::Snapshot)) => Need::IfAlone,
            _ => Need::Always,
        },
        _ => Need::Always,
    }
}

/// The events between two stops that get a sentence. The steps of the others join a neighbour.
fn needed(mut way: Vec<Event>) -> Vec<Event> {
    if way.iter().all(|it| it.need == Need::IfAlone) {
        return way.pop().into_iter().collect();
    }
    let mut kept: Vec<Event> = Vec::new();
    for next in way.into_iter().filter(|it| it.need != Need::IfAlone) {
        let is_covered = |last: &mut Event| match last.need {
            Need::UnlessFailover => next.kind == EventKind::NewLeader,
            Need::IfLast => next.need != Need::IfLast,
            Need::Always | Need::IfAlone => false,
        };
        while kept.pop_if(is_covered).is_some() {}
        let ends_failover = kept
            .last()
            .is_some_and(|it| it.kind == EventKind::NewLeader);
        if !(ends_failover && next.need == Need::IfLast) {
            kept.push(next);
        }
    }
    kept
}

/// The kind of event that a step is, the client that it concerns, and its sentence.
fn described(
    step: &Step,
    said: &[Caption],
    written: Option<&Record>,
    world: &World,
) -> Option<(EventKind, Option<End>, Phrase)> {
    let name = |id: ClientId| SubjectNames::of(&[End::Client(id)], world).text;
    if interrupts(step) {
        return Some((EventKind::Fault, None, interruption(said)?.phrase()));
    }
    if let Some(id) = expired(step, world).next() {
        let phrase = phrase!(
            "The ensemble has not heard from {client} for a whole session timeout, so the session expires.",
            "集群在整个会话超时期间都没有收到{client}的消息，所以会话过期。"; client = name(id)
        );
        return Some((EventKind::News, None, phrase));
    }
    if said
        .iter()
        .any(|it| matches!(decided(it), Some(Decision::Established { .. })))
    {
        let phrase = match has_one_server(world) {
            true => phrase!("The server can serve clients.", "服务器可以服务客户端了。"),
            false => phrase!(
                "The ensemble has a new leader, and can serve clients.",
                "集群选出了新的 Leader，可以服务客户端了。"
            ),
        };
        return Some((EventKind::NewLeader, None, phrase));
    }
    if let Some(record) = written {
        let (body, writer) = (
            &record.txn.body,
            owner_of(world, record.txn.header.request().0),
        );
        let (kind, phrase) = match (body, writer) {
            (TxnBody::CloseSession { .. }, Some(writer)) => (
                EventKind::News,
                phrase!(
                    "The session of {client} ends, so ZooKeeper deletes its ephemeral znodes.",
                    "{client}的会话结束，所以 ZooKeeper 删除它的临时节点。"; client = name(writer.id)
                ),
            ),
            _ => (
                EventKind::Commit,
                phrase!(
                    "The request {what} takes effect in the tree.", "请求 {what} 在数据树中生效。"; what = caption::transaction(body)
                ),
            ),
        };
        return Some((kind, writer.map(|it| End::Client(it.id)), phrase));
    }
    if let Some((id, request)) = arriving_request(step) {
        let phrase = phrase!(
            "{client} sends {request}.", "{client}发送 {request}。";
            client = name(id), request = caption::request_in_full(request)
        );
        return Some((EventKind::Request, Some(End::Client(id)), phrase));
    }
    let noticed = said.iter().rev().filter_map(|it| Some((kind_of(it)?, it)));
    let (kind, caption) = noticed.max_by_key(|(_, it)| it.weight())?;
    let phrase = match kind {
        EventKind::Reply => caption::with_watch_result(caption.phrase(), step, world),
        _ => caption.phrase(),
    };
    Some((kind, step.actor.end(), phrase))
}

fn kind_of(caption: &Caption) -> Option<EventKind> {
    Some(match caption {
        Caption::Connected { kind, .. } => EventKind::Connected(*kind),
        Caption::Told { .. } | Caption::Exists { .. } => EventKind::Reply,
        Caption::Recipe { recipe, .. } if !matches!(recipe, Recipe::Write { .. }) => {
            EventKind::Progress
        }
        Caption::Notified { event, .. } => {
            EventKind::Notified(caption::subject(event.kind.name(), Some(&event.path)))
        }
        Caption::Unknown { requests, .. } if requests.is_empty() => EventKind::News,
        Caption::Unknown { .. } | Caption::NeverSent { .. } | Caption::NoServer { .. } => {
            EventKind::Unanswered
        }
        Caption::Asked { server: None, .. }
        | Caption::Stored { .. }
        | Caption::Expired(_)
        | Caption::GaveUpSession(_)
        | Caption::Disconnected(_) => EventKind::News,
        _ => return None,
    })
}

/// Joins the events between two stops into moves. A long way leaves out the reads, and then sums up the writes.
fn folded(way: Vec<Event>, is_detailed: bool, world: &World) -> Vec<Event> {
    use EventKind::{Commit, Connected, Fault, Notified, Progress, Reply, Request};
    let mut way = joined(way, world, &|it, next| {
        next.at.since(it.at).as_ms() <= TOGETHER_MS
            && match (&it.kind, &next.kind) {
                (Connected(_) | Notified(_) | EventKind::Incident, _) => it.kind == next.kind,
                (EventKind::News, _) => [it.need, next.need] == [Need::UnlessFailover; 2],
                (Request, Request) => !is_detailed,
                (Request | Commit, Commit | Reply | Progress) => {
                    !is_detailed && it.clients == next.clients
                }
                _ => false,
            }
    });
    if way.len() > WAY_MAX && !is_detailed {
        way = joined(way, world, &|it, next| {
            matches!(it.kind, Request | Reply) && it.commits == 0 && next.kind != Fault
        });
    }
    if way.len() > WAY_MAX && !is_detailed {
        way = joined(way, world, &|it, next| {
            matches!(
                (&it.kind, &next.kind),
                (Commit | Reply, Commit | Reply | Progress)
            )
        });
    }
    way
}

/// Outside a lesson, a way that is still long sums up its writes with their notifications.
fn with_notifications_summed(way: Vec<Event>, world: &World) -> Vec<Event> {
    use EventKind::{Commit, Notified, Reply, Request};
    let is_routine = |it: &Event| {
        matches!(it.kind, Request | Commit | Reply | Notified(_)) && it.incidents.is_empty()
    };
    match way.len() > WAY_MAX && way.iter().any(|it| it.notifications > 0) {
        true => joined(way, world, &|it, next| {
            it.commits > 0 && is_routine(it) && is_routine(next)
        }),
        false => way,
    }
}

fn joined(
    way: Vec<Event>,
    world: &World,
    belong_together: &dyn Fn(&Event, &Event) -> bool,
) -> Vec<Event> {
    let mut all: Vec<Event> = Vec::new();
    for next in way {
        match all.last_mut() {
            Some(last) if belong_together(last, &next) => last.absorb(next, world),
            _ => all.push(next),
        }
    }
    all
}

impl Event {
    fn quiet(since: Instant, at: Instant) -> Self {
        let phrase = match at.since(since) {
            passed if passed.as_ms() < 50 => phrase!(
                "No client gets a reply or a notification.",
                "没有客户端收到响应或通知。"
            ),
            passed => {
                phrase!("{time} pass without a reply or a notification.", "过去了 {time}，其间没有响应，也没有通知。"; time = line::time(passed))
            }
        };
        Self {
            kind: EventKind::Quiet,
            at,
            told: Vec::new(),
            clients: Vec::new(),
            commits: 0,
            notifications: 0,
            tells_of_watch: false,
            topic: MoveTopic::default(),
            incidents: Vec::new(),
            said: 0,
            need: Need::Always,
            phrase,
        }
    }

    fn absorb(&mut self, next: Self, world: &World) {
        self.clients
            .retain(|it| self.kind == next.kind && !next.clients.contains(it));
        self.clients.extend(next.clients);
        self.told.extend(next.told);
        self.incidents.extend(next.incidents);
        self.said = 0;
        self.commits += next.commits;
        self.notifications += next.notifications;
        let (who, are_several) = (
            SubjectNames::of(&self.clients, world).text,
            self.clients.len() > 1,
        );
        self.phrase = match &next.kind {
            _ if self.commits > 1 && self.notifications > 1 => phrase!(
                "{n} writes take effect, one after the other, and {count} notifications arrive.",
                "{n} 次写入依次生效，其间送达 {count} 条通知。";
                n = self.commits, count = self.notifications
            ),
            EventKind::News if are_several => {
                phrase!("{who} have lost their connections.", "{who}的连接都断了。"; who)
            }
            EventKind::Connected(SessionKind::Kept) if are_several => phrase!(
                "{who} reconnect and keep their sessions.",
                "{who}重连成功，都沿用原来的会话。"; who
            ),
            EventKind::Connected(_) if are_several => {
                phrase!("{who} connect, each with its own session.", "{who}连上集群，各有各的会话。"; who)
            }
            EventKind::Request if are_several => {
                phrase!("{who} send their requests.", "{who}各自发出请求。"; who)
            }
            EventKind::Notified(event) if are_several => {
                phrase!("{who} are notified: {event}.", "{who}收到通知：{event}。"; who, event)
            }
            EventKind::Commit | EventKind::Reply if self.commits > 1 => {
                phrase!("{n} writes take effect, one after the other.", "{n} 次写入依次生效。"; n = self.commits)
            }
            _ => {
                self.said = next.said;
                next.phrase
            }
        };
        self.topic.absorb(next.topic);
        self.kind = next.kind;
    }
}
