//! Texts that the inspector uses for several kinds of items.

use crate::panels::full_view::frame::{Cell, CellState};
pub(super) use crate::words::names::clock as seconds;
use zablab_sim::protocol::Timer;
use zablab_sim::protocol::zab::state::Role;
use zablab_store::base::Text;

pub(super) fn role(role: Role) -> Text {
    match role {
        Role::Leading => text!("leader", "Leader"),
        Role::Following => text!("follower", "Follower"),
        Role::Observing => text!("observer", "Observer"),
        Role::Looking => text!("looking for a leader", "选举中"),
    }
}

pub(super) fn timer(timer: Timer) -> Text {
    match timer {
        Timer::Notify => text!("sends its vote again in", "重发选票还剩"),
        Timer::Finalize => text!("ends the election in", "结束选举还剩"),
        Timer::Reconnect => text!("tries the leader again in", "重连 Leader 还剩"),
        Timer::ReadTimeout => text!("gives up on the leader in", "放弃 Leader 还剩"),
        Timer::HalfTick => text!("next half tick in", "下一个半 tick 还剩"),
        Timer::InitLimit => text!("initLimit ends in", "initLimit 还剩"),
        Timer::SnapshotWalk => text!("next piece of its snapshot in", "快照下一段还剩"),
        Timer::Reaper => text!("looks for empty containers in", "检查空容器还剩"),
        Timer::SessionBucket => text!("next sessions expire in", "下一批会话过期还剩"),
        Timer::ObserverDelay => text!("looks for a leader in", "距开始寻找 Leader 还剩"),
        Timer::ReadOnly => text!("becomes read-only in", "距进入只读模式还剩"),
        Timer::Turn => text!("next turn in", "下一轮还剩"),
    }
}

pub(super) fn cell(cell: Cell) -> Text {
    match (cell.state, cell.durable) {
        (CellState::Missing, _) => text!("not here", "没有"),
        (CellState::Truncated, _) => text!("cut off", "已截断"),
        (CellState::Stray, _) => text!("in the data, but not in the log", "数据里有，日志里没有"),
        (CellState::Proposed, _) => text!("received, not on disk", "已收到，未落盘"),
        (CellState::Durable, _) => text!("on disk", "已落盘"),
        (CellState::Committed, true) => text!("committed, on disk", "已提交，已落盘"),
        (CellState::Committed, false) => text!("committed, not on disk", "已提交，未落盘"),
        (CellState::Applied, true) => text!("applied, on disk", "已应用，已落盘"),
        (CellState::Applied, false) => text!("applied, not on disk", "已应用，未落盘"),
    }
}

pub(super) fn yes_no(yes: bool) -> Text {
    if yes {
        text!("yes", "是")
    } else {
        text!("no", "否")
    }
}

pub(super) fn none() -> Text {
    text!("none", "无")
}

/// Formats names like `S1, S2`, or returns the word for "none" if there are no names.
pub(super) fn list(names: impl IntoIterator<Item = impl ToString>) -> Text {
    let all = Text::list(names);
    if all.is_empty() { none() } else { all }
}
