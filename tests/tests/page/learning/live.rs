//! Tests of the page that `zablab live` serves, and of the run files that it saves.

use zablab_core::base::Text;
use zablab_core::live::{RequestFault, add_verdict};
use zablab_core::world::aim::Leg;
use zablab_tests::browser::{Browser, Page, View, in_browser, temp_folder};
use zablab_tests::live::{Live, program};
use zablab_tests::rig::cell_file;

use super::layouts::{switch_to, wait_for_layout};
use crate::{assert_sound, dist, of, open_at, reload, step, wait_for_state};

const ARROW_LEFT: &str = "\u{e012}";

/// Starts an ensemble, and opens its page.
async fn watch(browser: &Browser, view: &View) -> (Live, Page) {
    let live = Live::start(&program(), &["--page", &dist().to_string_lossy()]);
    let page = browser.blank(view).await;
    page.go(live.page()).await;
    wait_for_mode(&page, "following").await;
    (live, page)
}

async fn wait_for_mode(page: &Page, state: &str) {
    page.wait_until(&format!(
        "{}?.dataset.state === '{state}'",
        of("live", "page")
    ))
    .await;
}

fn says(id: &str, words: &str) -> String {
    format!("{}?.textContent.includes('{words}')", of("live", id))
}

/// Waits until the stage has something newer to show.
async fn wait_for_news(page: &Page) {
    page.wait_until(&format!("!{}.disabled", of("live", "forward")))
        .await;
}

#[test]
fn a_kazoo_write_is_seen_on_the_stage_and_the_leaders_power_is_cut_there() {
    in_browser(async |_, browser| {
        let (mut live, page) = watch(&browser, &View::sized(1366, 768)).await;
        page.wait_until(&says("connect", live.connect())).await;
        page.wait_until(&says("hint", "No client is connected"))
            .await;
        page.assert_accessible().await;

        live.kazoo("zk.create('/hello', b'1')");
        page.wait_until(
            "document.querySelector('[data-kind=stage]').textContent.includes('/hello')",
        )
        .await;
        wait_for_state(&page, "S3", "leading").await;
        page.open_menu("S3").await;
        page.assert_accessible().await;
        page.press("verb", "crash-power").await;
        wait_for_state(&page, "S3", "down").await;
        live.run("expect role 3 down");
        assert_eq!(page.text("[data-kind=live][data-id=warning]").await, "");
        assert_eq!(page.root("data-link").await.as_deref(), Some(""));
        assert_eq!(page.count("[data-kind=tool][data-id=share]").await, 0);
        page.assert_console_clean().await;
    });
}

#[test]
fn the_reader_pauses_a_live_ensemble_steps_through_its_past_and_returns_to_now() {
    in_browser(async |_, browser| {
        let (mut live, page) = watch(&browser, &View::sized(390, 664)).await;
        page.press("live", "pause").await;
        wait_for_mode(&page, "past").await;
        let paused = step(&page).await;
        live.run("crash 1 power");
        wait_for_news(&page).await;
        assert_eq!(step(&page).await, paused);
        page.press("live", "back").await;
        page.keys(ARROW_LEFT).await;
        page.wait_until(&format!("document.documentElement.dataset.step < {paused}"))
            .await;
        assert_eq!(page.count("[data-kind=power], [data-kind=target]").await, 0);
        page.assert_accessible().await;
        page.press("live", "now").await;
        wait_for_mode(&page, "following").await;
        wait_for_state(&page, "S1", "down").await;

        // The open menu holds a picture in which S2 still runs, so the ensemble refuses its entry.
        page.open_menu("S2").await;
        live.run("crash 2 power");
        page.press("verb", "crash-power").await;
        page.wait_until(&format!(
            "{}?.textContent.includes('crash 2 power')",
            of("notice", "toast")
        ))
        .await;
        page.press("notice", "close").await;
        page.assert_console_clean().await;
    });
}

#[test]
fn a_live_page_survives_a_reload_and_tells_of_a_wrong_token_and_of_the_end() {
    in_browser(async |_, browser| {
        let (mut live, page) = watch(&browser, &View::sized(720, 450)).await;
        switch_to(&page, "messages").await;
        reload(&page).await;
        wait_for_mode(&page, "following").await;
        wait_for_layout(&page, "messages").await;

        page.value("location.hash = 'live=wrong'").await;
        wait_for_mode(&page, "failed").await;
        page.wait_until(&says("sentence", "token")).await;
        page.assert_accessible().await;
        // The browser itself reports the refused request.
        assert!(page.console().await.iter().all(|it| it.contains("403")));
        page.value("(history.back(), true)").await;
        wait_for_mode(&page, "following").await;

        assert!(live.interrupt().success());
        wait_for_mode(&page, "ended").await;
        page.wait_until(&says("hint", "has ended")).await;
    });
}

#[test]
fn a_run_file_that_zablab_live_has_saved_is_dropped_and_stepped_through() {
    in_browser(async |site, browser| {
        let folder = temp_folder();
        let file = folder.path().join("lab.zabrun");
        let mut live = Live::start(&program(), &["--save", &file.to_string_lossy()]);
        live.run("crash 1 power");
        assert!(live.interrupt().success());

        let page = open_at(&browser, &site, "s=sandbox-5&ui=full", "").await;
        for kind in ["dragEnter", "dragOver", "drop"] {
            page.drag(kind, &[&file]).await;
        }
        wait_for_mode(&page, "saved").await;
        assert_eq!(page.text("h1").await, "lab.zabrun");
        wait_for_state(&page, "S1", "down").await;
        page.keys(ARROW_LEFT).await;
        wait_for_state(&page, "S1", "following").await;
        assert_sound(&page, &site).await;
        page.press("live", "play").await;
        page.wait_until(&says("sentence", "power")).await;

        page.press("tool", "present").await;
        page.wait_until(&format!("{} !== null", of("hall", "leave")))
            .await;
        page.keys(ARROW_LEFT).await;
        wait_for_state(&page, "S1", "following").await;
        page.assert_accessible().await;
        page.keys(" ").await;
        wait_for_state(&page, "S1", "down").await;

        page.value("(history.back(), true)").await;
        page.wait_until(&format!("{} !== null", of("server", "S5")))
            .await;
        assert_eq!(page.root("data-view").await.as_deref(), Some("full"));
    });
}

#[test]
fn the_run_file_of_a_cell_opens_at_its_fault_with_the_verdict() {
    in_browser(async |site, browser| {
        let folder = temp_folder();
        let file = folder.path().join("reply-lost-3.zabrun");
        let mut text = cell_file(RequestFault::Lose(Leg::Reply), 0);
        add_verdict(&mut text, &Text::new("<b>It</b> *fails*.", "失败。"), false);
        std::fs::write(&file, text).expect("the folder is writable");

        let page = open_at(&browser, &site, "s=sandbox-3", "").await;
        for kind in ["dragEnter", "dragOver", "drop"] {
            page.drag(kind, &[&file]).await;
        }
        page.wait_until(&says("verdict", "<b>It</b> *fails*."))
            .await;
        page.wait_until(&says("sentence", "cannot know")).await;
        assert_eq!(page.count(".slider .live-fault").await, 1);
        assert_sound(&page, &site).await;

        page.press("live", "back").await;
        page.wait_until(&format!("!{}", says("sentence", "cannot know")))
            .await;
        page.press("live", "fault").await;
        page.wait_until(&says("sentence", "cannot know")).await;
        page.press("tool", "lang").await;
        page.wait_until(&says("verdict", "失败。")).await;
    });
}
