//! Tests of which faults the page's menus offer, and which faults randomly generated scenarios use.

use std::collections::BTreeSet;

use crate::Lab;
use zablab_script::scenario::generate::{Class, play};
use zablab_script::scenario::{Action, parse};
use zablab_sim::world::Command;
use zablab_sim::world::command::FAULTS;
use zablab_store::base::{ClientId, ServerId};
use zablab_view::Target;

/// The faults that are both in the menus and in random scenarios. Do not add new faults here: each seed must keep generating the
/// same scenario as in released versions.
const RELEASED: [&str; 25] = [
    "crash",
    "crash at",
    "restart",
    "pause",
    "resume",
    "clock",
    "wipe",
    "drop",
    "pause client",
    "resume client",
    "cut",
    "cut one-way",
    "partition",
    "heal",
    "slow",
    "lose",
    "late",
    "disk full",
    "disk ok",
    "disk lying",
    "disk slow",
    "disk tear",
    "disk initialize",
    "disk flip",
    "disk delete",
];

fn fault(action: &Action) -> Option<&'static str> {
    let Action::Perform(command) = action else {
        return None;
    };
    Some(match &**command {
        Command::Crash { .. } => "crash",
        Command::CrashAt { .. } => "crash at",
        Command::Drop { .. } => "drop",
        Command::PauseClient { .. } => "pause client",
        Command::ResumeClient { .. } => "resume client",
        Command::Cut(..) => "cut",
        Command::CutOneWay { .. } => "cut one-way",
        Command::Partition(_) => "partition",
        Command::Heal(_) => "heal",
        Command::Slow { .. } => "slow",
        Command::Lose(_) | Command::LoseAfterEarlier(_) => "lose",
        Command::Late { .. } => "late",
        other => other.as_fault()?.fault.name,
    })
}

#[test]
fn every_fault_is_in_a_menu() {
    let script = "zablab 1\nensemble servers=5 seed=3\nuntil leader within=9s\nclient a server=4\nclient b server=4\n\
        until quiet within=9s\ncrash 1 power\npause 2\npause b\na create /a \"1\"\n";
    let mut lab: Lab = super::at_end(script);
    let mut targets = vec![
        Target::Link(ServerId(3), ServerId(4)),
        Target::File(ServerId(1), "currentEpoch".into()),
    ];
    targets.extend((1..=3).map(|id| Target::Server(ServerId(id))));
    targets.extend((0..2).map(|id| Target::Client(ClientId(id))));
    targets.extend(lab.frame().messages.iter().map(|it| Target::Message(it.id)));
    let offers = targets
        .iter()
        .flat_map(|it| lab.offers(it))
        .flat_map(|group| group.all);
    let mut found = BTreeSet::new();
    for offer in offers {
        let program = parse(&format!("{script}{}\n", offer.line.replace("; ", "\n")));
        found.extend(program.expect(&offer.line).actions().last().and_then(fault));
    }
    let declared = FAULTS.iter().filter(|it| !it.menu.is_empty());
    let expected = declared.map(|it| it.name).chain(RELEASED);
    assert_eq!(found, expected.collect());
}

#[test]
fn every_fault_is_in_a_random_scenario() {
    let mut missing = RELEASED.to_vec();
    for seed in 1..1_000 {
        let (runner, _) = play(seed, Class::B);
        missing.retain(|name| !runner.program().actions().any(|it| fault(it) == Some(name)));
        if missing.is_empty() {
            return;
        }
    }
    panic!("no random scenario has {missing:?}");
}
