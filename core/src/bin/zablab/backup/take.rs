//! `backup full` and `backup incremental`: takes a new backup, or resumes an interrupted one.

use std::fs;
use std::path::Path;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use serde::Serialize;
use zablab_core::protocol::Profile;
use zablab_core::storage::backup::{
    BackupExtent, BackupId, BrokenReason, CopyOrder, CopyResult, Heading, Manifest, ManifestState,
    Source, Stopped, Taking, Way, chain_of,
};

use super::PIECE;
use super::bar::CopyProgress;
use super::chain::{self, Chain};
use super::copy_check::{self, CopyFault};
use super::failures::{ends_at, refused, words, words_at};
use super::fork;
use super::places::apart;
use super::source_dir::SourceDir;
use super::store_dir::StoreDir;
use super::vault::{VaultDir, check_name};
use crate::args::TakeOptions;
use crate::output::{self, CliError};
use crate::server_files::data_dir::{holds, version_2};
use crate::server_files::layout::{self, ServerDirs};
use crate::server_files::log_search;

/// How many bytes are copied between two saves of the manifest. The save waits until the current file is complete. With
/// `--rate`, the manifest is saved after every file instead. Saving regularly limits how much a resumed backup has to copy
/// again.
const NOTED_EVERY: u64 = 256 << 20;

/// What is printed with `--json`.
#[derive(Serialize)]
struct BackupJson<'a> {
    whole: bool,
    resumed: bool,
    zxid: String,
    bytes: u64,
    why: Option<String>,
    /// What to do about it, unless `why` says so.
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<&'a str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
    backup: &'a Manifest,
}

/// Returns true if the backup was completed and can be restored.
pub fn run(
    options: &TakeOptions,
    kind: BackupExtent,
    order: CopyOrder,
    parent_id: Option<&str>,
) -> Result<bool, CliError> {
    let place = layout::places(&options.server(), Profile::V3_8_0)?.remove(0);
    place.print_notes();
    log_is_known(&place)?;
    let snapshots = version_2(&place.dir)?;
    let logs = place.log_dir.as_deref();
    let logs = logs.map_or(Ok(snapshots.clone()), version_2)?;
    let mut source = SourceDir::new(snapshots.clone(), logs.clone());
    let log_dir = place.log_dir.as_deref().unwrap_or(&logs);
    apart(&options.to, &[&place.dir, log_dir, &snapshots, &logs])?;
    options.id.as_deref().map_or(Ok(()), check_name)?;
    tell_of_logs(&source, &snapshots, &logs)?;
    if place
        .config
        .as_ref()
        .is_some_and(|config| config.trust_empty)
    {
        source.trust_empty().map_err(|fault| words(&fault))?;
    }
    // The canonical path identifies the source, however the user has spelled it.
    let place = fs::canonicalize(&snapshots).map_err(|e| ends_at(&snapshots, &e))?;
    let place = place.display().to_string();
    if kind == BackupExtent::Incremental && !options.to.exists() {
        let why = "there is no such vault, and nothing to go on from: take a full one";
        return Err(ends_at(&options.to, &why));
    }
    let mut vault = VaultDir::change(&options.to)?;
    let (mut work, resumed) = begin(
        options,
        kind,
        Way::Copy(order),
        parent_id,
        &mut vault,
        &place,
    )?;
    let manifest = work.complete(&mut source, options)?;
    let whole = manifest.is_whole();
    let warnings = warnings(&vault, &manifest);
    warnings.iter().for_each(|it| eprintln!("warning: {it}"));
    let why = match &manifest.state {
        ManifestState::Broken(why) => Some(why.to_string()),
        ManifestState::Whole | ManifestState::Taking { .. } => {
            vault.settle(&manifest.id).map_err(|e| words(&e))?;
            // A backup that is too large for a restore is kept, because its files can still be copied back by hand.
            let too_long = VaultDir::read(&options.to)?.too_long(&manifest.id);
            too_long.inspect(|why| eprintln!("{why}"))
        }
    };
    let restorable = why.is_none();
    let next = super::advice::next_step(&manifest, &source);
    let next = next.as_deref();
    if options.json {
        output::print_json(&BackupJson {
            whole,
            resumed,
            zxid: format!("{:#x}", manifest.zxid().0),
            bytes: manifest.bytes(),
            why,
            next,
            warnings,
            backup: &manifest,
        })?;
    } else {
        output::print(&in_words(
            &manifest,
            resumed,
            why.as_deref().filter(|_| !whole),
        ))?;
        if let Some(next) = next {
            output::print(&format!("what to do: {next}\n"))?;
        }
    }
    Ok(restorable)
}

