//! Tests of how the book keeps its reader: the record, the way back from a search, and Share.

use serde_json::json;
use zablab_tests::browser::{Page, Site, View, in_browser};

use crate::book::press;

const RECORD: &str = "localStorage['zablab.progress']";
/// The record, followed by the notes of articles.
const STORED: &str = "(['zablab.progress', 'zablab.progress-notes']
  .map(key => localStorage[key]).join('') || null)";
const FILE: &str = "read/en/leader-dies.html";
const READ: &str = "?s=leader-dies&ui=read";
const FRONT: &str = "read/en/index.html";
const OPEN_OPTIONS: &str =
    "[...document.querySelectorAll('[data-option][open]')].map(option => option.dataset.option)";

/// Scroll events come with a frame, and may rightly leave nothing else to wait for.
async fn wait_for_frames(page: &Page) {
    page.value(
        "(window.drawn = false,
      requestAnimationFrame(() => requestAnimationFrame(() => drawn = true)))",
    )
    .await;
    page.wait_until("drawn").await;
}

async fn wait_for(page: &Page, css: &str) {
    let found = format!("!!document.querySelector({})", json!(css));
    page.wait_until(&format!("document.readyState === 'complete' && {found}"))
        .await;
    wait_for_frames(page).await;
}

async fn visit(page: &Page, site: &Site, address: &str) {
    page.go("about:blank").await;
    page.go(&(site.page() + address)).await;
    wait_for(page, ".book, dialog[open]").await;
}

async fn scroll_to(page: &Page, id: &str) {
    page.value(&format!("document.getElementById('{id}').scrollIntoView()"))
        .await;
    wait_for_frames(page).await;
}

async fn choose(page: &Page, option: usize) {
    press(page, &format!("[data-option=\"{option}\"] > summary")).await;
    wait_for_frames(page).await;
}

async fn wait_for_line(page: &Page, line: &str) {
    page.wait_until(&format!("{STORED}?.includes('{line}') || {STORED}"))
        .await;
}

#[test]
fn an_article_is_continued_finished_reviewed_and_started_again() {
    in_browser(async |site, browser| {
        for article in [FILE, READ] {
            let page = browser.blank(&View::default()).await;
            visit(&page, &site, FRONT).await;
            let layout = "[...document.querySelectorAll('main a')]
              .map(link => [link.offsetLeft, link.offsetTop, link.offsetWidth])";
            let first_layout = page.value(layout).await;
            visit(&page, &site, article).await;
            choose(&page, 2).await;
            choose(&page, 1).await;
            scroll_to(&page, "ch-no-answer").await;
            wait_for_line(&page, "leader-dies no-answer 4").await;

            visit(&page, &site, "read/zh/index.html").await;
            page.click(".front-start").await;
            wait_for(&page, "#ch-no-answer:target").await;
            assert_eq!(page.value(OPEN_OPTIONS).await, json!(["2"]));
            visit(&page, &site, article).await;
            assert_eq!(page.value(OPEN_OPTIONS).await, json!(["2"]));
            page.value("scrollBy(0, 40)").await;
            wait_for_frames(&page).await;
            wait_for_line(&page, "leader-dies no-answer 4").await;
            // A jump to the task is a place, and only scrolling there finishes the lesson.
            scroll_to(&page, "task").await;
            wait_for_line(&page, "returned 6").await;
            scroll_to(&page, "remember").await;
            page.value("scrollBy(0, -300)").await;
            wait_for_frames(&page).await;
            scroll_to(&page, "task").await;
            wait_for_line(&page, "returned end").await;
            scroll_to(&page, "ch-copies").await;

            visit(&page, &site, FRONT).await;
            assert_eq!(page.count("[data-finished]").await, 1);
            assert_eq!(page.count(".continues[href*=ok-and-lost]").await, 1);
            assert_eq!(page.value(layout).await, first_layout);
            page.assert_accessible().await;

            visit(&page, &site, "#lessons").await;
            page.press("gallery", "review").await;
            wait_for(&page, "input[data-kind=answer]").await;
            page.click("label:has([data-kind=answer][data-id=b])").await;
            page.click("[data-kind=next]").await;
            wait_for_line(&page, "reviewed").await;
            assert_eq!(
                page.value(STORED).await,
                "zablab-progress 1\nplace leader-dies returned end\nfinished leader-dies\n\
                 answer leader-dies power-loss 2 reviewed\n"
            );

            visit(&page, &site, READ).await;
            page.press("tool", "lang").await;
            wait_for(&page, ".book:lang(zh) [data-option][open]").await;
            page.press("tool", "lang").await;
            page.press("tool", "start-again").await;
            page.press("erase", "confirm").await;
            page.wait_until(&format!("!{OPEN_OPTIONS}.length")).await;
            page.press("tool", "front-page").await;
            wait_for(&page, ".front-start").await;
            assert_eq!(page.count(".continues, [data-finished]").await, 0);
            page.assert_console_clean().await;
        }
    });
}

