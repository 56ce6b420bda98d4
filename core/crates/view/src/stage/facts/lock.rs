//! Reads the children of a lock's znode as a queue: the lowest number holds the lock, and each other waits for the one before.

use zablab_sim::history::Timeline;
use zablab_store::base::{Order, SessionId};
use zablab_store::model::{TxnBody, Zxid};
use zablab_store::tree::DataTree;
use zablab_store::tree::path::sequence_number;

use super::znodes::split;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LockStanding {
    Holds,
    WaitsFor(SessionId),
    Released,
    /// The holder's znode was deleted by another client, or because its session expired.
    Lost,
    LeftQueue,
}

/// Every child that the lock's znode has during a run, in the order of their numbers.
#[derive(Debug, Default)]
pub(crate) struct LockQueue(Vec<Contender>);

#[derive(Debug)]
struct Contender {
    path: String,
    session: SessionId,
    end: Option<(Zxid, LockStanding)>,
}

impl LockQueue {
    pub(crate) fn of(lock: &str, timeline: &Timeline) -> Self {
        let (mut queue, monitor) = (Self::default(), timeline.monitor());
        for (record, _) in monitor
            .seen()
            .filter(|(it, _)| monitor.is_committed(it.zxid()) && !it.txn.body.is_error())
        {
            queue.apply(
                lock,
                &record.txn.body,
                record.zxid(),
                record.txn.header.request(),
            );
        }
        queue
    }

    fn apply(&mut self, lock: &str, body: &TxnBody, zxid: Zxid, (session, cxid): (SessionId, i32)) {
        match body {
            TxnBody::Multi(parts) => parts
                .iter()
                .for_each(|it| self.apply(lock, it, zxid, (session, cxid))),
            TxnBody::Create { path, .. }
                if split(path).0 == lock && sequence_number(path).is_some() =>
            {
                self.0.push(Contender {
                    path: path.clone(),
                    session,
                    end: None,
                });
                self.0.order_by_key(|it| sequence_number(&it.path));
            }
            TxnBody::Delete { .. } | TxnBody::CloseSession { .. } => {
                // The leader closes an expired session with cxid 0.
                let is_asked_for = cxid != 0 || !body.is_of_session();
                let (paths, waiting) = (
                    body.paths(),
                    self.0.iter_mut().filter(|it| it.end.is_none()),
                );
                for (place, it) in waiting
                    .enumerate()
                    .filter(|(_, it)| paths.contains(&&*it.path))
                {
                    let standing = match place {
                        0 if is_asked_for && it.session == session => LockStanding::Released,
                        0 => LockStanding::Lost,
                        _ => LockStanding::LeftQueue,
                    };
                    it.end = Some((zxid, standing));
                }
            }
            _ => {}
        }
    }

    fn present<'a>(&'a self, tree: &DataTree, zxid: Zxid) -> impl Iterator<Item = &'a Contender> {
        self.0.iter().filter(move |it| {
            it.end.is_none_or(|(end, _)| end > zxid) && tree.node(&it.path).is_some()
        })
    }

    /// The path of the holder's znode in the tree that ends with `zxid`.
    pub(crate) fn head(&self, tree: &DataTree, zxid: Zxid) -> Option<&str> {
        Some(&self.present(tree, zxid).next()?.path)
    }

    pub(crate) fn standing(
        &self,
        session: SessionId,
        tree: &DataTree,
        zxid: Zxid,
    ) -> Option<LockStanding> {
        let mut standing = LockStanding::Holds;
        for it in self.present(tree, zxid) {
            if it.session == session {
                return Some(standing);
            }
            standing = LockStanding::WaitsFor(it.session);
        }
        let mut ends = self
            .0
            .iter()
            .filter(|it| it.session == session)
            .filter_map(|it| it.end);
        Some(ends.rfind(|(end, _)| *end <= zxid)?.1)
    }
}
