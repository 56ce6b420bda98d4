//! Clients that are fast, slow, broken or many.

use std::io::Write;
use std::net::Shutdown;

use zablab_tests::frames::{get, handshake, ints, sized};

use super::client::{Socket, is_ok};
use super::{start, start_with, wait_until};

/// Sessions last longer than a test waits, so that an expiry cannot be what closes a connection.
const LONG_SESSIONS: &str = "ensemble tick=10s";

#[test]
fn two_runs_of_a_script_give_other_session_ids_unless_it_sets_the_clock() {
    let first_session = |script| {
        let live = start_with(script);
        Socket::open(live.server(1), &handshake()).frame()[8..16].to_vec()
    };
    assert_ne!(first_session("until leader"), first_session("until leader"));
    let fixed = "ensemble clock=2020-01-01T00:00:00Z";
    assert_eq!(first_session(fixed), first_session(fixed));
}

#[test]
fn a_stream_may_arrive_in_any_pieces_and_end_early() {
    let live = start();
    let mut client = Socket::open(live.server(1), b"");
    client.0.set_nodelay(true).expect("it is open");
    for byte in [handshake(), get(5, "/")].concat() {
        client.send(&[byte]);
        assert!(is_ok(live.server(2)));
    }
    assert_eq!(client.frame().len(), 37);
    client.reply(5);

    let netcat = Socket::open(live.server(3), b"srvr\n");
    // The server may have answered and closed already.
    let _ = netcat.0.shutdown(Shutdown::Write);
    assert!(netcat.rest().contains("Mode: leader"));
}

#[test]
#[ignore = "slow"]
fn a_late_reader_gets_every_reply_of_a_long_pipeline_in_order() {
    let mut live = start();
    let mut client = Socket::with_session(live.server(1));
    let data = [b'x'; 8_000];
    client.create("/x", &data);
    let mut writer = Socket(client.0.try_clone().expect("it is open"));
    let requests: Vec<u8> = (1..=8_000).flat_map(|xid| get(xid, "/x")).collect();
    std::thread::spawn(move || writer.send(&requests));
    live.run("run 500ms");
    for xid in 1..=8_000 {
        assert!(client.reply(xid).starts_with(&sized(&data)));
    }
}

#[test]
#[ignore = "slow"]
fn an_oversized_malformed_stalled_or_unread_connection_is_closed_alone() {
    let live = start_with(LONG_SESSIONS);
    let address = live.server(1);
    let mut bystander = Socket::with_session(address);
    bystander.create("/large", &vec![b'x'; 200_000]);

    let mut bad = vec![Socket::open(address, b"")];
    for bytes in [
        ints(&[2 << 20]),
        ints(&[-5]),
        sized(b"abc"),
        ints(&[40, 1]),
        b"GET / HTTP/1.1\r\n\r\n".to_vec(),
    ] {
        let mut with_session = Socket::with_session(address);
        with_session.send(&bytes);
        bad.extend([with_session, Socket::open(address, &bytes)]);
    }
    let mut unread = Socket::with_session(address);
    unread.send(&get(1, "/large").repeat(1_000));
    bystander.create("/during", b"");

    wait_until("the unread connection is closed", || {
        unread.0.write_all(&get(1, "/")).is_err()
    });
    for socket in bad {
        assert_eq!(socket.rest(), "");
    }
    bystander.create("/after", b"");
}

#[test]
#[cfg_attr(target_os = "macos", ignore = "needs more than 256 open files")]
fn connections_beyond_the_limit_are_closed_until_a_place_is_free() {
    let live = start_with(LONG_SESSIONS);
    let mut clients: Vec<_> = (0..500)
        .map(|_| Socket::open(live.server(1), &handshake()))
        .collect();
    assert!(clients.iter_mut().all(|it| it.frame().len() == 37));
    assert!(!is_ok(live.server(2)));
    clients[0].create("/served", b"");
    clients.pop();
    wait_until("a place is free", || is_ok(live.server(2)));
}
