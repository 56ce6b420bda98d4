//! Gives each event a spot in a column.
//!
//! An event joins an earlier column with its subject if it can, and otherwise opens a new one. So a
//! late ACK or the last arrival of a broadcast stands with the others, although a later move tells
//! it. Four rules limit that. Each lane keeps the order of its events, a message arrives after it
//! was sent, nothing passes a fault or a wait, and calls and replies keep their real order across
//! all clients.

use std::sync::Arc;

use litemap::LiteMap;
use zablab_sim::world::{End, Message};
use zablab_store::base::{ClientId, Duration, Instant, Order, StepId};

use super::events::{Arrival, ArrivalWeight, Ending, Event};
use super::model::{
    Arrow, Band, Chart, ChartMove, Column, Detail, Fate, Lane, RequestBar, RequestEnd, Run, Sign,
    SignKind, Slot, Spot, Subject,
};
use super::subjects;
use crate::facts::episodes::EpisodeKind;
use crate::facts::incidents::MessageFault;
use crate::telling::moves::MovePosition;

/// How many of the newest columns an event may join, and how many of these in earlier moves.
const LOOK_BACK: (usize, usize) = (12, 4);
/// A column takes no further event once this slot is used, so that it fits on a phone.
const SLOTS_MAX: usize = 7;
/// A move with many columns keeps this many at either end.
const KEPT_COLUMNS: usize = 16;

/// A band with the index of its episode.
pub(super) type EpisodeBand = (usize, Band);

/// The number of a step, its time and its band.
type StepPlace = (u64, Instant, Option<EpisodeBand>);

/// The events of one step.
pub(super) struct StepEvents {
    pub(super) step: u64,
    pub(super) at: Instant,
    pub(super) band: Option<EpisodeBand>,
    /// Whether the move's sentence is about the step.
    pub(super) is_told: bool,
    pub(super) events: Vec<Event>,
}

/// What a move adds to the chart.
#[derive(Default)]
pub(super) struct MoveEvents {
    pub(super) steps: Vec<StepEvents>,
    pub(super) position: MovePosition,
    pub(super) band: Option<EpisodeBand>,
    pub(super) votes: usize,
    /// The time of the first step that the move's sentence is about.
    pub(super) at: Option<Instant>,
    /// The lanes that the move's sentence is about.
    pub(super) actors: Vec<Lane>,
}

/// The messages that one step sends to servers leave together, and so do those to clients.
type Departure = (StepId, bool);

const fn departure(message: &Message) -> Departure {
    (message.step, matches!(message.to, End::Client(_)))
}

#[derive(Default)]
struct LaneEnd {
    /// The spot of the lane's last event, and the step of that event.
    last: Spot,
    step: Option<u64>,
    /// The departures in later steps that have no event of their own. They get the left edge of the
    /// next column in which the lane takes part.
    unplaced: Vec<Departure>,
}

#[derive(Default)]
pub(super) struct Placer {
    chart: Chart,
    /// A longer time between two events is drawn as a break.
    longest_gap: Duration,
    now: Instant,
    /// The step whose events are being placed.
    step: StepPlace,
    /// The first column that the present move opens, and all those to which it has added something.
    first: usize,
    touched: Vec<usize>,
    /// No event joins a column before this one, which follows the newest wait or fault.
    floor: usize,
    /// The episode of the newest column.
    episode: Option<usize>,
    /// The spot of the newest cross, which the next one must not cover.
    last_loss: Spot,
    lanes: LiteMap<Lane, LaneEnd>,
    departures: LiteMap<Departure, Spot>,
    /// The index of the newest arrow of each message.
    arrows: LiteMap<u64, usize>,
    requests: LiteMap<(ClientId, u32), usize>,
    /// The spot of the last call or reply of any client.
    last_exchange: Spot,
}

impl Placer {
    pub(super) fn new(now: Instant, longest_gap: Duration) -> Self {
        let mut placer = Self {
            longest_gap,
            now,
            step: (0, now, None),
            ..Self::default()
        };
        placer.open(Subject::Start);
        placer
    }

