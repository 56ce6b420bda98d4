//! Finds writes that no server has but that a message may still deliver.
//!
//! A message outlives its sender, a cut link only delays it, and a paused process reads it when it
//! resumes. So a write does not count as gone while any such message carries it.

use std::sync::Arc;

use super::Writes;
use super::fate::Fate;
use super::id::WriteId;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::packet::{Caller, Packet};
use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::protocol::{ClientPacket, Protocol};
use zablab_sim::world::{
    Cause, Command, End, Message, Outcome, Payload, RequestOutcome, Step, World,
};
use zablab_store::model::Record;

/// The messages sent to paused servers. They are tracked here because the world no longer lists
/// them once they have arrived.
#[derive(Clone, Debug, Default)]
pub(super) struct UnreadMessages(Vec<WaitingMessage>);

#[derive(Clone, Debug)]
struct WaitingMessage {
    message: Arc<Message>,
    since: u64,
    until: Option<u64>,
}

impl UnreadMessages {
    pub(super) fn note(&mut self, step: &Step, world: &World) {
        let at = step.id.0 + 1;
        let is_paused = |end: End| matches!(end, End::Server(id) if world.host(id).paused);
        for waiting in self.0.iter_mut().filter(|it| it.until.is_none()) {
            let is_lost =
                |it: &Outcome| matches!(it, Outcome::Lost(it) if it.id == waiting.message.id);
            if !is_paused(waiting.message.to) || step.outcomes.iter().any(is_lost) {
                waiting.until = Some(at);
            }
        }
        let pauses = matches!(&step.cause, Cause::Command(it) if matches!(**it, Command::Pause(_)));
        let flying = pauses.then(|| world.in_flight()).into_iter().flatten();
        let sent = step.outcomes.iter().filter_map(|outcome| match outcome {
            Outcome::Sent(message) => Some(message),
            _ => None,
        });
        let waiting = flying.chain(sent).filter(|it| is_paused(it.to));
        self.0.extend(waiting.map(|message| WaitingMessage {
            message: Arc::clone(message),
            since: at,
            until: None,
        }));
    }

    pub(super) fn before(&self, steps: u64) -> Self {
        let mut kept = self.clone();
        kept.0.retain(|it| it.since <= steps);
        for waiting in &mut kept.0 {
            waiting.until.take_if(|until| *until > steps);
        }
        kept
    }

    fn at(&self, steps: u64) -> impl Iterator<Item = &Arc<Message>> {
        let known = self.0.iter().take_while(move |it| it.since <= steps);
        let open = known.filter(move |it| it.until.is_none_or(|until| steps < until));
        open.map(|it| &it.message)
    }
}

impl Writes<'_> {
    /// What became of a request that has not been turned into a transaction.
    pub(super) fn before_proposal(&self, id: WriteId) -> Fate {
        let asked = self.invocation(id).filter(|asked| asked.server.is_some());
        let (WriteId::Request { client, .. }, Some(asked)) = (id, asked) else {
            return Fate::NotSent;
        };
        let is_it = |caller: &Caller| (caller.session, caller.cxid) == (asked.session, asked.cxid);
        let is_carried = self.messages().any(|message| match &message.payload {
            Payload::ToServer(ClientPacket::Request { cxid, .. }) => {
                message.from == End::Client(client) && *cxid == asked.cxid
            }
            Payload::Peer(Packet::Request { caller, .. }) => is_it(caller),
            Payload::Peer(Packet::Stamped(write)) => is_it(&write.caller),
            _ => false,
        });
        let waits_for_its_turn = self.world.config().protocol == Protocol::ByTimestamp
            && !matches!(asked.outcome, RequestOutcome::Told { .. })
            && self.peers().any(Peer::has_more_to_tell);
        match is_carried || waits_for_its_turn {
            true => Fate::OnItsWay,
            false => Fate::NeverProposed,
        }
    }

    /// Whether a message still carries this request, which no leader has proposed.
    pub(crate) fn is_under_way(&self, id: WriteId) -> bool {
        self.record(id).is_none() && self.before_proposal(id) == Fate::OnItsWay
    }

    /// Whether a client has sent this write, and it was lost before any leader proposed it.
    pub(crate) fn is_never_proposed(&self, id: WriteId) -> bool {
        self.has_leader()
            && self.invocation(id).is_some_and(|it| it.request.is_write())
            && self.record(id).is_none()
            && self.before_proposal(id) == Fate::NeverProposed
    }

    /// Whether a proposal of this record is still in flight. That includes a proposal that waits unread in the socket of a
    /// follower that is blocked on its disk.
    pub(super) fn is_being_proposed(&self, record: &Record) -> bool {
        let carries = |packet: &Packet| matches!(packet, Packet::Proposal(it) | Packet::Inform(it, _) if it.hash == record.hash);
        let is_in_socket = |peer: &Peer| matches!(peer.part(), RoleState::Learning(it) if it.stalled.iter().any(carries));
        let mut messages = self.messages();
        messages.any(|it| matches!(&it.payload, Payload::Peer(packet) if carries(packet)))
            || self.peers().any(is_in_socket)
    }

    fn messages(&self) -> impl Iterator<Item = &Arc<Message>> {
        let on_wires = self.world.in_flight().chain(self.world.held_back());
        on_wires.chain(self.notes.unread().at(self.steps()))
    }
}
