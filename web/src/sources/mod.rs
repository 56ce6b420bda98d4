//! Where lessons, runs and disks come from, and the links that lead back to them.

pub(crate) mod dropped;
pub(crate) mod hand_ins;
pub(crate) mod lesson_source;
pub(crate) mod link;
pub(crate) mod upload;
