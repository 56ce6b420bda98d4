//! The checks that run in Firefox and in WebKit. They assert element sizes and painted styles, because that is where browsers
//! differ.

use std::fs;

use zablab_tests::browser::Site;

use super::visit::{PROBE, ROOT, Visit};
use crate::book::{ANSWER, ANSWER_HEIGHT, FIGURE, IS_LIVE, S2, S2_IS_OFF};
use crate::learning::download::{WASM_ADDRESS, article_with_frames};
use crate::of;
use crate::teaching::share::address;

type Check = fn(&Visit);

/// All checks, by name. `first_lesson` must come first, because it needs a browser that has never opened the page.
pub(super) const ALL: [(&str, Check); 10] = [
    ("the first lesson", first_lesson),
    ("a lesson of the ZAB course, on a phone", phone),
    ("a lesson of the persistence course, embedded", embed),
    ("three frames with one download", frames),
    ("reload and Back", place),
    ("an article, without and with its script", article),
    ("the full view", full_view),
    ("input as Safari reports it", safari_input),
    ("the projector", projector),
    ("Share, and the saved file", share),
];

fn first_lesson(page: &Visit) {
    page.open("?lang=en");
    let requests = format!("performance.getEntriesByName({WASM_ADDRESS}).length");
    assert_eq!(page.value(&requests), 1, "the wasm is fetched twice");
    let is_gzip =
        format!("{WASM_ADDRESS}.endsWith('.gz') === !!document.querySelector('[data-gzip-bytes]')");
    assert_eq!(
        page.value(&is_gzip),
        true,
        "the compressed wasm is not used"
    );
    while page.value(&format!("{ROOT}.chapter[0]")) == "1" {
        page.go_on();
    }
    assert_stage_arrow(page);
    let line = |css| {
        page.value(&format!(
            "(it => `${{it.textDecorationLine}} ${{it.textDecorationStyle}}`)(probe.style('{css}'))"
        ))
    };
    assert_eq!(line(".term"), "underline dotted");
    assert_eq!(line(".link"), "underline solid");
    page.read_to_the_end((1000, 400));
    page.assert_native_digest("leader-dies");

    // The checks use reduced motion, which skips the pauses for reading. Turn motion on for one press of "next" to test the
    // animation.
    page.open("?s=leader-dies&lang=zh-CN");
    page.value("probe.reducesMotion = false");
    page.press("move", "next");
    page.wait_until(&format!("{ROOT}.move > 0 && {ROOT}.playback === 'paused'"));
    page.wait_until("document.getAnimations().every(it => it.playState !== 'running')");
}

fn article(page: &Visit) {
    let press = |css: &str| {
        page.value(&format!(
            "document.querySelector('{css}').scrollIntoView({{block: 'center'}})"
        ));
        page.click(css);
    };
    // These drivers need JavaScript themselves, so a policy forbids only the article's scripts.
    let file = page.folder.path().join("read/en/leader-dies.html");
    let html = fs::read_to_string(file).expect("the page has a book");
    let policy =
        "<head><meta http-equiv='Content-Security-Policy' content=\"script-src 'unsafe-eval'\">";
    page.open_article(
        "read/en/no-script.html",
        &html.replacen("<head>", policy, 1),
    );
    page.wait_until("document.querySelector('html:not(.has-script) #ch-returned')");
    let folded = page.value(ANSWER_HEIGHT);
    press(ANSWER);
    page.wait_until(&format!("{ANSWER_HEIGHT} > {folded}"));

    page.go(&(page.site.page() + "read/en/leader-dies.html"));
    press(&format!("{FIGURE} .figure-picture"));
    page.wait_until(IS_LIVE);
    page.enter_frame();
    page.assert_shown("[data-kind=stage]", (600, 200));
    // Firefox's driver refuses to click a shape without a fill, although a pointer hits it.
    let shape = format!("document.querySelector('{S2}')");
    page.value(&format!("{shape}.style.fill = 'transparent'"));
    page.click(S2);
    page.press("verb", "crash-power");
    page.wait_until(&format!("document.querySelector(\"{S2_IS_OFF}\")"));
}

/// Asserts that the line and the marker of a message are visible. The caller has advanced to a
/// point where an ACK is in flight.
fn assert_stage_arrow(page: &Visit) {
    page.assert_shown(".stage .flow", (100, 10));
    let marker = ".stage [data-name=ack][data-state=flies] .pill";
    page.assert_shown(marker, (6, 6));
    for line in [".stage .flow", marker] {
        assert_stroked(page, line);
    }
}

fn assert_stroked(page: &Visit, css: &str) {
    let stroke = page.value(&format!("probe.style('{css}').stroke"));
    let stroke = stroke.as_str().unwrap_or_default();
    let is_painted = stroke.starts_with("rgb(") || stroke == "context-stroke";
    assert!(is_painted, "{css} has the stroke `{stroke}`");
}

fn phone(page: &Visit) {
    page.open_in_frame("?s=one-write&ui=story&lang=zh-CN&theme=dark", (390, 664));
    page.read_to_the_end((360, 200));
    page.assert_native_digest("one-write");
    page.press("tool", "gallery");
    page.assert_shown(".list-find", (300, 44));
    page.assert_shown(".list-find input", (200, 40));
}

fn embed(page: &Visit) {
    page.open_in_frame("?s=automatic-recovery&ui=embed&lang=en", (720, 450));
    page.read_to_the_end((680, 120));
    page.assert_native_digest("automatic-recovery");
}

