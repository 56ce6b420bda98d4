//! The kinds of practice questions, and the texts that all generated questions (cases) of one kind share.

use zablab_store::base::Text;

use crate::content::group::Group;

/// The subject of a practice question. The discriminants select the random streams, so they must never change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PracticeKind {
    /// Who wins this election?
    Election = 0,
    /// May the leader commit?
    Commit = 1,
    /// DIFF, TRUNC or SNAP?
    Sync = 2,
    /// Does this write survive?
    Survival = 3,
    /// What does this server hold after a restart?
    Restart = 4,
    /// Which backups restore this moment?
    Backups = 5,
}

impl PracticeKind {
    /// All kinds, in the order in which the page offers them.
    pub const ALL: [Self; 6] = [
        Self::Election,
        Self::Commit,
        Self::Sync,
        Self::Survival,
        Self::Restart,
        Self::Backups,
    ];

    /// The name of the kind in links and in homework.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Election => "election",
            Self::Commit => "commit",
            Self::Sync => "sync",
            Self::Survival => "survival",
            Self::Restart => "restart",
            Self::Backups => "backups",
        }
    }

    /// The reverse of [`Self::name`].
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.name() == name)
    }

    /// The question in general form, without the details of a particular case.
    pub fn title(self) -> Text {
        match self {
            Self::Election => text!("Who wins this election?", "这次选举谁当选？"),
            Self::Commit => text!("May the leader commit?", "Leader 可以提交吗？"),
            Self::Sync => text!("DIFF, TRUNC or SNAP?", "DIFF、TRUNC 还是 SNAP？"),
            Self::Survival => text!("Does this write survive?", "这个写入保得住吗？"),
            Self::Restart => text!("What is left after a restart?", "重启后还剩下什么？"),
            Self::Backups => text!(
                "Which backups restore this moment?",
                "恢复到这一刻要用哪些备份？"
            ),
        }
    }

    /// A hint on what to look at, which does not reveal the answer.
    pub fn hint(self) -> Text {
        match self {
            Self::Election => text!(
                "A ballot is (epoch, last zxid, id), compared from the left. A leader needs votes from more than half of all servers.",
                "选票是 (epoch, 最后的 zxid, id)，从左到右比较。当选需要全部服务器中过半的票。"
            ),
            Self::Commit => text!(
                "A voter sends its ACK when the write is on its disk. The leader is a voter too.",
                "写入落盘后，投票服务器才回复 ACK。Leader 自己也是投票服务器。"
            ),
            Self::Sync => text!(
                "DIFF adds writes, TRUNC cuts the log back, and SNAP sends a snapshot. No TRUNC is sent once the leader has writes of a newer epoch.",
                "DIFF 补发写入，TRUNC 截断日志，SNAP 发送快照。Leader 一旦有了新 epoch 的写入，就不再发 TRUNC。"
            ),
            Self::Survival => text!(
                "The log of the next leader becomes everybody's log. Which servers elect it, and what will their logs hold?",
                "下一任 Leader 的日志会成为所有服务器的日志。哪些服务器参加选举？它们的日志里有什么？"
            ),
            Self::Restart => text!(
                "A server loads a snapshot and replays its log. It can use only what it finds on its own machine.",
                "服务器先加载快照，再重放事务日志。它只能用本机上还在的东西。"
            ),
            Self::Backups => text!(
                "A restore starts from a full backup and can only go forward, without a gap.",
                "恢复从全量备份开始，只能往后走，中间不能有空洞。"
            ),
        }
    }

    /// The kind that a course links to at its end. Two courses teach none of these subjects.
    pub const fn after_course(course: Group) -> Option<Self> {
        match course {
            Group::Start => Some(Self::Survival),
            Group::Zab => Some(Self::Election),
            Group::Persistence => Some(Self::Backups),
            _ => None,
        }
    }

    /// The kind whose subject the bundled lesson with this id teaches.
    pub fn taught_by(lesson_id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.lesson_id() == lesson_id)
    }

    /// The id of the bundled lesson that teaches this subject.
    pub const fn lesson_id(self) -> &'static str {
        match self {
            Self::Election => "election",
            Self::Commit => "majority",
            Self::Sync => "catching-up",
            Self::Survival => "uncommitted",
            Self::Restart => "automatic-recovery",
            Self::Backups => "full-and-incremental",
        }
    }
}
