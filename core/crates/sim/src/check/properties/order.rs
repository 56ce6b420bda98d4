//! Checks the broadcast properties (S3 to S8, and S12): a zxid names one transaction, which is proposed before it is delivered,
//! committed in order with a quorum, and delivered in the same order by every server.
//!
//! All of them use one committed sequence. The first commit or delivery of a transaction appends it, and every other server
//! must then deliver the entry at its own position. Each event is thus compared with one entry, and no two servers are ever
//! compared with each other.

use std::sync::Arc;

use crate::check::breach_detail::BreachDetail;
use crate::check::findings::Findings;
use crate::check::ghost::{Conflict, Ghost};
use crate::check::quorum::is_quorum;
use crate::check::verdict::Property;
use zablab_store::base::{ServerId, StepId};
use zablab_store::model::{Epoch, Members, Record, TxnBody, Zxid};

/// Reports that two different transactions have the same zxid, which violates property S3.
pub(in crate::check) fn conflict(
    findings: &mut Findings,
    server: ServerId,
    zxid: Zxid,
    Conflict { seen }: Conflict,
) {
    let what = BreachDetail::TwoTransactions { zxid, server };
    findings.report(Property::S3, Some(server), &[seen], what);
}

/// Checks a proposal: its zxid must not belong to another transaction (property S3), and the leader must hold everything that
/// earlier epochs committed (property S8).
pub(in crate::check) fn proposed(
    ghost: &mut Ghost,
    findings: &mut Findings,
    leader: ServerId,
    record: &Arc<Record>,
) {
    let zxid = record.zxid();
    let after = ghost.model(leader).proposed;
    match ghost.sight(record, findings.step) {
        Ok(entry) => {
            entry.proposer = entry.proposer.or(Some(leader));
            let follows = after.epoch() == zxid.epoch() && !after.is_epoch_start();
            entry.after = entry.after.or(follows.then_some(after));
        }
        Err(clash) => {
            conflict(findings, leader, zxid, clash);
            if let Some(entry) = ghost.ledger.get_mut(&zxid).filter(|it| it.place.is_none()) {
                entry.give_way(record, leader);
            }
        }
    }
    ghost.model_mut(leader).proposed = zxid;
    let epoch = zxid.epoch();
    if let Some(established) = ghost.established.get(&epoch)
        && let Some(lacking) = established.lacks
    {
        let since = [established.at];
        let what = BreachDetail::LeaderLacks {
            leader,
            epoch,
            zxid: lacking,
        };
        findings.report(Property::S8, Some(leader), &since, what);
    }
}

/// Checks that a leader commits in zxid order and with a quorum of durable ACKs (property S12), then adds the transaction to the
/// committed sequence.
pub(in crate::check) fn committed(
    ghost: &mut Ghost,
    findings: &mut Findings,
    leader: ServerId,
    epoch: Epoch,
    zxid: Zxid,
) {
    if zxid.epoch() == epoch {
        in_turn(ghost, findings, leader, zxid);
        with_quorum(ghost, findings, leader, zxid);
        ghost.model_mut(leader).committing = zxid;
    }
    join(ghost, findings, zxid);
}

fn in_turn(ghost: &Ghost, findings: &mut Findings, leader: ServerId, zxid: Zxid) {
    let expected = ghost.model(leader).committing.next();
    if zxid != expected {
        let what = BreachDetail::CommitOutOfOrder {
            leader,
            zxid,
            expected,
        };
        findings.report(Property::S12, Some(leader), &[], what);
    }
}

fn with_quorum(ghost: &Ghost, findings: &mut Findings, leader: ServerId, zxid: Zxid) {
    let Some(entry) = ghost.entry(zxid).filter(|e| e.rivals.is_empty()) else {
        return;
    };
    let mut acked = entry.acked;
    acked.insert(leader);
    let durable: Vec<ServerId> = acked
        .iter()
        .filter(|s| ghost.holds_durably(*s, zxid))
        .collect();
    // A reconfiguration also needs a quorum of the list that it proposes.
    let proposed = match &entry.record.txn.body {
        TxnBody::Reconfig {
            data: Some(data), ..
        } => Members::parse(data),
        _ => None,
    };
    let mut lists = proposed.iter().chain([&**ghost.list_of(leader)]);
    if !lists.all(|list| is_quorum(&list.ensemble, durable.iter().copied())) {
        let since = [entry.seen];
        let hollow: Vec<ServerId> = acked.iter().filter(|s| !durable.contains(s)).collect();
        let blamed = findings.assumptions.likeliest(&hollow).unwrap_or(leader);
        let what = BreachDetail::CommitWithoutQuorum {
            leader,
            zxid,
            durable,
        };
        findings.report(Property::S12, Some(blamed), &since, what);
    }
}

