//! Draws the lanes: each as its server or client is at the time, with its name on the left, and the
//! zigzag of a partition between them.

use zablab_sim::world::End;
use zablab_store::base::ServerId;

use super::frame::Frame;
use super::model::{Horizon, Lane, LaneLook, Spot, Subject};
use super::sheet::{PieceTiming, Sheet};
use crate::stage::draw::{ServerToken, Shape};
use crate::stage::facts::state::{ShownRole, State};
use crate::stage::layout::geometry::{Area, Point, area, point, within};
use crate::stage::layout::width::{bold, regular};
use crate::stage::marks::{Layer, Mark, server_state, server_token};
use crate::stage::svg::Canvas;

impl Frame<'_> {
    /// The entries of a list of changes that hold in the window, each with the x at which it begins
    /// and ends there.
    fn stretches<'t, T>(&self, changes: &'t [(Spot, T)]) -> Vec<(f32, f32, &'t T)> {
        let first = changes.partition_point(|(it, _)| it.column < self.window.start);
        let end = changes.partition_point(|(it, _)| self.horizon().has(*it));
        let stretches = (first.min(end).saturating_sub(1)..end).map(|index| {
            let (from, what) = &changes[index];
            let to = changes[..end].get(index + 1).map(|(it, _)| self.x(*it));
            let from = if index == 0 {
                self.scale.left
            } else {
                self.x(*from)
            };
            (from, to.unwrap_or(self.end()), what)
        });
        stretches.filter(|(from, to, _)| to > from).collect()
    }

    /// The y between each two neighbouring servers that are on different sides.
    pub(super) fn partitions(&self, sides: &[Vec<ServerId>]) -> Vec<f32> {
        let side = |lane: Lane| {
            sides
                .iter()
                .position(|it| it.iter().any(|id| lane == Lane::Server(*id)))
        };
        let parted = self.lanes.windows(2).filter(
            |pair| matches!((side(pair[0].0), side(pair[1].0)), (Some(a), Some(b)) if a != b),
        );
        parted.map(|pair| pair[0].1.midpoint(pair[1].1)).collect()
    }

    /// The names on the left, as the servers and clients are at `horizon`. `state` has what a lane
    /// does not show, and `is_now` says whether it is the state there.
    pub(super) fn names(&self, horizon: Horizon, state: &State, is_now: bool) -> Vec<Mark> {
        let (scale, chart) = (&self.scale, self.scale.chart());
        let (size, room) = (within(self.pitch * 0.62, 21.0, 36.0), scale.left - 10.0);
        let mark = |&(lane, y): &(Lane, f32)| {
            let (look, center) = (chart.look(lane, horizon), point(1.0 + room / 2.0, y));
            let (owner, place, shape, data) = match lane {
                Lane::Server(id) => {
                    let server = state.server(id)?;
                    let mut token = server_token(state, server);
                    if let Some(LaneLook::Server {
                        role, is_frozen, ..
                    }) = look
                    {
                        let is_overtaken = token.is_overtaken && is_now;
                        token = ServerToken {
                            role,
                            is_frozen,
                            is_overtaken,
                            ..token
                        };
                    }
                    let data = ("server", id.to_string(), server_state(server));
                    let place = Area::around(center, size, size);
                    (End::Server(id), place, Shape::Token(token), data)
                }
                Lane::Client(id) => {
                    let (whole, font) = (scale.words.lane(lane), bold(scale.font + 1.0));
                    let mut name = font.shortened(room - 4.0, &whole);
                    if name.is_empty() {
                        name.extend(whole.chars().next());
                    }
                    let (class, word) = match look {
                        Some(LaneLook::Frozen) => ("bubble-frozen", "paused"),
                        Some(LaneLook::Connected) => ("", "connected"),
                        Some(LaneLook::Disconnected) => ("", "connecting"),
                        _ => ("bubble-ended", "closed"),
                    };
                    let width = (font.width(&name) + 10.0).max(size).min(room);
                    let place = Area::around(center, width, (size * 0.8).max(17.0));
                    let data = (
                        "client",
                        chart.client_names[usize::from(id.0)].clone(),
                        word,
                    );
                    (End::Client(id), place, Shape::Bubble(name, class), data)
                }
                Lane::Vault => return None,
            };
            let key = format!("chart/{}-{}", data.0, data.1);
            Some(Mark {
                owner: Some(owner),
                data: Some(data),
                ..Mark::new(&key, (Layer::Token, place), shape)
            })
        };
        self.lanes.iter().filter_map(mark).collect()
    }
}

