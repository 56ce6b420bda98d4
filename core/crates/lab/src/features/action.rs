//! The actions, such as play, step or undo, that a front end can send to the lab.

use std::sync::Arc;

use zablab_sim::protocol::Profile;
use zablab_sim::world::command::Command;
use zablab_store::base::{ClientId, ServerId};
use zablab_view::inspect::{Operation, PastChange};
use zablab_view::moves::MovePosition;
use zablab_view::rules::Rule;

use crate::base::unit::Unit;
use crate::content::lesson::Lesson;
use crate::features::backup::drill::Plan;
use crate::features::map_action::MapAction;
use crate::playing::controls::phases::PhaseAction;
use crate::playing::reader::Given;
use crate::playing::screen::EventFilter;
use crate::playing::why::WhyAction;
use crate::share::share_link::{Shared, Unreadable, decoded, ends_before_run, value};

pub use crate::base::unit::Direction;
pub use crate::playing::playback::Speed;

/// What the footer of an own run does. Actions are counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayAction {
    ToStart,
    PlayFromStart,
    /// Pauses at the action's first move.
    GoTo(usize),
    Without(usize),
    /// Makes a shared run the reader's own.
    TakeOver,
}

/// One thing that the user asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Play,
    Pause,
    /// Pauses, and skips to the end of the animation that is currently playing.
    Hold,
    /// Goes this many steps forward, or back if the count is negative.
    Step(i64),
    /// Steps once by the selected unit.
    StepUnit(Direction),
    /// Steps once by the given unit.
    StepBy(Unit, Direction),
    /// Goes to the next or previous breakpoint hit.
    StepHit(Direction),
    /// Goes to the next or previous bookmark, wrapping around at the ends.
    StepBookmark(Direction),
    /// Goes to the position with this name; see [`crate::Anchor`].
    Go(String),
    /// Shows the run as it was after this many steps.
    Seek(u64),
    /// Pauses after the move that ends at this position.
    SeekMove(MovePosition),
    /// Shows the beat (a named moment of the script) with this name, if there is one.
    SeekBeat(String),
    /// Shows the step in which a client got the reply to a request, or lost the connection while waiting for it. The request is
    /// given by its index in the client's history.
    SeekTold(ClientId, u32),
    /// Goes to the next chapter of the lesson, or to the next notable event. With `watch`, the run plays up to that point, and a
    /// second `Next` during playback jumps to it. In the story view, a second `Next` only ends the current animation or the pause
    /// after it.
    Next {
        /// Plays the steps instead of jumping over them.
        watch: bool,
    },
    /// Jumps to the next chapter, or to the next notable event, such as a new leader, a commit or a crash.
    NextChapter,
    /// Goes forward or back by one move. A move is a group of similar steps that are shown as one animation.
    Move {
        direction: Direction,
        /// Animates the move if it goes forward.
        watch: bool,
    },
    /// Replays the steps that lead to the current chapter.
    Again {
        /// Plays the steps instead of jumping over them.
        watch: bool,
    },
    /// Answers or skips the question that is currently shown.
    Give(Given),
    /// Starts the lesson's exercise, or lets the user experiment freely if it has none. The user's commands go to a fork of the
    /// run, so the lesson's scripted run is not changed.
    FreePlay,
    /// Acts on the current attempt at the lesson's task. Outside a task, this action is ignored.
    Task(crate::content::task::TaskAction),
    /// Enters the lesson's task, replays this attempt at it, and shows the result.
    ReplayAttempt(crate::content::task::Attempt),
    /// Returns to the lesson's scripted run from the fork in which the user has been experimenting.
    BackToLesson,
    /// Sends the client write that the lesson tracks, or any write if it tracks none, and continues the run to the result.
    SendWrite {
        /// Plays the steps instead of jumping over them.
        watch: bool,
    },
    /// Performs a command at the current step, and continues to its result.
    TryOut {
        command: Command,
        /// Plays the steps instead of jumping over them.
        watch: bool,
    },
    /// Performs an operation chosen from a menu at the current step, and simulates until the ensemble has finished reacting.
    Act {
        operation: Operation,
        /// Plays the steps instead of jumping over them.
        watch: bool,
    },
    SetSpeed(Speed),
    /// Selects the unit by which [`Action::StepUnit`] moves, such as a message or a chapter.
    SetUnit(Unit),
    /// Sets (`true`) or clears (`false`) a breakpoint. The string is the text form of a [`crate::Condition`], such as
    /// `commit:1.7`.
    Break(String, bool),
    /// Toggles the bookmark at the current step.
    Bookmark,
    NameBookmark(usize, String),
    RemoveBookmark(usize),
    /// Performs a command at the current step. If that step is in the past, a new branch starts there and the old one is kept.
    Perform(Command),
    /// Changes one past event and replays the user's later commands. The result is a new branch, and the old one is kept.
    WhatIf(PastChange),
    /// Tries a restore on copies of the run, see [`crate::DrillView`].
    Drill(Plan),
    /// Turns one of the trial restores that `Drill` has run, given by its index, into a branch of the run.
    KeepTrial(usize),
    /// Has a client of this server send a write. A client is created if the server has none that is connected and can send a
    /// request.
    Write(ServerId),
    /// Partitions a server from all other servers and clients.
    Isolate(ServerId),
    /// Creates a client that connects to this server first, and shows its console.
    Connect(ServerId),
    /// Shows the console of a client.
    Console(ClientId),
    /// Enters a line in the console of a client. The run plays until the reply arrives.
    Enter(ClientId, String),
    /// Enters typed or pasted lines in the console of the client with this name. They wait for earlier lines of all consoles.
    Type {
        client: String,
        text: String,
        /// Plays the steps instead of jumping over them.
        watch: bool,
    },
    /// Shows or hides the consoles below the stage of every sandbox.
    ShowConsoles(bool),
    /// Shows the consoles in lessons too, unless a lesson says `consoles: no`.
    ShowConsolesEverywhere,
    /// Opens the protocol's rules at this one, or closes them. The run is left as it is.
    OpenRule(Option<Rule>),
    Why(WhyAction),
    Replay(ReplayAction),
    /// Stops waiting for the reply in a client's console. The request itself is not cancelled.
    Interrupt(ClientId),
    /// Starts loading a built-in scenario, which will replace the current run.
    Open(String),
    /// Starts loading a lesson from a user's Markdown file. It will replace the current run.
    OpenLesson(Arc<Lesson>),
    /// Starts loading a script, which will replace the current run. An invalid script changes nothing.
    Load(String),
    /// Starts loading the script of a shared link, and then goes to the link's step.
    Follow(Shared),
    /// Like `Follow`, for a link that gives its position by name and has no digest (hash of the run) to verify.
    LoadAt {
        /// The scenario that the run started from.
        scenario: Option<String>,
        /// The script of the whole run.
        script: String,
        /// The position to show; see [`crate::Anchor`].
        at: String,
    },
    /// Starts replaying a run that [`crate::Lab::saved`] returned.
    Restore(String),
    /// Checks again whether a server could start from each imported data directory, this time by the recovery rules of the
    /// given ZooKeeper release.
    Judge(Profile),
    /// Starts an ensemble from the imported disks. For each server, the list holds the index of its disk, or `None`.
    UseDisks(Vec<Option<usize>>),
    /// Shows the imported disk with this index in the storage view, or closes that view.
    OpenDisk(Option<usize>),
    /// Closes the view of the imported disks.
    CloseImport,
    /// Cancels the background work in progress, such as loading a script or importing data directories.
    Stop,
    /// Filters the event list.
    FilterEvents(EventFilter),
    /// Undoes the last edit.
    Undo,
    /// Redoes the edit that was undone last.
    Redo,
    /// Shows another branch.
    SwitchBranch(usize),
    NameBranch(usize, String),
    /// Deletes a branch, unless it is the only one.
    DeleteBranch(usize),
    /// Compares two branches. `None` ends the comparison.
    Compare(Option<(usize, usize)>),
    /// Shows or hides a second run, with the bug fixed, next to a run that demonstrates a bug; see `Lab::compares`.
    Beside(bool),
    /// Shows the present moment in this layout. If it is the author's for this moment, the later
    /// chapters of a lesson choose theirs again.
    Layout(zablab_view::stage::StageLayout),
    /// Like [`Action::Layout`], but for every chapter, as an address asks for it.
    KeepLayout(zablab_view::stage::StageLayout),
    /// Scrolls the table of the servers' logs by this many columns, towards older transactions if negative. With `None`, the
    /// table follows the newest transaction again.
    Columns(Option<i32>),
    /// Dismisses the status message that is shown to the user.
    Dismiss,
    /// Has a client count the value of a znode up, starting with `from`, and plays on until it is stopped.
    KeepWriting {
        path: String,
        from: u32,
    },
    /// Acts on the failure map.
    Map(MapAction),
    /// Until the next `Play`, each action shows only its first step, so that faults can be combined.
    StayPaused,
    /// Chooses the client that sends the next write of the form.
    ChooseWriter(String),
    Phase(PhaseAction),
}

