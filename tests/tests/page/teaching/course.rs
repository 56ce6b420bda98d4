//! Tests of the page embedded in an article and in a slide deck, with real wheel, touch, mouse and keyboard input.

use serde_json::json;
use zablab_tests::browser::{Browser, Page, Site, View, in_browser};
use zablab_tests::{Extent, sweep};

/// Opens a scrolling article on the page's origin. It has a focused text field, and one embedded ZabLab frame for each query
/// string in `frames`.
async fn article(browser: &Browser, site: &Site, view: &View, frames: &[&str]) -> Page {
    let page = browser.open(&site.page(), "", "", view).await;
    page.go(&(site.page() + "examples/article.html")).await;
    let frames: String = frames
        .iter()
        .map(|src| {
            format!("<iframe src='../?{src}' width='100%' height='450'></iframe><p>text</p>")
        })
        .collect();
    let body = format!("<input id='own'><p>text</p>{frames}<p>text</p>").replace('\n', "");
    page.value(&format!(
        "(() => {{ document.body.innerHTML = `{body}`; document.getElementById('own').focus(); }})()"
    ))
    .await;
    page
}

async fn ready(page: &Page) {
    let all =
        "Array.from(frames).every(it => it.document.documentElement?.dataset.ready === 'true')";
    page.wait_until(&format!("frames.length > 0 && {all}"))
        .await;
}

async fn key(page: &Page, key: &str, code: u32) {
    for kind in ["keyDown", "keyUp"] {
        let event = json!({ "type": kind, "key": key, "code": key, "windowsVirtualKeyCode": code });
        page.devtools("Input.dispatchKeyEvent", &event).await;
    }
}

async fn click(page: &Page, x: f64, y: f64) {
    for kind in ["mousePressed", "mouseReleased"] {
        let event = json!({ "type": kind, "x": x, "y": y, "button": "left", "clickCount": 1 });
        page.devtools("Input.dispatchMouseEvent", &event).await;
    }
}

const FIVE: [&str; 5] = [
    "s=leader-dies&ui=embed#at=beat:copies",
    "s=leader-power-loss&ui=embed#at=beat:power-loss",
    "s=five-servers&ui=embed#at=beat:ok",
    "s=two-leaders&ui=embed&lang=zh-CN",
    "s=happy-path&ui=embed#at=beat:in-flight",
];

#[test]
fn five_frames_leave_focus_wheel_and_rest_to_their_page() {
    in_browser(async |site, browser| {
        let page = article(&browser, &site, &View::sized(1000, 760), &FIVE).await;
        // Keys that are typed while the frames load must reach the article, so no frame may take the focus.
        for letter in "abcdefgh".chars() {
            page.keys(&letter.to_string()).await;
        }
        ready(&page).await;
        assert_eq!(page.value("document.activeElement.id").await, "own");
        assert_eq!(page.value("document.activeElement.value").await, "abcdefgh");
        let running = "Array.from(frames).map(it => it.document.getAnimations().filter(a => a.playState === 'running').length).join('')";
        assert_eq!(page.value(running).await, "00000");
        // The entries of the closed menu of views stay in the document, but Tab cannot reach them.
        let stops = "Array.from(frames).map(it => [...it.document.querySelectorAll( \
            'a[href], summary, [tabindex=\"0\"], \
            button:not([disabled]):not([tabindex=\"-1\"]), input:not([tabindex=\"-1\"])')] \
            .filter(it => !it.closest('.layout-entries') || it.checkVisibility()).length)";
        for frame in page.value(stops).await.as_array().expect("numbers") {
            assert!(
                frame.as_u64().is_some_and(|stops| stops <= 12),
                "{frame} tab stops"
            );
        }

        // Every tick of the mouse wheel scrolls the article, even when the pointer is over a frame.
        let bottom = "document.documentElement.scrollHeight - innerHeight";
        let bottom = page.value(bottom).await.as_f64().expect("a number");
        let mut before = 0.0;
        for tick in 0..40 {
            let x = 60.0 + f64::from(tick % 8) * 120.0;
            let event =
                json!({ "type": "mouseWheel", "x": x, "y": 400, "deltaX": 0, "deltaY": 60 });
            page.devtools("Input.dispatchMouseEvent", &event).await;
            page.wait_until(&format!("scrollY > {before} || scrollY >= {bottom} - 1"))
                .await;
            before = page.value("scrollY").await.as_f64().expect("a number");
        }
        assert!(before > 1_000.0, "{before} of {bottom}");
        page.assert_console_clean().await;
    });
}

#[test]
fn a_finger_on_a_picture_moves_the_page() {
    in_browser(async |site, browser| {
        let view = View::sized(390, 844);
        let page = article(&browser, &site, &view, &FIVE).await;
        ready(&page).await;
        let touch = json!({ "enabled": true, "maxTouchPoints": 1 });
        page.devtools("Emulation.setTouchEmulationEnabled", &touch)
            .await;
        let mut before = 0.0;
        for start in [700, 600, 500] {
            let event = |kind: &str, y: Option<i32>| {
                let points: Vec<_> = y.into_iter().map(|y| json!({ "x": 200, "y": y })).collect();
                json!({ "type": kind, "touchPoints": points })
            };
            let mut events = vec![event("touchStart", Some(start))];
            events.extend((1..=15).map(|part| event("touchMove", Some(start - 10 * part))));
            events.push(event("touchEnd", None));
            for event in &events {
                page.devtools("Input.dispatchTouchEvent", event).await;
            }
            page.wait_until(&format!("scrollY > {before} + 50")).await;
            before = page.value("scrollY").await.as_f64().expect("a number");
        }
    });
}

