//! Describes what is on a disk: the fields of its files, and what a server would recover from them.
//!
//! Nothing is parsed here. The fields, their offsets and the checksum results come from the readers
//! that recovery uses.

pub(crate) mod meaning;
mod outlook;

pub use self::outlook::{Outlook, OutlookView, RecoveryTrigger, ends_of};
