//! Ghost state: the monitor's record of what has happened in the run. It exists only for checking properties, and the simulated
//! servers never read it.
//!
//! Its main parts are:
//!
//! - `ledger`: an entry for every zxid seen, with the record, its proposer, the disks that have it, and the ACKs.
//! - `committed`: the one sequence that all servers must deliver (apply), in order of first commit or delivery.
//! - `open`: the zxids in the ledger that are not committed, including those that never will be.
//! - `models`: for each server, how far its disk and its tree have advanced.
//! - `established`: for each epoch, its leader and the history that this leader started with.
//!
//! A server *holds* a transaction if recovery from its disk would restore it: it is in the log, or is covered by the
//! snapshot that recovery would choose. `logged` includes the page cache, which survives a process crash. `durable`
//! includes only what an fsync has completed.
//!
//! All structures are persistent or small, so cloning is cheap, and every per-event query takes constant or logarithmic
//! time. A server mostly holds a prefix of the committed sequence, so per-server indexes (`kept`, `solid`) only need to
//! advance along it once.

use std::sync::Arc;

use rpds::{RedBlackTreeMapSync, VectorSync};

use super::servers::ServerSet;
use super::survey::Survey;
use zablab_store::base::{Instant, Ordered, ServerId, StepId};
use zablab_store::model::{Ensemble, Epoch, Members, Record, Zxid};

/// Everything that the monitor knows about one zxid.
#[derive(Clone, Debug)]
pub(super) struct LedgerEntry {
    /// The transaction with this zxid. The entry's fields about disks, ACKs and the commit refer to it. It is replaced if a
    /// leader reuses the zxid; see [`LedgerEntry::give_way`].
    pub record: Arc<Record>,
    /// The first transaction with this zxid, if it has since been replaced.
    given_way: Option<Arc<Record>>,
    /// The step in which this zxid was first seen.
    pub seen: StepId,
    /// The leader that proposed the transaction, or `None` if the transaction was only ever found on a disk.
    pub proposer: Option<ServerId>,
    /// The zxid that the same leader proposed just before this one, in the same epoch.
    pub after: Option<Zxid>,
    /// True if the transaction was already on a server's disk when that server first started, and so predates the run.
    pub inherited: bool,
    /// Other transactions with the same zxid, in the order in which they were seen. If there are any, the zxid is
    /// ambiguous.
    pub rivals: Vec<Rival>,
    pub logged: ServerSet,
    pub durable: ServerSet,
    /// The servers whose ACK of this transaction has reached the leader.
    pub acked: ServerSet,
    /// The transaction's index in the committed sequence, or `None` if it is not committed.
    pub place: Option<usize>,
    /// The step in which the transaction was committed, or first applied by a serving server.
    pub committed: StepId,
    /// The step in which a client was told that it succeeded.
    pub confirmed: Option<StepId>,
    /// When a client was told that it succeeded.
    pub confirmed_at: Option<Instant>,
    /// The step in which a joint restore (of several servers from one backup) declared this transaction lost.
    pub declared: Option<StepId>,
    /// A higher epoch that was already over, with nothing committed in it, when a standalone server
    /// proposed this transaction.
    after_epoch: Option<Epoch>,
}

/// A transaction that reuses the zxid of an earlier one.
#[derive(Clone, Debug)]
pub(super) struct Rival {
    pub record: Arc<Record>,
    /// The step in which it was first seen.
    pub seen: StepId,
}

