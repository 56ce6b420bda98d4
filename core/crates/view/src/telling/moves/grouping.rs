//! Sorts the simulation's steps into moves. A move is a group of steps that playback shows at once and describes in one sentence.
//!
//! Each step has a `MoveSubject`, its kind of event, such as "an ACK reaches leader S3". The step joins the newest move with that
//! subject, unless this would show the step before one of its causes. Otherwise it starts a new move.

use std::collections::VecDeque;
use std::ops::Range;

use litemap::LiteMap;

use super::classifying::{self, StepDisplay, Subjects};
use super::facts::MoveFacts;
use super::folding::{Detail, Focus, Folding};
use super::incidents::{Importance, IncidentLog};
use super::lighting::Lighting;
use super::open_move::{OpenMove, positions};
use super::recovery::{self, RecoveryMove};
use super::repetition::FirstOfKind;
use super::restore::BackupReplay;
use super::subject::{FoldableActivity, MoveSubject};
use super::unplanned::{Unplanned, changes_tally};
use super::view_detail::{DiskWorkDetail, ViewDetail};
use super::{Emphasis, Move, MoveKind, MovePlace, MoveTopic, line, together};
use crate::facts::episodes::{EpisodePhase, Episodes};
use crate::facts::incidents::{Incident, StepFacts};
use crate::facts::servers::cover;
use crate::facts::{decisions, vault_events};
use crate::words::caption::{self, Caption};
use crate::words::rules::ComparedPromise;
use zablab_sim::history::classify;
use zablab_sim::protocol::{ClientPacket, Decision, Effect, Timer};
use zablab_sim::world::{Actor, Cause, Command, End, Outcome, Payload, Step, VaultEvent, World};
use zablab_store::base::{ClientId, Duration, Instant, Order, StepId};
use zablab_store::model::Zxid;

/// How many moves back a PROPOSAL is looked for, if the same one reaches another server late.
const LOOK_BACK: usize = 18;

/// Builds the moves of a run, one step at a time.
#[derive(Clone, Debug)]
pub(super) struct Grouping<'a> {
    focus: &'a Focus,
    episodes: &'a Episodes,
    /// The number of steps in the set-up of a script.
    set_up: u64,
    /// The number of steps before a script opens, which may hide more than its set-up.
    opening: u64,
    pictured: &'a [Range<u64>],
    view: ViewDetail,
    /// How much is shown of the present step.
    detail: Detail,
    subjects: Subjects,
    incidents: IncidentLog,
    /// The latest point at which playback stops, such as a chapter: the number of steps before that point, and the time of
    /// the step just before it.
    stop: (u64, Option<Instant>),
    /// The time of the last step.
    now: Instant,
    drafts: Vec<OpenMove>,
    /// The index of the earliest move that a new step may join. It advances at each fault and chapter, so that no move spans one.
    floor: usize,
    /// For each server or client, the index in `drafts` of the move that holds its last step.
    last_move: LiteMap<Actor, usize>,
    /// Steps that need no sentence of their own, such as sending a message. Each waits here until a move shows one of its
    /// effects, and then joins that move.
    waiting: LiteMap<Actor, VecDeque<WaitingStep>>,
    /// For each step that has been assigned to a move, which move that is.
    places: LiteMap<StepId, PlaceInMove>,
    /// For each client, the last step in which a server closed its connection.
    closed_by: LiteMap<ClientId, CausingStep>,
    /// The last call or reply of any client, if the view keeps their order.
    last_exchange: Option<CausingStep>,
    /// For each step in which a server starts, the stages of its recovery, such as loading a snapshot.
    recoveries: LiteMap<StepId, Vec<RecoveryMove>>,
    replays: LiteMap<StepId, BackupReplay>,
    follows_restore: bool,
    unplanned: Option<Unplanned<'a>>,
    /// Whether the steps have reached that part of the run.
    is_unplanned: bool,
    /// The last move after which the picture must be a state that the run really had.
    exact: Option<usize>,
    /// Whether a waiting step changes a tally, so that the next move must be exact.
    has_new_tally: bool,
    /// Whether the reader has given a command since the last move began.
    has_new_action: bool,
    /// The step of the reader's newest request.
    request: Option<Step>,
}

