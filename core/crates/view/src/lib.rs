//! Read-only projections of a run, as plain data for a front end to show.
//!
//! A projection reads the world and never changes it, so the same world gives the same [`Frame`] (the data shown for one instant)
//! however it was reached. Playback and input handling are not in this crate. Every text exists in both languages, and the front
//! end picks one.
//!
//! The crate has seven layers, and each uses only those before it:
//!
//! 1. `facts`: where each write is, what each server holds, whether writes can commit, and the
//!    incidents and episodes of a run.
//! 2. `words`: captions, the rules of the protocol, and the sentences for facts.
//! 3. `telling`: moves, which group similar steps under one sentence, and the results of actions.
//! 4. `panels`: the [`Frame`] of the full view, and the data of panels and menus.
//! 5. [`stage`]: the animated picture of a run, as SVG.
//! 6. [`figure`]: the stage as a file, which is a still picture, a sequence chart or an animation.
//! 7. [`experiment`]: the results of many runs of one script, and their plot.
//!
//! The modules of the first four are exported without the name of their layer.

#[macro_use]
extern crate zablab_store;

pub mod experiment;
mod facts;
pub mod figure;
mod panels;
pub mod stage;
mod telling;
mod words;

pub use facts::incidents;
pub use facts::members::machines;
pub use facts::servers::log_index::LogIndex;
pub use facts::servers::{cover, log_index, past_decisions};
pub use facts::{watching, writes};
pub use panels::clients::followed;
pub use panels::full_view::build::FrameInput;
pub use panels::full_view::frame::Frame;
pub use panels::full_view::{backup_transfers, frame, lanes, phase, strip};
pub use panels::inspect::target;
pub use panels::inspect::target::Target;
pub use panels::{difference, guarantee, import, ledger, status, tree, vault};
pub use panels::{disk, inspect, life};
pub use telling::moves;
pub use telling::{live, result};
pub use words::caption::breach;
pub use words::describe::findings;
pub use words::text::znode;
pub use words::{caption, text};
pub use words::{names, outcome, rules, value};
pub use zablab_store::base::{Lang, Text};
// Re-exported so that front ends can build bilingual texts without depending on `zablab_store`.
pub use zablab_store::{say, sentence, text};

/// The outline of a run, as facts and as the strip above the stage.
pub mod episodes {
    pub use crate::facts::episodes::*;
    pub use crate::panels::phase_strip::*;
    pub use crate::words::episode::writes;
}

/// The answers to "Why?", as facts and as sentences.
pub mod why {
    pub use crate::facts::experiment::{
        Blame, ConfigChange, Doubt, Experiment, Finding, OtherRun, ReplayEnding, Tally,
    };
    pub use crate::facts::explainer::Explainer;
    pub use crate::facts::why::*;
    pub use crate::words::why::Sentence;
}
