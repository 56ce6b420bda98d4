//! The seeds of tests over random runs. They are fixed, so that a failure can be repeated, and
//! `ZABLAB_FIRST_SEED` chooses others.
//!
//! The unit tests of the engine's crates include this file too, because they cannot depend on a
//! crate above their own.

/// The seed of a test that needs only one, or counts on from it by itself.
pub fn first(usual: u64) -> u64 {
    asked().unwrap_or(usual)
}

/// The usual seeds, or equally many from `ZABLAB_FIRST_SEED` on.
pub fn or_fresh<T: TryFrom<u64>>(
    usual: impl Iterator<Item = T> + Clone,
) -> impl Iterator<Item = T> + Clone {
    starting_at(asked(), usual)
}

fn starting_at<T: TryFrom<u64>>(
    first: Option<u64>,
    usual: impl Iterator<Item = T> + Clone,
) -> impl Iterator<Item = T> + Clone {
    (0..).zip(usual).map(move |(index, seed)| match first {
        Some(first) => T::try_from(first + index)
            .unwrap_or_else(|_| panic!("ZABLAB_FIRST_SEED is too large for this test")),
        None => seed,
    })
}

fn asked() -> Option<u64> {
    let text = std::env::var("ZABLAB_FIRST_SEED").ok()?;
    Some(text.parse().expect("ZABLAB_FIRST_SEED is a number"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fresh_seeds_are_as_many_as_the_usual_ones() {
        assert_eq!(Vec::from_iter(starting_at(None, 1..=3)), [1, 2, 3]);
        assert_eq!(Vec::from_iter(starting_at(Some(70), 1..=3)), [70, 71, 72]);
    }
}
