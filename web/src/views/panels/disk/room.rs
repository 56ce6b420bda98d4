//! Computes how many rows of the disk panel fit. The panel is paged and never scrolls.

use crate::widgets::context::{Layout, PageContext};

/// The height in pixels that the side panel needs in addition to its rows of files, fields, bytes and recovery preview.
const AROUND: u32 = 200;
/// The panel height, in pixels, that is not available for rows of data in the `Embed` layout.
const AROUND_LOW: u32 = 30;
/// In the `Embed` layout, the recovery preview is hidden if the panel's height in pixels is below this.
const LOW: u32 = 100;
/// Height of a row of files.
const FILE: u32 = 24;
/// Height of a row of fields or bytes.
const ROW: u32 = 17;
/// The window width in pixels from which the side panel is wider.
const WIDE: u32 = 1800;
/// The number of rows needed to list the fields of a znode `create` transaction.
const CREATE: usize = 14;
/// The number of rows needed to show fields and bytes together.
const BOTH: usize = 15;
/// The minimum number of byte rows when fields are shown too.
const LINES: usize = 3;

/// How many rows of each kind fit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct RowCapacity {
    /// Rows of files, or 0 if the files are in a drop-down.
    pub(super) files: usize,
    /// How many cells fit in the row that shows a file's parts, such as log records.
    pub(super) cells: usize,
    /// Rows of the list of parts.
    pub(super) list: usize,
    /// Rows of fields.
    pub(super) fields: usize,
    /// Rows of raw bytes.
    pub(super) lines: usize,
    /// Bytes per row.
    pub(super) bytes: usize,
    /// Whether there is room for the fields or for the bytes, but not for both.
    pub(super) either: bool,
    /// Whether the recovery preview is hidden for lack of room.
    pub(super) low: bool,
}

impl RowCapacity {
    /// Computes the rows for a panel of height `tall` whose recovery preview takes `lines` lines.
    pub(super) fn for_panel(context: &PageContext, tall: u32, lines: u32) -> Self {
        match context.layout {
            Layout::Widescreen => Self::side(context.width, tall, lines),
            Layout::Embed => Self::frame(tall),
            Layout::Phone => Self {
                files: 6,
                cells: 5,
                list: 8,
                fields: 16,
                lines: 14,
                bytes: 8,
                either: false,
                low: false,
            },
        }
    }

    fn side(width: u32, tall: u32, lines: u32) -> Self {
        let files = match tall {
            0..600 => 3,
            600..760 => 4,
            _ => 5,
        };
        let taken = AROUND + files * FILE + lines * ROW;
        let rows = (tall.saturating_sub(taken) / ROW) as usize;
        let either = rows < BOTH;
        let fields = if either {
            rows.max(5)
        } else {
            CREATE.min(rows - LINES)
        };
        Self {
            files: files as usize,
            cells: if width >= WIDE { 10 } else { 8 },
            list: (rows * 17 / 24).max(3),
            fields,
            lines: if either { fields } else { rows - fields },
            bytes: 8,
            either,
            low: false,
        }
    }

    fn frame(tall: u32) -> Self {
        let room = tall.saturating_sub(AROUND_LOW);
        let rows = (room / ROW).max(2) as usize;
        Self {
            files: 0,
            cells: 6,
            list: (room.saturating_sub(20) / 24).max(1) as usize,
            fields: rows,
            lines: rows,
            bytes: 12,
            either: true,
            low: tall < LOW,
        }
    }
}
