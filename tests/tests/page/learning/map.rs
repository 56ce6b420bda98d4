//! The failure map: from a lesson to a cell, to its run, and back.

use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use super::story::{RIGHT, wait_for_chapter, without_motion};
use super::what_if::{cut_power_of_s2, wait_for};
use crate::teaching::share::{KEEP, kept};
use crate::{assert_sound, choose, digest, focused, of, reload};

const SELECTED: &str = "document.querySelector('[data-kind=cell][aria-selected=true]')";
const SENTENCE: &str = "[data-kind=caption][data-id=map]";
const ENTER: &str = "\u{e007}";
const ESCAPE: &str = "\u{e00c}";
const END: &str = "\u{e010}";
const DOWN: &str = "\u{e015}";

async fn wait_for_map(page: &Page, state: &str) {
    page.wait_until(&format!(
        "!!document.querySelector('[data-kind=map][data-state={state}]')"
    ))
    .await;
}

async fn wait_for_cell(page: &Page, id: &str, outcome: &str) {
    page.wait_until(&format!(
        "{SELECTED}?.matches('[data-id^=\"{id}\"][data-state={outcome}]') === true"
    ))
    .await;
}

async fn assert_uncovered(page: &Page, css: &str) {
    let covered = format!(
        "[...document.querySelectorAll('{css}')].filter(e => {{
            const {{ x, y, width, height }} = e.getBoundingClientRect();
            return width > 0 && !e.contains(document.elementFromPoint(x + width / 2, y + height / 2));
        }}).map(e => e.outerHTML).join()"
    );
    assert_eq!(page.value(&covered).await, "");
}

/// In a lecture, each press of the clicker goes one phase further, until the result shows.
async fn click_through_phases(page: &Page) {
    // The failover, the restart and the rejoin take 13 presses together.
    for _ in 0..13 {
        if page.count("[data-kind=result]").await > 0 {
            return;
        }
        let before = page.root("data-move").await.unwrap_or_default();
        page.keys(RIGHT).await;
        let has_moved = format!("document.documentElement.dataset.move !== '{before}'");
        page.wait_until(&has_moved).await;
    }
}

sweep!(a_menu_leads_to_the_map_and_a_cell_to_its_run_in_every_window);
fn a_menu_leads_to_the_map_and_a_cell_to_its_run_in_every_window(extent: Extent) {
    in_browser(async |site, browser| {
        for (ui, view) in extent.only(
            &[3],
            [
                ("story", View::sized(1366, 768)),
                (
                    "story",
                    without_motion(View::sized(390, 664).lang("zh-CN").theme("dark")),
                ),
                ("embed", without_motion(View::sized(720, 450))),
                ("embed", without_motion(View::sized(358, 450))),
                ("present", without_motion(View::sized(1920, 1080))),
            ],
        ) {
            let query = format!("s=leader-dies&ui={ui}");
            let page = browser
                .open(&site.page(), &query, "at=beat:copies", &view)
                .await;
            let before = (digest(&page).await, page.root("data-link").await);
            page.open_menu("S2").await;
            page.press("verb", "map").await;
            wait_for_map(&page, "complete").await;
            wait_for_cell(&page, "s2,fsync", "confirmed").await;
            assert_eq!(focused(&page).await, "map grid");
            assert_uncovered(&page, "[data-kind=cell], main button").await;
            assert!(page.count("main :is(a, button, [tabindex])").await <= 12);
            assert_sound(&page, &site).await;
            // On a phone the moments are rows, so the next server is to the right.
            page.keys(if view.width < 560 { RIGHT } else { DOWN }).await;
            wait_for_cell(&page, "s3,fsync", "kept").await;
            let verdict = page.text(&format!("{SENTENCE} b")).await;
            page.keys(ENTER).await;
            wait_for(&page, "story", "map").await;
            match view.reduced_motion {
                true if ui == "present" => click_through_phases(&page).await,
                true => page.keys(RIGHT).await,
                false => page.press("story", "finish").await,
            }
            wait_for(&page, "result", "own").await;
            assert_eq!(page.text("[data-kind=result] h2").await, verdict);
            assert_uncovered(&page, ".act button, footer > button").await;
            page.press("story", "map").await;
            wait_for_cell(&page, "s3,fsync", "kept").await;
            page.keys(ESCAPE).await;
            wait_for(&page, "target", "S2").await;
            assert_eq!((digest(&page).await, page.root("data-link").await), before);
            assert_eq!(page.count(".lecture").await == 1, ui == "present");
        }
    });
}

