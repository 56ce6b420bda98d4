//! What a failure map is asked to cover.

use zablab_script::scenario::ScriptError;
use zablab_store::base::{Duration, Text};
use zablab_view::writes::WriteId;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MapRequest {
    pub subject: Subject,
    /// The beats between which faults are injected. A missing one is the script's start or end. If both are missing and the
    /// subject is a write, the map follows that write to its end, without the script's later lines.
    pub from: Option<String>,
    pub to: Option<String>,
    pub fault: FaultKind,
    pub repair_after: Duration,
}

impl Default for MapRequest {
    fn default() -> Self {
        Self {
            subject: Subject::WriteTo(None),
            from: None,
            to: None,
            fault: FaultKind::Power,
            repair_after: Duration::from_s(5),
        }
    }
}

/// What each run is judged by.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    Write(WriteId),
    /// A write to this path, or to any: the first one after the beat `from`, or else the last one before the stretch ends.
    WriteTo(Option<String>),
    /// A fact of the script language, as it is written after `expect`.
    Fact(String),
}

/// Why there is no map.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MapError {
    /// A line of the script cannot be carried out.
    Script(ScriptError),
    /// The request does not fit the script.
    Request(Text),
}

impl MapError {
    pub fn text(&self) -> Text {
        match self {
            Self::Script(error) => {
                text!("Line {line}: {why}", "第 {line} 行：{why}"; line = error.at.line, why = error.problem.text())
            }
            Self::Request(text) => text.clone(),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// A power loss that keeps nothing unsynced.
    Power,
    Kill,
    /// Each server of the row is cut off from all other servers. Clients still reach it.
    Isolation,
    /// A client loses its connection. The rows are clients.
    Connection,
}

impl FaultKind {
    pub const ALL: [Self; 4] = [Self::Power, Self::Kill, Self::Isolation, Self::Connection];

    /// The name in addresses, lessons and on the command line.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Power => "power",
            Self::Kill => "kill",
            Self::Isolation => "isolation",
            Self::Connection => "connection",
        }
    }

    pub fn from_word(word: &str) -> Option<Self> {
        let mut all = Self::ALL.into_iter();
        all.find(|it| it.word().eq_ignore_ascii_case(word))
    }

    pub fn name(self) -> Text {
        match self {
            Self::Power => text!("a power cut", "断电"),
            Self::Kill => text!("a killed process", "杀掉进程"),
            Self::Isolation => text!("a network cut", "隔离网络"),
            Self::Connection => text!("a lost connection", "断开连接"),
        }
    }
}
