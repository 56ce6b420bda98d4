//! The start and the end of the process, its standard streams, and `--save`.

use std::fs;
use std::io::{BufRead, BufReader, Write, read_to_string};
use std::net::TcpListener;
use std::process::{Child, Command, Stdio};

use serde_json::Value;
use zablab_tests::frames::{close, get, ints, sized};
use zablab_tests::live::Live;

use super::client::{Socket, is_ok};
use super::{file_with, start, wait_until};
use crate::datadirs::scratch;
use crate::program::program;

/// A `zablab live` whose streams nobody reads unless the test does.
struct Process(Child);

impl Process {
    fn spawn(args: &[&str], stdout: impl Into<Stdio>) -> Self {
        let mut command = Command::new(program());
        command.args(["live", "--port", "0"]).args(args);
        command
            .stdin(Stdio::piped())
            .stdout(stdout)
            .stderr(Stdio::piped());
        Self(command.spawn().expect("it starts"))
    }

    /// Reads the connect string of `--json`, and closes standard output. Returns `None` after a failed start.
    fn connect_string(&mut self) -> Option<String> {
        let line = BufReader::new(self.0.stdout.take()?).lines().next()?.ok()?;
        let ready: Value = serde_json::from_str(&line).expect("it is JSON");
        ready["connect"].as_str().map(str::to_owned)
    }

