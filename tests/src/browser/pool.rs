//! Browsers that pass from test to test, because starting one costs more than most tests do.

use std::sync::{Mutex, MutexGuard, PoisonError};

use tokio::runtime::Runtime;

use super::{Browser, Site, runtime};

static POOL: Mutex<Pool> = Mutex::new(Pool {
    idle: Vec::new(),
    running_tests: 0,
});

struct Pool {
    /// A browser's connection lives on the runtime that made it, so the two stay together.
    idle: Vec<(Browser, Runtime)>,
    running_tests: usize,
}

fn pool() -> MutexGuard<'static, Pool> {
    POOL.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Counts a test while it runs. A static is never dropped, so the last test to end closes the idle browsers.
struct RunningTest;

impl RunningTest {
    fn begin() -> Self {
        pool().running_tests += 1;
        Self
    }
}

impl Drop for RunningTest {
    fn drop(&mut self) {
        let mut pool = pool();
        pool.running_tests -= 1;
        if pool.running_tests == 0 {
            pool.idle.clear();
        }
    }
}

/// Runs a test in a new tab of a browser that keeps nothing of `site` but its cached files. The browser of a test
/// that panics is closed, because nobody knows its state.
pub(super) fn with_browser<F: Future<Output = ()>>(site: &Site, test: impl FnOnce(Browser) -> F) {
    let _running = RunningTest::begin();
    let idle = pool().idle.pop();
    let (browser, runtime) = idle.unwrap_or_else(|| {
        let runtime = runtime();
        (
            runtime.block_on(Browser::start_for_tests(&site.page())),
            runtime,
        )
    });
    runtime.block_on(browser.reset(&site.origin()));
    runtime.block_on(test(browser.clone()));
    pool().idle.push((browser, runtime));
}