    pub(super) fn finish(mut self) -> Chart {
        let mut lanes = Vec::from_iter(self.chart.columns.iter().flat_map(|it| it.lanes.clone()));
        self.chart.has_vault = lanes.contains(&Lane::Vault);
        lanes.retain(|it| matches!(it, Lane::Client(_)));
        lanes.order();
        lanes.dedup();
        self.chart.clients = lanes;
        self.chart
    }

    /// The first call is for the state before the first move.
    pub(super) fn add_move(&mut self, shown: MoveEvents) {
        let first = self.chart.moves.last().map_or(0, |it| it.end);
        self.first = first;
        let mut idle_votes = Vec::new();
        for it in shown.steps {
            self.step = (it.step, it.at, it.band.or(shown.band));
            for event in it.events {
                match event {
                    Event::IdleVote(vote) if it.is_told => idle_votes.push((self.step, vote)),
                    event => self.add(event),
                }
            }
        }
        if self.touched.is_empty() {
            let MovePosition { steps, part } = shown.position;
            let step = steps.saturating_sub(u64::from(part == 0));
            self.step = (step, shown.at.unwrap_or(self.now), shown.band);
            self.add_idle_move(idle_votes, &shown.actors);
        }
        let own = &mut self.chart.columns[first..];
        if let Some(last) = own.len().checked_sub(KEPT_COLUMNS)
            && last > 2 * KEPT_COLUMNS
        {
            let middle = &mut own[KEPT_COLUMNS..last];
            middle.iter_mut().for_each(|it| it.is_omitted = true);
        }
        self.touched.order();
        self.chart.moves.push(ChartMove {
            columns: std::mem::take(&mut self.touched),
            end: self.chart.columns.len(),
            position: shown.position,
            votes: shown.votes,
        });
    }

    /// Every move draws something, so that a reader who steps sees where its sentence belongs. For
    /// a timeout that runs down, that is the wait.
    fn add_idle_move(&mut self, votes: Vec<(StepPlace, Arc<Message>)>, actors: &[Lane]) {
        self.note_wait();
        for (step, message) in votes {
            self.step = step;
            let (subject, detail) = subjects::of_message(&message);
            self.arrive(Arrival {
                message,
                subject,
                detail,
                weight: ArrivalWeight::Minor,
            });
        }
        if self.touched.is_empty() {
            self.place(None, Subject::Other, Detail::None);
            for lane in actors {
                self.place(Some(*lane), Subject::Other, Detail::Lanes(vec![*lane]));
                self.show(*lane, SignKind::Dot);
            }
        }
    }

    fn add(&mut self, event: Event) {
        match event {
            Event::Sends(message) => {
                let lane = self.lanes.entry(message.from.into()).or_default();
                if lane.step == Some(self.step.0) {
                    self.departures
                        .entry(departure(&message))
                        .or_insert(lane.last);
                } else if lane.unplaced.last() != Some(&departure(&message)) {
                    lane.unplaced.push(departure(&message));
                }
            }
            Event::Arrives(arrival) => self.arrive(arrival),
            Event::IdleVote(_) => {}
            Event::Held(message, fault) => self.hold(message, fault),
            Event::Lost(message) => self.lose(message),
            Event::Acts(lane, subject, detail) => _ = self.place(lane, subject, detail),
            Event::Shows(lane, kind) => self.show(lane, kind),
            Event::Becomes(lane, look) => {
                let spot = match self.own_spot(lane) {
                    Some(spot) => spot,
                    None => self.advance(lane, self.newest()),
                };
                let looks = self.chart.looks.entry(lane).or_default();
                looks.push((
                    Spot {
                        of_move: self.chart.moves.len(),
                        ..spot
                    },
                    look,
                ));
            }
            Event::Sides(sides) => self.chart.sides.push((self.newest(), sides)),
            Event::Calls(client, entry, asked) => {
                let (subject, detail) = subjects::of_request(&asked.request);
                let lane = Lane::Client(client);
                let after = self.last(lane).max(self.last_exchange);
                let spot = match self.chart.moves.is_empty() {
                    true => Spot::default(),
                    false => self.find((&[subject], &detail), after, 0),
                };
                self.last_exchange = self.occupy(Some(lane), spot, detail);
                self.requests
                    .insert((client, entry), self.chart.requests.len());
                self.chart.requests.push(RequestBar {
                    client,
                    entry,
                    asked,
                    call: spot,
                    end: None,
                });
            }
            Event::Ends(ending) => self.end_request(ending),
            Event::Copies(from, to, action, detail) => {
                let subject = Subject::Action(action);
                // A file travels in many pieces, but has one arrow.
                let is_drawn = self.has_just(to, subject)
                    && self.has_just(from, subject)
                    && self.chart.columns[self.last(to).column].detail == detail;
                if !is_drawn {
                    let after = self.last(from).max(self.last(to));
                    let spot = self.find((&[subject], &detail), after, 1);
                    let start = self.advance(from, self.chart.entry(spot.column));
                    self.occupy(Some(to), spot, detail);
                    self.add_arrow(None, (from, to), start).end = Some((spot, Fate::Arrives));
                    self.make_room(from, start, spot);
                }
            }
        }
    }

