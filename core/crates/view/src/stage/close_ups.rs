//! Draws below a still picture the znodes that its columns are too narrow for. It compares the
//! picture with a very wide one of the same move, so whatever a question hides stays hidden.

use super::animation::Animation;
use super::change::{drawn, paired};
use super::draw::{Shape, TextBox, ZnodeShape};
use super::facts::znodes::in_snapshot;
use super::layout::geometry::{Area, Point, area};
use super::layout::width::bold;
use super::marks::{Layer, Mark, backup_words, fitting};
use super::shot::Shot;
use super::story::StageLayout;
use crate::Lang;
use crate::facts::servers::files::SnapshotState;
use zablab_store::base::Order;

const PADDING: f32 = 5.0;
const LINE: f32 = 19.0;
const AMPLE: (u32, u32) = (2_400, 700);

/// A znode as it is drawn in a memory, or held by a snapshot.
struct DrawnZnode<'a> {
    /// The key of what holds it, such as `S1` or `S1/snapshot`.
    holder: &'a str,
    path: &'a str,
    shape: ZnodeShape,
}

impl DrawnZnode<'_> {
    fn value(&self) -> Option<&str> {
        (!self.shape.is_gone).then_some(self.shape.text.split_once(": ")?.1)
    }
}

/// A box below the picture with the znodes of a memory or a snapshot, or of several equal ones.
#[derive(Clone, Debug)]
pub struct CloseUp {
    /// It has `#` in place of the owners.
    title: String,
    owners: String,
    is_memory: bool,
    znodes: Vec<ZnodeShape>,
}

/// One box for each place of which `stage` leaves out a znode that is named or that another
/// server shows, and one for each backup whose name it cuts.
pub fn close_ups(shot: &Shot, stage: &Animation, is_named: &dyn Fn(&str) -> bool) -> Vec<CloseUp> {
    if shot.layout() != StageLayout::Servers {
        return Vec::new();
    }
    let lang = stage.plan.lang;
    let ample = shot.grown(AMPLE.1 / 2).animation(AMPLE.0, AMPLE.1, lang);
    let saved = saved_znodes(shot, &ample);
    let all = znodes(&mut ample.final_marks().chain(&saved));
    let shown = znodes(&mut stage.final_marks());
    let in_memory = || shown.iter().filter(|it| is_memory(it.holder));
    let is_missed = |znode: &DrawnZnode| {
        let own = shown
            .iter()
            .find(|it| (it.holder, it.path) == (znode.holder, znode.path));
        match own {
            Some(own) => {
                is_named(znode.path) && znode.value().is_some_and(|it| own.value() != Some(it))
            }
            None => {
                is_named(znode.path)
                    || in_memory().any(|it| it.holder == znode.holder)
                        && in_memory().any(|it| it.path == znode.path)
            }
        }
    };
    let comma = lang.pick(", ", "、");
    let mut boxes: Vec<CloseUp> = Vec::new();
    for held in all.chunk_by(|one, next| one.holder == next.holder) {
        let mut znodes = Vec::from_iter(held.iter().map(|it| it.shape.clone()));
        znodes.order_by_key(|it| it.text.clone());
        let (title, owners) = place(held[0].holder, lang);
        match boxes
            .iter_mut()
            .find(|it| it.title == title && it.znodes == znodes)
        {
            _ if !held.iter().any(is_missed) => {}
            Some(same) if same.owners.ends_with(&owners) => {}
            Some(same) => same.owners.extend([comma, &owners]),
            None => boxes.push(CloseUp {
                title: title.to_owned(),
                owners,
                is_memory: is_memory(held[0].holder),
                znodes,
            }),
        }
    }
    for backup in &shot.after.state.vault.backups {
        let name = backup_words(backup, &shot.outline, lang).name;
        let key = format!("vault/{}/", backup.name);
        let drawn = stage.changes.iter().flat_map(|it| &it.to);
        let mut labels = drawn
            .filter(|it| it.mark.key.starts_with(&key))
            .flat_map(|it| &it.labels);
        let cut = labels.find_map(|it| {
            let start = it
                .text
                .strip_suffix('…')?
                .trim_start_matches(['✓', '✕', ' ']);
            name.starts_with(start).then_some(start)
        });
        boxes.extend(cut.map(|cut| CloseUp {
            title: "#".to_owned(),
            owners: say!(lang, "{cut}… is the backup ‘{name}’", "{cut}… 是备份“{name}”"; cut, name),
            is_memory: false,
            znodes: Vec::new(),
        }));
    }
    boxes
}

