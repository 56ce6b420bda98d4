//! The name of a message, on the stage and in the sentences about it.

use zablab_sim::protocol::zab::{Packet, state};
use zablab_sim::protocol::{ClientPacket, ServerPacket};
use zablab_sim::world::Payload;
use zablab_store::base::Text;
use zablab_store::model::ErrorCode;
use zablab_store::phrase::{Phrase, ToPhrase};

/// The name of a message and its detail, such as an epoch. Ranges of zxids are not included, because the caller adds them when it
/// merges messages.
pub(crate) fn message(payload: &Payload) -> (Text, Phrase) {
    let wire = || Text::same(payload.word().to_ascii_uppercase());
    let epoch = |epoch| format!("e{epoch}").phrase();
    let packet = match payload {
        Payload::Peer(packet) => packet,
        Payload::ToServer(ClientPacket::Request { request, .. }) => {
            return (Text::same(request.word()), Phrase::default());
        }
        Payload::ToClient(ServerPacket::Reply { reply, txn, .. }) => {
            let name = match (reply.outcome(), txn) {
                (ErrorCode::Ok, Some(_)) => Text::same("OK"),
                (ErrorCode::Ok, None) => text!("answer", "响应"),
                (error, _) => Text::same(error.name()),
            };
            return (name, Phrase::default());
        }
        Payload::ToClient(ServerPacket::Connected {
            timeout_ms,
            read_only,
            ..
        }) => {
            let name = match *timeout_ms > 0 {
                true if *read_only => text!("read-only session", "只读会话"),
                true => text!("session", "会话"),
                false => text!("expired", "已过期"),
            };
            return (name, Phrase::default());
        }
        Payload::ToClient(ServerPacket::Event(event)) => {
            return (Text::same(event.kind.name()), Phrase::default());
        }
        Payload::ToServer(ClientPacket::Connect { .. }) => return (wire(), Phrase::default()),
    };
    let about = match packet {
        Packet::Notification { vote, state, .. } => {
            let about = match state {
                state::Role::Looking if vote.leader.0 == 0 => phrase!("for nobody", "不投给任何人"),
                state::Role::Looking => phrase!("for {it}", "投给 {it}"; it = vote.leader),
                _ => {
                    return (
                        text!("{it} leads", "{it} 已当选"; it = vote.leader),
                        Phrase::default(),
                    );
                }
            };
            return (text!("vote", "选票"), about);
        }
        Packet::FollowerInfo { accepted, .. } | Packet::ObserverInfo { accepted, .. } => {
            epoch(*accepted)
        }
        Packet::LeaderInfo { epoch: new } | Packet::NewLeader { epoch: new, .. } => epoch(*new),
        Packet::Ack { zxid } if zxid.is_epoch_start() => epoch(zxid.epoch()),
        Packet::AckEpoch {
            current: Some(current),
            last_zxid,
        } if current.0 > 0 => {
            phrase!("(e{current}, {it})", "(e{current}, {it})"; current, it = last_zxid.on_page())
        }
        Packet::AckEpoch { last_zxid, .. } if last_zxid.counter() > 0 => {
            phrase!("has {it}", "已有 {it}"; it = last_zxid.on_page())
        }
        Packet::Trunc { zxid } => phrase!("to {it}", "到 {it}"; it = zxid.on_page()),
        _ => Phrase::default(),
    };
    (wire(), about)
}
