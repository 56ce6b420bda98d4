//! The legend of an exam: a sample of each mark that its pictures do not explain in words.

use super::animation::Animation;
use super::draw::{CopyBox, RecordBox, Shape, SnapshotShape, TextBox, ZnodeShape};
use super::facts::state::RecordLook;
use super::layout::geometry::{Area, area, point};
use super::marks::Mark;
use super::svg::{Canvas, Picture, SvgGroup};
use crate::Lang;

const VIEW_BOX: &str = "0 0 36 20";
const BOX: Area = area(2.0, 2.0, 32.0, 16.0);
const LINE: Area = area(2.0, 16.0, 32.0, 0.0);

/// In the order of the legend.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Meaning {
    NotOnDisk,
    OnDisk,
    Committed,
    Applied,
    CommittedInMemory,
    Damaged,
    Missing,
    Snapshot,
    DamagedSnapshot,
    Backup,
    BackedUpRecord,
    DeletedBackup,
    Znode,
    UndecidedZnode,
    Client,
    Connection,
    BrokenConnection,
    Cut,
    Partition,
    Message,
    Highlight,
}

impl Meaning {
    const fn text(self, lang: Lang) -> &'static str {
        match self {
            Self::NotOnDisk => lang.pick("write, not on disk yet", "尚未落盘的写入"),
            Self::OnDisk => lang.pick("on disk, no commit seen", "已落盘，未见提交"),
            Self::Committed => lang.pick("on disk, committed", "已落盘，已提交"),
            Self::Applied => lang.pick("on disk, applied", "已落盘，已应用"),
            Self::CommittedInMemory => lang.pick("committed, not on disk", "已提交，未落盘"),
            Self::Damaged => lang.pick("damaged record", "损坏的记录"),
            Self::Missing => lang.pick("not on this disk", "这块磁盘上没有"),
            Self::Snapshot => lang.pick("snapshot up to here", "到此处为止的快照"),
            Self::DamagedSnapshot => lang.pick("damaged snapshot", "损坏的快照"),
            Self::Backup => lang.pick("backup", "备份"),
            Self::BackedUpRecord => lang.pick("records in a backup", "备份中的记录"),
            Self::DeletedBackup => lang.pick("lost backup", "丢失的备份"),
            Self::Znode => lang.pick("znode in memory", "内存中的 znode"),
            Self::UndecidedZnode => lang.pick("znode, no commit seen", "znode，未见提交"),
            Self::Client => lang.pick("client", "客户端"),
            Self::Connection => lang.pick("connection", "连接"),
            Self::BrokenConnection => lang.pick("broken connection", "中断的连接"),
            Self::Cut => lang.pick("cut link", "断开的链路"),
            Self::Partition => lang.pick("network partition", "网络分区"),
            Self::Message => lang.pick("message on its way", "途中的消息"),
            Self::Highlight => lang.pick("what is asked about", "题目所问的对象"),
        }
    }

    fn of(shape: &Shape) -> Option<Self> {
        Some(match shape {
            Shape::Entry(record) => match record.look {
                RecordLook::Volatile => Self::NotOnDisk,
                RecordLook::Durable => Self::OnDisk,
                RecordLook::Committed | RecordLook::Applied if !record.is_durable => {
                    Self::CommittedInMemory
                }
                RecordLook::Committed => Self::Committed,
                RecordLook::Applied => Self::Applied,
                RecordLook::Corrupt => Self::Damaged,
                _ => return None,
            },
            Shape::Slot(None) => Self::Missing,
            Shape::Snapshot(file) if file.class == "snapshot-damaged" => Self::DamagedSnapshot,
            Shape::Snapshot(_) => Self::Snapshot,
            Shape::Card(card) if card.class == "card-band" => Self::Backup,
            Shape::Card(card) if card.class == "card-deleted" => Self::DeletedBackup,
            Shape::Copy(_) => Self::BackedUpRecord,
            Shape::Node(znode) if znode.is_undecided => Self::UndecidedZnode,
            Shape::Node(_) => Self::Znode,
            Shape::Bubble(..) => Self::Client,
            Shape::Link {
                is_broken: true, ..
            } => Self::BrokenConnection,
            Shape::Link { .. } => Self::Connection,
            Shape::CutSign(..) => Self::Cut,
            Shape::Partition => Self::Partition,
            Shape::Highlight => Self::Highlight,
            _ => return None,
        })
    }
}

