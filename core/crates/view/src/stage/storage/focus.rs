//! What the reader has chosen to look at in the storage view, and the controls that change it.

use crate::panels::inspect::Operation;
use crate::stage::{Area, Pressable};
use crate::telling::moves::{MoveEvent, MoveTopic};
use zablab_store::base::ServerId;
use zablab_store::model::Zxid;
use zablab_store::storage::FileName;

/// The reader's choices in one picture. None of them changes the run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StorageFocus {
    /// Where a trial replay stops, or `None` without one.
    pub(super) head: Option<Zxid>,
    /// Where the head stood before it was dragged. The records around that place stay unfolded,
    /// so that the axis does not move under the pointer.
    pub(super) dragged_from: Option<Option<Zxid>>,
    /// Whether there is no present tree to go back to, as for a directory that was dropped.
    pub(super) keeps_trial: bool,
    /// `None` lets recovery choose.
    pub(super) source: Option<ReplaySource>,
    /// `None` leaves the choice to the chapter.
    pub(super) upper: Option<UpperBox>,
    /// The path that the reader looks for.
    pub(super) path: String,
    /// How many znodes the reader has paged past.
    pub(super) skipped: usize,
}

/// Where a replay begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ReplaySource {
    Snapshot(FileName),
    Backup(std::sync::Arc<str>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum UpperBox {
    Tree,
    Clock,
    Bytes(FileName, PartOfFile),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum PartOfFile {
    /// The part that begins at this offset.
    At(u64),
    /// The part with the byte at this offset, whose bits are offered.
    Byte(u64),
    Znode(std::sync::Arc<str>),
}

/// The parts of a storage picture that a front end makes pressable. Areas are in its units.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StorageControls {
    pub buttons: Vec<StorageButton>,
    /// What has a menu, as in the other views.
    pub(crate) menus: Vec<Pressable>,
    /// `None` if the head is locked or has nowhere to go.
    pub head: Option<ReplayHead>,
    /// The place for a field in which the reader looks for a path.
    pub search: Option<Area>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StorageButton {
    /// The values of `data-kind` and `data-id`. Together they are unique in a picture.
    pub kind: &'static str,
    pub id: String,
    /// The name for a screen reader. It is empty for a shortcut that only a pointer needs.
    pub name: String,
    pub area: Area,
    pub press: StoragePress,
}

#[derive(Clone, Debug, PartialEq)]
pub enum StoragePress {
    Focus(StorageFocus),
    Tab(ServerId),
    Act(Operation),
}

/// The head as a slider.
#[derive(Clone, Debug, PartialEq)]
pub struct ReplayHead {
    pub handle: Area,
    /// The head's position among the places at which it can stop, and the last such position.
    pub position: (u64, u64),
    /// Where the head is and what its last step has changed, for a screen reader.
    pub said: String,
    pub(super) focus: StorageFocus,
    /// Where each key leads, in the order of [`HeadKey`].
    pub(super) by_key: [Zxid; 6],
    /// Ascending stretches of the axis: their left and right end, and their first and last zxid.
    pub(super) stretches: Vec<((f32, f32), (Zxid, Zxid))>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HeadKey {
    Back,
    Forward,
    EarlierFile,
    LaterFile,
    Start,
    End,
}

impl ReplayHead {
    pub fn after_key(&self, key: HeadKey) -> StorageFocus {
        self.focus.with_head(self.by_key[key as usize])
    }

    /// The reader has let go of the head.
    pub fn released(&self) -> StorageFocus {
        StorageFocus {
            dragged_from: None,
            ..self.focus.clone()
        }
    }

    /// The head is being dragged, and has come to this x.
    pub fn dragged_to(&self, x: f32) -> StorageFocus {
        let nearest = |&((left, right), (first, last)): &((f32, f32), (Zxid, Zxid))| {
            let share = ((x - left) / (right - left).max(0.01)).clamp(0.0, 1.0);
            let steps = (f64::from(share) * (last.0 - first.0) as f64).round() as i64;
            (
                (x - x.min(right).max(left)).abs() as u32,
                Zxid(first.0 + steps),
            )
        };
        let found = self.stretches.iter().map(nearest).min_by_key(|it| it.0);
        StorageFocus {
            dragged_from: self.focus.dragged_from.or(Some(self.focus.head)),
            ..self.focus.with_head(found.map_or(Zxid::ZERO, |it| it.1))
        }
    }
}

impl StorageFocus {
    pub(super) fn with_head(&self, head: Zxid) -> Self {
        Self {
            head: Some(head),
            keeps_trial: self.keeps_trial,
            source: self.source.clone(),
            upper: Some(UpperBox::Tree),
            path: self.path.clone(),
            ..Self::default()
        }
    }

    pub(super) fn showing(&self, upper: UpperBox) -> Self {
        Self {
            upper: Some(upper),
            ..self.clone()
        }
    }

    /// What is left of these choices in the next move. Bytes stay open to show what a flip did.
    #[must_use]
    pub fn after(&self, topic: &MoveTopic) -> Self {
        let is_of_files = topic
            .events
            .iter()
            .all(|it| matches!(it, MoveEvent::Disk | MoveEvent::Wait));
        let stays =
            |it: &UpperBox| is_of_files && matches!(it, UpperBox::Bytes(_, PartOfFile::Byte(_)));
        Self {
            upper: self.upper.clone().filter(stays),
            ..Self::default()
        }
    }

    /// What Escape leads to: from bytes or the clock to the tree, and from a trial to the present.
    pub fn closed(&self) -> Option<Self> {
        match &self.upper {
            Some(UpperBox::Clock | UpperBox::Bytes(..)) => Some(self.showing(UpperBox::Tree)),
            _ => (self.head.is_some() && !self.keeps_trial).then(Self::default),
        }
    }
}
