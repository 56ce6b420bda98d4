//! The state of playback: whether it runs, how far it will go, and how fast.

use super::{PictureTimer, Speed};
use crate::base::unit::Unit;
use crate::run::Run;

#[derive(Clone, Debug, Default)]
pub(crate) struct PlaybackClock {
    state: PlayState,
    speed: Speed,
    /// The unit by which the step buttons move, if the reader has chosen one.
    unit: Option<Unit>,
    /// Whether the reader has paused or stepped, and has not let the run play since.
    pub(crate) stays_paused: bool,
}

#[derive(Clone, Copy, Debug, Default)]
enum PlayState {
    #[default]
    Stopped,
    Playing(PlayRange, PictureTimer),
    /// The stage stands in the middle of a move, and can go on from there.
    Paused(PlayRange, PictureTimer),
}

/// How far playback goes by itself. The stage counts in moves, and the table in steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PlayRange {
    /// To the end of the present animation.
    ThisMove,
    /// To the move with this index, with time to read each caption.
    ToMove(usize),
    /// To step `end`, where no step stays longer than `longest_us`.
    ToStep { end: u64, longest_us: u64 },
    /// From step to step, until there is a reason to pause.
    Onward,
    /// From picture to picture, for as long as a client keeps writing or a run file has more to show.
    Endless,
    /// A live run file has nothing more to show yet, so no picture is due.
    AwaitingFile,
}

impl PlayRange {
    const fn is_of_moves(self) -> bool {
        !matches!(self, Self::ToStep { .. } | Self::Onward)
    }
}

impl PlaybackClock {
    pub(crate) const fn is_playing(&self) -> bool {
        matches!(self.state, PlayState::Playing(..))
    }

    pub(crate) fn plays_on(&self) -> bool {
        self.is_playing() && self.range() != Some(PlayRange::ThisMove)
    }

    pub(crate) const fn range(&self) -> Option<PlayRange> {
        match self.state {
            PlayState::Stopped => None,
            PlayState::Playing(range, _) | PlayState::Paused(range, _) => Some(range),
        }
    }

    /// The index of the move at which playback will end, even if it is paused.
    pub(crate) const fn last_move(&self) -> Option<usize> {
        match self.range() {
            Some(PlayRange::ToMove(last)) => Some(last),
            _ => None,
        }
    }

    pub(crate) fn timer(&self) -> PictureTimer {
        match self.state {
            PlayState::Stopped => PictureTimer::default(),
            PlayState::Playing(_, timer) | PlayState::Paused(_, timer) => timer,
        }
    }

    /// Begins the time of a new picture.
    pub(crate) const fn start(&mut self, range: PlayRange, timer: PictureTimer) {
        self.state = match range {
            PlayRange::ThisMove if !timer.is_moving() => PlayState::Stopped,
            _ => PlayState::Playing(range, timer),
        };
    }

    pub(crate) const fn pause(&mut self) {
        if let PlayState::Playing(range, timer) = self.state {
            self.state = match range.is_of_moves() {
                true => PlayState::Paused(range, timer),
                false => PlayState::Stopped,
            };
        }
    }

    /// Ends a pause. Returns false if the clock is stopped, so that there is nothing to go on with.
    pub(crate) const fn resume(&mut self) -> bool {
        if let PlayState::Paused(range, timer) = self.state {
            self.state = PlayState::Playing(range, timer);
        }
        self.is_playing()
    }

    pub(crate) const fn stop(&mut self) {
        self.state = PlayState::Stopped;
    }

    /// After a jump or an edit, the range is out of date. The stage stops, and the table plays on from the new step.
    pub(crate) const fn forget_range(&mut self) {
        self.state = match self.state {
            PlayState::Playing(range, timer) if !range.is_of_moves() => {
                PlayState::Playing(PlayRange::Onward, timer)
            }
            _ => PlayState::Stopped,
        };
    }

    /// Skips to the end of the present animation.
    pub(crate) fn finish_motion(&mut self) {
        if self.range() == Some(PlayRange::ThisMove) {
            self.stop();
        } else if let PlayState::Playing(_, timer) | PlayState::Paused(_, timer) = &mut self.state {
            timer.finish_motion();
        }
    }

    /// Lets playback time pass. If the time of the picture is up, returns the range and the time that is left over.
    pub(crate) fn pass(&mut self, time_us: u64) -> Option<(PlayRange, u64)> {
        let PlayState::Playing(range, timer) = &mut self.state else {
            return None;
        };
        if *range == PlayRange::AwaitingFile {
            return None;
        }
        Some((*range, timer.pass(time_us, *range != PlayRange::ThisMove)?))
    }

    /// The wall time until what is shown next changes.
    pub(crate) fn wait_us(&self) -> Option<u64> {
        let is_due = self.is_playing() && self.range() != Some(PlayRange::AwaitingFile);
        let wait_us = is_due.then(|| self.timer().wait_us())?;
        Some((wait_us * 1_000).div_ceil(self.speed.per_mille()))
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
}
