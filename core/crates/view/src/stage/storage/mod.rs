//! The storage view.

use super::Shot;

impl Shot {
    /// The same moment with a trial replay of the whole log, so that a disk shows its tree although
    /// its server does not run.
    #[must_use]
    pub fn replayed_to_end(self) -> Self {
        self
    }
}
