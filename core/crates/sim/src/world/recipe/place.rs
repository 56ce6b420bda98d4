//! A client's position in a waiting line of sequential znodes. The lock and the election are built on it.
//!
//! ```text
//!   make own node ─► list ─┬─ own number is the lowest ─► first
//!                     ▲    └─ watch the one before ─┐
//!                     └── it is gone ◄──────────────┘
//! ```
//! Every client creates an ephemeral sequential znode. The ensemble's leader assigns the numbers, so they are totally ordered. Each
//! client watches only the znode just before its own, so one departure wakes one client. A stale list can show predecessors that
//! are already gone, but cannot miss one. So if a client's znode is first in the list that it reads, the client really is first.
//!
//! A client whose connection breaks does not know whether its session is still alive. It stops acting as the lock holder or
//! leader until a server confirms that its znode still exists.

use super::asking::{Asking, below, czxid, delete, exists, get_and_watch, list, names};
use super::making::{CreationRequest, Making};
use super::{ProgramEffect, ProgramEvent};
use zablab_store::model::request::CreateMode;
use zablab_store::model::{ErrorCode, Reply, Zxid};
use zablab_store::tree::path::sequence_number;

#[derive(Clone, Debug, PartialEq, Eq)]
enum PlaceRequest {
    Make(CreationRequest),
    List,
    Watch(String),
    Check,
    Delete,
}

/// The position of the client's znode among its siblings.
#[derive(Clone, Debug, PartialEq, Eq)]
enum SiblingRank {
    Unknown,
    /// Another znode precedes the client's own. Holds the name of that predecessor.
    Behind(String),
    /// Like `Behind`, with the watch already set.
    Watching(String),
    /// The client's znode is first in line. `sure` becomes false when the connection is lost, because the session may then
    /// have expired.
    First {
        sure: bool,
    },
}

/// A client's position in the waiting line of sequential znodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct QueuePosition {
    dir: String,
    making: Making,
    asking: Asking<PlaceRequest>,
    order: SiblingRank,
    /// Whether the client has listed the children and found its own znode among them.
    in_line: bool,
    token: Option<Zxid>,
    leaving: bool,
    left: bool,
    failed: bool,
}

impl QueuePosition {
    /// Starts joining the line formed by the children of `dir`. `mark` is the name prefix of the client's znode.
    pub(super) fn new(dir: String, mark: String) -> Self {
        let data = mark.trim_end_matches('-').as_bytes().into();
        Self {
            making: Making::new(dir.clone(), mark, data, CreateMode::EphemeralSequential),
            dir,
            asking: Asking::new(),
            order: SiblingRank::Unknown,
            in_line: false,
            token: None,
            leaving: false,
            left: false,
            failed: false,
        }
    }

    /// Whether the client has seen its own znode in the line, at any position.
    pub(super) const fn is_in_line(&self) -> bool {
        self.in_line
    }

    /// Whether the client's znode had no predecessor at the last check.
    pub(super) const fn was_first(&self) -> bool {
        matches!(self.order, SiblingRank::First { .. })
    }

    /// The client's fencing token, if it is certain to be first in line and is not leaving.
    pub(super) fn first(&self) -> Option<Zxid> {
        let first = self.order == SiblingRank::First { sure: true };
        self.token.filter(|_| first && !self.leaving)
    }

    /// The name of the znode that preceded the client's own at the last check.
    pub(super) fn before(&self) -> Option<&str> {
        match &self.order {
            SiblingRank::Behind(before) | SiblingRank::Watching(before) => Some(before),
            SiblingRank::Unknown | SiblingRank::First { .. } => None,
        }
    }

    pub(super) const fn is_leaving(&self) -> bool {
        self.leaving
    }

    /// Whether the client has left the line, so that its znode is definitely gone.
    pub(super) const fn has_left(&self) -> bool {
        self.left
    }

    /// Whether a request failed with an error that retrying cannot fix.
    pub(super) const fn has_failed(&self) -> bool {
        self.failed
    }

