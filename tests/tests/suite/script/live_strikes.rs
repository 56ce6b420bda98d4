//! Tests that a fault of a program's map strikes exactly its request. The evidence is what the
//! sockets receive and what the servers store, and not the driver's own account.

use zablab_core::base::{Duration, ServerId};
use zablab_core::live::{Baseline, ListedRequest, Miss, RequestFault};
use zablab_core::world::aim::Leg;
use zablab_tests::rig::Rig;
use zablab_tests::{Extent, frames, seeds, sweep};

const NO_NODE: i32 = -101;
const COMMIT_LATE: RequestFault = RequestFault::CommitLate {
    fsync: Duration::from_ms(1500),
};

/// Reads a list such as "c1 create /a, c2 getData /a".
fn listed(list: &'static str) -> Vec<ListedRequest> {
    let request = |(nth, line): (u32, &'static str)| {
        let words: Vec<&str> = line.split(' ').collect();
        ListedRequest {
            nth,
            client: words[0].to_owned(),
            operation: words[1],
            path: Some(words[2].to_owned()),
            is_write: words[1] == "create",
            owners: Vec::new(),
        }
    };
    (1..).zip(list.split(", ")).map(request).collect()
}

/// Looks for the last request of the first run in the third.
fn find_last(runs: [&'static str; 3], allows_new_sender: bool) -> Option<usize> {
    let [first, second, later] = runs.map(listed);
    let last = first.len() - 1;
    let mut finder = Baseline::new(first, second).finder(last);
    finder.allows_new_sender = allows_new_sender;
    later.iter().position(|request| finder.finds(request))
}

fn armed(seed: u64, fault: RequestFault, request: &'static str) -> Rig {
    armed_in(&format!("seed={seed}"), fault, request)
}

fn armed_in(settings: &str, fault: RequestFault, request: &'static str) -> Rig {
    let mut rig = Rig::new(&format!("ensemble {settings}\nuntil quiet"));
    let finder = Baseline::new(listed(request), listed(request)).finder(0);
    rig.live.list_requests(Some((fault, finder)));
    rig
}

/// The error codes of the replies that followed the handshake.
fn codes(rig: &Rig, socket: u64) -> Vec<i32> {
    let code = |frame: &Vec<u8>| i32::from_be_bytes(frame[16..20].try_into().expect("4 bytes"));
    rig.sent[&socket][1..].iter().map(code).collect()
}

fn is_stored(rig: &Rig, path: &str) -> bool {
    let peer = rig.live.world().host(ServerId(1)).process.as_ref();
    peer.expect("it runs").db().tree.node(path).is_some()
}

#[test]
fn a_request_is_found_by_client_operation_path_and_occurrence() {
    for (first, later, found) in [
        (
            "c1 ls /a, c1 create /b",
            "c1 ls /a, c1 ls /a, c1 create /b",
            Some(2),
        ),
        (
            "c1 ls /a, c1 ls /a",
            "c1 ls /a, c2 ls /a, c1 create /a, c1 ls /a",
            Some(3),
        ),
        ("c1 ls /a, c1 ls /a", "c1 ls /a, c1 ls /b", None),
        ("c1 ls /n1, c1 ls /n2", "c1 ls /n2, c1 ls /n1", Some(0)),
        ("c1 ls /n1, c1 ls /n2", "c1 ls /n1, c1 ls /n1", None),
        (
            "c1 ls /7a, c1 ls /8b",
            "c1 ls /3c, c1 ls /3c, c1 ls /4d",
            Some(2),
        ),
        (
            "c1 ls /_c_12ab-beef-lock-",
            "c1 ls /_c_ffff-0a0a-lock-",
            Some(0),
        ),
        ("c1 ls /read-01", "c1 ls /write-01, c1 ls /read/01", None),
        ("c1 ls /任务-1", "c1 ls /结果-1", None),
    ] {
        assert_eq!(
            find_last([first, first, later], false),
            found,
            "{first} in {later}"
        );
    }
}

#[test]
fn a_word_is_generated_only_if_each_run_has_another() {
    for (later, found) in [
        ("c1 ls /w-zq", Some(0)),
        ("c1 ls /w-yq", None),
        ("c1 ls /v-zq", None),
    ] {
        assert_eq!(
            find_last(["c1 ls /w-xq", "c1 ls /w-yq", later], false),
            found,
            "{later}"
        );
    }
}

#[test]
fn only_a_client_that_is_new_to_a_request_can_take_it_over() {
    let first = "c2 ls /a, c1 ls /a";
    let runs = [first, first, "c2 ls /a, c3 ls /a"];
    assert_eq!(
        [find_last(runs, false), find_last(runs, true)],
        [None, Some(1)]
    );
}

sweep!(earlier_requests_are_answered_and_the_struck_one_never_is);
fn earlier_requests_are_answered_and_the_struck_one_never_is(extent: Extent) {
    let repair_after = Duration::from_ms(500);
    for seed in seeds::or_fresh(1..=extent.seeds(120)) {
        for (fault, is_carried_out) in [
            (RequestFault::Lose(Leg::Request), false),
            (RequestFault::Lose(Leg::Reply), true),
            (COMMIT_LATE, true),
            (RequestFault::KillLeader { repair_after }, false),
            (RequestFault::Expire, false),
        ] {
            let is_write = seed % 2 == 0 || fault == COMMIT_LATE;
            let (name, struck) = match is_write {
                true => ("c1 create /b", frames::create(3, "/b", b"")),
                false => ("c1 getData /b", frames::get(3, "/b")),
            };
            let case = format!("seed {seed}, {fault:?}");
            let mut rig = armed(seed, fault, name);
            let socket = rig.connect((seed % 3) as u8 + 1);
            let batch = [
                frames::create(1, "/a", b""),
                frames::get(2, "/a"),
                struck,
                frames::create(4, "/c", b""),
            ];
            rig.live.received(socket, &batch.concat());
            rig.pass(7000);
            assert_eq!(codes(&rig, socket), [0, 0], "{case}");
            assert!(
                rig.closed.contains(&socket) && is_stored(&rig, "/a"),
                "{case}"
            );
            assert_eq!(is_stored(&rig, "/b"), is_write && is_carried_out, "{case}");
            assert!(is_carried_out || !is_stored(&rig, "/c"), "{case}");
            assert_eq!(rig.live.struck_request(), Ok(2), "{case}");
            rig.saved();
        }
    }
}

sweep!(a_client_that_reconnects_in_time_misses_its_own_late_write);
fn a_client_that_reconnects_in_time_misses_its_own_late_write(extent: Extent) {
    for seed in seeds::or_fresh(1..=extent.seeds(90)) {
        for (away, code, struck) in [
            (100, NO_NODE, Ok(0)),
            (2000, 0, Err(Miss::ReconnectedTooLate)),
        ] {
            let mut rig = armed(seed, COMMIT_LATE, "c1 create /a");
            let old = rig.connect((seed % 3) as u8 + 1);
            rig.live.received(old, &frames::create(1, "/a", b""));
            rig.pass(away);
            let resume = frames::resume(&rig.sent[&old][0]);
            let accepted = (seed / 3..).take(3).find_map(|turn| {
                let socket = rig.open((turn % 3) as u8 + 1, &resume);
                rig.pass(50);
                (!rig.closed.contains(&socket)).then_some(socket)
            });
            let new = accepted.expect("one of the servers takes it");
            rig.live.received(new, &frames::get(2, "/a"));
            rig.pass(1500);
            // This write would not be answered in time if the disks were still slow.
            rig.live.received(new, &frames::set(3, "/a", b"1"));
            rig.pass(100);
            assert_eq!(codes(&rig, new), [code, 0], "seed {seed}");
            assert_eq!(rig.live.struck_request(), struck, "seed {seed}");
            rig.saved();
        }
    }
}

/// ZooKeeper 3.8.0 does the same when its fsync is slowed down.
#[test]
fn on_its_old_server_or_the_leader_a_read_waits_for_the_late_write() {
    for (settings, old, new) in [("", 1, 1), ("", 1, 3), ("", 3, 3), ("servers=1", 1, 1)] {
        let mut rig = armed_in(settings, COMMIT_LATE, "c1 create /a");
        let mut socket = rig.connect(old);
        let resume = frames::resume(&rig.sent[&socket][0]);
        rig.live.received(socket, &frames::create(1, "/a", b""));
        rig.pass(100);
        while rig.closed.contains(&socket) {
            socket = rig.open(new, &resume);
            rig.pass(50);
        }
        rig.live.received(socket, &frames::get(2, "/a"));
        rig.pass(1500);
        assert_eq!(codes(&rig, socket), [0], "{settings} from {old} to {new}");
        assert_eq!(rig.live.struck_request(), Ok(0));
        rig.saved();
    }
}

sweep!(an_owner_has_lost_its_znode_before_the_other_request_arrives);
fn an_owner_has_lost_its_znode_before_the_other_request_arrives(extent: Extent) {
    for seed in seeds::or_fresh(1..=extent.seeds(90)) {
        for (create, code, struck) in [
            (frames::create_ephemeral(1, "/a"), NO_NODE, Ok(1)),
            (frames::create(1, "/a", b""), 0, Err(Miss::NoEffect)),
        ] {
            let mut rig = armed(
                seed,
                RequestFault::ExpireOwner("c1".into()),
                "c2 getData /a",
            );
            let [owner, other] = [seed, seed / 3].map(|turn| rig.connect((turn % 3) as u8 + 1));
            rig.live.received(owner, &create);
            rig.pass(100);
            rig.live
                .received(other, &[1, 2].map(|xid| frames::get(xid, "/a")).concat());
            rig.pass(200);
            assert_eq!(codes(&rig, other), [code; 2], "seed {seed}");
            assert_eq!(rig.closed.contains(&owner), struck.is_ok(), "seed {seed}");
            assert_eq!(rig.live.struck_request(), struck, "seed {seed}");
            rig.saved();
        }
    }
}
