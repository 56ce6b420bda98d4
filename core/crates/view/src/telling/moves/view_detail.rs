//! How much each view that draws the servers tells. A lesson's focus decides for its own chapters.

/// What a view needs of its moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ViewDetail {
    /// Whether calls and replies keep their real order across all clients, also in a lesson.
    pub(super) keeps_order_of_clients: bool,
}

impl ViewDetail {
    pub(crate) const SERVERS: Self = Self {
        keeps_order_of_clients: false,
    };

    /// A reader judges from the chart which request had returned before another began.
    pub(crate) const MESSAGES: Self = Self {
        keeps_order_of_clients: true,
    };
}
