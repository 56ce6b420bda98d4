//! Measures how long the bundled experiments take, and whether the page responds meanwhile.

use zablab_core::lab::Lab;

use super::Bench;
use super::figure::{Figure, medians};

/// JavaScript that goes on to the chapter of the experiment. It gives the wall-clock milliseconds
/// until the first curve and until the last run, and the longest wait of a timer, which no task of
/// the main thread can have exceeded.
const SWEEP: &str = "(async () => {
    const start = performance.now();
    let [last, longest, first] = [start, 0, undefined];
    document.querySelector('[data-kind=next]').click();
    do {
        await new Promise(done => setTimeout(done));
        longest = Math.max(longest, performance.now() - last);
        last = performance.now();
        if (document.querySelector('[data-kind=dot]')) first ??= last - start;
    } while (!first || !document.querySelector('[data-kind=experiment][data-state=complete]'));
    return [first, last - start, longest];
})()";

pub(crate) async fn figures(bench: &Bench) -> Vec<Figure> {
    let mut figures = Vec::new();
    for id in Lab::gallery().into_iter().map(|card| card.id) {
        let Some(before) = chapter_before_experiment(&id) else {
            continue;
        };
        let mut runs: Vec<[f64; 3]> = Vec::new();
        for _ in 0..3 {
            let query = format!("s={id}&ui=story&at=beat:{before}");
            let page = bench.open(&query).await;
            // The question of that chapter would keep the main button.
            if page.count("[data-kind=skip]").await > 0 {
                page.press("skip", "question").await;
            }
            runs.push(serde_json::from_value(page.value(SWEEP).await).expect("three times"));
            page.go("about:blank").await;
        }
        let [first, last, longest] = medians(&runs);
        let name = format!("experiment of {id}: first curve");
        figures.extend([
            Figure::new(name, first, "ms").within(100.0, 100.0),
            Figure::new("  the last run", last, "ms").within(1_000.0, 1_000.0),
            Figure::new("  the longest task of the main thread", longest, "ms").within(100.0, 50.0),
        ]);
    }
    figures
}

fn chapter_before_experiment(id: &str) -> Option<String> {
    let lab = Lab::open(Some(id));
    let block = lab.lesson()?.experiments().next()?;
    let chapters = lab.story_view().chapters;
    let index = chapters.iter().position(|it| it.id == block.chapter)?;
    Some(chapters[index.checked_sub(1)?].id.clone())
}
