//! Starts chromedriver with one Chromium window. Both are closed when the last clone of the [`Browser`] is dropped, even if
//! a test panics.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use fantoccini::wd::WindowHandle;
use fantoccini::{Client, ClientBuilder};
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Map, Value, json};
use tempfile::TempDir;

use super::command::Extra;
use super::{Page, View};

/// The arguments for a headless browser that connects only to this machine.
const ARGS: [&str; 10] = [
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-dev-shm-usage",
    "--hide-scrollbars",
];
/// The features to disable so that Chromium does not build its toolbar. Chromium builds it even when headless, at a cost of
/// nearly a third of a short test's work.
const NO_TOOLBAR: &str = "WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,WebUIReloadButton,\
    PreloadTopChromeWebUI,SpareRendererForSitePerProcess";
/// The features to disable so that a navigation stays in the same process, which has already compiled the page and
/// axe-core.
const ONE_PROCESS: &str = "BackForwardCache,ProactivelySwapBrowsingInstance,RenderDocument";
/// V8 flags for short tests. They turn off optimising compilation, which would not pay off before a test ends, and enlarge
/// the young heap, which avoids most garbage collections.
const SHORT_LIVED: &str = "--js-flags=--no-turbofan,--single-threaded-gc,--min-semi-space-size=64";

/// Without this flag, Chromium ignores some URL changes when a test makes more than twenty in a second.
const NO_THROTTLING: &str = "--disable-ipc-flooding-protection";

/// Debian's path for Chromium's headless shell, which has no window, tabs or profile and needs a fifth less CPU time. The
/// wrapper script on `PATH` is not used, because the browser would keep running when chromedriver kills the script.
const HEADLESS_SHELL: &str = "/usr/lib/chromium/chromium-headless-shell";

/// A headless Chromium.
#[derive(Clone, Debug)]
pub struct Browser {
    driver: Arc<Driver>,
    client: Client,
    /// A tab that keeps the page open as long as the browser runs, so that all tests reuse its process and its compiled
    /// wasm.
    first_tab: Option<WindowHandle>,
}

impl Browser {
    /// Starts chromedriver and a window that runs pages as a reader's browser does, so that they can be measured.
    ///
    /// # Panics
    /// When chromedriver or Chromium does not start.
    pub async fn start() -> Self {
        Self::start_with(None, &[&format!("--disable-features={NO_TOOLBAR}")]).await
    }

    /// Starts a browser that is tuned to use little CPU time, for tests of the page at `base`.
    pub(super) async fn start_for_tests(base: &str) -> Self {
        let features = format!("--disable-features={NO_TOOLBAR},{ONE_PROCESS}");
        let args = [&features, "--process-per-site", SHORT_LIVED, NO_THROTTLING];
        let program = Some(Path::new(HEADLESS_SHELL)).filter(|it| it.is_file());
        let mut browser = Self::start_with(program, &args).await;
        browser.open(base, "ui=full", "", &View::default()).await;
        browser.first_tab = Some(browser.client.window().await.expect("it has a tab"));
        browser
    }

    /// Without a `program`, chromedriver looks for Chromium or Chrome.
    async fn start_with(program: Option<&Path>, more_args: &[&str]) -> Self {
        let mut driver = Driver::start();
        let client = ClientBuilder::new(HttpConnector::new())
            .capabilities(capabilities(program, &[&ARGS, more_args].concat()))
            .connect(&format!("http://127.0.0.1:{}/", driver.port))
            .await
            .expect("chromedriver opens a window");
        driver.session = client.session_id().await.expect("chromedriver answers");
        let driver = Arc::new(driver);
        Self {
            driver,
            client,
            first_tab: None,
        }
    }

    /// Clears the state of the previous test. Switches to a new tab, because closing the old tab discards its emulation
    /// settings, injected scripts and session storage.
    pub(super) async fn reset(&self, origin: &str) {
        let client = &self.client;
        let old = client.windows().await.expect("the browser has tabs");
        let new = client.new_window(true).await.expect("a tab opens").handle;
        for tab in old
            .into_iter()
            .filter(|tab| Some(tab) != self.first_tab.as_ref())
        {
            client.switch_to_window(tab).await.expect("it is open");
            client.close_window().await.expect("a tab closes");
        }
        client.switch_to_window(new).await.expect("it is open");
        // In a new tab the address bar has the keyboard focus, so move the focus to the page.
        extra(client, Extra::devtools("Page.bringToFront", &json!({}))).await;
        let all = json!({ "origin": origin, "storageTypes": "all" });
        extra(client, Extra::devtools("Storage.clearDataForOrigin", &all)).await;
    }

    /// Opens the page at `base` with this query and hash, in the window that `view` describes, and waits until it is ready.
    ///
    /// # Panics
    /// When the page does not become ready.
    pub async fn open(&self, base: &str, query: &str, hash: &str, view: &View) -> Page {
        let page = self.blank(view).await;
        page.go(&view.address(base, query, hash)).await;
        page.wait_ready().await;
        page
    }

