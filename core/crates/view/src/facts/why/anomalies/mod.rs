//! The events and states that surprise a reader, each with its reason. The moves and the answers to
//! "Why?" both take them from here.

mod backup;
mod defeat;
mod restore;
mod rivalry;

use zablab_sim::check::Violation;

pub use backup::{BackupFailure, BackupFault, BackupTrouble};
pub use defeat::{Defeat, DefeatReason};
pub(crate) use restore::Restores;
pub use restore::{FailedRestore, RestoreFault};
pub use rivalry::{LeaderClaim, Rivalry, RivalryEnd};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Anomaly {
    Defeat(Defeat),
    Rivalry(Rivalry),
    Backup(BackupFailure),
    Restore(FailedRestore),
    Breach(Violation),
}
