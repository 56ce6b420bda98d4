//! The structure of a server's file, for display: a file is divided into parts, and each part into fields. The diagram lists the
//! parts of each kind of file. `cut` is an incomplete record, `unread` is data that readers never reach, and `seal` is a checksum.
//!
//! ```text
//!   log        header │ record │ record │ … │ cut │ unread │ zeros
//!   snapshot   head │ sessions │ … │ node │ node │ … │ end │ seal │ digest │ seal │ …
//!   others     text
//! ```
//!
//! The parts cover the file without gaps, and the fields cover their part. Both come from the readers that recovery uses
//! ([`LogFile`], [`Items`]), so a file is shown exactly as a server reads it. Parts are found in one incremental scan, which
//! continues when the file grows. Fields are read on demand.
//!
//! Only single records and checksums are checked here. [`super::recovery`] decides what a server does with the whole disk.

use std::ops::Range;

use serde::Serialize;

use super::content::Content;
use super::corrupt::{Corrupt, Why};
use super::fields::{Field, Name, RecordedFields, Value};
use super::log_reader::{LogFile, StopWhy};
use super::op::FileName;
use super::scan::zxid_in_name;
use super::snapshot::items::{Item, ItemCursor, Items};
use super::snapshot::{self, Packing};
use crate::model::Zxid;

/// The kind of a file, judged by its name and its last bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum FileKind {
    /// A snapshot that appears to be complete.
    Snapshot,
    /// A snapshot that was never finished, or still has its temporary name.
    UnfinishedSnapshot,
    Log,
    /// The newest epoch that the server promised to follow.
    AcceptedEpoch,
    /// The newest epoch that the server joined.
    CurrentEpoch,
    /// The temporary file for a new value of an epoch file.
    EpochTmp,
    /// The file that holds the server id.
    MyId,
    /// Not one of a server's files.
    Foreign,
}

/// A part of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// Its byte range in the file.
    pub at: Range<u64>,
    pub kind: PartKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartKind {
    /// The header of a log.
    Header,
    /// A record of a log, with its zxid. `None` if the record is too short to hold one.
    Record(Option<Zxid>),
    /// An incomplete record.
    Cut,
    /// An item of a snapshot, with the position from which it can be read again.
    Item(ItemKind, ItemCursor),
    /// Bytes after the point at which readers stop.
    Unread,
    /// Preallocated zeros.
    Zeros,
    /// A line of text.
    Text,
    /// A compressed snapshot.
    Packed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ItemKind {
    /// The file header.
    Head,
    /// How many sessions follow.
    Sessions,
    Session,
    /// How many access control lists follow.
    Lists,
    /// An access control list.
    List,
    Node,
    /// The marker after the last znode.
    End,
    /// A checksum.
    Seal,
    /// The digest of the tree.
    Digest,
    /// The last zxid that the server had applied, as recorded in the snapshot.
    LastZxid,
    /// An item that cannot be parsed.
    Broken,
}

/// The result of reading a part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PartStatus {
    /// The part is intact.
    Whole,
    /// The part is cut short. Holds the number of its bytes that are present.
    Torn(u64),
    /// A record that lacks its end-of-record byte.
    NoEndByte,
    /// A record that is too short for its transaction.
    Short,
    Damaged(Why),
    /// Readers stop before this part.
    Unread,
}

impl FileKind {
    pub fn of(name: &str, content: &Content) -> Self {
        let base = name.rsplit('/').next().unwrap_or(name);
        match base {
            "acceptedEpoch" => Self::AcceptedEpoch,
            "currentEpoch" => Self::CurrentEpoch,
            "acceptedEpoch.tmp" | "currentEpoch.tmp" => Self::EpochTmp,
            "myid" => Self::MyId,
            _ if snapshot::zxid_of(base) >= Zxid::ZERO => {
                let whole = Packing::of_name(base).looks_whole(content);
                match whole && !base.ends_with(".tmp") {
                    true => Self::Snapshot,
                    false => Self::UnfinishedSnapshot,
                }
            }
            _ if zxid_in_name(base, "log") >= Zxid::ZERO => Self::Log,
            _ => Self::Foreign,
        }
    }

    /// A snapshot, finished or not.
    pub(crate) const fn is_snapshot(self) -> bool {
        matches!(self, Self::Snapshot | Self::UnfinishedSnapshot)
    }
}

/// The parts of a file, as far as they were found.
pub struct Anatomy {
    name: FileName,
    content: Content,
    kind: FileKind,
    /// Where each part starts; it ends where the next one starts.
    starts: Vec<(u64, PartKind)>,
    work: AnatomyPhase,
}

enum AnatomyPhase {
    Log(LogFile),
    Snapshot(Box<Items>),
    Done,
}

