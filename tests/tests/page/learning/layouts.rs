//! Tests of the switch between the views of a run, in each of its places.

use zablab_tests::browser::{Page, View, in_browser};

use super::story::without_motion;
use crate::{assert_sound, of};

pub(super) async fn wait_for_layout(page: &Page, layout: &str) {
    page.wait_until(&format!(
        "{}?.ariaPressed === 'true' && !document.querySelector('.box .layout-entries')
            && [...document.querySelectorAll('.stage-box')]
                .map(it => it.dataset.layout).every(it => it === '{layout}')",
        of("layout", layout)
    ))
    .await;
}

pub(super) async fn switch_to(page: &Page, layout: &str) {
    page.press("layout", layout).await;
    wait_for_layout(page, layout).await;
}

#[test]
fn each_screen_has_one_switch_in_its_place_which_keeps_the_moment() {
    in_browser(async |site, browser| {
        let (lesson, at) = ("s=leader-dies&ui=", "at=beat:copies");
        for (query, moment, (width, height), place) in [
            (
                "s=sandbox-3&ui=story",
                "",
                (1366, 768),
                ".title-row .layout-row",
            ),
            ("s=sandbox-3&ui=story", "", (720, 450), ".stopbar"),
            (&format!("{lesson}story"), at, (390, 664), ".stopbar"),
            (
                &format!("{lesson}story"),
                "task=on",
                (1366, 768),
                ".task .stopbar",
            ),
            (&format!("{lesson}embed"), at, (720, 450), ".title-row"),
            (
                &format!("{lesson}present"),
                at,
                (1366, 768),
                ".lecture-keys",
            ),
            (
                &format!("{lesson}full&picture=stage"),
                at,
                (1366, 768),
                ".lab",
            ),
        ] {
            let view = without_motion(View::sized(width, height));
            let page = browser.open(&site.page(), query, moment, &view).await;
            wait_for_layout(&page, "servers").await;
            assert_eq!(page.count("[data-kind=layout]").await, 4, "{query}");
            let placed = format!("{place} [data-kind=layout]");
            assert_eq!(page.count(&placed).await, 4, "{query}");
            let step = page.root("data-step").await;
            for layout in ["clients", "storage", "messages"] {
                switch_to(&page, layout).await;
                assert_eq!(page.root("data-step").await, step, "{query}");
            }
            let link = "document.documentElement.dataset.link.includes('layout=messages')";
            page.wait_until(link).await;
            assert_sound(&page, &site).await;
        }
    });
}

#[test]
fn the_key_m_goes_round_the_views_and_in_the_full_view_also_to_the_table() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(1366, 768));
        let query = "s=all-must-agree&ui=story&layout=messages";
        let page = browser.open(&site.page(), query, "", &view).await;
        wait_for_layout(&page, "messages").await;
        for layout in ["clients", "storage", "servers", "messages"] {
            page.keys("m").await;
            wait_for_layout(&page, layout).await;
            assert_eq!(page.count("[data-kind=half] .stage-box").await, 2);
        }

        let query = "s=leader-dies&ui=full&picture=stage&layout=clients";
        let page = browser.open(&site.page(), query, "", &view).await;
        let has_table = format!(
            "{}.ariaPressed === 'true' && !{}",
            of("picture", "table"),
            "document.querySelector('[data-kind=stage]')"
        );
        wait_for_layout(&page, "clients").await;
        page.keys("m").await;
        wait_for_layout(&page, "storage").await;
        page.keys("m").await;
        page.wait_until(&has_table).await;
        page.keys("m").await;
        wait_for_layout(&page, "servers").await;
        page.press("picture", "table").await;
        page.wait_until(&has_table).await;
        switch_to(&page, "messages").await;

        // A host's script presses these without opening the menu.
        page.value(&format!("{}.click()", of("picture", "table")))
            .await;
        page.wait_until(&has_table).await;
        page.value(&format!("{}.click()", of("picture", "stage")))
            .await;
        wait_for_layout(&page, "messages").await;
        page.assert_console_clean().await;
    });
}

#[test]
fn the_chart_replaces_the_strip_of_phases_and_stays_when_the_consoles_open() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(1366, 768));
        let page = browser
            .open(&site.page(), "s=sandbox-3&ui=story", "", &view)
            .await;
        page.press("power", "S3").await;
        let phases = "[data-kind=episode-phase]";
        page.wait_until(&format!("!!document.querySelector('{phases}')"))
            .await;
        switch_to(&page, "messages").await;
        assert_eq!(page.count(phases).await, 0);
        assert_eq!(page.count("[data-kind=popover][data-id=episodes]").await, 1);
        page.press("story", "consoles").await;
        page.wait_until("!!document.querySelector('[data-kind=console-line]')")
            .await;
        wait_for_layout(&page, "messages").await;
    });
}
