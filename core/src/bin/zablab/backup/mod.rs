//! `zablab backup`: takes, verifies, restores and prunes backups of real ZooKeeper data directories.
//!
//! The diagram shows where each subcommand writes, first under a temporary name and then under the final one. The module that
//! implements it is in parentheses. `DIR` is a data directory, and `VAULT` is the directory that holds the backups.
//!
//! ```text
//!   full, incremental   DIR ──► VAULT/ID.taking ──► VAULT/ID                    (take)
//!   verify, list        only read VAULT                                         (verify, list)
//!   restore             VAULT ──► DIR/version-2.restoring ──► DIR/version-2     (restore)
//!   prune               VAULT/ID ──► VAULT/_pruning, which is deleted           (prune)
//!   init, run, accept   set up a vault; take, check and prune on a schedule     (job)
//! ```
//!
//! The directory being backed up is never written to, and its server may be running. An interrupted command leaves nothing under
//! the final name. If it is run again, a backup resumes, but a restore starts from the beginning.

mod advice;
mod bar;
mod breaks;
mod candidates;
mod catalog;
mod chain;
mod choose;
pub mod contents;
mod continuity;
mod copy_check;
mod epoch;
mod failures;
mod fork;
mod history;
mod job;
mod json_file;
mod judgement;
mod list;
mod log_state;
mod manifest_file;
mod moments;
mod oldest;
mod places;
mod prune;
mod pruned;
mod rebuild;
mod removal;
mod restore;
mod restore_report;
mod retention;
mod server;
mod snapshot_check;
mod source_dir;
mod store_dir;
mod take;
mod take_report;
mod target;
mod typo;
mod vault;
mod verdict;
mod verify;

use zablab_core::storage::backup::{BackupExtent, CopyOrder, Way};

use self::take::Request;
use crate::args::BackupVerb;
use crate::output::CliError;

/// The bytes that are processed between two progress updates.
const PIECE: u64 = 256 << 10;

/// Runs the subcommand. Returns false if a backup was given up, failed its verification or could not be restored.
pub fn run(verb: &BackupVerb) -> Result<bool, CliError> {
    match verb {
        BackupVerb::Init(options) => job::init(options),
        BackupVerb::Run(options) => job::run(options),
        BackupVerb::Accept(options) => job::accept(options),
        BackupVerb::Full {
            options,
            order,
            oldest_snapshot,
        } => take::run(&Request {
            options,
            kind: BackupExtent::Full,
            way: Way::Copy(*order),
            parent: None,
            oldest_snapshot: *oldest_snapshot,
        }),
        BackupVerb::Incremental { options, parent } => take::run(&Request {
            options,
            kind: BackupExtent::Incremental,
            way: Way::Copy(CopyOrder::SnapshotFirst),
            parent: parent.as_deref(),
            oldest_snapshot: false,
        }),
        BackupVerb::Verify(options) => verify::verify(options),
        BackupVerb::Restore(options) => restore::restore(options),
        BackupVerb::List(options) => list::list(options),
        BackupVerb::Prune(options) => prune::prune(options),
    }
}
