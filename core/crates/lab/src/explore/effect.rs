//! Reads from the servers' trees and member lists whether a write has taken effect.
//!
//! The logs decide only where a later write has covered its traces.

use zablab_sim::check::Property;
use zablab_sim::world::Host;
use zablab_store::base::{ServerId, SessionId};
use zablab_store::model::{Ensemble, ErrorCode, Members, Request, TxnBody, TxnHeader};
use zablab_store::tree::DataTree;
use zablab_store::tree::path::CONFIG;
use zablab_view::outcome::Service;
use zablab_view::writes::{Fate, Told, WriteId, WriteState};

use super::fork::Fork;
use super::view::Outcome;

/// The servers that serve clients and have caught up, by whether they show the write.
pub(super) struct Effect {
    pub(super) shown_by: Vec<ServerId>,
    pub(super) missing_on: Vec<ServerId>,
}

impl Effect {
    pub(super) fn of(write: &WriteState, fork: &Fork) -> Self {
        let (world, leader) = (fork.world(), leader(fork));
        let applied = |host: &Host| Some(host.process.as_ref()?.db().last_zxid);
        let is_witness = |host: &&Host| match leader {
            // Only the leader's list decides who votes.
            Some(leader) if new_members(write).is_some() => host.id == leader,
            Some(leader) => applied(host) >= applied(world.host(leader)).min(write.zxid),
            None => true,
        };
        let witnesses = world
            .hosts()
            .iter()
            .filter(|host| served_tree(host).is_some())
            .filter(is_witness);
        let (shown_by, missing_on) = witnesses
            .map(|host| host.id)
            .partition(|id| shows(*id, write, fork));
        Self {
            shown_by,
            missing_on,
        }
    }
}

pub(super) fn outcome_of(write: &WriteState, fork: &Fork) -> Outcome {
    let is_ok = matches!(write.told, Told::Ok(_)) && write.record.is_some();
    let is_gone = write.fate.gone().is_some();
    if !Service::of(fork.world()).takes_writes() {
        return if is_ok && is_gone {
            Outcome::Lost
        } else {
            Outcome::Unavailable
        };
    }
    if refusal(write).is_some() {
        return Outcome::Dropped;
    }
    let Effect {
        shown_by,
        missing_on,
    } = Effect::of(write, fork);
    let leader_lacks_it = leader(fork).map_or(is_gone, |id| missing_on.contains(&id));
    let is_undecided = matches!(
        (write.fate, write.told),
        (Fate::Open | Fate::OnItsWay, _) | (Fate::NotSent, Told::Waiting)
    );
    match (&shown_by[..], &missing_on[..]) {
        _ if is_ok && (leader_lacks_it || shown_by.is_empty()) => Outcome::Lost,
        ([], _) if is_undecided => Outcome::Unavailable,
        ([], _) => Outcome::Dropped,
        (_, [_, ..]) => Outcome::Split,
        _ if expired_znode(write, fork).is_some() => Outcome::Expired,
        _ if is_ok => Outcome::Confirmed,
        _ => Outcome::Kept,
    }
}

pub(super) fn leader(fork: &Fork) -> Option<ServerId> {
    match Service::of(fork.world()) {
        Service::Led(leader) => Some(leader),
        _ => None,
    }
}

fn served_tree(host: &Host) -> Option<&DataTree> {
    let peer = host.process.as_ref()?;
    (peer.serves() && !peer.is_read_only() && !host.paused).then(|| &peer.db().tree)
}

fn shows(id: ServerId, write: &WriteState, fork: &Fork) -> bool {
    let (host, place) = (fork.world().host(id), write.on(id));
    let (Some(record), Some(tree)) = (&write.record, served_tree(host)) else {
        return false;
    };
    // Without a leader, each server numbers the write for itself, so no zxid can be compared.
    if !fork.world().config().protocol.has_leader() {
        return place.in_data;
    }
    let evidence = match new_members(write) {
        Some(wanted) => {
            let active = &host.member_files.membership.active;
            let is_active =
                active.version >= record.zxid() && active.ensemble.members() == wanted.members();
            let is_replaced = || {
                fork.writes().transactions().any(|later| {
                    later.zxid() > record.zxid()
                        && matches!(later.txn.body, TxnBody::Reconfig { .. })
                })
            };
            (is_active || !is_replaced()).then_some(is_active)
        }
        None => trace_in(tree, &record.txn.body, &record.txn.header),
    };
    evidence.unwrap_or_else(|| {
        let is_skipped = place.contradicted && fork.broken().contains(&Property::S5);
        is_logged(write) && !is_skipped
    })
}

