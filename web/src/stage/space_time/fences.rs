//! Labels for events that affect the whole ensemble, such as a network partition or a restore. Each such event is drawn as
//! a line across the diagram, called a fence.
//!
//! The labels of all tiles (sections of the diagram) share one row and are laid out together. A label goes after its
//! fence, or before it if the next fence is too close. A label that would overlap an earlier one is left out. The label of
//! a future event never extends back across the cursor that marks the current moment.

use yew::prelude::*;
use zablab_view::Lang;
use zablab_view::space_time::labels::{LabelSide, fence_sides};
use zablab_view::space_time::{Column, SpaceTime};

use super::axis::Axis;
use super::focus::DiagramFocus;
use crate::base::words;

/// The position of the row of labels across the time axis, in thousandths of a percent.
const ROW: u32 = 3_500;

/// The labels of the ensemble-wide events in the rendered tiles, each with the side that it is drawn on.
pub(super) struct Fences<'a> {
    axis: Axis,
    lang: Lang,
    focus: Option<&'a DiagramFocus>,
    placed: Vec<(&'a Column, LabelSide)>,
}

impl<'a> Fences<'a> {
    pub(super) fn of(
        picture: &'a SpaceTime,
        axis: Axis,
        lang: Lang,
        focus: Option<&'a DiagramFocus>,
    ) -> Self {
        let columns = picture.tiles.iter().flat_map(|tile| &tile.columns);
        let all: Vec<&Column> = columns
            .filter(|column| column.who.is_none() && column.label.is_some())
            .collect();
        let sides = if axis.down {
            vec![Some(LabelSide::Behind); all.len()]
        } else {
            let width = |column: &Column| {
                let label = column.label.as_ref().map(|label| label.get(lang));
                label.map_or(0, words::label_width) as i64 + 24
            };
            let places: Vec<_> = all.iter().map(|c| (axis.along(c.at), width(c))).collect();
            fence_sides(&places, axis.along(picture.now.at))
        };
        let placed = all.into_iter().zip(sides);
        Self {
            axis,
            lang,
            focus,
            placed: placed.filter_map(|(c, side)| Some((c, side?))).collect(),
        }
    }

    /// Draws the labels of the events for which `wanted` returns true.
    pub(super) fn draw(&self, wanted: impl Fn(&Column) -> bool) -> Html {
        let wanted = self.placed.iter().filter(|(column, _)| wanted(column));
        wanted
            .map(|(column, side)| self.label(column, *side))
            .collect()
    }

    fn label(&self, column: &Column, side: LabelSide) -> Html {
        let dim = self.focus.filter(|focus| !focus.has(column)).map(|_| "dim");
        let (before, x, y) = match (self.axis.down, side) {
            (true, _) => (None, "12", "-12"),
            (false, LabelSide::Before) => (Some("before"), "-8", ".5"),
            (false, LabelSide::Behind) => (None, "13", ".5"),
        };
        let text = column.label.as_ref().map(|label| label.get(self.lang));
        let words =
            html! { <text class={classes!("evl", "fencel", before, dim)} {x} {y}>{ text }</text> };
        self.axis.at((self.axis.along(column.at), ROW), words)
    }
}
