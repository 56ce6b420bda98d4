//! Computes the `StagePlan`: the positions on the stage that stay fixed during a run, mainly y coordinates.
//!
//! These are the parts from top to bottom. The names on the left are the fields of `StagePlan` that hold their y coordinates.
//!
//! ```text
//!   clients, if they are drawn above the servers
//!   lanes (horizontal tracks) for messages
//!   memory_top ─────[S1]─────
//!                   the memory's content, and records that are not fsynced yet
//!   disk_top   ══════════════
//!                   rows of the log
//!   log_bottom      the epoch files, or the names of snapshot and log
//!   disk_bottom ─────────────
//!                   the member lists, and the names of the sites (data centres)
//!   foot
//!                   file transfers, a bracket, a label, a legend
//!                   close-ups of what the chapter names
//! ```
//!
//! There are four sets of sizes, called designs: roomy for large pictures, tight for small ones, upright for narrow ones and
//! compact for low ones. The chosen design is scaled up to fill a larger picture. If there is not enough height, the message
//! lanes, the log rows and the memory box are reduced first, and then the picture is scaled down until its text is 11 pixels
//! high. A still lower box gets the compact design, which drops what the chapter does not [need](super::needs). Its positions
//! stay fixed only during that chapter.

use super::geometry::{Area, area, within};
use super::heights::Heights;
use super::needs::{InMemory, Needs, OPTIONAL};
use super::outline::Outline;
use zablab_store::base::Lang;

/// The sizes of one design.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Metrics {
    pub(crate) is_roomy: bool,
    pub(crate) token: f32,
    pub(crate) font: f32,
    pub(crate) small: f32,
    /// The height of the label on a message.
    pub(crate) tag: f32,
    pub(crate) lane: f32,
    pub(crate) pad: f32,
    pub(crate) gap: f32,
    /// The width of the space for a client beside the servers.
    pub(crate) wing: f32,
    /// Half the height of the ellipse on top of a disk.
    pub(crate) rim: f32,
    pub(crate) corner: f32,
    /// The minimum and maximum height of a log row. The next field, `memory`, holds those of the memory box.
    pub(super) row: (f32, f32),
    pub(super) memory: (f32, f32),
}

const ROOMY: Metrics = Metrics {
    is_roomy: true,
    token: 54.0,
    font: 17.0,
    small: 15.0,
    tag: 34.0,
    lane: 44.0,
    pad: 14.0,
    gap: 46.0,
    wing: 176.0,
    rim: 10.0,
    corner: 28.0,
    row: (32.0, 58.0),
    memory: (176.0, 236.0),
};
const TIGHT: Metrics = Metrics {
    is_roomy: false,
    token: 30.0,
    font: 12.0,
    small: 12.0,
    tag: 22.0,
    lane: 25.0,
    pad: 7.0,
    gap: 14.0,
    wing: 96.0,
    rim: 5.0,
    corner: 12.0,
    row: (21.0, 34.0),
    memory: (104.0, 150.0),
};
const UPRIGHT: Metrics = Metrics {
    token: 36.0,
    font: 13.0,
    tag: 25.0,
    lane: 29.0,
    memory: (110.0, 160.0),
    ..TIGHT
};
const COMPACT: Metrics = Metrics {
    token: 26.0,
    tag: 20.0,
    lane: 22.0,
    row: (20.0, 34.0),
    ..TIGHT
};
/// The zoom at which the smallest text is still 11 pixels high.
const ZOOM_MIN: f32 = 0.92;
/// How far a leader's name square and its crown extend above the memory box, as a fraction of the square's size.
const CROWN: f32 = 0.64;
/// The maximum zoom of the tight design (for small pictures) if backups or files are shown, since they need room more than large
/// text. At this zoom the text is as large as in the roomy design (for large pictures).
const ZOOM_WITH_FILES: f32 = ROOMY.small / TIGHT.small;
/// A picture narrower than this is scaled down as a whole.
pub(crate) const WIDTH_MIN: f32 = 320.0;
/// The width that each server must keep if clients stand beside the servers of a narrow picture, and of any other.
const BESIDE_CLIENTS: (f32, f32) = (76.0, 44.0);

