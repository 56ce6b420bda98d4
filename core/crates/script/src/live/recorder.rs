//! Writes the run file while the run goes on. Events follow from the commands, so an idle ensemble adds nothing.

use super::cell_notes::{FAULT_LINE, shows_fault};
use super::format::{Directive, FORMAT, Fingerprint, LAST_INSTANT, Limits, add_to_sum};
use crate::scenario::ast::{Action, Line};
use crate::scenario::{Witness, print};
use zablab_sim::history::Timeline;
use zablab_sim::world::{Cause, Step, World};
use zablab_store::base::{Instant, Mix};

const WARNING: &str = "\
# A run of `zablab live`. Replay it with `zablab run FILE`, or drop it onto the page.
# This file contains all data and credentials that the clients sent.";
const LIMIT_REMARK: &str =
    "# The recording reached its limit here. The rest of the run is not in this file.";
/// Room for the positions and directives that may follow the last command.
const RESERVED_BYTES: u64 = 512;
/// The least number of steps between two `zablab check` lines.
const CHECK_EVERY: u64 = 1_000;

/// An instant, and the number of events that have happened at it.
type RunPosition = (Instant, u64);

#[derive(Clone, Debug)]
pub(super) struct Recorder {
    limits: Limits,
    untaken: String,
    bytes: u64,
    sum: Mix,
    /// Where the run is. This and `reached` lag one step behind while that step may still exceed the limit.
    place: RunPosition,
    reached: Fingerprint,
    /// Where a reader of the file is.
    written_place: RunPosition,
    checked_steps: u64,
    awaits_fault: bool,
    has_ended: bool,
}

impl Recorder {
    /// Begins the file of a world that has made no step yet.
    pub(super) fn new(world: &World, limits: Limits) -> Self {
        let mut recorder = Self {
            limits,
            untaken: String::new(),
            bytes: 0,
            sum: Mix::new(),
            place: RunPosition::default(),
            reached: Fingerprint::of(world, Mix::new()),
            written_place: RunPosition::default(),
            checked_steps: 0,
            awaits_fault: false,
            has_ended: false,
        };
        recorder.write(&Directive::Format(FORMAT).to_string());
        recorder.write(WARNING);
        recorder.write_script(&print::ensemble(world.config()));
        recorder
    }

    pub(super) fn take(&mut self) -> String {
        std::mem::take(&mut self.untaken)
    }

    pub(super) const fn has_ended(&self) -> bool {
        self.has_ended
    }

    /// The instant that a reader of the file has reached.
    pub(super) const fn written_until(&self) -> Instant {
        self.written_place.0
    }

    pub(super) fn has_unwritten_steps(&self) -> bool {
        self.place != self.written_place
    }

    pub(super) fn announce(&mut self, now: Instant, connect: &str) {
        let line = Directive::Connect(connect).to_string();
        if self.make_room(now, line.len()) {
            self.write(&line);
            self.write_place();
        }
    }

    /// Lets a reader of the file catch up with the run.
    pub(super) fn mark(&mut self, now: Instant) {
        if self.make_room(now, 0) {
            self.write_place();
        }
    }

    /// Lets the file point at the next crash, expiry, or request with an unknown result.
    pub(super) const fn await_fault(&mut self) {
        self.awaits_fault = true;
    }

    pub(super) fn finish(&mut self, now: Instant) {
        if self.make_room(now, 0) {
            self.write_place();
            self.write_fingerprint(Directive::End);
            self.has_ended = true;
        }
    }

    pub(super) fn end_at_limit(&mut self) {
        if !self.has_ended {
            self.write_place();
            self.write(LIMIT_REMARK);
            self.write_fingerprint(Directive::Limit);
            self.has_ended = true;
        }
    }

    fn record(&mut self, now: Instant, script: &str) {
        if self.make_room(now, script.len()) {
            self.write_place();
            self.write_script(script);
        }
    }

    /// Moves on to `now` if another step and this many bytes fit. Otherwise it ends the file, and returns false.
    fn make_room(&mut self, now: Instant, bytes: usize) -> bool {
        if self.has_ended {
            return false;
        }
        let fits = self.bytes + bytes as u64 + RESERVED_BYTES <= self.limits.bytes
            && self.reached.steps < self.limits.steps
            && now <= LAST_INSTANT;
        if !fits {
            self.end_at_limit();
        } else if now > self.place.0 {
            self.place = (now, 0);
        }
        fits
    }

    fn write_place(&mut self) {
        if self.place == self.written_place {
            return;
        }
        self.written_place = self.place;
        let (instant, after) = (self.place.0, Some(self.place.1));
        self.write_script(&print::action(&Action::At { instant, after }));
        if self.reached.steps >= self.checked_steps + CHECK_EVERY {
            self.write_fingerprint(Directive::Check);
        }
    }

    fn write_fingerprint(&mut self, directive: fn(Fingerprint) -> Directive<'static>) {
        self.checked_steps = self.reached.steps;
        self.reached.sum = self.sum.value();
        self.write(&directive(self.reached).to_string());
    }

    fn write_script(&mut self, script: &str) {
        self.sum = script.lines().fold(self.sum, add_to_sum);
        self.write(script);
    }

    fn write(&mut self, text: &str) {
        self.untaken.push_str(text);
        self.untaken.push('\n');
        self.bytes += text.len() as u64 + 1;
    }
}

impl Witness for Recorder {
    fn line(&mut self, at: Instant, line: &Line) {
        if matches!(line.action, Action::Beat(_) | Action::Note(_)) {
            self.record(at, &print::action(&line.action));
        }
    }

    fn step(&mut self, step: &Step, timeline: &Timeline) {
        if !self.make_room(step.at, 0) {
            return;
        }
        match &step.cause {
            Cause::Command(command) => self.record(step.at, &print::command(command)),
            _ => self.place.1 += 1,
        }
        self.reached = Fingerprint::of(timeline.world(), self.sum);
        if self.awaits_fault && shows_fault(step) && self.make_room(step.at, FAULT_LINE.len()) {
            self.awaits_fault = false;
            self.write_place();
            self.write(FAULT_LINE);
        }
    }
}
