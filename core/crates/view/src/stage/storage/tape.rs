//! Draws the log as a tape of records in its files.

use std::ops::Range;
use std::sync::Arc;

use super::axis::{Cell, CellWishes, Segment, SegmentKind};
use super::focus::{PartOfFile, StoragePress, UpperBox};
use super::sheet::{Ink, Sheet};
use super::subject::Subject;
use crate::facts::servers::log_index::RecordDamage;
use crate::facts::servers::ranges::ZxidRanges;
use crate::stage::draw::TileTrim;
use crate::stage::facts::state::RecordLook;
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::marks::Layer;
use crate::stage::svg::TextAnchor;
use crate::stage::words;
use zablab_store::model::{Record, Zxid};
use zablab_store::phrase::Notation;

/// The most records that ask for room for their values.
const VALUES_MAX: usize = 12;

/// The classes of a record's box, and the ink of its texts.
pub(super) const fn record_style(
    look: RecordLook,
    is_durable: bool,
    is_fresh: bool,
) -> (&'static str, Ink) {
    use RecordLook as Look;
    match look {
        Look::Volatile => ("record record-volatile", Ink::PLAIN),
        Look::Durable => ("record record-durable", Ink(false, "text-on-durable")),
        Look::Committed | Look::Applied if !is_durable => {
            ("record record-committed record-floats", Ink::PLAIN)
        }
        Look::Committed | Look::Applied if is_fresh => ("record record-committed", Ink::PLAIN),
        Look::Committed | Look::Applied => ("record record-settled", Ink::PLAIN),
        Look::InSnapshot => ("record record-in-snapshot", Ink::COPY),
        Look::Stray | Look::Skipped | Look::Displaced | Look::Corrupt | Look::Torn => {
            ("record record-wrong", Ink::LOSS)
        }
        Look::Unreachable => ("record record-grey", Ink::QUIET),
        Look::Lost | Look::Dropped | Look::Undone => {
            ("record record-gone", Ink(false, "hue-loss text-hue"))
        }
    }
}

/// Neighbouring cells, and the indices of the first and the last log in which they lie.
type Frame<'a> = (Option<(usize, usize)>, Vec<&'a Cell>);

impl Subject<'_> {
    /// The record at a rank, if it can be read, with its offset if it is in a file.
    pub(super) fn record_at(
        &self,
        axis: &super::axis::Axis<'_>,
        rank: u64,
    ) -> (Option<Arc<Record>>, Option<u64>) {
        let [segment] = axis.segments_in(&(rank..rank + 1)) else {
            return (None, None);
        };
        let zxid = segment.zxid_at(rank);
        let record = match (&segment.kind, segment.log) {
            (SegmentKind::Stored(run), Some(log)) => {
                let found = self
                    .disk
                    .records((&axis.logs[log].0.name, run.clone()), zxid)
                    .next();
                let (offset, record) = found.unzip();
                return (record, offset.or(Some(run.offset_before(zxid).0)));
            }
            (SegmentKind::Appending, _) => self
                .server
                .records
                .iter()
                .find(|it| it.zxid == zxid)
                .and_then(|it| it.record.as_ref()),
            (SegmentKind::Lost(_), _) => self
                .past
                .lost
                .iter()
                .flat_map(|it| &it.records)
                .rfind(|it| it.zxid() == zxid),
            (SegmentKind::Deleted, _) => self
                .past
                .deleted_records
                .iter()
                .rfind(|it| it.zxid() == zxid),
            _ => None,
        };
        (record.cloned(), None)
    }

    /// That recovery will not reach a record is a conclusion.
    pub(super) fn evident(&self, look: RecordLook) -> RecordLook {
        match look {
            RecordLook::Unreachable if !self.explains() => RecordLook::Committed,
            _ => look,
        }
    }

    /// How a record of a segment is drawn, and whether it survives a power loss.
    pub(super) fn look_of(&self, segment: &Segment, zxid: Zxid) -> (RecordLook, bool) {
        let run = match &segment.kind {
            SegmentKind::Stored(run) => run,
            SegmentKind::Appending => return (RecordLook::Volatile, false),
            SegmentKind::Lost(look) => return (self.evident(*look), true),
            _ => return (RecordLook::InSnapshot, true),
        };
        let known = self
            .server
            .records
            .iter()
            .find(|it| it.zxid == zxid)
            .map(|it| it.look);
        let look = match (run.damage, known) {
            (Some(RecordDamage::Torn), _) => RecordLook::Torn,
            (Some(RecordDamage::Corrupt), _) => RecordLook::Corrupt,
            (None, _) if run.is_hidden => self.evident(RecordLook::Unreachable),
            (None, Some(it @ RecordLook::Unreachable)) => self.evident(it),
            (None, Some(RecordLook::Volatile | RecordLook::Durable)) if run.is_durable => {
                RecordLook::Durable
            }
            (None, Some(RecordLook::Volatile | RecordLook::Durable)) => RecordLook::Volatile,
            (
                None,
                Some(it @ (RecordLook::Stray | RecordLook::Skipped | RecordLook::Displaced)),
            ) => it,
            (None, _) => RecordLook::Committed,
        };
        (look, run.is_durable || run.damage.is_some())
    }
}

