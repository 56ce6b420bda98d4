//! The one drawing of a run's events over time. It knows kinds of marks, but no measure.
//!
//! ```text
//!     ⚡    ♔          ▨▨▨▨▨        faults and leaders
//!     [ 1 ][ 7 ][ 9 ]              fsyncs, or bars of messages
//!   |||[ 4.4 s ]|||||||||||||      OKs, outages, snapshots and backups
//! ```
//!
//! A mark that would be hidden behind the one before it is skipped, so the size of the SVG depends
//! on the strip's width and not on the number of events.

use std::ops::Range;

use super::sheet::{HOLLOW, Key, QUIET, SMALL, Sheet, number, round_up};
use crate::stage::draw::icon::StageIcon;
use crate::stage::layout::geometry::{Area, Coarse, area, point, within};
use crate::stage::layout::width::bold;
use crate::stage::svg::TextAnchor;

const TICK: &str = r#"<path d="M0-11V11" class="pen pen-thick"/>"#;
const BOX: &str = r#"<rect x="-11" y="-11" width="22" height="22" rx="5" class="plot-box"/>"#;
const HATCH: &str = r#"<path d="M-11 6l8-12M-4 6 4-6M3 6l8-12" class="pen"/>"#;
const BOLT: &str =
    r#"<circle r="12" class="fill-hue"/><path d="M2-9-6 2H-1L-2 9 6-2H1Z" class="fill-paper"/>"#;
const ALERT: &str =
    r#"<circle r="11" class="pill"/><path d="M0-6V1M0 6h.1" class="pen pen-thick"/>"#;
const PLUS: &str =
    r#"<circle r="11" class="pill"/><path d="M-6 0H6M0-6V6" class="pen pen-thick"/>"#;
const CROWN: &str = r#"<path d="M-10 9-11-7-5 0 0-10 5 0 11-7 10 9Z" class="plot-crown"/>"#;
const ONWARD: &str = r#"<path d="M-8-7-1 0-8 7M1-7 8 0 1 7" class="pen pen-thick"/>"#;
/// The room that a label needs above a bar.
const LABEL: f32 = 14.0;

/// What a mark stands for. Marks are painted in this order.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// A stretch of OKs, where they are only the background.
    Writes,
    Outage,
    OpenOutage,
    Ok,
    /// An OK whose height is its latency.
    Wait,
    GivenUpOk,
    LostOk,
    Replayed,
    Lost,
    Snapshot,
    Backup,
    Fsync,
    // The parts of a bar of messages all stand on the ground, so the tallest comes first.
    Commit,
    Ack,
    Proposal,
    Request,
    Frozen,
    Crash,
    Fault,
    Repair,
    Leader,
    FalseAlarm,
    Failure,
    /// The run lasts longer than its strip.
    More,
}

/// The lanes of a strip, from the bottom up.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Lane {
    Writes,
    Fsyncs,
    Messages,
    Faults,
}

