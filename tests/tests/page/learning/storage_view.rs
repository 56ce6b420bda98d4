//! Tests of the storage view by mouse, touch and keyboard.

use serde_json::json;
use zablab_tests::browser::{Browser, Page, Site, View, in_browser, temp_folder};
use zablab_tests::{Extent, long_log, sweep};

use super::consoles::enter;
use super::hands::wait_for;
use super::layouts::switch_to;
use super::story::without_motion;
use crate::full_view::disks::drop_on;
use crate::layout::fit::OVERPRINTED;
use crate::{assert_sound, digest, step};

const ENTER: &str = "\u{e007}";
const ESCAPE: &str = "\u{e00c}";
const PAGE_UP: &str = "\u{e00e}";
const PAGE_DOWN: &str = "\u{e00f}";
const END: &str = "\u{e010}";
const HOME: &str = "\u{e011}";
const LEFT: &str = "\u{e012}";
const RIGHT: &str = "\u{e014}";

const HEAD: &str = "document.querySelector('[data-kind=replay-head]')";
const SIZES: [(u32, u32, &str); 3] = [(1366, 768, "en"), (720, 450, "zh-CN"), (390, 664, "en")];

/// S1 has a snapshot at e1·3, and three records after it.
const SCRIPT: &str = "zablab+1~ensemble+servers=3~until+quiet~client+a+server=1~until+quiet~\
    a+create+/x+%221%22~a+create+/y~until+quiet~snapshot+1~until+quiet~\
    a+set+/x+%222%22~a+set+/x+%223%22~a+delete+/y~until+quiet~beat+end";

async fn open(browser: &Browser, site: &Site, view: View) -> Page {
    let (query, hash) = (
        "ui=story&layout=storage",
        format!("at=beat:end&run={SCRIPT}"),
    );
    let view = without_motion(view);
    let page = browser.open(&site.page(), query, &hash, &view).await;
    wait_for_head(&page, 0).await;
    page
}

async fn open_sandbox(browser: &Browser, site: &Site) -> Page {
    let view = without_motion(View::sized(1366, 768));
    let query = "s=playground-3&ui=story";
    browser.open(&site.page(), query, "", &view).await
}

/// Waits until the head stands this many records before the end of the log.
async fn wait_for_head(page: &Page, back: u64) {
    page.wait_until(&format!(
        "{HEAD}?.ariaValueMax - {HEAD}?.ariaValueNow === {back}"
    ))
    .await;
}

async fn wait_for_any(page: &Page, css: &str, is_there: bool) {
    let found = format!("!!document.querySelector({})", json!(css));
    page.wait_until(&format!("{found} === {is_there}")).await;
}

/// The text that a screen reader gets for the picture inside an element.
async fn table_in(page: &Page, css: &str) -> String {
    let table = format!("document.querySelector('{css} [data-kind=stage-table]').textContent");
    serde_json::from_value(page.value(&table).await).expect("a text")
}

/// JavaScript for a match that is counted from the last one, which is 1.
fn from_last(css: &str, number: usize) -> String {
    format!(
        "[...document.querySelectorAll({})].at(-{number})",
        json!(css)
    )
}

/// The point at this share of an element's width.
async fn point(page: &Page, element: &str, share: f64) -> (f64, f64) {
    page.wait_until(&format!("!!{element}")).await;
    let found = format!(
        "(it => [it.x + it.width * {share}, it.y + it.height / 2])\
         ({element}.getBoundingClientRect())"
    );
    serde_json::from_value(page.value(&found).await).expect("a point")
}

#[derive(Clone, Copy)]
enum Pointer {
    Mouse,
    Finger,
}

