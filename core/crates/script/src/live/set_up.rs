//! Brings an ensemble to the point at which real time begins.

use std::sync::Arc;

use crate::scenario::token::{self, TokenKind};
use crate::scenario::typed;
use crate::scenario::{Action, Problem, Program, Progress, Runner, ScriptError, Witness};
use zablab_sim::protocol::zab::peer::Peer;
use zablab_sim::world::{Config, Range, World};
use zablab_store::base::{Duration, Text};

/// How far to look ahead for servers that are about to serve. An election takes a small part of it.
const LOOK_AHEAD: Duration = Duration::from_s(10);
const LOOK_AHEAD_STEPS: u64 = 20_000;

pub(super) const LOCAL_LATENCY: Range = micros(100, 300);
pub(super) const SSD_FSYNC: Range = micros(500, 1_000);

const fn micros(lo: u64, hi: u64) -> Range {
    Range {
        lo: Duration::from_us(lo),
        hi: Duration::from_us(hi),
    }
}

/// Whether a script has `latency=` or `fsync=`. Its program cannot tell, since these may repeat
/// the defaults.
pub fn names_delays(script: &str) -> bool {
    let script = typed::as_meant(script);
    let mut tokens = script
        .lines()
        .flat_map(|line| token::tokens(line, 1).unwrap_or_default());
    tokens.any(|token| {
        matches!(token.kind, TokenKind::Pair { .. }) && matches!(token.shown(), "latency" | "fsync")
    })
}

/// Three servers with the timeouts of ZooKeeper's sample `zoo.cfg`, on a local network with solid-state disks. Their wall clocks
/// start at `clock_ms`.
pub fn default_set_up(clock_ms: i64) -> Program {
    Program::of([Action::Ensemble(Arc::new(Config {
        tick: Duration::from_s(2),
        sync_limit: 5,
        latency: LOCAL_LATENCY,
        fsync: SSD_FSYNC,
        clock_ms,
        ..Config::default()
    }))])
}

/// Plays the runner's script, and then on until the servers that can serve do.
pub(super) fn play(runner: &mut Runner, witness: &mut impl Witness) -> Result<(), ScriptError> {
    if let Progress::Failed(error) = runner.finish_with(witness) {
        return Err(error);
    }
    if let Some(check) = runner.checks().iter().find(|it| !it.ok)
        && let Some(saw) = &check.saw
    {
        return Err(ScriptError::new(check.at, failed(&check.text, saw)));
    }
    runner.lift_step_limit();
    let (steps, end) = (
        steps_until_serving(runner.world()),
        runner.world().now() + LOOK_AHEAD,
    );
    while runner.world().steps() < steps && runner.step_towards(end, witness) {}
    Ok(())
}

/// The problem of an `expect` or `until` line whose claim is false.
pub(super) fn failed(line: &str, saw: &Text) -> Problem {
    Problem::Misplaced(text!("{line} failed: {saw}", "{line} 不成立：{saw}"; line, saw))
}

/// The length of the run when the most servers first serve. It is tried on a copy, so that no time passes if waiting gains nothing.
fn steps_until_serving(world: &World) -> u64 {
    let count = |world: &World, is: fn(&Peer) -> bool| {
        let running = world.hosts().iter().filter_map(|it| it.process.as_ref());
        running.filter(|it| is(it)).count()
    };
    let (end, last) = (world.now() + LOOK_AHEAD, world.steps() + LOOK_AHEAD_STEPS);
    let (running, mut copy) = (count(world, |_| true), world.clone());
    let (mut most, mut steps) = (count(world, Peer::serves), world.steps());
    while most < running && copy.steps() < last && copy.step_until(end).is_some() {
        let serving = count(&copy, Peer::serves);
        if serving > most {
            (most, steps) = (serving, copy.steps());
        }
    }
    steps
}
