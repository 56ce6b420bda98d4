//! Says why the condition `quiet` does not hold.

use super::{no_leader, status_text};
use zablab_sim::history::quiet::Activity;
use zablab_store::base::Text;

pub(super) fn text(activity: Activity<'_>) -> Text {
    match activity {
        Activity::NoLeader => no_leader(),
        Activity::Paused(id) => text!("{id} is paused", "{id} 被冻结"; id),
        Activity::NotServing(id, status) => status_text(id, status),
        Activity::Behind(id, applied, logged) => text!(
            "{id} has applied {applied}, not {logged}", "{id} 只应用到 {applied}，还没到 {logged}";
            id, applied, logged
        ),
        Activity::Disk(id) => text!("{id} waits for its disk", "{id} 在等待落盘"; id),
        Activity::News(id) => {
            text!("{id} has news for the others", "{id} 还有写入要传给其他服务器"; id)
        }
        Activity::Snapshot(id) => text!("{id} writes a snapshot", "{id} 正在写快照"; id),
        Activity::Proposals(id) => {
            text!("{id} has proposals without a quorum", "{id} 还有提案没有得到过半的 ACK"; id)
        }
        Activity::Client(name) => text!("{name} still waits", "客户端 {name} 还在等待"; name),
        Activity::Message(word) => {
            text!("{word} is on the wire", "{word} 还在途中"; word = word.to_ascii_uppercase())
        }
    }
}
