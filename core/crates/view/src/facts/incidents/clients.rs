//! Finds the ends of sessions, repeated refusals, renewed watches, late notifications, and
//! the requests that get lost after their client has given up.

use zablab_sim::history::Timeline;
use zablab_sim::protocol::ClientPacket;
use zablab_sim::world::{Cause, Payload, Step};

use super::{AnswerFlaw, BadAnswer, Incident};
use crate::facts::watching::RenewedWatches;
use crate::facts::why::{
    Refusal, SessionEnd, SessionEndCause, WatchGap, ends_session, renews_watches,
};
use crate::facts::writes::{WriteId, Writes};

#[derive(Default)]
pub(super) struct ClientEvents {
    /// The refusals whose ground has lasted until now.
    refusals: Vec<Refusal>,
    /// The writes that were still on their way to the leader when their client gave up.
    abandoned: Vec<BadAnswer>,
}

impl ClientEvents {
    /// Takes in the bad answers of a step, and returns the earlier ones whose write is lost now.
    pub(super) fn lost_requests(
        &mut self,
        answers: &[BadAnswer],
        writes: &Writes<'_>,
    ) -> Vec<BadAnswer> {
        let id = |it: &BadAnswer| WriteId::request(it.client, it.entry);
        let mut lost = Vec::new();
        self.abandoned.retain(|it| {
            if writes.is_never_proposed(id(it)) {
                let flaw = AnswerFlaw::NeverProposed;
                lost.push(BadAnswer { flaw, ..it.clone() });
            }
            writes.is_under_way(id(it))
        });
        let is_open =
            |it: &&BadAnswer| it.flaw == AnswerFlaw::Unanswered && writes.is_under_way(id(it));
        self.abandoned
            .extend(answers.iter().filter(is_open).cloned());
        lost
    }

    pub(super) fn pass(
        &mut self,
        step: &Step,
        timeline: &Timeline,
        writes: &Writes<'_>,
    ) -> Vec<Incident> {
        let (world, mut found) = (writes.world(), Vec::new());
        for client in world.clients().iter().filter(|it| ends_session(step, it)) {
            // A local session that goes with its server's role has no event at that server.
            let end = SessionEnd::of(timeline, client.id, step.id.0).filter(|it| {
                it.step == step.id.0 || matches!(it.how, SessionEndCause::LocalDropped(_))
            });
            found.extend(end.map(Incident::SessionEnded));
        }
        self.refusals.retain(|it| it.lasts(world));
        if let Some(refusal) = Refusal::of(step, world) {
            let is_same = |it: &Refusal| (it.server, it.party) == (refusal.server, refusal.party);
            match self.refusals.iter().any(is_same) {
                true => found.push(Incident::RefusedAgain(refusal)),
                false => self.refusals.push(refusal),
            }
        }
        if let Some((client, server)) = renews_watches(step)
            && let Cause::Delivered(message) = &step.cause
            && let Payload::ToServer(ClientPacket::Request { request, .. }) = &message.payload
            && let Some(watches) = RenewedWatches::of(request)
        {
            found.push(Incident::WatchesRenewed(client, server, watches));
        }
        found.extend(WatchGap::late(step, timeline, writes).map(Incident::LateNotification));
        found
    }
}
