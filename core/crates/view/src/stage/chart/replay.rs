//! Builds a chart: replays the steps of a stage, and hands their events to the moves that show
//! them.

use std::ops::Range;

use litemap::LiteMap;
use zablab_sim::history::Timeline;
use zablab_sim::world::{Actor, Cause, RequestOutcome, Step, World};
use zablab_store::base::{Duration, StepId};

use super::events::{Event, EventReader};
use super::model::{Chart, Lane, SignKind, Subject, ValueAge, ZnodeValue};
use super::placing::{EpisodeBand, MoveEvents, Placer, StepEvents};
use crate::facts::episodes::Episodes;
use crate::facts::incidents::FactTracker;
use crate::facts::writes::{Notes, Writes};
use crate::stage::facts::sends::is_vote;
use crate::stage::story::Story;
use crate::telling::moves::{self, Move, MoveKind, MovePosition};
use crate::words::value;

/// No shorter time is drawn as a wait, however quick the network is.
const SHORTEST_WAIT: Duration = Duration::from_ms(100);
/// Live playback shows at least this many steps, if they fit.
const LIVE_STEPS: u64 = 96;

impl Chart {
    /// The chart of `moves`, which show the steps in `span`. A step that is in none of them goes to
    /// the move that passes it.
    pub(crate) fn of(
        (timeline, notes): (&Timeline, &Notes),
        span: &Range<u64>,
        moves: &[Move],
        story: &Story,
    ) -> Self {
        let episodes = notes.episodes();
        let mut walk = timeline.walk(span.start);
        while walk.at() < span.start && walk.next(timeline).is_some() {}
        let start = walk.world().clone();
        let (mut reader, initial) = EventReader::new(&start);
        let mut tracker = FactTracker::new(timeline, None, &start);
        let mut shown = ShownSteps::new(moves, span, episodes);
        while walk.at() < span.end
            && let Some(step) = walk.next(timeline)
        {
            let incidents = tracker.pass(&step, walk.world()).incidents;
            let writes = Writes::at(walk.world(), timeline.monitor(), notes);
            let events = reader.read(&step, &incidents, &writes);
            shown.add(&step, moves::acts(&step, walk.world()), events);
        }
        let mut all = shown.all;
        let events = [initial, open_calls(&start), initial_values(&start, &all)].concat();
        all[0].steps.push(StepEvents {
            step: u64::MAX,
            at: start.now(),
            band: None,
            is_told: false,
            events,
        });
        let (latency, fsync) = start.delays();
        let longest_gap = (latency.hi + fsync.hi).times(3).max(SHORTEST_WAIT);
        let mut placer = Placer::new(start.now(), longest_gap);
        all.into_iter().for_each(|it| placer.add_move(it));
        let set_up = MovePosition::after(moves::set_up(timeline, episodes));
        let set_up = moves.partition_point(|it| it.position <= set_up);
        let is_script = story.chapters.is_empty() && set_up < moves.len();
        Self {
            client_names: Vec::from_iter(
                timeline.world().clients().iter().map(|it| it.name.clone()),
            ),
            set_up: if is_script { set_up } else { 0 },
            ..placer.finish()
        }
    }

    /// The chart for live playback, whose one move `last` stands for many steps. It has the newest
    /// of them, and no move is tinted or animated.
    pub(crate) fn of_newest(run: (&Timeline, &Notes), last: &Move, story: &Story) -> Self {
        let end = last.position.steps;
        // The start moves in strides, so that successive pictures mostly agree on their columns.
        let start = end.saturating_sub(LIVE_STEPS) / LIVE_STEPS * LIVE_STEPS;
        let mut chart = Self::of(run, &(start..end), std::slice::from_ref(last), story);
        chart.moves[0].end = chart.columns.len();
        chart.moves[1].columns.clear();
        chart.is_live = true;
        chart
    }
}

/// Sorts the events of steps into moves.
struct ShownSteps<'a> {
    moves: &'a [Move],
    episodes: &'a Episodes,
    /// The first entry is for the state before the first move.
    all: Vec<MoveEvents>,
    move_of: LiteMap<StepId, usize>,
    /// The last move that has an event of each actor.
    last_move: LiteMap<Actor, usize>,
    /// The last move that has a call or a reply.
    last_exchange: usize,
}

impl<'a> ShownSteps<'a> {
    fn new(moves: &'a [Move], span: &Range<u64>, episodes: &'a Episodes) -> Self {
        let mut all = vec![MoveEvents {
            position: MovePosition::after(span.start),
            ..MoveEvents::default()
        }];
        let mut move_of = LiteMap::new();
        for (index, it) in (1..).zip(moves) {
            for step in &it.steps {
                move_of.insert(*step, index);
            }
            let place = it.place.own.or(it.place.shown);
            all.push(MoveEvents {
                position: it.position,
                band: place.map(|(id, phase)| (id, (episodes.all()[id].kind, phase))),
                ..MoveEvents::default()
            });
        }
        Self {
            moves,
            episodes,
            all,
            move_of,
            last_move: LiteMap::new(),
            last_exchange: 0,
        }
    }

