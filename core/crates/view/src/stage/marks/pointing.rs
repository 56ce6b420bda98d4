//! Highlights the servers, clients, files and backups that a chapter of a lesson refers to.

use super::{Layer, Mark, MarkCollector};
use crate::stage::draw::Shape;
use crate::stage::layout::geometry::{Area, area};
use crate::stage::targets::around_both;
use zablab_store::storage::snapshot;

impl MarkCollector<'_> {
    /// What stands for a file such as `S1/log.100000001`: the whole log, the epochs, or a snapshot.
    fn area_of_file(&self, word: &str) -> Option<Area> {
        let (id, name) = word.split_once('/')?;
        let (id, name) = (id.to_ascii_uppercase(), name.to_ascii_lowercase());
        if name.starts_with("log.") {
            let key = format!("{id}/record/");
            let records = self.marks.iter().filter(|it| it.key.starts_with(&key));
            let on_disk = records
                .map(|it| it.area)
                .filter(|it| it.y > self.plan.disk_top);
            return on_disk.reduce(around_both);
        }
        self.area_of(&match name.ends_with("epoch") {
            true => format!("{id}/epochs"),
            false => format!("{id}/snapshot{}", snapshot::zxid_of(&name)),
        })
    }

    pub(super) fn point_at(&mut self, words: &[String], with_servers: bool) {
        let reach = self.plan.metrics.either(5.0, 4.0);
        for word in words {
            let is_meant = |it: &&Mark| match &it.data {
                Some(("server", id, _)) => id == word && with_servers,
                Some(("client" | "backup", id, _)) => id == word,
                _ => false,
            };
            let name = format!("pointed/{word}");
            let meant = self.marks.iter().rfind(is_meant);
            let place = meant.map(|it| it.area).or_else(|| self.area_of_file(word));
            let Some(place) = place.filter(|_| self.area_of(&name).is_none()) else {
                continue;
            };
            // Backups are too close together for a highlight behind them, so they get a frame.
            let is_card = meant.is_some_and(|it| matches!(it.shape, Shape::Card(_)));
            let (layer, reach, shape) = match is_card {
                true => (Layer::Record, 0.0, Shape::Frame("bracket")),
                false => (Layer::Highlight, reach, Shape::Highlight),
            };
            // Clip the highlight to the picture, because a client may be drawn at the very edge.
            let whole = place.inset(-reach, -reach);
            let (left, right) = (whole.x.max(0.5), whole.right().min(self.plan.width - 0.5));
            let around = (layer, area(left, whole.y, right - left, whole.height));
            self.add(None, &name, around, shape).data = Some(("pointed", word.clone(), ""));
        }
    }
}