#[test]
fn an_article_keeps_what_another_tab_or_release_has_stored_and_works_without_storage() {
    in_browser(async |site, browser| {
        for article in [FILE, READ] {
            let page = browser.blank(&View::default()).await;
            for (stored, kept, is_noted) in [
                (
                    "zablab-progress 2\nother",
                    "^zablab-progress 2.other$",
                    false,
                ),
                (
                    "opened leader-dies power-loss 0 wrong",
                    "power-loss 0",
                    false,
                ),
                ("place\nfinished purge\nanswer x", "finished purge", true),
            ] {
                visit(&page, &site, article).await;
                page.value("delete localStorage['zablab.progress-notes']")
                    .await;
                page.value(&format!("{RECORD} = {}", json!(stored))).await;
                choose(&page, 1).await;
                page.wait_until(&format!(
                    "/{kept}/s.test({STORED}) && /loss 1 right/.test({STORED}) === {is_noted}"
                ))
                .await;
            }
            page.value("Object.defineProperty(window, 'localStorage', { get() { throw 1 } }) && 0")
                .await;
            choose(&page, 2).await;
            scroll_to(&page, "task").await;
            assert_eq!(page.value(OPEN_OPTIONS).await, json!(["2"]));
            page.assert_console_clean().await;
            visit(&page, &site, FRONT).await;
        }
    });
}

#[test]
fn old_and_new_notes_survive_a_release_that_drops_unknown_lines() {
    in_browser(async |site, browser| {
        let page = browser.blank(&View::default()).await;
        let known = "zablab-progress 1\nfinished purge\n";
        let old = format!("{known}read ephemerals java end\n");
        let save_without_notes = format!("{RECORD} = {}", json!(known));
        visit(&page, &site, FRONT).await;
        page.value(&format!("{RECORD} = {}", json!(old))).await;
        visit(&page, &site, FILE).await;
        assert_eq!(page.value(RECORD).await, known);
        choose(&page, 2).await;
        page.value(&save_without_notes).await;
        for article in [FILE, READ] {
            visit(&page, &site, article).await;
            assert_eq!(page.value(OPEN_OPTIONS).await, json!(["2"]));
        }
        visit(&page, &site, FRONT).await;
        assert_eq!(page.count("[data-finished]").await, 2);
    });
}

#[test]
fn a_link_to_the_end_and_a_teachers_unit_store_no_progress() {
    in_browser(async |site, browser| {
        let page = browser.blank(&View::default()).await;
        visit(&page, &site, &format!("{FILE}#ch-returned")).await;
        visit(&page, &site, &format!("{READ}#at=beat:returned")).await;
        visit(&page, &site, "?lesson=examples/unit.md&ui=read#part=1").await;
        scroll_to(&page, "ch-power-loss").await;
        assert_eq!(page.value(STORED).await, json!(null));
    });
}

#[test]
fn a_search_from_the_book_opens_articles_and_returns_to_the_same_line() {
    in_browser(async |site, browser| {
        let page = browser.blank(&View::default()).await;
        visit(&page, &site, "read/en/election.html").await;
        page.value("scrollTo(0, 1500)").await;
        wait_for_line(&page, "read election").await;
        let state = format!("[location.href, scrollY, {STORED}]");
        let before = page.value(&state).await;
        page.click(".site-header nav [href*=search]").await;
        wait_for(&page, "dialog[open] input:focus").await;
        page.keys("orders").await;
        wait_for(&page, ".list-row[href*='read/en/'][href*='#ch-']").await;
        let hit = ".list-row[href*='read/en/election.html']";
        page.click(hit).await;
        wait_for(&page, "[data-article=election]").await;
        page.value("history.back()").await;
        wait_for(&page, hit).await;
        page.press("sheet-close", "gallery").await;
        wait_for(&page, "[data-article=election]").await;
        assert_eq!(page.value(&state).await, before);

        // The sandbox ends the visit from the book, and a path is no name of a document.
        visit(&page, &site, "?from=index#search").await;
        page.press("gallery", "play").await;
        page.wait_until("location.search === '?s=playground-3'")
            .await;
        for from in ["../../icon", "/icon", "%252e%252e/x"] {
            visit(&page, &site, &format!("?from={from}#search")).await;
            page.press("sheet-close", "gallery").await;
            page.wait_until("!location.hash && location.search.includes('from=')")
                .await;
        }
    });
}

#[test]
fn the_players_search_opens_a_passage_in_the_article() {
    in_browser(async |site, browser| {
        let page = browser.blank(&View::default()).await;
        visit(&page, &site, "?ui=story#search=hierarchical").await;
        let hit = ".list-results [href*=three-sites][href*='ui=read']";
        wait_for(&page, hit).await;
        page.click(hit).await;
        wait_for(&page, ".chapter-passage").await;
        page.wait_until("/ui=read.*#at=beat:survived/.test(location.href)")
            .await;
    });
}

#[test]
fn share_gives_the_article_at_the_chapter_in_view() {
    in_browser(async |site, browser| {
        let page = browser.blank(&View::default()).await;
        visit(&page, &site, FILE).await;
        scroll_to(&page, "ch-no-answer").await;
        page.value("void (navigator.clipboard.writeText = text => window.copied = text)")
            .await;
        page.click(".site-share").await;
        wait_for(&page, ".site-notice:not(:empty)").await;
        assert_eq!(
            page.value("copied").await,
            site.page() + FILE + "#ch-no-answer"
        );

        visit(&page, &site, &format!("{READ}#at=beat:no-answer")).await;
        page.press("tool", "share").await;
        page.wait_until("window['share-link']?.value.endsWith('ui=read#at=beat:no-answer')")
            .await;
    });
}
