//! Draws the data that travels between a server and the vault. Files pass below the disks, and a
//! streamed tree passes above the servers, because it comes from memory.
//!
//! The copies are seen only on their way. An arrow with a label and frames around the originals
//! stay, so that a still picture tells the same.

use super::backup::backup_name;
use super::vault_records::snapshot_key;
use super::{Entrance, Layer, MarkCollector};
use crate::Lang;
use crate::facts::servers::files::SnapshotFile;
use crate::facts::servers::ranges::ZxidRanges;
use crate::stage::draw::{CopyBox, CopyLook, Shape};
use crate::stage::facts::transfer::{Cargo, VaultTransfer};
use crate::stage::facts::znodes;
use crate::stage::layout::columns::ServerColumn;
use crate::stage::layout::geometry::{Area, Point, Track, area, point, within};
use crate::stage::layout::outline::Outline;
use crate::stage::layout::vault::VaultColumns;
use crate::stage::layout::width::bold;
use crate::stage::words;

/// The label of a transfer in several forms, longest first.
pub(crate) fn transfer_words(
    transfer: &VaultTransfer,
    outline: &Outline,
    lang: Lang,
) -> Vec<String> {
    let (snapshot, log) = (lang.pick("snapshot", "快照"), lang.pick("log", "日志"));
    let name = backup_name(&transfer.backup, &outline.story, lang);
    let texts = match &transfer.cargo {
        Cargo::File(file) if transfer.records.count() > 0 => {
            let records = words::ranges(&transfer.records, outline.zxids()).swap_remove(0);
            let long = match transfer.has_snapshot {
                true => format!("{snapshot} + {records}"),
                false => {
                    say!(lang, "{records} from {file}", "{file} 中的 {records}"; records, file)
                }
            };
            return vec![long, records];
        }
        Cargo::File(file) => [&**file, if transfer.has_snapshot { snapshot } else { log }],
        Cargo::AllFiles => [
            lang.pick("all files", "全部文件"),
            lang.pick("files", "文件"),
        ],
        Cargo::Tree => [lang.pick("tree from memory", "内存中的数据树"), snapshot],
        Cargo::TreeBack | Cargo::FilesBack => [&*name, lang.pick("backup", "备份")],
        Cargo::Restored => [
            lang.pick("new snapshot and epoch", "新的快照和 epoch"),
            lang.pick("new files", "新文件"),
        ],
    };
    texts.map(str::to_owned).into()
}

/// A snapshot or a row of records, with its places on the server and in the vault.
struct Parcel {
    copy: CopyBox,
    on_server: Point,
    in_vault: Point,
    /// The box on the server's disk, if it is drawn.
    original: Option<Area>,
    /// The start of the keys of the marks that the parcel becomes in the vault.
    key: String,
}

const fn is_streamed(transfer: &VaultTransfer) -> bool {
    matches!(transfer.cargo, Cargo::Tree | Cargo::TreeBack)
}

