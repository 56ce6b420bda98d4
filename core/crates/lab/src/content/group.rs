//! The courses and themes into which lessons are grouped.

use zablab_store::base::Text;

/// A section of the gallery (the list of lessons): either a course, or a set of lessons on one theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Group {
    /// Lessons for beginners.
    Start,
    /// The course on znodes, sessions, watches and recipes, as a client program sees them.
    Using,
    /// The course on the protocol, message by message.
    Zab,
    /// The course on files, backups and recovery.
    Persistence,
    /// The course on member lists, sites and read-only mode.
    Operations,
    /// Common misconceptions about ZooKeeper, each simulated beside the real behaviour.
    Myths,
    /// Bugs of real ZooKeeper releases, each shown beside a run with the bug fixed.
    Museum,
    /// How a write is proposed, committed and acknowledged.
    Commit,
    /// Crashes, and what recovery finds.
    Crashes,
    /// Elections and partitions.
    Elections,
    /// How a server catches up.
    Sync,
    /// What a client may rely on.
    Reads,
    /// Files, snapshots, damage.
    Disks,
    /// Backups and restores.
    Backup,
    /// Locks, queues and elections that clients build on znodes.
    Recipes,
    /// Empty ensembles for free play.
    Sandbox,
}

impl Group {
    /// All groups, in display order, which is also the order in which they compare.
    pub const ALL: [Self; 16] = [
        Self::Start,
        Self::Using,
        Self::Zab,
        Self::Persistence,
        Self::Operations,
        Self::Myths,
        Self::Museum,
        Self::Commit,
        Self::Crashes,
        Self::Elections,
        Self::Sync,
        Self::Reads,
        Self::Disks,
        Self::Backup,
        Self::Recipes,
        Self::Sandbox,
    ];

    /// Whether the group's lessons are meant to be taken in order.
    pub const fn is_course(self) -> bool {
        matches!(
            self,
            Self::Start | Self::Using | Self::Zab | Self::Persistence | Self::Operations
        )
    }

    /// The value of `group` in a lesson's settings.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Using => "using",
            Self::Zab => "zab",
            Self::Persistence => "persistence",
            Self::Operations => "operations",
            Self::Myths => "myths",
            Self::Museum => "museum",
            Self::Commit => "commit",
            Self::Crashes => "crashes",
            Self::Elections => "elections",
            Self::Sync => "sync",
            Self::Reads => "reads",
            Self::Disks => "disks",
            Self::Backup => "backup",
            Self::Recipes => "recipes",
            Self::Sandbox => "sandbox",
        }
    }

    pub fn title(self) -> Text {
        match self {
            Self::Start => text!("Start here", "从这里开始"),
            Self::Using => text!("Using ZooKeeper", "使用 ZooKeeper"),
            Self::Zab => text!("How ZAB works", "ZAB 的工作原理"),
            Self::Persistence => text!("Persistence, backup and recovery", "持久化、备份与恢复"),
            Self::Operations => text!("Running an ensemble", "集群运维"),
            Self::Myths => text!("Myths about ZooKeeper", "常见误区"),
            Self::Museum => text!("Defects and their fixes", "缺陷与修复"),
            Self::Commit => text!("How a write is stored", "写入如何保存"),
            Self::Crashes => text!("Servers crash", "服务器宕机"),
            Self::Elections => text!("Elections and network splits", "选举与网络分区"),
            Self::Sync => text!("A server catches up", "服务器如何跟上"),
            Self::Reads => text!("What clients read", "客户端读到什么"),
            Self::Disks => text!("Disks and files", "磁盘与文件"),
            Self::Backup => text!("Backup and restore", "备份与恢复"),
            Self::Recipes => text!("Locks, queues, elections", "锁、队列、选主"),
            Self::Sandbox => text!("Your own cluster", "自己的集群"),
        }
    }

    pub(crate) fn named(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|group| group.id() == word)
    }
}
