//! The time of one picture: first its animation, if it has one, then the time to read its caption.

use zablab_store::base::Text;

/// The time to read an English word, and a Chinese character.
const WORD_MS: u32 = 300;
const CHARACTER_MS: u32 = 170;
/// The least time for which a picture stays after its animation, with a sentence to itself and
/// with one that it shares.
const AFTER_MOTION_MS: u32 = 400;
const AFTER_FITTED_MOTION_MS: u32 = 100;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct PictureTimer {
    passed_us: u64,
    motion_us: u64,
    /// The length of the animation at its own speed. It is played faster to fit into `motion_us`.
    animation_us: u64,
    /// The time from the start of this picture until the next one, during automatic playback.
    hold_us: u64,
}

impl PictureTimer {
    pub(crate) fn animated(motion_ms: u32, reading_ms: u32) -> Self {
        Self {
            passed_us: 0,
            motion_us: u64::from(motion_ms) * 1_000,
            animation_us: u64::from(motion_ms) * 1_000,
            hold_us: u64::from(reading_ms.max(motion_ms + AFTER_MOTION_MS)) * 1_000,
        }
    }

    /// For a picture that lasts `hold_ms`, however long its animation would take.
    pub(crate) fn fitted(motion_ms: u32, hold_ms: u32) -> Self {
        Self {
            motion_us: u64::from(motion_ms.min(hold_ms - AFTER_FITTED_MOTION_MS)) * 1_000,
            hold_us: u64::from(hold_ms) * 1_000,
            ..Self::animated(motion_ms, 0)
        }
    }

    pub(crate) fn still(hold_us: u64) -> Self {
        Self {
            hold_us,
            ..Self::default()
        }
    }

    pub(crate) const fn is_moving(&self) -> bool {
        self.passed_us < self.motion_us
    }

    /// The elapsed time of the animation, or `None` once it has ended.
    pub(crate) fn motion_ms(&self) -> Option<u32> {
        let played_us = || self.passed_us * self.animation_us / self.motion_us;
        self.is_moving().then(|| (played_us() / 1_000) as u32)
    }

    pub(crate) const fn hold_ms(&self) -> u32 {
        (self.hold_us / 1_000) as u32
    }

    pub(crate) fn held_ms(&self) -> u32 {
        (self.passed_us.min(self.hold_us) / 1_000) as u32
    }

    /// The time until the picture next needs to change.
    pub(super) const fn wait_us(&self) -> u64 {
        match self.is_moving() {
            true => 0,
            false => self.hold_us.saturating_sub(self.passed_us),
        }
    }

    /// Returns the time left over once the picture's time is up. Without `holds`, that is at the end of its animation.
    pub(super) const fn pass(&mut self, time_us: u64, holds: bool) -> Option<u64> {
        self.passed_us += time_us;
        self.passed_us
            .checked_sub(if holds { self.hold_us } else { self.motion_us })
    }

    pub(super) fn finish_motion(&mut self) {
        self.passed_us = self.passed_us.max(self.motion_us);
    }
}

/// The time to read a caption in English or in Chinese, whichever is longer, so that the timing is the same in both languages.
pub(crate) fn reading_ms(line: &Text) -> u32 {
    let words = |text: &str| {
        text.split(|c: char| c.is_whitespace() || c > '\u{2e7f}')
            .filter(|it| !it.is_empty())
            .count() as u32
    };
    let characters = line
        .zh
        .chars()
        .filter(|c| ('\u{4e00}'..='\u{9fff}').contains(c))
        .count() as u32;
    (words(&line.en) * WORD_MS).max((characters + words(&line.zh)) * CHARACTER_MS)
}
