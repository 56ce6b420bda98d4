//! Tests of exporting pictures through "Share" → "Picture", and of printing a lesson.

use std::io::Write;
use std::process::{Command, Stdio};

use data_encoding::BASE64;
use serde_json::json;
use zablab_core::base::Lang;
use zablab_core::lab::{Action, Lab};
use zablab_core::view::figure::{Figure, Style};
use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use super::share::{KEEP, kept};
use crate::{assert_sound, choose};

const STYLE: &str = concat!(
    include_str!("../../../../static/tokens.css"),
    include_str!("../../../../static/stage.css"),
);

/// A JavaScript function that stores the largest colour difference between two pictures in `window.difference`. It compares
/// blocks of 8 by 8 pixels, so that differences in font smoothing do not count.
const DIFFERENCE: &str = "async (...addresses) => {
    const [a, b] = await Promise.all(addresses.map(async src => {
        const image = Object.assign(new Image(), { src });
        await image.decode();
        const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d');
        canvas.drawImage(image, 0, 0);
        const squares = new Float32Array(image.width * image.height), row = image.width * 4;
        canvas.getImageData(0, 0, image.width, image.height).data.forEach((value, at) =>
            squares[(at / row >> 3) * row + (at % row >> 5) * 4 + at % 4] += value / 64);
        return squares;
    }));
    window.difference = a.reduce((most, value, at) => Math.max(most, Math.abs(value - b[at])), 0);
}";

/// Keeps what a recorder delivers in `window.recorded`. A `window.substitute` takes its place.
const WATCH_RECORDER: &str = "(() => {
    const { get } = Object.getOwnPropertyDescriptor(BlobEvent.prototype, 'data');
    Object.defineProperty(BlobEvent.prototype, 'data', {
        get() { return window.recorded = window.substitute ?? get.call(this) }
    });
})()";

async fn open_chooser(page: &Page) {
    page.value(KEEP).await;
    page.value("window.names = new Set(), void (HTMLAnchorElement.prototype.click = function () { names.add(this.download) })")
        .await;
    page.press("tool", "share").await;
    page.press("share", "picture").await;
}

async fn saved(page: &Page, format: &str) -> Vec<u8> {
    page.value("delete window.saved").await;
    page.press("figure-save", format).await;
    kept(page).await
}

/// Returns the recording and whether it was saved. On a busy machine the encoder really does fall
/// behind, so either outcome is right as long as the status line tells it.
async fn recorded(page: &Page, format: &str) -> (Vec<u8>, bool) {
    page.value("delete window.saved, delete window.recorded, names.clear()")
        .await;
    page.press("figure-save", format).await;
    page.wait_until("!!window.recorded && !document.querySelector('.save-state progress')")
        .await;
    let said = page.text(".save-state [role=status]").await;
    let is_saved = page.value("names.size").await == 1;
    if is_saved {
        assert_eq!(said, "Saved");
    } else {
        assert!(said.contains("too short"), "{said}");
        page.value("URL.createObjectURL(recorded)").await;
    }
    (kept(page).await, is_saved)
}

/// Renders an SVG with `rsvg-convert`. Returns `None` if that program is missing, except in CI, where it is required.
fn by_rsvg(svg: &[u8]) -> Option<Vec<u8>> {
    let mut command = Command::new("rsvg-convert");
    let child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn();
    if child.is_err() && std::env::var_os("CI").is_none() {
        eprintln!("skipped: the comparison with rsvg-convert, which is not installed");
        return None;
    }
    let mut child = child.expect("rsvg-convert is installed: Debian has it in librsvg2-bin");
    let input = child.stdin.take().expect("it is piped").write_all(svg);
    input.expect("it reads all");
    let done = child.wait_with_output().expect("it ends");
    assert!(done.status.success());
    Some(done.stdout)
}

