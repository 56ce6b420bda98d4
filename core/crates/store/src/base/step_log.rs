//! Lists of what became known in a run, each value with the number of steps after which it is.
//!
//! They are ascending: what a moment knows is the front part of a list, and a fork keeps just that.

/// A list of `(steps, value)`, ascending by steps.
pub trait StepLog {
    /// What is known when `steps` steps are shown.
    fn up_to(&self, steps: u64) -> &Self;

    /// What is known only after more than `steps` steps.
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
