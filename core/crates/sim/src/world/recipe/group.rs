//! Group membership: an ephemeral node for each member, and a watch on the list of them.
//!
//! ```text
//!   own node ─► list + watch ─► wait ─► a member came or went ─┐
//!                    ▲                                         │
//!                    └─────────────────────────────────────────┘
//! ```
//! A crashed member leaves the group only when its session expires. Every change wakes all members. This herd effect is
//! intended, because each member needs the whole list.

use super::asking::{Asking, below, delete, list, names};
use super::making::{CreationRequest, Making};
use super::{ProgramEffect, ProgramEvent, RecipeState, Standing};
use zablab_store::model::request::CreateMode;
use zablab_store::model::{ErrorCode, Reply};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum GroupRequest {
    Make(CreationRequest),
    List,
    Delete,
}

/// A member of a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::world) struct GroupMember {
    path: String,
    making: Making,
    asking: Asking<GroupRequest>,
    members: usize,
    /// Whether the list of members must be read, because it is unknown or out of date.
    stale: bool,
    begun: bool,
    stopped: bool,
    left: bool,
    failed: bool,
    over: bool,
}

impl GroupMember {
    pub(super) fn new(path: String, name: String) -> Self {
        let data = name.as_bytes().into();
        Self {
            making: Making::new(path.clone(), name, data, CreateMode::Ephemeral),
            path,
            asking: Asking::new(),
            members: 0,
            stale: true,
            begun: false,
            stopped: false,
            left: false,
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
            ProgramEvent::Unknown { tag } => match self.asking.close(tag) {
                Some(GroupRequest::Make(part)) => self.making.unknown(part),
                Some(GroupRequest::List) => self.stale = true,
                Some(GroupRequest::Delete) | None => {}
            },
            ProgramEvent::Event(event) if *event.path == *self.path => self.stale = true,
            ProgramEvent::SessionOver => self.over = true,
            ProgramEvent::Stop => self.stopped = true,
            _ => {}
        }
        self.next().into_iter().collect()
    }

    pub(super) fn standing(&self) -> Standing {
        let state = match () {
            () if self.failed => RecipeState::Failed,
            () if self.left || self.over && self.stopped => RecipeState::Done,
            () if self.over => RecipeState::Lost,
            () if self.stopped => RecipeState::Leaving,
            () if self.begun => RecipeState::Member,
            () => RecipeState::Starting,
        };
        Standing::counting(state, u32::try_from(self.members).unwrap_or(u32::MAX))
    }

    fn next(&mut self) -> Option<ProgramEffect> {
        if self.asking.is_open() || self.failed || self.over || self.left {
            return None;
        }
        if self.stopped && !self.making.may_be_there() {
            self.left = true;
            return None;
        }
        if let Some((part, request)) = self.making.request() {
            return Some(self.asking.ask(GroupRequest::Make(part), request));
        }
        if self.stopped {
            let own = below(&self.path, &self.making.own()?.name);
            return Some(self.asking.ask(GroupRequest::Delete, delete(own)));
        }
        if !self.stale {
            return None;
        }
        self.stale = false;
        let request = list(self.path.clone(), true);
        Some(self.asking.ask(GroupRequest::List, request))
    }

    fn handle_reply(&mut self, about: GroupRequest, reply: &Reply) -> Result<(), ErrorCode> {
        match (about, reply.error) {
            (GroupRequest::Make(part), _) => self.making.handle_reply(part, reply)?,
            (_, ErrorCode::SessionMoved) => self.stale = true,
            (GroupRequest::List, ErrorCode::Ok) => self.listed(names(reply)),
            (GroupRequest::List, ErrorCode::NoNode) => self.listed(&[]),
            (GroupRequest::Delete, ErrorCode::Ok | ErrorCode::NoNode) => self.left = true,
            (_, error) => return Err(error),
        }
        Ok(())
    }

    fn listed(&mut self, names: &[String]) {
        self.begun = true;
        self.members = names.len();
        let own = self.making.own().map(|own| own.name.as_str());
        if names.iter().all(|name| Some(name.as_str()) != own) {
            // This member's own znode was deleted, so create it again to rejoin the group.
            self.making.gone();
            self.stale = true;
        }
    }
}