sweep!(a_picture_is_that_of_the_library_and_looks_the_same_in_rsvg);
fn a_picture_is_that_of_the_library_and_looks_the_same_in_rsvg(extent: Extent) {
    in_browser(async |site, browser| {
        let mut lab = Lab::open_story(Some("leader-dies"));
        lab.dispatch(Action::Go("no-answer".to_owned()));
        let recent = lab.charted().recent_moves();
        for (lang, view) in extent.only(&[1], [(Lang::En, "story"), (Lang::Zh, "full")]) {
            let query = format!("s=leader-dies&ui={view}&lang={}", lang.tag());
            let dark = View::default().theme("dark");
            let page = browser
                .open(&site.page(), &query, "at=beat:no-answer", &dark)
                .await;
            open_chooser(&page).await;
            let figure = Figure::new(lab.title(), lang, Style::of(STYLE));
            let still = figure.still(&lab.present_moment());
            assert_eq!(
                String::from_utf8_lossy(&saved(&page, "svg").await),
                still.text
            );
            let png = saved(&page, "png").await;
            assert_eq!(png[1..4], *b"PNG");
            assert_eq!(png[16..20], (2 * still.size.0).to_be_bytes());

            page.press("figure-choice", "chart").await;
            choose(&page, "figure-from", "1").await;
            let chart = saved(&page, "svg").await;
            let expected = figure.chart(&recent.moves[1..]).expect("there are moves");
            assert_eq!(String::from_utf8_lossy(&chart), expected.text);
            assert_eq!(page.value("names.size").await, 3);
            assert_sound(&page, &site).await;
            let Some(png) = by_rsvg(&chart) else {
                continue;
            };
            let [svg, png] = [&chart, &png].map(|it| BASE64.encode(it));
            page.value(&format!(
                "void ({DIFFERENCE})('data:image/svg+xml;base64,{svg}', 'data:image/png;base64,{png}')"
            ))
            .await;
            page.wait_until("window.difference !== undefined").await;
            let difference = page.value("window.difference").await.as_f64();
            assert!(difference.is_some_and(|it| it < 60.0), "{difference:?}");
        }
    });
}

#[test]
fn a_video_is_saved_only_if_it_is_long_enough() {
    in_browser(async |site, browser| {
        let view = View::default();
        let page = browser.open(&site.page(), "s=leader-dies", "", &view).await;
        open_chooser(&page).await;
        page.press("figure-choice", "animation").await;
        choose(&page, "figure-to", "0").await;
        page.value(WATCH_RECORDER).await;
        for (ms, is_saved) in [(100_u16, false), (30_000, true)] {
            // This WebM has an empty header, and one frame at the given time.
            let video = [&b"\x1a\x45\xdf\xa3\x80\xa3\x83\x81"[..], &ms.to_be_bytes()].concat();
            page.value(&format!(
                "window.substitute = new Blob([new Uint8Array({video:?})])"
            ))
            .await;
            assert_eq!(recorded(&page, "webm").await, (video, is_saved));
        }
        page.assert_console_clean().await;
    });
}

sweep!(an_animation_plays_by_itself_and_is_recorded_as_a_video);
fn an_animation_plays_by_itself_and_is_recorded_as_a_video(extent: Extent) {
    in_browser(async |site, browser| {
        let view = View::default();
        let page = browser.open(&site.page(), "s=leader-dies", "", &view).await;
        open_chooser(&page).await;
        page.press("figure-choice", "animation").await;
        choose(&page, "figure-to", "0").await;
        let svg = BASE64.encode(&saved(&page, "svg").await);
        page.value(WATCH_RECORDER).await;
        let (video, _) = recorded(&page, "webm").await;
        assert!(video.len() > 10_000 && video[..64].windows(4).any(|it| it == b"webm"));
        if page
            .value("MediaRecorder.isTypeSupported('video/mp4')")
            .await
            == true
        {
            // A recording takes as long as its animation, so the sample makes only one.
            if extent == Extent::Whole {
                let (video, _) = recorded(&page, "mp4").await;
                assert!(video.len() > 10_000 && video[4..8] == *b"ftyp");
            }
        } else {
            assert_eq!(page.count("[data-id=mp4]").await, 0);
        }

        page.go(&format!("data:image/svg+xml;base64,{svg}")).await;
        let tag_at = async |ms: u32| {
            page.value(&format!(
                "(() => {{ document.getAnimations().forEach(it => {{ it.pause(); it.currentTime = {ms} }});
                    const isSeen = it => it.textContent === 'create' && it.checkVisibility({{ opacityProperty: true }});
                    return [...document.querySelectorAll('text')].find(isSeen)?.getBoundingClientRect().x ?? null }})()"
            ))
            .await
            .as_f64()
        };
        let places = [tag_at(0).await, tag_at(550).await, tag_at(850).await];
        assert!(
            matches!(places, [None, Some(a), Some(b)] if a + 30.0 < b),
            "{places:?}"
        );
    });
}

