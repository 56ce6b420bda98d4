//! The full view has the header and the controls of the story view, and one name for each thing.

use zablab_tests::browser::{View, in_browser};
use zablab_tests::{Extent, sweep};

use crate::learning::story::without_motion;
use crate::{assert_sound, of, wait_for_state};

sweep!(the_sandbox_keeps_its_header_and_its_controls_at_every_size);
fn the_sandbox_keeps_its_header_and_its_controls_at_every_size(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height, back) in extent.only(
            &[1],
            [
                (1366, 768, "Leave full view"),
                (720, 450, "Back"),
                (390, 664, "Back"),
            ],
        ) {
            let view = without_motion(View::sized(width, height));
            let page = browser
                .open(&site.page(), "s=playground-3&picture=stage", "", &view)
                .await;
            page.keys("v").await;
            page.wait_until(&format!("{}?.innerText === '{back}'", of("tool", "story")))
                .await;
            for id in "gallery search lang share files edit theme fullscreen help".split(' ') {
                let tool = format!("header [data-kind=tool][data-id={id}]");
                assert_eq!(page.count(&tool).await, 1, "{width}: {id}");
            }
            page.press("next", "write").await;
            page.wait_until("document.querySelector('[data-kind=consequence]') !== null")
                .await;
            page.press("power", "S2").await;
            wait_for_state(&page, "S2", "down").await;
            assert_sound(&page, &site).await;
            page.press("tool", "story").await;
            page.wait_until("document.documentElement.dataset.view === 'story'")
                .await;
            page.value("sessionStorage.clear()").await;
        }
    });
}

sweep!(the_stage_and_the_panels_agree_on_names);
fn the_stage_and_the_panels_agree_on_names(extent: Extent) {
    in_browser(async |site, browser| {
        for (lang, you, committed) in extent.only(
            &[1],
            [("en", "You", "committed"), ("zh-CN", "你", "已提交")],
        ) {
            let view = without_motion(View::sized(1366, 768).lang(lang));
            let page = browser
                .open(
                    &site.page(),
                    "s=leader-dies&ui=story&picture=stage",
                    "at=beat:copies",
                    &view,
                )
                .await;
            let shows = async |client: &str, write: &str| {
                page.wait_until(&format!(
                    "['{client}', 'ACK {write}'].every(label => [...document.querySelectorAll(\
                     '[data-kind=stage] text')].some(it => it.textContent === label))"
                ))
                .await;
            };
            shows(you, "6").await;
            page.press("story", "full").await;
            shows("a", "e1·6").await;
            assert!(page.text("[data-kind=write]").await.contains(committed));
            let others = "/final|done|kept|已生效|已保留|已完成/.test(document.body.innerText)";
            assert_eq!(page.value(others).await, false);
            page.press("tool", "story").await;
            shows(you, "6").await;
        }
    });
}