#[test]
fn a_deck_keeps_its_keys_whatever_it_shows() {
    in_browser(async |site, browser| {
        let frames = [
            "s=leader-dies&ui=embed",
            "s=leader-dies&ui=embed&density=projector",
            "s=leader-dies&ui=story",
            "s=leader-dies&ui=full&density=projector",
            "s=leader-dies&ui=min",
            "s=leader-dies&ui=present",
        ];
        let page = article(&browser, &site, &View::sized(1000, 760), &frames).await;
        page.value(
            "(() => { document.activeElement.blur(); window.pressed = 0;
            addEventListener('keydown', e => { pressed += e.key === 'ArrowRight'; }); })()",
        )
        .await;
        ready(&page).await;
        key(&page, "ArrowRight", 39).await;
        key(&page, "ArrowRight", 39).await;
        page.wait_until("pressed === 2").await;

        // Press the main button of the first frame, which takes the keyboard focus. Esc returns the focus to the article.
        let chapter = "frames[0].document.documentElement.dataset.chapter";
        let moves = "frames[0].document.documentElement.dataset.move";
        let before = page.value(moves).await;
        let next = "(() => { const own = document.querySelector('iframe').getBoundingClientRect();
            const next = frames[0].document.querySelector('[data-kind=next]').getBoundingClientRect();
            return [own.left + next.left + next.width / 2, own.top + next.top + next.height / 2]; })()";
        let at = page.value(next).await;
        click(
            &page,
            at[0].as_f64().expect("x"),
            at[1].as_f64().expect("y"),
        )
        .await;
        page.wait_until(&format!("{moves} !== {before}")).await;
        key(&page, "ArrowRight", 39).await;
        assert_eq!(page.value("pressed").await, 2, "the frame has the keys");
        key(&page, "Escape", 27).await;
        page.wait_until("document.hasFocus() && document.activeElement === document.body")
            .await;
        key(&page, "ArrowRight", 39).await;
        page.wait_until("pressed === 3").await;

        // At the end of the lesson, the right arrow key hands the keyboard focus back to the slide deck.
        page.value("frames[0].location.hash = 'at=beat:returned'")
            .await;
        page.wait_until(&format!("{chapter} === '6/6'")).await;
        page.value("(frames[0].focus(), frames[0].document.querySelector('[data-kind=chapter][aria-current]').focus())")
            .await;
        key(&page, "ArrowRight", 39).await;
        page.wait_until("document.hasFocus() && document.activeElement === document.body")
            .await;
        key(&page, "ArrowRight", 39).await;
        page.wait_until("pressed === 4").await;
    });
}

/// JavaScript that posts thousands of random, mostly invalid messages to the embedded page.
const MESSAGES: &str = "(async () => {
    let seed = 7;
    const dice = n => (seed = (seed * 48271) % 2147483647) % n;
    const words = ['beat:copies', 'beat:', 't=1e9', '-1', 'commit:1.3', 'crash:S9#1', 'javascript:pwned=1', '<img src=x onerror=pwned=1>',
        '%3Cscript%3E', 'zh-CN', 'dark', 'en', '\\u0000', '\\ud800', 'x'.repeat(5000), '../', 'https://elsewhere/', '＃at＝', '9'.repeat(40)];
    const value = () => [words[dice(words.length)], dice(9) - 4, NaN, null, undefined, true, [], {}, new Date(0), 1e300, 5n][dice(11)];
    const z = frames[0];
    const home = z.location.href;
    for (let n = 0; n < 10000; n += 1) {
        const said = {};
        for (const key of ['at', 'step', 'lang', 'theme', 'ready', 'href', '__proto__']) if (dice(3) === 0) said[key] = value();
        z.postMessage(dice(9) ? { zablab: said } : value(), '*');
        if (n % 500 === 0) await new Promise(done => setTimeout(done));
    }
    z.postMessage({ zablab: { at: 'beat:no-answer', lang: 'en', theme: 'dark' } }, '*');
    while (heard !== 'beat:no-answer') await new Promise(done => setTimeout(done, 20));
    return [z.pwned, window.pwned, z.location.href === home].join();
})()";

#[test]
#[ignore = "long page test"]
fn ten_thousand_changed_messages_do_no_harm() {
    in_browser(async |site, browser| {
        let frames = ["s=leader-dies&ui=embed#at=beat:copies"];
        let page = article(&browser, &site, &View::sized(1000, 760), &frames).await;
        ready(&page).await;
        page.value("(() => { window.heard = ''; addEventListener('message', e => { heard = e.data.zablab?.at ?? heard; }); })()")
            .await;
        assert_eq!(page.value(MESSAGES).await, ",,true");
        page.assert_console_clean().await;
    });
}

sweep!(revealed_answers_are_whole_on_a_low_projector);
fn revealed_answers_are_whole_on_a_low_projector(extent: Extent) {
    in_browser(async |site, browser| {
        let mut view = View::sized(1280, 720);
        view.reduced_motion = true;
        for id in extent.only(&[0], ["all-must-agree", "half-elects"]) {
            let query = format!("s={id}&ui=present");
            let page = browser.switch(&site.page(), &query, "", &view).await;
            for _ in 0..12 {
                if page.count(".lecture-option.right").await == 0 {
                    page.press("hall", "next").await;
                }
            }
            let bottom =
                |css| format!("document.querySelector('{css}').getBoundingClientRect().bottom");
            let whole = format!(
                "{} <= {}",
                bottom(".lecture-option.right"),
                bottom(".lecture")
            );
            assert_eq!(page.value(&whole).await, true, "{id}");
        }
    });
}
