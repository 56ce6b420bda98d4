//! What the record says in answer to a question about a session, a znode, a refusal or a watch.

use zablab_store::base::{ClientId, ServerId};
use zablab_store::model::ErrorCode;

use super::last_write::LastWrite;
use super::refusal::Refusal;
use super::session_end::{Claim, SessionEnd};
use super::watches::WatchGap;

/// Each of these gives both sentences of its answer, so that answer has no hindrances.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientFact {
    SessionEnded(SessionEnd),
    ClaimLost(LostClaim),
    Written(ErrorCode, LastWrite),
    /// No transaction of the run is about this missing znode.
    NeverCreated(String),
    /// A reconfig was refused while these servers were with the leader.
    Reconfig(ErrorCode, Vec<ServerId>),
    Refused(Refusal),
    Watch(WatchGap),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostClaim {
    pub client: ClientId,
    pub claim: Claim,
    /// `None` if the claim was lost while the session went on.
    pub end: Option<SessionEnd>,
    pub successor: Option<ClientId>,
    /// Whether the recipe still believes that it has the claim.
    pub is_unaware: bool,
}
