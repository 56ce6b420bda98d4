//! Which move a step joins: the newest one of its subject that does not come before any of its causes, or else a new one.

use std::collections::{BTreeMap, VecDeque};

use super::Move;
use super::line::{self, Facts};
use super::subject::{Reading, Subject, Subjects};
use zablab_sim::history::classify;
use zablab_sim::protocol::Effect;
use zablab_sim::world::{Actor, Cause, Command, Outcome, Step, World};
use zablab_store::base::{ClientId, Duration, Instant, Order, StepId};
use zablab_store::model::Zxid;

/// The moves of a run, made step by step.
#[derive(Clone, Debug, Default)]
pub struct Grouping {
    subjects: Subjects,
    drafts: Vec<Draft>,
    /// No later step may join a move before this one, because a fault or a chapter lies between them.
    floor: usize,
    /// The move of each actor's last step.
    last_move: BTreeMap<Actor, usize>,
    /// Steps without a move of their own, which wait for the first move that shows an effect of them.
    waiting: BTreeMap<Actor, VecDeque<Waiting>>,
    /// The move of each step that has one.
    places: BTreeMap<StepId, Place>,
    /// The last step of a server that closed the connection of each client.
    closed_by: BTreeMap<ClientId, Origin>,
}

#[derive(Clone, Debug)]
struct Draft {
    at: Instant,
    steps: Vec<StepId>,
    subject: Subject,
    /// The write that its messages are about. A line names servers and writes, so each of them must have had each of those.
    write: Option<Zxid>,
    /// It is the first move after a fault or a chapter.
    is_first: bool,
    facts: Facts,
}

impl Draft {
    /// True when the next move tells the same of the same servers for a further write.
    fn continues_with(&self, next: &Self) -> bool {
        let are_writes = self.write.is_some() && next.write.is_some();
        are_writes
            && !next.is_first
            && self.subject == next.subject
            && self.facts.is_like(&next.facts)
    }
}

#[derive(Clone, Copy, Debug)]
struct Place {
    index: usize,
    /// The line of the move tells of this step, so a line about one of its messages belongs to a later move.
    is_told: bool,
}

#[derive(Clone, Copy, Debug)]
struct Waiting {
    step: StepId,
    origin: Option<Origin>,
}

/// The step of another actor that a step follows from.
#[derive(Clone, Copy, Debug)]
enum Origin {
    /// It sent the message that arrives, or closed this client's connection.
    Sent(Actor, StepId),
    /// It opened or closed a connection. Which of its steps did is not recorded, so all earlier ones count.
    Signalled(Actor, StepId),
}

impl Grouping {
    /// Takes the next step of the run. `world` is a world of the same run at or after it.
    pub fn add(&mut self, step: &Step, world: &World) {
        if classify::is_background(step) {
            return;
        }
        for outcome in &step.outcomes {
            if let Outcome::Effect(Effect::CloseClient { client, .. }) = outcome {
                self.closed_by
                    .insert(*client, Origin::Sent(step.actor, step.id));
            }
        }
        let own = Waiting {
            step: step.id,
            origin: self.origin(step),
        };
        let actor = acts(step, world);
        self.waiting.entry(actor).or_default().push_back(own);
        let (subject, is_fault) = match self.subjects.read(step, world) {
            Reading::LeadsUp => return,
            Reading::Shows(subject) => (subject, false),
            Reading::Interrupts(subject) => (subject, true),
        };
        let (taken, earliest) = match is_fault {
            true => (self.take_all(), self.drafts.len()),
            false => self.take_causes(actor, step.id),
        };
        let write = match &step.cause {
            Cause::Delivered(message) if subject.is_of_writes() => message.payload.zxid(),
            _ => None,
        };
        let place = self.like((&subject, write), step.at, earliest, world);
        let place = place.unwrap_or_else(|| {
            self.drafts.push(Draft {
                at: step.at,
                steps: Vec::new(),
                subject,
                write,
                is_first: self.drafts.len() == self.floor,
                facts: Facts::default(),
            });
            self.drafts.len() - 1
        });
        self.drafts[place].facts.add(step);
        self.put(taken, place);
        self.places.insert(
            step.id,
            Place {
                index: place,
                is_told: true,
            },
        );
        if is_fault {
            self.floor = place + 1;
        }
    }

    /// Ends a chapter: the moves so far are the run so far, and no later step joins one of them.
    pub fn end_chapter(&mut self) {
        if let Some(last) = self.drafts.len().checked_sub(1) {
            let rest = self.take_all();
            self.put(rest, last);
            self.floor = last + 1;
        }
    }