fn frames(page: &Visit) {
    let (site, gate) = Site::gated(page.folder.path());
    page.open_article("frames.html", &article_with_frames(&site));
    gate.open();
    page.wait_until("ready.size === 3");
    assert_eq!(gate.downloads(), 1);
    // Errors are recorded inside a frame.
    page.enter_frame();
}

fn place(page: &Visit) {
    page.open("?s=two-leaders&lang=en");
    assert_reload_and_back(page);
}

fn assert_reload_and_back(page: &Visit) {
    page.value("location.hash = 'task=on'");
    page.press("story", "lesson");
    page.wait_until("location.hash.startsWith('#at=beat:')");
    let chapter = page.value(&format!("{ROOT}.chapter"));
    page.press("next", "story");
    page.wait_until("location.hash === '#task=on'");
    page.value("(window.isOld = true, setTimeout(() => location.reload()))");
    page.wait_until("!window.isOld && document.querySelector('main.task')");
    page.value("history.back()");
    page.wait_until(&format!(
        "!document.querySelector('main.task') && {ROOT}.chapter === {chapter}"
    ));
}

fn full_view(page: &Visit) {
    page.open("?s=five-servers&ui=full&lang=zh-CN&theme=dark#at=t=455");
    page.assert_shown("[data-kind=server]", (30, 30));
    assert_stroked(page, "#ah path");
    page.assert_native_digest("five-servers");
    page.press("transport", "back");
    page.wait_until(&format!("{ROOT}.step < 455"));
}

/// Checks how the page handles Safari's input events. WebKitGTK sends different ones, so the test synthesizes them.
fn safari_input(page: &Visit) {
    page.open("?s=leader-dies&ui=full&lang=en#at=beat:copies");
    let touch = |css: &str| {
        page.value(&format!(
            "document.querySelector('{css}').dispatchEvent(new PointerEvent('pointerdown',
                {{ bubbles: true, pointerType: 'touch', clientX: 300, clientY: 200 }}))"
        ));
    };
    // Safari does not focus a button when it is pressed.
    page.assert_shown(".term", (10, 10));
    page.value("document.querySelector('.term').click()");
    page.assert_shown(".tip > span", (100, 20));
    touch("body");
    page.wait_until("!document.querySelector('.tip > span')");

    // Safari sends no `contextmenu` event for a long press.
    touch("[data-kind=server]");
    page.assert_shown(".ctx", (150, 100));

    // Safari does not set `isComposing` on the Enter key that ends an input method's composition.
    page.press("tool", "gallery");
    page.assert_shown(".list-find input", (200, 40));
    let field = of("gallery", "filter");
    page.value(&format!(
        "Object.assign({field}, {{ value: 'backup' }}).dispatchEvent(new InputEvent('input', {{ bubbles: true }}))"
    ));
    page.wait_until("document.querySelector('.list-results')");
    let is_taken = |code: u32| {
        page.value(&format!(
            "!{field}.dispatchEvent(new KeyboardEvent('keydown',
                {{ key: 'Enter', keyCode: {code}, bubbles: true, cancelable: true }}))"
        ))
    };
    assert_eq!(is_taken(229), false);
    assert_eq!(is_taken(13), true);
    page.wait_until("!document.querySelector('dialog[open]')");
}

/// Checks the enlarged page of `?density=projector`. WebKit implements an older version of CSS `zoom`: it reports element
/// boxes in unzoomed pixels, so WebDriver's clicks miss their element.
fn projector(page: &Visit) {
    page.open("?s=happy-path&ui=full&lang=en&density=projector");
    page.wait_until(
        "Math.abs(document.querySelector('.app').offsetHeight * 1.4 - innerHeight) < 2",
    );
    page.value(&format!("{}.click()", of("popover", "speed")));
    page.wait_until("document.querySelector('.box:is(.up, .down, .sheet)')");
    let is_inside =
        "(([all, box]) => box.height > 100 && box.right <= all.right && box.bottom <= all.bottom)(
        ['.app', '.box'].map(probe.box))";
    assert_eq!(page.value(is_inside), true, "the menu leaves the window");
}

fn share(page: &Visit) {
    page.open("?s=lock-with-fencing&ui=story&lang=en#at=t=392");
    page.press("tool", "share");
    page.assert_shown(".sheet.share", (700, 400));
    page.assert_shown("[data-kind=share-text][data-id=link]", (300, 16));
    page.press("share", "file");
    let saved = page.wait_for("the file is downloaded", || {
        let files = fs::read_dir(page.downloads()).ok()?.flatten();
        let pages = files.filter(|it| it.path().extension().is_some_and(|end| end == "html"));
        let mut texts = pages.filter_map(|it| fs::read_to_string(it.path()).ok());
        texts.find(|text| text.ends_with("</html>\n"))
    });
    assert_eq!(page.errors(), [""; 0]);

    let file = page.downloads().join("with-probe.htm");
    let probed = saved.replacen("<title>", &format!("<script>{PROBE}</script><title>"), 1);
    fs::write(&file, probed).expect("it can be written");
    page.go(&address(&file));
    page.wait_ready();
    // The file opens in the sender's view, which folds the servers into small badges.
    page.wait_until(&format!("{ROOT}.view === 'story'"));
    page.assert_shown("[data-layout=clients] [data-kind=stage]", (300, 200));
    page.assert_native_digest("lock-with-fencing");
    page.go(&(address(&file) + "?s=leader-dies"));
    page.wait_ready();
    assert_reload_and_back(page);
}
