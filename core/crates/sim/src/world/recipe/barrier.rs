//! The double barrier: a fixed number of clients enter together and leave together. The diagram shows the steps of one client when
//! it enters (`in`) and leaves (`out`). The barrier is open while the znode `ready` exists.
//!
//! ```text
//!   in:   own node ─► is `ready` there? ─┬─ yes ────────────────────────────► Inside
//!                       (and watch it)   └─ no ─► count ─┬─ enough: make it ──► Inside
//!                                                        └─ too few: wait for it
//!   out:  list ─┬─ the only one: delete own and `ready` together ──► Done
//!          ▲    ├─ the lowest of several: watch the highest ─┐
//!          │    └─ else: delete own, watch the lowest ───────┤
//!          └─────────────── it is gone ◄─────────────────────┘
//! ```
//! Each client creates a znode with its own name and counts the children once. The client that completes the count
//! opens the barrier, and each of the others learns of it through one watch. On leaving, all clients wait for the
//! lowest znode, whose owner waits for each of the others. So no client leaves before all have finished.
//!
//! In ZooKeeper: the recipe "Double Barriers".

use super::asking::{
    Asking, below, create_dir, delete, exists, get_and_watch, list, names as names_in,
};
use super::making::{CreationRequest, Making};
use super::{ProgramEffect, ProgramEvent, RecipeState, Standing};
use zablab_store::base::{Duration, Order};
use zablab_store::model::request::CreateMode;
use zablab_store::model::{ErrorCode, EventKind, Reply, Request, WatchEvent};

/// The name of the znode whose creation opens the barrier.
const READY: &str = "ready";

#[derive(Clone, Debug, PartialEq, Eq)]
enum BarrierRequest {
    Make(CreationRequest),
    IsReady,
    Count,
    Open,
    Others,
    Watch(String),
    Delete,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum BarrierStep {
    /// Create the client's own znode.
    Enter,
    /// See whether the barrier is open, and watch it.
    IsReady,
    /// Count the clients that have arrived.
    Count,
    /// Create the `ready` znode, which opens the barrier.
    Open,
    /// Wait until another client opens the barrier.
    Wait,
    /// The barrier is open.
    Inside,
    /// List the clients that have not left yet.
    Others,
    /// Watch the znode of the named client, and wait until that client leaves.
    Behind(String),
    /// Like `Behind`, with the watch already set.
    Watching(String),
    /// Delete the client's own znode. The last client also deletes `ready`.
    Delete { last: bool },
    /// The client has left the barrier.
    Out,
}

/// A client at a barrier.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::world) struct Barrier {
    path: String,
    size: usize,
    hold: Option<Duration>,
    making: Making,
    asking: Asking<BarrierRequest>,
    step: BarrierStep,
    /// The number of clients at the barrier, as last listed. While this client is entering, it is the highest count so far.
    there: usize,
    /// Whether this client has passed into the barrier.
    entered: bool,
    stopped: bool,
    failed: bool,
    over: bool,
}

impl Barrier {
    pub(super) fn new(path: String, name: String, size: usize, hold: Option<Duration>) -> Self {
        let data = name.as_bytes().into();
        Self {
            making: Making::new(path.clone(), name, data, CreateMode::Ephemeral),
            path,
            size,
            hold,
            asking: Asking::new(),
            step: BarrierStep::Enter,
            there: 0,
            entered: false,
            stopped: false,
            failed: false,
            over: false,
        }
    }

    pub(super) fn hear(&mut self, heard: ProgramEvent<'_>) -> Vec<ProgramEffect> {
        let was_inside = self.step == BarrierStep::Inside;
        self.take_in(heard);
        if self.over || self.failed {
            return Vec::new();
        }
        let mut wishes = Vec::new();
        if self.step == BarrierStep::Inside && !was_inside {
            self.entered = true;
            self.there = self.there.max(self.size);
            wishes.extend(self.hold.map(ProgramEffect::Wake));
        }
        if self.stopped {
            self.turn_back();
        }
        wishes.extend(self.next());
        wishes
    }

