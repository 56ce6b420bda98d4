//! Rebuilds the data tree as it was at an earlier transaction, for `recover --until`.
//!
//! That tree must be exact, whatever the chosen ZooKeeper release would make of the files. So the log is replayed without the
//! defects of any release, a gap in it is an error, and older snapshots are tried until the tree is proven.

use zablab_core::model::Zxid;
use zablab_core::storage::purge::whole_snapshots;
use zablab_core::storage::{FileName, Finding, RecoverOptions, Recovery, StartRefusal, snapshot};
use zablab_core::view::{findings, text};

use super::other_release;
use crate::exactness::{self, Exactness};
use crate::output::CliError;
use crate::server_files::data_dir::DataDir;
use crate::server_files::layout::{self, ServerDirs, ServerFolder};

/// How many older snapshots are tried at most. Each needs a longer replay, and a directory that is never purged has thousands.
const OLDER_MAX: usize = 4;

/// Recovers up to and including `until`, and also returns why the tree is not exact, if it is not. Fails if the directory has no
/// tree for that transaction at all.
pub fn recovered(
    place: &ServerDirs,
    chosen: &RecoverOptions,
    until: Zxid,
) -> Result<((ServerFolder, Recovery), Option<String>), CliError> {
    let rules = RecoverOptions {
        until: Some(until),
        trust_empty: chosen.trust_empty,
        autocreate: chosen.autocreate,
        tmp_counts: chosen.tmp_counts,
        unfinished_is_none: chosen.unfinished_is_none,
        last_processed: chosen.last_processed,
        extended_types: chosen.extended_types,
        longest: chosen.longest,
        window: 0,
        ..RecoverOptions::ZABLAB
    };
    let as_chosen = RecoverOptions {
        rules: chosen.rules,
        ..rules
    };
    let (mut member, _) = other_release::recovered(place, &as_chosen)?;
    let dir = &mut member.dir;
    let snapshots: Vec<Zxid> = dir
        .files
        .keys()
        .map(|name| snapshot::zxid_of(name))
        .collect();
    let mut best = Attempt::of(dir, &rules, &snapshots)?;
    if let Some(why) = missing(dir, &best.recovery, &rules, until) {
        let name = &place.name;
        return Err(CliError::Input(format!(
            "{name}: there is no tree at {until:#x}: {why}"
        )));
    }
    let (mut skip, mut notes) = (best.reason_to_skip(), Vec::new());
    for _ in 0..OLDER_MAX {
        let Some((file, why)) = skip else {
            break;
        };
        dir.forget(&file);
        notes.push(format!("skips {file}: {why}"));
        let older = Attempt::of(dir, &rules, &snapshots)?;
        if missing(dir, &older.recovery, &rules, until).is_some() {
            break;
        }
        skip = older.reason_to_skip();
        if let (Exactness::Proven, _) | (Exactness::Consistent, Exactness::Doubtful(_)) =
            (&older.exactness, &best.exactness)
        {
            member.notes.append(&mut notes);
            best = older;
        }
    }
    let not_exact = match best.exactness {
        Exactness::Doubtful(why) => Some(format!(
            "{why}; try an older backup, or the directory of another server"
        )),
        Exactness::Proven | Exactness::Consistent => None,
    };
    let is_last =
        |it: &Finding| matches!(it, Finding::DigestMismatch { zxid, .. } if *zxid == until);
    if not_exact.is_none() && best.recovery.report.iter().any(is_last) {
        member.notes.push(format!(
            "the mismatch at {until:#x} is harmless: ZooKeeper logs such digests after a write to /, or if Java's encoding is ASCII"
        ));
    }
    Ok(((member, best.recovery), not_exact))
}

/// A recovery from the newest snapshot that is left.
struct Attempt {
    recovery: Recovery,
    exactness: Exactness,
}

impl Attempt {
    fn of(dir: &mut DataDir, rules: &RecoverOptions, snapshots: &[Zxid]) -> Result<Self, CliError> {
        let (recovery, exactness) = exactness::by_fitting_rules(rules.rules, |tree| {
            let options = RecoverOptions {
                rules: tree,
                ..*rules
            };
            let recovery = layout::recovery(dir, &options)?;
            let exactness = exactness::judge(&*dir, &recovery, snapshots);
            Ok::<_, CliError>((recovery, exactness))
        })?;
        Ok(Self {
            recovery,
            exactness,
        })
    }

    /// The snapshot that was loaded, and why an older one may be better.
    fn reason_to_skip(&self) -> Option<(FileName, String)> {
        let why = match &self.exactness {
            Exactness::Proven => return None,
            Exactness::Consistent => "it has no digest, and may have later writes".to_owned(),
            Exactness::Doubtful(why) => why.to_string(),
        };
        let file = self
            .recovery
            .report
            .iter()
            .rev()
            .find_map(|finding| match finding {
                Finding::SnapshotLoaded { file, .. } => Some(file.clone()),
                _ => None,
            });
        Some((file?, why))
    }
}

/// Says why a recovery did not reach `until`, if it did not.
fn missing(
    dir: &DataDir,
    recovery: &Recovery,
    rules: &RecoverOptions,
    until: Zxid,
) -> Option<String> {
    let snapshots = whole_snapshots(&dir.files, rules.tmp_counts);
    let oldest = snapshots.iter().map(|(zxid, _)| *zxid).min();
    Some(match (&recovery.outcome, oldest) {
        (Ok(db), _) if db.last_zxid == until => return None,
        (Ok(db), _) => format!(
            "that transaction is not in the log; the last one before it is {:#x}",
            db.last_zxid.0
        ),
        (Err(StartRefusal::NoUsableSnapshot), Some(oldest)) if oldest > until => format!(
            "the oldest usable snapshot is of {:#x}; zablab inspect still shows the older records of the log",
            oldest.0
        ),
        (Err(why), _) => findings::refusal_phrase(why).english(text::Notation::Hex),
    })
}
