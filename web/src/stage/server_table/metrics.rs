//! The sizes shared by the parts of the server table.

use zablab_view::strip::Strip;

use super::cell::CellBox;
use crate::widgets::context::Layout;

/// Sizes in pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct TableMetrics {
    /// Width of a log cell.
    pub(crate) cell: u32,
    /// Height of a log cell.
    pub(crate) cell_h: u32,
    /// The distance from one cell to the next.
    pub(crate) pitch: u32,
    /// Log columns that fit.
    pub(crate) slots: usize,
    /// Size of a server's icon.
    pub(crate) token: u32,
    /// The number of text lines beside a server's icon.
    pub(crate) lines: usize,
    /// Whether there is room for labels beside the messages in flight.
    pub(crate) labels: bool,
    /// Height of the bracket of a snapshot.
    pub(crate) span: u32,
    /// Whether there is room for a snapshot's label.
    pub(crate) span_label: bool,
    /// How far cells are shifted below the middle of their row.
    pub(crate) drop: u32,
    /// Width of the cell that stands for a collapsed range of log columns.
    pub(crate) range: u32,
}

impl TableMetrics {
    /// The sizes for a layout, a window and a number of servers.
    pub(crate) fn of(layout: Layout, width: u32, servers: usize) -> Self {
        let many = servers > 5;
        let roomy = Self {
            cell: 36,
            cell_h: 26,
            pitch: 42,
            slots: if width < 1424 { 7 } else { 8 },
            token: if many { 36 } else { 52 },
            lines: if many { 1 } else { 3 },
            labels: true,
            span: if many { 3 } else { 5 },
            span_label: !many,
            drop: 0,
            range: 84,
        };
        match layout {
            Layout::Widescreen if many => Self {
                cell_h: 22,
                ..roomy
            },
            Layout::Widescreen => roomy,
            Layout::Embed => Self {
                cell: 33,
                cell_h: if many { 18 } else { 26 },
                pitch: 38,
                range: 76,
                slots: 7,
                token: if many { 24 } else { 42 },
                lines: if many { 1 } else { 2 },
                labels: !many,
                span: if many { 2 } else { 4 },
                ..roomy
            },
            Layout::Phone => Self {
                cell: 26,
                cell_h: if many { 18 } else { 22 },
                pitch: 31,
                range: 62,
                slots: 7,
                token: if many { 34 } else { 42 },
                lines: 2,
                labels: false,
                span: 3,
                span_label: false,
                drop: if many { 10 } else { 9 },
            },
        }
    }

    /// The class that gives columns their width.
    pub(crate) const fn pitch_class(self) -> &'static str {
        match self.pitch {
            31 => "p31",
            38 => "p38",
            _ => "p42",
        }
    }

    /// The total width in pixels of the area for log columns.
    pub(crate) const fn log_width(self) -> u32 {
        self.pitch * self.slots as u32
    }

    /// The horizontal centre of the log column at `index`, allowing for the collapsed older columns at the left.
    pub(super) fn middle(self, strip: &Strip, index: usize) -> u32 {
        let before = strip.fold.map_or(0, |_| self.range);
        before + self.pitch * index as u32 + self.pitch / 2 + 1
    }

    /// The position of a cell within its column.
    pub(super) const fn shape(self) -> CellBox {
        CellBox {
            x: self.pitch.saturating_sub(self.cell) / 2,
            w: self.cell,
            h: self.cell_h,
        }
    }
}