    pub(super) fn standing(&self) -> Standing {
        let state = match (&self.step, self.stopped) {
            _ if self.failed => RecipeState::Failed,
            (BarrierStep::Out, _) => RecipeState::Done,
            _ if self.over => RecipeState::Lost,
            (BarrierStep::Inside, _) => RecipeState::Inside,
            _ if self.entered || self.stopped => RecipeState::Leaving,
            (BarrierStep::Enter, _) => RecipeState::Starting,
            _ => RecipeState::Waiting,
        };
        Standing::counting(state, u32::try_from(self.there).unwrap_or(u32::MAX))
    }

    fn take_in(&mut self, heard: ProgramEvent<'_>) {
        match heard {
            ProgramEvent::Told { tag, reply } => {
                if let Some(about) = self.asking.close(tag) {
                    self.failed |= self.handle_reply(about, reply).is_err();
                }
            }
            // Every request can safely be retried.
            ProgramEvent::Unknown { tag } => match self.asking.close(tag) {
                Some(BarrierRequest::Make(part)) => self.making.unknown(part),
                Some(BarrierRequest::Delete) => self.step = BarrierStep::Others,
                _ => {}
            },
            ProgramEvent::Event(event) => self.event(event),
            ProgramEvent::Woken if self.step == BarrierStep::Inside => {
                self.step = BarrierStep::Others
            }
            ProgramEvent::SessionOver => self.over = true,
            ProgramEvent::Stop => self.stopped = true,
            _ => {}
        }
    }

    fn event(&mut self, event: &WatchEvent) {
        let is = |name: &str| *event.path == *below(&self.path, name);
        match &self.step {
            BarrierStep::IsReady | BarrierStep::Count | BarrierStep::Open | BarrierStep::Wait
                if event.kind == EventKind::Created && is(READY) =>
            {
                self.step = BarrierStep::Inside;
            }
            BarrierStep::Behind(name) | BarrierStep::Watching(name) if is(name) => {
                self.step = BarrierStep::Others
            }
            _ => {}
        }
    }

    /// Handles the user stopping the recipe. A client inside the barrier leaves together with the others, and any other client
    /// leaves alone.
    fn turn_back(&mut self) {
        match self.step {
            BarrierStep::Inside => self.step = BarrierStep::Others,
            BarrierStep::Enter if !self.asking.is_open() && !self.making.may_be_there() => {
                self.step = BarrierStep::Out;
            }
            BarrierStep::IsReady | BarrierStep::Count | BarrierStep::Open | BarrierStep::Wait => {
                self.step = BarrierStep::Others
            }
            _ => {}
        }
    }

    fn next(&mut self) -> Option<ProgramEffect> {
        if self.asking.is_open() {
            return None;
        }
        let (about, request) = self.request()?;
        Some(self.asking.ask(about, request))
    }

    fn request(&mut self) -> Option<(BarrierRequest, Request)> {
        let dir = self.path.clone();
        let ready = || below(&self.path, READY);
        let own = || Some(below(&self.path, &self.making.own()?.name));
        Some(match &self.step {
            BarrierStep::Enter => {
                let (part, request) = self.making.request()?;
                (BarrierRequest::Make(part), request)
            }
            BarrierStep::IsReady => (BarrierRequest::IsReady, exists(ready(), true)),
            BarrierStep::Count => (BarrierRequest::Count, list(dir, false)),
            BarrierStep::Open => (BarrierRequest::Open, create_dir(ready())),
            BarrierStep::Others => (BarrierRequest::Others, list(dir, false)),
            BarrierStep::Behind(name) => {
                let request = get_and_watch(below(&self.path, name));
                (BarrierRequest::Watch(name.clone()), request)
            }
            BarrierStep::Delete { last: false } => (BarrierRequest::Delete, delete(own()?)),
            BarrierStep::Delete { last: true } => {
                let both = vec![delete(ready()), delete(own()?)];
                (BarrierRequest::Delete, Request::Multi(both))
            }
            BarrierStep::Wait
            | BarrierStep::Inside
            | BarrierStep::Watching(_)
            | BarrierStep::Out => return None,
        })
    }

