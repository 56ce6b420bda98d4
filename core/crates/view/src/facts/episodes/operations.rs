//! Follows restarts, backups and restores, and notes the faults that begin no other episode.

use std::sync::Arc;

use zablab_sim::protocol::Decision;
use zablab_sim::world::command::{CommandClass, SiteChange};
use zablab_sim::world::{Actor, BackupKind, Cause, Command, Outcome, Step, VaultEvent, World};
use zablab_store::base::ServerId;
use zablab_store::storage::ReadFiles;

use super::{EpisodeChange, EpisodeEnding, EpisodeKind, EpisodePhase, Episodes, OtherEvent};
use crate::facts::{decisions, vault_events};

impl Episodes {
    /// Returns the restart, backup or restore that the step belongs to.
    pub(super) fn note_operation(&mut self, step: &Step, world: &World) -> Option<usize> {
        let mut owner = None;
        // A step that completes a backup may have copied the rest of it, which no move shows apart.
        let completes = vault_events(step).any(|it| matches!(it, VaultEvent::Taken { .. }));
        for event in vault_events(step) {
            if !(completes && matches!(event, VaultEvent::Copying { .. })) {
                owner = owner.or(self.note_vault(event, step));
            }
        }
        // A crash that stops a backup belongs to what it does to the ensemble.
        let dies = step
            .outcomes
            .iter()
            .any(|it| matches!(it, Outcome::Died { .. }));
        let owner = owner.filter(|_| !dies || world.restoring().is_some());
        owner.or_else(|| self.note_restart(step, world))
    }

    fn note_restart(&mut self, step: &Step, world: &World) -> Option<usize> {
        let recovered = decisions(step).find_map(|it| match it {
            Decision::Recovered { replayed, .. } => Some(*replayed),
            _ => None,
        });
        let together = self.all.iter().enumerate().rev();
        let mut together = together.take_while(|(_, it)| {
            it.time == step.at && it.kind != EpisodeKind::Other(OtherEvent::Crash)
        });
        let together = together.find(|(_, it)| it.kind == EpisodeKind::Restart);
        let together = together.map(|(id, _)| id);
        let server = match (&step.cause, step.actor) {
            (Cause::Command(command), _) => match **command {
                Command::Start(server) if world.host(server).disk.names().is_empty() => {
                    return Some(self.note_event(OtherEvent::Start, Some(server), step));
                }
                Command::Restart(server) | Command::Start(server) => server,
                _ => return None,
            },
            (Cause::Boot, Actor::Server(id)) if recovered.is_some() || together.is_some() => id,
            _ => return None,
        };
        let id = together.unwrap_or_else(|| self.note_instant(EpisodeKind::Restart, step));
        self.change(id, step, EpisodeChange::Joins(server));
        if let Some(replayed) = recovered {
            self.enter(id, step, EpisodePhase::LoadSnapshot);
            if replayed > 0 {
                self.enter(id, step, EpisodePhase::Replay);
            }
        }
        Some(id)
    }

