//! Follows a write that got no answer, to find how far it has come.

use zablab_sim::protocol::zab::Packet;
use zablab_sim::protocol::{ClientPacket, Decision};
use zablab_sim::world::{Cause, End, Invocation, Message, Payload};
use zablab_store::base::ClientId;

use super::Explainer;
use crate::facts::decisions;
use crate::facts::servers::log_index::LogIndex;
use crate::facts::why::{Asked, Remark};
use crate::facts::writes::{Fate, WriteId};

/// How many steps a request is followed for, after its client has given up.
const FOLLOWED_STEPS: u64 = 2_000;

impl Explainer<'_> {
    /// `None` for a read, and for a write that is committed, as its question says, or under way.
    /// Its client has given up in the step `ended`.
    pub(super) fn fate_of(self, asked: &Asked, ended: u64) -> Option<Remark> {
        let id = WriteId::request(asked.client, asked.entry);
        let sent = self.writes.invocation(id)?;
        if !sent.request.is_write() || !self.writes.world().config().protocol.has_leader() {
            return None;
        }
        let state = self.writes.state(id, &mut LogIndex::default());
        match state.fate {
            Fate::NotSent => Some(Remark::NeverSent),
            Fate::NeverProposed => self.last_leg(asked.client, sent, ended),
            Fate::Open | Fate::Dropped(_) | Fate::Lost(_) => Some(Remark::Proposed {
                zxid: state.zxid?,
                is_gone: state.fate != Fate::Open,
            }),
            Fate::OnItsWay | Fate::AtRisk | Fate::Kept => None,
        }
    }

    fn last_leg(self, client: ClientId, sent: &Invocation, ended: u64) -> Option<Remark> {
        let carries = |message: &Message| match &message.payload {
            Payload::ToServer(ClientPacket::Request { cxid, .. }) => {
                (message.from, *cxid) == (End::Client(client), sent.cxid)
            }
            Payload::Peer(Packet::Request { caller, .. }) => {
                (caller.session, caller.cxid) == (sent.session, sent.cxid)
            }
            _ => false,
        };
        let forwarding = Decision::ForwardedWrite {
            session: sent.session,
            cxid: sent.cxid,
        };
        let (mut via, mut to, mut has_arrived) = (None, sent.server?, false);
        let first = self.timeline.briefs().first_at(sent.invoked);
        let end = self.writes.world().steps().min(ended + FOLLOWED_STEPS);
        for step in self.timeline.steps(first..end) {
            has_arrived |= matches!(&step.cause, Cause::Delivered(it) if carries(it));
            if decisions(&step).any(|it| *it == forwarding) {
                (via, to, has_arrived) = (sent.server, step.before?.leader?, false);
            }
        }
        Some(Remark::NeverProposed {
            via,
            to,
            has_arrived,
        })
    }
}
