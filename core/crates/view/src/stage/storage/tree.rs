//! Draws the tree in the upper box: the server's memory, or the result of a replay.

use super::focus::{ReplaySource, StorageFocus, StoragePress, UpperBox};
use super::sheet::{Ink, Sheet};
use super::words;
use super::znodes::{ShownZnode, ZnodeNote};
use crate::panels::inspect::target::Target;
use crate::stage::draw::TileTrim;
use crate::stage::facts::cause::BreachCause;
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::marks::{Layer, backup_name, cause_words};
use crate::stage::svg::TextAnchor;
use zablab_store::base::Order;
use zablab_store::tree::{DataTree, Database};

/// The most znodes in one picture, and the widest that one gets.
const ZNODES_MAX: usize = 24;
const WIDTH_MAX: f32 = 220.0;
/// A log with more records than this gets a field to look for a path.
const SEARCH_FROM: u64 = 30;
const NOTE: f32 = 17.0;

impl Sheet<'_> {
    pub(super) fn draw_tree(&mut self) {
        let (subject, upper, lang, y) =
            (self.subject, self.heights.upper, self.lang, self.title_y());
        let is_own = subject.trial.is_none() && subject.scene.rebuild.is_none();
        let is_off = is_own && subject.server.tree.is_none();
        let mut right = self.draw_tree_buttons();
        let ink = if is_own {
            Ink::STRONG
        } else {
            Ink::COPY.strong()
        };
        let ink = if is_off {
            Ink(true, "text-on-off")
        } else {
            ink
        };
        let shows_znodes =
            subject.shows_data() && !(subject.trial.is_some() && subject.is_replay_postponed());
        let all = if shows_znodes {
            subject.znodes(ZNODES_MAX)
        } else {
            Vec::new()
        };
        // In a low box, the znodes share the line of the title. That it is the memory goes without
        // saying, so the title gives way to them.
        let has_own_line = upper.height >= 68.0;
        let title = subject.tree_title(lang);
        let start = upper.x + 26.0 + self.font(ink).width(title);
        let beside = self.rows_of(&all, area(start, 0.0, right - start, upper.height - 5.0));
        let is_crowded = !has_own_line && is_own && beside.concat().len() < all.len();
        let left = match is_crowded {
            true => upper.x + 4.0,
            false => {
                let place = (upper.x + 12.0..right, y, TextAnchor::Start);
                self.text("upper/title", place, &[title], ink)
                    .map_or(upper.x, Area::right)
                    + 14.0
            }
        };
        let mut room = match has_own_line {
            true => area(
                upper.x + 8.0,
                y + 13.0,
                upper.width - 16.0,
                upper.bottom() - y - 17.0,
            ),
            false => area(left, upper.y + 2.0, right - left, upper.height - 5.0),
        };
        let count = subject
            .tree()
            .map_or(0, DataTree::len)
            .saturating_sub(Database::new().tree.len());
        let mut rows = self.rows_of(&all, room);
        let shown = |rows: &[Vec<_>]| rows.iter().map(Vec::len).sum::<usize>();
        if !all.is_empty() && (shown(&rows) < all.len().max(count) || subject.focus.skipped > 0) {
            if !has_own_line {
                room.width -= 44.0;
                rows = self.rows_of(&all, room);
            }
            right = self.draw_pager(
                (right, y),
                (shown(&rows), count),
                has_own_line && self.is_wide,
            );
        }
        for (nth, row) in rows.iter().enumerate() {
            let height = room.height / rows.len() as f32;
            self.draw_row(
                row,
                area(room.x, room.y + height * nth as f32, room.width, height),
                rows.len() == 1,
            );
        }
        if all.is_empty() {
            let class = if is_off { "text-on-off" } else { "text-quiet" };
            let place = (
                room.x..room.right(),
                room.center().y - if has_own_line { 6.0 } else { 0.0 },
                TextAnchor::Middle,
            );
            self.text(
                "upper/instead",
                place,
                &subject.instead_of_znodes(lang),
                Ink(false, class),
            );
        }
        let (mut texts, mut ink) = self.remark();
        let (shot, overlay) = (subject.shot, &subject.shot.overlay);
        let cause = BreachCause::shown(&shot.outline.causes, subject.scene.steps)
            .filter(|_| is_own && texts.is_empty() && !overlay.asks && !overlay.asks_later)
            .map(|it| cause_words(it, subject.scene, overlay, lang));
        if let Some((state, said)) = &cause {
            texts.clone_from(said);
            ink = if *state == "broken" {
                Ink::LOSS
            } else {
                Ink::QUIET
            };
        }
        if self
            .text(
                "upper/remark",
                (left..right, y, TextAnchor::Start),
                &texts,
                ink,
            )
            .is_none()
        {
            let gap = self.heights.gap();
            for anchor in [TextAnchor::Start, TextAnchor::End]
                .into_iter()
                .filter(|_| gap.height > 20.0)
            {
                if self
                    .note(
                        "upper/remark",
                        (4.0..gap.right(), gap.center().y, anchor),
                        &texts,
                        ink,
                    )
                    .is_some()
                {
                    break;
                }
            }
        }
        if let Some((state, _)) = cause
            && let Some(mark) = self
                .marks
                .last_mut()
                .filter(|it| &*it.key == "upper/remark")
        {
            mark.data = Some(("cause", "cause".to_owned(), state));
        }
    }

    /// What stands beside the title.
    fn remark(&self) -> (Vec<String>, Ink) {
        let (subject, lang) = (self.subject, self.lang);
        let Some(trial) = subject.trial else {
            let fails = subject
                .scene
                .rebuild
                .as_ref()
                .is_some_and(|it| it.failure.is_some());
            return (
                subject.restore_state(lang),
                if fails { Ink::LOSS } else { Ink::COPY },
            );
        };
        match trial.restore.as_ref().err().copied().or(trial.obstacle) {
            _ if trial.tree.is_none() || subject.is_replay_postponed() => (Vec::new(), Ink::QUIET),
            Some(why) => (words::obstacle(why, lang), Ink::WARM),
            None => (
                vec![
                    lang.pick("No server is changed.", "不影响任何服务器。")
                        .to_owned(),
                ],
                Ink::QUIET,
            ),
        }
    }

    /// Draws the buttons from the right, and returns the edge of the last one.
    fn draw_tree_buttons(&mut self) -> f32 {
        let (subject, upper, lang, y) =
            (self.subject, self.heights.upper, self.lang, self.title_y());
        let mut right = upper.right() - 6.0;
        if let Some(trial) = subject.trial {
            if !subject.focus.keeps_trial {
                right = self.close_button(StorageFocus::default());
            }
            if let Ok(restore) = &trial.restore
                && subject.shot.can_act
                && !subject.is_replay_postponed()
            {
                let name = lang.pick("Restore to here", "恢复到这里");
                right = self.drawn_button(
                    "restore",
                    (right, y),
                    (name, name),
                    StoragePress::Act(restore.clone()),
                );
            }
            right = self.draw_source_button(right);
        } else if subject.disaster().is_some() {
            let name = lang.pick("Show data loss and downtime", "查看数据丢失和停机时间");
            let press = StoragePress::Focus(subject.focus.showing(UpperBox::Clock));
            right = self.drawn_button("clock", (right, y), ("RPO · RTO", name), press);
        }
        if (self.is_wide || upper.height >= 68.0)
            && let Some(press) = subject.before_delete(None)
        {
            let name = lang.pick("Undo the delete…", "撤销删除…");
            right = self.drawn_button("undo-delete", (right, y), (name, name), press);
        }
        let width = if self.is_wide { 170.0 } else { 96.0 };
        let has_room = upper.height >= 68.0 && right - width > 96.0 || self.is_wide;
        if self.has_controls
            && subject.explains()
            && has_room
            && subject.disk.zxids().count() > SEARCH_FROM
        {
            let place = area(right - width, y - 12.0, width, 24.0);
            self.taken.push(place);
            (self.controls.search, right) = (Some(place), place.x - 6.0);
        }
        right
    }

    /// The button that leads to the next snapshot or backup from which the trial could begin.
    fn draw_source_button(&mut self, right: f32) -> f32 {
        let (subject, lang) = (self.subject, self.lang);
        let Some(trial) = subject.trial else {
            return right;
        };
        let sources = subject.trial_input().sources(trial.reached);
        let own = subject
            .focus
            .source
            .as_ref()
            .or(trial.base.as_ref().map(|it| &it.0));
        let at = sources
            .iter()
            .position(|it| Some(it) == own)
            .map_or(0, |it| it + 1);
        let next = sources
            .get(at)
            .or(sources.first())
            .filter(|it| Some(*it) != own);
        let Some(next) = next.filter(|_| self.is_wide || trial.restore.is_err()) else {
            return right;
        };
        let source = match next {
            ReplaySource::Snapshot(name) => name.to_string(),
            ReplaySource::Backup(name) => backup_name(name, subject.story(), lang),
        };
        let name = say!(lang, "Start from {source}", "改从 {source} 开始"; source);
        let label = match self.is_wide {
            true => self.font(Ink::PLAIN).shortened(230.0, &name),
            false => lang.pick("Other start", "换个起点").to_owned(),
        };
        let focus = StorageFocus {
            source: Some(next.clone()),
            ..subject.focus.with_head(trial.reached)
        };
        self.drawn_button(
            "source",
            (right, self.title_y()),
            (&label, &name),
            StoragePress::Focus(focus),
        )
    }

    /// Counts the znodes that have no room. A press shows the next ones.
    fn draw_pager(
        &mut self,
        (right, y): (f32, f32),
        (shown, count): (usize, usize),
        is_long: bool,
    ) -> f32 {
        let (focus, lang) = (self.subject.focus, self.lang);
        let (skipped, more) = (
            focus.skipped + shown,
            count
                .saturating_sub(focus.skipped + shown)
                .max(usize::from(focus.skipped == 0)),
        );
        let name = match more {
            0 => lang.pick("First znodes", "回到开头").to_owned(),
            1 => lang.pick("1 more znode", "另有 1 个节点").to_owned(),
            _ => say!(lang, "{more} more znodes", "另有 {more} 个节点"; more),
        };
        let short = if more > 0 {
            format!("+{}", more.min(999))
        } else {
            "…".to_owned()
        };
        let label = if is_long { &name } else { &short };
        let next = StorageFocus {
            skipped: if more > 0 { skipped } else { 0 },
            ..focus.clone()
        };
        match self.has_controls {
            true => self.drawn_button(
                "znodes",
                (right, y),
                (label, &name),
                StoragePress::Focus(next),
            ),
            false => self
                .text(
                    "upper/more",
                    (0.0..right - 6.0, y, TextAnchor::End),
                    &[label],
                    Ink::QUIET,
                )
                .map_or(right, |it| it.x - 8.0),
        }
    }

    /// Fills the rows with the most relevant znodes, each with its width, and then sorts them.
    fn rows_of<'z>(&self, all: &'z [ShownZnode], room: Area) -> Vec<Vec<(&'z ShownZnode, f32)>> {
        let has_notes = room.height >= self.pill_height() + NOTE;
        let width = |it: &ShownZnode| {
            let note = self
                .subject
                .znode_note(it, self.lang)
                .pop()
                .filter(|_| has_notes);
            let note = note.map_or(0.0, |it| self.font(Ink::PLAIN).width(&it));
            (self.pill_width(it).max(note) + 8.0)
                .min(WIDTH_MAX)
                .min(room.width)
        };
        let most = ((room.height / (self.pill_height() + NOTE)) as usize).max(1);
        let fill = |znodes: &[&'z ShownZnode]| {
            let mut rows: Vec<Vec<(&ShownZnode, f32)>> = Vec::new();
            for it in znodes.iter().map(|it| (*it, width(it))) {
                match rows.last_mut() {
                    Some(row) if row.iter().map(|it| it.1).sum::<f32>() + it.1 <= room.width => {
                        row.push(it)
                    }
                    _ => rows.push(vec![it]),
                }
            }
            rows
        };
        let sorted = |count: usize| {
            let mut znodes = Vec::from_iter(&all[..count]);
            znodes.order_by_key(|it| it.path.clone());
            fill(&znodes)
        };
        let by_relevance = fill(&Vec::from_iter(all));
        let count = by_relevance.iter().take(most).map(Vec::len).sum();
        let mut tries = (1..=count).rev().map(sorted).filter(|_| room.width >= 40.0);
        tries.find(|it| it.len() <= most).unwrap_or_default()
    }

    const fn pill_height(&self) -> f32 {
        if self.heights.upper.height >= 120.0 {
            30.0
        } else {
            24.0
        }
    }

    fn pill_width(&self, znode: &ShownZnode) -> f32 {
        let [long, _] = words::znode(&znode.path, znode.value.as_deref().unwrap_or_default());
        self.font(Ink::STRONG).width(&long) + 22.0
    }

    fn draw_row(&mut self, row: &[(&ShownZnode, f32)], room: Area, is_only: bool) {
        let needed: f32 = row.iter().map(|it| it.1).sum();
        let spare = ((room.width - needed) / row.len() as f32).min(64.0);
        let note = if room.height >= self.pill_height() + NOTE {
            NOTE
        } else {
            0.0
        };
        let twig = if is_only {
            (room.height - self.pill_height() - note - 4.0).clamp(0.0, 30.0)
        } else {
            0.0
        };
        let top = room.center().y - (self.pill_height() + note - twig) / 2.0;
        let root = (twig >= 18.0).then(|| point(room.center().x, top - twig + 4.0));
        let mut x = room.center().x - (needed + spare * row.len() as f32) / 2.0;
        let mut placed: Vec<(&str, Area)> = Vec::new();
        for (znode, width) in row {
            let slot = x..x + width + spare;
            x = slot.end;
            let center = point(
                (slot.start + slot.end) / 2.0,
                top + self.pill_height() / 2.0,
            );
            let place = Area::around(
                center,
                self.pill_width(znode).min(width - 8.0),
                self.pill_height(),
            );
            let is_above = |it: &&(&str, Area)| {
                znode
                    .path
                    .strip_prefix(it.0)
                    .is_some_and(|it| it.starts_with('/'))
            };
            let parent = placed
                .iter()
                .rfind(is_above)
                .map(|it| point(it.1.center().x + 8.0, top));
            let trim = root.map_or(TileTrim::Plain, |root| {
                let from = parent.unwrap_or(root);
                TileTrim::Twig(from.x - center.x, from.y - top)
            });
            let ink = self.draw_znode(znode, place, trim);
            placed.push((&znode.path, place));
            let texts = self.subject.znode_note(znode, self.lang);
            if note > 0.0 {
                self.text(
                    &format!("znode{}/note", znode.path),
                    (slot, place.bottom() + 10.0, TextAnchor::Middle),
                    &texts,
                    ink,
                );
            }
        }
        if let Some(root) = root {
            self.plain(
                "upper/root",
                (Layer::Top, Area::around(root, 8.0, 8.0)),
                "znode",
            );
        }
    }

    /// Returns the ink of its note.
    fn draw_znode(&mut self, znode: &ShownZnode, place: Area, trim: TileTrim) -> Ink {
        let (class, note, state) = match &znode.note {
            ZnodeNote::Plain => ("znode", Ink::QUIET, "present"),
            ZnodeNote::Orphan => ("znode znode-orphan", Ink::LOSS, "orphan"),
            ZnodeNote::Fresh => ("znode znode-fresh", Ink::QUIET, "fresh"),
            ZnodeNote::Pending => ("znode znode-changed", Ink::QUIET, "pending"),
            ZnodeNote::Undecided => ("znode znode-changed", Ink::QUIET, "undecided"),
            ZnodeNote::Copied => ("znode znode-saved", Ink::COPY, "copied"),
            ZnodeNote::ChangedThenCopied => ("znode znode-saved", Ink::COPY, "copied"),
            ZnodeNote::CopiedThenChanged => ("znode", Ink::WARM, "changed"),
            ZnodeNote::Stale(_) => ("znode znode-stale", Ink::WARM, "stale"),
            ZnodeNote::Ahead(_) => ("znode znode-ahead", Ink::COPY, "ahead"),
            ZnodeNote::Repaired(_) => ("znode znode-fresh", Ink::GOOD, "repaired"),
            ZnodeNote::Differs(None) => ("znode znode-fresh", Ink::GOOD, "differs"),
            ZnodeNote::Differs(Some(_)) => ("znode znode-stale", Ink::WARM, "differs"),
        };
        let (class, ink, state) = match (&znode.value, &znode.note) {
            (None, ZnodeNote::Fresh) => (
                "znode znode-gone",
                Ink(false, "hue-loss text-hue text-struck"),
                "deleted",
            ),
            (None, _) => ("znode znode-absent", Ink::STRUCK, "deleted"),
            (_, ZnodeNote::Plain | ZnodeNote::Copied) => (class, Ink::PLAIN, state),
            _ => (class, Ink::STRONG, state),
        };
        let [long, short] = words::znode(&znode.path, znode.value.as_deref().unwrap_or_default());
        let room = place.width - 14.0;
        let cut = self.font(ink).shortened(room, &short);
        let (lines, id) = (
            vec![self.words(&[long, cut], ink, room)],
            format!("{}{}", self.subject.server.id, znode.path),
        );
        let mark = self.tile(
            &format!("znode{}", znode.path),
            (Layer::Token, place),
            (class, trim),
            lines,
        );
        mark.data = Some(("znode", id.clone(), state));
        let (subject, path) = (self.subject, &znode.path);
        if znode.value.is_some() && subject.trial.is_none() && subject.scene.rebuild.is_none() {
            let server = subject.server.id;
            let name = say!(self.lang, "{path} on {server}", "{server} 上的 {path}"; path, server);
            self.menu(Target::Znode(server, path.to_string()), (id, name), place);
        } else if let Some(press) = subject.before_delete(Some(path)) {
            self.button(("storage-deleted", id), String::new(), place, press);
        }
        note
    }
}