    /// The moves. Those that follow each other and differ only in their write become one.
    pub fn finish(mut self, world: &World) -> Vec<Move> {
        self.end_chapter();
        self.drafts.dedup_by(|next, draft| {
            let continues = draft.continues_with(next);
            if continues {
                draft.steps.append(&mut next.steps);
                draft.facts.append(&next.facts);
            }
            continues
        });
        let done = |mut draft: Draft| {
            draft.steps.order();
            Move {
                at: draft.at,
                line: line::of(&draft.subject, &draft.facts, world),
                steps: draft.steps,
            }
        };
        self.drafts.into_iter().map(done).collect()
    }

    /// The newest move of that subject from `earliest` on. One that is long past is left alone, or a late message would
    /// seem to be on time.
    fn like(
        &self,
        (subject, write): (&Subject, Option<Zxid>),
        at: Instant,
        earliest: usize,
        world: &World,
    ) -> Option<usize> {
        if !subject.is_gathered() {
            return None;
        }
        let is_recent = |place: &usize| at <= self.drafts[*place].at + spread(world);
        let mut recent = (earliest..self.drafts.len()).rev().take_while(is_recent);
        recent.find(|place| {
            (&self.drafts[*place].subject, self.drafts[*place].write) == (subject, write)
        })
    }

    /// Takes the step and all waiting steps that led to it. Gives them with the first move in which they may stand.
    fn take_causes(&mut self, actor: Actor, step: StepId) -> (Vec<(Actor, StepId)>, usize) {
        let mut taken = Vec::new();
        let mut earliest = self.floor;
        let mut wanted = vec![(actor, step)];
        while let Some((actor, up_to)) = wanted.pop() {
            let queue = self.waiting.entry(actor).or_default();
            while let Some(waiting) = queue.pop_front_if(|it| it.step <= up_to) {
                taken.push((actor, waiting.step));
                earliest = earliest.max(self.last_move.get(&actor).copied().unwrap_or(0));
                let is_told = waiting.step == step;
                let (from, cause, first) = match waiting.origin {
                    Some(Origin::Sent(from, sent)) => {
                        let first = |it: &Place| it.index + usize::from(it.is_told && is_told);
                        (from, sent, self.places.get(&sent).map(first))
                    }
                    Some(Origin::Signalled(from, now)) => {
                        (from, now, self.last_move.get(&from).copied())
                    }
                    None => continue,
                };
                earliest = earliest.max(first.unwrap_or(0));
                wanted.push((from, cause));
            }
        }
        (taken, earliest)
    }

    fn origin(&self, step: &Step) -> Option<Origin> {
        match &step.cause {
            Cause::Delivered(message) | Cause::Dropped(message) | Cause::Passes(message) => {
                Some(Origin::Sent(message.from.into(), message.step))
            }
            Cause::Opened(peer) | Cause::Closed(peer) => {
                Some(Origin::Signalled(Actor::Server(*peer), step.id))
            }
            Cause::ClientDisconnected(client) if step.actor == Actor::Client(*client) => {
                self.closed_by.get(client).copied()
            }
            Cause::ClientDisconnected(client) => {
                Some(Origin::Signalled(Actor::Client(*client), step.id))
            }
            _ => None,
        }
    }

    fn take_all(&mut self) -> Vec<(Actor, StepId)> {
        let queues = std::mem::take(&mut self.waiting).into_iter();
        let steps =
            queues.flat_map(|(actor, queue)| queue.into_iter().map(move |it| (actor, it.step)));
        steps.collect()
    }

    fn put(&mut self, steps: Vec<(Actor, StepId)>, place: usize) {
        for (actor, step) in steps {
            self.drafts[place].steps.push(step);
            self.last_move.insert(actor, place);
            self.places.insert(
                step,
                Place {
                    index: place,
                    is_told: false,
                },
            );
        }
    }
}

/// What a script makes a client do stands in the order of that client's steps.
fn acts(step: &Step, world: &World) -> Actor {
    let Cause::Command(command) = &step.cause else {
        return step.actor;
    };
    match &**command {
        Command::Client { name, .. } | Command::Invoke { client: name, .. } => world
            .client_named(name)
            .map_or(step.actor, |client| Actor::Client(client.id)),
        _ => step.actor,
    }
}

/// How far apart like events are without any fault: a message and an fsync, there and back.
fn spread(world: &World) -> Duration {
    let config = world.config();
    (config.latency.hi + config.fsync.hi).times(2)
}
