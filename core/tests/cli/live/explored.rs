//! `zablab explore --program`.
//!
//! The explored program is this test binary, running only [`fixture_subject`].

use std::io::{Read, Write};
use std::net::TcpListener;
use std::process::{Command, Output};
use std::{env, fs};

use serde_json::Value;
use tempfile::TempDir;
use zablab_tests::frames::{close, create, get};

use super::client::Socket;
use crate::program::program;

const SUBJECT: [&str; 4] = [
    "--ignored",
    "--exact",
    "live::explored::fixture_subject",
    "--nocapture",
];

/// Does nothing unless it is being explored.
#[test]
#[ignore = "other tests start it"]
fn fixture_subject() {
    let (Ok(connect), Ok(kind)) = (env::var("ZABLAB_CONNECT"), env::var("SUBJECT")) else {
        return;
    };
    let session = || Socket::with_session(connect.split(',').next().expect("there is a server"));
    let try_once = |socket: &mut Socket, frame: &[u8]| {
        let _ = socket.0.write_all(frame);
        let _ = socket.0.read(&mut [0; 1024]);
    };
    let is_first = fs::File::create_new("ran").is_ok();
    let mut socket = session();
    match &*kind {
        "pipelines" => {
            println!("sending both");
            socket.send(&[create(1, "/a", b""), create(2, "/b", b"")].concat());
            socket.reply(1);
            socket.reply(2);
        }
        "tolerates" => {
            try_once(&mut socket, &close(1));
            try_once(
                &mut session(),
                &get(1, &format!("/id-{}", std::process::id())),
            );
        }
        "changes" if is_first => socket.create("/a", b""),
        "prints" => {
            socket.send(&create(1, "/a", b""));
            match socket.0.read(&mut [0; 1024]) {
                Ok(1..) => println!("Created"),
                _ => eprintln!("Exception"),
            }
            println!("End of input");
            // The test harness would go on to print a duration, which differs between runs.
            std::process::exit(0);
        }
        "flakes" => {
            try_once(&mut socket, &get(1, "/"));
            assert!(is_first || fs::File::create_new("flaked").is_err());
        }
        "hangs" => {
            try_once(&mut socket, &create(1, "/a", b""));
            if !is_first {
                std::thread::sleep(super::PATIENCE);
            }
        }
        _ => {}
    }
}

struct Folder(TempDir);

impl Folder {
    fn new() -> Self {
        Self(TempDir::new().expect("there is a temporary folder"))
    }

    fn zablab(&self, line: &str) -> Command {
        let mut command = Command::new(program());
        command.current_dir(&self.0).args(line.split_whitespace());
        command
    }

    fn explore(&self, options: &str, kind: &str, code: i32) -> Output {
        let mut command = self.zablab(&format!("explore {options} --program"));
        command.arg(env::current_exe().expect("it is running"));
        // The subject fails by panicking, and a backtrace would fill the lines that are shown.
        command.env("RUST_BACKTRACE", "0");
        ended(command.args(SUBJECT).env("SUBJECT", kind), code)
    }

    fn map(&self, options: &str, kind: &str, code: i32) -> Value {
        let output = self.explore(&format!("--json {options}"), kind, code);
        serde_json::from_slice(&output.stdout).expect("it is JSON")
    }

    fn read(&self, path: &str) -> String {
        text(&fs::read(self.0.path().join(path)).unwrap_or_default())
    }
}

fn ended(command: &mut Command, code: i32) -> Output {
    let output = command.output().expect("it starts");
    assert_eq!(output.status.code(), Some(code), "{output:?}");
    output
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

fn all<'a>(map: &'a Value, field: &str) -> Vec<&'a str> {
    let cells = map["cells"].as_array().expect("it is a list");
    cells
        .iter()
        .filter_map(|cell| cell[field].as_str())
        .collect()
}

#[test]
fn each_failure_keeps_its_files_and_can_be_repeated_alone() {
    let folder = Folder::new();
    let map = folder.map("--out map.svg", "pipelines", 1);
    assert_eq!(all(&map, "outcome"), ["fails"; 8]);
    assert_eq!(all(&map, "column"), ["create /a", "create /b"].repeat(4));
    assert!(folder.read("map.svg").contains("Fails: 8"));
    assert_eq!(all(&map, "runFile").len(), 8);
    for (run_file, output) in all(&map, "runFile").into_iter().zip(all(&map, "output")) {
        let replay = text(&ended(folder.zablab("run").arg(run_file), 0).stdout);
        for part in ["✗ Recorded verdict", "fails. At create /", "fault strikes"] {
            assert!(replay.contains(part), "{replay}");
        }
        assert!(folder.read(output).contains("sending both"));
    }
    let alone = text(&folder.explore("--cell reply-lost:2", "pipelines", 1).stdout);
    for part in ["At create /b, the reply is lost", "map-2", "sending both"] {
        assert!(alone.contains(part), "{alone}");
    }
}

#[test]
fn a_program_that_holds_leaves_no_files_and_its_random_names_are_no_difference() {
    let folder = Folder::new();
    let map = folder.map("--fault expire --jobs 2 --as 3.8.0", "tolerates", 0);
    assert_eq!(all(&map, "outcome"), ["holds"; 4]);
    assert_eq!(all(&map, "event"), ["2"; 4], "the close has number 1");
    assert!(map["warning"].is_null() && !folder.0.path().join("zablab-runs").exists());
    let table = text(&folder.explore("--lang zh-CN", "tolerates", 0).stdout);
    assert!(
        table.contains("getData /id-") && table.contains("✓ 通过：3 次"),
        "{table}"
    );
}

