//! Tests of the client's view: the way to the servers, its menus, and a tree that scrolls.

use serde_json::json;
use zablab_tests::browser::{View, in_browser};
use zablab_tests::{Extent, sweep};

use super::hands::wait_for;
use super::layouts::switch_to;
use super::story::without_motion;
use crate::layout::fit::OVERPRINTED;
use crate::teaching::teachers_lesson::carried;
use crate::{assert_sound, of};

const HOME: &str = "\u{e011}";

sweep!(the_switch_shows_the_servers_at_the_same_moment_and_the_address_keeps_it);
fn the_switch_shows_the_servers_at_the_same_moment_and_the_address_keeps_it(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height, lang) in extent.only(&[1], [(1366, 768, "en"), (390, 664, "zh-CN")]) {
            let view = without_motion(View::sized(width, height).lang(lang));
            let page = browser
                .open(
                    &site.page(),
                    "s=recipe-lock&ui=story",
                    "at=beat:passed-on",
                    &view,
                )
                .await;
            wait_for(&page, "znode", "/lock/b-1-0000000001").await;
            assert_eq!(
                page.count(
                    "[data-kind=standing][data-id=a][data-state=released], [data-kind=store]"
                )
                .await,
                2
            );
            assert_eq!(page.value(OVERPRINTED).await, "");
            assert_sound(&page, &site).await;
            let step = page.root("data-step").await;
            for layout in ["servers", "clients"] {
                switch_to(&page, layout).await;
                assert_eq!(page.root("data-step").await, step);
                assert_eq!(
                    page.count("[data-kind=entry]").await > 0,
                    layout == "servers"
                );
                assert_eq!(
                    page.value("location.search.includes('layout=servers')")
                        .await,
                    layout == "servers"
                );
            }
            page.open_menu("S1/lock/b-1-0000000001").await;
            page.press("verb", "delete").await;
            page.wait_until(&format!(
                "{}?.dataset.state === 'holds'",
                of("standing", "c")
            ))
            .await;
        }
        let page = browser
            .open(
                &site.page(),
                "s=sandbox-3&layout=clients",
                "",
                &View::default(),
            )
            .await;
        wait_for(&page, "ensemble", "ensemble").await;
        page.open_menu("S2").await;
        page.assert_console_clean().await;
    });
}

#[test]
fn a_wheel_and_the_keys_scroll_a_large_tree_while_the_clients_stay() {
    in_browser(async |site, browser| {
        let creates: String = (10..50)
            .map(|it| format!("a create /worker-{it}\n"))
            .collect();
        let lesson = format!(
            "# Many\n\n```lesson\nlayout: clients\n```\n\n```zab\nzablab 1\nensemble servers=3\nuntil quiet\nclient a\n\
             until quiet\n{creates}until quiet\n```\n\n## Forty\n\nForty znodes.\n"
        );
        let page = browser
            .open(
                &site.page(),
                "",
                &carried(&lesson),
                &without_motion(View::sized(390, 664)),
            )
            .await;
        wait_for(&page, "target", "S1/worker-10").await;
        assert_eq!(
            page.count("[data-kind=znode][data-id='/worker-49']").await,
            0
        );
        assert_sound(&page, &site).await;
        let top = format!("{}.getBoundingClientRect().top", of("target", "client-a"));
        let y = page.value(&top).await;
        let wheel = json!({ "type": "mouseWheel", "x": 50, "y": y, "deltaX": 0, "deltaY": 120 });
        // The browser aims a wheel at the last frame that it has drawn, so each tick waits for a new one.
        for _ in 0..30 {
            page.value(
                "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))",
            )
            .await;
            page.devtools("Input.dispatchMouseEvent", &wheel).await;
        }
        wait_for(&page, "target", "S1/worker-49").await;
        assert_eq!(page.value(&top).await, y);
        page.value("document.querySelector('[data-kind=tree-scroll]').focus()")
            .await;
        page.keys(HOME).await;
        wait_for(&page, "znode", "/worker-10").await;
    });
}
