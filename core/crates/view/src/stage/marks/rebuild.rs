//! Draws the memory of a restore above the vault, so that a restore reads like a restart: values
//! rise from the snapshot and the records into a tree, and the tree then becomes the new snapshot.

use std::sync::Arc;

use super::backup::backup_name;
use super::vault_records::snapshot_key;
use super::{Entrance, Layer, MarkCollector, fitting};
use crate::Lang;
use crate::facts::servers::files::SnapshotFile;
use crate::stage::draw::{CopyBox, CopyLook, Shape, TextBox, Words, ZnodeShape};
use crate::stage::facts::restore::Rebuild;
use crate::stage::facts::znodes::{self, ZnodeFacts};
use crate::stage::layout::geometry::{Area, Point, Track, area, point};
use crate::stage::layout::outline::Outline;
use crate::stage::layout::vault::VaultColumns;
use crate::stage::layout::width::{bold, regular};
use crate::stage::svg::TextAnchor;
use crate::telling::moves::RestorePart;
use zablab_store::base::Order;
use zablab_store::model::Epoch;
use zablab_store::storage::backup::NotRestorable;

/// The height of the title and of a znode, and the distance from one znode to the next.
const LINE: f32 = 18.0;
const PITCH: f32 = 20.0;

pub(crate) fn rebuild_title(rebuild: &Rebuild, outline: &Outline, lang: Lang) -> Vec<String> {
    let who = match rebuild.is_trial {
        true => lang.pick("trial restore", "试恢复"),
        false => lang.pick("restore", "恢复"),
    };
    let zxid = outline.zxids().of(rebuild.reached);
    let mut texts = Vec::new();
    if rebuild.failure.is_none() && rebuild.reached.counter() > 0 {
        texts.push(say!(lang, "{who}: tree at {zxid}", "{who}：数据树已到 {zxid}"; who, zxid));
        texts.push(format!("{who} {zxid}"));
    }
    texts.push(who.to_owned());
    texts
}

/// The znodes of a restore's tree, most relevant first, with those that the move has deleted.
pub(crate) fn rebuilt_znodes(rebuild: &Rebuild) -> Vec<ZnodeFacts> {
    let znode = |path: &Arc<str>| {
        let (tree, before) = (rebuild.tree.as_ref()?, rebuild.tree_before.as_ref());
        let (old, new) = (before.and_then(|it| it.node(path)), tree.node(path));
        Some(ZnodeFacts {
            is_fresh: rebuild.reads() && old.map(|it| it.stat.mzxid) != new.map(|it| it.stat.mzxid),
            is_gone: new.is_none(),
            ..ZnodeFacts::of(tree, path).or_else(|| ZnodeFacts::of(before?, path))?
        })
    };
    rebuild.paths.iter().filter_map(znode).collect()
}

impl<'a> MarkCollector<'a> {
    pub(super) fn shows_rebuild(&self) -> bool {
        self.scene.rebuild.is_some() || self.new_files().is_some()
    }