/// `vault` was read before the backup `new` was completed.
fn warnings(vault: &VaultDir, new: &Manifest) -> Vec<String> {
    let mut all = Vec::from_iter(vault.pruned().err().cloned());
    if new.is_whole()
        && let Some(before) = newest(vault, &new.source)
    {
        all.extend(fork::went_back(vault, &before, &Chain::to(vault, new)));
    }
    all
}

/// The chain up to the newest whole backup of a data directory.
fn newest<'a>(vault: &'a VaultDir, source: &str) -> Option<Chain<'a>> {
    // With `--parent`, a chain can continue in another directory.
    let own = chain::all(vault).into_iter().filter_map(|mut chain| {
        let last = chain.links.iter().rposition(|it| it.source == source)?;
        chain.links.truncate(last + 1);
        Some(chain)
    });
    own.max_by_key(Chain::taken_ms)
}

/// Refuses to leave out a log that may be the server's, because the backup would then lack the newest writes.
fn log_is_known(place: &ServerDirs) -> Result<(), CliError> {
    let searched = place.log_dir.is_none() && !place.is_at_home();
    if searched
        && !holds(&version_2(&place.dir)?, "log.")
        && !log_search::candidates(&place.dir).is_empty()
    {
        return Err(ends_at(
            &place.dir,
            &"name its log directory with --log-dir or --config",
        ));
    }
    Ok(())
}

/// A backup in progress, and the directory that it is written to.
struct RunningBackup {
    taking: Taking,
    store: StoreDir,
}

fn begin(
    options: &TakeOptions,
    kind: BackupExtent,
    way: Way,
    parent_id: Option<&str>,
    vault: &mut VaultDir,
    source: &str,
) -> Result<(RunningBackup, bool), CliError> {
    let known = match &options.id {
        Some(id) => vault.get(id),
        None => vault.interrupted(kind, way, source, parent_id),
    };
    match known.cloned() {
        Some(known) if matches!(known.state, ManifestState::Taking { .. }) => {
            let same = known.source == source && known.kind == kind && known.way == way;
            if !same || parent_id.is_some_and(|id| known.parent.as_deref() != Some(id)) {
                return Err(refused(&format!(
                    "{} was begun as another backup, of {}: of another kind, source, order or parent",
                    known.id, known.source
                )));
            }
            vault.tell_busy(&known.id)?;
            let dir = vault.taking_dir(&known.id);
            let mut store = StoreDir::digesting(dir);
            let taking = Taking::resume(known.clone(), &mut store);
            let taking = taking.map_err(|why| refused(&why.to_string()))?;
            let taking = on_its_base(taking, vault, known.parent.as_ref());
            return Ok((RunningBackup { taking, store }, true));
        }
        Some(known) if known.is_whole() => {
            return Err(refused(&format!("there is already a backup {}", known.id)));
        }
        // A backup that failed permanently is not resumed. It is removed below and replaced by a new one.
        Some(_) | None => {}
    }
    let before = match kind {
        BackupExtent::Full => None,
        BackupExtent::Incremental => Some(parent(parent_id, vault, source)?.clone()),
    };
    vault.clear(source)?;
    let id = options.id.clone();
    let id = id.unwrap_or_else(|| vault.free_name(kind));
    let heading = Heading {
        id: id.as_str().into(),
        source: source.to_owned(),
        way,
        started_ms: now_ms(),
    };
    let taking = match &before {
        None => Taking::full(heading),
        Some(parent) => on_its_base(
            Taking::incremental(heading, parent),
            vault,
            Some(&parent.id),
        ),
    };
    vault.tell_busy(&id)?;
    let dir = vault.begin(&taking.manifest(now_ms()))?;
    let store = StoreDir::digesting(dir);
    Ok((RunningBackup { taking, store }, false))
}

