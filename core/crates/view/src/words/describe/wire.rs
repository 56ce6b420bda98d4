//! The shape and label with which a message in flight is drawn.

use serde::Serialize;

use zablab_sim::protocol::zab::packet::Packet;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::protocol::{ClientPacket, ServerPacket};
use zablab_sim::world::client::PING_XID;
use zablab_sim::world::{End, Message, Payload, World};
use zablab_store::base::Text;
use zablab_store::model::{Zx, Zxid};

use crate::words::names::wire_name;

/// The symbol that is drawn for a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Glyph {
    Proposal,
    Ack,
    Commit,
    Inform,
    /// A vote in a leader election, which ZooKeeper calls a notification.
    Vote,
    /// FOLLOWERINFO, OBSERVERINFO, LEADERINFO or ACKEPOCH.
    Epoch,
    NewLeader,
    UpToDate,
    Diff,
    Trunc,
    Snap,
    /// A request, sent by a client or forwarded by a server. Protocols without a leader also use it for the writes that
    /// servers pass to each other.
    Request,
    Reply,
    /// A PING or its answer. It is also used between servers for SYNC and for revalidating a session.
    Ping,
}

/// A message on the wire.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct MessageView {
    /// The id of the message in the run.
    pub id: u64,
    pub from: End,
    pub to: End,
    pub glyph: Glyph,
    /// The content of the message in a word or two.
    pub label: Text,
    /// A sentence that describes the message.
    pub title: Text,
    /// The zxid that the message is about, if any.
    pub zxid: Option<Zx>,
    pub sent_us: u64,
    /// When the message arrives, unless it is lost or delayed.
    pub due_us: u64,
    /// Whether the message is on time, late or lost.
    pub fate: MessageFate,
}

/// What happens to a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum MessageFate {
    /// The message is in flight.
    #[default]
    Flies,
    /// The message takes much longer than usual.
    Late,
    /// The message was lost in this step.
    Lost,
}

impl MessageView {
    /// How far the message has traveled at `now_us`, in thousandths of its way.
    pub fn progress(&self, now_us: u64) -> u32 {
        let way = self.due_us.saturating_sub(self.sent_us).max(1);
        let gone = now_us.saturating_sub(self.sent_us).min(way);
        u32::try_from(gone * 1_000 / way).unwrap_or(1_000)
    }
}

/// The name of an endpoint, like `S2` or `a`. Empty for a client that does not exist yet.
pub(crate) fn name(end: End, world: &World) -> String {
    match end {
        End::Server(id) => id.to_string(),
        End::Client(id) => {
            let client = world.clients().get(usize::from(id.0));
            client.map(|client| client.name.clone()).unwrap_or_default()
        }
    }
}

impl Glyph {
    /// Whether the symbol contains a whole word and is therefore twice as wide as the others.
    pub const fn is_wide(self) -> bool {
        matches!(self, Self::Diff | Self::Trunc | Self::Snap)
    }
}

/// A message in flight, as the full view shows it.
pub(crate) fn view(message: &Message, world: &World, fate: MessageFate) -> MessageView {
    let (from, to) = (name(message.from, world), name(message.to, world));
    let zxid = zxid(&message.payload);
    let word = match &message.payload {
        Payload::ToServer(ClientPacket::Request { request, .. }) => request.word().to_owned(),
        payload => wire_name(payload.word()),
    };
    let word = match zxid {
        Some(zxid) => format!("{word} {}", zxid.on_page()),
        None => word,
    };
    MessageView {
        id: message.id,
        from: message.from,
        to: message.to,
        glyph: glyph(&message.payload),
        label: label(&message.payload),
        title: text!("{word}, {from} to {to}", "{from} 发给 {to}：{word}"; word, from, to),
        zxid: zxid.map(Into::into),
        sent_us: message.sent.0,
        due_us: message.due.0,
        fate,
    }
}

/// Returns `Late` if the message takes much longer than usual for its size, or else `Flies`.
pub(crate) fn pace(message: &Message, world: &World) -> MessageFate {
    let usual = world.config().latency.hi.0 * 4 + world.transfer_time(&message.payload).0;
    if message.due.0 - message.sent.0 > usual {
        MessageFate::Late
    } else {
        MessageFate::Flies
    }
}

