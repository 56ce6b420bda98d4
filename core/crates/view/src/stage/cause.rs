//! The one place to which the stage points when a guarantee is broken.
//!
//! One fault usually breaks several properties, one after the other. The picture marks the disk that the checker blames, or
//! else the server that broke the first property. It does so only once one of the six guarantees is broken: to empty a damaged
//! disk lowers its epoch, which breaks an inner invariant, and is the right repair all the same.

use crate::{Text, guarantee};
use zablab_sim::check::assumption::{BrokenAssumption, Damage, DamageKind};
use zablab_sim::check::verdict::{LAMPS, Violation};
use zablab_sim::history::Timeline;
use zablab_sim::world::Actor;
use zablab_store::base::ServerId;

#[derive(Clone, Debug)]
pub(super) struct Cause {
    /// It is shown once the run has made so many steps.
    pub(super) steps: u64,
    /// The server whose disk is blamed, or else the one that broke the first property.
    pub(super) server: Option<ServerId>,
    pub(super) is_disk: bool,
    /// The longest form comes first.
    pub(super) texts: Vec<Text>,
}

impl Cause {
    pub(super) fn of(timeline: &Timeline) -> Option<Self> {
        let violations = || timeline.monitor().verdicts().violations();
        let is_promised = |it: &&Violation| LAMPS.iter().any(|(_, own)| *own == it.property);
        let broken = violations().filter(is_promised).min_by_key(|it| it.at)?;
        let damage = broken.assumption.as_ref().and_then(damage);
        let texts = match damage.map(|it| happened(it.kind)) {
            Some(what) => vec![
                text!("A guarantee broke because {what}", "保证被破坏，因为{what}"; what),
                text!("Cause: {what}", "原因：{what}"; what),
            ],
            None => {
                let name = guarantee::name(broken.property);
                vec![
                    text!("No longer guaranteed: “{name}”", "不再成立的保证：“{name}”"; name),
                    text!("A guarantee broke", "保证被破坏"),
                ]
            }
        };
        let first = violations().min_by_key(|it| it.at)?;
        let actor = match timeline.index(first.at.0).map(|it| it.actor) {
            Some(Actor::Server(id)) => Some(id),
            _ => None,
        };
        Some(Self {
            steps: broken.at.0 + 1,
            server: damage.map(|it| it.server).or(actor),
            is_disk: damage.is_some(),
            texts,
        })
    }
}

fn damage(assumption: &BrokenAssumption) -> Option<&Damage> {
    match assumption {
        BrokenAssumption::Damaged(damage) => Some(damage),
        BrokenAssumption::Several(all) => all.iter().find_map(damage),
        _ => None,
    }
}

fn happened(kind: DamageKind) -> Text {
    match kind {
        DamageKind::Lying => text!("this disk lied about fsync", "这块磁盘谎报落盘"),
        DamageKind::Flipped => text!("a bit flipped on this disk", "这块磁盘上有一位翻转"),
        DamageKind::Deleted => text!("a file of this disk was deleted", "这块磁盘少了一个文件"),
        DamageKind::Torn => text!("the log on this disk was cut", "这块磁盘上的日志被截断"),
        DamageKind::Wiped => text!("this disk was wiped", "这块磁盘被清空"),
        DamageKind::Copied => text!("a backup replaced these files", "备份覆盖了这里的文件"),
        DamageKind::Restored => text!("a backup replaced this tree", "备份替换了这里的数据树"),
    }
}
