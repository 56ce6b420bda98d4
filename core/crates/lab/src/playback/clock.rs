//! The state of playback: whether it is running, its speed, and the plan (schedule) of when the next steps are shown.

use zablab_view::Frame;

use super::flights::{Flight, Journey, journeys};
use super::{Pass, Playback, Speed};
use crate::run::Run;
use crate::unit::Unit;

#[derive(Clone, Debug, Default)]
pub(crate) struct PlaybackClock {
    is_playing: bool,
    speed: Speed,
    /// The unit by which the step buttons move, if the reader has chosen one.
    unit: Option<Unit>,
    /// The schedule of the next steps. It is kept during a pause, so that messages stay where they were last drawn. A view with
    /// the animated picture has its own timing and needs no schedule.
    plan: Option<Playback>,
    /// During a tour, the step at which playback stops. A tour is playback up to a chapter or an event.
    tour_end: Option<u64>,
}

impl PlaybackClock {
    pub(crate) const fn is_playing(&self) -> bool {
        self.is_playing
    }

    pub(crate) const fn set_playing(&mut self, is_playing: bool) {
        self.is_playing = is_playing;
    }

    pub(crate) const fn pause(&mut self) {
        self.is_playing = false;
    }

    /// Pauses, and drops the schedule and the step at which playback was to stop.
    pub(crate) fn stop(&mut self) {
        (self.is_playing, self.plan, self.tour_end) = (false, None, None);
    }

    pub(crate) const fn speed(&self) -> Speed {
        self.speed
    }

    pub(crate) const fn set_speed(&mut self, speed: Speed) {
        self.speed = speed;
    }

    /// Returns the unit of stepping that the reader has chosen. The default is chapters in a lesson, and messages in any other
    /// run.
    pub(crate) fn unit(&self, run: &Run) -> Unit {
        self.unit.unwrap_or(match run.lesson() {
            Some(_) => Unit::Beat,
            None => Unit::Message,
        })
    }

    pub(crate) const fn set_unit(&mut self, unit: Option<Unit>) {
        self.unit = unit;
    }

    pub(crate) const fn tour_end(&self) -> Option<u64> {
        self.tour_end
    }

    /// Ends the current tour (playback up to a given step), and returns the step at which it would have stopped.
    pub(crate) const fn end_tour(&mut self) -> Option<u64> {
        self.tour_end.take()
    }

    pub(crate) const fn has_plan(&self) -> bool {
        self.plan.is_some()
    }

    pub(crate) fn forget_plan(&mut self) {
        self.plan = None;
    }

    /// Starts playback from the current step, without a step at which to stop.
    pub(crate) fn play(&mut self, run: &mut Run, frame: &Frame) {
        if self.plan.is_none() {
            self.replan(run, frame);
        }
        (self.is_playing, self.tour_end) = (true, None);
    }

    /// Plays from the moment shown up to step `end`.
    pub(crate) fn start_tour(&mut self, run: &mut Run, frame: &Frame, end: u64) {
        self.replan(run, frame);
        if let Some(plan) = &mut self.plan {
            plan.tour(end, run.branch().timeline.recording());
        }
        (self.is_playing, self.tour_end) = (true, Some(end));
    }

    /// Makes a new playback schedule from the current step. A message in flight keeps its position from the old schedule. If it
    /// has none, its position is computed from simulated time.
    pub(crate) fn replan(&mut self, run: &mut Run, frame: &Frame) {
        let (at, old) = (run.at(), self.plan.take());
        let moment = run.branch_mut().timeline.seek(at);
        let seen = |journey: Journey| {
            let flight = old.as_ref().and_then(|old| old.flight(journey.id));
            flight
                .unwrap_or_else(|| Flight::resting(journey, frame))
                .progress()
        };
        self.plan = Some(Playback::start(&moment.world, frame, seen));
    }

    /// Advances the playback clock by `time_us`, at most up to the next step. Returns `None` if there is no schedule.
    pub(crate) fn pass(&mut self, run: &Run, time_us: u64) -> Option<Pass> {
        Some(
            self.plan
                .as_mut()?
                .pass(time_us, run.branch().timeline.recording()),
        )
    }

    /// Confirms that the step which [`Self::pass`] announced is shown.
    pub(crate) fn note_shown(&mut self) {
        self.plan.iter_mut().for_each(Playback::shown);
    }

    /// The playback speed, in thousandths of the normal one. It exceeds the selected speed when playback is sped up to reach a
    /// distant chapter.
    pub(crate) fn pace(&self) -> u64 {
        let haste = self.plan.as_ref().map_or(1_000, Playback::haste);
        self.speed.per_mille() * haste / 1_000
    }

    /// The wall time until what is shown next changes. `move_us` is the time left for the current group of steps in the animated
    /// picture, which takes precedence over the schedule of steps.
    pub(crate) fn wait_us(&self, move_us: Option<u64>) -> Option<u64> {
        let step_us = self.plan.as_ref().map(|it| it.wait_us().unwrap_or(0));
        let wait_us = move_us.or(step_us).filter(|_| self.is_playing)?;
        Some((wait_us * 1_000).div_ceil(self.pace()))
    }

    pub(crate) fn flight(&self, frame: &Frame, message: u64) -> Option<Flight> {
        let planned = self.plan.as_ref().and_then(|it| it.flight(message));
        let flight = planned.or_else(|| {
            let found = journeys(frame).find(|journey| journey.id == message)?;
            Some(Flight::resting(found, frame))
        })?;
        Some(flight.at_speed(self.pace()))
    }
}