/// The size at which a large picture with a vault is drawn, before it is scaled up.
const WITH_VAULT: (f32, f32) = (976.0, 480.0);

/// The positions of everything that does not move during a run.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct StagePlan {
    pub(crate) metrics: Metrics,
    pub(crate) lang: Lang,
    pub(crate) width: f32,
    pub(crate) height: f32,
    /// The pixels per unit of the picture.
    pub(crate) zoom: f32,
    pub(crate) is_compact: bool,
    pub(crate) is_interactive: bool,
    pub(crate) has_clients: bool,
    pub(crate) has_footer: bool,
    pub(crate) has_legend: bool,
    /// If clients are drawn above the servers, the number that fit there.
    pub(crate) clients_above: Option<usize>,
    /// The margins left and right of the servers.
    pub(crate) left: f32,
    pub(crate) right: f32,
    /// The width of the panel at the right edge that shows the backup vault or the external store.
    /// It is zero if there is no such panel.
    pub(crate) side: f32,
    /// The height above the servers that the [tracks](super::routes) of all wires share. Without
    /// it, no links or messages are drawn.
    network: f32,
    /// How many znodes a memory shows, if everything in it has a fixed place, as in a sandbox.
    pub(crate) znode_rows: Option<usize>,
    /// How many tracks lie above those of the servers, for clients whose wires pass other servers.
    pub(crate) client_tracks: usize,
    pub(crate) rows: usize,
    pub(crate) row: f32,
    /// Whether there is a line below the logs, for epochs and file names.
    pub(crate) has_disk_line: bool,
    pub(crate) memory_top: f32,
    pub(crate) disk_top: f32,
    pub(crate) log_bottom: f32,
    pub(crate) disk_bottom: f32,
    /// The lower edge of the servers, with their member lists and the frames of their sites.
    pub(crate) foot: f32,
    /// The step of the chapter that has close-ups below the picture, and their upper edge.
    pub(crate) close_ups: Option<(u64, f32)>,
}

impl Metrics {
    /// Returns `roomy` in the design for large pictures, and `other` in the designs for small or narrow ones.
    pub(crate) const fn either(&self, roomy: f32, other: f32) -> f32 {
        if self.is_roomy { roomy } else { other }
    }

    /// The gap above the label (plate) that shows a member list, and the label's height.
    const fn plate(&self) -> (f32, f32) {
        (self.either(7.0, 3.0), self.either(28.0, 17.0))
    }

    /// The height of the line that holds a site's name and buttons.
    const fn site_label(&self) -> f32 {
        self.either(38.0, 25.0)
    }
}

impl StagePlan {
    pub(crate) fn new(outline: &Outline, needs: Needs, size: (f32, f32), lang: Lang) -> Self {
        Self::above(outline, needs, (size, 0.0), lang)
    }

