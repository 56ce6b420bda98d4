//! Tests of the editor in which a teacher writes a lesson on the page.

use std::fs;

use zablab_tests::browser::{Page, View, in_browser, temp_folder};

use super::share::{KEEP, address, kept, saved};
use crate::{assert_sound, of};

const TWO_DISKS: &str = include_str!("../../../../static/examples/two-disks.md");
const AREA: &str = "document.querySelector('[data-kind=editor-text][data-id=lesson]')";
/// Ctrl+Z in WebDriver's key codes.
const UNDO: &str = "\u{e009}z";

fn still_view(width: u32, height: u32) -> View {
    let mut view = View::sized(width, height);
    view.reduced_motion = true;
    view
}

pub(super) async fn text(page: &Page) -> String {
    page.wait_until(&format!("Boolean({AREA}?.value)")).await;
    let text = page.value(&format!("{AREA}.value")).await;
    text.as_str().expect("a text").to_owned()
}

fn id_and_rest(text: &str) -> (String, String) {
    let (before, rest) = text.split_once("id: ").expect("it has an id");
    let (id, after) = rest.split_once('\n').expect("the line ends");
    (id.to_owned(), format!("{before}{after}"))
}

pub(super) async fn put_cursor_behind(page: &Page, words: &str) {
    let put = format!(
        "(area => {{ const at = area.value.indexOf({words:?}) + {words:?}.length;
            area.focus(); area.setSelectionRange(at, at); return true; }})({AREA})"
    );
    page.value(&put).await;
}

async fn wait_for_words(page: &Page, css: &str, words: &str) {
    let has = format!("Boolean(document.querySelector({css:?})?.textContent.includes({words:?}))");
    page.wait_until(&has).await;
}

#[test]
fn a_copy_is_edited_beside_its_preview_and_survives_a_reload_and_a_second_copy() {
    in_browser(async |site, browser| {
        let (view, query) = (still_view(1440, 900), "lesson=examples/two-disks.md");
        let page = browser.open(&site.page(), query, "", &view).await;
        page.press("tool", "edit").await;
        assert_eq!(id_and_rest(&text(&page).await).1, TWO_DISKS);

        put_cursor_behind(&page, "The other three elect S3.").await;
        wait_for_words(&page, ".tell", "What becomes of the write?").await;
        page.keys(" Quickly.").await;
        wait_for_words(&page, ".editor-name", "may delete it").await;
        wait_for_words(&page, ".tell", "elect S3. Quickly.").await;
        let worded = text(&page).await;

        put_cursor_behind(&page, "until synced 1").await;
        page.keys("x").await;
        wait_for_words(&page, "[data-kind=problem][data-id='48']", "1x").await;
        wait_for_words(&page, "[data-kind=editor][data-id=cut]", "line 48").await;
        assert_eq!(
            page.count(".editor-lines > .has-error:nth-child(48)").await,
            1
        );
        assert_sound(&page, &site).await;
        page.keys("\u{e003}").await;
        page.wait_until(&format!("{} === null", of("editor", "cut")))
            .await;

        put_cursor_behind(&page, "heal\nuntil role 4 following").await;
        page.wait_until(&format!("{} !== null", of("fact", "role 4 following")))
            .await;
        page.press("fact", "role 4 following").await;
        assert!(
            text(&page)
                .await
                .contains("until role 4 following\nexpect role 4 following\n")
        );
        page.keys(UNDO).await;
        assert_eq!(text(&page).await, worded);

        put_cursor_behind(&page, "# Two disks of five").await;
        wait_for_words(&page, ".tell", "Five servers").await;
        page.press("move", "next").await;
        wait_for_words(&page, ".at-cursor", "partition 4,5,a").await;
        page.press("insert", "chapter").await;
        page.keys("The cut").await;
        page.wait_until("document.documentElement.dataset.chapter === '2/5'")
            .await;
        let written = text(&page).await;
        assert!(written.contains("## The cut\n"), "{written}");

        page.client().refresh().await.expect("it loads");
        page.wait_ready().await;
        assert_eq!(text(&page).await, written);
        page.value(KEEP).await;
        page.press("editor", "download").await;
        assert_eq!(kept(&page).await, written.as_bytes());
        page.press("tool", "share").await;
        let link = page
            .value(&format!("{}.value", of("share-text", "link")))
            .await;

        page.go(&view.address(&site.page(), query, "")).await;
        page.wait_ready().await;
        page.press("tool", "edit").await;
        assert_eq!(id_and_rest(&text(&page).await).1, TWO_DISKS);
        page.press("editor", "drafts").await;
        assert_sound(&page, &site).await;
        page.click(".drafts li:nth-child(2) [data-kind=draft]")
            .await;
        assert_eq!(text(&page).await, written);

        page.go(link.as_str().expect("a link")).await;
        page.wait_ready().await;
        assert_eq!(page.count(".editor").await, 0);
        page.press("tool", "edit").await;
        let [copy, original] = [&text(&page).await, &written].map(|it| id_and_rest(it));
        assert!(copy.0 != original.0 && copy.1 == original.1, "{copy:?}");
        assert_sound(&page, &site).await;
        page.press("editor", "keep-work").await;
        page.wait_until(&format!("{} === null", of("editor", "keep-work")))
            .await;
        assert_eq!(text(&page).await, written);
        page.press("editor", "drafts").await;
        assert_eq!(page.count("[data-kind=draft]").await, 2);
    });
}

