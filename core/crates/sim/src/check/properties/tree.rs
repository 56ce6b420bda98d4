//! Checks three properties of the data tree: its content (S14) and its digest (S15) match the history, and ephemerals are deleted
//! with their sessions (S16).
//!
//! The content is compared in full, children and access control lists included: at each load, at the end of each snapshot (by
//! recovering from the disk as it is then) and at the end of the run. In between, only the digest is compared, after each applied
//! transaction. If it differs, the trees are compared at once.
//!
//! A fuzzy snapshot may hold effects of transactions that a power loss took from the log. Such a
//! tree is ahead of its zxid until the leader sends them again; it is compared when the server
//! begins to serve, not before.

use crate::check::breach_detail::BreachDetail;
use crate::check::compare;
use crate::check::findings::Findings;
use crate::check::ghost::Ghost;
use crate::check::replay::{self, ExpectedDatabases};
use crate::check::verdict::Property;
use zablab_store::base::{ServerId, SessionId};
use zablab_store::model::{Record, TxnBody, Zxid};
use zablab_store::tree::Database;

/// Checks that a database loaded or recovered from a disk matches the history on that disk (property S14). If that cannot be
/// decided yet, it is checked when the server begins to serve.
pub(in crate::check) fn recovered(
    ghost: &mut Ghost,
    replay: &mut ExpectedDatabases,
    findings: &mut Findings,
    server: ServerId,
    database: &Database,
) {
    // Until the first leader is established, it is unknown which server's history is the right one, so there is nothing to
    // compare with.
    if findings.is_broken(Property::S14) || ghost.established.is_empty() {
        return;
    }
    let zxid = database.last_zxid;
    if zxid < ghost.model(server).fuzzy_to {
        ghost.model_mut(server).unproven = true;
        return;
    }
    if let Some(right) = replay::expected(ghost, replay, server, zxid)
        && let Some((path, how)) = compare::difference(database, &right)
    {
        let what = BreachDetail::TreeDiffers {
            server,
            zxid,
            path,
            how,
        };
        findings.report(Property::S14, Some(server), &[], what);
    }
}

/// Checks that a serving server's database equals a replay of the committed transactions that it has applied (properties S5 and
/// S14).
pub(in crate::check) fn serving(
    ghost: &Ghost,
    replay: &mut ExpectedDatabases,
    findings: &mut Findings,
    server: ServerId,
    database: &Database,
) {
    let model = ghost.model(server);
    let known = findings.is_broken(Property::S14) && findings.is_broken(Property::S5);
    if model.diverged || known {
        return;
    }
    let right = replay.at(&ghost.committed, model.place);
    if let Some((path, how)) = compare::difference(database, &right) {
        let zxid = database.last_zxid;
        let what = BreachDetail::TreeDiffers {
            server,
            zxid,
            path,
            how,
        };
        findings.report(Property::S14, Some(server), &[], what);
        let what = BreachDetail::ServesOtherState { server, zxid };
        findings.report(Property::S5, Some(server), &[], what);
    }
}

/// When a server begins to serve, compares the digest of its tree with the expected one (property S15). That is the digest
/// in the last committed transaction that the server has applied and that carries one. Returns true if they differ.
pub(in crate::check) fn digest_when_serving(
    ghost: &Ghost,
    findings: &mut Findings,
    server: ServerId,
    database: &Database,
) -> bool {
    let place = ghost.model(server).place;
    let first = ghost.sessions_ended.min(place);
    let mut before = (first..place).rev().map(|p| &ghost.committed[p]);
    let last = before.find_map(|r| Some((r.zxid(), r.txn.digest?)));
    let Some((zxid, expected)) = last else {
        return false;
    };
    let is_lost = ghost
        .established
        .last()
        .is_some_and(|(epoch, established)| {
            zxid.epoch() < *epoch && !ghost.began_with(established, zxid)
        });
    if is_lost && database.tree.digest() != expected {
        let what = BreachDetail::ServesWithoutLostWrite { server, zxid };
        findings.report(Property::S15, Some(server), &[], what);
        return true;
    }
    compare_digest(findings, server, zxid, expected, database)
}

/// Compares the tree digest with the one that the leader put into `last`, the last transaction applied in this step (property
/// S15). Returns true if they differ.
pub(in crate::check) fn applied(
    findings: &mut Findings,
    server: ServerId,
    last: &Record,
    database: &Database,
) -> bool {
    let expected = last
        .txn
        .digest
        .filter(|_| database.last_zxid == last.zxid());
    expected.is_some_and(|it| compare_digest(findings, server, last.zxid(), it, database))
}

/// Checks that none of a session's ephemeral nodes remain after a server has applied its closeSession (property S16).
pub(in crate::check) fn session_closed(
    findings: &mut Findings,
    server: ServerId,
    session: SessionId,
    database: &Database,
) {
    if let Some(path) = database.tree.ephemerals_of(session).next() {
        let what = BreachDetail::EphemeralOutlives {
            server,
            session,
            path: path.to_string(),
        };
        findings.report(Property::S16, Some(server), &[], what);
    }
}

/// Checks that every ephemeral node belongs to an open session (property S16). Runs after a load and at the end of the run.
pub(in crate::check) fn owners_are_open(
    findings: &mut Findings,
    server: ServerId,
    database: &Database,
) {
    let dead = |s: &SessionId| !database.sessions.contains_key(s);
    let orphan = database.tree.owners().find(dead);
    if let Some(session) = orphan {
        session_closed(findings, server, session, database);
    }
}

/// The session that a transaction closes.
pub(in crate::check) fn closes(record: &Record) -> Option<SessionId> {
    matches!(record.txn.body, TxnBody::CloseSession { .. }).then_some(record.txn.header.session)
}

/// The session that owns the ephemeral node which this transaction creates, if it creates one.
pub(in crate::check) fn binds(record: &Record) -> Option<SessionId> {
    fn creates(body: &TxnBody) -> bool {
        match body {
            TxnBody::Create { ephemeral, .. } => *ephemeral,
            TxnBody::Multi(parts) => parts.iter().any(creates),
            _ => false,
        }
    }
    creates(&record.txn.body).then_some(record.txn.header.session)
}

fn compare_digest(
    findings: &mut Findings,
    server: ServerId,
    zxid: Zxid,
    expected: i64,
    database: &Database,
) -> bool {
    let actual = database.tree.digest();
    if actual != expected {
        let what = BreachDetail::DigestDiffers {
            server,
            zxid,
            expected,
            actual,
        };
        findings.report(Property::S15, Some(server), &[], what);
    }
    actual != expected
}
