//! The legend of an exam or an article: a sample of each mark that its pictures do not explain.

use super::animation::Animation;
use super::draw::{
    RecordBox, Shape, SnapshotShape, StageIcon, TextBox, Tile, TileTrim, VoteFields, ZnodeCard,
    ZnodeShape,
};
use super::facts::state::RecordLook;
use super::layout::geometry::{Area, area, point};
use super::layout::plan::Metrics;
use super::layout::width::regular;
use super::marks::{Mark, fitting};
use super::svg::{Canvas, Picture, SvgGroup};
use crate::Lang;

const VIEW_BOX: &str = "0 0 36 20";
const BOX: Area = area(2.0, 2.0, 32.0, 16.0);
const LINE: Area = area(2.0, 16.0, 32.0, 0.0);

/// In the order of the legend.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Meaning {
    Zxid,
    NotOnDisk,
    OnDisk,
    Committed,
    Applied,
    CommittedInMemory,
    Damaged,
    Gone,
    GivenUp,
    Wrong,
    Missing,
    Replayed,
    NotReplayed,
    Snapshot,
    OpenSnapshot,
    FuzzySnapshot,
    FuzzyRange,
    EmptySnapshot,
    DamagedSnapshot,
    Backup,
    DeletedBackup,
    Znode,
    UndecidedZnode,
    Ephemeral,
    ChangedZnode,
    Tree,
    Watch,
    Ballot,
    Count,
    Timeout,
    Diff,
    Trunc,
    Snap,
    Client,
    Connection,
    ClientConnection,
    BrokenConnection,
    SlowConnection,
    Cut,
    Partition,
    Message,
    Highlight,
    Subject,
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
            Self::DeletedBackup => lang.pick("lost backup", "丢失的备份"),
            Self::Znode => lang.pick("znode in memory", "内存中的 znode"),
            Self::UndecidedZnode => lang.pick("znode, no commit seen", "znode，未见提交"),
            Self::Client => lang.pick("client", "客户端"),
            Self::Connection => lang.pick("connection", "连接"),
            Self::ClientConnection => lang.pick("a client’s connection", "客户端的连接"),
            Self::BrokenConnection => lang.pick("broken connection", "中断的连接"),
            Self::SlowConnection => lang.pick("slow link", "慢链路"),
            Self::Cut => lang.pick("cut link", "断开的链路"),
            Self::Partition => lang.pick("network partition", "网络分区"),
            Self::Message => lang.pick("message on its way", "途中的消息"),
            Self::Highlight => lang.pick("what is asked about", "题目所问的对象"),
            Self::Zxid => lang.pick("zxid: epoch·counter", "zxid：epoch·计数器"),
            Self::Gone => lang.pick("lost or dropped write", "丢失或被丢弃的写入"),
            Self::GivenUp => lang.pick("given up by a restore", "恢复时放弃的写入"),
            Self::Wrong => lang.pick("at odds with the committed history", "与已提交的历史不符"),
            Self::OpenSnapshot => lang.pick("snapshot, not final yet", "尚未就绪的快照"),
            Self::FuzzySnapshot => lang.pick(
                "pale top: writes that it may lack",
                "顶部浅色：快照未必包含的写入",
            ),
            Self::FuzzyRange => {
                lang.pick("writes that the snapshot may lack", "快照未必包含的写入")
            }
            Self::Replayed => lang.pick("replayed record", "已重放的记录"),
            Self::NotReplayed => lang.pick("record that is not replayed", "不重放的记录"),
            Self::EmptySnapshot => lang.pick("snapshot of the empty tree", "空树的快照"),
            Self::Ephemeral => lang.pick("ephemeral znode", "临时节点"),
            Self::ChangedZnode => lang.pick("znode that changed last", "最近变化的 znode"),
            Self::Tree => lang.pick("data tree, folded", "收起的数据树"),
            Self::Watch => lang.pick("watch", "Watcher"),
            Self::Ballot => lang.pick(
                "vote: epoch, last zxid, candidate",
                "选票：epoch、最后的 zxid、候选者",
            ),
            Self::Count => lang.pick(
                "a box per voter; the line is a quorum",
                "每格一个投票服务器，填到竖线即过半",
            ),
            Self::Timeout => lang.pick("timeout running down", "超时倒计时"),
            Self::Diff => lang.pick("caught up by the missing writes", "补发缺少的写入"),
            Self::Trunc => lang.pick("log cut back by the leader", "Leader 要求截断日志"),
            Self::Snap => lang.pick("caught up by the whole tree", "发送整棵数据树"),
            Self::Subject => lang.pick("what the text is about", "正文所讲的对象"),
        }
    }

    /// An article has more kinds of marks than an exam, and a text that explains the plain ones.
    fn in_article(mark: &Mark) -> Option<Self> {
        Some(match &mark.shape {
            Shape::Entry(record) => match record.look {
                RecordLook::Lost | RecordLook::Dropped => Self::Gone,
                RecordLook::Undone => Self::GivenUp,
                RecordLook::Torn => Self::Damaged,
                RecordLook::Stray | RecordLook::Displaced => Self::Wrong,
                _ => return Self::of(&mark.shape),
            },
            // The storage view labels its other boxes itself.
            Shape::Tile(tile) => match (mark.data.as_ref().map(|it| it.0), tile.class) {
                (_, "storage-fuzzy") => Self::FuzzyRange,
                (_, "highlight") => Self::Subject,
                (Some("entry"), class) => match class.trim_prefix("record record-") {
                    "volatile" => Self::NotOnDisk,
                    "durable" => Self::OnDisk,
                    "committed" | "settled" => Self::Committed,
                    "committed record-floats" => Self::CommittedInMemory,
                    "gone" => Self::Gone,
                    "replayed" => Self::Replayed,
                    "grey" => Self::NotReplayed,
                    _ => return None,
                },
                _ => return None,
            },
            Shape::Snapshot(file) if file.class == "snapshot-open" => Self::OpenSnapshot,
            Shape::Snapshot(file) if file.class.is_empty() && file.fuzzy > 0.0 => {
                Self::FuzzySnapshot
            }
            Shape::Icon(StageIcon::Empty, _) => Self::EmptySnapshot,
            Shape::Icon(StageIcon::Tree, _) => Self::Tree,
            Shape::Node(znode) if znode.is_gone || znode.is_orphan => return None,
            Shape::Node(znode) if znode.is_ephemeral => Self::Ephemeral,
            Shape::Node(znode) if znode.is_fresh && !znode.is_undecided => Self::ChangedZnode,
            Shape::ZnodeCard(card) if card.is_gone => return None,
            Shape::ZnodeCard(card) if card.class.contains("ephemeral") => Self::Ephemeral,
            Shape::ZnodeCard(card) if card.class.contains("changed") => Self::ChangedZnode,
            Shape::Watch(_) => Self::Watch,
            Shape::Ballot(_) => Self::Ballot,
            Shape::Slot(Some(_)) => Self::Count,
            Shape::Timeout(_) => Self::Timeout,
            Shape::Pill(word, _) => match &**word {
                "DIFF" => Self::Diff,
                "TRUNC" => Self::Trunc,
                "SNAP" => Self::Snap,
                _ => return None,
            },
            Shape::Highlight => Self::Subject,
            Shape::Slot(None) if !mark.key.contains("/empty") => return None,
            Shape::Bubble(..)
            | Shape::Card(_)
            | Shape::Link {
                is_broken: false,
                is_slow: false,
                ..
            } => return None,
            other => return Self::of(other),
        })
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
            Shape::Node(znode) if znode.is_undecided => Self::UndecidedZnode,
            Shape::Node(_) => Self::Znode,
            Shape::Bubble(..) => Self::Client,
            Shape::Link {
                is_broken: true, ..
            } => Self::BrokenConnection,
            Shape::Link { is_slow: true, .. } => Self::SlowConnection,
            Shape::Link {
                is_of_client: true, ..
            } => Self::ClientConnection,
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
    entries(animations, false)
}

