//! What the commands of a run say about its layout, where no author has chosen.

use zablab_sim::history::Timeline;
use zablab_sim::world::Command;
use zablab_sim::world::command::{Affected, CommandClass};
use zablab_store::base::ServerId;

/// The server that the storage view shows unless one is named: the first that a storage command or
/// a crash names, or else S1.
pub fn default_storage_server(timeline: &Timeline) -> ServerId {
    let mut telling = commands(timeline).filter(|it| is_of_storage(it) || is_crash(it));
    telling.find_map(Command::server).unwrap_or(ServerId(1))
}

/// Whether the run has only one server, or has storage commands and no network fault.
pub fn is_about_storage(timeline: &Timeline) -> bool {
    timeline.world().hosts().len() == 1
        || commands(timeline).any(is_of_storage) && !commands(timeline).any(is_network_fault)
}

fn commands(timeline: &Timeline) -> impl Iterator<Item = &Command> {
    timeline.recording().commands.iter().map(|it| &*it.command)
}

const fn is_of_storage(command: &Command) -> bool {
    matches!(
        command,
        Command::Snapshot(_, _)
            | Command::Purge { .. }
            | Command::Disk { .. }
            | Command::Wipe(_)
            | Command::Backup { .. }
            | Command::Copy { .. }
            | Command::AdminRestore { .. }
            | Command::Vault(_)
    )
}

const fn is_crash(command: &Command) -> bool {
    matches!(
        command,
        Command::Crash { .. } | Command::CrashAt { .. } | Command::PowerLoss { .. }
    )
}

const fn is_network_fault(command: &Command) -> bool {
    matches!(command, Command::Aim(_))
        || matches!(
            (command.class(), command.affected()),
            (
                CommandClass::Fault,
                Affected::Link(..) | Affected::Packet(_) | Affected::AllLinks
            )
        )
}
