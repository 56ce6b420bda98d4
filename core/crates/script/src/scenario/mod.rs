//! The script language.
//!
//! Scenarios, lessons, tests, bug reports and share links all use this one language. A script is parsed into a
//! [`Program`], which a [`Runner`] executes and [`mod@print`] turns back into text. A script contains no expected output. That is
//! stored in a *golden* file beside it, and is produced by [`transcript`].
//!
//! Programs also come from three other sources: [`generate`] makes a random one from a seed, [`mod@shrink`] reduces a failing one
//! to the smallest that still fails, and [`record`] writes down what a user did in a run.
//!
//! Grammar and limits are described in `docs/reference/scripts.md`; [`parser`] is the code for them.

pub mod ast;
pub mod book;
pub mod claim;
mod decoding;
pub mod error;
pub mod generate;
pub mod parser;
pub mod print;
pub mod record;
pub mod runner;
pub mod show;
pub mod shrink;
pub mod swarm;
pub(crate) mod token;
pub mod transcript;
pub(crate) mod typed;

pub use ast::{Action, Program};
pub use decoding::{bytes_to_read, decode, decode_lossy};
pub use error::{Position, Problem, ScriptError};
pub use parser::{parse, parse_bytes, parse_zxid};
pub use record::recorded;
pub use runner::{Check, Images, Options, Progress, Runner, Witness};
pub use show::Show;
pub use transcript::Transcript;