/// Like [`legend`], for the pictures of an article.
pub fn article_legend(animations: &[Animation]) -> Vec<(Picture, &'static str)> {
    entries(animations, true)
}

fn entries(animations: &[Animation], is_article: bool) -> Vec<(Picture, &'static str)> {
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
            let meaning = if is_article {
                Meaning::in_article(mark)
            } else {
                Meaning::of(&mark.shape)
            };
            if let Some(meaning) = meaning {
                add(meaning, drawn_sample(meaning, &mark.shape, &plan.metrics));
            }
        }
        if is_article
            && animation
                .labels()
                .iter()
                .any(|it| it.text.starts_with('e') && it.text.contains('·'))
        {
            add(Meaning::Zxid, word("e1·2").draw(BOX, 1.0, &plan.metrics));
        }
        if let Some(wire) = animation.wires.last().filter(|_| !is_article) {
            let (hue, _) = super::tag::look(&wire.send);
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

fn drawn_sample(meaning: Meaning, shape: &Shape, metrics: &Metrics) -> Canvas {
    if let Shape::Slot(Some((_, hue))) = shape {
        let (mut canvas, filled) = (Canvas::default(), format!("fill-hue {hue}"));
        for (x, class) in [(1.0, &*filled), (12.0, &filled), (26.0, "vacancy")] {
            canvas.rect(area(x, 4.0, 9.0, 12.0), 2.0, class);
        }
        canvas.line(&[point(23.5, 1.0), point(23.5, 19.0)], "post");
        return canvas;
    }
    let (mut shape, place) = sample(shape.clone());
    match (&mut shape, meaning) {
        (Shape::Snapshot(file), Meaning::FuzzySnapshot) => file.fuzzy = 0.5,
        (Shape::Node(znode), Meaning::Ephemeral) => znode.is_fresh = false,
        (Shape::ZnodeCard(card), Meaning::Ephemeral) => {
            card.class = "znode znode-ephemeral".to_owned()
        }
        _ => {}
    }
    shape.draw(
        place,
        if meaning == Meaning::Timeout {
            0.7
        } else {
            1.0
        },
        metrics,
    )
}

fn word(text: &str) -> Shape {
    Shape::Words(fitting(regular(11.0), f32::MAX, &[text], ""))
}

/// The shape without its texts, and its place in the small picture.
fn sample(shape: Shape) -> (Shape, Area) {
    let place = match shape {
        Shape::Link { .. } => LINE,
        Shape::Timeout(_) => area(13.0, 5.0, 10.0, 10.0),
        Shape::Watch(_) => area(7.5, 2.0, 21.0, 16.0),
        Shape::CutSign(..) | Shape::Icon(..) => area(9.0, 1.0, 18.0, 18.0),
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
        Shape::Tile(tile) => Shape::Tile(Tile {
            lines: Vec::new(),
            trim: TileTrim::Plain,
            ..tile
        }),
        Shape::Bubble(_, class) => Shape::Bubble(String::new(), class),
        Shape::Link {
            is_broken,
            is_slow,
            is_of_client,
            ..
        } => Shape::Link {
            lane: 5.0,
            is_slow: is_slow && !is_broken,
            is_broken,
            is_of_client,
        },
        Shape::ZnodeCard(card) => Shape::ZnodeCard(ZnodeCard {
            lines: Vec::new(),
            ..card
        }),
        Shape::Ballot(vote) => Shape::Ballot(VoteFields {
            fields: Default::default(),
            is_stacked: false,
            is_beaten: false,
            ..vote
        }),
        Shape::Watch(_) => Shape::Watch(String::new()),
        Shape::Pill(text, _) => word(&text),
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
