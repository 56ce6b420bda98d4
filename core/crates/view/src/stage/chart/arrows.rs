//! Draws the messages as arrows from lane to lane.

use litemap::LiteMap;
use zablab_sim::world::{Message, Payload};

use super::model::{Arrow, Fate, Horizon, Lane, Spot, Subject};
use super::sheet::{PieceTiming, Sheet};
use super::signs::FADED;
use super::subjects::ChartWords;
use crate::facts::incidents::MessageFault;
use crate::panels::inspect::target::Target;
use crate::stage::draw::StageIcon;
use crate::stage::facts::sends::is_vote;
use crate::stage::layout::geometry::{Area, Point, area, mix, point};
use crate::stage::layout::width::bold;
use crate::stage::svg::Canvas;
use crate::stage::{Pressable, message_name};
use crate::words::names;

/// The width of the slanted ends of a message that is held up.
const SLANT: f32 = 22.0;
/// Of the messages that wait on one link, only the first few have room.
const WAITING_MAX: usize = 3;
/// The least time that an arrow takes, in milliseconds.
const FLIGHT_MIN: f32 = 200.0;

#[derive(Clone, Debug)]
pub(super) struct ArrowShape {
    /// If there are more than two, the line from the second to the third is dotted.
    corners: Vec<Point>,
    /// `None` while the message is on its way.
    fate: Option<Fate>,
    hue: &'static str,
    weight: &'static str,
}

impl ArrowShape {
    /// Draws this share of the way, which is measured along the time axis.
    pub(super) fn draw(&self, share: f32) -> Canvas {
        let (mut c, hue) = (Canvas::default(), self.hue);
        let (first, last) = (self.corners[0], self.corners[self.corners.len() - 1]);
        let x = mix(first.x, last.x, share);
        c.circle(first, 2.5, &format!("fill-hue {hue}"));
        for (nth, pair) in self.corners.windows(2).enumerate() {
            let (from, mut to) = (pair[0], pair[1]);
            let is_last = nth + 2 == self.corners.len() || share < 1.0 && x < to.x;
            if share < 1.0 && is_last {
                let is_straight = self.corners.len() == 2;
                let part = if is_straight {
                    share
                } else {
                    (x - from.x) / (to.x - from.x).max(0.1)
                };
                to = between(from, to, part);
            }
            let style = if nth == 1 { "chart-held" } else { self.weight };
            c.line(&[from, to], &format!("chart-arrow {style} {hue}"));
            if is_last {
                match self.fate {
                    Some(Fate::Lost) if share >= 1.0 => {
                        c.icon(StageIcon::Cross.markup(), to, 22.0, "hue-loss");
                    }
                    None if share >= 1.0 => {}
                    _ => self.draw_head(&mut c, from, to),
                }
                break;
            }
        }
        c
    }

    fn draw_head(&self, c: &mut Canvas, from: Point, tip: Point) {
        let (x, y) = (tip.x - from.x, tip.y - from.y);
        let size = if self.weight == "chart-thin" {
            7.0
        } else {
            10.0
        };
        let scale = size / (x * x + y * y).sqrt().max(0.1);
        let (x, y) = (x * scale, y * scale);
        let wing = |side: f32| point(tip.x - x + y * side, tip.y - y - x * side);
        let class = format!("fill-hue {}", self.hue);
        c.line(&[tip, wing(0.42), wing(-0.42), tip], &class);
    }
}

const fn between(from: Point, to: Point, share: f32) -> Point {
    point(mix(from.x, to.x, share), mix(from.y, to.y, share))
}

impl Arrow {
    pub(super) fn is_arrived_vote(&self) -> bool {
        self.message.as_deref().is_some_and(is_vote) && matches!(self.end, Some((_, Fate::Arrives)))
    }

    pub(super) fn end_by(&self, horizon: Horizon) -> Option<(Spot, Fate)> {
        self.end.filter(|(it, _)| horizon.has(*it))
    }

    /// The last spot at which a reader has learnt something of the message.
    pub(super) fn known_by(&self, horizon: Horizon) -> Option<Spot> {
        let held = self.held.map(|(it, _)| it).filter(|it| horizon.has(*it));
        self.end_by(horizon).map(|(it, _)| it).or(held)
    }
}

impl ChartWords<'_> {
    /// Why a message is held up.
    pub(super) fn hindrance(&self, fault: MessageFault) -> String {
        let lang = self.lang;
        let text = match fault {
            MessageFault::Delayed(by) => {
                &say!(lang, "{by} late", "延迟 {by}"; by = self.label(&names::exactly(by)))
            }
            MessageFault::BehindDelayed => lang.pick("waits in line", "排队等待"),
            MessageFault::Frozen => lang.pick("unread", "无人读取"),
            MessageFault::SlowLink => lang.pick("slow", "链路慢"),
            _ => lang.pick("sent again", "重传"),
        };
        text.to_owned()
    }
}