#[derive(Clone, Copy)]
enum Shape {
    Tick,
    /// A rectangle with this class.
    Block(&'static str),
    Hatched,
    Icon(&'static str),
}

pub(super) struct Mark {
    pub(super) kind: Kind,
    /// In milliseconds from the left edge. The marks of one kind are in order of time, and so are
    /// all icons.
    pub(super) span: Range<f32>,
    /// The share of its lane's height that it fills.
    pub(super) height: f32,
    pub(super) label: String,
}

/// What all strips of a picture have in common.
#[derive(Clone, Copy)]
pub(super) struct Ruler {
    pub(super) x: f32,
    pub(super) width: f32,
    pub(super) duration_ms: f32,
    /// The height that each [`Lane`] gets if there is room.
    pub(super) lanes: [f32; 4],
}

impl Kind {
    #[rustfmt::skip]
    const ALL: [Self; 24] = [
        Self::Writes, Self::Outage, Self::OpenOutage, Self::Ok, Self::Wait, Self::GivenUpOk,
        Self::LostOk, Self::Replayed, Self::Lost, Self::Snapshot, Self::Backup, Self::Fsync,
        Self::Commit, Self::Ack, Self::Proposal, Self::Request, Self::Frozen, Self::Crash,
        Self::Fault, Self::Repair, Self::Leader, Self::FalseAlarm, Self::Failure, Self::More,
    ];

    /// What is counted comes first, and the faults last.
    pub(super) fn in_legend() -> impl Iterator<Item = Self> {
        let (counted, faults) = Self::ALL.split_at(Self::Frozen as usize);
        counted.iter().rev().chain(faults).copied()
    }

    const fn look(self) -> (Lane, Shape, &'static str) {
        use Shape::{Block, Hatched, Icon, Tick};
        const SOLID: Shape = Block("fill-hue");
        match self {
            Self::Writes => (Lane::Writes, Block("plot-band"), "hue-committed"),
            Self::Outage | Self::OpenOutage => (Lane::Writes, Block("plot-outage"), "hue-loss"),
            Self::Ok | Self::Wait => (Lane::Writes, Tick, "hue-committed"),
            Self::GivenUpOk => (Lane::Writes, Tick, "hue-slate"),
            Self::LostOk => (Lane::Writes, Tick, "hue-loss"),
            Self::Replayed => (Lane::Writes, SOLID, "hue-volatile"),
            Self::Lost => (Lane::Writes, SOLID, "hue-loss"),
            Self::Snapshot => (Lane::Writes, Tick, "hue-durable"),
            Self::Backup => (Lane::Writes, Tick, "hue-copy"),
            Self::Fsync => (Lane::Fsyncs, Block("plot-box"), "hue-durable"),
            Self::Commit => (Lane::Messages, SOLID, "hue-committed"),
            Self::Ack => (Lane::Messages, SOLID, "hue-durable"),
            Self::Proposal => (Lane::Messages, SOLID, "hue-volatile"),
            Self::Request => (Lane::Messages, SOLID, "plot-request"),
            Self::Frozen => (Lane::Faults, Hatched, "hue-slate"),
            Self::Crash => (Lane::Faults, Icon(BOLT), "hue-loss"),
            Self::Fault => (Lane::Faults, Icon(ALERT), "hue-loss"),
            Self::Repair => (Lane::Faults, Icon(PLUS), "hue-slate"),
            Self::Leader => (Lane::Faults, Icon(CROWN), "hue-lead"),
            Self::FalseAlarm => (Lane::Faults, Icon(CROWN), "hue-lead plot-alarm"),
            Self::Failure => (Lane::Faults, Icon(HOLLOW), "hue-slate"),
            Self::More => (Lane::Faults, Icon(ONWARD), "hue-slate"),
        }
    }

    /// The attributes by which a test or a script finds the marks.
    const fn data(self) -> &'static str {
        match self {
            Self::Outage => r#"data-kind="outage" data-state="over""#,
            Self::OpenOutage => r#"data-kind="outage" data-state="open""#,
            Self::GivenUpOk => r#"data-kind="gone-writes" data-id="undone""#,
            Self::LostOk => r#"data-kind="gone-writes" data-id="lost""#,
            _ => "",
        }
    }

    /// The entry in the legend, unless the marks explain themselves.
    pub(super) fn key(self) -> Option<Key> {
        let name = match self {
            Self::Ok => text!("OK", "OK"),
            Self::Wait => text!("OK, as tall as its wait", "OK（越高等得越久）"),
            Self::Replayed => text!("replayed", "重放"),
            Self::Lost => text!("lost", "丢失"),
            Self::Snapshot => text!("snapshot", "快照"),
            Self::Backup => text!("backup", "备份"),
            Self::Fsync => text!("fsync, with its records", "一次 fsync 及其记录数"),
            Self::Commit => text!("COMMIT", "COMMIT"),
            Self::Ack => text!("ACK", "ACK"),
            Self::Proposal => text!("PROPOSAL", "PROPOSAL"),
            Self::Request => text!("REQUEST", "REQUEST"),
            Self::Frozen => text!("frozen", "冻结"),
            Self::Crash => text!("crash", "宕机"),
            Self::Fault => text!("fault", "故障"),
            Self::Leader => text!("new leader", "新 Leader"),
            Self::FalseAlarm => text!("false alarm", "误判"),
            Self::Failure => text!("failed run", "运行失败"),
            _ => return None,
        };
        let (_, shape, class) = self.look();
        let icon = match shape {
            Shape::Tick => TICK,
            Shape::Block(_) if self == Self::Fsync => BOX,
            Shape::Block(_) => StageIcon::Square.markup(),
            Shape::Hatched => HATCH,
            Shape::Icon(icon) => icon,
        };
        Some((icon, class, name))
    }
}

impl Mark {
    pub(super) const fn new(kind: Kind, span: Range<f32>, height: f32, label: String) -> Self {
        Self {
            kind,
            span,
            height,
            label,
        }
    }
}

impl Ruler {
    fn x(&self, ms: f32) -> f32 {
        self.x + self.width * within(ms / self.duration_ms, 0.0, 1.0)
    }

