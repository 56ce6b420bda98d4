//! Tests of the Disk tab, which opens a server's storage view and its recovery forecast.

use zablab_tests::browser::{View, in_browser};

use crate::{assert_sound, of, open_at, run_script};

#[test]
fn the_tab_shows_the_storage_and_the_forecast_of_the_selected_server() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=happy-path", "at=beat:end").await;
        page.press("server", "S2").await;
        page.press("tab", "disk").await;
        page.wait_until("!!document.querySelector('.stage-box[data-layout=storage]')")
            .await;
        page.wait_until(&format!("{} !== null", of("outlook-line", "Crash")))
            .await;
        assert_eq!(page.text("[data-kind=inspected] h2").await, "S2");
        let outlook = page.text("[data-kind=outlook]").await;
        assert!(
            outlook.contains("snapshot.") && outlook.contains("→ e1·"),
            "{outlook}"
        );
        assert!(page.text(".irows").await.contains("forceSync"));
        assert_sound(&page, &site).await;
    });
}

#[test]
#[ignore = "long page test"]
fn a_flipped_bit_is_seen_in_what_recovery_would_do() {
    let script = "zablab 1\nensemble servers=3 seed=3\nuntil leader within=5s\n\
                  client a server=1\nrun 200ms\na create /x \"paid\"\nuntil reply a within=2s\n\
                  run 50ms\n";
    let flip = "disk 1 flip file=log.100000001 offset=130 bit=0\n";
    in_browser(async |site, browser| {
        for (lang, refuses) in [("en", "refuses"), ("zh-CN", "拒绝启动")] {
            let view = View::default().lang(lang);
            let page = browser.switch(&site.page(), "ui=full", "", &view).await;
            for (fault, is_refused) in [("", false), (flip, true)] {
                run_script(&page, &format!("{script}{fault}")).await;
                page.press("tab", "disk").await;
                page.keys("\u{e010}").await;
                page.wait_until(&format!(
                    "document.querySelector('[data-kind=outlook-line]')?.textContent\
                     .includes('{refuses}') === {is_refused}"
                ))
                .await;
                assert_sound(&page, &site).await;
            }
        }
    });
}
