//! Says what a move is about, so that nothing has to search its sentence.

use super::MoveKind;
use super::client_side::EventKind;
use super::facts::MoveFacts;
use super::subject::MoveSubject;
use crate::words::caption::Caption;
use zablab_sim::world::{Step, World};
use zablab_store::model::Record;

/// A kind of event that a move can show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveEvent {}

/// What a move is about.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MoveTopic {}

impl MoveTopic {
    pub(super) fn of(_: &MoveSubject, _: &MoveFacts, _: MoveKind, _: &World) -> Self {
        Self {}
    }

    pub(super) fn for_clients(
        _: &EventKind,
        _: &Step,
        _: &[Caption],
        _: Option<&Record>,
        _: &World,
    ) -> Self {
        Self {}
    }

    pub(super) fn absorb(&mut self, _: Self) {}
}
