//! What the record says in answer to a question about a session, a znode, a refusal or a watch.

use zablab_store::base::{ClientId, ServerId};
use zablab_store::model::ErrorCode;

use super::counting::Electorate;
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
    /// The list is given if the reconfig was refused for its lack of a quorum.
    Reconfig(ErrorCode, Option<NewList>),
    Refused(Refusal),
    Watch(WatchGap),
}

/// The member list that a reconfig has asked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewList {
    pub of: Electorate,
    /// Those of its voters that the leader could count.
    pub present: Vec<ServerId>,
    /// Those that were with the leader, but not as voters.
    pub observing: Vec<ServerId>,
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
