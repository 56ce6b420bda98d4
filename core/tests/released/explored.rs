//! `zablab explore --program --json` prints what a grading script reads.
//!
//! The explored program is this test binary, running only [`fixture_subject`], so that no Python is
//! needed.

use std::env;
use std::io::{Read, Write};
use std::mem::discriminant;
use std::net::TcpStream;
use std::process::Command;

use serde_json::Value;
use zablab_tests::frames::{create, handshake};
use zablab_tests::released::Release;

use crate::{list, text};

/// Does what `programs/create.py` of the archive did, but only while it is being explored.
#[test]
#[ignore = "other tests start it"]
fn fixture_subject() {
    let (Ok(connect), Ok(_)) = (env::var("ZABLAB_CONNECT"), env::var("RELEASED_SUBJECT")) else {
        return;
    };
    let server = connect.split(',').next().expect("there is a server");
    let mut socket = TcpStream::connect(server).expect("the port listens");
    for frame in [handshake(), create(1, "/a", b"1")] {
        socket.write_all(&frame).expect("the connection is open");
        let mut length = [0; 4];
        socket.read_exact(&mut length).expect("a reply arrives");
        let mut reply = vec![0; u32::from_be_bytes(length) as usize];
        socket.read_exact(&mut reply).expect("it is whole");
    }
}

#[test]
fn the_map_of_a_program_keeps_its_fields_requests_and_cells() {
    for release in Release::since("80d0e2ea") {
        let output = Command::new(env!("CARGO_BIN_EXE_zablab"))
            .args(["explore", "--json", "--program"])
            .arg(env::current_exe().expect("it is running"))
            .args(["--ignored", "--exact", "explored::fixture_subject"])
            .env("RELEASED_SUBJECT", "yes")
            .env("RUST_BACKTRACE", "0")
            .current_dir(release.root())
            .output()
            .expect("it starts");
        assert_eq!(output.status.code(), Some(1), "{output:?}");
        let now: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
        let then = serde_json::from_str(&release.text("programs/map.json")).expect("it is JSON");
        assert_types(&now, &then);
        for (name, keys) in [
            ("requests", ["nth", "client", "op", "path"]),
            ("cells", ["row", "event", "column", "outcome"]),
        ] {
            for old in list(&then[name]) {
                let is_it = |new: &&Value| keys.iter().all(|key| new[key] == old[key]);
                let new = list(&now[name]).iter().find(is_it);
                let new = new.unwrap_or_else(|| panic!("{old} is missing from {now}"));
                assert_types(new, old);
                for path in ["output", "runFile"].iter().filter_map(|key| new.get(key)) {
                    assert!(release.root().join(text(path)).is_file(), "{path}");
                }
            }
        }
    }
}

/// An object may gain fields, so only the released ones are looked up.
fn assert_types(now: &Value, then: &Value) {
    for (key, old) in then.as_object().expect("it is an object") {
        let kind = now.get(key).map(discriminant);
        assert_eq!(kind, Some(discriminant(old)), "`{key}` of {now} was {old}");
    }
}
