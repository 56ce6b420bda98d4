//! Draws the messages in flight as pointed markers.
//!
//! `queues` fixes how far along its wire each one is. Making room never changes that, or a marker
//! would go back when the obstacle has gone. A crowded marker says less or hangs beside its wire,
//! and one without any room is a dot.

use std::rc::Rc;

use super::queues::{self, Spot};
use super::{Wire, texts};
use crate::stage::facts::flights::InFlight;
use crate::stage::facts::scene::Scene;
use crate::stage::facts::sends::{DeliveryState, Send};
use crate::stage::layout::columns::StageColumns;
use crate::stage::layout::geometry::{Area, Coarse, Point, Route, point};
use crate::stage::layout::outline::Outline;
use crate::stage::layout::plan::{Metrics, StagePlan};
use crate::stage::layout::routes::{LinkPath, MARKER_HEIGHT};
use crate::stage::layout::width::bold;
use crate::stage::svg::{Canvas, Label};
use crate::stage::tag::look;
use crate::stage::timing::{LEAD, REST, Timing};
use zablab_store::base::Order;

/// New markers set out when the move's own messages have arrived. They end within the time that
/// the servers take to change, so they make no move longer.
const FLIGHT_MS: f32 = 700.0;
/// With more servers, the messages on arcs are too many for a label each.
const SERVERS_WITH_ALL_LABELS: usize = 5;
/// How many of its [`levels`] a marker may use in each form, from the longest to the shortest.
const LEVELS_OF_FORM: [usize; texts::FORMS] = [4, 8, 9];

/// One message, or those that still wait at the start of one wire.
pub(super) struct Marker<'a> {
    flights: Vec<&'a InFlight>,
    path: LinkPath,
    area: Area,
    name: String,
    /// `None` for a dot.
    text: Option<String>,
    /// The dots that a press on this marker offers too.
    listed: Vec<u64>,
}

/// The markers of a scene, whose places are added to `taken`.
pub(super) fn placed<'a>(
    scene: &'a Scene,
    (plan, columns): (&StagePlan, &StageColumns),
    outline: &Outline,
    taken: &mut Vec<Area>,
) -> Vec<Marker<'a>> {
    let (m, mut spots) = (
        &plan.metrics,
        queues::spots(scene, plan, columns, |it| it.is_shown),
    );
    // Those on arcs can do without a label, so they choose last, the nearest to its receiver first.
    spots.order_by_key(|it| {
        it.path
            .is_arc
            .then_some((it.path.route.to.x - it.x).abs() as u32)
    });
    let mut markers = Vec::from_iter(spots.iter().map(|it| Marker::dot(it, scene, plan, outline)));
    let forms = spots
        .iter()
        .map(|it| texts::of_marker(&it.flights, plan, outline));
    let forms = Vec::from_iter(forms);
    let levels = Vec::from_iter(spots.iter().map(|it| levels(it, &spots, scene, m)));
    let names = columns.servers.iter().map(|it| {
        Area::around(
            point(it.middle(), plan.memory_top),
            it.token,
            it.token * 1.3,
        )
    });
    let fixed = Vec::from_iter(taken.iter().copied().chain(names));
    // Each marker gets its shortest form before any grows.
    for form in (0..texts::FORMS).rev() {
        for (at, spot) in spots.iter().enumerate() {
            let (send, text) = (&spot.flights[0].send, &forms[at][form]);
            let size = size_of(text, spot.path.is_arc, m);
            // The more a marker says, the less may it leave its wire for that.
            let mut levels = &levels[at][..LEVELS_OF_FORM[form]];
            let others = || {
                let all = markers.iter().enumerate();
                all.filter(|(other, it)| *other != at && it.text.is_some())
                    .map(|(_, it)| it)
            };
            let may_grow = if spot.path.is_arc {
                let on_arcs = || others().filter(|it| it.path.is_arc);
                let is_first = !on_arcs().any(|it| it.send().to == send.to);
                levels = if is_first { levels } else { &levels[..1] };
                match form {
                    0 => columns.servers.len() <= 3,
                    _ => is_first || columns.servers.len() <= SERVERS_WITH_ALL_LABELS,
                }
            } else {
                // Nothing runs above the outermost wire, so a name can jut out there.
                let is_alone = spot.path.is_outermost || !send.is_between_servers();
                form + 1 == texts::FORMS || is_alone || size.0 <= spot.room * [1.05, 1.3][form]
            };
            let is_free = |place: &Area| {
                let mut obstacles = fixed.iter().copied().chain(others().map(|it| it.area));
                place.x >= 0.0
                    && place.y >= 0.0
                    && place.right() <= plan.width
                    && place.bottom() <= plan.memory_top
                    && !obstacles.any(|it| it.overlaps(place.inset(-0.5, 0.0)))
            };
            let mut places = levels
                .iter()
                .map(|y| Area::around(point(spot.x, *y), size.0, size.1));
            if may_grow && let Some(place) = places.find(is_free) {
                (markers[at].area, markers[at].text) = (place, Some(text.clone()));
            }
        }
    }
    list_dots(&mut markers);
    taken.extend(
        markers
            .iter()
            .filter(|it| it.text.is_some())
            .map(|it| it.area),
    );
    markers
}

