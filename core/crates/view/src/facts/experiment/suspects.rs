//! The commands and settings that may be blamed.

use zablab_sim::check::BrokenAssumption;
use zablab_sim::history::{Recorded, Timeline};
use zablab_sim::protocol::{Config, Profile, Switch, Switches};
use zablab_sim::world::command::CommandClass;
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Command, DiskFault, World};
use zablab_store::base::ClientId;

use crate::facts::why::actions::so_far;

/// A change of the configuration that may prevent a fact.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfigChange {
    ForceSync,
    /// A limit, in milliseconds, that grants a client the session timeout that it has asked for.
    SessionLimit(i32),
    Correction(Switch),
    /// ZabLab's own rules with all corrections, instead of those of the simulated release.
    Release,
}

impl ConfigChange {
    pub(super) fn apply(self, config: &mut Config) {
        match self {
            Self::ForceSync => config.force_sync = true,
            Self::SessionLimit(ms) => config.session_timeout[1] = Some(ms),
            Self::Correction(switch) => config.switches = config.switches.with(switch, true),
            Self::Release => {
                (config.profile, config.switches) = (Profile::Zablab, Switches::all_on())
            }
        }
    }
}

/// Faults and damage, and the operations that replace or remove data or members.
pub(super) fn is_suspect(command: &Command) -> bool {
    match command {
        // An imported disk is the data that the run is about.
        Command::Load { .. } => false,
        Command::Invoke { request, .. } => request.is_reconfig(),
        Command::Snapshot(..)
        | Command::Purge { .. }
        | Command::EditMembers { .. }
        | Command::Vault(VaultOrder::Restore(_) | VaultOrder::Stop(_)) => true,
        _ => !matches!(
            command.class(),
            CommandClass::Operation | CommandClass::Repair
        ),
    }
}

pub(super) fn only_slows(recorded: &Recorded) -> bool {
    matches!(
        *recorded.command,
        Command::Slow { .. }
            | Command::Disk {
                fault: DiskFault::Slow(_),
                ..
            }
    )
}

/// The settings to try. The limit of session timeouts counts only for a fact about `client`.
pub(super) fn settings(
    timeline: &Timeline,
    world: &World,
    client: Option<ClientId>,
) -> Vec<ConfigChange> {
    let config = world.config();
    let name = client.map(|id| &world.clients()[usize::from(id.0)].name);
    let asked = so_far(timeline, world)
        .iter()
        .find_map(|it| match &*it.command {
            Command::Client {
                name: own, timeout, ..
            } if Some(own) == name => i32::try_from(timeout.as_ms()).ok(),
            _ => None,
        });
    let is_corrected = config.profile == Profile::Zablab && config.switches == Switches::all_on();
    let all = [
        (!config.force_sync).then_some(ConfigChange::ForceSync),
        asked
            .filter(|ms| *ms > config.session_timeouts().1)
            .map(ConfigChange::SessionLimit),
        (!is_corrected).then_some(ConfigChange::Release),
    ];
    all.into_iter().flatten().collect()
}

/// The corrections that the checker has confirmed for a breach, under timings that reproduce it.
pub(super) fn confirmed_corrections(timeline: &Timeline, world: &World) -> Vec<Switch> {
    let violations = timeline.monitor().verdicts().violations();
    let confirmed = violations.filter_map(|it| match it.assumption {
        Some(BrokenAssumption::SwitchOff(switch)) if it.at.0 <= world.steps() => Some(switch),
        _ => None,
    });
    confirmed.collect()
}