#[derive(Clone, Copy, Debug)]
struct PlaceInMove {
    index: usize,
    /// Whether the move's sentence describes this step. If so, and the step sends a message, only a later move may describe that
    /// message's arrival.
    is_told: bool,
}

#[derive(Clone, Copy, Debug)]
struct WaitingStep {
    step: StepId,
    origin: Option<CausingStep>,
    /// The call or reply that must not be shown later than this one.
    follows: Option<CausingStep>,
}

/// The step of another server or client that caused a given step.
#[derive(Clone, Copy, Debug)]
enum CausingStep {
    /// The causing step sent the message that arrives, or closed this client's connection.
    Sent(Actor, StepId),
    /// The other actor opened or closed a connection. The exact step is not recorded, so all earlier steps of that actor count as
    /// causes.
    Signalled(Actor, StepId),
    /// The step only has to come first, so both may be told in one move.
    Precedes(Actor, StepId),
}

impl<'a> Grouping<'a> {
    /// Starts grouping at the point in the run where `steps` steps have already happened.
    pub(super) fn new(
        (steps, set_up, opening): (u64, u64, u64),
        Emphasis {
            focus,
            episodes,
            pictured,
            view,
        }: Emphasis<'a>,
        unplanned: Option<Unplanned<'a>>,
    ) -> Self {
        Self {
            focus,
            episodes,
            set_up,
            opening,
            pictured,
            view,
            detail: Detail::Lesson,
            subjects: Subjects::default(),
            incidents: IncidentLog::default(),
            stop: (steps, None),
            now: Instant::ZERO,
            drafts: Vec::new(),
            floor: 0,
            last_move: LiteMap::new(),
            waiting: LiteMap::new(),
            places: LiteMap::new(),
            closed_by: LiteMap::new(),
            last_exchange: None,
            recoveries: LiteMap::new(),
            replays: LiteMap::new(),
            follows_restore: false,
            unplanned,
            is_unplanned: false,
            exact: None,
            has_new_tally: false,
            has_new_action: false,
            request: None,
        }
    }

    /// Reads a step from before the span that is being grouped. The step only provides context and is added to no move.
    pub(super) fn skip(&mut self, step: &Step, known: &StepFacts, world: &World) {
        self.stop.1 = Some(step.at);
        if !classify::is_background(step) {
            self.subjects.read(step, known, world, self.focus);
        }
    }

