//! The engine in the page, and the same engine on the bare machine.

use std::sync::OnceLock;
use std::time::Instant;

use serde_json::Value;
use zablab_core::lab::{Action, Lab};
use zablab_tests::browser::Page;

use super::counters::Counters;
use super::figure::{Figure, medians};
use super::{Bench, LONG};

/// Runs in the page and here, in turns. The first ones warm up; the median of the others counts.
const RUNS: usize = 7;
const WARM_UP: usize = 2;
/// The beginning of the same run. It is drawn as the long one is, so what that takes more is the engine's.
const SHORT: &str = "zablab 1\nensemble servers=5 seed=3\nrun 10s\n";
/// Steps of a slice, as the page does them.
const SLICE: u64 = 64;

/// Runs a script in the page, as pasting it and pressing the button does.
pub(crate) async fn run_in(page: &Page, script: &str) {
    // Where a panel is chosen, the script's comes first.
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

/// Events in a second, there and here, and how much slower the page is.
pub(crate) async fn against_native(bench: &Bench) -> Vec<Figure> {
    let page = bench.open("ui=full").await;
    let mut runs = Vec::new();
    for _ in 0..RUNS {
        let [whole, long] = spent_on(&page, LONG).await;
        let [_, short] = spent_on(&page, SHORT).await;
        let [(many, slow), (few, quick)] = [LONG, SHORT].map(native);
        runs.push([whole, long - short, slow - quick, (many - few) as f64]);
    }
    // Until the browser has compiled it a second time, code runs slowly: that is a figure of its own.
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

/// Seconds of the page's main thread for a script, and those of them that our code takes.
async fn spent_on(page: &Page, script: &str) -> [f64; 2] {
    let before = Counters::read(page).await;
    run_in(page, script).await;
    let after = Counters::read(page).await;
    ["TaskDuration", "ScriptDuration"].map(|name| after.of(name) - before.of(name))
}

/// Seconds that a processor has spent on this thread, where the system tells; else those of the clock.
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

/// Steps of a run, and the seconds that it takes here.
fn native(script: &str) -> (u64, f64) {
    let mut lab = Lab::open(None);
    let start = spent();
    lab.dispatch(Action::Load(script.to_owned()));
    while lab.work(SLICE) {}
    (lab.transport().total, spent() - start)
}
