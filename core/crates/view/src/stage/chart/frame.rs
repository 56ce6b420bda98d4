//! The geometry of a chart in a box: which columns and lanes it shows, and where they are.

use std::ops::Range;

use zablab_store::base::Order;

use super::model::{Chart, Column, Horizon, Lane, Run, Spot, Subject};
use super::subjects::ChartWords;
use super::{requests, signs};
use crate::Lang;
use crate::stage::layout::geometry::within;
use crate::stage::layout::width::{bold, regular};

/// Where the bands that name the phases begin, clear of the title above them, and where they end.
pub(super) const BANDS_TOP: f32 = 5.0;
pub(super) const BANDS: f32 = BANDS_TOP + 22.0;
/// The distance between the two lines of a heading.
pub(super) const LINE: f32 = 16.0;
/// The height of the bands and the headings together.
pub(super) const HEADER: f32 = BANDS + 2.0 * LINE + 7.0;
/// The room below the last lane, for its captions and a note.
const FOOTER: f32 = 17.0;
/// The least distance between two lanes, and the one below which idle clients lose theirs.
const PITCH: (f32, f32) = (24.0, 34.0);
const PITCH_MAX: f32 = 112.0;
/// Up to so many clients have a lane in the lowest box, and so many on paper.
const CLIENTS: (usize, usize) = (3, 8);
/// The room on either side of what a column holds.
const PAD: f32 = 5.0;
/// From this width on, columns are wide enough for the name of their phase.
const WIDE: f32 = 560.0;
/// How much wider the columns of a short run may become to fill the box.
const STRETCH_MAX: f32 = 1.7;

/// What decides the widths of the columns. It is the same for all moves of a stage.
#[derive(Clone, Copy)]
pub(super) struct Scale<'a> {
    pub(super) words: ChartWords<'a>,
    /// The size of all text.
    pub(super) font: f32,
    /// Where the columns begin, and where they must end.
    pub(super) left: f32,
    pub(super) right: f32,
    stretch: f32,
}

pub(super) struct PlacedColumn {
    pub(super) x: f32,
    pub(super) width: f32,
    /// The x at which each slot's arrows end and its signs begin.
    slots: Vec<f32>,
}

pub(super) struct Frame<'a> {
    pub(super) scale: Scale<'a>,
    pub(super) window: Range<usize>,
    /// The number of moves that are shown.
    pub(super) moves: usize,
    pub(super) columns: Vec<PlacedColumn>,
    /// From top to bottom, each with its y.
    pub(super) lanes: Vec<(Lane, f32)>,
    pub(super) pitch: f32,
    /// Where the lanes begin, and where the picture ends.
    pub(super) top: f32,
    pub(super) height: f32,
    /// The number of clients that act in the window, but have found no room.
    pub(super) missing_clients: usize,
}

impl<'a> Scale<'a> {
    pub(super) fn of(words: ChartWords<'a>, width: f32) -> Self {
        let all = words.chart.first_column(usize::MAX)..words.chart.columns.len();
        Self::for_columns(words, width, all)
    }

    /// If `all` these columns fit into the width, they get larger text and become wider.
    pub(super) fn for_columns(words: ChartWords<'a>, width: f32, all: Range<usize>) -> Self {
        let least = match words.lang {
            Lang::En if width < 760.0 => 12.0,
            _ => 13.0,
        };
        let with_font = |font: f32| {
            let names = words.chart.clients.iter();
            let names = names.map(|it| bold(font + 1.0).width(&words.lane(*it)) + 12.0);
            let names = names.fold(if words.chart.has_vault { 48.0 } else { 38.0 }, f32::max);
            Self {
                words,
                font,
                left: names.min(if width < WIDE { 64.0 } else { 110.0 }) + 8.0,
                right: width - 2.0,
                stretch: 1.0,
            }
        };
        let fonts = [15.0, least].into_iter();
        let mut fitting = fonts
            .filter(|it| *it == least || width >= 900.0)
            .filter_map(|font| {
                let scale = with_font(font);
                let mut used = 0.0;
                for index in all.clone() {
                    used = Some(used + scale.width(index)).filter(|it| *it < scale.room())?;
                }
                let stretch = within((scale.room() - 1.0) / used.max(1.0), 1.0, STRETCH_MAX);
                Some(Self { stretch, ..scale })
            });
        fitting.next().unwrap_or_else(|| with_font(least))
    }