impl Anatomy {
    /// Starts with nothing scanned.
    pub fn new(name: FileName, content: Content) -> Self {
        let kind = FileKind::of(&name, &content);
        let mut anatomy = Self {
            kind,
            starts: Vec::new(),
            work: AnatomyPhase::Done,
            name,
            content,
        };
        anatomy.begin();
        anatomy
    }

    /// Scans about `bytes` more bytes, and returns true when all parts are known.
    pub fn advance(&mut self, bytes: u64) -> bool {
        let until = self.done().saturating_add(bytes);
        while self.done() < until {
            match std::mem::replace(&mut self.work, AnatomyPhase::Done) {
                AnatomyPhase::Log(log) => self.pass_record(log),
                AnatomyPhase::Snapshot(items) => self.pass_item(items),
                AnatomyPhase::Done => break,
            }
        }
        matches!(self.work, AnatomyPhase::Done)
    }

    /// The number of bytes scanned so far.
    pub fn done(&self) -> u64 {
        match &self.work {
            AnatomyPhase::Log(log) => log.offset(),
            AnatomyPhase::Snapshot(items) => items.position(),
            AnatomyPhase::Done => self.content.len(),
        }
    }

    pub const fn name(&self) -> &FileName {
        &self.name
    }

    pub const fn kind(&self) -> FileKind {
        self.kind
    }

    pub const fn content(&self) -> &Content {
        &self.content
    }

    /// How many parts are known.
    pub fn len(&self) -> usize {
        self.starts.len()
    }

    /// True when no part is known.
    pub fn is_empty(&self) -> bool {
        self.starts.is_empty()
    }

    /// A part by its number.
    pub fn part(&self, number: usize) -> Option<Part> {
        let (start, kind) = *self.starts.get(number)?;
        let next = self.starts.get(number + 1);
        Some(Part {
            at: start..next.map_or(self.done(), |(next, _)| *next),
            kind,
        })
    }

    /// The index of the part that holds the byte at `offset`. An offset beyond the known parts gives the last of them.
    pub fn part_at(&self, offset: u64) -> Option<usize> {
        self.starts
            .partition_point(|(start, _)| *start <= offset)
            .checked_sub(1)
    }

    /// The fields of a part, and the result of reading it.
    pub fn dissect(&self, part: &Part) -> (Vec<Field>, PartStatus) {
        let Part { at, kind } = part;
        let covered = |name| {
            let mut notes = RecordedFields::from(at.start);
            notes.cover(name, at.end);
            notes.into_fields()
        };
        match kind {
            PartKind::Header => (LogFile::header_fields(&self.content), PartStatus::Whole),
            PartKind::Record(_) => self.dissect_record(at),
            PartKind::Cut => {
                let kept = PartStatus::Torn(at.end - at.start);
                (LogFile::remains(&self.content, at.clone()), kept)
            }
            PartKind::Item(_, place) => self.dissect_item(at, *place),
            PartKind::Unread => (covered(Name::Rest), PartStatus::Unread),
            PartKind::Zeros => (covered(Name::Zeros), PartStatus::Whole),
            PartKind::Packed => (covered(Name::Packed), PartStatus::Whole),
            PartKind::Text => {
                let text = String::from_utf8_lossy(&self.content.read(at.clone())).into_owned();
                let mut notes = RecordedFields::from(at.start);
                notes.add(Name::Text, at.end, Value::Text(text));
                (notes.into_fields(), self.verdict_of_text())
            }
        }
    }

    fn begin(&mut self) {
        if self.content.is_empty() {
            return;
        }
        match self.kind {
            FileKind::Log => match LogFile::open(self.name.clone(), self.content.clone()) {
                Ok(log) => {
                    self.starts.push((0, PartKind::Header));
                    self.work = AnatomyPhase::Log(log);
                }
                Err(corrupt) if corrupt.why == Why::End => {
                    self.starts.push((0, PartKind::Header));
                }
                Err(_) => self.end_at(0, PartKind::Unread),
            },
            kind if kind.is_snapshot() => {
                let packing = Packing::of_name(&self.name);
                let items = Items::open(packing, self.content.clone(), true);
                match items {
                    Ok(items) if packing == Packing::Plain => {
                        self.work = AnatomyPhase::Snapshot(Box::new(items));
                    }
                    _ => self.starts.push((0, PartKind::Packed)),
                }
            }
            _ => self.end_at(0, PartKind::Text),
        }
    }

