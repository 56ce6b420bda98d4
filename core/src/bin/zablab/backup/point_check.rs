//! Decides for `verify` and `restore` whether the tree at a point of a backup can be trusted.

use std::collections::BTreeMap;

use zablab_core::model::Zxid;
use zablab_core::storage::backup::{TrialResult, Warning, trial_options};
use zablab_core::storage::{Content, FileName};

use crate::exactness::{self, Exactness};
use crate::server_files::layout;

/// Returns a warning, if there is one, or the reason to refuse. `full_ends` is the last zxid of the chain's full backup.
///
/// A chosen point must be exact. The end need not be if the full backup was already inexact, because the server itself starts
/// from those files. It does not start from a chain, so a difference that begins in an increment may be the chain's own.
pub fn check(
    files: &BTreeMap<FileName, Content>,
    verdict: &TrialResult,
    full_ends: Zxid,
    until: Option<Zxid>,
) -> Result<Option<String>, String> {
    let doubt = |until| {
        let recovery = layout::recover(files, &trial_options(until));
        match exactness::judge(files, &recovery, &[]) {
            Exactness::Proven | Exactness::Consistent => None,
            Exactness::Doubtful(why) => Some(format!("The data is not exact: {why}.")),
        }
    };
    if until.is_some() {
        return doubt(until).map_or(Ok(None), |why| {
            Err(why + " Choose another point or an older backup, or restore without --until and --before.")
        });
    }
    let mut warnings = verdict.warnings.iter();
    if !warnings.any(|it| matches!(it, Warning::DigestMismatch { .. })) {
        return Ok(None);
    }
    match doubt(None) {
        None => Ok(None),
        Some(why) if doubt(Some(full_ends)).is_some() => Ok(Some(
            why + " The server that was backed up loads the same data. Prefer a backup of another server.",
        )),
        Some(why) => Err(why + " Choose an earlier point, or take a full backup."),
    }
}
