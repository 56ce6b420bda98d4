//! Decides which watches a request sets, or sets again.

use zablab_store::model::{ErrorCode, Request};

/// Whether a request with this outcome has set its watch, or `None` if it asks for none. Of the
/// reads, only `exists` can watch a znode that is missing.
pub const fn sets_watch(request: &Request, outcome: ErrorCode) -> Option<bool> {
    match request {
        Request::Exists { watch: true, .. } => {
            Some(matches!(outcome, ErrorCode::Ok | ErrorCode::NoNode))
        }
        Request::GetData { watch: true, .. }
        | Request::GetChildren { watch: true, .. }
        | Request::AddWatch { .. } => Some(matches!(outcome, ErrorCode::Ok)),
        _ => None,
    }
}

/// The watches that a client brings to a new connection. The server compares only the one-time
/// ones with its tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RenewedWatches {
    OneTime,
    Persistent,
    Both,
}

impl RenewedWatches {
    pub(crate) fn of(request: &Request) -> Option<Self> {
        let Request::SetWatches { watches, .. } = request else {
            return None;
        };
        Some(match watches.persistent.len() + watches.recursive.len() {
            0 => Self::OneTime,
            all if all == watches.len() => Self::Persistent,
            _ => Self::Both,
        })
    }
}