    fn pass_record(&mut self, mut log: LogFile) {
        let at = log.offset();
        match log.pass() {
            Ok(Ok(passed)) => {
                self.starts.push((at, PartKind::Record(passed.zxid)));
                // A record that lacks its end-of-record byte ends the log, unless a valid record follows it.
                if passed.ended || matches!(log.clone().next_record(), Ok(Ok(_))) {
                    self.work = AnatomyPhase::Log(log);
                } else {
                    self.end_at(passed.end, PartKind::Unread);
                }
            }
            Ok(Err(_)) => self.end_at(at, PartKind::Cut),
            Err(_) => self.end_at(at, PartKind::Unread),
        }
    }

    fn pass_item(&mut self, mut items: Box<Items>) {
        let place = items.place();
        match items.next_item() {
            Ok(Some(item)) => {
                let kind = PartKind::Item(kind_of(&item), place);
                self.starts.push((place.at(), kind));
                self.work = AnatomyPhase::Snapshot(items);
            }
            Ok(None) => self.end_at(place.at(), PartKind::Unread),
            Err(Corrupt { why, .. }) => {
                let seal = matches!(why, Why::Checksum { .. });
                let kind = if seal {
                    ItemKind::Seal
                } else {
                    ItemKind::Broken
                };
                self.starts.push((place.at(), PartKind::Item(kind, place)));
                // After a checksum mismatch the reader is already past the checksum, so the unread bytes start at its position.
                if seal {
                    self.end_at(items.position(), PartKind::Unread);
                }
            }
        }
    }

    /// Adds the last parts of the file from offset `at` on: any remaining data as one part of `kind`, then any trailing zeros.
    fn end_at(&mut self, at: u64, kind: PartKind) {
        let data_end = self.content.data_end().max(at);
        if data_end > at {
            self.starts.push((at, kind));
        }
        if self.content.len() > data_end {
            self.starts.push((data_end, PartKind::Zeros));
        }
    }

    fn dissect_record(&self, at: &Range<u64>) -> (Vec<Field>, PartStatus) {
        let Ok(mut log) = LogFile::open(self.name.clone(), self.content.clone()) else {
            return (Vec::new(), PartStatus::Unread);
        };
        let (mut fields, read) = log.dissect(at.start);
        let data_end = self.content.data_end();
        let verdict = match read {
            Ok(Ok(_)) => PartStatus::Whole,
            Ok(Err(StopWhy::NoEndByte)) if data_end < at.end => {
                PartStatus::Torn(data_end.saturating_sub(at.start))
            }
            Ok(Err(StopWhy::Short)) => PartStatus::Short,
            Ok(Err(_)) => PartStatus::NoEndByte,
            Err(corrupt) => PartStatus::Damaged(corrupt.why),
        };
        if matches!(verdict, PartStatus::Torn(_)) {
            // Do not show fields decoded from bytes that were never written.
            let mut notes = RecordedFields::from(at.start);
            for field in fields.into_iter().filter(|field| field.at.end <= data_end) {
                notes.add(field.name, field.at.end, field.value);
            }
            notes.cover(Name::Rest, at.end);
            fields = notes.into_fields();
        }
        (fields, verdict)
    }

    fn dissect_item(&self, at: &Range<u64>, place: ItemCursor) -> (Vec<Field>, PartStatus) {
        let mut items = Items::resume(self.content.clone(), place);
        let verdict = match items.next_item() {
            Ok(_) => PartStatus::Whole,
            Err(Corrupt { why: Why::End, .. }) => PartStatus::Torn(at.end - at.start),
            Err(corrupt) => PartStatus::Damaged(corrupt.why),
        };
        let mut notes = RecordedFields::from(at.start);
        for field in items.into_fields() {
            notes.add(field.name, field.at.end, field.value);
        }
        notes.cover(Name::Rest, at.end);
        (notes.into_fields(), verdict)
    }

    fn verdict_of_text(&self) -> PartStatus {
        let is_epoch = matches!(
            self.kind,
            FileKind::AcceptedEpoch | FileKind::CurrentEpoch | FileKind::EpochTmp
        );
        match super::epochs::epoch_in(&self.content) {
            Err(corrupt) if is_epoch => PartStatus::Damaged(corrupt.why),
            _ => PartStatus::Whole,
        }
    }
}

const fn kind_of(item: &Item) -> ItemKind {
    match item {
        Item::Head { .. } => ItemKind::Head,
        Item::Sessions(_) => ItemKind::Sessions,
        Item::Session(..) => ItemKind::Session,
        Item::Lists(_) => ItemKind::Lists,
        Item::List(..) => ItemKind::List,
        Item::Node(..) => ItemKind::Node,
        Item::End => ItemKind::End,
        Item::Seal(_) => ItemKind::Seal,
        Item::Digest { .. } => ItemKind::Digest,
        Item::LastProcessed(_) => ItemKind::LastZxid,
    }
}
