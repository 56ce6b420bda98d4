//! The highlighted part of the space-time diagram: the causes and effects of a step, or all the steps of one write.

use zablab_view::frame::EndView;
use zablab_view::space_time::{Arrow, Column, ConeView, DiskSpan, DiskWork, Life};

/// The part of the diagram that stays bright while the rest is dimmed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum DiagramFocus {
    Cone(ConeView),
    Life(Life),
}

impl DiagramFocus {
    /// Whether the event of this column is highlighted.
    pub(super) fn has(&self, column: &Column) -> bool {
        match self {
            Self::Cone(cone) => {
                column.step == cone.of || column.who.is_some_and(|who| cone.has(who, column.at))
            }
            Self::Life(life) => life.has(column.step),
        }
    }

    /// Whether this message is highlighted.
    pub(super) fn has_arrow(&self, arrow: &Arrow) -> bool {
        match self {
            Self::Cone(cone) => cone.has_arrow(arrow),
            Self::Life(life) => life.has_arrow(arrow),
        }
    }

    /// Whether this disk operation is highlighted.
    pub(super) fn has_disk(&self, disk: &DiskSpan) -> bool {
        match (self, &disk.work) {
            (Self::Cone(cone), _) => cone.has(EndView::Server(disk.server), disk.to),
            (Self::Life(life), DiskWork::Written { first, last, .. }) => {
                (*first..=*last).contains(&life.zxid)
            }
            (Self::Life(_), DiskWork::Snapshot(_)) => false,
        }
    }
}