    /// Adds the next step of the run. `world` may be from that step or any later one.
    pub(super) fn add(&mut self, step: &Step, known: &StepFacts, world: &World) {
        self.now = step.at;
        self.is_unplanned = self.unplanned.is_some_and(|it| it.from <= step.id.0);
        self.detail = match self.unplanned.filter(|it| self.is_unplanned && !it.is_task) {
            None if self.pictured.iter().any(|it| it.contains(&step.id.0)) => Detail::Pictured,
            None => Detail::Lesson,
            Some(it) if step.id.0 < self.set_up.min(it.own_from) => Detail::SetUp,
            Some(_) => Detail::ByPhase,
        };
        let mut importance = Importance::Minor;
        match self.is_unplanned {
            true => importance = self.incidents.add(step, &known.incidents),
            false => self.incidents.add_planned(step, &known.incidents),
        }
        let copying = self.view.disk_of.filter(|it| {
            step.actor == Actor::Server(*it)
                && matches!(step.cause, Cause::Timer(Timer::SnapshotWalk))
        });
        if classify::is_background(step) && importance == Importance::Minor && copying.is_none() {
            return;
        }
        for outcome in &step.outcomes {
            if let Outcome::Effect(Effect::CloseClient { client, .. }) = outcome {
                self.closed_by
                    .insert(*client, CausingStep::Sent(step.actor, step.id));
            }
        }
        let actor = acts(step, world);
        let is_ordered = self.view.keeps_order_of_clients && is_call_or_reply(step);
        let exchange = is_ordered.then_some(CausingStep::Precedes(actor, step.id));
        let own = WaitingStep {
            step: step.id,
            origin: self.origin(step),
            follows: exchange.and_then(|it| self.last_exchange.replace(it)),
        };
        let focus = self.detail.focus(self.focus);
        let mut reading = self.subjects.read(step, known, world, focus);
        if self.is_unplanned {
            reading = self.read_unplanned(step, reading, known.broken_by.is_some(), world);
        } else if !self.focus.is_strict
            && self.detail == Detail::Lesson
            && matches!(&reading, StepDisplay::Shows(subject) if self.is_told_again(subject))
        {
            reading = StepDisplay::LeadsUp;
        }
        if let (StepDisplay::LeadsUp, Some(server)) = (&reading, copying) {
            let caption = Caption::TimerFired(server, Timer::SnapshotWalk);
            reading = StepDisplay::Shows(MoveSubject::Alone(caption));
        }
        if let (StepDisplay::Interrupts(_), Some(subject)) =
            (&reading, classifying::opening(step, world))
        {
            let place = self.open(subject, MoveKind::BeforeFault, step.at);
            let earlier = self.take_all();
            self.put(earlier, place);
            self.tell(step, place);
        }
        self.waiting.entry(actor).or_default().push_back(own);
        let (taken, place) = match reading {
            StepDisplay::LeadsUp => return,
            StepDisplay::Interrupts(subject) => {
                let place = self.open(subject, MoveKind::Fault, step.at);
                self.floor = place + 1;
                self.follows_restore =
                    vault_events(step).any(|it| matches!(it, VaultEvent::Restored { .. }));
                (self.take_all(), place)
            }
            StepDisplay::Shows(subject) => self.place(step, actor, subject, world),
        };
        self.has_new_tally = false;
        let facts = &mut self.drafts[place].facts;
        facts.is_decisive |=
            importance == Importance::Decisive || self.is_unplanned && known.broken_by.is_some();
        facts.has_incidents |= self.is_unplanned && self.incidents.needs_sentence(step.id);
        facts.add_known(step, known);
        // A lesson that cuts off a client is about its request, which the usual sentence names.
        facts.broken_by = known
            .broken_by
            .clone()
            .filter(|_| self.is_unplanned || step.before.is_some());
        self.put(taken, place);
        self.tell(step, place);
        self.places.insert(
            step.id,
            PlaceInMove {
                index: place,
                is_told: true,
            },
        );
    }

    /// Adapts how a step is shown to a run that the reader has made.
    fn read_unplanned(
        &mut self,
        step: &Step,
        reading: StepDisplay,
        breaks: bool,
        world: &World,
    ) -> StepDisplay {
        let subject = match &reading {
            StepDisplay::Shows(subject) => Some(subject),
            _ => None,
        };
        self.has_new_tally |= changes_tally(step, subject);
        self.has_new_action |= matches!(step.cause, Cause::Command(_));
        if matches!(&step.cause, Cause::Command(it) if matches!(**it, Command::Invoke { .. })) {
            self.request = Some(step.clone());
        }
        let has_incident = self.incidents.needs_sentence(step.id);
        match reading {
            StepDisplay::Interrupts(_) => reading,
            StepDisplay::Shows(MoveSubject::KeptVote)
                if self.detail == Detail::ByPhase && !has_incident && !breaks =>
            {
                StepDisplay::LeadsUp
            }
            // The sentence of the wait stands for the votes that change nothing.
            _ if self.incidents.is_stalled
                && !has_incident
                && matches!(
                    Vec::from_iter(decisions(step))[..],
                    [Decision::KeptVote { .. }]
                ) =>
            {
                StepDisplay::LeadsUp
            }
            _ if breaks && let Some(it) = caption::captions(step, world).pop() => {
                StepDisplay::Shows(MoveSubject::Alone(it))
            }
            StepDisplay::LeadsUp | StepDisplay::Shows(MoveSubject::Alone(Caption::Lost(_)))
                if has_incident =>
            {
                StepDisplay::Shows(MoveSubject::Incident)
            }
            StepDisplay::Shows(subject)
                if !has_incident
                    && !self.episodes.begins_phase(step.id)
                    && self.is_routine(&subject, step.at, world) =>
            {
                StepDisplay::LeadsUp
            }
            _ => reading,
        }
    }