impl MarkCollector<'_> {
    pub(super) fn transfers(&mut self) {
        let mut legs: Vec<(&ServerColumn, &VaultTransfer)> = Vec::new();
        for column in &self.columns.servers {
            let own = self
                .scene
                .transfers
                .iter()
                .find(|it| it.server == column.id);
            legs.extend(own.map(|it| (column, it)));
        }
        for (nth, (column, transfer)) in legs.iter().enumerate() {
            let lane = self.transfer_lane(transfer);
            // The arrows share their lane, so only the one nearest to the vault has a label.
            if let Some(lane) = lane {
                self.transfer_arrow(transfer, column, lane, nth + 1 == legs.len());
            }
            let mut parcels = Vec::from_iter(self.snapshot_parcel(transfer, column));
            parcels.extend(self.record_parcels(transfer, column));
            let last = parcels.len().saturating_sub(1).max(1);
            for (at, parcel) in parcels.into_iter().enumerate() {
                self.send(parcel, transfer, lane, at as f32 / last as f32);
            }
        }
    }

    /// Adds a copy that is seen only while it follows `track`.
    pub(super) fn carry(&mut self, copy: CopyBox, track: Track, turn: f32) {
        let m = self.plan.metrics;
        let place = Area::around(track.at(0.0), copy.width(&m), m.small + 7.0);
        let key = format!("copy{}", self.marks.len());
        self.add(None, &key, (Layer::Top, place), Shape::Copy(copy))
            .entrance = Entrance::Carried(track, turn);
    }

    /// The height at which the data crosses, or `None` if the picture has no room for it.
    fn transfer_lane(&self, transfer: &VaultTransfer) -> Option<f32> {
        let plan = self.plan;
        match is_streamed(transfer) {
            true if !plan.has_network() => Some(plan.network_top()),
            true => Some(plan.lane_y(0) + 5.0),
            false => (plan.has_footer && self.overlay.bracket.is_none()).then(|| plan.footer_y()),
        }
    }

    fn transfer_arrow(
        &mut self,
        transfer: &VaultTransfer,
        column: &ServerColumn,
        lane: f32,
        has_label: bool,
    ) {
        let (plan, vault) = (self.plan, VaultColumns::of(self.plan).whole);
        let (on_server, in_vault) = match transfer.cargo {
            _ if lane < plan.memory_top => (
                point(column.x + column.width * 0.85, plan.memory_top),
                point(self.above_vault().center().x, vault.y - 1.0),
            ),
            Cargo::Restored => (
                point(column.middle(), plan.foot + 1.0),
                point(
                    vault.x - plan.metrics.gap * 0.4,
                    self.above_vault().center().y,
                ),
            ),
            _ => (
                point(column.middle(), plan.foot + 1.0),
                point(vault.center().x, vault.bottom() + 1.0),
            ),
        };
        let track = match transfer.is_back() {
            true => Track::along(in_vault, lane, on_server),
            false => Track::along(on_server, lane, in_vault),
        };
        let (key, id) = (
            format!("transfer/{}", transfer.server),
            format!("{}/{}", transfer.backup, transfer.server),
        );
        self.add(
            None,
            &key,
            (Layer::Record, Area::default()),
            Shape::Arrow(track, "hue-copy"),
        )
        .data = Some(("transfer", id, ""));
        if let Some(file) = self.area_of("rebuild/snapshot")
            && transfer.cargo == Cargo::Restored
            && has_label
        {
            let stem = area(in_vault.x, in_vault.y, file.x - in_vault.x, 0.0);
            self.add(
                None,
                "transfer/stem",
                (Layer::Record, stem),
                Shape::Line("pen hue-copy"),
            );
        }
        let (font, between) = (bold(plan.metrics.small), in_vault.x - on_server.x);
        let (center, room) = match () {
            () if lane < plan.memory_top => (self.above_vault().center(), self.above_vault().width),
            () if transfer.cargo == Cargo::Restored => (point(vault.center().x, lane), vault.width),
            () => (point(in_vault.x - between / 2.0, lane), between - 14.0),
        };
        let text = font.fitting(
            room - 16.0,
            &transfer_words(transfer, self.outline, plan.lang),
        );
        if has_label && !text.is_empty() {
            let mut place = Area::around(center, font.width(&text) + 16.0, font.size + 7.0);
            if transfer.cargo == Cargo::Restored {
                place.x = vault.x + 2.0;
            }
            let mark = self.add(
                None,
                &format!("transfer/label{}", self.scene.steps),
                (Layer::Words, place),
                Shape::Pill(text, "hue-copy"),
            );
            (mark.entrance, mark.is_optional) = (Entrance::Delivered(1.0), true);
        }
    }

    fn snapshot_parcel(&self, transfer: &VaultTransfer, column: &ServerColumn) -> Option<Parcel> {
        let (plan, id) = (self.plan, column.id);
        let base = self
            .scene
            .chained()
            .next()
            .filter(|_| transfer.has_snapshot)?;
        let (file, key, own) = match transfer.cargo {
            Cargo::Restored => (
                &self.scene.restore.as_ref()?.output.as_ref()?.0,
                "rebuild/snapshot".to_owned(),
                format!("{id}/staged"),
            ),
            _ => {
                let file = base.contents.snapshot.as_ref()?;
                let own = match is_streamed(transfer) {
                    true => format!("{id}/memory"),
                    false => format!("{id}/snapshot{}", file.zxid),
                };
                (file, snapshot_key(base), own)
            }
        };
        let original = self.area_of(&own);
        let or_lowest =
            |place: Option<Area>, x: f32| place.unwrap_or(plan.in_rows((0, 0), x, 0.0)).center();
        Some(Parcel {
            copy: self.snapshot_copy(file),
            on_server: or_lowest(original, column.middle()),
            in_vault: or_lowest(self.area_of(&key), plan.side_middle()),
            original: original.filter(|_| !is_streamed(transfer)),
            key,
        })
    }

    /// Copies for several servers travel close together, and have no room for values.
    fn snapshot_copy(&self, file: &SnapshotFile) -> CopyBox {
        let tree = file
            .tree
            .as_ref()
            .filter(|_| !self.overlay.is_quiet && self.scene.transfers.len() == 1);
        let znodes = znodes::in_snapshot(tree, &self.scene.paths).into_iter();
        let values: Vec<String> = znodes.map(|it| self.znode_texts(&it)[0].clone()).collect();
        let some = (1..values.len())
            .rev()
            .map(|it| format!("{} …", values[..it].join("  ")));
        let texts: Vec<String> = [values.join("  ")].into_iter().chain(some).collect();
        let titles = words::snapshot(file, self.outline.zxids(), self.plan.lang);
        CopyBox::fitting(
            CopyLook::Active,
            (&titles, &texts),
            within(self.plan.width * 0.3, 120.0, 300.0),
            &self.plan.metrics,
        )
    }

    fn record_parcels(&self, transfer: &VaultTransfer, column: &ServerColumn) -> Vec<Parcel> {
        let (plan, vault) = (self.plan, VaultColumns::of(self.plan));
        let mut records = transfer.records.clone();
        if transfer.cargo == Cargo::FilesBack {
            let used = self
                .scene
                .chained()
                .rev()
                .skip_while(|it| it.name != transfer.backup);
            used.flat_map(|it| it.contents.zxids.all())
                .for_each(|it| records.add(*it));
        }
        let (x, width) = if vault.is_open {
            vault.records
        } else {
            vault.inner
        };
        let own = format!("{}/record/", column.id);
        let parcel = |(row, zxids): (usize, ZxidRanges)| {
            let place = plan.in_rows((row, row), x, width);
            let original = self
                .marks
                .iter()
                .find(|it| it.key.starts_with(&own) && it.area.y == place.y)
                .map(|it| it.area);
            Parcel {
                copy: self.copy_of(&zxids, CopyLook::Active, width.max(120.0)),
                on_server: original.map_or(point(column.middle(), place.center().y), Area::center),
                in_vault: place.center(),
                original,
                key: format!(
                    "vault/{}/record/{}",
                    transfer.backup,
                    zxids.last().unwrap_or_default().on_page()
                ),
            }
        };
        self.rows.split(&records).into_iter().map(parcel).collect()
    }

    fn send(&mut self, parcel: Parcel, transfer: &VaultTransfer, lane: Option<f32>, turn: f32) {
        let Parcel {
            copy,
            on_server,
            in_vault,
            original,
            key,
        } = parcel;
        let lane = lane.unwrap_or(on_server.y);
        for mark in &mut self.marks {
            let is_delivered = match transfer.is_back() {
                true => Some(mark.area) == original,
                false => mark
                    .key
                    .strip_prefix(&key)
                    .is_some_and(|rest| rest.is_empty() || rest.starts_with('/')),
            };
            if is_delivered {
                mark.entrance = Entrance::Delivered(turn);
            }
        }
        if transfer.is_back() {
            return self.carry(copy, Track::along(in_vault, lane, on_server), turn);
        }
        if let Some(original) = original {
            self.add(
                None,
                &format!("original/{key}"),
                (Layer::Words, original),
                Shape::Frame("original"),
            );
        }
        self.carry(copy, Track::along(on_server, lane, in_vault), turn);
    }
}