impl Sheet<'_> {
    pub(super) fn draw_lanes(&mut self) {
        let (frame, chart) = (self.frame, self.frame.scale.chart());
        let (mut c, whole) = (Canvas::default(), [frame.scale.left, frame.end()]);
        for &(lane, y) in &frame.lanes {
            let class = if lane == Lane::Vault {
                "pen hue-copy"
            } else {
                "chart-rule"
            };
            c.line(&whole.map(|x| point(x, y)), class);
            for (from, to, look) in frame.stretches(chart.looks.get(&lane).map_or(&[], |it| it)) {
                draw_stretch(&mut c, [point(from, y), point(to, y)], *look);
            }
        }
        for (from, to, sides) in frame.stretches(&chart.sides) {
            for y in frame.partitions(sides) {
                let teeth =
                    (0..).map(|nth: u16| (from + f32::from(nth) * 6.0, nth.is_multiple_of(2)));
                let teeth = teeth.take_while(|(x, _)| *x <= to);
                let corners = teeth.map(|(x, is_up)| point(x, y + if is_up { -3.0 } else { 3.0 }));
                c.line(&Vec::from_iter(corners), "pen hue-loss");
            }
        }
        let breaks = frame.drawn_columns();
        let breaks =
            breaks.filter(|it| it.1.is_omitted || matches!(it.1.subject, Subject::Wait(_)));
        for (_, _, placed) in breaks {
            let servers = frame
                .lanes
                .iter()
                .filter(|it| matches!(it.0, Lane::Server(_)));
            for (x, y) in servers.map(|(_, y)| (placed.x + placed.width / 2.0, *y)) {
                for x in [x - 2.5, x + 2.5] {
                    c.line(
                        &[point(x - 3.0, y + 7.0), point(x + 3.0, y - 7.0)],
                        "chart-lane",
                    );
                }
            }
        }
        let group = self.group("chart/lanes".to_owned(), c);
        self.add_below(group, PieceTiming::Always);
        if let Some(y) = frame.y(Lane::Vault) {
            let (mut c, font) = (Canvas::default(), bold(frame.scale.font));
            let center = point((frame.scale.left - 8.0) / 2.0, y);
            c.centered(
                center,
                &frame.scale.words.lane(Lane::Vault),
                font,
                "text-hue hue-copy",
            );
            let group = self.group("chart/vault".to_owned(), c);
            self.add_above(group, PieceTiming::Fixed);
        }
    }

    /// Says what the stretches mean that have room for it. It comes after all other text.
    pub(super) fn caption_lanes(&mut self) {
        let (frame, chart) = (self.frame, self.frame.scale.chart());
        let (lang, font) = (frame.scale.words.lang, regular(frame.scale.font));
        let lowest = frame
            .lanes
            .iter()
            .rfind(|it| matches!(it.0, Lane::Server(_)));
        let mut c = Canvas::default();
        for &(lane, y) in &frame.lanes {
            for (from, to, look) in frame.stretches(chart.looks.get(&lane).map_or(&[], |it| it)) {
                let (text, y, class) = match look {
                    LaneLook::Disconnected => (lang.pick("no connection", "没有连接"), y, ""),
                    LaneLook::Frozen
                    | LaneLook::Server {
                        is_frozen: true, ..
                    } => (lang.pick("frozen", "已冻结"), y, ""),
                    LaneLook::Server {
                        has_unforced: true, ..
                    } if lowest == Some(&(lane, y)) => {
                        let text = lang.pick("only in memory", "只在内存中");
                        (text, y + frame.scale.pill(), "text-hue hue-volatile")
                    }
                    _ => continue,
                };
                if font.width(text) + 8.0 < to - from {
                    // Messages leave a client's lane at the end of such a stretch.
                    let center = [(from.midpoint(to).min(from + font.width(text)), y)];
                    self.caption(&mut c, &center, &[text.to_owned()], (font, class));
                }
            }
        }
        let group = self.group("chart/captions".to_owned(), c);
        self.add_below(group, PieceTiming::Always);
    }
}

fn draw_stretch(c: &mut Canvas, ends: [Point; 2], look: LaneLook) {
    let [from, to] = ends;
    let band = |height: f32| area(from.x, from.y - height / 2.0, to.x - from.x, height);
    match look {
        LaneLook::Absent => {}
        LaneLook::Connected => c.line(&ends, "chart-lane connection-broken"),
        LaneLook::Disconnected => c.rect(band(18.0), 0.0, "chart-off"),
        LaneLook::Frozen
        | LaneLook::Server {
            is_frozen: true, ..
        } => {
            c.rect(band(16.0), 0.0, "memory-frozen");
        }
        LaneLook::Server { role, .. } if role.is_down() => c.rect(band(12.0), 0.0, "chart-off"),
        LaneLook::Server {
            has_unforced: true, ..
        } => {
            c.rect(band(10.0), 0.0, "chart-unforced");
            c.line(&ends, "chart-lane chart-dashed hue-volatile");
        }
        LaneLook::Server { role, .. } => c.line(
            &ends,
            match role {
                ShownRole::Leader | ShownRole::Elected => "chart-lane chart-leads",
                ShownRole::Looking => "chart-lane chart-dashed hue-lead",
                _ => "chart-lane",
            },
        ),
    }
}
