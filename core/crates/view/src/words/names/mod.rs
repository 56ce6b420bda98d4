//! The names of messages, durations and lists, so that a reader meets each in one form.

mod durations;
mod lists;
mod messages;

pub(crate) use durations::{clock, measured, roughly};
pub use durations::{exactly, lasting};
pub use lists::listed;
pub(crate) use lists::{NAMED_MAX, SubjectNames, server_names};
pub use messages::wire_name;
pub(crate) use messages::{kind, label, message, the_message};
