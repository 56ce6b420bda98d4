//! The view of `zablab live`: a running ensemble, or a run file that it has saved.

mod channel;
mod file;
mod screen;

pub(crate) use channel::Channel;
pub(crate) use file::{read_run_file, run_file_in};
pub(crate) use screen::LiveScreen;
