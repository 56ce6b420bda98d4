//! Rebuilds the data tree as it was at an earlier transaction, for `recover --until`.
//!
//! That tree must be exact. So a gap in the log is an error, and a snapshot that contains later writes is skipped, even if the
//! chosen ZooKeeper release would start from such files.

use zablab_core::model::Zxid;
use zablab_core::storage::purge::whole_snapshots;
use zablab_core::storage::{FileName, Finding, GapRule, RecoverOptions, Recovery, StartRefusal};
use zablab_core::tree::Database;
use zablab_core::view::{findings, text};

use crate::output::CliError;
use crate::server_files::layout::{self, ServerDirs, ServerFolder};

/// Recovers up to and including `until`, or says why the directory cannot give that tree.
pub fn recovered(
    place: &ServerDirs,
    rules: &RecoverOptions,
    until: Zxid,
) -> Result<(ServerFolder, Recovery), CliError> {
    let rules = RecoverOptions {
        until: Some(until),
        gaps: GapRule::Any,
        ..*rules
    };
    let (mut member, mut recovery) = layout::recovered(place, &rules)?;
    while let Some(file) = too_new(&recovery, until) {
        let note = format!("skips {file}, which has writes after {:#x}", until.0);
        member.notes.push(note);
        member.dir.forget(&file);
        recovery = layout::recovery(&mut member.dir, &rules)?;
    }
    let snapshots = whole_snapshots(&member.dir.files, rules.tmp_counts);
    let oldest = snapshots.iter().map(|(zxid, _)| *zxid).min();
    let why = match (&recovery.outcome, oldest) {
        (Ok(db), _) if db.last_zxid == until => return Ok((member, recovery)),
        (Ok(db), _) => format!(
            "that transaction is not in the log; the last one before it is {:#x}",
            db.last_zxid.0
        ),
        (Err(StartRefusal::NoUsableSnapshot), Some(oldest)) if oldest > until => format!(
            "the oldest usable snapshot is of {:#x}; zablab inspect still shows the older records of the log",
            oldest.0
        ),
        (Err(why), _) => text::in_files(&findings::refusal(why)),
    };
    Err(CliError::Input(format!(
        "{}: there is no tree at {:#x}: {why}",
        place.name, until.0
    )))
}

/// Returns the name of the loaded snapshot if it contains writes after `until`, which can happen because writes continue while a
/// snapshot is taken. The zxids of the znodes are checked, because a snapshot without a digest section does not record its latest
/// write.
fn too_new(recovery: &Recovery, until: Zxid) -> Option<FileName> {
    let has_later = |db: &&Database| {
        let mut stats = db.tree.iter().map(|(_, node)| node.stat);
        stats.any(|stat| stat.mzxid.max(stat.pzxid) > until)
    };
    recovery.outcome.as_ref().ok().filter(has_later)?;
    let mut report = recovery.report.iter().rev();
    report.find_map(|finding| match finding {
        Finding::SnapshotLoaded { file, .. } => Some(file.clone()),
        _ => None,
    })
}
