//! Draws the head, which joins the tree to the tape, and the line that a replay takes.

use super::axis::SegmentKind;
use super::focus::{ReplayHead, ReplaySource, StoragePress};
use super::sheet::{Ink, Sheet};
use super::subject::Subject;
use super::znodes::Write;
use crate::Lang;
use crate::facts::servers::ranges::ZxidRanges;
use crate::stage::draw::{Shape, TileTrim};
use crate::stage::layout::geometry::{Area, area, point, within};
use crate::stage::marks::Layer;
use zablab_store::model::{TxnBody, Zxid};

/// How far back from the tree's last record a delete is still offered to be undone.
const UNDO_WITHIN: usize = 8;

impl Subject<'_> {
    /// The last place before a record at which the head can stop.
    pub(super) fn stop_before(&self, zxid: Zxid) -> Zxid {
        let stops = self.stops();
        let earlier = stops.all().iter().rfind(|it| it.0 < zxid);
        earlier.map_or(zxid, |it| it.1.min(Zxid(zxid.0 - 1)))
    }

    /// Puts the head before a recent delete of `path`, or of any znode that is still gone. Returns
    /// `None` unless the reader could restore the present ensemble to there.
    pub(super) fn before_delete(&self, path: Option<&str>) -> Option<StoragePress> {
        let is_idle = self.trial.is_none() && self.replay().is_none();
        let may_act = is_idle && self.shot.can_act && self.explains() && self.shows_data();
        let (head, tree) = self.head().zip(self.tree()).filter(|_| may_act)?;
        let records = self.records_after(Zxid(head.0 - UNDO_WITHIN as i64), UNDO_WITHIN);
        let delete = Write::all(&records).rfind(|it| {
            matches!(it.body, TxnBody::Delete { .. })
                && it.zxid <= head
                && path.is_none_or(|path| path == it.path)
                && tree.node(it.path).is_none()
        })?;
        let before = self.stop_before(delete.zxid);
        Some(StoragePress::Focus(self.focus.with_head(before)))
    }

    /// The label of the head during a replay.
    pub(super) fn head_label(&self, lang: Lang) -> Option<String> {
        let at = self.shot.outline.zxids().of(self.head()?);
        let is_at_start =
            self.replay().is_some_and(|it| it.reached <= it.from) && !self.is_replay_postponed();
        Some(match self.trial {
            None if self.replay().is_none() || !self.explains() => return None,
            _ if is_at_start => lang.pick("snapshot only", "只加载了快照").to_owned(),
            Some(_) => say!(lang, "stop after {at}", "停在 {at} 之后"; at),
            None => say!(lang, "replayed to {at}", "已重放到 {at}"; at),
        })
    }

    /// Where the head is, and what its last record did.
    fn head_in_words(&self, head: Zxid, lang: Lang) -> String {
        let at = self.shot.outline.zxids().of(head);
        let mut said = vec![
            self.head_label(lang)
                .unwrap_or_else(|| say!(lang, "after {at}", "{at} 之后"; at)),
        ];
        let last = self
            .records_after(Zxid(head.0 - 1), 1)
            .into_iter()
            .filter(|it| it.zxid() == head);
        said.extend(last.flat_map(|it| self.record_texts(&it, lang).into_iter().next()));
        for znode in self.znodes(4).iter().filter(|_| self.trial.is_some()) {
            said.extend(
                self.znode_note(znode, lang)
                    .first()
                    .map(|it| format!("{} {it}", znode.path)),
            );
        }
        said.join(lang.pick("; ", "；"))
    }
}

