//! Tests of what the page shows before its wasm has loaded.

use std::fs;

use serde_json::json;
use zablab_core::lab::Lab;
use zablab_core::lab::scenarios::SCENARIOS;
use zablab_tests::browser::{Browser, Page, Site, View, in_browser, temp_folder};
use zablab_tests::{Extent, sweep};

use super::download::IS_HALFWAY;
use super::story::{chapter, wait_for_chapter, without_motion};
use crate::{assert_sound, assert_sound_again, dist};

const TITLE: &str = "The leader dies. Is my write lost?";

/// Opens this query and fragment on a gated site, and waits until nothing more arrives.
async fn loading(browser: &Browser, slow: &Site, asked: &str, view: View) -> Page {
    let page = browser.blank(&without_motion(view)).await;
    page.go(&(slow.page() + asked)).await;
    page.value("window.zablabChapter").await;
    page.wait_until(IS_HALFWAY).await;
    page
}

sweep!(an_address_without_a_chapter_shows_a_title_and_the_progress);
fn an_address_without_a_chapter_shows_a_title_and_the_progress(extent: Extent) {
    in_browser(async |_, browser| {
        let (slow, _gate) = Site::gated(&dist());
        for (asked, title) in extent.only(
            &[2, 5],
            [
                ("?s=leader-dies#at=t=14", TITLE),
                ("?s=leader-dies#at=beat:never", TITLE),
                ("?s=leader-dies#at=beat:copies&run=zablab+1", TITLE),
                ("?s=leader-dies#task=on", TITLE),
                ("?s=sandbox-3", "Empty sandbox, 3 servers"),
                ("?s=constructor", "ZabLab"),
                ("?s=leader-dies#glossary=epoch", "ZabLab"),
                ("?s=leader-dies#rules", "ZabLab"),
                ("?lesson=homework.md", "ZabLab"),
                ("?course=zab", "ZabLab"),
                ("?search=epoch", "ZabLab"),
                ("#review=on", "ZabLab"),
            ],
        ) {
            let page = loading(&browser, &slow, asked, View::sized(390, 664)).await;
            let expected = format!("{title}\nLoading the simulator…");
            assert_eq!(page.text("body").await, expected, "{asked}");
            page.assert_console_clean().await;
        }
    });
}

/// The build finds the titles without the engine, so that editing a lesson compiles nothing.
#[test]
fn the_loading_screen_knows_the_first_lesson_and_every_title() {
    in_browser(async |_, browser| {
        let (slow, _gate) = Site::gated(&dist());
        let page = loading(&browser, &slow, "#lessons", View::default()).await;
        assert_sound(&page, &slow).await;
        let known = "JSON.parse(document.getElementById('first-lessons').textContent)";
        let known = page.value(known).await;
        assert_eq!(known["first"], Lab::lessons()[0]);
        for scenario in SCENARIOS {
            let (id, title) = (scenario.id, scenario.title());
            let has_article = dist().join(format!("read/en/{id}.html")).is_file();
            assert_eq!(
                known["lessons"][id],
                json!([title.en, title.zh, has_article])
            );
        }
    });
}

#[test]
fn a_figure_tells_its_host_the_progress() {
    in_browser(async |_, browser| {
        let (slow, _gate) = Site::gated(&dist());
        let folder = temp_folder();
        let host = format!(
            "<!DOCTYPE html><script>onmessage = event => heard = event.data</script>\
             <iframe src='{}?s=leader-dies&ui=figure#at=beat:copies'></iframe>",
            slow.page()
        );
        fs::write(folder.path().join("index.html"), host).expect("it can be written");
        let page = browser.blank(&View::default()).await;
        page.go(&Site::lenient(folder.path()).page()).await;
        page.wait_until("Math.abs(heard.zablab.progress - 0.5) < 0.01")
            .await;
    });
}

const PICTURES: &str = "[...document.querySelectorAll('.coming-picture .stage')]
    .filter(picture => picture.getBoundingClientRect().height > 180).length";

sweep!(the_loading_screen_has_the_chapter_that_the_page_then_shows);
fn the_loading_screen_has_the_chapter_that_the_page_then_shows(extent: Extent) {
    in_browser(async |_, browser| {
        for (asked, view) in extent.only(
            &[2],
            [
                ("", View::sized(1366, 768)),
                ("?s=catching-up&ui=embed", View::sized(720, 450)),
                (
                    "?s=leader-dies&lang=zh-CN#at=beat:copies",
                    View::sized(358, 560).theme("dark"),
                ),
            ],
        ) {
            let (slow, gate) = Site::gated(&dist());
            let page = loading(&browser, &slow, asked, view).await;
            assert_sound(&page, &slow).await;
            assert_eq!(page.value(PICTURES).await, 1, "{asked}");
            let fits = "document.documentElement.scrollHeight <= innerHeight";
            assert_eq!(page.value(fits).await, true, "{asked}");
            let texts = "['h1', '.formatted p', '.onward']
                .map(css => document.querySelector(css).textContent)";
            let before = page.value(texts).await;
            gate.open();
            page.wait_ready().await;
            assert_eq!(page.value(texts).await, before);
            assert_eq!(page.count(".coming, link[href*='book.css']").await, 0);
        }
    });
}

#[test]
fn a_question_shows_no_answer_and_leads_to_its_place_in_the_article() {
    in_browser(async |_, browser| {
        let (slow, _gate) = Site::gated(&dist());
        let asked = "?s=leader-dies#at=beat:power-loss";
        let page = loading(&browser, &slow, asked, View::default()).await;
        assert_eq!(page.text("h2").await, "Is your write lost?");
        assert_eq!(page.count("button, details, figcaption").await, 0);
        let tells = "/survive|majority|Look at/.test(document.querySelector('main').innerHTML)";
        assert_eq!(page.value(tells).await, false);
        page.click(".coming-head a").await;
        page.wait_until("document.querySelector('.book :target').id === 'ch-power-loss'")
            .await;
    });
}

#[test]
fn a_figure_shows_only_its_picture_and_the_progress() {
    in_browser(async |_, browser| {
        let (slow, _gate) = Site::gated(&dist());
        let asked = "?s=leader-dies&ui=figure#replay=on&at=beat:copies";
        let page = loading(&browser, &slow, asked, View::sized(696, 400)).await;
        assert_eq!(page.value(PICTURES).await, 1);
        assert_eq!(page.count("a, button, .coming-text, .story-title").await, 0);
        assert_sound(&page, &slow).await;
    });
}

sweep!(early_presses_on_the_main_button_count_as_one);
fn early_presses_on_the_main_button_count_as_one(extent: Extent) {
    in_browser(async |_, browser| {
        let frame = "?s=leader-dies&ui=embed#at=beat:no-answer";
        for (asked, [presses, reached]) in
            extent.only(&[1], [("", [0, 1]), ("", [2, 2]), (frame, [1, 5])])
        {
            let (slow, gate) = Site::gated(&dist());
            let page = loading(&browser, &slow, asked, View::default()).await;
            for _ in 0..presses {
                page.click(".onward").await;
                assert_eq!(page.text(".loads").await, "Starts once loaded…");
            }
            gate.open();
            page.wait_ready().await;
            wait_for_chapter(&page, reached).await;
            assert_sound_again(extent, &page, &slow).await;
            assert_eq!(chapter(&page).await, format!("{reached}/6"));
        }
    });
}
