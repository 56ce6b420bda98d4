//! Links and saved runs of earlier releases open in today's page. `core/tests/released.rs` checks their contents.

use serde_json::json;
use zablab_tests::browser::{View, in_browser};
use zablab_tests::released::Release;

use super::{assert_sound, branches, open_at, step, wait_for_state};
use crate::learning::story::without_motion;

const IDLE: &str = "document.querySelector('[data-kind=progress]') === null";

#[test]
fn released_links_open_at_a_later_moment_without_complaint() {
    let links = Release::unpack("8cb0ab2d").lines("links.txt");
    in_browser(async |site, browser| {
        for link in links {
            let page = browser.blank(&View::default()).await;
            page.go(&(site.page() + &link)).await;
            page.wait_ready().await;
            page.wait_until(IDLE).await;
            assert!(step(&page).await > 0, "{link}");
            // If the engine was corrected since the release, the run's digest may differ. The page's notice about that is
            // allowed.
            let complaints = "[...document.querySelectorAll('[data-kind=notice][data-id=toast]')]
                .map(it => it.textContent).filter(it => !/another version|另一版规则/.test(it))";
            assert_eq!(page.value(complaints).await, json!([]), "{link}");
            page.assert_console_clean().await;
        }
    });
}

#[test]
fn a_released_saved_run_comes_back_after_a_reload() {
    let saved = json!(Release::unpack("8cb0ab2d").text("runs/saved.txt"));
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=leader-power-loss", "").await;
        // The page saves its own run when it is unloaded, so store the old release's run only after that.
        let store = format!("sessionStorage.setItem('zablab.run?s=leader-power-loss', {saved})");
        page.value(&format!("addEventListener('pagehide', () => {store})"))
            .await;
        page.client().refresh().await.expect("the page reloads");
        page.wait_ready().await;
        page.wait_until(IDLE).await;
        page.press("story", "full").await;
        assert_eq!(branches(&page).await, 2);
        page.assert_console_clean().await;
    });
}

#[test]
fn one_press_cuts_or_restores_the_power_in_the_sandbox_and_in_free_play() {
    in_browser(async |site, browser| {
        for (query, hash, view) in [
            ("s=sandbox-5&ui=story", "", View::sized(390, 664)),
            ("s=happy-path&ui=story", "at=beat:end", View::default()),
        ] {
            let view = without_motion(view);
            let page = browser.open(&site.page(), query, hash, &view).await;
            if hash == "at=beat:end" {
                page.press("next", "story").await;
            }
            for state in ["down", "following"] {
                page.press("power", "S1").await;
                wait_for_state(&page, "S1", state).await;
            }
            assert_sound(&page, &site).await;
        }
    });
}
