//! The marks of a disk: the log as a stack of records, the records that are drawn above the disk until they are fsynced, and the
//! epochs.

use super::pile::{Pile, Stack};
use super::{Entrance, Layer, MarkCollector, fitting};
use crate::stage::draw::{RecordBox, Shape};
use crate::stage::facts::restore::RestoreKind;
use crate::stage::facts::scene::{Activity, DiskActivity};
use crate::stage::facts::state::{DiskCondition, RecordLook, Server};
use crate::stage::layout::columns::ServerColumn;
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::layout::width::{bold, regular};
use crate::stage::story::NamedWrite;
use crate::stage::words;
use zablab_sim::world::End;
use zablab_store::model::TxnBody;
use zablab_store::phrase::Notation;
use zablab_store::storage::epochs::EpochFile;

/// The value of a record's `data-state` attribute. The full view uses the same values.
const fn state_word(look: RecordLook) -> &'static str {
    match look {
        RecordLook::Volatile => "vol",
        RecordLook::Durable => "dur",
        RecordLook::Committed | RecordLook::Applied => "com",
        RecordLook::InSnapshot => "purged",
        RecordLook::Stray | RecordLook::Skipped => "stray",
        RecordLook::Unreachable => "dur",
        RecordLook::Displaced => "undone",
        RecordLook::Torn => "torn",
        RecordLook::Corrupt => "corrupt",
        RecordLook::Lost | RecordLook::Dropped | RecordLook::Undone => "trunc",
    }
}

