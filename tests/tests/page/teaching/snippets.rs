//! Tests of the markup that Share writes for an article and a slide, pasted into a page of another origin.

use std::fs;

use serde_json::json;
use tempfile::TempDir;
use zablab_tests::browser::{Browser, Page, Site, View, in_browser, temp_folder};
use zablab_tests::{Extent, sweep};

use super::share::copy_page;
use crate::{dist, of};

/// Keeps the latest value of everything that the frame has reported.
const LISTENER: &str = "<script>window.told = {}; addEventListener('message', e => Object.assign(told, e.data.zablab))</script>";

async fn offered(page: &Page, kind: &str) -> String {
    let text = page
        .value(&format!("{}.value", of("share-text", kind)))
        .await;
    text.as_str().expect("a text").to_owned()
}

/// Opens a page that consists of a snippet from Share, the script that it needs and `script`. It is
/// served until the other results are dropped.
async fn pasted(
    browser: &Browser,
    site: &Site,
    (kind, script): (&str, &str),
    view: &View,
) -> (Page, Site, TempDir) {
    let page = browser
        .open(&site.page(), "s=election&ui=story", "", view)
        .await;
    page.press("tool", "share").await;
    let mut snippet = offered(&page, kind).await;
    // A slide carries its own script, so that it works as it is pasted.
    if kind != "slide" {
        assert!(!snippet.contains("<script") && !snippet.contains("style="));
        snippet += &offered(&page, "script").await;
    }
    let folder = temp_folder();
    let html = format!(
        "<!DOCTYPE html><meta name=viewport content='width=device-width'><link rel=icon href=data:,>{LISTENER}{snippet}<script>{script}</script>"
    );
    fs::write(folder.path().join("index.html"), html).expect("it is written");
    let host = Site::lenient(folder.path());
    page.go(&host.page()).await;
    (page, host, folder)
}

#[test]
fn a_frame_in_an_article_grows_with_its_text_but_not_beyond_the_window() {
    in_browser(async |_, browser| {
        let (site, view) = (Site::lenient(&dist()), View::sized(374, 900));
        let (page, _host, _folder) = pasted(&browser, &site, ("article", ""), &view).await;
        let height = "document.querySelector('iframe').clientHeight";
        let go = async |at: &str| {
            page.value(&format!(
                "frames[0].postMessage({{ zablab: {{ at: '{at}' }} }}, '*')"
            ))
            .await;
            page.wait_until(&format!("told.at === '{at}' && told.height <= {height}"))
                .await;
            page.value(height).await.as_u64().expect("a number")
        };
        page.wait_until("told.height > 0").await;
        assert_eq!(page.value(height).await, 560);
        let border = "document.querySelector('iframe').clientLeft";
        assert_eq!(page.value(border).await, 0);
        let with_question = go("beat:first").await;
        assert!((600..810).contains(&with_question), "{with_question}");
        assert!(go("beat:start").await >= with_question);

        let wish = "dispatchEvent(new MessageEvent('message', { data: { zablab: { height: 5000 } }, source: frames[0] }))";
        page.value(wish).await;
        assert_eq!(page.value(height).await, 810);
        page.assert_console_clean().await;
    });
}

/// The frame of the article that Share offers at this address.
async fn article_frame(page: &Page) -> String {
    page.press("tool", "share").await;
    page.press("share-choice", "read").await;
    page.press("share-choice", "dark").await;
    offered(page, "article").await
}

#[test]
fn a_framed_article_is_the_books_file_at_its_chapter_and_in_its_theme() {
    in_browser(async |_, browser| {
        let folder = temp_folder();
        copy_page(folder.path());
        let (site, view) = (Site::lenient(folder.path()), View::default().lang("zh-CN"));
        let (query, at) = ("s=leader-dies&ui=story", "at=beat:power-loss");
        let page = browser.open(&site.page(), query, at, &view).await;
        let frame = article_frame(&page).await;
        let file = format!(
            "\"{}read/zh/leader-dies.html?theme=dark#{at}\"",
            site.page()
        );
        assert!(frame.contains(&file), "{frame}");

        // On one origin, the test can look into the frame, and the frame could scroll its host.
        let html = format!(
            "<!DOCTYPE html><link rel=icon href=data:,><p style='height: 700px'></p>{frame}"
        );
        fs::write(folder.path().join("host.html"), html).expect("it is written");
        page.go(&(site.page() + "host.html")).await;
        page.wait_until(
            "Math.round(frames[0].document.getElementById('ch-power-loss') \
             ?.getBoundingClientRect().top) === 56",
        )
        .await;
        let theme = "frames[0].document.documentElement?.dataset.theme";
        let fetched = "frames[0].performance.getEntries().some(it => it.name.includes('.wasm'))";
        let seen = page.value(&format!("[scrollY, {theme}, {fetched}]")).await;
        assert_eq!(seen, json!([0, "dark", false]));
        page.value("frames[0].document.querySelector('.site-brand').click()")
            .await;
        page.wait_until(&format!(
            "frames[0].location.pathname.endsWith('/index.html') && {theme} === 'dark'"
        ))
        .await;
        page.assert_console_clean().await;
    });
}

#[test]
fn a_framed_article_stays_in_the_page_if_the_book_lacks_it() {
    in_browser(async |_, browser| {
        let folder = temp_folder();
        copy_page(folder.path());
        let index = folder.path().join("index.html");
        let html = fs::read_to_string(&index).expect("it was copied");
        fs::write(index, html.replace(",true]", ",false]")).expect("it is written");
        let (site, view) = (Site::new(folder.path()), View::default());
        let page = browser.open(&site.page(), "s=leader-dies", "", &view).await;
        let frame = article_frame(&page).await;
        assert!(
            frame.contains("ui=read") && !frame.contains("read/"),
            "{frame}"
        );
    });
}

sweep!(the_narrowest_column_shows_every_moment_of_a_write_on_the_map);
fn the_narrowest_column_shows_every_moment_of_a_write_on_the_map(extent: Extent) {
    in_browser(async |site, browser| {
        for lang in extent.only(&[0], ["en", "zh-CN"]) {
            let view = View::sized(320, 560).lang(lang);
            let page = browser
                .open(&site.page(), "s=one-write&ui=embed", "map=write", &view)
                .await;
            page.wait_until("document.querySelectorAll('[data-kind=cell]').length >= 77")
                .await;
            let hidden = "(grid => grid.scrollWidth - grid.clientWidth)
                (document.querySelector('[role=grid]'))";
            assert_eq!(page.value(hidden).await, 0, "{lang}");
        }
    });
}

#[test]
fn a_slide_resumes_at_its_fragment_and_reveals_the_answer_before_it_moves_on() {
    // This does to the fragments what reveal.js does, which after a reload is earlier than the frame's start.
    const DECK: &str = "const show = count => document.querySelectorAll('.fragment')
        .forEach((it, at) => it.classList.toggle('visible', at < count)); window.show = show; show(1)";
    in_browser(async |site, browser| {
        let (page, _host, _folder) =
            pasted(&browser, &site, ("slide", DECK), &View::default()).await;
        for (fragments, state) in [
            (1, "beat:first undefined"),
            (2, "beat:first right"),
            (3, "beat:three right"),
            (1, "beat:first undefined"),
        ] {
            page.value(&format!("show({fragments})")).await;
            page.wait_until(&format!(
                "`${{told.at}} ${{told.results?.first}}` === '{state}'"
            ))
            .await;
        }
        page.assert_console_clean().await;
    });
}
