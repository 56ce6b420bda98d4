//! The commands of `zkCli.sh` in parsed form, before they become requests.

use zablab_store::base::ServerId;
use zablab_store::model::Acl;
use zablab_store::model::request::CreateMode;
use zablab_store::model::watch::{WatchKind, WatchMode};

/// A parsed line.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ParsedLine {
    /// Warnings to print first, such as for a deprecated form or a bad ACL entry.
    pub notices: Vec<String>,
    pub command: ConsoleCommand,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ConsoleCommand {
    /// An empty line.
    Nothing,
    /// Lists all commands.
    Help,
    /// Adds a persistent watch.
    AddWatch {
        path: String,
        /// Whether the watch also covers the znode's descendants.
        mode: WatchMode,
    },
    /// Adds credentials to the connection.
    AddAuth {
        /// The authentication scheme, such as `digest`.
        scheme: String,
        /// The credentials. If they are missing, authentication fails.
        auth: Option<String>,
    },
    /// Ends the session.
    Close,
    /// Reads the configuration of the ensemble.
    Config {
        /// Whether to print only the version and the client addresses of the servers (`-c`).
        client: bool,
        watch: bool,
        stat: bool,
    },
    /// Opens a new session.
    Connect {
        /// The server to connect to. The default is the previous one.
        host: Option<String>,
    },
    Create {
        /// The path of the znode. For a sequential znode, this is the prefix to which the server appends a number.
        path: String,
        data: Option<String>,
        /// Access control list; never empty.
        acl: Vec<Acl>,
        mode: CreateMode,
    },
    Delete {
        path: String,
        /// Expected version; -1 for any.
        version: i32,
    },
    /// Deletes a node and all below it.
    DeleteAll {
        path: String,
        /// The number of deletes in each multi request. With zero or less, all deletes go into one.
        batch: i32,
    },
    /// Removes one limit of a quota. If `limit` is `None`, removes the whole quota and the znodes that store it.
    DelQuota {
        path: String,
        limit: Option<Limit>,
    },
    /// Asks a server for its state.
    FourLetter {
        /// One of `FOUR_LETTER_WORDS`.
        word: &'static str,
        /// The server to ask. The default is the client's server.
        server: Option<ServerId>,
    },
    Get {
        path: String,
        stat: bool,
        watch: bool,
    },
    /// Reads the access control list.
    GetAcl {
        path: String,
        stat: bool,
    },
    /// Counts the descendants of a znode.
    GetAllChildrenNumber {
        path: String,
    },
    /// Lists the ephemerals of the session.
    GetEphemerals {
        /// Only ephemerals whose path has this prefix are listed.
        prefix: String,
    },
    /// Lists the last commands.
    History,
    /// Prints the limits of a quota and the current usage.
    ListQuota {
        path: String,
    },
    Ls {
        path: String,
        stat: bool,
        watch: bool,
        /// Also list all descendants.
        recursive: bool,
    },
    /// Whether watch events are printed.
    PrintWatches {
        /// The new setting. `None` prints the current one.
        on: Option<bool>,
    },
    /// Ends the session and the console.
    Quit,
    Reconfig(Reconfig),
    /// Repeats a command from the history.
    Redo {
        /// The command's number in the history. If it is `None`, nothing is repeated.
        index: Option<i32>,
    },
    /// Removes the watches of a node.
    RemoveWatches {
        path: String,
        kind: WatchKind,
        /// Whether to remove the watches in the client even if it has no connection to a server.
        local: bool,
    },
    Set {
        path: String,
        data: String,
        /// Expected version; -1 for any.
        version: i32,
        stat: bool,
    },
    /// Replaces the access control list.
    SetAcl {
        path: String,
        /// The new ACL. The client library rejects an empty one.
        acl: Vec<Acl>,
        /// The expected ACL version (`aversion`), or -1 for any.
        version: i32,
        /// Whether to set the ACL on all descendants too.
        recursive: bool,
        stat: bool,
    },
    SetQuota {
        path: String,
        limit: Limit,
        /// The value of the limit.
        value: i64,
    },
    Stat {
        path: String,
        watch: bool,
    },
    /// Waits until the server has caught up with the leader.
    Sync {
        /// The path, which has no effect.
        path: String,
    },
    /// Prints the ZooKeeper release.
    Version,
    /// Lists the identities of the connection.
    WhoAmI,
}

/// The arguments of `reconfig`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Reconfig {
    /// Servers that join.
    pub joining: Option<String>,
    /// Servers that leave.
    pub leaving: Option<String>,
    /// The complete new membership, as an alternative to `joining` and `leaving`.
    pub members: Option<String>,
    /// Version of the configuration that is expected; -1 for any.
    pub version: i64,
    pub stat: bool,
}

/// What a quota limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Limit {
    /// A soft limit on the number of znodes. Exceeding it only logs a warning.
    Count,
    /// A soft limit on bytes. Exceeding it only logs a warning.
    Bytes,
    /// A hard limit on the number of znodes.
    CountHard,
    /// A hard limit on bytes.
    BytesHard,
}

impl Limit {
    /// Each limit with its option, in the order in which `zkCli.sh` checks them.
    pub const OPTIONS: [(&'static str, Self); 4] = [
        ("n", Self::Count),
        ("b", Self::Bytes),
        ("N", Self::CountHard),
        ("B", Self::BytesHard),
    ];

    /// True for the limits on the number of znodes, and false for the limits on bytes.
    pub(crate) const fn is_count(self) -> bool {
        matches!(self, Self::Count | Self::CountHard)
    }
}
