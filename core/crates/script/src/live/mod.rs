//! A run with real clients, and the *run file* that records it.
//!
//! [`Live`] has no socket and no clock. The command line tells it what time it is and what arrived, and carries out its
//! [`Output`]s. Whatever changes the world is a command, and is appended to the run file. [`RunReplay`] repeats the run from that
//! text alone, for `zablab run` and for the page. `docs/reference/run-files.md` describes the format.

mod cell_notes;
mod driver;
mod format;
mod line_buffer;
mod recorder;
mod replay;
mod set_up;

pub use self::cell_notes::{CellVerdict, add_verdict};
pub use self::driver::{Answer, Live, Output, RunStatus};
pub use self::driver::{Baseline, ListedRequest, Miss, RequestFault, RequestFinder};
pub use self::format::{Limits, RUN_BYTES_MAX, RunFileEnding, has_last_line};
pub use self::replay::{ReplayProgress, RunReplay};
pub use self::set_up::{default_set_up, names_delays};
pub use crate::scenario::parser::incremental::{is_run_file, refuse_run_file};
