//! Draws the znodes of a sandbox in fixed places, which are the same on every server.
//!
//! A lesson arranges its [tree](super::tree) for the znodes that each chapter mentions. Here no
//! text says where to look, so the places depend only on the size of the picture.

use super::{MarkCollector, fitting};
use crate::stage::facts::state::Server;
use crate::stage::facts::znodes::{ZnodeFacts, count_others};
use crate::stage::layout::geometry::{Area, Point, area, point};
use crate::stage::layout::width::{bold, regular};
use zablab_sim::world::End;

const BETWEEN: f32 = 3.0;
const WIDTH_MIN: f32 = 26.0;
/// Below this share of the picture's width for each server, a value stands under its name.
const ONE_LINE_FROM: f32 = 60.0;

impl MarkCollector<'_> {
    pub(super) fn znodes_in_slots(&mut self, server: &Server, card: Area, znodes: &[ZnodeFacts]) {
        let Some(tree) = server.tree.as_ref().filter(|_| !znodes.is_empty()) else {
            return;
        };
        let (plan, m) = (self.plan, self.plan.metrics);
        let (share, (tray, tray_height)) =
            (plan.width / self.outline.order.len() as f32, plan.tray());
        let below_role = plan.memory_top + m.token * 0.5 + m.font * 1.3 + BETWEEN;
        let room = tray + 2.0 - below_role;
        let line = m.either(32.0, 19.0) + BETWEEN;
        let pitch = if share < ONE_LINE_FROM && room >= line + m.small {
            line + m.small - 1.0
        } else {
            line
        };
        let down = ((room / pitch) as usize).max(1);
        // The ring of a timeout pushes the role down, so spare height goes above the znodes.
        let top = card
            .y
            .max(below_role + (room - pitch * down as f32).min(m.token * 0.3));
        let bottom = top + pitch * down as f32 - BETWEEN;
        let cell = card.width + 2.0 * m.pad - BETWEEN;
        let has_tray = server.records.iter().any(|it| !it.is_durable);
        if cell < WIDTH_MIN
            || bottom
                > if has_tray {
                    tray + BETWEEN
                } else {
                    plan.disk_top
                }
        {
            return self.tree_icon(server.id, card);
        }

        let slots = self.scene.slots.among(down);
        let all = self.scene.activities.iter().flat_map(|it| &it.znodes);
        let widths = all
            .filter(|it| slots.contains(&it.path))
            .map(|it| bold(m.small).width(&self.znode_texts(it)[0]) + 14.0);
        let width = widths.fold(0.0, f32::max).min(if cell > ONE_LINE_FROM {
            cell - m.pad
        } else {
            cell
        });
        let mut shown = Vec::new();
        for (nth, path) in slots.iter().enumerate() {
            if let Some(znode) = znodes.iter().find(|it| it.path == *path) {
                let place = area(
                    card.center().x - width / 2.0,
                    top + pitch * nth as f32,
                    width,
                    pitch - BETWEEN,
                );
                self.znode(server.id, znode, (place, Point::default()));
                shown.push(znode);
            }
        }

        let hidden = count_others(tree, shown.into_iter());
        let y = (bottom + m.small / 2.0 + BETWEEN).min(tray + tray_height - m.small / 2.0);
        let is_free = y + m.small / 2.0 <= tray || !has_tray;
        let words = fitting(
            regular(m.small),
            card.width,
            &self.more_words(hidden),
            "text-quiet",
        );
        if hidden > 0
            && is_free
            && let Some(mark) = self.label(
                (Some(End::Server(server.id)), "more"),
                point(card.center().x, y),
                words,
            )
        {
            mark.is_optional = true;
        }
    }
}
