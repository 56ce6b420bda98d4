//! Resolves `restore NAME`, where the name is that of a log shipping or a policy.
//!
//! The run records the restore under the name of the backup, as it records a `version=last` with
//! its number. Whatever reads the recording therefore finds a backup under every name.

use crate::scenario::error::Problem;
use zablab_sim::world::{Command, VaultOrder, World};

/// Returns the command, with the name of a schedule in a restore replaced by its newest backup.
pub(super) fn resolved(world: &World, command: &Command) -> Result<Command, Problem> {
    let (mut command, vault) = (command.clone(), world.vault());
    if let Command::Vault(VaultOrder::Restore(order)) = &mut command
        && vault.get(&order.name).is_none()
        && vault.is_schedule(&order.name)
    {
        let newest = vault.newest_of(&order.name).ok_or_else(|| {
            Problem::Misplaced(text!(
                "{name} has no whole backup yet; let it run longer before the restore",
                "{name} 还没有完整的备份；请让它多运行一段时间再恢复"; name = order.name
            ))
        })?;
        order.name = newest.to_string();
    }
    Ok(command)
}
