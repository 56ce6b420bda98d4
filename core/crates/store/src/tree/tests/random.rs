//! Random requests, prepared ahead of what is applied.

use proptest::prelude::*;

use super::replay::Fuzzy;
use super::*;

#[derive(Clone, Debug)]
enum Act {
    Submit(SessionId, Request),
    Apply(usize),
    Visit(usize),
}

const PATHS: [&str; 9] = [
    "/a",
    "/b",
    "/a/x",
    "/a/y",
    "/b/x",
    "/a/x/k",
    "/a/x/l",
    "/zookeeper/z",
    "/",
];

fn path() -> impl Strategy<Value = String> {
    prop::sample::select(&PATHS[..]).prop_map(str::to_owned)
}

fn mode() -> impl Strategy<Value = CreateMode> {
    prop_oneof![
        6 => Just(CreateMode::Persistent),
        3 => Just(CreateMode::Ephemeral),
        1 => Just(CreateMode::PersistentSequential),
        1 => Just(CreateMode::EphemeralSequential),
        1 => Just(CreateMode::Container),
        1 => Just(CreateMode::Ttl(7)),
    ]
}

fn acl() -> impl Strategy<Value = Vec<Acl>> {
    prop_oneof![
        3 => Just(Acl::open()),
        1 => (0..3u8).prop_map(|user| vec![Acl {
            perms: 31,
            scheme: "digest".to_owned(),
            id: format!("u{user}:h"),
        }]),
    ]
}

fn version() -> impl Strategy<Value = i32> {
    prop_oneof![3 => Just(-1), 1 => 0..3]
}

fn simple() -> impl Strategy<Value = Request> {
    let text = prop_oneof![
        Just(None),
        Just(data("")),
        "[a-z]{1,3}".prop_map(|t| data(&t))
    ];
    prop_oneof![
        6 => (path(), mode(), acl(), text.clone()).prop_map(|(path, mode, acl, data)| {
            Request::create(path, data, acl, mode)
        }),
        4 => (path(), version()).prop_map(|(path, version)| Request::Delete { path, version }),
        2 => (path(), text, version()).prop_map(|(path, data, version)| {
            Request::SetData { path, data, version }
        }),
        1 => (path(), version()).prop_map(|(path, version)| Request::Check { path, version }),
    ]
}

fn request() -> impl Strategy<Value = Request> {
    prop_oneof![
        12 => simple(),
        2 => (path(), acl(), version()).prop_map(|(path, acl, version)| {
            Request::SetAcl { path, acl, version }
        }),
        3 => prop::collection::vec(simple(), 0..5).prop_map(Request::Multi),
        1 => Just(Request::CloseSession),
        1 => Just(Request::CreateSession { timeout_ms: 9 }),
        1 => path().prop_map(|path| Request::DeleteContainer { path }),
    ]
}

fn acts() -> impl Strategy<Value = Vec<Act>> {
    let session = prop_oneof![3 => Just(ALICE), 2 => Just(BOB)];
    let act = prop_oneof![
        6 => (session, request()).prop_map(|(session, request)| Act::Submit(session, request)),
        3 => (1..4usize).prop_map(Act::Apply),
        2 => (1..3usize).prop_map(Act::Visit),
    ];
    prop::collection::vec(act, 1..80)
}

/// Generates creates, deletes and ACL changes on a few paths, interleaved with steps in which a fuzzy snapshot copies one
/// node.
fn churn() -> impl Strategy<Value = Vec<Act>> {
    let names = || prop::sample::select(&["/a", "/a/x", "/a/y", "/b"][..]);
    let plain = prop_oneof![
        5 => (names(), acl()).prop_map(|(path, acl)| create_acl(path, acl)),
        1 => names().prop_map(|path| create_as(path, CreateMode::Ephemeral)),
        4 => names().prop_map(delete),
        1 => (names(), acl()).prop_map(|(path, acl)| set_acl(path, acl)),
    ];
    let act = prop_oneof![
        6 => plain.prop_map(|request| Act::Submit(ALICE, request)),
        3 => (1..4usize).prop_map(Act::Apply),
        1 => Just(Act::Visit(1)),
    ];
    prop::collection::vec(act, 1..60)
}

/// Runs `acts` on a new leader, checking each transaction's digest and that no prepared request fails when it is applied.
fn run(acts: &[Act]) -> Leader {
    let mut leader = Leader::new();
    leader.ids = vec![AuthId::superuser()];
    for act in acts {
        step(&mut leader, act);
    }
    apply(&mut leader, usize::MAX);
    leader
}

