//! The icon of a menu entry. It follows from what the entry does, so an operation looks the same in every menu.

use super::operation::{Offer, Operation, PastChange};
use zablab_sim::world::vault::{VaultFault, VaultOrder};
use zablab_sim::world::{Command, CrashKind, DiskFault};
use zablab_store::model::Request;

/// What the icon of a menu entry stands for. The front end chooses the drawing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MenuIcon {
    Power,
    Kill,
    Restart,
    Freeze,
    Resume,
    Cut,
    Heal,
    Slow,
    Disk,
    Delete,
    Backup,
    Add,
    Verify,
    Restore,
    Read,
    Write,
    #[default]
    More,
    Other,
}

impl Offer {
    pub fn icon(&self) -> MenuIcon {
        match &self.operation {
            Operation::Do(command) | Operation::WhatIf(PastChange::Done { command, .. }) => {
                of_command(command)
            }
            Operation::Isolate(_) => MenuIcon::Cut,
            Operation::Write(_) => MenuIcon::Write,
            Operation::Ask(_, request) => of_request(request),
            Operation::Connect(_) => MenuIcon::Add,
            Operation::LoseAllDisks => MenuIcon::Delete,
            Operation::RestoreTo(..) => MenuIcon::Restore,
            Operation::WhatIf(PastChange::Late(..)) => MenuIcon::Slow,
            Operation::WhatIf(_) => MenuIcon::Kill,
        }
    }
}

fn of_command(command: &Command) -> MenuIcon {
    match command {
        Command::Crash { kind, .. } | Command::CrashAt { kind, .. } => match kind {
            CrashKind::Process => MenuIcon::Kill,
            _ => MenuIcon::Power,
        },
        Command::Lose(_)
        | Command::LoseAfterEarlier(_)
        | Command::Aim(_)
        | Command::Expire { .. } => MenuIcon::Kill,
        Command::Start(_) | Command::Restart(_) => MenuIcon::Restart,
        Command::Pause(_) | Command::PauseClient { .. } => MenuIcon::Freeze,
        Command::Resume(_) | Command::ResumeClient { .. } => MenuIcon::Resume,
        Command::Cut(..) | Command::CutOneWay { .. } | Command::Partition(_) => MenuIcon::Cut,
        Command::Heal(_) => MenuIcon::Heal,
        Command::Slow { .. } => MenuIcon::Slow,
        Command::Disk { fault, .. } if !matches!(fault, DiskFault::Delete { .. }) => MenuIcon::Disk,
        Command::Disk { .. } | Command::Wipe(_) | Command::Purge { .. } => MenuIcon::Delete,
        Command::Snapshot(..) => MenuIcon::Disk,
        Command::AddMachine { .. } => MenuIcon::Add,
        Command::Vault(VaultOrder::Take(order)) if order.parent.is_some() => MenuIcon::Add,
        Command::Vault(VaultOrder::Take(_)) | Command::Backup { .. } => MenuIcon::Backup,
        Command::Vault(VaultOrder::Verify(_)) => MenuIcon::Verify,
        Command::Vault(VaultOrder::Resume(_)) => MenuIcon::Resume,
        Command::Vault(VaultOrder::Restore(_)) | Command::Copy { .. } => MenuIcon::Restore,
        Command::Vault(VaultOrder::Fault(VaultFault::Cut(true))) => MenuIcon::Cut,
        Command::Vault(VaultOrder::Fault(VaultFault::Cut(false))) => MenuIcon::Heal,
        Command::Vault(VaultOrder::Fault(VaultFault::Delete(_))) => MenuIcon::Delete,
        Command::Invoke { request, .. } => of_request(request),
        _ => MenuIcon::Other,
    }
}

fn of_request(request: &Request) -> MenuIcon {
    match request {
        Request::Delete { .. } => MenuIcon::Delete,
        _ if request.is_write() => MenuIcon::Write,
        _ => MenuIcon::Read,
    }
}