#[test]
fn a_gif_can_be_cancelled_and_has_the_length_and_the_last_picture_of_its_animation() {
    const PLAYED: &str = "(async () => {
        const data = Uint8Array.from(atob(saved), letter => letter.charCodeAt());
        const gif = new ImageDecoder({ data, type: 'image/gif' });
        await Promise.all([gif.tracks.ready, gif.completed]);
        const { frameCount, repetitionCount } = gif.tracks.selectedTrack;
        const { image } = await gif.decode({ frameIndex: frameCount - 1 });
        const size = { width: image.displayWidth, height: image.displayHeight };
        const canvas = Object.assign(document.createElement('canvas'), size);
        canvas.getContext('2d').drawImage(image, 0, 0);
        window.last = canvas.toDataURL();
        const ms = (image.timestamp + image.duration) / 1000;
        image.close();
        return { moves: frameCount > 10, loops: repetitionCount === Infinity, ms };
    })()";
    in_browser(async |site, browser| {
        let view = View::default();
        let page = browser.open(&site.page(), "s=leader-dies", "", &view).await;
        open_chooser(&page).await;
        page.press("figure-choice", "animation").await;
        choose(&page, "figure-to", "0").await;
        // An observer presses Cancel, because a fast machine could finish before the driver does.
        // Its timer fires in time only if the page stays responsive.
        page.value(
            "new MutationObserver((_, observer) => {
                if (!(document.querySelector('.saves progress')?.value > 20)) return;
                observer.disconnect();
                setTimeout(() => document.querySelector('.saves [data-id=cancel]').click());
            }).observe(document.body, { subtree: true, attributes: true })",
        )
        .await;
        page.value("window.files = 0, void (HTMLAnchorElement.prototype.click = () => files++)")
            .await;
        page.press("figure-save", "gif").await;
        page.wait_until("document.querySelector('.save-state').textContent === 'Cancelled'")
            .await;

        let bytes = saved(&page, "gif").await.len();
        assert!(bytes < 150_000, "{bytes}");
        assert_eq!(page.value("files").await, 1);
        let lab = Lab::open_story(Some("leader-dies"));
        let figure = Figure::new(lab.title(), Lang::En, Style::of(STYLE));
        let film = figure
            .film(&lab.recent_moves().moves[..1])
            .expect("there is a move");
        let ms = film.duration_ms() / 10 * 10;
        assert_eq!(
            page.value(PLAYED).await,
            json!({ "moves": true, "loops": true, "ms": ms })
        );
        let svg = BASE64.encode(film.frame(ms).text.as_bytes());
        page.value(&format!(
            "({DIFFERENCE})('data:image/svg+xml;base64,{svg}', last)"
        ))
        .await;
        let difference = page.value("window.difference").await.as_f64();
        assert!(difference.is_some_and(|most| most < 8.0), "{difference:?}");
        assert_sound(&page, &site).await;
    });
}

#[test]
fn the_printed_full_view_has_its_picture_whole() {
    in_browser(async |site, browser| {
        for (picture, css) in [("table", ".server-table"), ("stage", "svg.stage")] {
            let query = format!("s=recipe-lock&ui=full&picture={picture}");
            let view = View::sized(1_440, 900);
            let page = browser.open(&site.page(), &query, "", &view).await;
            page.devtools("Emulation.setEmulatedMedia", &json!({ "media": "print" }))
                .await;
            // A landscape A4 page has 1,016 by 688 pixels within its margins.
            let fits = format!(
                "document.body.style.width = '1016px', getComputedStyle(document.querySelector('.app')).page == 'across'
                && (it => it.height > 250 && it.height < 688 && it.right <= 1016)
                    (document.querySelector('{css}').getBoundingClientRect())"
            );
            assert_eq!(page.value(&fits).await, true, "{picture}");
        }
    });
}

#[test]
fn a_printed_lesson_has_every_chapter_whole_on_a_page_of_a4() {
    in_browser(async |site, browser| {
        // The size of a portrait A4 page within its margins, in pixels.
        let view = View::sized(688, 1_016).theme("dark");
        for (id, lang) in [("leader-dies", "en"), ("all-must-agree", "zh-CN")] {
            let query = format!("s={id}&lang={lang}");
            let page = browser.open(&site.page(), &query, "", &view).await;
            page.value("dispatchEvent(new Event('beforeprint'))").await;
            page.devtools("Emulation.setEmulatedMedia", &json!({ "media": "print" }))
                .await;
            let told = Lab::open_story(Some(id)).story_view();
            let count = async |css: &str| page.count(css).await as usize;
            assert_eq!(count(".handout .chapter").await, told.chapters.len());
            assert_eq!(count(".handout .book-question").await, told.questions);
            let fits = "[...document.querySelectorAll('.handout .chapter')].every(it =>
                [...it.querySelectorAll('svg.stage')].some(stage => stage.getBoundingClientRect().height > 120)
                && it.offsetHeight < innerHeight - 80 && it.scrollWidth <= innerWidth)
                && !document.querySelector('.app').checkVisibility()";
            assert_eq!(page.value(fits).await, true, "{id}");
            page.value("dispatchEvent(new Event('afterprint'))").await;
            assert_eq!(count(".handout").await, 0);
        }
    });
}
