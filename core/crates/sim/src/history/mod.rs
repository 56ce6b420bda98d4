//! The history of a run. Only the recording (the configuration and the user's commands) is authoritative; everything else is
//! derived from it by replay. In the diagram, time runs from left to right, `■` is a checkpoint, and `▲` is the viewed position,
//! which is replayed from the preceding checkpoint.
//!
//! ```text
//!   Recording   config, commands with their instants, beats          the source of truth
//!       │ replay
//!       ▼
//!   steps       0 ──────────────────────────────────────────► head   World + Monitor
//!   checkpoints ■───────■───────■───────■───────■───────■─────┤      World + Monitor, shared structure
//!   index       ················································     16 bytes a step
//!   moment                              ■──·──·──▲                    the viewed position
//! ```
//!
//! This is not event sourcing: a step only describes what happened, and state is never rebuilt from
//! steps. To get the state after step n, the nearest earlier checkpoint is cloned and simulated up to
//! n.
//!
//! # Invariants
//!
//! - Replaying from any checkpoint gives the same worlds, with the same hash of the run. The `tests` module checks this.
//! - Viewing the past never changes the head, which is the latest state of the run.
//! - A fork is a new timeline that branches off at an earlier step. It shares all checkpoints and index chunks up to that step,
//!   and leaves the original timeline unchanged.
//! - A violation of a guarantee (a breach) is permanent and records its step. The verdicts at an earlier moment are therefore the
//!   latest verdicts without the later breaches. Viewing the past does not rerun the checks, but a fork does, from its checkpoint.
//!
//! # What it costs
//!
//! Checkpoints are `timeline::INTERVAL` steps apart, or closer when steps have many outcomes. Their
//! memory use is estimated ([`checkpoint`]), and older ones are dropped when it exceeds a budget. A few
//! extra worlds are cached near the viewed position, so that stepping back replays only a few steps.

pub mod causality;
pub mod checkpoint;
pub mod classify;
pub mod index;
pub mod message_trace;
pub mod quiet;
pub mod recording;
pub mod replay;
pub mod timeline;
mod trial;
pub mod walk;

pub use causality::Cone;
pub use index::{StepBrief, StepIndex, StepKind};
pub use message_trace::{Arrival, MessageTrace};
pub use recording::{Beat, Recorded, Recording};
pub use timeline::{Keep, Moment, Timeline};
pub use walk::Walk;

#[cfg(test)]
mod tests;
