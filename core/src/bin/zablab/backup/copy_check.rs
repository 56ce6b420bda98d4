//! Checks the copied files of a backup before it counts as whole. Copying verifies only checksums, so this looks for everything
//! else that would stop a restore, or make it give other data than the server has. It holds one record or znode at a time.

use std::fs::File;
use std::io::{self, BufReader, Read};
use std::path::Path;

use zablab_core::model::{TxnHeader, Zxid};
use zablab_core::storage::backup::{
    FilePart, LastRecord, Manifest, NotRestorable, SeenRecords, Source, trial_options,
};
use zablab_core::storage::judge::{Hazard, NeededZnodes, RestoreNote};
use zablab_core::storage::log_writer::{HEADER_LEN, RECORD_FRAME};
use zablab_core::storage::scan::zxid_in_name;
use zablab_core::storage::{Corrupt, FileName, decode_txn, snapshot};
use zablab_core::tree::is_poison;

use super::failures::{ends_at, words};
use super::source_dir::SourceDir;
use super::{PIECE, advice, snapshot_check};
use crate::output::CliError;
use crate::server_files::data_dir::restore_note;

pub enum CopyFault {
    /// This snapshot cannot be loaded. A server would use an older one.
    Snapshot(FileName, Corrupt),
    /// The log does not lead to the server's data. The text says why, and what to do.
    History(String),
    /// A file in the vault cannot be read.
    Unreadable(CliError),
}

/// Checks the files in `dir`. `names` are the files that `source` had before they were copied.
pub fn check(
    manifest: &Manifest,
    dir: &Path,
    source: &SourceDir,
    names: &[FileName],
) -> Result<(), CopyFault> {
    let restore = restore_note(&source.path(RestoreNote::FILE));
    let restore = restore.inspect_err(|why| eprintln!("warning: {why}"));
    let mut history = History {
        restore: restore.unwrap_or_default(),
        source,
        names,
        last: manifest.follows_zxid.unwrap_or(Zxid::ZERO),
        started: manifest
            .follows
            .as_ref()
            .is_some_and(|it| Some(it.zxid) == manifest.follows_zxid),
        needed: None,
        znodes: None,
        seen: SeenRecords::default(),
    };
    if let Some(last) = &manifest.follows {
        history.seen.is_repeat(last.zxid, last.checksum);
    }
    // An increment without a new record would otherwise vouch for an old log.
    if let Some(last) = manifest.follows.as_ref().filter(|_| history.started)
        && let Some(txn) = header_of(&last.file, last.offset, source)
    {
        history.keeps_restore(&last.file, &txn)?;
    }
    let mut old_snapshot = None;
    let mut logs: Vec<&FilePart> = manifest
        .files
        .iter()
        .filter(|it| it.records.is_some())
        .collect();
    if let Some(base) = &manifest.snapshot {
        let path = dir.join(&*base.file);
        let summary = snapshot_check::check(&path, true).map_err(|e| unreadable(&path, &e))?;
        let summary = summary.map_err(|why| CopyFault::Snapshot(base.file.clone(), why))?;
        old_snapshot = history.old_snapshot(&base.file, summary.last_set);
        let is_empty = snapshot_check::is_of_new_server(&path, base.zxid);
        history.znodes = NeededZnodes::between(base.zxid, manifest.zxid(), is_empty);
        history.last = base.zxid;
        history.needed = summary
            .fuzzy_to
            .filter(|to| *to > base.zxid && !to.is_epoch_start());
        // A restore does not read the older logs, which are there if the logs were copied first.
        let first = logs
            .iter()
            .rposition(|log| zxid_in_name(&log.name, "log") <= base.zxid);
        logs.drain(..first.unwrap_or(0));
    }
    for log in logs {
        has_no_twin(&log.name, names)?;
        history.read(log, &dir.join(&*log.name))?;
    }
    refuse(old_snapshot)?;
    if let Some((base, needed)) = manifest.snapshot.as_ref().zip(history.needed) {
        return Err(damaged(&format!(
            "{} may have some of the writes up to {needed:#x}, but the log does not have {needed:#x}.",
            base.file
        )));
    }
    if history.last != manifest.zxid() {
        let (ends, promised) = (manifest.zxid(), history.last);
        return Err(damaged(&NotRestorable::Torn { ends, promised }));
    }
    if let Some(base) = &manifest.snapshot {
        history.check_skipped(base.zxid)?;
    }
    history.is_complete_before(Zxid(i64::MAX), names)?;
    let needs = manifest.snapshot.as_ref().zip(history.znodes);
    let missing =
        needs.and_then(|(base, it)| snapshot_check::missing_log(&dir.join(&*base.file), it));
    refuse(missing.map(Hazard::MissingLog))
}

