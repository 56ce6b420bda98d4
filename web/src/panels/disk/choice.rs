//! What the user has chosen in the disk panel. It is kept while another panel is shown.

use zablab_view::Target;
use zablab_view::disk::{Choice, Pick};

/// The file, the part, and how they are shown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct DiskChoice {
    /// The file and the part; by default the newest record of the newest log.
    pub(crate) shown: Choice,
    /// The parts are a list instead of a row of cells.
    pub(crate) list: bool,
    /// Bytes instead of fields, where there is no room for both.
    pub(crate) bytes: bool,
    /// What was looked at closely when that was chosen.
    pub(crate) inspected: Option<Target>,
    /// The first part of the list, once the user went through it.
    pub(crate) first: Option<usize>,
}

impl DiskChoice {
    /// Shows a part of a file; without a name, of the file that has it.
    pub(super) fn open(&mut self, file: Option<String>, pick: Pick) {
        self.shown = Choice { file, pick };
        self.first = None;
    }
}
