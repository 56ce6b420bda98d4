//! Measures how long the page takes to respond when the user seeks to another step of a run, or adds a write at an earlier
//! step.

use zablab_tests::browser::Page;

use super::Bench;
use super::counters::{DRAWN, cost};
use super::figure::{Figure, median, most};

/// The number of seeks and of edits that are measured.
const TIMES: u64 = 24;

/// Measures seeking and editing on a long simulation run with five servers.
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
    vec![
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
