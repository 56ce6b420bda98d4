//! Draws the messages in flight that a move is not about, as small pointed markers.
//!
//! They queue at their sender's end of the link's own stretch, the oldest in front. A queue that is
//! too long becomes one marker with a count, so that no message is left out. Votes wait above their
//! receiver, and a message that a partition holds up waits at the partition.

use std::rc::Rc;

use zablab_sim::world::End;
use zablab_store::base::Order;

use super::Wire;
use super::labels::free_place;
use crate::Lang;
use crate::stage::facts::flights::InFlight;
use crate::stage::facts::scene::Scene;
use crate::stage::facts::sends::{DeliveryState, Send};
use crate::stage::layout::columns::StageColumns;
use crate::stage::layout::geometry::{Area, Coarse, Point, Route, point};
use crate::stage::layout::outline::Outline;
use crate::stage::layout::plan::{Metrics, StagePlan};
use crate::stage::layout::routes::LinkPath;
use crate::stage::layout::width::bold;
use crate::stage::svg::{Canvas, Label};
use crate::stage::tag::look;
use crate::stage::timing::{REST, Timing};

/// Markers set out when the move's own messages have arrived. They end within the time that the
/// servers take to change, so they make no move longer.
const FLIGHT_MS: f32 = 700.0;
const BETWEEN: f32 = 2.0;
/// The height of a marker, as a share of a label's.
const HEIGHT: f32 = 0.76;

/// One or more groups of messages that are drawn as one.
pub(super) struct Marker<'a> {
    flights: Vec<&'a InFlight>,
    path: LinkPath,
    /// For a vote on its own arc, the points on the two servers to which the arc is tied.
    stems: Option<(Point, Point)>,
    area: Area,
    name: String,
    text: String,
}

pub(crate) fn name(flight: &InFlight, outline: &Outline, lang: Lang) -> String {
    let name = flight.send.name.get(lang);
    match flight.messages.len() {
        1 => format!("{name} {}", outline.label(&flight.send.about, lang))
            .trim_end()
            .to_owned(),
        count
            if flight
                .messages
                .iter()
                .any(|it| it.payload.word() != flight.send.word) =>
        {
            format!("{name} +{}", count - 1)
        }
        count => format!("{name} ×{count}"),
    }
}

/// The markers of a scene, whose places are added to `taken`.
pub(super) fn placed<'a>(
    scene: &'a Scene,
    (plan, columns): (&StagePlan, &StageColumns),
    outline: &Outline,
    taken: &mut Vec<Area>,
) -> Vec<Marker<'a>> {
    let queue_of = |it: &InFlight| {
        let is_counted =
            it.send.round.is_some() && !it.is_held && columns.waiting_arc(plan, &it.send).is_none();
        (
            (!is_counted).then_some(it.send.from),
            it.send.to,
            it.is_held,
            it.send.round.is_some(),
        )
    };
    let mut placer = Placer {
        scene,
        plan,
        columns,
        outline,
        taken,
        named: Vec::new(),
        markers: Vec::new(),
    };
    let (mut rest, mut queues) = (Vec::from_iter(&scene.flights), Vec::new());
    while let Some(&first) = rest.first() {
        let queue = rest.extract_if(.., |it| queue_of(it) == queue_of(first));
        queues.push(Vec::from_iter(queue));
    }
    // A queue that grows must not push back a message that waits alone, so that is placed first.
    queues.order_by_key(|it| it[0].send.round.is_none() && count(it) > 1);
    for queue in queues {
        let first = queue[0];
        match columns.path_of(plan, &first.send) {
            Some(path) if first.send.round.is_some() && !first.is_held => {
                placer.votes(&queue, path)
            }
            Some(path) => placer.queue(&queue, path),
            None => {}
        }
    }
    placer.markers
}

struct Placer<'a, 'b> {
    scene: &'a Scene,
    plan: &'b StagePlan,
    columns: &'b StageColumns,
    outline: &'b Outline,
    taken: &'b mut Vec<Area>,
    /// The kinds of message of which a marker shows the name.
    named: Vec<&'a str>,
    markers: Vec<Marker<'a>>,
}

