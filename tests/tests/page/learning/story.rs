//! Tests of the story view. They check the first minute of a reader who knows nothing about ZooKeeper.

use zablab_tests::browser::{Browser, Page, Site, View, in_browser};
use zablab_tests::{Extent, sweep};

use super::layouts::switch_to;
use crate::layout::fit::OVERPRINTED;
use crate::{assert_sound, digest, focused, of, reload, step};

const SIZES: [(u32, u32); 3] = [(1440, 900), (800, 500), (390, 844)];
pub(crate) const PAUSED: &str = "document.documentElement.dataset.playback === 'paused'";
pub(crate) const RIGHT: &str = "\u{e014}";
const ENTER: &str = "\u{e007}";
const TAB: &str = "\u{e004}";

/// Returns `view` with reduced motion, so that a press goes to the next chapter without an animation.
pub(crate) fn without_motion(view: View) -> View {
    View {
        reduced_motion: true,
        ..view
    }
}

/// Opens the page without a query or hash, in the window that `view` describes.
async fn open(browser: &Browser, site: &Site, view: &View) -> Page {
    browser.open(&site.page(), "", "", view).await
}

pub(crate) async fn chapter(page: &Page) -> String {
    page.root("data-chapter")
        .await
        .expect("the page tells its chapter")
}

pub(crate) async fn wait_for_chapter(page: &Page, number: u32) {
    page.wait_until(&format!(
        "document.documentElement.dataset.chapter.startsWith('{number}/')"
    ))
    .await;
    page.wait_until(PAUSED).await;
}

/// The text of the row for the server or client `who`, in the table that describes the stage to screen readers. `part` is a CSS
/// selector for the element that contains the picture.
pub(crate) async fn row(page: &Page, part: &str, who: &str) -> String {
    let rows = format!("[...document.querySelectorAll('{part} [data-kind=stage-table] tr')]");
    let said = format!("{rows}.find(row => row.cells[0].textContent === '{who}').textContent");
    page.value(&said).await.as_str().expect("a text").to_owned()
}

/// Selects the answer with this letter in the lesson's file, by the key that is shown beside it.
pub(crate) async fn choose(page: &Page, id: &str) {
    let input = of("answer", id);
    page.wait_until(&format!("{input} !== null")).await;
    let key = page
        .text(&format!("[data-kind=answer][data-id={id}] + kbd"))
        .await;
    page.keys(&key.to_lowercase()).await;
    page.wait_until(&format!("{input}.checked")).await;
}

/// Answers a question by keyboard: a letter selects the answer, and Enter submits it.
pub(crate) async fn answer(page: &Page) {
    choose(page, "a").await;
    page.keys(ENTER).await;
    page.wait_until(&format!("{} === null", of("answer", "a")))
        .await;
}

/// JavaScript that lists the scrollable elements whose content overflows.
const SCROLLS: &str =
    "[document.documentElement, ...document.querySelectorAll('body *')].filter(e => {
    const style = getComputedStyle(e);
    return e.getClientRects().length && /auto|scroll/.test(style.overflowY + style.overflowX)
        && (e.scrollHeight - e.clientHeight > 1 || e.scrollWidth - e.clientWidth > 1);
}).map(e => `${e.tagName}.${e.className} ${e.scrollHeight - e.clientHeight}`).join('; ')";
const PALE: &str = "[...document.querySelectorAll('main *')].filter(e =>
    e.getClientRects().length && e.textContent.trim() && Number(getComputedStyle(e).opacity) < 1
).map(e => e.className).join('; ')";
const STOPS: &str = "[...document.querySelectorAll('button, input, select, textarea, a[href], summary, [tabindex]')].filter(e =>
    e.getClientRects().length && e.tabIndex >= 0 && !e.disabled && getComputedStyle(e).visibility !== 'hidden').length";