    fn last(&self, lane: Lane) -> Spot {
        self.lanes.get(&lane).map(|it| it.last).unwrap_or_default()
    }

    /// The lane's last spot, if it is from the present step.
    fn own_spot(&self, lane: Lane) -> Option<Spot> {
        let own = self.lanes.get(&lane)?;
        (own.step == Some(self.step.0)).then_some(own.last)
    }

    /// Whether the lane's last event is in this move, and in a column with this subject.
    fn has_just(&self, lane: Lane, subject: Subject) -> bool {
        let column = self.last(lane).column;
        column >= self.floor.max(self.first) && self.chart.columns[column].subject == subject
    }

    /// The last slot of the last column.
    fn newest(&self) -> Spot {
        let column = self.chart.columns.len() - 1;
        let slot = self.chart.columns[column].slots.len() - 1;
        self.spot(column, slot)
    }

    const fn spot(&self, column: usize, slot: usize) -> Spot {
        Spot {
            column,
            slot,
            of_move: self.chart.moves.len(),
        }
    }

    /// The band of a new column. The phases of an episode never go back, although a straggler may
    /// belong to an earlier one.
    fn band(&mut self, subject: Subject) -> Option<Band> {
        let before = self.chart.columns.last().and_then(|it| it.band);
        let (episode, (kind, phase)) = match (subject, before) {
            (Subject::Wait(_) | Subject::NoAnswer, Some(_)) => return before,
            _ if subject.is_of_session() => return Some((EpisodeKind::Session, None)),
            _ => self.step.2?,
        };
        let is_same = self.episode.replace(episode) == Some(episode);
        let reached = before
            .filter(|it| is_same && it.0 == kind)
            .and_then(|it| it.1);
        let own = subject
            .phase()
            .filter(|it| kind.phases().contains(it))
            .or(phase);
        Some(match (kind, subject) {
            // A read is too short for two bands.
            (EpisodeKind::Read, _) => (kind, None),
            // A leader may answer before its followers hear of the commit, or have its own record
            // on disk before they get it.
            (EpisodeKind::Write, Subject::Packet("proposal" | "commit") | Subject::Reply(..)) => {
                (kind, own)
            }
            _ => (kind, own.max(reached)),
        })
    }

    fn open(&mut self, subject: Subject) -> usize {
        let band = self.band(subject);
        if matches!(
            subject,
            Subject::Wait(_) | Subject::Down(_) | Subject::Action(_)
        ) {
            self.floor = self.chart.columns.len();
        }
        self.touched.push(self.chart.columns.len());
        self.chart.columns.push(Column {
            subject,
            detail: Detail::None,
            band,
            of_move: self.chart.moves.len(),
            last_step: self.step.0,
            slots: vec![Slot::default()],
            lanes: Vec::new(),
            request: None,
            is_omitted: false,
        });
        self.chart.columns.len() - 1
    }

