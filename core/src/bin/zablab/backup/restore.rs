//! `backup restore`: makes a data directory that a server can start from.
//!
//! The files are written to a staging directory, which is renamed to `version-2` once they are synced. Only one restore
//! at a time may write into a directory, and never into one that already holds a server's files or whose server would replay an
//! old log.

use std::fs::{self, File, TryLockError};
use std::path::Path;

use zablab_core::model::{Epoch, Zxid};
use zablab_core::storage::backup::{NotThere, RestorePoint, RestoreWriter, SourceFault};

use super::PIECE;
use super::chain;
use super::choose::choose;
use super::epoch::{self, NewEpoch};
use super::failures::{ends_at, refused, words, words_at};
use super::places::{give_to_owner, is_inside, is_there, make_dirs, remove_made};
use super::restore_report::Report;
use super::source_dir::listed;
use super::store_dir::{StoreDir, sync_dir};
use super::target::Target;
use super::vault::VaultDir;
use crate::args::RestoreOptions;
use crate::output::CliError;
use crate::server_files::data_dir::STAGING;

/// Returns true if the directory was restored.
pub fn restore(options: &RestoreOptions) -> Result<bool, CliError> {
    let vault = VaultDir::read(&options.vault)?;
    let target = Target::of(options)?;
    is_free(&target.dir, &options.vault)?;
    let made = make_dirs(&target.dir)?;
    let done = restore_into(&target, &vault, options);
    if !matches!(done, Ok(true)) {
        remove_made(&made);
    }
    done
}

fn restore_into(
    target: &Target,
    vault: &VaultDir,
    options: &RestoreOptions,
) -> Result<bool, CliError> {
    let (point, chains) = (options.point(), chain::all(vault));
    let epoch = epoch::choose(vault, options.epoch)?;
    let _lock = hold(&target.dir)?;
    prepare(target, point)?;
    if options.epoch.is_none() {
        epoch::check_unused(epoch.chosen, &target.old_data())?;
    }
    let mut choice = choose(vault, &chains, options.id.as_ref(), point, options.progress)?;
    choice.data = choice
        .data
        .and_then(|data| match misfit(epoch, data.db.last_zxid) {
            Some(why) => Err(why.to_string()),
            None => Ok(data),
        });
    let mut dropped = 0;
    if let Ok(data) = &mut choice.data {
        // Release 3.9 cannot read a digest section when digests are disabled.
        let base = choice.chain.root().snapshot.as_ref();
        let tree_only = base.is_some_and(|it| it.fuzzy_to.is_none());
        let mut writer =
            RestoreWriter::new(data.db.clone(), options.keep(), epoch.chosen, tree_only);
        place(&mut writer, target, epoch.chosen)?;
        (data.db, dropped) = (writer.db, writer.dropped);
    }
    let report = Report {
        vault,
        chains: &chains,
        target,
        point,
        epoch,
        choice: &choice,
        dropped,
    };
    report.print(options.json)?;
    let is_restored = choice.data.is_ok();
    // The process ends next, which frees a large tree much faster than dropping it.
    std::mem::forget(choice.data);
    Ok(is_restored)
}

/// Why no server could run with this epoch and zxid.
fn misfit(epoch: NewEpoch, zxid: Zxid) -> Option<NotThere> {
    let (least, known) = (zxid.epoch(), epoch.vault_highest);
    if epoch.chosen < least {
        return Some(NotThere::Epoch { least });
    }
    (epoch.chosen >= Epoch::LAST).then_some(NotThere::LastEpoch { known })
}

/// Refuses a target inside the vault, or one where a server's old files would be mixed with the restored ones.
fn is_free(to: &Path, vault: &Path) -> Result<(), CliError> {
    if is_inside(to, vault)? {
        return Err(refused("a vault is no place to restore to"));
    }
    let is_file = |name: &str| name.starts_with("log.") || name.starts_with("snapshot.");
    let holds = to.is_dir() && !listed(to, is_file).map_err(|e| words(&e))?.is_empty();
    if holds || to.ends_with("version-2") {
        let dir = to.display();
        return Err(refused(&format!(
            "{dir} is where a server has its files: name the directory that version-2 is to be made in"
        )));
    }
    Ok(())
}

/// Looks for obstacles before the time for loading a backup is spent.
fn prepare(target: &Target, point: RestorePoint) -> Result<(), CliError> {
    let version_2 = target.dir.join("version-2");
    if is_there(&version_2) {
        let dir = version_2.display();
        return Err(refused(&format!(
            "{dir} is there already, and is not replaced"
        )));
    }
    if let RestorePoint::Zxid(zxid) = point {
        target.check_logs(zxid)?;
    }
    remove_leftover(&target.dir.join(STAGING))
}

/// Writes the files into the staging directory, and renames that to `version-2`.
fn place(writer: &mut RestoreWriter, target: &Target, epoch: Epoch) -> Result<(), CliError> {
    let (staging, version_2) = (target.dir.join(STAGING), target.dir.join("version-2"));
    make_dirs(&staging)?;
    let written = write(writer, &staging).map_err(|e| words_at(&target.dir, &e));
    // The logs are checked last, because a server that still runs may have written more.
    if let Err(error) = written.and_then(|()| target.finish(writer.db.last_zxid, epoch)) {
        // An error is ignored here, because the next restore removes a leftover staging directory.
        let _ = fs::remove_dir_all(&staging);
        return Err(error);
    }
    give_to_owner(&staging, &target.dir);
    fs::rename(&staging, &version_2).map_err(|e| ends_at(&version_2, &e))?;
    sync_dir(&target.dir).map_err(|e| words(&e))
}

fn write(writer: &mut RestoreWriter, dir: &Path) -> Result<(), SourceFault> {
    let mut store = StoreDir::new(dir.to_path_buf());
    while !writer.advance(&mut store, PIECE)? {}
    store.settle()
}

/// Removes the staging directory of an interrupted restore. That holds at most one snapshot, the epoch files and the note, so
/// anything else in it is the user's.
fn remove_leftover(staging: &Path) -> Result<(), CliError> {
    if !is_there(staging) {
        return Ok(());
    }
    let names = listed(staging, |name| {
        !matches!(name, "acceptedEpoch" | "currentEpoch" | Target::NOTE)
    });
    let is_ours = match &names.map_err(|e| words(&e))?[..] {
        [] => true,
        [name] => name.starts_with("snapshot.") && staging.join(&**name).is_file(),
        _ => false,
    };
    if !is_ours {
        return Err(ends_at(
            staging,
            &"it holds files that no restore wrote: move it away",
        ));
    }
    fs::remove_dir_all(staging).map_err(|e| ends_at(staging, &e))
}

/// Locks a directory against other restores. Where directories cannot be locked, the restore goes on without a lock.
fn hold(dir: &Path) -> Result<Option<File>, CliError> {
    let Ok(held) = File::open(dir) else {
        return Ok(None);
    };
    match held.try_lock() {
        Ok(()) => Ok(Some(held)),
        Err(TryLockError::Error(_)) => Ok(None),
        Err(TryLockError::WouldBlock) => {
            let dir = dir.display();
            Err(refused(&format!("somebody else restores into {dir}")))
        }
    }
}