/// JavaScript that lists the ZooKeeper jargon on the page, except for terms that come with an explanation (class `term`).
const TERMS: &str = "(() => { const main = document.querySelector('main').cloneNode(true);
    main.querySelectorAll('.term').forEach(e => e.remove());
    return (main.textContent.match(/zxid|e\\d·|epoch|quorum|fsync|znode|commit|proposal|法定人数|提案/gi) || []).join(', '); })()";

sweep!(the_first_screen_is_calm_at_every_size);
fn the_first_screen_is_calm_at_every_size(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height) in extent.only(&[1], SIZES) {
            for lang in extent.only(&[0], ["en", "zh-CN"]) {
                let page = open(&browser, &site, &View::sized(width, height).lang(lang)).await;
                let where_ = format!("{width}x{height} {lang}");
                assert_eq!(page.root("data-view").await.as_deref(), Some("story"));
                let stops = page.value(STOPS).await.as_u64().expect("a number");
                assert!((2..=12).contains(&stops), "{where_}: {stops} tab stops");
                for (what, expression) in [
                    ("scrolls", SCROLLS),
                    ("is pale", PALE),
                    ("is not explained", TERMS),
                ] {
                    assert_eq!(page.value(expression).await, "", "{where_}: {what}");
                }
            }
        }
    });
}

/// JavaScript for all text in the page, including tooltips and labels for screen readers.
const EVERYTHING: &str = "[...document.querySelectorAll('*')].map(e =>
    [e.getAttribute('title'), e.getAttribute('aria-label'), e.value].join(' ')).join(' ') + document.body.textContent";

sweep!(while_a_question_is_open_no_part_of_the_page_shows_the_future);
fn while_a_question_is_open_no_part_of_the_page_shows_the_future(extent: Extent) {
    in_browser(async |site, browser| {
        for (lang, later) in extent.only(
            &[0],
            [
                ("en", ["new leader", "S2 takes over", "S3 returns"]),
                ("zh-CN", ["新 Leader", "S2 接任", "S3 恢复"]),
            ],
        ) {
            let view = without_motion(View::default().lang(lang));
            let page = browser
                .open(&site.page(), "s=leader-dies", "at=beat:copies", &view)
                .await;
            page.press("next", "story").await;
            wait_for_chapter(&page, 3).await;
            let asked = step(&page).await;
            let assert_hidden = async |where_: &str| {
                let said = page.value(EVERYTHING).await;
                let said = said.as_str().expect("a text");
                for word in later {
                    // These words describe how the run ends, so they must not appear anywhere while the question is open.
                    assert!(!said.contains(word), "{lang}, {where_}: {word}");
                }
                assert_eq!(step(&page).await, asked);
            };
            assert_hidden("story").await;
            page.press("story", "full").await;
            page.wait_until("document.documentElement.dataset.view === 'full'")
                .await;
            for panel in [
                "disk", "script", "tree", "ledger", "vault", "console", "inspect",
            ] {
                page.press("tab", panel).await;
                assert_hidden(panel).await;
            }
            // No keyboard shortcut may advance past the open question either.
            for key in [RIGHT, ".", "k", "\u{e010}"] {
                page.keys(key).await;
                page.wait_until(PAUSED).await;
            }
            assert_hidden("after keys").await;
            page.press("skip", "question").await;
            page.keys(RIGHT).await;
            wait_for_chapter(&page, 4).await;
        }
    });
}

#[test]
fn after_a_fault_in_the_full_view_the_step_key_moves() {
    in_browser(async |site, browser| {
        let page = browser
            .open(
                &site.page(),
                "s=leader-power-loss",
                "at=beat:writes",
                &View::default(),
            )
            .await;
        let before = digest(&page).await;
        page.press("server", "S3").await;
        page.press("action", "crash-power").await;
        page.wait_until(&format!(
            "document.documentElement.dataset.digest !== '{before}'"
        ))
        .await;
        let mut at = step(&page).await;
        for _ in 0..3 {
            page.keys(RIGHT).await;
            page.wait_until(&format!(
                "Number(document.documentElement.dataset.step) > {at}"
            ))
            .await;
            at = step(&page).await;
        }
        // The page says what the fault did to the write.
        page.wait_until("document.querySelector('[data-kind=consequence]') !== null")
            .await;
    });
}

