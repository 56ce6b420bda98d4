//! A pool of browsers that tests reuse, because starting a browser takes longer than most tests do.

use std::sync::{Mutex, MutexGuard, PoisonError};

use tokio::runtime::Runtime;

use super::{Browser, Site, runtime};

static POOL: Mutex<Pool> = Mutex::new(Pool {
    idle: Vec::new(),
    running_tests: 0,
});

struct Pool {
    /// The idle browsers. Each is kept with the async runtime that created it, because its connection works only there.
    idle: Vec<(Browser, Runtime)>,
    running_tests: usize,
}

fn pool() -> MutexGuard<'static, Pool> {
    POOL.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A guard that counts the running tests. The last one to end closes the idle browsers, because the static pool is never
/// dropped.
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

/// Runs a test in a new tab of a pooled browser, after clearing what `site` has stored there. Cached files are kept. If the
/// test panics, the browser is in an unknown state, so it is closed instead of being reused.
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
