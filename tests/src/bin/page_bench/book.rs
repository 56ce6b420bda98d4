//! Measures an article and a loading frame at 1.6 Mbit/s, beside other projects' pages.

use std::fs;
use std::io::Read;
use std::path::Path;
use std::time::Duration;

use flate2::Compression;
use flate2::read::GzEncoder;
use serde_json::json;
use zablab_core::lab::Lab;
use zablab_tests::browser::{Browser, Site, View};

use super::Bench;
use super::figure::Figure;
use super::peers::Peer;
use super::visit::{SLOW_LINE, Visited, throttle};

/// The line decides these times, so a few visits are enough.
const VISITS: usize = 3;
/// The reader stays on the first screen, scrolls, and reads on: 25 seconds in all.
const READING: [Duration; 2] = [Duration::from_secs(5), Duration::from_secs(20)];
/// The selector matches once the first picture has been parsed to its end.
const FIRST_FIGURE: &str = ".book-figure figcaption";
/// Presses the first picture, and returns the milliseconds until its stage is painted.
const PRESS: &str = "new Promise(done => {
    const start = performance.now();
    onmessage = ({ data }) => data.zablab.painted && done(performance.now() - start);
    const button = document.querySelector('.figure-run[data-frame]');
    button.scrollIntoView({ block: 'end' });
    button.click();
})";

pub(crate) async fn figures(bench: &Bench, dist: &Path) -> Vec<Figure> {
    let (mut figures, window) = (Vec::new(), View::default());
    let visit = async |page: &Visited, view: &View, visits| {
        page.first_visits(bench, Some(SLOW_LINE), view, visits)
            .await
    };
    let mut peers_usable = Vec::new();
    for Peer { folder, page } in &bench.peers {
        let [text, usable, _, kb] = visit(page, &window, VISITS).await;
        peers_usable.push(usable.round());
        figures.extend([
            Figure::new(format!("{folder}: fetched, gzip"), kb, "KB"),
            Figure::new("  first text", text, "ms"),
            Figure::new("  usable", usable, "ms"),
        ]);
    }

    let id = median_article(dist);
    let article = Visited {
        address: format!("{}read/en/{id}.html", bench.base),
        shown: FIRST_FIGURE,
        usable: FIRST_FIGURE.to_owned(),
    };
    let [shown, _, _, kb] = visit(&article, &window, VISITS).await;
    let mut shown = Figure::new("  picture and text", shown, "ms");
    if let Some(quickest) = peers_usable.into_iter().reduce(f64::min) {
        shown = shown.within(quickest, quickest);
    }
    let alive = time_to_stage(bench, &article, None).await;
    let after_reading = time_to_stage(bench, &article, Some(READING)).await;
    figures.extend([
        Figure::new(format!("median article, {id}: fetched, gzip"), kb, "KB").within(50.0, 50.0),
        shown,
        Figure::new("  from a press until the stage can be touched", alive, "ms"),
        Figure::new("  the same after 25 s of reading", after_reading, "ms")
            .within(1_500.0, 1_500.0),
    ]);

    let (query, view) = (format!("?s={id}&ui=embed"), View::sized(720, 450));
    let mut frame = bench.visited(&query);
    let [shown, usable, _, kb] = visit(&frame, &view, VISITS).await;
    frame.address = Site::new(dist).page() + &query;
    let [plain_shown, plain_usable, _, plain_kb] = visit(&frame, &view, 1).await;
    figures.extend([
        Figure::new("its frame: fetched, gzip", kb, "KB"),
        Figure::new("  its chapter", shown, "ms").within(1_500.0, 1_000.0),
        Figure::new("  the stage can be touched", usable, "ms"),
        Figure::new(
            "from a host that does not compress: fetched",
            plain_kb,
            "KB",
        ),
        Figure::new("  its chapter", plain_shown, "ms").within(1_500.0, 1_000.0),
        Figure::new("  the stage can be touched", plain_usable, "ms"),
    ]);
    figures
}

/// The id of the course lesson whose English article has the median size after gzip.
fn median_article(dist: &Path) -> String {
    let mut cards = Lab::gallery();
    cards.retain(|card| card.group.is_course() && card.is_listed());
    let sizes = cards.into_iter().filter_map(|card| {
        let html = fs::read(dist.join(format!("read/en/{}.html", card.id))).ok()?;
        let mut gzip = GzEncoder::new(&*html, Compression::default());
        Some((gzip.read_to_end(&mut Vec::new()).ok()?, card.id))
    });
    let mut sizes: Vec<_> = sizes.collect();
    assert!(!sizes.is_empty(), "the page has no book; add --build");
    sizes.sort();
    sizes.swap_remove(sizes.len() / 2).1
}

/// It uses a touch screen, where no pointer announces the press.
async fn time_to_stage(bench: &Bench, article: &Visited, reading: Option<[Duration; 2]>) -> f64 {
    let browser = Browser::start().await;
    let page = browser.blank(&View::sized(390, 664)).await;
    page.devtools(
        "Emulation.setTouchEmulationEnabled",
        &json!({ "enabled": true }),
    )
    .await;
    throttle(&page, SLOW_LINE).await;
    article.open(bench, &page).await;
    if let Some([before_scroll, after_scroll]) = reading {
        tokio::time::sleep(before_scroll).await;
        page.value("scrollBy(0, 400)").await;
        tokio::time::sleep(after_scroll).await;
    }
    page.value(PRESS).await.as_f64().unwrap_or(f64::MAX)
}
