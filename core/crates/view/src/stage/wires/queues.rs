//! Says how far along its wire each message in flight is.
//!
//! A message is as far as its progress says, but stops short of the one ahead of it. Progress only
//! grows, the one ahead only advances or leaves, and new messages join at the back. So no message
//! ever goes back, although each picture is laid out on its own. For that to hold, the distances
//! here depend only on the wire, and never on what else is in the picture.

use crate::stage::facts::flights::{InFlight, PROGRESS_MAX};
use crate::stage::facts::scene::Scene;
use crate::stage::layout::columns::StageColumns;
use crate::stage::layout::geometry::within;
use crate::stage::layout::plan::StagePlan;
use crate::stage::layout::routes::{LinkPath, MARKER_HEIGHT};

/// The place of one message, or of all that have not left the start of one wire.
pub(super) struct Spot<'a> {
    /// The oldest first.
    pub(super) flights: Vec<&'a InFlight>,
    pub(super) path: LinkPath,
    pub(super) x: f32,
    /// The height of the wire there.
    pub(super) y: f32,
    /// The length of the part of the wire that markers use.
    pub(super) room: f32,
}

/// The places of the messages that `is_wanted` chooses.
pub(super) fn spots<'a>(
    scene: &'a Scene,
    plan: &StagePlan,
    columns: &StageColumns,
    is_wanted: fn(&InFlight) -> bool,
) -> Vec<Spot<'a>> {
    let (mut rest, mut spots) = (Vec::from_iter(&scene.flights), Vec::new());
    while let Some(&first) = rest.first() {
        let queue = Vec::from_iter(rest.extract_if(.., |it| it.queue() == first.queue()));
        if queue.iter().any(|it| is_wanted(it)) {
            spots.extend(of_queue(&queue, plan, columns, is_wanted));
        }
    }
    spots
}

fn of_queue<'a>(
    queue: &[&'a InFlight],
    plan: &StagePlan,
    columns: &StageColumns,
    is_wanted: fn(&InFlight) -> bool,
) -> Vec<Spot<'a>> {
    let (tag, mut spots, mut ahead) = (plan.metrics.tag, Vec::<Spot<'a>>::new(), f32::MAX);
    for &flight in queue {
        let Some(path) = columns.path_of(plan, &flight.send) else {
            continue;
        };
        let (from, to) = columns.marker_range(plan, &flight.send, &path);
        let (heading, room) = ((to - from).signum(), (to - from).abs());
        // The spacing leaves room for a zxid at least, and for a name too on a long wire.
        let (margin, spacing) = match path.is_arc {
            true => (room * 0.1, tag * 1.5),
            false => (
                (room * 0.3).min(tag * 2.4),
                within(room * 0.4, tag * 2.8, tag * 5.8),
            ),
        };
        let way = room - 2.0 * margin;
        let mut wanted = way * flight.progress;
        if flight.is_held && !flight.is_overflow {
            let cut = (cut_x(&path, columns) - from) * heading - margin - spacing * 0.6;
            wanted = wanted.max(cut.min(way * PROGRESS_MAX));
        }
        let along = wanted.min(ahead - spacing);
        // Only the first may stand so near the start that it would cover those that wait there.
        let least = if ahead == f32::MAX {
            0.0
        } else {
            spacing.min(tag * 2.8)
        };
        ahead = if along < least { 0.0 } else { along };
        let x = from + heading * (margin + ahead);
        match spots.last_mut() {
            _ if !is_wanted(flight) => {}
            Some(last) if last.x == x => last.flights.push(flight),
            _ => spots.push(Spot {
                flights: vec![flight],
                path,
                x,
                y: match path.is_arc {
                    true => path.route.at(path.route.distance_to(x)).y,
                    false => path.rest_y(tag * MARKER_HEIGHT),
                },
                room,
            }),
        }
    }
    spots
}

/// The first gap of a partition that the wire crosses, or else the sign of its cut.
fn cut_x(path: &LinkPath, columns: &StageColumns) -> f32 {
    let (from, to) = (path.route.from.x, path.route.to.x);
    let crossed = columns
        .gaps
        .iter()
        .copied()
        .filter(|x| (from - x) * (to - x) < 0.0);
    let nearer = |a: f32, b: f32| {
        if (a - from).abs() < (b - from).abs() {
            a
        } else {
            b
        }
    };
    crossed.reduce(nearer).unwrap_or(path.cut_point().x)
}
