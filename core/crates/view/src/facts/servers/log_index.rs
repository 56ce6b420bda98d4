//! A cache of the records in the logs of all servers, so that they are not decoded for every frame.
//!
//! A frame needs the newest records of each log: their zxids, where they end, and whether they are
//! readable. There is one index per log file, built with the reader of [`zablab_store::storage`].
//! Each lookup compares the file with the content that was indexed and parses it again from the
//! first difference, so rewinding, switching to another fork of the run, a truncation or a flipped bit cannot leave stale
//! entries. For snapshots, the cache only holds whether they are readable.
//!
//! A record is durable if it ends within the durable part of its file and the file's name is durable too. Unreadable records are
//! listed separately, with the kind of damage. This example shows five records of a file, and below each how it is classified:
//!
//! ```text
//!   record │ record │ bad checksum │ record │ cut in the middle
//!     sound     sound    corrupt       sound    torn
//! ```
//!
//! Recovery, and not this index, decides what a server does with such a log.

use std::sync::Arc;

use litemap::LiteMap;
use serde::Serialize;

use super::ranges::ZxidRanges;
use crate::facts::servers::stamp::Stamp;
use zablab_store::base::{Order, ServerId};
use zablab_store::model::Zxid;
use zablab_store::storage::log_writer::{HEADER_LEN, RECORD_FRAME};
use zablab_store::storage::scan::{log_files, zxid_in_name};
use zablab_store::storage::snapshot::is_sound;
use zablab_store::storage::{
    Content, Disk, FileName, FileRef, LogFile, Packing, ReadFiles, StopWhy,
};

/// The offset of the zxid in a record, after checksum, length, session and cxid.
const ZXID_AT: u64 = 12 + 8 + 4;

/// Snapshots of up to this many bytes are read completely to check them. Of a larger one, only the end is checked.
const MOST_READ: u64 = 1 << 18;

/// A run knows the offset of every so many records, so that reading one need not pass all before
/// it.
const STRIDE: usize = 128;

/// How far behind a damaged length the next record is looked for. It exceeds the largest request.
const SEARCH_MAX: u64 = 1 << 21;

/// The indexes of all logs.
#[derive(Clone, Debug, Default)]
pub struct LogIndex {
    files: LiteMap<(ServerId, FileName), FileIndex>,
    /// For each snapshot that was checked, its content and whether it is readable.
    read: LiteMap<(ServerId, FileName), (Content, bool)>,
}

/// The newest part of one server's log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tail {
    /// The newest records that can be read, ascending.
    pub records: Vec<Shelved>,
    /// The unreadable records among and after `records`.
    pub damaged: Vec<(Zxid, RecordDamage)>,
    /// The zxid in the name of the oldest log file. Only set if the log has records older than those in `records`.
    pub first: Option<Zxid>,
    /// The first record that is not in `records` because it is newer than the `until` passed to `LogIndex::tail`.
    pub next: Option<Zxid>,
    /// The last record of the log that can be read.
    pub newest: Option<Zxid>,
    /// The server's snapshots, in ascending order.
    pub snapshots: Vec<Snapshot>,
    /// The newest log file.
    pub file: Option<FileName>,
    /// The offset at which the data of the newest log file ends.
    pub written: u64,
    /// The offset at which the durable data of the newest log file ends.
    pub durable: u64,
    /// The end offsets of the last records in the newest log file.
    pub ends: Vec<u64>,
}

/// A record in the index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shelved {
    pub zxid: Zxid,
    /// Whether the record survives a power loss.
    pub durable: bool,
}

/// All log files and snapshots of one server. It shares the records with the index, so it is cheap
/// to build.
#[derive(Clone, Debug)]
pub(crate) struct WholeLog {
    /// For each log file, oldest first: its records, and the offset up to which it is durable.
    files: Vec<(Arc<Vec<IndexedRecord>>, u64)>,
    snapshots: Vec<Snapshot>,
}

/// A record of a [`WholeLog`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Logged {
    pub(crate) zxid: Zxid,
    /// A hash that identifies the write, whatever its zxid. It is meaningless if the record is damaged.
    pub(crate) stamp: Stamp,
    pub(crate) durable: bool,
    pub(crate) damage: Option<RecordDamage>,
}

