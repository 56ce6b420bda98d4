//! The outline of a run: its activities, called episodes, and the phases that each has reached.
//!
//! The outline is recorded step by step, and every entry carries the number of steps after which
//! it holds. So the outline of a moment depends only on its past, and a fork keeps a prefix of it.
//!
//! A phase may be absent, but it never returns. If an election has to start over, the next attempt
//! is an episode of its own.

mod episode;
mod leaders;
mod operations;
mod requests;

use litemap::LiteMap;
use zablab_sim::history::Timeline;
use zablab_sim::history::classify::is_background;
use zablab_sim::world::{Cause, Step, World};
use zablab_store::base::{ClientId, StepId, StepLog};
use zablab_store::model::Zxid;

use self::episode::EpisodeChange;
pub use self::episode::{
    Episode, EpisodeEnding, EpisodeKind, EpisodePhase, EpisodeState, OtherEvent,
};
pub(crate) use self::requests::entry_of;

/// At most this many consecutive writes are shown phase by phase. The later ones repeat them.
pub(crate) const WRITES_IN_DETAIL: u32 = 4;
/// An attempt repeats a loop once this many earlier ones went the same way.
const ATTEMPTS_IN_DETAIL: usize = 2;

/// The episodes of a run, which are identified by their index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Episodes {
    all: Vec<Episode>,
    /// The episode that a step belongs to. Heartbeats, and some other steps, belong to none.
    owners: Vec<(u64, usize)>,
    /// The episodes that enter a phase. One step can do that for several.
    entries: Vec<(u64, (usize, EpisodePhase))>,
    /// The steps of a failover in which a follower only tries once more.
    retries: Vec<(u64, usize)>,
    /// Whether an established leader has a quorum.
    led: Vec<(u64, bool)>,
    /// The episodes that have not ended, except for the clients' requests.
    open: Vec<usize>,
    /// The unanswered requests, by their places in the clients' histories.
    requests: LiteMap<(ClientId, u32), usize>,
    /// The episode of each zxid, which a later proposal can take over after a restore.
    numbered: LiteMap<Zxid, Option<usize>>,
    numberings: Vec<(u64, (Zxid, Option<usize>))>,
}

impl Episodes {
    /// Replays a whole run to build its outline.
    pub fn of(timeline: &Timeline) -> Self {
        let (mut episodes, mut walk) = (Self::default(), timeline.walk(0));
        while let Some(step) = walk.next(timeline) {
            if !is_background(&step) {
                episodes.note(&step, walk.world());
            }
        }
        episodes
    }

    /// Records a step that is no heartbeat. `world` is the state right after it.
    pub(crate) fn note(&mut self, step: &Step, world: &World) {
        let operation = self.note_operation(step, world);
        let election = self.note_leaders(step, world);
        let request = self.note_requests(step, world);
        let is_fault = super::interrupts(step);
        let owner = match (operation, election) {
            (Some(operation), _) => Some(operation),
            // A fault that begins a failover or its next attempt is no episode of its own.
            (None, Some(election)) if is_fault && self.all[election].begins == step.id.0 => {
                Some(election)
            }
            _ if is_fault => self.note_other(step).or(request),
            _ if step.before.map(|it| it.role) != step.after.map(|it| it.role) => {
                election.or(request)
            }
            _ => request.or(election),
        };
        self.owners.extend(owner.map(|id| (step.id.0 + 1, id)));
    }

    /// The outline of the first `steps` steps, for a fork.
    #[must_use]
    pub fn before(&self, steps: u64) -> Self {
        let mut kept = Self {
            owners: self.owners.up_to(steps).to_vec(),
            entries: self.entries.up_to(steps).to_vec(),
            numberings: self.numberings.up_to(steps).to_vec(),
            retries: self.retries.up_to(steps).to_vec(),
            led: self.led.up_to(steps).to_vec(),
            ..Self::default()
        };
        for (id, episode) in self.begun(steps).iter().enumerate() {
            let state = episode.at(steps);
            match (state.ending, episode.request) {
                (Some(_), _) => {}
                (None, Some(request)) => _ = kept.requests.insert(request, id),
                (None, None) => kept.open.push(id),
            }
            kept.all.push(episode.before(steps));
        }
        for (_, (zxid, id)) in &kept.numberings {
            kept.numbered.insert(*zxid, *id);
        }
        kept
    }