#[test]
#[ignore = "long page test"]
fn an_own_run_becomes_a_lesson_in_a_narrow_window_of_the_saved_file() {
    in_browser(async |site, browser| {
        let folder = temp_folder();
        let file = folder.path().join("sandbox.html");
        let page = browser
            .open(&site.page(), "s=sandbox-3", "", &still_view(900, 700))
            .await;
        fs::write(&file, saved(&page, "file").await).expect("it is written");
        page.go(&(address(&file) + "?s=sandbox-3&ui=story")).await;
        page.wait_ready().await;
        page.click("[data-kind=next]").await;
        wait_for_words(
            &page,
            "[data-kind=tool][data-id=edit]",
            "Make this a lesson",
        )
        .await;
        page.press("tool", "edit").await;
        assert!(text(&page).await.contains(" create /"));
        wait_for_words(&page, ".editor-problems[data-state=checked]", "No problems").await;

        let is_seen = |css: &str| {
            format!("getComputedStyle(document.querySelector({css:?})).visibility === 'visible'")
        };
        assert_eq!(page.value(&is_seen(".story-title")).await, false);
        page.press("editor", "preview").await;
        assert_eq!(page.value(&is_seen(".story-title")).await, true);
        assert_eq!(page.value(&is_seen(".editor textarea")).await, false);
        page.assert_accessible().await;
        page.press("editor", "close").await;
        assert_eq!(page.text(".story-title").await, "My lesson");
        page.assert_console_clean().await;
    });
}

#[test]
fn the_preview_follows_the_cursor_into_a_task_and_a_hidden_map() {
    in_browser(async |site, browser| {
        let (view, query) = (still_view(1440, 900), "lesson=examples/read-a-map.md");
        let page = browser.open(&site.page(), query, "", &view).await;
        page.press("tool", "edit").await;
        text(&page).await;
        put_cursor_behind(&page, "the new leader").await;
        wait_for_words(&page, ".editor-story", "S2 is the new leader").await;
        page.keys(" now").await;
        wait_for_words(&page, ".editor-story", "S2 is the new leader now").await;

        put_cursor_behind(&page, "write: /order\n").await;
        wait_for_words(&page, ".editor-story:has(.map)", "never notice?").await;
        page.keys("#").await;
        wait_for_words(&page, "[data-kind=problem]", "visible: always").await;
        wait_for_words(
            &page,
            ".editor-story:has(.map):not(:has(.opt))",
            "Each cell says",
        )
        .await;
        put_cursor_behind(&page, "### Whose").await;
        wait_for_words(&page, ".editor-story:not(:has(.map))", "never notice?").await;
        assert_sound(&page, &site).await;
    });
}

#[test]
fn share_says_that_an_error_leaves_a_question_out_of_the_homework() {
    in_browser(async |site, browser| {
        let (view, query) = (still_view(1440, 900), "lesson=examples/two-disks.md");
        let page = browser.open(&site.page(), query, "", &view).await;
        page.press("tool", "edit").await;
        text(&page).await;
        page.press("tool", "share").await;
        page.wait_until("!!document.querySelector('.share-groups')")
            .await;
        assert_eq!(page.count(".share-findings").await, 0);
        page.press("sheet-close", "share").await;

        page.value(&format!(
            "(area => {{ area.value = area.value.replace('[x]', '[ ]');
                area.dispatchEvent(new InputEvent('input', {{ bubbles: true }})) }})({AREA})"
        ))
        .await;
        wait_for_words(&page, ".editor-note", "").await;
        page.press("tool", "share").await;
        wait_for_words(&page, ".share-findings li", "the question at line").await;
        page.press("share", "homework").await;
        wait_for_words(&page, "[data-kind=share][data-id=contents]", "").await;
        wait_for_words(&page, ".share-findings li", "[x]").await;
        assert_sound(&page, &site).await;
    });
}