    fn new_files(&self) -> Option<&'a (SnapshotFile, Epoch)> {
        self.scene.restore.as_ref()?.output.as_ref()
    }

    pub(super) fn rebuild(&mut self) {
        let (plan, place) = (self.plan, self.above_vault());
        let card = area(
            place.x + 5.0,
            place.y + LINE / 2.0 + 2.0,
            place.width - 10.0,
            place.height - LINE / 2.0 - 3.0,
        );
        if card.height < LINE || card.width < 70.0 {
            return;
        }
        let rebuild = self
            .scene
            .rebuild
            .as_ref()
            .filter(|it| it.part != Some(RestorePart::WritesSnapshot));
        let titles = match (rebuild, self.new_files()) {
            (Some(rebuild), _) => {
                self.rebuilt_tree(rebuild, card);
                rebuild_title(rebuild, self.outline, plan.lang)
            }
            (None, Some((file, epoch))) => {
                self.written_files(file, *epoch, card);
                [
                    plan.lang.pick("restore: new files", "恢复：新文件"),
                    plan.lang.pick("new files", "新文件"),
                ]
                .map(str::to_owned)
                .into()
            }
            (None, None) => return,
        };
        self.add(
            None,
            "rebuild",
            (Layer::Ground, place),
            Shape::Memory("memory-restores"),
        )
        .data = rebuild.map(|it| ("restore-tree", it.reached.on_page().to_string(), ""));
        let font = bold(plan.metrics.small);
        let title = font.fitting(place.width - 14.0, &titles);
        let pill = Area::around(
            point(place.center().x, place.y),
            font.width(&title) + 14.0,
            LINE,
        );
        let mark = self.add(
            None,
            "rebuild/title",
            (Layer::Words, pill),
            Shape::Pill(title, "hue-copy"),
        );
        if let Some(RestorePart::Replays(..)) = rebuild.and_then(|it| it.part) {
            mark.entrance = Entrance::Delivered(0.0);
        }
    }

    fn written_files(&mut self, file: &SnapshotFile, epoch: Epoch, card: Area) {
        let (m, epoch_width) = (self.plan.metrics, 46.0);
        let width = (card.width - epoch_width - 4.0).min(130.0);
        let listed = znodes::in_snapshot(file.tree.as_ref(), &self.scene.paths).len();
        let height = (card.height - 2.0).min(TextBox::height(listed + 1, &m));
        let x = VaultColumns::of(self.plan)
            .records
            .0
            .min(card.right() - width - epoch_width - 4.0);
        let place = area(x, card.center().y - height / 2.0, width, height);
        self.snapshot_box(
            (None, "rebuild/snapshot"),
            ("restore-snapshot", file.zxid.on_page().to_string()),
            file,
            (place, 0.0),
        );
        let texts = ["epoch".to_owned(), format!("e{epoch}")];
        let texts = &texts[usize::from(height < TextBox::height(2, &m))..];
        let lines = texts
            .iter()
            .map(|it| fitting(bold(m.small), epoch_width, &[it], "hue-copy text-hue"))
            .collect();
        let height = TextBox::height(texts.len(), &m).min(height);
        let beside = area(
            place.right() + 4.0,
            place.bottom() - height,
            epoch_width,
            height,
        );
        self.add(
            None,
            "rebuild/epoch",
            (Layer::Card, beside),
            Shape::Card(TextBox {
                class: "card-copy",
                lines,
            }),
        );
    }

    fn rebuilt_tree(&mut self, rebuild: &Rebuild, mut card: Area) {
        let (m, lang) = (self.plan.metrics, self.plan.lang);
        if let Some(why) = &rebuild.failure {
            let words = fitting(
                bold(m.small),
                card.width,
                &failure_words(why, self.outline, lang),
                "hue-loss text-hue",
            );
            let y = if rebuild.tree.is_some() {
                card.bottom() - LINE / 2.0
            } else {
                card.center().y
            };
            self.label((None, "rebuild/failure"), point(card.center().x, y), words);
            card.height -= LINE;
            self.missing_link(&rebuild.backup, why);
        }
        let fit = ((card.height + PITCH - LINE) / PITCH) as usize;
        let Some(tree) = rebuild.tree.as_ref().filter(|_| fit > 0) else {
            return;
        };
        if self.overlay.is_quiet {
            return self.cover(None, card);
        }
        let source = self.rebuild_source(rebuild);
        let znodes = rebuilt_znodes(rebuild);
        // Each znode keeps its place throughout the replay, unless there are too few places.
        let mut paths: Vec<&Arc<str>> = rebuild.paths.iter().collect();
        paths.order_by_key(|path| {
            znodes
                .iter()
                .find(|it| it.path == **path)
                .map_or(2, |it| u8::from(!it.is_fresh))
        });
        paths.truncate(fit);
        paths.order();
        let vault = VaultColumns::of(self.plan);
        let x = if vault.is_open {
            (vault.records.0 + 10.0).min(card.center().x)
        } else {
            card.x
        };
        let top = card.center().y - PITCH * paths.len() as f32 / 2.0 + 1.0;
        let hidden =
            znodes::count_others(tree, znodes.iter().filter(|it| paths.contains(&&it.path)));
        let widths = znodes
            .iter()
            .map(|it| bold(m.small).width(&self.znode_texts(it)[0]) + 10.0);
        let width = widths.fold(116.0, f32::max).min(card.right() - x);
        let mut corner = None;
        for (nth, path) in paths.iter().enumerate() {
            let Some(znode) = znodes.iter().find(|it| it.path == **path) else {
                continue;
            };
            let place = area(x, top + PITCH * nth as f32, width, LINE);
            self.rebuilt_znode(znode, place, source);
            let old = rebuild
                .tree_before
                .as_ref()
                .and_then(|it| ZnodeFacts::of(it, path));
            match old.filter(|it| it.value != znode.value && !it.value.is_empty()) {
                Some(old) => self.note_beside(
                    &format!("was{path}"),
                    place,
                    card,
                    &[say!(lang, "was {it}", "原为 {it}"; it = old.value)],
                ),
                None => corner = Some(place),
            }
        }
        let others = [
            say!(lang, "{hidden} more", "另 {hidden} 个"; hidden),
            format!("+{hidden}"),
        ];
        match corner {
            Some(place) if hidden > 0 => self.note_beside("more", place, card, &others),
            _ if znodes.is_empty() => {
                let text = match hidden {
                    0 => lang.pick("empty tree", "空的数据树").to_owned(),
                    _ => say!(lang, "znodes: {hidden}", "{hidden} 个 znode"; hidden),
                };
                self.label(
                    (None, "rebuild/empty"),
                    card.center(),
                    fitting(regular(m.small), card.width, &[text], "text-quiet"),
                );
            }
            _ => {}
        }
    }

    /// The point at which values leave the snapshot or the record that the move reads.
    fn rebuild_source(&mut self, rebuild: &Rebuild) -> Option<Point> {
        let vault = Some(VaultColumns::of(self.plan)).filter(|it| it.is_open)?;
        if let RestorePart::Replays(_, last) = rebuild.part? {
            let row = self.rows.row_in_chain(last);
            return Some(self.plan.in_rows((row, row), vault.records.0, 0.0).center());
        }
        let snapshot = self.area_of(&snapshot_key(self.scene.chained().next()?))?;
        self.add(
            None,
            "rebuild/reading",
            (Layer::Record, snapshot),
            Shape::Frame("reading"),
        );
        Some(point(riser_x(&vault), snapshot.y))
    }

    fn rebuilt_znode(&mut self, znode: &ZnodeFacts, place: Area, source: Option<Point>) {
        let m = self.plan.metrics;
        let (font, room) = (bold(m.small), place.width - 8.0);
        let [with_path, with_name, value, name] = self.znode_texts(znode);
        let shortened = font.shortened_value(room, &with_name, znode.is_binary);
        let shape = Shape::Node(ZnodeShape {
            text: font.fitting(room, &[with_path, shortened]),
            value: String::new(),
            root: Point::default(),
            is_ephemeral: znode.owner.is_some(),
            is_undecided: false,
            is_orphan: znode.is_orphan,
            is_saved: znode.is_fresh,
            is_fresh: false,
            is_gone: znode.is_gone,
        });
        let key = format!("rebuild/znode{}", znode.path);
        let mark = self.add(None, &key, (Layer::Card, place), shape);
        mark.data = Some((
            "restore-znode",
            znode.path.to_string(),
            if znode.is_gone { "deleted" } else { "present" },
        ));
        let Some(source) = source.filter(|_| znode.is_fresh) else {
            return;
        };
        mark.entrance = Entrance::Delivered(0.0);
        let vault = VaultColumns::of(self.plan);
        // Beside a snapshot, the arrow keeps to the gap so that it crosses no text.
        let snapshot = self
            .scene
            .chained()
            .next()
            .and_then(|it| self.area_of(&snapshot_key(it)));
        let x = if snapshot.is_some_and(|it| it.y < source.y) {
            vault.records.0 - 1.5
        } else {
            riser_x(&vault)
        };
        let arrow = Shape::Arrow(
            Track::beside(source, x, point(place.x - 1.0, place.center().y)),
            "hue-copy",
        );
        self.add(
            None,
            &format!("rebuild/arrow{}", znode.path),
            (Layer::Record, place),
            arrow,
        );
        let what = if znode.is_gone {
            self.plan.lang.pick("delete", "删除").to_owned()
        } else {
            value
        };
        let copy = CopyBox::fitting(
            CopyLook::Active,
            (&[], &[what, font.shortened(room - 8.0, &name)]),
            place.width,
            &m,
        );
        self.carry(copy, Track::beside(source, x, place.center()), 0.0);
    }

    fn note_beside(&mut self, name: &str, znode: Area, card: Area, texts: &[String]) {
        let words = fitting(
            regular(self.plan.metrics.small),
            card.right() - znode.right() - 3.0,
            texts,
            "text-quiet",
        );
        let at = point(znode.right() + 5.0, znode.center().y);
        if let Some(mark) = self.label(
            (None, &format!("rebuild/{name}")),
            at,
            Words {
                anchor: TextAnchor::Start,
                ..words
            },
        ) {
            mark.entrance = Entrance::Delivered(0.0);
        }
    }

    /// Points from a backup to the hole on which it rests.
    fn missing_link(&mut self, backup: &str, why: &NotRestorable) {
        if let NotRestorable::ParentLost { parent, .. } = why
            && let Some(child) = self.area_of(&format!("vault/{backup}/band"))
            && let Some(hole) = self.area_of(&format!("vault/{parent}/hole"))
        {
            let [from, to] = [child, hole].map(|it| point(child.x, it.center().y));
            let track = Track::beside(from, riser_x(&VaultColumns::of(self.plan)) - 3.0, to);
            self.add(
                None,
                "rebuild/rests-on",
                (Layer::Record, hole),
                Shape::Arrow(track, "hue-loss"),
            );
        }
    }
}

