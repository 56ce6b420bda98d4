//! A failure map as plain data, which the page, the figure and the command line all show.

use zablab_sim::check::Property;
use zablab_store::base::{ServerId, Text};

/// How a run ended for the map's subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// The client got no OK, and the write did not take effect.
    Dropped,
    /// The client got no OK, but the write took effect.
    Kept,
    Confirmed,
    /// The client got an OK, but the write is gone.
    Lost,
    /// The ensemble took no writes at the end, or had not decided this one.
    Unavailable,
    Holds,
    Fails,
    /// The write took effect, but its znode then went with its session.
    Expired,
    /// Some servers show the write to their clients, and others do not.
    Split,
    /// The fact also fails if the script ends at this moment and no fault is added.
    FailsAnyway,
}

impl Outcome {
    /// The name in JSON and in `data-` attributes.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Dropped => "dropped",
            Self::Kept => "kept",
            Self::Confirmed => "confirmed",
            Self::Lost => "lost",
            Self::Unavailable => "unavailable",
            Self::Holds => "holds",
            Self::Fails => "fails",
            Self::Expired => "expired",
            Self::Split => "split",
            Self::FailsAnyway => "fails-anyway",
        }
    }

    pub fn name(self) -> Text {
        match self {
            Self::Dropped => text!("Never happened", "未生效"),
            Self::Kept => text!("Kept without an OK", "已生效，但无响应"),
            Self::Confirmed => text!("OK and kept", "已确认并保留"),
            Self::Lost => text!("OK but LOST", "已确认却丢失"),
            Self::Unavailable => text!("Unavailable", "不可用"),
            Self::Holds => text!("Holds", "成立"),
            Self::Fails => text!("Fails", "不成立"),
            Self::Expired => text!("Gone with its session", "随会话删除"),
            Self::Split => text!("Servers disagree", "各服务器不一致"),
            Self::FailsAnyway => text!("Fails without a fault too", "无故障也不成立"),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MapView {
    /// "One write to /x", or the fact.
    pub subject: Text,
    /// "a power cut at every moment"
    pub title: Text,
    /// "Who loses power"
    pub rows_heading: Text,
    pub columns: Vec<MapColumn>,
    pub rows: Vec<MapRow>,
    /// The outcomes to explain, each with its number of runs so far.
    pub legend: Vec<(Outcome, usize)>,
    /// What was tried: the number of runs, the seed, and when and in which order faults are repaired.
    pub scope: Text,
    /// The guarantees that the run breaks even without an injected fault.
    pub broken_anyway: Vec<Property>,
}

/// Successive events of one kind, after each of which the same fault has the same outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MapColumn {
    /// Never empty. The cells describe the run whose fault follows the last one.
    pub events: Vec<MapEvent>,
    /// "PROPOSAL"
    pub name: Text,
    /// "at S1, S2"
    pub place: Text,
    /// The time since the first column.
    pub time: Text,
    /// The class by which the stage colours such a message, such as `hue-volatile`.
    pub hue: &'static str,
    /// Whether these events do not happen under the setting that is being compared. The column then has no cells.
    pub is_absent: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MapEvent {
    /// Such as `proposal-s1`, or `proposal-s1-2` for the second. It names the same event under another setting, and fits in a URL.
    pub key: String,
    /// The number of steps that the script's own run has after this event. Beyond a line that the map leaves out, it is only a guide.
    pub steps: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MapRow {
    /// Such as `s1-s3`, or the name of a client.
    pub key: String,
    /// "the leader"
    pub name: Text,
    /// "S3, leader"
    pub short_name: Text,
    /// Every server of the map. It is empty in the row of a client.
    pub servers: Vec<RowServer>,
    /// One for each column. It is `None` until it has been computed.
    pub cells: Vec<Option<MapCell>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RowServer {
    pub id: ServerId,
    pub fails: bool,
    pub leads: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MapCell {
    pub outcome: Outcome,
    /// During a comparison, the outcome under the script's own settings, if it is another.
    pub original: Option<Outcome>,
    /// The other outcomes that other seeds and orders of restarts gave.
    pub also: Vec<Outcome>,
    /// The guarantees that this fault broke.
    pub broken: Vec<Property>,
    /// If the cell to the left has another outcome, the sentence that names the event between them.
    pub border: Option<Text>,
}

/// One run of a map or of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MapRun {
    pub outcome: Outcome,
    /// "You get no OK, yet the write is kept."
    pub verdict: Text,
    /// The fault, its moment, and the reason for the outcome.
    pub detail: Text,
    /// A whole script, which ends by expecting the outcome.
    pub script: String,
    /// The number of steps of that script before the first injected fault.
    pub fault_at: u64,
    /// The number of its lines before that fault.
    pub fault_line: usize,
}

/// The result of a search for a failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchResult {
    pub runs: usize,
    /// How many runs were tried, out of how many, and whether one failed.
    pub summary: Text,
    pub failure: Option<MapRun>,
}

/// Other settings with which a map can be compared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alternative {
    /// "Without fsync"
    pub name: Text,
    /// Options of the `ensemble` line, such as `force-sync=no`.
    pub rules: String,
}
