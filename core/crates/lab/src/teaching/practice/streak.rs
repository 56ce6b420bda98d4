//! Counts a student's consecutive right answers, which raise the difficulty level.

use super::LEVELS;

/// A student's progress with one kind of practice question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Streak {
    level: u8,
    length: u32,
    best: u32,
}

impl Default for Streak {
    fn default() -> Self {
        Self {
            level: 1,
            length: 0,
            best: 0,
        }
    }
}

impl Streak {
    /// This many right answers in a row raise the level.
    pub const GOAL: u32 = 5;

    /// Parses the text that [`Self::saved`] wrote.
    pub fn from_saved(saved: &str) -> Option<Self> {
        let (level, rest) = saved.split_once(' ')?;
        let (length, best) = rest.split_once(' ')?;
        Some(Self {
            level: level.parse().ok().filter(|it| (1..=LEVELS).contains(it))?,
            length: length.parse().ok()?,
            best: best.parse().ok()?,
        })
    }

    /// Encodes the streak as a short text for the browser's storage.
    pub fn saved(self) -> String {
        format!("{} {} {}", self.level, self.length, self.best)
    }

    /// Right answers since the last wrong one, at the present level.
    pub const fn length(self) -> u32 {
        self.length
    }

    /// The longest streak at the present level.
    pub const fn best(self) -> u32 {
        self.best
    }

    /// The level of the next question.
    pub const fn next_level(self) -> u8 {
        match self.length >= Self::GOAL && self.level < LEVELS {
            true => self.level + 1,
            false => self.level,
        }
    }

    /// Records that a question of this level is asked. A change of level restarts the count.
    pub fn begin(&mut self, level: u8) {
        if level != self.level {
            *self = Self {
                level,
                ..Self::default()
            };
        }
    }

    /// Counts an answer.
    pub fn note(&mut self, is_right: bool) {
        self.length = match is_right {
            true => self.length.saturating_add(1),
            false => 0,
        };
        self.best = self.best.max(self.length);
    }
}

/// The names of the cases that were answered last. A reload or Back asks a case again, but by then
/// the student has seen its answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AnsweredCases(Vec<String>);

impl AnsweredCases {
    const KEPT: usize = 50;

    pub fn from_saved(saved: &str) -> Self {
        Self(saved.split_whitespace().map(str::to_owned).collect())
    }

    pub fn saved(&self) -> String {
        self.0.join(" ")
    }

    /// Returns true for a first answer, which is the one that counts.
    pub fn insert(&mut self, name: String) -> bool {
        let is_first = !self.0.contains(&name);
        if is_first {
            self.0.insert(0, name);
            self.0.truncate(Self::KEPT);
        }
        is_first
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_case_counts_once_while_it_is_among_the_last_ones() {
        let mut answered = AnsweredCases::default();
        assert!((0..=AnsweredCases::KEPT).all(|seed| answered.insert(format!("sync-1-{seed}"))));
        let mut answered = AnsweredCases::from_saved(&answered.saved());
        assert!(!answered.insert("sync-1-1".to_owned()));
        assert!(answered.insert("sync-1-0".to_owned()));
    }

    #[test]
    fn five_in_a_row_raise_the_level_up_to_the_last_one() {
        let mut streak = Streak::default();
        let mut levels = String::new();
        for answer in "++++-++++++++++++++++-+".chars() {
            levels += &streak.next_level().to_string();
            streak.begin(streak.next_level());
            streak.note(answer == '+');
        }
        assert_eq!(levels, "11111111112222233333333");
        assert_eq!((streak.length(), streak.best()), (1, 6));
        assert_eq!(Streak::from_saved(&streak.saved()), Some(streak));
        assert_eq!(Streak::from_saved("9 1 1"), None);
    }
}
