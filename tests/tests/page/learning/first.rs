//! Tests of what the page shows before its wasm has loaded, and when the wasm fails to load.

use std::fs;

use serde_json::json;
use tempfile::TempDir;
use zablab_core::lab::Lab;
use zablab_core::lab::scenarios::SCENARIOS;
use zablab_tests::browser::{Page, Site, View, in_browser};
use zablab_tests::stills::{FILE, SIZES, stills};

use super::story::{PAUSED, chapter, wait_for_chapter, without_motion};
use crate::teaching::share::copy_page;
use crate::{assert_sound, dist};

#[test]
fn the_first_picture_is_the_one_that_the_page_draws() {
    in_browser(async |site, browser| {
        let text = stills(&site, &browser).await;
        if std::env::var_os("ZABLAB_ACCEPT").is_some() {
            fs::write(FILE, &text).expect("it can be written");
        }
        let kept = fs::read_to_string(FILE).expect("it is committed");
        let differs = text
            .lines()
            .zip(kept.lines())
            .find(|(now, kept)| now != kept);
        assert!(
            text == kept,
            "`cargo xtask stills` writes it anew; first difference: {differs:#?}"
        );
    });
}

/// JavaScript that is true once the progress bar shows the half of the wasm that a gated site sends.
const IS_HALFWAY: &str = "Math.abs(document.querySelector('progress').position - 0.5) < 0.01";

#[test]
fn the_first_lesson_shows_its_picture_and_the_progress_while_it_loads() {
    in_browser(async |site, browser| {
        let (slow, _gate) = Site::gated(&dist());
        for (size, width, height) in SIZES {
            for (lang, sentence) in [
                ("en", "ZooKeeper keeps the same data"),
                ("zh-CN", "ZooKeeper"),
            ] {
                let view = View::sized(width, height).lang(lang);
                let page = browser.open(&site.page(), "", "", &view).await;
                let class = "document.querySelector('.app').className";
                let drawn = page.value(class).await;
                page.go(&view.address(&slow.page(), "", "")).await;
                page.wait_until(IS_HALFWAY).await;
                assert_eq!(page.value(class).await, drawn, "{size}");
                assert_eq!(page.value("document.documentElement.lang").await, lang);
                let seen = page.text("body").await;
                assert!(seen.contains(sentence), "{size}: {seen}");
                page.assert_accessible().await;
            }
        }
    });
}

#[test]
fn early_presses_on_the_main_button_count_as_one() {
    in_browser(async |_, browser| {
        for (presses, reached) in [(0, 1), (2, 2)] {
            let (slow, gate) = Site::gated(&dist());
            let page = browser.blank(&without_motion(View::default())).await;
            page.go(&slow.page()).await;
            for _ in 0..presses {
                page.click("[data-kind=next]").await;
                assert_eq!(page.text(".loads").await, "Starts once loaded…");
            }
            gate.open();
            page.wait_ready().await;
            wait_for_chapter(&page, reached).await;
            page.wait_until(PAUSED).await;
            assert_sound(&page, &slow).await;
            assert_eq!(chapter(&page).await, format!("{reached}/6"));
        }
    });
}

#[test]
fn another_lesson_shows_its_title_its_opening_and_the_progress_while_it_loads() {
    in_browser(async |_, browser| {
        for (lang, width) in [("en", 720), ("zh-CN", 354)] {
            let (slow, gate) = Site::gated(&dist());
            let view = View::sized(width, 450).lang(lang);
            let page = browser.blank(&view).await;
            page.go(&view.address(&slow.page(), "s=new-epoch&ui=embed", ""))
                .await;
            page.wait_until(&format!(
                "{IS_HALFWAY} && !!document.querySelector('.opening')"
            ))
            .await;
            assert_sound(&page, &slow).await;
            let fits = "document.documentElement.scrollHeight <= innerHeight";
            assert_eq!(page.value(fits).await, true, "{lang}");
            let texts =
                |text| format!("['h1', '{text}'].map(it => document.querySelector(it).innerText)");
            let before = page.value(&texts(".opening + .opening")).await;
            gate.open();
            page.wait_ready().await;
            assert_eq!(page.value(&texts(".prose p")).await, before);
        }
    });
}

