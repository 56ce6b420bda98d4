//! Lays out the vault as one more column with the disks' rows.
//!
//! ```text
//!   ┌──────────────── vault ────────────────┐
//!   │            e1·6  /limit: 150 │ Monday │   each backup of the open chain has a band
//!   │            e1·5  /db: db-b   │ Sunday │
//!   │ snapshot   e1·1–4            │ full   │
//!   │ [ Friday ]  [ Saturday ]              │   the other backups are tabs
//! ```
//!
//! A narrow vault has only the bands. Backups whose records share a row share a band too.

use super::geometry::{Area, area, within};
use super::needs::VaultRole;
use super::outline::Outline;
use super::plan::{Metrics, StagePlan};
use super::rows::Rows;
use crate::stage::draw::TextBox;
use crate::stage::facts::scene::Scene;
use crate::stage::facts::vault::{BackupFacts, BackupStatus};

/// The least width at which the vault draws its records, and its greatest width.
const OPEN: (f32, f32) = (170.0, 396.0);
/// The least width at which a snapshot in the vault lists its znodes.
const LISTS_FROM: f32 = 360.0;
/// The width that each server keeps if the vault is the subject, and if it is not.
const SERVER: (f32, f32) = (20.0, 136.0);
const PADDING: f32 = 6.0;

/// The width of the vault with its records, or `None` if the servers need that room more.
pub(super) fn width(
    role: VaultRole,
    outline: &Outline,
    (whole, left): (f32, f32),
    m: &Metrics,
) -> Option<f32> {
    let wanted = within(whole * 0.43, 232.0, OPEN.1);
    // A partition opens up to two gaps between the servers, and each site has a frame.
    let gaps = (m.gap + 10.0)
        * outline
            .sites
            .len()
            .max(2 * usize::from(outline.has_partitions)) as f32;
    let beside = |server: f32| whole - left - gaps - (server + m.gap) * outline.order.len() as f32;
    match role {
        VaultRole::Empty => None,
        VaultRole::Bystander => (beside(SERVER.1) >= wanted).then_some(wanted),
        VaultRole::Subject => Some(wanted.min(beside(SERVER.0))).filter(|it| *it >= OPEN.0),
    }
}

/// The parts of the vault. Each column is its left edge and its width.
#[derive(Clone, Copy, Debug)]
pub(crate) struct VaultColumns {
    pub(crate) whole: Area,
    pub(crate) inner: (f32, f32),
    pub(crate) snapshot: (f32, f32),
    pub(crate) records: (f32, f32),
    pub(crate) names: (f32, f32),
    /// Whether the snapshot and the records are drawn.
    pub(crate) is_open: bool,
}

impl VaultColumns {
    pub(crate) fn of(plan: &StagePlan) -> Self {
        let m = &plan.metrics;
        let top = plan.disk_top + m.rim + 3.0 - (TextBox::height(1, m) + 2.0);
        let whole = area(
            plan.width - plan.side - 1.0,
            top,
            plan.side,
            plan.disk_bottom + m.rim - top,
        );
        let (left, room) = (whole.x + PADDING, whole.width - 2.0 * PADDING);
        let is_open = plan.side >= OPEN.0;
        let snapshot = if plan.side >= LISTS_FROM { 106.0 } else { 21.0 };
        let names = if is_open {
            within(room * 0.325, 60.0, 112.0)
        } else {
            room
        };
        let records = left + snapshot + 5.0;
        Self {
            whole,
            inner: (left, room),
            snapshot: (left + 2.0, snapshot),
            records: (records, left + room - names - records),
            names: (left + room - names, names),
            is_open,
        }
    }
}

/// One or more consecutive backups of the open chain, with their first and last row.
pub(crate) struct Band<'a> {
    pub(crate) backups: Vec<&'a BackupFacts>,
    pub(crate) rows: (usize, usize),
}

/// The bands from the bottom. An increment without records has one only while it is being copied.
pub(crate) fn bands<'a>(scene: &'a Scene, rows: &Rows, plan: &StagePlan) -> Vec<Band<'a>> {
    let mut bands: Vec<Band<'a>> = Vec::new();
    for backup in scene.chained() {
        let free = bands.last().map_or(0, |it| it.rows.1 + 1);
        let first = backup
            .contents
            .zxids
            .first()
            .map(|it| rows.row_in_chain(it));
        let mut top = rows.row_in_chain(backup.top());
        if backup.aim() > backup.top() {
            top = top.max(rows.row_of(backup.aim()).unwrap_or(0));
        }
        if Some(backup.top()) == backup.follows {
            if !matches!(backup.status, BackupStatus::Copying(_)) || free >= plan.rows {
                continue;
            }
            top = top.max(free);
        }
        match bands.last_mut() {
            Some(below) if first.unwrap_or(top) < free => {
                below.backups.push(backup);
                below.rows.1 = below.rows.1.max(top);
            }
            _ => {
                let bottom = first
                    .filter(|_| backup.parent.is_some() && free == 0)
                    .unwrap_or(free);
                bands.push(Band {
                    backups: vec![backup],
                    rows: (bottom, top.max(bottom)),
                });
            }
        }
    }
    bands
}
