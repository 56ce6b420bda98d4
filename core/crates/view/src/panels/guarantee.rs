//! Which guarantees a view shows as broken, with their names.

use crate::panels::full_view::frame::InvariantView;
use crate::panels::ledger::LedgerView;
pub use crate::words::guarantee::{name, sentence};
use zablab_sim::check::Property;

/// The guarantees that broke in the earliest step. Those that broke later may only be consequences of these.
pub fn broken_first(invariants: &[InvariantView]) -> Vec<&InvariantView> {
    let at = |invariant: &InvariantView| invariant.broken.as_ref()?.witness.last().copied();
    let first = invariants.iter().filter_map(at).min();
    let is_first = |invariant: &&InvariantView| first.is_some() && at(invariant) == first;
    invariants.iter().filter(is_first).collect()
}

/// Whether committed writes were at risk and are now all safe again. The invariant checker cannot tell, because it reports a
/// violated property as violated for the rest of the run.
///
/// This can only be true if property `S9` (every later leader and every quorum has each committed write) was violated, and
/// at most `S1` (one leader per epoch) besides. After any other violation the data may still be wrong.
pub fn is_safe_again(invariants: &[InvariantView], ledger: impl FnOnce() -> LedgerView) -> bool {
    let broken = invariants
        .iter()
        .filter(|invariant| invariant.broken.is_some());
    let mut broken = broken.filter_map(|invariant| Property::from_name(&invariant.property));
    broken.clone().any(|it| it == Property::S9)
        && broken.all(|it| matches!(it, Property::S9 | Property::S1))
        && Some(ledger()).is_some_and(|it| it.confirmed > 0 && it.kept == it.confirmed)
}
