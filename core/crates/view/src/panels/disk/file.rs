//! Builds the file inspector's view of one file: a scrollable list of its parts (header, log records, snapshot items), the fields
//! of the selected part, and a hex dump.

use std::ops::Range;

use super::meaning::{self, FieldContext, FieldGroup, Tone};
use crate::panels::full_view::frame::Zx;
use zablab_sim::world::World;
use zablab_store::base::Text;
use zablab_store::model::Zxid;
use zablab_store::storage::{Anatomy, Disk, Field, FileKind, Name, Part, PartKind, PartStatus};

/// The maximum number of a field's bytes shown in a table.
const HEAD: u64 = 8;

/// Selects a part of a file. A part is a unit such as the header, one log record or one item of a snapshot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Pick {
    /// The newest record.
    #[default]
    Newest,
    /// The part with this index.
    Number(usize),
    /// The record of a transaction, or the newest record if the file does not have it.
    Transaction(Zx),
}

/// Selects a file and a part of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FileSelection {
    /// The name of the file. The newest log is used if there is no such file.
    pub file: Option<String>,
    pub pick: Pick,
}

/// Which rows and bytes of a file the UI wants to display.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FileAsk {
    /// The selected file, and the selected part of that file.
    pub choice: FileSelection,
    /// The index of the first part (header, record or snapshot item) to list. By default the list is centered on the selected
    /// part.
    pub first: Option<usize>,
    /// The number of parts to list.
    pub rows: usize,
    /// The file offset at which the hex dump starts. By default it starts at the selected part.
    pub from: Option<u64>,
    /// The maximum number of bytes in the hex dump.
    pub bytes: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileView {
    pub name: String,
    /// The length of the file in bytes, including preallocated zeros.
    pub len: u64,
    /// The total number of parts.
    pub parts: usize,
    /// The number of records in a log, or of items in a snapshot.
    pub records: usize,
    /// While the file is still being scanned, the bytes done and the total.
    pub reading: Option<(u64, u64)>,
    /// The index of the first part in `rows`.
    pub first: usize,
    /// The rows that are visible.
    pub rows: Vec<PartRow>,
    /// The selected part.
    pub part: Option<PartView>,
    pub hex: HexView,
}

/// The one-line summary of a part of a file, such as a log record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartRow {
    /// The index of the part in the file. A log's header is part 0, so its records count from 1.
    pub number: usize,
    /// The byte offset of the part in the file.
    pub at: u64,
    /// The length of the part in bytes.
    pub len: u64,
    /// The zxid, if the part is a transaction.
    pub zxid: Option<Zx>,
    /// The name of this kind of part.
    pub word: Text,
    /// A short summary of the part's content.
    pub about: String,
    /// Whether the part survives a power loss.
    pub safety: Safety,
    /// Whether the parser that recovery uses accepts the part.
    pub good: bool,
}

/// The detailed view of one part of a file, with all its fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartView {
    pub row: PartRow,
    /// Why the parser that recovery uses rejects the part. Empty if the part is valid.
    pub verdict: Text,
    pub fields: Vec<FieldView>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldView {
    /// The byte offset of the field in the file.
    pub at: u64,
    /// The length of the field in bytes.
    pub len: u64,
    pub name: &'static str,
    /// An explanation of this kind of field.
    pub about: Text,
    /// The first bytes of the field.
    pub head: Vec<u8>,
    /// The field's value in words.
    pub meaning: Text,
    /// How the field is highlighted.
    pub tone: Tone,
    pub group: FieldGroup,
}

/// Whether bytes survive a power loss.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Safety {
    /// The bytes survive a power loss.
    Durable,
    /// The bytes are not fsynced yet, so a power loss may discard some or all of them.
    Pending,
    /// The bytes are on the disk, but recovery skips them.
    Dropped,
    /// Preallocated zeros.
    Zeros,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HexView {
    /// The offset in the file at which `bytes` begins.
    pub from: u64,
    pub bytes: Vec<u8>,
    /// Divides `bytes` into consecutive ranges. Each entry has the end offset of a range, and whether that range survives a power
    /// loss.
    pub stretches: Vec<(u64, Safety)>,
}

impl FileView {
    /// Builds the requested view of a file.
    pub fn of(world: &World, disk: &Disk, anatomy: &Anatomy, ask: &FileAsk) -> Self {
        let sheet = FileContext {
            world,
            disk,
            anatomy,
        };
        let chosen = sheet.chosen(&ask.choice.pick);
        let part = chosen.and_then(|number| sheet.part(number));
        let (parts, rows) = (anatomy.len(), ask.rows);
        let middle = chosen.unwrap_or(0).saturating_sub(rows / 2);
        let first = ask.first.unwrap_or(middle);
        let first = first.min(parts.saturating_sub(rows));
        let window = first..(first + rows).min(parts);
        let len = anatomy.content().len();
        let done = anatomy.done();
        Self {
            name: anatomy.name().to_string(),
            len,
            parts,
            records: sheet.records(),
            reading: (done < len).then_some((done, len)),
            first,
            rows: window.filter_map(|number| sheet.row(number)).collect(),
            hex: sheet.hex(part.as_ref(), ask),
            part,
        }
    }
}

/// A file with the context needed to build its views.
struct FileContext<'a> {
    world: &'a World,
    disk: &'a Disk,
    anatomy: &'a Anatomy,
}

