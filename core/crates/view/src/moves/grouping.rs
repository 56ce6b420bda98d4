//! Assigns steps to moves, which are groups of similar steps that one sentence describes. A step joins the newest move with the
//! same subject that is not before any of its causes, or else starts a new move.

use std::collections::{BTreeMap, VecDeque};

use super::facts::Facts;
use super::folding::{self, Focus, WAY_MAX};
use super::lists::ListsInStep;
use super::recovery::{self, Part};
use super::subject::{self, Reading, Subject, Subjects, Topic};
use super::{Kind, Move, Position, line, together};
use zablab_sim::history::classify;
use zablab_sim::protocol::Effect;
use zablab_sim::world::{Actor, Cause, Command, Outcome, Step, World};
use zablab_store::base::{ClientId, Duration, Instant, Order, StepId};
use zablab_store::model::Zxid;

/// A recovery is split into several moves only if that leaves at most `WAY_MAX` plus this many moves between two playback stops,
/// such as chapters.
const RECOVERY_ROOM: usize = 6;

/// Builds the moves of a run, one step at a time.
#[derive(Clone, Debug)]
pub(super) struct Grouping<'a> {
    focus: &'a Focus,
    subjects: Subjects,
    /// The step count at the last playback stop (such as a chapter), and the time of the step before that stop.
    stop: (u64, Option<Instant>),
    /// The time of the last step.
    now: Instant,
    drafts: Vec<Draft>,
    /// The index of the earliest move that a new step may join. A fault or a chapter separates the earlier moves from new steps.
    floor: usize,
    /// The move of each actor's last step.
    last_move: BTreeMap<Actor, usize>,
    /// Steps that get no move of their own. They are queued here, and later added to the first move that shows one of their
    /// effects.
    waiting: BTreeMap<Actor, VecDeque<Waiting>>,
    /// The move of each step that has one.
    places: BTreeMap<StepId, Place>,
    /// For each client, the last step in which a server closed its connection.
    closed_by: BTreeMap<ClientId, Origin>,
    /// The recovery parts of each step in which a server starts.
    recoveries: BTreeMap<StepId, Vec<Part>>,
}

/// A move whose steps are still being collected.
#[derive(Clone, Debug)]
pub(super) struct Draft {
    at: Instant,
    steps: Vec<StepId>,
    told: Vec<StepId>,
    kind: Kind,
    pub(super) subject: Subject,
    /// The write that the move's messages are about. Different writes get different moves, because a sentence that names several
    /// servers and writes must be true for every combination.
    write: Option<Zxid>,
    /// Whether this is the first move after a fault or a chapter.
    is_first: bool,
    /// If the move ends at a stop, such as a chapter, the step count of that stop.
    stop: Option<u64>,
    pub(super) facts: Facts,
}

impl Draft {
    /// Merges the following move into this one.
    pub(super) fn absorb(&mut self, later: Self) {
        self.steps.extend(later.steps);
        self.told.extend(later.told);
        self.facts.append(&later.facts);
        self.stop = later.stop;
    }

    /// Takes over the steps of a neighbouring move that is not shown.
    pub(super) fn take_steps(&mut self, other: Self) {
        self.steps.extend(other.steps);
        self.stop = self.stop.or(other.stop);
    }

    /// Whether the move is a fault, or shows the beginning of a step that ends in a fault.
    pub(super) const fn is_fault(&self) -> bool {
        matches!(self.kind, Kind::Fault | Kind::BeforeFault)
    }

    /// The topic under which the move can be merged with others, or `None` for a fault or a membership change, which are never
    /// merged.
    pub(super) fn topic(&self) -> Option<Topic> {
        self.subject
            .topic(&self.facts)
            .filter(|_| !self.is_fault() && self.facts.list_change.is_none())
    }

    /// If this move is caused by a timeout, returns an extra move to put before it, which shows the
    /// timeout running down.
    fn silence(&self) -> Option<Self> {
        let client = match self.subject {
            Subject::Expiry(client) => Some(client),
            _ => None,
        };
        (self.facts.timed_out || client.is_some()).then(|| Self {
            steps: Vec::new(),
            kind: Kind::Silence,
            subject: Subject::Silence(client),
            stop: None,
            ..self.clone()
        })
    }

    /// Returns one move per part of a recovery, to put before this move. This move's sentence then only reports the end of the
    /// recovery.
    fn split(&mut self, parts: Vec<Part>) -> Vec<Self> {
        if let (Subject::Recovered { zxid, .. }, false) = (&self.subject, parts.is_empty()) {
            self.subject = Subject::EndOfRecovery(*zxid);
        }
        let part = |it: Part| Self {
            steps: Vec::new(),
            kind: Kind::Recovery(it.what),
            subject: Subject::PartOfRecovery(it.line),
            stop: None,
            ..self.clone()
        };
        parts.into_iter().map(part).collect()
    }

