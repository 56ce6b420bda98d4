//! Measures how long the failure map of one write takes to fill, and whether the page responds meanwhile.

use super::Bench;
use super::figure::{Figure, medians};

/// JavaScript that opens the map from an open menu. It gives the wall-clock milliseconds until the map is complete, and the longest
/// wait of a timer, which no task of the main thread can have exceeded.
const FILL: &str = "(async () => {
    const start = performance.now();
    let [last, longest] = [start, 0];
    document.querySelector('[data-kind=verb][data-id=map]').click();
    do {
        await new Promise(done => setTimeout(done));
        longest = Math.max(longest, performance.now() - last);
        last = performance.now();
    } while (!document.querySelector('[data-kind=map][data-state=complete] [data-state=confirmed]'));
    return [last - start, longest];
})()";

pub(crate) async fn figures(bench: &Bench) -> Vec<Figure> {
    let mut figures = Vec::new();
    for (servers, name, budget) in [
        (3, "map of one write, 3 servers: complete", 500.0),
        (5, "map of one write, 5 servers: complete", 2_000.0),
    ] {
        let mut runs: Vec<[f64; 2]> = Vec::new();
        for _ in 0..3 {
            let page = bench.open(&format!("s=sandbox-{servers}&ui=story")).await;
            page.press("next", "write").await;
            page.press("story", "finish").await;
            page.open_menu("S1").await;
            page.wait_until("document.querySelector('[data-kind=verb][data-id=map]') !== null")
                .await;
            runs.push(serde_json::from_value(page.value(FILL).await).expect("two times"));
        }
        let [complete, longest] = medians(&runs);
        figures.push(Figure::new(name, complete, "ms").within(budget, budget));
        figures.push(
            Figure::new("  the longest task of the main thread", longest, "ms").within(100.0, 50.0),
        );
    }
    figures
}
