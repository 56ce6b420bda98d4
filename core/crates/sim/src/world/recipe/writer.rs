//! The steady writer: a client that writes the next number to one znode four times a second.
//!
//! It skips a turn while a request is outstanding, and never repeats a write whose outcome is unknown, so each number is sent
//! once. It owns no ephemeral znode, which is why it alone can go on with a new session after an expiry.

use super::asking::{Asking, exists};
use super::{ProgramEffect, ProgramEvent, Recipe, RecipeState, Standing};
use zablab_store::model::request::CreateMode;
use zablab_store::model::txn::Data;
use zablab_store::model::{Acl, ErrorCode, Request};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::world) struct SteadyWriter {
    path: String,
    next_value: u64,
    /// `None` until the first reply has shown whether to create the znode or to set it.
    exists: Option<bool>,
    /// The value of the outstanding request, if that is a write.
    asking: Asking<Option<Data>>,
    needs_session: bool,
    standing: Standing,
}

impl SteadyWriter {
    pub(super) const fn new(path: String, from: u32) -> Self {
        Self {
            path,
            next_value: from as u64,
            exists: None,
            asking: Asking::new(),
            needs_session: false,
            standing: Standing::at(RecipeState::Starting),
        }
    }

    pub(super) fn hear(&mut self, heard: ProgramEvent<'_>) -> Vec<ProgramEffect> {
        match heard {
            _ if self.standing.state.is_over() => {}
            ProgramEvent::Begin | ProgramEvent::Woken => return self.take_turn(),
            ProgramEvent::Told { tag, reply } => {
                if let Some(value) = self.asking.close(tag) {
                    self.handle_reply(value, reply.error);
                }
            }
            ProgramEvent::Unknown { tag } => drop(self.asking.close(tag)),
            ProgramEvent::SessionOver => (self.asking, self.needs_session) = (Asking::new(), true),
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
        let mut effects = vec![ProgramEffect::Wake(Recipe::WRITE_INTERVAL)];
        if std::mem::take(&mut self.needs_session) {
            effects.push(ProgramEffect::NewSession);
        } else if !self.asking.is_open() {
            effects.push(self.ask());
        }
        effects
    }

    fn ask(&mut self) -> ProgramEffect {
        let path = self.path.clone();
        let Some(is_there) = self.exists else {
            return self.asking.ask(None, exists(path, false));
        };
        let value = Some(Data::from(self.next_value.to_string().as_bytes()));
        self.next_value += 1;
        let data = value.clone();
        let request = match is_there {
            true => Request::SetData {
                path,
                data,
                version: -1,
            },
            false => Request::create(path, data, Acl::open(), CreateMode::Persistent),
        };
        self.asking.ask(value, request)
    }

    fn handle_reply(&mut self, value: Option<Data>, error: ErrorCode) {
        match error {
            ErrorCode::Ok if value.is_some() => {
                self.exists = Some(true);
                self.standing.count += 1;
                self.standing.data = value;
            }
            ErrorCode::Ok | ErrorCode::NodeExists => self.exists = Some(true),
            // For a create, NONODE means that the parent is missing, which another attempt would not change.
            ErrorCode::NoNode if self.exists != Some(false) => self.exists = Some(false),
            ErrorCode::SessionMoved | ErrorCode::SessionExpired | ErrorCode::NotReadOnly => {}
            _ => self.standing.state = RecipeState::Failed,
        }
    }
}
