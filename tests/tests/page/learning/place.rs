//! Tests of how the page keeps the reader's place: its address, the history, and the record.

use serde_json::json;
use zablab_tests::browser::{Browser, Page, Site, View, in_browser};
use zablab_tests::{Extent, sweep};

use super::story::{answer, choose, without_motion};
use crate::{assert_sound, of, reload, wait_for_state};

const RECORD: &str = "localStorage['zablab.progress']";

async fn open(browser: &Browser, site: &Site, query: &str, hash: &str) -> Page {
    browser
        .open(&site.page(), query, hash, &without_motion(View::default()))
        .await
}

/// Comes back as on another day, with nothing but local storage.
pub(super) async fn visit(page: &Page, site: &Site, address: &str) {
    page.go("about:blank").await;
    page.go(&(site.page() + address)).await;
    page.wait_ready().await;
}

async fn shows(page: &Page, address: &str, css: &str) {
    let (address, css) = (json!(address), json!(css));
    page.wait_until(&format!(
        "(here => here === {address} ? !!document.querySelector({css}) : here)(
          location.search + location.hash)"
    ))
    .await;
}

sweep!(a_reload_and_a_copied_address_open_the_same_chapter_in_the_same_view);
fn a_reload_and_a_copied_address_open_the_same_chapter_in_the_same_view(extent: Extent) {
    in_browser(async |site, browser| {
        for (query, hash, reached) in extent.only(
            &[2],
            [
                (
                    "s=ephemerals",
                    "at=beat:python",
                    "?s=ephemerals#at=beat:java",
                ),
                ("s=recipe-queue", "", "?s=recipe-queue&ui=story#at=beat:"),
                (
                    "course=start",
                    "part=1",
                    "?course=start#part=1&at=beat:copies",
                ),
            ],
        ) {
            let page = open(&browser, &site, query, hash).await;
            let entries = page.value("history.length").await;
            page.press("next", "story").await;
            page.wait_until(&format!("location.href.includes('{reached}')"))
                .await;
            assert_eq!(page.value("history.length").await, entries);
            let chapter = page.root("data-chapter").await.expect("it has chapters");
            let place = format!("html[data-view=story][data-chapter='{chapter}']");
            let address = page.value("location.search + location.hash").await;
            let address = address.as_str().expect("it is a text");
            reload(&page).await;
            shows(&page, address, &place).await;
            visit(&page, &site, address).await;
            shows(&page, address, &place).await;
        }
    });
}

#[test]
fn back_closes_each_detour_and_forward_opens_it_again() {
    in_browser(async |site, browser| {
        let page = open(&browser, &site, "s=leader-dies", "at=beat:copies").await;
        let copies = "?s=leader-dies#at=beat:copies";
        let has_map = "!!document.querySelector('[role=grid]') && location.hash.includes('map=')";
        page.open_menu("S2").await;
        page.press("verb", "crash-power").await;
        page.press("map", "open").await;
        page.wait_until(has_map).await;
        page.value("history.back()").await;
        shows(&page, copies, ".stopbar .own").await;
        page.value("history.back()").await;
        shows(&page, copies, "[data-chapter='2/6'] .stops").await;
        page.value("history.forward()").await;
        wait_for_state(&page, "S2", "down").await;
        page.value("history.forward()").await;
        page.wait_until(has_map).await;

        let (end, task) = ("?s=leader-dies#at=beat:returned", "?s=leader-dies#task=on");
        visit(&page, &site, end).await;
        page.click(".onward").await;
        shows(&page, task, "main.task").await;
        page.press("story", "lesson").await;
        shows(&page, end, "[data-kind=end]").await;
        page.value("history.forward()").await;
        shows(&page, task, "main.task").await;
        reload(&page).await;
        page.value("history.back()").await;
        shows(&page, end, "[data-kind=end]").await;

        // A link into a detour has no entry to go back to, so its button must not leave the site.
        visit(&page, &site, task).await;
        page.press("story", "lesson").await;
        shows(&page, end, "[data-kind=end]").await;
        page.assert_console_clean().await;
    });
}

