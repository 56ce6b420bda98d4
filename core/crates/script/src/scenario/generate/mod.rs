//! Generates a random script of client requests and faults from a seed.
//!
//! The generator runs the script while it writes it. It looks at the world, chooses the next line, and executes it through a
//! [`Runner`]. So every line is valid when it runs, even after a crash that was scheduled earlier has happened, and the finished
//! script reproduces the run.
//!
//! ```text
//!   ensemble ─► clients ─► { requests, faults, a little time } × 6..14 ─► repairs ─► a final write
//! ```
//! **Class A** has the faults that ZooKeeper promises to survive: crashes at any moment and at crash points, cut links,
//! partitions, pauses, slow, late and lost packets, clock jumps, full disks, and unsynced bytes that a power loss tears.
//! **Class B** adds those that nobody promises to survive: flipped bits, deleted files, wiped disks, ignored fsyncs, torn log
//! records, old backups put in place, and a bug fix that is turned off. In both classes a simulated operator may take backups and
//! restore all servers from one (see `operator`).
//!
//! [`programs`] generates another kind of class A scenario, in which each client has its own workload and everything is
//! read back at the end.
//!
//! At the end all faults are repaired, and a new client writes. Under class A that write must commit,
//! all servers must become equal, and liveness is checked over a fault-free period.

mod chaos;
mod membership;
mod operator;
mod peace;
pub mod programs;
mod requests;
mod setup;
mod vault;

use std::sync::Arc;

use self::membership::Reconfigurer;
use super::ast::{Action, Claim, Fact, Program};
use super::error::ScriptError;
use super::runner::{Options, Runner};
use zablab_sim::check::history::ProposalOrder;
use zablab_sim::history::Keep;
use zablab_sim::world::command::{Command, Endpoint};
use zablab_sim::world::config::Config;
use zablab_sim::world::{Host, World};
use zablab_store::base::rng::Subject;
use zablab_store::base::{Dice, Duration, ServerId};

/// The faults that a scenario may contain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Class {
    /// Only faults that ZooKeeper promises to survive.
    A,
    /// All faults, including those that break an assumption of the protocol.
    B,
}

impl Class {
    pub const fn letter(self) -> char {
        match self {
            Self::A => 'A',
            Self::B => 'B',
        }
    }
}

/// The step limit of a generated run. A typical run has a few thousand steps.
const STEPS_MAX: u64 = 200_000;

/// Generates and runs the scenario of a seed. An error means a bug in the generator, or a run that does not end.
pub fn play(seed: u64, class: Class) -> (Runner, Option<ScriptError>) {
    ScenarioGenerator::new(seed, class).run()
}

/// Like [`play`] with `Class::A` (only faults that ZooKeeper must survive), plus a simulated operator who adds machines and
/// changes the member list. The operator has a separate RNG stream, so it does not affect the scenarios of [`play`].
pub fn play_with_reconfigurations(seed: u64) -> (Runner, Option<ScriptError>) {
    play_with_operator(seed, Class::A)
}

/// Like [`play_with_reconfigurations`], but the operator also edits member lists by hand, which may split the ensemble in two.
/// ZooKeeper must survive all the other faults, so any violated property must be due to these edits.
pub(crate) fn play_with_edited_lists(seed: u64) -> (Runner, Option<ScriptError>) {
    play_with_operator(seed, Class::B)
}

fn play_with_operator(seed: u64, class: Class) -> (Runner, Option<ScriptError>) {
    let mut dice = Dice::new(seed, Subject::Generator);
    let mut config = setup::config(seed, Class::A, &mut dice);
    let operator = Reconfigurer::new(Dice::new(seed, Subject::Membership), class, &mut config);
    let player = ScenarioGenerator {
        reconfigurer: Some(operator),
        ..ScenarioGenerator::with(class, dice, config)
    };
    player.run()
}

/// The state of the generator: its random numbers, the run so far, and the faults to repair at the end.
struct ScenarioGenerator {
    class: Class,
    dice: Dice,
    runner: Runner,
    /// Links that are slow.
    slowed: Vec<(Endpoint, Endpoint)>,
    /// Servers with a scheduled crash, which happens when the server reaches a chosen point in the protocol.
    trapped: Vec<ServerId>,
    /// The number of `lose` and `late` faults that were set up. Each waits for a matching packet.
    packet_traps: u32,
    /// The servers whose disks are full, slow or ignore fsyncs.
    sick_disks: Vec<ServerId>,
    /// The number of clients created so far.
    clients: u32,
    /// The number of backups taken so far.
    backups: u32,
    /// The RNG of the simulated operator who takes and restores backups, if this seed's scenario has one.
    operator: Option<Dice>,
    reconfigurer: Option<Reconfigurer>,
    /// Records the order of the writes, if the caller needs it.
    order: Option<ProposalOrder>,
}