/// The monitor's model of one server's disk and tree.
#[derive(Clone, Debug, Default)]
pub(super) struct ServerModel {
    /// True if the server has started at least once.
    pub started: bool,
    /// True if the server's files hold a member list that is proposed but not active yet.
    pub has_pending_list: bool,
    /// True if recovery would accept the server's disk.
    pub startable: bool,
    /// Last zxid of its log, or of its snapshot when the log has nothing newer.
    pub logged: Zxid,
    /// The logged zxids that are not durable yet, oldest first.
    pub pending: Ordered<Zxid, ()>,
    /// The zxid of the server's newest snapshot, which covers everything up to that zxid.
    pub base: Zxid,
    /// Like `base`, for snapshots that survive a power loss.
    pub base_durable: Zxid,
    /// The length of the prefix of the committed sequence that the server holds on disk.
    pub kept: usize,
    /// Like `kept`, but counting only durable records.
    pub solid: usize,
    /// True while the server is in the broadcast phase, in which it delivers (applies) committed transactions.
    pub serving: bool,
    /// True once the server has applied a different sequence of transactions than the others. Its order is then no longer
    /// checked.
    pub diverged: bool,
    /// The number of transactions of the committed sequence that the server has applied. Valid while it serves.
    pub place: usize,
    /// Last zxid applied to its tree.
    pub applied: Zxid,
    /// As leader: last zxid proposed in its epoch.
    pub proposed: Zxid,
    /// As leader: last zxid committed in its epoch.
    pub committing: Zxid,
    /// The highest zxid whose effects may be in the server's fuzzy snapshots.
    pub fuzzy_to: Zxid,
    /// The last zxid of the SNAP (the leader's whole tree) that replaced the server's history. Older records in its log are
    /// obsolete.
    pub replaced: Zxid,
    /// The uncommitted transactions in the SNAP that set `replaced`.
    pub received: Vec<Zxid>,
    /// If the server has loaded a log with a gap, the zxids before and after the gap. The server's later snapshots lack the
    /// transactions in between.
    pub hole: Option<(Zxid, Zxid)>,
    /// Set to `(zxid, at)` after an operator restored an older tree. The tree ends at `zxid`, but replaces the server's history up
    /// to `at`, so the transactions between the two are undone.
    pub undone: Option<(Zxid, Zxid)>,
    /// True if the server's tree could not be checked yet, because it came in a SNAP or is ahead of the log. It is compared when
    /// the server begins to serve.
    pub unproven: bool,
}

impl ServerModel {
    /// Records that the server now leads. It assigns zxids after `zxid`, and has delivered `places` entries of the committed
    /// sequence.
    pub(super) fn leads_from(&mut self, zxid: Zxid, places: usize) {
        self.proposed = zxid;
        self.committing = zxid;
        self.applied = zxid;
        self.place = places;
        self.serving = true;
        self.diverged = false;
    }
}

#[derive(Clone, Debug)]
pub(super) struct EstablishedLeader {
    pub leader: ServerId,
    pub at: StepId,
    /// The last transaction in the history with which this leader started.
    pub history: Zxid,
    /// The first committed transaction that is missing from the leader's starting history.
    pub lacks: Option<Zxid>,
    /// The transactions of earlier epochs, committed or not, that existed when this leader started but were not in its history.
    pub without: Arc<[Zxid]>,
}

/// The error for a second, different transaction with the same zxid. `seen` is the step in which the first one appeared.
#[derive(Clone, Copy, Debug)]
pub(super) struct Conflict {
    pub seen: StepId,
}

#[derive(Clone, Debug)]
pub(super) struct Ghost {
    /// The member list that is in force.
    pub members: Arc<Members>,
    /// The member list that each machine currently has as its active one.
    lists: Arc<[Arc<Members>]>,
    pub ledger: RedBlackTreeMapSync<Zxid, LedgerEntry>,
    pub committed: VectorSync<Arc<Record>>,
    pub open: Ordered<Zxid, ()>,
    /// The zxid just before the sequence of committed transactions. It is zero, unless the run's first leader started from an
    /// imported data directory. Then it is the last zxid in that directory.
    pub origin: Zxid,
    pub established: RedBlackTreeMapSync<Epoch, EstablishedLeader>,
    /// The position in the committed sequence at which a restore from a backup last dropped all sessions. That changes the
    /// tree, so the digests in earlier transactions no longer describe it.
    pub sessions_ended: usize,
    models: Vec<ServerModel>,
}

impl Ghost {
    /// The initial ghost state for `servers` machines, which all begin with the member list `ensemble`.
    pub(super) fn new(ensemble: &Ensemble, servers: usize) -> Self {
        let members = Arc::new(Members {
            ensemble: ensemble.clone(),
            version: Zxid::ZERO,
        });
        Self {
            lists: vec![Arc::clone(&members); servers].into(),
            members,
            ledger: RedBlackTreeMapSync::new_sync(),
            committed: VectorSync::new_sync(),
            open: Ordered::new(),
            origin: Zxid::ZERO,
            established: RedBlackTreeMapSync::new_sync(),
            sessions_ended: 0,
            models: vec![ServerModel::default(); servers],
        }
    }

