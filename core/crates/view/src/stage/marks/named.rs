//! Draws below the servers what a chapter names but their columns do not show in full: a znode
//! behind a ballot, a count or an icon, a value that is cut or in a snapshot, or a record inside
//! a range.
//!
//! ```text
//!   S2, S3 ( /routes: eu,us ) ( /limit: 200 )   snapshot of S1 ( /db: db-a )
//! ```

use zablab_store::base::{Order, ServerId};

use super::{Layer, Mark, MarkCollector, fitting};
use crate::facts::servers::files::SnapshotState;
use crate::stage::draw::{RecordBox, Shape, ZnodeShape};
use crate::stage::facts::scene::Activity;
use crate::stage::facts::state::{Server, ServerWrite};
use crate::stage::facts::znodes::ZnodeFacts;
use crate::stage::layout::geometry::{Area, area};
use crate::stage::layout::width::{bold, regular};
use crate::stage::words;

const GAP: f32 = 4.0;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Holder {
    Memory,
    Snapshot,
    Log,
}

/// A znode or a record, with all servers on which it is missing and looks like this.
struct Missed {
    holder: Holder,
    servers: Vec<ServerId>,
    /// The path, or the zxid after a slash.
    id: String,
    shape: Shape,
    width: f32,
}

impl MarkCollector<'_> {
    /// The marks of the close-ups, from `top` downwards, and their height in all.
    pub(super) fn close_ups(&self, top: f32) -> (Vec<Mark>, f32) {
        let (plan, m) = (self.plan, self.plan.metrics);
        let left = self.close_ups_left();
        let mut place = area(left - GAP, top + 1.0, 0.0, m.either(27.0, 19.0));
        // A title begins a new line, unless all its boxes fit behind it.
        let mut next = |width: f32, kept_free: f32| {
            (place.x, place.width) = (place.right() + GAP, width);
            if place.x > left && place.right() + kept_free > plan.width - 1.0 {
                (place.x, place.y) = (left, place.bottom() + 3.0);
            }
            place
        };
        let (all, mut marks) = (self.missed(), Vec::new());
        for group in all.chunk_by(|a, b| (a.holder, &a.servers) == (b.holder, &b.servers)) {
            let names = Vec::from_iter(group[0].servers.iter().map(ToString::to_string));
            let who = names.join(plan.lang.pick(", ", "、"));
            let (kind, title) = match group[0].holder {
                Holder::Memory => (
                    "memory",
                    say!(plan.lang, "tree of {who}", "{who} 的数据树"; who),
                ),
                Holder::Snapshot => (
                    "snapshot",
                    say!(plan.lang, "snapshot of {who}", "{who} 的快照"; who),
                ),
                Holder::Log => ("log", say!(plan.lang, "log of {who}", "{who} 的日志"; who)),
            };
            let key = format!("close-up/{kind}/{}", names.join(","));
            let title = fitting(
                regular(m.small),
                plan.width - left - GAP,
                &[title],
                "text-quiet",
            );
            let line = next(
                title.font.width(&title.text) + GAP,
                group.iter().map(|it| GAP + it.width).sum(),
            );
            let at = Area::around(line.center(), 0.0, 0.0);
            marks.push(Mark::new(&key, (Layer::Words, at), Shape::Words(title)));
            for it in group {
                let place = (Layer::Card, next(it.width, 0.0));
                marks.push(Mark {
                    data: Some(("close-up", names.join(",") + &it.id, kind)),
                    ..Mark::new(&format!("{key}{}", it.id), place, it.shape.clone())
                });
            }
        }
        let height = marks.last().map_or(0.0, |it| it.area.bottom() + 2.0 - top);
        (marks, height)
    }

    /// A phone has no width to spare for lining them up with the servers.
    fn close_ups_left(&self) -> f32 {
        match self.plan.width < 500.0 {
            true => GAP,
            false => self.plan.left,
        }
    }

    fn missed(&self) -> Vec<Missed> {
        let mut all: Vec<Missed> = Vec::new();
        for (server, activity) in self.scene.servers() {
            if self.columns.server(server.id).is_none() {
                continue;
            }
            let records = server.records.iter().filter(|it| self.misses_record(it));
            let own = (self.missed_in_memory(server, activity).into_iter())
                .chain(self.missed_in_snapshot(server))
                .chain(records.map(|it| self.record_close_up(it)));
            for new in own {
                let is_alike =
                    |it: &&mut Missed| (it.holder, &it.shape) == (new.holder, &new.shape);
                match all.iter_mut().find(is_alike) {
                    Some(same) => same.servers.push(server.id),
                    None => all.push(Missed {
                        servers: vec![server.id],
                        ..new
                    }),
                }
            }
        }
        all.order_by_key(|it| (it.holder, it.servers.clone()));
        all
    }

    fn missed_in_memory(&self, server: &Server, activity: &Activity) -> Vec<Missed> {
        let (mut all, holder) = (Vec::new(), server.id.to_string());
        for path in self.outline.story.mentioned_at(self.scene.steps) {
            let own = activity.znodes.iter().find(|it| it.path == *path).cloned();
            let with_value =
                || ZnodeFacts::of(server.tree.as_ref()?, path).filter(|it| !it.value.is_empty());
            let is_child = |it: &&ZnodeFacts| {
                it.path
                    .strip_prefix(&**path)
                    .is_some_and(|it| it.starts_with('/'))
            };
            // Any child stands for a parent that has no value of its own.
            let meant = match own.or_else(with_value) {
                Some(znode) => vec![znode],
                None => activity.znodes.iter().filter(is_child).cloned().collect(),
            };
            if !meant
                .iter()
                .any(|it| self.shows_whole(&holder, it) || all.contains(it))
            {
                all.extend(meant.into_iter().next());
            }
        }
        Vec::from_iter(all.iter().map(|it| self.znode_close_up(Holder::Memory, it)))
    }

    /// The named values in a snapshot that the chapter points at, or that has a title.
    fn missed_in_snapshot(&self, server: &Server) -> Vec<Missed> {
        let file = server
            .files
            .newest()
            .filter(|it| it.state != SnapshotState::Damaged);
        let Some((file, tree)) = file.and_then(|it| Some((it, it.tree.as_ref()?))) else {
            return Vec::new();
        };
        let holder = format!("{}/snapshot{}", server.id, file.zxid);
        let is_meant = self
            .outline
            .story
            .points_at(self.scene.steps, &format!("{}/{}", server.id, file.name));
        let has_title = self.area_of(&format!("{holder}/title")).is_some();
        let mentioned = self.outline.story.mentioned_at(self.scene.steps);
        let paths = self
            .scene
            .paths
            .iter()
            .filter(|it| mentioned.contains(it) && (is_meant || has_title));
        let znodes = paths.filter_map(|path| ZnodeFacts::of(tree, path));
        Vec::from_iter(znodes.map(|it| self.znode_close_up(Holder::Snapshot, &it)))
    }

    /// Whether the memory with this key draws the znode's name and value uncut.
    fn shows_whole(&self, holder: &str, znode: &ZnodeFacts) -> bool {
        let key = format!("{holder}/znode{}", znode.path);
        let [with_path, with_name, value, name] = self.znode_texts(znode);
        let is_whole = |text: &String| [&with_path, &with_name].contains(&text);
        let mut own = self.marks.iter().filter(|it| *it.key == key);
        own.any(|mark| match &mark.shape {
            Shape::Node(it) if it.value == value || it.is_gone => {
                is_whole(&it.text) || it.text.ends_with(&name)
            }
            Shape::Node(it) => is_whole(&it.text),
            _ => false,
        })
    }

    /// Whether the chapter names the record, and no disk has a box whose label shows it.
    fn misses_record(&self, held: &ServerWrite) -> bool {
        let name = held.zxid.on_page().to_string();
        self.outline.story.points_at(self.scene.steps, &name) && !self.labelled.contains(&held.zxid)
    }

    fn znode_close_up(&self, holder: Holder, znode: &ZnodeFacts) -> Missed {
        let (font, padding) = (
            regular(self.plan.metrics.small),
            self.plan.metrics.either(24.0, 14.0),
        );
        let [whole, ..] = self.znode_texts(znode);
        let room = self.plan.width - self.close_ups_left() - GAP - padding;
        let text = font.shortened_value(room, &whole, znode.is_binary);
        Missed {
            holder,
            servers: Vec::new(),
            id: znode.path.to_string(),
            width: font.width(&text) + padding,
            shape: Shape::Node(ZnodeShape {
                text,
                is_ephemeral: znode.owner.is_some(),
                is_undecided: znode.is_undecided,
                is_orphan: znode.is_orphan,
                is_gone: znode.is_gone,
                ..ZnodeShape::default()
            }),
        }
    }

    fn record_close_up(&self, held: &ServerWrite) -> Missed {
        let (font, inset) = (regular(self.plan.metrics.small), 5.0);
        let number = self.outline.zxids().of(held.zxid);
        let operations = held
            .record
            .iter()
            .flat_map(|it| words::operation(it, self.plan.lang));
        let words = font.fitting(140.0, &Vec::from_iter(operations));
        Missed {
            holder: Holder::Log,
            servers: Vec::new(),
            id: format!("/{}", held.zxid.on_page()),
            width: font.width(&number) + bold(font.size).width(&words) + 3.0 * inset,
            shape: Shape::Entry(RecordBox {
                look: held.look,
                is_durable: held.is_durable,
                is_settled: false,
                is_pointed_at: false,
                number,
                font,
                words,
                inset,
            }),
        }
    }
}
