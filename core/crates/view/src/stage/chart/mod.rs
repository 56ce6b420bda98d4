//! The messages view: a sequence chart that grows by one move at a time.
//!
//! ```text
//!          setData   PROPOSAL   fsync    ACK     OK
//!    [a]  [ setData /x “2”                     ✓ OK ]
//!           ╲                                   ╱
//!    [S1] ───╲──────────●┄┄┄┄┄[e1·3]───────────╱───
//!             ╲        ╱            ╲         ╱
//!    [S3] ━━━━━●━━━━━━●┄┄┄┄┄┄┄[e1·3]━━━━━◆━━━●━━━━━
//! ```
//!
//! Time runs to the right. Each column has one kind of event, and its heading names it, so ordinary
//! arrows need no labels.
//!
//! A chart is built once for a stage. `replay` takes the steps of each move, `events` and `history`
//! read what happens in them, and `placing` gives that its columns in the `model`. For a picture,
//! `frame` chooses the columns and lanes that fit. `header`, `lanes`, `requests`, `arrows` and
//! `signs` draw them onto a `sheet`, which also plays the motion.

mod arrows;
mod controls;
mod events;
mod frame;
mod header;
mod history;
mod lanes;
mod model;
mod placing;
mod replay;
mod requests;
mod sheet;
mod signs;
mod subjects;
mod table;

use std::ops::Range;

pub use controls::{ChartColumn, ChartControls};
pub(super) use model::Chart;
pub(super) use sheet::ChartPicture;

use super::change::{drawn, paired};
use super::client_view::Overflow;
use super::layout::plan::{StagePlan, WIDTH_MIN};
use super::story::StageLayout;
use super::{Animation, Shot, Table};
use crate::Lang;
use frame::{Frame, HEADER, Scale};
use model::Horizon;
use sheet::{FADE, Sheet};
use subjects::ChartWords;

/// A larger box shows the picture enlarged.
const LARGEST: (f32, f32) = (1_220.0, 520.0);
/// A lecture enlarges a chart only while it keeps this width, which holds a whole write.
const LECTURE_WIDTH: u32 = 1_000;
/// How many moves a reader can scroll back.
const MOVES_KEPT: usize = 60;

/// The chart as it is after the move of a shot.
#[derive(Clone, Copy)]
pub(super) struct ShotChart<'a> {
    shot: &'a Shot,
    chart: &'a Chart,
    /// The number of moves shown.
    moves: usize,
}

impl<'a> ShotChart<'a> {
    /// It is `None` unless the shot is presented as a chart.
    pub(super) fn of(shot: &'a Shot) -> Option<Self> {
        Self::in_any_layout(shot).filter(|_| shot.presentation.layout == StageLayout::Messages)
    }

    fn in_any_layout(shot: &'a Shot) -> Option<Self> {
        let (chart, moves) = shot.chart.as_ref()?;
        Some(Self {
            shot,
            chart,
            moves: *moves,
        })
    }

