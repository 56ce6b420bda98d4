//! Measures how much a first visit downloads and how long the visitor waits, for this page or a comparable project's page.
//!
//! Each visit uses a new browser process, because a browser caches compiled code.

use serde_json::json;
use zablab_tests::browser::{Browser, Page, View};

use super::Bench;
use super::figure::{Figure, medians};

/// The number of visits that are timed.
const VISITS: usize = 5;
/// 1.6 Mbit/s, in bytes a second.
const SLOW_LINE: u32 = 200_000;

/// Records the time at which a selector first matches.
const NOTE_USABLE: &str = "css => new MutationObserver((_, watch) => {
    if (!document.querySelector(css)) return;
    performance.mark('usable');
    watch.disconnect();
}).observe(document, { subtree: true, childList: true, attributes: true })";

/// Returns the milliseconds to the first text and to a usable page, and the number and kilobytes of the fetched files.
const SEEN: &str = "(files => [
    ...['first-contentful-paint', 'usable'].map(name => performance.getEntriesByName(name)[0]?.startTime),
    files.length,
    files.reduce((sum, file) => sum + file.encodedBodySize, 0) / 1000,
])(performance.getEntries().filter(file => file.responseStatus === 200))";

/// A page that is visited.
pub(crate) struct Visited {
    pub(crate) address: String,
    /// A CSS selector that matches once the page is usable.
    pub(crate) usable: String,
}

impl Visited {
    /// Measures first visits at full speed and on a slow connection.
    pub(crate) async fn figures(&self, bench: &Bench) -> Vec<Figure> {
        let [text, usable, files, kb] = self.first_visits(bench, None).await;
        let [slow_text, slow_usable, ..] = self.first_visits(bench, Some(SLOW_LINE)).await;
        vec![
            Figure::new("first visit: files", files, ""),
            Figure::new("first visit: fetched, gzip", kb, "KB"),
            Figure::new("first visit: picture and text", text, "ms").within(300.0, 100.0),
            Figure::new("first visit: usable", usable, "ms").within(500.0, 300.0),
            Figure::new("  at 1.6 Mbit/s: picture and text", slow_text, "ms")
                .within(1_000.0, 300.0),
            Figure::new("  at 1.6 Mbit/s: usable", slow_usable, "ms"),
        ]
    }

    async fn first_visits(&self, bench: &Bench, bytes_a_second: Option<u32>) -> [f64; 4] {
        let mut visits = Vec::new();
        for _ in 0..VISITS {
            let browser = Browser::start().await;
            let page = browser.blank(&View::default()).await;
            if let Some(bytes) = bytes_a_second {
                let line = json!({ "offline": false, "latency": 0, "downloadThroughput": bytes, "uploadThroughput": bytes });
                page.devtools("Network.enable", &json!({})).await;
                page.devtools("Network.emulateNetworkConditions", &line)
                    .await;
            }
            self.open(bench, &page).await;
            let seen = page.value(SEEN).await;
            visits.push(std::array::from_fn(|at| {
                seen[at].as_f64().unwrap_or(f64::MAX)
            }));
        }
        medians(&visits)
    }

    /// Opens the page and waits until it is usable.
    pub(crate) async fn open(&self, bench: &Bench, page: &Page) {
        bench.slow_down(page).await;
        let note = json!({ "source": format!("({NOTE_USABLE})({})", json!(self.usable)) });
        page.devtools("Page.addScriptToEvaluateOnNewDocument", &note)
            .await;
        page.go(&self.address).await;
        page.wait_until(&format!("{SEEN}.every(Number.isFinite)"))
            .await;
    }
}
