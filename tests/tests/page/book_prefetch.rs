//! Tests of when an article fetches the simulator, and that it does so once.

use serde_json::json;
use zablab_tests::browser::{Browser, Page, Site, View, in_browser};

use crate::book::{FIGURE, IS_LIVE, IS_LOADING, press};
use crate::dist;

/// Notes the article's requests, and holds its timers back until `stay()` or `stall()` is called.
const PROBE: &str = "if (window === top) {
    const [timers, realFetch, realTimeout] = [[], fetch, setTimeout];
    window.priorities = [];
    onmessage = ({ data }) => window.hasPainted ||= data.zablab.painted;
    window.fetch = (file, options) => (priorities.push(options.priority), realFetch(file, options));
    window.setTimeout = (run, ms) => {
        if (ms === 10000) window.stall = run;
        else return ms === 3000 ? timers.push(run) : realTimeout(run, ms);
    };
    window.stay = () => timers.splice(0).map(run => run()).length;
}";
const SAVE_DATA: &str = "Object.defineProperty(navigator.connection, 'saveData', { value: true })";
const SCROLL: &str = "new Promise(done => { onscroll = () => done(); scrollBy(0, 300) })";

async fn open(browser: &Browser, site: &Site) -> Page {
    let page = browser.blank(&View::sized(390, 664)).await;
    page.devtools(
        "Page.addScriptToEvaluateOnNewDocument",
        &json!({ "source": PROBE }),
    )
    .await;
    page.go(&(site.page() + "read/en/leader-dies.html")).await;
    page
}

async fn stay_and_scroll(page: &Page) {
    page.wait_until("stay() > 0").await;
    page.value(SCROLL).await;
}

async fn press_picture(page: &Page, awaited: &str) {
    press(page, &format!("{FIGURE} .figure-picture")).await;
    page.wait_until(awaited).await;
}

#[test]
fn nothing_is_fetched_without_both_time_and_a_scroll_or_when_data_is_saved() {
    in_browser(async |site, browser| {
        for steps in [&["stay()"][..], &[SCROLL], &[SAVE_DATA, "stay()", SCROLL]] {
            let page = open(&browser, &site).await;
            for step in steps {
                page.value(step).await;
            }
            assert_eq!(page.value("priorities").await, json!([]), "{steps:?}");
        }
    });
}

#[test]
fn presses_during_and_after_the_download_share_it_without_a_cache() {
    in_browser(async |_, browser| {
        let (site, gate) = Site::gated(&dist());
        let page = open(&browser, &site).await;
        stay_and_scroll(&page).await;
        page.wait_until("zablabOffer.progress() > 0.1").await;
        press_picture(&page, IS_LOADING).await;
        press(&page, ".figure-close").await;
        press_picture(&page, IS_LOADING).await;
        gate.open();
        page.wait_until(IS_LIVE).await;
        press(&page, ".figure-close").await;
        press_picture(&page, IS_LIVE).await;
        assert_eq!(gate.downloads(), 1);
        assert_eq!(page.value("[...new Set(priorities)]").await, json!(["low"]));
        page.assert_console_clean().await;
    });
}

#[test]
fn a_stalled_prefetch_starts_anew_for_the_picture_that_waits() {
    in_browser(async |_, browser| {
        let (site, gate) = Site::gated(&dist());
        let page = open(&browser, &site).await;
        stay_and_scroll(&page).await;
        page.wait_until("zablabOffer.progress() > 0.1").await;
        press_picture(&page, IS_LOADING).await;
        let requests = page.value("(stall(), priorities.length)").await;
        page.wait_until(&format!(
            "priorities.length > {requests} && zablabOffer.progress() > 0.1"
        ))
        .await;
        assert_eq!(gate.downloads(), 2);
        gate.open();
        page.wait_until(IS_LIVE).await;
        assert_eq!(gate.downloads(), 2);
    });
}

#[test]
fn the_wasm_of_an_early_press_outlasts_its_picture() {
    in_browser(async |_, browser| {
        let (site, gate) = Site::gated(&dist());
        gate.open();
        let page = open(&browser, &site).await;
        press_picture(&page, IS_LIVE).await;
        press(&page, ".figure-close").await;
        stay_and_scroll(&page).await;
        press_picture(&page, IS_LIVE).await;
        assert_eq!(gate.downloads(), 1);
        assert_eq!(page.value("priorities").await, json!([]));
    });
}

#[test]
fn the_next_article_takes_the_wasm_from_the_cache() {
    in_browser(async |site, browser| {
        let page = open(&browser, &site).await;
        stay_and_scroll(&page).await;
        page.wait_until("window.hasPainted && !frames.length").await;
        assert_eq!(page.value("scrollY").await, 300);
        page.assert_console_clean().await;
        page.go(&(site.page() + "read/en/catching-up.html")).await;
        stay_and_scroll(&page).await;
        page.wait_until(
            "performance.getEntriesByName(zablabOffer.meta.content)[0].transferSize === 0",
        )
        .await;
    });
}