    fn add(&mut self, step: &Step, actor: Actor, mut events: Vec<Event>) {
        if self.moves.is_empty() {
            return;
        }
        let passing = self
            .moves
            .partition_point(|it| it.position.steps <= step.id.0)
            + 1;
        let own = self.move_of.get(&step.id).copied();
        let mut index = own.unwrap_or(passing.min(self.moves.len()));
        // A step that takes several moves to show is told by each of them.
        let is_told = |index: usize| self.moves[index - 1].told.binary_search(&step.id).is_ok();
        for telling in (1..=index).rev().take_while(|it| is_told(*it)) {
            let shown = &mut self.all[telling];
            shown.at.get_or_insert(step.at);
            let lane = actor
                .end()
                .map(Lane::from)
                .filter(|it| !shown.actors.contains(it));
            shown.actors.extend(lane);
        }
        if events.is_empty() {
            return;
        }
        // The moves of another view may have put a reply before a call that really came first. The
        // chart then shows the later of the two, and all that follows from it, in a later move.
        let is_exchange = |it: &Event| matches!(it, Event::Calls(..) | Event::Ends(_));
        let has_exchange = events.iter().any(is_exchange);
        if let Cause::Delivered(message) | Cause::Dropped(message) = &step.cause {
            index = index.max(self.move_of.get(&message.step).copied().unwrap_or(0));
        }
        index = index.max(if has_exchange { self.last_exchange } else { 0 });
        if own.is_some() || events.iter().any(|it| !matches!(it, Event::Sends(_))) {
            index = index.max(self.last_move.get(&actor).copied().unwrap_or(0));
            self.last_move.insert(actor, index);
            self.move_of.insert(step.id, index);
        }
        if has_exchange {
            self.last_exchange = index;
        }
        let brings_vote = matches!(&step.cause, Cause::Delivered(it) if is_vote(it));
        self.all[index].votes += usize::from(brings_vote);
        let of = |index, events| StepEvents {
            step: step.id.0,
            at: step.at,
            band: self.band(step),
            is_told: is_told(index),
            events,
        };
        let is_split =
            index > 1 && self.moves[index - 2].kind == MoveKind::BeforeFault && is_told(index - 1);
        let is_fault = |it: &Event| matches!(it, Event::Acts(_, Subject::Down(_), _));
        let fault = events.iter().position(is_fault).filter(|_| is_split);
        // The step belongs to the episode of the fault, but what comes before the fault does not.
        let before = fault.map(|fault| StepEvents {
            band: None,
            ..of(index - 1, events.drain(..fault).collect())
        });
        let rest = of(index, events);
        self.all[index - 1].steps.extend(before);
        self.all[index].steps.push(rest);
    }

    fn band(&self, step: &Step) -> Option<EpisodeBand> {
        let id = self.episodes.owner(step.id)?;
        let episode = &self.episodes.all()[id];
        let begun = episode
            .phases()
            .filter(|(steps, _)| *steps <= step.id.0 + 1);
        Some((id, (episode.kind, begun.last().map(|(_, phase)| phase))))
    }
}

/// The requests that wait for their answers before the first move.
fn open_calls(world: &World) -> Vec<Event> {
    let mut calls = Vec::new();
    for client in world.clients() {
        let newest = (0..client.history.len()).rev();
        let open = newest.take_while(|it| client.history[*it].outcome == RequestOutcome::Pending);
        let first = calls.len();
        calls.extend(open.map(|it| Event::Calls(client.id, it as u32, client.history[it].clone())));
        calls[first..].reverse();
    }
    calls
}

/// What each server holds of the znode that the first request is for.
fn initial_values(world: &World, moves: &[MoveEvents]) -> Vec<Event> {
    let mut events = moves
        .iter()
        .flat_map(|it| &it.steps)
        .flat_map(|it| &it.events);
    let Some(path) = events.find_map(|it| match it {
        Event::Calls(_, _, asked) => asked.request.path(),
        _ => None,
    }) else {
        return Vec::new();
    };
    let values = world.hosts().iter().filter_map(|host| {
        let node = host.process.as_ref()?.db().tree.node(path)?;
        let data = node.data.as_deref().filter(|it| !it.is_empty())?;
        let value = ZnodeValue {
            path: path.into(),
            data: Some(value::label(data)),
            age: ValueAge::Initial,
        };
        Some(Event::Shows(Lane::Server(host.id), SignKind::Value(value)))
    });
    values.collect()
}
