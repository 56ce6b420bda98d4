//! Judges whether a recovery that stopped at a transaction has exactly the data that the server had then.
//!
//! A fuzzy snapshot may contain later writes (`later`), and damaged files may give a tree that never existed. A
//! digest alone cannot decide: it may be missing or wrong, and it covers neither sessions nor the znodes below `/zookeeper`.

mod later;

use std::fmt;

use zablab_core::model::Zxid;
use zablab_core::storage::judge::{LoggedDigests, MissingLog, log_from};
use zablab_core::storage::{Finding, ReadFiles, Recovery};
use zablab_core::tree::{Database, TreeRules, Znode, path};

use self::later::LaterWrites;

pub enum Exactness {
    /// A digest confirms the tree, or the snapshot is known to have been finished before the transaction.
    Proven,
    /// The data shows none of the later writes in the log. It is exact unless the log has lost its end.
    Consistent,
    Doubtful(Doubt),
}

pub enum Doubt {
    /// The recovery failed.
    NoTree,
    /// The snapshot contains this later write.
    LaterWrite(Zxid),
    /// The snapshot may contain later writes, and the log does not tell what changed after this zxid.
    UnknownWrites(Zxid),
    /// The server may have received the snapshot with this zxid from its leader, in place of transactions.
    NotLogged(Zxid),
    /// The snapshot may lack znodes that this `closeSession` deleted without naming them. Replay cannot update their parents.
    UnlistedClose(Zxid),
    /// The ACL of this znode is neither in the snapshot nor in the replayed log.
    NoAcl(String),
    /// The tree does not have the digest that was recorded for this zxid.
    Digest(Zxid),
    /// The log writes to znodes that do not exist.
    MissingLog(MissingLog),
}

impl fmt::Display for Doubt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoTree => write!(f, "the files give no tree"),
            Self::LaterWrite(zxid) => {
                write!(f, "the snapshot already has the later write {zxid:#x}")
            }
            Self::UnknownWrites(zxid) => write!(
                f,
                "the snapshot has no digest and may have later writes, and the log does not tell what changed after {zxid:#x}"
            ),
            Self::NotLogged(zxid) => write!(
                f,
                "the log may lack writes that came with the snapshot of {zxid:#x}"
            ),
            Self::UnlistedClose(zxid) => write!(
                f,
                "a pzxid may be too old, because the log does not list the znodes that {zxid:#x} deleted"
            ),
            Self::MissingLog(missing) => missing.text().en.fmt(f),
            Self::NoAcl(path) => write!(f, "the ACL of {path} is unknown"),
            Self::Digest(zxid) => write!(
                f,
                "the tree does not have the digest that was recorded for {zxid:#x}"
            ),
        }
    }
}

/// What a recovery reports about the snapshot that it used.
struct Start<'a> {
    file: Option<&'a str>,
    zxid: Zxid,
    /// Whether it is the empty database of a new server, which holds no write at all.
    is_empty: bool,
    /// The zxid of its digest. It may hold the writes up to that one, and a part of the next.
    fuzzy_to: Option<Zxid>,
    /// The findings since it was loaded.
    report: &'a [Finding],
}

impl<'a> Start<'a> {
    fn of(report: &'a [Finding]) -> Self {
        let mut start = Self {
            file: None,
            zxid: Zxid::ZERO,
            is_empty: true,
            fuzzy_to: None,
            report,
        };
        for (at, finding) in report.iter().enumerate() {
            match *finding {
                Finding::SnapshotLoaded {
                    ref file,
                    zxid,
                    nodes,
                    sessions,
                } => {
                    let is_empty =
                        zxid == Zxid::ZERO && sessions == 0 && nodes <= Database::new().tree.len();
                    start = Self {
                        file: Some(file),
                        zxid,
                        is_empty,
                        fuzzy_to: None,
                        report: &report[at..],
                    };
                }
                Finding::SnapshotDigestAgrees { zxid }
                | Finding::SnapshotDigestDiffers { zxid, .. } => {
                    start.fuzzy_to = Some(zxid);
                }
                _ => {}
            }
        }
        start
    }
}

