//! Places the clients beside or above the servers, each on its side of a partition.

use super::columns::partings;
use super::geometry::{Area, point, within};
use super::outline::Outline;
use super::plan::StagePlan;
use super::width::bold;
use crate::stage::facts::people::Person;
use crate::stage::facts::scene::Scene;
use zablab_store::base::{ClientId, Order};

/// The least width for a client on a crowded side.
const SHARE_MIN: f32 = 20.0;

/// The position of a client in the picture, and the space for its text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Seat {
    pub(crate) id: ClientId,
    pub(crate) area: Area,
    /// The width available for the text beside or below the client.
    pub(crate) room: f32,
    /// Whether the client's text is drawn to the left of the client.
    pub(crate) is_mirrored: bool,
}

/// The number of zigzags to the left of a client.
fn side_of(person: &Person, scene: &Scene, outline: &Outline) -> usize {
    let column = outline
        .drawn_in(scene)
        .iter()
        .position(|it| Some(*it) == person.near);
    partings(scene, outline).partition_point(|at| Some(*at) <= column)
}

/// Whether each client would be on its side if it stood at its edge of the picture.
pub(super) fn edges_suit(scene: &Scene, outline: &Outline, are_swapped: bool) -> bool {
    scene.state.sides.len() < 2
        || outline.clients.iter().all(|(id, is_right)| {
            let edge = if *is_right == are_swapped {
                0
            } else {
                partings(scene, outline).len()
            };
            let person = scene.people.iter().find(|it| it.id == *id);
            person.is_none_or(|it| side_of(it, scene, outline) == edge)
        })
}

pub(super) fn seats(plan: &StagePlan, scene: &Scene, outline: &Outline, gaps: &[f32]) -> Vec<Seat> {
    let m = &plan.metrics;
    let place = |person: &Person| outline.clients.iter().position(|(it, _)| *it == person.id);
    let mut people: Vec<_> = scene
        .people
        .iter()
        .filter(|it| plan.has_clients && place(it).is_some())
        .collect();
    if scene.is_stop || scene.is_first {
        people.order_by_key(|it| !outline.story.points_at(scene.steps, &it.name_in_script));
    }
    people.truncate(plan.clients_above.unwrap_or(2));
    let height = m.either(42.0, 26.0);
    let mut seats = Vec::new();
    for side in 0..=gaps.len() {
        let left = side.checked_sub(1).map_or(2.0, |it| gaps[it] + m.rim + 2.0);
        let right = gaps.get(side).map_or(plan.width - 2.0, |it| it - m.rim);
        let own = people
            .iter()
            .filter(|it| side_of(it, scene, outline) == side);
        let mut shown: Vec<usize> = own.filter_map(|it| place(it)).collect();
        shown.truncate((((right - left) / SHARE_MIN) as usize).max(1));
        shown.order();
        for (nth, place) in shown.iter().enumerate() {
            let (id, is_right) = outline.clients[*place];
            let name = people
                .iter()
                .find(|it| it.id == id)
                .map_or("", |it| it.name.get(plan.lang));
            let named = bold(m.font + 1.0).width(name) + m.either(24.0, 12.0);
            let Some(most) = plan.clients_above else {
                let room = m.wing - m.gap.min(16.0) * 0.5;
                let x = if is_right {
                    plan.width - room / 2.0
                } else {
                    room / 2.0
                };
                let width = within(named, m.either(72.0, 44.0), room - 6.0);
                seats.push(Seat {
                    id,
                    area: Area::around(point(x, plan.memory_top), width, height),
                    room,
                    is_mirrored: false,
                });
                continue;
            };
            // Without a partition, each client keeps its position as long as all of them fit.
            let (slot, slots) = match outline.clients.len() {
                ..=2 if !gaps.is_empty() && shown.len() == 2 => (usize::from(is_right), 2),
                _ if !gaps.is_empty() => (nth, shown.len()),
                ..=2 => (usize::from(is_right), most.max(1 + usize::from(is_right))),
                all if all <= most => (*place, most),
                _ => (nth, most),
            };
            let share = (right - left) / slots as f32;
            let width = within(named, m.either(52.0, 30.0).min(share - 3.0), share * 0.45);
            let is_mirrored = side == gaps.len() && slot + 1 == slots && (slots == 2 || side > 0);
            let x = if is_mirrored {
                right - width / 2.0
            } else {
                left + share * slot as f32 + width / 2.0
            };
            let y = plan.network_top() - m.either(38.0, 22.0);
            seats.push(Seat {
                id,
                area: Area::around(point(x, y), width, height),
                room: share - width - 12.0,
                is_mirrored,
            });
        }
    }
    seats
}
