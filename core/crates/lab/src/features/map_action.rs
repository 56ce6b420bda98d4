//! What a reader can do with the failure map or an experiment.

use zablab_store::base::ServerId;

use crate::explore::FaultKind;

/// Where an action has `watch`, the run plays. Without it, the run waits before its fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MapAction {
    /// Opens the map on this server and the current moment, or else on the reader's last fault.
    Open(Option<ServerId>),
    /// Shows the map that a URL fragment names.
    Follow {
        fragment: String,
        watch: bool,
    },
    /// Returns to the moment at which the map was opened.
    Close,
    /// Selects a cell by the keys of its row and of an event.
    Select(String, String),
    /// Selects a value of an experiment, and perhaps one of its runs.
    Choose {
        value: usize,
        run: Option<usize>,
    },
    /// Turns the switch on or off.
    Compare(bool),
    /// Gives the switch other options of the `ensemble` line, and turns it on.
    CompareWith(String),
    Fault(FaultKind),
    /// Judges the runs by a fact, or again by the write.
    Fact(Option<String>),
    From(Option<String>),
    To(Option<String>),
    Repeat(bool),
    /// Searches for a failure, and shows its run if there is one.
    Search {
        watch: bool,
    },
    /// Ends the search, or else leaves the remaining cells blank.
    Stop,
    Continue,
    /// Shows the selected run on the stage.
    Watch {
        watch: bool,
    },
    /// Returns from that run to the map or the experiment.
    Back,
}
