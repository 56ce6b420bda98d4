//! Finds the waits that last. Waiting has no event of its own, so the state is looked at once per
//! tick, at a step that would otherwise say nothing.

use zablab_sim::history::Timeline;
use zablab_sim::history::classify::is_background;
use zablab_sim::protocol::Timer;
use zablab_sim::protocol::zab::state::Phase;
use zablab_sim::world::{Cause, Step, World};
use zablab_store::base::{Instant, ServerId};

use crate::facts::why::{Hindrance, Need, Obstacle, Purpose, Question, Wait, actions};

#[derive(Default)]
pub(super) struct Stalls {
    next_look: Instant,
    /// What waited at the last look.
    seen: Vec<(Wait, Progress)>,
    /// What has been reported, as long as its question stays open.
    told: Vec<Wait>,
}

/// How far a wait has got.
#[derive(PartialEq)]
struct Progress {
    server: Option<ServerId>,
    phase: Option<Phase>,
    purpose: Option<Purpose>,
}

impl Progress {
    fn of(wait: &Wait, world: &World) -> Self {
        let server = wait.need.server();
        let peer = server.and_then(|id| world.host(id).process.as_ref());
        Self {
            server,
            phase: peer.map(|it| it.status().phase),
            purpose: match wait.need {
                Need::Quorum { purpose, .. } => Some(purpose),
                _ => None,
            },
        }
    }
}

impl Stalls {
    /// The wait that is returned has only the hindrances that have lasted.
    pub(super) fn pass(&mut self, step: &Step, world: &World, timeline: &Timeline) -> Option<Wait> {
        let is_idle = is_background(step) || matches!(step.cause, Cause::Timer(Timer::Notify));
        if step.at < self.next_look || !is_idle {
            return None;
        }
        self.next_look = step.at + world.config().tick;
        let all = Wait::all(world);
        self.told
            .retain(|old| all.iter().any(|it| it.question == old.question));
        let is_news = |stall: &Wait| {
            let is_told = |it: &Hindrance| self.told.iter().any(|old| has(old, stall, it));
            !stall.hindrances.iter().all(is_told) && actions::has_fault(timeline, 0..world.steps())
        };
        let found = all
            .iter()
            .filter_map(|it| self.stall(it, world))
            .find(is_news);
        self.told.extend(found.clone());
        self.seen.clear();
        for wait in all {
            let progress = Progress::of(&wait, world);
            self.seen.push((wait, progress));
        }
        found
    }

    fn stall(&self, wait: &Wait, world: &World) -> Option<Wait> {
        // A stopped server and a timeout that runs down have their own sentences, and a client
        // without a server only shares the wait of the servers.
        if matches!(
            wait.need,
            Need::Running(_) | Need::Election | Need::Connection
        ) || matches!(wait.question, Question::NoMajority(_))
        {
            return None;
        }
        let progress = Progress::of(wait, world);
        let before = || self.seen.iter().filter(|(_, then)| *then == progress);
        let (routine, mut hindrances): (Vec<_>, Vec<_>) = (wait.told().into_iter())
            .filter(|it| before().any(|(old, _)| has(old, wait, it)))
            .partition(|it| it.obstacle.is_routine());
        // After a fault, the rare repetition of a vote can keep a quorum apart for seconds.
        if !wait.is_held_up_by(&hindrances, world) {
            let is_repetition = |it: &Hindrance| it.obstacle == Obstacle::RepeatsVote;
            hindrances.splice(..0, routine.into_iter().filter(is_repetition));
        }
        wait.is_held_up_by(&hindrances, world).then(|| Wait {
            hindrances,
            ..wait.clone()
        })
    }
}

/// Whether an earlier wait had this hindrance of `wait` too.
fn has(old: &Wait, wait: &Wait, hindrance: &Hindrance) -> bool {
    old.question == wait.question && old.hindrances.iter().any(|it| it.is_of_kind(hindrance))
}
