//! Explains a lost write from the state of the moment that decided it.

use std::ops::Range;
use std::sync::Arc;

use zablab_sim::world::End::Server;
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Cause, Command, World};
use zablab_store::base::ServerId;
use zablab_store::model::Record;

use super::{Explainer, Incidents};
use crate::facts::incidents::Incident;
use crate::facts::servers::log_index::LogIndex;
use crate::facts::why::{
    Answer, Hindrance, Need, Obstacle, Question, Remark, Wait, actions, servers,
};
use crate::facts::writes::{Gone, WriteOnServer, WriteState};

/// How many steps a PROPOSAL is followed for.
const FOLLOWED_STEPS: u64 = 2_000;

impl Explainer<'_> {
    /// A confirmed write comes before a newer one that nobody relied on.
    pub(super) fn newest_loss(self, incidents: &Incidents) -> Option<Answer> {
        let all = incidents.iter().filter_map(|(_, it)| match it {
            Incident::Discarded(it) => Some(it),
            _ => None,
        });
        // A reader who can still read a write would not call it gone.
        let serving = self
            .writes
            .world()
            .hosts()
            .iter()
            .filter(|it| servers::serves(it));
        let gone = all.filter(|write| !serving.clone().any(|host| write.is_in_tree_of(host)));
        let id = self
            .writes
            .id_of(&gone.max_by_key(|it| it.was_confirmed)?.record);
        self.loss_of(&self.writes.state(id, &mut LogIndex::default()))
    }

    /// `None` unless the write was proposed and is gone.
    pub fn loss_of(self, write: &WriteState) -> Option<Answer> {
        let (gone, record) = (write.fate.gone()?, write.record.as_ref()?);
        let proposed = write.proposed_in.unwrap_or(0);
        let decided = match gone {
            Gone::Overruled { leader, epoch } => self.writes.established_in(leader, epoch),
            _ => None,
        };
        let question = Question::Gone(Arc::clone(record));
        let steps = [decided.map(|it| it - 1), proposed.checked_sub(1)];
        // Who has got such a write makes no difference.
        if decided.is_some_and(|it| it < proposed)
            && let Some(Server(old)) = self.timeline.index(proposed - 1)?.actor.end()
        {
            let mut answer = Answer::new(Wait::new(question, Need::History(gone), vec![]), steps);
            (answer.remarks).push(Remark::ProposedLate(old, record.zxid().epoch()));
            return Some(answer);
        }
        let world = decided.map_or_else(
            || self.writes.world().clone(),
            |it| self.timeline.world_at(it),
        );
        let mut hindrances = Vec::new();
        if matches!(gone, Gone::Overruled { .. } | Gone::NoDisk) {
            let then = self.writes.in_world(&world);
            let then = then.state(write.id, &mut LogIndex::default());
            for id in write.lists.voters() {
                let is_left_out = matches!(gone, Gone::Overruled { leader, .. }
                    if then.on(id).durable || then.on(id).is_held() && id != leader);
                let obstacle = if is_left_out {
                    Obstacle::LeftOut
                } else if self.has_got(id, record, proposed, &world) {
                    self.erasure(id, record, proposed..world.steps())
                } else {
                    Obstacle::Lacked(record.zxid())
                };
                hindrances.push(obstacle.at(id));
            }
        }
        if gone == Gone::Declared {
            hindrances.extend(self.backup_without(record, proposed));
        }
        let wait = Wait::new(question, Need::History(gone), hindrances);
        Some(Answer::new(wait, steps))
    }

    /// The first backup that was restored after `proposed` steps and ends before a record.
    fn backup_without(self, record: &Record, proposed: u64) -> Option<Hindrance> {
        let world = self.writes.world();
        let mut commands = actions::so_far(self.timeline, world).iter();
        commands.find_map(|recorded| match &*recorded.command {
            Command::Vault(VaultOrder::Restore(order)) if recorded.at_step >= proposed => {
                let backup = world.vault().get(&order.name)?;
                let end = Obstacle::BackedUpOnly(order.name.clone(), backup.zxid);
                (backup.zxid < record.zxid()).then(|| end.at(backup.source))
            }
            _ => None,
        })
    }

    /// Whether a record that was proposed after `proposed` steps has reached a server by `until`.
    fn has_got(self, id: ServerId, record: &Record, proposed: u64, until: &World) -> bool {
        let Some(first) = proposed.checked_sub(1) else {
            return true;
        };
        let mut walk = self.timeline.walk(first);
        while walk.at() < until.steps().min(first + FOLLOWED_STEPS)
            && let Some(step) = walk.next(self.timeline)
        {
            let proposes = step.id.0 == first && step.actor.end().is_none_or(|it| it == Server(id));
            let receives = step.id.0 > first
                && matches!(&step.cause, Cause::Delivered(it) if it.to == Server(id)
                    && it.payload.word() == "proposal"
                    && it.payload.zxid() == Some(record.zxid()));
            if proposes || receives {
                return !walk.world().host(id).disk.is_full();
            }
        }
        // It may also have come in a snapshot, or later than it was followed.
        let mut damage = actions::so_far(self.timeline, until).iter().filter(|it| {
            it.at_step > first
                && it.command.server() == Some(id)
                && it.command.class().damage().is_some()
        });
        damage.any(|it| {
            let before = self.timeline.world_at(it.at_step);
            self.place(id, record, &before).is_held()
        })
    }

    /// What has taken a write from a server that had it at some time in `steps`.
    fn erasure(self, id: ServerId, record: &Record, steps: Range<u64>) -> Obstacle {
        let is_damaged = self.timeline.recording().commands.iter().any(|it| {
            steps.contains(&it.at_step)
                && it.command.server() == Some(id)
                && it.command.class().damage().is_some()
        });
        let mut stops = (steps.start.saturating_sub(1)..steps.end)
            .filter(|step| !is_damaged && self.timeline.index(*step).is_some_and(|it| it.died))
            .map(|step| self.timeline.world_at(step + 1));
        match stops.find(|it| !it.host(id).is_up()) {
            // A copy that has outlived a crash was cut off later, by a leader that lacked it.
            Some(first) if self.place(id, record, &first).durable => Obstacle::LeftOut,
            _ => Obstacle::LostCopy,
        }
    }

    fn place(self, id: ServerId, record: &Record, world: &World) -> WriteOnServer {
        let (then, write) = (self.writes.in_world(world), self.writes.id_of(record));
        then.place(id, write, record.zxid(), &mut LogIndex::default())
    }
}
