//! Finds the questions that a moment raises, and what the record says about each.

mod anomalies;
mod answers;
mod clients;
mod loss;
mod offer;
mod unanswered;
mod victory;

use zablab_sim::history::Timeline;
use zablab_sim::world::{End, World};

use super::incidents::{FactTracker, Incident};
use super::why::{Answer, Need, Obstacle, Wait, uncounted};
use super::writes::Writes;

/// How far back the last step of a server or client is looked for.
const SEARCHED_STEPS: u64 = 2_000;

/// Each incident with its step, oldest first.
type Incidents = [(u64, Incident)];

/// Answers the questions of the moment that `writes` describes.
#[derive(Clone, Copy)]
pub struct Explainer<'a> {
    pub timeline: &'a Timeline,
    pub writes: &'a Writes<'a>,
}

impl Explainer<'_> {
    /// What waits now, and the newest event of each kind after `since` steps, by priority.
    pub fn answers(self, since: u64) -> Vec<Answer> {
        self.answers_to(since, &self.incidents(since))
    }

    fn answers_to(self, since: u64, incidents: &Incidents) -> Vec<Answer> {
        let waits = self.waits();
        // That a stopped server does not serve surprises nobody.
        let (plain, waits): (Vec<_>, Vec<_>) = waits
            .into_iter()
            .partition(|it| matches!(it.wait.need, Need::Running(_)));
        let mut all = Vec::from_iter(self.newest_loss(incidents));
        all.extend(Self::breaches(incidents));
        all.extend(Self::newest_failed_restore(incidents));
        all.extend(self.failed_backups(since, incidents));
        all.extend(self.bad_answers(incidents));
        all.extend(self.of_clients(incidents, since));
        all.extend(waits);
        all.extend(self.newest_defeat(incidents));
        all.extend(self.newest_victory(incidents));
        all.extend(plain);
        self.add_refusals(&mut all, incidents);
        all
    }

    /// This replays nothing.
    pub fn waits(self) -> Vec<Answer> {
        let world = self.writes.world();
        let all = Wait::all(world)
            .into_iter()
            .map(|it| self.answer(it, world));
        all.chain(self.rivalry()).collect()
    }

    /// Finds the steps that show what waits in `world`.
    fn answer(self, wait: Wait, world: &World) -> Answer {
        let subject = wait
            .need
            .server()
            .map(End::Server)
            .or(wait.question.subject());
        let evidence = wait.told().first().and_then(|it| match &it.obstacle {
            Obstacle::Message(_, message)
            | Obstacle::Cut {
                held: Some(message),
                ..
            } => Some(message.step.0),
            Obstacle::Halted(_) => self.last_step(it.party, world),
            // The third sentence links to the command, if it was one that mattered.
            _ if it.obstacle.is_fault() => None,
            _ => self.last_step(it.party, world),
        });
        let counter = match wait.need {
            Need::Quorum { server, .. } => Some(server),
            Need::Election => world.ensemble().voters.first().copied(),
            _ => None,
        };
        let first = subject.and_then(|it| self.last_step(it, world));
        let mut answer = Answer::new(wait, [first, evidence]);
        (answer.remarks).extend(counter.and_then(|it| uncounted(world, it)));
        answer
    }

    fn last_step(self, end: End, world: &World) -> Option<u64> {
        let is_own = |step: &u64| {
            self.timeline
                .index(*step)
                .is_some_and(|it| it.loud && it.actor.end() == Some(end))
        };
        (world.steps().saturating_sub(SEARCHED_STEPS)..world.steps()).rfind(is_own)
    }

    fn incidents(self, since: u64) -> Vec<(u64, Incident)> {
        let (timeline, mut found) = (self.timeline, Vec::new());
        let mut walk = timeline.walk(since);
        while walk.at() < since && walk.next(timeline).is_some() {}
        let mut tracker = FactTracker::new(timeline, Some(self.writes.notes()), walk.world());
        while walk.at() < self.writes.world().steps()
            && let Some(step) = walk.next(timeline)
        {
            let incidents = tracker.pass(&step, walk.world()).incidents;
            found.extend(incidents.into_iter().map(|it| (step.id.0, it)));
        }
        found
    }
}
