//! Read-only projections of a run, as plain data for a front end to show.
//!
//! A projection reads the world and never changes it, so the same world gives the same [`Frame`] (the data shown for one instant)
//! however it was reached. Playback and input handling are not in this crate. Every text exists in both languages, and the front
//! end picks one.
//!
//! The main modules are:
//!
//! - `writes`: where each write is, what became of it, and what its client was told.
//! - `full_view`: the [`Frame`], the data for the page's detailed mode at one instant. It includes the progress of an election
//!   (`phase`), the transfers of backups (`backup_transfers`) and the part of the logs that fits on screen (`strip`).
//! - `caption`: one sentence for each thing that happened in a step.
//! - `moves`: groups of similar steps, each described by one sentence.
//! - `rules`: the protocol as a list of rules, and the rule that each move carries out.
//! - `stage`: the animated picture of a run, as SVG.
//! - `figure`: the stage as a file, which is a still picture, a sequence chart or an animation.
//! - `outcome`: how a run has turned out for the ensemble and for the open writes.
//! - `breach`: which guarantee was violated, and which assumption did not hold.
//! - `text`: captions, messages and disk writes as lines of text.
//! - `target`: names for the things on the page that a reader can inspect.
//! - `past_decisions`: why votes changed, and how followers and observers were synchronised.
//! - `machines`: which machines to show. Spare ones are hidden until they are added to the run.
//! - `followed`: the progress of one write, from its client to the disks.
//!
//! These are computed only when a panel asks for them:
//!
//! - `tree`, `znode` and `difference`: the znodes of one server, or a comparison of two servers.
//! - `space_time`: a diagram with a line per server and client, and an arrow per message.
//! - `disk`: the bytes on one server's disk, field by field.
//! - `ledger`: what clients were told about their writes.
//! - `vault`: the backups, what can be restored from them, and what a disaster cost.
//! - `findings` and `import`: what a real data directory contains, and what a server recovers from it.
//! - `directory`: whether a server may start from such a directory, and what to do if not.

#[macro_use]
extern crate zablab_store;

#[doc(hidden)]
pub mod action_outcome;
pub mod caption;
mod clients;
mod describe;
#[doc(hidden)]
pub mod directory;
pub mod disk;
pub mod figure;
mod full_view;
pub mod inspect;
#[doc(hidden)]
pub mod live;
mod members;
pub mod moves;
#[doc(hidden)]
pub mod outcome;
mod panels;
#[doc(hidden)]
pub mod rules;
mod servers;
pub mod space_time;
pub mod stage;
pub mod text;
#[doc(hidden)]
pub mod value;
pub mod writes;

pub use caption::breach;
pub use clients::followed;
pub use describe::findings;
#[doc(inline)]
pub use directory::next_step;
pub use full_view::build::FrameInput;
pub use full_view::frame::Frame;
pub use full_view::{backup_transfers, frame, lanes, phase, strip};
pub use inspect::target;
pub use inspect::target::Target;
pub use members::machines;
pub use panels::{difference, guarantee, import, ledger, status, tree, vault};
pub use servers::log_index::LogIndex;
pub use servers::past_decisions::PastDecisions;
pub use servers::{cover, log_index, past_decisions};
pub use text::znode;
pub use zablab_store::base::{Lang, Text};
// Re-exported so that front ends can build bilingual texts without depending on `zablab_store`.
pub use zablab_store::{say, text};
