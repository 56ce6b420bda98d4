//! Compares the engine's speed in wasm and as native code.

use std::sync::OnceLock;
use std::time::Instant;

use serde_json::Value;
use zablab_core::lab::{Action, Lab};
use zablab_tests::browser::Page;

use super::counters::Counters;
use super::figure::{Figure, medians};
use super::{Bench, LONG};

/// The number of runs, alternating between wasm and native. The first ones warm up, and the median of the rest counts.
const RUNS: usize = 7;
const WARM_UP: usize = 2;
/// A much shorter version of the script `LONG`. Rendering costs the same for both, so the difference between their times is
/// spent in the engine.
const SHORT: &str = "zablab 1\nensemble servers=5 seed=3\nrun 10s\n";
/// The number of simulation steps that the native run computes in one batch. The page uses the same batch size.
const SLICE: u64 = 64;

/// Runs a script in the page, as pasting it and pressing the button does.
pub(crate) async fn run_in(page: &Page, script: &str) {
    // Select the script panel first, if the layout has tabs.
    page.value(
        "(tab => tab && tab.click())(document.querySelector('[data-kind=tab][data-id=script]'))",
    )
    .await;
    page.wait_until("document.querySelector('[data-kind=script][data-id=text]') !== null")
        .await;
    let text = Value::from(script);
    let paste = format!(
        "(area => {{ area.value = {text}; area.dispatchEvent(new InputEvent('input', {{ bubbles: true }})); \
         return true; }})(document.querySelector('[data-kind=script][data-id=text]'))"
    );
    page.value(&paste).await;
    let before = page.root("data-digest").await.unwrap_or_default();
    page.press("script", "run").await;
    page.wait_until(&format!(
        "document.querySelector('[data-kind=progress]') === null \
         && document.documentElement.dataset.digest !== '{before}'"
    ))
    .await;
}

/// Measures events per second in wasm and natively, and their ratio.
pub(crate) async fn against_native(bench: &Bench) -> Vec<Figure> {
    let page = bench.open("ui=full").await;
    let mut runs = Vec::new();
    for _ in 0..RUNS {
        let [whole, long] = spent_on(&page, LONG).await;
        let [_, short] = spent_on(&page, SHORT).await;
        let [(many, slow), (few, quick)] = [LONG, SHORT].map(native);
        runs.push([whole, long - short, slow - quick, (many - few) as f64]);
    }
    // The first run is slow until the browser's optimising compiler has run, so report it separately.
    let first = 1_000.0 * runs[0][0];
    let [_, in_page, here, steps] = medians(&runs[WARM_UP..]);
    let rate = |seconds: f64| steps / seconds / 1_000.0;
    vec![
        Figure::new("first run of a long script, with its drawing", first, "ms"),
        Figure::new("wasm: events in a second, in thousands", rate(in_page), "k"),
        Figure::new("native: the same run, in thousands", rate(here), "k"),
        Figure::new("wasm against native, times slower", in_page / here, "x").within(1.6, 1.2),
    ]
}

/// Runs a script in the page, and returns the main thread's CPU seconds: in total, and in JavaScript and wasm only.
async fn spent_on(page: &Page, script: &str) -> [f64; 2] {
    let before = Counters::read(page).await;
    run_in(page, script).await;
    let after = Counters::read(page).await;
    ["TaskDuration", "ScriptDuration"].map(|name| after.of(name) - before.of(name))
}

/// This thread's CPU time in seconds, or wall-clock time if the system does not report it.
fn spent() -> f64 {
    static START: OnceLock<Instant> = OnceLock::new();
    let told = std::fs::read_to_string("/proc/thread-self/schedstat").ok();
    let nanoseconds: Option<f64> =
        told.and_then(|told| told.split_whitespace().next()?.parse().ok());
    nanoseconds.map_or_else(
        || START.get_or_init(Instant::now).elapsed().as_secs_f64(),
        |nanoseconds| nanoseconds / 1e9,
    )
}

/// Runs a script natively, and returns its steps and seconds.
fn native(script: &str) -> (u64, f64) {
    let mut lab = Lab::open(None);
    let start = spent();
    lab.dispatch(Action::Load(script.to_owned()));
    while lab.work(SLICE) {}
    (lab.transport().total, spent() - start)
}