impl FileContext<'_> {
    fn chosen(&self, pick: &Pick) -> Option<usize> {
        let last = self.anatomy.len().checked_sub(1)?;
        let newest = self.anatomy.newest();
        match pick {
            Pick::Newest => newest,
            Pick::Number(number) => Some(*number.min(&last)),
            Pick::Transaction(zx) => self.anatomy.record_of((*zx).into()).or(newest),
        }
    }

    /// The number of records in a log, or of items in a snapshot. A log's header and trailing zeros or unread bytes do not count.
    fn records(&self) -> usize {
        let anatomy = self.anatomy;
        let mut parts = anatomy.len();
        while parts > 0 && anatomy.part(parts - 1).is_some_and(|part| is_tail(&part)) {
            parts -= 1;
        }
        match anatomy.kind() {
            FileKind::Log => parts.saturating_sub(1),
            _ => parts,
        }
    }

    fn row(&self, number: usize) -> Option<PartRow> {
        let part = self.anatomy.part(number)?;
        let (fields, verdict) = self.anatomy.dissect(&part);
        Some(self.row_of(number, &part, &fields, &verdict))
    }

    fn row_of(
        &self,
        number: usize,
        part: &Part,
        fields: &[Field],
        verdict: &PartStatus,
    ) -> PartRow {
        let zxid = meaning::number_in(fields, Name::Zxid).filter(|_| is_record(part));
        let (word, about) = meaning::title(part, fields);
        PartRow {
            number,
            at: part.at.start,
            len: part.at.end - part.at.start,
            zxid: zxid.map(|zxid| Zxid(zxid).into()),
            word,
            about,
            safety: self.safety(part, verdict),
            good: matches!(verdict, PartStatus::Whole),
        }
    }

    fn part(&self, number: usize) -> Option<PartView> {
        let part = self.anatomy.part(number)?;
        let (fields, verdict) = self.anatomy.dissect(&part);
        let row = self.row_of(number, &part, &fields, &verdict);
        let reading = FieldContext::new(self.world, &part, &verdict);
        let field = |field: &Field| FieldView {
            at: field.at.start,
            len: field.at.end - field.at.start,
            name: meaning::name(&reading, field),
            about: meaning::about(&reading, field),
            head: self.read(field.at.start..field.at.end.min(field.at.start + HEAD)),
            meaning: meaning::meaning(&reading, field),
            tone: meaning::tone(&reading, field),
            group: FieldGroup::of(field.name),
        };
        Some(PartView {
            row,
            verdict: meaning::verdict(&verdict),
            fields: fields.iter().map(field).collect(),
        })
    }

    fn hex(&self, part: Option<&PartView>, ask: &FileAsk) -> HexView {
        let from = ask.from.or(part.map(|part| part.row.at)).unwrap_or(0);
        let from = from.min(self.anatomy.content().len());
        let bytes = self.read(from..from.saturating_add(ask.bytes));
        let end = from + bytes.len() as u64;
        HexView {
            stretches: self.stretches(from..end),
            from,
            bytes,
        }
    }

    fn read(&self, range: Range<u64>) -> Vec<u8> {
        self.anatomy.content().read(range)
    }

    /// Whether a part survives a power loss. It only counts as durable if all of its bytes are.
    fn safety(&self, part: &Part, verdict: &PartStatus) -> Safety {
        match (part.kind, verdict) {
            (PartKind::Zeros, _) => Safety::Zeros,
            (PartKind::Unread | PartKind::Cut, _)
            | (_, PartStatus::Torn(_) | PartStatus::NoEndByte) => Safety::Dropped,
            _ if self.pending(&part.at).is_empty() => Safety::Durable,
            _ => Safety::Pending,
        }
    }

    fn stretches(&self, range: Range<u64>) -> Vec<(u64, Safety)> {
        let mut stretches: Vec<(u64, Safety)> = Vec::new();
        let mut push = |end: u64, safety| match stretches.last_mut() {
            Some(last) if last.1 == safety => last.0 = end,
            _ => stretches.push((end, safety)),
        };
        let mut at = range.start;
        while at < range.end {
            let Some(row) = self.anatomy.part_at(at).and_then(|number| self.row(number)) else {
                break;
            };
            let end = (row.at + row.len).min(range.end).max(at + 1);
            match row.safety {
                Safety::Durable | Safety::Pending => {
                    for pending in self.pending(&(at..end)) {
                        if pending.start > at {
                            push(pending.start, Safety::Durable);
                        }
                        push(pending.end, Safety::Pending);
                        at = pending.end;
                    }
                    if at < end {
                        push(end, Safety::Durable);
                    }
                }
                safety => push(end, safety),
            }
            at = end;
        }
        stretches
    }

    /// The bytes within `range` that are not durable yet, so that a power loss may discard them.
    fn pending(&self, range: &Range<u64>) -> Vec<Range<u64>> {
        let name = self.anatomy.name();
        if !self.disk.name_is_durable(name) {
            return vec![range.clone()];
        }
        let file = self.disk.file(name);
        file.map(|file| file.pending_within(range))
            .unwrap_or_default()
    }
}

/// Whether the part is a record, complete or cut off.
const fn is_record(part: &Part) -> bool {
    matches!(part.kind, PartKind::Record(_) | PartKind::Cut)
}

/// Whether the part is preallocated zeros or bytes that recovery does not read. Both come after the last record.
const fn is_tail(part: &Part) -> bool {
    matches!(part.kind, PartKind::Unread | PartKind::Zeros)
}
