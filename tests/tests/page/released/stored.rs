//! Homework and the book's progress are continued from what 0.6.0 left in the browser's storage.
//!
//! The tests store the archived keys and values, and then look only at what a reader sees. So the
//! page may move a record to another key, but it may not lose any of it.

use serde_json::Value;
use zablab_tests::browser::{Page, Site, View, in_browser};

use super::{entries_of, object, shows, shows_chapter, text, visit};
use crate::book::press;
use crate::learning::story::without_motion;
use crate::teaching::share::{KEEP, kept};
use crate::teaching::teachers_lesson::complete;

const RELEASE: &str = "313934a9";
const HAND_IN: &str = "[data-kind=homework][data-id=hand-in]";

/// Stores from a document without scripts, so that today's code has not seen the storage before.
async fn replace_storage(page: &Page, site: &Site, local: &Value) {
    page.go(&(site.page() + "icon.svg")).await;
    page.value("(localStorage.clear(), sessionStorage.clear())")
        .await;
    page.value(&format!("void Object.assign(localStorage, {local})"))
        .await;
    // The browser asks for a favicon there, which the site does not have.
    page.go("about:blank").await;
    page.console().await;
}

async fn begin(page: &Page, site: &Site, link: &Value, name: &str) {
    visit(page, site, text(link)).await;
    shows(page, "[data-kind=field][data-id=student]:focus").await;
    // The last character is WebDriver's code for the Enter key.
    page.keys(&format!("{name}\u{e007}")).await;
    shows(page, HAND_IN).await;
}

/// The file without its checksum, which the release did not write.
async fn hand_in(page: &Page) -> String {
    page.value(KEEP).await;
    page.click(HAND_IN).await;
    let file = String::from_utf8(kept(page).await).expect("it is text");
    let lines = file.split_inclusive('\n');
    let is_new = |it: &&str| it.starts_with("checksum: ") || it.starts_with("practice-kinds: ");
    lines.filter(|it| !is_new(it)).collect()
}

#[test]
fn released_homework_in_progress_is_handed_in_and_continued() {
    let then = entries_of(RELEASE, "stored-homework.json");
    in_browser(async |site, browser| {
        let page = browser.blank(&without_motion(View::default())).await;
        replace_storage(&page, &site, &then["localStorage"]).await;
        for (name, work) in object(&then["students"]) {
            // This homework differs only in its title, and must not take the work away.
            begin(&page, &site, &work["other-link"], name).await;
            begin(&page, &site, &work["link"], name).await;
            let before = text(&work["hand-in"]);
            assert_eq!(hand_in(&page).await, before);

            begin(&page, &site, &work["link"], name).await;
            page.press("homework", "practice").await;
            shows(&page, "[data-chapter='1/2'] [data-kind=answer]").await;
            complete(&page).await;
            begin(&page, &site, &work["link"], name).await;
            let practice = before.lines().find(|it| it.starts_with("practice:"));
            let practice = practice.expect("it has practice questions");
            let after = before.replace(practice, &practice.replacen('-', "A", 1));
            assert_eq!(hand_in(&page).await, after);
        }
        page.assert_console_clean().await;
    });
}

#[test]
fn a_tab_with_released_homework_keeps_its_student_after_a_reload() {
    let then = entries_of(RELEASE, "stored-homework.json");
    in_browser(async |site, browser| {
        let page = browser.blank(&without_motion(View::default())).await;
        let work = &then["students"][text(&then["tab"])];
        replace_storage(&page, &site, &then["localStorage"]).await;
        visit(&page, &site, text(&work["link"])).await;
        // The page saves its own place when it is unloaded, so the old one is stored after that.
        let store = format!("Object.assign(sessionStorage, {})", then["sessionStorage"]);
        page.value(&format!("addEventListener('pagehide', () => {store})"))
            .await;
        page.client().refresh().await.expect("the page reloads");
        page.wait_ready().await;
        assert_eq!(hand_in(&page).await, text(&work["hand-in"]));
    });
}

async fn read(page: &Page, site: &Site, name: &str) {
    page.go(&format!("{}read/en/{name}.html", site.page()))
        .await;
}

async fn assert_book_remembers(page: &Page, site: &Site, finished: &[&str]) {
    read(page, site, "index").await;
    for id in finished {
        shows(page, &format!("[data-lesson={id}][data-finished]")).await;
    }
    assert_eq!(page.count("[data-finished]").await, finished.len() as u64);
    read(page, site, "leader-dies").await;
    shows(page, "#ch-power-loss [data-option='2'][open]").await;
    read(page, site, "election").await;
    shows(page, "#ch-first [data-option='1'][open]").await;
}

async fn assert_player_remembers(page: &Page, site: &Site, finished: &[&str]) {
    visit(page, site, "#lessons").await;
    for id in finished {
        shows(page, &format!(".done[data-id={id}]")).await;
    }
    assert_eq!(page.count(".done[data-id=election]").await, 0);
    shows(page, "[data-kind=gallery][data-id=review]").await;
    visit(page, site, "?s=leader-dies&ui=read").await;
    shows(page, "#ch-power-loss [data-option='2'][open]").await;
}

/// Each archived reader has finished `leader-dies` with a wrong answer, and stopped in `election`.
#[test]
fn the_released_progress_of_the_book_is_continued_in_the_book_and_in_the_player() {
    let readers = entries_of(RELEASE, "stored-book.json");
    in_browser(async |site, browser| {
        let page = browser.blank(&without_motion(View::default())).await;
        for (name, then) in &readers {
            println!("{name}");
            let finished = then["finished"].as_array().expect("it is a list");
            let finished = Vec::from_iter(finished.iter().map(text));

            // The book or the player may be the first to find the record, and to add to it.
            replace_storage(&page, &site, &then["localStorage"]).await;
            read(&page, &site, "index").await;
            shows(&page, ".front-start[href$='election.html#ch-late']").await;
            assert_book_remembers(&page, &site, &finished).await;
            press(&page, "#ch-logs [data-option=\"2\"] > summary").await;
            assert_book_remembers(&page, &site, &finished).await;
            assert_player_remembers(&page, &site, &finished).await;
            read(&page, &site, "election").await;
            shows(&page, "#ch-logs [data-option='2'][open]").await;

            replace_storage(&page, &site, &then["localStorage"]).await;
            visit(&page, &site, "").await;
            page.press("story", "continue").await;
            shows_chapter(&page, "election", "late").await;
            visit(&page, &site, "?s=half-a-write&ui=story").await;
            complete(&page).await;
            let finished = [&finished[..], &["half-a-write"]].concat();
            assert_player_remembers(&page, &site, &finished).await;
            assert_book_remembers(&page, &site, &finished).await;
            page.assert_console_clean().await;
        }
    });
}