    fn type_lines(&mut self, lines: &str) {
        let input = self.0.stdin.as_mut().expect("it is piped");
        input.write_all(lines.as_bytes()).expect("it reads");
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

fn read(path: &str) -> String {
    fs::read_to_string(path).expect("the file exists")
}

fn reserve_port() -> (TcpListener, u16) {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let port = listener.local_addr().expect("it is bound").port();
    (listener, port)
}

#[cfg(unix)]
pub fn assert_replays(file: &str) {
    let report = crate::program::zablab("run", &[file.into()], &[]).expect("it can be read");
    assert_eq!(report["recording"]["end"], "complete");
    assert_eq!(report["recording"]["verified"], true);
}

#[test]
fn a_failed_start_names_the_next_step_and_keeps_an_existing_file() {
    let (_listener, busy) = reserve_port();
    let (busy, saved) = (busy.to_string(), file_with("zablab 1\n"));
    let false_claim = file_with("zablab 1\nexpect crash 1\n");
    let page = scratch("live").display().to_string();
    fs::write(format!("{page}/index.html"), "").expect("the folder is writable");
    let missing = format!("{page}/missing/file");
    for (args, wanted) in [
        (
            &["--port", &busy][..],
            "already in use; choose another with --port",
        ),
        (&["--port", "65534"], "choose 65533 or less"),
        (&["--page", &page, "--page-port", &busy], "--page-port 0"),
        (&["--page", &missing], "cargo xtask build"),
        (&["--save", &missing], "name another file"),
        (&["--save", &page], "not a regular file"),
        (&[&saved], "this is the script"),
        (&[&false_claim], ":2:1: "),
    ] {
        let mut process = Process::spawn(
            &[&["--json", "--save", &saved], args].concat(),
            Stdio::piped(),
        );
        assert_eq!(process.connect_string(), None, "{args:?}");
        let error =
            read_to_string(process.0.stderr.take().expect("it is piped")).expect("it is text");
        assert!(error.contains(wanted), "{args:?}: {error}");
        assert_eq!(process.0.wait().expect("it ends").code(), Some(2));
        assert_eq!(read(&saved), "zablab 1\n");
    }
}

#[test]
fn the_servers_take_consecutive_ports() {
    // Another test may take a port between its release and the start.
    wait_until("three ports in a row are free", || {
        let (_, first) = reserve_port();
        let wanted = [0, 1, 2].map(|it| format!("127.0.0.1:{}", u32::from(first) + it));
        if wanted.iter().any(|it| TcpListener::bind(it).is_err()) {
            return false;
        }
        let mut process = Process::spawn(&["--json", "--port", &first.to_string()], Stdio::piped());
        let Some(connect) = process.connect_string() else {
            return false;
        };
        assert_eq!(connect, wanted.join(","));
        wanted.iter().all(|it| is_ok(it))
    });
}

#[test]
fn every_line_gets_one_answer_and_a_wrong_one_stops_nothing() {
    let mut live = start();
    for (line, wanted) in [
        (&b"crsh 1 power"[..], "crash"),
        (b"note \xff", "character 6"),
        (&vec![b'x'; 1 << 20], "64 KiB"),
        (b"until crash 1 within=10ms", "failed"),
    ] {
        let answer = live.ask_bytes(line);
        assert_eq!(answer["ok"], false);
        assert!(answer["error"].to_string().contains(wanted), "{answer}");
    }
    for line in ["", "# a comment", "\u{feff}crash 1 power\r"] {
        live.run(line);
    }
    let answer = live.ask("expect crash 1");
    assert_eq!(
        answer,
        serde_json::json!({"ok": true, "line": "expect crash 1"})
    );
}

#[test]
#[ignore = "slow"]
fn a_closed_output_and_a_full_error_pipe_stop_nothing() {
    let mut process = Process::spawn(&["--json"], Stdio::piped());
    let connect = process.connect_string().expect("it serves");
    let (address, _) = connect.split_once(',').expect("it has three servers");
    // Each of these causes a notice, and together they are more than the pipe and the queue before it hold.
    for _ in 0..2_000 {
        assert_eq!(Socket::open(address, &ints(&[-1])).rest(), "");
    }
    process.type_lines("client a\na create /typed \"1\"");
    process.0.stdin = None;
    let mut client = Socket::with_session(address);
    wait_until("the last line, which has no line end, is done", || {
        client.send(&get(1, "/typed"));
        client.frame()[16..].starts_with(&sized(b"1"))
    });
}

#[test]
fn a_person_is_told_what_it_is_for_and_what_the_clients_do() {
    let output = file_with("");
    let stdout = fs::File::create(&output).expect("the folder is writable");
    let mut process = Process::spawn(&["--save", &file_with("")], stdout);
    let prints = |text: &str| wait_until(text, || read(&output).contains(text));
    for text in [
        "learning and testing",
        "nothing on disk",
        "cargo xtask live",
        "credentials",
        "Ctrl-C",
    ] {
        prints(text);
    }
    let greeting = read(&output);
    let address = greeting
        .split([' ', ','])
        .find(|it| it.starts_with("127.0.0.1:"));
    let mut clients = [(); 2].map(|()| Socket::with_session(address.expect("it is printed")));
    prints("c1 is connected to S1");
    clients[1].send(&close(1));
    prints("c2 has closed its session");
    process.type_lines("# \u{1b}[2J\nnonsense\nquit\nHelp\nuntil leader\nexpire c1\n");
    for text in [
        "error: expected a verb",
        "no line of script",
        "lose next reply",
        "timed out.\nok: until leader",
        "ok: expire c1",
        "c1 has expired",
    ] {
        prints(text);
    }
    assert!(!read(&output).contains('\u{1b}'));
}

#[test]
fn the_page_is_found_beside_the_program_and_is_optional() {
    let dir = scratch("live");
    let installed = dir.join(program().file_name().expect("it is a file"));
    fs::hard_link(program(), &installed).expect("both are in Cargo's target folder");
    let without = Live::start(&installed, &[]);
    assert_eq!(without.ready.get("page"), Some(&Value::Null));
    assert!(is_ok(without.server(1)));
    fs::create_dir(dir.join("page")).expect("the folder is writable");
    fs::write(dir.join("page/index.html"), "").expect("the folder is writable");
    assert!(
        Live::start(&installed, &[])
            .page()
            .starts_with("http://127.0.0.1:")
    );
    drop(without);
    // This only frees space, and Windows refuses it while another test runs the linked program.
    let _ = fs::remove_file(installed);
}

#[cfg(unix)]
#[test]
fn a_signal_leaves_a_private_file_with_the_run() {
    use std::os::unix::fs::PermissionsExt;

    for signal in ["INT", "TERM", "KILL"] {
        let file = file_with("an older run");
        let mut live = Live::start(program(), &["--save", &file]);
        Socket::with_session(live.server(1)).create("/kept", b"1");
        live.run("crash 3 power");
        live.signal(signal);
        let status = live.wait();
        assert!(read(&file).contains("/kept") && read(&file).contains("crash 3 power"));
        let mode = fs::metadata(&file).expect("it exists").permissions().mode();
        assert_eq!(mode & 0o077, 0);
        if signal != "KILL" {
            assert!(status.success(), "{signal}");
            assert_replays(&file);
        }
    }
}

#[cfg(unix)]
#[test]
fn standard_error_says_which_faults_struck_and_which_never_did() {
    for (args, status) in [
        (&[][..], "not struck: lose"),
        (&["--json"], r#""leader":3"#),
    ] {
        let output = file_with("");
        let stdout = fs::File::create(&output).expect("the folder is writable");
        let mut process = Process::spawn(args, stdout);
        process.type_lines("lose next reply op=set\nlose next reply op=get\nclient a\na get /\n");
        process.type_lines("until struck 1\nSTATUS\r\n");
        wait_until(status, || read(&output).contains(status));
        let kill = format!("kill {}", process.0.id());
        Command::new("sh")
            .args(["-c", &kill])
            .status()
            .expect("there is a shell");
        let error =
            read_to_string(process.0.stderr.take().expect("it is piped")).expect("it is text");
        assert!(
            error.contains("has struck: lose next reply op=get\n"),
            "{error}"
        );
        assert!(
            error.ends_with("never struck: lose next reply op=set\n"),
            "{error}"
        );
    }
}