/// Judges a recovery from `files`. `snapshots` are zxids at which the server had finished all
/// earlier snapshots, such as those at which it began another.
pub fn judge(files: &impl ReadFiles, recovery: &Recovery, snapshots: &[Zxid]) -> Exactness {
    let db = recovery.outcome.as_ref().map_err(|_| Doubt::NoTree);
    db.and_then(|db| examine(files, db, &Start::of(&recovery.report), snapshots))
        .unwrap_or_else(Exactness::Doubtful)
}

/// Recovers and judges by `rules`. If a digest contradicts that tree, it also tries the rules of
/// 3.8.0, because after a downgrade the history continues from what 3.8.0 made of the newer log.
pub fn by_fitting_rules<E>(
    rules: TreeRules,
    mut attempt: impl FnMut(TreeRules) -> Result<(Recovery, Exactness), E>,
) -> Result<(Recovery, Exactness), E> {
    let first = attempt(rules)?;
    if let (_, Exactness::Doubtful(Doubt::Digest(_))) = first {
        let second = attempt(TreeRules {
            multi_keeps_create2: false,
            multi_is_whole: false,
            ..rules
        })?;
        if let (_, Exactness::Proven) = second {
            return Ok(second);
        }
    }
    Ok(first)
}

fn examine(
    files: &impl ReadFiles,
    db: &Database,
    start: &Start<'_>,
    snapshots: &[Zxid],
) -> Result<Exactness, Doubt> {
    let until = db.last_zxid;
    let mut digests = LoggedDigests::new(start.report);
    let mut later = LaterWrites::new(db);
    let mut log = log_from(files, start.zxid);
    // A server finishes one snapshot before it begins the next.
    let next = snapshots
        .iter()
        .copied()
        .filter(|it| *it > start.zxid)
        .min();
    let finished = start.fuzzy_to.or(next);
    let is_finished_at = |zxid| start.is_empty || finished.is_some_and(|at| at <= zxid);
    // Only a digest can remove the doubt in `unconfirmed`.
    let (mut last, mut unconfirmed, mut unknown) = (start.zxid, None, None);
    for found in log.by_ref() {
        let Ok(found) = found else {
            unknown.get_or_insert(last);
            break;
        };
        let (txn, zxid) = (&found.record.txn, found.record.zxid());
        if zxid.max(last) <= until {
            if zxid.epoch() > last.epoch() {
                let between = snapshots.iter().find(|it| last < **it && **it < zxid);
                unconfirmed = unconfirmed.or(between.copied().map(Doubt::NotLogged));
            }
            if zxid > last && !is_finished_at(last) && later.is_untraceable(txn) {
                unconfirmed.get_or_insert(Doubt::UnlistedClose(zxid));
            }
            digests.add(txn);
            later.add_earlier(txn);
        } else if start.is_empty || start.fuzzy_to.is_some_and(|to| to < last) {
            break;
        } else if zxid > last {
            if !zxid.follows(last) || later.is_untraceable(txn) {
                unknown.get_or_insert(last);
            }
            if later.shows(txn) {
                return Err(Doubt::LaterWrite(zxid));
            }
        }
        last = last.max(zxid);
    }
    if log.stops().iter().any(|stop| stop.hides.is_some()) {
        unknown.get_or_insert(last);
    }
    check_znodes(db)?;
    if digests.confirm(db).map_err(Doubt::Digest)? {
        return Ok(Exactness::Proven);
    }
    let missing_log = || MissingLog::find(files, start.file, db).map(Doubt::MissingLog);
    match (unconfirmed.or_else(missing_log), unknown) {
        (Some(doubt), _) => Err(doubt),
        _ if is_finished_at(until) => Ok(Exactness::Proven),
        (None, Some(after)) => Err(Doubt::UnknownWrites(after)),
        (None, None) => Ok(Exactness::Consistent),
    }
}

fn check_znodes(db: &Database) -> Result<(), Doubt> {
    for (path, node) in db.tree.iter() {
        let written = last_write(path, node);
        if written > db.last_zxid {
            return Err(Doubt::LaterWrite(written));
        }
        if db.tree.acl_of(node).is_none() {
            return Err(Doubt::NoAcl(path.to_string()));
        }
    }
    Ok(())
}

/// The last transaction that a znode's stat names. That of the member list names none, because a server copies its version from
/// the configuration.
pub fn last_write(path: &str, node: &Znode) -> Zxid {
    match path {
        path::CONFIG => Zxid::ZERO,
        _ => node.stat.mzxid.max(node.stat.pzxid),
    }
}
