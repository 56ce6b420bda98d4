//! Draws the data tree in a server's memory box. Only the few most recently used znodes are shown, side by side below their
//! parent, or as a vertical list if the box is too narrow. The others are counted, so that equal
//! trees do not look different in columns of different widths.

use std::sync::Arc;

use super::{Layer, Mark, MarkCollector, fitting};
use crate::stage::draw::{Shape, StageIcon, ZnodeShape};
use crate::stage::facts::state::Server;
use crate::stage::facts::znodes::{ZnodeFacts, count_others, split};
use crate::stage::layout::geometry::{Area, Point, area, point};
use crate::stage::layout::width::{Font, bold, regular};
use crate::stage::words;
use zablab_sim::world::End;
use zablab_store::base::{ClientId, Order, ServerId};

/// Indexes into the array that `znode_texts` returns, which holds a znode's label in four forms, longest first.
const WITH_PATH: usize = 0;
const WITH_NAME: usize = 1;
const VALUE: usize = 2;
const NAME: usize = 3;
/// Below this width, a znode has almost no margin and padding.
const NARROW: f32 = 50.0;

impl MarkCollector<'_> {
    /// With `may_grow`, nothing stands below the card, so the tree may reach down to the disk.
    pub(super) fn tree(
        &mut self,
        whole: &Server,
        (mut card, may_grow): (Area, bool),
        znodes: &[ZnodeFacts],
    ) {
        let (server, m) = (whole.id, self.plan.metrics);
        let height = m.either(32.0, 19.0);
        if znodes.is_empty() {
            return;
        }
        if card.width < m.either(64.0, 30.0) || card.height < height {
            return self.tree_icon(server, card);
        }
        // In a narrow column, the name of a znode matters more than the margin around it.
        if card.width < NARROW {
            card = card.inset(1.5 - m.pad, 0.0);
        }
        // Choose the same paths on every server, so that the drawn trees only differ where the real trees do.
        let paths: Vec<&Arc<str>> = self
            .scene
            .paths
            .iter()
            .filter(|it| self.pitch_for(it).is_some())
            .collect();
        let all = self.scene.activities.iter().flat_map(|it| &it.znodes);
        // The number of the other znodes stands at the right, unless it would take the room of the first one.
        let first = paths
            .first()
            .and_then(|it| self.pitch_for(it))
            .unwrap_or(0.0);
        let room = match card.width - regular(m.small).width("+9") - 3.5 {
            _ if all.map(|it| it.siblings).max() <= Some(2) => card.width,
            _ if card.width > 120.0 => card.width - regular(m.small).width("+99"),
            left if left >= first - 8.0 => left,
            _ => card.width,
        };
        let (mut across, mut pitch) = (0, 0.0);
        for wanted in paths.iter().filter_map(|it| self.pitch_for(it)) {
            if across > 0 && wanted.max(pitch) * (across + 1) as f32 > room {
                break;
            }
            (across, pitch) = (across + 1, wanted.max(pitch));
        }
        let fit = |room: f32| (((room + 3.0) / (height + 3.0)) as usize).min(paths.len());
        let to_disk = match may_grow {
            true => self.plan.disk_top - m.rim - m.either(6.0, 2.0) - card.y,
            false => card.height,
        };
        if fit(to_disk) > fit(card.height).max(across) && self.may_reach_disk(&paths) {
            card.height = to_disk;
        }
        // A znode whose value does not fit beside its name gets a second line, if there is room for the znodes that the chapter mentions.
        let mentioned = self.outline.story.mentioned_at(self.scene.steps);
        let wanted = paths
            .iter()
            .filter(|it| mentioned.contains(it))
            .count()
            .max(1);
        let is_cramped = |it: &ZnodeFacts| {
            let texts = self.znode_texts(it);
            paths.iter().take(wanted).any(|path| **path == it.path)
                && !texts[VALUE].is_empty()
                && self.znode_font(it).width(&texts[WITH_NAME]) > room - m.either(12.0, 7.0)
        };
        let tall = height + m.small - 1.0;
        let lowest = if self.may_reach_disk(&[]) {
            to_disk
        } else {
            card.height
        };
        let has_two_lines =
            znodes.iter().any(is_cramped) && lowest + 3.0 >= (tall + 3.0) * wanted as f32;
        let (height, down) = if has_two_lines {
            (card.height, across) = (lowest, 0);
            (
                tall,
                (((lowest + 3.0) / (tall + 3.0)) as usize).min(paths.len()),
            )
        } else {
            (height, fit(card.height))
        };
        let (inner, first_mark) = (
            Area {
                width: room,
                ..card
            },
            self.marks.len(),
        );
        let free = Area {
            height: lowest.max(card.height),
            ..card
        };
        for count in (1..=across.max(down).max(1)).rev() {
            self.marks.truncate(first_mark);
            let is_chosen =
                |it: &&ZnodeFacts| paths.iter().take(count).any(|path| **path == it.path);
            let mut shown: Vec<&ZnodeFacts> = znodes.iter().filter(is_chosen).collect();
            if shown.is_empty() {
                // Show at least one znode, because an empty memory would look like data loss.
                shown.push(&znodes[0]);
                pitch = self.pitch_for(&znodes[0].path).unwrap_or(room);
            }
            shown.order_by_key(|it| split(&it.path));
            let last = match down > across {
                true => self.list(server, inner, &shown, height),
                false => self.fan(server, inner, &shown, pitch.min(room)),
            };
            self.watched_parents(whole, &shown);
            let others = |tree| count_others(tree, shown.iter().copied());
            let hidden = whole.tree.as_ref().map_or(0, others);
            if hidden == 0 || self.count_hidden(server, hidden, (first_mark, last), free) {
                return;
            }
            // A znode gives its place to the number, unless the chapter names it.
            if count <= wanted {
                let at = point(
                    (last.right() + 2.5).min(card.right() + 2.5),
                    last.center().y,
                );
                let place = (Layer::Words, Area::around(at, 3.0, 12.0));
                self.add(Some(End::Server(server)), "more", place, Shape::More);
                return;
            }
        }
    }

    /// Adds the number of hidden znodes beside the last drawn one, or else below it, for which the
    /// marks from `first_mark` on may move up. Returns false if `free` has room for neither.
    fn count_hidden(
        &mut self,
        server: ServerId,
        hidden: usize,
        (first_mark, last): (usize, Area),
        free: Area,
    ) -> bool {
        let (font, texts) = (regular(self.plan.metrics.small), self.more_words(hidden));
        let name = (Some(End::Server(server)), "more");
        let beside = fitting(
            font,
            free.right() - last.right() - 3.0,
            &texts,
            "text-quiet",
        );
        let x = last.right() + 4.0 + font.width(&beside.text) / 2.0;
        if self
            .label(name, point(x, last.center().y), beside)
            .is_some()
        {
            return true;
        }
        let rise = (last.bottom() + font.size + 1.0 - free.bottom()).max(0.0);
        let own = &mut self.marks[first_mark..];
        // The area of a label is only its centre.
        let top = |mark: &Mark| match &mark.shape {
            Shape::Words(words) => mark.area.y - words.font.size / 2.0,
            _ => mark.area.y,
        };
        if own.iter().any(|it| top(it) - rise < free.y - 0.01) {
            return false;
        }
        own.iter_mut().for_each(|it| it.area.y -= rise);
        let at = point(
            last.center().x,
            last.bottom() - rise + font.size / 2.0 + 1.5,
        );
        let below = fitting(font, free.width, &texts, "text-quiet");
        self.label(name, at, below).is_some()
    }

    pub(super) fn tree_icon(&mut self, server: ServerId, card: Area) {
        let size = card.width.min(card.height).min(26.0);
        let place = Area::around(card.center(), size, size);
        self.add(
            Some(End::Server(server)),
            "tree",
            (Layer::Card, place),
            Shape::Icon(StageIcon::Tree, "hue-slate"),
        );
    }

    pub(super) fn more_words(&self, hidden: usize) -> [String; 2] {
        [
            say!(self.plan.lang, "{hidden} more", "另 {hidden} 个"; hidden),
            format!("+{hidden}"),
        ]
    }

    /// Whether the list of znodes may extend down into the space reserved for records that are not fsynced. It may if that space
    /// is empty and likely to stay empty in the next animation, and if all `paths` are children of `/`. Deeper znodes are drawn
    /// below their parent instead.
    fn may_reach_disk(&self, paths: &[&Arc<str>]) -> bool {
        let scene = self.scene;
        let mut records =
            (scene.servers()).flat_map(|(server, it)| server.records.iter().chain(&it.gone));
        let folds_writes = self.outline.story.focus.writes.as_deref() == Some(&[]);
        (scene.is_stop || scene.is_first || folds_writes)
            && paths.iter().all(|it| split(it).0 == "/")
            && records.all(|it| it.is_durable)
    }

    /// The width that a znode needs on the server where its text is longest, or `None` if no server
    /// has it.
    fn pitch_for(&self, path: &str) -> Option<f32> {
        let m = &self.plan.metrics;
        let all = self.scene.activities.iter().flat_map(|it| &it.znodes);
        let widths = all
            .filter(|it| &*it.path == path)
            .map(|it| bold(m.small).width(&self.znode_texts(it)[WITH_NAME]));
        let widest = widths.reduce(f32::max)?.min(m.either(170.0, 120.0));
        Some((widest + m.either(32.0, 18.0)).max(m.either(56.0, 36.0)))
    }

    /// Adds the znodes as a vertical list. Returns the area of the last.
    fn list(&mut self, server: ServerId, card: Area, znodes: &[&ZnodeFacts], height: f32) -> Area {
        let m = self.plan.metrics;
        let padding = m.either(28.0, 14.0);
        let widths = znodes
            .iter()
            .map(|it| bold(m.small).width(&self.znode_texts(it)[WITH_PATH]) + padding);
        let width = widths.fold(0.0, f32::max).min(card.width);
        let mut place = Area::around(card.center(), width, height);
        place.y -= (height + 3.0) * (znodes.len() + 1) as f32 / 2.0;
        for znode in znodes {
            place.y += height + 3.0;
            self.znode(server, znode, (place, Point::default()));
        }
        place
    }

    /// Adds the znodes side by side, below their parents if there is room. Returns the area of the
    /// last.
    fn fan(&mut self, server: ServerId, card: Area, znodes: &[&ZnodeFacts], pitch: f32) -> Area {
        let m = self.plan.metrics;
        let height = m.either(32.0, 19.0);
        let has_parents = card.height >= height + m.small + 16.0
            && znodes.iter().any(|it| split(&it.path).0 != "/");
        let tall = if has_parents {
            card.height.min(height + m.small + m.either(30.0, 16.0))
        } else {
            height
        };
        let top = card.center().y - tall / 2.0;
        let mut slot = area(
            card.center().x - pitch * (znodes.len() + 2) as f32 / 2.0,
            top + tall - height,
            pitch,
            height,
        );

        for family in znodes.chunk_by(|a, b| split(&a.path).0 == split(&b.path).0) {
            let (parent, width) = (split(&family[0].path).0, pitch * family.len() as f32);
            let root = point(
                slot.right() + width / 2.0,
                if has_parents {
                    top + m.small + 3.0
                } else {
                    slot.y
                },
            );
            if has_parents {
                let room = if family.len() == znodes.len() {
                    card.width
                } else {
                    width - 4.0
                };
                let words = fitting(
                    regular(m.small),
                    room,
                    &[
                        parent,
                        split(parent).1,
                        &regular(m.small).shortened(room, parent),
                    ],
                    "text-quiet",
                );
                self.label(
                    (Some(End::Server(server)), &format!("parent{parent}")),
                    point(root.x, top + m.small / 2.0),
                    words,
                );
            }
            for znode in family {
                slot.x += pitch;
                let (place, root) = (
                    slot.inset(
                        if card.width < NARROW {
                            0.0
                        } else {
                            m.either(3.0, 1.5)
                        },
                        0.0,
                    ),
                    point(root.x - slot.center().x, root.y - slot.y),
                );
                self.znode(server, znode, (place, root));
            }
        }
        slot
    }

    fn znode_font(&self, znode: &ZnodeFacts) -> Font {
        Font {
            size: self.plan.metrics.small,
            is_bold: znode.is_fresh,
        }
    }

    /// Adds a znode. If its name and its value do not both fit, the name stays.
    pub(super) fn znode(
        &mut self,
        server: ServerId,
        znode: &ZnodeFacts,
        (place, root): (Area, Point),
    ) {
        let m = self.plan.metrics;
        let (texts, font, room) = (
            self.znode_texts(znode),
            self.znode_font(znode),
            place.width
                - if place.width < NARROW {
                    4.0
                } else {
                    m.either(12.0, 7.0)
                },
        );
        let has_two_lines = place.height > m.either(32.0, 19.0) + 1.0 && !texts[VALUE].is_empty();
        let (name, has_parent) = (&texts[NAME], root.y < 0.0);
        let shortened = |text: &str| font.shortened_value(room, text, znode.is_binary);
        let mut choices = Vec::new();
        if !has_two_lines {
            choices.extend_from_slice(&texts[usize::from(has_parent)..=WITH_NAME]);
            // A truncated value is better than the name alone, if there is room for a few characters.
            if room >= font.width(name) + 4.0 * m.small {
                choices.push(shortened(&texts[WITH_NAME]));
            }
        }
        if !has_parent {
            choices.extend([znode.path.to_string(), words::short_path(&znode.path)]);
        }
        // The number of a sequential znode tells it from its siblings.
        let number = name.find('…').map_or("", |at| &name[at..]);
        choices.extend([name.clone(), number.to_owned(), font.shortened(room, name)]);
        let node = ZnodeShape {
            text: font.fitting(room, &choices),
            value: shortened(if has_two_lines { &texts[VALUE] } else { "" }),
            root,
            is_ephemeral: znode.owner.is_some(),
            is_orphan: znode.is_orphan,
            is_saved: znode.is_saved,
            is_undecided: znode.is_undecided,
            is_fresh: znode.is_fresh,
            is_gone: znode.is_gone,
        };
        let state = if znode.is_gone { "deleted" } else { "present" };
        let mark = self.add(
            Some(End::Server(server)),
            &format!("znode{}", znode.path),
            (Layer::Card, place),
            Shape::Node(node),
        );
        mark.data = Some(("znode", format!("{server}{}", znode.path), state));
        // In a vertical list the watch icon goes at the right end of the znode, because below the znode it would touch the next
        // one.
        let corner = match root == Point::default() {
            true => point(place.right() - 2.0, place.y + place.height * 0.75),
            false => point(place.right() - place.height * 0.7, place.bottom() + 1.0),
        };
        self.watch(server, &znode.path, &znode.watchers, (corner, root.y < 0.0));
    }

    /// Adds the watches on the parents of the shown znodes, beside their names.
    fn watched_parents(&mut self, server: &Server, shown: &[&ZnodeFacts]) {
        for family in shown.chunk_by(|a, b| split(&a.path).0 == split(&b.path).0) {
            let parent = split(&family[0].path).0;
            let key = format!("{}/parent{parent}", server.id);
            let Some(mark) = self.marks.iter().find(|it| *it.key == key) else {
                continue;
            };
            if let Shape::Words(words) = &mark.shape {
                let x = mark.area.x + words.font.width(&words.text) / 2.0 + words.font.size;
                self.watch(
                    server.id,
                    parent,
                    &server.watchers(parent),
                    (point(x, mark.area.y), false),
                );
            }
        }
    }

    /// Adds the eye icon for a watch. It names the client if there is only one and there is room.
    fn watch(
        &mut self,
        server: ServerId,
        path: &str,
        watchers: &[ClientId],
        (at, has_room): (Point, bool),
    ) {
        let (m, Some(first)) = (self.plan.metrics, watchers.first()) else {
            return;
        };
        let person = self.scene.people.iter().find(|it| it.id == *first);
        let name = person.filter(|_| has_room && m.is_roomy && watchers.len() == 1);
        let name =
            bold(m.small).fitting(40.0, &[name.map_or("", |it| it.name.get(self.plan.lang))]);
        let height = m.either(18.0, 11.0);
        let beside = if name.is_empty() {
            0.0
        } else {
            bold(m.small).width(&name) + 6.0
        };
        let at = point(at.x, at.y + if name.is_empty() { 0.0 } else { 3.0 });
        let place = Area::around(at, height * 1.3 + beside, height);
        let key = format!("watch{path}");
        let mark = self.add(
            Some(End::Server(server)),
            &key,
            (Layer::Words, place),
            Shape::Watch(name),
        );
        (mark.is_optional, mark.data) = (true, Some(("watch", format!("{server}{path}"), "")));
    }

    /// All forms of a znode's text, longest first. The value of a sequential znode is left out, because its number is what
    /// matters. An ephemeral znode without a value shows its owner in brackets.
    pub(super) fn znode_texts(&self, znode: &ZnodeFacts) -> [String; 4] {
        let (path, (name, is_sequential)) = (&znode.path, words::znode_name(&znode.path));
        let named = self
            .outline
            .story
            .values
            .iter()
            .find(|(data, _)| *data == znode.value);
        let value = named.map_or(&*znode.value, |(_, name)| name.get(self.plan.lang));
        let doubt = if znode.is_undecided && !value.ends_with('?') {
            "?"
        } else {
            ""
        };
        let owner = (self.scene.people.iter()).find(|it| Some(it.session) == znode.owner);
        match () {
            () if znode.is_orphan => {
                let word = self.plan.lang.pick("not listed", "不在列表里");
                [
                    format!("{path}: {word}"),
                    format!("{name}: {word}"),
                    word.to_owned(),
                    name,
                ]
            }
            () if let Some(owner) = owner.filter(|_| is_sequential || value.is_empty()) => {
                let owner = owner.name.get(self.plan.lang);
                // The recipes name a znode after its owner already.
                let is_named = name
                    .strip_prefix(owner)
                    .is_some_and(|it| it.starts_with('-'));
                let owner = if is_named {
                    String::new()
                } else {
                    format!(" ({owner})")
                };
                [
                    format!("{}{owner}", if is_sequential { &*name } else { path }),
                    format!("{name}{owner}"),
                    owner.trim_start().to_owned(),
                    name,
                ]
            }
            () if is_sequential => [name.clone(), name.clone(), String::new(), name],
            () if value.is_empty() => [path.to_string(), name.clone(), String::new(), name],
            () => [
                format!("{path}: {value}{doubt}"),
                format!("{name}: {value}{doubt}"),
                format!("{value}{doubt}"),
                name,
            ],
        }
    }
}
