//! Inspects a link between two servers: cuts, extra latency and messages in flight.

use super::source::Citation;
use super::{InspectContext, Inspection, message, words};
use crate::facts::members::machines;
use crate::panels::inspect::target::Target;
use crate::words::text::packet;
use zablab_sim::world::End;
use zablab_store::base::{Order, ServerId, Text};

/// The maximum number of messages listed.
const MESSAGES: usize = 8;

pub(super) fn inspect(a: ServerId, b: ServerId, look: &InspectContext<'_>) -> Option<Inspection> {
    let there = |id: ServerId| machines::find(look.world, id).is_some();
    if a == b || !there(a) || !there(b) {
        return None;
    }
    let (end_a, end_b) = (End::Server(a), End::Server(b));
    let cut = look.world.is_cut(end_a, end_b);
    let deaf = [(end_a, end_b), (end_b, end_a)].map(|(from, to)| look.world.is_cut_from(from, to));
    let one_way =
        |from, to| text!("cut from {from} to {to} only", "仅 {from} 到 {to} 断开"; from, to);
    let slow = look.world.slowness(end_a, end_b).as_us();
    let about = match (deaf, slow) {
        ([true, true], _) => text!("cut in both directions", "双向都已断开"),
        ([true, false], _) => one_way(a, b),
        ([false, true], _) => one_way(b, a),
        ([false, false], 0) => text!("works", "正常"),
        ([false, false], _) => text!("slow", "变慢"),
    };
    let title = text!("link {a}–{b}", "链路 {a}–{b}"; a, b);
    let mut it = Inspection::new(title, about);
    it.row(text!("cut", "已断开"), words::yes_no(cut)).bad = cut;
    it.plain(text!("added latency", "附加延迟"), words::seconds(slow));
    let between = |m: &&std::sync::Arc<zablab_sim::world::Message>| {
        let ends = (m.from, m.to);
        ends == (end_a, end_b) || ends == (end_b, end_a)
    };
    let mut all: Vec<_> = look.world.in_flight().filter(between).collect();
    all.order_by_key(|m| m.id);
    it.plain(text!("messages on it", "途中的消息"), all.len());
    for m in all.into_iter().take(MESSAGES) {
        let [from, to] = [m.from, m.to].map(|end| message::name(look.world, end));
        let word = packet::payload(&m.payload);
        it.near(
            Text::same(format!("{from}→{to} {word}")),
            Target::Message(m.id),
        );
    }
    it.because(
        text!("Two servers have two connections, one for votes and one for everything else. Messages arrive in the order in which they were sent. If some are lost because the link is cut, they are sent again when it works.", "两台服务器之间有两条连接，一条传选票，一条传其余消息。消息按发送的顺序到达。链路断开时丢失的消息，恢复后会重新发送。"),
        Citation::code("QuorumCnxManager, LearnerHandler"),
    );
    for id in [a, b] {
        it.near(Text::same(id.to_string()), Target::Server(id));
    }
    Some(it)
}