/// A small picture and its meaning for each kind of mark with which one of these animations ends.
pub fn legend(animations: &[Animation]) -> Vec<(Picture, &'static str)> {
    let mut entries = litemap::LiteMap::new_vec();
    for animation in animations {
        let plan = &animation.plan;
        let mut add = |meaning: Meaning, canvas: Canvas| {
            entries
                .entry(meaning)
                .or_insert_with(|| (picture(&canvas), meaning.text(plan.lang)));
        };
        let drawn = animation.changes.iter().flat_map(|change| &change.to);
        let marks: Vec<&Mark> = drawn.map(|rendered| &rendered.mark).collect();
        for mark in marks.iter().filter(|mark| !is_covered(mark, &marks)) {
            if let Some(meaning) = Meaning::of(&mark.shape) {
                let (shape, place) = sample(mark.shape.clone());
                add(meaning, shape.draw(place, 1.0, &plan.metrics));
            }
        }
        if let Some(wire) = animation.wires.first() {
            let (hue, _) = super::tag::look(wire.send.word, wire.send.is_bad_news);
            let mut canvas = Canvas::default();
            canvas.line(
                &[point(2.0, 10.0), point(35.0, 10.0)],
                &format!("flow flow-ahead {hue}"),
            );
            canvas.rect(
                area(1.0, 4.0, 22.0, 12.0),
                6.0,
                &format!("pill pill-filled {hue}"),
            );
            add(Meaning::Message, canvas);
        }
    }
    entries.into_iter().map(|(_, entry)| entry).collect()
}

/// The empty place of a write is also drawn on the servers that have it, below their record.
fn is_covered(mark: &Mark, all: &[&Mark]) -> bool {
    let covers =
        |other: &&Mark| matches!(other.shape, Shape::Entry(_)) && other.area.overlaps(mark.area);
    mark.shape == Shape::Slot(None) && all.iter().any(covers)
}

/// The shape without its texts, and its place in the small picture.
fn sample(shape: Shape) -> (Shape, Area) {
    let place = match shape {
        Shape::Link { .. } => LINE,
        Shape::CutSign(..) => area(9.0, 1.0, 18.0, 18.0),
        Shape::Partition => area(18.0, -12.0, 0.0, 44.0),
        Shape::Bubble(..) => area(7.0, 2.0, 22.0, 13.0),
        _ => BOX,
    };
    let blank = match shape {
        Shape::Entry(record) => Shape::Entry(RecordBox {
            number: String::new(),
            words: String::new(),
            ..record
        }),
        Shape::Copy(copy) => Shape::Copy(CopyBox {
            number: String::new(),
            words: String::new(),
            ..copy
        }),
        Shape::Snapshot(file) => Shape::Snapshot(SnapshotShape {
            fuzzy: 0.0,
            word: Some(""),
            ..file
        }),
        Shape::Card(card) => Shape::Card(TextBox {
            lines: Vec::new(),
            ..card
        }),
        Shape::Node(znode) => Shape::Node(ZnodeShape {
            text: String::new(),
            value: String::new(),
            root: point(0.0, 0.0),
            is_saved: false,
            ..znode
        }),
        Shape::Bubble(_, class) => Shape::Bubble(String::new(), class),
        Shape::Link { is_broken, .. } => Shape::Link {
            lane: 5.0,
            is_broken,
        },
        other => other,
    };
    (blank, place)
}

fn picture(canvas: &Canvas) -> Picture {
    Picture {
        view_box: VIEW_BOX.to_owned(),
        groups: vec![SvgGroup {
            key: "sample".into(),
            attributes: Vec::new(),
            content: canvas.content(),
        }],
    }
}
