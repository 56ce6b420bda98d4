//! Leaves out the questions whose answers would surprise nobody.

use zablab_sim::check::Property;
use zablab_sim::protocol::zab::election::Criterion;

use super::{Explainer, Incidents};
use crate::facts::incidents::Incident;
use crate::facts::why::{
    Anomaly, Answer, DefeatReason, Hindrance, Need, Obstacle, Question, actions,
};

impl Explainer<'_> {
    /// Those of [`Self::answers`] that are offered to the reader.
    pub fn questions(self, since: u64) -> Vec<Answer> {
        let incidents = self.incidents(since);
        let all = self.answers_to(since, &incidents);
        let offered = all
            .iter()
            .filter(|it| self.is_offered(it, &all, &incidents));
        offered.cloned().collect()
    }

    fn is_offered(self, answer: &Answer, all: &[Answer], incidents: &Incidents) -> bool {
        let (wait, world) = (&answer.wait, self.writes.world());
        let mut asked = all.iter().map(|it| &it.wait.question);
        let is_recent = || {
            let elected = answer.steps[0].unwrap_or(0);
            !actions::has_fault(self.timeline, elected..world.steps())
        };
        match (&wait.question, &wait.need) {
            (Question::NotWon(_), _) => is_outvoted(answer) || is_recent(),
            (Question::Won(_), Need::BestVote(closest)) => {
                all.iter().any(is_outvoted)
                    || closest.is_some_and(|it| it.by != Criterion::Id) && is_recent()
            }
            // A server that has exited by itself is the only one that the reader has not stopped.
            (Question::NotServing(_), Need::Running(id)) => {
                let is_refusal = |it: &Question| match it {
                    Question::Restore {
                        server, is_undone, ..
                    } => server == id && !is_undone,
                    _ => false,
                };
                let mut obstacles = wait.hindrances.iter().map(|it| &it.obstacle);
                obstacles.any(|it| matches!(it, Obstacle::Halted(_))) && !asked.any(is_refusal)
            }
            (Question::Waiting(_) | Question::NoLeader | Question::NotServing(_), _) => {
                let is_repeating = |it: &Hindrance| it.obstacle == Obstacle::RepeatsVote;
                let mut recent =
                    (incidents.iter().rev()).take_while(|(_, it)| !matches!(it, Incident::Won(_)));
                let has_stalled = recent.any(|(_, incident)| {
                    matches!(incident, Incident::Stalled(it) if it.question == wait.question)
                });
                !wait.is_healthy(world) || has_stalled && wait.hindrances.iter().any(is_repeating)
            }
            // The lost write asks the same in the reader's own terms.
            (Question::Broken(Property::S9), _) => {
                let is_confirmed =
                    |it: &Incident| matches!(it, Incident::Discarded(write) if write.was_confirmed);
                !asked.any(|it| matches!(it, Question::Gone(_)))
                    || !incidents.iter().any(|(_, it)| is_confirmed(it))
            }
            _ => true,
        }
    }
}

/// Whether the highest id has lost by its vote, which stays a surprise after later faults.
fn is_outvoted(answer: &Answer) -> bool {
    matches!(&answer.wait.need, Need::Anomaly(anomaly)
        if matches!(**anomaly, Anomaly::Defeat(it) if it.reason != DefeatReason::Absent))
}
