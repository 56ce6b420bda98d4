//! Spreads the cases of one test over all cores, so that none is idle while a long test finishes.

use std::thread;

/// Returns the result of `work` for each item, in no particular order.
pub fn on_all_cores<T: Sync, R: Send>(items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let workers = thread::available_parallelism().map_or(1, usize::from);
    let share = &|n| -> Vec<R> { items.iter().skip(n).step_by(workers).map(&work).collect() };
    thread::scope(|scope| {
        let handles: Vec<_> = (0..workers)
            .map(|n| scope.spawn(move || share(n)))
            .collect();
        let results = handles.into_iter().map(|handle| handle.join());
        results.flat_map(|it| it.expect("no case panics")).collect()
    })
}

/// Runs `work` on all items in parallel, and returns the errors.
pub fn side_by_side<T: Sync>(
    items: &[T],
    work: impl Fn(&T) -> Result<(), String> + Sync,
) -> Vec<String> {
    let results = on_all_cores(items, work).into_iter();
    results.filter_map(Result::err).collect()
}