    fn enters(&self, step: &Step, phase: EpisodePhase) -> bool {
        self.episodes.entered(step.id).any(|(_, it)| it == phase)
    }

    /// Whether a move for this step would add nothing to the earlier moves.
    fn is_routine(&self, subject: &MoveSubject, at: Instant, world: &World) -> bool {
        match subject {
            MoveSubject::KeptVote | MoveSubject::QuorumOfVotes(_) | MoveSubject::Elected(_) => {
                let place = self.like((subject, None), at, self.floor, world);
                place.is_some_and(|it| it + 1 < self.drafts.len())
            }
            // After the commit, one more copy decides nothing.
            MoveSubject::Fsync(_, last) => {
                let commits = |it: &OpenMove| it.facts.committed.is_some_and(|it| it.1 >= *last);
                let place = self.like((subject, None), at, self.floor, world);
                place.is_some_and(|it| self.drafts[it..].iter().any(commits))
            }
            // A write ends with its answer, unless an ACK was held up.
            MoveSubject::LateAck(_) => self.drafts[self.floor..].last().is_some_and(|it| {
                matches!(it.subject, MoveSubject::Answer(_)) && at <= it.at + spread(world)
            }),
            _ => self.is_told_again(subject),
        }
    }

    /// Whether a server ignores an old vote or refuses a client, and a move since the last fault
    /// has said so already.
    fn is_told_again(&self, subject: &MoveSubject) -> bool {
        let ignores_vote = |it: &MoveSubject| {
            matches!(
                it,
                MoveSubject::Alone(Caption::Decided(_, Decision::IgnoredOldRound { .. }))
            )
        };
        let mut earlier = self.drafts[self.floor..].iter();
        match subject {
            _ if ignores_vote(subject) => earlier.any(|it| ignores_vote(&it.subject)),
            MoveSubject::Alone(Caption::Decided(_, Decision::RefusedStaleServer { .. })) => {
                earlier.any(|it| it.subject == *subject)
            }
            _ => false,
        }
    }

