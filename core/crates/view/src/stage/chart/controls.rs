//! The parts of a chart that a front end makes pressable.

use crate::stage::{Area, Pressable};
use crate::telling::moves::MovePosition;

/// The visible columns of a chart, and the way to the others. Areas are in the picture's units.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ChartControls {
    /// From left to right. A wait is not among them.
    pub columns: Vec<ChartColumn>,
    /// The id of each message in the columns, with the corners of its arrow.
    pub arrows: Vec<(u64, Vec<(f32, f32)>)>,
    /// If columns have scrolled out to the left: the place of the drawn arrow that brings them
    /// back, and the value for [`Shot::scrolled`](crate::stage::Shot::scrolled) that does so.
    pub earlier: Option<(Area, usize)>,
    /// The same for the columns on the right, after the reader has scrolled back.
    pub later: Option<(Area, usize)>,
}

/// One column of a chart.
#[derive(Clone, Debug, PartialEq)]
pub struct ChartColumn {
    /// The heading in words, for a screen reader.
    pub name: String,
    /// The index of the column's last step in the run.
    pub last_step: u64,
    /// The position in the run after the move that added the column.
    pub position: MovePosition,
    pub heading: Area,
    /// The whole column below its heading.
    pub body: Area,
    /// Its messages from top to bottom, each with an area around the middle of its arrow.
    pub messages: Vec<Pressable>,
}
