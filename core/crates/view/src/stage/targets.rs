//! The parts of a picture that can be pressed, computed from the final positions of its drawn elements and message arrows.

use super::animation::Animation;
use super::buttons::ButtonPlaces;
use super::draw::Shape;
use super::layout::columns::ServerColumn;
use super::layout::geometry::{Area, area, point, within};
use super::marks::Mark;
use crate::{Lang, Target};
use zablab_sim::world::{Command, End, SiteChange};
use zablab_store::base::{Order, ServerId};

/// A clickable element of the picture that has a menu, such as a server or a message.
#[derive(Clone, Debug, PartialEq)]
pub struct Pressable {
    pub target: Target,
    /// The target's name in the page's attributes: `S2`, `S1-S3`, `S2/orders`, `client-a`, `message-7`, `vault`, `backup-b1`.
    pub id: String,
    /// The target's name for a screen reader.
    pub name: String,
    /// The area that responds to a press.
    pub area: Area,
    /// The center of the knob, the small button that opens the target's menu. It is `None` if the target has no knob of its
    /// own: the znodes of a tree share one, backups use the vault's, and a crowded picture may have no free place.
    pub knob: Option<(f32, f32)>,
}

/// A button on the frame of a site.
#[derive(Clone, Debug, PartialEq)]
pub struct SiteButton {
    /// The button's name in the page's attributes: `east/power` or `east/network`.
    pub id: String,
    pub label: String,
    pub is_power: bool,
    /// Whether a press repairs a fault that the site has, instead of causing it.
    pub repairs: bool,
    pub command: Command,
    pub center: (f32, f32),
}

impl SiteButton {
    fn of(name: &str, change: SiteChange, lang: Lang) -> Self {
        let is_power = matches!(change, SiteChange::PowerOff | SiteChange::PowerOn);
        Self {
            id: format!("{name}/{}", if is_power { "power" } else { "network" }),
            label: match change {
                SiteChange::PowerOff => {
                    say!(lang, "Cut the power of site {name}", "让机房 {name} 断电"; name)
                }
                SiteChange::PowerOn => {
                    say!(lang, "Restore the power of site {name}", "恢复机房 {name} 的供电"; name)
                }
                SiteChange::Cut => say!(lang, "Cut off site {name}", "让机房 {name} 断网"; name),
                SiteChange::Heal => {
                    say!(lang, "Reconnect site {name}", "恢复机房 {name} 的网络"; name)
                }
            },
            is_power,
            repairs: matches!(change, SiteChange::PowerOn | SiteChange::Heal),
            command: Command::Site {
                name: name.to_owned(),
                change,
            },
            center: (0.0, 0.0),
        }
    }
}

/// Everything that can be pressed, with the buttons in their final places.
struct Controls {
    sites: Vec<SiteButton>,
    things: Vec<Pressable>,
    power: Vec<(ServerId, (f32, f32))>,
}

impl Animation {
    /// The two buttons of each site: one for its link to the outside, and one for its power.
    pub fn site_buttons(&self) -> Vec<SiteButton> {
        self.controls().sites
    }

    /// Everything that can be pressed after the motion has ended. Nested targets come after their containers.
    pub fn pressables(&self) -> Vec<Pressable> {
        self.controls().things
    }

    /// The center of each server's power button, if it has a free place. It is left of the server's name square, opposite the menu
    /// button, or above the disk if the column is too narrow.
    pub fn power_buttons(&self) -> Vec<(ServerId, (f32, f32))> {
        self.controls().power
    }

    /// Places the buttons, the most important first.
    fn controls(&self) -> Controls {
        let (plan, mut places) = (&self.plan, ButtonPlaces::of(self));
        let (sites, mut things, mut power) = (
            self.place_site_buttons(&mut places),
            self.things(),
            Vec::new(),
        );
        for it in &mut things {
            if let Target::Server(id) = it.target
                && let Some(column) = self.columns.server(id)
            {
                let (x, home) = (column.middle(), Some(it.area));
                let (menu, switch) = match beside_token(column, self.button_size() / plan.zoom) {
                    Some((aside, y)) => (
                        point(x + aside, plan.memory_top + y),
                        point(x - aside, plan.memory_top + y),
                    ),
                    None => (
                        point(x, it.area.bottom() + plan.metrics.tag * 0.3),
                        point(x, plan.disk_top),
                    ),
                };
                it.knob = places.take(menu, home);
                power.extend(places.take(switch, home).map(|at| (id, at)));
            }
        }
        for it in things
            .iter_mut()
            .filter(|it| !matches!(it.target, Target::Server(_)))
        {
            it.knob = it.knob.and_then(|(x, y)| places.take(point(x, y), None));
        }
        Controls {
            sites,
            things,
            power,
        }
    }

    fn place_site_buttons(&self, free: &mut ButtonPlaces) -> Vec<SiteButton> {
        let (plan, mut all) = (&self.plan, Vec::new());
        for mark in self
            .changes
            .iter()
            .filter_map(|it| Some(&it.to.as_ref()?.mark))
        {
            let (Some(("site", site, _)), Shape::Site(faults)) = (&mark.data, &mark.shape) else {
                continue;
            };
            let (frame, pitch) = (mark.area, plan.site_button());
            let last = frame.right() - pitch / 2.0 - 2.0;
            let places = match plan.has_buttons_beside_name(frame) {
                true => [last - pitch, last].map(|x| point(x, plan.site_label_y())),
                false => [frame.x + pitch / 2.0, last].map(|x| point(x, frame.y - pitch * 0.2)),
            };
            let changes = [
                if faults.is_cut {
                    SiteChange::Heal
                } else {
                    SiteChange::Cut
                },
                if faults.is_off {
                    SiteChange::PowerOn
                } else {
                    SiteChange::PowerOff
                },
            ];
            all.extend(
                changes
                    .into_iter()
                    .zip(places)
                    .filter_map(|(change, place)| {
                        Some(SiteButton {
                            center: free.take(place, Some(frame))?,
                            ..SiteButton::of(site, change, plan.lang)
                        })
                    }),
            );
        }
        all
    }

