//! Leaves out the questions whose answers would surprise nobody.

use zablab_sim::check::Property;
use zablab_sim::protocol::zab::election::Criterion;
use zablab_sim::world::{Client, RequestOutcome};
use zablab_store::base::Instant;

use super::{Explainer, Incidents};
use crate::facts::incidents::Incident;
use crate::facts::why::{
    Anomaly, Answer, DefeatReason, Hindrance, Need, Obstacle, Question, actions, is_retried,
};

/// A split can leave every client without an answer, and a few of them say it all.
const UNANSWERED_MAX: usize = 2;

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

    /// [`Self::questions`], and then those about writes that were lost or got no answer after
    /// `earliest` steps. A reader misses such a write only later, as after a repair.
    pub fn questions_with_losses(self, since: u64, earliest: u64) -> Vec<Answer> {
        let mut all = self.questions(since);
        let Some(start) = self.timeline.index(earliest).filter(|_| earliest < since) else {
            return all;
        };
        let has_loss = all
            .iter()
            .any(|it| matches!(it.wait.question, Question::Gone(_)));
        // Without a fault nothing is lost, which saves the replay.
        if !has_loss && actions::has_fault(self.timeline, 0..since) {
            // A broken guarantee is often only the later sign of such a loss.
            let is_sign = |it: &Answer| matches!(it.wait.question, Question::Broken(_));
            let place = all.iter().position(is_sign).unwrap_or(all.len());
            if let Some(loss) = self.newest_loss(&self.incidents(earliest)) {
                all.insert(place, loss);
            }
        }
        let clients = self.writes.world().clients().iter().rev();
        let open = clients.filter_map(|it| Some((it.id, unanswered_write(it, start.at)?)));
        for (client, entry) in open.take(UNANSWERED_MAX) {
            let is_asked = all.iter().any(|answer| {
                matches!(&answer.wait.question, Question::Unanswered(it, _) if it.client == client)
            });
            if !is_asked {
                all.extend(self.unanswered(client, entry));
            }
        }
        all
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

/// A client's newest write after `since` that got no answer, unless it has sent it again. A recipe
/// finds out by itself what became of its writes.
fn unanswered_write(client: &Client, since: Instant) -> Option<u32> {
    let history = &client.history;
    let entry = (0..history.len()).rfind(|entry| {
        let asked = &history[*entry];
        asked.request.is_write()
            && matches!(asked.outcome, RequestOutcome::Unknown { at } if at >= since)
    })?;
    let is_repeated =
        (entry + 1..history.len()).any(|it| is_retried(&history[entry], &history[it]));
    (!is_repeated && client.recipe().is_none()).then_some(entry as u32)
}

/// Whether the highest id has lost by its vote, which stays a surprise after later faults.
fn is_outvoted(answer: &Answer) -> bool {
    matches!(&answer.wait.need, Need::Anomaly(anomaly)
        if matches!(**anomaly, Anomaly::Defeat(it) if it.reason != DefeatReason::Absent))
}
