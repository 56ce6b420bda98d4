//! Presentation time, the clock that decides when each step is shown during playback.
//!
//! Simulated time belongs to the engine. It cannot be shown at a constant rate, because a millisecond of network delay and two
//! seconds of silence both have to be watchable. Presentation time instead gives each kind of cause a fixed duration:
//!
//! ```text
//!   a message       600 ms from the step that sent it to the step in which it arrives
//!   an fsync        400 ms from the step that asked for it
//!   a backup        300 ms for each piece, or 600 ms if it is copied in one step
//!   anything else   80 ms after the previous step, or less with many messages in flight; background traffic 20 ms
//!   silence         its simulated duration, at most 600 ms
//! ```
//! Concurrent events overlap, because a step waits only for its own cause and for the previous step. So two steps are never
//! more than 600 ms apart, and a message always gets its 600 ms.
//!
//! To know when a message will arrive, playback simulates a copy of the world ahead of what is shown. The copy is discarded
//! when the user does something. [`flights`] tracks the positions of messages.

mod clock;
pub mod flights;
mod speed;

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use zablab_sim::history::Recording;
use zablab_sim::history::classify::{self, Topic, Weight, is_background};
use zablab_sim::protocol::Effect;
use zablab_sim::world::vault::VaultEvent;
use zablab_sim::world::{Actor, Cause, Outcome, Step, World};
use zablab_store::base::{FsyncId, Instant, ServerId};
use zablab_view::Frame;
use zablab_view::backup_transfers::{self, Pace};

use self::flights::{Flight, Flights, Journey, journeys};

pub(crate) use self::clock::PlaybackClock;
pub use self::speed::Speed;

/// How long a message is in flight on the playback clock. An idle period is also shown for at most this long.
pub const FLIGHT_US: u64 = 600_000;
/// The time from a write to the end of its fsync.
const FSYNC_US: u64 = 400_000;
/// The time between two unrelated steps. It shrinks when many messages are in flight, so that a large group takes no longer
/// than a small one.
const STAGGER_US: u64 = 80_000;
/// The time over which the arrivals of many simultaneous messages are spread. Divided by about the number of messages in
/// flight, it caps the time between two steps.
const GROUP_US: u64 = 600_000;
/// The delay before a step of background traffic, such as a heartbeat, is shown.
const BACKGROUND_US: u64 = 20_000;
/// The transfer time of one piece of a backup.
const PIECE_US: u64 = 300_000;
/// The longest time that a tour (playback up to a chapter) may take. A longer one is sped up.
const TOUR_US: u64 = 3_600_000;
/// The delay before a user's command is shown.
const COMMAND_US: u64 = 300_000;
/// How many steps are planned ahead. The plan is refilled when half of them have been shown.
const AHEAD: usize = 48;

/// The schedule of when each step is shown.
#[derive(Clone, Debug)]
pub struct Playback {
    ahead: World,
    /// When the next steps will be shown.
    plan: VecDeque<u64>,
    /// The positions of messages in presentation time.
    flights: Flights,
    /// When each pending fsync was requested.
    syncs: BTreeMap<(ServerId, FsyncId), u64>,
    /// The id of the transfer in flight for each backup.
    cargo: BTreeMap<Arc<str>, u64>,
    /// The earliest time at which the next step may be shown, so that a backup transfer can finish its animation.
    rests_us: u64,
    now_us: u64,
    last_us: u64,
    last_at: Instant,
    /// During playback up to a chapter, the speed-up in thousandths.
    tour: Option<u64>,
}