    /// The targets. Apart from the servers, each has its knob where it would best be.
    fn things(&self) -> Vec<Pressable> {
        let drawn = self.changes.iter().filter_map(|it| it.to.as_ref());
        let mut all: Vec<Pressable> = Vec::new();
        for it in drawn.filter_map(|it| self.pressable(&it.mark)) {
            // A backup may be drawn as several elements, so merge their areas into one clickable target.
            match all.iter_mut().find(|known| known.target == it.target) {
                Some(known) => known.area = around_both(known.area, it.area),
                None => all.push(it),
            }
        }
        all.extend(self.messages());
        let tags: Vec<Area> = self.messages().map(|it| it.area.inset(-8.0, 0.0)).collect();
        all.retain(|it| {
            !matches!(it.target, Target::Link(..)) || !tags.iter().any(|tag| tag.overlaps(it.area))
        });
        let mut trees: Vec<ServerId> = Vec::new();
        for it in all.iter_mut().rev() {
            match it.target {
                Target::Znode(server, _) if trees.contains(&server) => it.knob = None,
                Target::Znode(server, _) => trees.push(server),
                _ => {}
            }
        }
        all.order_by_key(|it| {
            let is_inside = matches!(it.target, Target::Znode(..) | Target::Backup(_));
            (is_inside, (it.area.x.max(0.0)) as u32)
        });
        all
    }

    fn pressable(&self, mark: &Mark) -> Option<Pressable> {
        let (own, lang) = (mark.area, self.plan.lang);
        let Some((kind, id, state)) = &mark.data else {
            return self.link(mark);
        };
        let corner = Some(point(own.right() - 4.0, own.bottom() + 4.0));
        let (target, id, name, place, knob) = match (*kind, mark.owner) {
            ("server", Some(End::Server(server))) => {
                let column = self.columns.server(server)?;
                let height = self.plan.disk_bottom + self.plan.metrics.rim - own.y;
                let whole = area(column.x, own.y, column.width, height);

                let name = say!(lang, "server {id}", "服务器 {id}"; id);
                (Target::Server(server), id.clone(), name, whole, None)
            }
            ("client", Some(End::Client(client))) => {
                let name = say!(lang, "client {id}", "客户端 {id}"; id);
                let id = format!("client-{id}");
                (Target::Client(client), id, name, own, corner)
            }
            ("znode", Some(End::Server(server))) if *state != "deleted" => {
                let path = &id[id.find('/')?..];
                let name = say!(lang, "{path} on {server}", "{server} 上的 {path}"; path, server);
                let target = Target::Znode(server, path.to_owned());
                let knob = point(own.right() - 2.0, own.bottom() + 5.0);
                (target, format!("{server}{path}"), name, own, Some(knob))
            }
            ("vault", _) => {
                let name = lang.pick("vault", "备份库").to_owned();
                let knob = point(own.right() - 6.0, own.y + 2.0);
                (Target::Vault, "vault".to_owned(), name, own, Some(knob))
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
            knob: knob.map(|it| (it.x, it.y)),
        })
    }

    /// The clickable target for the link between a follower and its leader. The lines of these links overlap, so each target is
    /// placed at the follower's end of its line.
    fn link(&self, mark: &Mark) -> Option<Pressable> {
        let Some(End::Server(from)) = mark.owner else {
            return None;
        };
        let to = ServerId(mark.key.split_once("/link/S")?.1.parse().ok()?);
        let (a, b, size) = (from.min(to), from.max(to), self.plan.metrics.tag * 0.76);
        let aside = within(mark.area.width, -1.0, 1.0) * size * 0.2;
        let y = (self.plan.lane_y(0) + size * 0.6).min(mark.area.y - size * 0.6);
        let knob = point(mark.area.x + aside, y);
        Some(Pressable {
            target: Target::Link(a, b),
            id: format!("{a}-{b}"),
            name: say!(self.plan.lang, "link {a}–{b}", "链路 {a}–{b}"; a, b),
            area: Area::around(knob, size, size),
            knob: Some((knob.x, knob.y)),
        })
    }

    fn messages(&self) -> impl Iterator<Item = Pressable> {
        let lang: Lang = self.plan.lang;
        self.wires.iter().filter_map(move |wire| {
            let (label, id) = (wire.label()?, wire.send.id);
            let knob = point(label.area.right() + 4.0, label.area.center().y);
            Some(Pressable {
                target: Target::Message(id),
                id: format!("message-{id}"),
                name: say!(lang, "message {it}", "消息 {it}"; it = label.text),
                area: label.area,
                knob: Some((knob.x, knob.y)),
            })
        })
    }
}

/// The offset of a server's menu button from the center of its name square, or `None` if there is no room beside the square.
fn beside_token(column: &ServerColumn, button: f32) -> Option<(f32, f32)> {
    let aside = (column.token * 0.62).max(column.token * 0.28 + button * 0.42);
    (column.width + 5.0 >= 2.0 * aside + button).then_some((aside, column.token * 0.1))
}

fn around_both(one: Area, other: Area) -> Area {
    let (x, y) = (one.x.min(other.x), one.y.min(other.y));
    let (right, bottom) = (
        one.right().max(other.right()),
        one.bottom().max(other.bottom()),
    );
    area(x, y, right - x, bottom - y)
}
