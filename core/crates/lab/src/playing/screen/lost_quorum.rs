//! Decides how much the server table may say of a leader that has lost its quorum.

use zablab_view::frame::{Frame, Phase, Role, ServerRow};

/// How a row with [`ServerRow::claims`] is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LostQuorum {
    /// It looks like any leader, because the loss could give away the answer to an open question.
    Hidden,
    /// It only claims to lead. Two leaders on the screen would otherwise look equally valid.
    Marked,
    /// It claims to lead, and the reason is given.
    Explained,
}

impl LostQuorum {
    /// `is_asking` is [`crate::Lab::is_asking`]. `frame` may be that of the run beside the lab's.
    pub fn shown_in(frame: &Frame, is_asking: bool) -> Self {
        let leads = |row: &&ServerRow| {
            (row.role, row.phase) == (Some(Role::Leading), Some(Phase::Broadcast))
        };
        match frame.servers.iter().filter(leads).count() {
            _ if !is_asking => Self::Explained,
            2.. => Self::Marked,
            _ => Self::Hidden,
        }
    }
}
