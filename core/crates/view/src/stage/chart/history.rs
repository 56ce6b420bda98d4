//! Judges the answers that clients get against the history of calls and replies.
//!
//! A read may lack a committed write and still be linearizable, as long as the two requests overlap.
//! It is not linearizable if the write had returned before the read began.

use litemap::LiteMap;
use zablab_sim::world::{Cause, RequestOutcome, Step};
use zablab_store::base::{ClientId, Instant, StepId};
use zablab_store::model::{ErrorCode, Zxid};

use super::events::Ending;
use super::model::Freshness;
use crate::facts::incidents::missed_write;
use crate::facts::writes::Writes;

/// How many of the newest confirmed writes a read is compared with.
const COMPARED: usize = 16;

#[derive(Default)]
pub(super) struct History {
    /// The step of each call that has not ended yet.
    calls: LiteMap<(ClientId, u32), StepId>,
    confirmed: Vec<ConfirmedWrite>,
}

struct ConfirmedWrite {
    request: (ClientId, u32),
    zxid: Zxid,
    step: StepId,
    at: Instant,
}

impl History {
    pub(super) fn note_call(&mut self, client: ClientId, entry: u32, step: StepId) {
        self.calls.insert((client, entry), step);
    }

    /// How a request ends in `step`.
    pub(super) fn ending(
        &mut self,
        client: ClientId,
        entry: u32,
        step: &Step,
        writes: &Writes<'_>,
    ) -> Option<Ending> {
        let history = &writes.world().clients().get(usize::from(client.0))?.history;
        let answered = history.get(entry as usize)?;
        let call = self.calls.remove(&(client, entry));
        let mut ending = Ending {
            client,
            entry,
            answered: answered.clone(),
            freshness: Freshness::Current,
            missed: None,
        };
        let (RequestOutcome::Told { reply, txn, at, .. }, Cause::Delivered(message)) =
            (&answered.outcome, &step.cause)
        else {
            return Some(ending);
        };
        if let Some(zxid) = txn.filter(|_| reply.outcome() == ErrorCode::Ok) {
            self.confirmed.push(ConfirmedWrite {
                request: (client, entry),
                zxid,
                step: step.id,
                at: *at,
            });
        }
        let missed_at = |step| missed_write(&answered.request, reply, step, writes);
        let Some(newest) = missed_at(message.step) else {
            return Some(ending);
        };
        // A write that commits while the answer is on its way can make that answer right again.
        if missed_at(step.id).is_some() {
            let earlier =
                self.confirmed.iter().rev().filter(|it| {
                    call.is_some_and(|call| it.step <= call) && it.at <= answered.invoked
                });
            let mut earlier = earlier.take(COMPARED);
            let missed = earlier.find(|it| missed_at(it.step) == Some(it.zxid));
            ending.missed = missed.map(|it| it.request);
        }
        let mut requests = writes.world().clients().iter().flat_map(|it| &it.history);
        let had_returned = requests.any(|it| matches!(it.outcome, RequestOutcome::Told { txn: Some(zxid), at, .. } if zxid > reply.zxid && zxid <= newest && at <= answered.invoked));
        ending.freshness = match ending.missed {
            Some(_) => Freshness::Stale,
            None if had_returned => Freshness::Outdated,
            None => Freshness::Overlapping,
        };
        Some(ending)
    }
}
