//! The settings of the stage, most of which come from a lesson. Without a lesson, the defaults show
//! everything with the names from the script.

use std::collections::BTreeSet;
use std::fmt;
use std::ops::Range;
use std::sync::Arc;

use crate::Text;
use crate::panels::clients::followed::Follow;
use crate::telling::moves::Focus;
use zablab_sim::history::Timeline;
use zablab_store::base::{ClientId, ServerId};
use zablab_store::model::{Record, Zxid};

/// The ways in which the stage draws a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StageLayout {
    /// Every server with its memory and disk, and the messages between them.
    #[default]
    Servers,
    /// A sequence chart, with a lane for each client and server.
    Messages,
    /// The client's view: the committed tree and the clients, with the ensemble folded into a strip.
    Clients,
    /// The log, snapshots and backups of one server on an axis of zxids. `None` stands for the
    /// [default server](super::default_storage_server) of the run.
    Storage(Option<ServerId>),
}

impl StageLayout {
    /// In the order of the switch.
    pub const ALL: [Self; 4] = [
        Self::Servers,
        Self::Messages,
        Self::Clients,
        Self::Storage(None),
    ];

    /// The name in lessons, addresses and `data-` attributes.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Servers => "servers",
            Self::Messages => "messages",
            Self::Clients => "clients",
            Self::Storage(_) => "storage",
        }
    }

    /// Reads a name, which for the storage view may be followed by a server, as in `storage S2`.
    pub fn named(text: &str) -> Option<Self> {
        let (word, server) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
        let mut all = Self::ALL.into_iter();
        match all.find(|it| it.word().eq_ignore_ascii_case(word))? {
            layout if server.is_empty() => Some(layout),
            Self::Storage(_) => Self::storage_of(server),
            _ => None,
        }
    }

    /// The storage view of the server that is written as `S2` or `2`.
    pub fn storage_of(server: &str) -> Option<Self> {
        let number = server.trim().trim_start_matches(['S', 's']).parse().ok()?;
        Some(Self::Storage(Some(ServerId(number))))
    }

    /// The server that a storage view names.
    pub const fn server(self) -> Option<ServerId> {
        match self {
            Self::Storage(server) => server,
            _ => None,
        }
    }

    pub const fn is_storage(self) -> bool {
        matches!(self, Self::Storage(_))
    }

    /// Whether both are the same entry of the switch, whichever server they show.
    pub fn is_like(self, other: Self) -> bool {
        self.word() == other.word()
    }

    /// All names, for a message about a wrong one.
    pub fn words() -> Text {
        Text::list(Self::ALL.map(Self::word))
    }

    /// The one that follows in the switch, unless this is the last.
    pub fn next(self) -> Option<Self> {
        Self::ALL
            .into_iter()
            .skip_while(|it| !it.is_like(self))
            .nth(1)
    }
}

/// Writes what [`StageLayout::named`] reads.
impl fmt::Display for StageLayout {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.word())?;
        self.server().map_or(Ok(()), |it| write!(out, " {it}"))
    }
}

/// Which steps of a run are grouped into the moves of which layout.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Layouts {
    /// Ascending step counts, each with the layout of the steps that lead there.
    pub chapters: Vec<(u64, StageLayout)>,
    /// The layout after the last of them.
    pub rest: StageLayout,
}

impl Layouts {
    /// The layout of the move that ends after this number of steps.
    pub fn at(&self, steps: u64) -> StageLayout {
        let next = self.chapters.iter().find(|(end, _)| steps <= *end);
        next.map_or(self.rest, |(_, it)| *it)
    }

    /// Whether any step is shown in this layout.
    pub fn has(&self, layout: StageLayout) -> bool {
        self.rest.is_like(layout) || self.chapters.iter().any(|(_, it)| it.is_like(layout))
    }

    /// Splits `span` where the layout changes.
    pub(crate) fn parts(&self, span: &Range<u64>) -> Vec<(Range<u64>, StageLayout)> {
        let (mut parts, mut start) = (Vec::new(), span.start);
        for (end, _) in &self.chapters {
            if (start + 1..span.end).contains(end) && self.at(*end) != self.at(end + 1) {
                parts.push((start..*end, self.at(*end)));
                start = *end;
            }
        }
        parts.push((start..span.end, self.at(span.end)));
        parts
    }
}

