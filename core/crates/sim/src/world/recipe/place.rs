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

use super::asking::{Asking, below, czxid, delete, exists, get_and_watch, list, names, number};
use super::making::{Making, Part};
use super::{ProgramEffect, ProgramEvent};
use zablab_store::model::request::CreateMode;
use zablab_store::model::{ErrorCode, Reply, Zxid};

#[derive(Clone, Debug, PartialEq, Eq)]
enum Question {
    Make(Part),
    List,
    Watch(String),
    Check,
    Delete,
}

/// The position of the client's znode among its siblings.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Order {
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
    asking: Asking<Question>,
    order: Order,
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
            order: Order::Unknown,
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
        matches!(self.order, Order::First { .. })
    }

    /// The client's fencing token, if it is certain to be first in line and is not leaving.
    pub(super) fn first(&self) -> Option<Zxid> {
        let first = self.order == Order::First { sure: true };
        self.token.filter(|_| first && !self.leaving)
    }

    /// The name of the znode that preceded the client's own at the last check.
    pub(super) fn before(&self) -> Option<&str> {
        match &self.order {
            Order::Behind(before) | Order::Watching(before) => Some(before),
            Order::Unknown | Order::First { .. } => None,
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
                Question::Make(part) => self.making.unknown(part),
                // These requests can safely be retried.
                Question::List | Question::Watch(_) | Question::Check | Question::Delete => {}
            },
            ProgramEvent::Event(event) => match &self.order {
                Order::Behind(before) | Order::Watching(before)
                    if *event.path == below(&self.dir, before) =>
                {
                    self.order = Order::Unknown;
                }
                _ => return None,
            },
            ProgramEvent::Disconnected => {
                if let Order::First { sure } = &mut self.order {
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
            return Some(self.asking.ask(Question::Make(part), request));
        }
        let own = below(&self.dir, &self.making.own()?.name);
        let (about, request) = match &self.order {
            _ if self.leaving => (Question::Delete, delete(own)),
            Order::Unknown => (Question::List, list(self.dir.clone(), false)),
            Order::Behind(before) => {
                let path = below(&self.dir, before);
                (Question::Watch(before.clone()), get_and_watch(path))
            }
            Order::First { sure: false } => (Question::Check, exists(own, false)),
            Order::Watching(_) | Order::First { sure: true } => return None,
        };
        Some(self.asking.ask(about, request))
    }

    fn handle_reply(&mut self, about: Question, reply: &Reply) -> Result<(), ErrorCode> {
        match (about, reply.error) {
            (Question::Make(part), _) => {
                self.making.handle_reply(part, reply)?;
                self.token = self.making.own().and_then(|own| own.czxid);
                if part == Part::Look && self.making.own().is_some() {
                    self.look(names(reply));
                }
            }
            (_, ErrorCode::SessionMoved) => {}
            (Question::List, ErrorCode::Ok) => self.look(names(reply)),
            (Question::Watch(before), ErrorCode::Ok) => self.order = Order::Watching(before),
            (Question::Watch(_), ErrorCode::NoNode) => self.order = Order::Unknown,
            (Question::Check, ErrorCode::Ok) => {
                self.token = czxid(reply);
                self.order = Order::First { sure: true };
            }
            (Question::List | Question::Check, ErrorCode::NoNode) => self.thrown_out(),
            (Question::Delete, ErrorCode::Ok | ErrorCode::NoNode) => self.left = true,
            (_, error) => return Err(error),
        }
        Ok(())
    }

    fn look(&mut self, names: &[String]) {
        let mine = self.making.own().map(|own| own.name.as_str());
        let there = mine.filter(|own| names.iter().any(|name| name == own));
        let Some(mine) = there.and_then(number) else {
            return self.thrown_out();
        };
        self.in_line = true;
        let numbered = names.iter().filter_map(|name| Some((number(name)?, name)));
        let before = numbered.filter(|(n, _)| *n < mine).max();
        self.order = match before {
            Some((_, name)) => Order::Behind(name.clone()),
            None => Order::First {
                sure: self.token.is_some(),
            },
        };
    }

    /// Handles the deletion of the client's znode by someone else: the client queues again at the end of the line.
    fn thrown_out(&mut self) {
        self.making.gone();
        self.order = Order::Unknown;
        self.in_line = false;
        self.token = None;
    }
}
