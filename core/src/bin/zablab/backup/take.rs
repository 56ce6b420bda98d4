//! `backup full` and `backup incremental`: takes a new backup, or resumes an interrupted one.

use std::collections::BTreeSet;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use zablab_core::model::Zxid;
use zablab_core::storage::backup::{
    BackupExtent, BackupId, BrokenReason, CopyResult, Heading, Manifest, ManifestState, Source,
    Stopped, Taking, Way, chain_of,
};

use super::PIECE;
use super::bar::CopyProgress;
use super::catalog::Entry;
use super::chain::{self, Chain};
use super::copy_check::{self, CopyFault};
use super::failures::{ends_at, refused, words, words_at};
use super::log_state::LogState;
use super::places::mount_warning;
use super::server::Server;
use super::source_dir::SourceDir;
use super::store_dir::StoreDir;
use super::take_report::Report;
use super::vault::{VaultDir, check_name};
use super::verdict::Verdict;
use super::{advice, judgement, oldest};
use crate::args::TakeOptions;
use crate::output::CliError;

/// How many bytes are copied between two saves of the manifest. The save waits until the current file is complete. With
/// `--rate`, the manifest is saved after every file instead. Saving regularly limits how much a resumed backup has to copy
/// again.
const NOTED_EVERY: u64 = 256 << 20;

pub struct Request<'a> {
    pub options: &'a TakeOptions,
    pub kind: BackupExtent,
    pub way: Way,
    pub parent: Option<&'a str>,
    pub oldest_snapshot: bool,
}

/// Returns true if the backup was completed, and restores its server's data.
pub fn run(request: &Request) -> Result<bool, CliError> {
    let options = request.options;
    let server = Server::of(options)?;
    options.id.as_deref().map_or(Ok(()), check_name)?;
    let mut source = server.files_to_copy()?;
    if request.kind == BackupExtent::Incremental && !options.to.exists() {
        let why = "there is no such vault, and nothing to go on from: take a full one";
        return Err(ends_at(&options.to, &why));
    }
    let base = match request.oldest_snapshot {
        true => oldest::snapshot(&server, Zxid::ZERO, &|why| eprintln!("{why}"))?,
        false => None,
    };
    let new_place = mount_warning(&options.to);
    let mut vault = VaultDir::change(&options.to)?;
    server.claim(&mut vault, &BTreeSet::new())?;
    let copied = copy(request, &mut vault, &server, &mut source, base)?;
    let manifest = &copied.manifest;
    let chain = Chain::to(&vault, manifest);
    let log = manifest
        .is_whole()
        .then(|| LogState::of_new(&vault, &chain, &server));
    copied.finish(&vault, &server, log.as_ref(), None)?;
    if !manifest.is_whole() && !server.has_log() && server.restored.is_none() {
        eprintln!(
            "no log lies in {}. Check that its volume is mounted{}",
            server.log_dir_name(),
            if server.is_log_named {
                ""
            } else {
                ", or name its place with --config or --log-dir"
            }
        );
    }
    let next = advice::next_step(manifest, &source, server.dirs.config.is_some());
    let report = Report {
        vault: &vault,
        chain,
        resumed: copied.is_resumed,
        new_place,
        log,
        // A backup that is too large for a restore is kept, because its files can still be copied
        // back by hand.
        too_long: vault.too_long(manifest),
        next: next.as_deref(),
    };
    report.print(options.json)?;
    Ok(report.failure().is_none())
}

/// A backup whose files are copied and checked, or that was given up. In the vault it counts as
/// interrupted until [`Self::finish`], so the caller can still check it further.
pub struct Copied {
    pub manifest: Manifest,
    pub is_resumed: bool,
    work: RunningBackup,
}

/// Begins or resumes a backup. `base` is the snapshot to start from, if that is not the newest.
pub fn copy(
    request: &Request,
    vault: &mut VaultDir,
    server: &Server,
    source: &mut SourceDir,
    base: Option<Zxid>,
) -> Result<Copied, CliError> {
    let (mut work, is_resumed) = begin(request, vault, &server.name)?;
    let manifest = match work.given_up_for_its_parents(vault) {
        Some(manifest) => manifest,
        None => work.complete(source, base, request.options)?,
    };
    Ok(Copied {
        manifest,
        is_resumed,
        work,
    })
}

