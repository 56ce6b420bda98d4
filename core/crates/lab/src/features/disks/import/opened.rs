//! Shows an imported disk in the storage view, without starting a server or touching the run.

use std::sync::Arc;

use zablab_sim::history::Timeline;
use zablab_store::base::ServerId;
use zablab_view::stage::{Layouts, Overlay, Presentation, Shot, Stage, StageLayout, Story};
use zablab_view::writes::Notes;

use super::Imports;
use super::adopt::ensemble;

/// The imported disk that the reader looks at.
#[derive(Clone, Debug, PartialEq)]
pub struct OpenedDisk {
    /// Its index in [`super::ImportView::disks`]. The disk with index 0 has the tab of S1.
    pub index: usize,
    pub shot: Arc<Shot>,
}

impl Imports {
    pub(crate) fn opened(&self) -> Option<OpenedDisk> {
        self.opened.clone()
    }

    /// Opens the disk with this index, or closes the open one.
    pub(crate) fn open(&mut self, index: Option<usize>) {
        self.opened = index.and_then(|index| self.picture(index));
    }

    /// Only this disk's log is replayed. The files of all disks are read once, for the tabs.
    fn picture(&mut self, index: usize) -> Option<OpenedDisk> {
        let shown = self.shown.as_ref().filter(|it| index < it.disks.len())?;
        let layout = StageLayout::Storage(Some(ServerId(index as u8 + 1)));
        let still = self.still.get_or_insert_with(|| {
            let disks = self.disks.iter();
            let mut config = ensemble(disks.len(), shown.profile);
            config.stopped = config.machines().collect();
            let timeline = Timeline::of_disks(Arc::new(config), disks.map(|it| &*it.image));
            let story = Story {
                layouts: Layouts {
                    rest: layout,
                    ..Layouts::default()
                },
                ..Story::default()
            };
            let stage = Stage::of(&timeline, &Notes::default(), 0..0, &[], story);
            stage.still(0, Overlay::default())
        });
        let shot = still.clone().presented(Presentation {
            layout,
            ..Presentation::default()
        });
        let shot = Arc::new(shot.replayed_to_end());
        Some(OpenedDisk { index, shot })
    }
}