/// Records of one file whose zxids are consecutive, and that are all durable or all not. A damaged
/// record is a run of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RecordRun {
    pub(crate) first: Zxid,
    pub(crate) last: Zxid,
    pub(crate) damage: Option<RecordDamage>,
    pub(crate) is_durable: bool,
    /// Whether a damaged header or length comes before it, so that no server can find it.
    pub(crate) is_hidden: bool,
    /// The offsets of the first record and of every [`STRIDE`]th after it.
    offsets: Arc<[u64]>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Snapshot {
    /// The zxid in the snapshot's file name.
    pub zxid: Zxid,
    /// Whether the snapshot survives a power loss.
    pub durable: bool,
    /// Whether the snapshot is readable.
    pub sound: bool,
}

/// What is wrong with a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum RecordDamage {
    /// The record was only partly written, so its end is missing.
    Torn,
    /// The record's bytes have changed since they were written, so the checksum fails.
    Corrupt,
}

#[derive(Clone, Debug, Default)]
struct FileIndex {
    content: Content,
    entries: Arc<Vec<IndexedRecord>>,
    /// If damage hides sound records, the offset of the first of them, and all entries of the file.
    /// Only [`LogIndex::runs`] brings this up to date.
    with_hidden: Option<(u64, Arc<Vec<IndexedRecord>>)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct IndexedRecord {
    zxid: Zxid,
    stamp: Stamp,
    end: u64,
    damage: Option<RecordDamage>,
    /// Whether the zxids in the file ascend up to this entry. A buggy release can log an older
    /// write again.
    are_ascending: bool,
}

impl Tail {
    /// The record of a zxid.
    pub fn find(&self, zxid: Zxid) -> Option<&Shelved> {
        let found = self.records.binary_search_by_key(&zxid, |it| it.zxid);
        found.ok().map(|at| &self.records[at])
    }

    /// The zxid of the newest readable snapshot, whether or not it is fsynced.
    pub fn snapshot(&self) -> Option<Zxid> {
        let sound = self.snapshots.iter().rfind(|found| found.sound);
        sound.map(|found| found.zxid)
    }

    /// The newest readable snapshot that survives a power loss.
    pub fn durable_snapshot(&self) -> Option<Zxid> {
        let mut newest = self.snapshots.iter().rev();
        let safe = newest.find(|found| found.durable && found.sound);
        safe.map(|found| found.zxid)
    }
}

impl WholeLog {
    /// Every record, in the order of the files.
    pub(crate) fn records(&self) -> impl DoubleEndedIterator<Item = Logged> {
        let files = self.files.iter();
        files.flat_map(|(entries, durable)| entries.iter().map(|it| it.logged(*durable)))
    }

    /// The zxids of the records up to `until`, without the torn ones.
    pub(crate) fn ranges(&self, until: Zxid) -> ZxidRanges {
        let mut ranges = ZxidRanges::default();
        let mut parts: Vec<&[IndexedRecord]> = self.files.iter().map(|it| &it.0[..]).collect();
        // Files are halved until each part is consecutive, so that a long log is not read record by record.
        while let Some(part) = parts.pop() {
            let Some((first, last)) = part.first().zip(part.last()) else {
                continue;
            };
            let is_consecutive = part.len() == 1
                || last.are_ascending
                    && last.zxid.0.wrapping_sub(first.zxid.0) == part.len() as i64 - 1;
            if last.damage == Some(RecordDamage::Torn) {
                parts.push(&part[..part.len() - 1]);
            } else if !is_consecutive {
                parts.extend(part.chunks(part.len().div_ceil(2)));
            } else if first.zxid <= until {
                ranges.add((first.zxid, last.zxid.min(until)));
            }
        }
        ranges
    }

