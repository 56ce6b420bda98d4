//! Words for things that several views name: a message, and a finding of recovery.

pub mod findings;
pub(crate) mod message;
pub(crate) mod wire;