    /// Labels the times at the height `y`. The left edge is `offset_ms` after the start.
    pub(super) fn axis(&self, sheet: &mut Sheet, y: f32, offset_ms: f32) {
        let count = within(self.width / 64.0, 1.0, 6.0);
        let (step, _) = round_up(self.duration_ms / count, &[1.0, 2.0, 5.0]);
        let (per_unit, unit) = if self.duration_ms < 1_500.0 {
            (1.0, " ms")
        } else {
            (1_000.0, " s")
        };
        let first = (offset_ms / step).ceil();
        for nth in 0..=count as usize {
            let ms = (first + nth as f32) * step;
            if ms <= offset_ms + self.duration_ms {
                let (at, text) = (
                    point(self.x(ms - offset_ms), y),
                    number(ms / per_unit) + unit,
                );
                sheet.label(at, TextAnchor::Middle, &text, SMALL, QUIET);
            }
        }
    }

    /// Draws one strip in the middle of the heights `rows`.
    pub(super) fn draw(&self, sheet: &mut Sheet, marks: &[Mark], rows: Range<f32>) {
        let (room, mut heights) = (rows.end - rows.start, self.lanes);
        // Bars can be read at any height, so their lane gives up its room first.
        let excess = (heights.iter().sum::<f32>() - room).max(0.0);
        let bars = &mut heights[Lane::Messages as usize];
        *bars = (*bars - excess).max(bars.min(LABEL));
        let wanted: f32 = heights.iter().sum();
        let scale = within(room / wanted / 2.0, (room / wanted).min(1.0), 1.4);
        let ground = (rows.start + rows.end + wanted * scale) / 2.0;
        let mut bottom = ground;
        let mut lanes = heights.map(|height| {
            let height = height * scale;
            bottom -= height;
            area(self.x, bottom + 2.0, self.width, height - 2.0)
        });
        if self.lanes[Lane::Faults as usize] == 0.0 {
            lanes[Lane::Faults as usize] = lanes[Lane::Writes as usize];
        }
        let ends = [self.x, self.x + self.width].map(|x| point(x, ground + 0.5));
        sheet.canvas.line(&ends, "connection");
        let mut labelled = Vec::new();
        for kind in Kind::ALL {
            self.draw_kind(sheet, kind, marks, &lanes, &mut labelled);
        }
        self.draw_icons(sheet, marks, &lanes, &mut labelled);
        // Labels come last, so that no mark is painted over one.
        for (mark, place) in labelled {
            write_label(sheet, mark, place);
        }
    }

    fn draw_kind<'a>(
        &self,
        sheet: &mut Sheet,
        kind: Kind,
        marks: &'a [Mark],
        lanes: &[Area; 4],
        labelled: &mut Vec<(&'a Mark, Area)>,
    ) {
        let (lane, shape, hue) = kind.look();
        if matches!(shape, Shape::Icon(_)) || !marks.iter().any(|it| it.kind == kind) {
            return;
        }
        let (is_bar, lane) = (lane == Lane::Messages, lanes[lane as usize]);
        let has_label_above = is_bar && lane.height >= 2.0 * LABEL;
        let full = lane.height - if has_label_above { LABEL } else { 0.0 };
        // The parts of a bar would cover each other if each had a least height.
        let least = if is_bar { 0.0 } else { 2.0 };
        let (mut ticks, mut last) = (String::new(), Area::default());
        sheet.begin(hue, kind.data());
        for mark in marks.iter().filter(|it| it.kind == kind) {
            let (x, height) = (self.x(mark.span.start), (full * mark.height).max(least));
            let width = (self.x(mark.span.end) - x).max(2.0);
            let place = area(x, lane.bottom() - height, width, height);
            if place.right() < last.right() + 2.0 && height < last.height + 2.0 {
                continue;
            }
            last = place;
            match shape {
                Shape::Block(class) => {
                    let radius = if class == "fill-hue" { 0.0 } else { 3.0 };
                    sheet.canvas.rect(place, radius, class);
                }
                Shape::Hatched => sheet.hatch(place.inset(0.0, height / 4.0), 4.0, "plot-frozen"),
                _ => ticks += &format!("M{}v{}", point(x, place.y), Coarse(height)),
            }
            if !mark.label.is_empty() && (!is_bar || has_label_above) {
                labelled.push((mark, place));
            }
        }
        if !ticks.is_empty() {
            sheet.canvas.path(&ticks, "plot-ticks");
        }
        sheet.end();
    }

