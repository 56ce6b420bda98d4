//! [`Page`]: reads what the browser window shows, and sends clicks and keys to it.

use std::env;
use std::path::Path;
use std::time::{Duration, Instant};

use fantoccini::actions::{InputSource, KeyAction, KeyActions};
use fantoccini::{Client, Locator};
use serde_json::{Value, json};

use super::command::Extra;
use super::driver::extra;
use super::site::AXE_PATH;
use super::{View, skip};

/// How long to wait for a condition. It is ten times what a slow machine needs.
const PATIENCE: Duration = Duration::from_secs(30);

/// How long one expression may take. Some play a whole lesson.
const SCRIPT_PATIENCE: Duration = Duration::from_secs(60);

/// JavaScript that runs the accessibility checker axe-core, and returns its findings as
/// `rule (impact): help: selector, selector`.
const AXE: &str = "axe.run(document, {
    runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
    resultTypes: ['violations'],
}).then(result => result.violations.map(v =>
    `${v.id} (${v.impact}): ${v.help}: ${v.nodes.map(n => n.target.join(' ')).join(', ')}`))";

/// The page in a window.
#[derive(Clone, Debug)]
pub struct Page {
    client: Client,
}

impl Page {
    pub(crate) fn new(client: Client) -> Self {
        Self { client }
    }

    /// The WebDriver client, for what this type does not offer.
    #[must_use]
    pub fn client(&self) -> &Client {
        &self.client
    }

    /// Sets the window up as `view` describes.
    pub async fn look(&self, view: &View) {
        self.emulate(view).await;
        if !view.newcomer {
            // The script catches errors, because local storage throws on a blank page.
            let seen = "try { localStorage.setItem('zablab.hints', 'seen'); localStorage['zablab.picture'] ??= 'table'; } catch {}";
            self.devtools(
                "Page.addScriptToEvaluateOnNewDocument",
                &json!({ "source": seen }),
            )
            .await;
        }
    }

    /// Emulates the window size, theme and motion preference of `view`.
    pub(super) async fn emulate(&self, view: &View) {
        let size = json!({
            "width": view.width,
            "height": view.height,
            "deviceScaleFactor": view.scale,
            "mobile": false,
        });
        self.devtools("Emulation.setDeviceMetricsOverride", &size)
            .await;
        let motion = if view.reduced_motion {
            "reduce"
        } else {
            "no-preference"
        };
        let theme = view.theme.as_deref().unwrap_or("light");
        let colors = if view.forced_colors { "active" } else { "none" };
        let media = json!({ "features": [
            { "name": "prefers-color-scheme", "value": theme },
            { "name": "prefers-reduced-motion", "value": motion },
            { "name": "forced-colors", "value": colors },
        ]});
        self.devtools("Emulation.setEmulatedMedia", &media).await;
    }

    /// Replaces the page's clock. From now on, time passes only through `testClock` in `clock.js`, so that a test of
    /// animations sees the same frames on every machine. Nothing may be playing when this is called.
    pub async fn take_clock(&self) {
        self.value(include_str!("clock.js")).await;
    }

    /// Sends a command of the DevTools protocol.
    pub async fn devtools(&self, name: &str, params: &Value) -> Value {
        extra(&self.client, Extra::devtools(name, params)).await
    }

    /// Goes to an address, without waiting for the page to be ready.
    ///
    /// # Panics
    ///
    /// If the navigation fails.
    pub async fn go(&self, address: &str) {
        let gone = self.client.goto(address).await;
        gone.unwrap_or_else(|error| panic!("cannot open {address}: {error}"));
    }

    /// Waits for `<html data-ready="true">`.
    ///
    /// # Panics
    ///
    /// If the page does not become ready in time. The message includes the console log.
    pub async fn wait_ready(&self) {
        let ready = "document.documentElement.dataset.ready === 'true'";
        if self.comes_true(ready).await.is_err() {
            let console = self.console().await;
            let state =
                "[location.href, { ...document.documentElement.dataset }, document.body.innerText]";
            let state = self.evaluate(state).await;
            panic!("the page does not become ready: {state:?}; its console: {console:#?}");
        }
    }

    /// Waits until a JavaScript expression is true. It may throw until then, because the elements that it reads may not be
    /// rendered yet.
    ///
    /// # Panics
    /// When it does not come true.
    pub async fn wait_until(&self, expression: &str) {
        if let Err(last) = self.comes_true(expression).await {
            panic!("did not come true in {PATIENCE:?}, and ended with {last}: {expression}");
        }
    }

    /// Polls an expression until it is true. After [`PATIENCE`], returns its last value or exception as the error.
    async fn comes_true(&self, expression: &str) -> Result<(), String> {
        let start = Instant::now();
        loop {
            let last = match self.evaluate(expression).await {
                Ok(Value::Bool(true)) => return Ok(()),
                Ok(value) => value.to_string(),
                Err(error) => error,
            };
            if start.elapsed() > PATIENCE {
                return Err(last);
            }
            // Each poll costs the browser milliseconds, so poll less often as the wait gets longer.
            let pause =
                (start.elapsed() / 4).clamp(Duration::from_millis(10), Duration::from_millis(80));
            tokio::time::sleep(pause).await;
        }
    }