impl Playback {
    /// Starts playback from the given world. `seen` returns how far each message in flight has already been drawn, in
    /// thousandths, so that it continues from there without a jump.
    fn start(world: &World, frame: &Frame, seen: impl Fn(Journey) -> u32) -> Self {
        // The clock starts above zero, so that messages which are already in flight can get an earlier departure time
        // without underflow.
        let now_us = FLIGHT_US;
        let mut flights = Flights::default();
        for journey in journeys(frame) {
            let gone_us = FLIGHT_US * u64::from(seen(journey).min(1_000)) / 1_000;
            flights.leave(journey.id, now_us - gone_us);
        }
        for message in &frame.lost {
            flights.lose(message.id, now_us);
        }
        let (mut cargo, mut rests_us) = (BTreeMap::new(), 0);
        for carried in &frame.cargo {
            match carried.pace() {
                Pace::Stands => flights.lose(carried.id, now_us),
                Pace::AtOnce => {
                    rests_us = now_us + FLIGHT_US;
                    flights.lose(carried.id, rests_us);
                }
                Pace::Moves => {
                    cargo.insert(Arc::from(carried.backup.as_str()), carried.id);
                }
            }
        }
        flights.pass(now_us);
        Self {
            ahead: world.clone(),
            plan: VecDeque::new(),
            flights,
            syncs: BTreeMap::new(),
            cargo,
            rests_us,
            now_us,
            last_us: now_us,
            last_at: world.now(),
            tour: None,
        }
    }

    /// Turns this playback into a tour, which stops at step `end`. Elections and background traffic pass quickly, and other steps
    /// keep their timing. If necessary, the whole tour is then sped up to take at most [`TOUR_US`].
    fn tour(&mut self, end: u64, recording: &Recording) {
        self.tour = Some(1_000);
        let mut whole = self.clone();
        while whole.ahead.steps() < end {
            let Some(step) = next_step(&mut whole.ahead, recording) else {
                break;
            };
            whole.schedule(&step, whole.now_us);
        }
        let takes_us = whole.last_us - self.now_us;
        self.tour = Some((takes_us * 1_000 / TOUR_US).max(1_000));
    }

    /// The factor by which playback up to a chapter is sped up, in thousandths.
    fn haste(&self) -> u64 {
        self.tour.unwrap_or(1_000)
    }

    /// Advances presentation time, at most up to the next step. If that step is due, the caller shows it, confirms with
    /// [`Playback::shown`], and calls again with the returned remainder of the time.
    pub fn pass(&mut self, time_us: u64, recording: &Recording) -> Pass {
        // The second argument is the time up to which the front end has already animated the messages.
        self.look_ahead(recording, self.now_us + time_us);
        let Some(next_us) = self.plan.front().copied() else {
            return Pass::Nothing;
        };
        let wait_us = next_us.saturating_sub(self.now_us);
        if wait_us > time_us {
            self.now_us += time_us;
            return Pass::Waiting;
        }
        self.now_us = self.now_us.max(next_us);
        Pass::Show {
            left_us: time_us - wait_us,
        }
    }

    /// Confirms that the next step has been shown. The caller may delay that, for example for an unanswered question. Until then,
    /// the step stays planned and its message waits at the destination.
    pub fn shown(&mut self) {
        self.plan.pop_front();
        self.flights.pass(self.now_us);
    }

    /// How long until the next step is due; none when nothing is planned.
    pub fn wait_us(&self) -> Option<u64> {
        let next_us = self.plan.front()?;
        Some(next_us.saturating_sub(self.now_us))
    }

    /// Returns the progress of a message.
    pub fn flight(&self, message: u64) -> Option<Flight> {
        self.flights.flight(message, self.now_us)
    }

    fn look_ahead(&mut self, recording: &Recording, seen_us: u64) {
        if self.plan.len() >= AHEAD / 2 {
            return;
        }
        while self.plan.len() < AHEAD {
            let Some(step) = next_step(&mut self.ahead, recording) else {
                return;
            };
            self.schedule(&step, seen_us);
        }
    }

    fn schedule(&mut self, step: &Step, seen_us: u64) {
        let at_us = self.moment(step);
        match (&step.cause, step.actor) {
            (Cause::Delivered(m) | Cause::Dropped(m), _) => {
                self.flights.arrive(m.id, at_us, seen_us);
            }
            (Cause::Synced { id, .. }, Actor::Server(server)) => {
                self.syncs.remove(&(server, *id));
            }
            _ => {}
        }
        for outcome in &step.outcomes {
            match (outcome, step.actor) {
                (Outcome::Sent(m), _) => {
                    self.flights.leave(m.id, at_us);
                }
                (Outcome::Lost(m), _) => {
                    self.flights.lose(m.id, at_us);
                }
                (Outcome::Effect(Effect::Sync { id, .. }), Actor::Server(server)) => {
                    self.syncs.insert((server, *id), at_us);
                }
                (Outcome::Vault(event), _) if event.is_at_once() => {
                    self.carry_at_once(step, at_us);
                }
                (Outcome::Vault(event), _) => self.carry(event, step, at_us, seen_us),
                _ => {}
            }
        }
        if backup_transfers::handed(step).is_some() {
            self.carry_at_once(step, at_us);
        }
        self.plan.push_back(at_us);
        self.last_us = at_us;
        self.last_at = step.at;
    }