/// How the page shows a shot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Presentation {
    pub layout: StageLayout,
    /// The clients whose consoles are open below the picture.
    pub consoles: Vec<ClientId>,
    /// The indices of the steps that a chart highlights, such as the causes of an event. It fades
    /// all others.
    pub highlighted: Option<Arc<BTreeSet<u64>>>,
}

/// What the text of one chapter refers to in the picture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoryChapter {
    /// The number of steps before the chapter.
    pub steps: u64,
    /// The znodes that its text mentions.
    pub mentioned: Vec<Arc<str>>,
    /// The servers, clients, backups, messages and files (`S1/log.100000001`) that it points at.
    pub pointed: Vec<String>,
}

/// The settings of the stage that apply to the whole run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Story {
    /// Which parts of the protocol are shown message by message, instead of being summarized.
    pub focus: Focus,
    /// The writes that the lesson is about.
    pub writes: Vec<NamedWrite>,
    /// A lesson's chapters, in the order of the run.
    pub chapters: Vec<StoryChapter>,
    /// The steps that lead to each chapter whose picture a teacher has chosen.
    pub pictured: Vec<Range<u64>>,
    /// Which steps are shown with the servers, and which in the client's view.
    pub layouts: Layouts,
    /// The znode whose children the client's view draws as the queue of a lock.
    pub lock: Option<Arc<str>>,
    /// The number of steps before the part of the run that no lesson has planned, if there is one.
    pub unplanned_from: Option<u64>,
    /// The number of steps before the reader's own commands, if there are any.
    pub own_from: Option<u64>,
    /// Whether the reader works on a task. The client's view then shows a request, its commit and
    /// its reply as separate moves.
    pub is_task: bool,
    /// Display names for clients, by their names in the script.
    pub people: Vec<(String, Text)>,
    /// Display names for data values that clients read.
    pub values: Vec<(String, Text)>,
    /// Display names for backups, by their names in the script.
    pub backups: Vec<(String, Text)>,
    /// A display name for the data at the znodes that `writes` write to. A client that reads one of them is labelled "reads"
    /// followed by this name.
    pub read: Option<Text>,
    /// Hides the tree and the quorum counts in each server's memory box, for a reader who has not learned about them yet.
    pub is_bare: bool,
    /// The lesson never mentions an epoch, so zxids may be shown as bare counters if all records
    /// have the same epoch.
    pub hides_epoch: bool,
    /// The lesson mentions epochs, so the disks always show them.
    pub shows_epochs: bool,
    /// The lesson mentions snapshots, so the disks always show them.
    pub shows_snapshots: bool,
    /// Whether the lesson mentions data trees. If so, a server without znodes gets a label that says its tree is empty.
    pub shows_trees: bool,
    /// Whether servers and votes are labelled with their election rounds.
    pub shows_rounds: bool,
    /// Whether the run is a sandbox. Its znodes have fixed places, and the backup vault is drawn
    /// before the first backup exists, so that the user can click it.
    pub is_sandbox: bool,
    /// Whether some explanation draws a bracket below the servers that it refers to, which needs space there.
    pub has_brackets: bool,
    /// The run is a plain script, which a later code block may continue. What comes later must then
    /// not move a client to the other side.
    pub may_go_on: bool,
}

impl Default for Story {
    fn default() -> Self {
        Self {
            focus: Focus::BY_PHASE,
            writes: Vec::new(),
            chapters: Vec::new(),
            pictured: Vec::new(),
            layouts: Layouts::default(),
            lock: None,
            unplanned_from: None,
            own_from: None,
            is_task: false,
            people: Vec::new(),
            values: Vec::new(),
            backups: Vec::new(),
            read: None,
            is_bare: false,
            hides_epoch: false,
            shows_epochs: false,
            shows_snapshots: false,
            shows_trees: false,
            shows_rounds: false,
            is_sandbox: false,
            has_brackets: false,
            may_go_on: false,
        }
    }
}

impl Story {
    /// The word in a chapter's `show` setting that draws the bytes of the record named beside it.
    pub const BYTES: &str = "bytes";

