//! Tests of the consoles below the stage.

use serde_json::json;
use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::tasks::typed_ways;
use zablab_tests::{Extent, sweep};

use super::layouts::switch_to;
use super::story::without_motion;
use crate::teaching::teachers_lesson::complete;
use crate::{assert_sound, focused, of, reload};

const ENTER: &str = "\u{e007}";
const TAB: &str = "\u{e004}";
const UP: &str = "\u{e013}";
const ESCAPE: &str = "\u{e00c}";

/// Clicks into a client's field, which fails if the field is covered.
async fn open(page: &Page, client: &str) {
    let field = of("console-line", client);
    page.wait_until(&format!("{field} !== null")).await;
    if page.value(&format!("{field}.checkVisibility()")).await == false {
        page.press("console-open", client).await;
    }
    page.press("console-line", client).await;
}

async fn wait_for_output(page: &Page, client: &str, text: &str) {
    let log = of("console-log", client);
    page.wait_until(&format!("{log}.textContent.includes({})", json!(text)))
        .await;
}

pub(crate) async fn enter(page: &Page, client: &str, line: &str) {
    open(page, client).await;
    page.keys(&format!("{line}{ENTER}")).await;
    wait_for_output(page, client, line).await;
}

pub(crate) async fn wait_until_solved(page: &Page) {
    page.wait_until("document.querySelector('[data-kind=task][data-state=solved]') !== null")
        .await;
}

#[test]
#[ignore = "long page test"]
fn every_lesson_of_the_course_is_completed_and_its_task_is_won_by_typing() {
    in_browser(async |site, browser| {
        for (at, (id, lines)) in typed_ways().into_iter().enumerate() {
            let (width, height, ui) = [
                (1366, 768, "story"),
                (390, 664, "story"),
                (720, 450, "embed"),
            ][at % 3];
            let view = without_motion(View::sized(width, height).lang(["en", "zh-CN"][at % 2]));
            let page = browser
                .switch(&site.page(), &format!("s={id}&ui={ui}"), "", &view)
                .await;
            complete(&page).await;
            page.press("next", "story").await;
            page.wait_until("document.querySelector('[data-kind=task][data-state=open]') !== null")
                .await;
            for (client, line) in lines {
                enter(&page, &client, &line).await;
            }
            wait_until_solved(&page).await;
            assert_sound(&page, &site).await;
        }
    });
}

#[test]
fn pasted_lines_wait_in_sight_and_run_in_the_typed_order() {
    in_browser(async |site, browser| {
        let page = browser
            .open(&site.page(), "s=sandbox-3", "", &View::default())
            .await;
        page.press("story", "consoles").await;
        open(&page, "a").await;
        // The page's clock needs animation frames, so nothing plays while they are held back.
        page.value("(window.held = [], window.frame = requestAnimationFrame, window.requestAnimationFrame = it => -held.push(it), true)").await;
        for (client, text) in [
            ("a", "create /q\r\n\r\ncreate -s /q/n- a\r\n"),
            (
                "b",
                "[zk: localhost:2181(CONNECTED) 0] create -s /q/n- <i>b\nCreated /q/n-7",
            ),
        ] {
            page.value(&format!(
                "(data => (data.setData('text/plain', {}),
                    {}.dispatchEvent(new ClipboardEvent('paste', {{ clipboardData: data, bubbles: true, cancelable: true }}))))(new DataTransfer())",
                json!(text), of("console-line", client)
            )).await;
        }
        wait_for_output(&page, "a", "create -s /q/n- a waiting").await;
        wait_for_output(&page, "b", "create -s /q/n- <i>b waiting").await;
        page.value("(window.requestAnimationFrame = frame, held.forEach(it => frame(it)), true)")
            .await;
        let skip = format!(
            "({}?.click(), !document.querySelector('[data-kind=console-stop]'))",
            of("story", "finish")
        );
        page.wait_until(&skip).await;
        wait_for_output(&page, "a", "Created /q/n-0000000000").await;
        assert_sound(&page, &site).await;
        reload(&page).await;
        wait_for_output(&page, "b", "<i>bCreated /q/n-0000000001").await;
        open(&page, "b").await;
        page.keys(UP).await;
        let recalled = format!("{}.value", of("console-line", "b"));
        assert_eq!(page.value(&recalled).await, "create -s /q/n- <i>b");
    });
}

