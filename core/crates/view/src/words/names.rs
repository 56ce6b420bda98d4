//! The names of messages, durations and lists, so that a reader meets each in one form.

use zablab_sim::world::{End, Message, World};
use zablab_store::base::{Duration, ServerId};
use zablab_store::phrase::Phrase;

use super::caption::SubjectNames;
use super::describe::message::message as label;

pub(crate) fn the_message(message: &Message, world: &World) -> Phrase {
    let name = match message.payload.word() {
        "notification" => text!("vote", "选票"),
        "connected" => text!("answer to CONNECT", "连接响应"),
        _ => label(&message.payload).0,
    };
    let [from, to] = [message.from, message.to].map(|end| SubjectNames::of(&[end], world).text);
    phrase!("The {name} from {from} to {to}", "{from} 发给 {to} 的 {name}"; name, from, to)
}

/// A duration in milliseconds, or from one second on in tenths of seconds.
pub fn lasting(time: Duration) -> Phrase {
    match time.as_ms() {
        ms @ ..1_000 => phrase!("{ms} ms", "{ms} 毫秒"; ms = ms.max(1)),
        ms => {
            let tenths = (ms + 50) / 100;
            phrase!("{s} s", "{s} 秒"; s = format!("{}.{}", tenths / 10, tenths % 10))
        }
    }
}

/// A list with "and" before its last item.
pub(crate) fn listed(mut all: Vec<Phrase>) -> Phrase {
    let last = all.pop().unwrap_or_default();
    match all.is_empty() {
        true => last,
        false => phrase!("{all} and {last}", "{all} 和 {last}"; all = Phrase::list(all), last),
    }
}

pub(crate) fn server_names(ids: &[ServerId], world: &World) -> SubjectNames {
    let ends: Vec<End> = ids.iter().copied().map(End::Server).collect();
    SubjectNames::of(&ends, world)
}
