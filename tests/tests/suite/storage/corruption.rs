//! Reproduces the targeted corruptions of Alagappan et al., *Protocol-Aware Recovery for Consensus-Based Storage*, FAST 2018.
//!
//! Three servers store four confirmed writes. Each of the 4,096 subsets of these twelve log records is damaged, and the
//! ensemble is started again. The paper measured ZooKeeper 3.4.8, and the engine plays 3.8.0.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::iter;

use zablab_core::base::ServerId;
use zablab_core::scenario::{Runner, parse};
use zablab_core::storage::{Found, LogFile};
use zablab_tests::{Extent, scripts, sweep};

use Ending::{Correct, Unavailable, Unsafe};

const SERVERS: [u8; 3] = [1, 2, 3];
const WRITES: [&str; 4] = ["/w1", "/w2", "/w3", "/w4"];
const LOG: &str = "log.100000001";
const PREPARATION: &str = "zablab 1
ensemble servers=3 profile=3.8.0 pre-alloc=8K
until quiet
client a
repeat 4 {
a create /w$i
until reply a OK
}
a close
until session a closed
run 100ms
disk all settle
repeat 3 crash $i process
run 100ms
";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Ending {
    Unavailable,
    /// The ensemble serves, but a confirmed write is missing.
    Unsafe,
    Correct,
}

/// A set of damaged records, with one bit for each server and write.
#[derive(Clone, Copy)]
struct Pattern(u16);

impl Pattern {
    /// The sample's stride is odd, so each server still has each of its 16 subsets damaged. It also has every pattern that
    /// damages one server alone, because those are rare.
    fn all(extent: Extent) -> impl Iterator<Item = Self> {
        let all = (0..1 << (SERVERS.len() * WRITES.len())).map(Self);
        all.filter(move |it| it.0.is_multiple_of(extent.pick(23, 1)) || it.spares_a_majority())
    }

    fn damaged(self, server: u8) -> impl Iterator<Item = usize> {
        let bits = self.0 >> (usize::from(server - 1) * WRITES.len());
        (0..WRITES.len()).filter(move |write| bits & (1 << write) != 0)
    }

    fn spares_a_majority(self) -> bool {
        let is_intact = |server: &u8| self.damaged(*server).next().is_none();
        SERVERS.into_iter().filter(is_intact).count() > SERVERS.len() / 2
    }

    /// Whether every write still has an intact copy.
    fn is_recoverable(self) -> bool {
        let has = |server, write| self.damaged(server).all(|it| it != write);
        (0..WRITES.len()).all(|write| SERVERS.into_iter().any(|server| has(server, write)))
    }
}

sweep!(damaged_tails_lose_writes_as_in_fast_2018);
fn damaged_tails_lose_writes_as_in_fast_2018(extent: Extent) {
    ends_as_in_the_paper(extent, end_marker, Unsafe);
}

sweep!(damaged_headers_stop_the_ensemble_as_in_fast_2018);
fn damaged_headers_stop_the_ensemble_as_in_fast_2018(extent: Extent) {
    ends_as_in_the_paper(extent, checksum, Unavailable);
}

/// The paper's losses are a worst case, since they need the damaged servers to elect a leader among themselves.
#[test]
fn an_intact_server_that_starts_first_repairs_two_damaged_tails() {
    let (prepared, pattern) = (prepare(), Pattern(0b0000_0010_0010));
    assert_eq!(restart(&prepared, pattern, end_marker, [1, 2, 3]), Unsafe);
    assert_eq!(restart(&prepared, pattern, end_marker, [3, 1, 2]), Correct);
}

fn end_marker(record: &Found) -> u64 {
    record.end - 1
}

/// The lowest byte of the checksum, with which a record begins.
fn checksum(record: &Found) -> u64 {
    record.offset + 7
}

fn ends_as_in_the_paper(extent: Extent, byte: fn(&Found) -> u64, failure: Ending) {
    let prepared = prepare();
    let mut counts = BTreeMap::new();
    for pattern in Pattern::all(extent) {
        let mut order = SERVERS;
        order.sort_by_key(|server| Reverse(pattern.damaged(*server).count()));
        let ending = restart(&prepared, pattern, byte, order);
        let expected = if pattern.spares_a_majority() {
            Correct
        } else {
            failure
        };
        assert_eq!(ending, expected, "pattern {:012b}", pattern.0);
        *counts
            .entry((pattern.is_recoverable(), ending))
            .or_insert(0) += 1;
    }
    if extent == Extent::Whole {
        let paper = [
            ((true, Correct), 46),
            ((true, failure), 2355),
            ((false, failure), 1695),
        ];
        assert_eq!(counts, paper.into());
    }
}

fn prepare() -> Runner {
    let runner = scripts::run(parse(PREPARATION).expect("it is valid"), |_, _| {});
    assert!(runner.passed(), "{:?}", runner.checks());
    runner
}

/// Flips a bit in `byte` of each record of the pattern, and starts the servers. The first two get time to elect a leader.
fn restart(prepared: &Runner, pattern: Pattern, byte: fn(&Found) -> u64, order: [u8; 3]) -> Ending {
    let mut script = "zablab 1\n".to_owned();
    for server in SERVERS {
        let records = records(prepared, server);
        for offset in pattern.damaged(server).map(|write| byte(&records[write])) {
            script += &format!("disk {server} flip file={LOG} offset={offset} bit=0\n");
        }
    }
    let [a, b, c] = order;
    script += &format!(
        "restart {a}\nrestart {b}\nuntil quiet within=5s\nrestart {c}\nuntil quiet within=5s"
    );
    let mut runner = prepared.clone();
    for line in parse(&script).expect("it is valid").lines {
        runner.play(line.action, &mut ()).expect("it is possible");
    }
    let running = runner
        .world()
        .hosts()
        .iter()
        .filter_map(|host| host.process.as_ref());
    let serving = running.filter(|peer| peer.serves());
    let trees: Vec<_> = serving.map(|peer| &peer.db().tree).collect();
    let is_everywhere = |path| trees.iter().all(|tree| tree.node(path).is_some());
    if trees.is_empty() {
        Unavailable
    } else if WRITES.into_iter().all(is_everywhere) {
        Correct
    } else {
        Unsafe
    }
}

/// The records of the four writes in a server's log.
fn records(runner: &Runner, server: u8) -> Vec<Found> {
    let file = runner.world().host(ServerId(server)).disk.file(LOG);
    let content = file.expect("the first epoch has a log").content().clone();
    let mut log = LogFile::open(LOG.into(), content).expect("the log is intact");
    let all = iter::from_fn(|| log.next_record().expect("the log is intact").ok());
    all.filter(|it| it.record.txn.body.path().is_some())
        .collect()
}
