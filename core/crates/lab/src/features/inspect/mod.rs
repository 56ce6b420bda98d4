//! The inspector, which explains the server, message or other object that the user has selected, and the other read-only panels.
//!
//! The inspector shows the current state of this object (the target), its recent history, and the actions that the user can take
//! on it, such as a crash. The history comes from a replay of the most recent steps. Each action is first tried on a copy of the
//! simulation, so that the inspector can show either the equivalent script line or why the action is not possible.
//!
//! Searching the history replays several hundred steps, so the result is cached, and during playback each new step is only
//! appended. The cache belongs to one target on one branch, and is dropped when either changes.

mod common_requests;
mod forecast;
pub(crate) mod panels;
pub(crate) mod short_menu;

use zablab_script::scenario::print;
use zablab_sim::history::{MessageTrace, Timeline};
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::{Actor, Command, Outcome, Step, World};
use zablab_store::base::{Order, ServerId};
use zablab_view::inspect::concern::{concerns, explains};
use zablab_view::inspect::{
    InspectContext, Inspection, MenuPage, Offer, Offers, Operation, PastChange, PastStep, Seen,
    offers,
};
use zablab_view::machines;
use zablab_view::writes::WriteState;
use zablab_view::{Target, Text};

use crate::base::commands::{dry_run, of_operation};
use crate::features::what_if::Fork;
use crate::playing::screen::Screen;
use crate::run::{Run, Shown, event};

/// How many of the most recent steps are searched for the history of the selected object.
const WINDOW: u64 = 768;
/// How many steps ahead are searched for the next one that concerns the selected object.
const AHEAD: u64 = 256;
/// For a transaction that is older than [`WINDOW`], how many steps after its commit are searched for its history.
const AROUND: u64 = 256;
/// The maximum number of lines in a history.
const HISTORY: usize = 14;
/// The maximum number of role-changing decisions that are listed for a server.
const DECISIONS: usize = 4;
/// The maximum number of steps in the causal chain of a step.
const CHAIN: usize = 8;

/// The cached history of the object that the user has selected (the target), such as a server or a message.
#[derive(Clone, Debug, Default)]
struct InspectCache {
    of: Option<(Target, Shown)>,
    /// The steps that concern the target, oldest first.
    history: Vec<PastStep>,
    /// If the target is a server, the decisions that changed its role, oldest first.
    decisions: Vec<(u64, ServerId, Decision)>,
    from: u64,
    /// The next step that concerns the target.
    next: Option<u64>,
    trace: Option<MessageTrace>,
    step: Option<Step>,
    /// The cached results of trying a command at an earlier step: the step, the command, and its script line or the reason
    /// why it was refused.
    trials: Vec<(u64, Command, Result<String, Text>)>,
}

/// Explains the object that the user has selected (the target), such as a server or a message, and builds its menu.
#[derive(Clone, Debug, Default)]
pub(crate) struct Inspector {
    cache: InspectCache,
}

/// What the inspector reads.
#[derive(Clone, Copy)]
pub(crate) struct InspectInput<'a> {
    pub(crate) run: &'a Run,
    pub(crate) screen: &'a Screen,
    pub(crate) is_playing: bool,
}

impl Inspector {
    pub(crate) fn explain(&mut self, source: InspectInput, target: &Target) -> Option<Inspection> {
        let cache = self.select(source, target);
        let mut found = source.look_at(target, cache, |look| Inspection::of(target, look))?;
        found.history = cache.history.iter().rev().cloned().collect();
        found.searched_from = cache.from;
        found.next = cache.next;
        source.judge_offers(&mut found.offers, cache);
        Some(found)
    }

    pub(crate) fn offers(&mut self, source: InspectInput, target: &Target) -> Vec<Offers> {
        let cache = self.select(source, target);
        let found = source.look_at(target, cache, |look| Some(offers::for_target(target, look)));
        let mut found = found.unwrap_or_default();
        source.judge_offers(&mut found, cache);
        found
    }

