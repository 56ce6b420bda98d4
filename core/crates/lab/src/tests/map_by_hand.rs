//! Compares each cell of the maps of random scripts with the same fault, injected by hand.
//!
//! From a map, this takes only who fails after which step, and the outcome. It plays the script on
//! its own, waits longer than the map does, and reads the reply and what the servers hold.

use std::collections::BTreeSet;
use std::sync::Arc;

use zablab_script::scenario::{Images, Options, Runner, parse};
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::world::command::{CrashKind, Endpoint};
use zablab_sim::world::{Command, End, Host, RequestOutcome, World};
use zablab_store::base::rng::{self, Dice};
use zablab_store::base::{Duration, ServerId};
use zablab_store::model::ErrorCode;
use zablab_store::phrase::Wording;
use zablab_store::storage::Unsynced;

use crate::explore::{Explorer, FaultKind, MapRequest, Outcome};
use crate::seeds;
use crate::sweep;
use crate::sweep::Extent;

const EPHEMERAL: &str = "create /x \"new\" ephemeral";
const RECONFIG: &str = "reconfig remove=2";
const WRITES: [&str; 5] = [
    "create /x \"new\"",
    EPHEMERAL,
    RECONFIG,
    "set /old \"new\"",
    "multi {\ndelete /old\ncreate /x \"new\"\n}",
];
const ARMED: [&str; 4] = [
    "lose 3 1 commit",
    "lose 1 a reply",
    "late 3 2 proposal 300ms",
    "crash 2 power at=after-write",
];

struct Case {
    /// The lines before the write.
    set_up: String,
    write: &'static str,
    /// Whether the manual promises that older data is on disk.
    is_settled: bool,
    request: MapRequest,
}

impl Case {
    fn random(seed: u64) -> Self {
        let mut dice = Dice::new(seed, rng::Subject::Generator);
        let write = WRITES[seed as usize % WRITES.len()];
        let ensemble = match write {
            RECONFIG => "reconfig=yes super=secret",
            EPHEMERAL => "",
            _ => *dice.pick(&[
                "",
                "",
                "groups=1,2,3 weights=2:0",
                "servers=4 groups=1,2,3,4 weights=3:2",
            ]),
        };
        let rules = *dice.pick(&["", "", "force-sync=no", "profile=3.9.4"]);
        let client = match write {
            EPHEMERAL => "servers=1 timeout=4s",
            _ => "server=1",
        };
        let armed = *dice.pick(&ARMED);
        let lying = "disk 1 lying\ndisk 2 lying\ndisk 3 lying";
        let trouble = dice
            .pick(&["", armed, armed, "disk 2 lying", lying, "cut 1 2 one-way"])
            .to_owned();
        Self {
            set_up: format!(
                "ensemble seed={seed} {ensemble} {rules}\nuntil quiet\nclient a {client}\n\
                 a auth digest \"super:secret\"\na create /old\nuntil quiet\n{trouble}\n"
            ),
            write,
            is_settled: !rules.is_empty(),
            request: MapRequest {
                from: dice.chance(1, 3).then(|| "answered".to_owned()),
                fault: *dice.pick(&[
                    FaultKind::Power,
                    FaultKind::Power,
                    FaultKind::Kill,
                    FaultKind::Isolation,
                ]),
                ..MapRequest::default()
            },
        }
    }

    fn script(&self, before_write: &str) -> String {
        let rest = match self.request.from {
            Some(_) => "until reply a\nbeat answered\nstore fencing=yes\nrun 20ms",
            None => "run 30s",
        };
        format!("{}{before_write}\na {}\n{rest}\n", self.set_up, self.write)
    }

    fn world_after(&self, steps: u64) -> World {
        let script = self.script(if self.is_settled {
            "disk all settle"
        } else {
            ""
        });
        let program = Arc::new(parse(&script).expect("the script is good"));
        let mut runner = Runner::new(program, Options::default()).without_causes();
        runner.advance(steps + u64::from(self.is_settled));
        runner.world().clone()
    }

    fn is_shown_by(&self, host: &Host) -> bool {
        let has_new = |path| {
            let node = host
                .process
                .as_ref()
                .and_then(|peer| peer.db().tree.node(path));
            node.is_some_and(|node| node.data.as_deref() == Some(b"new"))
        };
        match self.write {
            RECONFIG => !host.ensemble().is_voter(ServerId(2)),
            _ => has_new("/x") || has_new("/old"),
        }
    }

