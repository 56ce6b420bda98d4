//! Assigns log records to rows. The n-th record of every server's log is drawn in the same row. In this example each column is
//! the log of one server, with the newest record on top. `e2·1` is the zxid with epoch 2 and counter 1.
//!
//! ```text
//!   e2·1     e2·1     e1·6      two histories diverge, and their records share a row
//!   e1·5     e1·5     e1·5      a write that the lesson is about keeps a row of its own
//!   …e1·4    …e1·4    …e1·4     older committed records are merged into one range
//! ```
//!
//! A record's *height* is its position in the log, counted from the bottom. Only a few rows fit, so neighbouring heights are
//! merged into one row, the least important first. Heights at which the servers differ are merged last, so that a longer log is
//! drawn taller.

use super::outline::Outline;
use crate::facts::servers::ranges::ZxidRanges;
use crate::stage::facts::scene::Scene;
use crate::stage::facts::state::{RecordLook, Server, ServerWrite};
use crate::stage::story::Which;
use zablab_store::base::Order;
use zablab_store::model::Zxid;

/// The maximum number of log rows. More would be hard to read at a glance.
pub(crate) const ROWS_MAX: usize = 6;

/// Weights for how important it is that a log position (height) keeps its own row. Lower weights are merged first.
const HIGHLIGHTED: u32 = 200;
const DAMAGED: u32 = 150;
const NAMED: u32 = 70;
const UNUSUAL: u32 = 60;
const TOUCHED: u32 = 50;
const NEW: u32 = 30;
const NEW_SESSION: u32 = 15;
/// An old record that no snapshot holds, and that a backup will therefore have to carry.
const ONLY_LOGGED: u32 = 4;
/// The extra cost of merging two rows if their records are not on the same set of servers.
const BOUNDARY: u32 = 80;
/// The cost of merging across a restore point, whose line must not run through a row.
const RESTORE_POINT: u32 = 600;

/// The rows of one scene, from the bottom.
#[derive(Clone, Debug)]
pub(crate) struct Rows {
    /// Every zxid that some server has, ascending, with its position in the log (height).
    heights: Vec<(Zxid, usize)>,
    rows: Vec<LayoutRow>,
    /// The row of each write that the lesson is about, or `None` if the write has no row.
    pub(crate) named: Vec<Option<usize>>,
    /// Whether some log lacks a write that the lesson is about, but has records before and after that write.
    pub(crate) has_gap: bool,
    /// Whether a highlighted or damaged write, or the point at which two logs begin to differ, lies inside a merged row.
    pub(crate) hides_difference: bool,
}

#[derive(Clone, Copy, Debug)]
struct LayoutRow {
    /// The highest log position (height) that this row covers.
    top: usize,
    weight: u32,
    /// Two bit sets of servers: those that have the row's lowest record, and those that have its highest record.
    holders: (u32, u32),
    /// Whether this row holds the last write of a snapshot.
    ends_snapshot: bool,
    /// Whether it holds the last write that a restore keeps.
    ends_restore: bool,
}

impl Rows {
    pub(crate) fn of(scene: &Scene, outline: &Outline, most: usize) -> Self {
        let logs: Vec<Vec<&ServerWrite>> = scene
            .servers()
            .map(|(server, it)| scene.log(server, it))
            .collect();
        let mut rows = Self {
            heights: heights(scene, &logs, outline),
            rows: Vec::new(),
            named: Vec::new(),
            has_gap: false,
            hides_difference: false,
        };
        let top = rows
            .heights
            .iter()
            .map(|(_, height)| height + 1)
            .max()
            .unwrap_or(0);
        rows.rows = (0..top).map(LayoutRow::at).collect();
        for (place, ((server, _), log)) in scene.servers().zip(&logs).enumerate() {
            rows.weigh(scene, outline, (server, log), 1 << place);
        }
        if let Some(height) = (scene.restore.as_ref()).and_then(|it| rows.height_of(it.point)) {
            rows.rows[height].ends_restore = true;
        }
        let named = rows.place_named(scene, outline);
        rows.has_gap = named.iter().flatten().any(|it| rows.is_skipped(*it));
        rows.join(most);
        rows.named = named.into_iter().map(|it| Some(rows.row_at(it?))).collect();
        rows
    }

    pub(crate) fn len(&self) -> usize {
        self.rows.len()
    }

    /// The row of `zxid`. If no server has that zxid, the row of the newest earlier zxid that some server has.
    pub(crate) fn row_of(&self, zxid: Zxid) -> Option<usize> {
        Some(self.row_at(self.height_of(zxid)?))
    }