/// The build finds these texts without the engine, so that editing a lesson compiles nothing.
#[test]
fn the_opening_of_every_lesson_has_the_text_that_it_opens_with() {
    if Site::from_env().is_none() {
        return;
    }
    for id in SCENARIOS.iter().map(|it| it.id) {
        let json = fs::read(dist().join(format!("scenarios/{id}.opening.json"))).expect(id);
        let openings: [[String; 2]; 2] = serde_json::from_slice(&json).expect(id);
        // Some lessons open with their summary, the others with their first chapter.
        let text = Lab::open_story(Some(id)).story_view().text;
        for (opening, text) in openings.iter().zip([text.en, text.zh]) {
            assert!(
                opening.contains(&text),
                "{id}: {text} is not in {opening:?}"
            );
        }
    }
}

#[test]
fn a_failed_download_is_told_with_a_link_to_try_again() {
    in_browser(async |_, browser| {
        let folder = TempDir::new().expect("a folder for the page");
        let site = Site::new(folder.path());
        for query in ["", "?s=leader-power-loss&ui=embed#at=beat:writes"] {
            copy_page(folder.path());
            for file in fs::read_dir(&folder).expect("it was made").flatten() {
                if file.path().extension().is_some_and(|it| it == "wasm") {
                    fs::remove_file(file.path()).expect("a file is removed");
                }
            }
            let page = browser.blank(&View::sized(720, 450)).await;
            page.go(&(site.page() + query)).await;
            page.wait_until("!!document.querySelector('.loads a')")
                .await;
            assert_eq!(
                page.text(".loads").await,
                "The page did not load. Try again"
            );
            assert_eq!(page.count("progress, [data-kind=next]").await, 0);
            copy_page(folder.path());
            page.click(".loads a").await;
            page.wait_ready().await;
            page.console().await;
        }
    });
}

/// An article with three lessons in frames. Its `ready` collects the frames that have started.
pub(crate) fn article_with_frames(site: &Site) -> String {
    let frames = ["leader-dies", "election", "purge"].map(|id| {
        format!(
            "<iframe src='{}?s={id}&ui=embed' width='400' height='450'></iframe>",
            site.page()
        )
    });
    let script =
        "ready = new Set(); onmessage = it => it.data.zablab?.ready && ready.add(it.source)";
    format!(
        "<!DOCTYPE html><link rel='icon' href='data:,'><script>{script}</script>{}",
        frames.concat()
    )
}

/// Waits until each of the three frames shows half of the download, and returns the index of the one that fetches it.
async fn downloading_frame(page: &Page) -> u16 {
    let mut found = Vec::new();
    for at in 0..3 {
        let client = page.client();
        client.enter_frame(at).await.expect("it is a frame");
        let wait = format!(
            "const look = () => {IS_HALFWAY} ? arguments[0]('zablabOffer' in window) : setTimeout(look, 20); look()"
        );
        let fetches = client.execute_async(&wait, Vec::new()).await;
        found.extend((fetches.expect("it shows the progress") == json!(true)).then_some(at));
        client.enter_parent_frame().await.expect("it has a host");
    }
    assert_eq!(found.len(), 1);
    found[0]
}

/// The site forbids caching, and the article has another origin.
#[test]
fn frames_share_one_download_and_survive_the_frame_that_began_it() {
    in_browser(async |_, browser| {
        let folder = TempDir::new().expect("a folder for the article");
        let host = Site::lenient(folder.path());
        for (is_removed, frames, downloads) in [(false, 3, 1), (true, 2, 2)] {
            let (slow, gate) = Site::gated(&dist());
            fs::write(folder.path().join("index.html"), article_with_frames(&slow))
                .expect("it can be written");
            let page = browser.blank(&View::default()).await;
            page.go(&host.page()).await;
            let at = downloading_frame(&page).await;
            if is_removed {
                page.value(&format!(
                    "document.querySelectorAll('iframe')[{at}].remove()"
                ))
                .await;
            }
            gate.open();
            page.wait_until(&format!("ready.size === {frames}")).await;
            assert_eq!(gate.downloads(), downloads);
            page.assert_console_clean().await;
        }
    });
}
