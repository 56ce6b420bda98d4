//! Chooses the steps for which moves are built. They are built anew after each action, so a long
//! run has them only around the reader's position.

use std::ops::Range;

use zablab_sim::history::Timeline;
use zablab_sim::world::Command;

use crate::run::Run;

/// A stretch never has more steps than this.
const STEPS_MAX: u64 = 20_000;
/// A stretch reaches at least this many of the reader's commands beyond the position, in both
/// directions. The picture needs the earlier ones to tell which records are new.
const COMMANDS: usize = 10;

/// The stretch that contains step `from`, and as much of the way to step `to` as fits.
pub(super) fn stretch(run: &Run, from: u64, to: u64) -> Range<u64> {
    let longest = longest(run, from);
    let near = near_commands(&run.branch().whole().timeline, from, to);
    longest.start.max(near.start)..longest.end.min(near.end)
}

/// These ranges are aligned to the first chapter, where the reader starts watching.
fn longest(run: &Run, steps: u64) -> Range<u64> {
    let timeline = &run.branch().whole().timeline;
    let chapters = &timeline.recording().beats;
    let first = chapters.first().map_or(0, |it| it.at_step);
    let (origin, end) = if steps < first {
        (0, first)
    } else {
        (first, timeline.len())
    };
    // Steady writing after the last chapter is played live, so its many steps need no moves.
    let period = run.branch().index.live.period(steps);
    let last = chapters.last().map_or(0, |it| it.at_step);
    let origin = if period.start > last {
        period.start
    } else {
        origin
    };
    let end = if period.end > last {
        end.min(period.end)
    } else {
        end
    };
    let start = origin + (steps - origin) / STEPS_MAX * STEPS_MAX;
    start..end.min(start + STEPS_MAX)
}

/// Only the commands after the last chapter count, so that a lesson keeps one layout. The ends
/// move by [`COMMANDS`] at a time, so that most steps find their moves built.
fn near_commands(timeline: &Timeline, from: u64, to: u64) -> Range<u64> {
    let recording = timeline.recording();
    let last_chapter = recording.beats.last().map_or(0, |it| it.at_step);
    let later = recording.commands[recording.commands_before(last_chapter)..].iter();
    let own = later.filter(|it| !matches!(*it.command, Command::Outside { .. }));
    let steps: Vec<u64> = own.map(|it| it.at_step).collect();
    let group = |step: u64| steps.partition_point(|it| *it < step) / COMMANDS;
    let start = match group(from) {
        0 | 1 => 0,
        group => steps[(group - 1) * COMMANDS],
    };
    let end = steps.get((group(from.max(to)) + 2) * COMMANDS);
    start..end.copied().unwrap_or(u64::MAX)
}
