//! The references that the inspector panel cites for a protocol decision: a Java method of ZooKeeper, and a part of the Zab
//! paper.
//!
//! Each decision's row in `caption/decision.rs` has its source. Names are those of release 3.9.
//! The paper is *Zab: High-performance broadcast for
//! primary-backup systems* (Junqueira, Reed, Serafini; DSN 2011).

pub use super::decision::source as of_decision;
use zablab_store::base::Text;

/// A reference to the paper or to ZooKeeper's source code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Citation {
    /// A Java method such as `Leader.tryToCommit`, or `None` for a fix of ZabLab's own that no ZooKeeper release has.
    pub code: Option<&'static str>,
    /// The part of the paper.
    pub paper: Option<Paper>,
}

/// A part of the Zab paper (DSN 2011).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Paper {
    /// The "leader oracle": the election of a prospective leader, for which the paper gives no algorithm.
    Oracle,
    /// Phase 1.
    Discovery,
    /// Phase 2.
    Synchronization,
    /// Phase 3.
    Broadcast,
}

impl Paper {
    /// The citation to show.
    pub fn text(self) -> Text {
        let text = match self {
            Self::Oracle => text!("leader oracle", "Leader 选举"),
            Self::Discovery => text!("phase 1, discovery", "阶段 1：发现"),
            Self::Synchronization => text!("phase 2, synchronisation", "阶段 2：同步"),
            Self::Broadcast => text!("phase 3, broadcast", "阶段 3：广播"),
        };
        text!("Zab (DSN 2011), {new}", "Zab（DSN 2011），{new}"; new = text)
    }
}

impl Citation {
    /// A source in the code only, without a part of the paper.
    pub(crate) const fn code(code: &'static str) -> Self {
        Self {
            code: Some(code),
            paper: None,
        }
    }

    /// The source for a fix of ZabLab's own, which no ZooKeeper release has.
    pub(crate) const OURS: Self = Self {
        code: None,
        paper: None,
    };

    /// The text shown instead of a Java method, for behaviour that no ZooKeeper release has.
    pub fn ours() -> Text {
        text!(
            "a correction of this project that no release has",
            "ZabLab 的修正，任何发行版都没有"
        )
    }

    pub(crate) const fn of_phase(code: &'static str, paper: Paper) -> Self {
        Self {
            code: Some(code),
            paper: Some(paper),
        }
    }
}
