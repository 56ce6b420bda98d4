//! The bench: one table, one row per server. Client, server, wire, log, disk: the row *is* the server.

mod band;
mod bench_table;
mod bench_words;
mod cell;
mod client;
mod client_words;
mod cover;
mod disk;
mod glyph;
mod legend;
mod log;
mod parcels;
mod plan;
mod plate;
mod quorum;
mod roving;
mod spot;
mod store;
mod story_bench;
mod tale_columns;
mod token;
mod verdict;
mod wires;
mod you;

pub(crate) use bench_table::Bench;
pub(crate) use bench_words::gap as gap_words;
pub(crate) use disk::DiskCell;
pub(crate) use glyph::{Definitions, mark};
pub(crate) use plan::{Metrics, Plan};
pub(crate) use store::StoreLine;
pub(crate) use story_bench::story_bench;
pub(crate) use token::token;
pub(crate) use verdict::plain_verdict;
