//! Chooses the epoch of a restore. It must exceed every epoch that the ensemble has used, or new
//! writes get the zxids of old ones, and a member with the old data can win an election.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use zablab_core::model::Epoch;
use zablab_core::storage::Content;
use zablab_core::storage::backup::{Manifest, Sum};
use zablab_core::storage::epochs::{EpochFile, epoch_in};

use super::failures::refused;
use super::vault::VaultDir;
use crate::output::CliError;

/// How far the default lies above the vault's highest epoch. An outage causes elections that no
/// backup has seen. There are enough epochs for two million restores.
const MARGIN: i64 = 1_000;
const FILES: [EpochFile; 2] = [EpochFile::Accepted, EpochFile::Current];
const FILE_MAX: u64 = 4 << 10;

#[derive(Clone, Copy)]
pub struct NewEpoch {
    pub chosen: Epoch,
    pub vault_highest: Epoch,
}

pub fn choose(vault: &VaultDir, given: Option<Epoch>) -> Result<NewEpoch, CliError> {
    if let (None, Err(why)) = (given, vault.pruned()) {
        return Err(refused(&format!(
            "{why}; without it the highest epoch is unknown, so give --epoch"
        )));
    }
    let vault_highest = highest(vault);
    let above = |step: i64| Epoch(vault_highest.0.saturating_add(step));
    // Near the end of the range, the remaining epochs are needed for elections.
    let step = if above(2 * MARGIN) < Epoch::LAST {
        MARGIN
    } else {
        1
    };
    Ok(NewEpoch {
        chosen: given.unwrap_or(above(step)),
        vault_highest,
    })
}

/// Refuses an epoch that the server has reached in one of these `version-2` folders, as it has
/// after an earlier restore. Choosing a higher one here could give each member another.
pub fn check_unused(chosen: Epoch, old_data: &[PathBuf]) -> Result<(), CliError> {
    let files = old_data
        .iter()
        .flat_map(|dir| FILES.map(|file| dir.join(file.name())));
    let epochs = files.filter_map(|path| Some((read(&path)?.0, path)));
    match epochs.max_by_key(|(epoch, _)| *epoch) {
        Some((used, path)) if used >= chosen => Err(refused(&format!(
            "nothing was restored, because {} says {used}, and this vault gives epoch {chosen}: \
             zxids would be used twice\n\
             what to do: give an --epoch above every member's acceptedEpoch, such as {}",
            path.display(),
            used.0.saturating_add(MARGIN)
        ))),
        _ => Ok(()),
    }
}

/// The highest epoch of any backup, including those that are incomplete, unreadable or pruned.
pub fn highest(vault: &VaultDir) -> Epoch {
    let mut epochs = vec![Epoch(vault.pruned().map_or(0, |it| it.epoch))];
    // Most backups have the same epoch files, and each content is read only once.
    let mut seen = BTreeSet::new();
    for backup in vault.backups() {
        epochs.push(backup.zxid().epoch());
        for part in &backup.files {
            if FILES.iter().any(|file| file.name() == &*part.name)
                && !seen.contains(&part.sha256)
                && let Some((epoch, sum)) = read(&vault.dir_of(&backup.id).join(&*part.name))
                && sum == part.sha256
            {
                seen.insert(sum);
                epochs.push(epoch);
            }
        }
    }
    for backup in vault.unreadable() {
        let dir = vault.dir().join(&backup.name);
        let found = FILES.iter().filter_map(|file| read(&dir.join(file.name())));
        epochs.extend(found.map(|(epoch, _)| epoch));
    }
    epochs.into_iter().fold(Epoch(0), Epoch::max)
}

/// The highest epoch that a server had reached at one backup.
pub fn of_backup(vault: &VaultDir, backup: &Manifest) -> Epoch {
    let dir = vault.dir_of(&backup.id);
    let found = FILES.iter().filter_map(|file| read(&dir.join(file.name())));
    found.fold(backup.zxid().epoch(), |highest, (it, _)| highest.max(it))
}

/// Whether elections hardly explain such a rise. An epoch that was chosen by hand for a restore
/// may be a little below the default.
pub const fn suggests_restore(was: Epoch, is: Epoch) -> bool {
    is.0.saturating_sub(was.0) >= MARGIN / 2
}

/// The number in an epoch file, and the file's SHA-256.
fn read(path: &Path) -> Option<(Epoch, String)> {
    let (mut bytes, mut sum) = (Vec::new(), Sum::default());
    File::open(path)
        .ok()?
        .take(FILE_MAX)
        .read_to_end(&mut bytes)
        .ok()?;
    sum.add(&bytes);
    Some((epoch_in(&Content::from(&bytes[..])).ok()?, sum.text()))
}
