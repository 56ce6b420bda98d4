//! How a run has turned out, in sentences: whether the ensemble can commit, and what became of the writes that were open.

mod gone;
mod service;
mod write;

pub(crate) use self::write::OpenWrites;
pub use self::write::WriteOutcome;
pub use super::names::lasting;
pub(crate) use super::names::server_names;
pub use crate::facts::service::Service;