    /// The number of rows that the records up to `zxid` fill. If the last of these rows also has later records, it counts as
    /// half.
    pub(crate) fn reach_of(&self, zxid: Zxid) -> f32 {
        self.height_of(zxid).map_or(0.0, |height| {
            let row = self.row_at(height);
            row as f32
                + if self.rows[row].top == height {
                    1.0
                } else {
                    0.5
                }
        })
    }

    /// Whether a row shows a single log position, rather than a merged range.
    pub(crate) fn is_single(&self, row: usize) -> bool {
        self.rows[row].top
            == row
                .checked_sub(1)
                .map_or(0, |below| self.rows[below].top + 1)
    }

    /// Cuts the ranges of one server into pieces that each lie in one row.
    pub(crate) fn pieces(&self, ranges: &ZxidRanges) -> Vec<(usize, (Zxid, Zxid))> {
        let mut pieces = Vec::new();
        for &(mut first, last) in ranges.all() {
            for &(zxid, height) in &self.heights {
                if first <= zxid && zxid <= last {
                    pieces.push((self.row_at(height), (first, zxid)));
                    first = Zxid(zxid.0.saturating_add(1));
                }
            }
        }
        pieces
    }

    fn height_of(&self, zxid: Zxid) -> Option<usize> {
        let up_to = self.heights.partition_point(|(it, _)| *it <= zxid);
        Some(self.heights[up_to.checked_sub(1)?].1)
    }

    fn row_at(&self, height: usize) -> usize {
        self.rows.partition_point(|row| row.top < height)
    }

    /// Whether some server has records directly below and above this log position (`height`), but none at it. Only valid
    /// before rows are merged.
    fn is_skipped(&self, height: usize) -> bool {
        let holders = |at: usize| self.rows.get(at).map_or(0, |it| it.holders.0);
        height > 0 && holders(height - 1) & holders(height + 1) & !holders(height) != 0
    }

    fn weigh(
        &mut self,
        scene: &Scene,
        outline: &Outline,
        (server, log): (&Server, &[&ServerWrite]),
        bit: u32,
    ) {
        for &(zxid, height) in &self.heights {
            if server.older_zxids.contains((zxid, zxid)) {
                let row = &mut self.rows[height];
                row.holders = (row.holders.0 | bit, row.holders.1 | bit);
            }
        }
        let snapshot = server.in_snapshot.last().filter(|_| outline.has_snapshots);
        if let Some(height) = snapshot.and_then(|it| self.height_of(it)) {
            self.rows[height].ends_snapshot = true;
        }
        let saved = scene
            .state
            .servers
            .iter()
            .filter_map(|it| it.snapshot)
            .max();
        for held in log {
            let Some(height) = self.height_of(held.zxid) else {
                continue;
            };
            let is_rival = self
                .heights
                .iter()
                .any(|(it, at)| *at == height && *it != held.zxid);
            let is_session = held
                .record
                .as_ref()
                .is_some_and(|it| it.txn.body.is_of_session());
            let weight = match held.look {
                RecordLook::Torn | RecordLook::Corrupt => DAMAGED,
                _ if is_rival => UNUSUAL,
                RecordLook::Volatile | RecordLook::Durable if held.zxid > outline.settled => {
                    UNUSUAL
                }
                look if look > RecordLook::InSnapshot => UNUSUAL,
                _ if held.zxid <= outline.settled => {
                    ONLY_LOGGED
                        * u32::from(outline.has_vault && !is_session && Some(held.zxid) > saved)
                }
                _ if is_session => NEW_SESSION,
                _ if scene.touched.contains(&held.zxid) => TOUCHED,
                _ => NEW,
            };
            let row = &mut self.rows[height];
            row.weight = row.weight.max(weight);
            row.holders = (row.holders.0 | bit, row.holders.1 | bit);
        }
    }

    /// Returns the log position (height) of each write that the lesson is about. A highlighted write that has no zxid yet gets an
    /// empty row on top.
    fn place_named(&mut self, scene: &Scene, outline: &Outline) -> Vec<Option<usize>> {
        let mut heights = Vec::new();
        for (write, zxid) in outline.story.writes.iter().zip(&scene.named_zxids) {
            let is_highlighted = write.highlighted.contains(&scene.steps);
            let is_to_come = match write.which {
                Which::Request(_) => true,
                Which::Zxid(zxid) => self.heights.last().is_none_or(|(newest, _)| *newest < zxid),
            };
            let height = match zxid {
                None if is_highlighted && is_to_come => {
                    self.rows.push(LayoutRow::at(self.rows.len()));
                    Some(self.rows.len() - 1)
                }
                _ => self
                    .heights
                    .iter()
                    .find(|(it, _)| Some(*it) == *zxid)
                    .map(|(_, height)| *height),
            };
            if let Some(row) = height.map(|it| &mut self.rows[it]) {
                let weight = match (is_highlighted, &write.which) {
                    (true, _) => HIGHLIGHTED,
                    (false, Which::Request(_)) => NAMED,
                    (false, Which::Zxid(_)) => 0,
                };
                row.weight = row.weight.max(weight);
            }
            heights.push(height);
        }
        heights
    }