impl MarkCollector<'_> {
    pub(super) fn disk(&mut self, column: &ServerColumn, server: &Server, activity: &Activity) {
        let (plan, m, owner) = (self.plan, self.plan.metrics, Some(End::Server(server.id)));
        let mut inner = area(
            column.x + m.pad,
            plan.log_bottom,
            column.width - 2.0 * m.pad,
            plan.record_height().0,
        );
        let staged = self.staged_files(server, inner);
        inner.width -= staged;
        let mut pile = Pile::of(self.scene, (server, activity), &self.rows);
        let restored = self.restored_snapshot(server, &pile);
        let pillar = match restored {
            Some(_) => 0.0,
            None => self.width_of_snapshots(column, server, inner.width),
        };
        let indent = if pillar > 0.0 {
            pillar + m.pad / 2.0
        } else {
            0.0
        };
        let in_row = |row: usize| plan.in_rows((row, row), inner.x + indent, inner.width - indent);
        if pillar > 0.0 {
            self.snapshots(
                column,
                server,
                Area {
                    width: pillar,
                    ..inner
                },
            );
        }
        if let Some(file) = restored {
            self.snapshot(server, file, inner);
        } else if self.outline.has_snapshots {
            pile.rest_on_snapshot(server, &self.rows);
        }
        pile.limit_floating((inner.width / m.either(64.0, 44.0)) as usize);
        let floating = pile.stacks.iter().filter(|it| !it.is_durable).count();
        let (tray, share) = (plan.tray(), (inner.width + 4.0) / floating.max(1) as f32);
        let mut x = inner.x;
        for stack in &pile.stacks {
            let mut place = in_row(stack.row);
            if !stack.is_durable {
                place = area(x, tray.0, share - 4.0, tray.1);
                x += share;
            }
            let name = match stack.last() {
                Some(last)
                    if !stack.records.is_empty()
                        && (stack.row > 0 || stack.single().is_some() || !stack.is_durable) =>
                {
                    last.on_page().to_string()
                }
                _ => format!("older{}", stack.row),
            };
            let id = stack
                .single()
                .map_or_else(|| "folded".to_owned(), |it| it.zxid.on_page().to_string());
            let entry = self.entry(server, stack, place);
            // Every short form of a range keeps its last zxid, but only the whole one its first.
            let is_whole = entry.number == stack.number(self.outline.zxids())[0];
            let is_labelled = !entry.number.is_empty() || !entry.words.is_empty();
            self.labelled.extend(stack.first().filter(|_| is_whole));
            self.labelled.extend(stack.last().filter(|_| is_labelled));
            let zxids = stack.number(Notation::Page).swap_remove(0);
            let mark = self.add(
                owner,
                &format!("record/{name}"),
                (Layer::Record, place),
                Shape::Entry(entry),
            );
            mark.entrance = Entrance::Arrives;
            mark.zxids = Some(zxids);
            mark.data = Some((
                "entry",
                format!("{}/{id}", server.id),
                state_word(stack.look),
            ));
        }
        for row in self.highlighted_rows() {
            let mut own = pile
                .stacks
                .iter()
                .filter(|it| it.row == row)
                .filter_map(Stack::single);
            if own
                .next()
                .is_some_and(|it| !self.scene.highlighted.contains(&it.id))
            {
                let band = plan
                    .in_rows((row, row), column.x, column.width)
                    .inset(0.0, -plan.record_height().1 / 2.0);
                self.add(
                    owner,
                    &format!("exception{row}"),
                    (Layer::Exception, band.inset(0.0, -1.0)),
                    Shape::Exception,
                );
                continue;
            }
            self.add(
                owner,
                &format!("empty{row}"),
                (Layer::Outline, in_row(row).inset(1.0, 1.0)),
                Shape::Slot(None),
            );
        }
        if let Some(to) = activity.cut {
            let y = plan.level(self.rows.reach_of(to));
            let line = area(column.x, y, column.width + 3.0, 0.0);
            self.add(owner, "cut", (Layer::Words, line), Shape::Cut)
                .entrance = Entrance::Grows;
        }
        self.rim(column, server, activity);
        if !plan.has_disk_line {
            return;
        }
        let pointed = self.pointed_epoch(server);
        if let Some(old) = activity.raised_from {
            self.raised_epoch(column, old, server.current);
        } else if column.is_open && staged == 0.0 && plan.znode_rows.is_none() && pointed.is_none()
        {
            self.file_names(server, inner, indent);
        } else if (self.outline.has_epochs
            || self
                .scene
                .restore
                .as_ref()
                .is_some_and(|it| it.kind == RestoreKind::Joint))
            && server.disk_fault != Some(DiskCondition::Empty)
        {
            self.epochs(column.x, column.width - staged, server, pointed);
        }
    }

    /// The rows of the currently highlighted writes.
    pub(super) fn highlighted_rows(&self) -> Vec<usize> {
        let mut rows = Vec::new();
        for (write, row) in self.outline.story.writes.iter().zip(&self.rows.named) {
            rows.extend(row.filter(|row| {
                write.highlighted.contains(&self.scene.steps) && !rows.contains(row)
            }));
        }
        rows
    }

    fn entry(&self, server: &Server, stack: &Stack<'_>, place: Area) -> RecordBox {
        let (m, lang, story) = (self.plan.metrics, self.plan.lang, &self.outline.story);
        let single = stack.single();
        let is_it = |(_, id): &(&NamedWrite, &_)| single.is_some_and(|it| Some(it.id) == **id);
        let named = story
            .writes
            .iter()
            .zip(&self.scene.named)
            .filter(is_it)
            .map(|(write, _)| write);
        let is_highlighted = named
            .clone()
            .any(|it| it.highlighted.contains(&self.scene.steps));
        let label = named
            .clone()
            .map(|it| it.label.get(lang))
            .find(|it| !it.is_empty());
        let is_final = matches!(
            stack.look,
            RecordLook::Committed | RecordLook::Applied | RecordLook::InSnapshot
        ) && stack.is_durable;
        let is_touched = stack
            .records
            .iter()
            .any(|it| self.scene.touched.contains(&it.zxid));
        // While one server replays its log, the same records are not emphasized on the others.
        let replays = |it: &Activity| matches!(it.disk_work, Some(DiskActivity::Recovers(_)));
        let is_bystander = server.role.is_down()
            || !server.role.is_starting() && self.scene.activities.iter().any(replays);
        let is_settled = is_final && !is_highlighted && (!is_touched || is_bystander);

        let state = stack.state(story.is_bare, lang);
        let tells_state = !self.overlay.is_quiet
            && (is_highlighted || !is_final && stack.look != RecordLook::Durable);
        let mut texts: Vec<String> = Vec::new();
        let record = single.and_then(|it| it.record.as_deref());
        // A refused write shows just "refused", without the lesson's name for it. Below, a lost or damaged write is likewise
        // never labelled with that name alone.
        let is_refused = record.is_some_and(|it| matches!(it.txn.body, TxnBody::Error { .. }));
        let (tells_state, label) = (tells_state && !is_refused, label.filter(|_| !is_refused));
        if let Some(label) = label.filter(|_| tells_state) {
            let comma = lang.pick(", ", "，");
            texts.extend(
                state
                    .iter()
                    .filter(|it| !it.is_empty())
                    .map(|it| format!("{label}{comma}{it}")),
            );
        }
        // The margin and the footer say that writes are given up, so the box says which.
        if let Some(record) = record.filter(|_| {
            tells_state && stack.look == RecordLook::Undone && self.scene.restore.is_some()
        }) {
            texts.extend(words::operation(record, lang));
        }
        let label = label.filter(|_| stack.look <= RecordLook::InSnapshot);
        texts.extend(label.map(str::to_owned));
        texts.extend(
            state
                .iter()
                .filter(|_| tells_state)
                .map(|it| (*it).to_owned()),
        );
        match record {
            Some(record) if !tells_state && !self.overlay.is_quiet => {
                texts.extend(words::operation(record, lang))
            }
            None if stack.look == RecordLook::InSnapshot => texts.extend(state.map(str::to_owned)),
            None if single.is_none() && stack.row == 0 && stack.is_durable && !story.is_bare => {
                texts.push(lang.pick("older writes", "更早的写入").to_owned());
            }
            _ => {}
        }

        let size = if place.width > 150.0 && !is_settled {
            (place.height.min(self.plan.record_height().0) / 2.0)
                .min(m.font * 1.4)
                .max(m.font)
        } else {
            m.font
        };
        let font = if is_settled {
            regular(size)
        } else {
            bold(size)
        };
        let inset = if place.width > 150.0 {
            m.either(12.0, 7.0)
        } else {
            5.0
        };
        let mut number = font.fitting(place.width - 3.0, &stack.number(self.outline.zxids()));
        let mut words = bold(m.small).fitting(
            place.width - font.width(&number) - 2.0 * inset - 6.0,
            &texts,
        );
        // If the lesson's name for the write does not fit beside the zxid, show only the name, because the lesson's text uses it.
        if let Some(label) =
            label.filter(|it| words.is_empty() && bold(m.small).width(it) <= place.width - 4.0)
        {
            (number, words) = (String::new(), label.to_owned());
        }
        let joined = self
            .overlay
            .bracket
            .iter()
            .any(|(servers, _)| servers.contains(&server.id));
        RecordBox {
            look: stack.look,
            is_durable: stack.is_durable,
            is_settled,
            is_pointed_at: is_highlighted && joined,
            number,
            font,
            words,
            inset,
        }
    }

    /// Adds the label on the top edge of the disk. It shows a disk fault, work on files, an fsync, or how the server caught up.
    fn rim(&mut self, column: &ServerColumn, server: &Server, activity: &Activity) {
        let (plan, m) = (self.plan, self.plan.metrics);
        let (name, texts, class) = match server.disk_fault {
            Some(fault) => ("fault", words::disk_fault(fault, plan.lang), "pill-fault"),
            None if let Some(texts) = activity
                .disk_work
                .and_then(|it| words::disk_work(it, plan.lang)) =>
            {
                ("disk-work", texts, "hue-copy")
            }
            None if activity.forces => ("fsync", ["↓ fsync", "↓"], "hue-durable"),
            None => match activity.caught_up_by {
                Some(word @ "TRUNC") => ("catch-up", [word, ""], "hue-loss"),
                Some(word) => ("catch-up", [word, ""], "hue-copy"),
                None => return,
            },
        };
        let (text, height) = (
            bold(m.small).fitting(column.width - 12.0, &texts),
            m.small + m.either(11.0, 4.0),
        );
        let lower = if server.disk_fault.is_some() && !self.outline.story.is_sandbox {
            m.small / 2.0
        } else {
            m.either(1.0, 2.5)
        };
        let place = Area::around(
            point(column.middle(), plan.disk_top + lower),
            bold(m.small).width(&text) + m.either(20.0, 10.0),
            height,
        );
        if !text.is_empty() {
            self.add(
                Some(End::Server(server.id)),
                name,
                (Layer::Words, place),
                Shape::Pill(text, class),
            )
            .data = Some((name, server.id.to_string(), ""));
        }
    }

    /// The name and the content of the server's epoch file that the chapter points at.
    fn pointed_epoch(&self, server: &Server) -> Option<String> {
        let files = [
            (EpochFile::Accepted.name(), server.accepted),
            (EpochFile::Current.name(), server.current),
        ];
        let (story, id) = (&self.outline.story, server.id);
        let is_meant = |name: &str| story.points_at(self.scene.steps, &format!("{id}/{name}"));
        let (name, epoch) = files.into_iter().find(|(name, _)| is_meant(name))?;
        Some(format!("{name} e{epoch}"))
    }

    fn epochs(&mut self, x: f32, width: f32, server: &Server, pointed: Option<String>) {
        let (plan, m, lang) = (self.plan, self.plan.metrics, self.plan.lang);
        let newest = self.scene.state.servers.iter().map(|it| it.accepted).max();
        let is_changing = self.outline.has_hints
            && !(self.outline.story.is_sandbox && server.role.is_down())
            && self.scene.state.servers.iter().any(|it| {
                Some(it.current) != newest && it.disk_fault != Some(DiskCondition::Empty)
            });
        let (accepted, current) = (server.accepted, server.current);
        let texts = match accepted == current {
            true => [
                say!(lang, "epoch e{current}", "epoch e{current}"; current),
                format!("e{current}"),
                String::new(),
            ],
            false => [
                say!(lang, "epoch e{current}, has accepted e{accepted}", "epoch e{current}，已接受 e{accepted}"; current, accepted),
                say!(lang, "e{current}, accepted e{accepted}", "e{current}，已接受 e{accepted}"; current, accepted),
                format!("e{current}→e{accepted}"),
            ],
        };
        let both = (pointed.is_some())
            .then(|| format!("acceptedEpoch e{accepted}, currentEpoch e{current}"));
        let texts = Vec::from_iter(both.into_iter().chain(pointed).chain(texts));
        let words = match is_changing && Some(accepted) == newest {
            true => fitting(bold(m.small), width - 6.0, &texts, "hue-lead text-hue"),
            false => fitting(regular(m.small), width - 6.0, &texts, "text-quiet"),
        };
        let at = point(x + width / 2.0, plan.disk_line_y());
        let place = Area::around(at, words.font.width(&words.text), m.small / 2.0);
        if let Some(mark) = self.label((Some(End::Server(server.id)), "epochs"), at, words) {
            mark.area = place;
            mark.data = Some(("epoch", format!("{}/e{current}", server.id), ""));
        }
    }
}
