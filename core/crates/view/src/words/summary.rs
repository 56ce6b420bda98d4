//! The short sentences under which phases play. Each has at most ten words, and says what is
//! going on, but not how it will end, which a lesson may be about to ask.

use zablab_store::base::Text;

use crate::facts::episodes::{EpisodeKind, EpisodePhase};

/// What the moves that play under one sentence are about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlaySummary {
    Phase(EpisodeKind, EpisodePhase),
    /// The detection of a failover in which no server acts as the leader any more.
    LeaderOut,
    /// A move that sums up whole writes.
    Writes,
    /// A move that sums up an election and what follows it.
    ElectionAndCatchUp,
    /// A move that sums up how servers join a leader.
    CatchUp,
    Connections,
}

impl PlaySummary {
    /// With `is_plain`, the sentence is for a reader who knows none of the protocol's terms yet.
    /// With `asks`, an open question lies ahead, and `None` leaves the move its own sentence.
    pub(crate) fn sentence(self, is_plain: bool, asks: bool) -> Option<Text> {
        let (en, zh) = match self {
            // That the leader has lost its quorum is a conclusion, which a question may ask for.
            Self::Phase(_, EpisodePhase::Detection) | Self::LeaderOut if asks => return None,
            Self::LeaderOut => (
                "The leader is out of action. Noticing that takes time.",
                "Leader 已停止工作，察觉需要时间。",
            ),
            Self::Phase(_, phase) if is_plain && let Some(plain) = plain(phase) => plain,
            Self::Phase(_, EpisodePhase::LogAndAck) if asks => (
                "Servers add the write to their logs.",
                "服务器把写入记入日志。",
            ),
            Self::Phase(kind, phase) => of_phase(kind, phase),
            Self::CatchUp => (
                "Servers catch up with their leader.",
                "服务器与 Leader 同步。",
            ),
            Self::Writes => (
                "Writes go through the leader to the others.",
                "写入经 Leader 传给其他服务器。",
            ),
            Self::ElectionAndCatchUp => (
                "The servers choose a leader and catch up with it.",
                "服务器选出 Leader，并与它同步。",
            ),
            Self::Connections => ("Clients connect or disconnect.", "客户端建立或断开连接。"),
        };
        Some(Text::new(en, zh))
    }
}

const fn of_phase(kind: EpisodeKind, phase: EpisodePhase) -> (&'static str, &'static str) {
    use {EpisodeKind as Kind, EpisodePhase as Phase};
    match (phase, kind) {
        (Phase::Request, Kind::Read) => (
            "The client asks its server.",
            "客户端向所连的服务器发出请求。",
        ),
        (Phase::Request, _) => ("The write goes to the leader.", "写请求发往 Leader。"),
        (Phase::Proposal, _) => (
            "The leader numbers the write and proposes it.",
            "Leader 给写入编号，并发出提案。",
        ),
        (Phase::LogAndAck, _) => (
            "Servers log the write and acknowledge it.",
            "服务器把写入记入日志，并发回确认。",
        ),
        (Phase::Commit, _) => (
            "With enough acknowledgements, the leader commits the write.",
            "确认数已够，Leader 提交写入。",
        ),
        (Phase::Reply, Kind::Write) => (
            "The client gets its answer. Any slower servers finish later.",
            "客户端收到响应，较慢的服务器随后跟上。",
        ),
        (Phase::Reply, _) => ("The server answers its client.", "服务器向客户端发出响应。"),
        (Phase::Detection, _) => (
            "The leader has lost its quorum. Noticing that takes time.",
            "Leader 已失去法定人数，察觉需要时间。",
        ),
        (Phase::Election, _) => (
            "Servers without a leader send their votes.",
            "没有 Leader 的服务器发出选票。",
        ),
        (Phase::Discovery, _) => (
            "Followers and their chosen leader compare epochs.",
            "Follower 与选定的 Leader 核对 epoch。",
        ),
        (Phase::Synchronization, _) => (
            "The leader brings its followers’ logs into line.",
            "Leader 让 Follower 的日志与自己一致。",
        ),
        (Phase::Broadcast, _) => (
            "The epoch is established, and synchronized servers start serving.",
            "epoch 已确立，同步完的服务器开始服务。",
        ),
        (Phase::LoadSnapshot, Kind::Restore) => (
            "The restore starts from the backup’s snapshot.",
            "恢复从备份里的快照开始。",
        ),
        (Phase::LoadSnapshot, _) => (
            "Recovery starts from a snapshot on disk.",
            "服务器先加载磁盘上的快照。",
        ),
        (Phase::Replay, Kind::Restore) => (
            "The restore replays the backup’s log.",
            "恢复过程重放备份里的日志。",
        ),
        (Phase::Replay, _) => (
            "Recovery replays the log after the snapshot.",
            "接着重放快照之后的日志。",
        ),
        (Phase::CopyFiles, _) => (
            "The restored files go to the servers.",
            "把恢复出的文件复制到服务器。",
        ),
        (Phase::Switch, _) => (
            "The restored files replace the old ones.",
            "恢复出的文件取代旧文件。",
        ),
        (Phase::CopySnapshot, _) => (
            "The backup copies a snapshot to the vault.",
            "备份把快照复制到备份库。",
        ),
        (Phase::CopyLog, _) => (
            "The backup copies the log to the vault.",
            "备份把日志复制到备份库。",
        ),
        (Phase::Complete, _) => ("The backup ends.", "备份结束。"),
    }
}

const fn plain(phase: EpisodePhase) -> Option<(&'static str, &'static str)> {
    use EpisodePhase as Phase;
    Some(match phase {
        Phase::Proposal => (
            "The leader numbers the write and sends out copies.",
            "Leader 给写入编号，并发出副本。",
        ),
        Phase::LogAndAck => (
            "Servers put their copy on disk.",
            "服务器把各自的副本写入磁盘。",
        ),
        Phase::Commit => (
            "Enough servers have the write, so it is committed.",
            "已有足够多的服务器存下写入，于是提交。",
        ),
        Phase::Detection => (
            "The leader is out of reach. Noticing that takes time.",
            "Leader 联系不上了，察觉需要时间。",
        ),
        Phase::Discovery => (
            "Servers report to the leader they have chosen.",
            "服务器向选定的 Leader 报到。",
        ),
        Phase::Synchronization => (
            "The leader brings the others up to date.",
            "Leader 让其他服务器跟上自己。",
        ),
        Phase::Broadcast => (
            "Servers that are up to date serve clients again.",
            "已跟上的服务器重新为客户端服务。",
        ),
        Phase::LoadSnapshot | Phase::Replay => (
            "The server reads its data back from disk.",
            "服务器从磁盘读回数据。",
        ),
        _ => return None,
    })
}
