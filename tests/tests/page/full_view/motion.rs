//! Tests of playback in the full view: only the stage is animated, and the page works only when there is something to show.
//!
//! The tests control the page's clock, so their results do not depend on how fast this machine renders.

use serde_json::Value;
use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use crate::{assert_sound, of, step};

/// JavaScript for the number of running animations.
const RUNNING: &str = "document.getAnimations().filter(a => a.playState === 'running').length";
const PAUSED: &str = "document.documentElement.dataset.playback === 'paused'";
const PLAYING: &str = "document.documentElement.dataset.playback === 'playing'";

fn number(value: &Value, key: &str) -> f64 {
    value[key]
        .as_f64()
        .unwrap_or_else(|| panic!("{key} in {value}"))
}

/// JavaScript that counts the animation frames and timers that the page requests, and the steps that it shows.
const COUNT: &str = "(() => {
    const count = window.zablabCount = { frames: 0, timers: 0, steps: 0 };
    const counted = (name, key) => {
        const real = window[name];
        window[name] = (...all) => { count[key] += 1; return real.apply(window, all); };
    };
    counted('requestAnimationFrame', 'frames');
    counted('setTimeout', 'timers');
    counted('setInterval', 'timers');
    new MutationObserver(() => { count.steps += 1; })
        .observe(document.documentElement, { attributes: true, attributeFilter: ['data-step'] });
    return true;
})()";

/// Advances the page's clock by `seconds`, and returns the numbers of frames, timers and steps in that time.
async fn count(page: &Page, seconds: u64) -> [f64; 3] {
    page.value("Object.assign(window.zablabCount, { frames: 0, timers: 0, steps: 0 })")
        .await;
    page.value(&format!("testClock.run({seconds}000)")).await;
    let counted = page.value("window.zablabCount").await;
    ["frames", "timers", "steps"].map(|key| number(&counted, key))
}

#[test]
fn the_page_wakes_for_steps_and_rests_when_paused_or_out_of_sight() {
    in_browser(async |site, browser| {
        let page = browser
            .open(&site.page(), "ui=full", "", &View::default())
            .await;
        page.take_clock().await;
        page.value(COUNT).await;
        page.press("transport", "play").await;
        page.wait_until(PLAYING).await;
        let [frames, timers, steps] = count(&page, 3).await;
        assert!(steps >= 5.0, "{steps} steps");
        assert!(frames <= 3.0 * steps + 5.0, "{frames} frames");
        assert!(timers <= 2.0 * steps + 5.0, "{timers} timers");
        // Playback must stop when the page is scrolled out of view.
        page.value("document.querySelector('.app').classList.add('zablab-away')")
            .await;
        page.value(AWAY).await;
        page.value(OUT_OF_SIGHT).await;
        let [frames, timers, steps] = count(&page, 2).await;
        assert_eq!([frames, timers, steps], [0.0; 3], "out of sight");
        assert_eq!(page.root("data-playback").await.as_deref(), Some("playing"));
        page.value("document.adoptedStyleSheets = []").await;
        let here = step(&page).await;
        page.wait_until(&format!(
            "testClock.frame().then(() => Number(document.documentElement.dataset.step) > {here})"
        ))
        .await;
        page.press("transport", "play").await;
        page.wait_until(PAUSED).await;
        let [frames, timers, steps] = count(&page, 5).await;
        assert_eq!([frames, timers, steps], [0.0; 3], "paused");
        page.assert_console_clean().await;
    });
}

/// JavaScript that waits for the browser's next report on visibility. The page's own observer is older, and so is told first.
const OUT_OF_SIGHT: &str = "new Promise(done => new IntersectionObserver(() => done(true)).observe(document.querySelector('.app')))";

/// JavaScript that defines the CSS class `zablab-away`, which moves the page out of the window as if its host page had scrolled.
const AWAY: &str = "(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('.zablab-away { position: fixed; top: 5000px }');
    document.adoptedStyleSheets = [sheet];
    return true;
})()";

sweep!(every_window_size_offers_the_stage_with_one_caption);
fn every_window_size_offers_the_stage_with_one_caption(extent: Extent) {
    const PICTURES: &str = "(async () => {
        const seen = new Set();
        for (let n = 0; n < 30; n += 1) {
            await testClock.frame();
            seen.add(document.querySelector('[data-kind=stage]').innerHTML);
        }
        return seen.size;
    })()";
    in_browser(async |site, browser| {
        for (width, height) in extent.only(&[2], [(1366, 768), (720, 450), (390, 664)]) {
            let (query, view) = (
                "s=happy-path&ui=full&picture=table",
                View::sized(width, height),
            );
            let page = browser.open(&site.page(), query, "", &view).await;
            page.press("picture", "stage").await;
            page.wait_until(&format!("{} !== null", of("caption", "move")))
                .await;
            assert_eq!(page.count(".server-table, .caption > p").await, 0);
            assert_eq!(page.count(".caption > .story").await, 1);
            assert_sound(&page, &site).await;

            page.take_clock().await;
            page.press("transport", "play").await;
            assert!(page.value(PICTURES).await.as_u64() > Some(5), "it moves");
            assert_eq!(page.count(".caption > .story").await, 0);
            let label = page
                .value("document.querySelector('[data-kind=stage]').ariaLabel")
                .await;
            assert_eq!(label, page.text(".caption > p").await);

            page.press("picture", "table").await;
            page.wait_until(PAUSED).await;
            assert_eq!(page.value(RUNNING).await, 0);
            page.assert_console_clean().await;
        }
    });
}
