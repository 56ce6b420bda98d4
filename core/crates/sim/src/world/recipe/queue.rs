//! The queue: items are sequential nodes, and the lowest number is next.
//!
//! ```text
//!   producer:  create ─► create ─► …             each item under a name of its own
//!   consumer:  list ─► get ─► delete ─┬─ OK: taken
//!                ▲                    └─ NONODE: another one was faster
//!                └── empty: watch the children
//! ```
//! The delete decides which consumer gets an item, because it succeeds for only one of them.
//!
//! Delivery is not exactly-once. A producer whose connection breaks after a create looks for its item, and adds it again if a
//! consumer has taken it meanwhile. A consumer whose connection breaks after a delete counts the item as not taken, so if the
//! delete succeeded, nobody processes it. ZooKeeper's standard queue recipe has the same two problems. Avoiding them takes a
//! transaction that records the work together with the item.

use std::collections::VecDeque;

use super::asking::{Asking, below, content, create_dir, delete, list, names};
use super::making::{CreationRequest, Making, ancestors};
use super::{ProgramEffect, ProgramEvent, RecipeState, Standing};
use zablab_store::base::Order;
use zablab_store::model::request::CreateMode;
use zablab_store::model::txn::Data;
use zablab_store::model::{ErrorCode, Reply, Request};
use zablab_store::tree::path::sequence_number;

/// A client that puts items into a queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::world) struct Producer {
    path: String,
    mark: String,
    items: u32,
    made: u32,
    making: Making,
    asking: Asking<CreationRequest>,
    stopped: bool,
    failed: bool,
    over: bool,
}

impl Producer {
    pub(super) fn new(path: String, mark: String, items: u32) -> Self {
        Self {
            making: item(&path, &mark, 1),
            path,
            mark,
            items,
            made: 0,
            asking: Asking::new(),
            stopped: false,
            failed: false,
            over: false,
        }
    }

    pub(super) fn hear(&mut self, heard: ProgramEvent<'_>) -> Vec<ProgramEffect> {
        self.take_in(heard);
        self.next().into_iter().collect()
    }

    pub(super) const fn standing(&self) -> Standing {
        let state = match () {
            () if self.failed => RecipeState::Failed,
            () if self.is_done() => RecipeState::Done,
            () if self.over => RecipeState::Lost,
            () if self.stopped => RecipeState::Leaving,
            () => RecipeState::Producing,
        };
        Standing::counting(state, self.made)
    }

    const fn is_done(&self) -> bool {
        self.made >= self.items || self.stopped && !self.asking.is_open()
    }

    fn take_in(&mut self, heard: ProgramEvent<'_>) {
        match heard {
            ProgramEvent::Told { tag, reply } => {
                let Some(part) = self.asking.close(tag) else {
                    return;
                };
                self.failed |= self.making.handle_reply(part, reply).is_err();
                if self.making.own().is_some() {
                    self.made += 1;
                    self.making = item(&self.path, &self.mark, self.made + 1);
                }
            }
            ProgramEvent::Unknown { tag } => {
                if let Some(part) = self.asking.close(tag) {
                    self.making.unknown(part);
                }
            }
            ProgramEvent::SessionOver => self.over = true,
            ProgramEvent::Stop => self.stopped = true,
            _ => {}
        }
    }

    fn next(&mut self) -> Option<ProgramEffect> {
        if self.asking.is_open() || self.failed || self.over || self.is_done() {
            return None;
        }
        let (part, request) = self.making.request()?;
        Some(self.asking.ask(part, request))
    }
}

