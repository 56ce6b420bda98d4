//! What faults do to real sockets, and how the run keeps time.

use std::io::ErrorKind;
use std::net::{TcpListener, TcpStream};
use std::time::{Duration, Instant};

use zablab_tests::frames::{close, get, handshake};

use super::client::{Socket, is_ok};
use super::{start, start_with};

fn refuses(address: &str) -> bool {
    TcpStream::connect(address).is_err_and(|it| it.kind() == ErrorKind::ConnectionRefused)
}

#[test]
fn a_killed_server_has_closed_its_connections_and_its_port_when_the_line_is_answered() {
    let mut live = start();
    for round in 0..3 {
        let before_handshake = Socket::open(live.server(1), b"");
        let mut client = Socket::with_session(live.server(1));
        client.create(&format!("/{round}"), b"");
        live.run("crash 1 process");
        assert!(refuses(live.server(1)));
        assert!(!client.is_silent() && !before_handshake.is_silent());
        assert_eq!(client.rest(), "");
        if cfg!(target_os = "linux") {
            assert!(
                TcpListener::bind(live.server(1)).is_err(),
                "the port is kept"
            );
        }
        live.run("restart 1");
        assert!(is_ok(live.server(1)));
        live.run("until synced 1");
    }
}

#[test]
fn stopped_and_spare_machines_refuse_from_the_start() {
    let mut live = start_with("ensemble servers=3 stopped=2 spare=1");
    assert_eq!(
        live.connect(),
        [1, 2, 3].map(|id| live.server(id)).join(",")
    );
    assert!(refuses(live.server(2)) && refuses(live.server(4)));
    live.run("start 2");
    assert!(is_ok(live.server(2)));
}

#[test]
fn a_server_without_power_or_cut_off_is_silent() {
    for (fault, repair) in [
        ("crash 1 power", "restart 1"),
        ("partition 2,3 1", "heal"),
        ("pause 1", "resume 1"),
    ] {
        let mut live = start();
        let mut client = Socket::with_session(live.server(1));
        live.run(fault);
        client.send(&get(1, "/"));
        let word = Socket::open(live.server(1), b"ruok");
        let newcomer = Socket::open(live.server(1), &handshake());
        Socket::with_session(live.server(2)).create("/elsewhere", b"");
        live.run("run 300ms");
        assert_eq!(
            [client, word, newcomer].map(|it| it.is_silent()),
            [true; 3],
            "{fault}"
        );
        live.run(repair);
        assert!(is_ok(live.server(1)), "{repair}");
    }
}

#[test]
fn a_wait_passes_in_real_time() {
    let mut live = start();
    let began = Instant::now();
    live.run("run 500ms");
    assert!(began.elapsed() >= Duration::from_millis(499));
}

#[cfg(unix)]
#[test]
#[ignore = "slow"]
fn the_time_in_which_the_process_was_suspended_does_not_pass_in_the_run() {
    let mut live = start();
    live.signal("STOP");
    std::thread::sleep(Duration::from_secs(5));
    live.signal("CONT");
    // This line is refused if the run is already past that instant.
    live.run("at 5s");
}

#[cfg(target_os = "linux")]
#[test]
#[ignore = "slow"]
fn an_idle_run_sleeps_also_after_its_input_has_ended() {
    let mut live = start();
    let mut client = Socket::with_session(live.server(2));
    drop(Socket::with_session(live.server(2)));
    live.run("crash 1 process");
    live.close_input();
    let processor_ticks = || -> u64 {
        let stat = std::fs::read_to_string(format!("/proc/{}/stat", live.id())).expect("it runs");
        let user_and_system = stat.split(' ').skip(13).take(2);
        user_and_system
            .map(|it| it.parse::<u64>().expect("it is a number"))
            .sum()
    };
    let before = processor_ticks();
    std::thread::sleep(Duration::from_secs(2));
    // A loop that spins would use up to 200 ticks. Other load on the machine adds none.
    assert!(processor_ticks() - before < 10);
    client.create("/still-here", b"");
}

#[test]
fn the_ipv6_port_follows_its_server_where_the_machine_has_one() {
    let (mut live, has_ipv6) = (start(), TcpListener::bind("[::1]:0").is_ok());
    let (_, port) = live.server(1).split_once(':').expect("it has a port");
    let host = if has_ipv6 { "[::1]" } else { "127.0.0.1" };
    let address = format!("{host}:{port}");
    let conf = Socket::open(&address, b"conf").rest();
    assert!(conf.starts_with(&format!("clientPort={port}\n")), "{conf}");
    live.run("crash 1 process");
    assert!(refuses(&address));
    live.run("restart 1");
    assert!(is_ok(&address));
}

#[test]
fn a_set_up_keeps_its_delays_only_if_it_names_them() {
    for (ensemble, is_quick) in [("tick=2s", true), ("latency=1ms..5ms", false)] {
        let mut live = start_with(&format!("ensemble {ensemble}\nclient a\nrun 2s"));
        // The lines of a block follow each other without any real time between them.
        for line in ["repeat 1 {", "a create /a", "until reply a OK within=3ms"] {
            live.run(line);
        }
        assert_eq!(live.ask("}")["ok"], is_quick, "{ensemble}");
    }
}

#[test]
fn the_answer_to_a_fault_on_a_closed_session_has_a_warning() {
    let mut live = start();
    let _open = Socket::with_session(live.server(1));
    let mut closed = Socket::with_session(live.server(2));
    closed.send(&close(1));
    closed.reply(1);
    let answer = live.ask("cut 2 c2");
    assert_eq!(answer["ok"], true);
    assert!(
        answer["warning"]
            .to_string()
            .contains("c2, whose session has ended"),
        "{answer}"
    );
    assert_eq!(live.ask("cut 1 c1").get("warning"), None);
}
