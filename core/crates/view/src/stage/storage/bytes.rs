//! Draws the bytes of a part of a file, such as a record, in the upper box, and offers their bits.
//!
//! ```text
//!   checksum                 length        session     zxid
//!   [00 00 00 00 78 a0 11 94][00 00 00 61][12 bytes][00 00 00 01 00 00 00 04]
//!   matches                  97                        e1·4
//! ```

use std::ops::Range;

use super::fields::{OpenedPart, ShownField};
use super::focus::{PartOfFile, StoragePress, UpperBox};
use super::sheet::{Ink, Sheet};
use crate::panels::inspect::Operation;
use crate::stage::draw::TileTrim;
use crate::stage::layout::geometry::{Area, area};
use crate::stage::marks::Layer;
use crate::stage::svg::TextAnchor;
use zablab_sim::world::{Command, DiskFault};
use zablab_store::base::Order;
use zablab_store::storage::{FileName, ReadFiles};

/// The heights of the title and of a row of fields.
const TITLE: f32 = 29.0;
const ROW: f32 = 49.0;
/// The most bytes that are drawn of one field.
const BYTES_MAX: u64 = 16;
/// The width of a box of folded fields, and the gap between two boxes.
const FOLDED: f32 = 66.0;
const GAP: f32 = 4.0;

/// Fields that share a box, because they are folded, or one that shows its bytes.
struct FieldBox {
    fields: Range<usize>,
    is_open: bool,
    row: usize,
    x: f32,
    width: f32,
}

/// The least height of the bytes in a picture of this width, and the height that they want.
pub(super) fn bytes_height(width: f32) -> Range<f32> {
    let rows = match width {
        ..600.0 => 2.0..5.0,
        ..900.0 => 1.0..3.0,
        _ => 2.0..2.0,
    };
    TITLE + ROW * rows.start..TITLE + ROW * rows.end
}

