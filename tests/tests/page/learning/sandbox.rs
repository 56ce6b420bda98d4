//! Tests of the sandbox's controls: steady writing with its strip, the form, and the number of servers.

use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use super::stage::PLAY_TO_REST;
use super::story::without_motion;
use crate::{assert_sound, of, reload, wait_for_state};

const ENTER: &str = "\u{e007}";
const SERVERS: &str = "document.querySelectorAll('[data-kind=stage] [data-kind=server]').length";

/// Advances the page's clock until an element matches the selector.
async fn play_until(page: &Page, selector: &str) {
    for _ in 0..400 {
        if page.count(selector).await > 0 {
            return;
        }
        page.value("(testClock.stall(230), testClock.frame())")
            .await;
    }
    panic!("nothing matches {selector}");
}

sweep!(five_servers_keep_writing_through_a_split_and_its_repair_in_at_most_eight_presses);
fn five_servers_keep_writing_through_a_split_and_its_repair_in_at_most_eight_presses(
    extent: Extent,
) {
    in_browser(async |site, browser| {
        for view in extent.only(
            &[0],
            [
                View::sized(1366, 768),
                without_motion(View::sized(390, 664)),
            ],
        ) {
            let page = browser.open(&site.page(), "s=sandbox-3", "", &view).await;
            page.value("(window.presses = 0, addEventListener('click', () => presses++, true))")
                .await;
            page.press("servers", "5").await;
            page.wait_until(&format!("{} !== null", of("target", "S5")))
                .await;
            wait_for_state(&page, "S5", "leading").await;
            page.take_clock().await;
            page.press("write-form", "keep").await;
            play_until(&page, "[data-kind=write-strip][aria-label*=': 4.']").await;
            page.open_menu("S5").await;
            page.wait_until("document.documentElement.dataset.playback === 'paused'")
                .await;
            page.press("verb", "links").await;
            page.press("verb", "split-4-5").await;
            play_until(&page, "[data-kind=outage][data-state=open]").await;
            assert_eq!(spoken(&page).await, "No write is being confirmed.");
            play_until(&page, "[data-kind=outage][data-state=over]").await;
            wait_for_state(&page, "S3", "leading").await;
            wait_for_state(&page, "S5", "looking").await;
            let resumed = spoken(&page).await;
            assert!(resumed.starts_with("Writes resumed after"), "{resumed}");

            page.press("verb", "heal").await;
            play_until(&page, "[data-kind=message][data-name=diff]").await;
            play_until(
                &page,
                "[data-kind=server][data-id=S5][data-state=following]",
            )
            .await;
            assert_eq!(page.count("[data-kind=strip-mark]").await, 3);
            assert_eq!(spoken(&page).await, resumed);
            assert!(page.value("presses").await.as_u64() <= Some(8));

            let strip = page.text("[data-kind=write-strip]").await;
            reload(&page).await;
            page.wait_until(&format!("{} !== null", of("story", "play")))
                .await;
            assert_eq!(page.text("[data-kind=write-strip]").await, strip);
            assert_sound(&page, &site).await;
        }
    });
}

#[test]
fn steady_writing_shows_what_a_write_costs_and_links_to_the_experiments() {
    in_browser(async |site, browser| {
        for (width, height) in [(1366, 768), (720, 450), (390, 664)] {
            let view = without_motion(View::sized(width, height));
            let page = browser.open(&site.page(), "s=sandbox-3", "", &view).await;
            assert_eq!(page.count("[data-kind=write-count]").await, 0);
            page.take_clock().await;
            page.press("write-form", "keep").await;
            play_until(&page, "[data-kind=write-strip][aria-label*=': 4.']").await;
            // A write through one of two followers needs a REQUEST and three messages for each.
            for (id, start) in [("messages", "7 messages"), ("fsyncs", "1.00 fsyncs")] {
                let count = format!("[data-kind=write-count][data-id={id}]");
                assert!(page.text(&count).await.starts_with(start), "{id}");
            }
            let is_in_one_line = "(all => all.length === 3 && all.every(it =>
                it.top === all[0].top && it.right <= innerWidth && it.bottom <= innerHeight
            ))([...document.querySelectorAll('a[data-kind=write-count]')]
                .map(it => it.getBoundingClientRect()))";
            assert_eq!(page.value(is_in_one_line).await, true, "{width}");
            page.press("write-count", "messages").await;
            page.wait_until("location.search.includes('s=voters-and-observers')")
                .await;
            play_until(&page, "[data-kind=dot]").await;
            page.assert_console_clean().await;
        }
    });
}

async fn spoken(page: &Page) -> String {
    let text = page
        .value(&format!("{}.textContent", of("speaker", "captions")))
        .await;
    text.as_str().expect("a text").to_owned()
}

