//! Shortens playback by merging related faults or operator actions into one move (a group of steps that one sentence describes).
//!
//! The same event on several servers at one instant, such as a power cut in their room, becomes one move. So does a whole backup,
//! if a chapter would otherwise have too many moves.

use super::folding::WAY_MAX;
use super::grouping::Draft;
use super::subject::Subject;
use crate::caption::Caption;
use zablab_sim::protocol::Decision;
use zablab_sim::world::{Command, CrashKind, DiskFault, VaultEvent};
use zablab_store::base::ServerId;
use zablab_store::model::{Epoch, Zxid};

/// The events that one sentence can describe for several servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Alike {
    /// The servers crash, and no bytes or file operations on their disks were waiting for an fsync.
    Die(CrashKind),
    AreWiped,
    GetBackup(String),
    GetEpoch(Epoch),
    Restart,
    BeginSnapshot(Zxid),
    /// The servers finish a snapshot that is not fuzzy, because no write happened while it was taken.
    EndSnapshot(Zxid),
}

/// If `first` and `next` are the same kind of event on different servers, such as two crashes, one `Subject` that covers both.
pub(super) fn joined(first: &Subject, next: &Subject) -> Option<Subject> {
    let ((what, mut servers), (other, more)) = (alike(first)?, alike(next)?);
    let is_further = what == other && more.iter().all(|it| !servers.contains(it));
    servers.extend(more);
    is_further.then_some(Subject::Together(what, servers))
}

fn alike(subject: &Subject) -> Option<(Alike, Vec<ServerId>)> {
    let (what, server) = match subject {
        Subject::Together(what, servers) => return Some((what.clone(), servers.clone())),
        Subject::Alone(Caption::Died {
            server,
            kind,
            point: None,
            lost: 0,
            kept: 0,
            undone: 0,
            ..
        }) => (Alike::Die(*kind), server),
        Subject::Alone(Caption::Command(command)) => match &**command {
            Command::Wipe(server) => (Alike::AreWiped, server),
            Command::Copy { name, to } => (Alike::GetBackup(name.clone()), to),
            Command::Disk {
                server,
                fault: DiskFault::Epoch(epoch),
            } => (Alike::GetEpoch(*epoch), server),
            Command::Restart(server) => (Alike::Restart, server),
            _ => return None,
        },
        Subject::Alone(Caption::Decided(server, decision)) => match *decision {
            Decision::SnapshotBegun { zxid, walk: true } => (Alike::BeginSnapshot(zxid), server),
            Decision::SnapshotDone { zxid, fuzzy_to } if zxid == fuzzy_to => {
                (Alike::EndSnapshot(zxid), server)
            }
            _ => return None,
        },
        _ => return None,
    };
    Some((what, vec![*server]))
}

/// If `way`, the moves between two playback stops, is longer than `WAY_MAX`, merges the consecutive moves of each backup into
/// one. The merged move keeps the last move's sentence.
pub(super) fn with_short_backups(way: Vec<Draft>) -> Vec<Draft> {
    if way.len() <= WAY_MAX {
        return way;
    }
    let mut moves: Vec<Draft> = Vec::new();
    for draft in way {
        match moves.last_mut() {
            Some(last) if copies_on(&last.subject, &draft.subject) => {
                last.subject = draft.subject.clone();
                last.facts.first.clone_from(&draft.facts.first);
                last.absorb(draft);
            }
            _ => moves.push(draft),
        }
    }
    moves
}

fn copies_on(first: &Subject, next: &Subject) -> bool {
    use VaultEvent::{Begun, Copying, Taken};
    matches!(
        (first, next),
        (
            Subject::Alone(Caption::Vault(Begun { backup, .. } | Copying { backup, .. })),
            Subject::Alone(Caption::Vault(Copying { backup: same, .. } | Taken { backup: same, .. })),
        ) if backup == same
    )
}
