//! Backups and restores: what backups cover, the risks of a restore, and the drill, which tries a restore on copies of the run.

pub(crate) mod cover;
pub mod drill;
pub mod risk;
