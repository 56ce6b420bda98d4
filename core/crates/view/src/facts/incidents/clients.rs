//! Finds the ends of sessions, repeated refusals, renewed watches and late notifications.

use zablab_sim::history::Timeline;
use zablab_sim::world::Step;

use super::Incident;
use crate::facts::why::{
    Refusal, SessionEnd, SessionEndCause, WatchGap, ends_session, renews_watches,
};
use crate::facts::writes::Writes;

#[derive(Default)]
pub(super) struct ClientEvents {
    /// The refusals whose ground has lasted until now.
    refusals: Vec<Refusal>,
}

impl ClientEvents {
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
        if let Some((client, server)) = renews_watches(step) {
            found.push(Incident::WatchesRenewed(client, server));
        }
        found.extend(WatchGap::late(step, timeline, writes).map(Incident::LateNotification));
        found
    }
}
