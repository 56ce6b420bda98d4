//! Explains why a server has won its election, and why the one with the highest id has not.

use super::{Explainer, Incidents};
use crate::facts::incidents::{Incident, Victory};
use crate::facts::servers::log_index::LogIndex;
use crate::facts::why::anomalies::{Anomaly, DefeatReason};
use crate::facts::why::{Answer, Need, Obstacle, Question, Wait, servers};

impl Explainer<'_> {
    /// The newest victory with its step, as long as the winner leads.
    fn standing_victory(self, incidents: &Incidents) -> Option<(u64, &Victory)> {
        let (step, victory) = incidents.iter().rev().find_map(|(step, it)| match it {
            Incident::Won(it) => Some((*step, it)),
            _ => None,
        })?;
        let leader = victory.leader;
        self.writes
            .world()
            .host(leader)
            .process
            .as_ref()
            .filter(|it| it.status().leader == Some(leader))?;
        Some((step, victory))
    }

    pub(super) fn newest_defeat(self, incidents: &Incidents) -> Option<Answer> {
        let (step, victory) = self.standing_victory(incidents)?;
        let defeat = victory.defeat?;
        let mut answer = Anomaly::Defeat(defeat).answer(None);
        if defeat.reason == DefeatReason::Absent {
            let world = &self.timeline.world_at(step);
            answer.wait.hindrances = servers::of_voter(world, defeat.loser, defeat.winner, true);
            answer = self.answer(answer.wait, world);
        }
        answer.steps[0] = Some(step);
        Some(answer)
    }

    pub(super) fn newest_victory(self, incidents: &Incidents) -> Option<Answer> {
        let (step, victory) = self.standing_victory(incidents)?;
        let leader = victory.leader;
        let world = &self.timeline.world_at(step);
        let absent = victory
            .absent
            .iter()
            .flat_map(|id| servers::of_voter(world, *id, leader, true));
        let mut answer = self.answer(
            Wait::new(
                Question::Won(leader),
                Need::BestVote(victory.closest),
                absent.collect(),
            ),
            world,
        );
        // A voter with a higher id would have won with an equal log, so it is named too.
        let best = world.host(leader).process.as_ref()?.initial_vote().zxid;
        let write = self
            .writes
            .state(self.writes.named_by(best), &mut LogIndex::default());
        for &id in world
            .ensemble()
            .voters
            .iter()
            .rev()
            .filter(|it| !victory.absent.contains(it))
        {
            let is_rival = id > leader || victory.closest.is_some_and(|it| it.worse.leader == id);
            let is_behind = world
                .host(id)
                .process
                .iter()
                .any(|it| it.initial_vote().zxid < best);
            if let Some(it) = write
                .record
                .as_deref()
                .zip(write.proposed_in)
                .filter(|_| is_rival && is_behind)
            {
                answer
                    .wait
                    .hindrances
                    .insert(0, Obstacle::Lacked(best).at(id));
                answer.steps[1] = it.1.checked_sub(1);
            }
        }
        answer.steps[0] = Some(step);
        Some(answer)
    }
}
