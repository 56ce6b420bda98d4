//! The inspector's texts in English and Chinese.

use zablab_view::Lang;

crate::base::words::words! {
    Nothing: "Click a server, a message, a log entry, a file, a client, a guarantee or an event. Here you see its state, the reason, its history and possible actions. Right click or Shift+F10 opens the actions as a menu.",
        "点击服务器、消息、日志条目、文件、客户端、检查项或事件，这里会显示状态、原因、历史和可做的操作。右键或 Shift+F10 会以菜单形式打开这些操作。";
    Gone: "This does not exist at the moment shown.", "此刻还没有，或者已经不存在。";
    State: "State", "状态";
    Why: "Why", "原因";
    History: "History", "历史";
    Actions: "Actions", "操作";
    Near: "See also", "相关内容";
    Close: "Close", "关闭";
    Earlier: "Previous event in its history", "历史中的上一个事件";
    Later: "Next event in its history", "历史中的下一个事件";
    LookClosely: "Details", "详情";
    Faults: "Faults", "故障";
    NoHistory: "Nothing yet.", "暂无。";
}

crate::base::words::phrases! {
    /// Says how far back the run was searched for steps that involve the inspected item.
    searched(from: u64): "Steps before #{from} were not searched.", "#{from} 之前的步骤未检索。";
}
