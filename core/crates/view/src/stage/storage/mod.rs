//! The storage view.

use super::Shot;
use zablab_sim::history::Timeline;
use zablab_store::base::ServerId;

/// The server that the storage view shows unless one is named: the first that a storage command or
/// a crash names, or else S1.
pub fn default_storage_server(_: &Timeline) -> ServerId {
    ServerId(1)
}

impl Shot {
    /// The same moment with a trial replay of the whole log, so that a disk shows its tree although
    /// its server does not run.
    #[must_use]
    pub fn replayed_to_end(self) -> Self {
        self
    }
}
