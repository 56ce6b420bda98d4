//! Finds how a session has ended that its client did not close.
//!
//! The servers and the client notice the end at different times. Whichever comes first decides.

use std::sync::Arc;

use zablab_sim::history::Timeline;
use zablab_sim::protocol::decision::LocalSessionChange;
use zablab_sim::protocol::zab::TimeoutStart;
use zablab_sim::protocol::{Decision, ServerPacket};
use zablab_sim::world::{
    Actor, Cause, Client, ClientState, Command, Outcome, Payload, Recipe, RecipeState, Running,
    Step, World,
};
use zablab_store::base::{ClientId, Duration, Instant, ServerId, SessionId};
use zablab_store::model::{Record, Request, TxnBody};

use super::expiry::ExpiryReason;
use crate::facts::decisions;
use crate::facts::znode_changes::{ZnodeChange, changes, creates_ephemeral};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SessionEnd {
    pub client: ClientId,
    pub step: u64,
    pub how: SessionEndCause,
    pub asked: Duration,
    pub granted: Duration,
    pub ephemerals: Vec<String>,
    pub claim: Option<Claim>,
    /// The leader's closeSession. The session survives if that is never committed.
    pub proposal: Option<Arc<Record>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SessionEndCause {
    Silence {
        server: ServerId,
        /// When the server last had word of the session, or else began to watch it.
        since: Instant,
        start: TimeoutStart,
        reason: ExpiryReason,
    },
    Ordered,
    /// The client stopped waiting before any server had ended the session.
    GaveUp(ExpiryReason),
    /// The only server that knew this local session has stopped or left its role.
    LocalDropped(ServerId),
    /// The client took its local session from this server to another.
    LocalMoved(ServerId),
    /// The servers' data lacks the session, as after a wipe or a restore.
    Forgotten,
}

/// What a recipe has only as long as its ephemeral znode exists.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claim {
    pub path: Arc<str>,
    pub kind: ClaimKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClaimKind {
    Lock,
    Leadership,
    /// A place in a group, at a barrier, or in the line for a lock or for leadership.
    Place,
}

impl Claim {
    pub fn of(running: &Running) -> Option<Self> {
        use RecipeState::{Doubting, Following, Holding, Inside, Leading, Member, Waiting};
        let kind = match (running.recipe, running.standing.state) {
            (Recipe::Lock { .. }, Holding | Doubting) => ClaimKind::Lock,
            (Recipe::Election, Leading | Doubting) => ClaimKind::Leadership,
            (Recipe::Lock { .. } | Recipe::Barrier { .. }, Waiting)
            | (_, Following | Inside | Member) => ClaimKind::Place,
            _ => return None,
        };
        let path = Arc::clone(&running.path);
        Some(Self { path, kind })
    }
}

/// Whether a server ends a client's session in this step, or the client finds that it is over.
/// `client` is from the world after the step.
pub(crate) fn ends_session(step: &Step, client: &Client) -> bool {
    let has_closed = || (client.last()).is_some_and(|it| *it.request == Request::CloseSession);
    (expires(step, client.session) || gives_up(step, client.id) || is_turned_down(step, client.id))
        && !has_closed()
}

fn expires(step: &Step, own: SessionId) -> bool {
    decisions(step).any(|it| match *it {
        Decision::ExpiredSession { session }
        | Decision::LocalSession {
            session,
            change: LocalSessionChange::Expired,
        } => session == own,
        _ => false,
    })
}

fn gives_up(step: &Step, own: ClientId) -> bool {
    let mut outcomes = step.outcomes.iter();
    outcomes.any(|it| matches!(it, Outcome::GaveUpSession { client } if *client == own))
}

fn is_turned_down(step: &Step, own: ClientId) -> bool {
    step.actor == Actor::Client(own)
        && matches!(&step.cause, Cause::Delivered(it) if matches!(it.payload,
            Payload::ToClient(ServerPacket::Connected { session: SessionId(0), .. })))
}

impl SessionEnd {
    pub(crate) fn reason(&self) -> ExpiryReason {
        match &self.how {
            SessionEndCause::Silence { reason, .. } | SessionEndCause::GaveUp(reason) => {
                reason.clone()
            }
            SessionEndCause::Ordered => ExpiryReason::Ordered,
            SessionEndCause::LocalDropped(id) | SessionEndCause::LocalMoved(id) => {
                ExpiryReason::Local(*id)
            }
            SessionEndCause::Forgotten => ExpiryReason::Unknown,
        }
    }

    /// Whether one sentence of a move can tell both.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        let is_same_way = match (&self.how, &other.how) {
            (
                SessionEndCause::Silence { start, .. },
                SessionEndCause::Silence { start: also, .. },
            ) => start == also,
            (one, other) => one == other,
        };
        is_same_way
            && (self.asked, self.granted, &self.claim) == (other.asked, other.granted, &other.claim)
    }

    /// The end of the session that a client had before the step `until`, if it has come by then.
    pub fn of(timeline: &Timeline, id: ClientId, until: u64) -> Option<Self> {
        let (monitor, index) = (timeline.monitor(), usize::from(id.0));
        let latest = timeline.world_at(until);
        let session = latest.clients().get(index)?.session;
        let (mut is_global, mut close) = (false, None);
        for (record, seen) in monitor.seen() {
            if record.txn.header.session == session && seen.0 <= until {
                match record.txn.body {
                    TxnBody::CreateSession { .. } => is_global = true,
                    TxnBody::CloseSession { .. } => close = Some((record, seen.0)),
                    _ => {}
                }
            }
        }
        // The first byte of a session's id is the server that has issued it.
        let home = ServerId((session.0 >> 56) as u8);
        let is_local = !is_global && latest.config().local_sessions && session != SessionId(0);
        let is_dropped = |world: &World| {
            is_local && !(world.host(home).process.iter()).any(|it| it.service().is_local(session))
        };
        let is_over = |world: &World| {
            world.clients().get(index).is_some_and(|it| {
                it.session == session && (it.state == ClientState::Expired || is_dropped(world))
            })
        };
        let noticed = match is_over(&latest) {
            true => first_step_to(timeline, until, &is_over),
            false => until,
        };
        let step_at = |at: u64| timeline.steps(at..at + 1).pop();
        let mut step = step_at(noticed)?;
        let close = close.filter(|(record, seen)| {
            let commit = monitor.transaction(record.zxid());
            let commit = commit.and_then(|known| known.committed);
            *seen <= noticed && (!gives_up(&step, id) || commit.is_some_and(|it| it.0 < noticed))
        });
        if let Some((_, seen)) = close {
            step = step_at(seen)?;
        }
        let world = &timeline.world_at(step.id.0);
        let client = world.clients().get(index)?;
        let how = match step.actor {
            Actor::Server(server) if expires(&step, session) => match step.cause {
                Cause::Command(_) => SessionEndCause::Ordered,
                _ => {
                    let tracked = world.host(server).process.as_ref()?.tracked(session)?;
                    SessionEndCause::Silence {
                        server,
                        since: tracked.since,
                        start: tracked.start,
                        reason: ExpiryReason::of_timeout(client, world),
                    }
                }
            },
            _ if gives_up(&step, id) => {
                SessionEndCause::GaveUp(ExpiryReason::of_timeout(client, world))
            }
            _ if is_turned_down(&step, id) && is_local => SessionEndCause::LocalMoved(home),
            _ if is_turned_down(&step, id) => SessionEndCause::Forgotten,
            _ if is_dropped(&latest) && client.is_active() => SessionEndCause::LocalDropped(home),
            _ => return None,
        };
        let granted = Duration::from_ms(client.timeout_ms.unsigned_abs().into());
        let mut commands = timeline.recording().commands.iter();
        let asked = commands.find_map(|it| match &*it.command {
            Command::Client { name, timeout, .. } if *name == client.name => Some(*timeout),
            _ => None,
        });
        Some(Self {
            client: id,
            step: step.id.0,
            how,
            asked: asked.unwrap_or(granted),
            granted,
            ephemerals: ephemerals(timeline, session, step.id.0),
            claim: client.recipe().and_then(Claim::of),
            proposal: close.map(|(record, _)| Arc::clone(record)),
        })
    }
}

/// The step after which a lasting condition holds. It must hold after `steps` steps.
fn first_step_to(timeline: &Timeline, steps: u64, holds: &dyn Fn(&World) -> bool) -> u64 {
    let (mut low, mut high) = (0, steps);
    while low + 1 < high {
        let middle = low.midpoint(high);
        match holds(&timeline.world_at(middle)) {
            true => high = middle,
            false => low = middle,
        }
    }
    low
}

/// They are read from the commits, because no server may be running.
fn ephemerals(timeline: &Timeline, session: SessionId, step: u64) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    for (record, ..) in timeline.monitor().ledger().filter(|it| it.1.0 < step) {
        let (is_own, body) = (record.txn.header.session == session, &record.txn.body);
        for (path, change) in changes(body) {
            if change == ZnodeChange::Delete {
                all.retain(|it| it != path);
            } else if is_own && creates_ephemeral(body, path) {
                all.push(path.to_owned());
            }
        }
    }
    all
}