    pub fn all(&self) -> &[Episode] {
        &self.all
    }

    /// The episodes that have begun within the first `steps` steps.
    pub fn begun(&self, steps: u64) -> &[Episode] {
        &self.all[..self.all.partition_point(|it| it.begins < steps)]
    }

    pub fn owner(&self, step: StepId) -> Option<usize> {
        let (steps, id) = self.owners.up_to(step.0 + 1).last()?;
        (*steps == step.0 + 1).then_some(*id)
    }

    /// The episodes that enter a phase in this step, each with that phase.
    pub(crate) fn entered(&self, step: StepId) -> impl Iterator<Item = (usize, EpisodePhase)> {
        let entries = self.entries.up_to(step.0 + 1).beyond(step.0);
        entries.iter().map(|(_, entry)| *entry)
    }

    /// Whether a phase begins in this step, of an episode that is no repetition.
    pub(crate) fn begins_phase(&self, step: StepId) -> bool {
        self.entered(step)
            .any(|(id, _)| self.all[id].nth_write <= WRITES_IN_DETAIL && !self.is_repetition(id))
    }

    /// The episode of the last step that has one, within the first `steps` steps.
    pub(crate) fn latest_owner(&self, steps: u64) -> Option<usize> {
        self.owners.up_to(steps).last().map(|(_, id)| *id)
    }

    /// The number of steps up to the last one that has an episode, within the first `steps` steps.
    pub(crate) fn active_until(&self, steps: u64) -> u64 {
        self.owners.up_to(steps).last().map_or(0, |(at, _)| *at)
    }

    /// Whether a follower only tries once more in this step, and the failover gets no further.
    pub(crate) fn is_retry(&self, step: StepId) -> bool {
        let steps = step.0 + 1;
        let last = self.retries.up_to(steps).last();
        last.is_some_and(|(at, _)| *at == steps) && self.entered(step).next().is_none()
    }

    /// The failover that has no established leader yet after `steps` steps.
    pub(crate) fn failover_at(&self, steps: u64) -> Option<usize> {
        if self.led.up_to(steps).last().is_some_and(|(_, led)| *led) {
            return None;
        }
        let begun = self.begun(steps);
        let id = begun.iter().rposition(|it| it.kind.elects())?;
        let state = begun[id].at(steps);
        (state.ending.is_none() && state.phase < Some(EpisodePhase::Broadcast)).then_some(id)
    }

    /// The writes that overlap with this one, as far as they have begun within `steps` steps.
    pub(crate) fn pipelined_with(&self, id: usize, steps: u64) -> impl Iterator<Item = usize> {
        let first = self.all[id].pipeline;
        let later = self.begun(steps).iter().enumerate().skip(first);
        let writes = later.filter(|(_, it)| it.kind == EpisodeKind::Write);
        writes
            .take_while(move |(_, it)| it.pipeline == first)
            .map(|(id, _)| id)
    }

    /// The number of steps in the set-up, which is the first election and the sessions. It is 0 if
    /// nothing follows them, because they are then all that there is to see.
    pub fn set_up(&self) -> u64 {
        let first = self.all.iter().find(|it| !it.kind.may_be_set_up());
        first.map_or(0, |it| it.begins)
    }

    /// Whether an episode only repeats earlier ones: an attempt in a loop, or a scheduled backup or
    /// trial after the first.
    pub fn is_repetition(&self, id: usize) -> bool {
        let (episode, earlier) = (&self.all[id], &self.all[..id]);
        if episode.is_ordered {
            return false;
        }
        let mut scheduled = earlier.iter().rev().filter(|it| !it.is_ordered);
        match episode.kind {
            EpisodeKind::Backup | EpisodeKind::Other(OtherEvent::Trial) => {
                scheduled.any(|it| it.kind == episode.kind)
            }
            kind if kind.elects() || kind == EpisodeKind::Rejoin => {
                let is_fault = |it: &Episode| it.is_ordered && !it.kind.is_request();
                let fault = earlier.iter().rposition(is_fault).unwrap_or(0);
                let since = earlier[fault..].iter().rev();
                let mut alike = since.filter(|it| episode.goes_like(it));
                alike.nth(ATTEMPTS_IN_DETAIL - 1).is_some()
            }
            _ => false,
        }
    }

