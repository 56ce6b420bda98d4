//! Tests of what the page shows before its wasm has loaded, and when the wasm fails to load.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::json;
use zablab_tests::browser::{Browser, Site, View, in_browser, skip};
use zablab_tests::stills::{FILE, SIZES, stills};

use super::lessons::play;
use super::recovery::follow_notice;
use super::stage::PLAY_TO_REST;
use super::story::{RIGHT, wait_for_chapter, without_motion};
use crate::of;
use crate::teaching::share::copy_page;

#[test]
fn the_first_picture_is_the_one_that_the_page_draws() {
    in_browser(async |site, browser| {
        let text = stills(&site, &browser).await;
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

/// Whether the file's name starts with `start` and ends with `end`.
fn is(file: &Path, start: &str, end: &str) -> bool {
    let name = file.file_name().and_then(|name| name.to_str());
    name.is_some_and(|name| name.starts_with(start) && name.ends_with(end))
}

/// Serves a temporary copy of the built page, and returns the server and the copy's folder. `halt` is called on each
/// top-level entry of the copy, so that a test can damage the files that the page needs to start.
fn halted(name: &str, halt: impl Fn(&Path)) -> (Site, PathBuf) {
    let folder = std::env::temp_dir().join(format!("zablab-{name}-{}", std::process::id()));
    copy_page(&folder);
    for entry in fs::read_dir(&folder).expect("it was made").flatten() {
        halt(&entry.path());
    }
    (Site::new(&folder), folder)
}

#[test]
fn there_is_something_to_read_before_the_page_runs_and_when_it_fails() {
    in_browser(async |site, browser| {
        let (waits, first) = halted("waits", |file| {
            if is(file, "start-", ".js") {
                fs::write(file, "").expect("a file is emptied");
            }
        });
        let (fails, second) = halted("fails", |file| {
            if is(file, "", ".wasm") {
                fs::remove_file(file).expect("a file is removed");
            }
        });
        let text = "document.body.innerText";
        for (size, width, height) in SIZES {
            for (lang, sentence) in [
                ("en", "ZooKeeper keeps the same data"),
                ("zh-CN", "ZooKeeper"),
            ] {
                let view = View::sized(width, height).lang(lang);
                let page = browser.open(&site.page(), "", "", &view).await;
                let class = "document.querySelector('.app').className";
                let drawn = page.value(class).await;
                page.go(&view.address(&waits.page(), "", "")).await;
                page.wait_until("Boolean(document.querySelector('.loads')?.textContent)")
                    .await;
                assert_eq!(page.value(class).await, drawn, "{size}");
                assert_eq!(page.value("document.documentElement.lang").await, lang);
                let seen = page.value(text).await;
                assert!(
                    seen.as_str().is_some_and(|seen| seen.contains(sentence)),
                    "{size}: {seen}"
                );
                page.assert_accessible().await;
            }
        }
        let view = View::sized(720, 450);
        let query = "s=leader-power-loss&ui=embed";
        let page = browser.open(&site.page(), query, "", &view).await;
        page.go(&view.address(&waits.page(), query, "at=beat:writes"))
            .await;
        page.wait_until("document.querySelector('.loads') !== null")
            .await;
        assert_eq!(
            page.value(text).await,
            "The leader loses power before the commit\n\nLoading…"
        );
        page.go(&view.address(&fails.page(), query, "at=beat:writes"))
            .await;
        page.wait_until("document.querySelector('.loads a') !== null")
            .await;
        assert_eq!(
            page.value(text).await,
            "The leader loses power before the commit\n\nThe page did not load. Try again"
        );
        page.console().await;
        for folder in [first, second] {
            fs::remove_dir_all(folder).expect("the folder can go");
        }
    });
}

/// Runs a test that needs the release page, or skips it on the development build, which has neither the split wasm nor the
/// single-file copy.
fn on_release_page<F: Future<Output = ()>>(test: impl FnOnce(Site, Browser) -> F) {
    let dist = std::env::var_os("ZABLAB_DIST").unwrap_or_default();
    let index = fs::read_to_string(Path::new(&dist).join("index.html"));
    if index.is_ok_and(|index| index.contains("zablab-rest")) {
        in_browser(test);
    } else {
        skip("test of the release page", "add --release to the command");
    }
}

#[test]
fn the_single_file_of_the_release_opens_the_first_lesson_with_its_styles() {
    on_release_page(async |site, browser| {
        let view = View::default();
        let looks = "[document.querySelector('h1').textContent, getComputedStyle(document.querySelector('.app')).display]";
        let served = browser
            .open(&site.page(), "", "", &view)
            .await
            .value(looks)
            .await;
        let dist = PathBuf::from(std::env::var_os("ZABLAB_DIST").expect("a page was built"));
        let file = format!("file://{}", dist.join("zablab.html").display());
        let page = browser.open(&file, "", "", &view).await;
        assert_eq!(page.value(looks).await, served);
        assert_eq!(page.root("data-chapter").await.as_deref(), Some("1/6"));
        page.assert_console_clean().await;
    });
}

/// JavaScript that counts the fetches of `_rest.wasm`, the part of the code that the release page loads later.
const FETCHED: &str =
    "performance.getEntriesByType('resource').filter(it => it.name.endsWith('_rest.wasm')).length";
/// JavaScript that holds back the next `fetch` until `deliver()` is called.
const DELAY_FETCH: &str = "(real => { window.fetch = (...asked) => new Promise(go => window.deliver = go).then(() => real(...asked)); })(fetch)";
const FULL_VIEW: &str = "document.documentElement.dataset.view === 'full'";

#[test]
fn the_rest_of_the_code_comes_with_the_end_of_the_first_lesson() {
    on_release_page(async |site, browser| {
        for (lang, width, height) in [("en", 1440, 900), ("zh-CN", 390, 844)] {
            let view = View::sized(width, height).lang(lang);
            let page = browser.open(&site.page(), "", "", &view).await;
            // Play with animation first, to check that the animation code does not need `_rest.wasm`, which loads later.
            page.take_clock().await;
            page.keys(RIGHT).await;
            page.value(PLAY_TO_REST).await;
            page.value("(testClock.stall(1000), testClock.release())")
                .await;
            page.look(&without_motion(view)).await;
            let note_the_end = "new MutationObserver(() => document.querySelector('[data-kind=end]') && performance.mark('end'))
                .observe(document.body, { subtree: true, attributes: true })";
            page.value(note_the_end).await;
            let (_, wrong) = play(&page).await;
            assert!(wrong.is_empty(), "{wrong:#?}");
            page.wait_until(&format!("{FETCHED} === 1")).await;
            let came = "(file => [file.initiatorType, file.startTime > performance.getEntriesByName('end')[0].startTime - 500])
                (performance.getEntries().find(it => it.name.endsWith('_rest.wasm')))";
            assert_eq!(page.value(came).await, json!(["fetch", true]), "{lang}");
        }
    });
}

/// Browsers refuse a blocking request from a page that is being closed, and log an error.
#[test]
fn leaving_the_first_lesson_needs_no_second_part() {
    on_release_page(async |site, browser| {
        for is_playing in [false, true] {
            let page = browser.open(&site.page(), "", "", &View::default()).await;
            if is_playing {
                page.keys(RIGHT).await;
                page.wait_until("document.documentElement.dataset.playback === 'playing'")
                    .await;
            }
            assert_eq!(page.value(FETCHED).await, 0);
            page.go("about:blank").await;
            page.assert_console_clean().await;
        }
    });
}

#[test]
fn a_press_waits_for_a_late_second_part_and_the_lesson_goes_on() {
    on_release_page(async |site, browser| {
        let page = browser
            .open(&site.page(), "", "", &without_motion(View::default()))
            .await;
        page.value(DELAY_FETCH).await;
        page.value(&format!("{}.click()", of("story", "full")))
            .await;
        assert_eq!(
            page.value("document.querySelector('.toast').textContent")
                .await,
            "Loading…"
        );
        page.keys(RIGHT).await;
        wait_for_chapter(&page, 2).await;
        assert_eq!(page.value(FETCHED).await, 0);
        // Remove the synchronous `WebAssembly.Instance` constructor, to imitate older versions of Chromium, which refuse it
        // for a large module.
        page.value("(WebAssembly.Instance = null, deliver())").await;
        page.wait_until(FULL_VIEW).await;
        assert_eq!(page.count(".toast").await, 0);
        assert_eq!(page.value(FETCHED).await, 1);
        page.assert_console_clean().await;
    });
}

#[test]
fn a_key_that_goes_on_past_the_end_waits_for_the_second_part() {
    on_release_page(async |site, browser| {
        let view = without_motion(View::default());
        let page = browser.open(&site.page(), "", "", &view).await;
        page.value(DELAY_FETCH).await;
        play(&page).await;
        page.keys(RIGHT).await;
        page.wait_until("!!document.querySelector('[data-kind=loading]')")
            .await;
        assert_eq!(page.value(FETCHED).await, 0);
        page.value("deliver()").await;
        page.wait_until("!document.querySelector('[data-kind=loading]')")
            .await;
        assert_eq!(page.value(FETCHED).await, 1);
        page.assert_console_clean().await;
    });
}

#[test]
fn a_new_fragment_waits_for_the_second_part() {
    on_release_page(async |site, browser| {
        let page = browser.open(&site.page(), "", "", &View::default()).await;
        assert_eq!(page.value(FETCHED).await, 0);
        page.value("location.hash = 'at=beat:nowhere'").await;
        page.wait_until(
            "document.querySelector('.toast')?.textContent.includes('nowhere') === true",
        )
        .await;
        assert_eq!(page.value(FETCHED).await, 1);
        page.assert_console_clean().await;
        let how =
            "performance.getEntries().find(it => it.name.endsWith('_rest.wasm')).initiatorType";
        assert_eq!(page.value(how).await, "fetch");
    });
}

#[test]
fn after_a_failed_fetch_or_a_redeployment_the_reader_continues_at_the_same_chapter() {
    on_release_page(async |_, browser| {
        let (site, folder) = halted("redeployed", |_| {});
        let page = browser
            .open(&site.page(), "", "", &without_motion(View::default()))
            .await;
        for file in fs::read_dir(&folder).expect("it was made").flatten() {
            if is(&file.path(), "", "_rest.wasm") {
                fs::remove_file(file.path()).expect("a file is removed");
            }
        }
        for chapter in [2, 3] {
            page.keys(RIGHT).await;
            wait_for_chapter(&page, chapter).await;
            assert_eq!(page.count(".toast").await, 0);
            for _ in 0..2 {
                page.press("story", "full").await;
                page.wait_until("document.querySelector('.toast a') !== null")
                    .await;
            }
            assert_eq!(page.count(".toast").await, 1);
        }
        assert!(
            page.text(".toast")
                .await
                .starts_with("The rest of the page did not load.")
        );
        page.assert_accessible().await;
        copy_page(&folder);
        follow_notice(&page).await;
        wait_for_chapter(&page, 3).await;
        assert_eq!(page.root("data-view").await.as_deref(), Some("story"));
        assert_eq!(page.count(".toast").await, 0);
        page.console().await;
        fs::remove_dir_all(folder).expect("the folder can go");
    });
}