/// Tells the incremental backup `taking` which full backup it ultimately builds on. That backup is found by following the
/// parent links from `parent`. If a backup in the chain is missing, `taking` is returned unchanged, and `backup verify`
/// reports the problem later.
fn on_its_base(taking: Taking, vault: &VaultDir, parent: Option<&BackupId>) -> Taking {
    let chain = parent.and_then(|parent| chain_of(parent, |id| vault.get(id).cloned()).ok());
    match chain.as_deref() {
        Some([full, ..]) => taking.on_base(full),
        _ => taking,
    }
}

fn parent<'a>(
    id: Option<&str>,
    vault: &'a VaultDir,
    source: &str,
) -> Result<&'a Manifest, CliError> {
    let found = match id {
        Some(id) => vault.get(id).filter(|backup| backup.is_whole()),
        None => newest(vault, source).map(|chain| chain.tip()),
    };
    let found = found.ok_or_else(|| match id {
        Some(id) => refused(&format!("there is no whole backup {id} to go on from")),
        None => nothing_before(source),
    })?;
    let chain = vault.links(&found.id);
    chain.map_err(|why| refused(&format!("{why} Take a full backup.")))?;
    Ok(found)
}

fn nothing_before(source: &str) -> CliError {
    refused(&format!(
        "there is no whole backup of {source} to go on from: take a full one"
    ))
}

impl RunningBackup {
    /// Copies and checks all files, and returns the final manifest. That is saved only after the check, so an interrupted command
    /// never leaves an unchecked backup that counts as whole.
    fn complete(
        &mut self,
        source: &mut SourceDir,
        options: &TakeOptions,
    ) -> Result<Manifest, CliError> {
        // The backup need not reach a snapshot that the server writes from now on.
        let names = source.names().map_err(|e| words(&e))?;
        let so_far = self.taking.manifest(now_ms());
        if let Some(base) = &so_far.snapshot
            && !copy_check::is_still_there(&base.file, self.store.dir(), source)
        {
            eprintln!(
                "the server no longer has this {}, so the backup begins again",
                base.file
            );
            self.start_again(so_far)?;
        }
        loop {
            self.copy(source, options)?;
            self.store.settle().map_err(|e| words_at(&options.to, &e))?;
            let mut manifest = self.taking.manifest(now_ms());
            let checked = match manifest.is_whole() {
                true => copy_check::check(&manifest, self.store.dir(), source, &names),
                false => Ok(()),
            };
            match checked {
                Ok(()) => {}
                Err(CopyFault::Unreadable(error)) => return Err(error),
                Err(CopyFault::History(why)) => {
                    manifest.state = ManifestState::Broken(BrokenReason::FailedCheck(why.into()));
                }
                Err(CopyFault::Snapshot(file, why)) => {
                    eprintln!("{file} is no good snapshot ({why}); the next older one is taken");
                    source.skip(file);
                    self.start_again(manifest)?;
                    continue;
                }
            }
            self.save(&manifest)?;
            return Ok(manifest);
        }
    }

    fn start_again(&mut self, manifest: Manifest) -> Result<(), CliError> {
        let empty = Manifest {
            snapshot: None,
            files: Vec::new(),
            state: ManifestState::Taking { done: 0, all: 0 },
            ..manifest
        };
        // The manifest is saved before the files are removed, so that it never names a missing one.
        self.save(&empty)?;
        let taking = Taking::resume(empty, &mut self.store);
        self.taking = taking.map_err(|why| refused(&why.to_string()))?;
        Ok(())
    }