    /// The word in a chapter's `show` setting that draws the data loss and the downtime on a clock.
    pub const CLOCK: &str = "clock";

    /// The first chapter that is positioned at or after `steps`.
    fn next_chapter(&self, steps: u64) -> Option<&StoryChapter> {
        self.chapters.iter().find(|it| steps <= it.steps)
    }

    /// The chapters that are positioned exactly at `steps`. They share one picture.
    pub(crate) fn chapters_at(&self, steps: u64) -> impl Iterator<Item = &StoryChapter> {
        self.chapters.iter().filter(move |it| it.steps == steps)
    }

    /// The znodes that the next chapter mentions.
    pub(crate) fn mentioned_at(&self, steps: u64) -> &[Arc<str>] {
        self.next_chapter(steps).map_or(&[], |it| &it.mentioned)
    }

    /// The names of the things that the next chapter, and those that share its picture, point at.
    pub(crate) fn pointed_at(&self, steps: u64) -> impl Iterator<Item = &String> {
        let next = self.next_chapter(steps).into_iter();
        let sharing = next.flat_map(|it| self.chapters_at(it.steps));
        sharing.flat_map(|it| &it.pointed)
    }

    pub(crate) fn points_at(&self, steps: u64, name: &str) -> bool {
        self.pointed_at(steps)
            .any(|it| it.eq_ignore_ascii_case(name))
    }

    /// The display name of a backup, if it differs from its name in the script.
    pub(crate) fn backup_name(&self, id: &str) -> Option<&Text> {
        let named = self.backups.iter().find(|(it, _)| it == id);
        named.map(|(_, name)| name)
    }

    /// All log records of the writes in `self.writes`, from anywhere in the run.
    pub fn records(&self, timeline: &Timeline) -> Vec<Arc<Record>> {
        let world = timeline.world();
        let mut requests = Vec::new();
        for write in &self.writes {
            if let Which::Request(follow) = &write.which {
                let history = world
                    .client_named(&follow.client)
                    .into_iter()
                    .flat_map(|it| &it.history);
                let own = history.filter(|it| it.request.is_write() && follow.is_of(&it.request));
                requests.extend(own.map(|it| (it.session, it.cxid)));
            }
        }
        let is_named = |record: &&Arc<Record>| {
            let has_zxid = |it: &NamedWrite| it.which == Which::Zxid(record.zxid());
            requests.contains(&record.txn.header.request()) || self.writes.iter().any(has_zxid)
        };
        match self.writes.is_empty() {
            true => Vec::new(),
            false => timeline
                .monitor()
                .seen()
                .map(|(record, _)| record)
                .filter(is_named)
                .cloned()
                .collect(),
        }
    }
}

/// A write that a lesson is about, with the texts that label it in the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedWrite {
    /// How the write is identified in the run.
    pub which: Which,
    /// The text below the client that sends the write. If empty, the request is shown in script syntax.
    pub name: Text,
    /// The text beside the write's log row. If empty, the write's znode is shown.
    pub head: Text,
    /// The text inside the write's log records, beside their state.
    pub label: Text,
    /// The range of steps in which the write's log row is highlighted.
    pub highlighted: Range<u64>,
}

/// How to identify, in the run, the write that a lesson is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Which {
    /// The write is the client's newest request that matches this description. An empty log row is drawn for it even before
    /// it is sent.
    Request(Follow),
    /// The write with this zxid.
    Zxid(Zxid),
}

/// A lesson's settings for the stage that change from moment to moment, such as whether a question is open.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Overlay {
    /// Whether the lesson is asking a question. If so, the picture does not reveal that a write is lost.
    pub asks: bool,
    /// Whether a later question is still unanswered. If so, the picture does not reveal that a guarantee is broken.
    pub asks_later: bool,
    /// Whether a broken guarantee put committed writes at risk earlier, but all of those writes are safe again.
    pub is_safe_again: bool,
    /// Whether the lesson is asking what the servers hold. If so, the picture hides the trees and the state labels.
    pub is_quiet: bool,
    /// A bracket to draw below the servers that an explanation refers to: those servers, and the bracket's label.
    pub bracket: Option<(Vec<ServerId>, Text)>,
}