impl ScenarioGenerator {
    fn new(seed: u64, class: Class) -> Self {
        let mut dice = Dice::new(seed, Subject::Generator);
        let config = setup::config(seed, class, &mut dice);
        let mut own = Dice::new(seed, Subject::Operator);
        Self {
            operator: own.chance(1, 3).then_some(own),
            ..Self::with(class, dice, config)
        }
    }

    fn with(class: Class, dice: Dice, config: Config) -> Self {
        let options = Options {
            keep: Keep::NoHistory,
            steps_max: STEPS_MAX,
            ..Options::default()
        };
        let program = Program::of([Action::Ensemble(Arc::new(config))]);
        Self {
            class,
            dice,
            runner: Runner::new(Arc::new(program), options),
            slowed: Vec::new(),
            trapped: Vec::new(),
            packet_traps: 0,
            sick_disks: Vec::new(),
            clients: 0,
            backups: 0,
            operator: None,
            reconfigurer: None,
            order: None,
        }
    }

    fn run(mut self) -> (Runner, Option<ScriptError>) {
        let error = self.whole_scenario().err();
        self.runner.close();
        (self.runner, error)
    }

    fn whole_scenario(&mut self) -> Result<(), ScriptError> {
        for _ in 0..self.dice.between(2, 4) {
            self.new_client()?;
        }
        self.until(Fact::Leader(None), 60)?;
        for _ in 0..self.dice.between(6, 14) {
            for _ in 0..self.dice.below(5) {
                self.request()?;
            }
            for _ in 0..self.dice.below(3) {
                self.fault()?;
            }
            self.operate()?;
            self.reconfigure()?;
            self.let_time_pass()?;
        }
        self.make_peace()
    }

    fn new_client(&mut self) -> Result<(), ScriptError> {
        let server = self.any_server();
        self.new_client_at(server)
    }

    fn new_client_at(&mut self, server: ServerId) -> Result<(), ScriptError> {
        self.clients += 1;
        let name = format!("c{}", self.clients);
        let timeout = Duration::from_ms(self.dice.between(2, 20) * 500);
        self.perform(Command::Client {
            name,
            server,
            servers: self.connect_string(),
            timeout,
        })
    }

    /// The servers that a new client may connect to. In a scenario with membership changes, these are all machines including
    /// the spares, because all initial members may leave. Otherwise the list is empty, which selects the default of all
    /// servers.
    fn connect_string(&self) -> Vec<ServerId> {
        let machines = self.world().config().machines();
        machines.filter(|_| self.reconfigurer.is_some()).collect()
    }

    /// Runs for a random time, from a few events to long enough for an election.
    fn let_time_pass(&mut self) -> Result<(), ScriptError> {
        match self.dice.below(10) {
            0..=3 => {
                let steps = self.dice.between(1, 40);
                self.play(Action::Step(steps))
            }
            4..=6 => {
                let ms = self.dice.between(1, 60);
                self.play(Action::Run(Duration::from_ms(ms)))
            }
            7 | 8 => {
                let ms = self.dice.between(100, 1_500);
                self.play(Action::Run(Duration::from_ms(ms)))
            }
            _ => {
                let ms = self.dice.between(2_000, 6_000);
                self.play(Action::Run(Duration::from_ms(ms)))
            }
        }
    }

    fn play(&mut self, action: Action) -> Result<(), ScriptError> {
        self.runner.play(action, &mut self.order)
    }

    fn perform(&mut self, command: Command) -> Result<(), ScriptError> {
        self.play(Action::Perform(Arc::new(command)))
    }

    fn until(&mut self, fact: Fact, within_s: u64) -> Result<(), ScriptError> {
        let claim = Claim { not: false, fact };
        let within = Duration::from_s(within_s);
        self.play(Action::Until { claim, within })
    }

    fn expect(&mut self, fact: Fact) -> Result<(), ScriptError> {
        self.play(Action::Expect(Claim { not: false, fact }))
    }

    fn world(&self) -> &World {
        self.runner.world()
    }

    fn servers(&self, wanted: impl Fn(&Host) -> bool) -> Vec<ServerId> {
        let hosts = self.world().hosts().iter();
        hosts
            .filter(|h| !h.is_spare && wanted(h))
            .map(|h| h.id)
            .collect()
    }

    fn any_server(&mut self) -> ServerId {
        let all = self.servers(|_| true);
        *self.dice.pick(&all)
    }
}
