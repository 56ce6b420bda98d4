//! Draws the snapshot and the records of the vault's open chain, and the records that it lacks.

use super::{Layer, MarkCollector};
use crate::facts::servers::ranges::ZxidRanges;
use crate::stage::draw::{CopyBox, CopyLook, Shape};
use crate::stage::facts::vault::{BackupFacts, BackupStatus};
use crate::stage::layout::geometry::{Area, area};
use crate::stage::layout::vault::{Band, VaultColumns};
use crate::stage::words;
use crate::telling::moves::RestorePart;
use zablab_sim::world::BackupKind;
use zablab_store::model::Zxid;
use zablab_store::phrase::Notation;

/// A range of records is searched this far back for a znode that the chapter mentions.
const SEARCHED: usize = 64;

/// The key of the snapshot in a backup. The keys of its lines begin with it.
pub(super) fn snapshot_key(backup: &BackupFacts) -> String {
    format!("vault/{}/snapshot", backup.name)
}

impl MarkCollector<'_> {
    pub(super) fn vault_records(&mut self, bands: &[Band<'_>], columns: &VaultColumns) {
        let (plan, (x, width)) = (self.plan, columns.records);
        let boxes = self.rows.split(&self.scene.chain.zxids);
        for (row, zxids) in &boxes {
            let Some(last) = zxids.last() else { continue };
            let Some(holder) = self
                .scene
                .chained()
                .find(|it| it.contents.zxids.contains((last, last)))
            else {
                continue;
            };
            let look = self.look_in_vault(holder, (zxids.first().unwrap_or(last), last));
            let shape = Shape::Copy(self.copy_of(zxids, look, width));
            let key = format!("vault/{}/record/{}", holder.name, last.on_page());
            let mark = self.add(
                None,
                &key,
                (Layer::Record, plan.in_rows((*row, *row), x, width)),
                shape,
            );
            mark.zxids = words::ranges(zxids, Notation::Page).into_iter().next();
            mark.data = Some((
                "backup-entry",
                format!("{}/{}", holder.name, last.on_page()),
                look.word(),
            ));
        }
        for band in bands {
            let (backup, contents) = (band.backups[0], &band.backups[0].contents);
            self.snapshot_in_vault(backup, columns);
            let filled = boxes
                .iter()
                .map(|(row, _)| row + 1)
                .filter(|it| *it <= band.rows.1 + 1);
            let free = (filled.fold(band.rows.0, usize::max), band.rows.1);
            let lacks = match backup.status {
                _ if free.0 > free.1 => continue,
                BackupStatus::Deleted => (
                    backup.follows.unwrap_or_default(),
                    band.backups[band.backups.len() - 1].last,
                ),
                // Only the log can make a fuzzy snapshot consistent.
                BackupStatus::Unusable if contents.fuzzy_end() > backup.last => {
                    (backup.last, contents.fuzzy_end())
                }
                _ => continue,
            };
            if lacks.0 < lacks.1 && self.outline.has_hints {
                self.hole(backup, lacks, plan.in_rows(free, x, width));
            }
        }
    }

    fn snapshot_in_vault(&mut self, backup: &BackupFacts, columns: &VaultColumns) {
        let Some(file) = &backup.contents.snapshot else {
            return;
        };
        let (x, mut width) = columns.snapshot;
        // A streamed backup has no log, so its snapshot takes that room too.
        if backup.kind == BackupKind::Hot
            && self
                .rows
                .split(&self.scene.chain.zxids)
                .first()
                .is_none_or(|(row, _)| *row > self.rows.row_in_chain(backup.top()))
        {
            width = columns.names.0 - x;
        }
        let reach = self.rows.reach_of(backup.contents.snapshot_end);
        let place = self.snapshot_place(file, reach, area(x, 0.0, width, 0.0));
        let id = format!("{}/{}", backup.name, file.zxid.on_page());
        self.snapshot_box(
            (None, &snapshot_key(backup)),
            ("backup-snapshot", id),
            file,
            place,
        );
    }

    fn look_in_vault(&self, holder: &BackupFacts, (first, last): (Zxid, Zxid)) -> CopyLook {
        let scene = self.scene;
        let rebuild = scene
            .rebuild
            .as_ref()
            .filter(|it| scene.is_chained(&it.backup));
        let restore = scene
            .restore
            .as_ref()
            .filter(|it| scene.is_chained(&it.backup));
        let base = scene.chained().next().map(|it| it.contents.snapshot_end);
        match rebuild.and_then(|it| it.part) {
            Some(RestorePart::Replays(from, to)) if from <= last && first <= to => CopyLook::Active,
            _ if rebuild.is_some_and(|it| last <= it.reached && Some(last) > base) => {
                CopyLook::Replayed
            }
            _ if restore.is_some_and(|it| first > it.point) || scene.has_abandoned(first) => {
                CopyLook::Unused
            }
            _ if matches!(
                holder.status,
                BackupStatus::Needs { .. } | BackupStatus::Damaged | BackupStatus::Broken
            ) =>
            {
                CopyLook::Unused
            }
            _ => CopyLook::Stored,
        }
    }

    /// A box for these records of the open chain.
    pub(super) fn copy_of(&self, zxids: &ZxidRanges, look: CopyLook, width: f32) -> CopyBox {
        let (scene, lang) = (self.scene, self.plan.lang);
        let range = zxids.first().zip(zxids.last()).unwrap_or_default();
        let newest = || {
            scene
                .chained_records(range)
                .rev()
                .take(SEARCHED)
                .filter(|_| !self.overlay.is_quiet)
        };
        let mut texts = Vec::new();
        let is_saved = scene
            .chained()
            .next()
            .is_some_and(|it| range.1 <= it.contents.snapshot_end);
        if is_saved && look != CopyLook::Active {
            texts.extend(
                [
                    lang.pick("in the snapshot", "已在快照中"),
                    lang.pick("in snapshot", "快照已有"),
                ]
                .map(str::to_owned),
            );
        } else if zxids.count() == 1 {
            let named = self.outline.story.writes.iter().zip(&scene.named_zxids);
            let named = named.filter(|(_, zxid)| **zxid == Some(range.0));
            texts.extend(named.map(|(it, _)| it.label.get(lang).to_owned()));
            texts.extend(
                self.overlay
                    .is_quiet
                    .then(|| words::hidden(lang).to_owned()),
            );
            texts.extend(newest().flat_map(|it| words::operation(it, lang)));
        } else {
            let mut mentioned = self.outline.story.mentioned_at(scene.steps).iter();
            let spoken_of =
                mentioned.find_map(|path| newest().find(|it| it.txn.body.path() == Some(path)));
            texts.extend(spoken_of.map(|it| format!("… {}", words::operation(it, lang)[0])));
            texts.push(say!(lang, "{n} records", "{n} 条记录"; n = zxids.count()));
        }
        let numbers = words::ranges(zxids, self.outline.zxids());
        CopyBox::fitting(look, (&numbers, &texts), width, &self.plan.metrics)
    }

    /// Marks the records after `after`, up to `last`, as missing.
    fn hole(&mut self, backup: &BackupFacts, (after, last): (Zxid, Zxid), place: Area) {
        let (lang, zxids) = (self.plan.lang, self.outline.zxids());
        let which = match after.epoch() == last.epoch() {
            true => words::range((after.next(), last)).english(zxids),
            false => format!("…{}", zxids.of(last)),
        };
        let texts = [
            say!(lang, "{which} missing", "缺少 {which}"; which),
            lang.pick("missing", "缺失").to_owned(),
        ];
        let hole = CopyBox::fitting(
            CopyLook::Missing,
            (&[], &texts),
            place.width,
            &self.plan.metrics,
        );
        let key = format!("vault/{}/hole", backup.name);
        self.add(None, &key, (Layer::Record, place), Shape::Copy(hole))
            .data = Some(("backup-hole", backup.name.to_string(), ""));
    }
}
