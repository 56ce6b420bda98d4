//! The raw facts about what one server has on disk and in memory.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::facts::servers::epochs::epochs_on_disk;
use crate::facts::servers::log_index::{LogIndex, Logged, RecordDamage, WholeLog};
use crate::facts::servers::past_decisions::Recall;
use zablab_sim::protocol::Config;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::protocol::zab::state::Status;
use zablab_sim::world::Host;
use zablab_store::base::Gather;
use zablab_store::model::{Epoch, Record, TxnBody, Zxid};

/// The facts about a server that are expensive to compute. It borrows nothing, so that [`super::Writes`] can cache it in a
/// `OnceCell` and still be covariant in its lifetime.
pub(super) struct Contents {
    log: WholeLog,
    durable_snapshot: Option<Zxid>,
    queued: BTreeMap<Zxid, Arc<Record>>,
    cut: Vec<Zxid>,
}

/// One server at one moment.
pub(super) struct Holder<'a> {
    pub(super) host: &'a Host,
    /// The status of the server's process. It is `None` if the server is down or has not read its disk yet, because the process
    /// then knows nothing about the writes on the disk.
    pub(super) status: Option<Status>,
    pub(super) log: &'a WholeLog,
    /// The snapshot that a recovery after a power loss would begin with.
    pub(super) durable_snapshot: Option<Zxid>,
    /// The transactions that the server's process is still working on, because they wait to be logged, committed or applied.
    /// Some may already be in the log.
    pub(super) queued: &'a BTreeMap<Zxid, Arc<Record>>,
    /// The zxids that the server recently truncated from its log.
    pub(super) cut: &'a [Zxid],
}

impl Contents {
    pub(super) fn of(
        host: &Host,
        config: &Config,
        recall: Recall<'_>,
        logs: &mut LogIndex,
    ) -> Self {
        let options = config.recover_options();
        let log = logs.whole(host.id, &host.disk, options.tmp_counts);
        // A fuzzy snapshot (one taken while writes continued) needs the log up to the last write that it may contain.
        // Depending on the recovery options, it is refused if the durable log ends earlier.
        let is_repaired = |zxid: &Zxid| {
            let to = recall
                .fuzzy_to(host.id, *zxid)
                .filter(|_| options.snapshot_must_be_repaired);
            to.is_none_or(|to| {
                log.records()
                    .rfind(|it| it.durable)
                    .is_some_and(|it| it.zxid >= to)
            })
        };
        let durable_snapshot = log.durable_snapshots().find(is_repaired);
        Self {
            log,
            durable_snapshot,
            queued: host.process.as_ref().map(queued).unwrap_or_default(),
            cut: recall.ghosts(host.id),
        }
    }
}

impl<'a> Holder<'a> {
    pub(super) fn new(host: &'a Host, contents: &'a Contents) -> Self {
        Self {
            host,
            status: (host.process.as_ref())
                .filter(|it| it.recovery().is_some())
                .map(Peer::status),
            log: &contents.log,
            durable_snapshot: contents.durable_snapshot,
            queued: &contents.queued,
            cut: &contents.cut,
        }
    }

    pub(super) const fn peer(&self) -> Option<&'a Peer> {
        self.host.process.as_ref()
    }

    /// The newest readable record with this zxid. A buggy release can log a write twice, and then
    /// it is durable if either copy is.
    pub(super) fn logged(&self, zxid: Zxid) -> Option<Logged> {
        let mut whole = self.log.find(zxid).filter(|it| it.damage.is_none());
        let mut newest = whole.next()?;
        newest.durable = newest.durable || whole.any(|it| it.durable && it.stamp == newest.stamp);
        Some(newest)
    }

    pub(super) fn damage(&self, zxid: Zxid) -> Option<RecordDamage> {
        self.log.find(zxid).find_map(|it| it.damage)
    }

    /// The transaction with this zxid, if it is among the last ones that the server's process applied.
    pub(super) fn applied(&self, zxid: Zxid) -> Option<&'a Arc<Record>> {
        let newest = self.peer()?.committed_log().rev();
        let mut newest = newest.take_while(|it| it.zxid() >= zxid);
        newest.find(|it| it.zxid() == zxid)
    }

    /// Whether the server's memory contains the effect of `record`, or `None` if that cannot be determined. It works like
    /// [`has_in_data`], but also handles `createSession`, by looking for the session. A session does not store the zxid that
    /// created it, so this is only done if the log has no record with that zxid.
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

    /// The server's `currentEpoch`, from its process or else from its disk.
    pub(super) fn current_epoch(&self) -> Epoch {
        let on_disk = || epochs_on_disk(self.host).1;
        self.status.map_or_else(on_disk, |status| status.current)
    }
}

fn queued(peer: &Peer) -> BTreeMap<Zxid, Arc<Record>> {
    let mut records: Vec<&Arc<Record>> = peer.pipeline().queued().map(|it| &it.record).collect();
    match peer.part() {
        RoleState::Looking => {}
        RoleState::Leading(leading) => {
            records.extend(leading.outstanding.values().map(|it| &it.record))
        }
        RoleState::Learning(learning) => {
            records.extend(learning.pending.iter().chain(learning.not_logged.iter()));
        }
    }
    records
        .into_iter()
        .map(|it| (it.zxid(), Arc::clone(it)))
        .gather()
}

/// Whether a write to one znode is in a server's tree. Returns `None` if the tree cannot tell, because a later write has replaced
/// this one or because this kind of write leaves no trace in the tree.
pub(super) fn has_in_data(peer: &Peer, record: &Record) -> Option<bool> {
    let (header, body) = (&record.txn.header, &record.txn.body);
    // The tree cannot tell about a reconfig: a server overwrites `/zookeeper/config` with the member list from its configuration
    // files, whether or not it has the transaction.
    let data = body
        .data()
        .filter(|_| !matches!(body, TxnBody::Reconfig { .. }))?;
    // A znode that is missing may have been deleted since.
    let node = peer.db().tree.node(body.path()?)?;
    let stat = &node.stat;
    // A zxid that was assigned twice can belong to two writes to one znode, so compare the timestamps as well.
    if stat.mzxid == header.zxid {
        Some(stat.mtime == header.time_ms && *data == node.data)
    } else if stat.czxid == header.zxid {
        Some(stat.ctime == header.time_ms)
    } else {
        (stat.mzxid < header.zxid).then_some(false)
    }
}
