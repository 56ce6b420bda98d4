//! The server table, with one row per server: its clients, name plate, messages in flight, log and disk.
//!
//! A machine gets its row when it is added, and a server whose member list differs shows it. While a change of the members is pending,
//! the majority bar shows the list in which more is missing, so it reaches its mark only when both lists have a majority.

mod band;
mod cell;
mod client;
mod cover;
mod disk;
mod glyph;
mod legend;
mod log;
mod metrics;
mod parcels;
mod plate;
mod quorum;
mod roving;
mod spot;
mod table;
mod token;
mod verdict;
mod way;
mod wires;
mod words;

pub(crate) use glyph::{Definitions, mark};
pub(crate) use metrics::TableMetrics;
pub(crate) use table::ServerTable;
pub(crate) use token::token;
pub(crate) use words::gap as gap_words;
