//! Inspects a message: its sender and receiver, its content, its timing and its position in the channel.

use super::{InspectContext, Inspection, meaning, words};
use crate::panels::full_view::frame::Zx;
use crate::panels::inspect::target::Target;
use crate::words::describe::wire;
use crate::words::names::wire_name;
use crate::words::text::packet;
use zablab_sim::history::{Arrival, MessageTrace};
use zablab_sim::world::{End, Message, Payload, World};
use zablab_store::base::Text;

pub(super) fn inspect(look: &InspectContext<'_>) -> Option<Inspection> {
    let trace = look.trace?;
    let message = &*trace.message;
    let zxid = message.payload.zxid().filter(|z| z.0 > 0).map(Zx::from);
    let word = wire_name(message.payload.word());
    let named = zxid.map_or_else(String::new, |z| format!(" {z}"));
    let (from, to) = (name(look.world, message.from), name(look.world, message.to));
    let title = match &message.payload {
        // Only the candidate tells apart the votes on one link.
        Payload::Peer(packet) if packet.is_election() => {
            let what = wire::label(&message.payload);
            text!("Vote {from}→{to}: {what}", "选票 {from}→{to}：{what}"; from, to, what)
        }
        _ => Text::same(format!("{word}{named} {from}→{to}")),
    };
    let mut it = Inspection::new(title, about(trace, look.at));
    it.plain(text!("from", "发送者"), from);
    it.plain(text!("to", "接收者"), to);
    it.plain(text!("content", "内容"), packet::payload(&message.payload));
    if let Some(zxid) = zxid {
        it.zxid(Text::same("zxid"), zxid);
    }
    way(&mut it, look, trace);
    let (meaning, source) = meaning::of_message(&message.payload);
    it.explain(meaning, source, look.world.config());
    near(&mut it, look.world, trace, zxid);
    Some(it)
}

/// Adds rows for when the message was sent and when it arrived, and for its position in the channel.
fn way(it: &mut Inspection, look: &InspectContext<'_>, trace: &MessageTrace) {
    let message = &trace.message;
    let (sent, due) = (message.sent.0, message.due.0);
    let at = |us: u64, step: u64| Text::same(format!("{} (#{})", words::seconds(us), step + 1));
    it.row(text!("sent", "发出"), at(sent, trace.sent));
    match trace.end.filter(|(step, _)| *step < look.at) {
        Some((step, Arrival::Delivered)) => {
            it.row(text!("arrived", "到达"), at(due, step));
        }
        Some((step, Arrival::Dropped)) => {
            let text = text!("#{n}, but not accepted", "#{n}，但未被接收"; n = step + 1);
            it.row(text!("arrived", "到达"), text).bad = true;
        }
        Some((step, Arrival::Lost)) => {
            it.plain(text!("lost", "丢失"), format!("#{}", step + 1))
                .bad = true;
        }
        None => {
            it.plain(text!("due", "预计到达"), words::seconds(due));
        }
    }
    if let Some((place, of)) = place(look.world, message) {
        let text =
            text!("{place} of {of} on its channel", "通道中第 {place} 条，共 {of} 条"; place, of);
        it.row(text!("place (FIFO)", "次序（FIFO）"), text);
    }
}

/// The message's position, counted from 1, among the messages in flight in the same direction and connection, and the number
/// of those messages. `None` if the message is not in flight.
fn place(world: &World, message: &Message) -> Option<(usize, usize)> {
    let channel = |m: &&std::sync::Arc<Message>| {
        (m.from, m.to, m.conn) == (message.from, message.to, message.conn)
    };
    let mut numbers: Vec<u64> = world.in_flight().filter(channel).map(|m| m.id).collect();
    zablab_store::base::Order::order(&mut numbers[..]);
    let at = numbers.iter().position(|id| *id == message.id)?;
    Some((at + 1, numbers.len()))
}

fn about(trace: &MessageTrace, at: u64) -> Text {
    match trace.end.filter(|(step, _)| *step < at) {
        _ if trace.sent >= at => text!("not sent yet at this moment", "此刻尚未发出"),
        None => text!("on its way", "在途中"),
        Some((_, Arrival::Delivered)) => text!("it has arrived", "已到达"),
        Some((_, Arrival::Dropped)) => {
            text!("it arrived, but was not accepted", "到达时对方已不再接收")
        }
        Some((_, Arrival::Lost)) => text!("it was lost on the way", "在途中丢失"),
    }
}

fn near(it: &mut Inspection, world: &World, trace: &MessageTrace, zxid: Option<Zx>) {
    let ends = [trace.message.from, trace.message.to];
    for (name, target) in ends.into_iter().filter_map(|end| who(world, end)) {
        it.near(Text::same(name), target);
    }
    if let Some(zxid) = zxid.filter(|z| z.counter > 0) {
        it.near(Text::same(zxid.to_string()), Target::Transaction(zxid));
    }
    if let [End::Server(a), End::Server(b)] = ends {
        it.near_link(a, b);
    }
    let sent = trace.sent;
    it.near(
        text!("sent in #{sent}", "发出于 #{sent}"; sent = sent + 1),
        Target::Step(sent),
    );
}

/// The name of a server or client, or "client" for a client that does not exist yet.
pub(super) fn name(world: &World, end: End) -> String {
    who(world, end).map_or_else(|| "client".to_owned(), |(name, _)| name)
}

/// The name of a server or client and its inspector target, or `None` for a client that does not exist yet.
pub(super) fn who(world: &World, end: End) -> Option<(String, Target)> {
    let target = match end {
        End::Server(id) => Target::Server(id),
        End::Client(id) => Target::Client(id),
    };
    let name = wire::name(end, world);
    (!name.is_empty()).then_some((name, target))
}