    fn note_wait(&mut self) {
        let at = self.step.1.max(self.now);
        let gap = at.since(std::mem::replace(&mut self.now, at));
        if gap > self.longest_gap {
            self.open(Subject::Wait(gap));
        }
    }

    /// The first free spot behind `after` in a column with one of `subjects`, or else in a new
    /// column with the first of them. Its slot is at least `least`.
    fn find(
        &mut self,
        (subjects, detail): (&[Subject], &Detail),
        after: Spot,
        least: usize,
    ) -> Spot {
        self.note_wait();
        let columns = &self.chart.columns;
        let earliest = match subjects[0].may_straggle() {
            true => self.first.saturating_sub(LOOK_BACK.1),
            false => self.first,
        };
        let first = (self.floor.max(after.column).max(earliest))
            .max(columns.len().saturating_sub(LOOK_BACK.0));
        let joined = (first..columns.len()).find_map(|index| {
            // Calls that follow each other at once share the left edge.
            let is_behind = index == after.column && (least, after.slot) != (0, 0);
            let (column, slot) = (
                &columns[index],
                if is_behind { after.slot + 1 } else { least },
            );
            // The heading of an earlier move must not tell what comes later.
            let fits = subjects.contains(&column.subject)
                && (index >= self.first && !matches!(detail, Detail::Files(..))
                    || column.detail.covers(detail));
            (fits && slot <= SLOTS_MAX).then_some((index, slot))
        });
        let (column, slot) = joined.unwrap_or_else(|| (self.open(subjects[0]), least));
        self.spot(column, slot)
    }

    /// Moves the end of a lane to `spot`, unless it is further on. Returns that end.
    fn advance(&mut self, lane: Lane, spot: Spot) -> Spot {
        let own = self.lanes.entry(lane).or_default();
        let entry = own.last.max(self.chart.entry(spot.column));
        for departure in own.unplaced.drain(..) {
            self.departures.insert(departure, entry);
        }
        own.last = own.last.max(spot);
        own.last
    }

    /// Records that an event of the present step is at `spot`.
    fn occupy(&mut self, lane: Option<Lane>, spot: Spot, detail: Detail) -> Spot {
        let spot = self.spot(spot.column, spot.slot);
        if !self
            .touched
            .iter()
            .rev()
            .take(2 * LOOK_BACK.0)
            .any(|it| *it == spot.column)
        {
            self.touched.push(spot.column);
        }
        let column = &mut self.chart.columns[spot.column];
        column.detail.add(detail);
        column.last_step = column.last_step.max(self.step.0);
        let slots = column.slots.len().max(spot.slot + 1);
        column.slots.resize(slots, Slot::default());
        if let Some(lane) = lane {
            self.take_part(lane, spot.column);
            self.advance(lane, spot);
            self.lanes.entry(lane).or_default().step = Some(self.step.0);
        }
        spot
    }

    fn take_part(&mut self, lane: Lane, column: usize) {
        let lanes = &mut self.chart.columns[column].lanes;
        if !lanes.contains(&lane) {
            lanes.push(lane);
        }
    }

    fn place(&mut self, lane: Option<Lane>, subject: Subject, detail: Detail) -> Spot {
        let mut after = lane.map_or(self.newest(), |it| self.last(it));
        if let Some(spot) = lane.and_then(|it| self.own_spot(it))
            && self.chart.columns[spot.column].subject == subject
        {
            return self.occupy(lane, spot, detail);
        }
        if subject == Subject::NoAnswer {
            after = after.max(self.last_exchange);
        }
        let spot = self.find((&[subject], &detail), after, 1);
        self.occupy(lane, spot, detail)
    }