#[test]
fn keys_recall_complete_and_leave_and_undo_takes_back_a_line() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(720, 450).theme("dark"));
        let page = browser
            .open(&site.page(), "s=sandbox-3&ui=embed&consoles=on", "", &view)
            .await;
        enter(&page, "b", "create /jobs").await;
        page.keys(&format!("{UP}/1{ENTER}")).await;
        wait_for_output(&page, "b", "Created /jobs/1").await;
        page.keys(&format!("deletea{TAB}/j{TAB}{ENTER}")).await;
        wait_for_output(&page, "b", "deleteall /jobs").await;
        page.keys(&format!("l{ESCAPE}{TAB}")).await;
        assert_ne!(focused(&page).await, "console-line b");
        page.press("story", "undo").await;
        enter(&page, "a", "ls /jobs").await;
        wait_for_output(&page, "a", "[1]").await;
        let caption = page.text("[data-kind=result] h2").await;
        assert_eq!(caption, "S1 has answered “ls /jobs”.");
        assert_sound(&page, &site).await;
    });
}

sweep!(every_console_can_be_read_and_used_under_a_question_in_every_view);
fn every_console_can_be_read_and_used_under_a_question_in_every_view(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height, ui) in extent.only(
            &[3],
            [
                (360, 480, "embed"),
                (640, 360, "embed"),
                (720, 450, "embed"),
                (390, 664, "story"),
                (1366, 768, "story"),
            ],
        ) {
            let (view, query) = (
                without_motion(View::sized(width, height)),
                format!("s=lock-by-hand&ui={ui}"),
            );
            let page = browser
                .switch(&site.page(), &query, "at=beat:simple", &view)
                .await;
            assert_eq!(page.count("#stem").await, 1);
            assert_in_sight(&page).await;
            if ui == "story" {
                for layout in ["messages", "servers", "clients"] {
                    switch_to(&page, layout).await;
                    assert_in_sight(&page).await;
                }
            }
            enter(&page, "c", "ls /").await;
            wait_for_output(&page, "c", "[busy, lock, zookeeper]").await;
            page.wait_until("document.querySelector('.stopbar .own') !== null")
                .await;
        }
    });
}

/// Opens each console, and checks that nothing hides its field, its last line or the main button.
async fn assert_in_sight(page: &Page) {
    for client in ["a", "b", "c"] {
        open(page, client).await;
        page.wait_until(&format!(
            "[{}, {}.lastElementChild, document.querySelector('[data-kind=next]')].every(it => {{
                const box = it.getBoundingClientRect();
                return it.contains(document.elementFromPoint(box.x + box.width / 2, box.bottom - 4));
            }}) || [innerWidth, innerHeight]",
            of("console-line", client), of("console-log", client)
        )).await;
    }
}

#[test]
fn a_phone_completes_a_path_with_a_button() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(390, 664));
        let page = browser
            .open(&site.page(), "s=sandbox-3&consoles=on", "", &view)
            .await;
        enter(&page, "a", "create -s /n- x").await;
        wait_for_output(&page, "a", "Created").await;
        page.keys("get /n").await;
        page.press("console-complete", "a").await;
        assert_sound(&page, &site).await;
        page.keys(ENTER).await;
        wait_for_output(&page, "a", "get /n-0000000000").await;
    });
}

#[test]
fn a_line_waits_in_a_pause_and_a_refused_reconfig_leads_to_its_lesson() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(1366, 768));
        let page = browser
            .open(&site.page(), "s=playground-3&consoles=on", "", &view)
            .await;
        page.press("move", "next").await;
        enter(&page, "a", "reconfig -remove 1").await;
        assert_eq!(page.count("[data-kind=console-stop]").await, 1);
        assert_eq!(page.count("[data-kind=console][data-id=lesson]").await, 0);
        page.press("story", "finish").await;
        wait_for_output(&page, "a", "Reconfig is disabled").await;
        assert_sound(&page, &site).await;
        page.press("console", "lesson").await;
        page.wait_until("document.title.includes('by reconfig')")
            .await;
    });
}
