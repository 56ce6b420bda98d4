//! Words for things that several views name: a message in flight, and a finding of recovery.

pub mod findings;
pub(crate) mod wire;
