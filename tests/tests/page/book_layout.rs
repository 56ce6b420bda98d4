//! Tests of the aids to reading an article: terms, contents, the blur, code and print.

use serde_json::json;
use zablab_tests::browser::{Browser, Page, Site, View, in_browser};

use crate::book::{ENTER, press, read};

const ESCAPE: &str = "\u{e00c}";

/// The first lesson, as a file or in the Read view.
async fn article(browser: &Browser, site: &Site, is_file: bool, view: &View) -> Page {
    if is_file {
        return read(browser, site, "en/leader-dies", view).await;
    }
    let page = browser
        .open(&site.page(), "s=leader-dies&ui=read", "", view)
        .await;
    page.wait_until("!!document.querySelector('.chapter')")
        .await;
    page
}

fn place(css: &str) -> String {
    format!("document.querySelector('{css}').getBoundingClientRect()")
}

#[test]
fn a_term_is_explained_at_its_word_and_nothing_moves() {
    in_browser(async |site, browser| {
        for is_file in [true, false] {
            let page = article(&browser, &site, is_file, &View::sized(390, 664)).await;
            page.value("document.querySelector('.term').focus()").await;
            let (word, note) = (place(".term"), place(":popover-open"));
            let layout = format!("[{word}, document.body.scrollHeight]");
            let before = page.value(&layout).await;
            page.keys(ENTER).await;
            page.wait_until(&format!(
                "[{note}.top - {word}.bottom, {word}.top - {note}.bottom]
                    .some(gap => gap >= 0 && gap < 12) && {note}.left >= 0 && {note}.right <= 390"
            ))
            .await;
            let meaning = page.value("document.activeElement.title").await;
            assert_eq!(meaning, page.text(":popover-open").await);
            assert_eq!(page.value(&layout).await, before);
            page.assert_accessible().await;
            page.keys(ESCAPE).await;
            page.wait_until("!document.querySelector(':popover-open')")
                .await;
        }
    });
}

#[test]
fn on_a_phone_a_map_has_its_moments_as_rows_and_fits() {
    const MISPLACED: &str = "[...document.querySelector('.figure-map table').rows]
        .flatMap((row, _, rows) => [...row.cells].filter((cell, at) => {
            const [box, moment, servers] = [cell, rows[0].cells[at], row.cells[0]]
                .map(it => it.getBoundingClientRect());
            return Math.abs(box.top - moment.top) > 1 || Math.abs(box.left - servers.left) > 1
                || box.right > 390 || cell.scrollHeight > cell.clientHeight + 1;
        })).length";
    in_browser(async |site, browser| {
        for lang in ["en", "zh-CN"] {
            let view = View::sized(390, 664).lang(lang);
            let query = "s=crash-during-backup&ui=read";
            let page = browser.open(&site.page(), query, "", &view).await;
            page.wait_until("!!document.querySelector('.figure-map')")
                .await;
            assert_eq!(page.value(MISPLACED).await, 0, "{lang}");
            page.assert_accessible().await;
        }
    });
}

#[test]
fn the_contents_lead_to_a_chapter_a_lesson_and_a_question() {
    in_browser(async |site, browser| {
        let view = View::sized(390, 664);
        for is_file in [true, false] {
            let page = article(&browser, &site, is_file, &view).await;
            press(&page, ".book-outline summary").await;
            press(&page, ".book-outline [href$=ch-new-leader]").await;
            let chapter = place("#ch-new-leader");
            page.wait_until(&format!("Math.abs({chapter}.top - 80) < 30"))
                .await;
            press(&page, ".book-outline [href*=ok-and-lost]").await;
            page.wait_until("document.title.startsWith('I got an OK')")
                .await;
        }
        let page = read(&browser, &site, "zh/questions", &view).await;
        assert_eq!(
            page.count(".book-outline a").await,
            page.count(".short-answer").await
        );
        press(&page, ".book-outline summary").await;
        press(&page, ".book-outline a").await;
        page.wait_until("!!document.querySelector('.short-answer:target')")
            .await;
        assert_eq!(page.count(".logged").await, 0);
        let page = read(&browser, &site, "zh/errors", &view).await;
        let entries = page.count(".short-answer").await;
        assert_eq!(page.count(".short-answer .logged").await, entries);
        // No lesson shows Java or a socket.
        let shown = ".short-answer:not(#no-java, #port-taken, #foreign-address) .book-note a";
        assert_eq!(page.count(shown).await, entries - 3);
        assert!(page.text("#old-epoch samp").await.contains("last zxid"));
        let is_wide = "document.documentElement.scrollWidth > innerWidth";
        assert_eq!(page.value(is_wide).await, false);
        page.assert_accessible().await;
    });
}

#[test]
fn the_answering_chapter_is_blurred_until_the_options_leave_the_screen() {
    const FILTER: &str = "getComputedStyle(document.querySelector('[data-veil] > *')).filter";
    in_browser(async |site, browser| {
        for (is_file, height) in [(true, 768), (false, 768), (true, 2400)] {
            let page = article(&browser, &site, is_file, &View::sized(1366, height)).await;
            page.value(&format!("scrollBy(0, {}.top - 100)", place("[data-veil]")))
                .await;
            page.wait_until(&format!("{FILTER} === 'none'")).await;
            let option = place(".book-answer:last-of-type");
            page.value(&format!("scrollBy(0, {option}.top - 56)")).await;
            page.wait_until(&format!("{FILTER}.includes('blur(9px)')"))
                .await;
        }
    });
}

#[test]
fn code_is_copied_and_no_option_is_broken() {
    in_browser(async |site, browser| {
        let page = read(&browser, &site, "en/lock-by-hand", &View::sized(390, 664)).await;
        page.value("void (navigator.clipboard.writeText = text => window.copied = text)")
            .await;
        press(&page, ".code-copy").await;
        page.wait_until(
            "copied === document.querySelector('.code-block pre').textContent.trimEnd()",
        )
        .await;
        page.value("document.querySelector('.book').style.width = '40px'")
            .await;
        let lines = "Math.max(...[...document.querySelectorAll('.code-option')]
            .map(option => option.getClientRects().length))";
        assert_eq!(page.value(lines).await, 1);
    });
}

#[test]
fn paper_has_wide_pictures_captions_terms_and_whole_boxes() {
    in_browser(async |site, browser| {
        let page = article(&browser, &site, true, &View::sized(688, 1016)).await;
        page.devtools("Emulation.setEmulatedMedia", &json!({ "media": "print" }))
            .await;
        for (css, is_printed) in [
            (".chapter .at-wide", true),
            (".chapter figcaption > span", true),
            (".book-terms p", true),
            (".at-narrow", false),
            (".figure-invitation", false),
            (".book-outline", false),
        ] {
            let is_shown = page.value(&format!("{}.width > 0", place(css))).await;
            assert_eq!(is_shown, is_printed, "{css}");
        }
        let breaks = "getComputedStyle(document.querySelector('.book-remember')).breakInside";
        assert_eq!(page.value(breaks).await, "avoid");
    });
}

#[test]
fn on_a_phone_a_result_has_the_width_of_its_picture() {
    in_browser(async |site, browser| {
        let view = View {
            reduced_motion: true,
            ..View::sized(358, 400)
        };
        let query = "s=leader-dies&ui=figure";
        let page = browser
            .open(&site.page(), query, "at=beat:new-leader", &view)
            .await;
        page.open_menu("S2").await;
        page.press("verb", "crash-power").await;
        page.wait_until(&format!("{}.width > 320", place("[data-kind=result]")))
            .await;
    });
}
