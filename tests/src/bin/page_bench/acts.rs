//! Measures how long the page takes to respond when the user seeks to another step of a run, or adds a write at an earlier
//! step.

use serde_json::Value;
use zablab_tests::browser::Page;

use super::Bench;
use super::counters::{DRAWN, cost};
use super::figure::{Figure, median, most};

/// The number of seeks, of edits and of scrolls that are measured.
const TIMES: u64 = 24;
/// The budget for DOM elements in the space-time view. More would mean that it renders more than its visible part.
const ELEMENTS: f64 = 2_000.0;
/// The CSS selector of the space-time view.
const SPACE_TIME: &str = ".time";

/// The CSS selector of the scrolling element in the space-time view.
const SCROLLS: &str = ".stscroll";

/// Measures seeking, editing and scrolling on a long simulation run with five servers.
pub(crate) async fn figures(bench: &Bench) -> Vec<Figure> {
    let page = bench.open_long().await;
    let total = total(&page).await;
    let mut idle = Vec::new();
    for _ in 0..8 {
        idle.push(cost(&page, "").await);
    }
    let idle = median(&idle);
    let mut looks = Vec::new();
    for n in 0..TIMES {
        // Seek to distinct positions that are far apart.
        let to = (n * 7_919 * 13 + 101) % total;
        looks.push(cost(&page, &seek(to)).await - idle);
    }
    let mut edits = Vec::new();
    for n in 0..TIMES {
        page.value(&drawn(&seek(total / 3 + n))).await;
        edits.push(cost(&page, &click("action", "write")).await - idle);
        page.value(&drawn(&click("transport", "undo"))).await;
    }
    let mut figures = vec![
        Figure::new("events of the long run", total as f64, ""),
        Figure::new(
            "edit in the past to the first frame of the branch",
            median(&edits),
            "ms",
        )
        .within(16.0, 16.0),
        Figure::new("  the slowest", most(&edits), "ms"),
        Figure::new("a look at any of its moments, drawn", median(&looks), "ms"),
        Figure::new("  the slowest", most(&looks), "ms"),
    ];
    figures.extend(space_time(&page, idle).await);
    figures
}

/// Counts the elements of the space-time view, and measures scrolling it by a page. `idle` is the milliseconds that an empty
/// action costs, which are subtracted from each time.
async fn space_time(page: &Page, idle: f64) -> Vec<Figure> {
    let elements = format!(
        "(view => view ? view.getElementsByTagName('*').length : null)(document.querySelector('{SPACE_TIME}'))"
    );
    let Value::Number(elements) = page.value(&elements).await else {
        return Vec::new();
    };
    let mut scrolls = Vec::new();
    for n in 0..TIMES {
        let by = if n % 2 == 0 { 900 } else { -600 };
        let scroll = format!("document.querySelector('{SCROLLS}').scrollLeft += {by}");
        scrolls.push(cost(page, &scroll).await - idle);
    }
    vec![
        Figure::new(
            "space-time, long run: live elements",
            elements.as_f64().unwrap_or_default(),
            "",
        )
        .within(ELEMENTS, ELEMENTS),
        Figure::new(
            "space-time, long run: a frame of scrolling",
            median(&scrolls),
            "ms",
        )
        .within(16.0, 16.0),
    ]
}

async fn total(page: &Page) -> u64 {
    let max = "document.querySelector('[data-kind=transport][data-id=slider]').max";
    let max = page.value(max).await;
    let max = max.as_str().and_then(|max| max.parse().ok());
    max.expect("the slider has an end")
}

fn seek(to: u64) -> String {
    format!(
        "(range => {{ range.value = {to}; range.dispatchEvent(new InputEvent('input', {{ bubbles: true }})); }})\
         (document.querySelector('[data-kind=transport][data-id=slider]'))"
    )
}

fn click(kind: &str, id: &str) -> String {
    format!("document.querySelector('[data-kind={kind}][data-id={id}]').click()")
}

/// JavaScript that performs an action and waits until it is drawn.
fn drawn(act: &str) -> String {
    format!("(async () => {{ {act}; await {DRAWN}; return true; }})()")
}