    /// Finds or opens the move that tells a step. Returns the steps that go there, and its index.
    fn place(
        &mut self,
        step: &Step,
        actor: Actor,
        subject: MoveSubject,
        world: &World,
    ) -> (Vec<(Actor, StepId)>, usize) {
        let (mut taken, after_causes) = self.take_causes(actor, step.id);
        let write = match &step.cause {
            Cause::Delivered(message) if subject.is_of_writes() => message.payload.zxid(),
            _ => None,
        };
        let is_exact = self.has_new_tally
            || self.has_new_action
            || self.is_unplanned && !self.incidents.of(step.id).is_empty();
        // Requests that are made at once, and that the same fault stops, are one action.
        self.has_new_action &= subject != MoveSubject::Incident
            || self
                .drafts
                .last()
                .is_none_or(|it| (&it.subject, it.at) != (&subject, step.at));
        let last = self.drafts.len().saturating_sub(1);
        let earliest = match self.exact {
            _ if self.has_new_action || self.is_unplanned && subject.is_counted_ack() => last + 1,
            _ if is_exact => last,
            // An exact move may grow only as long as no other move follows it.
            Some(exact) => last.min(exact + 1),
            None => 0,
        };
        let like = |earliest| self.like((&subject, write), step.at, earliest, world);
        let place = like(earliest.max(after_causes)).filter(|it| {
            let first = self.drafts[*it].told[0];
            // Only the recovery of a single server can be shown phase by phase.
            let replays = |step: &Step| self.enters(step, EpisodePhase::Replay);
            let is_split = self.detail == Detail::ByPhase
                && self.shows_phases_of_recovery(*it)
                && (replays(step) || self.drafts[*it].facts.first.as_ref().is_some_and(replays));
            let is_own_start = matches!(subject, MoveSubject::Recovered { .. })
                && self.view.disk_of.is_some_and(|own| {
                    actor == Actor::Server(own)
                        || self.drafts[*it].facts.actors.contains(&End::Server(own))
                });
            !is_split
                && !is_own_start
                && (!self.is_unplanned || self.incidents.are_alike(first, step.id))
        });
        // A delayed PROPOSAL may come long after the others.
        let is_same = |it: &OpenMove| it.write == write && it.subject == subject;
        let is_late = || {
            matches!(subject, MoveSubject::Proposal(_))
                && self.drafts.iter().rev().take(LOOK_BACK).any(is_same)
        };
        let has_proposed = |it: &OpenMove| {
            it.facts.precedes_proposal
                && it
                    .facts
                    .writes()
                    .zip(write)
                    .is_some_and(|(all, zxid)| all.contains(zxid))
        };
        let follows_fsync = matches!(subject, MoveSubject::Proposal(_))
            && self.drafts.iter().rev().take(LOOK_BACK).any(has_proposed);
        let is_remainder = self.is_unplanned && place.is_none() && (like(0).is_some() || is_late());
        let place = place.unwrap_or_else(|| self.open(subject, MoveKind::Plain, step.at));
        self.drafts[place].facts.is_remainder |= is_remainder;
        self.drafts[place].facts.precedes_proposal |=
            matches!(step.cause, Cause::Synced { .. }) && self.enters(step, EpisodePhase::Proposal);
        self.drafts[place].write = write;
        self.drafts[place].facts.is_sending_told |= self.is_unplanned && follows_fsync;
        if is_exact || self.exact == Some(place) {
            self.exact = Some(place);
            taken.extend(self.take_all());
        }
        (taken, place)
    }

    /// Of the servers that start at one instant outside a lesson, only the first shows how.
    fn shows_phases_of_recovery(&self, place: usize) -> bool {
        let (earlier, draft) = (self.drafts[..place].last(), &self.drafts[place]);
        let is_further = earlier.is_some_and(|it| {
            it.at == draft.at && matches!(it.subject, MoveSubject::Recovered { .. })
        });
        draft.facts.detail != Detail::ByPhase
            || self.view.disk_work == DiskWorkDetail::EachPhase && !is_further
    }

    /// If the step begins a move, stores what that move needs to know about the other servers.
    /// `world` must be the state right after the step.
    pub(super) fn note_ensemble(&mut self, step: &Step, world: &World) {
        let Some(draft) = self.drafts.last_mut().filter(|it| it.told == [step.id]) else {
            return;
        };
        if !draft.facts.looking.is_empty() {
            draft.facts.sides = cover::groups(world);
        }
    }

    /// Stores what a leader compares in this step. `world` must be the state right after it.
    pub(super) fn note_promise(&mut self, step: &Step, world: &World) {
        if let Actor::Server(id) = step.actor
            && let Some(peer) = &world.host(id).process
            && let Some(promise) = ComparedPromise::of(step, peer)
            && let Some(place) = self.places.get(&step.id)
        {
            self.drafts[place.index].facts.promises.push(promise);
        }
    }

    /// If a server starts in this step, stores the stages of its recovery. They are read from the server's disk, so `world` must
    /// be the state right after the step.
    pub(super) fn note_recovery(&mut self, step: &Step, world: &World) {
        let (Cause::Boot, Actor::Server(id)) = (&step.cause, step.actor) else {
            return;
        };
        let is_subject = self.view.disk_of == Some(id) && self.detail != Detail::SetUp;
        if is_subject || self.view.disk_of.is_none() && self.detail.focus(self.focus).recoveries {
            let singly = match is_subject {
                true => recovery::SINGLY,
                false => self.detail.records_replayed_singly(),
            };
            let parts = recovery::parts(world.host(id), world.config(), singly);
            let meets_damage = parts.iter().any(|it| it.what.is_of_damage());
            let Some(place) = self.places.get(&step.id).map(|it| it.index) else {
                return;
            };
            self.drafts[place].facts.meets_damage |= meets_damage;
            if is_subject || meets_damage || self.shows_phases_of_recovery(place) {
                self.recoveries.insert(step.id, parts);
            }
        }
    }