    /// The records with this zxid, newest file first. There can be several, because a torn record
    /// stays in its file when the transaction is logged again.
    pub(crate) fn find(&self, zxid: Zxid) -> impl Iterator<Item = Logged> {
        self.files
            .iter()
            .rev()
            .filter_map(move |(entries, durable)| {
                let at = match entries.last()?.are_ascending {
                    true => entries.binary_search_by_key(&zxid, |it| it.zxid).ok()?,
                    false => entries.iter().position(|it| it.zxid == zxid)?,
                };
                Some(entries[at].logged(*durable))
            })
    }

    /// The newest readable snapshot, whether or not it is fsynced.
    pub(crate) fn snapshot(&self) -> Option<Zxid> {
        let sound = self.snapshots.iter().rfind(|it| it.sound);
        sound.map(|it| it.zxid)
    }

    /// The readable snapshots that survive a power loss, newest first.
    pub(crate) fn durable_snapshots(&self) -> impl Iterator<Item = Zxid> {
        let newest = self.snapshots.iter().rev();
        newest.filter(|it| it.durable && it.sound).map(|it| it.zxid)
    }
}

impl RecordRun {
    pub(crate) const fn is_readable(&self) -> bool {
        self.damage.is_none() && !self.is_hidden
    }

    pub(crate) fn contains(&self, zxid: Zxid) -> bool {
        (self.first..=self.last).contains(&zxid)
    }

    /// The zxid of a record that begins at or shortly before `offset`, unless the run begins later.
    pub(crate) fn zxid_before(&self, offset: u64) -> Option<Zxid> {
        let nth = self.offsets.iter().rposition(|it| *it <= offset)?;
        Some(Zxid(self.first.0 + (nth * STRIDE) as i64))
    }

    /// The offset and the zxid of a record at or shortly before `zxid`, or else of the first.
    pub(crate) fn offset_before(&self, zxid: Zxid) -> (u64, Zxid) {
        let skipped = zxid.clamp(self.first, self.last).0.abs_diff(self.first.0);
        let nth = skipped as usize / STRIDE;
        (
            self.offsets[nth],
            Zxid(self.first.0 + (nth * STRIDE) as i64),
        )
    }
}

impl IndexedRecord {
    const fn logged(&self, durable_end: u64) -> Logged {
        Logged {
            zxid: self.zxid,
            stamp: self.stamp,
            durable: self.end <= durable_end,
            damage: self.damage,
        }
    }
}

impl LogIndex {
    /// Indexes all logs and snapshots of a server. `with_tmp` includes snapshots that still have
    /// their temporary name, which only some releases load.
    pub(crate) fn whole(&mut self, server: ServerId, disk: &Disk, with_tmp: bool) -> WholeLog {
        let snapshots = self.snapshots(server, disk, with_tmp);
        let file = |(_, name): (Zxid, FileName)| {
            let index = self.index(server, &name, disk.content(&name)?);
            Some((Arc::clone(&index.entries), durable_end(disk, &name)))
        };
        let files = log_files(disk).into_iter().filter_map(file).collect();
        WholeLog { files, snapshots }
    }

    /// All records of one log file, also the hidden ones, in the order of the file.
    pub(crate) fn runs(
        &mut self,
        server: ServerId,
        disk: &Disk,
        name: &FileName,
    ) -> Vec<RecordRun> {
        let Some(content) = disk.content(name) else {
            return Vec::new();
        };
        let (durable, index) = (durable_end(disk, name), self.index(server, name, content));
        index.read_past_damage(name);
        let (hidden_from, entries) = match &index.with_hidden {
            Some((offset, entries)) => (*offset, entries),
            None => (u64::MAX, &index.entries),
        };
        let start = |at: usize| at.checked_sub(1).map_or(HEADER_LEN, |it| entries[it].end);
        let (mut runs, mut at) = (Vec::new(), 0);
        for run in entries.chunk_by(|one, next| {
            (one.damage, next.damage) == (None, None)
                && one.zxid.0.checked_add(1) == Some(next.zxid.0)
                && (one.end <= durable) == (next.end <= durable)
        }) {
            runs.push(RecordRun {
                first: run[0].zxid,
                last: run[run.len() - 1].zxid,
                damage: run[0].damage,
                is_durable: run[0].end <= durable,
                is_hidden: run[0].end > hidden_from,
                offsets: (at..at + run.len()).step_by(STRIDE).map(start).collect(),
            });
            at += run.len();
        }
        runs
    }