    /// Whether the move `next` describes the same event on the same servers as this move, only for another write.
    fn continues_with(&self, next: &Self) -> bool {
        let are_writes = self.write.is_some() && next.write.is_some();
        (are_writes || matches!(self.subject, Subject::CatchUp(..)))
            && !next.is_first
            && !next.is_fault()
            && self.subject == next.subject
            && self.facts.is_like(&next.facts)
    }
}

#[derive(Clone, Copy, Debug)]
struct Place {
    index: usize,
    /// Whether the move's sentence describes this step. If so, the arrival of a message that the step sent must be described in a
    /// later move.
    is_told: bool,
}

#[derive(Clone, Copy, Debug)]
struct Waiting {
    step: StepId,
    origin: Option<Origin>,
}

/// The step of another server or client that caused a given step.
#[derive(Clone, Copy, Debug)]
enum Origin {
    /// The causing step sent the message that arrives, or closed this client's connection.
    Sent(Actor, StepId),
    /// The other actor opened or closed a connection. The exact step is not recorded, so all earlier steps of that actor count as
    /// causes.
    Signalled(Actor, StepId),
}

impl<'a> Grouping<'a> {
    /// Starts after `steps` steps.
    pub(super) fn new(steps: u64, focus: &'a Focus) -> Self {
        Self {
            focus,
            subjects: Subjects::default(),
            stop: (steps, None),
            now: Instant::ZERO,
            drafts: Vec::new(),
            floor: 0,
            last_move: BTreeMap::new(),
            waiting: BTreeMap::new(),
            places: BTreeMap::new(),
            closed_by: BTreeMap::new(),
            recoveries: BTreeMap::new(),
        }
    }

    /// Reads a step from before the span that is being grouped. The step only provides context and is added to no move.
    pub(super) fn skip(&mut self, step: &Step, lists: Option<&ListsInStep>, world: &World) {
        self.stop.1 = Some(step.at);
        if !classify::is_background(step) {
            self.subjects.read(step, lists, world, self.focus);
        }
    }

    /// Adds the next step of the run. `world` may be from that step or any later one.
    pub(super) fn add(&mut self, step: &Step, lists: Option<&ListsInStep>, world: &World) {
        self.now = step.at;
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
        let reading = self.subjects.read(step, lists, world, self.focus);
        if let (Reading::Interrupts(_), Some(subject)) = (&reading, subject::opening(step, world)) {
            let place = self.open(subject, Kind::BeforeFault, step.at);
            let earlier = self.take_all();
            self.put(earlier, place);
            self.tell(step, None, place);
        }
        let actor = acts(step, world);
        self.waiting.entry(actor).or_default().push_back(own);
        let (taken, place) = match reading {
            Reading::LeadsUp => return,
            Reading::Interrupts(subject) => {
                let place = self.open(subject, Kind::Fault, step.at);
                self.floor = place + 1;
                (self.take_all(), place)
            }
            Reading::Shows(subject) => {
                let (taken, earliest) = self.take_causes(actor, step.id);
                let write = match &step.cause {
                    Cause::Delivered(message) if subject.is_of_writes() => message.payload.zxid(),
                    _ => None,
                };
                let place = self.like((&subject, write), step.at, earliest, world);
                let place = place.unwrap_or_else(|| self.open(subject, Kind::Plain, step.at));
                self.drafts[place].write = write;
                (taken, place)
            }
        };
        self.put(taken, place);
        self.tell(step, lists, place);
        self.places.insert(
            step.id,
            Place {
                index: place,
                is_told: true,
            },
        );
    }

    /// Stores the recovery parts if a server starts in this step. `world` must be the state right
    /// after the step, because the parts are read from its disks.
    pub(super) fn note_recovery(&mut self, step: &Step, world: &World) {
        if let (Cause::Boot, Actor::Server(id), true) =
            (&step.cause, step.actor, self.focus.recoveries)
        {
            let parts = recovery::parts(world.host(id), world.config());
            self.recoveries.insert(step.id, parts);
        }
    }

    /// Marks a stop, such as a chapter. All queued steps go into the last move, and no later step may join an existing move. If
    /// there has been no move since the last stop, a move in which nothing happens is added, so that every stop has a move
    /// leading to it.
    pub(super) fn stop_at(&mut self, steps: u64) {
        let (last_stop, since) = self.stop;
        if steps <= last_stop {
            return;
        }
        if self.drafts.last().is_none_or(|it| it.stop.is_some()) {
            let since = since.unwrap_or(Instant::ZERO);
            self.open(Subject::Quiet(self.now.since(since)), Kind::Plain, self.now);
        }
        let (last, rest) = (self.drafts.len() - 1, self.take_all());
        self.put(rest, last);
        self.drafts[last].stop = Some(steps);
        self.floor = last + 1;
        self.stop = (steps, Some(self.now));
    }

