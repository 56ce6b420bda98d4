//! The selection in the disk panel. It is kept while another panel is shown.

use zablab_view::Target;
use zablab_view::disk::{FileSelection, Pick};

/// The selected file, the selected part of it (a log record, for example), and how they are shown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct DiskChoice {
    /// The file and the part of it; by default the newest record of the newest transaction log.
    pub(crate) shown: FileSelection,
    /// Whether the parts are shown as a list instead of a row of cells.
    pub(crate) list: bool,
    /// Whether bytes are shown instead of fields, if there is no room for both.
    pub(crate) bytes: bool,
    /// The log entry or file that was last selected here because it was opened in the inspector. Remembering it keeps the
    /// panel from jumping to the same item again.
    pub(crate) inspected: Option<Target>,
    /// The index of the first visible row in the list of parts, or `None` until the user pages through that list.
    pub(crate) first: Option<usize>,
}

impl DiskChoice {
    /// Selects a part of a file. Without a file name, the file that contains the part is used.
    pub(super) fn open(&mut self, file: Option<String>, pick: Pick) {
        self.shown = FileSelection { file, pick };
        self.first = None;
    }
}