#[test]
fn the_address_of_a_sandboxs_map_holds_its_run_its_cell_and_its_switch() {
    in_browser(async |site, browser| {
        let view = without_motion(View::default());
        let page = browser.open(&site.page(), "s=sandbox-3", "", &view).await;
        page.press("next", "write").await;
        page.press("map", "open").await;
        page.press("map", "compare").await;
        page.wait_until("!!document.querySelector('[data-kind=cell][data-state=lost]')")
            .await;
        wait_for_map(&page, "complete").await;
        page.click("[data-kind=cell][data-state=lost]").await;
        wait_for_cell(&page, "s1-s2-s3", "lost").await;
        assert!(
            page.text(SENTENCE)
                .await
                .contains("switch off: OK and kept")
        );
        assert_sound(&page, &site).await;
        let link = page.root("data-link").await.expect("a link");
        page.press("map", "watch").await;
        wait_for(&page, "story", "map").await;
        reload(&page).await;
        page.press("story", "map").await;
        wait_for_cell(&page, "s1-s2-s3", "lost").await;

        page.go(&link).await;
        wait_for_cell(&page, "s1-s2-s3", "lost").await;
        page.press("map", "close").await;
        wait_for(&page, "next", "write").await;
        assert_eq!(page.value("location.hash").await, "");
    });
}

#[test]
fn the_options_search_save_and_change_the_map() {
    in_browser(async |site, browser| {
        let view = without_motion(View::default());
        let page = browser
            .open(&site.page(), "s=leader-dies", "at=beat:copies", &view)
            .await;
        cut_power_of_s2(&page).await;
        page.press("map", "open").await;
        wait_for_cell(&page, "s2,fsync", "confirmed").await;
        page.value(KEEP).await;
        page.press("popover", "map").await;
        wait_for_map(&page, "complete").await;
        assert_sound(&page, &site).await;
        page.press("map", "save").await;
        assert!(String::from_utf8_lossy(&kept(&page).await).contains("PROPOSAL"));

        page.press("map", "compare").await;
        page.press("map", "find").await;
        page.press("next", "story").await;
        wait_for(&page, "result", "own").await;
        assert!(page.text("[data-kind=result]").await.contains("lost"));
        page.press("story", "map").await;

        page.press("map", "compare").await;
        page.press("popover", "map").await;
        page.press("field", "map-fact").await;
        page.keys(&format!("leade{ENTER}")).await;
        wait_for(&page, "map", "error").await;
        page.keys(&format!("r{ENTER}")).await;
        choose(&page, "map-fault", "connection").await;
        wait_for_cell(&page, "a,", "holds").await;
        wait_for_map(&page, "complete").await;
        let scope = page.text("[data-id=scope]").await;
        page.press("map", "repeat").await;
        page.wait_until("location.hash.includes('repeat=on')").await;
        wait_for_map(&page, "complete").await;
        assert_ne!(page.text("[data-id=scope]").await, scope);
    });
}