impl Sheet<'_> {
    pub(super) fn draw_arrows(&mut self) -> Vec<(usize, ArrowShape)> {
        let (frame, chart) = (self.frame, self.frame.scale.chart());
        let (mut shapes, mut rails) = (Vec::new(), Vec::new());
        let mut waiting = LiteMap::<(Lane, Lane), usize>::new();
        for (index, arrow) in chart.arrows.iter().enumerate() {
            let is_drawn = match arrow.end_by(frame.horizon()) {
                Some((spot, _)) => frame.shows(spot),
                None if arrow.known_by(frame.horizon()).is_some() => {
                    let count = waiting.entry((arrow.from, arrow.to)).or_default();
                    *count += 1;
                    *count <= WAITING_MAX
                }
                None => false,
            };
            let shape = is_drawn.then(|| self.shape(arrow, &mut rails)).flatten();
            shapes.extend(shape.map(|it| (index, it)));
        }
        for (index, shape) in &shapes {
            let arrow = &chart.arrows[*index];
            let mut group = self.group(format!("chart/arrow{index}"), shape.draw(1.0));
            if let Some(message) = &arrow.message {
                let state = match shape.fate {
                    Some(Fate::Arrives) => "arrived",
                    Some(Fate::Lost) => "lost",
                    None => "waits",
                };
                group = (group
                    .with("data-kind", "message")
                    .with("data-id", message.id))
                .with("data-state", state)
                .with("data-name", message.payload.word());
                self.offer(arrow, message, shape, &shapes);
            }
            // A message that merely arrives at an effect of an event is no effect of it.
            let sent = arrow.message.as_ref().map_or(arrow.step, |it| it.step.0);
            if ![sent, arrow.step].into_iter().all(self.is_highlighted) {
                group = group.faded(FADED);
            }
            self.add_above(group, self.flight(arrow, shape));
        }
        shapes
    }

    fn flight(&self, arrow: &Arrow, shape: &ArrowShape) -> PieceTiming {
        let (first, last) = (shape.corners[0], shape.corners[shape.corners.len() - 1]);
        let was_held = arrow.held.is_some_and(|(it, _)| !self.moves(it));
        if was_held && self.is_animated() && self.time(last.x) > 0.0 {
            // The line of a held message is there already, up to where the move begins.
            let mut fresh = self
                .frame
                .drawn_columns()
                .filter(|it| self.fresh.contains(&it.0));
            let edge = fresh.next().map_or(first.x, |it| it.2.x.max(first.x));
            let share = ((edge - first.x) / (last.x - first.x).max(1.0)).min(0.99);
            let end = self.time(last.x);
            return PieceTiming::Flies(-end * share / (1.0 - share), end, shape.clone());
        }
        let known = arrow.known_by(self.frame.horizon());
        if !known.is_some_and(|it| self.moves(it)) {
            return PieceTiming::Always;
        }
        let end = self.time(last.x).max(FLIGHT_MIN);
        PieceTiming::Flies(self.time(first.x).min(end - FLIGHT_MIN), end, shape.clone())
    }

    /// `rails` has the dotted lines so far, so that the next one finds a height of its own.
    fn shape(&self, arrow: &Arrow, rails: &mut Vec<Area>) -> Option<ArrowShape> {
        let (frame, chart) = (self.frame, self.frame.scale.chart());
        let (from_y, to_y) = (frame.y(arrow.from)?, frame.y(arrow.to)?);
        let (toward, end) = ((to_y - from_y).signum(), arrow.end_by(frame.horizon()));
        let mut from = point(frame.departure(arrow.from, arrow.start), from_y);
        let mut to = point(
            end.map_or(frame.end(), |(it, _)| frame.x(it)).max(from.x),
            to_y,
        );
        // A request and its reply touch the edge of their bar.
        let bar = self.frame.scale.pill() / 2.0;
        match arrow
            .message
            .as_ref()
            .map(|it| (&it.payload, it.payload.word()))
        {
            Some((Payload::ToServer(_), "request")) => from.y += bar,
            Some((Payload::ToClient(_), "reply")) => to.y += bar,
            _ => {}
        }
        let near = to_y - toward * frame.pitch / 2.0;
        if let Some((spot, Fate::Lost)) = end {
            let sides = chart.sides.iter().rfind(|(it, _)| it.column <= spot.column);
            let cuts = sides
                .map(|(_, it)| frame.partitions(it))
                .unwrap_or_default();
            let mut crossed = cuts.into_iter().filter(|y| (y - from_y) * (to_y - y) > 0.0);
            to.y = crossed.next().unwrap_or(near);
        }
        let mut corners = vec![from, to];
        if arrow.held.is_some() && (end.is_none() || to.x - from.x > 3.0 * SLANT) {
            let (left, right) = (from.x + SLANT, to.x.max(from.x + 2.0 * SLANT));
            let (left, right) = (
                left.min(frame.scale.right - 8.0),
                right.min(frame.scale.right),
            );
            let rail = |nth: f32| area(left, near - toward * nth - 2.0, right - left, 4.0);
            let step = if frame.pitch > 70.0 {
                frame.scale.pill() + 1.0
            } else {
                5.0
            };
            let mut all = [0.0, step, -step].into_iter().map(rail);
            let free = all.find(|it| !rails.iter().any(|other| other.overlaps(*it)));
            let rail = free.unwrap_or(rail(0.0));
            let y = rail.center().y;
            rails.push(rail);
            corners = match end {
                Some(_) => vec![from, point(left, y), point(to.x - SLANT, y), to],
                None => vec![
                    from,
                    point(left.max(from.x), y),
                    point(right.max(from.x), y),
                ],
            };
        }
        let known = arrow.known_by(frame.horizon())?;
        let hue = match (&arrow.message, chart.columns[known.column].subject) {
            (_, subject @ Subject::NewLeaderAck) if end.is_some() => subject.hue(),
            (Some(message), _) => message_name(&message.payload).1,
            (None, _) => "hue-copy",
        };
        Some(ArrowShape {
            corners,
            fate: end.map(|(_, fate)| fate),
            hue,
            weight: match self.is_fresh(known) {
                _ if arrow.is_minor => "chart-thin",
                true => "chart-thick",
                false => "",
            },
        })
    }

    /// Makes a message pressable, at a place where the other arrows of a broadcast are apart from
    /// it.
    fn offer(
        &mut self,
        arrow: &Arrow,
        message: &Message,
        shape: &ArrowShape,
        all: &[(usize, ArrowShape)],
    ) {
        let (frame, words) = (self.frame, self.frame.scale.words);
        let column = |it: &Arrow| it.end_by(frame.horizon()).map(|(it, _)| it.column);
        let others = all.iter().map(|(index, _)| &words.chart.arrows[*index]);
        let mates = others.filter(|it| column(it) == column(arrow));
        let shares =
            |end: fn(&Arrow) -> Lane| mates.clone().filter(|it| end(it) == end(arrow)).count();
        let center = match shape.corners[..] {
            [_, left, right, ..] => between(left, right, 0.5),
            [from, to] => {
                // The place is half a lane away from the end that the arrow has to itself.
                let away = (frame.pitch / 2.0 / (to.y - from.y).abs().max(1.0)).min(0.5);
                match shares(|it| it.from).cmp(&shares(|it| it.to)) {
                    std::cmp::Ordering::Greater => between(from, to, 1.0 - away),
                    std::cmp::Ordering::Less => between(from, to, away),
                    std::cmp::Ordering::Equal => between(from, to, 0.5),
                }
            }
            _ => return,
        };
        let (what, from, to) = (
            words.message(message),
            words.lane(arrow.from),
            words.lane(arrow.to),
        );
        let pressable = Pressable {
            target: Target::Message(message.id),
            id: format!("message-{}", message.id),
            name: say!(words.lang, "{what} from {from} to {to}", "{from} 发给 {to} 的 {what}"; what, from, to),
            area: Area::around(center, 16.0, 16.0),
            knob: None,
        };
        let corners = shape.corners.iter().map(|it| (it.x, it.y)).collect();
        self.picture.controls.arrows.push((message.id, corners));
        // A message that a cut has stopped and that is sent again has two arrows.
        let columns = &mut self.picture.controls.columns;
        for it in columns.iter_mut() {
            it.messages.retain(|it| it.target != pressable.target);
        }
        let x = shape.corners[shape.corners.len() - 1].x;
        if let Some(column) = columns.iter_mut().rfind(|it| it.body.x < x) {
            let above = column
                .messages
                .partition_point(|it| it.area.y <= pressable.area.y);
            column.messages.insert(above, pressable);
        }
    }

    /// Names the messages that are held up, since no heading does.
    pub(super) fn label_arrows(&mut self, shapes: &[(usize, ArrowShape)]) {
        let (scale, words) = (&self.frame.scale, self.frame.scale.words);
        for (index, shape) in shapes {
            let arrow = &words.chart.arrows[*index];
            let (Some(message), Some((since, fault)), [_, left, right, ..]) =
                (&arrow.message, arrow.held, &shape.corners[..])
            else {
                continue;
            };
            let (name, why, font) = (
                words.message(message),
                words.hindrance(fault),
                bold(scale.font),
            );
            let whole = say!(words.lang, "{name}, {why}", "{name}，{why}"; name, why);
            let mut places = [whole, name, why].into_iter().filter_map(|text| {
                let width = font.width(&text) + 14.0;
                // The label of a message that is still on its way may reach into the blank future.
                let x = match shape.fate {
                    None => (left.x + 8.0).max(left.x.midpoint(right.x) - width / 2.0),
                    Some(_) if width < right.x - left.x => left.x.midpoint(right.x) - width / 2.0,
                    Some(_) => return None,
                };
                let (x, height) = (x.min(scale.right - width), scale.pill() - 2.0);
                Some((area(x, left.y - height / 2.0, width, height), text))
            });
            let Some((place, text)) = places.find(|(it, _)| self.is_free(*it)) else {
                continue;
            };
            let mut c = Canvas::default();
            c.rect(place, place.height / 2.0, &format!("pill {}", shape.hue));
            c.centered(
                place.center(),
                &text,
                font,
                &format!("text-hue {}", shape.hue),
            );
            self.taken.push(place);
            let group = self.group(format!("chart/held{index}"), c);
            self.add_above(group, self.appearance(since, place.x));
        }
    }
}
