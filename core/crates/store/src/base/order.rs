//! Sorting and collecting helpers that keep the wasm binary small.
//!
//! The standard sort is compiled again for every item type, which adds several kilobytes each time. Collecting into a
//! `BTreeSet` has the same cost, because it sorts. Here all types share one sort over indexes, and a few generic lines then
//! move the items. This sort is stable too, and just as fast for the short lists that the web page sorts. With
//! `sort_by` in `order_by`, the wasm is 279 KB larger, or 38 KB after brotli.

use std::cmp::Ordering;

/// Stable sorting of slices.
pub trait Order {
    type Item;

    /// Sorts the items. The sort is stable.
    fn order_by(&mut self, compare: impl Fn(&Self::Item, &Self::Item) -> Ordering);

    /// Sorts the items by the result of `key`.
    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&Self::Item) -> K) {
        self.order_by(|a, b| key(a).cmp(&key(b)));
    }

    /// Sorts the items by their `Ord` implementation.
    fn order(&mut self)
    where
        Self::Item: Ord,
    {
        self.order_by(Ord::cmp);
    }
}

impl<T> Order for [T] {
    type Item = T;

    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        let mut from = sorted_indexes(self.len(), &|a, b| compare(&self[a], &self[b]));
        for start in 0..from.len() {
            // Apply the permutation in place, one cycle at a time.
            let mut at = start;
            loop {
                let next = std::mem::replace(&mut from[at], at);
                if next == start {
                    break;
                }
                self.swap(at, next);
                at = next;
            }
        }
    }
}

/// Returns the indexes `0..len` in sorted order.
#[inline(never)]
pub(crate) fn sorted_indexes(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut places: Vec<usize> = (0..len).collect();
    places.sort_by(|a, b| compare(*a, *b));
    places
}

/// An alternative to `collect` that inserts items one by one, which avoids compiling a sort for each
/// set or map type.
pub trait Gather: Iterator + Sized {
    /// Collects the items into any collection that can be extended.
    fn gather<C: Default + Extend<Self::Item>>(self) -> C {
        let mut all = C::default();
        all.extend(self);
        all
    }
}

impl<I: Iterator> Gather for I {}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::rng::{Dice, Subject};
    use std::collections::BTreeSet;

    #[test]
    fn it_orders_as_the_standard_sort_does() {
        let mut dice = Dice::new(crate::seeds::first(7), Subject::Network);
        for len in 0..60 {
            let items: Vec<(u64, usize)> = (0..len).map(|i| (dice.between(0, 9), i)).collect();
            let (mut ours, mut theirs) = (items.clone(), items.clone());
            ours.order_by_key(|(key, _)| *key);
            theirs.sort_by_key(|(key, _)| *key);
            assert_eq!(ours, theirs);
            let (mut ours, mut theirs) = (items.clone(), items.clone());
            ours.order_by(|a, b| b.cmp(a));
            theirs.sort_by(|a, b| b.cmp(a));
            assert_eq!(ours, theirs);
        }
    }

    #[test]
    fn what_is_gathered_is_what_is_collected() {
        let set: BTreeSet<u8> = [3, 1, 3, 2].into_iter().gather();
        assert_eq!(set, [1, 2, 3].into());
    }
}
