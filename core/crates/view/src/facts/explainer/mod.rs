//! Finds the questions that a moment raises, and the steps and commands behind their answers.

mod breaks;
mod past;

use zablab_sim::history::Timeline;
use zablab_sim::world::{End, World};

use self::breaks::Breaks;
use super::incidents::{FactTracker, Incident};
use super::why::{Answer, Need, Obstacle, Transit, Wait, actions};
use super::writes::Writes;

/// How far back the last step of a server or client, or a follower's departure, is looked for.
const SEARCHED_STEPS: u64 = 2_000;

/// Answers the questions of the moment that `writes` describes.
#[derive(Clone, Copy)]
pub struct Explainer<'a> {
    pub timeline: &'a Timeline,
    pub writes: &'a Writes<'a>,
}

impl Explainer<'_> {
    /// What waits now, and the newest event of each kind after `since` steps, by priority.
    pub fn answers(self, since: u64) -> Vec<Answer> {
        let ((incidents, breaks), waits) = (self.incidents(since), self.waits());
        // That a stopped server does not serve surprises nobody.
        let (plain, waits): (Vec<_>, Vec<_>) = waits
            .into_iter()
            .partition(|it| matches!(it.wait.need, Need::Running(_)));
        let mut all = Vec::from_iter(self.newest_loss(&incidents));
        all.extend(self.bad_answers(&incidents));
        all.extend(waits);
        all.extend(self.newest_victory(&incidents));
        // Followers may have left before `since`, which is often the repair of the fault.
        let world = self.writes.world();
        let start = world.steps().saturating_sub(SEARCHED_STEPS);
        let lacks_followers = |Answer { wait, .. }: &Answer| {
            !wait.question.is_of_past() && !wait.missing_followers(world).is_empty()
        };
        let earlier =
            (start < since && all.iter().any(lacks_followers)).then(|| self.incidents(start).1);
        for answer in &mut all {
            self.blame_breaks(answer, &breaks);
            self.blame_departures(answer, earlier.as_ref().unwrap_or(&breaks));
        }
        all.extend(plain);
        all
    }

    /// This replays nothing.
    pub fn waits(self) -> Vec<Answer> {
        let world = self.writes.world();
        Wait::all(world)
            .into_iter()
            .map(|it| self.answer(it, world))
            .collect()
    }

    /// Finds the steps and the commands behind what waits in `world`.
    fn answer(self, wait: Wait, world: &World) -> Answer {
        let actions = actions::behind(&wait.hindrances, self.timeline, world);
        let subject = wait
            .need
            .server()
            .map(End::Server)
            .or(wait.question.subject());
        let evidence = wait.hindrances.first().and_then(|it| match &it.obstacle {
            Obstacle::Message(_, message)
            | Obstacle::Cut {
                held: Some(message),
                ..
            } => Some(message.step.0),
            _ if it.obstacle.is_fault() => actions.first().map(|it| it.at_step),
            _ => self.last_step(it.party, world),
        });
        let mut obstacles = wait.hindrances.iter().map(|it| &it.obstacle);
        let has_fault = obstacles.any(|it| implies_fault(it, world))
            || !wait.missing_followers(world).is_empty();
        Answer {
            steps: [subject.and_then(|it| self.last_step(it, world)), evidence],
            is_cause_known: !wait.hindrances.is_empty() && (!actions.is_empty() || !has_fault),
            setting: None,
            scripted: Vec::new(),
            actions,
            wait,
        }
    }

    fn last_step(self, end: End, world: &World) -> Option<u64> {
        let is_own = |step: &u64| {
            self.timeline
                .index(*step)
                .is_some_and(|it| it.loud && it.actor.end() == Some(end))
        };
        (world.steps().saturating_sub(SEARCHED_STEPS)..world.steps()).rfind(is_own)
    }

    fn incidents(self, since: u64) -> (Vec<(u64, Incident)>, Breaks) {
        let (timeline, mut found, mut breaks) = (self.timeline, Vec::new(), Breaks::default());
        let mut walk = timeline.walk(since);
        while walk.at() < since && walk.next(timeline).is_some() {}
        let mut tracker = FactTracker::new(timeline, Some(self.writes.notes()), walk.world());
        breaks.note(&[], walk.world());
        while walk.at() < self.writes.world().steps()
            && let Some(step) = walk.next(timeline)
        {
            let incidents = tracker.pass(&step, walk.world()).incidents;
            breaks.note(&incidents, walk.world());
            found.extend(incidents.into_iter().map(|it| (step.id.0, it)));
        }
        (found, breaks)
    }
}

/// Whether an obstacle does not arise in a run without faults, even if the fault itself is over.
fn implies_fault(obstacle: &Obstacle, world: &World) -> bool {
    match obstacle {
        Obstacle::Disconnected | Obstacle::Behind | Obstacle::NewerEpoch => true,
        Obstacle::Message(Transit::Travelling, it) => {
            it.payload.word() != "snap" && it.due.since(it.sent) > world.delays().0.hi.times(2)
        }
        _ => obstacle.is_fault(),
    }
}