impl Pointer {
    /// Goes down at a point, and comes up at `end_x` on the same line.
    async fn drag(self, page: &Page, (x, y): (f64, f64), end_x: f64) {
        let way = (1..=4).map(|part| (1, x + (end_x - x) * f64::from(part) / 4.0));
        let way = way.filter(|_| (end_x - x).abs() > 1.0);
        for (phase, x) in [(0, x)].into_iter().chain(way).chain([(2, end_x)]) {
            let (name, event) = match self {
                Self::Mouse => {
                    let kind = ["mousePressed", "mouseMoved", "mouseReleased"][phase];
                    let event =
                        json!({ "type": kind, "x": x, "y": y, "button": "left", "clickCount": 1 });
                    ("Input.dispatchMouseEvent", event)
                }
                Self::Finger => {
                    let kind = ["touchStart", "touchMove", "touchEnd"][phase];
                    let points = Vec::from_iter((phase < 2).then(|| json!({ "x": x, "y": y })));
                    let event = json!({ "type": kind, "touchPoints": points });
                    ("Input.dispatchTouchEvent", event)
                }
            };
            page.devtools(name, &event).await;
        }
    }

    async fn press(self, page: &Page, element: &str, share: f64) {
        let at = point(page, element, share).await;
        self.drag(page, at, at.0).await;
    }
}

#[test]
fn a_mouse_and_a_finger_step_and_drag_the_head_and_the_run_stays() {
    in_browser(async |site, browser| {
        for (pointer, width, height) in [(Pointer::Mouse, 1366, 768), (Pointer::Finger, 390, 664)] {
            let page = open(&browser, &site, View::sized(width, height)).await;
            let touch = |is_on: bool| json!({ "enabled": is_on, "maxTouchPoints": 1 });
            let emulation = "Emulation.setTouchEmulationEnabled";
            page.devtools(emulation, &touch(matches!(pointer, Pointer::Finger)))
                .await;
            let before = (step(&page).await, digest(&page).await);
            for (share, back) in [(0.2, 1), (0.2, 2), (0.8, 1)] {
                pointer.press(&page, HEAD, share).await;
                wait_for_head(&page, back).await;
            }
            wait_for_any(&page, "[data-id='S1/y'][data-state=differs]", true).await;
            let last = format!("{HEAD}.ariaValueMax");
            for (end_x, reached) in [(2, "0"), (width - 2, &*last)] {
                let grip = point(&page, HEAD, 0.5).await;
                pointer.drag(&page, grip, end_x.into()).await;
                page.wait_until(&format!("{HEAD}.ariaValueNow == {reached}"))
                    .await;
            }
            page.press("storage", "close").await;
            wait_for_any(&page, "[data-kind=storage][data-id=close]", false).await;
            assert_eq!((step(&page).await, digest(&page).await), before);
            page.devtools(emulation, &touch(false)).await;
            page.assert_console_clean().await;
        }
    });
}

#[test]
fn the_head_is_the_one_tab_stop_and_its_keys_do_not_move_the_run() {
    in_browser(async |site, browser| {
        let page = open(&browser, &site, View::sized(1366, 768)).await;
        let before = step(&page).await;
        assert_eq!(page.count(".hands [tabindex='0']").await, 1);
        assert_eq!(page.value(&format!("{HEAD}.tabIndex")).await, 0);
        page.value(&format!("{HEAD}.focus()")).await;
        for (key, back) in [(LEFT, 1), (LEFT, 2), (RIGHT, 1)] {
            page.keys(key).await;
            wait_for_head(&page, back).await;
        }
        let said = page.value(&format!("{HEAD}.ariaValueText")).await;
        let said = said.as_str().unwrap_or_default();
        assert!(
            said.starts_with("stop after ") && said.contains("/y deleted on S1 now"),
            "{said}"
        );
        for (key, back) in [(PAGE_UP, 3), (PAGE_DOWN, 0)] {
            page.keys(key).await;
            wait_for_head(&page, back).await;
        }
        page.keys(HOME).await;
        page.wait_until(&format!("{HEAD}.ariaValueNow === '0'"))
            .await;
        for (key, back) in [(END, 0), (LEFT, 1), (ESCAPE, 0)] {
            page.keys(key).await;
            wait_for_head(&page, back).await;
        }
        wait_for_any(&page, "[data-kind=storage][data-id=close]", false).await;
        page.wait_until(&format!("document.activeElement === {HEAD}"))
            .await;
        assert_eq!(step(&page).await, before);
        page.assert_console_clean().await;
    });
}