#[test]
fn what_is_typed_outlasts_an_error_and_another_size_can_be_undone() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(720, 450));
        let page = browser.open(&site.page(), "s=sandbox-3", "", &view).await;
        assert_eq!(page.count("[data-kind=story][data-id=undo]").await, 0);
        page.press("write-form", "value").await;
        page.keys("f l t ? \"z\" 1").await;
        page.press("write-form", "path").await;
        page.keys(&format!("/stock/a{ENTER}")).await;
        page.wait_until(&format!(
            "{}.textContent.startsWith('NONODE: /stock does')",
            of("write-form", "error")
        ))
        .await;
        assert_sound(&page, &site).await;
        page.keys(&format!("\u{e003}\u{e003}{ENTER}")).await;
        let written = format!("{} !== null", of("znode", "S1/stock"));
        page.wait_until(&written).await;
        assert_eq!(
            page.value(&format!("{}.value", of("write-form", "value")))
                .await,
            "f l t ? \"z\" 1"
        );
        page.press("servers", "7").await;
        page.wait_until(&format!("{SERVERS} === 7")).await;
        page.press("story", "undo").await;
        page.wait_until(&format!("{SERVERS} === 3 && {written}"))
            .await;
    });
}

/// The places of Back, Play, Step and "To the result", or `false` for one that cannot be pressed.
const PLAYBACK_PLACES: &str = "[...document.querySelectorAll('.playback button')].map(button => {
    const { x, y, width, height } = button.getBoundingClientRect();
    return button.contains(document.elementFromPoint(x + width / 2, y + height / 2))
        && [x, y, width].map(Math.round);
}).join(' ')";

sweep!(the_four_buttons_keep_their_places_and_a_pause_lasts);
fn the_four_buttons_keep_their_places_and_a_pause_lasts(extent: Extent) {
    in_browser(async |site, browser| {
        for (query, hash, width, height) in extent.only(
            &[3],
            [
                ("s=playground-5", "", 1366, 768),
                ("s=playground-3", "", 390, 664),
                ("s=leader-dies", "at=beat:copies", 720, 450),
                ("s=leader-dies", "at=beat:copies", 390, 664),
            ],
        ) {
            let page = browser
                .open(&site.page(), query, hash, &View::sized(width, height))
                .await;
            page.open_menu("S3").await;
            page.take_clock().await;
            page.press("verb", "crash-power").await;
            page.press("story", "pause").await;
            let places = page.value(PLAYBACK_PLACES).await;
            let text = places.as_str().expect("a text");
            assert!(
                text.split(' ').count() == 4 && !text.contains("false"),
                "{query}: {text}"
            );
            for (kind, id) in [
                ("move", "next"),
                ("move", "back"),
                ("power", "S1"),
                ("story", "finish"),
            ] {
                page.press(kind, id).await;
                page.value(PLAY_TO_REST).await;
                page.wait_until(&format!(
                    "{PLAYBACK_PLACES} === {places} && !!{}",
                    of("story", "play")
                ))
                .await;
                if kind == "power" {
                    assert_eq!(page.count("[data-kind=result]").await, 0, "{query}");
                }
            }
            play_until(&page, "[data-kind=result]").await;
            page.value("testClock.release()").await;
            assert_sound(&page, &site).await;
            page.value("sessionStorage.clear()").await;
        }
    });
}

/// Presses a control with the pointer, or focuses it and presses Enter.
async fn activate(page: &Page, (kind, id): (&str, &str), by_keyboard: bool) {
    page.wait_until(&format!("{} !== null", of(kind, id))).await;
    match (by_keyboard, kind) {
        (true, _) => {
            page.value(&format!("{}.focus()", of(kind, id))).await;
            page.keys(ENTER).await;
        }
        (false, "target") => page.open_menu(id).await,
        (false, _) => page.press(kind, id).await,
    }
}

sweep!(a_demonstration_is_explained_and_varied_by_keyboard_and_on_a_phone);
fn a_demonstration_is_explained_and_varied_by_keyboard_and_on_a_phone(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height, list) in [(1366, 768, "action-2"), (390, 664, "actions")] {
            let view = without_motion(View::sized(width, height));
            let page = browser
                .open(&site.page(), "s=playground-3", "", &view)
                .await;
            let size = "document.querySelector('[data-kind=stage]').getAttribute('viewBox')";
            let (first, by_keyboard) = (page.value(size).await, width > 390);
            for server in ["S1", "S2"] {
                activate(&page, ("target", server), by_keyboard).await;
                activate(&page, ("verb", "crash-power"), by_keyboard).await;
                wait_for_state(&page, server, "down").await;
            }
            activate(&page, ("story", "details"), by_keyboard).await;
            page.wait_until(&format!("{} !== null", of("pointed", "S2")))
                .await;
            page.wait_until(&format!("{} !== null", of("story", "show-other-run")))
                .await;
            let answer = page.text(".why-answer").await;
            assert!(
                answer.contains("You switched off S1 and S2; without that"),
                "{answer}"
            );
            assert_eq!(page.value(size).await, first);
            let is_audited = extent == Extent::Whole || !by_keyboard;
            if is_audited {
                assert_sound(&page, &site).await;
            }

            activate(&page, ("popover", list), by_keyboard).await;
            if is_audited {
                page.assert_accessible().await;
            }
            activate(&page, ("replay", "without-2"), by_keyboard).await;
            wait_for_state(&page, "S2", "following").await;
            page.wait_until(&format!(
                "document.activeElement === {}",
                of("story", "undo")
            ))
            .await;
            activate(&page, ("story", "undo"), by_keyboard).await;
            wait_for_state(&page, "S2", "down").await;
        }
    });
}
