//! The messages view: a sequence chart that grows by one move at a time.

mod controls;

pub use controls::{ChartColumn, ChartControls};

use super::{Animation, Shot, Table};
use crate::Lang;

impl Shot {
    /// The chart of the last `moves` moves up to this one for paper, in as many rows of this width
    /// as it needs. The first of these moves gets the number 1 above its columns. The result is
    /// empty unless the shot was built for the messages view.
    pub fn chart_rows(&self, _moves: usize, _width: u32, _lang: Lang) -> Vec<Animation> {
        Vec::new()
    }

    /// The clients' requests for a screen reader, if the move is drawn as a chart.
    pub fn requests_table(&self, _lang: Lang) -> Option<Table> {
        None
    }
}

impl Animation {
    /// What the reader can do with a chart. It is `None` in the other views.
    pub const fn chart_controls(&self) -> Option<&ChartControls> {
        None
    }
}