/// Whether the write is part of the history that the ensemble has agreed on.
pub(super) const fn is_logged(write: &WriteState) -> bool {
    matches!(write.fate, Fate::Kept | Fate::AtRisk)
}

/// Whether the transaction was applied to this tree, or `None` if the tree cannot tell.
fn trace_in(tree: &DataTree, body: &TxnBody, header: &TxnHeader) -> Option<bool> {
    if let TxnBody::Multi(parts) = body {
        return parts
            .iter()
            .filter_map(|part| trace_in(tree, part, header))
            .min();
    }
    let (path, zxid) = (body.path()?, header.zxid);
    // After a loss of data, another write can have the same zxid, but not the same time too.
    let is_ours = |stamp, time| (stamp <= zxid).then_some((stamp, time) == (zxid, header.time_ms));
    match (body, tree.node(path).map(|node| &node.stat)) {
        (TxnBody::Check { .. }, _) => None,
        (TxnBody::Delete { .. } | TxnBody::DeleteContainer { .. }, stat) => {
            (stat?.czxid < zxid).then_some(false)
        }
        (TxnBody::SetAcl { version, .. }, Some(stat)) => {
            (stat.czxid < zxid && stat.aversion < *version).then_some(false)
        }
        (TxnBody::SetData { .. }, Some(stat)) => is_ours(stat.mzxid, stat.mtime),
        (_, Some(stat)) => is_ours(stat.czxid, stat.ctime),
        // A later delete would have raised the parent's pzxid.
        (_, None) => {
            let parent = tree.node(&path[..path.rfind('/')?.max(1)])?;
            (parent.stat.pzxid < zxid).then_some(false)
        }
    }
}

/// The member list that the write sets, if it is a reconfig that the leader has accepted.
pub(super) fn new_members(write: &WriteState) -> Option<Ensemble> {
    match &write.record.as_ref()?.txn.body {
        TxnBody::Reconfig { data, .. } => Some(Members::parse(data.as_ref()?)?.ensemble),
        _ => None,
    }
}

/// The error with which the request was refused, whether or not its client has heard of it.
pub(super) fn refusal(write: &WriteState) -> Option<ErrorCode> {
    fn error_in(body: &TxnBody) -> Option<ErrorCode> {
        match body {
            TxnBody::Multi(parts) => parts.iter().find_map(error_in),
            TxnBody::Error { code } if *code != 0 => ErrorCode::from_code(*code),
            _ => None,
        }
    }
    match write.told {
        Told::Refused(error) => Some(error),
        _ => error_in(&write.record.as_ref()?.txn.body),
    }
}

/// A znode of the write that is gone because its session has ended since.
pub(super) fn expired_znode<'a>(write: &'a WriteState, fork: &Fork) -> Option<&'a str> {
    let record = write.record.as_ref()?;
    let trees = fork.world().hosts().iter().filter_map(served_tree);
    changed_paths(&record.txn.body).into_iter().find(|path| {
        trees.clone().all(|tree| tree.node(path).is_none())
            && fork.writes().transactions().any(|later| {
                matches!(later.txn.body, TxnBody::CloseSession { .. })
                    && later.zxid() > record.zxid()
                    && later.txn.body.paths().contains(path)
            })
    })
}

/// The sessions that own znodes of the write.
pub(super) fn owners(write: WriteId, fork: &Fork) -> Vec<SessionId> {
    let record = fork.writes().record(write).into_iter();
    let paths = record.flat_map(|record| changed_paths(&record.txn.body));
    let trees = fork.world().hosts().iter().filter_map(served_tree);
    let nodes = paths.filter_map(|path| trees.clone().find_map(|tree| tree.node(path)));
    nodes
        .map(|node| node.stat.ephemeral_owner)
        .filter(|owner| *owner != 0)
        .map(SessionId)
        .collect()
}

/// The paths that a request asks to change. That of a sequential create has no number yet.
pub(super) fn written_paths(request: &Request) -> Vec<&str> {
    match request {
        Request::Multi(parts) => {
            let writes = parts
                .iter()
                .filter(|part| !matches!(part, Request::Check { .. }));
            writes.flat_map(written_paths).collect()
        }
        _ if request.is_reconfig() => vec![CONFIG],
        _ => Vec::from_iter(request.path()),
    }
}

pub(super) fn changed_paths(body: &TxnBody) -> Vec<&str> {
    match body {
        _ if body.is_error() => Vec::new(),
        TxnBody::Multi(parts) => parts.iter().flat_map(changed_paths).collect(),
        TxnBody::Check { .. } => Vec::new(),
        _ => Vec::from_iter(body.path()),
    }
}