#[test]
fn an_error_that_is_only_printed_fails_a_test_of_the_output() {
    for (options, code, end) in [
        ("", 0, "exits with 0."),
        ("--must-print Created", 1, "never prints \"Created\"."),
        (
            "--must-not-print Traceback --must-not-print Exception",
            1,
            "prints \"Exception\".",
        ),
    ] {
        let map = Folder::new().map(options, "prints", code);
        let sentences = all(&map, "sentence");
        assert_eq!(
            sentences
                .iter()
                .filter(|sentence| sentence.ends_with(end))
                .count(),
            4,
            "{map}"
        );
    }
}

#[test]
fn a_failure_quotes_a_line_that_the_run_without_a_fault_does_not_print() {
    let table = text(
        &Folder::new()
            .explore("--must-print Created", "prints", 1)
            .stdout,
    );
    let quotes = table.lines().filter(|line| line.starts_with("  | "));
    assert_eq!(
        quotes.filter(|line| line.ends_with("Exception")).count(),
        4,
        "{table}"
    );
}

#[test]
fn a_program_that_fails_once_without_a_fault_does_not_pass() {
    let map = Folder::new().map("", "flakes", 1);
    assert_eq!(all(&map, "outcome"), ["holds"; 3]);
    assert!(map["warning"].to_string().contains("no-fault.txt"), "{map}");
}

#[test]
fn a_green_map_says_what_it_did_not_try() {
    let folder = Folder::new();
    fs::write(folder.0.path().join("quick.zab"), "ensemble force-sync=no").expect("it is writable");
    for (options, line) in [
        ("", "\nNot tried: expiry (--fault expire), a second fault"),
        ("quick.zab --fault expire", "\nNot tried: late commits"),
    ] {
        let table = text(&folder.explore(options, "prints", 0).stdout);
        assert!(table.contains(line), "{table}");
    }
}

#[test]
fn a_request_that_does_not_come_again_is_missed_with_a_warning() {
    let map = Folder::new().map("", "changes", 1);
    assert_eq!(all(&map, "outcome"), ["missed"; 4]);
    assert!(map["warning"].to_string().contains("request 1 is missing"));
}

#[test]
#[ignore = "slow"]
fn a_killed_leader_restarts_while_the_program_hangs() {
    let folder = Folder::new();
    let map = folder.map(
        "--cell leader-killed:1 --repair-after 10ms --timeout 4s",
        "hangs",
        1,
    );
    assert_eq!(all(&map, "outcome"), ["hangs"]);
    let run = folder.read(all(&map, "runFile")[0]);
    assert!(
        run.contains("\ncrash ") && run.contains("\nrestart "),
        "{run}"
    );
}

#[test]
fn what_gives_no_map_ends_with_2_and_names_the_next_step() {
    let folder = Folder::new();
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let busy = listener.local_addr().expect("it is bound").port();
    for (options, advice) in [
        ("--budget 7", "--budget 8"),
        ("--budget 7", "2  c1 create /b"),
        ("--cell c2-expired:1", "nor any other"),
        ("--must-print absent", "never prints \"absent\""),
        (&format!("--port {busy}"), "in use"),
        (&format!("--port {busy} --jobs 2"), "leave out --jobs"),
        ("--cell reply:1", "reply-lost"),
        ("--cell reply-lost:3", "no request \"3\""),
        ("--fault power", "expire"),
        ("--find", "cannot be used with"),
        ("--repeat", "cannot be used with"),
        ("--timeout 0s", "above zero"),
        ("--out absent/map.svg", "existing folder"),
    ] {
        let error = text(&folder.explore(options, "pipelines", 2).stderr);
        assert!(error.contains(advice), "{options}: {error}");
    }
    assert!(text(&folder.explore("", "idles", 2).stderr).contains("no request"));
    for (line, advice) in [
        ("explore", "<FILE>"),
        ("explore every-moment --timeout 1s", "add --program"),
        ("explore --program ./absent", "cannot run \"./absent\""),
    ] {
        let error = text(&ended(&mut folder.zablab(line), 2).stderr);
        assert!(error.contains(advice), "{line}: {error}");
    }
}

#[cfg(unix)]
#[test]
fn the_program_gets_its_arguments_and_no_input_and_may_print_anything() {
    let script = r#"cat; yes | head -c 3000000; printf '\377\033'; echo "$@""#;
    let folder = Folder::new();
    let mut command = folder.zablab("explore --program sh -c");
    command.args([script, "sh", "--json", "--", "--help", "at={connect}/app"]);
    let error = text(&ended(&mut command, 2).stderr);
    for part in [
        "never connected",
        "\u{fffd}\u{fffd}--json -- --help at=127.0.0.1:",
    ] {
        assert!(error.contains(part), "{error}");
    }
}

#[cfg(target_os = "linux")]
#[test]
fn no_process_outlives_an_exit_or_a_signal() {
    let start = "sleep 90 & echo $! $$ > ids; setsid sleep 90 & echo $! >> ids; sleep 0.1";
    for (end, code) in [
        ("exit", 2),
        ("kill -INT $PPID; wait", 130),
        ("kill -TERM $PPID; wait", 143),
    ] {
        let folder = Folder::new();
        ended(
            folder
                .zablab("explore --program sh -c")
                .arg(format!("{start}; {end}")),
            code,
        );
        let ids = folder.read("ids");
        let is_gone = |id: &&str| fs::metadata(format!("/proc/{id}")).is_err();
        assert_eq!(ids.split_whitespace().filter(is_gone).count(), 3, "{end}");
    }
}