/// Whether the server still has the snapshot that an interrupted backup has copied into `dir`. If
/// not, it may have been wiped or restored since, and its log would continue another history.
pub fn is_still_there(snapshot: &FileName, dir: &Path, source: &SourceDir) -> bool {
    // The checksums are at the end of a snapshot.
    const END: u64 = 128;
    let end = |files: &SourceDir| {
        let len = files.len(snapshot).ok()?;
        Some((
            len,
            files.read(snapshot, len.saturating_sub(END), END).ok()?,
        ))
    };
    end(source).is_some_and(|it| Some(it) == end(&SourceDir::of_backup(dir.to_owned())))
}

/// The sequence of transactions that a restore would replay.
struct History<'a> {
    source: &'a SourceDir,
    names: &'a [FileName],
    restore: Option<RestoreNote>,
    last: Zxid,
    /// False while the records are still those that the snapshot contains.
    started: bool,
    /// The transaction that makes the fuzzy snapshot consistent, until it is found.
    needed: Option<Zxid>,
    /// What the log needs from the snapshot. An increment has none, so it is left to a trial.
    znodes: Option<NeededZnodes>,
    seen: SeenRecords,
}

impl History<'_> {
    fn read(&mut self, log: &FilePart, path: &Path) -> Result<(), CopyFault> {
        let failed = |e: io::Error| unreadable(path, &e);
        let mut file = BufReader::with_capacity(PIECE as usize, File::open(path).map_err(failed)?);
        let mut at = log.from.max(HEADER_LEN);
        file.seek_relative((at - log.from).cast_signed())
            .map_err(failed)?;
        let rules = trial_options(None).rules;
        let mut payload = Vec::new();
        while at < log.from + log.len {
            let checksum = read_payload(&mut file, &mut payload).map_err(failed)?;
            let txn = decode_txn(&payload).map_err(|corrupt| {
                let corrupt = Corrupt::at(at, corrupt.why).within(&log.name, 0);
                damaged(&NotRestorable::Damaged(corrupt))
            })?;
            at += payload.len() as u64 + RECORD_FRAME;
            let zxid = txn.header.zxid;
            if self.seen.is_repeat(zxid, checksum) && zxid <= self.last {
                continue;
            }
            if zxid >= self.last {
                self.keeps_restore(&log.name, &txn.header)?;
            }
            self.started |= zxid > self.last;
            if self.started {
                self.follow(zxid, &log.name)?;
                if let Some(znodes) = &mut self.znodes {
                    znodes.add(&log.name, &txn);
                }
                if is_poison(&txn, rules) {
                    return Err(damaged(&NotRestorable::Poison(zxid)));
                }
            }
        }
        Ok(())
    }

    fn keeps_restore(&self, file: &FileName, txn: &TxnHeader) -> Result<(), CopyFault> {
        refuse(self.restore.and_then(|note| note.judge(file, txn)))
    }

    /// A delete leaves no time in the tree, so the log that leads to the snapshot counts too.
    fn old_snapshot(&self, file: &FileName, last_set: (Zxid, i64)) -> Option<Hazard> {
        let note = self.restore?;
        let logs = self.names.iter().map(|it| (zxid_in_name(it, "log"), it));
        let log = logs.filter(|it| (Zxid::ZERO..=snapshot::zxid_of(file)).contains(&it.0));
        let first = log
            .max()
            .and_then(|it| header_of(it.1, HEADER_LEN, self.source));
        let logged = first.map(|txn| (txn.zxid, txn.time_ms));
        note.judge_snapshot(file, logged.into_iter().chain([last_set]))
    }

    fn follow(&mut self, zxid: Zxid, file: &FileName) -> Result<(), CopyFault> {
        let last = self.last;
        refuse(Hazard::gap(file, last, zxid))?;
        if zxid < last {
            return Err(damaged(&format!(
                "Writes are out of order: {zxid:#x} in {file} comes after {last:#x}."
            )));
        }
        if zxid.epoch() != last.epoch() {
            // The election may have come during the copy.
            let names = self
                .source
                .names()
                .map_err(|e| CopyFault::Unreadable(words(&e)))?;
            self.is_complete_before(zxid, &names)?;
            self.can_see_epoch_end(zxid, &names)?;
        }
        self.needed.take_if(|needed| *needed == zxid);
        self.last = zxid;
        Ok(())
    }

    /// The zxids do not show whether the end of an epoch came by SNAP, but the server's snapshots
    /// do. A purge removes the oldest first, so they are all there if one from before the end is.
    fn can_see_epoch_end(&self, next: Zxid, names: &[FileName]) -> Result<(), CopyFault> {
        let mut snapshots = names.iter().map(|name| snapshot::zxid_of(name));
        match snapshots.any(|zxid| (Zxid::ZERO..=self.last).contains(&zxid)) {
            true => Ok(()),
            false => Err(CopyFault::History(format!(
                "The server has purged the snapshots that would show whether it received writes \
                 between {:#x} and {next:#x} without logging them. Take a full backup.",
                self.last
            ))),
        }
    }

    /// Fails if a damaged snapshot that is newer than the copied one would change what the server loads.
    fn check_skipped(&self, base: Zxid) -> Result<(), CopyFault> {
        for name in self.names.iter().filter(|it| snapshot::zxid_of(it) > base) {
            let path = self.source.path(name);
            if let Some(znode) = snapshot_check::falsely_owned(&path, snapshot::zxid_of(name))
                && let Ok(Err(_)) = snapshot_check::check(&path, false)
            {
                return Err(CopyFault::History(format!(
                    "{name} is damaged in a way that can make a server delete {znode:?} at its start. Move the file away, and back up again."
                )));
            }
        }
        Ok(())
    }

    /// Fails if a snapshot of the server has writes between the last record and `next`. A server that gets a whole tree from
    /// its leader never logs them.
    fn is_complete_before(&self, next: Zxid, names: &[FileName]) -> Result<(), CopyFault> {
        for name in names {
            let (last, zxid) = (self.last, snapshot::zxid_of(name));
            if last < zxid
                && zxid < next
                && let Ok(Ok(summary)) = snapshot_check::check(&self.source.path(name), false)
                // The start of an epoch is no write, so only the znodes can tell.
                && (!zxid.is_epoch_start() || (last < summary.last_write && summary.last_write < next))
            {
                return Err(CopyFault::History(format!(
                    "{name} has writes after {last:#x} that are in no log. Take a full backup. If that fails too, back up another server."
                )));
            }
        }
        Ok(())
    }
}