    /// The newest `most` records of a server that are not newer than `until`, together with its snapshots and the state of
    /// its newest log file. Damaged records count towards `most`.
    pub fn tail(&mut self, server: ServerId, disk: &Disk, most: usize, until: Zxid) -> Tail {
        let logs = log_files(disk);
        let mut tail = Tail {
            snapshots: self.snapshots(server, disk, true),
            ..Tail::default()
        };
        for (at, (_, name)) in logs.iter().enumerate().rev() {
            let Some(file) = disk.file(name) else {
                continue;
            };
            let durable = durable_end(disk, name);
            let index = self.index(server, name, file.content());
            if tail.file.is_none() {
                tail.file = Some(name.clone());
                tail.written = file.data_end();
                tail.durable = durable.min(file.data_end());
                tail.ends = index.last_ends(most);
            }
            let last = index.entries.iter().rfind(|e| e.damage.is_none());
            tail.newest = tail.newest.or(last.map(|e| e.zxid));
            let upto = index.entries.partition_point(|e| e.zxid <= until);
            tail.next = index.entries.get(upto).map(|e| e.zxid).or(tail.next);
            let room = most - tail.records.len();
            let skip = upto.saturating_sub(room);
            let newest = &index.entries[skip..upto];
            let sound = newest.iter().filter(|e| e.damage.is_none());
            let sound = sound.map(|e| Shelved {
                zxid: e.zxid,
                durable: e.end <= durable,
            });
            tail.records.splice(0..0, sound);
            let damaged = newest.iter().filter_map(|e| Some((e.zxid, e.damage?)));
            tail.damaged.splice(0..0, damaged);
            if tail.records.len() + tail.damaged.len() >= most {
                let left_out = skip > 0 || at > 0;
                tail.first = left_out.then(|| logs[0].0);
                break;
            }
        }
        tail
    }

    /// The zxids of the first `most` records of a server after `from`, in ascending order.
    pub fn behind(&mut self, server: ServerId, disk: &Disk, most: usize, from: Zxid) -> Vec<Zxid> {
        let logs = log_files(disk);
        let first = logs.iter().rposition(|(zxid, _)| *zxid <= from);
        let mut found = Vec::new();
        for (_, name) in &logs[first.unwrap_or(0)..] {
            let Some(content) = disk.content(name) else {
                continue;
            };
            let index = self.index(server, name, content);
            let start = index.entries.partition_point(|e| e.zxid <= from);
            found.extend(index.entries[start..].iter().map(|e| e.zxid));
            if found.len() >= most {
                break;
            }
        }
        found.truncate(most);
        found
    }

    fn snapshots(&mut self, server: ServerId, disk: &Disk, with_tmp: bool) -> Vec<Snapshot> {
        let mut found = Vec::new();
        for name in disk.names() {
            let (zxid, content) = (zxid_in_name(&name, "snapshot"), disk.content(&name));
            let counts = zxid >= Zxid::ZERO && (with_tmp || !name.ends_with(".tmp"));
            let Some(content) = content.filter(|_| counts) else {
                continue;
            };
            let known = self.read.entry((server, name.clone())).or_default();
            if !same(&known.0, content) {
                let sound = match content.stored_bytes() <= MOST_READ {
                    true => is_sound(content, &name),
                    false => Packing::of_name(&name).looks_whole(content),
                };
                *known = (content.clone(), sound);
            }
            found.push(Snapshot {
                zxid,
                durable: is_durable(disk, &name),
                sound: known.1,
            });
        }
        found.order();
        found
    }

    fn index(&mut self, server: ServerId, name: &FileName, content: &Content) -> &mut FileIndex {
        let index = self.files.entry((server, name.clone())).or_default();
        index.refresh(name, content);
        index
    }
}

impl FileIndex {
    fn last_ends(&self, most: usize) -> Vec<u64> {
        let skip = self.entries.len().saturating_sub(most);
        self.entries[skip..].iter().map(|e| e.end).collect()
    }

