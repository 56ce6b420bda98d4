//! Draws what connects a client with a znode: watches, notifications, requests and replies.

use super::content::{ZnodeLook, is_within};
use super::parts::Sheet;
use super::regions::Seat;
use super::tree::PlacedZnode;
use crate::stage::draw::{Shape, Trail};
use crate::stage::layout::geometry::{Area, Point, area, mix, point};
use crate::stage::layout::width::bold;
use crate::stage::marks::{Entrance, Layer};
use zablab_sim::world::End;
use zablab_store::base::ClientId;

/// The way between one znode and one client, which everything that passes between them shares.
struct Link<'a> {
    row: &'a PlacedZnode,
    seat: &'a Seat<'a>,
    is_watched: bool,
    messages: Vec<Message>,
}

struct Message {
    key: String,
    kind: &'static str,
    name: String,
    hue: &'static str,
}

impl<'a> Sheet<'a> {
    pub(super) fn lines(&mut self) {
        let links = self.links();
        for (link, points) in links.iter().zip(self.routes(&links)) {
            self.link(link, &points);
        }
    }

    /// The znode that a request is about. Before the reply, that of a sequential create is only known by its prefix. A request for
    /// a missing znode goes to its nearest ancestor.
    fn target(&self, path: &str) -> Option<usize> {
        let all = || self.znodes.iter();

        (all().position(|it| it.path == path))
            .or_else(|| {
                all().rposition(|it| {
                    it.path.strip_prefix(path).is_some_and(|it| it.len() == 10)
                        && self.is_written_now(it.path)
                })
            })
            .or_else(|| {
                all().rposition(|it| is_within(path, it.path) && it.look != ZnodeLook::Absent)
            })
    }

    fn is_written_now(&self, path: &str) -> bool {
        let before = self.content.shot.before.client_side.as_ref();
        before.is_some_and(|it| it.committed.tree.node(path).is_none())
    }