    pub(super) fn machines(&self) -> impl Iterator<Item = ServerId> + use<> {
        (1..=self.models.len() as u8).map(ServerId)
    }

    pub(super) fn list_of(&self, server: ServerId) -> &Arc<Members> {
        &self.lists[usize::from(server.0) - 1]
    }

    pub(super) fn set_list(&mut self, server: ServerId, members: &Arc<Members>) {
        Arc::make_mut(&mut self.lists)[usize::from(server.0) - 1] = Arc::clone(members);
    }

    pub(super) fn model(&self, server: ServerId) -> &ServerModel {
        &self.models[usize::from(server.0) - 1]
    }

    pub(super) fn model_mut(&mut self, server: ServerId) -> &mut ServerModel {
        &mut self.models[usize::from(server.0) - 1]
    }

    pub(super) fn entry(&self, zxid: Zxid) -> Option<&LedgerEntry> {
        self.ledger.get(&zxid)
    }

    /// Returns the ledger entry for the zxid of `record`, creating it if needed. If a different transaction already has that
    /// zxid, adds `record` to the entry's `rivals` and fails with a `Conflict`.
    pub(super) fn sight(
        &mut self,
        record: &Arc<Record>,
        step: StepId,
    ) -> Result<&mut LedgerEntry, Conflict> {
        let zxid = record.zxid();
        if !self.ledger.contains_key(&zxid) {
            self.ledger.insert_mut(zxid, LedgerEntry::new(record, step));
            if zxid > self.origin {
                self.open.insert(zxid, ());
            }
        }
        let entry = self.ledger.get_mut(&zxid).expect("entered above");
        if entry.record.hash == record.hash {
            Ok(entry)
        } else {
            let request = record.txn.header.request();
            let known = |rival: &Rival| rival.record.txn.header.request() == request;
            if entry.first().hash != record.hash && !entry.rivals.iter().any(known) {
                let record = record.clone();
                entry.rivals.push(Rival { record, seen: step });
            }
            Err(Conflict { seen: entry.seen })
        }
    }

    /// Records that a server appended a record to its log.
    pub(super) fn log(
        &mut self,
        server: ServerId,
        record: &Arc<Record>,
        step: StepId,
    ) -> Result<(), Conflict> {
        self.model_mut(server).logged = record.zxid();
        self.sight(record, step)?.logged.insert(server);
        self.model_mut(server).pending.insert(record.zxid(), ());
        Ok(())
    }

    /// Records that log records became durable on a server.
    pub(super) fn harden(
        &mut self,
        server: ServerId,
        records: &[Arc<Record>],
        step: StepId,
    ) -> Result<(), Conflict> {
        for record in records {
            self.sight(record, step)?.durable.insert(server);
        }
        let model = self.model_mut(server);
        for record in records {
            model.pending.remove(&record.zxid());
        }
        Ok(())
    }

    /// Appends a transaction to the committed sequence. Returns false if it is unknown or already there.
    pub(super) fn commit(&mut self, zxid: Zxid, step: StepId) -> bool {
        let place = self.committed.len();
        let Some(entry) = self.ledger.get_mut(&zxid) else {
            return false;
        };
        if entry.place.is_some() {
            return false;
        }
        entry.place = Some(place);
        entry.committed = step;
        let record = entry.record.clone();
        self.committed.push_back_mut(record);
        self.open.remove(&zxid);
        true
    }

    /// The last zxid among the first `places` committed transactions, or `origin` if `places` is 0.
    pub(super) fn end_of(&self, places: usize) -> Zxid {
        match places {
            0 => self.origin,
            n => self.committed_at(n - 1),
        }
    }

    /// Starts the sequence of committed transactions after `origin`, the last zxid that the first leader found in an imported
    /// data directory.
    pub(super) fn begin_at(&mut self, origin: Zxid) {
        self.origin = origin;
        self.open.retain(|zxid, ()| *zxid > origin);
    }

    /// Number of committed transactions up to and including `zxid`.
    pub(super) fn committed_upto(&self, zxid: Zxid) -> usize {
        let (mut lo, mut hi) = (0, self.committed.len());
        while lo < hi {
            let mid = lo + (hi - lo) / 2;
            if self.committed_at(mid) <= zxid {
                lo = mid + 1;
            } else {
                hi = mid;
            }
        }
        lo
    }

    pub(super) fn committed_at(&self, place: usize) -> Zxid {
        self.committed[place].zxid()
    }