impl Sheet<'_> {
    /// Draws the handle. It comes before all else, because the other labels must give way to it.
    pub(super) fn draw_handle(&mut self) {
        let (subject, gap, stops) = (self.subject, self.heights.gap(), self.subject.stops());
        let can_move = self.has_controls && subject.explains() && stops.count() > 1;
        let Some(head) = subject.head().or(stops.last().filter(|_| can_move)) else {
            return;
        };
        let (x, arrows) = (self.axis.x_after(head), if can_move { 28.0 } else { 0.0 });
        // The head's line is drawn later, but a note in the gap must not cross it.
        self.solids.push(area(x - 2.0, gap.y, 4.0, gap.height));
        let words = self.words(
            &Vec::from_iter(subject.head_label(self.lang)),
            Ink::REVERSE,
            gap.width - 70.0,
        );
        let (width, y, class, arrow) = match &*words.text {
            "" if !can_move => return,
            "" => (40.0, gap.y, "storage-handle", "pen hue-slate"),
            text => (
                words.font.width(text) + 20.0 + arrows,
                gap.y + gap.height.max(26.0) / 2.0,
                "storage-handle-active",
                "pen hue-paper",
            ),
        };
        let center = point(
            within(x, width / 2.0 + 2.0, gap.right() - width / 2.0 - 1.0),
            y,
        );
        let handle = Area::around(
            center,
            width,
            if words.text.is_empty() { 18.0 } else { 24.0 },
        );
        let trim = if can_move {
            TileTrim::Arrows(arrow)
        } else {
            TileTrim::Plain
        };
        let id = head.on_page().to_string();
        self.tile("head", (Layer::Top, handle), (class, trim), vec![words])
            .data = Some(("head", id, ""));
        self.taken.push(handle);
        if can_move {
            self.controls.head = Some(self.slider(head, handle, &stops));
        }
    }

    fn slider(&self, head: Zxid, handle: Area, stops: &ZxidRanges) -> ReplayHead {
        let (subject, ranges) = (self.subject, stops.all());
        let (first, last) = (
            stops.first().unwrap_or_default(),
            stops.last().unwrap_or_default(),
        );
        let up_to = |zxid: Zxid| {
            ranges
                .iter()
                .rfind(|it| it.0 <= zxid)
                .map_or(first, |it| it.1.min(zxid))
        };
        let here = up_to(head);
        // Repeated presses lead past an obstacle, to where a later snapshot helps.
        let wanted = subject.focus.head.map_or(here, |it| it.max(here));
        let files = subject
            .disk
            .logs
            .iter()
            .map(|it| up_to(Zxid(it.zxid.0 - 1)));
        let ends =
            Vec::from_iter(files.chain(subject.disk.snapshots.iter().map(|it| up_to(it.zxid))));
        let mut stretches = Vec::new();
        let reachable = self.axis.segments.iter().filter(|it| {
            matches!(
                it.kind,
                SegmentKind::Stored(_)
                    | SegmentKind::Missing
                    | SegmentKind::Deleted
                    | SegmentKind::Lost(_)
            )
        });
        for segment in reachable {
            let cells = self
                .axis
                .cells
                .iter()
                .filter(|it| it.ranks.start < segment.end() && segment.rank < it.ranks.end);
            for own in cells.map(|it| ZxidRanges::of(segment.zxids_in(&it.ranks))) {
                let held = own.without(&own.without(stops));
                stretches.extend(
                    held.all()
                        .iter()
                        .map(|it| ((self.axis.x_after(it.0), self.axis.x_after(it.1)), *it)),
                );
            }
        }
        stretches.insert(
            0,
            (
                (self.axis.x_after(first), self.axis.x_after(first)),
                (first, first),
            ),
        );
        ReplayHead {
            handle,
            position: (
                stops.count() - 1 - stops.after(here).count(),
                stops.count() - 1,
            ),
            said: subject.head_in_words(head, self.lang),
            focus: subject.focus.clone(),
            by_key: [
                up_to(Zxid(here.0 - 1)),
                stops.after(wanted).first().unwrap_or(last),
                ends.iter()
                    .copied()
                    .filter(|it| *it < here)
                    .max()
                    .unwrap_or(first),
                ends.iter()
                    .copied()
                    .filter(|it| *it > wanted)
                    .min()
                    .unwrap_or(last),
                first,
                last,
            ],
            stretches,
        }
    }

    /// Draws the line from the tape to the tree. In a replay, it begins at the snapshot.
    pub(super) fn draw_head_line(&mut self) {
        let (subject, top) = (self.subject, self.heights.upper.bottom());
        let Some(x) = subject.head().map(|it| self.axis.x_after(it)) else {
            return;
        };
        let under_tape = self.heights.tape.bottom() + 3.0;
        let replay = subject
            .replay()
            .filter(|_| subject.explains() && !subject.is_replay_postponed());
        let start = replay.as_ref().and_then(|it| match &it.source {
            ReplaySource::Snapshot(_) => {
                let bar = self.area_of(&format!("snapshot/{}", it.from))?;
                Some((
                    point(self.axis.x_after(it.from), bar.y),
                    (under_tape + self.heights.snapshots_top()) / 2.0,
                ))
            }
            ReplaySource::Backup(name) => {
                let bar = self.area_of(&format!("backup/{name}"))?;
                Some((
                    point(self.axis.x_after(it.from), bar.center().y),
                    bar.bottom() + 0.5,
                ))
            }
        });
        self.solids.push(area(x - 2.0, top, 4.0, under_tape - top));
        let mut stroke = |key: &str, place: Area, class| {
            self.add(key, (Layer::Words, place), Shape::Line(class));
        };
        let Some((from, along)) = start else {
            return stroke(
                "head/line",
                area(x, top, 0.0, under_tape - top),
                "storage-head",
            );
        };
        stroke(
            "head/line",
            area(x, top + 4.0, 0.0, along - top - 4.0),
            "storage-replay",
        );
        stroke(
            "head/along",
            area(from.x, along, x - from.x, 0.0),
            "storage-replay",
        );
        stroke(
            "head/from",
            area(from.x, from.y, 0.0, along - from.y),
            "storage-replay",
        );
        stroke("head/left", area(x, top + 1.0, -6.0, 7.0), "storage-replay");
        stroke("head/right", area(x, top + 1.0, 6.0, 7.0), "storage-replay");
    }
}