    fn join(&mut self, most: usize) {
        let cost = |pair: &[LayoutRow]| {
            let is_boundary = pair[0].holders.1 != pair[1].holders.0;
            pair[0].weight.max(pair[1].weight)
                + pair[0].weight.min(pair[1].weight) / 8
                + BOUNDARY * u32::from(is_boundary)
                + TOUCHED * u32::from(pair[0].ends_snapshot)
                + RESTORE_POINT * u32::from(pair[0].ends_restore)
        };
        while let Some((cost, at)) = self.rows.windows(2).map(cost).zip(0..).min()
            && (cost == 0 || self.rows.len() > most)
        {
            self.hides_difference |= cost >= BOUNDARY;
            let (lower, upper) = (self.rows.remove(at), &mut self.rows[at]);
            upper.holders.0 = lower.holders.0;
            // A merged range gets a lower weight than a single record, so that it is merged again
            // first.
            upper.weight = upper
                .weight
                .max(lower.weight)
                .saturating_sub(4)
                .max(lower.weight.min(upper.weight) / 2);
        }
    }
}

impl LayoutRow {
    const fn at(top: usize) -> Self {
        Self {
            top,
            weight: 0,
            holders: (0, 0),
            ends_snapshot: false,
            ends_restore: false,
        }
    }
}

/// Computes the log position (height) of each zxid. A record is placed above its predecessor in every log that has it, and above
/// the earlier records of its epoch. It is also above an earlier restore point, or else it would
/// look restored.
fn heights(scene: &Scene, logs: &[Vec<&ServerWrite>], outline: &Outline) -> Vec<(Zxid, usize)> {
    let mut links: Vec<(Zxid, Option<Zxid>)> = Vec::new();
    for ((server, activity), log) in scene.servers().zip(logs) {
        let mut zxids: Vec<Zxid> = log.iter().map(|it| it.zxid).collect();
        let saved = server
            .in_snapshot
            .all()
            .iter()
            .filter(|_| outline.has_snapshots);
        for (first, last) in saved
            .chain(server.older_zxids.all())
            .chain(activity.older_given_up.all())
        {
            zxids.extend([first, last]);
        }
        // Where the log begins, or goes on after a gap, the part that only the snapshot holds ends.
        let starts = server
            .older_zxids
            .all()
            .iter()
            .map(|it| it.0)
            .chain(log.iter().map(|it| it.zxid));
        let ends = starts.map(|it| Zxid(it.0.saturating_sub(1)));
        zxids.extend(ends.filter(|it| server.in_snapshot.contains((*it, *it))));
        zxids.order();
        zxids.dedup();
        let before = |at: usize| Some(zxids[at.checked_sub(1)?]);
        links.extend((0..zxids.len()).map(|at| (zxids[at], before(at))));
    }
    let point = scene.restore.as_ref().map(|it| it.point);
    links.extend(point.filter(|it| it.counter() > 0).map(|it| (it, None)));
    let named = outline.story.writes.iter().zip(&scene.named_zxids);
    let highlighted = named.filter(|(it, _)| it.highlighted.contains(&scene.steps));
    for zxid in highlighted.filter_map(|(_, zxid)| *zxid) {
        links.push((zxid, None));
        // A write in the middle of a range only gets a row of its own if the range is also cut just before it.
        let before = Zxid(zxid.0.saturating_sub(1));
        let has_both = |it: &ZxidRanges| it.contains((before, zxid));
        if scene
            .servers()
            .any(|(it, _)| has_both(&it.older_zxids) || has_both(&it.in_snapshot))
        {
            links.push((before, None));
        }
    }
    links.order();
    let mut heights: Vec<(Zxid, usize)> = Vec::new();
    for same in links.chunk_by(|a, b| a.0 == b.0) {
        let zxid = same[0].0;
        let is_known = same.iter().any(|(_, before)| before.is_some());
        let precedes = |it: Zxid| {
            !is_known
                || it.epoch() == zxid.epoch()
                || same.contains(&(zxid, Some(it)))
                || point == Some(it)
        };
        let below = heights.iter().filter(|(it, _)| precedes(*it));
        heights.push((zxid, below.map(|(_, height)| height + 1).max().unwrap_or(0)));
    }
    heights
}
