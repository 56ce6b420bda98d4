//! Places the labels of the diagram so that they cover neither each other nor an event's icon.

use super::lanes::lane_of;
use super::{Column, EndView, Lane, TILE, Tile};
use zablab_store::base::Lang;

/// The width in pixels assumed for an event's label when it is in another tile, so that its real width is unknown.
const WORDS: i64 = 90;
/// The minimum distance between two server or client lines at which a label fits between them, in thousandths of a percent
/// of the plot's height. In a low window, five lines are already too close.
const CLOSE: u32 = 21_000;

/// The labels of one tile, in a diagram whose time runs from left to right.
#[derive(Clone, Copy, Debug)]
pub struct TileLabels<'a> {
    pub tile: &'a Tile,
    pub lanes: &'a [Lane],
    /// The width of a cell in pixels.
    pub pitch: u64,
    pub lang: Lang,
}

/// Where a label stands in relation to its event's icon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabelPlace {
    After,
    Above,
    Below,
}

impl TileLabels<'_> {
    /// Returns `None` if the label fits nowhere. The event list still describes the event then.
    pub fn place(&self, column: &Column) -> Option<LabelPlace> {
        if !self.is_followed_closely(column) {
            Some(LabelPlace::After)
        } else if !self.has_words_below(column) {
            Some(LabelPlace::Above)
        } else {
            (!self.is_blocked_below(column, self.height(column.who?))).then_some(LabelPlace::Below)
        }
    }

    /// Whether an event's label extends past the position `at` on the time axis.
    pub fn reaches(&self, column: &Column, at: u64) -> bool {
        self.ends(column) > self.along(at)
    }

    const fn along(&self, half_cells: u64) -> i64 {
        (half_cells * self.pitch / 2) as i64
    }

    fn height(&self, end: EndView) -> u32 {
        lane_of(self.lanes, end).map_or(0, |lane| lane.at)
    }

    /// The pixel position at which an event's label ends, including room for half of the next icon.
    fn ends(&self, column: &Column) -> i64 {
        let label = column.label.as_ref();
        let width = label.map_or(0, |label| label_width(label.get(self.lang)));
        self.along(column.at) + width as i64 + 28
    }

    /// Whether the icon of the next event on the same line could cover this event's label.
    fn is_followed_closely(&self, column: &Column) -> bool {
        let ends = self.ends(column);
        // The next tile's events are not known here, so assume an overlap if the label extends into that tile.
        let tile = self.along((self.tile.index + 1) * TILE * 2);
        let later = self.tile.columns.iter();
        let mut later = later.filter(|c| c.at > column.at && c.who == column.who);
        ends > tile || later.any(|c| self.along(c.at) < ends)
    }

    /// Whether an event's label must go below its server's or client's line, because it fits neither after the icon nor
    /// above it.
    ///
    /// Above the top line there is never room, because the bands that name the leader are there. Above any other line, the
    /// label of an event on a higher line may be in the way.
    fn has_words_below(&self, column: &Column) -> bool {
        let Some(who) = column.who.filter(|_| self.is_followed_closely(column)) else {
            return false;
        };
        let height = self.height(who);
        let is_first = |line: u32| self.lanes.iter().all(|lane| line <= lane.at);
        let is_above = |line: u32, room: u32| line < height && height - line < room;
        // If the label on the higher line hangs below that line, two labels must fit between the lines.
        let room = |below: bool| if below { 2 * CLOSE } else { CLOSE };
        // The previous tile's labels are not known here, so near the start of this tile assume that they are in the way.
        let begins = self.along(self.tile.index * TILE * 2);
        if self.along(column.at) < begins + WORDS {
            let mut lines = self.lanes.iter().map(|lane| self.height(lane.who));
            return is_first(height) || lines.any(|line| is_above(line, room(is_first(line))));
        }
        let in_the_way = |other: &Column| {
            let (starts, ends) = (self.along(other.at), self.ends(other));
            let across = ends > self.along(column.at) && starts < self.ends(column);
            let line = other.who.map(|who| self.height(who));
            let line = line.filter(|line| across && other.label.is_some() && *line < height);
            line.is_some_and(|line| is_above(line, room(self.has_words_below(other))))
        };
        is_first(height) || self.tile.columns.iter().any(in_the_way)
    }

    /// Whether this event's label, if put below its line, would overlap the label of an event on a nearby lower line.
    fn is_blocked_below(&self, column: &Column, height: u32) -> bool {
        let starts = self.along(column.at);
        self.tile.columns.iter().any(|other| {
            let line = other.who.map(|who| self.height(who));
            other.label.is_some()
                && line.is_some_and(|line| line > height && line - height < CLOSE)
                && self.ends(other) > starts
                && self.along(other.at) < self.ends(column)
                && !self.is_followed_closely(other)
        })
    }
}

/// Estimates the width of a label in pixels. A Chinese character is about twice as wide as a Latin one.
pub fn label_width(text: &str) -> u64 {
    text.chars()
        .map(|c| if c.is_ascii() { 7 } else { 13 })
        .sum()
}

/// Whether a label is drawn before or after its line on the time axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabelSide {
    Before,
    Behind,
}

/// Chooses a side for the label of each event of the whole ensemble, or `None` if it does not fit. `places` holds the
/// position of each line and the width of its label, from left to right. `now` is the current position.
pub fn fence_sides(places: &[(i64, i64)], now: i64) -> Vec<Option<LabelSide>> {
    let mut free = i64::MIN;
    let mut sides = Vec::with_capacity(places.len());
    for (at, &(line, width)) in places.iter().enumerate() {
        let clear = places
            .get(at + 1)
            .is_none_or(|(next, _)| line + width <= *next);
        let reaches_back = line - width < now && now < line;
        let side = if !clear && line - width >= free && !reaches_back {
            Some(LabelSide::Before)
        } else {
            (line >= free).then_some(LabelSide::Behind)
        };
        match side {
            Some(LabelSide::Before) => free = line,
            Some(LabelSide::Behind) => free = line + width,
            None => {}
        }
        sides.push(side);
    }
    sides
}

#[cfg(test)]
mod tests {
    use super::*;
    use LabelSide::{Before, Behind};

    #[test]
    fn words_stand_behind_their_line_where_there_is_room() {
        let sides = fence_sides(&[(100, 80), (200, 80), (300, 80)], 0);
        assert_eq!(sides, [Some(Behind); 3]);
    }

    #[test]
    fn before_a_close_line_they_change_the_side_and_without_room_they_give_way() {
        let sides = fence_sides(&[(100, 80), (120, 80), (130, 80)], 500);
        assert_eq!(sides, [Some(Before), Some(Behind), None]);
    }

    #[test]
    fn what_is_to_come_does_not_reach_back_over_the_cursor() {
        assert_eq!(
            fence_sides(&[(100, 80), (120, 80)], 60),
            [Some(Behind), None]
        );
        assert_eq!(fence_sides(&[(100, 80), (120, 80)], 100)[0], Some(Before));
    }
}
