//! Tests that the page reports a failure and offers a way to continue: after a panic, when a browser's translator changes
//! the DOM, and for a damaged link.

use zablab_tests::browser::{Page, View, in_browser, temp_folder};
use zablab_tests::{Extent, sweep};

use super::story::{RIGHT, wait_for_chapter, without_motion};
use crate::teaching::share::{address, saved};
use crate::{assert_sound, digest, focus, of, open_at, step};

const FAILURE: &str = "[data-kind=failure]";
const NOTICE: &str = "[data-kind=notice][data-id=toast]";
const LEFT: &str = "\u{e012}";

/// Replaces each text node as a browser's translator does.
const TRANSLATE: &str = "(() => {
    const [walker, texts] = [document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), []];
    while (walker.nextNode()) texts.push(walker.currentNode);
    for (const text of texts.filter(it => !it.parentElement.closest('font, svg, style'))) {
        const font = document.createElement('font');
        font.appendChild(document.createElement('font')).textContent = text.data;
        text.replaceWith(font);
    }
})()";

/// Removes the DOM elements that Yew manages and advances the lesson, so that Yew panics when it inserts a new element.
async fn panic_at_next_chapter(page: &Page) {
    page.value("document.querySelectorAll('.app *').forEach(it => it.remove())")
        .await;
    page.keys(RIGHT).await;
    page.wait_until(&format!(
        "document.querySelector('{FAILURE}')?.open === true"
    ))
    .await;
    let console = page.console().await;
    assert!(
        console.iter().any(|it| it.contains("panicked")),
        "{console:#?}"
    );
}

/// Follows the link in the notice, and waits for the new page.
async fn follow_notice(page: &Page) {
    page.value("delete document.documentElement.dataset.ready")
        .await;
    page.click(&format!("{FAILURE} a")).await;
    page.wait_until(&format!("document.querySelector('{FAILURE}') === null"))
        .await;
    page.wait_ready().await;
}

async fn wait_for_notice(page: &Page, part: &str) {
    page.wait_until(&format!(
        "document.querySelector('{NOTICE}')?.textContent.includes('{part}') === true"
    ))
    .await;
}

/// Cuts the power of S3 at step 100 of the full view.
async fn edit(page: &Page) {
    focus(page, "server", "S3").await;
    page.keys("x").await;
    page.wait_until("document.documentElement.dataset.step === '101'")
        .await;
    page.value("document.activeElement.blur()").await;
}

#[test]
fn a_panic_shows_one_notice_whose_link_opens_the_same_run() {
    in_browser(async |site, browser| {
        let view = without_motion(View::default().lang("zh-CN"));
        let page = browser.open(&site.page(), "", "", &view).await;
        page.keys(RIGHT).await;
        wait_for_chapter(&page, 2).await;
        panic_at_next_chapter(&page).await;
        page.keys(RIGHT).await;
        assert_eq!(page.count(FAILURE).await, 1);
        assert!(page.text(FAILURE).await.contains("已停止运行"));
        page.assert_accessible().await;
        follow_notice(&page).await;
        wait_for_chapter(&page, 2).await;

        let page = open_at(&browser, &site, "s=happy-path&ui=full&lang=en", "at=t=100").await;
        edit(&page).await;
        let edited = digest(&page).await;
        panic_at_next_chapter(&page).await;
        assert!(page.text(FAILURE).await.contains("has stopped"));
        follow_notice(&page).await;
        page.wait_until(&format!(
            "document.documentElement.dataset.digest === '{edited}'"
        ))
        .await;
        assert_eq!(page.root("data-view").await.as_deref(), Some("full"));
        page.assert_console_clean().await;
    });
}

#[test]
#[ignore = "long page test"]
fn a_saved_file_reports_a_panic_too() {
    in_browser(async |site, browser| {
        let view = without_motion(View::default());
        let page = browser.open(&site.page(), "s=leader-dies", "", &view).await;
        let folder = temp_folder();
        let file = folder.path().join("panic.html");
        std::fs::write(&file, saved(&page, "file").await).expect("it can be written");
        page.go(&address(&file)).await;
        page.wait_ready().await;
        page.keys(RIGHT).await;
        wait_for_chapter(&page, 2).await;
        panic_at_next_chapter(&page).await;
        follow_notice(&page).await;
        wait_for_chapter(&page, 2).await;
    });
}

sweep!(a_translator_neither_stops_the_page_nor_leaves_old_texts);
fn a_translator_neither_stops_the_page_nor_leaves_old_texts(extent: Extent) {
    in_browser(async |site, browser| {
        let view = without_motion(View::default());
        for (query, hash) in extent.only(&[0], [("", ""), ("s=happy-path&ui=full", "at=t=100")]) {
            let mut seen = Vec::new();
            for translation in ["null", TRANSLATE] {
                let page = browser.open(&site.page(), query, hash, &view).await;
                assert_eq!(page.root("translate").await.as_deref(), Some("no"));
                for _ in 0..2 {
                    let before = step(&page).await;
                    page.value(translation).await;
                    page.keys(RIGHT).await;
                    page.wait_until(&format!(
                        "document.documentElement.dataset.step !== '{before}'"
                    ))
                    .await;
                }
                seen.push(
                    page.value("document.querySelector('.tell, .side').textContent")
                        .await,
                );
                page.assert_console_clean().await;
            }
            assert_eq!(seen[0], seen[1], "{query}");
        }
    });
}

#[test]
fn a_mistyped_lesson_opens_the_nearest_one_and_the_tab_names_it() {
    in_browser(async |site, browser| {
        let view = View::default();
        for (typed, says, title) in [
            (
                "Leader-Power-Los.",
                "nearest name",
                "The leader loses power before the commit",
            ),
            ("nowhere", "first lesson", ""),
        ] {
            let page = browser
                .switch(&site.page(), &format!("s={typed}"), "", &view)
                .await;
            wait_for_notice(&page, says).await;
            assert!(page.text(NOTICE).await.contains(typed));
            wait_for_chapter(&page, 1).await;
            let shown = page.text("h1").await;
            assert!(shown.contains(title), "{shown}");
            assert_eq!(
                page.value("document.title").await,
                format!("{shown} · ZabLab")
            );
        }
    });
}

#[test]
fn a_cut_link_says_so_and_leads_to_its_lesson() {
    in_browser(async |site, browser| {
        let query = "s=happy-path&ui=full";
        let page = open_at(&browser, &site, query, "at=t=100").await;
        edit(&page).await;
        let link = page.root("data-link").await.expect("the page has a link");
        let (_, whole) = link.split_once('#').expect("it has a fragment");
        for last in ["&digest=", "~ensem", "run=zablab+1"] {
            let end = whole.find(last).expect("it is in the link") + last.len();
            let page = browser
                .switch(&site.page(), query, &whole[..end], &View::default())
                .await;
            wait_for_notice(&page, "cut off").await;
        }
        assert_sound(&page, &site).await;
        page.press("notice", "lesson").await;
        page.wait_until(&format!("{} === null", of("notice", "toast")))
            .await;
        assert!(step(&page).await > 100);
    });
}

#[test]
#[ignore = "long page test"]
fn a_step_back_after_a_power_cut_does_not_jump_to_the_start() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=happy-path&ui=full", "at=t=100").await;
        edit(&page).await;
        for (key, step) in [(RIGHT, 102), (LEFT, 101)] {
            page.keys(key).await;
            page.wait_until(&format!(
                "document.documentElement.dataset.step === '{step}'"
            ))
            .await;
        }
    });
}
