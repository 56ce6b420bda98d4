//! The card in a leader's memory that lists sessions, with a bar for the time left in each. It is shown while some client's
//! heartbeats are missing.

use super::{Entrance, Layer, MarkCollector, fitting};
use crate::stage::draw::{Shape, Words};
use crate::stage::facts::scene::Activity;
use crate::stage::facts::state::{Server, SessionTimer, ShownRole};
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::layout::width::{bold, regular};
use crate::stage::svg::TextAnchor;
use zablab_sim::world::End;
use zablab_store::base::Order;

impl MarkCollector<'_> {
    /// Whether a server's memory box shows its sessions instead of its tree. That is so in two cases:
    ///
    /// - The server is expiring a session.
    /// - The server is a leader that is missing a client's heartbeats and has no quorum count to show. This only applies to
    ///   runs in which some session expires.
    pub(super) fn shows_sessions(&self, server: &Server, activity: &Activity) -> bool {
        let is_silent = server.sessions.iter().any(|it| it.is_silent);
        !activity.expires.is_empty()
            || self.outline.has_expiry
                && server.role == ShownRole::Leader
                && is_silent
                && activity.counts.is_empty()
    }

    pub(super) fn sessions(&mut self, server: &Server, activity: &Activity, card: Area) {
        let (m, lang, owner) = (
            self.plan.metrics,
            self.plan.lang,
            Some(End::Server(server.id)),
        );
        let ending = activity.expires.iter().map(|client| SessionTimer {
            client: *client,
            left: 0.0,
            is_silent: true,
        });
        let others = server
            .sessions
            .iter()
            .filter(|it| !activity.expires.contains(&it.client));
        let mut timers: Vec<SessionTimer> = ending.chain(others.copied()).collect();
        let (bar, between) = (m.either(11.0, 6.0), m.either(5.0, 2.0));
        let pitch = m.small + bar + 2.5 * between;
        timers.order_by_key(|it| !it.is_silent);
        timers.truncate((((card.height + between) / pitch) as usize).min(3));
        timers.order_by_key(|it| it.client);
        let card = card.inset((card.width - 220.0).max(0.0) / 2.0, 0.0);
        let top = card.center().y - (pitch * timers.len() as f32 - 1.5 * between) / 2.0;
        for (nth, timer) in timers.iter().enumerate() {
            let person = self.scene.people.iter().find(|it| it.id == timer.client);
            let name = person.map_or("", |it| it.name.get(lang));
            let texts = [
                say!(lang, "session of {name}", "{name} 的会话"; name),
                name.to_owned(),
            ];
            let (font, class, hue) = match timer.is_silent {
                true => (bold(m.small), "hue-loss text-hue", "hue-loss"),
                false => (regular(m.small), "text-quiet", "hue-slate"),
            };
            let (y, key) = (
                top + pitch * nth as f32,
                format!("session{}", timer.client.0),
            );
            let words = Words {
                anchor: TextAnchor::Start,
                ..fitting(font, card.width, &texts, class)
            };
            self.label(
                (owner, &format!("{key}/name")),
                point(card.x, y + m.small / 2.0),
                words,
            );
            // Give the bar of an expiring session a new key, because only a newly added element is animated from its full length.
            let runs_out = activity.expires.contains(&timer.client);
            let key = if runs_out { key + "/ending" } else { key };
            let place = area(card.x, y + m.small + between, card.width, bar);
            let mark = self.add(owner, &key, (Layer::Card, place), Shape::Timer(hue));
            mark.level = timer.left;
            mark.entrance = if runs_out {
                Entrance::RunsDown
            } else {
                Entrance::Fades
            };
            let id = person
                .map(|it| it.name_in_script.clone())
                .unwrap_or_default();
            mark.data = Some((
                "session",
                id,
                if timer.is_silent { "silent" } else { "alive" },
            ));
        }
    }
}