fn step(leader: &mut Leader, act: &Act) {
    match act {
        Act::Submit(session, request) => {
            leader.prepare(*session, request);
        }
        Act::Apply(n) => apply(leader, *n),
        Act::Visit(_) => {}
    }
}

fn apply(leader: &mut Leader, n: usize) {
    for _ in 0..n.min(leader.waiting.len()) {
        let expected = leader.waiting[0].body.clone();
        let applied = leader.apply_one().expect("one waits");
        match expected {
            TxnBody::Error { code } => assert_eq!(applied.error.code(), code),
            TxnBody::Multi(bodies) => assert_multi(&bodies, &applied.body),
            body => assert_eq!(applied.error, ErrorCode::Ok, "{body:?}"),
        }
    }
}

fn assert_multi(bodies: &[TxnBody], reply: &ReplyBody) {
    let ReplyBody::Multi(results) = reply else {
        panic!("a multi answers with a multi");
    };
    for (body, (code, _)) in bodies.iter().zip(results) {
        match body {
            TxnBody::Error { code: expected } => assert_eq!(code.code(), *expected),
            _ => assert_eq!(*code, ErrorCode::Ok),
        }
    }
}

fn config() -> ProptestConfig {
    ProptestConfig {
        failure_persistence: None,
        ..ProptestConfig::with_cases(500)
    }
}

proptest! {
    #![proptest_config(config())]

    #[test]
    #[ignore = "slow"]
    fn what_is_prepared_is_what_happens(acts in acts()) {
        let leader = run(&acts);
        assert_books(&leader.db);
        prop_assert!(leader.prep.is_empty());
    }

    #[test]
    #[ignore = "slow"]
    fn applying_any_suffix_again_changes_nothing(acts in acts(), cut in 0..100usize) {
        let leader = run(&acts);
        let mut again = leader.db.clone();
        let suffix = &leader.log[cut.min(leader.log.len())..];
        for txn in suffix {
            again.apply(txn, leader.rules);
        }
        prop_assert_eq!(again.tree.difference(&leader.db.tree), None);
        prop_assert_eq!(again.tree.digest(), leader.db.tree.digest());
        prop_assert_eq!(again.last_zxid, leader.db.last_zxid);
        prop_assert_eq!(&again.sessions, &leader.db.sessions);
        assert_books_after_replay(&again);
    }

    #[test]
    fn a_fuzzy_snapshot_and_its_replay_give_the_tree_back(
        acts in prop_oneof![acts(), churn(), churn()],
        start in 0..40usize,
    ) {
        let mut leader = Leader::new();
        leader.ids = vec![AuthId::superuser()];
        let (before, after) = acts.split_at(start.min(acts.len()));
        before.iter().for_each(|act| step(&mut leader, act));
        let mut snapshot = Fuzzy::begin(&leader);
        for act in after {
            step(&mut leader, act);
            if let Act::Visit(n) = act {
                (0..*n).for_each(|_| { snapshot.visit(&leader.db.tree); });
            }
        }
        apply(&mut leader, usize::MAX);
        let recovered = snapshot.recover(&leader, leader.rules);
        prop_assert_eq!(recovered.tree.difference(&leader.db.tree), None);
        prop_assert_eq!(recovered.tree.digest(), leader.db.tree.digest());
        prop_assert_eq!(&recovered.sessions, &leader.db.sessions);
        assert_books_after_replay(&recovered);
    }

    #[test]
    #[ignore = "slow"]
    fn a_failed_multi_leaves_no_trace(acts in acts(), next in request()) {
        let mut with = run(&acts);
        for request in [create("/z"), create_as("/a/s", CreateMode::PersistentSequential)] {
            with.prepare(BOB, &request);
        }
        let mut without = with.clone();
        let failing = Request::Multi(vec![
            create_as("/a/s", CreateMode::PersistentSequential),
            delete("/z"),
            create("/n"),
            check("/none", 0),
        ]);
        with.prepare(ALICE, &failing);
        without.prepare(ALICE, &delete("/none"));
        prop_assert_eq!(with.prep.len(), without.prep.len());
        prop_assert_eq!(with.prepare(BOB, &next), without.prepare(BOB, &next));
    }

    #[test]
    #[ignore = "slow"]
    fn two_servers_agree_even_to_the_numbers_of_lists(acts in acts()) {
        let leader = run(&acts);
        let mut other = Database::new();
        leader.log.iter().for_each(|txn| { other.apply(txn, leader.rules); });
        prop_assert_eq!(&other, &leader.db);
    }
}
