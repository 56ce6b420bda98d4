//! Helpers for verifying a backup by a trial recovery, which loads its files as a starting server would. They turn the
//! recovery's report into the first restorable zxid, warnings or an error.

use std::collections::BTreeMap;

use super::verify::{NotRestorable, Warning};
use crate::model::{Epoch, Zxid};
use crate::storage::content::Content;
use crate::storage::corrupt::{Corrupt, Why};
use crate::storage::disk::ReadFiles;
use crate::storage::epochs::{EpochFile, epoch_in};
use crate::storage::op::FileName;
use crate::storage::recovery::{RecoverOptions, Recovery};
use crate::storage::report::{Finding, StartRefusal};
use crate::storage::scan::{self, LastLog};
use crate::tree::Database;

/// The options with which a backup is verified and restored, optionally stopping after `until`.
pub fn trial_options(until: Option<Zxid>) -> RecoverOptions {
    RecoverOptions {
        window: 1,
        // Accept records of any length. The backed-up server may have had a larger `jute.maxbuffer` (ZooKeeper's size
        // limit), and the restored server can be configured likewise.
        longest: i32::MAX,
        // Accept every owner too. Without extended types, the session ids of server 255 look like unknown types.
        extended_types: false,
        until,
        ..RecoverOptions::ZABLAB
    }
}

/// Returns the recovered database. Fails if recovery refused the files, or if the tree's digest differs from the one logged
/// with the last transaction and `digests_count` is set.
pub fn reached(recovery: &Recovery, digests_count: bool) -> Result<&Database, NotRestorable> {
    let db = recovery
        .outcome
        .as_ref()
        .map_err(|refusal| why_not(refusal, &recovery.report))?;
    let last = recovery.window.back();
    let digest = last.and_then(|record| record.txn.digest);
    let is_last = last.is_some_and(|record| record.zxid() == db.last_zxid);
    match digest {
        Some(digest) if digests_count && is_last && digest != db.tree.digest() => {
            let zxid = db.last_zxid;
            Err(NotRestorable::TxnDigest { zxid })
        }
        _ => Ok(db),
    }
}

fn why_not(refusal: &StartRefusal, report: &[Finding]) -> NotRestorable {
    match refusal {
        StartRefusal::NoUsableSnapshot | StartRefusal::NoSnapshot => no_snapshot(report),
        StartRefusal::Corrupt(corrupt) => NotRestorable::Damaged(corrupt.clone()),
        StartRefusal::Gap(place) | StartRefusal::Disorder(place) => {
            NotRestorable::Gap(place.clone())
        }
        StartRefusal::Damaged(stop) => {
            let corrupt = Corrupt::at(stop.offset, Why::End);
            NotRestorable::Damaged(corrupt.within(&stop.file, 0))
        }
        StartRefusal::Poison(zxid) => NotRestorable::Poison(*zxid),
    }
}

/// Explains why no snapshot was usable, from what the recovery report says about the newest snapshot.
fn no_snapshot(report: &[Finding]) -> NotRestorable {
    let mut said = report.iter().filter_map(|finding| match finding {
        Finding::SnapshotUnrepaired {
            file,
            seen,
            log_ends,
        } => Some(NotRestorable::SnapshotUnrepaired {
            file: file.clone(),
            seen: *seen,
            log_ends: *log_ends,
        }),
        Finding::SnapshotCorrupt(corrupt) => Some(NotRestorable::Damaged(corrupt.clone())),
        _ => None,
    });
    said.next().unwrap_or(NotRestorable::NoSnapshot)
}

/// The earliest zxid that the backup can be restored to: the first at which the recovered tree is known to equal the
/// leader's.
pub(super) fn first_point(
    recovery: &Recovery,
    last: Zxid,
    files: &BTreeMap<FileName, Content>,
) -> Result<Zxid, NotRestorable> {
    let report = &recovery.report;
    let Some((from, file, zxid)) = loaded(report) else {
        return Err(NotRestorable::NoSnapshot);
    };
    let report = &report[from..];
    let differs = |at: Zxid| {
        let mut found = report.iter();
        found.any(|f| matches!(f, Finding::DigestMismatch { zxid, .. } if *zxid == at))
    };
    // Find the zxid of the snapshot's digest, and whether the tree at that zxid can be trusted.
    let found = report.iter().find_map(noted);
    let (noted, good) = match found {
        Some((at, agrees)) => (at, agrees && !differs(at)),
        None => (end_of_snapshot(report, last), true),
    };
    let mut wrong = report.iter().filter_map(|finding| match finding {
        Finding::DigestMismatch { zxid, .. } if *zxid != noted => Some(*zxid),
        _ => None,
    });
    let wrong = match found.is_none() && zxid > Zxid::ZERO {
        // The snapshot has no digest section, so it is unknown how many later transactions it already contains in part.
        // Digests are expected to mismatch until replay has passed those, so a mismatch counts only if no later digest
        // matches.
        true => wrong.next_back().filter(|at| !digested_after(files, *at)),
        false => wrong.next(),
    };
    if let Some(zxid) = wrong {
        return Err(NotRestorable::TxnDigest { zxid });
    }
    if good {
        return Ok(noted);
    }
    match after(files, noted) {
        Some(first) => Ok(first),
        None => Err(NotRestorable::SnapshotUnrepaired {
            file: file.clone(),
            seen: noted.next(),
            log_ends: last,
        }),
    }
}

