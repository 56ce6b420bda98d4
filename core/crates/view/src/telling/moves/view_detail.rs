//! How finely each view that draws the servers tells a run. A lesson's focus decides for its own
//! chapters instead, and `client_side` makes the moves of the client's view.

use zablab_store::base::ServerId;

/// One view's column in the table of what gets a move.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ViewDetail {
    pub(super) catch_ups: CatchUpDetail,
    pub(super) disk_work: DiskWorkDetail,
    /// Whether calls and replies keep their real order across all clients, also in a lesson.
    pub(super) keeps_order_of_clients: bool,
    /// The server whose disk is the subject. A write, an election and a catch-up are then one move
    /// each, also in a lesson, and the progress of this server's snapshots gets moves.
    pub(super) disk_of: Option<ServerId>,
}

/// What gets a move between an election and the serving of clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CatchUpDetail {
    EachPhase,
    EachMessage,
}

/// What gets a move in a restart, a snapshot, a backup or the replay of a backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DiskWorkDetail {
    EachPhase,
    OneMove,
}

impl ViewDetail {
    pub(crate) const SERVERS: Self = Self {
        catch_ups: CatchUpDetail::EachPhase,
        disk_work: DiskWorkDetail::EachPhase,
        keeps_order_of_clients: false,
        disk_of: None,
    };

    /// A reader judges from the chart which request had returned before another began.
    pub(crate) const MESSAGES: Self = Self {
        catch_ups: CatchUpDetail::EachMessage,
        disk_work: DiskWorkDetail::OneMove,
        keeps_order_of_clients: true,
        disk_of: None,
    };

    pub(crate) const fn storage(server: ServerId) -> Self {
        Self {
            disk_of: Some(server),
            ..Self::SERVERS
        }
    }
}
