//! Measures how long a reader watches after one press, at the usual speed.

use super::Bench;
use super::figure::Figure;

/// The name of each figure, the page, the control that is pressed, and the target in seconds.
const PRESSES: [(&str, &str, &str, f64); 3] = [
    (
        "a write, 5 servers",
        "s=playground-5",
        "[data-kind=next][data-id=write]",
        16.0,
    ),
    (
        "a failover, 5 servers",
        "s=playground-5",
        "[data-kind=power][data-id=S5]",
        25.0,
    ),
    (
        "the first press of lesson 1",
        "s=leader-dies",
        ".onward",
        12.0,
    ),
];

pub(crate) async fn figures(bench: &Bench) -> Vec<Figure> {
    let mut figures = Vec::new();
    for (name, query, control, target) in PRESSES {
        let page = bench.open(query).await;
        page.value(WATCH).await;
        page.click(control).await;
        // A single wait would time out on a release that plays for minutes.
        let seconds = loop {
            tokio::time::sleep(std::time::Duration::from_millis(500)).await;
            if let Some(seconds) = page.value("window.zablabPlayed ?? null").await.as_f64() {
                break seconds;
            }
        };
        let figure = Figure::new(format!("at 1×, {name} plays for"), seconds, "s");
        figures.push(figure.within(target, target));
        page.go("about:blank").await;
    }
    figures
}

/// Notes the seconds from the start of playback to its end.
const WATCH: &str = "(() => {
    const root = document.documentElement;
    let start;
    new MutationObserver(() => {
        if (root.dataset.playback === 'playing') start ??= performance.now();
        else if (start) window.zablabPlayed ??= (performance.now() - start) / 1000;
    }).observe(root, { attributeFilter: ['data-playback'] });
    return true;
})()";