    /// Like [`Self::open`], but if the page is already open, restarts it at the new address without loading and compiling
    /// it again. Changes that the test made to JavaScript globals then persist, and `view.newcomer` and `?density=` have no
    /// effect.
    pub async fn switch(&self, base: &str, query: &str, hash: &str, view: &View) -> Page {
        let page = Page::new(self.client.clone());
        let here = format!(
            "location.href.startsWith({}) && 'wasmBindings' in window",
            json!(base)
        );
        if page.value(&here).await != true {
            return self.open(base, query, hash, view).await;
        }
        page.emulate(view).await;
        page.value(FORGET_PROGRESS).await;
        let address = json!(view.address(base, query, hash));
        page.value(&format!(
            "(history.replaceState(null, '', {address}), wasmBindings.restart())"
        ))
        .await;
        page.wait_ready().await;
        page
    }

    /// A blank page in the window that `view` describes.
    pub async fn blank(&self, view: &View) -> Page {
        let page = Page::new(self.client.clone());
        page.look(view).await;
        page.value(FORGET_PROGRESS).await;
        // Leave the current page, because a later navigation that changes only the hash would not reload it.
        page.go("about:blank").await;
        page.console().await;
        page
    }

    /// The id of the chromedriver process.
    #[must_use]
    pub fn process(&self) -> u32 {
        self.driver.child.id()
    }
}

/// A test that opens a lesson again expects its questions again. [`Page::go`] keeps the progress.
const FORGET_PROGRESS: &str = "(() => { try {
    for (const key of ['progress', 'progress-notes']) localStorage.removeItem(`zablab.${key}`);
} catch {} })()";

fn capabilities(program: Option<&Path>, args: &[&str]) -> Map<String, Value> {
    let mut options = json!({ "args": args });
    if let Some(program) = program {
        options["binary"] = json!(program);
    }
    let wish = json!({
        "browserName": "chrome",
        "goog:chromeOptions": options,
        "goog:loggingPrefs": { "browser": "ALL" },
    });
    match wish {
        Value::Object(map) => map,
        _ => Map::new(),
    }
}

/// How many times chromedriver is started before giving up, if it exits without reporting its port.
const STARTS_MAX: usize = 5;

/// The chromedriver process.
#[derive(Debug)]
struct Driver {
    child: Child,
    port: u16,
    session: Option<String>,
    /// The temporary folder of chromedriver, deleted on drop, because a killed chromedriver leaves the browser's profile
    /// behind.
    _temporary: TempDir,
}

impl Driver {
    /// Starts chromedriver. On a busy machine it sometimes exits before it reports its port, and is then started again.
    fn start() -> Self {
        let mut tries = (0..STARTS_MAX).map(|_| Self::try_start());
        tries
            .find_map(|started| started)
            .expect("chromedriver names its port")
    }

    /// Starts chromedriver once, lets it choose a free port, and reads that port from its output.
    fn try_start() -> Option<Self> {
        let temporary = TempDir::new().expect("a temporary folder can be made");
        let mut child = Command::new("chromedriver")
            .env("TMPDIR", temporary.path())
            .arg("--port=0")
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .expect("chromedriver is on PATH");
        let stdout = child.stdout.take().expect("its output is a pipe");
        let mut lines = BufReader::new(stdout).lines();
        let port = lines
            .by_ref()
            .map_while(Result::ok)
            .find_map(|line| port_in(&line));
        let Some(port) = port else {
            child.wait().expect("it has closed its output");
            return None;
        };
        // Keep reading the driver's output, because the driver would block once the pipe is full.
        thread::spawn(move || lines.map_while(Result::ok).count());
        Some(Self {
            child,
            port,
            session: None,
            _temporary: temporary,
        })
    }

    /// Asks chromedriver to close the browser, because only chromedriver knows the browser's processes.
    fn close_window(&self) -> Option<()> {
        let session = self.session.as_ref()?;
        let mut stream = TcpStream::connect(("127.0.0.1", self.port)).ok()?;
        stream.set_read_timeout(Some(Duration::from_secs(5))).ok()?;
        let host = format!("127.0.0.1:{}", self.port);
        let request = format!(
            "DELETE /session/{session} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n"
        );
        stream.write_all(request.as_bytes()).ok()?;
        stream.read(&mut [0; 256]).ok().map(|_| ())
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        self.close_window();
        // `kill` and `wait` fail only if the process has already exited.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// `ChromeDriver was started successfully on port 43115.` → 43115
fn port_in(line: &str) -> Option<u16> {
    let rest = line.split("successfully on port ").nth(1)?;
    rest.trim_end_matches('.').parse().ok()
}

/// Sends one of the commands that standard WebDriver lacks.
pub(crate) async fn extra(client: &Client, command: Extra) -> Value {
    let name = format!("{command:?}");
    client
        .issue_cmd(command)
        .await
        .unwrap_or_else(|error| panic!("{name}: {error}"))
}

#[cfg(test)]
mod tests {
    use super::port_in;

    #[test]
    fn the_port_is_read_from_the_first_words_of_the_driver() {
        let line = "ChromeDriver was started successfully on port 43115.";
        assert_eq!(port_in(line), Some(43115));
        assert_eq!(port_in("Starting ChromeDriver 1 on port 0"), None);
    }
}
