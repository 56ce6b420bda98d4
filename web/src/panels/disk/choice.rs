//! The selection in the disk panel. It is kept while another panel is shown.

use zablab_view::Target;
use zablab_view::disk::{Choice, Pick};

/// The selected file, the selected part of it (a log record, for example), and how they are shown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct DiskChoice {
    /// The file and the part; by default the newest record of the newest log.
    pub(crate) shown: Choice,
    /// Whether the parts are shown as a list instead of a row of cells.
    pub(crate) list: bool,
    /// Whether bytes are shown instead of fields, if there is no room for both.
    pub(crate) bytes: bool,
    /// The item in the inspector when this selection was last updated to match it.
    pub(crate) inspected: Option<Target>,
    /// The first row of the list, once the user has paged through it.
    pub(crate) first: Option<usize>,
}

impl DiskChoice {
    /// Selects a part of a file. Without a file name, the file that contains the part is used.
    pub(super) fn open(&mut self, file: Option<String>, pick: Pick) {
        self.shown = Choice { file, pick };
        self.first = None;
    }
}