    /// True if the server's snapshot at zxid `base` contains the effects of transaction `zxid`. `zxid < base` does not imply
    /// that: the snapshot reflects the history of the leader of `base`'s epoch, and that leader may have lacked transactions of
    /// earlier epochs.
    fn covers(&self, server: ServerId, base: Zxid, zxid: Zxid) -> bool {
        let model = self.model(server);
        let hole = |(after, next)| zxid > after && zxid < next && next <= base;
        let undone = |(after, at)| zxid > after && zxid <= at && at <= base;
        !model.hole.is_some_and(hole)
            && !model.undone.is_some_and(undone)
            && self.leads_to(zxid, base)
    }

    /// True if the transaction is part of the history that ends at `end`.
    pub(super) fn leads_to(&self, zxid: Zxid, end: Zxid) -> bool {
        let established = || self.established.get(&end.epoch());
        let began_with = |established: &EstablishedLeader| self.began_with(established, zxid);
        zxid <= end && (zxid.epoch() == end.epoch() || established().is_none_or(began_with))
    }

    /// True if this leader's history held transaction `zxid` when it began to lead. Comparing zxids is not enough, because a
    /// paused leader of an earlier epoch may still propose transactions with smaller zxids afterwards.
    pub(super) fn began_with(&self, established: &EstablishedLeader, zxid: Zxid) -> bool {
        let later = |entry: &LedgerEntry| entry.seen > established.at && !entry.inherited;
        zxid <= established.history
            && !established.without.contains(&zxid)
            && !self.entry(zxid).is_some_and(later)
    }

    /// Records whether a standalone server's proposal continues the history of the newest epoch.
    ///
    /// Such a server counts on from the last zxid on its disk, so after an epoch without writes its
    /// zxids look older than that epoch. That does no harm if the epoch's leader no longer serves,
    /// and the server has exactly that leader's history, followed by its own writes.
    pub(super) fn proposed_standalone(&mut self, server: ServerId, zxid: Zxid) {
        let has_all = self.advance_kept(server) == self.committed.len();
        let Some((&epoch, newest)) = self.established.last() else {
            return;
        };
        let is_over = newest.leader == server || !self.model(newest.leader).serving;
        let last = self.end_of(self.committed.len());
        let is_same_history = self.began_with(newest, last) || self.comes_after(last, epoch);
        let continues = has_all && is_same_history && last < zxid && zxid.epoch() < epoch;
        if is_over
            && continues
            && let Some(entry) = self.ledger.get_mut(&zxid)
            && entry.rivals.is_empty()
        {
            entry.after_epoch = Some(epoch);
        }
    }

    /// True if the transaction follows `epoch` in spite of its lower zxid, so that the leader of
    /// that epoch need not have it.
    pub(super) fn comes_after(&self, zxid: Zxid, epoch: Epoch) -> bool {
        self.entry(zxid)
            .is_some_and(|entry| entry.after_epoch == Some(epoch))
    }

    /// True if recovery from the server's disk would restore the transaction.
    pub(super) fn holds(&self, server: ServerId, zxid: Zxid) -> bool {
        self.covers(server, self.model(server).base, zxid)
            || self.entry(zxid).is_some_and(|e| e.logged.contains(server))
    }

    /// True if the server would still hold the transaction after a power loss.
    pub(super) fn holds_durably(&self, server: ServerId, zxid: Zxid) -> bool {
        self.covers(server, self.model(server).base_durable, zxid)
            || self.entry(zxid).is_some_and(|e| e.durable.contains(server))
    }

    /// Updates and returns the length of the prefix of the committed sequence that the server holds.
    pub(super) fn advance_kept(&mut self, server: ServerId) -> usize {
        let mut kept = self.model(server).kept;
        while kept < self.committed.len() && self.holds(server, self.committed_at(kept)) {
            kept += 1;
        }
        self.model_mut(server).kept = kept;
        kept
    }

    /// Updates and returns the length of the prefix of the committed sequence that the server holds durably.
    pub(super) fn advance_solid(&mut self, server: ServerId) -> usize {
        let mut solid = self.model(server).solid;
        while solid < self.committed.len() && self.holds_durably(server, self.committed_at(solid)) {
            solid += 1;
        }
        self.model_mut(server).solid = solid;
        solid
    }