    fn by_hand(&self, mut world: World, servers: &[ServerId]) -> Outcome {
        let repairs = strike(&mut world, self.request.fault, servers);
        // An ephemeral znode counts as expired if a leader that served had it, and then deleted it.
        let (mut leader_had_it, mut is_deleted) = (None, false);
        for (commands, time) in [
            (Vec::new(), self.request.repair_after),
            (repairs, Duration::from_s(45)),
        ] {
            commands
                .into_iter()
                .for_each(|command| perform(&mut world, command));
            let end = world.now() + time;
            while world.step_until(end).is_some() {
                let leader = leader(&world).map(|host| (host.id, self.is_shown_by(host)));
                is_deleted |= leader_had_it.is_some_and(|id| leader == Some((id, false)));
                leader_had_it = leader.and_then(|(id, has_it)| has_it.then_some(id));
            }
            world.advance_to(end);
        }
        let asked = world.clients()[0].last().expect("it has written");
        let is_ok = matches!(&asked.outcome, RequestOutcome::Told { reply, .. } if reply.error == ErrorCode::Ok);
        let Some(leader) = leader(&world) else {
            return Outcome::Unavailable;
        };
        let is_there = self.is_shown_by(leader);
        let differs = self.write != RECONFIG
            && serving(&world).any(|host| self.is_shown_by(host) != is_there);
        match (is_ok, is_there) {
            (_, false) if is_deleted => Outcome::Expired,
            (true, false) => Outcome::Lost,
            _ if differs => Outcome::Split,
            (true, true) => Outcome::Confirmed,
            (false, true) => Outcome::Kept,
            (false, false) => Outcome::Dropped,
        }
    }
}

fn serving(world: &World) -> impl Iterator<Item = &Host> {
    world
        .hosts()
        .iter()
        .filter(|host| host.process.as_ref().is_some_and(|peer| peer.serves()))
}

fn leader(world: &World) -> Option<&Host> {
    serving(world).find(|host| {
        host.process
            .as_ref()
            .is_some_and(|peer| peer.status().role == Role::Leading)
    })
}

fn perform(world: &mut World, command: Command) {
    world
        .perform(&Arc::new(command))
        .expect("nothing refuses it");
}

/// Returns the commands that repair the fault.
fn strike(world: &mut World, fault: FaultKind, servers: &[ServerId]) -> Vec<Command> {
    let hit: Vec<ServerId> = servers
        .iter()
        .copied()
        .filter(|id| world.host(*id).is_up())
        .collect();
    if fault == FaultKind::Isolation {
        return isolate(world, &hit);
    }
    for &server in &hit {
        perform(
            world,
            match fault {
                FaultKind::Kill => Command::Crash {
                    server,
                    kind: CrashKind::Process,
                },
                _ => Command::PowerLoss {
                    server,
                    keep: Unsynced::None,
                    at: None,
                },
            },
        );
    }
    hit.into_iter().map(Command::Restart).collect()
}

fn isolate(world: &mut World, hit: &[ServerId]) -> Vec<Command> {
    let [one, two] = [1, 2].map(ServerId);
    let own_cut = world.is_cut(End::Server(one), End::Server(two));
    let all: Vec<ServerId> = world.config().ensemble.servers().collect();
    let mut repairs = Vec::new();
    for &server in hit {
        // The order of repairs decides elections. A link heals with the last of its servers.
        let earlier = hit
            .iter()
            .filter(|other| **other < server)
            .map(|other| [*other, server]);
        let spared = all
            .iter()
            .filter(|other| !hit.contains(other))
            .map(|other| [server, *other]);
        for link in earlier.chain(spared) {
            let [a, b] = link.map(Endpoint::Server);
            perform(world, Command::Cut(a.clone(), b.clone()));
            repairs.push(Command::Heal(Some((a, b))));
            if own_cut && link.contains(&one) && link.contains(&two) {
                let [from, to] = [one, two].map(Endpoint::Server);
                repairs.push(Command::CutOneWay { from, to });
            }
        }
    }
    repairs
}

sweep!(
    #[ignore = "slow"]
    each_cell_ends_as_the_same_fault_by_hand
);
fn each_cell_ends_as_the_same_fault_by_hand(extent: Extent) {
    let (mut seen, mut wrong) = (BTreeSet::new(), Vec::new());
    for seed in seeds::or_fresh(0..extent.seeds(100)) {
        let case = Case::random(seed);
        let program = parse(&case.script("")).expect("the script is good");
        let mut explorer = Explorer::new(&program, Images::new(), case.request.clone());
        explorer.finish();
        let map = explorer.view(&Wording::default()).expect("there is a map");
        let mut differences = Vec::new();
        for (index, column) in map.columns.iter().enumerate() {
            let event = column.events.last().expect("a column has an event");
            let world = case.world_after(event.steps);
            for row in &map.rows {
                let failing = row.servers.iter().filter(|server| server.fails);
                let failing: Vec<ServerId> = failing.map(|server| server.id).collect();
                let said = row.cells[index].as_ref().expect("it is computed").outcome;
                let by_hand = case.by_hand(world.clone(), &failing);
                if said != by_hand {
                    differences.push(format!(
                        "{}:{} is {said:?}, but {by_hand:?} by hand",
                        row.key, event.key
                    ));
                }
                seen.insert(said);
            }
        }
        if let Some(first) = differences.first() {
            wrong.push(format!(
                "{} cells differ. {first}\n{:?}\n{}",
                differences.len(),
                case.request,
                case.script("")
            ));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(seen.len() >= extent.pick(4, 6), "only {seen:?}");
}
