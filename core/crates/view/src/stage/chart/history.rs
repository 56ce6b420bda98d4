//! Judges the answers that clients get against the history of calls and replies.
//!
//! A read may lack a committed write and still be linearizable, as long as the two requests
//! overlap. It is not linearizable if the write had returned before the read began.

use std::sync::Arc;

use litemap::LiteMap;
use zablab_sim::world::{Cause, RequestOutcome, Step};
use zablab_store::base::{ClientId, StepId};

use super::events::Ending;
use super::model::Freshness;
use crate::facts::incidents::missed_writes;
use crate::facts::writes::{WriteId, Writes};

/// The steps of the calls and replies so far, by client and entry. They order those that happen at
/// the same instant.
#[derive(Default)]
pub(super) struct History {
    calls: LiteMap<(ClientId, u32), StepId>,
    replies: LiteMap<(ClientId, u32), StepId>,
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
        self.replies.insert((client, entry), step.id);
        let mut ending = Ending {
            client,
            entry,
            answered: Arc::clone(answered),
            freshness: Freshness::Current,
            missed: None,
        };
        let (RequestOutcome::Told { reply, .. }, Cause::Delivered(message)) =
            (&answered.outcome, &step.cause)
        else {
            return Some(ending);
        };
        let missed_at = |step| missed_writes(&answered.request, reply, step, writes);
        if missed_at(message.step).next().is_none() {
            return Some(ending);
        }
        // A write that commits while the answer is on its way can make that answer right again.
        ending.missed = missed_at(step.id).find_map(|record| {
            let id = writes.id_of(record);
            let (
                WriteId::Request {
                    client: writer,
                    entry: write,
                },
                RequestOutcome::Told { at, .. },
            ) = (id, &writes.invocation(id)?.outcome)
            else {
                return None;
            };
            // What is not listed happened before the first move.
            let is_earlier = self.replies.get(&(writer, write)) < self.calls.get(&(client, entry));
            let had_returned = *at < answered.invoked || *at == answered.invoked && is_earlier;
            had_returned.then_some((writer, write))
        });
        ending.freshness = match ending.missed {
            Some(_) => Freshness::Stale,
            None => Freshness::Overlapping,
        };
        Some(ending)
    }
}
