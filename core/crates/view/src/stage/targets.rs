//! The parts of a picture that can be pressed, computed from the final positions of its drawn elements and message arrows.

use super::animation::Animation;
use super::draw::Shape;
use super::layout::geometry::{Area, area, point, within};
use super::marks::Mark;
use super::svg::Label;
use crate::Lang;
use crate::panels::inspect::target::Target;
use zablab_sim::world::End;
use zablab_store::base::{Order, ServerId};

/// A clickable element of the picture that has a menu, such as a server or a message.
#[derive(Clone, Debug, PartialEq)]
pub struct Pressable {
    pub target: Target,
    /// The target's name in the page's attributes: `S2`, `S1-S3`, `S2/orders`, `client-a`,
    /// `message-7`, `vault`, `backup-b1`, `S2/snapshot.100000004`.
    pub id: String,
    /// The target's name for a screen reader.
    pub name: String,
    /// The area that responds to a press.
    pub area: Area,
    /// For a server or the vault, the point below its name at which the menu opens. Other menus open below `area`.
    pub knob: Option<(f32, f32)>,
}

impl Animation {
    /// Everything that can be pressed after the motion has ended. Nested targets come after their containers.
    pub fn pressables(&self) -> Vec<Pressable> {
        if let Some(controls) = &self.storage {
            return controls.menus.clone();
        }
        let mut all = Vec::from_iter(self.final_marks().filter_map(|it| self.pressable(it)));
        all.extend(self.messages());
        let columns = self.chart_controls().into_iter().flat_map(|it| &it.columns);
        all.extend(columns.flat_map(|it| it.messages.clone()));
        all.order_by_key(|it| {
            let is_inside = matches!(
                it.target,
                Target::Znode(..) | Target::File(..) | Target::Backup(_)
            );
            (is_inside, (it.area.x.max(0.0)) as u32)
        });
        all
    }

    /// The messages among which a press on this one chooses: all that its marker counts. A finger
    /// cannot aim at one marker, so it chooses among all on the link.
    pub fn messages_with(&self, message: u64, is_touch: bool) -> Vec<u64> {
        let wires = self.wires.iter().filter(|it| it.label().is_some());
        let Some(pressed) = wires.clone().find(|it| it.send.id == message) else {
            let is_drawn = |id: &u64| {
                self.final_marks()
                    .any(|it| *it.key == format!("message{id}/waits"))
            };
            let line = self
                .delayed
                .iter()
                .find(|it| it[0] == message && !it.iter().all(is_drawn));
            return line.cloned().unwrap_or(vec![message]);
        };
        let mut ids = Vec::new();
        for wire in wires.filter(|it| {
            it.send.id == message
                || is_touch && it.send.round.is_none() && it.send.shares_link(&pressed.send)
        }) {
            ids.push(wire.send.id);
            ids.extend(wire.marked.iter().skip(1));
        }
        ids.order_by_key(|it| *it != message);
        ids
    }

    fn pressable(&self, mark: &Mark) -> Option<Pressable> {
        let (own, lang) = (mark.area, self.plan.lang);
        if let Shape::CutSign(_, (End::Server(a), End::Server(b))) = mark.shape {
            return Some(self.link_at((a, b), own));
        }
        let Some((kind, id, state)) = &mark.data else {
            return self.link(mark);
        };
        let (target, id, name, place, name_bottom) = match (*kind, mark.owner) {
            ("server", Some(End::Server(server))) => {
                let column = self.columns.server(server);
                let height = self.plan.disk_bottom + self.plan.metrics.rim - own.y;
                let whole = column.map_or(own, |it| area(it.x, own.y, it.width, height));

                let name = say!(lang, "server {id}", "服务器 {id}"; id);
                (
                    Target::Server(server),
                    id.clone(),
                    name,
                    whole,
                    Some(own.bottom()),
                )
            }
            ("client", Some(End::Client(client))) => {
                let name = say!(lang, "client {id}", "客户端 {id}"; id);
                let id = format!("client-{id}");
                (Target::Client(client), id, name, own, None)
            }
            ("znode", Some(End::Server(server))) if *state != "deleted" => {
                let path = &id[id.find('/')?..];
                let name = say!(lang, "{path} on {server}", "{server} 上的 {path}"; path, server);
                let target = Target::Znode(server, path.to_owned());
                (target, format!("{server}{path}"), name, own, None)
            }
            ("snapshot", Some(End::Server(server))) if let Shape::Snapshot(it) = &mark.shape => {
                let file = &*it.file;
                let name = say!(lang, "{file} on {server}", "{server} 上的 {file}"; file, server);
                let target = Target::File(server, file.to_owned());
                (target, format!("{server}/{file}"), name, own, None)
            }
            ("message", _) if let Shape::Tag(tag) = &mark.shape => {
                return Some(message(
                    id.parse().ok()?,
                    &tag.label(own, &self.plan.metrics),
                    lang,
                ));
            }
            ("vault", _) => {
                let name = lang.pick("vault", "备份库").to_owned();
                let bottom = own.y + self.plan.metrics.tag;
                let button = self.final_marks().find(|it| &*it.key == "vault-button");
                let whole = button.map_or(own, |it| around_both(own, it.area));
                (Target::Vault, "vault".to_owned(), name, whole, Some(bottom))
            }
            ("backup", _) if *state != "deleted" => {
                let name = say!(lang, "backup {id}", "备份 {id}"; id);
                let target = Target::Backup(id.clone());
                (target, format!("backup-{id}"), name, own, None)
            }
            _ => return None,
        };
        Some(Pressable {
            target,
            id,
            name,
            area: place,
            knob: name_bottom.map(|y| (place.center().x, y)),
        })
    }

