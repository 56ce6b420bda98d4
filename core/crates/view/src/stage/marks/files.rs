//! The marks for the files on a disk: the snapshots beside the log, and the file names.

use super::{Entrance, Layer, MarkCollector, fitting};
use crate::facts::servers::files::{SnapshotFile, SnapshotState};
use crate::stage::draw::{Shape, SnapshotShape, StageIcon, TextBox};
use crate::stage::facts::scene::DiskActivity;
use crate::stage::facts::state::Server;
use crate::stage::layout::columns::ServerColumn;
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::layout::width::{bold, regular};
use crate::stage::timing::LOSS;
use crate::stage::words;
use crate::telling::moves::RecoveryPart;
use crate::telling::moves::recovery::precedes_all_writes;
use zablab_sim::protocol::HaltReason;
use zablab_sim::world::End;

/// The minimum width at which a snapshot has a title.
const TITLED_FROM: f32 = 76.0;
/// The minimum width that must be left for the log beside a snapshot with a title.
const BESIDE_TITLE: f32 = 48.0;

impl MarkCollector<'_> {
    /// The number of log rows that a snapshot reaches up to. It is zero only for a snapshot without writes.
    fn reach(&self, server: &Server, file: &SnapshotFile) -> f32 {
        let last = match server.snapshot == Some(file.zxid) {
            true => server.in_snapshot.last(),
            false => Some(file.zxid),
        };
        let least = if file.zxid.counter() > 0 { 0.5 } else { 0.0 };
        last.map_or(0.0, |it| self.rows.reach_of(it)).max(least)
    }

    pub(super) fn width_of_snapshots(
        &self,
        column: &ServerColumn,
        server: &Server,
        room: f32,
    ) -> f32 {
        let files = [&server.files.usable, &server.files.newer];
        let has_one = (files.into_iter().flatten()).any(|it| self.reach(server, it) > 0.0);
        match self.outline.has_snapshots {
            true if column.is_open && room >= TITLED_FROM + BESIDE_TITLE => {
                (room * 0.42).max((room - BESIDE_TITLE).min(TITLED_FROM + 24.0))
            }
            true if has_one && room < 60.0 => (room * 0.3).min(8.0),
            true if has_one || room > 100.0 && !self.outline.has_vault => room * 0.22,
            _ => 0.0,
        }
    }

    /// Adds a server's snapshots beside its log, each as tall as the part of the log that it covers. A newer snapshot that
    /// recovery would skip is drawn beside the one that recovery would load.
    pub(super) fn snapshots(&mut self, column: &ServerColumn, server: &Server, mut foot: Area) {
        let files = [&server.files.usable, &server.files.newer];
        let mut files: Vec<&SnapshotFile> = files.into_iter().flatten().collect();
        let newest = files.last().map(|it| it.zxid);
        let skips_newest = files.last().is_some_and(|it| {
            matches!(it.state, SnapshotState::Unfinished | SnapshotState::Damaged)
        });
        // A snapshot of the empty tree is drawn only in a column that is widened to show files, and only if it is the newest
        // snapshot, or the one that a recovery loads.
        files.retain(|it| {
            let is_needed = server.role.is_starting() || skips_newest || newest == Some(it.zxid);
            self.reach(server, it) > 0.0 || column.is_open && is_needed
        });
        let (Some(main), other) = (files.pop(), files.pop()) else {
            return;
        };
        let Some(other) = other else {
            return self.snapshot(server, main, foot);
        };
        // An empty snapshot covers no rows, so it fits below the newer one, and both keep a title.
        if self.reach(server, other) == 0.0 && foot.width >= TITLED_FROM {
            let (own, fuzzy) = self.snapshot_place(main, self.reach(server, main), foot);
            let line = TextBox::height(1, &self.plan.metrics);
            let top = (own.y.min(own.bottom() - 2.0 * line - 2.0)).max(self.plan.disk_top + 6.0);
            let height = line.min((own.bottom() - top) / 2.0 - 1.0);
            let lower = area(own.x, own.bottom() - height, own.width, height);
            let upper = area(own.x, top, own.width, lower.y - 2.0 - top);
            self.snapshot_at(server, other, (lower, 0.0));
            return self.snapshot_at(server, main, (upper, fuzzy));
        }
        let narrow = (foot.width / 2.0).min(self.plan.metrics.tag);
        let widths = match server.role.is_starting() {
            true => [foot.width - narrow, narrow],
            false => [narrow, foot.width - narrow],
        };
        for (file, width) in [other, main].into_iter().zip(widths) {
            foot.width = width - 1.5;
            self.snapshot(server, file, foot);
            foot.x += width + 1.5;
        }
    }

    pub(super) fn snapshot(&mut self, server: &Server, file: &SnapshotFile, foot: Area) {
        let place = self.snapshot_place(file, self.reach(server, file), foot);
        self.snapshot_at(server, file, place);
    }

    fn snapshot_at(&mut self, server: &Server, file: &SnapshotFile, place: (Area, f32)) {
        let (key, id) = (
            format!("snapshot{}", file.zxid),
            format!("{}/{}", server.id, file.zxid.on_page()),
        );
        self.snapshot_box(
            (Some(End::Server(server.id)), &key),
            ("snapshot", id),
            file,
            place,
        );
    }

    /// The box of a snapshot that is sure to fill `reach` rows of the column `foot`, and the
    /// fraction of its height that is fuzzy.
    pub(super) fn snapshot_place(
        &self,
        file: &SnapshotFile,
        reach: f32,
        foot: Area,
    ) -> (Area, f32) {
        let (plan, between) = (self.plan, self.plan.record_height().1);
        let least = match foot.width >= TITLED_FROM {
            true => TextBox::height(1, &plan.metrics),
            false => plan.row * 0.55,
        };
        let height_of = |reach: f32| (plan.log_bottom - plan.level(reach) - between).max(least);
        let sure = height_of(reach);
        let height = (file.fuzzy_to).map_or(sure, |to| height_of(self.rows.reach_of(to)).max(sure));
        (
            Area {
                y: plan.log_bottom - between / 2.0 - height,
                height,
                ..foot
            },
            1.0 - sure / height,
        )
    }

    pub(super) fn snapshot_box(
        &mut self,
        (owner, key): (Option<End>, &str),
        (kind, id): (&'static str, String),
        file: &SnapshotFile,
        (place, fuzzy): (Area, f32),
    ) {
        let (plan, has_title) = (self.plan, place.width >= TITLED_FROM);
        let is_empty = precedes_all_writes(file.zxid) && file.state == SnapshotState::Whole;
        let (class, state) = match file.state {
            SnapshotState::Whole if kind == "staged" => ("snapshot-open", "whole"),
            SnapshotState::Whole => ("", "whole"),
            SnapshotState::Writing => ("snapshot-open", "writing"),
            SnapshotState::Unforced => ("snapshot-open", "unforced"),
            SnapshotState::Unfinished => ("snapshot-damaged", "unfinished"),
            SnapshotState::Damaged => ("snapshot-damaged", "damaged"),
        };
        let shape = Shape::Snapshot(SnapshotShape {
            file: file.name.clone(),
            class,
            fuzzy,
            word: (!has_title && !is_empty).then(|| plan.lang.pick("snapshot", "快照")),
        });
        let mark = self.add(owner, key, (Layer::Card, place), shape);
        (mark.entrance, mark.data) = (Entrance::Arrives, Some((kind, id, state)));
        if has_title {
            let titles = words::snapshot(file, self.outline.zxids(), plan.lang);
            let hue = match class {
                "snapshot-damaged" => "hue-loss text-hue",
                _ => "hue-copy text-hue",
            };
            let title = fitting(bold(plan.metrics.small), place.width - 8.0, &titles, hue);
            let y = place.bottom() - place.height * (1.0 - fuzzy) / 2.0;
            self.label(
                (owner, &format!("{key}/title")),
                point(place.center().x, y),
                title,
            );
        } else if is_empty && place.width > place.height {
            let icon = Area::around(place.center(), place.height, place.height);
            self.add(
                owner,
                &format!("{key}/empty"),
                (Layer::Card, icon),
                Shape::Icon(StageIcon::Empty, "hue-copy"),
            );
        }
    }

    /// Adds the file names below the files, and a line between two records where a new log file
    /// begins.
    pub(super) fn file_names(&mut self, server: &Server, inner: Area, indent: f32) {
        let (plan, m, owner) = (self.plan, self.plan.metrics, Some(End::Server(server.id)));
        let (files, font) = (&server.files, regular(m.small));
        let y = (plan.log_bottom + plan.disk_bottom) / 2.0;
        let mut x = inner.x;
        let shown = files.usable.as_ref().filter(|_| server.role.is_starting());
        if let Some(file) = shown.or(files.newest()).filter(|_| indent > 0.0) {
            let others = files.older + usize::from(files.usable.is_some() && files.newer.is_some());
            let with_others = (others > 0).then(|| format!("{} +{others}", file.name));
            let texts = [with_others.unwrap_or_default(), file.name.to_string()];
            let words = fitting(font, (inner.width * 0.56).max(indent), &texts, "text-quiet");
            let width = font.width(&words.text).max(indent - m.pad / 2.0);
            self.label((owner, "snapshot-name"), point(x + width / 2.0, y), words);
            x += width + 6.0;
        }
        let names: Vec<&str> = files.logs.iter().map(|(_, name)| &**name).collect();
        let texts = match &names[..] {
            [] => vec![plan.lang.pick("no log", "没有日志").to_owned()],
            [older @ .., newest] => vec![
                names.join("  "),
                format!("{newest} +{}", older.len()),
                (*newest).to_owned(),
            ],
        };
        let words = fitting(font, inner.right() - x, &texts, "text-quiet");
        self.label(
            (owner, "log-names"),
            point((x + inner.right()) / 2.0, y),
            words,
        );
        for (first, name) in files.logs.iter().skip(1) {
            let row = self
                .rows
                .row_of(*first)
                .filter(|_| server.records.iter().any(|it| it.zxid == *first));
            if let Some(row) = row.filter(|it| *it > 0 && self.rows.is_single(*it)) {
                let y = plan.level(row as f32);
                let line = area(inner.x + indent, y, inner.width - indent + m.pad, 0.0);
                self.add(
                    owner,
                    name,
                    (Layer::Outline, line),
                    Shape::Line("file-boundary"),
                );
            }
        }
    }

    /// Draws a frame around the snapshot or log record that a recovery is reading. The znodes
    /// rise from it into the tree.
    pub(super) fn trace_disk_work(&mut self, server: &Server, work: DiskActivity) {
        let id = server.id;
        let snapshot = |file: Option<&SnapshotFile>| Some(format!("{id}/snapshot{}", file?.zxid));
        let read = match work {
            DiskActivity::Recovers(RecoveryPart::SkipsSnapshot) => {
                snapshot(server.files.newer.as_ref())
            }
            DiskActivity::Recovers(RecoveryPart::LoadsSnapshot) => {
                snapshot(server.files.usable.as_ref())
            }
            DiskActivity::Recovers(RecoveryPart::Replays(_, last)) => {
                let row = self.rows.row_of(last).map(|it| self.plan.row_y(it));
                let prefix = format!("{id}/record/");
                let mut own = self.marks.iter().filter(|it| it.key.starts_with(&prefix));
                own.find(|it| Some(it.area.y) == row)
                    .map(|it| it.key.to_string())
            }
            _ => None,
        };
        let Some(read) = read.and_then(|key| self.area_of(&key)) else {
            return;
        };
        let prefix = format!("{id}/znode");
        for mark in self
            .marks
            .iter_mut()
            .filter(|it| it.key.starts_with(&prefix))
        {
            let (width, height) = (mark.area.width, mark.area.height);
            // The znode moves up across the records, so it must be painted above them.
            mark.layer = Layer::Words;
            (mark.source, mark.delay) =
                (Some(Area::around(read.center(), width, height)), LOSS / 3.0);
        }
        let frame = (Layer::Record, read.inset(-2.5, -2.5));
        self.add(
            Some(End::Server(id)),
            "reading",
            frame,
            Shape::Frame("reading"),
        );
    }

    /// Adds a card, in place of the tree, that says why the server refuses to start.
    pub(super) fn refusal(&mut self, server: &Server, card: Area, why: &HaltReason) {
        let m = self.plan.metrics;
        let (reason, file) = words::refusal(why, self.plan.lang);
        let room = card.width - 6.0;
        let mut lines = vec![fitting(bold(m.small), room, &reason, "hue-loss text-hue")];
        lines.extend(file.map(|it| fitting(regular(m.small), room, &[it], "text-quiet")));
        lines.retain(|it| !it.text.is_empty());
        lines.truncate(if TextBox::height(2, &m) <= card.height {
            2
        } else {
            1
        });
        let widest = lines.iter().map(|it| it.font.width(&it.text));
        let Some(widest) = widest.reduce(f32::max) else {
            return;
        };
        let width = (widest + 2.0 * m.pad + 8.0).min(card.width);
        let place = Area::around(card.center(), width, TextBox::height(lines.len(), &m));
        let shape = Shape::Card(TextBox {
            class: "card-bad",
            lines,
        });
        self.add(
            Some(End::Server(server.id)),
            "refusal",
            (Layer::Card, place),
            shape,
        )
        .data = Some(("refusal", server.id.to_string(), ""));
    }
}
