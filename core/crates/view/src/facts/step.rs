//! Reads the outcomes of one step.

use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::{Cause, Command, Outcome, Step, VaultEvent};
use zablab_store::model::Zxid;

pub(crate) fn decisions(step: &Step) -> impl Iterator<Item = &Decision> {
    step.outcomes.iter().filter_map(|outcome| match outcome {
        Outcome::Effect(Effect::Decide(decision)) => Some(decision),
        _ => None,
    })
}

pub(crate) fn vault_events(step: &Step) -> impl Iterator<Item = &VaultEvent> {
    step.outcomes.iter().filter_map(|outcome| match outcome {
        Outcome::Vault(event) => Some(event),
        _ => None,
    })
}

/// Whether the step is a fault, an operator's action or the death of a server.
pub(crate) fn interrupts(step: &Step) -> bool {
    let dies = |it: &Outcome| matches!(it, Outcome::Died { .. } | Outcome::Effect(Effect::Halt(_)));
    match &step.cause {
        _ if step.outcomes.iter().any(dies) => true,
        // A command that only schedules a fault does not count. The fault is described when it happens, so that the reader does
        // not learn of it early.
        Cause::Command(command) => !matches!(
            **command,
            Command::Client { .. }
                | Command::Invoke { .. }
                | Command::Outside { .. }
                | Command::Aim(_)
                | Command::CrashAt { .. }
                | Command::Disarm
                | Command::Reseed(_)
                | Command::Delays { .. }
                | Command::PowerLoss { .. }
                | Command::Lose(_)
                | Command::LoseAfterEarlier(_)
                | Command::Late { .. }
        ),
        Cause::Operator => true,
        _ => false,
    }
}

/// Whether a leader commits `zxid` in this step. A crash can cut the step short after the leader
/// has counted its quorum.
pub(crate) fn commits(step: &Step, zxid: Zxid) -> bool {
    step.outcomes
        .contains(&Outcome::Effect(Effect::Commit(zxid)))
}
