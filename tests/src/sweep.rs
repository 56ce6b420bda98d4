//! Sweeps: tests that repeat one check over many lessons, seeds or windows.
//!
//! Each sweep is two tests. `NAME::sample` runs in CI. `NAME::whole` is ignored, and runs with `cargo xtask test all` or
//! `--include-ignored`. What a lesson is tested with depends on its id alone, so a new lesson cannot fail an unrelated one.
//!
//! The unit tests of `zablab-lab` and `zablab-book` include this file too, because they cannot
//! depend on a crate above their own.

use crate::scenarios::{SCENARIOS, Scenario};

/// The lessons from which samples are taken. They cover each course, and each kind of picture.
pub const SAMPLE_LESSONS: [&str; 12] = [
    // The first lesson, with the plainest picture.
    "leader-dies",
    // Ballots, and five servers.
    "election",
    // The vault.
    "manual-recovery",
    // Sites and member lists.
    "three-sites",
    // Two runs side by side: a belief, and a defect with its correction.
    "all-must-agree",
    "early-ack",
    // Several clients with sessions and watches.
    "recipe-lock",
    // Consoles, code samples and a typed task.
    "lock-by-hand",
    // A list of files.
    "purge",
    // An experiment.
    "pipeline",
    // An observer.
    "happy-path",
    // A task without a lesson.
    "lose-a-write",
];

/// How much of a sweep a test plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extent {
    Sample,
    Whole,
}

impl Extent {
    /// The value for this extent.
    pub fn pick<T>(self, sample: T, whole: T) -> T {
        match self {
            Self::Sample => sample,
            Self::Whole => whole,
        }
    }

    /// How many seeds to play: `whole`, or its first tenth. `ZABLAB_SEEDS` replaces `whole`.
    pub fn seeds(self, whole: u64) -> u64 {
        let asked = std::env::var("ZABLAB_SEEDS");
        let whole = asked.map_or(whole, |it| it.parse().expect("ZABLAB_SEEDS is a number"));
        self.pick(whole.div_ceil(10), whole)
    }

    /// All cases, or every `n`th one for the sample.
    pub fn every<T>(self, n: usize, cases: impl IntoIterator<Item = T>) -> Vec<T> {
        cases.into_iter().step_by(self.pick(n, 1)).collect()
    }

    /// All cases, or those at `positions` for the sample.
    pub fn only<T>(self, positions: &[usize], cases: impl IntoIterator<Item = T>) -> Vec<T> {
        let cases = Vec::from_iter(cases);
        assert!(positions.iter().all(|at| *at < cases.len()), "no such case");
        let is_played = |at: &usize| self == Self::Whole || positions.contains(at);
        let played = (0..).zip(cases).filter(|(at, _)| is_played(at));
        played.map(|(_, case)| case).collect()
    }

    pub fn has_lesson(self, id: &str) -> bool {
        self == Self::Whole || SAMPLE_LESSONS.contains(&id)
    }

    /// The sample has one theme and language for each kind of window: a phone, a frame and a desktop.
    pub fn has_view(self, width: u32, theme: &str, lang: &str) -> bool {
        let sampled = match width {
            ..640 => ("dark", "zh-CN"),
            640..1000 => ("dark", "en"),
            _ => ("light", "en"),
        };
        self == Self::Whole || (theme, lang) == sampled
    }

    pub fn lessons(self) -> impl Iterator<Item = &'static Scenario> {
        SCENARIOS.iter().filter(move |it| self.has_lesson(it.id))
    }
}

/// A number that depends only on a lesson's id. Sweeps use it to spread the lessons over window sizes and languages.
pub fn spread(id: &str) -> usize {
    id.bytes().map(usize::from).sum()
}

/// Makes the two tests of a sweep from the function `name(Extent)`. Attributes before the name,
/// such as `#[ignore = "slow"]`, go to the sample.
#[macro_export]
macro_rules! sweep {
    ($(#[$attribute:meta])* $name:ident) => {
        mod $name {
            #[test]
            $(#[$attribute])*
            fn sample() {
                super::$name($crate::sweep::Extent::Sample);
            }

            #[test]
            #[ignore = "long sweep"]
            fn whole() {
                super::$name($crate::sweep::Extent::Whole);
            }
        }
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_lesson_of_the_sample_exists() {
        assert_eq!(Extent::Sample.lessons().count(), SAMPLE_LESSONS.len());
        assert_eq!(Extent::Whole.lessons().count(), SCENARIOS.len());
    }

    #[test]
    fn only_a_sample_leaves_cases_out() {
        assert_eq!(Extent::Sample.every(2, 1..=3), [1, 3]);
        assert_eq!(Extent::Whole.every(2, 1..=3), [1, 2, 3]);
        assert_eq!(Extent::Sample.only(&[1], 1..=3), [2]);
        assert_eq!(Extent::Whole.only(&[1], 1..=3), [1, 2, 3]);
    }
}