    /// Updates the index to match the file's current content.
    fn refresh(&mut self, name: &FileName, content: &Content) {
        if same(&self.content, content) {
            return;
        }
        let same = content.same_until(&self.content);
        self.with_hidden.take_if(|(_, all)| {
            let sound = all.iter().rfind(|it| it.damage.is_none());
            sound.is_none_or(|it| it.end > same)
        });
        let known = self.entries.partition_point(|e| e.end <= same);
        let entries = Arc::make_mut(&mut self.entries);
        entries.truncate(known);
        // Damaged records at the end are read again, because the kind of damage depends on the bytes that follow a record.
        while entries.pop_if(|e| e.damage.is_some()).is_some() {}
        self.content = content.clone();
        let at = match self.entries.last() {
            Some(last) => Some(last.end),
            None => (LogFile::open(name.clone(), content.clone()).is_ok()).then_some(HEADER_LEN),
        };
        if let Some(at) = at {
            self.read_on(name, at);
        }
    }

    /// A server stops reading at a damaged header or length. The records behind it are still on
    /// the disk, so a picture of the file has to look for them.
    fn read_past_damage(&mut self, name: &FileName) {
        let (mut first, known) = self.with_hidden.take().unzip();
        let mut all = Self {
            content: self.content.clone(),
            entries: known.unwrap_or_else(|| Arc::clone(&self.entries)),
            with_hidden: None,
        };
        loop {
            let sound = all.entries.iter().rposition(|it| it.damage.is_none());
            let end = sound.map_or(HEADER_LEN, |it| all.entries[it].end);
            let found = next_sound_record(name, &all.content, end);
            first = first.or(found);
            if first.is_none() {
                return;
            }
            Arc::make_mut(&mut all.entries).truncate(sound.map_or(0, |it| it + 1));
            if let Some(found) = found.filter(|it| *it > end) {
                let zxid = all.number(name, end);
                all.push((zxid, Stamp::default()), found, Some(RecordDamage::Corrupt));
            }
            all.read_on(name, found.unwrap_or(end));
            if found.is_none() {
                break;
            }
        }
        self.with_hidden = first.map(|it| (it, all.entries));
    }

    fn read_on(&mut self, name: &FileName, at: u64) {
        let mut file = LogFile::resume(name.clone(), self.content.clone(), at);
        loop {
            let at = file.offset();
            let (damage, hides) = match file.next_record() {
                Ok(Ok(found)) => {
                    let record = &found.record;
                    self.push((record.zxid(), Stamp::of(record)), found.end, None);
                    continue;
                }
                Ok(Err(StopWhy::Complete | StopWhy::Padding | StopWhy::Empty)) => return,
                Ok(Err(why)) => match file.hidden_record(why) {
                    Some(_) => (RecordDamage::Corrupt, true),
                    None => (RecordDamage::Torn, false),
                },
                Err(_) => (RecordDamage::Corrupt, true),
            };
            let frame_end = frame_end(&self.content, at);
            let end = frame_end.unwrap_or(self.content.data_end());
            let zxid = self.number(name, at);
            self.push((zxid, Stamp::default()), end, Some(damage));
            if frame_end.is_none() || !hides {
                return;
            }
            file = LogFile::resume(name.clone(), self.content.clone(), end);
        }
    }

    fn push(&mut self, (zxid, stamp): (Zxid, Stamp), end: u64, damage: Option<RecordDamage>) {
        let last = self.entries.last();
        let are_ascending = last.is_none_or(|it| it.are_ascending && it.zxid < zxid);
        Arc::make_mut(&mut self.entries).push(IndexedRecord {
            zxid,
            stamp,
            end,
            damage,
            are_ascending,
        });
    }