#[test]
fn a_deleteall_is_undone_in_at_most_five_presses() {
    in_browser(async |site, browser| {
        let page = open_sandbox(&browser, &site).await;
        let child = "[data-kind=znode][data-id='S1/app/db'][data-state=present]";
        page.press("story", "consoles").await;
        switch_to(&page, "servers").await;
        enter(&page, "a", "create /app").await;
        enter(&page, "a", "create /app/db x").await;
        wait_for_any(&page, child, true).await;
        enter(&page, "a", "deleteall /app").await;
        wait_for_any(&page, child, false).await;

        page.value("(window.presses = 0, addEventListener('pointerdown', () => presses++, true))")
            .await;
        switch_to(&page, "storage").await;
        Pointer::Mouse.press(&page, HEAD, 0.2).await;
        page.press("storage", "restore").await;
        page.wait_until(
            "document.querySelector('[data-kind=success]')?.textContent.includes('/app is back')",
        )
        .await;
        let presses = page.value("presses").await.as_u64();
        assert!(presses.is_some_and(|it| it <= 5), "{presses:?}");
        wait_for_any(&page, "[data-kind=restore-point]", true).await;
        assert_sound(&page, &site).await;
        switch_to(&page, "servers").await;
        wait_for_any(&page, child, true).await;
    });
}

#[test]
fn a_delete_leads_to_the_head_and_a_pressed_head_takes_the_keys() {
    in_browser(async |site, browser| {
        let page = open_sandbox(&browser, &site).await;
        page.press("story", "consoles").await;
        enter(&page, "a", "create /app").await;
        enter(&page, "a", "delete /app").await;
        switch_to(&page, "storage").await;
        for (kind, id) in [("storage", "undo-delete"), ("storage-deleted", "S1/app")] {
            wait_for(&page, kind, id).await;
            Pointer::Mouse
                .press(
                    &page,
                    &from_last(&format!("[data-kind={kind}][data-id='{id}']"), 1),
                    0.5,
                )
                .await;
            wait_for_head(&page, 1).await;
            wait_for(&page, "storage", "restore").await;
            page.press("storage", "close").await;
        }
        Pointer::Mouse.press(&page, HEAD, 0.2).await;
        page.keys(LEFT).await;
        wait_for_head(&page, 2).await;
        page.assert_console_clean().await;
    });
}

#[test]
fn a_record_opens_to_its_bytes_and_a_flipped_bit_is_undone() {
    in_browser(async |site, browser| {
        let page = open_sandbox(&browser, &site).await;
        let corrupt = "[data-kind=entry][data-state=corrupt]";
        page.press("next", "write").await;
        wait_for_any(&page, "[data-kind=znode][data-id='S1/key1']", true).await;
        switch_to(&page, "storage").await;
        // The byte before the record's end byte belongs to the digest, which the checksum covers.
        for (kind, number) in [("storage-record", 1), ("storage-byte", 2)] {
            let element = from_last(&format!("[data-kind={kind}]"), number);
            Pointer::Mouse.press(&page, &element, 0.5).await;
        }
        wait_for(&page, "storage-bit", "0").await;
        let table = table_in(&page, "body").await;
        assert!(table.contains("checksum 8 B matches"), "{table}");
        assert_sound(&page, &site).await;

        page.press("storage-bit", "0").await;
        wait_for_any(&page, corrupt, true).await;
        let table = table_in(&page, "body").await;
        assert!(table.contains("checksum 8 B differs"), "{table}");
        page.press("story", "undo").await;
        wait_for_any(&page, corrupt, false).await;
        page.assert_console_clean().await;
    });
}