    /// The plan for a box whose lowest `reserved` pixels stay free.
    pub(crate) fn above(
        outline: &Outline,
        needs: Needs,
        ((width, whole_height), reserved): ((f32, f32), f32),
        lang: Lang,
    ) -> Self {
        let height = whole_height - reserved;
        let (design, drawn) = match () {
            // The roomy design has no room for a vault beside the values on the disks.
            () if width >= 1_000.0 && height >= 540.0 && outline.has_vault => {
                (TIGHT, (696.0, 316.0))
            }
            () if width >= 1_000.0 && height >= 540.0 => (ROOMY, (1_220.0, 600.0)),
            () if width < height * 1.35 && height >= 270.0 => (UPRIGHT, (374.0, 400.0)),
            () => (TIGHT, (696.0, 316.0)),
        };
        let mut zoom = (width / drawn.0)
            .min(height / drawn.1)
            .max(1.0)
            .min(width / WIDTH_MIN);
        if design == TIGHT && outline.has_vault {
            let filling = (width / WITH_VAULT.0).min(height / WITH_VAULT.1);
            zoom = zoom.min(ZOOM_WITH_FILES.max(filling));
        } else if design == TIGHT && outline.has_files {
            zoom = zoom.min(ZOOM_WITH_FILES);
        }
        // A box of the design's own size drops optional parts rather than shrink its text.
        let least = match reserved > 0.0 && width >= 696.0 && whole_height >= 316.0 {
            true => 1.0,
            false => least_zoom(width),
        };
        let all = Needs {
            rows: outline.least_rows,
            ..Needs::default()
        }
        .with_optional(0);
        let at =
            |design, parts, zoom| Self::at(outline, (design, parts), (width, height, zoom), lang);
        let shrunk = |zoom: f32, lacking: f32| height / (height / zoom + lacking + 0.5);
        while zoom >= least {
            let (plan, lacking) = at(design, all, zoom);
            // In a low box, the log rows that the chapter is about matter more than a layout that never changes.
            if height < drawn.1
                && width < drawn.0
                && plan.rows < needs.rows.min(outline.rows)
                && plan.znode_rows.is_none()
            {
                break;
            }
            // Slightly smaller text is better than a sandbox with too few rows in its logs.
            if plan.znode_rows.is_some()
                && plan.rows < 3 + usize::from(outline.has_backups)
                && zoom > least
            {
                zoom = (zoom - 0.04).max(least);
                continue;
            }
            if lacking <= 0.0 {
                return plan;
            }
            zoom = shrunk(zoom, lacking);
        }
        let (mut zoom, mut dropped) = (least, 0);
        loop {
            let (plan, lacking) = at(COMPACT, needs.with_optional(dropped), zoom);
            match () {
                () if lacking <= 0.0 => return plan,
                () if dropped < OPTIONAL => dropped += 1,
                () => zoom = shrunk(zoom, lacking),
            }
        }
    }

    /// The plan of the client's view, which has no columns, lanes or logs.
    pub(crate) fn without_servers((width, height): (f32, f32), zoom: f32, lang: Lang) -> Self {
        let (font, small) = match lang {
            _ if width >= 900.0 && height >= 200.0 => (15.0, 14.0),
            _ if width >= 760.0 && height >= 200.0 => (14.0, 13.0),
            Lang::Zh => (13.0, 13.0),
            Lang::En => (12.0, 12.0),
        };
        Self {
            metrics: Metrics {
                font,
                small,
                ..TIGHT
            },
            lang,
            width,
            height,
            zoom,
            ..Self::default()
        }
    }

    /// The height in pixels below which the picture has nothing left to drop.
    pub(crate) fn min_height(outline: &Outline, needs: Needs, width: f32, lang: Lang) -> f32 {
        let zoom = least_zoom(width);
        let (_, lacking) = Self::at(
            outline,
            (COMPACT, needs.with_optional(OPTIONAL)),
            (width, 0.0, zoom),
            lang,
        );
        (lacking + 0.1) * zoom
    }