    /// Guesses the zxid of an unreadable record, normally as the zxid after the previous record's. The zxid stored in the
    /// record may be damaged, so it is used only if it looks like the start of a later epoch.
    fn number(&self, name: &FileName, at: u64) -> Zxid {
        let bytes = self.content.read(at + ZXID_AT..at + ZXID_AT + 8);
        let own = bytes
            .first_chunk::<8>()
            .map(|b| Zxid(i64::from_be_bytes(*b)));
        let expected = match self.entries.last() {
            Some(last) => last.zxid.next(),
            None => zxid_in_name(name, "log"),
        };
        let begins = |own: &Zxid| {
            own.counter() <= 1 && own.epoch().0 > expected.epoch().0 && own.epoch().0 < 1 << 16
        };
        own.filter(begins).unwrap_or(expected)
    }
}

pub(crate) fn same(known: &Content, content: &Content) -> bool {
    known.len() == content.len() && content.same_until(known) == content.len()
}

/// The offset of the first sound record that begins at `from` or later.
fn next_sound_record(name: &FileName, content: &Content, from: u64) -> Option<u64> {
    let bytes = content.read(from..content.data_end().clamp(from, from + SEARCH_MAX));
    // A record begins with a checksum of 32 bits in a field of 64.
    let heads = (from..).zip(bytes.array_windows::<8>());
    let heads = heads.filter(|(_, head)| (1..1 << 32).contains(&u64::from_be_bytes(**head)));
    heads.map(|it| it.0).find(|at| {
        let has_end = frame_end(content, *at).is_some_and(|end| content.read(end - 1..end) == b"B");
        let read = || LogFile::resume(name.clone(), content.clone(), *at).next_record();
        has_end && matches!(read(), Ok(Ok(_)))
    })
}

/// Where the record at `start` ends, if its length field is plausible.
fn frame_end(content: &Content, start: u64) -> Option<u64> {
    let head = content.read(start + 8..start + 12);
    let length = i32::from_be_bytes(*head.first_chunk::<4>()?);
    let length = u64::try_from(length).ok().filter(|length| *length > 0)?;
    let end = start.checked_add(RECORD_FRAME)?.checked_add(length)?;
    (end <= content.data_end()).then_some(end)
}

/// The offset up to which a file survives a power loss.
fn durable_end(disk: &Disk, name: &FileName) -> u64 {
    let file = disk.file(name).filter(|_| disk.name_is_durable(name));
    file.map_or(0, |file| file.durable_end())
}

/// Whether the whole snapshot file survives a power loss. Its data must be fsynced. So must its directory entry, unless the file
/// replaces a complete, durable snapshot of the same name.
fn is_durable(disk: &Disk, name: &FileName) -> bool {
    let whole = |file: FileRef<'_>| file.durable_end() >= file.data_end();
    let had_it = || {
        let before = disk.durable_content(name);
        before.is_some_and(|content| Packing::of_name(name).looks_whole(content))
    };
    (disk.name_is_durable(name) || had_it()) && disk.file(name).is_some_and(whole)
}

#[cfg(test)]
mod tests {
    use super::*;
    use zablab_store::base::SessionId;
    use zablab_store::model::{Epoch, Txn, TxnBody, TxnHeader};
    use zablab_store::storage::{LogWriter, SyncTarget, record};

    fn append(disk: &mut Disk, writer: &mut LogWriter, counter: u32) {
        let txn = Txn {
            header: TxnHeader {
                session: SessionId(1),
                cxid: 0,
                zxid: Zxid::new(Epoch(1), counter),
                time_ms: 0,
            },
            body: TxnBody::CloseSession { paths: None },
            digest: None,
        };
        for op in writer.append(&record(txn)) {
            disk.apply(&op).expect("an empty disk takes it");
        }
    }

    const NEWEST: Zxid = Zxid(i64::MAX);

    fn counters(tail: &Tail) -> Vec<(u32, bool)> {
        let records = tail.records.iter();
        records.map(|r| (r.zxid.counter(), r.durable)).collect()
    }

