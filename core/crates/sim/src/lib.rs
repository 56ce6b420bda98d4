//! The simulation: servers that speak ZAB, the world around them, the checks that judge a run, and time travel.
//!
//! Each module uses only those listed before it: [`protocol`], [`world`], [`check`], [`history`].

#[macro_use]
extern crate zablab_store;

pub mod check;
pub mod history;
pub mod protocol;
pub mod world;