    /// Computes the plan for a picture with these parts, in a box of this size and at this zoom. Also returns how much more height
    /// the content needs, if it does not fit.
    fn at(
        outline: &Outline,
        (design, parts): (Metrics, Needs),
        (width, height, zoom): (f32, f32, f32),
        lang: Lang,
    ) -> (Self, f32) {
        let (width, height) = (width / zoom, height / zoom);
        let (is_upright, is_compact) = (design == UPRIGHT, design == COMPACT);
        let m = adjusted(design, outline, width, lang);
        let (servers, is_sandbox) = (outline.order.len() as f32, outline.story.is_sandbox);
        let side = match outline.has_vault || outline.has_store {
            // A vault that stays empty fits below a client.
            true if !outline.has_backups && !outline.has_store => match width < 500.0 {
                // On a phone, the first backup is made from the menu of a server.
                true => 0.0,
                false => m.wing - 4.0,
            },
            true if width < 500.0 && outline.has_backups => 104.0,
            true if width < 500.0 => 88.0,
            true if width >= 800.0 && outline.has_vault => 176.0,
            true => m.either(204.0, 126.0),
            false => 0.0,
        };
        let wings = outline.clients.len() as f32;
        let column = if width < 500.0 {
            BESIDE_CLIENTS.0
        } else {
            BESIDE_CLIENTS.1
        };
        let has_right = outline.clients.iter().any(|(_, is_right)| *is_right);
        // A compact picture is too low for a client above the panel at the right edge.
        let fit_beside = !(is_upright || is_compact && has_right && side > 0.0)
            && wings <= 2.0
            && !outline.needs_clients_above
            && width - (m.wing * wings).max(m.wing + side) >= servers * column;
        let has_clients = wings > 0.0 && (parts.clients || fit_beside);
        let (stand_above, stand_beside) = (has_clients && !fit_beside, has_clients && fit_beside);
        let has_right = has_right && stand_beside;
        let left = match () {
            () if stand_beside => m.wing,
            () if (is_compact || outline.has_backups || is_sandbox) && width < 500.0 => 6.0,
            () if is_upright || width < 500.0 => 18.0,
            () => m.wing * 0.8,
        };
        let has_sites = !outline.sites.is_empty();
        let edge = if has_sites {
            m.either(16.0, 5.0)
        } else {
            m.either(12.0, 4.0)
        };
        // The store stands above the vault, beside a client.
        let side = match outline.has_vault && outline.has_store && has_right {
            true => side + m.wing,
            false => side,
        };
        let right = if has_right { m.wing } else { edge };
        let right = right.max(side + if side > 0.0 { m.gap.min(24.0) } else { 0.0 });
        let has_legend = parts.legend && left < 20.0 && !outline.story.writes.is_empty();
        let has_footer = parts.footer && outline.has_footer;
        let has_bracket = parts.footer && outline.story.has_brackets;
        let note = if has_bracket || has_legend {
            m.font + m.either(24.0, 12.0)
        } else {
            4.0
        };
        let note = note.max(if has_footer {
            m.tag + m.either(14.0, 8.0)
        } else {
            0.0
        });
        let has_disk_line = outline.has_epochs
            || outline.has_files
            || outline.has_backups && (!is_compact || parts.footer);
        let epochs = if has_disk_line {
            m.small + m.either(10.0, 5.0)
        } else {
            0.0
        };
        let neck = (m.rim + m.either(12.0, 6.0)).max(if left < 20.0 { 0.0 } else { m.small + 3.0 });
        let neck = neck
            + if outline.has_disk_faults && !is_sandbox {
                m.small * 0.7
            } else {
                0.0
            };
        let plates = if outline.has_lists {
            m.plate().0 + m.plate().1
        } else {
            0.0
        };
        let below = plates + if has_sites { m.site_label() } else { 0.0 };
        let clients = if stand_above {
            m.either(62.0, 38.0)
        } else {
            0.0
        };
        // The height above the memory boxes, apart from the lanes.
        let above = clients
            + m.token * CROWN
            + if parts.wires {
                m.tag / 2.0 + m.either(8.0, 2.0)
            } else {
                8.0
            };
        let fixed = above + neck + epochs + m.pad * 0.3 + m.rim + below + note;

        let wants_client_lane =
            parts.wires && has_clients && (stand_above || outline.has_far_clients);
        let heights = match is_sandbox && !is_compact {
            true => Heights::of_sandbox(height - fixed, outline, &m),
            false => {
                let least = is_compact.then(|| compact_memory(parts.memory));
                Heights::of_lesson(
                    height - fixed,
                    (outline, parts),
                    &m,
                    (wants_client_lane, least),
                )
            }
        };
        let Heights {
            network,
            memory,
            rows,
            row,
            lacking,
            znode_rows,
        } = heights;
        let spare = (height - fixed - network - memory - row * rows as f32) / 2.0;
        let memory_top = spare + above + network;
        let log_bottom = memory_top + memory + neck + row * rows as f32;
        let disk_bottom = log_bottom + epochs + m.pad * 0.3;
        let plan = Self {
            metrics: m,
            lang,
            width,
            height,
            zoom,
            is_compact,
            is_interactive: false,
            has_clients,
            has_footer: has_footer || has_bracket,
            has_legend: has_legend || has_footer || has_bracket,
            clients_above: stand_above.then(|| {
                outline
                    .clients
                    .len()
                    .min(((width - left) / m.either(190.0, 112.0)) as usize)
            }),
            left,
            right,
            side,
            network,
            znode_rows,
            client_tracks: usize::from(wants_client_lane) * outline.clients.len().min(4),
            rows,
            row,
            has_disk_line,
            memory_top,
            disk_top: memory_top + memory,
            log_bottom,
            disk_bottom,
            foot: disk_bottom + m.rim + below,
            close_ups: None,
        };
        (plan, lacking)
    }

