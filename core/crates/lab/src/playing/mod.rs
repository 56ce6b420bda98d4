//! Shows a run and moves through it. A module uses only those in its own row or below.
//!
//! ```text
//!   controls transport                     what buttons do, and what the time slider shows
//!   story outline                          the texts and the phase of the present moment
//!   player                                 the shared core: show, jump, perform
//!   staging beside reader screen playback  the parts of the player
//!   highlight                              the steps that the chart highlights
//! ```

pub(crate) mod beside;
pub mod consequence;
pub(crate) mod controls;
pub(crate) mod highlight;
pub(crate) mod outline;
pub mod playback;
pub(crate) mod player;
pub(crate) mod reader;
pub(crate) mod rules;
pub(crate) mod screen;
pub(crate) mod staging;
pub(crate) mod still;
pub(crate) mod story;
pub mod transport;
pub(crate) mod why;