    pub(super) const fn chart(&self) -> &'a Chart {
        self.words.chart
    }

    const fn room(&self) -> f32 {
        self.right - self.left
    }

    /// The height of a pill or a bar.
    pub(super) const fn pill(&self) -> f32 {
        self.font + 8.0
    }

    /// The room before each slot, and that of its widest sign.
    fn slots(&self, column: &Column) -> Vec<(f32, f32)> {
        let long = if self.right < WIDE { 30.0 } else { 42.0 };
        let sizes = column.slots.iter().enumerate().map(|(index, slot)| {
            let signs = slot.signs.iter().map(|it| signs::width(self, *it));
            let gap = match slot.run {
                Run::Long => long,
                Run::Short => 12.0,
                Run::None if index > 1 => 5.0,
                Run::None => 0.0,
            };
            (gap, signs.fold(0.0, f32::max))
        });
        sizes.collect()
    }

    pub(super) fn width(&self, index: usize) -> f32 {
        let (chart, font) = (self.chart(), self.font);
        let column = &chart.columns[index];
        if column.is_omitted {
            return if chart.columns[index - 1].is_omitted {
                0.0
            } else {
                36.0
            };
        }
        let slots: f32 = self.slots(column).iter().map(|it| it.0 + it.1).sum();
        let [name, detail] = self.words.heading(column);
        let heading = bold(font)
            .width(&name)
            .max(regular(font).width(&detail).min(150.0));
        let request = column.request.map_or(0.0, |it| requests::width(self, it));
        let width = match column.subject {
            Subject::Start if slots == 0.0 => return 0.0,
            Subject::Start => return (slots + 2.0 * PAD).min(self.room()),
            Subject::Wait(_) => return heading + 2.0 * PAD,
            _ => slots.max(heading + 4.0).max(request).max(20.0) + 2.0 * PAD,
        };
        (width.max(self.share_of_band(index)) * self.stretch).min(self.room())
    }

    /// The part of its band's name that a column must have room for.
    fn share_of_band(&self, index: usize) -> f32 {
        let columns = &self.chart().columns;
        if self.right < WIDE {
            return 0.0;
        }
        let is_mate = |it: &&Column| it.band == columns[index].band;
        let before = columns[..index].iter().rev().take(3).take_while(is_mate);
        let mates = before.chain(columns[index..].iter().take(4).take_while(is_mate));
        let mates = mates.filter(|it| !matches!(it.subject, Subject::Wait(_)));
        let name = bold(self.font).width(&self.words.band(&columns[index]));
        (name + 24.0) / mates.count().max(1) as f32
    }

    /// The last of these columns that fit together.
    pub(super) fn last_of(&self, columns: Range<usize>) -> Range<usize> {
        columns.end - self.fitting(columns.clone().rev())..columns.end
    }

    /// The first of these columns that fit together.
    pub(super) fn first_of(&self, columns: Range<usize>) -> Range<usize> {
        columns.start..columns.start + self.fitting(columns)
    }

    fn fitting(&self, columns: impl Iterator<Item = usize>) -> usize {
        let mut used = 0.0;
        let fits = |index: &usize| {
            used += self.width(*index);
            used <= self.room()
        };
        columns.take_while(fits).count()
    }

    fn place(&self, index: usize, x: f32) -> PlacedColumn {
        let (column, width) = (&self.chart().columns[index], self.width(index));
        let sizes = match column.is_omitted {
            true => vec![(0.0, 0.0); column.slots.len()],
            false => self.slots(column),
        };
        let pad = PAD.min(width / 2.0);
        let (needed, room) = (
            sizes.iter().map(|it| it.0 + it.1).sum::<f32>(),
            width - 2.0 * pad,
        );
        // Spare room goes to the arrows. A column without any has its signs in the middle.
        let is_long = |slot: usize| column.slots[slot].run == Run::Long;
        let long = (0..sizes.len()).filter(|it| is_long(*it)).count();
        let (spare, squeeze) = ((room - needed).max(0.0), (room / needed.max(0.1)).min(1.0));
        let mut at = x + pad;
        let slots = sizes.iter().enumerate().map(|(slot, (gap, sign))| {
            at += match long {
                0 if slot == 1 => spare / 2.0,
                _ if is_long(slot) => spare / long as f32,
                _ => 0.0,
            };
            at += (gap + sign) * squeeze;
            at - sign * squeeze
        });
        PlacedColumn {
            x,
            width,
            slots: slots.collect(),
        }
    }
}

impl<'a> Frame<'a> {
    /// The lanes of the servers and the vault, which every picture has.
    fn fixed_lanes(words: ChartWords<'_>) -> Vec<Lane> {
        let servers = words.outline.order.iter().map(|it| Lane::Server(*it));
        Vec::from_iter(servers.chain(words.chart.has_vault.then_some(Lane::Vault)))
    }