impl Sheet<'_> {
    /// Chooses the records that get a box and a value of their own.
    pub(super) fn wishes(&self, span: Range<f32>, reserved: u64) -> CellWishes {
        let (subject, axis) = (&self.subject, &self.axis);
        let centre = subject
            .focus
            .dragged_from
            .unwrap_or(subject.trial.map(|it| it.reached));
        let replay = subject
            .replay()
            .filter(|_| subject.focus.dragged_from.is_none());
        let around = centre.or(replay
            .as_ref()
            .map(|it| it.reached)
            .filter(|_| subject.trial.is_none()));
        let around = around.map(|it| axis.rank_after(it));
        let discussed = subject.discussed_snapshot().filter(|_| centre.is_none());
        let fuzzy = discussed
            .map(|it| subject.fuzzy_records(it))
            .unwrap_or_default();
        let of_zxids = subject
            .named_records()
            .into_iter()
            .chain(fuzzy.iter().take(3).map(|it| it.zxid()));
        let purged = subject.past.purge.map(|it| axis.rank_after(it.oldest));
        let ranks = (around
            .iter()
            .flat_map(|it| [Some(*it), it.checked_sub(1)])
            .flatten())
        .chain(self.opened_rank())
        .chain(of_zxids.filter_map(|it| axis.rank_of(it)))
        .chain(purged)
        .chain(
            around
                .iter()
                .flat_map(|it| [Some(it + 1), it.checked_sub(2)])
                .flatten(),
        )
        .chain((0..axis.len()).rev().take(VALUES_MAX));
        let (mut values, most) = (
            Vec::<(u64, f32)>::new(),
            if self.is_wide { 150.0 } else { 104.0 },
        );
        for rank in ranks {
            let [segment] = axis.segments_in(&(rank..rank + 1)) else {
                continue;
            };
            let has_value = !matches!(
                segment.kind,
                SegmentKind::Missing | SegmentKind::Deleted | SegmentKind::EmptyFile
            );
            if has_value && values.len() < VALUES_MAX && values.iter().all(|it| it.0 != rank) {
                let texts = self.value_texts(segment, rank).into_iter().take(1);
                let widths = texts
                    .chain([self.zxid(segment.zxid_at(rank))])
                    .map(|it| self.font(Ink::STRONG).width(&it));
                values.push((rank, (widths.fold(28.0, f32::max) + 16.0).min(most)));
            }
        }
        let ends = [
            replay.map(|it| it.from),
            subject.disk.applied,
            discussed.map(|it| it.zxid),
        ];
        let breaks = ends
            .into_iter()
            .flatten()
            .map(|it| axis.rank_after(it))
            .collect();
        CellWishes {
            span,
            reserved,
            values,
            breaks,
            stack: if self.is_wide { 88.0 } else { 50.0 },
        }
    }

    /// The rank of the record whose bytes are shown.
    pub(super) fn opened_rank(&self) -> Option<u64> {
        let UpperBox::Bytes(file, PartOfFile::At(offset) | PartOfFile::Byte(offset)) =
            self.subject.upper()
        else {
            return None;
        };
        let zxid = self.subject.opened_zxid(&file, offset)?;
        let is_in_file =
            |it: &&Segment| it.log.is_some_and(|log| self.axis.logs[log].0.name == file);
        let mut own = self.axis.segments.iter().filter(is_in_file);
        let segment = own.rfind(|it| (it.first..=it.last).contains(&zxid))?;
        Some(segment.rank + zxid.0.abs_diff(segment.first.0))
    }

    /// The second line of a record's box: what is wrong with it, or else what it does.
    fn value_texts(&self, segment: &Segment, rank: u64) -> Vec<String> {
        match self.subject.look_of(segment, segment.zxid_at(rank)) {
            (look @ (RecordLook::Torn | RecordLook::Corrupt), _) => {
                words::look(look, true, false, self.lang)
                    .map(str::to_owned)
                    .to_vec()
            }
            _ => self
                .subject
                .record_at(&self.axis, rank)
                .0
                .map_or_default(|it| self.subject.record_texts(&it, self.lang)),
        }
    }

    pub(super) fn draw_tape(&mut self) {
        let cells = self.axis.cells.clone();
        let logs = |cell: &Cell| {
            let mut all = self
                .axis
                .segments_in(&cell.ranks)
                .iter()
                .filter_map(|it| it.log);
            all.next()
                .map(|first| (first, all.next_back().unwrap_or(first)))
        };
        // Cells that share a file share a frame.
        let mut frames: Vec<Frame<'_>> = Vec::new();
        for cell in &cells {
            match (frames.last_mut(), logs(cell)) {
                (Some((Some(open), members)), Some(own)) if open.1 == own.0 => {
                    open.1 = own.1;
                    members.push(cell);
                }
                (_, own) => frames.push((own, vec![cell])),
            }
        }
        for (nth, (logs, members)) in frames.iter().enumerate() {
            for (at, cell) in members.iter().enumerate() {
                let margin = |is_edge: bool| if is_edge && logs.is_some() { 5.0 } else { 2.0 };
                let (left, right) = (margin(at == 0), margin(at + 1 == members.len()));
                let tape = self.heights.tape;
                self.draw_cell(
                    cell,
                    area(
                        cell.x + left,
                        tape.y + 3.0,
                        cell.width - left - right,
                        tape.height - 3.0,
                    ),
                );
            }
            let (first, last) = (members[0], members[members.len() - 1]);
            let is_last = frames[nth + 1..].iter().flat_map(|it| &it.1).all(|cell| {
                self.axis
                    .segments_in(&cell.ranks)
                    .iter()
                    .all(|it| matches!(it.kind, SegmentKind::Lost(_)))
            });
            if let Some(logs) = logs {
                self.draw_file(*logs, first.x..last.x + last.width, is_last);
            }
        }
        if cells.is_empty() {
            let (tape, lang) = (self.heights.tape, self.lang);
            let texts = [if self.subject.disk.snapshots.is_empty() {
                lang.pick("no files", "没有文件")
            } else {
                lang.pick("no log yet", "还没有日志")
            }];
            self.text(
                "tape/empty",
                (
                    self.axis.left + 12.0..tape.right(),
                    tape.center().y,
                    TextAnchor::Start,
                ),
                &texts,
                Ink::QUIET,
            );
        }
    }

    /// Draws the frame of the logs with these indices. The last one also has room for later
    /// records.
    fn draw_file(&mut self, (first, last): (usize, usize), mut span: Range<f32>, is_last: bool) {
        let ((log, is_deleted), lang, tape) = (self.axis.logs[last], self.lang, self.heights.tape);
        let (id, filled) = (
            self.subject.id_of(&log.name),
            self.axis.x_of(self.axis.len()),
        );
        if is_last && log.has_zeros && !is_deleted {
            span.end = span.end.max(self.axis_end());
            let place = (
                filled + 4.0..span.end - 4.0,
                tape.center().y + 1.0,
                TextAnchor::Middle,
            );
            let texts = [
                lang.pick("preallocated zeros", "预分配的零"),
                lang.pick("zeros", "零"),
            ];
            let place = self.text("tape/zeros", place, &texts, Ink::QUIET);
            self.bytes_button(&log.name, u64::MAX, place);
        }
        let (class, ink, remark, state) = match () {
            () if is_deleted => ("storage-deleted", Ink::STRUCK, "", "deleted"),
            () if log.has_damaged_header => (
                "storage-file record-wrong",
                Ink::LOSS,
                lang.pick("✕ damaged", "✕ 已损坏"),
                "damaged",
            ),
            () if !log.is_name_durable => (
                "storage-file record-floats",
                Ink::WARM,
                lang.pick("name not on disk", "文件名未落盘"),
                "unforced",
            ),
            () => ("storage-file", Ink::QUIET, "", "whole"),
        };
        let end = &log.name[log
            .name
            .ceil_char_boundary(log.name.len().saturating_sub(3))..];
        let mut names = vec![
            log.name.to_string(),
            format!("log.…{end}"),
            format!("…{end}"),
        ];
        if first < last {
            names = vec![say!(lang, "{n} files", "{n} 个文件"; n = last - first + 1)];
        } else if !remark.is_empty() {
            names.insert(
                0,
                say!(lang, "{name}, {remark}", "{name}，{remark}"; name = log.name, remark),
            );
        }
        let place = area(
            span.start + 1.0,
            tape.y,
            span.end - span.start - 2.0,
            tape.height + 3.0,
        );
        let (key, height) = (format!("file/{}", log.name), self.heights.file_tab);
        let at = (
            place.x + 6.0..place.right() - 5.0,
            tape.y - height / 2.0 + 2.0,
            TextAnchor::Start,
        );
        let name = self.text(&format!("{key}/name"), at, &names, ink);
        let tab = area(
            place.x,
            tape.y - height,
            name.map_or(0.0, |it| it.width + 12.0),
            height,
        );
        let trim = if name.is_some() {
            TileTrim::Tab(0.0, tab.width, height)
        } else {
            TileTrim::Plain
        };
        let mark = self.tile(&key, (Layer::Highlight, place), (class, trim), Vec::new());
        mark.data = (first == last).then(|| ("file", id.clone(), state));
        self.solids.extend([place, tab]);
        self.point_at(
            &id,
            area(place.x, tab.y, place.width, place.bottom() - tab.y),
        );
        if first == last && !is_deleted && name.is_some() {
            self.file_menu(&log.name, tab);
        }
    }

    fn draw_cell(&mut self, cell: &Cell, mut place: Area) {
        let (subject, lang) = (self.subject, self.lang);
        let all = self.axis.segments_in(&cell.ranks).to_vec();
        let is_stored = |it: &&Segment| matches!(it.kind, SegmentKind::Stored(_));
        let Some(main) = all.iter().rfind(is_stored).or(all.last()) else {
            return;
        };
        let mut zxids = ZxidRanges::default();
        let like = all.iter().filter(|it| kind_of(it) == kind_of(main));
        like.for_each(|it| zxids.add(it.zxids_in(&cell.ranks)));
        let (first, last) = (
            zxids.first().unwrap_or_default(),
            zxids.last().unwrap_or_default(),
        );
        let is_single = cell.ranks.end - cell.ranks.start == 1;
        let key = format!(
            "record/{first}{}",
            if main.is_damaged() { "/damaged" } else { "" }
        );
        let span = (place.x..place.right(), place.center().y, TextAnchor::Middle);
        let (look, is_durable) = subject.look_of(main, main.zxids_in(&cell.ranks).1);
        let is_named = is_single && subject.named_records().contains(&first);
        let is_fresh = subject.scene.touched.contains(&last) || self.is_new(last);
        let (mut class, mut ink) =
            record_style(look, is_durable, is_named || is_fresh && is_single);
        let mut state = record_state(look, is_durable);
        match main.kind {
            SegmentKind::Missing | SegmentKind::EmptyFile => {
                let texts = match main.kind {
                    SegmentKind::Missing => vec![
                        say!(
                            lang,
                            "no log for {it}",
                            "没有 {it} 的日志";
                            it = words::range((first, last)).english(subject.shot.outline.zxids())
                        ),
                        lang.pick("no log", "无日志").to_owned(),
                    ],
                    _ => vec![lang.pick("no records", "没有记录").to_owned()],
                };
                let place = self.text(&format!("gap/{first}"), span, &texts, Ink::QUIET);
                if let Some(log) = main.log.filter(|_| main.kind == SegmentKind::EmptyFile) {
                    self.bytes_button(&self.axis.logs[log].0.name, 0, place);
                }
                return;
            }
            SegmentKind::Deleted => {
                (class, ink, state) = ("storage-deleted", Ink::QUIET, "deleted")
            }
            _ if all.iter().any(Segment::is_damaged) && !is_single => {
                (class, ink) = record_style(RecordLook::Corrupt, true, false);
                state = "damaged";
            }
            SegmentKind::Stored(_) if look <= RecordLook::Applied && is_durable => {
                (class, ink) = self.style_in_replay((first, last)).unwrap_or((class, ink));
            }
            _ => {}
        }
        let room = place.width
            - if is_single { 4.0 } else { 10.0 }
            - if look == RecordLook::Torn { 14.0 } else { 0.0 };
        let values = if is_single {
            self.value_texts(main, cell.ranks.start)
        } else {
            Vec::new()
        };
        let value_ink = match look {
            _ if look.is_gone() => Ink(false, "text-struck"),
            _ if is_named || is_fresh => ink.strong(),
            _ => ink,
        };
        let value = self.words(&values, value_ink, room);
        let number_ink = if ink == Ink::PLAIN && !value.text.is_empty() {
            Ink::QUIET
        } else {
            ink
        };
        let numbers = match zxids.all() {
            [_] => words::ranges(&zxids, subject.shot.outline.zxids()),
            _ => vec![
                words::range((first, last)).english(subject.shot.outline.zxids()),
                format!("…{}", self.zxid(last)),
                format!("…{}", last.counter()),
            ],
        };
        let lines = vec![self.words(&numbers, number_ink, room), value];
        if !is_durable {
            place = self.float(&key, place, cell.ranks.end == self.axis.len());
        }
        let trim = match look {
            _ if !is_single && main.kind != SegmentKind::Deleted => TileTrim::Stack,
            RecordLook::Torn => TileTrim::Torn,
            _ => TileTrim::Plain,
        };
        let (arrival, id) = (
            self.arrival_of(last, place),
            subject.id_of(&last.on_page().to_string()),
        );
        let mark = self.tile(&key, (Layer::Record, place), (class, trim), lines);
        let ranges = zxids
            .all()
            .iter()
            .map(|it| words::range(*it).english(Notation::Page));
        (mark.data, mark.zxids) = (
            Some(("entry", id.clone(), state)),
            Some(Vec::from_iter(ranges).join(", ")),
        );
        if let Some((source, delay)) = arrival.filter(|_| is_single) {
            (mark.source, mark.delay) = (Some(source), delay);
        }
        let offset = is_single
            .then(|| subject.record_at(&self.axis, cell.ranks.start).1)
            .flatten();
        if let Some((offset, log)) = offset.zip(main.log).filter(|_| subject.shows_data()) {
            let upper = UpperBox::Bytes(self.axis.logs[log].0.name.clone(), PartOfFile::At(offset));
            let name =
                say!(lang, "Show the bytes of {it}", "查看 {it} 的字节"; it = self.zxid(last));
            let id = if main.is_damaged() {
                format!("{id}/damaged")
            } else {
                id
            };
            self.button(
                ("storage-record", id),
                name,
                place.inset(3.0, 3.0),
                StoragePress::Focus(subject.focus.showing(upper)),
            );
        }
    }

    /// A replay reads some records, and passes over the others.
    fn style_in_replay(&self, (first, last): (Zxid, Zxid)) -> Option<(&'static str, Ink)> {
        let (subject, replay) = (self.subject, self.subject.replay()?);
        let is_given_up = subject.trial.is_some() && first > subject.head()?;
        match () {
            () if !subject.explains() => None,
            () if last <= replay.from || is_given_up => {
                Some(record_style(RecordLook::Unreachable, true, false))
            }
            () if last <= replay.reached && subject.scene.rebuild.is_none() => {
                Some(("record record-replayed", Ink::PLAIN))
            }
            () => None,
        }
    }

    /// Lifts a record that awaits its fsync above the disk, if there is room. Returns its place.
    fn float(&mut self, key: &str, slot: Area, is_last: bool) -> Area {
        let (gap, lang) = (self.heights.gap(), self.lang);
        // The head's handle reaches into the gap.
        let height = slot.height.min(gap.height - 12.0);
        let place = area(
            slot.x,
            gap.center().y + 3.5 - height / 2.0,
            slot.width,
            height,
        );
        if height < 31.5 || self.taken.iter().any(|it| it.overlaps(place)) {
            return slot;
        }
        self.plain(&format!("{key}/slot"), (Layer::Card, slot), "vacancy");
        self.taken.push(place);
        if is_last {
            let (x, tip) = (
                slot.right() - (slot.width / 2.0).min(24.0),
                slot.center().y + 4.0,
            );
            self.line(
                &format!("{key}/fsync"),
                (
                    point(x, place.bottom() + 2.0),
                    point(x, self.heights.tape.y),
                ),
                "storage-fsync",
            );
            let head = [
                (x, self.heights.tape.y),
                (x, tip),
                (x - 5.0, tip - 6.0),
                (x, tip),
                (x + 5.0, tip - 6.0),
            ];
            self.shape(&format!("{key}/tip"), Layer::Record, &head, "storage-fsync");
            let span = (slot.x..x - 8.0, slot.center().y, TextAnchor::End);
            self.text(
                &format!("{key}/word"),
                span,
                &["fsync"],
                Ink(true, "hue-durable text-hue"),
            );
            let texts = [
                lang.pick(
                    "written, but a power cut can still erase it",
                    "已写入，但断电仍可能丢失",
                ),
                lang.pick("not on disk yet", "尚未落盘"),
            ];
            let sides = [
                (place.right() + 10.0..gap.right(), TextAnchor::Start),
                (0.0..place.x - 14.0, TextAnchor::End),
            ];
            let mut sides = sides
                .into_iter()
                .filter(|_| self.subject.explains())
                .collect::<Vec<_>>()
                .into_iter();
            sides.any(|(span, anchor)| {
                self.note(
                    "tape/floats",
                    (span, gap.center().y, anchor),
                    &texts,
                    Ink::WARM,
                )
                .is_some()
            });
        }
        place
    }
}

/// A stack of several kinds names only the zxids of one.
fn kind_of(segment: &Segment) -> std::mem::Discriminant<SegmentKind> {
    std::mem::discriminant(&segment.kind)
}

/// The value of a record's `data-state`.
const fn record_state(look: RecordLook, is_durable: bool) -> &'static str {
    match look {
        RecordLook::Torn => "torn",
        RecordLook::Corrupt => "corrupt",
        RecordLook::Lost | RecordLook::Dropped | RecordLook::Undone => "lost",
        _ if !is_durable => "volatile",
        RecordLook::Unreachable => "unreachable",
        _ => "durable",
    }
}
