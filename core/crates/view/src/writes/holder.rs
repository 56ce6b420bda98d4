//! What one server has on its disk and in its memory, before anything is concluded from it.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::log_index::{Damage, LogIndex, Logged, WholeLog};
use crate::past_decisions::Recall;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::peer::Part;
use zablab_sim::protocol::zab::state::Status;
use zablab_sim::world::Host;
use zablab_store::base::Gather;
use zablab_store::model::{Epoch, Record, TxnBody, Zxid};
use zablab_store::storage::epochs;

/// One server at one moment.
pub(super) struct Holder<'a> {
    pub(super) host: &'a Host,
    pub(super) status: Option<Status>,
    pub(super) log: WholeLog,
    /// Transactions that its process has received and not yet applied or appended.
    pub(super) queued: BTreeMap<Zxid, &'a Arc<Record>>,
    /// Zxids that it cut from its log lately.
    pub(super) cut: Vec<Zxid>,
}

impl<'a> Holder<'a> {
    pub(super) fn of(host: &'a Host, recall: Recall<'_>, logs: &mut LogIndex) -> Self {
        let peer = host.process.as_ref();
        Self {
            host,
            status: peer.map(Peer::status),
            log: logs.whole(host.id, &host.disk),
            queued: peer.map(queued).unwrap_or_default(),
            cut: recall.ghosts(host.id),
        }
    }

    pub(super) const fn peer(&self) -> Option<&'a Peer> {
        self.host.process.as_ref()
    }

    /// The record with that zxid that can be read.
    pub(super) fn logged(&self, zxid: Zxid) -> Option<Logged> {
        self.log.find(zxid).find(|it| it.damage.is_none())
    }

    pub(super) fn damage(&self, zxid: Zxid) -> Option<Damage> {
        self.log.find(zxid).find_map(|it| it.damage)
    }

    /// The transaction with that zxid among the last ones that its process applied.
    pub(super) fn applied(&self, zxid: Zxid) -> Option<&'a Arc<Record>> {
        let newest = self.peer()?.committed_log().rev();
        let mut newest = newest.take_while(|it| it.zxid() >= zxid);
        newest.find(|it| it.zxid() == zxid)
    }

    /// Like [`has_in_data`]. A session does not keep its zxid, so it counts only where the log has no record.
    pub(super) fn shows(&self, record: &Record) -> Option<bool> {
        let peer = self.peer()?;
        match record.txn.body {
            TxnBody::CreateSession { .. } if self.logged(record.zxid()).is_none() => {
                let session = peer.db().sessions.get(&record.txn.header.session);
                session.map(|_| true)
            }
            _ => has_in_data(peer, record),
        }
    }

    /// The epoch whose leader's history it has taken over.
    pub(super) fn current_epoch(&self) -> Epoch {
        let on_disk = || epochs::read(&self.host.disk, Zxid::ZERO, true).ok();
        let current = self.status.map(|status| status.current);
        current
            .or_else(|| on_disk().map(|it| it.current))
            .unwrap_or_default()
    }
}

fn queued(peer: &Peer) -> BTreeMap<Zxid, &Arc<Record>> {
    let mut records: Vec<&Arc<Record>> = peer.pipeline().queued().map(|it| &it.record).collect();
    match peer.part() {
        Part::Looking => {}
        Part::Leading(leading) => records.extend(leading.outstanding.values().map(|it| &it.record)),
        Part::Learning(learning) => {
            records.extend(learning.pending.iter().chain(learning.not_logged.iter()));
        }
    }
    records.into_iter().map(|it| (it.zxid(), it)).gather()
}

/// Whether a write to one znode is in the data of a server. There is no answer when a later write hides it, or when it
/// leaves no trace there.
pub(super) fn has_in_data(peer: &Peer, record: &Record) -> Option<bool> {
    let (header, body) = (&record.txn.header, &record.txn.body);
    let data = body.data()?;
    // A znode that is missing may have been deleted since.
    let node = peer.db().tree.node(body.path()?)?;
    let stat = &node.stat;
    // A zxid that was given twice can stand for two writes to one znode.
    if stat.mzxid == header.zxid {
        Some(stat.mtime == header.time_ms && *data == node.data)
    } else if stat.czxid == header.zxid {
        Some(stat.ctime == header.time_ms)
    } else {
        (stat.mzxid < header.zxid).then_some(false)
    }
}
