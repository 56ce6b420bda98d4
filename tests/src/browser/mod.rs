//! Helpers that test the built page in Chromium, over WebDriver.
//!
//! [`Site`] serves the built page on a free local port. [`Browser`] owns one chromedriver with one window, and controls it
//! through the `fantoccini` client. [`Page`] reads and operates what that window shows. [`OtherBrowser`] is Firefox or
//! WebKit, with the few commands that their short suite needs.
//!
//! These helpers know little about the page's content, so each test has its own selectors. Tests rely on the page's stable
//! attributes (`data-ready`, `data-step`, `data-kind`, `data-id`), and wait for a condition, never for a fixed time.

mod command;
mod driver;
mod other;
mod page;
mod pool;
mod site;
mod view;

use std::fs;
use std::path::Path;

use tempfile::TempDir;

pub use driver::Browser;
pub use other::OtherBrowser;
pub use page::Page;
pub use site::{Gate, POLICY, Site};
pub use view::View;

/// Runs `test` on the built page, in a fresh tab. If there is no built page, prints a warning and skips the test.
///
/// # Panics
///
/// If the test panics, or if `CI=true` is set and there is no built page.
pub fn in_browser<F: Future<Output = ()>>(test: impl FnOnce(Site, Browser) -> F) {
    let Some(site) = Site::from_env() else {
        return;
    };
    pool::with_browser(&site, |browser| test(site.clone(), browser));
}

/// A temporary folder whose files a browser can read. It lies under `target/`, because Ubuntu's
/// browsers are snaps, which see neither the system's `/tmp` nor hidden folders such as the cache.
///
/// # Panics
///
/// If the folder cannot be made.
pub fn temp_folder() -> TempDir {
    let target = Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("target");
    let parent = target.join("tmp");
    let folder =
        fs::create_dir_all(&parent).and_then(|()| TempDir::with_prefix_in("page-", &parent));
    folder.unwrap_or_else(|error| panic!("{}: {error}", parent.display()))
}

/// Runs a future to its end on this thread.
///
/// # Panics
///
/// If the async runtime cannot be created.
pub fn block_on<T>(future: impl Future<Output = T>) -> T {
    runtime().block_on(future)
}

fn runtime() -> tokio::runtime::Runtime {
    tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .expect("an event queue for one thread")
}

/// Prints a warning that a check was skipped. In CI, a skipped check is a failure.
///
/// # Panics
/// With `CI=true`.
pub fn skip(what: &str, missing: &str) {
    let strict = std::env::var("CI").is_ok_and(|ci| !matches!(ci.as_str(), "" | "0" | "false"));
    assert!(!strict, "{what} cannot run: {missing}");
    eprintln!("\n*** SKIPPED: {what}: {missing} ***\n");
}
