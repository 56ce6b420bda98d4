//! Exports part of a run as an SVG sequence chart, with time running downwards and the servers drawn at the bottom.
//!
//! Each move (simulation steps of one kind that are shown together, such as all followers acknowledging) gets a numbered band
//! with one horizontal arrow per message. The legend describes each move in a sentence.

use std::sync::Arc;

use super::layout::{MARGIN, PlacedGroup, STAGE, Type, markup};
use super::{Figure, FigureMoment, Svg};
use crate::Lang;
use crate::stage::Presentation;
use crate::stage::layout::geometry::{Area, Coarse, area, point, within};
use crate::stage::layout::width::{bold, regular};
use crate::stage::marks::{role_words, transfer_words};
use crate::stage::svg::Canvas;
use crate::stage::tag::MessageLabel;
use crate::stage::{Animation, DeliveryState, Send, Shot, SvgGroup};
use zablab_sim::world::End;

const LEGEND: Type = Type(19.0);
/// The width of the left column that holds the move numbers.
const GUTTER: f32 = 44.0;
/// The horizontal distance between the extra lifelines on the left of the chart. They are for clients that do not appear in
/// the picture of the servers.
const CLIENT: f32 = 150.0;
/// The length of an arrowhead.
const HEAD: f32 = 12.0;

/// The sequence chart, which is drawn above the picture of the servers and uses that picture's coordinates.
struct Chart<'a> {
    stage: &'a Animation,
    lang: Lang,
    /// The endpoint, x position and name of each lifeline, from left to right.
    lifelines: Vec<(End, f32, String)>,
    /// The x position of the lifeline of the vault, if any files are transferred.
    vault: Option<f32>,
    /// The left and right edges of the chart.
    edges: (f32, f32),
    /// Where the next row begins.
    y: f32,
    /// `bands` is drawn behind the lifelines, and `rows` in front of them.
    bands: Canvas,
    rows: Canvas,
}

pub(super) fn of(figure: &Figure, moments: &[FigureMoment]) -> Option<Svg> {
    let shots = moments.iter().map(|it| &*it.shot);
    let shots: Vec<&Shot> = shots.filter(|it| !it.is_still()).collect();
    // The lifelines end at the servers, so they are unfolded.
    let mut last = Shot::clone(shots.last()?).presented(Presentation::default());
    Arc::make_mut(&mut last.after).bytes = None;
    let stage = last.animation(STAGE.0 as u32, STAGE.1 as u32, figure.lang);
    let mut chart = Chart::new(&stage, &shots);
    let lines: Vec<&str> = shots.iter().map(|it| it.line.get(figure.lang)).collect();
    for (nth, shot) in shots.iter().enumerate() {
        chart.add_move(shot, nth + 1, nth + 1 == shots.len());
    }
    let (left, right) = chart.edges;
    let (mut words, width) = (Canvas::default(), right - left + 2.0 * MARGIN);
    let mut top = figure.head(&mut words, width) + MARGIN / 2.0;
    // If two runs are compared, only the first is charted. Always draw its name, even in a figure without a caption, because
    // that run may use a protocol that differs from ZooKeeper's.
    if let Some(([name, _], _)) = &moments[0].beside {
        top += LEGEND.write(
            &mut words,
            name.get(figure.lang),
            area(MARGIN, top, right - left, 0.0),
        );
    }
    let (picture, height) = chart.on_servers();
    let mut bottom = top + height + MARGIN / 2.0;
    if figure.has_caption {
        let place = area(MARGIN, bottom, right - left, 0.0);
        bottom += legend(&mut words, &lines, place) + MARGIN / 2.0;
    }
    let corner = point(MARGIN - left, top);
    let body = format!(
        r#"{}<g transform="translate({corner})">{picture}</g>"#,
        words.content()
    );
    Some(figure.file((width, bottom), &lines.join(" "), &body))
}

/// A sequence chart with the stage's CSS classes, and the part of the stage that goes below it.
#[derive(Clone, Debug)]
pub struct ChartParts {
    /// The SVG elements of the chart.
    pub rows: String,
    pub height: f32,
    /// The stage without its messages and links.
    pub servers: Vec<SvgGroup>,
    /// The y in the stage above which it is cut off.
    pub cut: f32,
}

