//! Draws each snapshot as a bar from the left edge, because it holds the whole tree.
//!
//! In the snapshot under discussion, each znode stands below the record that last wrote it. A write
//! that the snapshot has missed is thus a visible hole.

use std::sync::Arc;

use super::focus::{PartOfFile, StoragePress, UpperBox};
use super::heights::SNAPSHOT;
use super::sheet::{Ink, Sheet};
use super::subject::Subject;
use super::words;
use super::znodes::{Write, paths_below, value_in};
use crate::facts::servers::files::{SnapshotFile, SnapshotState};
use crate::stage::draw::TileTrim;
use crate::stage::layout::geometry::{Area, area, point, within};
use crate::stage::marks::Layer;
use crate::stage::svg::TextAnchor;
use crate::words::value;
use zablab_store::base::Order;
use zablab_store::model::Zxid;
use zablab_store::tree::{DataTree, Database};

/// How far a bar begins left of the axis, so that an empty snapshot is still seen.
pub(super) const STUB: f32 = 14.0;
const ZNODES_MAX: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SnapshotPlace {
    OnDisk,
    Deleted,
    /// A restore has put it beside the server's files, but has not replaced them yet.
    Staged,
}

impl<'a> Subject<'a> {
    /// All snapshots of the picture, oldest first.
    pub(super) fn snapshot_bars(&self) -> Vec<(&'a SnapshotFile, SnapshotPlace)> {
        let deleted = self
            .past
            .deleted_snapshots
            .iter()
            .map(|it| (it, SnapshotPlace::Deleted));
        let mut all = Vec::from_iter(
            deleted.chain(
                self.disk
                    .snapshots
                    .iter()
                    .map(|it| (it, SnapshotPlace::OnDisk)),
            ),
        );
        all.order_by_key(|it| it.0.zxid);
        let restore = self
            .scene
            .restore
            .iter()
            .filter(|it| it.staged.contains(&self.server.id));
        all.extend(
            restore
                .flat_map(|it| &it.output)
                .map(|it| (&it.0, SnapshotPlace::Staged)),
        );
        all
    }
}