/// The heights at which a marker may stand, the best first.
fn levels(spot: &Spot<'_>, all: &[Spot<'_>], scene: &Scene, m: &Metrics) -> Vec<f32> {
    let (own, height) = (&spot.flights[0].send, m.tag * MARKER_HEIGHT);
    let opposes = |it: &Send| !spot.path.is_arc && (it.from, it.to) == (own.to, own.from);
    let mut arrows = scene
        .sends
        .iter()
        .filter(|it| it.course == DeliveryState::Arrives);
    let is_met =
        |it: &Spot<'_>| opposes(&it.flights[0].send) && (it.x - spot.x).abs() < m.tag * 4.0;
    // Opposing messages pass each other on the two sides of their wire. Passing below an arrow
    // takes the room of the next wire, which only few servers leave.
    let has_room = scene.state.servers.len() <= 3;
    let side = match () {
        () if all.iter().any(is_met) && spot.path.is_upward => -0.52,
        () if all.iter().any(is_met) || has_room && arrows.any(opposes) => 0.52,
        () => 0.0,
    };
    let offsets = [side, 0.0, 0.52, -0.52, 1.04, -1.04, 1.56, -1.56, 2.08];
    Vec::from(offsets.map(|it| spot.y + it * height))
}

/// A dot is too small to press, so the nearest marker offers it, if possible one on its own link.
/// On an arc, that is another message to the same server.
fn list_dots(markers: &mut [Marker<'_>]) {
    for at in 0..markers.len() {
        let dot = &markers[at];
        let distance = |host: &usize| {
            let host = &markers[*host];
            let is_related = match dot.path.is_arc {
                true => host.path.is_arc && host.send().to == dot.send().to,
                false => !host.path.is_arc && host.send().shares_link(dot.send()),
            };
            (!is_related, (host.area.x - dot.area.x).abs() as u32)
        };
        let hosts = (0..markers.len()).filter(|it| markers[*it].text.is_some());
        if dot.text.is_none()
            && let Some(host) = hosts.min_by_key(distance)
        {
            let ids = Vec::from_iter(dot.ids());
            markers[host].listed.extend(ids);
        }
    }
}

fn size_of(text: &str, is_on_arc: bool, m: &Metrics) -> (f32, f32) {
    let width = m.tag * 0.54 + icon_width(text, is_on_arc, m) + bold(m.small).width(text);
    (width, m.tag * MARKER_HEIGHT)
}

/// Arcs are many and have little room, so a text takes the place of the icon there.
fn icon_width(text: &str, is_on_arc: bool, m: &Metrics) -> f32 {
    match (text.is_empty(), is_on_arc) {
        (true, _) => m.tag * 0.56,
        (false, true) => 0.0,
        (false, false) => m.tag * 0.62,
    }
}

impl<'a> Marker<'a> {
    fn dot(spot: &Spot<'a>, scene: &Scene, plan: &StagePlan, outline: &Outline) -> Self {
        let (send, size) = (&spot.flights[0].send, plan.metrics.tag * 0.44);
        let [from, to] = [send.from, send.to].map(|it| scene.name_of(it));
        let what = texts::name(&spot.flights, outline, plan.lang);
        Self {
            flights: spot.flights.clone(),
            path: spot.path,
            area: Area::around(point(spot.x, spot.y), size * 1.2, size),
            name: format!("{what}, {from} → {to}"),
            text: None,
            listed: Vec::new(),
        }
    }

    pub(super) fn send(&self) -> &'a Send {
        &self.flights[0].send
    }

    pub(super) const fn is_dot(&self) -> bool {
        self.text.is_none()
    }

    fn ids(&self) -> impl Iterator<Item = u64> {
        self.flights
            .iter()
            .flat_map(|it| &it.messages)
            .map(|it| it.id)
    }

    /// Whether the marker stands for this message. After a cut, a message is sent again under
    /// another id.
    pub(super) fn has(&self, send: &Send) -> bool {
        let is_resent = |it: &&InFlight| {
            it.is_held
                && (it.send.from, it.send.to, it.send.word) == (send.from, send.to, send.word)
        };
        self.ids().any(|id| id == send.id)
            || send.course == DeliveryState::Arrives && self.flights.iter().any(is_resent)
    }

    /// How far along `route` the marker is, and how far beside it.
    pub(super) fn place_on(&self, route: &Route) -> (f32, Point) {
        super::place_on(route, self.area.center())
    }

    /// Lets messages arrive that no sentence mentions, so that they do not vanish on their way.
    pub(super) fn passing(&self, scene: &Scene, plan: &StagePlan) -> Option<Wire> {
        let (distance, offset) = self.place_on(&self.path.route);
        scene.arrived.contains(&self.send().id).then(|| Wire {
            is_passing: true,
            distances: (distance, self.path.route.length()),
            offsets: (offset, Point::default()),
            times: (LEAD, LEAD + FLIGHT_MS),
            resting: None,
            label: None,
            ..self.standing(scene, plan)
        })
    }

    /// The marker on its way from where it was in the picture before.
    pub(super) fn wire(
        &self,
        (before, scene): (&Scene, &Scene),
        earlier: &[Self],
        (plan, timing): (&StagePlan, &Timing),
    ) -> Wire {
        let (mut wire, first) = (self.standing(scene, plan), self.flights[0]);
        let is_same = |old: &&InFlight| first.continues(old);
        // A broadcast leaves together, even if the move is about one of its messages.
        let leaves = timing.arrived.min(timing.phases[1].0);
        let (start, (distance, offset)) =
            match earlier.iter().find(|it| it.flights.iter().any(is_same)) {
                Some(old) => (0.0, old.place_on(&self.path.route)),
                // It was drawn in another form, and must not seem to be sent twice.
                None if before.holds_up(&first.send) || !first.is_new => return wire,
                None => {
                    wire.resumes = false;
                    (leaves, (0.0, Point::default()))
                }
            };
        (wire.distances.0, wire.offsets.0) = (distance.min(wire.distances.1), offset);
        if (wire.distances.0, offset) != (wire.distances.1, wire.offsets.1) {
            wire.times = (start, leaves + FLIGHT_MS);
        }
        wire
    }

    fn standing(&self, scene: &Scene, plan: &StagePlan) -> Wire {
        let (m, send, route) = (&plan.metrics, self.send(), self.path.route);
        let (mut line, mut end) = (Canvas::default(), Canvas::default());
        let (length, hue) = (Coarse(route.length()), look(send).0);
        let weight = match (scene.draws_all_messages, self.path.is_arc) {
            (false, _) => "",
            (true, false) => "flow-thin",
            (true, true) => "flow-faint",
        };
        line.write(format_args!(
            r#"<path d="{route}" pathLength="{length}" class="flow {weight} {hue}"/>"#
        ));
        // An arc is there only for its message, and must show where that is going.
        match (scene.draws_all_messages, self.path.is_arc) {
            (false, _) => end.path(&route, &format!("flow flow-ahead {hue}")),
            (true, true) => end.path(&route, &format!("flow flow-faint flow-ahead {hue}")),
            (true, false) => {}
        }
        let ((distance, offset), Area { width, height, .. }) = (self.place_on(&route), self.area);
        let label = self.text.clone().map(|text| Label {
            text,
            area: self.area,
            size: m.small,
        });
        let marked = self.ids().chain(self.listed.iter().copied());
        Wire {
            send: send.clone(),
            path: self.path,
            name: self.name.clone(),
            marked: marked.filter(|_| label.is_some()).collect(),
            is_passing: false,
            resumes: true,
            distances: (distance, distance),
            offsets: (offset, offset),
            times: (-REST, -REST),
            line: line.content(),
            end: end.content(),
            flying: (
                self.draw(Area::around(Point::default(), width, height), m),
                width,
            ),
            resting: Some(self.draw(self.area, m)),
            label,
        }
    }

    fn draw(&self, place: Area, m: &Metrics) -> Rc<str> {
        let (send, route, mut c) = (self.send(), self.path.route, Canvas::default());
        let (hue, icon) = look(send);
        let (class, center) = (format!("pill pill-filled {hue}"), place.center());
        let heading = (route.to.x - route.from.x).signum();
        let tip = place.height * if self.text.is_some() { 0.36 } else { 0.9 };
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
        let Some(text) = &self.text else {
            return c.content();
        };
        let room = icon_width(text, self.path.is_arc, m);
        let (middle, width) = (center.x - heading * tip * 0.4, bold(m.small).width(text));
        if room > 0.0 {
            let at = point(middle - width / 2.0, center.y);
            c.icon(icon.markup(), at, m.tag * 0.56, "hue-paper");
        }
        c.centered(
            point(middle + room / 2.0, center.y),
            text,
            bold(m.small),
            "text-hue hue-paper",
        );
        c.content()
    }
}