    /// The newest icon stands at its time. An older one makes room, and points to its own time.
    fn draw_icons<'a>(
        &self,
        sheet: &mut Sheet,
        marks: &'a [Mark],
        lanes: &[Area; 4],
        labelled: &mut Vec<(&'a Mark, Area)>,
    ) {
        let (lane, below) = (lanes[Lane::Faults as usize], lanes[Lane::Writes as usize]);
        let size = within(lane.height, 9.0, 13.0);
        // Without a lane of its own, an icon stands after its time, so that it covers nothing that
        // led to it.
        let (y, shift, leeway) = match lane == below {
            true => (
                lane.bottom() - (lane.height / 3.0).max(6.0),
                size / 2.0 + 2.0,
                0.0,
            ),
            false => (lane.center().y, 0.0, 4.0 * size),
        };
        let mut free = f32::MAX;
        for mark in marks.iter().rev() {
            let (_, Shape::Icon(icon), hue) = mark.kind.look() else {
                continue;
            };
            let own = self.x(mark.span.start) + shift;
            let at = point(own.min(free), y);
            if own - at.x > leeway || at.x < self.x - size {
                continue;
            }
            free = at.x - size - 1.0;
            let place = Area::around(at, size, size.min(lane.height));
            sheet.take(place.inset(0.0, 2.0));
            sheet.begin(hue, r#"data-kind="strip-mark""#);
            if at.x < own || !mark.label.is_empty() {
                let stem = [point(at.x, place.bottom()), point(own, below.y + 3.0)];
                sheet.canvas.line(&stem, "plot-stem");
            }
            sheet.canvas.icon(icon, at, size, "");
            sheet.end();
            labelled.push((mark, place));
        }
    }
}

/// Writes the label of a mark that was drawn in `place`.
fn write_label(sheet: &mut Sheet, mark: &Mark, place: Area) {
    let ((lane, _, hue), text) = (mark.kind.look(), &*mark.label);
    let (center, width, strong) = (place.center(), SMALL.width(text), bold(12.0));
    let class = format!("text-hue text-on-paper {hue}");
    let mut write = |x, y, anchor, font, class| sheet.label(point(x, y), anchor, text, font, class);
    match (lane, mark.kind) {
        (Lane::Fsyncs, _) if width + 1.0 > place.width || place.height < 9.5 => false,
        (Lane::Fsyncs, _) => write(center.x, center.y, TextAnchor::Middle, SMALL, ""),
        (Lane::Messages, _) => write(center.x, place.y - 8.0, TextAnchor::Middle, SMALL, ""),
        (Lane::Faults, _) => {
            write(
                place.right() + 3.0,
                center.y,
                TextAnchor::Start,
                strong,
                &class,
            ) || write(place.x - 3.0, center.y, TextAnchor::End, strong, &class)
        }
        (_, Kind::Outage | Kind::OpenOutage) => {
            // An outage at an edge of the picture may be narrower than its label.
            let places = [
                (center.x, TextAnchor::Middle),
                (place.right(), TextAnchor::End),
                (place.x, TextAnchor::Start),
            ];
            let mut places = places.into_iter();
            places.any(|(x, anchor)| write(x, center.y, anchor, SMALL, "text-on-outage"))
        }
        // The number stands behind the icon of the crash, if that is in the same lane.
        _ => [4.0, 19.0].into_iter().any(|gap| {
            write(
                place.right() + gap,
                center.y.min(place.bottom() - 6.0),
                TextAnchor::Start,
                strong,
                &class,
            )
        }),
    };
}
