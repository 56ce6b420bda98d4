//! Divides the height of a picture between the network, the memories and the logs.

use super::geometry::within;
use super::needs::Needs;
use super::outline::Outline;
use super::plan::Metrics;

/// How far the memory box may shrink below its minimum height, to make room for member lists, sites or a gap in a log.
const MEMORY_FOR_LISTS: f32 = 12.0;

/// The fixed places in the memory of a sandbox, from the top: the role, each znode, the title of
/// a tally, its slots, and the records that are not fsynced.
pub(crate) const ROLE: f32 = 39.0;
pub(crate) const ZNODE: f32 = 21.0;
const TITLE: f32 = 17.0;
const SLOTS: f32 = 19.0;
const TRAY: f32 = 24.0;

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Heights {
    pub(super) network: f32,
    pub(super) memory: f32,
    pub(super) rows: usize,
    pub(super) row: f32,
    /// How much more height the least picture needs.
    pub(super) lacking: f32,
    pub(super) znode_rows: Option<usize>,
}

/// What a sandbox does with more height than its least.
#[derive(Clone, Copy)]
enum Growth {
    Title,
    /// Moves the wires this much further apart.
    Wires(f32),
    Row,
    Znode,
}

impl Heights {
    /// A lesson begins with all that it could use, and gives up the least important part first.
    pub(super) fn of_lesson(
        height: f32,
        (outline, parts): (&Outline, Needs),
        m: &Metrics,
        (wants_client_lane, compact_memory): (bool, Option<f32>),
    ) -> Self {
        let (mut lanes, mut own_lane, mut rows) = (
            if parts.wires { outline.lanes } else { 0 },
            usize::from(wants_client_lane),
            outline.rows,
        );
        let mut memory = m.memory.0;
        let least_memory = memory.min(m.token / 2.0 + m.either(120.0, 66.0));
        let last_memory = match () {
            () if let Some(least) = compact_memory => least,
            () if outline.has_lists || !outline.sites.is_empty() || outline.least_rows > 2 => {
                least_memory - MEMORY_FOR_LISTS
            }
            () => least_memory,
        };
        let free = |lanes: usize| height - lanes as f32 * m.lane;
        if free(lanes + own_lane) < memory + rows as f32 * m.row.0 {
            lanes = lanes.min(2);
        }
        if lanes > 1 && free(lanes + own_lane) < memory + rows as f32 * (m.row.0 + 10.0) {
            own_lane = 0;
        }
        let prefers_rows = outline.has_vault && !outline.story.focus.elections;
        if prefers_rows && free(lanes + own_lane) < memory + rows as f32 * m.row.0 {
            (lanes, own_lane) = (lanes.min(1), 0);
        }
        while free(lanes + own_lane) < memory + rows as f32 * m.row.0 {
            match () {
                () if rows > 4 => rows -= 1,
                () if lanes + own_lane > 2 => own_lane = 0,
                () if lanes > 1 && !(outline.has_exchanges && rows <= 3) => {
                    (lanes, own_lane) = (1, 0)
                }
                () if rows > parts.rows.max(3) => rows -= 1,
                () if memory > least_memory
                    && !outline.has_comparisons
                    && !outline.has_joint_counts =>
                {
                    memory = least_memory
                }
                () if own_lane > 0 => own_lane = 0,
                () if lanes > 1 => lanes = 1,
                () if memory > least_memory => memory = least_memory,
                () if rows > parts.rows => rows -= 1,
                () if memory > last_memory => memory = last_memory,
                () => break,
            }
        }
        let free = free(lanes + own_lane);
        let lacking = memory + rows as f32 * m.row.0 - free;
        let row = within((free - m.memory.1 * 0.9) / rows as f32, m.row.0, m.row.1);
        let memory = (free - row * rows as f32).min(m.memory.1);
        Self {
            network: (lanes + own_lane) as f32 * m.lane,
            memory,
            rows,
            row,
            lacking,
            znode_rows: None,
        }
    }

    /// Nobody knows what a sandbox will show, so this does not depend on its writes or elections.
    pub(super) fn of_sandbox(height: f32, outline: &Outline, m: &Metrics) -> Self {
        use Growth::{Row, Title, Wires, Znode};
        let gaps = outline.order.len().min(6) as f32;
        let mut own = Self {
            network: m.lane + gaps * 2.0,
            memory: ROLE + ZNODE + SLOTS + TRAY,
            rows: 2,
            row: m.row.0,
            ..Self::default()
        };
        own.lacking = own.network + own.memory + 2.0 * own.row - height;
        let (mut free, mut znodes) = (-own.lacking, 1);
        let first: &[Growth] = match outline.has_backups {
            true => &[Row, Row, Title, Wires(4.0)],
            false => &[Title, Row, Wires(7.0), Row, Znode],
        };
        for growth in first
            .iter()
            .copied()
            .chain([Wires(3.0), Znode, Row, Wires(5.0), Znode, Row])
        {
            let cost = match growth {
                Title => TITLE,
                Wires(more) => within(free, 0.0, more * gaps),
                Row if own.rows < outline.rows => own.row,
                Znode => ZNODE,
                Row => continue,
            };
            match growth {
                _ if cost > free => continue,
                Title => own.memory += cost,
                Wires(_) => own.network += cost,
                Row => own.rows += 1,
                Znode => (own.memory, znodes) = (own.memory + cost, znodes + 1),
            }
            free -= cost;
        }
        own.row = within(own.row + free / own.rows as f32, m.row.0, m.row.1);
        Self {
            znode_rows: Some(znodes),
            ..own
        }
    }
}
