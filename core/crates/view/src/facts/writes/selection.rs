//! Selects writes by their fate, without asking every disk about every write of a long run.

use std::collections::BTreeSet;
use std::sync::Arc;

use zablab_sim::world::Message;
use zablab_store::base::ServerId;
use zablab_store::model::{Record, Zxid};

use super::{Fate, Gone, WriteId, WriteState, Writes};
use crate::facts::servers::log_index::LogIndex;
use crate::facts::servers::stamp::Stamp;

impl<'a> Writes<'a> {
    /// Updates the set of writes that are lost or dropped, and returns those that it lacked, by
    /// ascending zxid. Without a leader no history is the valid one, so there are none.
    pub(crate) fn newly_gone(
        &self,
        known: &mut BTreeSet<WriteId>,
        logs: &mut LogIndex,
    ) -> Vec<WriteState> {
        let all = self.transactions().filter(|_| self.has_leader());
        let all: Vec<_> = all.flat_map(|it| self.with_zxid(it.zxid())).collect();
        let (mut new, mut has_later_kept) = (Vec::new(), false);
        // Only a leader with old data can bring back what a restore has given up.
        let led_since = self.notes.leaders(self.steps()).last().map(|(at, _)| *at);
        let awaits_leader = led_since < self.notes.restored_in(self.steps());
        for record in all.into_iter().rev() {
            let txn = self.txn(record);
            let is_settled = match txn.overruled.is_some() || txn.is_given_up && awaits_leader {
                // A restore can give up thousands of writes, and each is looked for only once.
                true => known.contains(&txn.id),
                // A history that has a write also has the committed ones before it.
                false => has_later_kept && txn.is_committed && !known.contains(&txn.id),
            };
            if is_settled && self.with_zxid(txn.zxid).nth(1).is_none() {
                continue;
            }
            let state = self.state(txn.id, logs);
            has_later_kept |= matches!(state.fate, Fate::Kept | Fate::AtRisk);
            match state.fate.gone() {
                Some(_) if known.insert(txn.id) => new.push(state),
                Some(_) => {}
                None => _ = known.remove(&txn.id),
            }
        }
        new.reverse();
        new
    }

    /// A server that has loaded a backup in place of this write, and still has its log record.
    pub(crate) fn undone_but_logged(
        &self,
        record: &Record,
        logs: &mut LogIndex,
    ) -> Option<ServerId> {
        let zxid = record.zxid();
        self.notes.undone_on(zxid, self.steps()).find(|id| {
            let logged = self.holder(*id, logs).logged(zxid);
            logged.is_some_and(|it| it.stamp == Stamp::of(record))
        })
    }

    /// Whether a server may have passed this zxid without its write. A loaded backup keeps the
    /// zxids that it has undone, and so does each full copy of it. Only a log then proves a copy.
    pub(crate) fn may_be_skipped_by(
        &self,
        server: ServerId,
        zxid: Zxid,
        logs: &mut LogIndex,
    ) -> bool {
        self.notes.undone_on(zxid, self.steps()).next().is_some() && {
            let holder = self.holder(server, logs);
            holder.logged(zxid).is_none() && !holder.cut.contains(&zxid)
        }
    }

    /// The number of steps after which this leader had begun its epoch.
    pub(crate) fn established_in(&self, leader: ServerId, epoch: i64) -> Option<u64> {
        let mut all = self.notes.leaders(self.steps()).iter();
        Some(
            all.rfind(|(_, it)| (it.id, it.epoch.0) == (leader, epoch))?
                .0,
        )
    }

    /// The number of steps after which the newest leader had begun its epoch.
    pub(crate) fn last_established_in(&self) -> Option<u64> {
        Some(self.notes.leaders(self.steps()).last()?.0)
    }

    /// The writes of the history that ends at `own` which the one that ends at `other` lacks.
    pub(crate) fn only_in(&self, own: Zxid, other: Zxid) -> impl Iterator<Item = WriteId> {
        let all = self.transactions().map(|it| self.txn(it));
        all.filter(move |it| self.leads_to(it, own) && !self.leads_to(it, other))
            .map(|it| it.id)
    }

    /// The writes above `zxid` that the first `steps` steps have committed, newest first.
    pub(crate) fn committed_after(
        &self,
        zxid: Zxid,
        steps: u64,
    ) -> impl Iterator<Item = &'a Arc<Record>> {
        let newest = self.notes.commit_order(steps).iter().rev();
        let later = newest.take_while(move |(_, key)| key.0 > zxid && self.has_leader());
        later.filter_map(|(_, (_, stamp))| self.record(self.notes.id_of(*stamp)))
    }

    /// The reply that a read has got, if its server lacked a committed write at the time.
    pub(crate) fn lagging_reply(&self, read: WriteId) -> Option<&'a Message> {
        self.notes.lagging_reply(read, self.steps())
    }

    pub(crate) fn takes_effect(&self, record: &'a Arc<Record>) -> bool {
        !record.txn.body.is_error() && self.is_in_history(record)
    }

    /// Says so if the newest leader began without this transaction. This reads no disk.
    pub(crate) fn overruled(&self, record: &'a Arc<Record>) -> Option<Gone> {
        let (epoch, leader) = self.txn(record).overruled?;
        Some(Gone::Overruled {
            leader,
            epoch: epoch.0,
        })
    }

    fn is_in_history(&self, record: &'a Arc<Record>) -> bool {
        let txn = self.txn(record);
        txn.is_committed && txn.overruled.is_none()
    }
}