    pub(super) fn min_height(words: ChartWords<'_>) -> f32 {
        // So many lanes fit into a frame in an article. A large ensemble leaves the clients fewer.
        const IN_FRAME: usize = 9;
        let fixed = Self::fixed_lanes(words).len();
        let for_clients = IN_FRAME.saturating_sub(fixed).clamp(1, CLIENTS.0);
        let lanes = fixed + words.chart.clients.len().min(for_clients);
        HEADER + lanes as f32 * PITCH.0 + FOOTER
    }

    /// The lanes begin at `top`. Without a `height`, the picture takes as much as reads well.
    pub(super) fn new(
        scale: Scale<'a>,
        (window, moves): (Range<usize>, usize),
        (top, height): (f32, Option<f32>),
    ) -> Self {
        let mut x = scale.left;
        let columns = window.clone().map(|index| {
            let column = scale.place(index, x);
            x += column.width;
            column
        });
        let columns = columns.collect();
        let (chart, fixed) = (scale.chart(), Self::fixed_lanes(scale.words));
        let room = |pitch: f32| {
            let lanes = ((height? - top - FOOTER + 0.5) / pitch) as usize;
            Some(lanes.saturating_sub(fixed.len()))
        };
        let mut lanes = chart.clients.clone();
        let mut missing_clients = 0;
        if lanes.len() > room(PITCH.1).unwrap_or(CLIENTS.0) {
            lanes = chart.active_clients(&window);
            let most = room(PITCH.0).unwrap_or(CLIENTS.1);
            missing_clients = lanes.len().saturating_sub(most);
            lanes.truncate(most);
            lanes.order();
        }
        lanes.extend(fixed);
        let count = lanes.len().max(1) as f32;
        let pitch = match height {
            Some(height) => ((height - top - FOOTER) / count).min(PITCH_MAX),
            None => within(260.0 / count, 38.0, 56.0),
        };
        let ys = (0..).map(|nth: u16| top + pitch * (f32::from(nth) + 0.5));
        Self {
            scale,
            window,
            moves,
            columns,
            lanes: lanes.into_iter().zip(ys).collect(),
            pitch,
            top,
            height: height.unwrap_or(top + pitch * count + FOOTER),
            missing_clients,
        }
    }

    pub(super) const fn horizon(&self) -> Horizon {
        Horizon {
            column: self.window.end,
            moves: self.moves,
        }
    }

    pub(super) fn y(&self, lane: Lane) -> Option<f32> {
        let found = self.lanes.iter().find(|(it, _)| *it == lane);
        found.map(|(_, y)| *y)
    }

    /// A spot outside the window is at its edge.
    pub(super) fn x(&self, spot: Spot) -> f32 {
        match spot.column.checked_sub(self.window.start) {
            None => self.scale.left,
            Some(nth) => (self.columns.get(nth)).map_or(self.end(), |it| it.slots[spot.slot]),
        }
    }

    /// Where the last column ends.
    pub(super) fn end(&self) -> f32 {
        let last = self.columns.last();
        last.map_or(self.scale.left, |it| it.x + it.width)
    }

    /// Where the lanes end.
    pub(super) fn bottom(&self) -> f32 {
        self.top + self.pitch * self.lanes.len() as f32
    }

    /// Whether what happens at a spot is drawn.
    pub(super) fn shows(&self, spot: Spot) -> bool {
        spot.column >= self.window.start
            && self.horizon().has(spot)
            && !self.scale.chart().columns[spot.column].is_omitted
    }

    /// The columns that take room, each with its index.
    pub(super) fn drawn_columns(&self) -> impl Iterator<Item = (usize, &Column, &PlacedColumn)> {
        let all = self.window.clone().zip(&self.columns);
        let all = all.map(|(index, placed)| (index, &self.scale.chart().columns[index], placed));
        all.filter(|(_, _, placed)| placed.width > 0.0)
    }
}

impl Chart {
    /// The column with which the picture after this move begins if it has room for all.
    pub(super) fn first_column(&self, moves: usize) -> usize {
        match self.set_up > 0 && moves > self.set_up {
            true => self.moves[self.set_up].end,
            false => 0,
        }
    }

    /// The clients that act in these columns or wait throughout, the latest to act first.
    fn active_clients(&self, window: &Range<usize>) -> Vec<Lane> {
        let acting = self.columns[window.clone()]
            .iter()
            .rev()
            .flat_map(|it| &it.lanes);
        let waiting = self
            .requests_in(window)
            .map(|(_, it)| Lane::Client(it.client));
        let mut clients = Vec::new();
        for lane in acting.copied().chain(waiting) {
            if matches!(lane, Lane::Client(_)) && !clients.contains(&lane) {
                clients.push(lane);
            }
        }
        clients
    }
}