    #[test]
    fn what_was_forced_is_durable_and_the_rest_is_not() {
        let (mut disk, mut log, mut logs) =
            (Disk::default(), LogWriter::new(1024), LogIndex::default());
        append(&mut disk, &mut log, 1);
        let file = logs
            .tail(ServerId(1), &disk, 8, NEWEST)
            .file
            .expect("one file");
        let ticket = disk.begin_sync(&SyncTarget::Files(vec![file]));
        append(&mut disk, &mut log, 2);
        assert_eq!(
            counters(&logs.tail(ServerId(1), &disk, 8, NEWEST)),
            [(1, false), (2, false)]
        );
        disk.finish_sync(&ticket);
        let tail = logs.tail(ServerId(1), &disk, 8, NEWEST);
        assert_eq!(counters(&tail), [(1, true), (2, false)]);
        assert_eq!(tail.ends.last(), Some(&tail.written));
        assert_eq!(tail.ends.first(), Some(&tail.durable));
    }

    #[test]
    fn a_disk_of_another_branch_is_read_again() {
        let (mut disk, mut log, mut logs) =
            (Disk::default(), LogWriter::new(0), LogIndex::default());
        append(&mut disk, &mut log, 1);
        let (mut other, mut other_log) = (disk.clone(), log.clone());
        append(&mut disk, &mut log, 2);
        append(&mut disk, &mut log, 3);
        logs.tail(ServerId(1), &disk, 8, NEWEST);
        append(&mut other, &mut other_log, 9);
        let tail = logs.tail(ServerId(1), &other, 8, NEWEST);
        assert_eq!(counters(&tail), [(1, false), (9, false)]);
    }

    #[test]
    fn only_the_newest_records_are_handed_out_across_files() {
        let (mut disk, mut log, mut logs) =
            (Disk::default(), LogWriter::new(0), LogIndex::default());
        for counter in 1..=3 {
            append(&mut disk, &mut log, counter);
        }
        log = LogWriter::new(0);
        append(&mut disk, &mut log, 4);
        let tail = logs.tail(ServerId(1), &disk, 3, NEWEST);
        let seen: Vec<u32> = counters(&tail).into_iter().map(|(c, _)| c).collect();
        assert_eq!(seen, [2, 3, 4]);
        assert_eq!(tail.first, Some(Zxid::new(Epoch(1), 1)));
        assert_eq!(tail.ends.len(), 1);
    }

    #[test]
    fn a_flipped_bit_and_a_torn_end_are_found_in_the_bytes_and_what_stands_between_them_too() {
        let (mut disk, mut log, mut logs) =
            (Disk::default(), LogWriter::new(0), LogIndex::default());
        for counter in 1..=5 {
            append(&mut disk, &mut log, counter);
        }
        let tail = logs.tail(ServerId(1), &disk, 8, NEWEST);
        let (file, ends) = (tail.file.expect("one file"), tail.ends);
        let whole = disk.clone();
        assert!(disk.flip(&file, ends[0] + 40, 3));
        disk.zero(&file, ends[4] - 5..ends[4]);
        let tail = logs.tail(ServerId(1), &disk, 8, NEWEST);
        let sound: Vec<u32> = tail.records.iter().map(|r| r.zxid.counter()).collect();
        assert_eq!(sound, [1, 3, 4]);
        let z = |counter| Zxid::new(Epoch(1), counter);
        assert_eq!(
            tail.damaged,
            [(z(2), RecordDamage::Corrupt), (z(5), RecordDamage::Torn)]
        );
        let back = logs.tail(ServerId(1), &whole, 8, NEWEST);
        assert_eq!((back.records.len(), back.damaged.len()), (5, 0));
    }

    #[test]
    fn an_older_part_of_the_log_is_handed_out_as_well() {
        let (mut disk, mut log, mut logs) =
            (Disk::default(), LogWriter::new(0), LogIndex::default());
        for counter in 1..=9 {
            append(&mut disk, &mut log, counter);
        }
        let until = Zxid::new(Epoch(1), 5);
        let tail = logs.tail(ServerId(1), &disk, 3, until);
        let seen: Vec<u32> = counters(&tail).into_iter().map(|(c, _)| c).collect();
        assert_eq!(seen, [3, 4, 5]);
        let next = logs.behind(ServerId(1), &disk, 2, until);
        assert_eq!(next, [6, 7].map(|c| Zxid::new(Epoch(1), c)));
    }
}