impl Copied {
    /// Saves the manifest. A whole backup, which is one with a `log`, is listed and gets its name.
    pub fn finish(
        &self,
        vault: &VaultDir,
        server: &Server,
        log: Option<&LogState>,
        verdict: Option<Verdict>,
    ) -> Result<(), CliError> {
        let Some(log) = log else {
            return self.work.save(&self.manifest);
        };
        vault.record(Entry {
            log: Some(log.clone()),
            log_dir: (*log == LogState::Found).then(|| server.log_dir_name()),
            myid: server.myid,
            verdict,
            ..Entry::of(&self.manifest)
        })?;
        self.work.save(&self.manifest)?;
        vault.settle(&self.manifest.id).map_err(|e| words(&e))
    }
}

/// A backup in progress, and the directory that it is written to.
struct RunningBackup {
    taking: Taking,
    store: StoreDir,
}

fn begin(
    request: &Request,
    vault: &mut VaultDir,
    source: &str,
) -> Result<(RunningBackup, bool), CliError> {
    let Request {
        options,
        kind,
        way,
        parent: parent_id,
        ..
    } = *request;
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
        None => chain::of_source(vault, source).last().map(Chain::tip),
    };
    let found = found.ok_or_else(|| match id {
        Some(id) => refused(&format!("there is no whole backup {id} to go on from")),
        None => nothing_before(source),
    })?;
    let chain = vault.links(found);
    chain.map_err(|why| refused(&format!("{why} Take a full backup.")))?;
    Ok(found)
}

fn nothing_before(source: &str) -> CliError {
    refused(&format!(
        "there is no whole backup of {source} to go on from: take a full one"
    ))
}

impl RunningBackup {
    /// The final manifest of an increment whose chain has lost a file, so that it could never be
    /// restored.
    fn given_up_for_its_parents(&self, vault: &VaultDir) -> Option<Manifest> {
        let mut manifest = self.taking.manifest(now_ms());
        let parent = manifest.parent.as_ref()?;
        let why = match vault.get(parent).filter(|it| vault.links(it).is_ok()) {
            Some(parent) => judgement::lost_file(vault, &Chain::to(vault, parent))?.to_string(),
            None => format!("The chain of {parent} has lost a backup."),
        };
        let why = format!("{why} Take a full backup.");
        manifest.state = ManifestState::Broken(BrokenReason::FailedCheck(why.into()));
        Some(manifest)
    }

    /// Copies and checks all files, and returns the final manifest. The caller saves that, so an
    /// interrupted command never leaves an unchecked backup that counts as whole. `base` is the
    /// snapshot to start from, if that is not the newest.
    fn complete(
        &mut self,
        source: &mut SourceDir,
        base: Option<Zxid>,
        options: &TakeOptions,
    ) -> Result<Manifest, CliError> {
        // The backup need not reach a snapshot that the server writes from now on.
        let names = source.names().map_err(|e| words(&e))?;
        let so_far = self.taking.manifest(now_ms());
        if let Some(copied) = &so_far.snapshot
            && !copy_check::is_still_there(&copied.file, self.store.dir(), source)
        {
            eprintln!(
                "the server no longer has this {}, so the backup begins again",
                copied.file
            );
            self.start_again(so_far)?;
        } else if base.is_some() && base != so_far.snapshot.as_ref().map(|it| it.zxid) {
            self.start_again(so_far)?;
        }
        loop {
            if self.taking.manifest(now_ms()).snapshot.is_none() {
                source.skip_snapshots_after(base);
            }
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
    fn copy(&mut self, source: &mut SourceDir, options: &TakeOptions) -> Result<(), CliError> {
        let (before, _) = self.taking.progress();
        let mut bar = CopyProgress::new(options.progress, before);
        let started = Instant::now();
        let (mut copied, mut noted) = (0, 0);
        let piece = options
            .rate
            .map_or(PIECE, |rate| (rate / 20).clamp(1, PIECE));
        loop {
            match self.taking.advance(&*source, &mut self.store, piece) {
                Ok(CopyResult::Copied {
                    file,
                    bytes,
                    finished,
                    ..
                }) => {
                    copied += bytes;
                    // Only the later snapshots show which writes the log lacks after a SNAP.
                    if finished && file.starts_with("snapshot.") {
                        source.skip_snapshots_after(None);
                    }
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

pub(super) fn now_ms() -> i64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH);
    since.map_or(0, |since| {
        i64::try_from(since.as_millis()).unwrap_or(i64::MAX)
    })
}
