//! The view of `zablab live`: a running ensemble, or a run file that it has saved.

mod channel;
mod screen;

pub(crate) use channel::Channel;

pub(crate) use screen::LiveScreen;