#[test]
fn a_tab_shows_the_files_of_another_server() {
    in_browser(async |site, browser| {
        let page = open(&browser, &site, View::sized(1366, 768)).await;
        let (before, snapshots) = (step(&page).await, "[data-kind=snapshot]");
        let own = page.count(snapshots).await;
        page.press("storage-tab", "S2").await;
        wait_for(&page, "storage-tab", "S1").await;
        assert_eq!(page.count(snapshots).await, own - 1, "only S1 took one");
        assert_eq!(step(&page).await, before);
        page.wait_until("document.documentElement.dataset.link.includes('server=2')")
            .await;
        page.assert_console_clean().await;
    });
}

#[test]
fn an_open_question_locks_the_head() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(1366, 768));
        let (query, at) = ("s=undo-a-delete&ui=story&layout=storage", "at=beat:mistake");
        let page = browser.open(&site.page(), query, at, &view).await;
        wait_for_any(&page, "[data-kind=answer]", true).await;
        wait_for_any(&page, "[data-layout=storage] [data-kind=entry]", true).await;
        assert_eq!(page.count("[data-kind=replay-head]").await, 0);
        assert_sound(&page, &site).await;
        page.press("skip", "question").await;
        wait_for_any(&page, "[data-kind=replay-head]", true).await;
    });
}

sweep!(a_trial_replay_and_a_records_bytes_are_sound_at_every_size);
fn a_trial_replay_and_a_records_bytes_are_sound_at_every_size(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height, lang) in extent.only(&[1, 2], SIZES) {
            let page = open(&browser, &site, View::sized(width, height).lang(lang)).await;
            Pointer::Mouse.press(&page, HEAD, 0.2).await;
            wait_for_head(&page, 1).await;
            assert_eq!(page.value(OVERPRINTED).await, "", "a trial at {width}");
            assert_sound(&page, &site).await;
            let record = from_last("[data-kind=storage-record]", 1);
            Pointer::Mouse.press(&page, &record, 0.5).await;
            wait_for_any(&page, "[data-kind=storage-field]", true).await;
            assert_eq!(page.value(OVERPRINTED).await, "", "bytes at {width}");
            assert_sound(&page, &site).await;
        }
    });
}

sweep!(a_delete_is_found_by_its_path_in_a_dropped_log);
fn a_delete_is_found_by_its_path_in_a_dropped_log(extent: Extent) {
    const FIELD: &str = "[data-kind=find-path]";
    in_browser(async |site, browser| {
        let (folder, records) = (temp_folder(), extent.pick(3_000, 100_000));
        let dir = folder.path().join("zk1");
        long_log::write(&dir, records, 20);
        for (width, height, lang) in extent.only(&[0], SIZES) {
            let view = without_motion(View::sized(width, height).lang(lang));
            let page = browser.open(&site.page(), "ui=full", "", &view).await;
            drop_on(&page, &[&dir]).await;
            wait_for_head(&page, 0).await;
            page.click(FIELD).await;
            page.keys(&format!("/nowhere{ENTER}")).await;
            wait_for_any(&page, &format!("{FIELD}:invalid"), true).await;
            page.value(&format!("document.querySelector('{FIELD}').select()"))
                .await;
            page.keys(&format!("{}{ENTER}", long_log::DELETED)).await;
            wait_for_head(&page, records / 2 + 1).await;
            let table = table_in(&page, "dialog[open]").await;
            let znode = format!("{} {}", long_log::DELETED, long_log::VALUE);
            assert!(table.contains(&znode), "{table}");
            // No server runs on these files, so there is nothing to restore.
            assert_eq!(page.count("[data-kind=storage][data-id=restore]").await, 0);
            assert_sound(&page, &site).await;
        }
    });
}
