//! WebKitGTK over its WebDriver. It has no headless mode, so it gets a virtual screen.

use std::error::Error;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::Stdio;

use serde_json::{Value, json};

use super::{PATIENCE, Process, Session, command, poll};

/// How many times the driver is started before giving up. It cannot pick a free port itself, and another program may take
/// the port that we picked for it.
const STARTS_MAX: usize = 3;

pub(super) struct WebKit {
    port: u16,
    session: String,
    _driver: Process,
    _screen: Process,
}

impl WebKit {
    pub(super) fn start(home: &Path) -> Result<Self, String> {
        Self::connect(home).map_err(|error| error.to_string())
    }

    fn connect(home: &Path) -> Result<Self, Box<dyn Error>> {
        let (screen, display) = screen(home)?;
        let mut started = driver(home, &display);
        for _ in 1..STARTS_MAX {
            started = started.or_else(|_| driver(home, &display));
        }
        let (driver, port) = started?;
        let answer = request(port, "POST /session", &json!({ "capabilities": {} }))?;
        let session = answer["sessionId"].as_str().ok_or("no session")?;
        Ok(Self {
            port,
            session: format!("/session/{session}"),
            _driver: driver,
            _screen: screen,
        })
    }
}

impl Session for WebKit {
    fn send(&self, _: &str, path: &str, body: &Value) -> Result<Value, String> {
        let answer = request(self.port, &format!("POST {}/{path}", self.session), body);
        answer.map_err(|error| error.to_string())
    }
}

impl Drop for WebKit {
    fn drop(&mut self) {
        // If this request fails, the browser still exits when its virtual screen is closed.
        let _ = request(self.port, &format!("DELETE {}", self.session), &json!({}));
    }
}

/// Starts a virtual screen, and returns it with its value for `DISPLAY`.
fn screen(home: &Path) -> Result<(Process, String), Box<dyn Error>> {
    let mut xvfb = command("Xvfb", home)?;
    xvfb.args(["-displayfd", "1", "-nolisten", "tcp"])
        .args(["-screen", "0", "1600x1100x24"]);
    let mut screen = Process(xvfb.stdout(Stdio::piped()).spawn()?);
    // Xvfb prints the number of its display when it is ready.
    let output = screen.0.stdout.as_mut().ok_or("Xvfb has no output")?;
    let number = BufReader::new(output)
        .lines()
        .next()
        .ok_or("Xvfb ended")??;
    Ok((screen, format!(":{number}")))
}

/// Starts the driver, and returns it with its port.
fn driver(home: &Path, display: &str) -> Result<(Process, u16), Box<dyn Error>> {
    let port = TcpListener::bind("127.0.0.1:0")?.local_addr()?.port();
    let mut command = command("WebKitWebDriver", home)?;
    command
        .args(["--host=127.0.0.1", &format!("--port={port}")])
        .envs([("DISPLAY", display), ("GDK_BACKEND", "x11")])
        .envs([("LIBGL_ALWAYS_SOFTWARE", "1"), ("NO_AT_BRIDGE", "1")]);
    // WebKitGTK 2.50 on x86-64 sends its main thread a signal after compiling each wasm function.
    // If that thread is in the wasm interpreter, the signal's frame can overwrite live data, and
    // any module may trap or crash. With this option the thread waits for the compiler instead, and
    // the page still runs in the interpreter and in both compiled tiers.
    command.env("JSC_useConcurrentJIT", "false");
    let mut driver = Process(command.spawn()?);
    let listens = poll(|| match driver.has_ended() {
        true => Some(false),
        false => TcpStream::connect(("127.0.0.1", port)).ok().map(|_| true),
    });
    match listens {
        Some(true) => Ok((driver, port)),
        _ => Err("WebKitWebDriver does not listen".into()),
    }
}

/// Sends one HTTP request to the driver, and returns the `value` field of the response. `line` is the method and the path.
fn request(port: u16, line: &str, body: &Value) -> Result<Value, Box<dyn Error>> {
    let mut stream = TcpStream::connect(("127.0.0.1", port))?;
    stream.set_read_timeout(Some(PATIENCE))?;
    let body = body.to_string();
    // In HTTP/1.0 the answer is not chunked, and ends with the connection.
    let head = format!("{line} HTTP/1.0\r\nContent-Length: {}", body.len());
    stream.write_all(format!("{head}\r\n\r\n{body}").as_bytes())?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer)?;
    let (head, body) = answer.split_once("\r\n\r\n").ok_or("no answer")?;
    match head.split(' ').nth(1) {
        Some("200") => Ok(serde_json::from_str::<Value>(body)?["value"].take()),
        _ => Err(body.into()),
    }
}