impl Sheet<'_> {
    pub(super) fn draw_snapshots(&mut self) {
        let (subject, lang) = (self.subject, self.lang);
        let (mut bars, discussed) = (subject.snapshot_bars(), subject.discussed_snapshot());
        let is = |one: &SnapshotFile, other: Option<&SnapshotFile>| {
            other.is_some_and(|it| std::ptr::eq(one, it))
        };
        let hidden = bars.len().saturating_sub(self.heights.snapshot_rows);
        let (replayed, mut kept) = (subject.replayed_snapshot(), Vec::from_iter(0..bars.len()));
        kept.order_by_key(|at| {
            let file = bars[*at].0;
            let is_named = subject
                .story()
                .points_at(subject.scene.steps, &subject.id_of(&file.name));
            (
                is(file, replayed),
                is_named,
                bars[*at].1 == SnapshotPlace::Staged,
                *at,
            )
        });
        kept.drain(..hidden);
        kept.order();
        bars = kept.iter().map(|at| bars[*at]).collect();
        let mut y = self.heights.snapshots_top();
        let (left, mut ends) = (self.axis.left - STUB, Vec::new());
        for (file, place) in &bars {
            let is_open = self.heights.opens_snapshot && is(file, discussed);
            let height = SNAPSHOT.0 + if is_open { SNAPSHOT.1 } else { 0.0 };
            let right = self.axis.x_after(file.fuzzy_to.unwrap_or(file.zxid));
            let bar = area(left, y, right - left - 1.0, height - 4.0);
            ends.push((bar, self.draw_snapshot((file, *place), bar, is_open)));
            y += height;
        }
        if let Some((bar, end)) = ends.first().filter(|_| hidden > 0) {
            let texts = [
                say!(lang, "and {hidden} more", "另有 {hidden} 个"; hidden),
                format!("+{hidden}"),
            ];
            self.note(
                "snapshots/more",
                (end + 10.0..f32::MAX, bar.center().y, TextAnchor::Start),
                &texts,
                Ink::QUIET,
            );
        }
        if let Some((bar, _)) = ends.first().filter(|_| self.is_wide) {
            let place = (0.0..left - 10.0, bar.y + 11.0, TextAnchor::End);
            self.text(
                "snapshots/name",
                place,
                &[lang.pick("snapshots", "快照")],
                Ink::QUIET,
            );
        }
    }

    /// Returns the right edge of the bar and its labels.
    fn draw_snapshot(
        &mut self,
        (file, place): (&SnapshotFile, SnapshotPlace),
        bar: Area,
        is_open: bool,
    ) -> f32 {
        let (subject, lang) = (self.subject, self.lang);
        let (mut remark, mut state) = words::snapshot_state(file, lang);
        let is_read = subject.explains()
            && subject
                .replayed_snapshot()
                .is_some_and(|it| std::ptr::eq(it, file));
        let (class, ink) = match (place, file.state) {
            (SnapshotPlace::Deleted, _) => {
                (remark, state) = ("", "deleted");
                ("storage-deleted", Ink::STRUCK)
            }
            (SnapshotPlace::Staged, _) => {
                (remark, state) = (
                    lang.pick("waits beside the old files", "暂存在旧文件旁"),
                    "staged",
                );
                ("snapshot snapshot-open", Ink::COPY)
            }
            (_, SnapshotState::Damaged | SnapshotState::Unfinished) => {
                ("record record-wrong", Ink(false, Ink::LOSS.1))
            }
            (_, SnapshotState::Writing | SnapshotState::Unforced) => {
                ("snapshot snapshot-open", Ink::COPY)
            }
            _ if is_read => ("snapshot snapshot-read", Ink::COPY.strong()),
            _ => ("snapshot", Ink::COPY),
        };
        let key = format!(
            "snapshot/{}{}",
            file.zxid,
            if place == SnapshotPlace::Staged {
                "/staged"
            } else {
                ""
            }
        );
        let (id, sure) = (
            subject.id_of(&file.name),
            self.axis.x_after(file.zxid).min(bar.right()),
        );
        let mark = self.plain(&key, (Layer::Card, bar), class);
        mark.data = Some(("snapshot", id.clone(), state));
        mark.zxids = Some(
            crate::stage::words::range((file.zxid, file.fuzzy_to.unwrap_or(file.zxid)))
                .english(zablab_store::phrase::Notation::Page),
        );
        self.point_at(id.trim_suffix(".tmp"), bar);
        if place == SnapshotPlace::OnDisk && sure > self.axis.left {
            let below_tape = self.heights.tape.bottom() + 4.0;
            self.line(
                &format!("{key}/guide"),
                (point(sure, below_tape), point(sure, bar.y)),
                "storage-guide",
            );
        }
        let y = bar.bottom() - 11.0;
        if bar.right() - sure > 1.0 && place != SnapshotPlace::Deleted {
            let range = area(
                sure,
                bar.y + 1.0,
                bar.right() - sure - 1.0,
                bar.height - 2.0,
            );
            self.plain(
                &format!("{key}/fuzzy"),
                (Layer::Record, range),
                "storage-fuzzy",
            );
            let texts = [
                lang.pick("fuzzy range", "模糊区间"),
                lang.pick("fuzzy", "模糊"),
            ];
            self.text(
                &format!("{key}/range"),
                (sure + 2.0..bar.right() - 2.0, y, TextAnchor::Middle),
                &texts,
                Ink(true, "hue-copy text-hue text-on-paper"),
            );
        }
        if let Some(tree) = file
            .tree
            .as_ref()
            .filter(|_| is_open && subject.shows_data())
        {
            self.draw_contents((file, tree), &key, bar);
        }
        let short = say!(lang, "snapshot {it}", "快照 {it}"; it = self.zxid(file.zxid));
        let both = |name: &str| match remark {
            "" => name.to_owned(),
            _ => say!(lang, "{name}, {remark}", "{name}，{remark}"; name, remark),
        };
        let (name_key, outside) = (
            format!("{key}/name"),
            (bar.right() + 8.0..f32::MAX, y, TextAnchor::Start),
        );
        let inside = (bar.x + 8.0..sure - 4.0, y, TextAnchor::Start);
        let is_harmless = state == "whole";
        let plain = |name: &str| {
            if is_harmless {
                name.to_owned()
            } else {
                String::new()
            }
        };
        let name = (self.text(&name_key, inside.clone(), &[both(&file.name)], ink))
            .or_else(|| {
                self.note(
                    &name_key,
                    outside.clone(),
                    &[both(&file.name), plain(&file.name)],
                    ink,
                )
            })
            .or_else(|| {
                self.text(
                    &name_key,
                    inside.clone(),
                    &[&both(&short), &plain(&short), remark],
                    ink,
                )
            })
            .or_else(|| self.note(&name_key, outside, &[&both(&short), remark], ink));
        if file.zxid.counter() > 0 && place != SnapshotPlace::Deleted {
            self.text(
                &format!("{key}/zxid"),
                (
                    name.map(Area::right)
                        .filter(|it| *it < sure)
                        .unwrap_or(bar.x)
                        + 9.0..sure - 8.0,
                    y,
                    TextAnchor::End,
                ),
                &[self.zxid(file.zxid)],
                ink.strong(),
            );
        }
        if place == SnapshotPlace::OnDisk {
            self.file_menu(&file.name, name.unwrap_or(bar));
        }
        name.map_or(0.0, Area::right).max(bar.right())
    }

    fn draw_contents(&mut self, (file, tree): (&SnapshotFile, &DataTree), key: &str, bar: Area) {
        let (subject, lang) = (self.subject, self.lang);
        let fuzzy = subject.fuzzy_records(file);
        // A snapshot that is still being written may yet reach a znode that it lacks.
        let is_missed = |it: &Write| {
            !it.is_in(tree)
                && (file.state != SnapshotState::Writing || tree.node(it.path).is_some())
        };
        let missed = Vec::from_iter(Write::all(&fuzzy).filter(is_missed).take(ZNODES_MAX));
        let mut paths = Vec::from_iter(
            Write::all(&fuzzy)
                .take(ZNODES_MAX)
                .map(|it| Arc::<str>::from(it.path)),
        );
        paths.extend(
            subject
                .story()
                .mentioned_at(subject.scene.steps)
                .iter()
                .cloned(),
        );
        paths.extend(
            subject
                .scene
                .paths
                .iter()
                .cloned()
                .chain(paths_below(tree, "/").take(ZNODES_MAX)),
        );
        let (mut drawn, row) = (
            Vec::<Arc<str>>::new(),
            area(bar.x + 4.0, bar.y + 5.0, bar.width - 8.0, 22.0),
        );
        let mut holes = subject.explains().then_some(&missed);
        for (nth, path) in paths.iter().enumerate() {
            // The holes matter more than the znodes that no write of the fuzzy range concerns.
            if nth >= fuzzy.len().min(ZNODES_MAX) {
                holes
                    .take()
                    .into_iter()
                    .flatten()
                    .for_each(|it| self.draw_hole(it, file.zxid, key, row));
            }
            let Some(node) = tree
                .node(path)
                .filter(|_| !drawn.contains(path) && !path.starts_with("/zookeeper"))
            else {
                continue;
            };
            let (zxid, is_stale) = (node.stat.mzxid, missed.iter().any(|it| it.path == &**path));
            let (class, ink, state) = match () {
                () if subject.explains() && is_stale => ("znode znode-stale", Ink::STRONG, "stale"),
                () if subject.explains() && zxid > file.zxid => {
                    ("znode znode-ahead", Ink::STRONG, "ahead")
                }
                () => ("znode znode-in-snapshot", Ink::PLAIN, ""),
            };
            let value = value_in(tree, path).unwrap_or_default();
            let ([long, short], room) =
                (words::znode(path, &value), self.room_below(zxid, file.zxid));
            let cut = self.font(ink).shortened(room, &short);
            let only_value = if zxid > file.zxid {
                value
            } else {
                String::new()
            };
            let words = self.words(&[long, short, only_value, cut], ink, room);
            let Some(place) = self
                .free_place((zxid, file.zxid), words.font.width(&words.text) + 11.0, row)
                .filter(|_| !words.text.is_empty())
            else {
                continue;
            };
            let (own, source) = (
                format!("{key}{path}"),
                self.area_of(&format!("znode{path}")),
            );
            let id = format!("{}{path}", subject.id_of(&file.name));
            let mark = self.tile(
                &own,
                (Layer::Token, place),
                (class, TileTrim::Plain),
                vec![words],
            );
            (mark.source, mark.data) = (
                source.filter(|_| file.state != SnapshotState::Whole),
                Some(("saved-znode", id.clone(), state)),
            );
            if zxid > file.zxid {
                self.tie(&own, zxid, place, "storage-tie");
            }
            let name = say!(
                lang,
                "Show the bytes of {path} in {file}",
                "查看 {file} 中 {path} 的字节";
                path, file = file.name
            );
            let upper = UpperBox::Bytes(file.name.clone(), PartOfFile::Znode(Arc::clone(path)));
            self.button(
                ("storage-item", id),
                name,
                place,
                StoragePress::Focus(subject.focus.showing(upper)),
            );
            drawn.push(Arc::clone(path));
        }
        holes
            .into_iter()
            .flatten()
            .for_each(|it| self.draw_hole(it, file.zxid, key, row));
        let count = match file.state {
            SnapshotState::Writing => paths_below(tree, "/").count(),
            _ => tree.len().saturating_sub(Database::new().tree.len()),
        };
        if let more @ 1.. = count.saturating_sub(drawn.len()) {
            let text = [format!("+{more}")];
            if let Some(place) = self.free_place(
                (Zxid::ZERO, file.zxid),
                self.font(Ink::COPY).width(&text[0]) + 2.0,
                row,
            ) {
                self.text(
                    &format!("{key}/more"),
                    (place.x..place.right(), row.center().y, TextAnchor::Middle),
                    &text,
                    Ink::COPY,
                );
            }
        }
    }

    fn draw_hole(&mut self, write: &Write<'_>, begins: Zxid, key: &str, row: Area) {
        let lang = self.lang;
        let data = write
            .body
            .data()
            .and_then(Option::as_deref)
            .and_then(value::as_text);
        let what = match data.filter(|it| (1..=12).contains(&it.chars().count())) {
            _ if write.deletes() => lang.pick("the delete", "删除"),
            value => value.unwrap_or(write.path),
        };
        let texts = [
            say!(lang, "missed {what}", "漏了 {what}"; what),
            lang.pick("missed", "漏了").to_owned(),
        ];
        let words = self.words(&texts, Ink::WARM, self.room_below(write.zxid, begins));
        let own = format!("{key}/missed/{}", write.zxid);
        let place = self.free_place(
            (write.zxid, begins),
            words.font.width(&words.text) + 11.0,
            row,
        );
        if let Some(place) = place.filter(|_| self.area_of(&own).is_none()) {
            let id = self.subject.id_of(&write.zxid.on_page().to_string());
            self.tile(
                &own,
                (Layer::Token, place),
                ("storage-hole", TileTrim::Plain),
                vec![words],
            )
            .data = Some(("missed", id, ""));
            self.tie(&own, write.zxid, place, "storage-tie storage-hole");
        }
    }

    /// The width for a text below a record. In the fuzzy range, the next record needs its own.
    fn room_below(&self, zxid: Zxid, begins: Zxid) -> f32 {
        let own = self.axis.span_of(zxid).filter(|_| zxid > begins);
        own.map_or(160.0, |it| (it.end - it.start - 15.0).clamp(48.0, 160.0))
    }

    /// Joins a znode in the fuzzy range to its record.
    fn tie(&mut self, key: &str, zxid: Zxid, place: Area, class: &'static str) {
        if let Some(span) = self.axis.span_of(zxid) {
            let top = point(
                (span.start + span.end) / 2.0,
                self.heights.tape.bottom() + 3.0,
            );
            let foot = point(within(top.x, place.x + 8.0, place.right() - 8.0), place.y);
            self.line(&format!("{key}/tie"), (top, foot), class);
        }
    }

    /// The free place in `row` that is nearest to a record, on the same side of the zxid at which
    /// the fuzzy range begins.
    fn free_place(&self, (zxid, begins): (Zxid, Zxid), width: f32, row: Area) -> Option<Area> {
        let edge = self.axis.x_after(begins);
        let side = if zxid > begins {
            edge + 2.0..row.right()
        } else {
            row.x..edge.min(row.right()) - 2.0
        };
        let wanted = self
            .axis
            .span_of(zxid)
            .map_or(side.start, |it| (it.start + it.end - width) / 2.0);
        let others = self.taken.iter().filter(|it| it.overlaps(row));
        let beside = others
            .clone()
            .flat_map(|it| [it.x - width - 4.0, it.right() + 4.0]);
        let places = [wanted.min(side.end - width).max(side.start)]
            .into_iter()
            .chain(beside);
        let is_free = |it: &Area| {
            it.x >= side.start
                && it.right() <= side.end + 0.1
                && !others
                    .clone()
                    .any(|other| other.overlaps(it.inset(-3.0, 0.0)))
        };
        // Below another record, a znode would mislead.
        let own = self.axis.cells.iter().find(|it| {
            self.axis
                .rank_of(zxid)
                .is_some_and(|rank| it.ranks.contains(&rank))
        });
        let is_near =
            |it: &Area| own.is_none_or(|cell| it.x < cell.x + cell.width && cell.x < it.right());
        places
            .map(|x| area(x, row.y, width, row.height))
            .filter(is_near)
            .filter(is_free)
            .min_by_key(|it| (it.x - wanted).abs() as u32)
    }
}
