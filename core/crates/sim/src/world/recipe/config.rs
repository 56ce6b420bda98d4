//! The configuration recipe: many clients read and watch one znode.
//!
//! ```text
//!   get + watch ─┬─ OK: a value ────► wait ─► changed ─┐
//!      ▲         └─ NONODE: exists + watch ─► wait ────┤
//!      └────────────────────────────────────────────────┘
//! ```
//! A watch fires once. Between its event and the next read any number of changes can happen, and the
//! reader sees only the last: it may miss values, but it always ends with the newest. Reading and watching
//! are one request, so that no change can slip in between.

use super::asking::{Asking, content, exists, get_and_watch};
use super::{ProgramEffect, ProgramEvent, RecipeState, Standing};
use zablab_store::model::txn::Data;
use zablab_store::model::{ErrorCode, Reply, Zxid};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ConfigRequest {
    Read,
    Await,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ConfigStep {
    Read,
    Await,
    Wait,
}

/// The state of a client that reads and watches a configuration znode.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::world) struct ConfigWatcher {
    path: String,
    value: Option<Data>,
    /// The zxid of the change that wrote the value.
    mzxid: Option<Zxid>,
    seen: u32,
    next: ConfigStep,
    /// Whether any read has been answered yet, even with NONODE.
    begun: bool,
    asking: Asking<ConfigRequest>,
    stopped: bool,
    failed: bool,
    over: bool,
}

impl ConfigWatcher {
    pub(super) const fn new(path: String) -> Self {
        Self {
            path,
            value: None,
            mzxid: None,
            seen: 0,
            next: ConfigStep::Read,
            begun: false,
            asking: Asking::new(),
            stopped: false,
            failed: false,
            over: false,
        }
    }

    pub(super) fn hear(&mut self, heard: ProgramEvent<'_>) -> Vec<ProgramEffect> {
        match heard {
            ProgramEvent::Told { tag, reply } => {
                if let Some(about) = self.asking.close(tag) {
                    self.failed |= self.handle_reply(about, reply).is_err();
                }
            }
            ProgramEvent::Unknown { tag } => {
                self.asking.close(tag);
                self.next = ConfigStep::Read;
            }
            ProgramEvent::Event(event) if *event.path == *self.path => self.next = ConfigStep::Read,
            ProgramEvent::SessionOver => self.over = true,
            ProgramEvent::Stop => self.stopped = true,
            _ => {}
        }
        self.ask().into_iter().collect()
    }

    pub(super) fn standing(&self) -> Standing {
        let state = match () {
            () if self.failed => RecipeState::Failed,
            () if self.stopped => RecipeState::Done,
            () if self.over => RecipeState::Lost,
            () if self.mzxid.is_some() => RecipeState::Watching,
            () if self.begun => RecipeState::Waiting,
            () => RecipeState::Starting,
        };
        Standing {
            data: self.value.clone(),
            ..Standing::counting(state, self.seen)
        }
    }

    fn ask(&mut self) -> Option<ProgramEffect> {
        if self.asking.is_open() || self.failed || self.over || self.stopped {
            return None;
        }
        let path = || self.path.clone();
        let (about, request) = match self.next {
            ConfigStep::Read => (ConfigRequest::Read, get_and_watch(path())),
            ConfigStep::Await => (ConfigRequest::Await, exists(path(), true)),
            ConfigStep::Wait => return None,
        };
        self.next = ConfigStep::Wait;
        Some(self.asking.ask(about, request))
    }

    fn handle_reply(&mut self, about: ConfigRequest, reply: &Reply) -> Result<(), ErrorCode> {
        match (about, reply.error) {
            (_, ErrorCode::SessionMoved) | (ConfigRequest::Await, ErrorCode::Ok) => {
                self.next = ConfigStep::Read;
            }
            (ConfigRequest::Read, ErrorCode::Ok) => {
                let (data, stat) = content(reply).ok_or(ErrorCode::MarshallingError)?;
                if self.mzxid != Some(stat.mzxid) {
                    self.seen += 1;
                }
                self.value = data.cloned();
                self.mzxid = Some(stat.mzxid);
            }
            (ConfigRequest::Read, ErrorCode::NoNode) => self.next = ConfigStep::Await,
            (ConfigRequest::Await, ErrorCode::NoNode) => {
                self.begun = true;
                self.value = None;
                self.mzxid = None;
            }
            (_, error) => return Err(error),
        }
        Ok(())
    }
}
