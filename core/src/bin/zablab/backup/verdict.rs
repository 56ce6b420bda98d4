//! What a job has found out about a backup. The server and its files have moved on by the time of
//! a restore, so this is kept in the vault's catalog.

use std::fmt;

use serde::{Deserialize, Serialize};
use zablab_core::model::Zxid;
use zablab_core::storage::backup::BackupId;

use super::log_state::CHECK_DIRECTORIES;

/// A zxid that JSON holds as text, as in a manifest.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct Hex(pub Zxid);

/// The two things that a job must show of the backup that it takes.
#[derive(Clone, Serialize, Deserialize)]
pub struct Verdict {
    pub server: ServerVerdict,
    pub history: HistoryVerdict,
    /// The backup that `history` is about. Pruning may make another one the neighbour.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub compared_with: Option<BackupId>,
}

/// Whether a backup is of the running server.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ServerVerdict {
    /// The server had applied the backup's writes up to `zxid`.
    Confirmed {
        zxid: Hex,
        is_member: bool,
    },
    NotAsked,
    Unanswered,
    /// The backup's `LogState` says what it lacks.
    LacksWrites,
    /// The member of an ensemble ran on its own.
    Standalone,
    /// The server reported less than it had confirmed before, although the files lost nothing.
    LowerZxid {
        reported: Hex,
        confirmed: Hex,
    },
    /// The two counts are as `srvr` gives them.
    OtherNodeCount {
        zxid: Hex,
        server: u64,
        copy: u64,
    },
}

/// Whether a backup continues the history of the earlier ones.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum HistoryVerdict {
    Continues,
    /// It is the first backup, or the first after a break.
    Begins,
    /// Only the trees could tell, and they were not loaded.
    NotCompared,
    /// It does not continue them. That is no break yet, because no server has confirmed it.
    Departs,
    /// It is not of the running server, so it says nothing about the history.
    Unknown,
}

/// What a later job has found wrong with a chain.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fault {
    /// Loading it shows this again, unless its files were repaired.
    Unusable(String),
    /// It loads, but may give other data than its server had.
    WrongData(String),
    /// It loads, and the reason for its alarm is lost. Release 0.8.0 stored none.
    Unexplained,
}

impl From<Hex> for String {
    fn from(zxid: Hex) -> Self {
        zxid.to_string()
    }
}

impl TryFrom<String> for Hex {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let digits = text.strip_prefix("0x");
        let zxid = digits.and_then(|it| i64::from_str_radix(it, 16).ok());
        Ok(Self(Zxid(zxid.ok_or("a zxid looks like 0x100000007")?)))
    }
}

impl fmt::Display for Hex {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:#x}", self.0)
    }
}

impl Verdict {
    pub const fn confirmed(&self) -> Option<Zxid> {
        match self.server {
            ServerVerdict::Confirmed { zxid, .. } => Some(zxid.0),
            _ => None,
        }
    }

    /// Whether later backups may be compared with this one.
    pub const fn is_in_history(&self) -> bool {
        use HistoryVerdict::{Begins, Continues, NotCompared};
        matches!(self.history, Continues | Begins | NotCompared)
    }

    /// Whether the writes that this backup adds may not be those of the ensemble.
    pub const fn has_other_data(&self) -> bool {
        use ServerVerdict::{OtherNodeCount, Standalone};
        matches!(self.server, Standalone | OtherNodeCount { .. })
            || matches!(self.history, HistoryVerdict::Departs)
    }

    /// Whether the end of the backup is known not to be the ensemble's data.
    pub const fn has_failed(&self) -> bool {
        self.has_other_data() || matches!(self.server, ServerVerdict::LowerZxid { .. })
    }

    /// What is wrong with the backup, as the rest of a sentence that begins with its name.
    pub fn in_words(&self) -> Option<String> {
        Some(match self.server {
            ServerVerdict::Standalone => "is of a member that ran standalone, so it lacks the \
                ensemble's later writes"
                .to_owned(),
            ServerVerdict::LowerZxid {
                reported,
                confirmed,
            } => format!(
                "is not of the running server, which reported {reported} after it had confirmed \
                 {confirmed}"
            ),
            ServerVerdict::OtherNodeCount { zxid, server, copy } => format!(
                "does not have its server's data: at {zxid} the server's node count was {server}, \
                 and that of the copy is {copy}"
            ),
            _ if self.history == HistoryVerdict::Departs => {
                "does not continue the earlier backups, and its server did not answer".to_owned()
            }
            ServerVerdict::Unanswered => {
                "may lack writes, because its server did not confirm it".to_owned()
            }
            _ => return None,
        })
    }
}

impl ServerVerdict {
    /// What the operator should check.
    pub fn advice(self) -> Option<String> {
        Some(match self {
            Self::Standalone => "If it is meant to run alone, run `zablab backup accept` on this \
                vault. If not, stop it and mend the lines server.N in its zoo.cfg. Its own writes \
                would spoil the ensemble, so once the others have a leader, set its version-2 \
                folders aside before it rejoins"
                .to_owned(),
            Self::LowerZxid { .. } => {
                format!("{CHECK_DIRECTORIES}, and were so when the server started")
            }
            Self::OtherNodeCount { .. } => format!(
                "{CHECK_DIRECTORIES}. If they are, the server has lost a log: do not restart it \
                 before its next snapshot, and back up another member"
            ),
            _ => return None,
        })
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Unusable(why) | Self::WrongData(why) => why.trim_end_matches('.'),
            Self::Unexplained => "it has failed a check",
        })
    }
}