    /// Stores what the sentences about a backup need from the vault. `world` must be the state
    /// right after the step, because the backup may be deleted later.
    pub(super) fn note_vault(&mut self, step: &Step, world: &World) {
        let has_parts =
            self.detail != Detail::ByPhase || self.view.disk_work == DiskWorkDetail::EachPhase;
        if has_parts && let Some(replay) = BackupReplay::of(step, world) {
            self.replays.insert(step.id, replay);
        }
        let backup = vault_events(step).find_map(|it| world.vault().get(it.backup()));
        if let Some((backup, draft)) = backup.zip(self.drafts.last_mut())
            && draft.told == [step.id]
        {
            draft.facts.parent_end = backup.manifest.follows_zxid;
            draft.facts.has_old_files = world
                .hosts()
                .iter()
                .all(|it| it.is_spare || it.disk.file("currentEpoch").is_some());
        }
    }

    /// Marks a point at which playback stops, such as a chapter. All waiting steps go into the last move, and later steps may
    /// only join new moves. If there has been no move since the previous stop, an idle move is added, so that every stop ends a
    /// move.
    pub(super) fn stop_at(&mut self, steps: u64) {
        let (last_stop, since) = self.stop;
        if steps <= last_stop {
            return;
        }
        // A pause can end right after a request. A task has its own text for that moment.
        if let Some(step) = self.request.take().filter(|it| it.id.0 + 1 == steps)
            && let Cause::Command(command) = &step.cause
            && self.has_new_action
            && self.unplanned.is_some_and(|it| !it.is_task)
        {
            let subject = MoveSubject::Alone(Caption::Command(command.clone()));
            let place = self.open(subject, MoveKind::Plain, step.at);
            self.tell(&step, place);
        }
        if self.drafts.last().is_none_or(|it| it.stop.is_some()) {
            let since = since.unwrap_or(Instant::ZERO);
            self.open(
                MoveSubject::Quiet(self.now.since(since)),
                MoveKind::Plain,
                self.now,
            );
        }
        let (last, rest) = (self.drafts.len() - 1, self.take_all());
        self.put(rest, last);
        self.drafts[last].stop = Some(steps);
        self.floor = last + 1;
        self.follows_restore = false;
        self.stop = (steps, Some(self.now));
    }

