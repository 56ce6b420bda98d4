//! The motion of a move in the storage view. Data arrives first: records drop onto the tape, and
//! copies travel between the disk, the vault and the tree. Then the head and the tree follow.

use super::focus::ReplaySource;
use super::sheet::{Ink, Sheet};
use super::subject::Subject;
use super::znodes::Write;
use crate::stage::change::MarkChange;
use crate::stage::draw::TileTrim;
use crate::stage::facts::transfer::Cargo;
use crate::stage::layout::geometry::{Area, Point, Track, point};
use crate::stage::marks::{Entrance, Layer};
use crate::stage::timing::{CHANGE, HANDOVER};
use crate::stage::words;
use zablab_store::model::Zxid;

/// The times in milliseconds: for a record to drop, between two records, and for a copy to travel.
const DROP: f32 = 600.0;
const HEADWAY: f32 = 140.0;
const TRAVEL: f32 = 950.0;
/// Further records arrive together with the last of so many.
const DROPS_MAX: u64 = 4;

impl Subject<'_> {
    /// How many records the move appends.
    fn appended(&self) -> u64 {
        self.before()
            .map_or(0, |it| self.disk.zxids().without(&it.disk.zxids()).count())
    }

    /// What the move has added to a replay. It is `None` in the move that loads the snapshot.
    fn replayed(&self) -> Option<Option<(Zxid, Zxid)>> {
        let replay = self.replay().filter(|_| self.trial.is_none())?;
        let earlier = self
            .before()?
            .replay()
            .filter(|it| it.source == replay.source && it.reached <= replay.reached);
        match earlier.map_or(replay.from, |it| it.reached) {
            from if from < replay.reached => Some(Some((from, replay.reached))),
            _ => self.before()?.replay().is_none().then_some(None),
        }
    }

    /// The time at which all data has arrived.
    pub(super) fn arrival_ms(&self) -> f32 {
        match self.appended().min(DROPS_MAX) {
            _ if !self.scene.transfers.is_empty() || self.replayed().is_some() => TRAVEL - HANDOVER,
            0 => 0.0,
            records => DROP + HEADWAY * (records - 1) as f32,
        }
    }

    pub(super) fn motion_ms(&self) -> f32 {
        self.arrival_ms() + DROP.max(CHANGE) + HEADWAY
    }
}

