//! A run from the sandbox is shared, and opened in another browser as a link, a frame and a file.

use std::fs;

use serde_json::{Value, json};
use zablab_tests::browser::{Browser, Page, Site, View, in_browser, temp_folder};
use zablab_tests::{Extent, sweep};

use super::share::{KEEP, address, kept};
use crate::{assert_sound, focused, of, open_at};

const ENTER: &str = "\u{e007}";
const TAB: &str = "\u{e004}";
const TITLE: &str = "Two of <b>3</b> & *one* down";
const DIGEST: &str = "document.documentElement.dataset.digest";
const VIEW: &str = "document.documentElement.dataset.view";
const RESULT: &str = "document.querySelector('[data-kind=result]')?.textContent";
const LABELS: &str = "[...document.querySelectorAll('svg.stage text')] \
    .map(label => label.textContent).sort().join()";
/// A frame has another size, and so it may shorten the labels.
const SERVERS: &str = "[...document.querySelectorAll('svg.stage [data-kind=server]')] \
    .map(server => server.dataset.id + server.dataset.state).sort().join()";

/// Writes, cuts the leader's power, and opens Share with the keyboard.
async fn demonstrate(browser: &Browser, site: &Site, view: &View) -> Page {
    let page = browser.open(&site.page(), "s=playground-3", "", view).await;
    page.press("next", "write").await;
    page.wait_until(&format!("!!{RESULT}")).await;
    let written = page.value(RESULT).await;
    page.open_menu("S3").await;
    page.press("verb", "crash-power").await;
    page.wait_until(&format!("({RESULT} ?? {written}) !== {written}"))
        .await;
    page.value(KEEP).await;
    press_by_keys(&page, "tool", "share").await;
    page.wait_until(&format!(
        "{}?.checkVisibility() === true",
        of("share", "local")
    ))
    .await;
    page
}

async fn press_by_keys(page: &Page, kind: &str, id: &str) {
    page.wait_until(&format!("{} !== null", of(kind, id))).await;
    for _ in 0..100 {
        if focused(page).await == format!("{kind} {id}") {
            return page.keys(ENTER).await;
        }
        page.keys(TAB).await;
    }
    panic!("Tab does not reach {kind} {id}");
}

/// Waits until the dialog's text contains `part`, and returns it.
async fn offered(page: &Page, id: &str, part: &str) -> String {
    let text = format!("{}?.value", of("share-text", id));
    page.wait_until(&format!("{text}?.includes('{part}') === true"))
        .await;
    page.value(&text).await.as_str().expect("a text").to_owned()
}

/// JavaScript that is true where these expressions have the values that they have in `page`.
async fn same_as(page: &Page, expressions: &[&str]) -> String {
    let mut all = Vec::new();
    for expression in expressions {
        let value = page.value(expression).await;
        assert!(
            value.as_str().is_some_and(|text| !text.is_empty()),
            "{expression}"
        );
        all.push(format!("{expression} === {value}"));
    }
    all.join(" && ")
}

/// Another browser than the sender's.
struct Receiver {
    browser: Browser,
    view: View,
    origin: String,
}

impl Receiver {
    async fn start(site: &Site, view: &View) -> Self {
        Self {
            browser: Browser::start().await,
            view: view.clone(),
            origin: site.origin(),
        }
    }

    /// A new tab that remembers nothing of the site. It costs far less than a new browser.
    async fn new_tab(&self) -> Page {
        let old = self.browser.blank(&self.view).await;
        let client = old.client();
        let tab = client.new_window(true).await.expect("a tab opens").handle;
        client.close_window().await.expect("a tab closes");
        client.switch_to_window(tab).await.expect("it is open");
        let all = json!({ "origin": self.origin, "storageTypes": "all" });
        old.devtools("Storage.clearDataForOrigin", &all).await;
        self.browser.blank(&self.view).await
    }
}

async fn receive(receiver: &Receiver, address: &str, expected: &str) {
    let page = receiver.new_tab().await;
    page.go(address).await;
    if page.count("iframe").await == 0 {
        return page.wait_until(expected).await;
    }
    page.wait_until("window.hasLoaded === true").await;
    page.client().enter_frame(0).await.expect("it is a frame");
    // Only WebDriver's own scripts run inside a frame of another origin.
    let wait =
        format!("const look = () => {expected} ? arguments[0]() : setTimeout(look, 50); look()");
    let seen = page.client().execute_async(&wait, Vec::new()).await;
    assert!(seen.is_ok(), "{seen:?}: {expected}");
}

