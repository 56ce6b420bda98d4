//! The space-time diagram's texts in English and Chinese.

use zablab_view::Lang;
use zablab_view::frame::{Phase, Zx};
use zablab_view::space_time::Era;

crate::base::words::words! {
    About: "one column per event; heartbeats and idle time are left out", "每列一个事件，略去心跳与空闲时间";
    Written: "written", "已写入";
    Disk: "disk", "磁盘";
    ToNow: "To now", "回到此刻";
    Causes: "Causes", "因果";
    CausesLong: "Causes and effects of the event shown", "此事件的前因后果";
    Earlier: "Earlier", "更早";
    Later: "Later", "更晚";
    Close: "Show everything again", "重新显示全部";
    Parts: "branches differ from here", "分支从此处不同";
    Columns: "Events in order of time. Arrow keys go from one to the next.", "按时间排列的事件，用方向键逐个查看。";
}

crate::base::words::phrases! {
    life_of(zxid: Zx): "Life of {zxid}", "{zxid} 的全过程";
    /// The tooltip of a quiet period that the diagram has collapsed into one slot of its time axis.
    fold(lasts: &str, quiet: u64): "nothing new for {lasts}, {quiet} heartbeat steps", "{lasts} 内没有新情况，只有 {quiet} 步心跳";
    /// The accessible name of the diagram.
    picture(first: u64, last: u64):
        "Space-time view of events {first} to {last}. Each server and client is a line, each message an arrow. The list of events has the same in words.",
        "时空图，第 {first} 至 {last} 号事件。每台服务器、每个客户端是一条线，每条消息是一个箭头。事件列表用文字写出同样的内容。";
}

/// The label of a band above the plot: the leader and its epoch, or the current phase of the protocol.
pub(super) fn era(lang: Lang, era: Era) -> String {
    let leader = era.leader.map(|id| id.to_string()).unwrap_or_default();
    match (era.phase, era.epoch) {
        (Phase::Broadcast, Some(epoch)) => {
            say!(lang, "e{epoch}, led by {leader}", "e{epoch}，Leader {leader}"; epoch, leader)
        }
        (Phase::Discovery, _) => say!(lang, "discovery, {leader}", "发现，{leader}"; leader),
        (Phase::Synchronization, _) => {
            say!(lang, "synchronisation, {leader}", "同步，{leader}"; leader)
        }
        _ => lang.pick("no leader", "没有 Leader").to_owned(),
    }
}
