//! Saves the page as one HTML file.
//!
//! The code that builds this file is part of the page, so the page is opened in Chromium. A small local server serves the
//! built page with an extra script, which calls that code and sends the result back.

use std::fs;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::mpsc::{self, Sender};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, anyhow};

use crate::{browser, files, page, places};

const PATIENCE: Duration = Duration::from_secs(120);
const SAVE: &str = "<script type=\"module\">
    const send = (path, body) => fetch(path, { method: 'POST', body });
    while (!document.documentElement.dataset.ready) await new Promise(done => setTimeout(done, 20));
    wasmBindings.single_file().then(file => send('saved', file), error => send('failed', String(error)));
</script></body>";

/// The saved file, or the page's error message.
type Saved = Result<Vec<u8>>;

pub(crate) fn chromium() -> Result<PathBuf> {
    let why = "the single HTML file needs Chromium or Chrome; `cargo xtask build` makes the page without it";
    browser::program().context(why)
}

/// Writes `zablab.html` into the folder of a built page, whose Help then offers it.
pub(crate) fn save(dist: &Path) -> Result<()> {
    let chromium = chromium()?;
    let listener = TcpListener::bind("127.0.0.1:0").context("no port for the page")?;
    let address = listener.local_addr()?;
    let (sender, receiver) = mpsc::channel();
    let folder = dist.to_owned();
    thread::spawn(move || serve(&listener, &folder, &sender));

    let profile = places::root().join("target/chromium-profile");
    // Settings stored by an earlier run could change the static preview that the saved file shows while it loads.
    let _ = fs::remove_dir_all(&profile);
    let mut window = Command::new(&chromium)
        .args(browser::HEADLESS)
        .args(["--window-size=1440,1000", "--force-prefers-reduced-motion"])
        .arg(format!("--user-data-dir={}", profile.display()))
        .arg(format!("http://{address}/?lang=en"))
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()
        .with_context(|| format!("cannot start {}", chromium.display()))?;
    let saved = receiver.recv_timeout(PATIENCE);
    // `kill` and `wait` fail only if the browser has already exited.
    let _ = window.kill();
    let _ = window.wait();
    let saved = saved.with_context(|| format!("the page did not save itself in {PATIENCE:?}"))?;
    files::write(&dist.join("zablab.html"), saved?)?;
    page::announce(dist, "download", "./zablab.html")
}

fn serve(listener: &TcpListener, folder: &Path, saved: &Sender<Saved>) {
    for stream in listener.incoming().flatten() {
        // Handle each connection in its own thread, because a browser opens connections in advance and may never use them.
        let (folder, saved): (PathBuf, _) = (folder.to_owned(), saved.clone());
        thread::spawn(move || answer(&stream, &folder, &saved));
    }
}

fn answer(mut stream: &TcpStream, folder: &Path, saved: &Sender<Saved>) -> io::Result<()> {
    let mut reader = BufReader::new(stream);
    let lines = reader.by_ref().lines().map_while(Result::ok);
    let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
    let length = |line: &String| {
        line.to_lowercase()
            .strip_prefix("content-length: ")?
            .parse()
            .ok()
    };
    let mut body = vec![0; head.iter().find_map(length).unwrap_or(0)];
    reader.read_exact(&mut body)?;
    let path = head.first().and_then(|line| line.split([' ', '?']).nth(1));
    let (kind, content) = match path.unwrap_or_default().trim_start_matches('/') {
        "" => {
            let page = fs::read_to_string(folder.join("index.html"))?;
            ("text/html", page.replace("</body>", SAVE).into_bytes())
        }
        result @ ("saved" | "failed") => {
            let why = || {
                anyhow!(
                    "the page cannot save itself: {}",
                    String::from_utf8_lossy(&body)
                )
            };
            let result = if result == "saved" {
                Ok(body)
            } else {
                Err(why())
            };
            return saved.send(result).map_err(io::Error::other);
        }
        name if name.contains("..") || name.contains([':', '\\']) => return Ok(()),
        name => (content_type(name), fs::read(folder.join(name))?),
    };
    let length = content.len();
    write!(
        stream,
        "HTTP/1.1 200 OK\r\nContent-Type: {kind}\r\nContent-Length: {length}\r\nConnection: close\r\n\r\n"
    )?;
    stream.write_all(&content)
}

fn content_type(name: &str) -> &'static str {
    match name.rsplit('.').next() {
        Some("js") => "text/javascript",
        Some("css") => "text/css",
        Some("wasm") => "application/wasm",
        _ => "application/octet-stream",
    }
}