impl Animation {
    /// Makes the picture higher by these boxes.
    pub fn add_close_ups(&mut self, all: Vec<CloseUp>) {
        let (plan, mut marks) = (&mut self.plan, Vec::new());
        let (font, left, right) = (bold(plan.metrics.small), plan.left, plan.width - 1.0);
        let room = right - left - 2.0 * PADDING;
        for (index, close_up) in all.into_iter().enumerate() {
            let title = close_up.title.replace('#', &close_up.owners);
            let (key, top) = (format!("close-up{index}"), plan.height);
            let words = fitting(font, room, &[font.shortened(room, &title)], "");
            let mut place = area(left + PADDING, top + PADDING, font.width(&words.text), LINE);
            let at = (Layer::Words, Area::around(place.center(), 0.0, 0.0));
            marks.push(Mark::new(&format!("{key}/title"), at, Shape::Words(words)));
            for (nth, mut znode) in close_up.znodes.into_iter().enumerate() {
                znode.text = font.shortened(room - 14.0, &znode.text);
                (place.x, place.width) = (place.right() + PADDING, font.width(&znode.text) + 14.0);
                if place.right() > right - PADDING {
                    (place.x, place.y) = (left + PADDING, place.bottom() + 3.0);
                }
                marks.push(Mark::new(
                    &format!("{key}/{nth}"),
                    (Layer::Card, place),
                    Shape::Node(znode),
                ));
            }
            let frame = area(left, top, right - left, place.bottom() + PADDING - top);
            let class = if close_up.is_memory {
                "card-file"
            } else {
                "card-copy"
            };
            marks.push(Mark::new(
                &key,
                (Layer::Ground, frame),
                Shape::Card(TextBox {
                    class,
                    lines: Vec::new(),
                }),
            ));
            plan.height = frame.bottom() + 4.0;
        }
        for mark in &mut marks {
            mark.data = Some(("close-up", String::new(), ""));
        }
        let marks = drawn(marks, plan);
        self.changes.extend(paired(marks.clone(), marks));
    }
}

fn is_memory(holder: &str) -> bool {
    holder.starts_with('S') && !holder.contains('/')
}

/// The title of a box, with `#` for the owner, and that owner.
fn place(holder: &str, lang: Lang) -> (&'static str, String) {
    match holder.split_once('/') {
        Some((id, _)) => (lang.pick("Snapshot of #", "# 的快照"), id.to_owned()),
        None => (lang.pick("Memory of #", "# 的内存"), holder.to_owned()),
    }
}

/// The znodes of the snapshots that have a title in `ample`. No column draws these.
fn saved_znodes(shot: &Shot, ample: &Animation) -> Vec<Mark> {
    let mut marks = Vec::new();
    for server in (shot.after.state.servers.iter()).filter(|_| !shot.overlay.is_quiet) {
        let file = server.files.newest().filter(|file| {
            let title = format!("{}/snapshot{}/title", server.id, file.zxid);
            file.state != SnapshotState::Damaged && ample.final_marks().any(|it| *it.key == title)
        });
        for znode in in_snapshot(file.and_then(|it| it.tree.as_ref()), &shot.after.paths) {
            let key = format!("{}/snapshot/znode{}", server.id, znode.path);
            let shape = Shape::Node(ZnodeShape {
                text: znode.path.to_string(),
                value: znode.value,
                ..ZnodeShape::default()
            });
            marks.push(Mark::new(&key, (Layer::Card, Area::default()), shape));
        }
    }
    marks
}

fn znodes<'a>(marks: &mut dyn Iterator<Item = &'a Mark>) -> Vec<DrawnZnode<'a>> {
    let znodes = marks.filter_map(|mark| {
        let (holder, path) = mark.key.split_once("/znode")?;
        let Shape::Node(mut shape) = mark.shape.clone() else {
            return None;
        };
        if !shape.value.is_empty() {
            shape.text = format!("{}: {}", shape.text, std::mem::take(&mut shape.value));
        }
        (shape.root, shape.is_fresh) = (Point::default(), false);
        Some(DrawnZnode {
            holder,
            path,
            shape,
        })
    });
    znodes.collect()
}
