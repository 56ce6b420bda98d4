//! A web server for one folder, as strict as the strictest host the page must live on.
//!
//! It offers the folder below a path of its own (the page must not need the root of a host) and
//! forbids inline scripts, inline styles and every other origin.

use std::collections::BTreeMap;
use std::env;
use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};
use std::thread;

use flate2::Compression;
use flate2::write::GzEncoder;

use super::skip;

/// The content security policy that the page must live under.
pub const POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; \
    style-src 'self'; img-src 'self' data:; connect-src 'self'; frame-src 'self'; frame-ancestors *";

/// For pages that are measured, those of others too: anything goes, but nothing comes from elsewhere.
const OWN_FILES: &str = "default-src 'self' 'unsafe-inline' 'unsafe-eval' data: blob:";

/// Values of `Cache-Control`.
const CACHED: &str = "max-age=3600";
const NOT_CACHED: &str = "no-store";

/// Every site also offers the accessibility rules, so that a browser can keep them compiled.
pub(super) const AXE_PATH: &str = "/axe.js";

const MOUNT: &str = "/some/where/";

/// A folder on a free port of this machine; its thread ends with the process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Site {
    port: u16,
}

impl Site {
    /// Offers the folder that `ZABLAB_DIST` names; `None`, and a loud line, when it names none. All tests share
    /// this site and browsers may cache its files, which do not change while the tests run.
    ///
    /// # Panics
    /// With `CI=true` when there is no built page.
    #[must_use]
    pub fn from_env() -> Option<Self> {
        let Some(dist) = env::var_os("ZABLAB_DIST").map(PathBuf::from) else {
            skip(
                "page test",
                "ZABLAB_DIST names no built page (use `cargo xtask test page`)",
            );
            return None;
        };
        assert!(
            dist.join("index.html").is_file(),
            "{} holds no index.html",
            dist.display()
        );
        static BUILT: OnceLock<Site> = OnceLock::new();
        let offer = || Self::offer(&dist, POLICY, CACHED, Packed::default());
        Some(BUILT.get_or_init(offer).clone())
    }

    /// Offers `folder`.
    ///
    /// # Panics
    /// When this machine gives no port.
    #[must_use]
    pub fn new(folder: &Path) -> Self {
        Self::offer(folder, POLICY, NOT_CACHED, Packed::default())
    }

    /// Offers `folder` packed with gzip, as most web servers do.
    ///
    /// # Panics
    /// When this machine gives no port.
    #[must_use]
    pub fn packed(folder: &Path) -> Self {
        let mut packed = Packed::new();
        pack(folder, &mut packed);
        Self::offer(folder, OWN_FILES, NOT_CACHED, packed)
    }

    /// Offers `folder` as a learning platform does: without a policy.
    ///
    /// # Panics
    /// When this machine gives no port.
    #[must_use]
    pub fn lenient(folder: &Path) -> Self {
        Self::offer(folder, "frame-ancestors *", NOT_CACHED, Packed::default())
    }

    fn offer(folder: &Path, policy: &str, caching: &str, packed: Packed) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port on this machine");
        let port = listener.local_addr().expect("a bound port").port();
        let headers = format!("Content-Security-Policy: {policy}\r\nCache-Control: {caching}\r\n");
        let offered = Arc::new((folder.to_path_buf(), packed, headers));
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let offered = Arc::clone(&offered);
                thread::spawn(move || answer(stream, &offered.0, &offered.1, &offered.2));
            }
        });
        Self { port }
    }

    /// `http://127.0.0.1:<port>`
    #[must_use]
    pub fn origin(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }

    /// The address of the page.
    #[must_use]
    pub fn page(&self) -> String {
        self.origin() + MOUNT
    }
}

/// Files that are packed already.
type Packed = BTreeMap<PathBuf, Vec<u8>>;

/// Packs a file, or all that is not hidden below a folder.
fn pack(path: &Path, packed: &mut Packed) -> Option<()> {
    for entry in fs::read_dir(path).into_iter().flatten().flatten() {
        if !entry.file_name().to_string_lossy().starts_with('.') {
            pack(&entry.path(), packed);
        }
    }
    let mut gzip = GzEncoder::new(Vec::new(), Compression::default());
    gzip.write_all(&fs::read(path).ok()?).ok()?;
    packed.insert(path.to_path_buf(), gzip.finish().ok()?);
    Some(())
}

/// One request, one answer, then the connection closes; a browser that hangs up early is no error.
fn answer(mut stream: TcpStream, folder: &Path, packed: &Packed, headers: &str) -> Option<()> {
    let mut lines = BufReader::new(stream.try_clone().ok()?).lines();
    let request = lines.next()?.ok()?;
    for line in lines {
        if line.ok()?.is_empty() {
            break;
        }
    }
    let target = request.split(' ').nth(1)?;
    let found = find(target, folder).and_then(|(kind, file)| match packed.get(&file) {
        Some(gzip) => Some((kind, "Content-Encoding: gzip\r\n", gzip.clone())),
        None => Some((kind, "", fs::read(file).ok()?)),
    });
    let (status, (kind, packing, body)) = match found {
        Some(found) => ("200 OK", found),
        None => ("404 Not Found", ("text/plain", "", b"not here".to_vec())),
    };
    let head = format!(
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {}\r\n{packing}\
         {headers}Connection: close\r\n\r\n",
        body.len()
    );
    stream.write_all(head.as_bytes()).ok()?;
    stream.write_all(&body).ok()
}

/// A file below the mount point, with its type.
fn find(target: &str, folder: &Path) -> Option<(&'static str, PathBuf)> {
    if target == AXE_PATH {
        return Some((
            "text/javascript; charset=utf-8",
            env::var_os("ZABLAB_AXE")?.into(),
        ));
    }
    let path = target.split(['?', '#']).next()?.strip_prefix(MOUNT)?;
    let path = if path.is_empty() { "index.html" } else { path };
    if path.split('/').any(|part| part.is_empty() || part == "..") {
        return None;
    }
    let kind = match path.rsplit('.').next()? {
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "wasm" => "application/wasm",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "json" => "application/json",
        _ => "application/octet-stream",
    };
    let file = folder.join(path);
    file.is_file().then_some((kind, file))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_files_below_the_folder_are_offered() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
        assert!(find("/some/where/Cargo.toml?x=1", folder).is_some());
        assert!(find("/Cargo.toml", folder).is_none());
        assert!(find("/some/where/../tests/Cargo.toml", folder).is_none());
        assert!(find("/some/where//etc/passwd", folder).is_none());
    }
}
