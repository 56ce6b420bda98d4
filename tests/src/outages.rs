//! Generates random scripts in which three simulated servers behave like a real ZooKeeper release. The only faults are
//! process crashes.
//!
//! The scripts leave disks that differ in many ways: in their snapshots, in uncommitted log tails, and in interrupted
//! synchronisations. If a script violates one of ZooKeeper's guarantees, the cause must be a known defect of the simulated
//! release.

use std::sync::Arc;

use zablab_core::base::Dice;
use zablab_core::base::rng::Subject;
use zablab_core::protocol::Profile;
use zablab_core::scenario::{Options, Progress, Runner, parse};

const SERVERS: [u8; 3] = [1, 2, 3];
const WRITE_POINTS: [&str; 4] = ["after-write", "after-fsync", "after-ack", "after-commit"];
const SYNC_POINTS: [&str; 3] = ["during-sync", "before-epoch", "after-epoch"];

/// A script that ends with all servers down, and an order in which to start them.
#[derive(Clone, Debug)]
pub struct Outages {
    /// The lines of the script. Some may be refused when they run, see [`play`].
    pub lines: Vec<String>,
    /// The order in which to start the servers. The first two form a quorum.
    pub order: [u8; 3],
}

/// Generates the script for a seed. Session timeouts are long, so that no session expires while real servers run on the
/// resulting disks.
pub fn generate(seed: u64, profile: Profile) -> Outages {
    let mut dice = Dice::new(seed, Subject::Generator);
    let ensemble = format!(
        "ensemble seed={seed} profile={} max-session-timeout=10m snap-count={} pre-alloc=4K",
        profile.name(),
        dice.pick(&[2, 4, 8, 100_000, 100_000]),
    );
    let mut writer = Writer {
        lines: vec![ensemble, "until quiet".to_owned()],
        dice,
    };
    for _ in 0..writer.dice.between(2, 8) {
        writer.episode();
    }
    writer.crash(&SERVERS);
    let mut order = SERVERS;
    order.rotate_left(writer.dice.below(3) as usize);
    if writer.dice.chance(1, 2) {
        order.swap(1, 2);
    }
    let lines = writer.lines;
    Outages { lines, order }
}

/// Runs the script, and removes from `lines` each command that turns out to be impossible, such as crashing a server that is
/// already down.
pub fn play(lines: &mut Vec<String>) -> Runner {
    loop {
        let program = parse(&lines.join("\n")).expect("a generated script is valid");
        let mut runner = Runner::new(Arc::new(program), Options::default()).without_causes();
        match runner.finish_with(&mut ()) {
            Progress::Failed(error) => lines.remove(error.at.line as usize - 1),
            _ => return runner,
        };
    }
}

struct Writer {
    dice: Dice,
    lines: Vec<String>,
}

impl Writer {
    fn episode(&mut self) {
        let server = *self.dice.pick(&SERVERS);
        let others: Vec<u8> = SERVERS.into_iter().filter(|it| *it != server).collect();
        match self.dice.below(7) {
            0 => self.write(server),
            1 => {
                self.crash(&[server]);
                self.run(1_000);
                self.write(others[0]);
                if self.dice.chance(1, 2) {
                    self.snapshot(&others);
                }
            }
            2 => {
                self.write(server);
                self.snapshot(&[server]);
            }
            3 => {
                let client = self.client(server);
                self.crash(&others);
                self.lines.push(format!("{client} create /{client}"));
                self.run(50);
                self.crash(&[server]);
                self.restart(&others);
            }
            4 => {
                let point = self.dice.pick(&WRITE_POINTS);
                self.lines
                    .push(format!("crash {server} process at={point}"));
                self.write(others[1]);
            }
            5 => {
                self.crash(&[server]);
                let point = self.dice.pick(&SYNC_POINTS);
                self.lines.push(format!("restart {server}"));
                self.lines
                    .push(format!("crash {server} process at={point}"));
                self.run(1_000);
            }
            _ => self.restart(&SERVERS),
        }
    }

    fn client(&mut self, server: u8) -> String {
        let name = format!("c{}", self.lines.len());
        self.lines.push(format!(
            "client {name} server={server} servers={server} timeout=10m"
        ));
        self.lines
            .push(format!("until session {name} connected within=1s"));
        name
    }

    fn write(&mut self, server: u8) {
        let client = self.client(server);
        for number in 0..self.dice.between(1, 4) {
            let kind = self.dice.pick(&["", "", "", " ephemeral"]);
            self.lines.push(format!(
                "{client} create /{client}-{number} \"{number}\"{kind}"
            ));
        }
        if self.dice.chance(1, 3) {
            self.lines.push(format!("{client} delete /{client}-0"));
        }
        self.run(300);
    }

    fn snapshot(&mut self, servers: &[u8]) {
        self.lines
            .extend(servers.iter().map(|it| format!("snapshot {it}")));
        self.run(100);
    }

    fn crash(&mut self, servers: &[u8]) {
        self.lines
            .extend(servers.iter().map(|it| format!("crash {it} process")));
    }

    fn restart(&mut self, servers: &[u8]) {
        self.lines
            .extend(servers.iter().map(|it| format!("restart {it}")));
        self.run(1_000);
    }

    fn run(&mut self, ms: u64) {
        self.lines.push(format!("run {ms}ms"));
    }
}
