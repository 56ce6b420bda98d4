//! Tests of the built page in Chromium, and the helpers that they share.

mod book;
mod book_layout;
mod book_prefetch;
mod book_progress;
mod browsers;
mod drops;
mod full_view;
mod layout;
mod learning;
mod release_only;
mod released;
mod rule_sheet;
mod teaching;

use std::path::PathBuf;

use serde_json::Value;
use zablab_core::scenario::{Action, parse};
use zablab_tests::Extent;
use zablab_tests::browser::{Browser, Page, Site, View};

/// The folder of the page under test.
fn dist() -> PathBuf {
    std::env::var_os("ZABLAB_DIST")
        .expect("there is a built page")
        .into()
}

/// The names of a script's chapters, including those that come after a question.
fn chapters(script: &str) -> Vec<String> {
    let program = parse(script).expect("a scenario is a script");
    let beats = program.actions().filter_map(|action| match action {
        Action::Beat(name) => Some(name.to_string()),
        _ => None,
    });
    beats.collect()
}

/// Goes to each chapter of `script`, which the page must be running, and evaluates a JavaScript expression there. Returns the
/// chapter names with the values.
async fn at_each_chapter(page: &Page, script: &str, expression: &str) -> Vec<(String, Value)> {
    let chapters = chapters(script);
    let names = Value::from(chapters.clone());
    let sweep = format!(
        "(async () => {{
            const found = [];
            const frame = () => new Promise(requestAnimationFrame);
            for (const name of {names}) {{
                const there = new URL('#at=beat:' + name, location).href;
                if (location.href !== there) await new Promise(done => {{
                    addEventListener('hashchange', done, {{ once: true }});
                    location.replace(there);
                }});
                // Parts that measure themselves hear of their size in one frame, and are drawn anew for the next.
                do {{ await frame(); await frame(); }} while (document.documentElement.dataset.playback !== 'paused');
                found.push({expression});
            }}
            return found;
        }})()"
    );
    let found: Vec<Value> = serde_json::from_value(page.value(&sweep).await).expect("a list");
    chapters.into_iter().zip(found).collect()
}

/// Asserts that the console is clean, that nothing was loaded from another origin, that no accessibility rule is violated,
/// and that nothing is wider than the window.
async fn assert_sound(page: &Page, site: &Site) {
    page.assert_console_clean().await;
    page.assert_loads_only_from(&site.origin()).await;
    page.assert_accessible().await;
    let wider = "document.documentElement.scrollWidth - innerWidth";
    assert_eq!(
        page.value(wider).await,
        0,
        "the page is wider than the window"
    );
}

/// [`assert_sound`] for a kind of state that another test of CI checks. Axe is slow, so the sample
/// checks only the console.
async fn assert_sound_again(extent: Extent, page: &Page, site: &Site) {
    match extent {
        Extent::Sample => page.assert_console_clean().await,
        Extent::Whole => assert_sound(page, site).await,
    }
}

/// Opens the page in the default window, with this query and hash.
async fn open_at(browser: &Browser, site: &Site, query: &str, hash: &str) -> Page {
    let view = View::default();
    browser.open(&site.page(), query, hash, &view).await
}

/// Loads the page anew and waits until it shows the step that it showed before.
async fn reload(page: &Page) {
    let shown = step(page).await;
    let again = page.client().refresh().await;
    again.expect("the page can be loaded anew");
    page.wait_ready().await;
    page.wait_until(&format!(
        "document.documentElement.dataset.step === '{shown}'"
    ))
    .await;
}

/// The step that is shown.
async fn step(page: &Page) -> u64 {
    let step = page
        .root("data-step")
        .await
        .expect("the page tells its step");
    step.parse().expect("a step is a number")
}

async fn digest(page: &Page) -> String {
    page.root("data-digest")
        .await
        .expect("the page tells its digest")
}

/// JavaScript for the first element with this `data-kind` and `data-id`.
fn of(kind: &str, id: &str) -> String {
    format!("document.querySelector('[data-kind=\"{kind}\"][data-id=\"{id}\"]')")
}