    pub(super) fn hear(&mut self, heard: ProgramEvent<'_>) -> Option<ProgramEffect> {
        match heard {
            ProgramEvent::Told { tag, reply } => {
                let about = self.asking.close(tag)?;
                if self.handle_reply(about, reply).is_err() {
                    self.failed = true;
                }
            }
            ProgramEvent::Unknown { tag } => match self.asking.close(tag)? {
                PlaceRequest::Make(part) => self.making.unknown(part),
                // These requests can safely be retried.
                PlaceRequest::List
                | PlaceRequest::Watch(_)
                | PlaceRequest::Check
                | PlaceRequest::Delete => {}
            },
            ProgramEvent::Event(event) => match &self.order {
                SiblingRank::Behind(before) | SiblingRank::Watching(before)
                    if *event.path == below(&self.dir, before) =>
                {
                    self.order = SiblingRank::Unknown;
                }
                _ => return None,
            },
            ProgramEvent::Disconnected => {
                if let SiblingRank::First { sure } = &mut self.order {
                    *sure = false;
                }
            }
            ProgramEvent::Stop => self.leaving = true,
            ProgramEvent::Begin
            | ProgramEvent::Connected
            | ProgramEvent::SessionOver
            | ProgramEvent::Woken
            | ProgramEvent::Stored { .. } => {}
        }
        self.next()
    }

    /// The next request, if one is due.
    fn next(&mut self) -> Option<ProgramEffect> {
        if self.asking.is_open() || self.failed || self.left {
            return None;
        }
        if self.leaving && !self.making.may_be_there() {
            self.left = true;
            return None;
        }
        if let Some((part, request)) = self.making.request() {
            return Some(self.asking.ask(PlaceRequest::Make(part), request));
        }
        let own = below(&self.dir, &self.making.own()?.name);
        let (about, request) = match &self.order {
            _ if self.leaving => (PlaceRequest::Delete, delete(own)),
            SiblingRank::Unknown => (PlaceRequest::List, list(self.dir.clone(), false)),
            SiblingRank::Behind(before) => {
                let path = below(&self.dir, before);
                (PlaceRequest::Watch(before.clone()), get_and_watch(path))
            }
            SiblingRank::First { sure: false } => (PlaceRequest::Check, exists(own, false)),
            SiblingRank::Watching(_) | SiblingRank::First { sure: true } => return None,
        };
        Some(self.asking.ask(about, request))
    }

    fn handle_reply(&mut self, about: PlaceRequest, reply: &Reply) -> Result<(), ErrorCode> {
        match (about, reply.error) {
            (PlaceRequest::Make(part), _) => {
                self.making.handle_reply(part, reply)?;
                self.token = self.making.own().and_then(|own| own.czxid);
                if part == CreationRequest::Look && self.making.own().is_some() {
                    self.look(names(reply));
                }
            }
            (_, ErrorCode::SessionMoved) => {}
            (PlaceRequest::List, ErrorCode::Ok) => self.look(names(reply)),
            (PlaceRequest::Watch(before), ErrorCode::Ok) => {
                self.order = SiblingRank::Watching(before)
            }
            (PlaceRequest::Watch(_), ErrorCode::NoNode) => self.order = SiblingRank::Unknown,
            (PlaceRequest::Check, ErrorCode::Ok) => {
                self.token = czxid(reply);
                self.order = SiblingRank::First { sure: true };
            }
            (PlaceRequest::List | PlaceRequest::Check, ErrorCode::NoNode) => self.thrown_out(),
            (PlaceRequest::Delete, ErrorCode::Ok | ErrorCode::NoNode) => self.left = true,
            (_, error) => return Err(error),
        }
        Ok(())
    }

    fn look(&mut self, names: &[String]) {
        let mine = self.making.own().map(|own| own.name.as_str());
        let there = mine.filter(|own| names.iter().any(|name| name == own));
        let Some(mine) = there.and_then(sequence_number) else {
            return self.thrown_out();
        };
        self.in_line = true;
        let numbered = names
            .iter()
            .filter_map(|name| Some((sequence_number(name)?, name)));
        let before = numbered.filter(|(n, _)| *n < mine).max();
        self.order = match before {
            Some((_, name)) => SiblingRank::Behind(name.clone()),
            None => SiblingRank::First {
                sure: self.token.is_some(),
            },
        };
    }

    /// Handles the deletion of the client's znode by someone else: the client queues again at the end of the line.
    fn thrown_out(&mut self) {
        self.making.gone();
        self.order = SiblingRank::Unknown;
        self.in_line = false;
        self.token = None;
    }
}
