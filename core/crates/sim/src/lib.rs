//! The simulation: servers that run ZAB, the world around them, the invariant checks, and the history of a run.
//!
//! Each module uses only those listed before it: [`protocol`], [`world`], [`check`], [`history`].

// This crate decides what happens in a run, and functions on floats may round differently on another platform.
#![warn(clippy::float_arithmetic, clippy::cast_precision_loss)]

#[macro_use]
extern crate zablab_store;

pub mod check;
pub mod history;
pub mod protocol;
#[cfg(test)]
#[path = "../../../../tests/src/seeds.rs"]
#[allow(
    dead_code,
    clippy::disallowed_methods,
    reason = "other test programs use the rest of it"
)]
mod seeds;
pub mod world;
