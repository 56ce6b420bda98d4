//! The names of episodes and phases.

use zablab_store::base::Text;
use zablab_store::phrase::ToPhrase;

use super::names::{NAMED_MAX, listed};
use crate::facts::episodes::{Episode, EpisodeKind, EpisodePhase, OtherEvent};

impl EpisodeKind {
    pub fn name(self) -> Text {
        let (en, zh) = match self {
            Self::Write => ("Write", "写入"),
            Self::Read => ("Read", "读取"),
            Self::Session => ("Session", "会话"),
            Self::SteadyWriting => ("Keep writing", "持续写入"),
            Self::FirstElection => ("First election", "首次选举"),
            Self::Failover => ("Failover", "故障转移"),
            Self::Rejoin => ("Rejoin", "重新加入"),
            Self::Restart => ("Restart", "重启"),
            Self::Backup => ("Backup", "备份"),
            Self::Restore => ("Restore", "恢复"),
            Self::Other(OtherEvent::Start) => ("Start", "启动"),
            Self::Other(OtherEvent::Crash) => ("Crash", "宕机"),
            Self::Other(OtherEvent::Pause) => ("Pause", "暂停"),
            Self::Other(OtherEvent::Partition) => ("Partition", "网络分区"),
            Self::Other(OtherEvent::SlowLink) => ("Slow link", "链路变慢"),
            Self::Other(OtherEvent::Snapshot) => ("Snapshot", "快照"),
            Self::Other(OtherEvent::Trial) => ("Trial restore", "试恢复"),
            Self::Other(OtherEvent::Fault) => ("Fault", "故障"),
            Self::Other(OtherEvent::Repair) => ("Repair", "修复"),
            Self::Other(OtherEvent::Operation) => ("Operation", "操作"),
        };
        Text::new(en, zh)
    }
}

impl EpisodePhase {
    pub fn name(self) -> Text {
        let (en, zh) = match self {
            Self::Request => ("Request", "请求"),
            Self::Proposal => ("Proposal", "提案"),
            Self::LogAndAck => ("Log and ACK", "落盘与 ACK"),
            Self::Commit => ("Commit", "提交"),
            Self::Reply => ("Reply", "响应"),
            Self::Detection => ("Detection", "故障检测"),
            Self::Election => ("Election", "选举"),
            Self::Discovery => ("Discovery", "发现"),
            Self::Synchronization => ("Synchronization", "同步"),
            Self::Broadcast => ("Broadcast", "广播"),
            Self::LoadSnapshot => ("Load snapshot", "加载快照"),
            Self::Replay => ("Replay", "重放"),
            Self::CopyFiles => ("Copy files", "复制文件"),
            Self::Switch => ("Switch", "切换"),
            Self::CopySnapshot => ("Copy snapshot", "复制快照"),
            Self::CopyLog => ("Copy log", "复制日志"),
            Self::Complete => ("Complete", "完成"),
        };
        Text::new(en, zh)
    }

    /// The name, with what the phase decides if it is one of the protocol's.
    pub fn summary(self) -> Text {
        let purpose = match self {
            Self::Proposal => text!("the leader numbers the write", "Leader 给写入编号"),
            Self::LogAndAck => text!("servers store it and say so", "各服务器落盘并确认"),
            Self::Commit => text!(
                "a quorum has it, so it is final",
                "确认已够法定人数，写入生效"
            ),
            Self::Detection => text!("servers notice the leader’s loss", "服务器发现 Leader 失效"),
            Self::Election => text!("votes decide who is to lead", "投票决定由谁担任 Leader"),
            Self::Discovery => text!("the servers agree on the epoch", "各服务器确定 epoch"),
            Self::Synchronization => {
                text!(
                    "followers take the leader’s history",
                    "Follower 采用 Leader 的历史"
                )
            }
            Self::Broadcast => text!("the leader orders new writes", "Leader 给新的写入排序"),
            _ => return self.name(),
        };
        text!("{name}: {purpose}", "{name}：{purpose}"; name = self.name(), purpose)
    }
}

impl Episode {
    /// The name with the servers and the attempt, as far as they are known after `steps` steps.
    pub fn title(&self, steps: u64) -> Text {
        use OtherEvent::{Crash, Pause, Snapshot, Start};
        let (name, state) = (self.kind.name(), self.at(steps));
        let servers = &state.servers;
        let is_of_servers = matches!(
            self.kind,
            EpisodeKind::Rejoin
                | EpisodeKind::Restart
                | EpisodeKind::Other(Crash | Pause | Snapshot | Start)
        );
        let who = match servers.len() {
            ..=NAMED_MAX => listed(servers.iter().map(ToPhrase::phrase).collect()),
            n => phrase!("{n} servers", "{n} 台服务器"; n),
        };
        let title = match (self.kind, state.phase, state.leader) {
            _ if !is_of_servers || servers.is_empty() => name,
            // Behind a partition, the search may never become a rejoin.
            (EpisodeKind::Rejoin, Some(EpisodePhase::Election), None) => {
                phrase!("{who} without a leader", "{who} 寻找 Leader"; who).text()
            }
            _ => phrase!("{name} of {who}", "{who} {name}"; name, who).text(),
        };
        match self.attempt {
            1 => title,
            n => text!("{title}, attempt {n}", "{title}（第 {n} 次）"; title, n),
        }
    }
}

pub fn writes(count: usize) -> Text {
    text!("{count} writes", "{count} 次写入"; count)
}