    /// Builds the menu of actions that the user can take on the selected object. With `checks`,
    /// each action is tried first, so that the menu can say why one is not possible. It is tried
    /// in `ahead` too, the world in which it would be performed if that is not the shown one.
    pub(crate) fn menu(
        &mut self,
        source: InspectInput,
        target: &Target,
        names: &[(String, Text)],
        checks: bool,
        ahead: Option<&World>,
    ) -> Option<MenuPage> {
        let (cache, mut trials) = (self.select(source, target), InspectCache::default());
        source.look_at(target, cache, |look| {
            let mut refusal = |it: &Operation| {
                let mut worlds = std::iter::once(look.world).chain(ahead).filter(|_| checks);
                worlds.find_map(|world| source.try_operation(world, it, &mut trials).err())
            };
            MenuPage::of(target, look, names, &mut refusal)
        })
    }

    fn select(&mut self, source: InspectInput, target: &Target) -> &mut InspectCache {
        self.cache = source.update(std::mem::take(&mut self.cache), target);
        &mut self.cache
    }
}

impl InspectInput<'_> {
    /// Only the offers with these ids, without searching the server's history, which is quick enough to do at every step.
    pub(crate) fn server_offers(&self, server: ServerId, ids: &[&str]) -> Option<Vec<Offer>> {
        machines::find(self.run.world()?, server)?;
        let (target, mut cache) = (Target::Server(server), InspectCache::default());
        let mut found = self.look_at(&target, &cache, |look| {
            Some(offers::for_target(&target, look))
        })?;
        for group in &mut found {
            group.all.retain(|it| ids.contains(&it.id.as_str()));
        }
        self.judge_offers(&mut found, &mut cache);
        Some(found.into_iter().flat_map(|it| it.all).collect())
    }

    fn look_at<R>(
        &self,
        target: &Target,
        cache: &InspectCache,
        make: impl FnOnce(&InspectContext<'_>) -> Option<R>,
    ) -> Option<R> {
        let branch = self.run.branch();
        let moment = branch.timeline.here()?;
        let (frame, write) = (self.screen.frame(), self.write_of(target));
        let look = InspectContext {
            world: &moment.world,
            frame,
            at: self.run.at(),
            trace: cache.trace.as_ref(),
            step: cache.step.as_ref().map(|step| Seen {
                step,
                sender: branch.timeline.index(step.id.0).and_then(|b| b.sender),
                before: before_on_line(&branch.timeline, step.id.0),
            }),
            write: write.as_ref(),
            decisions: &cache.decisions[cache.decisions.len().saturating_sub(DECISIONS)..],
        };
        make(&look)
    }

    /// Returns the write that the selected object refers to. A zxid can be used twice, for example after a disk is wiped, so a
    /// log entry is looked up in the log of its own server.
    fn write_of(&self, target: &Target) -> Option<WriteState> {
        let (server, zx) = match target {
            Target::Entry(server, zx) => (Some(*server), *zx),
            Target::Transaction(zx) => (None, *zx),
            _ => return None,
        };
        let world = self.run.world()?;
        let (writes, mut logs) = (self.run.branch().writes(world), self.screen.logs().clone());
        let server = server.filter(|id| machines::find(world, *id).is_some());
        let own = server.and_then(|server| writes.own(server, zx.into(), &mut logs));
        let id = own.map_or_else(|| writes.named_by(zx.into()), |own| own.id);
        Some(writes.state(id, &mut logs)).filter(|write| write.record.is_some())
    }

    /// Updates the cached history for the selected object `target` and the current step, and reuses what it can.
    fn update(&self, old: InspectCache, target: &Target) -> InspectCache {
        let shown = self.run.shown_moment();
        let same_run = |then: &Shown| (then.edition, then.branch) == (shown.edition, shown.branch);
        let same = old.of.as_ref();
        let same = same.filter(|(of, then)| of == target && same_run(then));
        let mut cache = match same.map(|(_, then)| then.step) {
            Some(step) if step == shown.step => return old,
            Some(step) if step + 1 == shown.step => self.after_step(old, target),
            Some(_) => InspectCache {
                trials: old.trials,
                ..self.searched(target)
            },
            None => self.searched(target),
        };
        cache.of = Some((target.clone(), shown));
        if let Target::Server(server) = target {
            cache.decisions = self.run.branch().index.decisions(*server, self.run.at());
        }
        cache
    }

    /// Adds the one step by which the run has advanced.
    fn after_step(&self, mut cache: InspectCache, target: &Target) -> InspectCache {
        let timeline = &self.run.branch().timeline;
        if let Some(moment) = timeline.here()
            && let Some(step) = &moment.step
        {
            cache.note(step, target, &moment.world);
        }
        if let Target::Message(id) = target {
            if cache.trace.as_ref().is_none_or(|p| p.end.is_none()) {
                cache.trace = timeline.message_trace(*id);
            }
            let own = own_steps(cache.trace.as_ref(), self.run.at());
            if own.len() != cache.history.len() {
                cache.history = self.past_steps(&own);
            }
        }
        if !self.is_playing && cache.next.is_none_or(|next| next < self.run.at()) {
            cache.next = self.next_step(&cache, target);
        }
        cache
    }

    fn searched(&self, target: &Target) -> InspectCache {
        let (timeline, at) = (&self.run.branch().timeline, self.run.at());
        let mut cache = InspectCache::default();
        match target {
            Target::Message(id) => {
                cache.trace = timeline.message_trace(*id);
                cache.history = self.past_steps(&own_steps(cache.trace.as_ref(), at));
            }
            Target::Step(number) => {
                let mut steps = timeline.steps(*number..number.saturating_add(1));
                if let Some(step) = steps.pop() {
                    cache.note_decisions(&step, target, timeline.world());
                    cache.history = self.past_steps(&chain(timeline, *number));
                    cache.step = Some(step);
                }
            }
            Target::Lamp(id) => {
                let invariant = self
                    .screen
                    .frame()
                    .lamps
                    .iter()
                    .find(|invariant| invariant.id == *id);
                if let Some(broken) = invariant.and_then(|it| it.broken.as_ref()) {
                    cache.history = self.past_steps(&broken.witness);
                }
            }
            _ => self.look_up(&mut cache, target),
        }
        cache.next = self.next_step(&cache, target);
        cache
    }

    /// Collects the target's history by replaying the most recent steps. For an older transaction, the steps around its commit
    /// are replayed too.
    fn look_up(&self, cache: &mut InspectCache, target: &Target) {
        let at = self.run.at();
        let recent = at.saturating_sub(WINDOW);
        let write = self.write_of(target);
        let steps = write.and_then(|it| Some((it.proposed_in? - 1, it.committed_in)));
        if let Some((first, committed)) = steps.filter(|(first, _)| *first < recent) {
            let end = committed.map_or(first, |steps| steps - 1) + AROUND;
            self.walk(cache, target, first, end.min(recent));
        }
        cache.from = recent;
        self.walk(cache, target, recent, at);
    }

    /// Finds the next step that involves the selected object `target`, within a limited distance.
    fn next_step(&self, cache: &InspectCache, target: &Target) -> Option<u64> {
        let (timeline, at) = (&self.run.branch().timeline, self.run.at());
        if let Some(trace) = &cache.trace {
            let own = own_steps(Some(trace), u64::MAX);
            return own.into_iter().find(|step| *step >= at);
        }
        if matches!(target, Target::Step(_) | Target::Lamp(_)) {
            return None;
        }
        let (world, mut found) = (timeline.world(), None);
        timeline.replay_from(at, &mut |step| {
            if concerns(step, target, world) {
                found = Some(step.id.0);
            }
            found.is_none() && step.id.0 < at + AHEAD
        });
        found
    }

    fn walk(&self, cache: &mut InspectCache, target: &Target, from: u64, end: u64) {
        if from >= end {
            return;
        }
        let world = self.run.branch().timeline.world();
        self.run.branch().timeline.replay_from(from, &mut |step| {
            if step.id.0 < end {
                cache.note(step, target, world);
            }
            step.id.0 + 1 < end
        });
    }

    /// Returns the entries that the inspector's history shows for these step numbers, in ascending order.
    fn past_steps(&self, numbers: &[u64]) -> Vec<PastStep> {
        let timeline = &self.run.branch().timeline;
        let mut wanted = numbers.to_vec();
        wanted.order();
        wanted.dedup();
        let steps = wanted
            .iter()
            .filter_map(|n| timeline.steps(*n..n + 1).pop());
        steps.map(|step| past(&step, timeline.world())).collect()
    }

    /// Tries each menu operation on a copy of the world, and fills in its script line or the reason why it is refused.
    fn judge_offers(&self, groups: &mut [Offers], cache: &mut InspectCache) {
        let Some(moment) = self.run.branch().timeline.here() else {
            return;
        };
        let offers = groups.iter_mut().flat_map(|group| &mut group.all);
        for offer in offers.filter(|offer| offer.refusal.is_none()) {
            match self.try_operation(&moment.world, &offer.operation, cache) {
                Ok(line) => offer.line = line,
                Err(why) => offer.refusal = Some(why),
            }
        }
    }

    fn try_operation(
        &self,
        world: &World,
        operation: &Operation,
        cache: &mut InspectCache,
    ) -> Result<String, Text> {
        match operation {
            Operation::WhatIf(change) => self.try_change(change, cache),
            operation => dry_run(
                world,
                &offers::with_client_sides(world, of_operation(world, operation)),
            ),
        }
    }

    fn try_change(&self, change: &PastChange, cache: &mut InspectCache) -> Result<String, Text> {
        let fork = Fork::of(self.run.branch(), change.clone())?;
        let Some(command) = fork.command else {
            return Ok(String::new());
        };
        if !matches!(change, PastChange::Done { .. }) {
            return Ok(print::command(&command));
        }
        let mut known = cache.trials.iter();
        if let Some((.., result)) = known.find(|(at, it, _)| *at == fork.after && *it == command) {
            return result.clone();
        }
        let then = self.run.branch().timeline.world_at(fork.after);
        let result = dry_run(&then, std::slice::from_ref(&command));
        cache.trials.push((fork.after, command, result.clone()));
        result
    }
}

