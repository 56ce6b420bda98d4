//! The timing of one move (a group of similar steps) in the animated picture: first its animation, then the time to read its
//! caption.

use zablab_store::base::Text;

/// The time to read an English word, and a Chinese character.
const WORD_MS: u32 = 300;
const CHARACTER_MS: u32 = 170;
/// The least time for which a picture stays after its animation.
pub(crate) const AFTER_MOTION_MS: u32 = 400;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct MoveTimer {
    passed_us: u64,
    motion_ms: u32,
    /// The time from the start of this move until the next one begins, during automatic playback.
    hold_ms: u32,
}

impl MoveTimer {
    pub(super) fn new(motion_ms: u32, reading_ms: u32) -> Self {
        Self {
            passed_us: 0,
            motion_ms,
            hold_ms: reading_ms.max(motion_ms + AFTER_MOTION_MS),
        }
    }

    fn passed_ms(&self) -> u32 {
        u32::try_from(self.passed_us / 1_000).unwrap_or(u32::MAX)
    }

    pub(crate) fn is_moving(&self) -> bool {
        self.passed_ms() < self.motion_ms
    }

    /// The elapsed time of the animation, or `None` once it has ended.
    pub(crate) fn motion_ms(&self) -> Option<u32> {
        self.is_moving().then(|| self.passed_ms())
    }

    pub(super) const fn hold_ms(&self) -> u32 {
        self.hold_ms
    }

    pub(crate) fn held_ms(&self) -> u32 {
        self.passed_ms().min(self.hold_ms)
    }

    /// The time until the picture next needs to change.
    pub(crate) fn wait_us(&self) -> u64 {
        match self.is_moving() {
            true => 0,
            false => (u64::from(self.hold_ms) * 1_000).saturating_sub(self.passed_us),
        }
    }

    /// Advances the timer, and returns true if the move (one captioned animation) is over. If `holds` is set, the move lasts
    /// until the time for reading its caption is over. Otherwise it ends with its animation.
    pub(super) fn pass(&mut self, time_us: u64, holds: bool) -> bool {
        self.passed_us += time_us;
        self.passed_ms() >= if holds { self.hold_ms } else { self.motion_ms }
    }

    pub(super) fn finish_motion(&mut self) {
        self.passed_us = self.passed_us.max(u64::from(self.motion_ms) * 1_000);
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
