//! The full view is the page's detailed mode, with every server, log and message. This module has its data for one instant,
//! called a frame, and the code that builds it.

pub mod backup_transfers;
pub(crate) mod build;
pub(crate) mod election_step;
pub mod frame;
pub mod lanes;
pub mod phase;
pub(crate) mod rows;
pub(crate) mod said;
pub mod strip;
pub(crate) mod verdict;