/// The zxid of the transaction that a message is about. It is `None` if the message's zxid is zero or marks the start of an
/// epoch, because no transaction has such a zxid.
pub(crate) fn zxid(payload: &Payload) -> Option<Zxid> {
    payload.zxid().filter(|z| z.0 > 0 && !z.is_epoch_start())
}

/// The symbol for a message.
pub(crate) fn glyph(payload: &Payload) -> Glyph {
    match payload {
        Payload::Peer(packet) => match packet {
            Packet::Notification { .. } => Glyph::Vote,
            Packet::FollowerInfo { .. }
            | Packet::ObserverInfo { .. }
            | Packet::LeaderInfo { .. }
            | Packet::AckEpoch { .. } => Glyph::Epoch,
            Packet::Diff { .. } => Glyph::Diff,
            Packet::Trunc { .. } => Glyph::Trunc,
            Packet::Snap { .. } => Glyph::Snap,
            Packet::NewLeader { .. } => Glyph::NewLeader,
            Packet::UpToDate => Glyph::UpToDate,
            Packet::Proposal(_) => Glyph::Proposal,
            Packet::Ack { .. } => Glyph::Ack,
            Packet::Commit { .. } => Glyph::Commit,
            Packet::Inform(..) => Glyph::Inform,
            Packet::Request { .. } | Packet::Gossip(_) | Packet::Stamped(_) => Glyph::Request,
            Packet::Ping { .. }
            | Packet::PingReply { .. }
            | Packet::Revalidate { .. }
            | Packet::Revalidated { .. }
            | Packet::Sync { .. } => Glyph::Ping,
        },
        Payload::ToServer(ClientPacket::Request { cxid, .. })
        | Payload::ToClient(ServerPacket::Reply { cxid, .. })
            if *cxid == PING_XID =>
        {
            Glyph::Ping
        }
        Payload::ToServer(_) => Glyph::Request,
        Payload::ToClient(_) => Glyph::Reply,
    }
}

/// The short label beside the symbol. The zxid is drawn separately, below it.
pub(crate) fn label(payload: &Payload) -> Text {
    let Payload::Peer(packet) = payload else {
        return Text::default();
    };
    match packet {
        Packet::Notification {
            vote,
            state: Role::Looking,
            ..
        } if vote.leader.0 > 0 => text!("for {leader}", "投 {leader}"; leader = vote.leader),
        Packet::Notification {
            state: Role::Looking,
            ..
        } => text!("no vote", "无投票权"),
        Packet::Notification { vote, .. } => {
            text!("{leader} is leader", "{leader} 已当选"; leader = vote.leader)
        }
        Packet::FollowerInfo { accepted, .. } | Packet::ObserverInfo { accepted, .. } => {
            text!("knows e{accepted}", "已知 e{accepted}"; accepted)
        }
        Packet::LeaderInfo { epoch } => text!("e{epoch}?", "e{epoch}？"; epoch),
        Packet::AckEpoch { .. } => text!("has", "已有"),
        Packet::NewLeader { epoch, .. } => Text::same(format!("e{epoch}")),
        Packet::Request { request, .. } => Text::same(request.word()),
        Packet::Stamped(write) => Text::same(write.request.word()),
        Packet::Gossip(news) => text!("{n} new", "{n} 条"; n = news.len()),
        Packet::Ack { zxid } if zxid.is_epoch_start() => Text::same(format!("e{}", zxid.epoch())),
        _ => Text::default(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use zablab_store::base::ServerId;

    #[test]
    fn a_message_moves_from_its_sending_to_its_arrival() {
        let message = MessageView {
            id: 1,
            from: End::Server(ServerId(1)),
            to: End::Server(ServerId(2)),
            glyph: Glyph::Ping,
            label: Text::default(),
            title: Text::default(),
            zxid: None,
            sent_us: 1_000,
            due_us: 3_000,
            fate: MessageFate::Flies,
        };
        assert_eq!(
            [0, 2_000, 9_000].map(|t| message.progress(t)),
            [0, 500, 1_000]
        );
    }
}