/// The x at which values rise, left of the records.
fn riser_x(vault: &VaultColumns) -> f32 {
    vault.records.0 - (vault.snapshot.1 * 0.75).min(28.0)
}

/// Why a trial restore fails, longest form first.
pub(crate) fn failure_words(why: &NotRestorable, outline: &Outline, lang: Lang) -> [String; 3] {
    let name = |id: &str| backup_name(id, &outline.story, lang);
    let cause = match why {
        NotRestorable::ParentLost { parent, .. } => {
            say!(lang, "‘{it}’ is missing", "缺少“{it}”"; it = name(parent))
        }
        NotRestorable::Incomplete { backup, .. } => {
            say!(lang, "‘{it}’ is incomplete", "“{it}”不完整"; it = name(backup))
        }
        NotRestorable::ChecksumWrong { backup, .. } | NotRestorable::PartMissing { backup, .. } => {
            say!(lang, "‘{it}’ is damaged", "“{it}”已损坏"; it = name(backup))
        }
        NotRestorable::SnapshotUnrepaired { .. } => {
            return [
                lang.pick(
                    "fuzzy, and the log ends too early",
                    "快照是模糊的，日志又不够长",
                ),
                lang.pick("the log ends too early", "日志不够长"),
                "",
            ]
            .map(str::to_owned);
        }
        NotRestorable::NoSnapshot => lang.pick("no snapshot", "没有快照").to_owned(),
        NotRestorable::Gap(_) | NotRestorable::Torn { .. } | NotRestorable::ChainBroken { .. } => {
            lang.pick("records are missing", "缺少记录").to_owned()
        }
        NotRestorable::TxnDigest { .. } => lang.pick("the digest differs", "摘要不一致").to_owned(),
        NotRestorable::Damaged(_) | NotRestorable::Poison(_) | NotRestorable::Fault(_) => lang
            .pick("a file is unreadable", "有文件读不出来")
            .to_owned(),
    };
    [
        say!(lang, "no tree: {cause}", "建不起数据树：{cause}"; cause),
        cause,
        lang.pick("fails", "失败").to_owned(),
    ]
}
