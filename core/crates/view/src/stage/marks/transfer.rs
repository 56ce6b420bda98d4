//! Draws the arrows of data that travels between a server and the vault. Files pass below the
//! disks, and a streamed tree passes above the servers, because it comes from memory.

use super::backup::backup_name;
use super::{Entrance, Layer, MarkCollector};
use crate::Lang;
use crate::stage::draw::Shape;
use crate::stage::facts::transfer::{Cargo, VaultTransfer};
use crate::stage::layout::columns::ServerColumn;
use crate::stage::layout::geometry::{Area, Track, point};
use crate::stage::layout::outline::Outline;
use crate::stage::layout::width::bold;
use crate::stage::timing::LOSS;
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
            // The arrows share their lane, so only the one nearest to the vault has a label.
            if let Some(lane) = self.transfer_lane(transfer) {
                self.transfer_arrow(transfer, column, lane, nth + 1 == legs.len());
            }
        }
    }

    /// The height at which the data crosses, or `None` if the picture has no room for it.
    fn transfer_lane(&self, transfer: &VaultTransfer) -> Option<f32> {
        let plan = self.plan;
        match matches!(transfer.cargo, Cargo::Tree | Cargo::TreeBack) {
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
        let (plan, font) = (self.plan, bold(self.plan.metrics.small));
        let (vault, is_above) = (
            self.area_of("vault").unwrap_or_default(),
            lane < plan.memory_top,
        );
        let (on_server, in_vault) = match is_above {
            true => (
                point(column.x + column.width * 0.85, plan.memory_top),
                point(self.above_vault().center().x, vault.y - 1.0),
            ),
            false => (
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
        let arrow = Shape::Arrow(track, "hue-copy");
        let mark = self.add(None, &key, (Layer::Record, Area::default()), arrow);
        (mark.entrance, mark.data) = (Entrance::Grows, Some(("transfer", id, "")));
        let (height, between) = (font.size + 7.0, in_vault.x - on_server.x);
        // Above the servers, the label keeps clear of their wires.
        let (center, room) = match is_above {
            true => (
                point(vault.center().x, lane.max(height / 2.0 + 1.0)),
                vault.width,
            ),
            false => (point(in_vault.x - between / 2.0, lane), between - 14.0),
        };
        let texts = transfer_words(transfer, self.outline, plan.lang);
        let text = font.fitting(room - 16.0, &texts);
        if has_label && !text.is_empty() {
            let place = Area::around(center, font.width(&text) + 16.0, height);
            let key = format!("transfer/label{}", self.scene.steps);
            let pill = Shape::Pill(text, "hue-copy");
            let mark = self.add(None, &key, (Layer::Words, place), pill);
            (mark.delay, mark.is_optional) = (LOSS / 2.0, true);
        }
    }
}