    /// Returns the moves up to the last stop. Consecutive moves that differ only in their write are
    /// merged.
    pub(super) fn finish(mut self, lighting: &Lighting, world: &World) -> Vec<Move> {
        let (mut drafts, mut way) = (Vec::<OpenMove>::new(), Vec::<OpenMove>::new());
        let own_from = self.unplanned.map_or(0, |it| it.own_from);
        let is_own = |draft: &OpenMove| draft.told.first().is_some_and(|it| it.0 >= own_from);
        let faults = self.drafts.iter().filter(|it| it.is_fault());
        let faults = Vec::from_iter(faults.filter_map(|it| Some(it.told.first()?.0)));
        let mut all = self.drafts.into_iter().peekable();
        while let Some(draft) = all.next() {
            // The reader's actions are folded one by one, so that none counts as a repetition.
            let ends_action = all.peek().is_some_and(|it| {
                it.begins_action && is_own(it) && !(draft.is_fault() && it.at == draft.at)
            });
            let ends_way = draft.stop.is_some() || ends_action;
            match way.last_mut() {
                Some(last)
                    if last.continues_with(&draft)
                        && (!draft.facts.is_unplanned
                            || self.incidents.are_alike(last.told[0], draft.told[0])) =>
                {
                    last.absorb(draft)
                }
                // For a long transfer, only the latest progress is described.
                Some(last) if last.subject.goes_on_with(&draft.subject) => {
                    if draft.facts.is_unplanned {
                        last.at = draft.at;
                    }
                    last.subject = draft.subject.clone();
                    last.absorb(draft);
                }
                // What an incident says may be false once the next server has had its turn.
                Some(last)
                    if !self.focus.is_strict
                        && !last.facts.has_incidents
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
                let is_scripted = way
                    .last()
                    .is_some_and(|it| it.facts.is_unplanned && !is_own(it));
                let way = std::mem::take(&mut way);
                let folding = Folding {
                    focus: self.focus,
                    episodes: self.episodes,
                    view: self.view,
                    spread: spread(world),
                    faults: &faults,
                    opening: is_scripted.then_some(self.opening),
                };
                let folded = folding.fold(way);
                let mut firsts = FirstOfKind::of(&folded);
                for mut draft in folded {
                    let repeats = !self.focus.is_strict && firsts.repeats(&draft, self.episodes);
                    let is_folded = matches!(draft.subject, MoveSubject::Folded(_));
                    let kind = if is_folded {
                        MoveKind::Folded
                    } else {
                        draft.kind
                    };
                    // If a leader times out several followers in a row, show the countdown only once.
                    let silence = draft.silence().filter(|it| {
                        kind == MoveKind::Plain
                            && it.facts.actors != waited
                            && !it.facts.is_remainder
                    });
                    waited = silence
                        .as_ref()
                        .map_or(waited, |it| it.facts.actors.clone());
                    let first_part = drafts.len();
                    drafts.extend(silence);
                    if let [step] = draft.told[..]
                        && let Some(parts) = self.recoveries.remove(&step)
                        && !is_folded
                        && !repeats
                    {
                        drafts.extend(draft.split(parts));
                    }
                    if let [step] = draft.told[..]
                        && let Some(replay) = self.replays.remove(&step)
                        && !draft
                            .episode
                            .is_some_and(|id| self.episodes.is_repetition(id))
                    {
                        drafts.extend(draft.replay(&replay, self.focus));
                    }
                    if let Some(part) = drafts.get_mut(first_part)
                        && draft.facts.is_unplanned
                    {
                        // The run stands just before the told step, so the picture must not lag.
                        let told = draft.told[0];
                        part.steps
                            .extend(draft.steps.extract_if(.., |it| *it < told));
                    }
                    drafts.push(OpenMove { kind, ..draft });
                }
            }
        }
        let positions = positions(&drafts);
        let mut moves = Vec::new();
        for (mut draft, position) in drafts.into_iter().zip(positions) {
            draft.steps.order();
            draft.told.order();
            let (phrase, incidents) = line::of(&draft, &self.incidents, world);
            // Of a folded election, the sentence tells only the end.
            if draft.subject == MoveSubject::Folded(FoldableActivity::Election)
                && incidents.iter().any(|it| matches!(it, Incident::Won(_)))
            {
                draft.at = draft.facts.until;
            }
            moves.push(Move {
                at: draft.at,
                position,
                kind: draft.kind,
                line: phrase.text(),
                phrase,
                rules: lighting.of(&draft),
                topic: MoveTopic::of(&draft.subject, &draft.facts, draft.kind, world),
                place: MovePlace::default(),
                incidents,
                steps: draft.steps,
                told: draft.told,
            });
        }
        moves
    }

    fn open(&mut self, subject: MoveSubject, kind: MoveKind, at: Instant) -> usize {
        let mut facts = MoveFacts::default();
        facts.follows_restore = self.follows_restore;
        (facts.is_unplanned, facts.detail) = (self.is_unplanned, self.detail);
        self.drafts.push(OpenMove {
            at,
            steps: Vec::new(),
            told: Vec::new(),
            kind,
            subject,
            write: None,
            episode: None,
            is_first: self.drafts.len() == self.floor,
            begins_action: std::mem::take(&mut self.has_new_action),
            stop: None,
            facts,
        });
        self.drafts.len() - 1
    }