impl ChartParts {
    /// Charts `shots` within the width of `stage`, which shows the servers after the last of them.
    /// Returns `None` if the lifelines need more room.
    pub fn within(stage: &Animation, shots: &[&Shot]) -> Option<Self> {
        let mut chart = Chart::new(stage, shots);
        let mut neighbours = chart.lifelines.windows(2);
        let is_crowded = neighbours.any(|pair| pair[1].1 - pair[0].1 < GUTTER);
        if is_crowded || chart.lifelines.first()?.1 < GUTTER - 4.0 {
            return None;
        }
        chart.edges.0 = -6.0;
        for (nth, shot) in shots.iter().enumerate() {
            chart.add_move(shot, nth + 1, nth + 1 == shots.len());
        }
        Some(chart.parts())
    }
}

/// Writes the numbered lines in two columns and returns their height.
fn legend(c: &mut Canvas, lines: &[&str], place: Area) -> f32 {
    let (width, between) = (place.width / 2.0, 8.0);
    let room = width - GUTTER - MARGIN;
    let height = |line: &str| LEGEND.lines(line, room).len() as f32 * LEGEND.line() + between;
    let all: f32 = lines.iter().map(|it| height(it)).sum();
    let mut heights = [0.0_f32; 2];
    for (nth, line) in lines.iter().enumerate() {
        let column = usize::from(heights[1] > 0.0 || heights[0] + height(line) / 2.0 > all / 2.0);
        let (x, y) = (place.x + width * column as f32, place.y + heights[column]);
        number(c, nth + 1, (x, y + LEGEND.line() / 2.0));
        heights[column] += LEGEND.write(c, line, area(x + GUTTER, y, room, 0.0)) + between;
    }
    heights[0].max(heights[1])
}

/// Draws the number of a move in the gutter that begins at `x`.
fn number(c: &mut Canvas, number: usize, (x, y): (f32, f32)) {
    let center = point(x + GUTTER / 2.0, y);
    c.circle(center, 13.0, "fill-ink");
    c.centered(center, &number.to_string(), bold(15.0), "text-reverse");
}

impl<'a> Chart<'a> {
    fn new(stage: &'a Animation, shots: &[&Shot]) -> Self {
        let (columns, is_above) = (&stage.columns, stage.plan.clients_above.is_some());
        let mut lifelines: Vec<(End, f32, String)> = Vec::new();
        let mut left = if is_above { CLIENT * 0.8 } else { 0.0 };
        for scene in shots.iter().map(|it| it.scene()) {
            let servers = scene.state.in_service().map(|it| End::Server(it.id));
            for end in servers.chain(scene.sends.iter().flat_map(|it| [it.from, it.to])) {
                if lifelines.iter().any(|(it, ..)| *it == end) {
                    continue;
                }
                let (x, name) = match end {
                    End::Server(id) => (columns.server(id).map(|it| it.middle()), id.to_string()),
                    End::Client(id) => {
                        let seat = columns.client(id).filter(|_| !is_above);
                        let person = scene.people.iter().find(|it| it.id == id);
                        let name = person.map_or("", |it| it.name.get(stage.plan.lang));
                        (
                            seat.map(|it| it.area.x + it.area.width / 2.0),
                            name.to_owned(),
                        )
                    }
                };
                let x = x.unwrap_or_else(|| {
                    left -= CLIENT;
                    left + CLIENT / 2.0
                });
                lifelines.insert(lifelines.partition_point(|it| it.1 < x), (end, x, name));
            }
        }
        Self {
            stage,
            lang: stage.plan.lang,
            lifelines,
            vault: (shots.iter().any(|it| !it.scene().transfers.is_empty()))
                .then(|| stage.plan.side_middle()),
            edges: (left.min(0.0) - GUTTER, stage.area().width),
            y: stage.plan.metrics.tag,
            bands: Canvas::default(),
            rows: Canvas::default(),
        }
    }

    fn x(&self, end: End) -> f32 {
        let lifeline = self.lifelines.iter().find(|(it, ..)| *it == end);
        lifeline.map_or(0.0, |(_, x, _)| *x)
    }

    fn row_height(&self) -> f32 {
        self.stage.plan.metrics.tag + 8.0
    }

    /// Allocates the next row and returns the y of its middle.
    fn next_row(&mut self) -> f32 {
        self.y += self.row_height();
        self.y - self.row_height() / 2.0
    }

