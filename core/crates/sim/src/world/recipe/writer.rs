//! The steady writer: a client that writes the next number to one znode at even intervals.
//!
//! By default it writes four times a second, and skips a turn while a request is outstanding. With
//! a rate it does not wait for replies, so that a slow ensemble does not lessen the load.
//!
//! It never repeats a write whose outcome is unknown, so each number is sent once. It owns no
//! ephemeral znode, which is why it alone can go on with a new session after an expiry.

use super::asking::exists;
use super::{ProgramEffect, ProgramEvent, Recipe, RecipeState, Standing, Tag};
use zablab_store::base::Duration;
use zablab_store::model::request::CreateMode;
use zablab_store::model::txn::Data;
use zablab_store::model::{Acl, ErrorCode, Request};

/// With this many requests outstanding, a writer with a rate skips its turns too. Otherwise its
/// queue would grow for as long as an outage lasts. ZooKeeper: `globalOutstandingLimit`.
const OUTSTANDING_MAX: usize = 1_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::world) struct SteadyWriter {
    path: String,
    next_value: u64,
    per_second: Option<u32>,
    turns: u64,
    /// `None` until the first reply has shown whether to create the znode or to set it.
    exists: Option<bool>,
    last_tag: Tag,
    outstanding: Vec<Outstanding>,
    needs_session: bool,
    standing: Standing,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Outstanding {
    tag: Tag,
    /// `None` for the question whether the znode exists.
    value: Option<u64>,
    is_create: bool,
}

impl SteadyWriter {
    pub(super) const fn new(path: String, from: u32, per_second: Option<u32>) -> Self {
        Self {
            path,
            next_value: from as u64,
            per_second,
            turns: 0,
            exists: None,
            last_tag: 0,
            outstanding: Vec::new(),
            needs_session: false,
            standing: Standing::at(RecipeState::Starting),
        }
    }

    pub(super) fn hear(&mut self, heard: ProgramEvent<'_>) -> Vec<ProgramEffect> {
        match heard {
            _ if self.standing.state.is_over() => {}
            ProgramEvent::Begin | ProgramEvent::Woken => return self.take_turn(),
            ProgramEvent::Told { tag, reply } => {
                let was_asking = self.exists.is_none();
                if let Some(request) = self.close(tag) {
                    self.handle_reply(&request, reply.error);
                }
                // At a low rate, the question would otherwise cost a short run its only write.
                if self.per_second.is_some() && was_asking && self.exists.is_some() {
                    return self.take_turn();
                }
            }
            ProgramEvent::Unknown { tag } => drop(self.close(tag)),
            ProgramEvent::SessionOver => {
                self.outstanding.clear();
                self.needs_session = true;
            }
            ProgramEvent::Stop => self.standing.state = RecipeState::Done,
            _ => {}
        }
        Vec::new()
    }

    pub(super) fn standing(&self) -> Standing {
        self.standing.clone()
    }

    fn take_turn(&mut self) -> Vec<ProgramEffect> {
        self.standing.state = RecipeState::Producing;
        let mut effects = vec![ProgramEffect::Wake(self.interval())];
        self.turns += 1;
        // Until the znode is known to exist, further writes could only fail.
        let outstanding_max = match (self.per_second, self.exists) {
            (Some(_), Some(true)) => OUTSTANDING_MAX,
            _ => 1,
        };
        if std::mem::take(&mut self.needs_session) {
            effects.push(ProgramEffect::NewSession);
        } else if self.outstanding.len() < outstanding_max {
            effects.push(self.ask());
        }
        effects
    }

    /// The clock counts whole microseconds. Rounding the instants, and not the interval, keeps the
    /// rate exact.
    fn interval(&self) -> Duration {
        let Some(per_second) = self.per_second else {
            return Recipe::WRITE_INTERVAL;
        };
        let start_us = |turn: u64| turn * 1_000_000 / u64::from(per_second.max(1));
        Duration::from_us(start_us(self.turns + 1) - start_us(self.turns))
    }

    fn ask(&mut self) -> ProgramEffect {
        let (path, value) = (self.path.clone(), self.exists.map(|_| self.next_value));
        let data = value.map(data_of);
        let request = match self.exists {
            None => exists(path, false),
            Some(true) => Request::SetData {
                path,
                data,
                version: -1,
            },
            Some(false) => Request::create(path, data, Acl::open(), CreateMode::Persistent),
        };
        self.next_value += u64::from(value.is_some());
        self.last_tag += 1;
        let tag = self.last_tag;
        self.outstanding.push(Outstanding {
            tag,
            value,
            is_create: self.exists == Some(false),
        });
        ProgramEffect::Ask { tag, request }
    }

    fn close(&mut self, tag: Tag) -> Option<Outstanding> {
        let index = self.outstanding.iter().position(|it| it.tag == tag)?;
        Some(self.outstanding.remove(index))
    }

    fn handle_reply(&mut self, request: &Outstanding, error: ErrorCode) {
        match error {
            ErrorCode::Ok if let Some(value) = request.value => {
                self.exists = Some(true);
                self.standing.count += 1;
                self.standing.data = Some(data_of(value));
            }
            ErrorCode::Ok | ErrorCode::NodeExists => self.exists = Some(true),
            // For a create, NONODE means that the parent is missing, which another attempt would not change.
            ErrorCode::NoNode if !request.is_create => self.exists = Some(false),
            ErrorCode::SessionMoved | ErrorCode::SessionExpired | ErrorCode::NotReadOnly => {}
            _ => self.standing.state = RecipeState::Failed,
        }
    }
}

fn data_of(value: u64) -> Data {
    Data::from(value.to_string().as_bytes())
}