sweep!(the_full_view_is_one_press_away_and_remembered);
fn the_full_view_is_one_press_away_and_remembered(extent: Extent) {
    in_browser(async |site, browser| {
        let page = open(&browser, &site, &View::default()).await;
        page.press("story", "full").await;
        page.wait_until("document.documentElement.dataset.view === 'full'")
            .await;
        reload(&page).await;
        assert_eq!(page.root("data-view").await.as_deref(), Some("full"));
        let page = open(&browser, &site, &View::default()).await;
        assert_eq!(page.root("data-view").await.as_deref(), Some("full"));
        page.press("tool", "story").await;
        page.wait_until("document.documentElement.dataset.view === 'story'")
            .await;
        let page = open(&browser, &site, &View::default()).await;
        assert_eq!(page.root("data-view").await.as_deref(), Some("story"));
        // These links open the full view: one with `ui=full`, or one to a position in a run. A link to a position opens the story
        // view instead if the lesson is part of a course or lets the reader send a write.
        for (query, hash) in extent.only(
            &[1],
            [
                ("s=happy-path", "at=beat:quorum"),
                ("", "at=beat:quorum"),
                ("ui=full", ""),
            ],
        ) {
            let page = browser
                .open(&site.page(), query, hash, &View::default())
                .await;
            assert_eq!(
                page.root("data-view").await.as_deref(),
                Some("full"),
                "{query}#{hash}"
            );
            assert!(
                page.text("h1").await.contains("When does a client get OK?"),
                "{query}#{hash}"
            );
        }
        for (query, hash, shown) in extent.only(
            &[3],
            [
                ("s=happy-path", "", "1/"),
                ("s=recipe-queue", "", "1/"),
                ("s=recipe-queue&ui=story", "", "3/"),
                ("s=undo-a-delete", "at=beat:saved", "3/"),
            ],
        ) {
            let page = browser
                .switch(&site.page(), query, hash, &View::default())
                .await;
            assert_eq!(page.root("data-view").await.as_deref(), Some("story"));
            let chapter = chapter(&page).await;
            assert!(chapter.starts_with(shown), "{query}#{hash}: {chapter}");
        }
    });
}

#[test]
fn a_fault_of_ones_own_has_its_verdict_and_the_lesson_is_kept() {
    in_browser(async |site, browser| {
        let view = View::sized(390, 844);
        let page = browser
            .open(&site.page(), "s=leader-dies", "at=beat:returned", &view)
            .await;
        page.press("next", "story").await;
        page.wait_until(&format!("{} !== null", of("power", "S3")))
            .await;
        // Send a write, and cut the power of S3 while the write is still in flight. The test controls the page's clock, so
        // that the write does not advance between the presses.
        page.take_clock().await;
        page.open_menu("client-a").await;
        page.press("verb", "offer-1").await;
        page.press("power", "S3").await;
        page.value(super::stage::PLAY_TO_REST).await;
        page.value("testClock.release()").await;
        page.press("story", "finish").await;
        let said = page.text("[data-kind=caption]").await;
        assert!(said.starts_with("Solved with 1 fault"), "{said}");
        assert_sound(&page, &site).await;
        page.press("story", "lesson").await;
        wait_for_chapter(&page, 6).await;
        assert!(page.text(".read .takeaway").await.starts_with("Remember"));
        assert_eq!(page.count(".lead-in").await, 0);
    });
}

#[test]
fn a_word_is_explained_where_it_stands_and_the_focus_stays() {
    in_browser(async |site, browser| {
        let page = open(&browser, &site, &without_motion(View::default())).await;
        page.press("next", "story").await;
        wait_for_chapter(&page, 2).await;
        assert_eq!(focused(&page).await, "next story");
        page.press("term", "on disk").await;
        page.wait_until("document.querySelector('.tip > span') !== null")
            .await;
        assert!(
            page.text(".tip > span")
                .await
                .contains("survives a power loss")
        );
        assert_sound(&page, &site).await;
        page.keys(TAB).await;
        page.wait_until("document.querySelector('.tip > span') === null")
            .await;
    });
}

