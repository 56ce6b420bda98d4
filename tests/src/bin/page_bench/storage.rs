//! Measures the storage view of a dropped directory: the time until it is shown, and a step of its
//! replay head.

use std::time::Instant;

use zablab_tests::browser::temp_folder;
use zablab_tests::long_log;

use super::Bench;
use super::counters::cost;
use super::figure::{Figure, median};

const HEAD: &str = "document.querySelector('dialog[open] [data-kind=replay-head]')";
const STEPS: u64 = 7;

pub(crate) async fn figures(bench: &Bench) -> Vec<Figure> {
    let mut figures = Vec::new();
    for (records, target_ms) in [(10, 16.0), (3_000, 50.0), (100_000, 500.0)] {
        let folder = temp_folder();
        let dir = folder.path().join("zk1");
        long_log::write(&dir, records, 20);
        let page = bench.open("ui=full").await;
        let start = Instant::now();
        for kind in ["dragEnter", "dragOver", "drop"] {
            page.drag(kind, &[&dir]).await;
        }
        page.wait_until(&format!("{HEAD} !== null")).await;
        let shown_ms = 1_000.0 * start.elapsed().as_secs_f64();

        page.value(&format!("{HEAD}.focus()")).await;
        let back = format!(
            "{HEAD}.dispatchEvent(new KeyboardEvent('keydown', {{ key: 'ArrowLeft', bubbles: true \
             }}))"
        );
        let mut times = Vec::new();
        for _ in 0..STEPS {
            times.push(cost(&page, &back).await);
        }
        let moved = format!("{HEAD}.ariaValueMax - {HEAD}.ariaValueNow");
        assert_eq!(page.value(&moved).await, STEPS, "the head has moved");
        let name = format!("storage view, {records} records: a step of the head");
        figures.push(Figure::new(name, median(&times), "ms").within(target_ms, target_ms));
        figures.push(Figure::new(
            "  from the drop until it is shown",
            shown_ms,
            "ms",
        ));
        page.go("about:blank").await;
    }
    figures
}
