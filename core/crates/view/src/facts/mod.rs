//! Decides what is true of a run. Nothing here is worded, so that all views agree on it.

pub(crate) mod changes;
pub(crate) mod committed;
mod departures;
pub mod episodes;
pub(crate) mod experiment;
pub(crate) mod explainer;
pub mod incidents;
pub(crate) mod lists;
pub(crate) mod members;
pub(crate) mod servers;
pub(crate) mod service;
mod step;
pub(crate) mod votes;
pub mod watching;
pub mod why;
pub mod writes;
mod znode_changes;

pub(crate) use step::{commits, decisions, interrupts, vault_events};