    fn show(&mut self, lane: Lane, kind: SignKind) {
        let mut spot = match self.own_spot(lane) {
            Some(spot) => spot,
            None if self.chart.moves.is_empty() => Spot::default(),
            None => self.place(Some(lane), Subject::Other, Detail::Lanes(vec![lane])),
        };
        let slot = &self.chart.columns[spot.column].slots[spot.slot];
        let is_taken = slot
            .signs
            .iter()
            .any(|it| self.chart.signs[*it].lane == lane);
        // A value stands clear of the arrow that has brought it.
        if is_taken || spot.slot == 0 || matches!(kind, SignKind::Value(_)) {
            spot.slot += 1;
        }
        let spot = self.occupy(Some(lane), spot, Detail::None);
        let slot = &mut self.chart.columns[spot.column].slots[spot.slot];
        slot.signs.push(self.chart.signs.len());
        self.chart.signs.push(Sign {
            lane,
            spot,
            kind,
            step: self.step.0,
        });
    }

    /// The earliest spot at which a message can have left.
    fn sent_after(&self, message: &Message) -> Spot {
        let lane = self.lanes.get(&message.from.into());
        match self.departures.get(&departure(message)) {
            Some(spot) => *spot,
            // Otherwise it was sent before the first move.
            None => (lane.filter(|it| it.unplaced.contains(&departure(message))))
                .map_or(Spot::default(), |it| it.last),
        }
    }

    /// Where the arrow of a message begins that ends in `column`. It begins in that column if its
    /// sender has done nothing in between, so that it crosses no column of another kind.
    fn start(&mut self, message: &Message, column: usize) -> Spot {
        let (lane, key) = (Lane::from(message.from), departure(message));
        let is_unplaced = self
            .lanes
            .get(&lane)
            .is_some_and(|it| it.unplaced.contains(&key));
        let sent = self.sent_after(message);
        let can_wait = matches!(lane, Lane::Server(_))
            && sent == self.last(lane)
            && sent.column + 1 < column
            && sent.column > self.floor;
        if !is_unplaced && !can_wait {
            return sent;
        }
        let start = self.advance(lane, self.chart.entry(column));
        self.departures.insert(key, start);
        start
    }

    fn add_arrow(
        &mut self,
        message: Option<Arc<Message>>,
        (from, to): (Lane, Lane),
        start: Spot,
    ) -> &mut Arrow {
        let index = self.chart.arrows.len();
        if let Some(message) = &message {
            self.arrows.insert(message.id, index);
        }
        self.chart.arrows.push(Arrow {
            message,
            from,
            to,
            start,
            held: None,
            end: None,
            step: self.step.0,
            is_minor: false,
        });
        &mut self.chart.arrows[index]
    }

    fn arrow_of(&self, message: &Message) -> Option<&Arrow> {
        Some(&self.chart.arrows[*self.arrows.get(&message.id)?])
    }

    /// Ends the arrow of a message that was held up, or else adds one.
    fn end_arrow(&mut self, message: Arc<Message>, spot: Spot, fate: Fate) -> &mut Arrow {
        let (id, lanes) = (message.id, (message.from.into(), message.to.into()));
        let start = match self.arrow_of(&message).map(|it| (it.start, it.end)) {
            Some((start, None)) => start,
            // TCP sends again what a cut has stopped.
            Some((start, Some(_))) => {
                self.add_arrow(Some(message), lanes, start).held = Some((spot, MessageFault::Cut));
                start
            }
            None => {
                let start = self.start(&message, spot.column);
                self.add_arrow(Some(message), lanes, start).start
            }
        };
        self.make_room(lanes.0, start, spot);
        let arrow = &mut self.chart.arrows[self.arrows[&id]];
        (arrow.end, arrow.step) = (Some((spot, fate)), self.step.0);
        arrow
    }

    fn make_room(&mut self, sender: Lane, start: Spot, end: Spot) {
        self.take_part(sender, end.column);
        let is_next = end.slot == 1 || (start.column, start.slot + 1) == (end.column, end.slot);
        let run = &mut self.chart.columns[end.column].slots[end.slot].run;
        *run = (*run).max(if is_next { Run::Long } else { Run::Short });
    }