#[test]
fn after_back_the_page_agrees_with_its_address() {
    in_browser(async |site, browser| {
        let page = open(&browser, &site, "s=leader-dies&lang=en", "").await;
        page.value("location.hash = 'at=beat:new-leader'").await;
        shows(
            &page,
            "?s=leader-dies&lang=en#at=beat:new-leader",
            "[data-chapter='5/6']",
        )
        .await;
        page.value("history.back()").await;
        shows(&page, "?s=leader-dies&lang=en", "[data-chapter='1/6']").await;

        page.open_menu("S2").await;
        page.press("verb", "crash-power").await;
        page.press("tool", "lang").await;
        let chinese = "?s=leader-dies&lang=zh-CN";
        shows(&page, chinese, "[lang=zh-CN] .stopbar .own").await;
        page.value("history.back()").await;
        shows(&page, chinese, "[lang=zh-CN] .stops").await;
        page.assert_console_clean().await;
    });
}

#[test]
fn the_search_and_the_glossary_have_addresses_and_their_links_open_in_a_new_tab() {
    in_browser(async |site, browser| {
        let page = open(&browser, &site, "", "").await;
        page.press("tool", "search").await;
        shows(&page, "#search", "input:focus").await;
        page.keys("ephemral").await;
        shows(&page, "#search=ephemral", ".list-results mark").await;
        reload(&page).await;
        shows(
            &page,
            "#search=ephemral",
            ".list-results [data-id=ephemerals]",
        )
        .await;
        page.press("gallery", "glossary").await;
        shows(&page, "#glossary", "[data-kind=glossary][data-id=page]").await;
        assert_eq!(page.value("document.title").await, "Glossary · ZabLab");
        assert_sound(&page, &site).await;
        let link = "[data-kind=glossary][data-id=page] a[href*='s=ephemerals']";
        assert!(page.count("[data-kind=glossary] a[href*='at=beat:']").await >= 40);
        let href = page
            .value(&format!("document.querySelector({link:?}).href"))
            .await;
        page.click(link).await;
        page.wait_until("location.search === '?s=ephemerals'").await;
        let place = "[document.title, document.documentElement.dataset.chapter]";
        let opened = page.value(place).await;
        let first_tab = page.client().window().await.expect("there is a tab");
        let tab = page.client().new_window(true).await.expect("a tab opens");
        page.client()
            .switch_to_window(tab.handle)
            .await
            .expect("it is there");
        page.go(href.as_str().expect("it is a text")).await;
        page.wait_ready().await;
        assert_eq!(page.value(place).await, opened);
        assert_eq!(
            page.value(RECORD).await,
            json!(null),
            "a link records nothing"
        );
        page.client().close_window().await.expect("it closes");
        page.client()
            .switch_to_window(first_tab)
            .await
            .expect("it is there");
    });
}

#[test]
fn a_second_visit_continues_and_reviews_the_missed_question() {
    in_browser(async |site, browser| {
        let phone = without_motion(View::sized(390, 664));
        let page = browser
            .open(&site.page(), "s=leader-dies", "at=beat:power-loss", &phone)
            .await;
        assert_eq!(
            page.text("[data-kind=tool][data-id=gallery]").await,
            "Lessons"
        );
        answer(&page).await;
        let left = page.value("location.search + location.hash").await;
        visit(&page, &site, "").await;
        assert!(page.text(".resume").await.contains("The leader dies"));
        let in_still = "wasmBindings.single_file().then(file => ['stage', 'resume', 'tool']
            .filter(name => file.split('<body>').pop().includes(`class=\"${name}`)))";
        assert_eq!(page.value(in_still).await, json!(["stage"]));
        assert_sound(&page, &site).await;
        page.press("story", "continue").await;
        shows(&page, left.as_str().expect("it is a text"), ".wrong-mark").await;
        page.keys("6").await;
        page.wait_until(&format!("{RECORD}.includes('finished leader-dies')"))
            .await;

        visit(&page, &site, "").await;
        assert_eq!(page.count("[data-kind=chapter]:disabled").await, 0);
        page.press("story", "review").await;
        for letter in ["c", "b"] {
            shows(
                &page,
                "?s=leader-dies#review=on",
                "[data-chapter='3/6'] .answers",
            )
            .await;
            choose(&page, letter).await;
            page.press("next", "answer").await;
            page.press("next", "review").await;
        }
        page.wait_until("!!document.querySelector('.gallery[open] .done[data-id=leader-dies]')")
            .await;
        assert_eq!(
            page.count("[data-id=review], .next[data-id=leader-dies]")
                .await,
            0
        );
        page.wait_until(&format!("{RECORD}.includes('power-loss 0 reviewed')"))
            .await;
        page.press("open-unit", "start").await;
        page.wait_until(&format!(
            "/0 of .*1 of .* finished/.test({}.textContent)",
            of("unit", "score")
        ))
        .await;

        visit(&page, &site, "?s=leader-dies#at=beat:power-loss").await;
        page.keys("p").await;
        page.wait_until("!!document.querySelector('.presents.asks')")
            .await;
        visit(&page, &site, "").await;
        page.press("story", "start-again").await;
        page.press("erase", "confirm").await;
        shows(&page, "?s=leader-dies", "[data-kind=chapter]:disabled").await;
        assert_eq!(page.count(".resume").await, 0);
    });
}

