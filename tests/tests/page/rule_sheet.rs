//! Tests of "ZAB on one page": the ways to it and back, its struck clauses, and its printed form.

use serde_json::json;
use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use crate::assert_sound;

const SHEET: &str = "dialog[open] .rules-sheet";
const CLAUSE: &str = ".rules-phases [data-clause=fsync-before-ack]";
const ENTER: &str = "\u{e007}";
const ESCAPE: &str = "\u{e00c}";

async fn shows(page: &Page, hash: &str, css: &str) {
    page.wait_until(&format!(
        "location.hash === {hash:?} && !!document.querySelector({css:?})"
    ))
    .await;
}

async fn printed_pages(page: &Page) -> usize {
    let printed = page
        .devtools("Page.printToPDF", &json!({ "preferCSSPageSize": true }))
        .await;
    let encoded = printed["data"].as_str().expect("it has printed");
    let pdf = data_encoding::BASE64
        .decode(encoded.as_bytes())
        .expect("it is Base64");
    String::from_utf8_lossy(&pdf).matches("/MediaBox").count()
}

sweep!(a_clause_opens_its_counterexample_in_the_player_and_back_returns_to_its_rule);
fn a_clause_opens_its_counterexample_in_the_player_and_back_returns_to_its_rule(extent: Extent) {
    in_browser(async |site, browser| {
        for (query, view) in extent.only(
            &[1],
            [
                ("s=leader-dies&ui=read", View::default()),
                ("lang=zh-CN&theme=dark", View::sized(390, 664)),
            ],
        ) {
            let page = browser.open(&site.page(), query, "rules", &view).await;
            shows(&page, "#rules", SHEET).await;
            assert_eq!(page.count(".rules-sheet del").await, 0);
            page.value(&format!("document.querySelector('{CLAUSE} a').focus()"))
                .await;
            let loaded = page.value("performance.timeOrigin").await;
            page.keys(ENTER).await;
            page.wait_until("location.search.includes('s=ok-before-disk')")
                .await;
            shows(&page, "", "html[data-view=story]").await;
            page.value("history.back()").await;
            shows(
                &page,
                "#rules=log",
                "[data-place=log][aria-current=true]:focus",
            )
            .await;
            page.wait_until("!document.querySelector('.rules-sheet del')")
                .await;
            page.wait_until(
                "(box => box.top > 0 && box.bottom < innerHeight)(
                  document.activeElement.getBoundingClientRect())",
            )
            .await;
            assert_eq!(page.value("performance.timeOrigin").await, loaded);
            assert_sound(&page, &site).await;
        }
    });
}

#[test]
fn the_clause_that_the_open_run_lacks_is_struck_and_escape_returns_to_the_run() {
    in_browser(async |site, browser| {
        let page = browser
            .open(&site.page(), "s=epoch-first", "", &View::default())
            .await;
        page.press("tool", "rules").await;
        shows(
            &page,
            "#rules",
            ".rules-phases [data-clause=epoch-after-log] del + ins",
        )
        .await;
        assert_eq!(page.count(".rules-phases del").await, 1);
        assert_eq!(
            page.value("document.title").await,
            "ZAB on one page · ZabLab"
        );
        assert_sound(&page, &site).await;
        page.keys(ESCAPE).await;
        shows(&page, "", "[data-kind=tool][data-id=menu]:focus").await;
    });
}

sweep!(the_list_the_glossary_and_the_search_lead_to_the_sheet);
fn the_list_the_glossary_and_the_search_lead_to_the_sheet(extent: Extent) {
    in_browser(async |site, browser| {
        for (from, link, to) in extent.only(
            &[3],
            [
                ("lessons", "course", "#rules"),
                ("lessons", "defects", "#rules=defects"),
                ("glossary", "glossary", "#rules"),
                ("search=promise", "search", "#rules=promise"),
            ],
        ) {
            let page = browser.open(&site.page(), "", from, &View::default()).await;
            if link == "defects" {
                page.press("gallery", "museum").await;
            }
            page.press("rule-sheet", link).await;
            shows(&page, to, ".rules-sheet :focus").await;
            page.value("history.back()").await;
            shows(&page, &format!("#{from}"), "a[data-kind=rule-sheet]").await;
        }
    });
}

#[test]
fn it_prints_on_one_sheet_with_room_for_other_fonts() {
    const SPARE_ROOM: &str = "{ const sheet = new CSSStyleSheet();
        sheet.replaceSync('.rules-sheet { padding-top: 12mm }');
        document.adoptedStyleSheets.push(sheet) }";
    in_browser(async |site, browser| {
        let page = browser.blank(&View::default()).await;
        for address in [
            "read/en/rules.html",
            "read/zh/rules.html",
            "?lang=en#rules",
            "?s=dirty-snapshot-shipped&lang=zh-CN&ui=full#rules",
        ] {
            page.go(&(site.page() + address)).await;
            page.wait_until(&format!("!!document.querySelector('{SHEET}, .site-rules')"))
                .await;
            page.value(&format!("(() => {SPARE_ROOM})()")).await;
            assert_eq!(printed_pages(&page).await, 1, "{address}");
        }
    });
}

#[test]
fn the_list_of_a_course_does_not_cover_the_sheet_to_which_it_links() {
    in_browser(async |site, browser| {
        let page = browser
            .open(&site.page(), "course=zab", "rules", &View::default())
            .await;
        page.wait_until(&format!("!!document.querySelector('{SHEET}')"))
            .await;
        assert_eq!(page.count("dialog[open]").await, 1);
    });
}
