//! Places the labels that stay on the arrows of a move when its motion has ended. An arrived
//! message rests at its receiver, and a lost one before its cross.

use zablab_sim::world::End;
use zablab_store::base::Order;

use super::Wire;
use crate::stage::facts::sends::{DeliveryState, Send};
use crate::stage::layout::columns::StageColumns;
use crate::stage::layout::geometry::{Area, Point, point, within};
use crate::stage::layout::outline::Outline;
use crate::stage::layout::plan::StagePlan;
use crate::stage::tag::{LabelForm, MessageLabel};

pub(super) struct LabelPlacer<'a> {
    pub(super) plan: &'a StagePlan,
    pub(super) columns: &'a StageColumns,
    pub(super) outline: &'a Outline,
    pub(super) taken: &'a mut Vec<Area>,
}

/// Many wires end at a leader, and many arcs at a voter, so what arrives there has no wire's end
/// to itself.
fn rests_beside_name(wire: &Wire) -> bool {
    wire.send.course == DeliveryState::Arrives && (wire.path.is_upward || wire.path.is_arc)
}

fn says_the_same(one: &Send, other: &Send) -> bool {
    (&one.name, one.detail(), &one.cargo) == (&other.name, other.detail(), &other.cargo)
}

impl LabelPlacer<'_> {
    fn label(&self, send: &Send, form: LabelForm) -> MessageLabel {
        MessageLabel::in_form(send, form, (self.plan, self.outline))
    }

    fn settle(&mut self, wire: &mut Wire, tag: &MessageLabel, place: Area) {
        let m = &self.plan.metrics;
        self.taken.push(place);
        (wire.resting, wire.label) = (Some(tag.draw(place, false, m)), Some(tag.label(place, m)));
    }

    /// Like messages to one server share a label beside its name. It has no count, which a reader
    /// would add to the tally of votes or ACKs. The arrows show the senders.
    pub(super) fn beside_names(&mut self, wires: &mut [Wire]) {
        let mut rest = Vec::from_iter((0..wires.len()).filter(|at| rests_beside_name(&wires[*at])));
        rest.order_by_key(|at| wires[*at].send.is_earlier);
        let mut is_vote_spelled = false;
        while let Some(&first) = rest.first() {
            let send = wires[first].send.clone();
            let is_kin =
                |at: &usize| (wires[*at].send.to, wires[*at].send.word) == (send.to, send.word);
            let is_same = |at: &usize| is_kin(at) && says_the_same(&wires[*at].send, &send);
            let others = Vec::from_iter(rest.iter().filter(|at| is_kin(at) && !is_same(at)));
            // A name has two sides, so three different details are left out.
            let is_mixed = others
                .iter()
                .any(|at| !says_the_same(&wires[**at].send, &wires[*others[0]].send));
            let group =
                Vec::from_iter(rest.extract_if(.., |at| is_same(at) || is_mixed && is_kin(at)));
            let is_vote = send.round.is_some();
            let forms: &[LabelForm] = match (is_mixed, is_vote) {
                (true, _) => &[LabelForm::Name, LabelForm::Icon],
                (_, true) if is_vote_spelled && self.columns.servers.len() > 3 => {
                    &[LabelForm::Short, LabelForm::Icon]
                }
                _ => &[LabelForm::Whole, LabelForm::Short, LabelForm::Icon],
            };
            let found = forms.iter().find_map(|form| {
                let tag = self.label(&send, *form);
                let place = self.place_at_name(&wires[first], tag.width(&self.plan.metrics))?;
                Some((tag, place))
            });
            // Labels that travel on close wires would bury each other.
            for at in &group[usize::from(!is_vote || !is_vote_spelled)..] {
                let form = match self.columns.has_wide_lanes(self.plan) {
                    true if !is_vote => LabelForm::Whole,
                    false if !is_vote => LabelForm::Icon,
                    _ => LabelForm::Short,
                };
                let tag = self.label(&wires[*at].send, form);
                wires[*at].fly_as(&tag, &self.plan.metrics);
            }
            is_vote_spelled |= is_vote;
            if let Some((tag, place)) = found {
                wires[first].marked = group.iter().map(|at| wires[*at].send.id).collect();
                self.settle(&mut wires[first], &tag, place);
            }
        }
    }

    /// A free place that touches the receiver's name: on the sender's side, on the other, or above.
    fn place_at_name(&self, wire: &Wire, width: f32) -> Option<Area> {
        let (plan, height) = (self.plan, self.plan.metrics.tag);
        let End::Server(id) = wire.send.to else {
            return None;
        };
        let own = self.columns.server(id)?;
        let toward = (wire.path.route.from.x - own.middle()).signum();
        let reach = own.token * 0.5 + width / 2.0 + 1.0;
        let beside = [toward, -toward]
            .map(|side| point(own.middle() + side * reach, plan.memory_top - height * 0.36));
        let x = within(
            own.middle(),
            width / 2.0 + 1.0,
            plan.width - width / 2.0 - 1.0,
        );
        let above = [0.0, 1.05]
            .map(|row| point(x, plan.memory_top - own.token * 0.76 - height * (0.5 + row)));
        // A label that reached another name could be taken to have arrived there.
        let names = self
            .columns
            .servers
            .iter()
            .filter(|it| it.id != id)
            .map(|it| {
                Area::around(
                    point(it.middle(), plan.memory_top),
                    it.token + height * 0.7,
                    it.token,
                )
            });
        let seats = self
            .columns
            .clients
            .iter()
            .map(|it| it.area.inset(-4.0, 0.0));
        let obstacles = names.chain(seats).chain(self.taken.iter().copied());
        let mut places = beside
            .into_iter()
            .chain(above)
            .map(|it| Area::around(it, width, height));
        places.find(|place| {
            place.x >= 0.0
                && place.y >= 0.0
                && place.right() <= plan.width
                && !obstacles.clone().any(|it| it.overlaps(*place))
        })
    }

    /// Each label stays on its link's own stretch, in the longest form that fits there. Of equal
    /// messages, the one on the highest wire may go beyond that, so that one is spelled out.
    pub(super) fn on_wires(&mut self, wires: &mut [Wire], course: DeliveryState) {
        let m = self.plan.metrics;
        let is_own = |it: &Wire| it.send.course == course && !rests_beside_name(it);
        let mut order = Vec::from_iter((0..wires.len()).filter(|at| is_own(&wires[*at])));
        order.order_by_key(|at| wires[*at].path.route.lane as u32);
        // Equal messages look equal, so the shortest stretch decides for all.
        let links = wires.iter().filter(|it| it.send.is_between_servers());
        let stretches = links.map(|it| (it.path.stretch.1 - it.path.stretch.0).abs());
        let least = stretches.fold(self.plan.width, f32::min);
        let mut named: Vec<Send> = Vec::new();
        for at in order {
            let wire = &mut wires[at];
            let is_first = !named.iter().any(|it| says_the_same(it, &wire.send));
            let forms: &[LabelForm] = match (is_first, wire.path.is_arc) {
                (false, true) if wire.send.round.is_some() => &[],
                (false, true) => &[LabelForm::Icon],
                (true, true) => &[LabelForm::Whole, LabelForm::Name],
                (_, false) => &[LabelForm::Whole, LabelForm::Short, LabelForm::Icon],
            };
            let found = forms.iter().find_map(|form| {
                let mut tag = self.label(&wire.send, *form);
                tag.is_struck = course == DeliveryState::Lost;
                let width = tag.width(&m);
                let may_fit = is_first || *form == LabelForm::Icon || width <= least + m.pad;
                let place = may_fit.then(|| self.place_on_wire(wire, width, is_first))??;
                Some((tag, place))
            });
            // Labels that have no room at rest would bury each other on their way too.
            if !is_first {
                let icon = || self.label(&wire.send, LabelForm::Icon);
                let mut flying = found.as_ref().map_or_else(icon, |(tag, _)| tag.clone());
                flying.is_struck = false;
                wire.fly_as(&flying, &m);
            }
            if let Some((tag, place)) = found {
                named.extend((!tag.text.is_empty()).then(|| wire.send.clone()));
                self.settle(wire, &tag, place);
            }
        }
    }

    fn place_on_wire(&self, wire: &Wire, width: f32, is_first: bool) -> Option<Area> {
        let (plan, m, path) = (self.plan, &self.plan.metrics, &wire.path);
        let ((start, end), from, to) = (path.stretch, path.route.from.x, path.route.to.x);
        let (room, is_lost) = ((end - start).abs(), wire.send.course == DeliveryState::Lost);
        let x = match () {
            // Before its cross, a lost message does not seem to have arrived.
            () if is_lost => {
                let stop = path.route.at(wire.distances.1).x;
                stop + (from - stop).signum() * (width + m.tag) / 2.0
            }
            // What is too long juts out away from the leader, where no lower wire runs.
            () if width > room => end - (end - start).signum() * width / 2.0,
            () => start + (end - start).signum() * width / 2.0,
        };
        // A label that has to give way stays on its wire, and near the receiver if it has arrived.
        let reach = if is_first && is_lost {
            plan.width
        } else {
            m.tag * 0.7
        };
        let overhang = if is_first { width / 2.0 + 3.0 } else { 0.0 };
        let range = (
            (x - reach).max(from.min(to) - overhang),
            (x + reach).min(from.max(to) + overhang),
        );
        let top = plan.network_top() + m.tag / 2.0;
        let level = match width > room && path.is_outermost {
            true => (path.route.lane - m.tag * 0.4).max(top),
            false => path.rest_y(m.tag),
        };
        // A client's own text may stand right above its wire, and markers crowd around a cross.
        let may_sink = is_lost || !wire.send.is_between_servers();
        let lower = may_sink.then_some(level + m.tag * 0.4);
        let higher = Some(level - m.tag * 0.5).filter(|y| is_first && *y >= top);
        let mut levels = [level].into_iter().chain(lower).chain(higher);
        let on_wire = levels.find_map(|y| self.free_place(point(x, y), width, range));
        on_wire.or_else(|| self.place_at_name(wire, width).filter(|_| !is_lost))
    }

    /// The free area nearest to `wanted`, with its center between `left` and `right`.
    fn free_place(&self, wanted: Point, width: f32, (left, right): (f32, f32)) -> Option<Area> {
        let plan = self.plan;
        let steps = 0..=((right - wanted.x).max(wanted.x - left) / 3.0) as u32;
        let all = steps.flat_map(|it| [3.0, -3.0].map(|step| wanted.x + it as f32 * step));
        let at = |x: f32| {
            let x = within(x, width / 2.0 + 1.0, plan.width - width / 2.0 - 1.0);
            Area::around(point(x, wanted.y), width, plan.metrics.tag)
        };
        let is_free = |place: &Area| {
            let is_covered = |it: &Area| it.overlaps(place.inset(-1.5, 0.0));
            place.right() <= plan.width && !self.taken.iter().any(is_covered)
        };
        all.filter(|x| (left..=right).contains(x))
            .map(at)
            .find(is_free)
    }
}