    /// Whether the left margin is too narrow for horizontal labels, so that they are written vertically.
    pub(crate) fn has_no_margin(&self) -> bool {
        self.left < 20.0
    }

    /// The x coordinate of the center of the panel at the right edge, which shows the backup
    /// vault or the external store.
    pub(crate) fn side_middle(&self) -> f32 {
        self.width - self.side / 2.0 - 1.0
    }

    pub(crate) fn has_network(&self) -> bool {
        self.network > 0.0
    }

    /// The y of a row of labels, counted from below, or of the highest row that there is.
    pub(crate) fn lane_y(&self, lane: usize) -> f32 {
        let m = &self.metrics;
        self.memory_top - m.token * CROWN - within(self.network, m.lane, m.lane * (lane + 1) as f32)
    }

    /// The upper edge of the network, or of the servers if it is not drawn.
    pub(crate) fn network_top(&self) -> f32 {
        let m = &self.metrics;
        let margin = if self.has_network() { m.tag / 2.0 } else { 6.0 };
        self.memory_top - m.token * CROWN - self.network - margin
    }

    /// Makes the picture higher: the network up to `lanes`, and the memory boxes by `memory`.
    pub(crate) fn grown(mut self, lanes: usize, memory: f32) -> Self {
        let network = (lanes as f32 * self.metrics.lane - self.network).max(0.0);
        self.network += network;
        self.memory_top += network;
        for y in [
            &mut self.disk_top,
            &mut self.log_bottom,
            &mut self.disk_bottom,
            &mut self.foot,
            &mut self.height,
        ] {
            *y += network + memory;
        }
        self
    }

    /// Whether the memory boxes have room for more than the role.
    pub(crate) fn shows_memory(&self) -> bool {
        self.disk_top - self.memory_top + 0.1 >= compact_memory(InMemory::Line)
    }

    /// The y of the center of the line below the logs.
    pub(crate) fn disk_line_y(&self) -> f32 {
        (self.log_bottom + self.disk_bottom) / 2.0 + self.metrics.rim * 0.3
    }

    /// The y of the center of the footer, the strip below the disks that shows file transfers and labels.
    pub(crate) fn footer_y(&self) -> f32 {
        let m = &self.metrics;
        self.foot + m.tag / 2.0 + m.either(12.0, 6.0)
    }

    /// The upper edge and height of the labels (plates) that show the member lists below the disks.
    pub(crate) fn plate(&self) -> (f32, f32) {
        let (gap, height) = self.metrics.plate();
        (self.disk_bottom + self.metrics.rim + gap, height)
    }

    /// The distance from a site's frame to the servers in it.
    pub(crate) const fn site_margin(&self) -> f32 {
        self.metrics.either(12.0, 3.5)
    }

    /// The frame of a site whose servers reach from `left` to `right`.
    pub(crate) fn site_frame(&self, left: f32, right: f32) -> Area {
        let top = self.memory_top - self.metrics.token * CROWN - self.metrics.either(14.0, 7.0);
        area(left, top, right - left, self.foot - top).inset(-self.site_margin(), 0.0)
    }

    pub(crate) fn site_label_y(&self) -> f32 {
        self.foot - self.metrics.site_label() / 2.0
    }

