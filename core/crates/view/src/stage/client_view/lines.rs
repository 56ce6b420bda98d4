//! Draws what connects a client with a znode: watches, notifications, requests and replies.

use super::content::{ZnodeLook, is_within};
use super::parts::Sheet;
use super::regions::Seat;
use super::tree::PlacedZnode;
use crate::stage::draw::{Shape, Trail};
use crate::stage::layout::geometry::{Area, Point, area, mix, point};
use crate::stage::layout::width::bold;
use crate::stage::marks::{Entrance, Layer, Mark};
use zablab_sim::world::End;
use zablab_store::base::ClientId;

const SUCCESS: &str = "hue-durable";

/// The way between one znode and one client, which everything that passes between them shares.
struct Link<'a> {
    row: &'a PlacedZnode,
    seat: &'a Seat<'a>,
    is_watched: bool,
    messages: Vec<Message>,
    /// The index of the message whose arrow remains after the move.
    remaining: Option<usize>,
}

impl Link<'_> {
    const fn stays(&self) -> bool {
        self.is_watched || self.remaining.is_some()
    }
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
        let routes = self.routes(&links);
        for (link, points) in links.iter().zip(&routes) {
            self.link(link, points);
        }
        for (link, points) in links.iter().zip(&routes).filter(|(it, _)| it.stays()) {
            let others = links
                .iter()
                .zip(&routes)
                .filter(|(it, _)| it.stays() && it.row.index != link.row.index);
            let pieces = others
                .flat_map(|(_, it)| it.windows(2))
                .map(|it| spanned(it[0], it[1]));
            self.name_link(link, points, &pieces.collect::<Vec<_>>());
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
                    remaining: None,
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
            if let Some((id, name, is_error)) = &it.reply {
                let (content, lang) = (&self.content, self.content.lang);
                let (name, hue) = match content.scene.state.stale_replies.contains(id) {
                    true if content.shot.overlay.asks => (name.get(lang), "hue-slate"),
                    true => (lang.pick("stale", "已过时"), "hue-loss"),
                    false => (name.get(lang), if *is_error { "hue-loss" } else { SUCCESS }),
                };
                add(it.client, &it.path, message("reply", it.step.0, name, hue));
            }
        }
        for client in &side.clients {
            for path in client.watched() {
                add(client.view.id, path, None);
            }
        }
        let is_alone = links.len() == 1;
        for link in &mut links {
            let notification = link
                .messages
                .iter()
                .position(|it| it.kind == "notification");
            // Where the reader stops, a successful reply would only distract from watches and notifications.
            let matters = |it: &usize| {
                is_alone || !self.content.scene.is_stop || link.messages[*it].hue != SUCCESS
            };
            // A notification uses up a one-time watch, so one that is there now is newer than the notification.
            let (all, path) = (
                link.seat.client.whole.watches.list(),
                self.znodes[link.row.index].path,
            );
            let is_renewed = link.is_watched
                && all
                    .persistent
                    .iter()
                    .chain(&all.recursive)
                    .all(|it| it != path);
            let last = link
                .messages
                .len()
                .checked_sub(1)
                .filter(|it| !link.is_watched && matters(it));
            link.remaining = notification.filter(|_| !is_renewed).or(last);
        }
        links
    }

    /// The way from a znode to where it can go straight to the lanes.
    fn exit(&self, link: &Link, links: &[Link]) -> Vec<Point> {
        let (row, middle) = (link.row, link.row.area.center().x);
        let [mut start, mut end] = row.exit[..] else {
            return row.exit.clone();
        };
        if !self.tree.is_fan {
            let above = self.tree.rows.iter().filter(|it| {
                it.index < row.index && links.iter().any(|link| link.row.index == it.index)
            });
            end.x -= 6.0 * (above.count() % 5) as f32;
            return vec![start, end];
        }
        if link.seat.bubble.center().x < middle {
            (start.x, end.x) = (2.0 * middle - start.x, 2.0 * middle - end.x);
        }
        let mut corners = self.regions.store.into_iter().chain([self.regions.strip]);
        match corners.find(|it| it.overlaps(spanned(start, end))) {
            Some(corner) => {
                let (x, y) = (
                    if start.x < middle {
                        corner.right() + 6.0
                    } else {
                        corner.x - 6.0
                    },
                    corner.bottom() + 2.0,
                );
                vec![start, point(x, start.y), point(x, y), point(end.x, y)]
            }
            None => vec![start, end],
        }
    }

    /// The points of each link from its znode to its client. Links of different znodes share a lane only where they cannot meet.
    fn routes(&self, links: &[Link]) -> Vec<Vec<Point>> {
        let (is_wide, band) = (self.regions.is_wide, self.regions.lanes);
        let last = |link: &Link| self.exit(link, links).pop().unwrap_or_default();
        let order = |link: &Link| (if is_wide { last(link).x } else { 0.0 }, link.row.index);
        let mut taken: Vec<(usize, f32, f32)> = Vec::new();
        for link in links {
            let own = || {
                links.iter().filter(|it| {
                    it.seat.bubble == link.seat.bubble
                        && (it.stays() || it.row.index == link.row.index)
                })
            };
            let share = (own().filter(|it| order(it) < order(link)).count() as f32 + 0.5)
                / own().count() as f32;
            let (bubble, exit) = (link.seat.bubble, last(link));
            let (from, to) = match is_wide {
                true => (exit.x, mix(bubble.x, bubble.right(), share)),
                false => (exit.y, mix(bubble.y, bubble.bottom(), share)),
            };
            let is_free = |lane: &usize| {
                taken.iter().zip(links).all(|(&(its, a, b), other)| {
                    its != *lane
                        || !(link.stays() && other.stays())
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
                    &self.exit(link, links)[..],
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
        for (nth, it) in link.messages.iter().enumerate() {
            let (mut points, stays) = (points.to_vec(), link.remaining == Some(nth));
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
            let start = points[0];
            let side = if start.x < link.row.area.x + 1.0 {
                -6
            } else {
                6_i8
            };
            let key = format!("eye{side}{path}");
            if self.marks.iter().all(|it| *it.key != key) {
                let center = if link.row.exit.len() == 1 {
                    point(start.x, start.y + 5.0)
                } else {
                    point(start.x + f32::from(side), start.y)
                };
                self.add(
                    &key,
                    (Layer::Top, Area::around(center, 21.0, 16.0)),
                    Shape::Watch(String::new()),
                )
                .owner = owner;
            }
        }
    }

    /// Labels a link where that hides none of the `others`.
    fn name_link(&mut self, link: &Link, points: &[Point], others: &[Area]) {
        let (client, path) = (link.seat.client, self.znodes[link.row.index].path);
        let (text, hue) = match link.remaining.map(|it| &link.messages[it]) {
            Some(it) => (it.name.clone(), it.hue),
            None => (self.content.watch(client, path), "hue-slate pill-bare"),
        };
        let shape = Shape::Pill(text.clone(), hue);
        let is_twin = |it: &Mark| it.shape == shape && it.key.ends_with(path);
        if link.remaining.is_none() && self.marks.iter().any(is_twin) {
            return;
        }
        let may_stand_aside =
            link.remaining.is_some() && self.marks.iter().all(|it| it.shape != shape);
        if let Some(place) = self.label_place(points, &text, may_stand_aside, others) {
            self.add(
                // Each message has a label of its own, which appears only when the message has arrived.
                &format!(
                    "label/{}/{}{path}",
                    link.remaining.map_or("watch", |it| &link.messages[it].key),
                    client.view.name
                ),
                (Layer::Top, place),
                shape,
            )
            .owner = Some(End::Client(client.view.id));
        }
    }

    /// A free place on the part of a route that runs in a lane. With `may_stand_aside`, also one next to it.
    fn label_place(
        &self,
        points: &[Point],
        text: &str,
        may_stand_aside: bool,
        lines: &[Area],
    ) -> Option<Area> {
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
                && !lines.iter().any(|it| it.overlaps(*place))
                && place.right() <= self.plan.width
                && !obstacles().any(|it| it.area.overlaps(*place))
        })
    }
}

/// The box around a straight piece of a line.
fn spanned(a: Point, b: Point) -> Area {
    area(
        a.x.min(b.x),
        a.y.min(b.y),
        (a.x - b.x).abs(),
        (a.y - b.y).abs(),
    )
    .inset(-1.0, -1.0)
}