    fn note_vault(&mut self, event: &VaultEvent, step: &Step) -> Option<usize> {
        use EpisodePhase::{Complete, CopyFiles, CopyLog, CopySnapshot, LoadSnapshot, Switch};
        let (kind, phase, ending) = match event {
            VaultEvent::Begun { kind, parent, .. } => {
                let has_snapshot = parent.is_none() && *kind != BackupKind::Incremental;
                let phase = if has_snapshot { CopySnapshot } else { CopyLog };
                (EpisodeKind::Backup, Some(phase), None)
            }
            VaultEvent::Copying { file, .. } => {
                let phase = file.starts_with("log.").then_some(CopyLog);
                (EpisodeKind::Backup, phase, None)
            }
            VaultEvent::PassedOver { .. } => (EpisodeKind::Backup, None, None),
            VaultEvent::Taken { .. } | VaultEvent::NothingNew { .. } => (
                EpisodeKind::Backup,
                Some(Complete),
                Some(EpisodeEnding::Done),
            ),
            VaultEvent::Stopped { .. } | VaultEvent::Broken { .. } => {
                (EpisodeKind::Backup, None, Some(EpisodeEnding::Interrupted))
            }
            VaultEvent::Verified { .. } => {
                return Some(self.note_instant(EpisodeKind::Other(OtherEvent::Trial), step));
            }
            VaultEvent::Retired { .. } => return self.latest_owner(step.id.0),
            VaultEvent::CopiedBack { .. } => return None,
            VaultEvent::Declared(_) | VaultEvent::Staged { .. } => {
                (EpisodeKind::Restore, Some(CopyFiles), None)
            }
            VaultEvent::Restored { .. } => (
                EpisodeKind::Restore,
                Some(Switch),
                Some(EpisodeEnding::Done),
            ),
            VaultEvent::GivenUp { .. } => {
                (EpisodeKind::Restore, None, Some(EpisodeEnding::Interrupted))
            }
        };
        let name = Some(Arc::clone(event.backup()));
        let open = self.find_open(|it| it.kind == kind && it.backup == name);
        let id = open.unwrap_or_else(|| self.begin(kind, step));
        self.all[id].backup = name;
        // The simulation builds the restored tree in the step that declares the restore.
        if let VaultEvent::Declared(_) = event {
            self.enter(id, step, LoadSnapshot);
            self.enter(id, step, EpisodePhase::Replay);
        }
        if let Some(phase) = phase {
            self.enter(id, step, phase);
        }
        if let Some(ending) = ending {
            self.end(id, step, ending);
        }
        Some(id)
    }

    /// Notes a fault or an operation that begins no episode with phases.
    pub(super) fn note_other(&mut self, step: &Step) -> Option<usize> {
        // A scheduled crash can strike one server in the step of another.
        let died = step.outcomes.iter().find_map(|it| match it {
            Outcome::Died { server, .. } => Some(*server),
            _ => None,
        });
        let (event, server) = match (&step.cause, step.actor) {
            (Cause::Command(command), _) => (event_of(command)?, command.server()),
            (Cause::Operator, _) => return None,
            _ if died.is_some() => (OtherEvent::Crash, died),
            (_, Actor::Server(id)) => (OtherEvent::Crash, Some(id)),
            _ => return None,
        };
        Some(self.note_event(event, server, step))
    }

    fn note_event(&mut self, event: OtherEvent, server: Option<ServerId>, step: &Step) -> usize {
        let kind = EpisodeKind::Other(event);
        let id = match self.all.last() {
            Some(last) if (last.kind, last.time) == (kind, step.at) => self.all.len() - 1,
            _ => self.note_instant(kind, step),
        };
        if let Some(server) = server {
            self.change(id, step, EpisodeChange::Joins(server));
        }
        id
    }

    /// Adds an episode that takes no time.
    fn note_instant(&mut self, kind: EpisodeKind, step: &Step) -> usize {
        let id = self.begin(kind, step);
        self.end(id, step, EpisodeEnding::Done);
        id
    }
}

/// Returns `None` for a command that only prepares what follows.
fn event_of(command: &Command) -> Option<OtherEvent> {
    Some(match command {
        Command::Load { .. }
        | Command::Fencing(_)
        | Command::AcceptReadOnly { .. }
        | Command::WriteBack { .. }
        | Command::AddMachine { .. }
        | Command::Recipe { .. }
        | Command::Stop { .. } => return None,
        Command::Crash { .. } => OtherEvent::Crash,
        Command::Pause(_) | Command::PauseClient { .. } => OtherEvent::Pause,
        Command::Cut(..)
        | Command::CutOneWay { .. }
        | Command::Partition(_)
        | Command::Site {
            change: SiteChange::Cut,
            ..
        } => OtherEvent::Partition,
        Command::Slow { .. } if command.class().is_fault() => OtherEvent::SlowLink,
        Command::Snapshot(..) => OtherEvent::Snapshot,
        _ => match command.class() {
            CommandClass::Fault | CommandClass::Damage(_) => OtherEvent::Fault,
            CommandClass::Repair => OtherEvent::Repair,
            CommandClass::Operation | CommandClass::Restore(_) => OtherEvent::Operation,
        },
    })
}
