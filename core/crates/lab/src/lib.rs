//! The *lab* is the interface between the simulation and a front end, which sends [`Action`]s to a [`Lab`] and reads frames and
//! views from it. A frame is the data that the page shows of the servers, logs and messages at one instant. A task is a lesson's
//! exercise. The main methods of [`Lab`] are:
//!
//! ```text
//!   dispatch(Action)     changes the run, or the position in it
//!   advance(time)        advances playback
//!   work(steps)          runs the next slice of a long job, such as loading a script
//!
//!   frame, transport     the servers and messages, and the state of the timeline
//!   story_view, task     the chapters, text and question of a lesson, and the goals of its task
//!   shot, motion_ms      the move on the stage, and the progress of its animation
//!   explain, menu_page   a selected server, message, etc.: its state, its history, and what the user can do to it
//!   tree, ledger, …      the data of a panel, computed only while it is open
//!   disk, file, outlook  a server's files field by field, and what it would recover from them
//!   risks, drill         the risks of a restore, and a trial of it on copies of the run
//!   console, complete    a client's prompt
//!   import_…, download_… real disks, read and written in chunks
//! ```
//! The lab does not depend on a browser, so it is tested natively. Actions never fail: one that cannot be performed changes
//! nothing and leaves a [`Notice`].
//!
//! # Layout
//!
//! A folder uses only those below it. A *feature* is a part of the lab, and not a Cargo feature.
//!
//! ```text
//!   navigation  the address of the page, its history, and the links in a lesson
//!   teaching    units, homework, practice and exams
//!   lab         owns the player and the features, routes actions, and lists a screen's buttons
//!   features    the console, the map, run files, panels, disks, the editor and the search
//!   share       links and saved runs
//!   playing     the player, what the reader is doing, and what the buttons do
//!   run         branches, the position and undo
//!   content     lessons, their tasks, the glossary and the library
//!   experiment  the runs of a script with several values of one number
//!   explore     the failure map of a script
//!   base        anchors, notices and other small types
//! ```

#[macro_use]
extern crate zablab_store;

mod base;
mod content;
pub mod experiment;
pub mod explore;
mod features;
mod lab;
pub mod navigation;
mod playing;
mod run;
#[cfg(test)]
#[path = "../../../../tests/src/seeds.rs"]
#[allow(
    dead_code,
    clippy::disallowed_methods,
    reason = "other test programs use the rest of it"
)]
mod seeds;
mod share;
#[cfg(test)]
#[path = "../../../../tests/src/sweep.rs"]
#[allow(
    dead_code,
    clippy::disallowed_methods,
    reason = "other test programs use the rest of it"
)]
mod sweep;
mod teaching;
#[cfg(test)]
mod tests;

pub use base::anchor;
pub use base::unit;
pub use content::glossary;
pub use content::lesson;
pub use content::lesson::inferred::speaks_of_marks;
pub use content::task;
pub use features::action;
pub use features::editor;
pub use features::map;
pub use features::run_file;
pub use features::search;
pub use features::write_form;
pub use playing::consequence;
pub use playing::playback;
pub use playing::transport;
pub use run::breakpoints;
pub use share::share_link;
pub use teaching::answers;
pub use teaching::course;
pub use teaching::exam;
pub use teaching::homework;
pub use teaching::practice;
pub use teaching::progress;

pub use base::anchor::{Anchor, AnchorOffer};
pub use base::client_log::{ConsoleLine, LineKind};
pub use base::percent::{encoded_address, encoded_path};
pub use base::unit::Unit;
pub use base::work::{Work, WorkKind};
#[cfg(feature = "embedded")]
pub use content::gallery::scenarios;
pub use content::gallery::{Badge, Card, Group, Library, USUAL_SCENARIO, sandbox};
pub use content::gallery::{ExperimentCard, lesson_after, sandbox_with_clients};
pub use content::lesson::Flaw;
pub use content::lesson::guide::{Choice, Question};
pub use content::lesson::{
    article_text::{ArticleText, QuestionText},
    comments::without_comments,
    slugs::Slugs,
};
pub use content::questions::CommonQuestion;
pub use content::tools::{Tool, ToolButton};
pub use features::action::{Action, Direction, Speed};
pub use features::backup::drill::{self, DrillView};
pub use features::backup::risk;
pub use features::console::{ClientConsole, Completed, ConsoleView};
pub use features::demonstration::{ActionChapter, Demonstration};
pub use features::disks::export::{DiskFile, Download};
pub use features::disks::import::{ImportId, ImportView, OpenedDisk, USUAL_RELEASE, Unread};
pub use lab::{Button, Buttons, ScreenKind, Series, Surroundings};
pub use lab::{Handout, HandoutChapter, HandoutMap, Lab, RecentMoves};
pub use playing::beside::{Beside, Parting};
pub use playing::consequence::{Consequence, OwnRun};
pub use playing::controls::phases::PhaseAction;
pub use playing::highlight::Highlight;
pub use playing::outline::ListedEpisode;
pub use playing::reader::Given;
pub use playing::reader::{Activity, ReaderPosition};
pub use playing::rules::{RulesView, RunRules};
pub use playing::screen::{Breach, EventCategory, EventFilter, EventPage, LostQuorum};
pub use playing::staging::MoveProgress;
pub use playing::still::Still;
pub use playing::story::{Chapter, ChapterCaption, StoryView};
pub use playing::transport::{
    Branch, EventLine, MarkKind, Notice, NoticeKind, Scale, TimelineMark, Transport,
};
pub use playing::why::{WhyAction, WhyAnswer, WhySentence, WhyView};
pub use run::breakpoints::{Breakpoint, Condition};
pub use run::compare::{self, Comparison};
pub use run::cover::{Cover, CoverGap};
pub use run::places::place_in;
pub use run::{Bookmark, Shown};
pub use share::lesson_link::LESSON_LINK_MAX;
pub use share::share_link::{LINK_MAX, Shared};
pub use share::slides::SlideStep;
pub use zablab_sim::protocol::Profile;
pub use zablab_sim::world::command::{Command, CrashKind, Endpoint};
pub use zablab_store::base::Gather;
pub use zablab_store::base::{ClientId, Duration, Order, ServerId};
pub use zablab_store::storage::{FileEvent, MemberEvent, Unpacking};
pub use {
    features::action::ReplayAction,
    lab::replay::{OwnAction, OwnActions},
};