/// Reads the next record, and returns its checksum. That and its end byte were verified when it was
/// copied.
fn read_payload(file: &mut BufReader<File>, payload: &mut Vec<u8>) -> io::Result<u32> {
    let (mut checksum, mut len) = ([0; 4], [0; 4]);
    file.seek_relative(4)?;
    file.read_exact(&mut checksum)?;
    file.read_exact(&mut len)?;
    payload.clear();
    file.by_ref()
        .take(u32::from_be_bytes(len).into())
        .read_to_end(payload)?;
    file.read_exact(&mut [0])?;
    Ok(u32::from_be_bytes(checksum))
}

fn record_at(path: &Path, offset: u64) -> Option<(TxnHeader, u32)> {
    let mut file = BufReader::new(File::open(path).ok()?);
    file.seek_relative(offset.cast_signed()).ok()?;
    let mut payload = Vec::new();
    let checksum = read_payload(&mut file, &mut payload).ok()?;
    Some((decode_txn(&payload).ok()?.header, checksum))
}

/// Whether a file that holds a log from the offset `from` on has this record at its place.
pub fn has_record(path: &Path, from: u64, record: &LastRecord) -> bool {
    let found = record
        .offset
        .checked_sub(from)
        .and_then(|at| record_at(path, at));
    found.is_some_and(|(txn, checksum)| (txn.zxid, checksum) == (record.zxid, record.checksum))
}

/// Reads the transaction at `offset` from the server, if it still has that log.
fn header_of(log: &str, offset: u64, source: &SourceDir) -> Option<TxnHeader> {
    Some(record_at(&source.path(log), offset)?.0)
}

fn refuse(hazard: Option<Hazard>) -> Result<(), CopyFault> {
    hazard.map_or(Ok(()), |hazard| {
        let (why, next) = (hazard.text().en, advice::after(&hazard));
        Err(CopyFault::History(format!(
            "A server must not start from these files: {why}. What to do: {next}."
        )))
    })
}

fn has_no_twin(log: &FileName, names: &[FileName]) -> Result<(), CopyFault> {
    let zxid = zxid_in_name(log, "log");
    match names
        .iter()
        .find(|name| *name != log && zxid_in_name(name, "log") == zxid)
    {
        Some(twin) => Err(CopyFault::History(format!(
            "{log} and {twin} have the same zxid, so a server may read either. Move one of them away."
        ))),
        None => Ok(()),
    }
}

fn damaged(why: &dyn std::fmt::Display) -> CopyFault {
    CopyFault::History(format!("{why} What to do: {}.", advice::OTHER_SOURCE))
}

fn unreadable(path: &Path, error: &io::Error) -> CopyFault {
    CopyFault::Unreadable(ends_at(path, error))
}
