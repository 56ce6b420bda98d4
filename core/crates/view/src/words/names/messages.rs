//! The name of a message, in a sentence and on the stage.

use zablab_sim::history::classify::is_background_message;
use zablab_sim::protocol::zab::{Packet, state};
use zablab_sim::protocol::{ClientPacket, ServerPacket};
use zablab_sim::world::{Message, Payload, World};
use zablab_store::base::Text;
use zablab_store::model::ErrorCode;
use zablab_store::phrase::{Phrase, ToPhrase};

use super::SubjectNames;

/// A message in a sentence, from its word in scripts. ZooKeeper calls a vote a notification, but
/// its users mean a watch event by that.
pub(crate) fn kind(word: &str) -> Phrase {
    match word {
        "notification" => phrase!("vote", "选票"),
        "ping" => phrase!("heartbeat", "心跳"),
        "connected" => phrase!("answer to CONNECT", "连接响应"),
        "request" => phrase!("request", "请求"),
        "reply" => phrase!("reply", "响应"),
        "event" => phrase!("notification", "通知"),
        _ => wire_name(word).phrase(),
    }
}

/// A client's heartbeat is a request, so its word alone would misname it.
pub(crate) fn message(payload: &Payload) -> Phrase {
    kind(if is_background_message(payload) {
        "ping"
    } else {
        payload.word()
    })
}

/// A message with its ends, at the start of a sentence.
pub(crate) fn the_message(it: &Message, world: &World) -> Phrase {
    let [from, to] = [it.from, it.to].map(|end| SubjectNames::of(&[end], world).text);
    let name = message(&it.payload);
    phrase!("The {name} from {from} to {to}", "{from} 发给 {to} 的 {name}"; name, from, to)
}

/// The protocol's own name, for the views that list packets.
pub fn wire_name(word: &str) -> String {
    word.to_ascii_uppercase()
}

/// The label on the stage and its detail, such as an epoch. Ranges of zxids are not included,
/// because the caller adds them when it merges messages.
pub(crate) fn label(payload: &Payload) -> (Text, Phrase) {
    let wire = || Text::same(wire_name(payload.word()));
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
            return (message(payload).text(), about);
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