#[test]
#[ignore = "long page test"]
fn no_rule_is_broken_in_any_state_of_the_lesson() {
    in_browser(async |site, browser| {
        let mut wrong = Vec::new();
        for (width, height) in SIZES {
            for (lang, theme) in [
                ("en", "light"),
                ("en", "dark"),
                ("zh-CN", "light"),
                ("zh-CN", "dark"),
            ] {
                let mut view = View::sized(width, height).lang(lang).theme(theme);
                view.reduced_motion = true;
                let page = browser.switch(&site.page(), "", "", &view).await;
                let where_ = format!("{width}x{height} {lang} {theme}");
                let mut judge = async |state: &str| {
                    for rule in page.axe().await.unwrap_or_default() {
                        wrong.push(format!("{where_}, {state}: {rule}"));
                    }
                    let wide = page
                        .value("document.documentElement.scrollWidth - innerWidth")
                        .await;
                    let overprinted = page.value(OVERPRINTED).await;
                    if overprinted != "" {
                        wrong.push(format!("{where_}, {state}: {overprinted}"));
                    }
                    if wide != 0 || page.count("[style]").await > 0 {
                        wrong.push(format!(
                            "{where_}, {state}: wider by {wide}, or a style attribute"
                        ));
                    }
                };
                for number in 1..=6 {
                    wait_for_chapter(&page, number).await;
                    judge(&format!("chapter {number}")).await;
                    if number == 3 {
                        choose(&page, "b").await;
                        judge("chosen").await;
                        page.press("next", "answer").await;
                        page.wait_until(&format!("{} === null", of("answer", "b")))
                            .await;
                        judge("answered").await;
                    }
                    if number == 4 {
                        page.press("move", "next").await;
                        judge("on the way").await;
                        page.press("move", "back").await;
                    }
                    page.press("next", "story").await;
                }
                page.wait_until(&format!("{} !== null", of("power", "S1")))
                    .await;
                judge("task").await;
                page.press("story", "lesson").await;
                switch_to(&page, "messages").await;
                judge("messages").await;
                switch_to(&page, "servers").await;
            }
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
    });
}

#[test]
fn every_client_stands_at_its_own_server() {
    in_browser(async |site, browser| {
        let view = View::sized(1000, 640);
        let hash = "at=beat:ready";
        let page = browser
            .open(&site.page(), "s=stale-read&ui=story", hash, &view)
            .await;
        let clients = "[...document.querySelectorAll('[data-kind=stage] [data-kind=client]')].map(e => e.dataset.id).sort().join()";
        assert_eq!(page.value(clients).await, "a,b");
        for (client, server) in [("a", "S3"), ("b", "S1")] {
            let said = row(&page, "main", client).await;
            assert!(said.contains(&format!("connected to {server}")), "{said}");
        }
        assert_sound(&page, &site).await;
    });
}

#[test]
fn an_answered_question_never_follows_the_text_of_a_later_chapter() {
    in_browser(async |site, browser| {
        let view = without_motion(View::sized(390, 664));
        let text = "document.querySelector('.prose').innerText";
        let stem = "document.querySelector('.asked').innerText";
        for (id, is_explained_later) in [("half-a-write", false), ("cannot-start", true)] {
            let query = format!("s={id}&ui=story");
            let page = browser.open(&site.page(), &query, "", &view).await;
            while page.count("#stem").await == 0 {
                page.press("next", "story").await;
            }
            let asked_at = chapter(&page).await;
            page.press("answer", "a").await;
            page.click("[data-kind=next]").await;
            page.wait_until("!!document.querySelector('.reply')").await;
            assert_eq!(chapter(&page).await != asked_at, is_explained_later, "{id}");
            let comes_first = page.value(&format!("{text}.startsWith({stem})")).await;
            assert_eq!(comes_first, is_explained_later, "{id}");
            assert_sound(&page, &site).await;
        }
    });
}
