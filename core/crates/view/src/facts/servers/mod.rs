//! What each server holds and has decided. The stage and the table both draw from it.

pub mod cover;
pub(crate) mod disk;
pub(crate) mod epochs;
pub(crate) mod files;
pub mod log_index;
pub mod past_decisions;
pub(crate) mod ranges;
pub(crate) mod server_row;
pub(crate) mod stamp;
