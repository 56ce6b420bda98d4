//! What one ZooKeeper server stores: the data tree in memory, and its log, snapshots and backups on a simulated disk.
//!
//! Each module uses only those listed before it: [`base`], [`model`], [`tree`], [`storage`].

// This crate decides what happens in a run, and functions on floats may round differently on another platform.
#![warn(clippy::float_arithmetic, clippy::cast_precision_loss)]

#[macro_use]
pub mod base;
pub mod model;
#[macro_use]
pub mod phrase;
#[cfg(test)]
#[path = "../../../../tests/src/seeds.rs"]
#[allow(
    dead_code,
    clippy::disallowed_methods,
    reason = "other test programs use the rest of it"
)]
mod seeds;
pub mod storage;
pub mod tree;