impl Sheet<'_> {
    pub(super) fn draw_bytes(&mut self, part: &OpenedPart) {
        let (subject, upper, y) = (
            self.subject,
            self.heights.upper,
            self.title_y().min(self.heights.upper.y + 16.0),
        );
        let mut right = self.close_button(subject.focus.showing(UpperBox::Tree));
        right = match part.byte {
            Some(offset) => self.draw_bits(part, offset, right),
            None => self.draw_neighbours(part, right),
        };
        self.text(
            "upper/title",
            (upper.x + 12.0..right - 4.0, y, TextAnchor::Start),
            &part.titles,
            Ink::STRONG,
        );
        let hint = [self.lang.pick(
            "Press a byte to see its bits.",
            "点一个字节，查看它的各个位。",
        )];
        if self.has_controls && part.byte.is_none() {
            self.text(
                "bytes/hint",
                (0.0..right - 4.0, y, TextAnchor::End),
                &hint,
                Ink::QUIET,
            );
        }
        let rows = self.rows_of_fields();
        let mut order = Vec::from_iter(0..part.fields.len());
        order.order_by_key(|at| {
            let it = &part.fields[*at];
            (
                !part.byte.is_some_and(|byte| it.at.contains(&byte)),
                !it.is_wrong && self.flipped_in(part, &it.at).is_none(),
                it.fold_order,
            )
        });
        let mut open = vec![false; order.len()];
        for at in order.into_iter().take(32) {
            open[at] = true;
            open[at] = self
                .boxes(part, &open)
                .last()
                .is_none_or(|it| it.row < rows);
        }
        let boxes = self.boxes(part, &open);
        let used = boxes.last().map_or(1, |it| it.row + 1) as f32;
        let pitch = ((upper.height - TITLE) / used).min(ROW + 14.0);
        for it in &boxes {
            self.draw_field(
                part,
                it,
                area(
                    it.x,
                    upper.y + TITLE + pitch * it.row as f32 + 15.0,
                    it.width,
                    21.0,
                ),
            );
        }
        let record = self
            .opened_rank()
            .filter(|_| part.is_record)
            .map(|it| (self.axis.x_of(it), self.axis.x_of(it + 1)));
        if let Some((left, right)) = record {
            let (edge, disk, tape) = (
                upper.bottom() + 1.0,
                self.heights.disk.y,
                self.heights.tape.y,
            );
            let corners = [
                (upper.x + 8.0, edge),
                (upper.right() - 8.0, edge),
                (right, disk),
                (right, tape),
                (left, tape),
                (left, disk),
            ];
            self.shape("bytes/fan", Layer::Band, &corners, "storage-lens");
        }
    }

    /// Lets a text that has been drawn open the part of a file at an offset.
    pub(super) fn bytes_button(&mut self, file: &FileName, offset: u64, place: Option<Area>) {
        let subject = self.subject;
        let has_bytes = (subject.disk.files.content(file)).is_some_and(|it| !it.is_empty());
        if let Some(place) = place.filter(|_| has_bytes && subject.shows_data()) {
            let upper = UpperBox::Bytes(file.clone(), PartOfFile::At(offset));
            self.button(
                ("storage-bytes", subject.id_of(file)),
                say!(self.lang, "Show the bytes of {it}", "查看 {it} 的字节"; it = file),
                place,
                StoragePress::Focus(subject.focus.showing(upper)),
            );
        }
    }

    /// Draws the buttons for the previous and the next part, and returns their left edge.
    fn draw_neighbours(&mut self, part: &OpenedPart, mut right: f32) -> f32 {
        let (subject, lang, y) = (self.subject, self.lang, self.title_y());
        let [previous, next] = subject.neighbours(part);
        let buttons = [
            (next, "next-part", "›", lang.pick("Next part", "下一部分")),
            (
                previous,
                "previous-part",
                "‹",
                lang.pick("Previous part", "上一部分"),
            ),
        ];
        for (upper, id, label, name) in buttons {
            // At either end the button stays, because it may have the keyboard's focus.
            let focus = subject
                .focus
                .showing(upper.unwrap_or_else(|| subject.upper()));
            right = self.drawn_button(id, (right, y), (label, name), StoragePress::Focus(focus));
        }
        right
    }

    const fn byte_width(&self) -> f32 {
        self.size * 1.42
    }

    fn rows_of_fields(&self) -> usize {
        (((self.heights.upper.height - TITLE + 0.5) / ROW) as usize).max(1)
    }

    /// How many bytes of a field are drawn. The folded fields before and after it may have to
    /// share its row, and it must still be possible to open it.
    fn drawn_bytes(&self, field: &ShownField) -> u64 {
        let neighbours = 3_usize.saturating_sub(self.rows_of_fields()) as f32;
        let room = self.heights.upper.inset(10.0, 0.0).width - neighbours * (FOLDED + GAP);
        let fitting = ((room - 6.0) / self.byte_width()) as u64;
        (field.at.end - field.at.start).min(fitting.clamp(4, BYTES_MAX))
    }

    /// Lets the boxes flow into rows.
    fn boxes(&self, part: &OpenedPart, open: &[bool]) -> Vec<FieldBox> {
        let (room, mut all) = (self.heights.upper.inset(10.0, 0.0), Vec::<FieldBox>::new());
        let (mut row, mut x, mut start) = (0, room.x, 0);
        for run in open.chunk_by(|one, next| !one && !next) {
            let field = &part.fields[start];
            let meaning = self
                .font(Ink::STRONG)
                .width(&field.meaning)
                .min(if field.is_wrong { 200.0 } else { 64.0 });
            let width = match run[0] {
                true => self.drawn_bytes(field) as f32 * self.byte_width() + 6.0,
                false => FOLDED,
            };
            let width = width.max(if run[0] {
                meaning.max(self.font(Ink::STRONG).width(field.name)) + 4.0
            } else {
                0.0
            });
            if x + width > room.right() && x > room.x {
                (row, x) = (row + 1, room.x);
            }
            all.push(FieldBox {
                fields: start..start + run.len(),
                is_open: run[0],
                row,
                x,
                width: width.min(room.width),
            });
            (x, start) = (x + width + GAP, start + run.len());
        }
        all
    }

    /// The byte in this range that a flip has damaged, with its bit.
    fn flipped_in(&self, part: &OpenedPart, range: &Range<u64>) -> Option<(u64, u8)> {
        let subject = self.subject;
        let own = subject.history.flips.iter().filter(|it| {
            it.step < subject.scene.steps
                && it.server == subject.server.id
                && *it.file == *part.file
        });
        let is_flipped = |it: &(u64, u8)| {
            own.clone()
                .filter(|other| (other.offset, other.bit) == *it)
                .count()
                % 2
                == 1
        };
        let is_in_snapshot = !part.file.starts_with("log.");
        let mut bits = own.clone().map(|it| (it.offset, it.bit)).filter(is_flipped);
        bits.rfind(|it| range.contains(&it.0) && (part.is_damaged || is_in_snapshot))
    }

    fn press_byte(&self, part: &OpenedPart, offset: u64) -> StoragePress {
        StoragePress::Focus(
            self.subject
                .focus
                .showing(UpperBox::Bytes(part.file.clone(), PartOfFile::Byte(offset))),
        )
    }

    fn read(&self, part: &OpenedPart, range: Range<u64>) -> Vec<u8> {
        self.subject
            .disk
            .files
            .content(&part.file)
            .map_or_default(|it| it.read(range))
    }

    fn draw_field(&mut self, part: &OpenedPart, it: &FieldBox, place: Area) {
        let (fields, lang): (&[ShownField], _) = (&part.fields[it.fields.clone()], self.lang);
        let (field, end) = (&fields[0], fields[fields.len() - 1].at.end);
        let (key, len) = (format!("bytes/{}", field.at.start), end - field.at.start);
        let line = |y: f32| (place.x + 1.0..place.right() + 1.0, y, TextAnchor::Start);
        let size = say!(lang, "{len} bytes", "{len} 字节"; len);
        let said = format!("{}, {size}: {}. {}", field.name, field.meaning, field.about);
        let chosen = if it.is_open {
            field.at.start + self.drawn_bytes(field) - 1
        } else {
            field.at.start
        };
        self.button(
            ("storage-field", field.at.start.to_string()),
            said,
            place,
            self.press_byte(part, chosen),
        );
        if !it.is_open {
            let names = [
                Vec::from_iter(fields.iter().map(|it| it.name)).join(", "),
                format!("{}…", field.name),
            ];
            self.text(
                &format!("{key}/name"),
                line(place.y - 8.0),
                &names,
                Ink::QUIET,
            );
            let lines =
                vec![self.words(&[size, format!("{len} B")], Ink::QUIET, place.width - 4.0)];
            self.tile(
                &key,
                (Layer::Card, place),
                ("record record-grey", TileTrim::Plain),
                lines,
            );
            return;
        }
        let ink = if field.is_wrong {
            Ink::LOSS
        } else {
            Ink::PLAIN
        };
        self.text(
            &format!("{key}/name"),
            line(place.y - 8.0),
            &[field.name],
            Ink::STRONG,
        );
        let meaning = self.font(ink).shortened(place.width - 2.0, &field.meaning);
        self.text(
            &format!("{key}/meaning"),
            line(place.bottom() + self.size * 0.58),
            &[meaning],
            ink,
        );
        let class = if field.is_wrong {
            "record record-wrong"
        } else {
            "storage-file"
        };
        self.plain(&key, (Layer::Card, place), class).data =
            Some(("field", field.at.start.to_string(), ""));
        // A long field shows the bytes around the one that matters.
        let (flipped, count) = (
            self.flipped_in(part, &field.at),
            len.min(((place.width - 5.0) / self.byte_width()) as u64),
        );
        let wanted = part
            .byte
            .filter(|it| field.at.contains(it))
            .or(flipped.map(|it| it.0));
        let start = wanted
            .map_or(0, |it| (it + 2).saturating_sub(count))
            .clamp(field.at.start, end - count);
        for (offset, byte) in (start..).zip(self.read(part, start..start + count)) {
            let cell = area(
                place.x + 3.0 + self.byte_width() * (offset - start) as f32,
                place.y + 2.0,
                self.byte_width(),
                17.0,
            );
            let is_cut = offset + 1 == start + count && offset + 1 < end
                || offset == start && start > field.at.start;
            let (class, ink) = match () {
                () if flipped.is_some_and(|it| it.0 == offset) => {
                    ("fill-hue hue-loss", Ink::REVERSE)
                }
                () if part.byte == Some(offset) => ("fill-ink", Ink(true, "text-on-button")),
                () => ("storage-bare", ink),
            };
            let text = if is_cut && wanted != Some(offset) {
                "··".to_owned()
            } else {
                format!("{byte:02x}")
            };
            let lines = vec![self.words(&[text], ink, 30.0)];
            self.tile(
                &format!("byte/{offset}"),
                (Layer::Record, cell),
                (class, TileTrim::Plain),
                lines,
            )
            .data = Some(("byte", offset.to_string(), ""));
            self.button(
                ("storage-byte", offset.to_string()),
                String::new(),
                cell,
                self.press_byte(part, offset),
            );
        }
    }

    /// Draws the bits of a byte in the line of the title, and returns their left edge.
    fn draw_bits(&mut self, part: &OpenedPart, offset: u64, mut right: f32) -> f32 {
        let (subject, lang, y) = (self.subject, self.lang, self.title_y());
        let byte = self
            .read(part, offset..offset + 1)
            .first()
            .copied()
            .unwrap_or(0);
        let next = if offset + 1 < part.at.end {
            offset + 1
        } else {
            part.at.start
        };
        right = self.drawn_button(
            "next-byte",
            (right, y),
            ("›", lang.pick("Next byte", "下一个字节")),
            self.press_byte(part, next),
        );
        let flipped = self.flipped_in(part, &(offset..offset + 1)).map(|it| it.1);
        for bit in 0..8 {
            let (place, value) = (area(right - 24.0, y - 11.0, 24.0, 22.0), byte >> bit & 1);
            let (class, ink) = if flipped == Some(bit) {
                ("fill-hue hue-loss", Ink::REVERSE)
            } else {
                ("storage-file", Ink::STRONG)
            };
            let lines = vec![self.words(&[value.to_string()], ink, 20.0)];
            self.tile(
                &format!("bit/{bit}"),
                (Layer::Record, place),
                (class, TileTrim::Plain),
                lines,
            );
            right = place.x - 1.0;
            if subject.shot.can_act {
                let fault = DiskFault::Flip {
                    file: part.file.to_string(),
                    offset,
                    bit,
                };
                let flip = Operation::Do(Command::Disk {
                    server: subject.server.id,
                    fault,
                });
                let name = say!(
                    lang,
                    "Flip bit {bit} of byte {offset}, now {value}",
                    "翻转第 {offset} 字节的第 {bit} 位，现为 {value}";
                    bit, offset, value
                );
                self.button(
                    ("storage-bit", bit.to_string()),
                    name,
                    place,
                    StoragePress::Act(flip),
                );
            }
        }
        let previous = if offset > part.at.start {
            offset - 1
        } else {
            part.at.end - 1
        };
        let name = lang.pick("Previous byte", "上一个字节");
        right = self.drawn_button(
            "previous-byte",
            (right - 5.0, y),
            ("‹", name),
            self.press_byte(part, previous),
        );
        let field = part.fields.iter().find(|it| it.at.contains(&offset));
        let hint = match field {
            _ if subject.shot.can_act => lang.pick("Press a bit to flip it.", "点一个位来翻转它。"),
            field => field.map_or("", |it| &it.about),
        };
        let half = self.heights.upper.width * 0.3;
        self.text(
            "bytes/hint",
            (half..right, y, TextAnchor::End),
            &[hint],
            Ink::QUIET,
        )
        .map_or(right, |it| it.x - 8.0)
    }
}
