//! Tests of what a student uses: the animated lessons, the list of lessons, tasks and practice questions.

mod beside;
mod clients_view;
pub(crate) mod consoles;
pub(crate) mod download;
mod first;
mod gallery;
mod hands;
mod lessons;
mod lit_rule;
mod live;
mod loading;
mod map;
mod place;
mod practice;
mod reading;
mod recovery;
mod sandbox;
mod stage;
pub(crate) mod story;
mod story_fit;
mod tasks;
mod what_if;

use zablab_tests::Extent;

/// All cases of a whole sweep, or those at `positions` for its sample.
pub(crate) fn sampled<T, const N: usize>(
    extent: Extent,
    positions: &[usize],
    cases: [T; N],
) -> Vec<T> {
    assert!(positions.iter().all(|at| *at < N), "no such case");
    let is_played = |at: &usize| extent == Extent::Whole || positions.contains(at);
    let played = (0..).zip(cases).filter(|(at, _)| is_played(at));
    played.map(|(_, case)| case).collect()
}