/// The id of the server that is leading in the broadcast phase.
async fn leader(page: &Page) -> String {
    let found = "(document.querySelector('[data-kind=server][data-state=leading][data-phase=broadcast]') \
                 || {dataset: {}}).dataset.id || ''";
    let id = page.value(found).await;
    let id = id.as_str().unwrap_or_default().to_owned();
    assert!(!id.is_empty(), "somebody leads");
    id
}

/// Focuses a control directly, instead of pressing Tab until it is reached.
async fn focus(page: &Page, kind: &str, id: &str) {
    // A popover's box is invisible until it is placed, and then takes the focus itself.
    page.wait_until(&format!(
        "{}?.closest('[data-kind=box]')?.contains(document.activeElement) ?? true",
        of(kind, id)
    ))
    .await;
    let focus = format!(
        "(e => {{ e.focus(); return document.activeElement === e; }})({})",
        of(kind, id)
    );
    assert_eq!(page.value(&focus).await, true, "{kind} {id}");
}

/// The `data-kind` and `data-id` of the focused element, separated by a space.
async fn focused(page: &Page) -> String {
    let name = "(e => (e.dataset.kind || '') + ' ' + (e.dataset.id || ''))(document.activeElement)";
    let name = page.value(name).await;
    name.as_str().unwrap_or_default().to_owned()
}

/// Right-clicks `element`, which is a JavaScript expression, and waits until its context menu is open.
async fn right_click(page: &Page, element: &str) {
    let click = format!(
        "(e => e.dispatchEvent(new MouseEvent('contextmenu', \
          {{bubbles: true, cancelable: true, clientX: 300, clientY: 200}})))({element})"
    );
    page.value(&click).await;
    page.wait_until(&format!("{} !== null", of("menu", "context")))
        .await;
}

/// The script of the run that is shown.
async fn script(page: &Page) -> String {
    if page.count("[data-kind=script][data-id=text]").await == 0 {
        page.press("tab", "script").await;
    }
    let text = of("script", "text");
    page.wait_until(&format!("{text} !== null")).await;
    let text = page.value(&format!("{text}.value")).await;
    text.as_str().expect("a text").to_owned()
}

/// The number of branches that the page lists. A branch is an alternative history that the user forked from the run.
async fn branches(page: &Page) -> u64 {
    page.press("popover", "branch").await;
    let list = of("box", "branch");
    page.wait_until(&format!("{list} !== null")).await;
    let found = page.count("[data-kind=branch]").await;
    page.press("popover", "branch").await;
    page.wait_until(&format!("{list} === null")).await;
    found
}

/// Waits until a server's `data-state` has this value.
async fn wait_for_state(page: &Page, server: &str, state: &str) {
    let expression = format!("{}.dataset.state === '{state}'", of("server", server));
    page.wait_until(&expression).await;
}

/// Plays at four times the speed until an expression is true, then pauses.
async fn play_until(page: &Page, expression: &str) {
    page.press("popover", "speed").await;
    page.press("speed", "4000").await;
    page.press("transport", "play").await;
    page.wait_until(expression).await;
    if page.root("data-playback").await.as_deref() == Some("playing") {
        page.press("transport", "play").await;
    }
    page.wait_until("document.documentElement.dataset.playback === 'paused'")
        .await;
}

/// Selects the step size in the playback bar.
async fn choose_unit(page: &Page, unit: &str) {
    page.press("popover", "unit").await;
    page.press("unit", unit).await;
}

/// Selects `value` in the drop-down list whose `data-id` is `list`.
async fn choose(page: &Page, list: &str, value: &str) {
    page.value(&format!(
        "(s => {{ s.value = '{value}'; s.dispatchEvent(new Event('change', {{bubbles: true}})); return true; }})({})",
        of("picker", list)
    ))
    .await;
}

/// Pastes a script into the script panel, and runs it.
async fn run_script(page: &Page, script: &str) {
    let text = Value::from(script);
    let paste = format!(
        "(area => {{ area.value = {text}; area.dispatchEvent(new InputEvent('input', {{bubbles: true}})); \
         return true; }})({})",
        of("script", "text")
    );
    page.press("tab", "script").await;
    page.wait_until(&format!("{} !== null", of("script", "text")))
        .await;
    page.value(&paste).await;
    page.press("script", "run").await;
}