impl From<Operation> for Action {
    fn from(operation: Operation) -> Self {
        match operation {
            Operation::Do(command) => Self::Perform(command),
            Operation::Isolate(server) => Self::Isolate(server),
            Operation::Write(server) => Self::Write(server),
            Operation::Connect(server) => Self::Connect(server),
            Operation::WhatIf(change) => Self::WhatIf(change),
            operation @ (Operation::Ask(..)
            | Operation::LoseAllDisks
            | Operation::RestoreTo(..)) => Self::Act {
                operation,
                watch: false,
            },
        }
    }
}

impl Shared {
    /// Returns the action that opens the run in a URL fragment, or `None` if the fragment holds no run. Unlike
    /// [`Self::read`], it also accepts a link without a digest (hash of the run), and one that gives its position by name.
    pub fn action(fragment: &str, scenario: Option<String>) -> Option<Result<Action, Unreadable>> {
        if ends_before_run(fragment) {
            return Some(Err(Unreadable));
        }
        if let Ok(shared) = Self::read(fragment, scenario.clone())? {
            return Some(Ok(Action::Follow(shared)));
        }
        let script = decoded(value(fragment, "run")?);
        let at = decoded(value(fragment, "at").unwrap_or("0"));
        let load = |(script, at): (String, String)| Action::LoadAt {
            scenario,
            script,
            at: at.trim().to_owned(),
        };
        Some(script.zip(at).map(load).ok_or(Unreadable))
    }
}

impl Action {
    /// Whether a search for the next place to stop, or a long forward jump, continues in the background after this action.
    /// All actions except the few listed here cancel it.
    pub(crate) const fn keeps_search(&self) -> bool {
        matches!(
            self,
            Self::Dismiss | Self::SetSpeed(_) | Self::SetUnit(_) | Self::Break(..)
        )
    }
}