/// Appends a transaction to the committed sequence, and returns true if it is new. Once a leader has made a proposal, no
/// transaction of an earlier epoch may be added (property S8).
pub(in crate::check) fn join(ghost: &mut Ghost, findings: &mut Findings, zxid: Zxid) -> bool {
    if !ghost.commit(zxid, findings.step) {
        return false;
    }
    let newest = ghost
        .established
        .last()
        .map(|(epoch, established)| (*epoch, established.clone()));
    if let Some((epoch, established)) = newest
        && zxid.epoch() < epoch
        && !ghost.comes_after(zxid, epoch)
        && established.at < findings.step
        && !ghost.model(established.leader).proposed.is_epoch_start()
    {
        let what = BreachDetail::LateDelivery { zxid, epoch };
        findings.report(Property::S8, None, &[established.at], what);
    }
    true
}

/// Checks a transaction that a serving server applies: it must have a unique zxid, come from a leader, and be next in the
/// committed sequence (properties S3 to S7).
pub(in crate::check) fn delivered(
    ghost: &mut Ghost,
    findings: &mut Findings,
    server: ServerId,
    record: &Arc<Record>,
) {
    let zxid = record.zxid();
    if let Err(clash) = ghost.sight(record, findings.step) {
        conflict(findings, server, zxid, clash);
        ghost.model_mut(server).applied = zxid;
        return;
    }
    if ghost.model(server).diverged {
        ghost.model_mut(server).applied = zxid;
        return;
    }
    was_proposed(ghost, findings, server, zxid);
    after_all_before(ghost, findings, server, zxid);
    at_its_place(ghost, findings, server, zxid);
    ghost.model_mut(server).applied = zxid;
}

/// Checks that some leader proposed the delivered transaction (property S4).
fn was_proposed(ghost: &Ghost, findings: &mut Findings, server: ServerId, zxid: Zxid) {
    let entry = ghost.entry(zxid).expect("sighted by the caller");
    if entry.proposer.is_none() && !entry.inherited {
        let since = [entry.seen];
        let what = BreachDetail::NeverProposed { server, zxid };
        findings.report(Property::S4, Some(server), &since, what);
    }
}

/// Checks that the preceding proposal was delivered first (property S6), and that the epoch does not decrease (property S7).
fn after_all_before(ghost: &Ghost, findings: &mut Findings, server: ServerId, zxid: Zxid) {
    let entry = ghost.entry(zxid).expect("sighted by the caller");
    let last = ghost.model(server).applied;
    let since = [entry.seen];
    if let Some(missing) = entry.after
        && missing > last
    {
        let what = BreachDetail::SkippedProposal {
            server,
            zxid,
            missing,
        };
        findings.report(Property::S6, Some(server), &since, what);
    }
    if zxid.epoch() < last.epoch() {
        let what = BreachDetail::EpochsReversed {
            server,
            zxid,
            after: last,
        };
        findings.report(Property::S7, Some(server), &since, what);
    }
}

/// Checks that the transaction is the server's next one in the committed sequence (property S5).
fn at_its_place(ghost: &mut Ghost, findings: &mut Findings, server: ServerId, zxid: Zxid) {
    let place = ghost.model(server).place;
    let here = (place < ghost.committed.len()).then(|| ghost.committed_at(place));
    let joined = here.is_none() && join(ghost, findings, zxid);
    if joined || here == Some(zxid) {
        ghost.model_mut(server).place = place + 1;
        return;
    }
    ghost.model_mut(server).diverged = true;
    let since = first_delivery(ghost, here.unwrap_or(zxid));
    let what = BreachDetail::Diverged {
        server,
        zxid,
        instead_of: here,
    };
    findings.report(Property::S5, Some(server), &since, what);
}

/// Checks that the last zxid applied by a server that begins to serve is in the committed sequence (property S5).
pub(in crate::check) fn serves(ghost: &mut Ghost, findings: &mut Findings, server: ServerId) {
    let zxid = ghost.model(server).applied;
    let place = ghost.committed_upto(zxid);
    let last = ghost.end_of(place);
    let model = ghost.model_mut(server);
    model.serving = true;
    model.place = place;
    model.diverged = last != zxid && !zxid.is_epoch_start();
    if model.diverged {
        let since = first_delivery(ghost, zxid);
        let what = BreachDetail::Diverged {
            server,
            zxid,
            instead_of: None,
        };
        findings.report(Property::S5, Some(server), &since, what);
    }
}

fn first_delivery(ghost: &Ghost, zxid: Zxid) -> Vec<StepId> {
    let entry = ghost.entry(zxid);
    let step = |e: &crate::check::ghost::LedgerEntry| match e.place {
        Some(_) => e.committed,
        None => e.seen,
    };
    entry.map(step).into_iter().collect()
}