#[test]
fn no_button_erases_progress_without_asking() {
    in_browser(async |site, browser| {
        let page = open(&browser, &site, "", "").await;
        let record = "zablab-progress 1\nfinished leader-dies\nsolved leader-dies\n";
        for (address, kind, id) in [
            ("", "story", "start-again"),
            ("?s=leader-dies&ui=read", "tool", "start-again"),
            ("?course=recovery", "unit", "clear"),
        ] {
            page.value(&format!("{RECORD} = {}", json!(record))).await;
            visit(&page, &site, address).await;
            page.press(kind, id).await;
            page.wait_until(&format!(
                "document.activeElement === {}",
                of("erase", "keep")
            ))
            .await;
            assert_sound(&page, &site).await;
            let second_half =
                "dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 2 }))";
            page.value(&format!("{}.{second_half}", of("erase", "confirm")))
                .await;
            page.press("erase", "keep").await;
            assert_eq!(page.value(RECORD).await, record, "{address}");
            page.press(kind, id).await;
            page.press("erase", "confirm").await;
            page.wait_until(&format!("!{RECORD}.includes('finished')"))
                .await;
        }
    });
}

#[test]
fn two_tabs_keep_each_others_answers() {
    in_browser(async |site, browser| {
        let page = open(&browser, &site, "s=leader-dies", "at=beat:power-loss").await;
        let first_tab = page.client().window().await.expect("there is a tab");
        let tab = page.client().new_window(true).await.expect("a tab opens");
        page.client()
            .switch_to_window(tab.handle)
            .await
            .expect("it is there");
        visit(&page, &site, "?s=ephemerals#at=beat:moved").await;
        answer(&page).await;
        page.client().close_window().await.expect("it closes");
        page.client()
            .switch_to_window(first_tab)
            .await
            .expect("it is there");
        answer(&page).await;
        assert_eq!(
            page.value(&format!("{RECORD}.match(/answer.*/g)")).await,
            json!([
                "answer ephemerals moved 0 missed",
                "answer leader-dies power-loss 0 missed"
            ])
        );
    });
}

#[test]
fn without_storage_the_address_still_keeps_the_place() {
    in_browser(async |site, browser| {
        let page = browser.blank(&without_motion(View::default())).await;
        let source = "for (const name of ['localStorage', 'sessionStorage'])
          Object.defineProperty(window, name, { get() { throw new Error('blocked'); } })";
        page.devtools(
            "Page.addScriptToEvaluateOnNewDocument",
            &json!({ "source": source }),
        )
        .await;
        visit(&page, &site, "?s=leader-dies#at=beat:power-loss").await;
        answer(&page).await;
        page.keys("5").await;
        shows(&page, "?s=leader-dies#at=beat:new-leader", ".stops").await;
        reload(&page).await;
        page.press("tool", "gallery").await;
        assert_eq!(page.count(".resume").await, 0);
        page.assert_console_clean().await;
    });
}

#[test]
fn the_progress_of_release_0_4_is_taken_over() {
    in_browser(async |site, browser| {
        let page = open(&browser, &site, "", "").await;
        let stored =
            json!({ "zablab.done.znodes": "yes", "zablab.unit.Start here": "9dcf4a23:w!" });
        page.value(&format!("Object.assign(localStorage, {stored})"))
            .await;
        visit(&page, &site, "#lessons").await;
        assert_eq!(
            page.count(".done:is([data-id=znodes], [data-id=leader-dies])")
                .await,
            2
        );
        page.press("gallery", "review").await;
        shows(
            &page,
            "?s=leader-dies#review=on",
            "[data-chapter='3/6'] .answers",
        )
        .await;
    });
}