    /// The clickable target for the link between a follower and its leader. The wires are too close
    /// at the leader, so each target is placed at the follower's end.
    fn link(&self, mark: &Mark) -> Option<Pressable> {
        let Some(End::Server(from)) = mark.owner else {
            return None;
        };
        let Shape::Link { lane, .. } = mark.shape else {
            return None;
        };
        let to = ServerId(mark.key.split_once("/link/S")?.1.parse().ok()?);
        let (size, toward) = (
            self.plan.metrics.tag * 0.76,
            within(mark.area.width, -1.0, 1.0),
        );
        let y = (self.plan.lane_y(0) + size * 0.6).min(mark.area.y - size * 0.6);
        let bend = Area::around(point(mark.area.x + toward * size * 0.2, y), size, size);
        let along =
            mark.area.x + toward * (self.columns.server(from)?.width - 2.0 * size).max(0.0) * 0.7;
        let line = Area::around(point(along, lane), 0.0, size * 0.8);
        let signs = self
            .final_marks()
            .filter(|it| matches!(it.shape, Shape::CutSign(..) | Shape::Tag(_)));
        let ends = [(from, to), (to, from)].map(|(a, b)| (End::Server(a), End::Server(b)));
        if signs
            .clone()
            .any(|it| matches!(it.shape, Shape::CutSign(_, cut) if ends.contains(&cut)))
        {
            return None;
        }
        let mut places = [around_both(bend, line), bend, line.inset(-size / 2.0, 0.0)].into_iter();
        places.find_map(|place| {
            let mut tags = self.wires.iter().filter_map(|it| it.label());
            let is_free = !signs.clone().any(|it| it.area.overlaps(place))
                && tags.all(|it| !it.area.inset(-8.0, 0.0).overlaps(place));
            is_free.then(|| self.link_at((from, to), place))
        })
    }

    fn link_at(&self, (from, to): (ServerId, ServerId), area: Area) -> Pressable {
        let (a, b) = (from.min(to), from.max(to));
        Pressable {
            target: Target::Link(a, b),
            id: format!("{a}-{b}"),
            name: say!(self.plan.lang, "link {a}–{b}", "链路 {a}–{b}"; a, b),
            area,
            knob: None,
        }
    }

    pub(crate) fn final_marks(&self) -> impl Iterator<Item = &Mark> + Clone {
        self.changes
            .iter()
            .filter_map(|it| Some(&it.to.as_ref()?.mark))
    }

    fn messages(&self) -> impl Iterator<Item = Pressable> {
        let lang: Lang = self.plan.lang;
        self.wires.iter().filter_map(move |wire| {
            Some(message(
                wire.send.id,
                &Label {
                    text: wire.name.clone(),
                    ..wire.label()?.clone()
                },
                lang,
            ))
        })
    }
}

fn message(id: u64, label: &Label, lang: Lang) -> Pressable {
    Pressable {
        target: Target::Message(id),
        id: format!("message-{id}"),
        name: say!(lang, "message {it}", "消息 {it}"; it = label.text),
        area: label.area,
        knob: None,
    }
}

pub(super) fn around_both(one: Area, other: Area) -> Area {
    let (x, y) = (one.x.min(other.x), one.y.min(other.y));
    let (right, bottom) = (
        one.right().max(other.right()),
        one.bottom().max(other.bottom()),
    );
    area(x, y, right - x, bottom - y)
}
