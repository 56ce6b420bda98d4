//! The page's files and channel, and who may use them.

use std::fs;

use serde_json::Value;
use zablab_tests::live::Live;

use super::client::{Socket, is_ok};
use crate::datadirs::scratch;
use crate::program::program;

struct Site {
    live: Live,
    host: String,
    token: String,
}

impl Site {
    fn start() -> Self {
        let dir = scratch("live").join("page");
        fs::create_dir(&dir).expect("the folder is writable");
        for name in ["index.html", "lab.wasm", "../private"] {
            fs::write(dir.join(name), name).expect("the folder is writable");
        }
        let live = Live::start(program(), &["--page", &dir.display().to_string()]);
        let address = live.page().trim_start_matches("http://");
        let (host, token) = address.split_once("/#live=").expect("it has a token");
        let (host, token) = (host.to_owned(), token.to_owned());
        Self { live, host, token }
    }

    fn send_with(&self, request: &str, headers: &str, body: &str) -> Socket {
        let length = body.len();
        let text = format!(
            "{request} HTTP/1.1\r\n{headers}\r\nConnection: close\r\nContent-Length: {length}\r\n\r\n{body}"
        );
        Socket::open(&self.host, text.as_bytes())
    }

    fn headers(&self) -> String {
        let Self { host, token, .. } = self;
        format!("Host: {host}\r\nOrigin: http://{host}\r\nX-ZabLab-Token: {token}")
    }

    fn get(&self, path: &str) -> Socket {
        self.send_with(&format!("GET {path}"), &self.headers(), "")
    }

    fn post(&self, line: &str) -> Socket {
        self.send_with("POST /live/line", &self.headers(), line)
    }

    #[cfg(unix)]
    fn follow_until(&self, run: &mut String, wanted: &str) {
        super::wait_until(wanted, || {
            let lines = body(self.get(&format!("/live/run/{}", run.len())));
            assert!(lines.ends_with('\n') && lines.len() < 2 << 20);
            *run += &lines;
            lines.contains(wanted)
        });
    }
}

fn status(response: Socket) -> String {
    response
        .rest()
        .split(' ')
        .nth(1)
        .unwrap_or_default()
        .to_owned()
}

fn body(response: Socket) -> String {
    let text = response.rest();
    let (head, body) = text.split_once("\r\n\r\n").expect("it has a head");
    assert!(
        head.starts_with("HTTP/1.1 200") && head.contains("no-store"),
        "{head}"
    );
    body.to_owned()
}

fn answer(response: Socket) -> Value {
    serde_json::from_str(&body(response)).expect("it is JSON")
}

#[test]
fn only_the_files_of_the_page_are_served() {
    let site = Site::start();
    let host = format!("Host: {}", site.host.replace("127.0.0.1", "localhost"));
    assert_eq!(body(site.send_with("GET /", &host, "")), "index.html");
    assert!(site.get("/lab.wasm").rest().contains("application/wasm"));
    for path in ["/missing", "/../private", "/%2e%2e/private"] {
        assert_eq!(status(site.get(path)), "404", "{path}");
    }
}

#[test]
fn the_channel_needs_its_own_host_origin_and_token() {
    let (mut site, other) = (Site::start(), Site::start());
    let (right, origin) = (site.headers(), format!("http://{}", site.host));
    for headers in [
        right.replace("X-ZabLab-Token", "X-Other"),
        right.replace(&site.token, &site.token[..8]),
        right.replace(&site.token, &other.token),
        right.replace("Host", "X-Other"),
        right.replace("127.0.0.1", "elsewhere"),
        right.replace(&site.host, &other.host),
        right.replace(&origin, "null"),
        right.replace(&origin, &format!("http://{}", other.host)),
    ] {
        for (request, line) in [
            ("GET /live/run/0", ""),
            ("POST /live/line", "crash 1 power"),
        ] {
            assert_eq!(
                status(site.send_with(request, &headers, line)),
                "403",
                "{headers}"
            );
        }
    }
    site.live.run("expect not crash 1");
    assert_eq!(answer(site.post("crash 1 power"))["ok"], true);
    site.live.run("expect crash 1");
}

#[test]
fn a_line_of_the_page_is_answered_like_a_typed_one_and_holds_up_no_other() {
    let mut site = Site::start();
    let waiting = site.post("until crash 2 within=60s");
    assert_eq!(
        answer(site.post("crash 9 power")),
        site.live.ask("crash 9 power")
    );
    assert!(waiting.is_silent());
    site.live.run("crash 2 power");
    assert_eq!(answer(waiting)["ok"], true);
    assert_eq!(answer(site.post(&"#".repeat(66_000)))["ok"], false);
}

#[cfg(unix)]
#[test]
#[ignore = "slow"]
fn the_channel_carries_the_whole_run_in_bounded_pieces() {
    let (site, mut run) = (Site::start(), String::new());
    site.follow_until(&mut run, site.live.connect());
    // Even an idle run tells a waiting page that time passes.
    site.follow_until(&mut run, "\n");
    let mut client = Socket::with_session(site.live.server(1));
    for number in 0..8 {
        client.create(&format!("/large-{number}"), &vec![b'x'; 300_000]);
    }
    assert_eq!(answer(site.post("crash 2 power"))["ok"], true);
    site.follow_until(&mut run, "crash 2 power");
    for offset in [1, usize::MAX] {
        assert_eq!(status(site.get(&format!("/live/run/{offset}"))), "416");
    }
    site.live.signal("INT");
    site.follow_until(&mut run, "zablab end");
    super::process::assert_replays(&super::file_with(&run));
}

#[test]
#[ignore = "slow"]
fn stalled_requests_are_bounded_and_closed() {
    let site = Site::start();
    let stalled: Vec<_> = (0..64)
        .map(|_| Socket::open(&site.host, b"GET /"))
        .collect();
    assert_eq!(site.get("/").rest(), "");
    assert!(is_ok(site.live.server(1)));
    for socket in stalled {
        assert_eq!(socket.rest(), "");
    }
    assert_eq!(status(site.get("/")), "200");
}