    /// Evaluates a JavaScript expression, awaits it if it is a promise, and returns the value as JSON.
    ///
    /// # Panics
    /// When it throws, or the browser gives no answer in time.
    pub async fn value(&self, expression: &str) -> Value {
        let value = self.evaluate(expression).await;
        value.unwrap_or_else(|error| panic!("{expression}: {error}"))
    }

    /// Evaluates an expression through DevTools. WebDriver's own command would send a large script with every expression,
    /// which costs more than most expressions do. An error means that the expression threw, or that the browser gave no
    /// answer, for example because it navigated away meanwhile.
    async fn evaluate(&self, expression: &str) -> Result<Value, String> {
        let script = format!("(async () => JSON.stringify(await ({expression}) ?? null))()");
        let wish = json!({ "expression": script, "awaitPromise": true });
        let asked = self
            .client
            .issue_cmd(Extra::devtools("Runtime.evaluate", &wish));
        let answer = tokio::time::timeout(SCRIPT_PATIENCE, asked).await;
        let answer = answer.unwrap_or_else(|_| panic!("does not end: {expression}"));
        let answer = answer.map_err(|error| error.to_string())?;
        if let Some(thrown) = answer.get("exceptionDetails") {
            return Err(thrown["exception"].to_string());
        }
        let json = answer["result"]["value"].as_str().unwrap_or("null");
        serde_json::from_str(json).map_err(|error| error.to_string())
    }

    /// An attribute of `<html>`, such as `data-step`.
    pub async fn root(&self, attribute: &str) -> Option<String> {
        let value = self
            .value(&format!(
                "document.documentElement.getAttribute('{attribute}')"
            ))
            .await;
        value.as_str().map(str::to_owned)
    }

    /// How many elements match.
    pub async fn count(&self, css: &str) -> u64 {
        let css = json!(css);
        let length = format!("document.querySelectorAll({css}).length");
        let value = self.value(&length).await;
        value.as_u64().expect("a length is a number")
    }

    /// The text of the first element that matches, as a person sees it.
    ///
    /// # Panics
    /// When nothing matches.
    pub async fn text(&self, css: &str) -> String {
        let element = self.client.find(Locator::Css(css)).await;
        let element = element.unwrap_or_else(|error| panic!("{css}: {error}"));
        let text = element.text().await;
        text.unwrap_or_else(|error| panic!("{css}: {error}"))
    }

