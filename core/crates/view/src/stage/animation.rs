//! Lays out one move for a given picture size, and produces the picture for any time during the move.
//!
//! The marks before and after the move are paired by key. Each pair starts to change when the message that causes the change
//! arrives, or when the fsync that causes it ends.

use litemap::LiteMap;

use super::change::{MarkChange, drawn, paired};
use super::chart::ChartPicture;
use super::client_view::TreeScroll;
use super::draw::Shape;
use super::facts::scene::Scene;
use super::facts::sends::DeliveryState;
use super::layout::columns::StageColumns;
use super::layout::geometry::{Area, Coarse, area, point};
use super::layout::plan::StagePlan;
use super::marks::{self, Entrance, Layer, Mark};
use super::shot::Shot;
use super::storage::StorageControls;
use super::svg::{Label, Picture};
use super::timing::{CHANGE, LOSS, PAN, REST, STAGGER, TIMEOUT, Timing};
use super::wires::{self, Surroundings, Wire};
use crate::Lang;
use zablab_sim::world::End;
use zablab_store::base::ServerId;

/// One move, laid out for a picture size and a language, and ready to be drawn at any time.
#[derive(Debug)]
pub struct Animation {
    pub(crate) plan: StagePlan,
    pub(crate) columns: StageColumns,
    /// The transitions that resize the server columns from their old widths to their new ones. They are animated first,
    /// before the other changes.
    pan: Vec<MarkChange>,
    pub(crate) changes: Vec<MarkChange>,
    pub(crate) wires: Vec<Wire>,
    /// The messages behind each clock.
    pub(crate) delayed: Vec<Vec<u64>>,
    /// In the messages view, everything but the names of the lanes.
    pub(super) chart: Option<ChartPicture>,
    pub(crate) scroll: Option<TreeScroll>,
    pub(super) storage: Option<StorageControls>,
}

impl Animation {
    pub(crate) fn of(shot: &Shot, size: (f32, f32), lang: Lang) -> Self {
        let (outline, overlay) = (&*shot.outline, &shot.overlay);
        let close_ups = shot.close_ups_in(size, lang);
        let reserved = close_ups.map_or(0.0, |(_, height)| height);
        let mut plan = StagePlan::above(outline, shot.needs(), (size, reserved), lang);
        plan.close_ups = close_ups.map(|(steps, _)| (steps, plan.height));
        plan.height += reserved / plan.zoom;
        if let Some(more) = shot.extra_memory {
            plan = plan.grown(outline.lanes, more as f32);
        }
        plan.is_interactive = shot.is_interactive;
        let columns = StageColumns::of(&plan, &shot.after, outline);
        let drawn = |plan: &StagePlan, columns: &StageColumns, scene: &Scene| {
            drawn(
                marks::of(plan, columns, scene, (outline, overlay), &shot.named),
                plan,
            )
        };
        let (timing, after) = (
            Timing::of(&shot.after, outline),
            drawn(&plan, &columns, &shot.after),
        );
        let signs = after
            .iter()
            .filter(|it| matches!(it.mark.shape, Shape::CutSign(..)));
        let labels = after.iter().flat_map(|it| &it.labels).map(|it| it.area);
        let taken = labels.chain(signs.map(|it| it.mark.area)).collect();
        let mut delayed = Vec::new();
        if !shot.before.waiting.is_empty() {
            for Mark { data, area, .. } in
                marks::of(&plan, &columns, &shot.before, (outline, overlay), &[])
            {
                if let Some(("message", id, _)) = data {
                    delayed.extend(id.parse().map(|id: u64| (id, area.center())));
                }
            }
        }
        let wires = wires::of(
            (&shot.before, &shot.after),
            (&plan, &columns),
            (outline, &timing),
            Surroundings { taken, delayed },
        );
        let mut animation = Self {
            pan: Vec::new(),
            changes: Vec::new(),
            wires,
            delayed: Vec::from_iter(shot.after.waiting.iter().map(|it| it.labelled.clone())),
            plan: plan.clone(),
            chart: None,
            storage: None,
            scroll: None,
            columns,
        };
        if shot.is_still() {
            animation.changes = paired(after.clone(), after);
            animation.wires.iter_mut().for_each(Wire::hurry);
            return animation;
        }
        let old = StageColumns::of(&plan, &shot.before, outline);
        let widened = old.widened_like(&animation.columns);
        let before = drawn(&plan, &widened, &shot.before);
        if widened != old {
            animation.pan = paired(drawn(&plan, &old, &shot.before), before.clone());
            animation.pan.iter_mut().for_each(|it| it.length = PAN);
        }
        let mut changes = paired(before, after);
        animation.schedule(&mut changes, &shot.after, &timing);
        Self {
            changes,
            ..animation
        }
    }

    /// An animation without server columns and wires, whose changes are already scheduled.
    pub(crate) fn of_changes(plan: StagePlan, changes: Vec<MarkChange>) -> Self {
        Self {
            plan,
            columns: StageColumns::default(),
            pan: Vec::new(),
            changes,
            wires: Vec::new(),
            delayed: Vec::new(),
            chart: None,
            storage: None,
            scroll: None,
        }
    }

    /// `None` if the whole tree is in the picture.
    pub const fn scroll(&self) -> Option<TreeScroll> {
        self.scroll
    }