    fn tell(&mut self, step: &Step, place: usize) {
        let episode = &mut self.drafts[place].episode;
        *episode = episode.or(self.episodes.owner(step.id));
        self.drafts[place].told.push(step.id);
        self.drafts[place].facts.add(step);
        self.drafts[place].facts.begins_phase |=
            self.detail == Detail::ByPhase && self.episodes.begins_phase(step.id);
        self.drafts[place].facts.is_sending_told |= self.incidents.has_told_sending(step);
    }

    /// Finds the newest move, at index `earliest` or later, with this subject and write. A move that began much earlier than
    /// `at` does not qualify, because a delayed message would then seem to arrive together with those that were on time.
    fn like(
        &self,
        (subject, write): (&MoveSubject, Option<Zxid>),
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

    /// Removes `step`, and all waiting steps that led to it, from `waiting`. Returns them, and the index of the earliest move
    /// that they can join without being shown before their causes.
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
                for cause in waiting.origin.into_iter().chain(waiting.follows) {
                    let (from, cause, first) = match cause {
                        CausingStep::Sent(from, sent) => {
                            let first =
                                |it: &PlaceInMove| it.index + usize::from(it.is_told && is_told);
                            (from, sent, self.places.get(&sent).map(first))
                        }
                        CausingStep::Signalled(from, now) => {
                            (from, now, self.last_move.get(&from).copied())
                        }
                        CausingStep::Precedes(from, earlier) => {
                            (from, earlier, self.places.get(&earlier).map(|it| it.index))
                        }
                    };
                    earliest = earliest.max(first.unwrap_or(0));
                    wanted.push((from, cause));
                }
            }
        }
        (taken, earliest)
    }

    fn origin(&self, step: &Step) -> Option<CausingStep> {
        match &step.cause {
            Cause::Delivered(message) | Cause::Dropped(message) | Cause::Passes(message) => {
                Some(CausingStep::Sent(message.from.into(), message.step))
            }
            Cause::Opened(peer) | Cause::Closed(peer) => {
                Some(CausingStep::Signalled(Actor::Server(*peer), step.id))
            }
            Cause::ClientDisconnected(client) if step.actor == Actor::Client(*client) => {
                self.closed_by.get(client).copied()
            }
            Cause::ClientDisconnected(client) => {
                Some(CausingStep::Signalled(Actor::Client(*client), step.id))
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
                PlaceInMove {
                    index: place,
                    is_told: false,
                },
            );
        }
    }
}

/// The server or client that this step belongs to. Grouping never reorders the steps of one server or client. A user's
/// command to a client counts as a step of that client.
pub(crate) fn acts(step: &Step, world: &World) -> Actor {
    let Cause::Command(command) = &step.cause else {
        return step.actor;
    };
    match &**command {
        Command::Client { name, .. }
        | Command::Invoke { client: name, .. }
        | Command::Outside { client: name, .. } => world
            .client_named(name)
            .map_or(step.actor, |client| Actor::Client(client.id)),
        _ => step.actor,
    }
}

/// Whether a client makes or sends a request in this step, or learns its outcome.
fn is_call_or_reply(step: &Step) -> bool {
    let is_call = matches!(&step.cause, Cause::Command(it) if it.client().is_some());
    is_call
        || step.outcomes.iter().any(|it| match it {
            Outcome::Sent(message) | Outcome::Lost(message) => {
                message.step == step.id
                    && matches!(
                        message.payload,
                        Payload::ToServer(ClientPacket::Request { .. })
                    )
            }
            Outcome::Told { .. } | Outcome::Unknown { .. } | Outcome::Expired { .. } => true,
            _ => false,
        })
}

/// How far apart in time the steps of one move may be: twice the sum of the longest message latency and the longest fsync.
fn spread(world: &World) -> Duration {
    let config = world.config();
    (config.latency.hi + config.fsync.hi).times(2)
}