impl InspectCache {
    fn note(&mut self, step: &Step, target: &Target, world: &World) {
        if !concerns(step, target, world) {
            return;
        }
        self.history.push(past(step, world));
        if self.history.len() > HISTORY {
            self.history.remove(0);
        }
        self.note_decisions(step, target, world);
    }

    fn note_decisions(&mut self, step: &Step, target: &Target, world: &World) {
        let Actor::Server(server) = step.actor else {
            return;
        };
        for outcome in &step.outcomes {
            if let Outcome::Effect(Effect::Decide(decision)) = outcome
                && explains(server, decision, target, world)
            {
                self.decisions.push((step.id.0, server, decision.clone()));
            }
        }
    }
}

fn past(step: &Step, world: &World) -> PastStep {
    PastStep {
        step: step.id.0,
        at_us: step.at.0,
        text: event(step, world).text,
    }
}

/// Returns the step in which a message was sent and the one in which it arrived or was lost, leaving out any from `at` onward.
fn own_steps(trace: Option<&MessageTrace>, at: u64) -> Vec<u64> {
    let Some(trace) = trace else {
        return Vec::new();
    };
    let end = trace.end.map(|(step, _)| step);
    let both = [Some(trace.sent), end].into_iter().flatten();
    both.filter(|step| *step < at).collect()
}

/// Returns the chain of steps that led to a step. The predecessor of a message delivery is the step that sent the message. For
/// any other step, it is the previous step of the same server or client.
fn chain(timeline: &Timeline, step: u64) -> Vec<u64> {
    let led_to = |here: &u64| {
        let sender = timeline.index(*here)?.sender;
        sender.or_else(|| before_on_line(timeline, *here))
    };
    let steps = std::iter::successors(led_to(&step), led_to);
    steps.take(CHAIN).collect()
}

/// Returns the previous step of the same server or client.
fn before_on_line(timeline: &Timeline, step: u64) -> Option<u64> {
    let actor = timeline.index(step)?.actor;
    let same = |at: &u64| timeline.index(*at).is_some_and(|it| it.actor == actor);
    (step.saturating_sub(WINDOW)..step).rfind(same)
}