    fn words(&self, lang: Lang) -> ChartWords<'a> {
        ChartWords {
            chart: self.chart,
            outline: &self.shot.outline,
            lang,
        }
    }

    /// The columns that the last so many moves have added.
    fn columns(&self, moves: usize) -> Range<usize> {
        let earlier = self.moves.checked_sub(moves);
        earlier.map_or(0, |it| self.chart.moves[it].end)..self.chart.moves[self.moves].end
    }

    pub(super) fn min_height(&self, width: f32) -> f32 {
        Frame::min_height(self.words(Lang::En)) * (width / WIDTH_MIN).min(1.0)
    }

    pub(super) fn fits(&self, width: u32, height: u32) -> bool {
        width >= LECTURE_WIDTH && self.min_height(width as f32) * 1.25 <= height as f32
    }

    pub(super) fn motion_ms(&self) -> f32 {
        sheet::motion_ms(self.chart.moves[self.moves].columns.len())
    }

    pub(super) fn table(&self, lang: Lang) -> Table {
        self.words(lang).messages(self.moves)
    }

    /// The picture ends with the present move, unless the reader has scrolled to an earlier column.
    pub(super) fn animation(
        &self,
        (width, height): (f32, f32),
        lang: Lang,
        overflow: Overflow,
    ) -> Animation {
        let (can_scroll, first) = match overflow {
            Overflow::Grows => (false, None),
            Overflow::Scrolls(first) => (true, first),
        };
        let zoom = (width / LARGEST.0).min(height / LARGEST.1).max(1.0);
        let zoom = (zoom.min(width / WIDTH_MIN)).min(height / self.min_height(WIDTH_MIN));
        let scale = Scale::of(self.words(lang), width / zoom);
        let (kept, opened) = (self.columns(MOVES_KEPT), self.columns(1));
        let fresh = &self.chart.moves[self.moves].columns[..];
        // A script opens on the end of its set-up, with a chart that is still empty.
        let start = self
            .chart
            .first_column(self.moves + usize::from(self.shot.is_still()));
        let newest = scale.last_of(start.max(kept.start)..kept.end);
        // A move that only adds to older columns brings them into view.
        let older = fresh
            .first()
            .copied()
            .filter(|_| opened.is_empty() && !self.shot.is_still());
        let window = match first.or(older).filter(|it| *it < newest.start) {
            Some(first) => scale.first_of(first.max(kept.start)..kept.end),
            None => newest,
        };
        let frame = Frame::new(
            scale,
            (window.clone(), self.moves),
            (HEADER, Some(height / zoom)),
        );
        let highlighted = self.shot.presentation.highlighted.as_deref();
        let is_highlighted = |step| highlighted.is_none_or(|it| it.contains(&step));
        let mut sheet = self.sheet(&frame, &is_highlighted);
        sheet.fresh = if self.moves > 0 { fresh } else { &[] };
        if first.is_none() && !self.shot.is_still() {
            let before = scale.last_of(start.min(opened.start)..opened.start);
            let gone = before.start..window.start.min(before.end);
            sheet.animate(gone.map(|it| scale.width(it)).sum());
        }
        draw(&mut sheet, window.end == kept.end);
        // Scrolling keeps a column of what was in view.
        let earlier = scale
            .last_of(kept.start..(window.start + 1).min(window.end))
            .start;
        let earlier = earlier.min(window.start.saturating_sub(1));
        if can_scroll {
            sheet.draw_scrolling(
                (window.start > kept.start.max(1)).then_some(earlier),
                (window.end < kept.end).then(|| (window.end - 1).max(window.start + 1)),
            );
        }
        self.finish(sheet, zoom, window.end)
    }

    fn sheet<'s>(&self, frame: &'s Frame<'s>, is_highlighted: &'s dyn Fn(u64) -> bool) -> Sheet<'s>
    where
        'a: 's,
    {
        Sheet {
            frame,
            overlay: &self.shot.overlay,
            fresh: &[],
            is_highlighted,
            picture: ChartPicture::default(),
            taken: Vec::new(),
        }
    }

    /// Adds the names of the lanes, as they are before `column`. They are marks like those of the
    /// other views.
    fn finish(&self, sheet: Sheet<'_>, zoom: f32, column: usize) -> Animation {
        let (frame, scale) = (sheet.frame, &sheet.frame.scale);
        let size = (scale.right + 2.0, frame.height);
        let mut plan = StagePlan::without_servers(size, zoom, scale.words.lang);
        plan.metrics.font = scale.font;
        let is_now = column == self.columns(0).end;
        let names = |moves: usize| {
            let horizon = Horizon { column, moves };
            drawn(
                frame.names(
                    horizon,
                    &self.shot.after.state,
                    is_now && moves == self.moves,
                ),
                &plan,
            )
        };
        let after = names(self.moves);
        let before = match sheet.is_animated() {
            true => names(self.moves - 1),
            false => after.clone(),
        };
        let (mut changes, picture) = (paired(before, after), sheet.finish());
        for change in changes.iter_mut().filter(|it| it.differs()) {
            (change.start, change.length) = (picture.swept_ms() - FADE, 2.0 * FADE);
        }
        let mut animation = Animation::of_changes(plan, changes);
        animation.chart = Some(picture);
        animation
    }
}

/// What needs its text most is drawn first, because a later text gives way to an earlier one.
fn draw(sheet: &mut Sheet<'_>, is_present: bool) {
    sheet.draw_bands(is_present);
    sheet.draw_headings();
    sheet.draw_lanes();
    sheet.draw_requests();
    let arrows = sheet.draw_arrows();
    sheet.draw_signs();
    sheet.tie_stale_reads();
    sheet.label_arrows(&arrows);
    sheet.draw_note();
    sheet.caption_lanes();
}

impl Shot {
    /// The chart of the last `moves` moves up to this one for paper, in as many rows of this width
    /// as it needs. The first of these moves gets the number 1 above its columns. The result is
    /// empty unless the shot was built for the messages view.
    pub fn chart_rows(&self, moves: usize, width: u32, lang: Lang) -> Vec<Animation> {
        let Some(shown) = ShotChart::in_any_layout(self) else {
            return Vec::new();
        };
        let moves = moves.min(shown.moves);
        let mut rest = shown.columns(moves + usize::from(moves == shown.moves));
        let own = &shown.chart.moves[shown.moves + 1 - moves..=shown.moves];
        rest.start =
            (own.iter().filter_map(|it| it.columns.first())).fold(rest.start, |a, b| a.min(*b));
        let width = (width as f32).max(WIDTH_MIN);
        let scale = Scale::for_columns(shown.words(lang), width, rest.clone());
        let mut rows = Vec::new();
        while !rest.is_empty() {
            let window = scale.first_of(rest.clone());
            rest.start = window.end;
            let frame = Frame::new(
                scale,
                (window, shown.moves),
                (HEADER + header::NUMBERS, None),
            );
            let mut sheet = shown.sheet(&frame, &|_| true);
            draw(&mut sheet, false);
            sheet.draw_numbers(shown.moves + 1 - moves);
            // The names stand beside the start of a row, and show the state there.
            rows.push(shown.finish(sheet, 1.0, frame.window.start.max(1)));
        }
        rows
    }

    /// The clients' requests for a screen reader, if the move is drawn as a chart.
    pub fn requests_table(&self, lang: Lang) -> Option<Table> {
        let shown = ShotChart::of(self)?;
        shown.words(lang).requests(shown.moves, &self.overlay)
    }
}

impl Animation {
    /// What the reader can do with a chart. It is `None` in the other views.
    pub fn chart_controls(&self) -> Option<&ChartControls> {
        Some(&self.chart.as_ref()?.controls)
    }
}