    /// Copies files until all are there or the backup is given up.
    fn copy(&mut self, source: &SourceDir, options: &TakeOptions) -> Result<(), CliError> {
        let (before, _) = self.taking.progress();
        let mut bar = CopyProgress::new(options.progress, before);
        let started = Instant::now();
        let (mut copied, mut noted) = (0, 0);
        let piece = options
            .rate
            .map_or(PIECE, |rate| (rate / 20).clamp(1, PIECE));
        loop {
            match self.taking.advance(source, &mut self.store, piece) {
                Ok(CopyResult::Copied {
                    file,
                    bytes,
                    finished,
                    ..
                }) => {
                    copied += bytes;
                    bar.tell(self.taking.progress(), &file);
                    if finished && (copied - noted >= NOTED_EVERY || options.rate.is_some()) {
                        self.note()?;
                        noted = copied;
                    }
                    if let Some(rate) = options.rate {
                        let due = Duration::from_secs_f64(copied as f64 / rate as f64);
                        std::thread::sleep(due.saturating_sub(started.elapsed()));
                    }
                }
                Ok(CopyResult::PassedOver { file }) => {
                    bar.close();
                    eprintln!("{file} is no good snapshot; the next older one is taken");
                }
                Ok(CopyResult::Whole) => {
                    bar.end(self.taking.progress(), "whole");
                    return Ok(());
                }
                Err(Stopped::Broken(_)) => return Ok(()),
                Err(Stopped::Fault(fault)) => {
                    return Err(words_at(&options.to, &fault));
                }
            }
        }
    }

    /// Queues a write of the manifest with the progress so far.
    fn note(&self) -> Result<(), CliError> {
        let noted = self.store.note(self.taking.manifest(now_ms()));
        noted.map_err(|fault| words(&fault))
    }

    /// Waits until all files and this manifest are on disk.
    fn save(&self, manifest: &Manifest) -> Result<(), CliError> {
        let noted = self.store.note(manifest.clone());
        noted
            .and_then(|()| self.store.settle())
            .map_err(|fault| words(&fault))
    }
}

/// Warns if the log directory has no logs, or if the snapshot directory holds logs that will not be copied. The backup would then
/// lack the newest writes, and no later check can detect that.
fn tell_of_logs(source: &SourceDir, snapshots: &Path, logs: &Path) -> Result<(), CliError> {
    let names = source.names().map_err(|e| words(&e))?;
    if !names.iter().any(|name| name.starts_with("log.")) {
        let dir = logs.display();
        eprintln!(
            "no log lies in {dir}. That is normal until a new or restored server writes; if it \
             keeps its log elsewhere, name that with --log-dir"
        );
    }
    let left_out = |found: &fs::DirEntry| found.file_name().to_string_lossy().starts_with("log.");
    if fs::canonicalize(snapshots).ok() != fs::canonicalize(logs).ok()
        && let Ok(mut found) = fs::read_dir(snapshots)
        && found.any(|found| found.is_ok_and(|found| left_out(&found)))
    {
        let dir = snapshots.display();
        eprintln!("the logs in {dir} are left out: with --log-dir they lie there alone");
    }
    Ok(())
}

fn in_words(manifest: &Manifest, resumed: bool, why: Option<&str>) -> String {
    let id = &manifest.id;
    let again = if resumed { ", resumed" } else { "" };
    match why {
        Some(why) => format!("{id}{again} was given up. {why}\n"),
        None => {
            let base = manifest.snapshot.as_ref().map(|it| it.zxid);
            let log = match (manifest.log().filter(|it| Some(it.last) >= base), base) {
                (Some(log), _) => format!("transactions {:#x}..{:#x}", log.first, log.last),
                (None, Some(zxid)) => format!("the snapshot of {zxid:#x}"),
                (None, None) => "no new transaction".to_owned(),
            };
            let (files, bytes) = (manifest.files.len(), manifest.bytes());
            format!("{id}{again}: {files} files, {bytes} bytes, {log}\n")
        }
    }
}

pub(super) fn now_ms() -> i64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH);
    since.map_or(0, |since| {
        i64::try_from(since.as_millis()).unwrap_or(i64::MAX)
    })
}
