//! What the bench shows, and the sizes that its parts agree on.
//!
//! ```text
//!   full    clients │ servers │ messages │ log columns, as many as fit      │ disks
//!   story   you     │ servers │ (messages) │ one or two writes, or the older ones and one │ in words, or disks
//! ```
//! One bench, two plans: the parts draw the same frame and do not know which view they stand in.

use yew::Callback;
use zablab_lab::{ServerId, Telling};
use zablab_view::Frame;
use zablab_view::strip::Strip;

use super::cell::Shape;
use crate::app::Tell;
use crate::desk::Layout;
use crate::story::{More, Size, explained};

/// So many servers are a crowd.
pub(super) const CROWD: usize = 6;

/// The bench of a story: one write, in plain words.
pub(crate) struct Plan<'a> {
    pub(crate) metrics: Metrics,
    /// What the story says, and what it shows beside the servers.
    pub(crate) told: &'a Telling,
    /// What servers say to each other has its column, or passes as dots. Disks take the place of the words.
    pub(crate) more: More,
    /// Clients that have room in the picture, where nobody is named.
    pub(crate) room: usize,
    pub(crate) tell: &'a Callback<Tell>,
    /// The name of the run, where there are two.
    pub(crate) name: Option<&'a str>,
    /// The server at which two runs part, with a word for it.
    pub(crate) parts: Option<(ServerId, Option<String>)>,
}

impl<'a> Plan<'a> {
    /// `aside`, when what is said of it stands beside the bench. The rows together are as high for five servers as for three.
    pub(crate) fn new(
        (size, aside): (Size, bool),
        more: More,
        frame: &Frame,
        told: &'a Telling,
        tell: &'a Callback<Tell>,
    ) -> Self {
        let servers = frame.servers.len();
        let gaps = (0..servers).filter(|at| apart(frame, *at)).count() as u32;
        let (rows, gap) = size.heights();
        let row = match servers {
            // More would be too low to be read: the picture grows, as `.crowd` in `story.css`.
            CROWD.. => rows * 15 / 100,
            _ => (rows - gaps * gap) / u32::try_from(servers).unwrap_or(3).max(1),
        };
        let pitch = size.pitch(more, aside);
        // Cells are drawn as in the full view, and then made larger.
        let usual = Metrics::of(Layout::Cockpit, 0, 3);
        let cell_h = (row * 61 / 100).min(pitch * 52 / 100).max(14);
        Self {
            metrics: Metrics {
                zoom: cell_h * 1_000 / usual.cell_h,
                pitch,
                row,
                gap,
                token: (row * 73 / 100).min(88),
                labels: more != More::Nothing,
                plain: true,
                ..usual
            },
            told,
            more,
            room: match size {
                Size::Phone | Size::Half | Size::Card => 1,
                _ => 3,
            },
            tell,
            name: None,
            parts: None,
        }
    }

    /// Servers that an explanation joins by a bracket.
    pub(super) fn joined(&self) -> Vec<ServerId> {
        let server = |word: &String| word.strip_prefix('S')?.parse().ok().map(ServerId);
        let joins = explained(self.told).map(|question| question.joins.iter());
        joins.into_iter().flatten().filter_map(server).collect()
    }
}

/// Can the server of a row not reach the one above it?
pub(super) fn apart(frame: &Frame, at: usize) -> bool {
    let group = |at: usize| {
        let id = frame.servers[at].id;
        frame.groups.iter().position(|group| group.contains(&id))
    };
    frame.groups.len() > 1 && at > 0 && group(at - 1) != group(at)
}

/// Sizes in pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Metrics {
    /// Width of a log cell.
    pub(crate) cell: u32,
    /// Height of a log cell.
    pub(crate) cell_h: u32,
    /// From one cell to the next.
    pub(crate) pitch: u32,
    /// Log columns that fit.
    pub(crate) slots: usize,
    /// Size of a server's token.
    pub(crate) token: u32,
    /// Lines of text beside a token.
    pub(crate) lines: usize,
    /// Room for labels on the wire.
    pub(crate) labels: bool,
    /// Height of the bracket of a snapshot.
    pub(crate) span: u32,
    /// Room for its name.
    pub(crate) span_label: bool,
    /// How far cells stand below the middle of their row.
    pub(crate) drop: u32,
    /// Width of the cell for a range of columns.
    pub(crate) range: u32,
    /// How much larger than that cells are drawn, in thousandths.
    pub(crate) zoom: u32,
    /// Height of a row, and of the gap where the network is cut, in a story.
    pub(crate) row: u32,
    pub(crate) gap: u32,
    /// Nothing can be pressed: the picture is to be read.
    pub(crate) plain: bool,
}

impl Metrics {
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
            zoom: 1_000,
            row: 0,
            gap: 0,
            plain: false,
        };
        match layout {
            Layout::Cockpit if many => Self {
                cell_h: 22,
                ..roomy
            },
            Layout::Cockpit => roomy,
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
                ..roomy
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

    /// Width of the log column.
    pub(crate) const fn log_width(self) -> u32 {
        self.pitch * self.slots as u32
    }

    /// Middle of the column at `index`, behind the cell for older ones.
    pub(super) fn middle(self, strip: &Strip, index: usize) -> u32 {
        let before = strip.fold.map_or(0, |_| self.range);
        before + self.pitch * index as u32 + self.pitch / 2 + 1
    }

    /// Where a cell stands in its column, before it is drawn larger.
    pub(super) const fn shape(self) -> Shape {
        Shape {
            x: (self.pitch * 1_000 / self.zoom).saturating_sub(self.cell) / 2,
            w: self.cell,
            h: self.cell_h,
        }
    }

    /// Draws larger what is made for the usual size.
    pub(crate) fn scale(self) -> Option<String> {
        let (whole, part) = (self.zoom / 1_000, self.zoom % 1_000);
        (self.zoom != 1_000).then(|| format!("scale({whole}.{part:03})"))
    }
}
