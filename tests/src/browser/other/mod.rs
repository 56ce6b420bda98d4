//! Firefox and WebKit behind one small, blocking interface.
//!
//! Both understand WebDriver's commands. WebKit takes them over HTTP. Firefox takes them over its own protocol, Marionette,
//! so the tests need no geckodriver, which Debian does not package.

mod firefox;
mod webkit;

use std::fs::{self, File};
use std::io;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tempfile::TempDir;

/// How long a browser may take to start, to answer, or to make a condition true on a busy machine.
const PATIENCE: Duration = Duration::from_secs(60);

/// The key under which WebDriver sends a reference to an element.
const ELEMENT: &str = "element-6066-11e4-a52e-4f735466cecf";

/// The file in the browser's home folder that collects the output of the browser and its helper programs.
const LOG: &str = "output.log";

/// A session with a browser, which closes when this is dropped.
trait Session {
    /// Sends a WebDriver command. `name` is its name in Marionette, and `path` is its HTTP path below the session's URL.
    fn send(&self, name: &str, path: &str, body: &Value) -> Result<Value, String>;
}

/// Firefox or WebKit with one window. All methods panic if the browser refuses a command.
pub struct OtherBrowser {
    session: Box<dyn Session>,
    /// The browser's home folder. It is the last field, so that it is deleted only after the browser has closed.
    home: TempDir,
}

impl OtherBrowser {
    /// Starts a headless Firefox.
    #[must_use]
    pub fn firefox() -> Self {
        Self::start(firefox::Firefox::start)
    }

    /// Starts WebKitGTK on a virtual screen.
    #[must_use]
    pub fn webkit() -> Self {
        Self::start(webkit::WebKit::start)
    }

    fn start<S: Session + 'static>(start: fn(&Path) -> Result<S, String>) -> Self {
        let home = super::temp_folder();
        let session = start(home.path()).unwrap_or_else(|why| {
            let log = fs::read_to_string(home.path().join(LOG)).unwrap_or_default();
            panic!("the browser does not start: {why}\n{log}")
        });
        let session = Box::new(session);
        let browser = Self { session, home };
        let window = json!({ "width": 1440, "height": 980 });
        browser.send("SetWindowRect", "window/rect", &window);
        browser
    }

    /// The folder that downloads are saved in.
    #[must_use]
    pub fn downloads(&self) -> &Path {
        self.home.path()
    }

    fn send(&self, name: &str, path: &str, body: &Value) -> Value {
        let answer = self.session.send(name, path, body);
        answer.unwrap_or_else(|why| panic!("{name} {body}: {why}"))
    }

    /// Navigates the whole window to `address`, even after `enter_frame`. The address must differ from the current one in
    /// more than its hash.
    pub fn go(&self, address: &str) {
        // A driver may answer before the new page is there. Marking the old page keeps the next command from taking it for
        // the new one.
        self.send("SwitchToFrame", "frame", &json!({ "id": null }));
        self.value("window.isOldPage = true");
        self.send("Navigate", "url", &json!({ "url": address }));
        self.wait_until("!window.isOldPage && document.readyState !== 'loading'");
    }

    /// Directs the following commands to the first frame of the page.
    pub fn enter_frame(&self) {
        self.send("SwitchToFrame", "frame", &json!({ "id": 0 }));
    }

    /// The value of a JavaScript expression, or of its promise.
    pub fn value(&self, expression: &str) -> Value {
        let script = json!({ "script": format!("return ({expression})"), "args": [] });
        self.send("ExecuteScript", "execute/sync", &script)
    }

    /// Waits until a JavaScript expression is truthy.
    pub fn wait_until(&self, expression: &str) {
        let is_true = format!("!!({expression})");
        self.wait_for(expression, || (self.value(&is_true) == true).then_some(()));
    }

    /// Waits until `look` finds something.
    pub fn wait_for<T>(&self, what: &str, look: impl FnMut() -> Option<T>) -> T {
        poll(look).unwrap_or_else(|| panic!("did not come true in {PATIENCE:?}: {what}"))
    }

    /// Waits until the first element that matches `css` exists and is not covered, and then clicks it with the mouse.
    pub fn click(&self, css: &str) {
        let find = format!("document.querySelector({})", json!(css));
        let mut refusal = "nothing matches".to_owned();
        let clicked = poll(|| {
            let element = self.value(&find);
            let id = element[ELEMENT].as_str()?;
            let (path, body) = (format!("element/{id}/click"), json!({ "id": id }));
            let answer = self.session.send("ElementClick", &path, &body);
            answer.map_err(|why| refusal = why).ok()
        });
        assert!(clicked.is_some(), "cannot click {css}: {refusal}");
    }

    /// Clicks the element with this `data-kind` and `data-id`.
    pub fn press(&self, kind: &str, id: &str) {
        self.click(&format!("[data-kind='{kind}'][data-id='{id}']"));
    }
}

fn poll<T>(mut look: impl FnMut() -> Option<T>) -> Option<T> {
    let start = Instant::now();
    loop {
        let found = look();
        if found.is_some() || start.elapsed() > PATIENCE {
            return found;
        }
        let (least, most) = (Duration::from_millis(20), Duration::from_millis(200));
        thread::sleep((start.elapsed() / 4).clamp(least, most));
    }
}

/// A program that keeps its files and its output in `home`.
fn command(program: &str, home: &Path) -> io::Result<Command> {
    let mut options = File::options();
    let log = options.create(true).append(true).open(home.join(LOG))?;
    let mut command = Command::new(program);
    command.env("HOME", home).env("TMPDIR", home);
    for folder in ["XDG_CACHE_HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"] {
        command.env_remove(folder);
    }
    command.stdin(Stdio::null());
    command.stdout(log.try_clone()?).stderr(log);
    Ok(command)
}

/// A child process that ends when this is dropped, also when a test panics.
struct Process(Child);

impl Process {
    fn has_ended(&mut self) -> bool {
        !matches!(self.0.try_wait(), Ok(None))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // `kill` and `wait` fail only if the process has already exited.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