#[test]
fn a_large_map_can_be_stopped_and_scrolls_under_its_headings() {
    in_browser(async |site, browser| {
        let view = View::sized(720, 450);
        let page = browser
            .open(
                &site.page(),
                "s=sandbox-7",
                "map=fact:leader&repeat=on",
                &view,
            )
            .await;
        wait_for(&page, "map", "grid").await;
        // The button moves with the numbers before it.
        page.value(&format!("{}.click()", of("map", "stop"))).await;
        wait_for_map(&page, "stopped").await;
        assert!(page.count("[role=columnheader]").await > 60);
        for _ in 0..12 {
            page.keys(DOWN).await;
        }
        page.keys(END).await;
        page.wait_until(&format!("{}.scrollLeft > 0", of("map", "grid")))
            .await;
        assert_uncovered(&page, "[aria-selected=true], .map-current").await;
        page.press("map", "continue").await;
        wait_for_map(&page, "filling").await;
        page.keys(ESCAPE).await;
        wait_for(&page, "target", "S7").await;
    });
}

#[test]
fn a_phone_shows_moments_as_rows_and_a_fact_in_the_readers_words() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(390, 664).lang("zh-CN"));
        let open = async |chapter: &str| {
            let (query, hash) = ("s=crash-during-backup", format!("at=beat:{chapter}"));
            let page = browser.open(&site.page(), query, &hash, &view).await;
            wait_for_map(&page, "complete").await;
            page
        };
        let page = open("snapshot-map").await;
        wait_for_cell(&page, "s1,walk-s1", "confirmed").await;
        assert_eq!(page.count("[role=rowheader]").await, 12);
        assert_uncovered(&page, "[data-kind=cell], [role=rowheader], .onward").await;
        assert_sound(&page, &site).await;

        let page = open("backup-map").await;
        let shown = page.text("[data-kind=map][data-id=chapter]").await;
        assert!(shown.contains("备份“周二”不完整：16 次"), "{shown}");
        assert!(
            !shown.contains("backup") && !shown.contains("tuesday"),
            "{shown}"
        );
    });
}

#[test]
fn a_chapter_shows_its_map_with_its_text_and_its_main_button() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(720, 450));
        let page = browser
            .open(
                &site.page(),
                "s=every-moment&ui=embed",
                "at=beat:no-fsync",
                &view,
            )
            .await;
        wait_for_cell(&page, "s1-s2-s3", "lost").await;
        wait_for_map(&page, "complete").await;
        assert_uncovered(&page, "[data-kind=cell], .map button, .prose, .onward").await;
        assert!(
            page.count(":is(a, button:enabled, [tabindex]):not([tabindex='-1'])")
                .await
                <= 12
        );
        assert_sound(&page, &site).await;
        page.press("map", "watch").await;
        page.press("story", "map").await;
        wait_for_cell(&page, "s1-s2-s3", "lost").await;
        page.press("next", "story").await;
        wait_for_chapter(&page, 6).await;
        assert_eq!(page.count("[data-kind=cell]").await, 0);
    });
}

#[test]
fn neither_a_menu_nor_a_link_opens_a_map_before_a_scored_question() {
    in_browser(async |site, browser| {
        let hash = "part=1&map=write&at=beat:copies";
        let page = browser
            .open(
                &site.page(),
                "lesson=examples/unit.md",
                hash,
                &View::default(),
            )
            .await;
        page.open_menu("S2").await;
        wait_for(&page, "verb", "crash-power").await;
        assert_eq!(page.count("[data-kind=map], [data-id=map]").await, 0);
    });
}

#[test]
fn the_label_of_a_maps_run_stays_inside_a_crowded_footer() {
    in_browser(async |site, browser| {
        let view = View::sized(1280, 720);
        let page = browser
            .open(&site.page(), "s=leader-dies", "at=beat:copies", &view)
            .await;
        page.open_menu("S2").await;
        page.press("verb", "map").await;
        wait_for_map(&page, "complete").await;
        page.press("map", "watch").await;
        wait_for(&page, "story", "map").await;
        let is_inside =
            "(bar => bar.scrollHeight <= bar.offsetHeight && bar.scrollWidth <= bar.offsetWidth)
            (document.querySelector('.stopbar'))";
        assert_eq!(page.value(is_inside).await, true);
    });
}