/// The earliest zxid at which the snapshot is no longer fuzzy, whether or not the digests match there.
pub(super) fn end_of_snapshot(report: &[Finding], last: Zxid) -> Zxid {
    let Some((from, _, zxid)) = loaded(report) else {
        return last;
    };
    match report[from..].iter().find_map(noted) {
        Some((at, _)) => at.min(last),
        None if zxid == Zxid::ZERO => zxid,
        None => last,
    }
}

/// The snapshot that recovery loaded: the index of its entry in `report`, its name and its zxid.
fn loaded(report: &[Finding]) -> Option<(usize, &FileName, Zxid)> {
    let found = report.iter().enumerate().rev();
    found.into_iter().find_map(|(at, finding)| match finding {
        Finding::SnapshotLoaded { file, zxid, .. } => Some((at, file, *zxid)),
        _ => None,
    })
}

/// If the finding is about the snapshot's digest, returns the digest's zxid and whether the tree matched
/// it.
fn noted(finding: &Finding) -> Option<(Zxid, bool)> {
    match finding {
        Finding::SnapshotDigestAgrees { zxid } => Some((*zxid, true)),
        Finding::SnapshotDigestDiffers { zxid, .. } | Finding::SnapshotDigestNeverMet { zxid } => {
            Some((*zxid, false))
        }
        _ => None,
    }
}

/// The first transaction after `zxid`.
fn after(files: &BTreeMap<FileName, Content>, zxid: Zxid) -> Option<Zxid> {
    let mut records = scan::records(files, zxid.next(), LastLog::MayBeTorn);
    let found = records.next()?.ok()?;
    Some(found.record.zxid())
}

/// True if any transaction after `zxid` carries a digest.
fn digested_after(files: &BTreeMap<FileName, Content>, zxid: Zxid) -> bool {
    let records = scan::records(files, zxid.next(), LastLog::MayBeTorn);
    let mut records = records.map_while(Result::ok);
    records.any(|found| found.record.txn.digest.is_some())
}

/// Collects the anomalies that do not prevent a restore.
pub(super) fn warnings(report: &[Finding]) -> Vec<Warning> {
    let mut warnings: Vec<Warning> = report
        .iter()
        .filter_map(|finding| match finding {
            Finding::SnapshotDigestDiffers { zxid, .. } => {
                Some(Warning::SnapshotDigest { zxid: *zxid })
            }
            Finding::SnapshotDigestNeverMet { zxid } => {
                Some(Warning::SnapshotDigestNeverMet { zxid: *zxid })
            }
            Finding::SnapshotCorrupt(corrupt) => Some(Warning::SnapshotCorrupt(corrupt.clone())),
            Finding::LongValue { len, .. } => Some(Warning::LongValue { len: *len }),
            _ => None,
        })
        .collect();
    if let Some((from, file, zxid)) = loaded(report)
        && zxid > Zxid::ZERO
        && !report[from..].iter().any(|f| noted(f).is_some())
    {
        let file = file.clone();
        warnings.push(Warning::NoDigest { file });
    }
    warnings
}

/// How many transactions were replayed.
pub(super) fn replayed(report: &[Finding]) -> u64 {
    let counts = report.iter().map(|finding| match finding {
        Finding::Replayed { records, .. } => *records,
        _ => 0,
    });
    counts.sum()
}

/// The higher of the values in the two epoch files.
pub(super) fn epoch_in_files(files: &BTreeMap<FileName, Content>) -> Epoch {
    let named = [EpochFile::Accepted, EpochFile::Current].into_iter();
    let epochs = named.filter_map(|file| epoch_in(files.content(file.name())?).ok());
    epochs.max().unwrap_or(Epoch(0))
}