async fn receive_frame(receiver: &Receiver, frame: &str, expected: &str) {
    let folder = temp_folder();
    let frame = frame.replace("<iframe", "<iframe onload='window.hasLoaded = true'");
    let html = format!(
        "<!DOCTYPE html><meta charset=utf-8><meta name=viewport content='width=device-width'>{frame}"
    );
    fs::write(folder.path().join("index.html"), html).expect("it is written");
    let host = Site::lenient(folder.path());
    receive(receiver, &host.page(), expected).await;
}

async fn receive_file(sender: &Page, receiver: &Receiver, expected: &str) {
    press_by_keys(sender, "share", "file").await;
    let folder = temp_folder();
    let file = folder.path().join("shared.html");
    fs::write(&file, kept(sender).await).expect("it is written");
    receive(receiver, &address(&file), expected).await;
}

fn still(width: u32, height: u32) -> View {
    View {
        reduced_motion: true,
        ..View::sized(width, height)
    }
}

sweep!(an_own_run_arrives_with_the_senders_picture_and_result);
fn an_own_run_arrives_with_the_senders_picture_and_result(extent: Extent) {
    in_browser(async |site, browser| {
        for view in extent.only(&[0], [still(1366, 768), still(390, 664)]) {
            let page = demonstrate(&browser, &site, &view).await;
            assert_sound(&page, &site).await;
            let whole = same_as(&page, &[VIEW, DIGEST, RESULT, SERVERS, LABELS]).await;
            let framed = same_as(&page, &[VIEW, DIGEST, RESULT, SERVERS]).await;
            let receiver = Receiver::start(&site, &view).await;
            receive(&receiver, &offered(&page, "link", "run=").await, &whole).await;
            receive_frame(
                &receiver,
                &offered(&page, "article", "ui=embed").await,
                &framed,
            )
            .await;
            receive_file(&page, &receiver, &whole).await;
        }
    });
}

#[test]
fn an_own_run_becomes_a_titled_lesson_a_dark_figure_and_an_article() {
    in_browser(async |site, browser| {
        let view = still(390, 664);
        let page = demonstrate(&browser, &site, &view).await;
        let result = page
            .value("document.querySelector('[data-kind=result] h2').textContent.trim()")
            .await;
        press_by_keys(&page, "share-choice", "lesson").await;
        press_by_keys(&page, "share-choice", "here").await;
        press_by_keys(&page, "field", "share-title").await;
        page.keys(TITLE).await;
        offered(&page, "article", "*one* down").await;
        assert_sound(&page, &site).await;

        let picture = same_as(&page, &[DIGEST, SERVERS]).await;
        let words = format!(
            "[{}, {result}].every(text => document.body.innerText.includes(text))",
            Value::from(TITLE)
        );
        let lesson = format!("{picture} && {words}");
        let receiver = Receiver::start(&site, &view).await;
        receive(
            &receiver,
            &offered(&page, "link", "action-2").await,
            &lesson,
        )
        .await;

        press_by_keys(&page, "share-choice", "figure").await;
        press_by_keys(&page, "share-choice", "dark").await;
        let figure =
            format!("{picture} && !!document.querySelector('[data-theme=dark] .live-figure')");
        receive_frame(
            &receiver,
            &offered(&page, "article", "theme=dark").await,
            &figure,
        )
        .await;
        press_by_keys(&page, "share-choice", "read").await;
        let article =
            format!("{words} && document.querySelectorAll('section.chapter').length === 3");
        receive_frame(
            &receiver,
            &offered(&page, "article", "ui=read").await,
            &article,
        )
        .await;
        receive_file(&page, &receiver, &lesson).await;

        press_by_keys(&page, "share", "edit").await;
        page.wait_until("/## Power off S3/.test(document.querySelector('textarea')?.value)")
            .await;
    });
}

sweep!(a_link_names_the_senders_view);
fn a_link_names_the_senders_view(extent: Extent) {
    in_browser(async |site, browser| {
        for view in extent.only(
            &[1],
            ["ui=read", "picture=stage&ui=full", "picture=table&ui=full"],
        ) {
            let query = format!("s=leader-dies&{view}");
            let page = open_at(&browser, &site, &query, "").await;
            page.press("tool", "share").await;
            offered(&page, "link", &query).await;
        }
    });
}