    fn arrive(&mut self, arrival: Arrival) {
        let (lane, message) = (Lane::from(arrival.message.to), arrival.message);
        let known = self.arrow_of(&message).map(|it| it.end);
        if matches!(known, Some(Some((_, Fate::Arrives)))) {
            self.place(Some(lane), arrival.subject, Detail::None);
            return;
        }
        if arrival.weight == ArrivalWeight::Cargo
            && known.is_none()
            && self.has_just(lane, arrival.subject)
        {
            self.occupy(Some(lane), self.last(lane), arrival.detail);
            return;
        }
        let mut after = self.last(lane).max(self.sent_after(&message));
        let mut subjects = vec![arrival.subject];
        if let (Subject::Reply(..), Lane::Client(client)) = (arrival.subject, lane) {
            after = after.max(self.last_exchange);
            subjects.extend(self.open_read(client));
        }
        let spot = self.find((&subjects, &arrival.detail), after, 1);
        let column = &self.chart.columns[spot.column];
        let is_quorum = |it: &usize| matches!(self.chart.signs[*it].kind, SignKind::Quorum(_));
        let mut earlier = column.slots.iter().take(spot.slot).flat_map(|it| &it.signs);
        // Each ACK of a write says itself whether it is late.
        let is_late = column.subject != Subject::Packet("ack") && earlier.any(is_quorum);
        self.occupy(Some(lane), spot, arrival.detail);
        let is_minor = is_late || arrival.weight == ArrivalWeight::Minor;
        self.end_arrow(message, spot, Fate::Arrives).is_minor = is_minor;
    }

    /// The subject of a client's last call, if that is a read. Its answer may share its column.
    fn open_read(&self, client: ClientId) -> Option<Subject> {
        let mut newest = self.chart.requests.iter().rev().take(LOOK_BACK.0);
        let request = &newest.find(|it| it.client == client)?.asked.request;
        (!request.is_write()).then(|| Subject::Request(request.word()))
    }

    fn hold(&mut self, message: Arc<Message>, fault: MessageFault) {
        if self.arrow_of(&message).is_some() {
            return;
        }
        if self.touched.is_empty() {
            let (subject, detail) = subjects::of_message(&message);
            self.place(None, subject, detail);
        }
        let known = self.newest();
        let start = self.start(&message, known.column);
        let lanes = (message.from.into(), message.to.into());
        self.add_arrow(Some(message), lanes, start).held = Some((known, fault));
    }

    fn lose(&mut self, message: Arc<Message>) {
        if self.arrow_of(&message).is_some_and(|it| it.end.is_some()) {
            return;
        }
        let (subject, detail) = subjects::of_message(&message);
        let mut after = self.sent_after(&message);
        if self.chart.columns[self.last_loss.column].subject == subject {
            after = after.max(self.last_loss);
        }
        let spot = self.find((&[subject], &detail), after, 1);
        self.last_loss = self.occupy(None, spot, detail);
        self.take_part(message.to.into(), spot.column);
        self.end_arrow(message, spot, Fate::Lost);
    }

    fn end_request(&mut self, ending: Ending) {
        let (client, entry, lane) = (ending.client, ending.entry, Lane::Client(ending.client));
        let spot = match self.own_spot(lane).filter(|it| *it >= self.last_exchange) {
            Some(spot) => spot,
            None => self.place(Some(lane), Subject::NoAnswer, Detail::None),
        };
        let spot = self.spot(spot.column, spot.slot);
        self.last_exchange = spot;
        let Some(&index) = self.requests.get(&(client, entry)) else {
            return;
        };
        let requests = &mut self.chart.requests;
        if requests[index].call.column == spot.column {
            self.chart.columns[spot.column].request = Some(index);
        }
        requests[index].end = Some(RequestEnd {
            spot,
            answered: ending.answered,
            freshness: ending.freshness,
            missed: ending.missed.and_then(|it| self.requests.get(&it).copied()),
        });
    }
}
