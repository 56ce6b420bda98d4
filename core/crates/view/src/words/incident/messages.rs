//! The sentences for messages that are lost or held up.

use zablab_sim::history::classify::is_background_message;
use zablab_sim::protocol::ClientPacket;
use zablab_sim::protocol::zab::Packet;
use zablab_sim::world::{Message, Payload, World};
use zablab_store::base::Text;
use zablab_store::phrase::Phrase;

use super::{listed, names};
use crate::facts::incidents::MessageFault;
use crate::words::caption::{self, NAMED_MAX, z};
use crate::words::names::{exactly, message as message_name};

pub(super) fn sentence(fault: MessageFault, all: &[&Message], world: &World) -> Phrase {
    let (it, is_plural) = described(all, world);
    let is = Text::new(if is_plural { "are" } else { "is" }, "");
    match fault {
        MessageFault::Lost => phrase!("The {it} {is} lost.", "{it}丢失了{is}。"; it, is),
        MessageFault::Delayed(by) => {
            phrase!("The {it} {is} delayed by {by}.", "{it}被延迟 {by}{is}。"; it, is, by = exactly(by))
        }
        MessageFault::LostWithConnection => phrase!(
            "The {it} {is} lost with the broken connection.",
            "连接已断，{it}随之丢失{is}。"; it, is
        ),
        MessageFault::Down(server) => phrase!(
            "The {it} {is} lost, because {server} is down.",
            "{server} 已停机，{it}丢失{is}。"; it, is, server
        ),
        MessageFault::BehindDelayed => {
            phrase!("The delay also holds up the {it}.", "{it}也堵在被延迟的消息后面。"; it)
        }
        MessageFault::Cut => phrase!("A cut holds up the {it}.", "链路已断，{it}送不到。"; it),
        MessageFault::Frozen => phrase!(
            "The {it} {is} not read while the receiver is frozen.",
            "接收方已冻结，{it}暂时无人读取{is}。"; it, is
        ),
        MessageFault::SlowLink => {
            phrase!("A slow link delays the {it}.", "链路很慢，{it}会晚到。"; it)
        }
    }
}

/// The messages with their ends, and whether that is a plural in English.
pub(crate) fn described(all: &[&Message], world: &World) -> (Phrase, bool) {
    let from = names(all.iter().map(|it| it.from), world);
    let to = names(all.iter().map(|it| it.to), world);
    let first = all[0];
    // A broadcast, or the answers to one.
    let is_same = |it: &&Message| {
        it.payload == first.payload && (it.from == first.from) != (it.to == first.to)
    };
    let (what, is_plural) = match all.len() {
        _ if all[1..].iter().all(is_same) && !(from.is_plural && to.is_plural) => {
            (name(first), false)
        }
        ..=NAMED_MAX if !from.is_plural && !to.is_plural => {
            (listed(all.iter().map(|it| name(it)).collect()), true)
        }
        2 => {
            return (
                listed(all.iter().map(|it| described(&[it], world).0).collect()),
                true,
            );
        }
        n => (
            phrase!(
                "{first} and {more} more messages", "{first} 和另外 {more} 条消息";
                first = name(first), more = n - 1
            ),
            true,
        ),
    };
    let (from, to) = (from.text, to.text);
    (
        phrase!("{what} from {from} to {to}", "{from}发给{to}的{what}"; what, from, to),
        is_plural,
    )
}

fn name(message: &Message) -> Phrase {
    let payload = &message.payload;
    let word = message_name(payload);
    if let Payload::ToServer(ClientPacket::Request { request, .. })
    | Payload::Peer(Packet::Request { request, .. }) = payload
        && !is_background_message(payload)
    {
        return phrase!("{word} {it}", "{word} {it}"; word, it = caption::request(request));
    }
    let is_of_write = matches!(
        payload,
        Payload::Peer(
            Packet::Proposal(_) | Packet::Ack { .. } | Packet::Commit { .. } | Packet::Inform(..)
        )
    );
    match payload
        .zxid()
        .filter(|it| is_of_write && !it.is_epoch_start())
    {
        Some(zxid) => phrase!("{word} {zxid}", "{word} {zxid}"; word, zxid = z(zxid)),
        None => word,
    }
}
