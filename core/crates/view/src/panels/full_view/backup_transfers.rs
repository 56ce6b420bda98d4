//! Lists the data transfers between the servers and the vault, for the page to animate.
//!
//! How long a transfer is shown depends on its kind:
//!
//! - A chunk of a backup, from a disk to the vault: while that chunk is being copied.
//! - The files of a restore, from the vault to a disk: until they are stored beside the server's old files.
//! - An instantaneous copy, in either direction: only in the step in which it happens.
//! - A snapshot streamed from the vault into a server's memory: only in the step in which it happens.
//! - Log shipping (periodic copying of a server's log): as a waiting marker at the disk, until the next copy starts.
//!
//! All times and sizes come from the simulation.

use serde::Serialize;

use zablab_sim::world::vault::{CopyState, Transfer};
use zablab_sim::world::{Cause, Command, Outcome, Step, VaultEvent, World};
use zablab_store::base::{ServerId, Text};

use crate::words::names::{exactly, lasting};

/// A bit that is set in the ids of transfers, to keep them distinct from message ids.
const CARGO: u64 = 1 << 63;
/// A second id bit, set for a scheduled log copy that has not started yet.
const WAITS: u64 = 1 << 62;

/// A transfer of bytes to or from the vault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct CargoView {
    /// An id that differs from every message id.
    pub id: u64,
    /// The name of the backup that the transfer belongs to.
    pub backup: String,
    /// The server that sends the bytes to the vault or receives them from it.
    pub server: ServerId,
    pub course: TransferDirection,
    pub bytes: u64,
    pub sent_us: u64,
    /// The time at which the bytes arrive, in microseconds.
    pub due_us: u64,
    /// A sentence that describes the transfer.
    pub title: Text,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum TransferDirection {
    /// From a disk to the vault.
    ToVault,
    /// From the vault to a disk.
    FromVault,
    /// From the vault into the memory of a running server.
    ToMemory,
    /// A periodic copy of a server's log to the vault that is waiting for its next turn.
    Waits,
}

/// The id of the transfer that started in the step numbered `step`.
pub const fn id(step: u64) -> u64 {
    CARGO | step
}

/// All transfers to show: those in progress, the log copies that wait for their next turn, and the instantaneous ones that
/// happened in `step`.
pub(crate) fn cargo(world: &World, step: Option<&Step>) -> Vec<CargoView> {
    let now = step.into_iter().flat_map(|step| {
        let whole = |outcome| at_once(outcome, step);
        let taken = handed(step).and_then(|(name, to)| streamed(world, step, name, to));
        step.outcomes.iter().filter_map(whole).chain(taken)
    });
    pieces(world)
        .chain(ships(world))
        .chain(staged(world))
        .chain(now)
        .collect()
}

/// For each running backup, the transfer of the chunk that is being copied.
fn pieces(world: &World) -> impl Iterator<Item = CargoView> {
    world.vault().iter().filter_map(|(name, backup)| {
        let CopyState::Running(job) = &backup.work else {
            return None;
        };
        let transfer = job.transfer()?;
        let (server, bytes, file) = (backup.source, transfer.bytes, job.file());
        let title = text!(
            "{bytes} B of {file} from {server} to {name}",
            "{file} 的 {bytes} B，从 {server} 发往 {name}";
            bytes, file, server, name
        );
        Some(carried(
            transfer,
            name,
            server,
            TransferDirection::ToVault,
            title,
        ))
    })
}

/// One waiting transfer for each log shipping rule (a periodic copy of a server's log) that is not copying right now.
fn ships(world: &World) -> impl Iterator<Item = CargoView> {
    let vault = world.vault();
    let idle = vault.ships.iter().enumerate().filter(|(_, (name, _))| {
        let theirs = |job: &zablab_sim::world::vault::BackupJob| job.rule() == Some(name);
        !vault.iter().any(|(_, b)| b.work.job().is_some_and(theirs))
    });
    idle.map(|(at, (name, ship))| {
        let (server, every) = (ship.order.from, ship.order.every);
        let left = ship.next.since(world.now());
        CargoView {
            id: CARGO | WAITS | at as u64,
            backup: ship.last.to_string(),
            server,
            course: TransferDirection::Waits,
            bytes: 0,
            sent_us: ship.next.0.saturating_sub(every.0),
            due_us: ship.next.0,
            title: text!(
                "{name}: the log of {server} is copied every {every}, next in {left}",
                "{name}：每 {every}传送一次 {server} 的事务日志，下一次在 {left}后";
                name, server, every = exactly(every), left = lasting(left)
            ),
        }
    })
}

/// The transfer of files for a restore of the whole ensemble.
fn staged(world: &World) -> impl Iterator<Item = CargoView> {
    let restoring = world.restoring();
    restoring.into_iter().filter_map(|restoring| {
        let (server, transfer) = restoring.transfer()?;
        let name = &restoring.declared().backup;
        let title = text!(
            "{bytes} B of {name} to {server}, which still has its old files",
            "{name} 的 {bytes} B，发往 {server}，旧文件暂时保留";
            bytes = transfer.bytes, name, server
        );
        Some(carried(
            transfer,
            name,
            server,
            TransferDirection::FromVault,
            title,
        ))
    })
}

fn carried(
    transfer: Transfer,
    backup: &str,
    server: ServerId,
    course: TransferDirection,
    title: Text,
) -> CargoView {
    CargoView {
        id: id(transfer.step.0),
        backup: backup.to_owned(),
        server,
        course,
        bytes: transfer.bytes,
        sent_us: transfer.since.0,
        due_us: transfer.until.0,
        title,
    }
}

/// A transfer that began and ended in this step.
fn at_once(outcome: &Outcome, step: &Step) -> Option<CargoView> {
    let Outcome::Vault(event) = outcome else {
        return None;
    };
    let (backup, server) = (event.backup(), event.server()?);
    let (course, bytes, title) = match event {
        VaultEvent::CopiedBack { bytes, .. } => {
            let title = text!(
                "{bytes} B of {backup} replace the files of {server}",
                "{backup} 的 {bytes} B 替换 {server} 的文件";
                bytes, backup, server
            );
            (TransferDirection::FromVault, *bytes, title)
        }
        VaultEvent::Taken {
            bytes,
            at_once: true,
            ..
        } => {
            let title = text!(
                "{bytes} B of {server} to {backup}, all at one moment",
                "{server} 同一时刻的 {bytes} B，发往 {backup}";
                bytes, server, backup
            );
            (TransferDirection::ToVault, *bytes, title)
        }
        _ => return None,
    };
    Some(carried(in_step(step, bytes), backup, server, course, title))
}

/// If this step runs the admin command `restore`: the name of the backup, and the server that loads it.
pub fn handed(step: &Step) -> Option<(&str, ServerId)> {
    let Cause::Command(command) = &step.cause else {
        return None;
    };
    match &**command {
        Command::AdminRestore { name, to } => Some((name, *to)),
        _ => None,
    }
}

fn streamed(world: &World, step: &Step, name: &str, to: ServerId) -> Option<CargoView> {
    let bytes = world.vault().get(name)?.bytes();
    let title = text!(
        "{bytes} B of {name} replace the data in the memory of {to}",
        "{name} 的 {bytes} B 替换 {to} 内存中的数据";
        bytes, name, to
    );
    let transfer = in_step(step, bytes);
    Some(carried(
        transfer,
        name,
        to,
        TransferDirection::ToMemory,
        title,
    ))
}

const fn in_step(step: &Step, bytes: u64) -> Transfer {
    Transfer {
        step: step.id,
        bytes,
        since: step.at,
        until: step.at,
    }
}