    /// Adds the rows of one move. A message is drawn where it arrives or is lost, not where it is sent. Messages still in flight
    /// are drawn only in the last move.
    fn add_move(&mut self, shot: &Shot, nth: usize, is_last: bool) {
        let (top, (left, right), scene) = (self.y, self.edges, shot.scene());
        let (mut deeds, mut roles) = (Vec::new(), Vec::new());
        for ((server, it), before) in scene.servers().zip(&shot.before.state.servers) {
            let x = self.x(End::Server(server.id));
            if it.times_out {
                deeds.push((x, self.lang.pick("timeout", "超时"), "hue-loss"));
            }
            if it.forces {
                deeds.push((x, "fsync", "hue-durable"));
            }
            if let Some(word) = it.disk_work_word(self.lang) {
                deeds.push((x, word, "hue-copy"));
            }
            let [role, _] = role_words(&scene.state, server, self.lang);
            if role != role_words(&shot.before.state, before, self.lang)[0] {
                let is_down = server.role.is_down();
                roles.push((x, role, if is_down { "hue-loss" } else { "hue-slate" }));
            }
        }
        self.add_messages(shot, |it| {
            it.course == DeliveryState::Arrives && it.phase == 0
        });
        self.add_notes(&deeds);
        self.add_transfers(shot);
        self.add_messages(shot, |it| {
            it.course == DeliveryState::Arrives && it.phase > 0
        });
        self.add_notes(&roles);
        self.add_messages(shot, |it| it.course == DeliveryState::Lost);
        self.add_messages(shot, |it| it.course == DeliveryState::UnderWay && is_last);
        if self.y == top {
            let font = regular(self.stage.plan.metrics.small);
            let line = font.shortened(right - left - 2.0 * GUTTER, shot.line.get(self.lang));
            let (y, width) = (self.next_row(), font.width(&line) + 24.0);
            let center = point((left + GUTTER + right) / 2.0, y);
            let place = Area::around(center, width, font.size * 1.8);
            self.rows.rect(place, 4.0, "pill hue-slate");
            self.rows.centered(center, &line, font, "");
        }
        if nth % 2 == 1 {
            let band = area(left, top, right - left, self.y - top);
            self.bands.rect(band, 6.0, "exception");
        }
        let y = top + self.row_height() / 2.0;
        number(&mut self.rows, nth, (left, y));
    }

    /// Draws the file transfers between servers and the vault, each in a row of its own.
    fn add_transfers(&mut self, shot: &Shot) {
        let (Some(vault), m) = (self.vault, self.stage.plan.metrics) else {
            return;
        };
        for transfer in &shot.scene().transfers {
            let (x, y) = (self.x(End::Server(transfer.server)), self.next_row());
            let ends = if transfer.is_back() {
                (vault, x)
            } else {
                (x, vault)
            };
            self.arrow(ends, DeliveryState::Arrives, y, "hue-copy");
            let names = transfer_words(transfer, &shot.outline, self.lang);
            let name = bold(m.small).fitting(vault - x - m.tag - 3.5 * HEAD, &names);
            if !name.is_empty() {
                let width = bold(m.small).width(&name) + m.tag;
                let center = point(self.label_x(ends, width), y);
                let place = Area::around(center, width, m.tag);
                self.rows.rect(place, m.tag / 2.0, "pill hue-copy");
                self.rows
                    .centered(center, &name, bold(m.small), "text-hue hue-copy");
            }
        }
    }

    /// Draws labels on lifelines. Each entry of `notes` is an x position, a text and the CSS class of a colour. A label that
    /// would overlap another moves down a row.
    fn add_notes(&mut self, notes: &[(f32, &str, &str)]) {
        let m = self.stage.plan.metrics;
        let mut places: Vec<Area> = Vec::new();
        let top = self.y + self.row_height() / 2.0;
        for (x, word, hue) in notes {
            let width = bold(m.small).width(word) + m.tag * 0.7;
            let x = x.min(self.edges.1 - width / 2.0);
            let mut center = point(x, top);
            let around = |center| Area::around(center, width, m.tag * 0.8);
            while places.iter().any(|it| it.overlaps(around(center))) {
                center.y += self.row_height();
            }
            self.y = self.y.max(center.y + self.row_height() / 2.0);
            places.push(around(center));
            self.rows.rect(around(center), 4.0, &format!("pill {hue}"));
            let class = format!("text-hue {hue}");
            self.rows.centered(center, word, bold(m.small), &class);
        }
    }

    /// Draws each message in a row of its own. On a shared line, a broadcast would read as a relay from server to server.
    fn add_messages(&mut self, shot: &Shot, is_wanted: impl Fn(&Send) -> bool) {
        let (m, sends) = (&self.stage.plan.metrics, shot.scene().sends.iter());
        for send in sends.filter(|it| is_wanted(it) && !it.is_earlier) {
            let tag = MessageLabel::of(send, false, (&self.stage.plan, &shot.outline));
            let (ends, y) = ((self.x(send.from), self.x(send.to)), self.next_row());
            self.arrow(ends, send.course, y, tag.hue);
            let center = point(self.label_x(ends, tag.width(m)), y);
            let place = Area::around(center, tag.width(m), m.tag);
            self.rows
                .write(format_args!("{}", tag.draw(place, false, m)));
        }
    }