    /// Returns the moves up to the last stop. Consecutive moves that differ only in their write are
    /// merged.
    pub(super) fn finish(mut self, world: &World) -> Vec<Move> {
        let (mut drafts, mut way) = (Vec::new(), Vec::<Draft>::new());
        for draft in self.drafts {
            let ends_way = draft.stop.is_some();
            match way.last_mut() {
                Some(last) if last.continues_with(&draft) => last.absorb(draft),
                // For a long transfer, only the latest progress is described.
                Some(last) if last.subject.goes_on_with(&draft.subject) => {
                    last.subject = draft.subject.clone();
                    last.absorb(draft);
                }
                Some(last)
                    if !self.focus.is_strict
                        && (last.at, last.kind) == (draft.at, draft.kind)
                        && let Some(subject) = together::joined(&last.subject, &draft.subject) =>
                {
                    last.subject = subject;
                    last.absorb(draft);
                }
                _ => way.push(draft),
            }
            if ends_way {
                let mut waited = Vec::new();
                let mut folded = folding::fold(std::mem::take(&mut way), self.focus);
                if !self.focus.is_strict {
                    folded = together::with_short_backups(folded);
                }
                let mut room = (WAY_MAX + RECOVERY_ROOM).saturating_sub(folded.len());
                for mut draft in folded {
                    let is_folded = matches!(draft.subject, Subject::Folded(_));
                    let kind = if is_folded { Kind::Folded } else { draft.kind };
                    // A leader that drops one follower after another gets only one move for the
                    // timeout.
                    let silence = draft
                        .silence()
                        .filter(|it| kind == Kind::Plain && it.facts.actors != waited);
                    waited = silence
                        .as_ref()
                        .map_or(waited, |it| it.facts.actors.clone());
                    drafts.extend(silence);
                    if let [step] = draft.told[..]
                        && let Some(parts) = self.recoveries.remove(&step)
                        && !is_folded
                        && (self.focus.is_strict || parts.len() <= room)
                    {
                        room = room.saturating_sub(parts.len());
                        drafts.extend(draft.split(parts));
                    }
                    drafts.push(Draft { kind, ..draft });
                }
            }
        }
        let positions = positions(&drafts);
        let done = |(mut draft, position): (Draft, Position)| {
            draft.steps.order();
            draft.told.order();
            Move {
                at: draft.at,
                position,
                line: line::of(&draft.subject, &draft.facts, world),
                steps: draft.steps,
                told: draft.told,
                kind: draft.kind,
            }
        };
        drafts.into_iter().zip(positions).map(done).collect()
    }

    fn open(&mut self, subject: Subject, kind: Kind, at: Instant) -> usize {
        self.drafts.push(Draft {
            at,
            steps: Vec::new(),
            told: Vec::new(),
            kind,
            subject,
            write: None,
            is_first: self.drafts.len() == self.floor,
            stop: None,
            facts: Facts::default(),
        });
        self.drafts.len() - 1
    }

    fn tell(&mut self, step: &Step, lists: Option<&ListsInStep>, place: usize) {
        self.drafts[place].told.push(step.id);
        self.drafts[place].facts.add(step);
        lists
            .into_iter()
            .for_each(|it| self.drafts[place].facts.add_lists(step, it));
    }

    /// Finds the newest move with this subject and write, from index `earliest` on. Old moves are
    /// not joined, or a late message would appear to be on time.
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

    /// Removes the step and all waiting steps that caused it from the queues. Returns them with the
    /// index of the earliest move that may contain them.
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

/// Computes the position of each move, which is right after the newest step that the move or an earlier one shows. If several
/// moves end at the same step, only the last gets that position. The others get positions inside the step, numbered by
/// `Position::part`.
fn positions(drafts: &[Draft]) -> Vec<Position> {
    let mut newest = 0;
    let end = |draft: &Draft| {
        let first_told = draft.told.iter().min();
        let own = draft.steps.iter().chain(first_told).map(|it| it.0 + 1);
        newest = own.chain(draft.stop).fold(newest, u64::max);
        newest
    };
    let ends: Vec<u64> = drafts.iter().map(end).collect();
    let mut last = Position::default();
    let position = |(at, draft): (usize, &Draft)| {
        let steps = ends[at] - 1;
        last = match draft.kind.is_part() || ends.get(at + 1) == Some(&ends[at]) {
            true if last.steps == steps => Position {
                steps,
                part: last.part + 1,
            },
            true => Position { steps, part: 1 },
            false => Position::after(ends[at]),
        };
        last
    };
    drafts.iter().enumerate().map(position).collect()
}

/// The server or client that a step belongs to when steps are ordered. A command to a client counts as a step of that client.
pub(crate) fn acts(step: &Step, world: &World) -> Actor {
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

/// The longest time between similar events when there is no fault: twice the time for a message and
/// an fsync.
fn spread(world: &World) -> Duration {
    let config = world.config();
    (config.latency.hi + config.fsync.hi).times(2)
}