    /// The uncommitted transactions below `bound` that the server has logged, oldest first.
    pub(super) fn tail(&self, server: ServerId, bound: Zxid) -> Vec<Zxid> {
        let logged = |z: &Zxid| self.entry(*z).is_some_and(|e| e.logged.contains(server));
        let early = self.open.keys().copied().take_while(|z| *z < bound);
        early.filter(logged).collect()
    }

    /// The voters that can start from their disk but do not hold `zxid`.
    pub(super) fn voters_without(&self, zxid: Zxid) -> Vec<ServerId> {
        let voters = self.members.ensemble.voters.iter().copied();
        voters
            .filter(|v| self.model(*v).startable && !self.holds(*v, zxid))
            .collect()
    }

    pub(super) fn holders(&self, zxid: Zxid) -> Vec<ServerId> {
        self.machines().filter(|s| self.holds(*s, zxid)).collect()
    }

    /// Records that a SNAP replaced a server's history with its leader's, up to `zxid`. The disk changes only with the
    /// next snapshot.
    pub(super) fn replace_history(
        &mut self,
        server: ServerId,
        leader: Option<ServerId>,
        zxid: Zxid,
    ) {
        let received = leader.map_or(Vec::new(), |l| self.tail(l, zxid.next()));
        let model = self.model_mut(server);
        model.replaced = zxid;
        model.received = received;
        model.hole = None;
        model.undone = None;
        model.logged = zxid;
    }

    /// Records that an operator replaced a server's history up to `at` with a restored tree that ends at `zxid`. The disk changes
    /// only with the next snapshot.
    pub(super) fn undo_history(&mut self, server: ServerId, zxid: Zxid, at: Zxid) {
        self.replace_history(server, None, at);
        let model = self.model_mut(server);
        model.undone = Some((zxid, at));
        model.kept = 0;
        model.solid = 0;
    }

    /// The new committed sequence after several servers were restored from a backup that ends at zxid `end`. It holds the
    /// history up to `end`. It also keeps every confirmed write that is not in `named`, the writes that the restore declared
    /// lost, because losing any other is still a violation.
    pub(super) fn sequence_to(&self, end: Zxid, named: &[Zxid]) -> Vec<Arc<Record>> {
        let promised = |zxid: &Zxid, entry: &LedgerEntry| {
            entry.place.is_some() && entry.confirmed.is_some() && !named.contains(zxid)
        };
        let entries = self.ledger.iter().filter(|(zxid, _)| **zxid > self.origin);
        let stay = entries.filter(|(z, e)| self.leads_to(**z, end) || promised(z, e));
        stay.map(|(_, entry)| Arc::clone(&entry.record)).collect()
    }

    /// The length of the common prefix of the committed sequence and `sequence`.
    pub(super) fn agrees_with(&self, sequence: &[Arc<Record>]) -> usize {
        let pairs = self.committed.iter().zip(sequence);
        pairs.take_while(|(a, b)| a.zxid() == b.zxid()).count()
    }

    /// Replaces the committed sequence. Transactions that are not in the new one are marked as declared lost.
    pub(super) fn replace_committed(&mut self, sequence: Vec<Arc<Record>>, step: StepId) {
        let all: Vec<Zxid> = self.ledger.keys().copied().collect();
        for zxid in all.into_iter().filter(|zxid| *zxid > self.origin) {
            let place = sequence
                .binary_search_by_key(&zxid, |record| record.zxid())
                .ok();
            let entry = self.ledger.get_mut(&zxid).expect("it is a key");
            if place.is_some() && entry.place.is_none() {
                entry.committed = step;
            }
            entry.place = place;
            entry.declared = match place {
                Some(_) => None,
                None => entry.declared.or(Some(step)),
            };
            match place {
                Some(_) => self.open.remove(&zxid),
                None => self.open.insert(zxid, ()),
            };
        }
        self.committed = VectorSync::new_sync();
        for record in sequence {
            self.committed.push_back_mut(record);
        }
    }

    /// Forgets a restore through ZooKeeper's AdminServer if the restored tree never reached the server's disk. Called when
    /// the server reloads its files, which discards such a tree.
    pub(super) fn forget_undoing_without_trace(&mut self, server: ServerId) {
        let model = self.model_mut(server);
        model.undone = model.undone.filter(|(_, at)| *at <= model.base);
    }