    fn arrow(&mut self, (from, to): (f32, f32), course: DeliveryState, y: f32, hue: &str) {
        let before = |distance: f32| to - within(to - from, -1.0, 1.0) * distance;
        let (c, tip) = (&mut self.rows, point(to, y));
        let ahead = match course {
            DeliveryState::UnderWay => "flow-ahead",
            _ => "",
        };
        c.circle(point(from, y), 4.5, &format!("fill-hue {hue}"));
        let line = [point(from, y), point(before(HEAD), y)];
        c.line(&line, &format!("flow {ahead} {hue}"));
        if course == DeliveryState::Lost {
            for rise in [-7.0, 7.0] {
                let ends = [point(before(19.0), y + rise), point(before(5.0), y - rise)];
                c.line(&ends, "pen pen-thick hue-loss");
            }
        } else {
            let back = [-0.55, 0.55].map(|it| point(before(HEAD), y + HEAD * it));
            let class = if ahead.is_empty() { "fill-hue" } else { "pill" };
            c.line(&[tip, back[0], back[1], tip], &format!("{class} {hue}"));
        }
    }

    /// The middle of an arrow's label. The label goes into the gap between lifelines that is nearest to the sender and wide
    /// enough, or else onto the middle of the arrow. If the arrow is too short, the label goes beside it.
    fn label_x(&self, (from, to): (f32, f32), width: f32) -> f32 {
        let (left, right) = (from.min(to), from.max(to));
        let all = self.lifelines.iter().map(|(_, x, _)| *x).chain(self.vault);
        let crossed: Vec<f32> = all.filter(|x| (left..=right).contains(x)).collect();
        let middle = |a: f32, b: f32| (b - a >= width + 3.5 * HEAD).then_some((a + b) / 2.0);
        let mut gaps = crossed.windows(2).filter_map(|it| middle(it[0], it[1]));
        let gap = if from < to {
            gaps.next()
        } else {
            gaps.next_back()
        };
        match gap.or(middle(left, right)) {
            Some(x) => x,
            None if left - HEAD - width >= self.edges.0 + GUTTER => left - HEAD - width / 2.0,
            None => (right + HEAD).min(self.edges.1 - width) + width / 2.0,
        }
    }

    fn parts(&self) -> ChartParts {
        let plan = &self.stage.plan;
        let (m, mut lines) = (&plan.metrics, Canvas::default());
        let cut = plan.memory_top - m.token;
        let vault = self
            .vault
            .as_ref()
            .zip(Some(plan.lang.pick("vault", "备份库")));
        let lifelines = self.lifelines.iter().map(|(_, x, name)| (x, &**name));
        for (x, name) in lifelines.chain(vault) {
            let name = bold(m.small).shortened(CLIENT - 10.0, name);
            lines.centered(point(*x, m.tag * 0.4), &name, bold(m.small), "");
            let ends = [point(*x, m.tag * 0.85), point(*x, self.y + m.token * 0.7)];
            lines.line(&ends, "connection");
        }
        let is_network = |it: &SvgGroup| {
            let is_above = plan.clients_above.is_some() && it.key.starts_with("client");
            is_above || it.key.starts_with("message") || it.key.contains("/link/")
        };
        let groups = self.stage.at(u32::MAX).groups.into_iter();
        ChartParts {
            rows: [&self.bands, &lines, &self.rows]
                .iter()
                .fold(String::new(), |all, canvas| all + &canvas.content()),
            height: self.y,
            servers: groups.filter(|group| !is_network(group)).collect(),
            cut,
        }
    }

    /// Renders the chart above the servers. Returns the SVG and its height.
    fn on_servers(&self) -> (String, f32) {
        let ChartParts {
            rows, servers, cut, ..
        } = self.parts();
        let whole = self.stage.area();
        let placed = |group| ("scale(1)".into(), group);
        let parts: Vec<PlacedGroup> = servers.into_iter().map(placed).collect();
        let [y, cut, width, height] = [self.y, cut, whole.width, whole.height - cut];
        let picture = format!(
            r#"{rows}<svg y="{}" width="{width}" height="{height}" viewBox="0 {} {width} {height}">{}</svg>"#,
            Coarse(y),
            Coarse(cut),
            markup(&parts),
            width = Coarse(width),
            height = Coarse(height),
        );
        (picture, y + height)
    }
}