    /// The distance between the centers of a site's two buttons.
    pub(crate) const fn site_button(&self) -> f32 {
        self.metrics.either(36.0, 26.5)
    }

    /// Whether a site's buttons leave room for its name. If not, they sit on the frame's upper corners.
    pub(crate) fn has_buttons_beside_name(&self, frame: Area) -> bool {
        frame.width >= 2.0 * (self.site_button() + self.site_margin()) + 3.5 * self.metrics.font
    }

    pub(crate) fn site_label_room(&self, frame: Area) -> f32 {
        let buttons = if self.has_buttons_beside_name(frame) {
            2.0 * self.site_button()
        } else {
            0.0
        };
        frame.width - 2.0 * self.site_margin() - 2.0 - buttons
    }

    /// The height of a record, and the gap between two records.
    pub(crate) fn record_height(&self) -> (f32, f32) {
        let between = self.metrics.either(7.0, 4.0);
        (self.row - between, between)
    }

    /// The y of the upper edge of the record in a log row. Rows are counted from the bottom, starting at 0.
    pub(crate) fn row_y(&self, row: usize) -> f32 {
        self.level(row as f32 + 1.0) + self.record_height().1 / 2.0
    }

    /// The y that this many rows reach, counted from the bottom.
    pub(crate) fn level(&self, rows: f32) -> f32 {
        self.log_bottom - self.row * rows
    }

    /// The place of a box that fills the rows from `first` to `last` in a column.
    pub(crate) fn in_rows(&self, (first, last): (usize, usize), x: f32, width: f32) -> Area {
        let bottom = self.level(first as f32) - self.record_height().1 / 2.0;
        area(x, self.row_y(last), width, bottom - self.row_y(last))
    }

    /// The upper edge and height of the records that are not fsynced yet, which float above the
    /// disk.
    pub(crate) fn tray(&self) -> (f32, f32) {
        let m = &self.metrics;
        let most = self.znode_rows.map_or(m.either(38.0, 20.0), |_| 17.0);
        let height = self.record_height().0.min(most);
        (self.disk_top - m.rim - height - m.either(4.0, 2.0), height)
    }
}

pub(crate) fn least_zoom(width: f32) -> f32 {
    ZOOM_MIN.min(width / WIDTH_MIN)
}

/// The least height of a memory box in the compact design.
const fn compact_memory(content: InMemory) -> f32 {
    match content {
        InMemory::Role => 43.0,
        InMemory::Line => 62.0,
        InMemory::Ballots => 76.0,
    }
}

/// Adjusts the metrics to the number of servers and the language. Chinese characters need 13 pixels to be legible.
fn adjusted(mut m: Metrics, outline: &Outline, width: f32, lang: Lang) -> Metrics {
    if lang == Lang::Zh {
        (m.font, m.small) = (m.font.max(13.0), m.small.max(13.0));
    }
    if outline.has_vault {
        (m.row, m.memory.1, m.gap) = ((20.0, 28.0), 130.0, 10.0);
    }
    if outline.story.is_sandbox {
        (m.token, m.tag) = (m.token.min(TIGHT.token), m.tag.min(TIGHT.tag));
        (m.lane, m.font) = (m.lane.min(TIGHT.lane), m.small);
    }
    if outline.story.is_bare {
        (m.memory, m.row.1) = match m.is_roomy {
            true => ((150.0, 170.0), 68.0),
            false => ((78.0, 100.0), 40.0),
        };
    }
    match outline.order.len() {
        6.. => (m.gap, m.pad) = (m.either(10.0, 3.0), m.either(8.0, 3.0)),
        4.. if width < 500.0 => (m.gap, m.pad) = (5.0, 4.0),
        _ if width < 500.0 && outline.has_vault => (m.gap, m.pad, m.wing) = (6.0, 4.0, 84.0),
        _ if width < 500.0 => (m.gap, m.pad, m.wing) = (9.0, 5.0, 84.0),
        4.. => m.gap /= 2.0,
        _ => {}
    }
    m
}
