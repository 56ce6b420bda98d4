//! `zablab backup`: the backup engine on real directories. The diagram shows where each verb writes, first under a
//! temporary name and then under the final one, with its submodule in parentheses. `DIR` is a data directory, and
//! `VAULT` is the directory that holds the backups.
//!
//! ```text
//!   full, incremental   DIR ──► VAULT/ID.taking ──► VAULT/ID     (take)
//!   verify, list        what can be restored, and to where       (judge)
//!   restore             VAULT ──► DIR/version-2.restoring ──► DIR/version-2     (restore)
//! ```
//! The source is never written to, and its server may be running. An interrupted command leaves nothing under the final
//! name. Running it again resumes a backup, and starts a restore from the beginning.

mod bar;
mod failures;
mod judge;
mod manifest_file;
mod places;
mod restore;
mod source_dir;
mod store_dir;
mod take;
mod vault;

use zablab_core::storage::backup::{CopyOrder, Kind};

use crate::args::BackupVerb;
use crate::output::Failure;

/// The bytes that are processed between two progress updates.
const PIECE: u64 = 256 << 10;

/// Returns true if the backup was completed, verified or restored.
pub fn run(verb: &BackupVerb) -> Result<bool, Failure> {
    match verb {
        BackupVerb::Full { options, order } => take::run(options, Kind::Full, *order, None),
        BackupVerb::Incremental { options, parent } => take::run(
            options,
            Kind::Incremental,
            CopyOrder::SnapshotFirst,
            parent.as_deref(),
        ),
        BackupVerb::Verify(options) => judge::verify(options),
        BackupVerb::Restore(options) => restore::restore(options),
        BackupVerb::List(options) => judge::list(options),
    }
}
