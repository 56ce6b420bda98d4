//! The committed order of a run. It supplies what clients cannot know: whether a write with an unknown
//! outcome happened, and which transactions leaders issued themselves.
//!
//! `ProposalOrder` collects every proposal and, for each epoch, the last zxid that its leader had when it was established. Walking back
//! from the final zxid, epoch by epoch, gives the committed order. For example, if epoch 2 began after zxid 1.3, then 1.1 to 1.3
//! are committed, and a proposal 1.4 is not.
//!
//! Only a proposal's origin, its kind and whether it failed are kept. The effect of a client's write
//! is never taken from here.

use std::collections::BTreeMap;

use crate::protocol::{Decision, Effect};
use crate::world::World;
use crate::world::step::{Outcome, Step};
use zablab_store::base::SessionId;
use zablab_store::model::{Epoch, ErrorCode, Record, TxnBody, Zxid};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OrderedWrite {
    pub session: SessionId,
    /// The client's request number, or 0 if the leader issued the transaction.
    pub cxid: i32,
    /// True if the transaction closes a session.
    pub closes: bool,
    /// True if the transaction creates a session.
    pub opens: bool,
    /// If the transaction deletes a container or a TTL node, the path of that node.
    pub reaps: Option<String>,
    /// The error, if the request failed.
    pub error: Option<ErrorCode>,
}

/// The proposals of a run and the zxid after which each epoch began. Together they determine which transactions are committed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProposalOrder {
    proposals: BTreeMap<Zxid, OrderedWrite>,
    began: BTreeMap<Epoch, Zxid>,
    last: Zxid,
}

impl OrderedWrite {
    fn of(record: &Record) -> Self {
        let (header, body) = (record.txn.header, &record.txn.body);
        Self {
            session: header.session,
            cxid: header.cxid,
            closes: matches!(body, TxnBody::CloseSession { .. }),
            opens: matches!(body, TxnBody::CreateSession { .. }),
            reaps: match body {
                TxnBody::DeleteContainer { path } => Some(path.clone()),
                _ => None,
            },
            error: error(body),
        }
    }
}

impl ProposalOrder {
    /// Builds the order from a sequence of records that are known to be committed.
    pub fn of<'a>(committed: impl Iterator<Item = &'a Record>) -> Self {
        let mut order = Self::default();
        for record in committed {
            let zxid = record.zxid();
            order.began.entry(zxid.epoch()).or_insert(order.last);
            order.proposals.insert(zxid, OrderedWrite::of(record));
            order.last = zxid;
        }
        order
    }

    /// Records the proposals and established leaders of a step.
    pub fn note(&mut self, step: &Step) {
        for outcome in &step.outcomes {
            match outcome {
                Outcome::Effect(Effect::Propose(record)) => {
                    self.proposals
                        .insert(record.zxid(), OrderedWrite::of(record));
                }
                Outcome::Effect(Effect::Decide(Decision::Established { epoch, history })) => {
                    self.began.insert(*epoch, *history);
                }
                _ => {}
            }
        }
    }

    /// Finishes the run, taking the highest zxid on any running server as the end of the committed
    /// order.
    pub fn close(&mut self, world: &World) {
        let peers = world.hosts().iter().filter_map(|h| h.process.as_ref());
        self.last = peers.map(|p| p.db().last_zxid).max().unwrap_or_default();
    }

    /// The order of the history that ends at this transaction.
    pub(crate) fn ending_at(&self, last: Zxid) -> Self {
        Self {
            last,
            ..self.clone()
        }
    }

    /// The committed transactions, by zxid.
    pub fn committed(&self) -> BTreeMap<Zxid, &OrderedWrite> {
        let mut all = BTreeMap::new();
        let mut end = self.last;
        while end > Zxid::ZERO {
            let start = Zxid::new(end.epoch(), 0);
            all.extend(self.proposals.range(start..=end).map(|(z, e)| (*z, e)));
            match self.began.get(&end.epoch()) {
                Some(before) if *before < start => end = *before,
                _ => break,
            }
        }
        all
    }
}

fn error(body: &TxnBody) -> Option<ErrorCode> {
    match body {
        TxnBody::Error { code } => ErrorCode::from_code(*code),
        TxnBody::Multi(operations) => operations
            .iter()
            .filter_map(error)
            .find(|code| !matches!(code, ErrorCode::Ok | ErrorCode::RuntimeInconsistency)),
        _ => None,
    }
}