    fn handle_reply(&mut self, about: BarrierRequest, reply: &Reply) -> Result<(), ErrorCode> {
        match (about, reply.outcome()) {
            (BarrierRequest::Make(part), _) => {
                self.making.handle_reply(part, reply)?;
                if self.making.own().is_some() {
                    self.step = BarrierStep::IsReady;
                }
            }
            (_, ErrorCode::SessionMoved) => {}
            (BarrierRequest::IsReady, ErrorCode::Ok) => {
                self.go(&BarrierStep::IsReady, BarrierStep::Inside)
            }
            (BarrierRequest::IsReady, ErrorCode::NoNode) => {
                self.go(&BarrierStep::IsReady, BarrierStep::Count)
            }
            (BarrierRequest::Count, ErrorCode::Ok) => self.counted(names_in(reply)),
            (BarrierRequest::Open, ErrorCode::Ok | ErrorCode::NodeExists) => {
                self.go(&BarrierStep::Open, BarrierStep::Inside);
            }
            (BarrierRequest::Others, ErrorCode::Ok) => self.step = self.way_out(names_in(reply)),
            (BarrierRequest::Watch(name), ErrorCode::Ok) => self.step = BarrierStep::Watching(name),
            (BarrierRequest::Watch(_), ErrorCode::NoNode) => self.step = BarrierStep::Others,
            (BarrierRequest::Delete, ErrorCode::Ok | ErrorCode::NoNode) => {
                self.step = BarrierStep::Others
            }
            // The barrier's znode was deleted.
            (
                BarrierRequest::Count | BarrierRequest::Others | BarrierRequest::Open,
                ErrorCode::NoNode,
            ) => {
                self.step = BarrierStep::Out;
            }
            (_, error) => return Err(error),
        }
        Ok(())
    }

    /// Moves from step `from` to `to` after a reply, unless a watch event has changed the step meanwhile.
    fn go(&mut self, from: &BarrierStep, to: BarrierStep) {
        if self.step == *from {
            self.step = to;
        }
    }

    fn counted(&mut self, names: &[String]) {
        let there = clients(names).len();
        let next = match there >= self.size {
            true => BarrierStep::Open,
            false => BarrierStep::Wait,
        };
        self.there = self.there.max(there);
        self.go(&BarrierStep::Count, next);
    }

    fn way_out(&mut self, names: &[String]) -> BarrierStep {
        let clients = clients(names);
        self.there = clients.len();
        let own = self.making.own().map(|own| own.name.as_str());
        let is_in = clients.iter().any(|name| Some(*name) == own);
        let ready = names.iter().any(|name| name == READY);
        match clients.as_slice() {
            [] => BarrierStep::Out,
            [_] if is_in => BarrierStep::Delete { last: ready },
            // A client that never entered does not wait for the others.
            _ if !self.entered => match is_in {
                true => BarrierStep::Delete { last: false },
                false => BarrierStep::Out,
            },
            [lowest, .., highest] if Some(*lowest) == own => {
                BarrierStep::Behind((*highest).to_owned())
            }
            [lowest, ..] => match is_in {
                true => BarrierStep::Delete { last: false },
                false => BarrierStep::Behind((*lowest).to_owned()),
            },
        }
    }
}

/// The names of the clients at a barrier, in order.
fn clients(names: &[String]) -> Vec<&str> {
    let mut clients: Vec<&str> = names.iter().map(String::as_str).collect();
    clients.retain(|name| *name != READY);
    clients.order();
    clients
}