impl Sheet<'_> {
    /// Whether the move has appended this record.
    pub(super) fn is_new(&self, zxid: Zxid) -> bool {
        let before = self.subject.before();
        before.is_some_and(|it| !it.disk.runs().any(|(_, run)| run.contains(zxid)))
            && self.subject.scene.transfers.is_empty()
    }

    /// From where and when a new record comes to its place.
    pub(super) fn arrival_of(&self, zxid: Zxid, place: Area) -> Option<(Area, f32)> {
        let stored = self.subject.disk.zxids();
        let later = stored.after(zxid).count();
        let earlier = self
            .subject
            .appended()
            .saturating_sub(later + 1)
            .min(DROPS_MAX - 1);
        let source = Area {
            y: self.heights.upper.bottom() - place.height / 2.0,
            ..place
        };
        (self.is_new(zxid) && stored.contains((zxid, zxid)))
            .then_some((source, HEADWAY * earlier as f32))
    }

    /// Adds the copies that are seen only on their way.
    pub(super) fn draw_copies(&mut self) {
        let (subject, lang) = (self.subject, self.lang);
        let (snapshot, tree) = (lang.pick("snapshot", "快照"), self.heights.upper.center());
        let middle = |sheet: &Self, (first, last): (Zxid, Zxid), y: f32| {
            let left = sheet
                .axis
                .span_of(first)
                .map_or(sheet.axis.left, |it| it.start);
            point((left + sheet.axis.x_after(last)) / 2.0, y)
        };
        let (zxids, on_tape) = (subject.shot.outline.zxids(), self.heights.tape.center().y);
        let in_snapshots = self.heights.snapshots_top() + 11.0;
        for (nth, transfer) in subject.scene.transfers.iter().enumerate() {
            let bar = self.area_of(&format!("backup/{}", transfer.backup));
            let (Some(bar), Some(backup)) = (bar, subject.scene.state.vault.get(&transfer.backup))
            else {
                continue;
            };
            let (y, saved) = (bar.center().y, (Zxid::ZERO, backup.contents.snapshot_end));
            let is_own = transfer.server == subject.server.id;
            let tab = self
                .area_of(&format!("{}/token", transfer.server))
                .map_or(tree, Area::center);
            let on_server = |own: Point| if is_own { own } else { tab };
            let in_vault = middle(self, saved, y);
            let way = match transfer.cargo {
                Cargo::Tree => Some((on_server(tree), in_vault)),
                Cargo::TreeBack => Some((in_vault, on_server(tree))),
                Cargo::Restored => Some((tree, on_server(point(in_vault.x, in_snapshots)))),
                Cargo::FilesBack => Some((in_vault, on_server(point(in_vault.x, in_snapshots)))),
                _ => transfer
                    .has_snapshot
                    .then(|| (on_server(point(in_vault.x, in_snapshots)), in_vault)),
            };
            way.into_iter()
                .for_each(|it| self.carry(&format!("copy/{nth}"), snapshot, it));
            let records = if transfer.cargo == Cargo::FilesBack {
                &backup.contents.zxids
            } else {
                &transfer.records
            };
            let records = records.after(backup.contents.snapshot_end);
            if let Some(range) = records.first().zip(records.last()) {
                let (disk, vault) = (
                    on_server(middle(self, range, on_tape)),
                    middle(self, range, y),
                );
                let way = if transfer.is_back() {
                    (vault, disk)
                } else {
                    (disk, vault)
                };
                self.carry(
                    &format!("copy/{nth}/log"),
                    &words::range(range).english(zxids),
                    way,
                );
            }
        }
        let (Some(replayed), Some(replay)) = (subject.replayed(), subject.replay()) else {
            return;
        };
        let row = |key: String| self.area_of(&key).map(|it| it.center().y);
        let (snapshot_y, records_y) = match &replay.source {
            ReplaySource::Snapshot(_) => (row(format!("snapshot/{}", replay.from)), Some(on_tape)),
            ReplaySource::Backup(name) => {
                (row(format!("backup/{name}")), row(format!("backup/{name}")))
            }
        };
        let Some((from, last)) = replayed else {
            let start = middle(
                self,
                (Zxid::ZERO, replay.from),
                snapshot_y.unwrap_or(on_tape),
            );
            return self.carry("copy/replay", snapshot, (start, tree));
        };
        let records = subject.records_after(from, 2);
        let range = (records.first().map_or(last, |it| it.zxid()), last);
        let written = Write::all(&records).next().filter(|_| range.0 == last);
        let goal = written
            .and_then(|it| self.area_of(&format!("znode{}", it.path)))
            .map_or(tree, Area::center);
        let start = middle(self, range, records_y.unwrap_or(on_tape));
        self.carry(
            "copy/replay",
            &words::range(range).english(zxids),
            (start, goal),
        );
    }

    fn carry(&mut self, key: &str, text: &str, (from, to): (Point, Point)) {
        let words = self.words(&[text], Ink::REVERSE, f32::MAX);
        let place = Area::around(to, words.font.width(text) + 16.0, 22.0);
        let gap = self.heights.gap().center().y;
        let crosses_gap = (from.y - gap) * (to.y - gap) < 0.0;
        let track = Track::along(
            from,
            if crosses_gap {
                gap
            } else {
                (from.y + to.y) / 2.0
            },
            to,
        );
        let mark = self.tile(
            key,
            (Layer::Message, place),
            ("record record-active", TileTrim::Plain),
            vec![words],
        );
        (mark.entrance, mark.delay) = (Entrance::Carried(track, 0.0), 0.0);
    }
}

/// Gives each change its time.
pub(super) fn schedule(changes: &mut [MarkChange]) {
    for change in changes.iter_mut().filter(|it| it.differs()) {
        let Some(mark) = change
            .to
            .as_ref()
            .or(change.from.as_ref())
            .map(|it| &it.mark)
        else {
            continue;
        };
        change.source = mark.source.filter(|_| change.from.is_none());
        change.start = if change.to.is_some() { mark.delay } else { 0.0 };
        change.length = match change.source {
            _ if mark.is_travelling() => TRAVEL,
            Some(_) => DROP,
            None => CHANGE,
        };
    }
}