    /// The time at which all motion has ended.
    pub fn duration_ms(&self) -> u32 {
        let changes = self.changes.iter().map(|it| it.start + it.length);
        (changes
            .chain(self.wires.iter().map(Wire::end_time))
            .chain(self.chart.iter().map(ChartPicture::duration_ms))
            .fold(0.0, f32::max)
            + self.pan_ms()) as u32
    }

    /// The picture at `ms` milliseconds into the move.
    pub fn at(&self, ms: u32) -> Picture {
        let mut groups = (self.chart.as_ref()).map_or_else(Vec::new, |it| it.at(ms as f32));
        let is_panning = (ms as f32) < self.pan_ms();
        let (changes, time) = if is_panning {
            (&self.pan, ms as f32)
        } else {
            (&self.changes, ms as f32 - self.pan_ms())
        };
        let mut waiting = Vec::new();
        for change in changes {
            let is_message = change.layer() == Some(Layer::Message);
            change.at(
                time,
                is_panning,
                &self.plan,
                if is_message {
                    &mut waiting
                } else {
                    &mut groups
                },
            );
        }
        let time = ms as f32 - self.pan_ms();
        let mut wires: Vec<_> = self
            .wires
            .iter()
            .map(|it| it.at(time, self.plan.width))
            .collect();
        for layer in 0..3 {
            if layer == 2 {
                groups.append(&mut waiting);
            }
            groups.extend(wires.iter_mut().filter_map(|it| it[layer].take()));
        }
        Picture {
            view_box: format!(
                "0 0 {} {}",
                Coarse(self.plan.width),
                Coarse(self.plan.height)
            ),
            groups,
        }
    }

    /// The whole picture, in the units of its view box.
    pub const fn area(&self) -> Area {
        area(0.0, 0.0, self.plan.width, self.plan.height)
    }

    /// All texts in the final picture.
    pub fn labels(&self) -> Vec<Label> {
        let marks = self
            .changes
            .iter()
            .flat_map(|it| &it.to)
            .flat_map(|it| &it.labels);
        marks
            .chain(self.wires.iter().filter_map(Wire::label))
            .chain(self.chart.iter().flat_map(|it| &it.labels))
            .cloned()
            .collect()
    }

    fn pan_ms(&self) -> f32 {
        if self.pan.is_empty() { 0.0 } else { PAN }
    }

    /// The time at which the message from `from` reaches `to`. If `from` sends none, the time at which the last message
    /// reaches `to`. `None` if no message reaches `to` in this move.
    fn arrival(&self, to: End, from: Option<ServerId>) -> Option<f32> {
        let arriving = self.wires.iter().filter(|it| {
            it.send.to == to && it.send.course == DeliveryState::Arrives && !it.send.is_earlier
        });
        let own = arriving
            .clone()
            .find(|it| Some(it.send.from) == from.map(End::Server));
        own.map(|it| it.times.1)
            .or_else(|| arriving.map(|it| it.times.1).reduce(f32::max))
    }

    fn schedule(&self, changes: &mut [MarkChange], scene: &Scene, timing: &Timing) {
        let mut records: LiteMap<End, f32> = LiteMap::new();
        for change in changes.iter_mut().filter(|it| it.differs()) {
            let Some(mark) = change
                .to
                .as_ref()
                .or(change.from.as_ref())
                .map(|it| &it.mark)
            else {
                continue;
            };
            let cause = mark
                .owner
                .and_then(|owner| self.arrival(owner, mark.sender));
            let is_new = change.from.is_none();
            let forces = scene
                .servers()
                .any(|(server, it)| it.forces && mark.owner == Some(End::Server(server.id)));
            // Two kinds of label change without waiting for the event that causes the change: one on a server that is
            // fsyncing, since it announces the fsync, and one that disappears.
            let is_name = matches!(mark.shape, Shape::Pill(..)) && (forces || change.to.is_none());
            let awaits_files = scene
                .transfers
                .iter()
                .any(|it| it.is_back() && mark.owner == Some(End::Server(it.server)));
            let cause = cause
                .or(awaits_files.then_some(timing.arrived))
                .or(forces.then_some(timing.forced))
                .filter(|_| !is_name);
            let mut start = cause.unwrap_or(if is_new { REST / 2.0 } else { 0.0 });
            start += if change.to.is_some() { mark.delay } else { 0.0 };
            if let (Entrance::Arrives, Some(owner @ End::Server(id)), true) =
                (mark.entrance, mark.owner, is_new)
            {
                let earlier = records.entry(owner).or_default();
                start += *earlier;
                *earlier = (*earlier + STAGGER).min(4.0 * STAGGER);
                let token = self
                    .columns
                    .server(id)
                    .filter(|_| cause.is_some() && !awaits_files);
                change.source = token.map(|it| {
                    Area::around(
                        point(it.middle(), self.plan.memory_top),
                        it.token,
                        mark.area.height.min(24.0),
                    )
                });
            }
            change.source = mark.source.filter(|_| is_new).or(change.source);
            (change.start, change.length) = match mark.entrance {
                _ if is_new && mark.source.is_some() => (start, LOSS),
                _ if change.falls() && forces => (timing.forced - CHANGE, CHANGE),
                _ if change.is_thrown() => (start, LOSS),
                Entrance::Grows if is_new => (start, LOSS),
                Entrance::RunsDown if is_new => (start, TIMEOUT),
                _ => (start, CHANGE),
            };
        }
    }
}