    /// Resets the model of a server whose files an operator has replaced.
    pub(super) fn replace_disk(&mut self, server: ServerId) {
        self.forget_disk(server);
        let model = self.model_mut(server);
        *model = ServerModel {
            started: model.started,
            ..ServerModel::default()
        };
    }

    /// Updates the model of a disk from a survey, which is the result of parsing its files. Uncommitted transactions that were in
    /// the log still count as held if a snapshot now covers them.
    pub(super) fn take_survey(
        &mut self,
        server: ServerId,
        survey: &Survey,
        step: StepId,
    ) -> Result<(), Conflict> {
        let replaced = self.model(server).replaced;
        let mut carried = self.tail(server, survey.base.next());
        let undone = self.model(server).undone;
        let is_undone =
            |zxid: &Zxid| undone.is_some_and(|(after, at)| *zxid > after && *zxid <= at);
        carried.retain(|zxid| *zxid > replaced && !is_undone(zxid));
        self.forget_disk(server);
        for zxid in carried {
            if let Some(entry) = self.ledger.get_mut(&zxid) {
                entry.logged.insert(server);
                if survey.base_durable >= zxid {
                    entry.durable.insert(server);
                }
            }
        }
        let model = self.model_mut(server);
        if survey.base < model.replaced {
            model.replaced = Zxid::ZERO;
            model.received.clear();
        }
        let (first_start, dead) = (!model.started, model.replaced);
        let received = model.received.clone();
        for zxid in received {
            if let Some(entry) = self.ledger.get_mut(&zxid) {
                entry.logged.insert(server);
                if survey.base_durable >= dead {
                    entry.durable.insert(server);
                }
            }
        }
        let mut pending = Ordered::new();
        let mut clash = Ok(());
        for found in survey.log.iter().filter(|f| f.record.zxid() > dead) {
            match self.sight(&found.record, step) {
                Ok(entry) => {
                    entry.logged.insert(server);
                    entry.inherited |= first_start && entry.proposer.is_none();
                    if found.durable {
                        entry.durable.insert(server);
                    } else {
                        pending.insert(found.record.zxid(), ());
                    }
                }
                Err(conflict) => clash = clash.and(Err(conflict)),
            }
        }
        let last = survey.log.last().map(|f| f.record.zxid());
        let model = self.model_mut(server);
        model.startable = survey.startable;
        model.base = survey.base;
        model.base_durable = survey.base_durable;
        model.logged = last.unwrap_or(survey.base).max(survey.base);
        model.pending = pending;
        clash
    }

    /// Removes the server from the `logged` and `durable` sets of all transactions.
    fn forget_disk(&mut self, server: ServerId) {
        let has = |e: &LedgerEntry| e.logged.contains(server) || e.durable.contains(server);
        let all = self.ledger.iter();
        let lost: Vec<Zxid> = all.filter(|(_, e)| has(e)).map(|(z, _)| *z).collect();
        for zxid in lost {
            let entry = self.ledger.get_mut(&zxid).expect("found above");
            entry.logged.remove(server);
            entry.durable.remove(server);
        }
        let model = self.model_mut(server);
        model.kept = 0;
        model.solid = 0;
    }
}

impl LedgerEntry {
    /// The first transaction that had this zxid.
    pub(super) fn first(&self) -> &Arc<Record> {
        self.given_way.as_ref().unwrap_or(&self.record)
    }

    /// Replaces an uncommitted transaction with another to which a leader has assigned the same zxid. Later appends,
    /// ACKs and commits of this zxid refer to the new one.
    pub(super) fn give_way(&mut self, record: &Arc<Record>, leader: ServerId) {
        *self = Self {
            given_way: Some(Arc::clone(self.first())),
            rivals: std::mem::take(&mut self.rivals),
            proposer: Some(leader),
            declared: self.declared,
            ..Self::new(record, self.seen)
        };
    }

    fn new(record: &Arc<Record>, step: StepId) -> Self {
        Self {
            record: record.clone(),
            given_way: None,
            seen: step,
            proposer: None,
            after: None,
            inherited: false,
            rivals: Vec::new(),
            logged: ServerSet::default(),
            durable: ServerSet::default(),
            acked: ServerSet::default(),
            place: None,
            committed: StepId(0),
            confirmed: None,
            confirmed_at: None,
            declared: None,
            after_epoch: None,
        }
    }
}
