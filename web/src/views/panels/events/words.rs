//! The event list's texts in English and Chinese.

use zablab_lab::EventCategory;
use zablab_view::Lang;

crate::base::words::words! {
    Kind: "Kind of event", "事件种类";
    Filter: "Filter events", "筛选事件";
    Hint: "filter: S2 COMMIT", "筛选：S2 COMMIT";
    Clear: "Show all events", "显示全部事件";
    Searching: "searching…", "查找中…";
    Nothing: "No event matches the filter.", "没有符合条件的事件。";
}

crate::base::words::phrases! {
    /// Marks the current step among the filtered events.
    now(step: u64): "now, step {step}", "当前，第 {step} 步";
}

pub(super) const fn kind(lang: Lang, kind: EventCategory) -> &'static str {
    match kind {
        EventCategory::All => lang.pick("all events", "全部事件"),
        EventCategory::NoSmallTalk => lang.pick("no heartbeats", "略去心跳"),
        EventCategory::Turning => lang.pick("turning points", "关键事件"),
        EventCategory::Message => lang.pick("messages", "消息"),
        EventCategory::Disk => lang.pick("disk", "磁盘"),
        EventCategory::Election => lang.pick("election, sync", "选举与数据同步"),
        EventCategory::Client => lang.pick("clients", "客户端"),
    }
}
