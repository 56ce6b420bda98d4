//! Draws the external store at the right edge. It is not part of ZooKeeper: lock holders write to it, and the picture shows their
//! last writes with their fencing tokens.

use super::{Layer, MarkCollector, fitting};
use crate::Lang;
use crate::stage::draw::{Shape, TextBox};
use crate::stage::facts::scene::Scene;
use crate::stage::layout::geometry::{Area, area};
use crate::stage::layout::width::{bold, regular};
use zablab_sim::world::ExternalStore;
use zablab_store::phrase::Notation;

/// A write that has reached the store.
pub(crate) struct StoreLine {
    /// The writing client's name and fencing token, in a long and a short form. `result` has the same two forms.
    pub(crate) who: [String; 2],
    pub(crate) result: [String; 2],
    /// Whether the write's fencing token is lower than one that the store had seen before.
    pub(crate) is_stale: bool,
}

/// The lines for the writes to a store, oldest first. Consecutive writes with the same client and
/// token are shown once.
pub(crate) fn store_words(
    store: &ExternalStore,
    scene: &Scene,
    zxids: Notation,
    lang: Lang,
) -> Vec<StoreLine> {
    let mut writes: Vec<_> = store.writes().collect();
    writes.dedup_by_key(|it| (it.client, it.token));
    let mut highest = None;
    let mut lines = Vec::new();
    for write in writes {
        let person = scene.people.iter().find(|it| it.id == write.client);
        let (name, token) = (
            person.map_or("", |it| it.name.get(lang)),
            zxids.of(write.token),
        );
        let newer = highest.filter(|it| write.token < *it);
        highest = highest.max(Some(write.token));
        let result = match (newer.map(|it| zxids.of(it)), write.accepted) {
            (None, _) => [String::new(), lang.pick("✓ written", "✓ 已写入").to_owned()],
            (Some(newer), false) => [
                say!(lang, "below {newer}: refused", "小于 {newer}：拒绝"; newer),
                lang.pick("✕ refused", "✕ 拒绝").to_owned(),
            ],
            (Some(_), true) => [
                lang.pick("stale, yet written", "已过时，却写入了")
                    .to_owned(),
                lang.pick("written!", "却写入了").to_owned(),
            ],
        };
        lines.push(StoreLine {
            who: [
                say!(lang, "{name}, token {token}", "{name}，令牌 {token}"; name, token),
                format!("{name}: {token}"),
            ],
            result,
            is_stale: newer.is_some(),
        });
    }
    lines
}

impl MarkCollector<'_> {
    pub(super) fn has_client_at_side(&self) -> bool {
        self.plan.has_clients
            && self.plan.clients_above.is_none()
            && self.outline.clients.iter().any(|(_, is_right)| *is_right)
    }

    /// The area of the panel at the right edge. It reaches from the top of the servers to the
    /// bottom of the disks, but starts lower if a client is drawn on that side.
    pub(super) fn side(&self) -> Area {
        let (plan, m) = (self.plan, self.plan.metrics);
        let top = match () {
            () if self.has_client_at_side() => plan.memory_top + m.either(92.0, 56.0),
            () if !plan.has_network() => plan.network_top(),
            () => plan.memory_top,
        };
        let bottom = plan.disk_bottom + m.rim;
        area(plan.width - plan.side - 1.0, top, plan.side, bottom - top)
    }

    pub(super) fn store(&mut self) {
        let (m, lang) = (self.plan.metrics, self.plan.lang);
        let store = self.scene.state.store.clone().unwrap_or_default();
        let (lid, between) = (TextBox::height(1, &m) + 2.0, m.either(8.0, 4.0));
        let pitch = TextBox::height(2, &m) + between;
        let side = match self.outline.has_vault {
            true => self.above_vault().inset(0.0, 2.0),
            false => self.side(),
        };
        let fit = (((side.height - lid - between) / pitch) as usize).min(3);
        let height = lid + between + pitch * fit as f32;
        let place = area(side.x, side.bottom() - height, side.width, height);
        let names = store_names(&store, lang);
        let shape = Shape::Cabinet(fitting(
            bold(m.small),
            place.width - 4.0,
            &names,
            "hue-slate",
        ));
        self.add(None, "store", (Layer::Machine, place), shape).data =
            Some(("store", "store".to_owned(), store_state(&store)));

        let lines = store_words(&store, self.scene, self.outline.zxids(), lang);
        let (inset, first) = (m.either(11.0, 4.5), lines.len().saturating_sub(fit));
        let writer = store.last().and_then(|it| self.columns.client(it.client));
        for (nth, line) in lines.iter().enumerate().skip(first) {
            let y = place.bottom() - pitch * (nth - first + 1) as f32;
            let own = area(
                place.x + inset,
                y,
                place.width - 2.0 * inset,
                pitch - between,
            );
            let (class, tone) = match line.is_stale {
                true => ("card-bad", "hue-loss text-hue"),
                false => ("card-good", ""),
            };
            let card = TextBox {
                class,
                lines: vec![
                    fitting(bold(m.small), own.width - 4.0, &line.who, ""),
                    fitting(regular(m.small), own.width - 4.0, &line.result, tone),
                ],
            };
            self.add(
                None,
                &format!("store/{nth}"),
                (Layer::Token, own),
                Shape::Card(card),
            )
            .source = writer.map(|it| it.area);
        }
    }
}

/// The value of the store's `data-state` attribute. The full view uses the same values.
pub(crate) fn store_state(store: &ExternalStore) -> &'static str {
    match store.last() {
        _ if !store.is_in_order() => "out-of-order",
        Some(write) if !write.accepted => "refused",
        _ => "in-order",
    }
}

/// The title of the store, the longest form first.
pub(crate) fn store_names(store: &ExternalStore, lang: Lang) -> [&'static str; 3] {
    let names = match store.fencing() {
        true => [
            lang.pick("store with fencing", "带 fencing 的存储"),
            lang.pick("fenced store", "fencing 存储"),
        ],
        false => [lang.pick("store, no fencing", "无 fencing 的存储"), ""],
    };
    [names[0], names[1], lang.pick("store", "存储")]
}
