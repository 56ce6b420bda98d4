//! Helpers for lists of values that were recorded during a run, each paired with the step count at
//! that time.
//!
//! The lists are sorted by step count, so what is known at a given step is a prefix. When a run is rewound to a step and
//! continued differently from there, the continuation keeps only that prefix.

/// A list of `(steps, value)`, ascending by steps.
pub trait StepLog {
    /// The entries recorded within the first `steps` steps.
    fn up_to(&self, steps: u64) -> &Self;

    /// The entries recorded after the first `steps` steps.
    fn beyond(&self, steps: u64) -> &Self;
}

impl<T> StepLog for [(u64, T)] {
    fn up_to(&self, steps: u64) -> &Self {
        &self[..self.partition_point(|(at, _)| *at <= steps)]
    }

    fn beyond(&self, steps: u64) -> &Self {
        &self[self.up_to(steps).len()..]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_is_cut_behind_all_that_a_step_brought() {
        let log = [(1, 'a'), (3, 'b'), (3, 'c'), (5, 'd')];
        assert_eq!((log.up_to(2), log.beyond(2)), log.split_at(1));
        assert_eq!((log.up_to(3), log.beyond(3)), log.split_at(3));
    }
}