impl<'a> Placer<'a, '_> {
    fn width(&self, text: &str, send: &Send) -> f32 {
        let (m, is_vote) = (&self.plan.metrics, send.round.is_some());
        m.tag * if is_vote { 0.3 } else { 0.54 }
            + icon_width(text, is_vote, m)
            + bold(m.small).width(text)
    }

    fn votes(&mut self, votes: &[&'a InFlight], path: LinkPath) {
        let (plan, to) = (self.plan, path.route.to);
        let arc = self.columns.waiting_arc(plan, &votes[0].send);
        let text = match (count(votes), votes[0].candidate) {
            (1, Some(candidate)) if arc.is_some() => candidate.to_string(),
            (count, _) => format!("×{count}"),
        };
        let receiver = self
            .columns
            .servers
            .iter()
            .find(|it| End::Server(it.id) == votes[0].send.to);
        let corner = receiver.map_or(to, |it| {
            point(
                it.middle() - it.token.min(it.width * 0.7) * 0.7,
                plan.memory_top - it.token * 0.66,
            )
        });
        let wanted = arc.map_or(corner, |it| it.route.to);
        let marker = self.add(
            votes,
            arc.unwrap_or(path),
            text,
            (wanted, (wanted.x - 6.0, wanted.x + 6.0)),
        );
        marker.stems = arc.map(|_| (path.route.from, to));
    }

    /// The part of a link's stretch on which its markers queue. A client's wire is so close above
    /// those of the servers that its markers would push theirs aside, and these would slip back
    /// afterwards. So that part ends at the first server that the wire passes.
    fn queue_stretch(&self, send: &Send, path: &LinkPath) -> (f32, f32) {
        let (start, end) = path.stretch;
        if send.is_between_servers() || self.plan.clients_above.is_some() {
            return (start, end);
        }
        let middles = self.columns.servers.iter().map(|it| it.middle());
        let nearer = |end: f32, x: f32| match (start - x) * (end - x) < 0.0 {
            true => x,
            false => end,
        };
        (start, middles.fold(end, nearer))
    }

    fn queue(&mut self, queue: &[&'a InFlight], path: LinkPath) {
        let (m, first, Route { from, to, .. }) = (self.plan.metrics, queue[0], path.route);
        let heading = (to.x - from.x).signum();
        let (a, b) = self.queue_stretch(&first.send, &path);
        let parts = |size| Vec::from_iter(queue.chunks(size).map(|it| (it, count_text(it))));
        let length_of = |all: &[(&[&InFlight], String)]| -> f32 {
            all.iter()
                .map(|(_, text)| self.width(text, &first.send) + BETWEEN)
                .sum()
        };
        // The rest of the stretch is for the other direction, and for a label.
        let single = Some(parts(1)).filter(|it| length_of(it) <= (a - b).abs() * 0.6);
        let mut drawn = single.unwrap_or_else(|| parts(queue.len()));
        // One message of each kind that sets out is named, so that the icons can be learned.
        let word = first.send.name.get(self.plan.lang);
        let is_named = count(queue) == 1
            && first.is_new
            && !first.is_held
            && !self.named.contains(&word)
            && self.width(word, &first.send) <= (a - b).abs() * 1.1
            && is_alone(&first.send, self.scene);
        if is_named {
            word.clone_into(&mut drawn[0].1);
        }
        let length = length_of(&drawn);
        self.named.extend(is_named.then_some(word));
        let nearer = |a: f32, b: f32| if (a - b) * heading < 0.0 { a } else { b };
        let crossed = self
            .columns
            .gaps
            .iter()
            .copied()
            .filter(|x| (from.x - x) * (to.x - x) < 0.0);
        let cut = crossed
            .reduce(nearer)
            .unwrap_or(path.cut_point().x - heading * m.tag * 0.3);
        let mut tail = match first.is_held {
            true => cut - heading * (length + m.pad.max(6.0)),
            false if path.is_arc => b - heading * length / 2.0,
            false => nearer(a, b),
        };
        for (flights, text) in drawn.into_iter().rev() {
            let x = tail + heading * self.width(&text, &first.send) / 2.0;
            let end = if first.is_held { x } else { to.x };
            let wanted = point(x, path.rest_y(m.tag * HEIGHT) + path.sag(x));
            let on_wire = (from.x.min(end).min(x), from.x.max(end).max(x));
            let area = self.add(flights, path, text, (wanted, on_wire)).area;
            tail = area.center().x + heading * (area.width / 2.0 + BETWEEN);
        }
    }

    /// Adds a marker at the free place nearest to `wanted`, within the range of x if possible.
    fn add(
        &mut self,
        flights: &[&'a InFlight],
        path: LinkPath,
        text: String,
        (wanted, range): (Point, (f32, f32)),
    ) -> &mut Marker<'a> {
        let (plan, send) = (self.plan, &flights[0].send);
        let (width, height) = (self.width(&text, send), plan.metrics.tag * HEIGHT);
        let levels =
            [0.0, -0.5, 0.5, -1.05, 1.05].map(|it| (wanted.y + it * height).max(height / 2.0));
        let free = [range, (0.0, plan.width)].into_iter().find_map(|range| {
            let on = |y| free_place(point(wanted.x, y), (width, height), range, plan, self.taken);
            levels.into_iter().find_map(on)
        });
        let area = free.unwrap_or(Area::around(wanted, width, height));
        self.taken.push(area);
        let [from, to] = [send.from, send.to].map(|it| self.scene.name_of(it));
        let what = name(flights[0], self.outline, plan.lang);
        let name = match count(&flights[1..]) {
            0 => format!("{what}, {from} → {to}"),
            more => format!("{what}, {from} → {to}, +{more}"),
        };
        self.markers.push_mut(Marker {
            flights: flights.to_vec(),
            path,
            stems: None,
            area,
            name,
            text,
        })
    }
}

/// Whether nothing else arrives or travels on the link of this message.
fn is_alone(send: &Send, scene: &Scene) -> bool {
    let arriving = scene
        .sends
        .iter()
        .filter(|it| it.course == DeliveryState::Arrives);
    let mut all = arriving.chain(scene.flights.iter().map(|it| &it.send));
    all.all(|it| it.id == send.id || !it.shares_link(send))
}

fn count(flights: &[&InFlight]) -> usize {
    flights.iter().map(|it| it.messages.len()).sum()
}

fn count_text(flights: &[&InFlight]) -> String {
    match count(flights) {
        1 => String::new(),
        count => format!("×{count}"),
    }
}

/// Votes are many and have little room, so a text takes the place of their icon.
fn icon_width(text: &str, is_vote: bool, m: &Metrics) -> f32 {
    if is_vote && !text.is_empty() {
        0.0
    } else {
        m.tag * 0.56
    }
}

impl Marker<'_> {
    fn ids(&self) -> impl Iterator<Item = u64> {
        self.flights
            .iter()
            .flat_map(|it| &it.messages)
            .map(|it| it.id)
    }

    pub(super) fn has(&self, send: &Send) -> bool {
        self.ids().any(|id| id == send.id)
    }

    /// After a cut, a message is sent again under another id.
    pub(super) fn continues(&self, earlier: &Self) -> bool {
        let (old, new) = (earlier.flights[0], self.flights[0]);
        earlier.has(&new.send)
            || self.has(&old.send)
            || old.is_held
                && !new.is_held
                && (old.send.from, old.send.to) == (new.send.from, new.send.to)
    }

    /// Lets messages arrive that no sentence mentions, so that they do not vanish on their way.
    pub(super) fn passing(&self, scene: &Scene, timing: &Timing, plan: &StagePlan) -> Option<Wire> {
        let (send, route) = (&self.flights[0].send, self.path.route);
        let arrives = scene.arrived.contains(&send.id);
        arrives.then(|| Wire {
            is_passing: true,
            distances: (self.distance_on(&route), route.length()),
            times: (0.0, FLIGHT_MS),
            resting: None,
            ..self.wire((scene, &[]), timing, plan)
        })
    }

    /// How far a message that waits here has come on its route.
    pub(super) fn distance_on(&self, route: &Route) -> f32 {
        match self.flights[0].send.round {
            Some(_) if *route == self.path.route => route.length(),
            Some(_) => (route.length() - self.area.width).max(0.0),
            None => route.distance_to(self.area.center().x),
        }
    }

    pub(super) fn wire(
        &self,
        (scene, earlier): (&Scene, &[Self]),
        timing: &Timing,
        plan: &StagePlan,
    ) -> Wire {
        let (m, send, route) = (&plan.metrics, &self.flights[0].send, self.path.route);
        let before = earlier.iter().find(|it| self.continues(it));
        let stop = self.distance_on(&route);
        let start = match before {
            Some(it) => it.distance_on(&route).min(stop),
            // It was drawn in another form, and must not seem to be sent twice.
            None if scene.holds_up(send) || !self.flights[0].is_new => stop,
            None => 0.0,
        };
        let (mut line, mut end) = (Canvas::default(), Canvas::default());
        let (length, hue) = (Coarse(route.length()), look(send.word, send.is_bad_news).0);
        match self.stems {
            Some((from, to)) => {
                line.line(&[from, route.from], "flow flow-faint hue-lead");
                line.path(&route, "flow flow-faint hue-lead");
                end.line(&[route.to, to], "flow flow-faint hue-lead");
            }
            None if send.round.is_some() => {}
            None => line.write(format_args!(
                r#"<path d="{route}" pathLength="{length}" class="flow flow-thin {hue}"/>"#
            )),
        }
        // An arc is there only for its message, and must show where that is going.
        if self.path.is_arc && send.round.is_none() {
            end.path(&route, &format!("flow flow-faint {hue}"));
        }
        // A broadcast leaves together, even if the move is about one of its messages.
        let leaves = timing.arrived.min(timing.phases[1].0);
        let Area { width, height, .. } = self.area;
        let label = Label {
            text: self.text.clone(),
            area: self.area,
            size: m.small,
        };
        Wire {
            send: send.clone(),
            path: self.path,
            name: self.name.clone(),
            marked: self.ids().collect(),
            is_passing: false,
            distances: (start, stop),
            times: match start == stop {
                true => (-REST, -REST),
                false => (leaves, leaves + FLIGHT_MS),
            },
            line: line.content(),
            end: end.content(),
            flying: (
                self.draw(Area::around(Point::default(), width, height), m),
                width,
            ),
            resting: Some((self.draw(self.area, m), label)),
        }
    }

    fn draw(&self, place: Area, m: &Metrics) -> Rc<str> {
        let (send, route, mut c) = (&self.flights[0].send, self.path.route, Canvas::default());
        let is_mixed = self.flights.iter().any(|it| it.send.word != send.word);
        let (hue, icon) = look(if is_mixed { "" } else { send.word }, send.is_bad_news);
        let (class, center) = (format!("pill pill-filled {hue}"), place.center());
        let (heading, mut tip) = ((route.to.x - route.from.x).signum(), place.height * 0.36);
        // A vote points down at its receiver.
        if send.round.is_some() {
            tip = 0.0;
            if self.stems.is_some() {
                let corners = [(-6.0, -3.0), (0.0, 4.5), (6.0, -3.0)];
                c.line(
                    &corners.map(|(x, y)| point(center.x + x, place.bottom() + y)),
                    &class,
                );
            }
            c.rect(place.inset(1.0, 1.0), place.height / 2.0, &class);
        } else {
            let (x, y) = (place.width / 2.0 - 1.0, place.height / 2.0 - 1.0);
            let corners = [
                (-x, 0.0),
                (-x, -y),
                (x - tip, -y),
                (x, 0.0),
                (x - tip, y),
                (-x, y),
                (-x, 0.0),
            ];
            c.line(
                &corners.map(|(x, y)| point(center.x + heading * x, center.y + y)),
                &class,
            );
        }
        let (text, size) = (&self.text, icon_width(&self.text, send.round.is_some(), m));
        let (middle, width) = (center.x - heading * tip * 0.4, bold(m.small).width(text));
        if size > 0.0 {
            c.icon(
                icon.markup(),
                point(middle - width / 2.0, center.y),
                size,
                "hue-paper",
            );
        }
        c.centered(
            point(middle + size / 2.0, center.y),
            text,
            bold(m.small),
            "text-hue hue-paper",
        );
        c.content()
    }
}