/// Prepares the creation of item `number`. The znode's name and data start with `mark`, which identifies the producer.
fn item(path: &str, mark: &str, number: u32) -> Making {
    let name = format!("{mark}{number}");
    let data: Data = name.as_bytes().into();
    let mode = CreateMode::PersistentSequential;
    Making::new(path.to_owned(), format!("{name}-"), data, mode)
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum QueueRequest {
    Above,
    List { watch: bool },
    Read(String),
    Take(Option<Data>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum ConsumerStep {
    /// List the items. A watch is set if the previous list was empty.
    List { watch: bool },
    /// The queue is empty, and the watch is set.
    Wait,
    /// Read the first of the listed items.
    Read,
    /// Delete the item that was read.
    Take(String, Option<Data>),
}

/// A client that takes items from a queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::world) struct Consumer {
    path: String,
    items: Option<u32>,
    taken: u32,
    last: Option<Data>,
    /// The listed items, in order.
    seen: VecDeque<String>,
    above: Vec<String>,
    next: ConsumerStep,
    asking: Asking<QueueRequest>,
    begun: bool,
    stopped: bool,
    failed: bool,
    over: bool,
}

impl Consumer {
    pub(super) const fn new(path: String, items: Option<u32>) -> Self {
        Self {
            path,
            items,
            taken: 0,
            last: None,
            seen: VecDeque::new(),
            above: Vec::new(),
            next: ConsumerStep::List { watch: false },
            asking: Asking::new(),
            begun: false,
            stopped: false,
            failed: false,
            over: false,
        }
    }

    pub(super) fn hear(&mut self, heard: ProgramEvent<'_>) -> Vec<ProgramEffect> {
        self.take_in(heard);
        self.next().into_iter().collect()
    }

    pub(super) fn standing(&self) -> Standing {
        let state = match () {
            () if self.failed => RecipeState::Failed,
            () if self.is_done() => RecipeState::Done,
            () if self.over => RecipeState::Lost,
            () if self.stopped => RecipeState::Leaving,
            () if self.next == ConsumerStep::Wait => RecipeState::Waiting,
            () if self.begun => RecipeState::Taking,
            () => RecipeState::Starting,
        };
        Standing {
            data: self.last.clone(),
            ..Standing::counting(state, self.taken)
        }
    }

    fn is_done(&self) -> bool {
        let enough = self.items.is_some_and(|items| self.taken >= items);
        enough || self.stopped && !self.asking.is_open()
    }

    fn take_in(&mut self, heard: ProgramEvent<'_>) {
        match heard {
            ProgramEvent::Told { tag, reply } => {
                if let Some(about) = self.asking.close(tag) {
                    self.failed |= self.handle_reply(about, reply).is_err();
                }
            }
            // Retry the request. After a delete, list again instead, because the item may be gone.
            ProgramEvent::Unknown { tag } => {
                if let Some(QueueRequest::Take(_)) = self.asking.close(tag) {
                    self.look_again();
                }
            }
            ProgramEvent::Event(event)
                if self.next == ConsumerStep::Wait && *event.path == *self.path =>
            {
                self.look_again();
            }
            ProgramEvent::SessionOver => self.over = true,
            ProgramEvent::Stop => self.stopped = true,
            _ => {}
        }
    }

    fn next(&mut self) -> Option<ProgramEffect> {
        if self.asking.is_open() || self.failed || self.over || self.is_done() {
            return None;
        }
        let (about, request) = self.request()?;
        Some(self.asking.ask(about, request))
    }

    fn request(&self) -> Option<(QueueRequest, Request)> {
        if let Some(above) = self.above.last() {
            return Some((QueueRequest::Above, create_dir(above.clone())));
        }
        match &self.next {
            ConsumerStep::Wait => None,
            ConsumerStep::List { watch } => {
                let watch = *watch;
                Some((QueueRequest::List { watch }, list(self.path.clone(), watch)))
            }
            ConsumerStep::Read => {
                let name = self.seen.front()?;
                let path = below(&self.path, name);
                let request = Request::GetData { path, watch: false };
                Some((QueueRequest::Read(name.clone()), request))
            }
            ConsumerStep::Take(name, data) => Some((
                QueueRequest::Take(data.clone()),
                delete(below(&self.path, name)),
            )),
        }
    }

    fn handle_reply(&mut self, about: QueueRequest, reply: &Reply) -> Result<(), ErrorCode> {
        match (about, reply.error) {
            (_, ErrorCode::SessionMoved) => {}
            (QueueRequest::Above, ErrorCode::Ok | ErrorCode::NodeExists) => {
                self.above.pop();
            }
            (QueueRequest::Above | QueueRequest::List { .. }, ErrorCode::NoNode) => {
                self.above = ancestors(&self.path);
            }
            (QueueRequest::List { watch }, ErrorCode::Ok) => self.listed(names(reply), watch),
            (QueueRequest::Read(name), ErrorCode::Ok) => {
                let (data, _) = content(reply).ok_or(ErrorCode::MarshallingError)?;
                self.next = ConsumerStep::Take(name, data.cloned());
            }
            (QueueRequest::Take(data), ErrorCode::Ok) => {
                self.taken += 1;
                self.last = data;
                self.go_on();
            }
            // Another consumer took the item first.
            (QueueRequest::Read(_) | QueueRequest::Take(_), ErrorCode::NoNode) => self.go_on(),
            (_, error) => return Err(error),
        }
        Ok(())
    }

    fn listed(&mut self, names: &[String], watched: bool) {
        self.begun = true;
        let numbered = names
            .iter()
            .filter_map(|name| Some((sequence_number(name)?, name)));
        let mut items: Vec<(u64, &String)> = numbered.collect();
        items.order();
        self.seen = items.into_iter().map(|(_, name)| name.clone()).collect();
        self.next = match (self.seen.is_empty(), watched) {
            (false, _) => ConsumerStep::Read,
            (true, false) => ConsumerStep::List { watch: true },
            (true, true) => ConsumerStep::Wait,
        };
    }

    /// Moves on to the next listed item.
    fn go_on(&mut self) {
        self.seen.pop_front();
        match self.seen.is_empty() {
            true => self.look_again(),
            false => self.next = ConsumerStep::Read,
        }
    }

    fn look_again(&mut self) {
        self.seen.clear();
        self.next = ConsumerStep::List { watch: false };
    }
}