    /// Whether an episode goes like an earlier one, on whichever servers. A few pipelined writes do
    /// not, because their overlap is what there is to see.
    pub(crate) fn follows_like(&self, id: usize, earlier: usize) -> bool {
        let (own, other) = (&self.all[id], &self.all[earlier]);
        let is_burst = || {
            self.pipelined_with(id, u64::MAX)
                .nth(WRITES_IN_DETAIL as usize)
                .is_some()
        };
        let course = |it: EpisodeState| (it.phase, it.syncs, it.ending);
        own.kind == other.kind
            && (own.pipeline != other.pipeline || is_burst())
            && !own.kind.elects()
            && course(own.now()) == course(other.now())
    }

    /// The episodes with which a script's chapters begin after `start` steps. Overlapping episodes
    /// share a chapter, and so do repetitions.
    pub(crate) fn chapter_heads(&self, start: u64) -> impl Iterator<Item = usize> {
        (0..self.all.len()).filter(move |id| {
            let episode = &self.all[*id];
            let mut earlier = self.all[..*id]
                .iter()
                .rev()
                .take_while(|it| it.begins >= start);
            let is_first = earlier.all(|it| it.kind == EpisodeKind::Session);
            let repeats = match episode.kind {
                EpisodeKind::Write => episode.nth_write > WRITES_IN_DETAIL + 1,
                EpisodeKind::Read => episode.nth_write > WRITES_IN_DETAIL,
                EpisodeKind::Session => return false,
                _ => false,
            };
            episode.begins >= start
                && (is_first || !(episode.overlaps || repeats || self.is_repetition(*id)))
        })
    }

    fn begin(&mut self, kind: EpisodeKind, step: &Step) -> usize {
        let id = self.add(kind, step);
        self.open.push(id);
        id
    }

    /// Adds an episode, which the caller lists as open or as a request.
    fn add(&mut self, kind: EpisodeKind, step: &Step) -> usize {
        let is_under_way = |id: &usize| self.all[*id].is_under_way();
        let mut earlier = self.all.iter().rev();
        let last = earlier.find(|it| it.kind != EpisodeKind::Session);
        let episode = Episode {
            overlaps: !self.requests.is_empty()
                || self.open.iter().any(is_under_way)
                || last.is_some_and(|it| it.time == step.at && kind != EpisodeKind::Rejoin),
            is_ordered: matches!(step.cause, Cause::Command(_)),
            pipeline: self.all.len(),
            ..Episode::new(kind, step)
        };
        self.all.push(episode);
        self.all.len() - 1
    }

    fn change(&mut self, id: usize, step: &Step, change: EpisodeChange) {
        self.all[id].record(step, change);
    }

    fn enter(&mut self, id: usize, step: &Step, phase: EpisodePhase) {
        let episode = &self.all[id];
        if episode.kind.phases().contains(&phase) && episode.now().phase < Some(phase) {
            self.entries.push((step.id.0 + 1, (id, phase)));
            self.change(id, step, EpisodeChange::Enters(phase));
        }
    }

    fn end(&mut self, id: usize, step: &Step, ending: EpisodeEnding) {
        self.change(id, step, EpisodeChange::Ends(ending));
        match self.all[id].request {
            Some(request) => _ = self.requests.remove(&request),
            None => self.open.retain(|open| *open != id),
        }
    }

    fn find_open(&self, is_wanted: impl Fn(&Episode) -> bool) -> Option<usize> {
        let mut open = self.open.iter().copied();
        open.rfind(|id| is_wanted(&self.all[*id]))
    }
}