    fn links(&self) -> Vec<Link<'a>> {
        let (side, mut links) = (self.content.side, Vec::<Link>::new());
        let mut add = |client: ClientId, path: &str, message: Option<Message>| {
            let index = self.target(path)?;
            let row = self.tree.rows.iter().find(|it| it.index == index)?;
            let seat = self
                .regions
                .seats
                .iter()
                .find(|it| it.client.view.id == client)?;
            let link = match links
                .iter()
                .position(|it| (it.row.index, it.seat.client.view.id) == (index, client))
            {
                Some(at) => &mut links[at],
                None => links.push_mut(Link {
                    row,
                    seat,
                    is_watched: false,
                    messages: Vec::new(),
                }),
            };
            link.is_watched |= message.is_none();
            link.messages.extend(message);
            Some(())
        };
        let message = |kind, step: u64, name: &str, hue| {
            Some(Message {
                key: format!("{kind}/{step}"),
                kind,
                name: name.to_owned(),
                hue,
            })
        };
        for (step, client, event) in &side.notifications {
            add(
                *client,
                &event.path,
                message("notification", step.0, event.kind.name(), "hue-committed"),
            );
        }
        for it in &side.exchanges {
            if let Some(word) = it.request {
                add(
                    it.client,
                    &it.path,
                    message("request", it.step.0, word, "hue-slate"),
                );
            }
            if let Some((name, is_error)) = &it.reply {
                let hue = if *is_error { "hue-loss" } else { "hue-durable" };
                add(
                    it.client,
                    &it.path,
                    message("reply", it.step.0, name.get(self.content.lang), hue),
                );
            }
        }
        for client in &side.clients {
            for path in client.watched() {
                add(client.view.id, path, None);
            }
        }
        links
    }

    /// The points of each link from its znode to its client. Links of different znodes share a lane only where they cannot meet.
    fn routes(&self, links: &[Link]) -> Vec<Vec<Point>> {
        let (is_wide, band) = (self.regions.is_wide, self.regions.lanes);
        let mut taken: Vec<(usize, f32, f32)> = Vec::new();
        for link in links {
            let own = || links.iter().filter(|it| it.seat.bubble == link.seat.bubble);
            let share = (own().filter(|it| it.row.index < link.row.index).count() as f32 + 0.5)
                / own().count() as f32;
            let (bubble, exit) = (link.seat.bubble, link.row.exit[link.row.exit.len() - 1]);
            let (from, to) = match is_wide {
                true => (exit.x, mix(bubble.x, bubble.right(), share)),
                false => (exit.y, mix(bubble.y, bubble.bottom(), share)),
            };
            let is_free = |lane: &usize| {
                taken.iter().zip(links).all(|(&(its, a, b), other)| {
                    its != *lane
                        || other.row.index == link.row.index
                        || a.max(b) + 6.0 < from.min(to)
                        || from.max(to) + 6.0 < a.min(b)
                })
            };
            taken.push(((0..links.len()).find(is_free).unwrap_or(0), from, to));
        }
        let lanes = taken.iter().map(|it| it.0 + 1).max().unwrap_or(1) as f32;
        let route = |(link, (lane, from, to)): (&Link, (usize, f32, f32))| {
            let share = 1.0 - (lane as f32 + 0.5) / lanes;
            let (x, y) = (
                mix(band.x + 2.0, band.right() - 9.0, share),
                mix(band.y + 9.0, band.bottom() - 9.0, share),
            );
            match is_wide {
                true => [
                    &link.row.exit[..],
                    &[
                        point(from, y),
                        point(to, y),
                        point(to, link.seat.bubble.y - 1.0),
                    ],
                ]
                .concat(),
                false => vec![
                    link.row.exit[0],
                    point(x, from),
                    point(x, to),
                    point(link.seat.bubble.x - 1.0, to),
                ],
            }
        };
        links.iter().zip(taken).map(route).collect()
    }

    fn link(&mut self, link: &Link, points: &[Point]) {
        let (client, path) = (link.seat.client, self.znodes[link.row.index].path);
        let (id, owner) = (
            format!("{}{path}", client.view.name),
            Some(End::Client(client.view.id)),
        );
        let whole = (
            Layer::Ground,
            area(0.0, 0.0, self.plan.width, self.plan.height),
        );
        // Only one thing remains on a link. A watch that has been set again replaces the notification of the previous one.
        let is_new = |it: &&Message| {
            it.kind == "notification"
                && link.messages.len() == 1
                && self.has_just_notified(client.view.id)
        };
        let notification = link.messages.iter().find(|it| it.kind == "notification");
        let remaining = notification
            .or(link.messages.last())
            .filter(|it| !link.is_watched || is_new(it));
        for it in &link.messages {
            let (mut points, stays) = (
                points.to_vec(),
                remaining.is_some_and(|other| other.key == it.key),
            );
            let is_request = it.kind == "request";
            if is_request {
                points.reverse();
            }
            let trail = Trail {
                points,
                class: it.hue,
                message: Some(it.name.clone()),
                stays,
            };
            let mark = self.add(&it.key, (Layer::Token, whole.1), Shape::Trail(trail));
            (mark.entrance, mark.owner) = (Entrance::Travels, owner.filter(|_| !is_request));
            mark.data = stays.then(|| ("exchange", id.clone(), it.kind));
        }
        if link.is_watched {
            let mark = self.add(
                &format!("watch/{id}"),
                whole,
                Shape::Trail(Trail::line(points.to_vec(), "watch-line")),
            );
            (mark.owner, mark.data) = (owner, Some(("watch", id.clone(), "")));
            let (key, start) = (format!("eye{path}"), points[0]);
            if self.marks.iter().all(|it| *it.key != key) {
                let center = if link.row.exit.len() == 1 {
                    point(start.x, start.y + 5.0)
                } else {
                    point(start.x + 5.0, start.y)
                };
                self.add(
                    &key,
                    (Layer::Top, Area::around(center, 21.0, 16.0)),
                    Shape::Watch(String::new()),
                )
                .owner = owner;
            }
        }
        let (text, hue) = match remaining {
            Some(it) => (it.name.clone(), it.hue),
            None => (
                say!(self.content.lang, "watch of {it}", "{it} 在监听"; it = self.content.name(client)),
                "hue-slate pill-bare",
            ),
        };
        if let Some(place) = self.label_place(points, &text, remaining.is_some()) {
            self.add(
                &format!("label/{id}"),
                (Layer::Top, place),
                Shape::Pill(text, hue),
            )
            .owner = owner;
        }
    }

    fn has_just_notified(&self, client: ClientId) -> bool {
        let mut all = self.content.side.notifications.iter();
        all.any(|(step, it, _)| *it == client && step.0 >= self.content.shot.before.steps)
    }

    /// A free place on the part of a route that runs in a lane. With `may_stand_aside`, also one next to it.
    fn label_place(&self, points: &[Point], text: &str, may_stand_aside: bool) -> Option<Area> {
        let (&[.., from, to, _], true) = (points, self.regions.is_wide) else {
            return None;
        };
        let size = self.plan.metrics.small;
        let (width, left, right) = (
            bold(size).width(text) + size,
            from.x.min(to.x),
            from.x.max(to.x),
        );
        let reach = width / 2.0 + 12.0;
        let inside = [
            to.x + (from.x - to.x).signum() * ((right - left) / 2.0).min(reach + 60.0),
            left + reach,
            right - reach,
        ];
        let inside = inside.into_iter().filter(|_| right - left >= 2.0 * reach);
        let aside = [right + reach, left - reach]
            .into_iter()
            .filter(|_| may_stand_aside);
        let mut places = inside
            .chain(aside)
            .map(|x| Area::around(point(x, from.y), width, size + 7.0));
        let obstacles = || {
            self.marks
                .iter()
                .filter(|it| !matches!(it.shape, Shape::Trail(_)))
        };
        places.find(|place| {
            place.x >= 0.0
                && place.right() <= self.plan.width
                && !obstacles().any(|it| it.area.overlaps(*place))
        })
    }
}
