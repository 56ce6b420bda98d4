//! Recovers from repaired files. A start is not enough, because a server also starts with a tree
//! that never existed. Whatever stands in the way suggests the next steps.

use zablab_core::model::Zxid;
use zablab_core::storage::judge::Judgement;
use zablab_core::storage::{Corrupt, FileName, Finding, LogFile, Recovery, StartRefusal, Why};
use zablab_core::tree::is_poison;

use super::cause::{loaded_snapshot, may_be_packed, record_of};
use super::loss::Loss;
use super::plan::{Repaired, Step, is_gzipped, twin};
use crate::exactness::{self, Exactness};
use crate::recover;
use crate::server_files::layout;

pub enum StartResult {
    Starts(Zxid, Loss),
    /// One of these steps may help.
    Needs(Vec<Step>),
    /// There is no snapshot, and nothing shows whether the logs go back to the first write.
    UnknownBeginning,
}

/// Tries a start, and adds the size of the files that it needed to `bytes`.
pub fn run(files: &mut Repaired, bytes: &mut u64) -> StartResult {
    let recovery = layout::recovery(&mut files.dir, &files.rules);
    *bytes += files.bytes();
    let Ok(recovery) = recovery else {
        return StartResult::Needs(Vec::new());
    };
    let (snapshot, report) = loaded_snapshot(&recovery);
    *bytes += snapshot.map_or(0, |it| files.dir.files[it].len());
    let Ok(db) = &recovery.outcome else {
        return StartResult::Needs(next_steps(files, &recovery));
    };
    // A server keeps the owners that it has read in a damaged snapshot, and may delete znodes for
    // their sake.
    if let Some(corrupt) = skipped_snapshot(&recovery)
        && files.rules.corrupt_snapshot_leaves_traces
    {
        let away = corrupt.file.clone().map(Step::MoveSnapshot);
        return StartResult::Needs(longer(corrupt).into_iter().chain(away).collect());
    }
    let logged = recovery.window.back().and_then(|it| it.txn.digest);
    let is_confirmed = logged == Some(db.tree.digest());
    let (mut loss, hole) = Loss::of(files, report, db.last_zxid);
    // A digest does not cover sessions, so it cannot excuse a gap that the check would refuse.
    let hazard = Judgement::of(&files.dir, None, &recovery, false).hazard;
    if let Some((file, at)) = hole.filter(|_| !is_confirmed || hazard.is_some()) {
        return StartResult::Needs(vec![Step::EndAt(file, at)]);
    }
    let older = snapshot.cloned().map(Step::MoveSnapshot);
    let is_unrepaired = |it: &Finding| matches!(it, Finding::SnapshotDigestNeverMet { .. });
    if !is_confirmed && report.iter().any(is_unrepaired) {
        return StartResult::Needs(older.into_iter().collect());
    }
    match exactness::judge(&files.dir, &recovery, &files.snapshots) {
        Exactness::Proven => {}
        Exactness::Consistent if !loss.is_serious() => loss.may_be_fuzzy = !loss.is_nothing(),
        _ => return StartResult::Needs(older.into_iter().chain([Step::Upgrade]).collect()),
    }
    if snapshot.is_none() && !is_confirmed {
        let first = report.iter().find_map(|finding| match finding {
            Finding::Replayed { first, .. } => Some(*first),
            _ => None,
        });
        match first {
            // Even the first snapshot may have held data, as it does after a restore.
            Some(first) if first.epoch().0 <= 1 && files.snapshots.is_empty() => {}
            Some(_) => return StartResult::UnknownBeginning,
            None => return StartResult::Needs(Vec::new()),
        }
    }
    let served = recover::served(&recovery, files.rules.extended_types);
    loss.deleted = served.and_then(|served| recover::lost(db, &served));
    StartResult::Starts(db.last_zxid, loss)
}

/// The steps that may get a server past its refusal, the smallest first.
pub fn next_steps(files: &Repaired, recovery: &Recovery) -> Vec<Step> {
    let Err(why) = &recovery.outcome else {
        return Vec::new();
    };
    let skipped = skipped_snapshot(recovery);
    let mut steps: Vec<Step> = skipped.and_then(longer).into_iter().collect();
    match why {
        StartRefusal::NoSnapshot => steps.push(Step::TrustLogs),
        StartRefusal::NoUsableSnapshot => {
            steps.extend(
                skipped
                    .and_then(|it| it.file.clone())
                    .map(Step::MoveSnapshot),
            );
        }
        StartRefusal::Corrupt(corrupt) => match &corrupt.file {
            Some(file) if file.starts_with("log.") => {
                steps.extend(for_log(files, file, corrupt));
                // Either of two copies of a log may be the better one.
                if let Some(twin) = twin(&files.dir, file) {
                    steps.extend([file, twin].map(|it| Step::Cut(it.clone(), 0)));
                }
            }
            file => steps.extend(file.clone().map(Step::MoveSnapshot)),
        },
        StartRefusal::Damaged(stop) => steps.push(Step::Cut(stop.file.clone(), stop.offset)),
        StartRefusal::Disorder(it) => steps.push(Step::Cut(it.file.clone(), it.offset)),
        StartRefusal::Gap(it) => steps.push(Step::EndAt(it.file.clone(), it.offset)),
        StartRefusal::Poison(zxid) => match record_of(&files.dir, *zxid) {
            Some(it) if is_poison(&it.record.txn, files.rules.rules) => {
                steps.push(Step::EndAt(it.file, it.offset));
            }
            _ => {
                steps.extend(loaded_snapshot(recovery).0.cloned().map(Step::MoveSnapshot));
                steps.push(Step::Upgrade);
            }
        },
    }
    steps
}

fn skipped_snapshot(recovery: &Recovery) -> Option<&Corrupt> {
    recovery.report.iter().find_map(|finding| match finding {
        Finding::SnapshotCorrupt(corrupt) => Some(corrupt),
        _ => None,
    })
}

fn for_log(files: &Repaired, file: &FileName, corrupt: &Corrupt) -> Option<Step> {
    let content = &files.dir.files[file];
    let Ok(mut log) = LogFile::open(file.clone(), content.clone()) else {
        if may_be_packed(file, content) && twin(&files.dir, file).is_none() {
            return is_gzipped(content).then(|| Step::Unpack(file.clone()));
        }
        return Some(Step::Cut(file.clone(), 0));
    };
    while let Ok(Ok(found)) = log.next_record() {
        // This reader has no limit, so a record that it accepts is only too long for the server.
        if found.end > corrupt.offset {
            return longer(corrupt);
        }
    }
    Some(Step::Cut(file.clone(), log.offset()))
}

fn longer(corrupt: &Corrupt) -> Option<Step> {
    match corrupt.why {
        Why::Length(length) => Some(Step::Accept(length)),
        _ => None,
    }
}