    /// Clicks the first element that matches, once it is there and shown. On a busy machine Yew
    /// yields between a render and its effects, so a dialog's buttons exist before it opens.
    ///
    /// # Panics
    /// When nothing matches or a person could not click it.
    pub async fn click(&self, css: &str) {
        let start = Instant::now();
        loop {
            let waiting = self.client.wait().at_most(PATIENCE);
            let element = waiting.for_element(Locator::Css(css)).await;
            let element = element.unwrap_or_else(|error| panic!("{css}: {error}"));
            let Err(error) = element.click().await else {
                return;
            };
            let is_early =
                error.is_element_not_interactable() || error.is_stale_element_reference();
            assert!(
                is_early && start.elapsed() < PATIENCE,
                "click {css}: {error}"
            );
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    /// Clicks the element with this `data-kind` and `data-id`, for example `press("transport", "play")`.
    pub async fn press(&self, kind: &str, id: &str) {
        let thing = format!("[data-kind='{kind}'][data-id='{id}']");
        // Some tabs are hidden until the "more" button is pressed.
        let away = format!("document.querySelector(\"{thing}\")?.hidden === true");
        if kind == "tab" && self.value(&away).await == true {
            self.click("[data-kind='tab'][data-id='more']").await;
        }
        let in_menu = format!(".header-menu:not([open]):has(> div {thing}) > summary");
        if matches!(kind, "tool" | "gallery") {
            self.wait_until(&format!("!!document.querySelector(\"{thing}\")"))
                .await;
            if self.count(&in_menu).await > 0 {
                self.click(&in_menu).await;
            }
        }
        let in_fold =
            format!(".header-menu[open] details:not([open]):has(> div {thing}) > summary");
        if matches!(kind, "tool" | "gallery" | "share") && self.count(&in_fold).await > 0 {
            self.click(&in_fold).await;
        }
        // The switch keeps its entries in the document while it is closed.
        let in_switch = format!(".pop:has(> [hidden] .layout-entries {thing}) > button");
        if matches!(kind, "layout" | "picture") || (kind, id) == ("story", "full") {
            self.wait_until(&format!("!!document.querySelector(\"{thing}\")"))
                .await;
            if self.count(&in_switch).await > 0 {
                self.click(&in_switch).await;
            }
        }
        self.click(&thing).await;
    }

    /// Opens the menu of an object on the stage. A server or the vault is clicked on its name, since a znode or a backup may
    /// lie on its centre.
    pub async fn open_menu(&self, id: &str) {
        self.click(&format!("[data-kind=target][data-id='{id}'] > :last-child"))
            .await;
    }

    /// Sends one drag event with local files and directories to the page. `kind` is `dragEnter`, `dragOver` or `drop`.
    pub async fn drag(&self, kind: &str, paths: &[&Path]) {
        let files: Vec<String> = paths
            .iter()
            // The browser cannot read a file whose path is relative.
            .flat_map(std::path::absolute)
            .map(|path| path.display().to_string())
            .collect();
        let data = json!({ "items": [], "files": files, "dragOperationsMask": 1 });
        let event = json!({ "type": kind, "x": 300, "y": 200, "data": data });
        self.devtools("Input.dispatchDragEvent", &event).await;
    }

    /// Types keys into the focused element.
    ///
    /// # Panics
    ///
    /// If the browser refuses the command.
    pub async fn keys(&self, keys: &str) {
        // Send a single key as a raw key action. That is faster than typing into an element, for which WebDriver first runs
        // several scripts.
        if let Ok(value) = keys.parse::<char>() {
            let press = KeyActions::new("keyboard".to_owned())
                .then(KeyAction::Down { value })
                .then(KeyAction::Up { value });
            let pressed = self.client.perform_actions(press).await;
            return pressed.expect("a key can be pressed");
        }
        let element = self.client.active_element().await.expect("a focus");
        element.send_keys(keys).await.expect("keys can be typed");
    }

    /// The console messages since the last call, each as a line with its level and text.
    pub async fn console(&self) -> Vec<String> {
        let entries = extra(&self.client, Extra::console()).await;
        let text = |entry: &Value, key: &str| entry[key].as_str().unwrap_or_default().to_owned();
        let entries = entries.as_array().map(Vec::as_slice).unwrap_or_default();
        entries
            .iter()
            .map(|entry| format!("{} {}", text(entry, "level"), text(entry, "message")))
            .collect()
    }

    /// Asserts that the console has no warning and no error.
    ///
    /// # Panics
    ///
    /// If it has one.
    pub async fn assert_console_clean(&self) {
        let mut entries = self.console().await;
        entries.retain(|line| line.starts_with("SEVERE") || line.starts_with("WARNING"));
        assert!(entries.is_empty(), "the console is not clean: {entries:#?}");
    }

    /// Asserts that everything the page loaded came from `origin`.
    ///
    /// # Panics
    ///
    /// If something came from another origin.
    pub async fn assert_loads_only_from(&self, origin: &str) {
        let all = "performance.getEntriesByType('resource').map(entry => entry.name)";
        let value = self.value(all).await;
        let names: Vec<&str> = value
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(Value::as_str)
            .collect();
        assert!(!names.is_empty(), "a page without its wasm is no page");
        let strangers: Vec<_> = names
            .iter()
            .filter(|name| !name.starts_with(origin))
            .collect();
        assert!(strangers.is_empty(), "loaded from elsewhere: {strangers:?}");
    }

    /// The accessibility rules that the page violates, or `None` if axe-core is not installed.
    ///
    /// # Panics
    ///
    /// If `CI=true` is set and axe-core is missing.
    pub async fn axe(&self) -> Option<Vec<String>> {
        let Some(file) = env::var_os("ZABLAB_AXE") else {
            skip("accessibility check", "ZABLAB_AXE names no axe.min.js");
            return None;
        };
        let load = format!(
            "typeof axe !== 'undefined' || location.hostname === '127.0.0.1' && !location.hash.startsWith('#live=')
                && new Promise(done => document.head.append(
                Object.assign(document.createElement('script'),
                    {{ src: '{AXE_PATH}', onload: () => done(true), onerror: () => done(false) }})))"
        );
        // If the page cannot fetch axe-core, as in a page saved as one file or served by `zablab live`, inject the source instead.
        if self.value(&load).await != true {
            let source = std::fs::read_to_string(&file).expect("ZABLAB_AXE can be read");
            let loaded = self.client.execute(&source, Vec::new()).await;
            loaded.expect("axe loads");
        }
        let found = serde_json::from_value(self.value(AXE).await);
        Some(found.expect("axe answers a list"))
    }

    /// Asserts that the page violates no accessibility rule.
    ///
    /// # Panics
    ///
    /// If it violates one.
    pub async fn assert_accessible(&self) {
        if let Some(broken) = self.axe().await {
            assert!(broken.is_empty(), "accessibility rules broken: {broken:#?}");
        }
    }

    /// A PNG of the window.
    ///
    /// # Panics
    /// When it cannot be taken or written.
    pub async fn screenshot(&self, file: &Path) {
        let png = self.client.screenshot().await.expect("a picture");
        std::fs::write(file, png).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    }
}
