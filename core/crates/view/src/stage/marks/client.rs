//! Draws each client: a speech bubble with its name, two lines of text about its request, and the line to its server.

use super::{Layer, MarkCollector, fitting};
use crate::stage::draw::{Shape, Words};
use crate::stage::facts::people::{Person, StatusTone};
use crate::stage::layout::geometry::{Area, Route, area, point};
use crate::stage::layout::width::{bold, regular};
use crate::stage::story::Overlay;
use crate::stage::svg::TextAnchor;
use crate::words::outcome::lasting;
use zablab_sim::world::End;
use zablab_store::phrase::Phrase;

/// The status line of a client. While a lesson's question is unanswered, it does not reveal that a write is lost.
pub(crate) fn client_status(person: &Person, overlay: &Overlay) -> (Vec<Phrase>, StatusTone) {
    match person.has_lost && !overlay.asks {
        true if person.is_undone => (
            vec![
                phrase!("OK, then given up", "成功，后被放弃"),
                phrase!("given up", "已放弃"),
            ],
            StatusTone::Neutral,
        ),
        true => (
            vec![
                phrase!("OK, but lost", "成功，却丢了"),
                phrase!("lost", "丢了"),
            ],
            StatusTone::Bad,
        ),
        false => name_staleness((person.status.clone(), person.tone), overlay),
    }
}

/// Adds the word "stale" to a stale answer, unless an open question may be about just that.
pub(crate) fn name_staleness(
    (texts, tone): (Vec<Phrase>, StatusTone),
    overlay: &Overlay,
) -> (Vec<Phrase>, StatusTone) {
    match tone {
        StatusTone::Stale if overlay.asks => (texts, StatusTone::Neutral),
        StatusTone::Stale => {
            // The last text stands in for the answer where that does not fit, as "stale" does now.
            let answers = texts.iter().take(texts.len().saturating_sub(1));
            let named = answers.map(|it| phrase!("{it}, stale", "{it}，已过时"; it));
            (named.chain([phrase!("stale", "已过时")]).collect(), tone)
        }
        _ => (texts, tone),
    }
}

impl MarkCollector<'_> {
    pub(super) fn clients(&mut self) {
        let (plan, m, state) = (self.plan, self.plan.metrics, &self.scene.state);
        for seat in &self.columns.clients {
            let Some(person) = self.scene.people.iter().find(|it| it.id == seat.id) else {
                continue;
            };
            let (end, bubble) = (End::Client(person.id), seat.area);
            let whole = person.name.get(plan.lang);
            let mut name = bold(m.font + 1.0).shortened(bubble.width - 4.0, whole);
            if name.is_empty() {
                // A narrow bubble has room for a Chinese character, but not for an ellipsis too.
                name.extend(whole.chars().next());
            }
            let (class, word) = match person.server {
                _ if person.is_frozen => ("bubble-frozen", "paused"),
                None => ("bubble-ended", "closed"),
                Some(_) if person.is_connected => ("", "connected"),
                Some(_) => ("", "connecting"),
            };
            self.add(
                Some(end),
                "bubble",
                (Layer::Token, bubble),
                Shape::Bubble(name, class),
            )
            .data = Some(("client", person.name_in_script.clone(), word));
            if person.is_read_only {
                let size = m.token * 0.46;
                let corner = point(
                    bubble.right() - size / 2.0,
                    (bubble.y - size * 0.15).max(size / 2.0),
                );
                let place = (Layer::Token, Area::around(corner, size, size));
                self.add(Some(end), "read-only", place, Shape::ReadOnly)
                    .data = Some(("read-only", person.name_in_script.clone(), ""));
            }
            if let Some(server) = person.server.map(End::Server)
                && let Some(route) = self.columns.route(plan, (end, server))
            {
                let is_broken =
                    !person.is_connected || state.is_down(server) || state.is_cut(end, server);
                self.link(
                    None,
                    &format!("client{}/link/{server:?}", person.id.0),
                    (route, (end, server)),
                    is_broken,
                );
            }

            let line = m.font + m.either(6.0, 3.0);
            let (at, anchor) = match (plan.clients_above, seat.is_mirrored) {
                (None, _) => (
                    point(
                        bubble.center().x,
                        bubble.bottom() + bubble.height * 0.26 + m.font * 0.8,
                    ),
                    TextAnchor::Middle,
                ),
                (Some(_), false) => (
                    point(bubble.right() + 7.0, bubble.center().y - line / 2.0),
                    TextAnchor::Start,
                ),
                (Some(_), true) => (
                    point(bubble.x - 7.0, bubble.center().y - line / 2.0),
                    TextAnchor::End,
                ),
            };
            let in_lang = |texts: &[Phrase]| -> Vec<String> {
                texts
                    .iter()
                    .map(|it| self.outline.label(it, plan.lang))
                    .collect()
            };
            let is_idle =
                person.is_connected && person.does.is_empty() && self.outline.story.is_sandbox;
            let does = match person.server.filter(|_| is_idle) {
                Some(server) => fitting(
                    regular(m.small),
                    seat.room,
                    &[say!(plan.lang, "at {server}", "连着 {server}"; server)],
                    "text-quiet",
                ),
                None => fitting(bold(m.font), seat.room, &in_lang(&person.does), ""),
            };
            // The label gets no owner (`None`), because it must appear before the request is sent. With the client as its owner,
            // it would only change when a message reaches the client.
            self.label(
                (None, &format!("client{}/does", person.id.0)),
                at,
                Words { anchor, ..does },
            );
            let (status, tone) = client_status(person, self.overlay);
            let status = match tone {
                StatusTone::Neutral => {
                    fitting(regular(m.small), seat.room, &in_lang(&status), "text-quiet")
                }
                StatusTone::Good => fitting(
                    bold(m.small),
                    seat.room,
                    &in_lang(&status),
                    "hue-committed text-hue",
                ),
                StatusTone::Bad | StatusTone::Stale => fitting(
                    bold(m.small),
                    seat.room,
                    &in_lang(&status),
                    "hue-loss text-hue",
                ),
            };
            if let Some(mark) = self.label(
                (Some(end), "status"),
                point(at.x, at.y + line),
                Words { anchor, ..status },
            ) {
                let state = if tone == StatusTone::Stale {
                    "stale"
                } else {
                    ""
                };
                mark.data = Some(("outcome", person.name_in_script.clone(), state));
            }
        }
    }

    /// Adds the thin line that shows a connection.
    pub(super) fn link(
        &mut self,
        owner: Option<End>,
        name: &str,
        (route, (a, b)): (Route, (End, End)),
        is_broken: bool,
    ) {
        let mut slow = self.scene.state.slow_links.iter();
        let slow = slow.find(|(it, _)| *it == (a.max(b), a.min(b)));
        if let Some((_, by)) = slow {
            let time = self.outline.label(&lasting(*by), self.plan.lang);
            self.note_on_link(a, route, format!("+{time}"));
        }
        let ends = area(
            route.from.x,
            route.from.y,
            route.to.x - route.from.x,
            route.to.y - route.from.y,
        );
        self.add(
            owner,
            name,
            (Layer::Machine, ends),
            Shape::Link {
                lane: route.lane,
                is_slow: slow.is_some(),
                is_of_client: matches!((a, b), (End::Client(_), _) | (_, End::Client(_))),
                is_broken,
            },
        );
    }
}
