//! Compares a tree with the digest that was recorded for its last transaction. Healthy servers record other digests in two
//! known cases:
//!
//! - A leader tracks pending changes of the root under two names, `/` for a write to it and the empty path for a change of its
//!   children. If both are pending, it logs a wrong digest, and carries the error along until nothing is pending. In ZooKeeper:
//!   `PrepRequestProcessor.precalculateDigest`.
//! - Paths are hashed in Java's default encoding. In ASCII, every other character becomes `?`.

use std::collections::BTreeMap;

use litemap::LiteMap;

use crate::base::Gather;
use crate::model::{Txn, TxnBody, Zxid};
use crate::storage::{Finding, LastLog, LogScan, ReadFiles, scan};
use crate::tree::{DataTree, Database, path};

use super::Hazard;

/// How many transactions can be pending together: the default of `globalOutstandingLimit`.
const PENDING_MAX: i64 = 1_000;

pub struct LoggedDigests {
    /// By how much the logged digests differed from the tree's during replay.
    errors: LiteMap<Zxid, i64>,
    /// The digest in the snapshot, if the tree did not match it.
    of_snapshot: Option<(Zxid, i64)>,
    /// The last transaction so far, if its digest is known.
    logged: Option<(Zxid, i64)>,
    root_written: Option<Zxid>,
    /// The error of the last digest, and whether the two names of the root explain it.
    error: i64,
    is_explained: bool,
}

impl LoggedDigests {
    pub fn new(report: &[Finding]) -> Self {
        let (mut errors, mut of_snapshot) = (LiteMap::new(), None);
        for finding in report {
            match *finding {
                Finding::DigestMismatch {
                    zxid,
                    expected,
                    actual,
                } => {
                    errors.insert(zxid, expected.wrapping_sub(actual));
                }
                Finding::SnapshotDigestDiffers { zxid, expected, .. } => {
                    of_snapshot = Some((zxid, expected))
                }
                _ => {}
            }
        }
        Self {
            errors,
            of_snapshot,
            logged: None,
            root_written: None,
            error: 0,
            is_explained: false,
        }
    }

    /// Takes the next transaction that the tree should contain.
    pub fn add(&mut self, txn: &Txn) {
        let (zxid, paths) = (txn.header.zxid, txn.body.paths());
        if paths.contains(&path::ROOT) {
            self.root_written = Some(zxid);
        }
        let Some(digest) = txn.digest else {
            // A failed write has no digest, but it leaves the tree as it was.
            let failed = matches!(txn.body, TxnBody::Error { .. });
            let before = self.logged.filter(|(at, _)| failed && zxid.follows(*at));
            self.logged = before.map(|(_, digest)| (zxid, digest));
            return;
        };
        self.logged = Some((zxid, digest));
        let error = self.errors.get(&zxid).copied().unwrap_or(0);
        if error != self.error {
            let is_pending = self
                .root_written
                .is_some_and(|at| zxid.0.saturating_sub(at.0) <= PENDING_MAX);
            let may_be_wrong = self.is_explained || (self.error == 0 && is_pending);
            self.is_explained = error != 0 && may_be_wrong && changes_root(&txn.body);
            self.error = error;
        }
    }

    /// Returns true if a digest confirms the tree, and false if there is no valid one to compare it with.
    /// The error is the zxid of a digest that contradicts the tree.
    pub fn confirm(&self, db: &Database) -> Result<bool, Zxid> {
        let mut recorded = self.logged.into_iter().chain(self.of_snapshot);
        match recorded.find(|(zxid, _)| *zxid == db.last_zxid) {
            Some((_, digest)) if digest == db.tree.digest() || digest == in_ascii(&db.tree) => {
                Ok(true)
            }
            Some((zxid, _)) if !self.is_explained => Err(zxid),
            // The transactions since the last mismatch have no digests, so nothing shows that the tree is right again.
            None if self.error != 0 && !self.is_explained => {
                Err(self.errors.last().map_or(db.last_zxid, |(zxid, _)| *zxid))
            }
            _ => Ok(false),
        }
    }
}

/// The hazard of a tree that the digests of its transactions contradict. `report` has the findings
/// since `snapshot` was loaded. A mismatch is harmless if a later digest confirms the tree.
pub(super) fn mismatch(
    files: &impl ReadFiles,
    snapshot: Zxid,
    report: &[Finding],
    db: &Database,
) -> Option<Hazard> {
    let suspect = report.iter().find_map(|finding| match *finding {
        Finding::DigestMismatch { zxid, .. } => Some(zxid),
        // A server that has passed this zxid without meeting it compares no digest at all.
        Finding::SnapshotDigestNeverMet { zxid } if zxid < db.last_zxid => Some(db.last_zxid),
        _ => None,
    })?;
    let mut digests = LoggedDigests::new(report);
    // A healthy server may record the digest of a snapshot one transaction too late.
    digests.of_snapshot = None;
    let mut file = None;
    for found in log_from(files, snapshot).map_while(Result::ok) {
        digests.add(&found.record.txn);
        if found.record.zxid() == suspect {
            file = Some(found.file);
        }
    }
    digests.confirm(db).err()?;
    Some(Hazard::Digest {
        file: file?,
        zxid: suspect,
    })
}

/// All records of the logs that a recovery from this snapshot opens, including those that it skips.
pub fn log_from(files: &impl ReadFiles, snapshot: Zxid) -> LogScan {
    let logs = scan::log_files(files);
    let first = logs.iter().rposition(|(zxid, _)| *zxid <= snapshot);
    let logs: BTreeMap<_, _> = logs[first.unwrap_or(0)..]
        .iter()
        .filter_map(|(_, name)| Some((name.clone(), files.content(name)?.clone())))
        .gather();
    scan::records(&logs, Zxid::ZERO, LastLog::MayBeTorn)
}

fn changes_root(body: &TxnBody) -> bool {
    match body {
        TxnBody::Multi(all) => all.iter().any(changes_root),
        TxnBody::SetData { path, .. } | TxnBody::SetAcl { path, .. } => path == path::ROOT,
        TxnBody::Check { .. } => false,
        body => body.paths().iter().any(|path| path.rfind('/') == Some(0)),
    }
}

/// The digest that a server computes if its default encoding is ASCII.
fn in_ascii(tree: &DataTree) -> i64 {
    let others = tree.iter().filter(|(path, _)| !path.is_ascii());
    others.fold(tree.digest(), |sum, (path, node)| {
        let mut alone = DataTree::empty();
        alone.insert_raw(&path.replace(|c: char| !c.is_ascii(), "?"), node.clone());
        sum.wrapping_add(alone.digest() - i64::from(node.digest()))
    })
}
