//! Tests of the book's files: their layout, reading without JavaScript, and live figures.

use serde_json::json;
use zablab_tests::browser::{Browser, Page, Site, View, in_browser};
use zablab_tests::sweep;
use zablab_tests::sweep::{Extent, spread};

use crate::{assert_sound, dist};

pub(crate) const FIGURE: &str = ".book-figure[data-chapter=new-leader]";
pub(crate) const IS_LIVE: &str = "!!document.querySelector('.figure-live[data-state=live]')";
pub(crate) const IS_LOADING: &str =
    "/Loading [1-9]/.test(document.querySelector('.figure-close').textContent)";
pub(crate) const S2: &str = "[data-kind=target][data-id=S2] > :last-child";
pub(crate) const S2_IS_OFF: &str = "[data-kind=server][data-id=S2][data-state=down]";
pub(crate) const ANSWER: &str = ".book-question summary";
/// The height of the first answer, which grows when its reply unfolds.
pub(crate) const ANSWER_HEIGHT: &str =
    "document.querySelector('.book-question details').offsetHeight";

/// One document of each kind. The lesson has consoles and code, which are the hardest to fit.
const SAMPLED: [&str; 4] = ["lock-by-hand", "index", "glossary", "rules"];
pub(crate) const ENTER: &str = "\u{e007}";
const SMALL_LABELS: &str = "[...document.querySelectorAll('main svg text')].filter(label => {
    if (!label.getBoundingClientRect().width) return false;
    const { a, b } = label.getScreenCTM();
    return parseFloat(getComputedStyle(label).fontSize) * Math.hypot(a, b) < 10.99;
}).map(label => label.textContent)";

pub(crate) async fn read(browser: &Browser, site: &Site, name: &str, view: &View) -> Page {
    let path = format!("read/{name}.html");
    assert!(
        dist().join(&path).is_file(),
        "the page has no {path}; `cargo xtask book` adds it"
    );
    let page = browser.blank(view).await;
    page.go(&(site.page() + &path)).await;
    page
}

/// Scrolls to the element first, because WebDriver would put it behind the header.
pub(crate) async fn press(page: &Page, css: &str) {
    page.value(&format!(
        "document.querySelector('{css}').scrollIntoView({{block: 'center'}})"
    ))
    .await;
    page.click(css).await;
}

sweep!(every_article_fits_and_is_accessible);
fn every_article_fits_and_is_accessible(extent: Extent) {
    in_browser(async |site, browser| {
        let lessons = extent.lessons().map(|lesson| lesson.id);
        for id in lessons
            .filter(|id| !id.starts_with("sandbox-") && !id.starts_with("playground-"))
            .chain(["index", "glossary", "rules"])
            .filter(|id| extent == Extent::Whole || SAMPLED.contains(id))
        {
            let name = format!("{}/{id}", ["en", "zh"][spread(id) % 2]);
            let theme = ["light", "dark"][spread(id) / 2 % 2];
            for width in extent.pick(&[358][..], &[358, 1100]) {
                println!("{name} at {width} px, {theme}");
                let page = read(&browser, &site, &name, &View::sized(*width, 664)).await;
                page.value(&format!(
                    "document.documentElement.dataset.theme = '{theme}'"
                ))
                .await;
                page.value(
                    "document.querySelectorAll('main details').forEach(fold => fold.open = true)",
                )
                .await;
                assert_eq!(
                    page.value(SMALL_LABELS).await,
                    json!([]),
                    "labels under 11 px"
                );
                let is_wider =
                    "(root => root.scrollWidth > root.clientWidth)(document.documentElement)";
                assert_eq!(page.value(is_wider).await, false, "it scrolls sideways");
                page.assert_console_clean().await;
                page.assert_loads_only_from(&site.origin()).await;
                page.assert_accessible().await;
            }
        }
    });
}

#[test]
fn a_lesson_is_found_read_and_answered_without_javascript() {
    in_browser(async |site, browser| {
        let page = read(&browser, &site, "en/index", &View::sized(390, 664)).await;
        page.devtools(
            "Emulation.setScriptExecutionDisabled",
            &json!({ "value": true }),
        )
        .await;
        press(&page, ".front-buttons a").await;
        page.wait_until("!!document.querySelector('#ch-returned')")
            .await;
        assert_eq!(page.count(".has-script").await, 0);
        let folded = page.value(ANSWER_HEIGHT).await;
        press(&page, ANSWER).await;
        page.wait_until(&format!("{ANSWER_HEIGHT} > {folded}"))
            .await;
        page.click(".site-menu summary").await;
        page.click(".site-menu [href='glossary.html']").await;
        page.wait_until("document.title === 'Glossary · ZooKeeper · ZabLab'")
            .await;
        page.devtools(
            "Emulation.setScriptExecutionDisabled",
            &json!({ "value": false }),
        )
        .await;
    });
}

#[test]
fn a_pressed_picture_becomes_the_stage_and_the_text_stays_where_it_is() {
    in_browser(async |_, browser| {
        let (site, gate) = Site::gated(&dist());
        let page = read(&browser, &site, "en/leader-dies", &View::default()).await;
        let places = "[...document.querySelectorAll('.chapter-text')]
            .map(text => Math.round(text.getBoundingClientRect().top + scrollY))";
        let before = page.value(places).await;
        assert_eq!((page.count("iframe").await, gate.downloads()), (0, 0));
        press(&page, &format!("{FIGURE} .figure-picture")).await;
        page.wait_until(IS_LOADING).await;
        gate.open();
        page.wait_until(IS_LIVE).await;
        page.client()
            .enter_frame(0)
            .await
            .expect("the figure has a frame");
        page.click(S2).await;
        page.click("[data-kind=verb][data-id=crash-power]").await;
        page.client()
            .enter_parent_frame()
            .await
            .expect("the article is still there");
        page.wait_until(&format!(
            "!!frames[0].document.querySelector(\"{S2_IS_OFF}\")"
        ))
        .await;
        assert_eq!(page.value(places).await, before);

        // Another figure replays by the keyboard, and takes over the wasm.
        let button = "document.querySelector('#ch-no-answer .figure-run')";
        page.value(&format!("{button}.focus()")).await;
        page.keys(ENTER).await;
        page.wait_until("document.activeElement.matches('#ch-no-answer iframe[src*=replay]')")
            .await;
        assert_eq!((page.count("iframe").await, gate.downloads()), (1, 1));
        press(&page, ".figure-close").await;
        page.wait_until(&format!(
            "document.activeElement === {button} && !frames.length"
        ))
        .await;
        page.assert_console_clean().await;
    });
}

#[test]
fn the_other_language_and_play_keep_the_chapter_and_the_theme() {
    in_browser(async |site, browser| {
        let page = read(&browser, &site, "en/leader-dies", &View::default()).await;
        page.click(".site-menu summary").await;
        page.click(".site-theme").await;
        let theme = page.root("data-theme").await;
        assert!(theme.is_some());
        page.value("document.querySelector('#ch-no-answer').scrollIntoView()")
            .await;
        page.click(".site-header [hreflang]").await;
        page.wait_until(
            "location.href.endsWith('zh/leader-dies.html#ch-no-answer') && scrollY > 0",
        )
        .await;
        assert_eq!(page.root("data-theme").await, theme);
        page.click(".site-switch a").await;
        page.wait_ready().await;
        page.wait_until("document.documentElement.dataset.chapter.startsWith('4')")
            .await;
        assert_eq!(page.root("data-theme").await, theme);
        assert_sound(&page, &site).await;
    });
}