    /// Animates a backup transfer that the engine completes within one step.
    fn carry_at_once(&mut self, step: &Step, at_us: u64) {
        let id = backup_transfers::id(step.id.0);
        self.rests_us = at_us + FLIGHT_US;
        self.flights.leave(id, at_us);
        self.flights.lose(id, self.rests_us);
    }

    /// Animates a backup that is transferred in pieces. Each piece arrives when the next piece of the same backup leaves.
    fn carry(&mut self, event: &VaultEvent, step: &Step, at_us: u64, seen_us: u64) {
        let leaves = match event {
            VaultEvent::Copying { .. } | VaultEvent::Declared(_) | VaultEvent::Staged { .. } => {
                true
            }
            VaultEvent::Verified { .. } | VaultEvent::Retired { .. } => return,
            _ => false,
        };
        if let Some(before) = self.cargo.remove(event.backup()) {
            self.flights.arrive(before, at_us, seen_us);
        }
        if leaves {
            let id = backup_transfers::id(step.id.0);
            self.flights.leave(id, at_us);
            self.cargo.insert(Arc::clone(event.backup()), id);
        }
    }

    /// Returns the arrival time of the backup piece that this step waits for.
    fn carried(&self, step: &Step) -> Option<u64> {
        let mut outcomes = step.outcomes.iter();
        outcomes.find_map(|outcome| match outcome {
            Outcome::Vault(event) => {
                let left_us = self.flights.left(*self.cargo.get(event.backup())?)?;
                Some(left_us + PIECE_US)
            }
            _ => None,
        })
    }

    fn moment(&self, step: &Step) -> u64 {
        let classes = || classify::classes(step).filter(|class| class.weight > Weight::Background);
        if self.tour.is_some() && classes().all(|class| class.topic == Topic::Election) {
            let rest_us = match classify::weight(step) {
                Weight::Milestone => 200_000,
                Weight::Phase => 30_000,
                Weight::Event | Weight::Detail => 4_000,
                Weight::Background => 1_000,
            };
            return (self.last_us + rest_us).max(self.rests_us);
        }
        let crowd = GROUP_US / (self.flights.len() as u64 + 1);
        let stagger = if is_background(step) {
            BACKGROUND_US
        } else {
            STAGGER_US
        };
        let after_last = self.last_us + stagger.min(crowd);
        let after_cause = match &step.cause {
            Cause::Delivered(m) | Cause::Dropped(m) => {
                self.flights.left(m.id).map(|at| at + FLIGHT_US)
            }
            Cause::Synced { id, .. } => match step.actor {
                Actor::Server(server) => self.syncs.get(&(server, *id)).map(|at| at + FSYNC_US),
                Actor::Client(_) | Actor::World => None,
            },
            Cause::Command(_) => Some(self.last_us + COMMAND_US),
            Cause::Operator if self.carried(step).is_some() => self.carried(step),
            _ if self.flights.len() == 0 => {
                let silence = step.at.since(self.last_at).as_us();
                Some(self.last_us + silence.min(FLIGHT_US))
            }
            _ => None,
        };
        after_last.max(after_cause.unwrap_or(0)).max(self.rests_us)
    }
}

/// The result of advancing presentation time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pass {
    /// The next step is not due yet.
    Waiting,
    /// The next step is due, and `left_us` of the time is left over.
    Show { left_us: u64 },
    /// No further step will happen unless the user acts.
    Nothing,
}

/// Simulates the next step of a world, performing the recording's commands where they are due. After the last command, the world
/// just processes its own events.
fn next_step(world: &mut World, recording: &Recording) -> Option<Step> {
    let next = recording.commands_before(world.steps());
    match recording.commands.get(next) {
        Some(recorded) if recorded.at_step == world.steps() => {
            world.advance_to(recorded.at);
            world.perform(&recorded.command).ok()
        }
        _ => world.step(),
    }
}
