//! Draws what is above and behind the lanes: the bands of the phases, the headings, the tint of the
//! present move, and on paper the numbers of the moves.

use super::controls::ChartColumn;
use super::frame::{BANDS, BANDS_TOP, HEADER, LINE};
use super::model::{Arrow, Band, ChartMove, Subject};
use super::sheet::{PieceTiming, Sheet};
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::layout::width::{bold, regular};
use crate::stage::svg::Canvas;
use crate::telling::moves::MovePosition;

/// The depth of the notch in a band.
const NOTCH: f32 = 7.0;
/// The height of the row with the numbers of the moves.
pub(super) const NUMBERS: f32 = 22.0;

/// Neighbouring columns under one name.
struct BandRun {
    band: Band,
    first: usize,
    left: f32,
    right: f32,
}

impl Sheet<'_> {
    /// The runs of columns in one phase. Where a phase has no room for its name, its episode is
    /// named.
    fn band_runs(&self, is_present: bool) -> Vec<BandRun> {
        let (frame, mut runs) = (self.frame, Vec::<BandRun>::new());
        for (first, column, placed) in frame.drawn_columns() {
            let (left, right) = (placed.x, placed.x + placed.width);
            match (runs.last_mut(), column.band) {
                (Some(last), Some(band)) if last.band == band => last.right = right,
                (_, Some(band)) => runs.push(BandRun {
                    band,
                    first,
                    left,
                    right,
                }),
                (_, None) => {}
            }
        }
        let (scale, count) = (&frame.scale, runs.len());
        let needed = |run: &BandRun| bold(scale.font).width(&scale.words.name_of(run.band)) + 20.0;
        // The present band may reach into the blank future.
        if let Some(last) = runs.last_mut() {
            last.right = last.right.max(last.left + needed(last)).min(scale.right);
        }
        let mut joined = Vec::new();
        let mut index = 0;
        for episode in runs.chunk_by_mut(|a, b| a.band.0 == b.band.0) {
            // The edges of the window may cut a band, but the present one must have a name.
            let is_cut = |nth: usize| match index + nth {
                _ if count == 1 => false,
                0 => frame.window.start > 0,
                nth => nth + 1 == count && !is_present,
            };
            let mut all = episode.iter().enumerate();
            let fits = all.all(|(nth, it)| is_cut(nth) || it.right - it.left >= needed(it));
            index += episode.len();
            let right = episode[episode.len() - 1].right;
            match fits {
                true => joined.extend(episode.iter().map(|it| BandRun { ..*it })),
                false => joined.push(BandRun {
                    band: (episode[0].band.0, None),
                    right,
                    ..episode[0]
                }),
            }
        }
        joined
    }

    /// `is_present` says whether the last band is the one that the reader is in.
    pub(super) fn draw_bands(&mut self, is_present: bool) {
        let (frame, runs) = (self.frame, self.band_runs(is_present));
        let mut back = Canvas::default();
        let fresh = frame
            .drawn_columns()
            .filter(|it| self.fresh.contains(&it.0));
        let fresh: Vec<_> = fresh.map(|(_, _, it)| (it.x, it.x + it.width)).collect();
        for part in fresh.chunk_by(|a, b| b.0 - a.1 < 0.5) {
            let (left, right, top) = (part[0].0, part[part.len() - 1].1, HEADER - 2.0);
            let place = area(left, top, right - left, frame.bottom() + 8.0 - top);
            back.rect(place, 4.0, "chart-fresh");
        }
        for (nth, run) in runs.iter().enumerate() {
            if nth > 0 {
                let ends = [BANDS + 4.0, frame.bottom() + 8.0].map(|y| point(run.left, y));
                back.line(&ends, "chart-rule");
            }
            let (left, right, middle) =
                (run.left + 1.0, run.right - 1.0, BANDS_TOP.midpoint(BANDS));
            let notch = if nth == 0 { 0.0 } else { NOTCH };
            let tip = (right + NOTCH - 1.0).min(frame.scale.right + 2.0);
            let corners = [
                (left, BANDS_TOP),
                (tip - NOTCH, BANDS_TOP),
                (tip, middle),
                (tip - NOTCH, BANDS),
                (left, BANDS),
                (left + notch, middle),
            ];
            let (font, fill, class) = match is_present && nth + 1 == runs.len() {
                true => (bold(frame.scale.font), "fill-ink", "text-reverse"),
                false => (regular(frame.scale.font), "chart-band", ""),
            };
            let mut c = Canvas::default();
            c.line(&corners.map(|(x, y)| point(x, y)), fill);
            let name = font.fitting(right - left - 10.0, &[frame.scale.words.name_of(run.band)]);
            c.centered(
                point((left + notch + right) / 2.0, middle),
                &name,
                font,
                class,
            );
            let group = self.group(format!("chart/band{}", run.first), c);
            let entry = frame.scale.chart().entry(run.first);
            self.add_above(group, self.appearance(entry, run.left));
        }
        let group = self.group("chart/back".to_owned(), back);
        self.add_below(group, PieceTiming::Always);
    }

    pub(super) fn draw_headings(&mut self) {
        let (frame, scale) = (self.frame, &self.frame.scale);
        for (index, column, placed) in frame.drawn_columns() {
            let ([name, detail], mut c) = (scale.words.heading(column), Canvas::default());
            let (x, y) = (placed.x + placed.width / 2.0, BANDS + 4.0 + LINE / 2.0);
            let (room, quiet) = (placed.width - 4.0, regular(scale.font));
            let is_break = column.is_omitted || matches!(column.subject, Subject::Wait(_));
            let (font, class) = match is_break {
                true => (quiet, "text-quiet".to_owned()),
                false => (
                    bold(scale.font),
                    format!("text-hue {}", column.subject.hue()),
                ),
            };
            c.centered(point(x, y), &font.shortened(room, &name), font, &class);
            let below = quiet.shortened(room, &detail);
            c.centered(point(x, y + LINE), &below, quiet, "text-quiet");
            let group = self.group(format!("chart/heading{index}"), c);
            self.add_above(group, self.appearance(scale.chart().entry(index), placed.x));
            if !is_break && column.subject != Subject::Start {
                self.picture.controls.columns.push(ChartColumn {
                    name: format!("{name} {detail}").trim_end().to_owned(),
                    last_step: column.last_step,
                    position: match scale.chart().is_live {
                        true => MovePosition::after(column.last_step + 1),
                        false => scale.chart().moves[column.of_move].position,
                    },
                    heading: area(placed.x, BANDS + 2.0, placed.width, HEADER - BANDS - 4.0),
                    body: area(placed.x, HEADER, placed.width, frame.bottom() - HEADER),
                    messages: Vec::new(),
                });
            }
        }
    }

    /// Numbers the moves from `first` on, each above the first column to which it adds something.
    pub(super) fn draw_numbers(&mut self, first: usize) {
        let (frame, mut c, font) = (self.frame, Canvas::default(), bold(12.0));
        let moves = &frame.scale.chart().moves[first..=frame.moves];
        for (index, column, placed) in frame.drawn_columns() {
            let begins = |it: &ChartMove| it.columns.first() == Some(&index);
            let mut numbers: Vec<usize> = (1..)
                .zip(moves)
                .filter(|it| begins(it.1))
                .map(|it| it.0)
                .collect();
            // A move that goes on from the row above is numbered again.
            if numbers.is_empty() && index == frame.window.start {
                numbers.extend((column.of_move + 1).checked_sub(first).filter(|it| *it > 0));
            }
            let all = Vec::from_iter(numbers.iter().map(usize::to_string));
            let short = all.first().map(|it| format!("{it}…")).unwrap_or_default();
            let text = font.fitting(placed.width - 8.0, &[all.join(", "), short]);
            if !text.is_empty() {
                let center = point(placed.x + placed.width / 2.0, HEADER + NUMBERS / 2.0 - 1.0);
                let place = Area::around(center, (font.width(&text) + 7.0).max(18.0), 18.0);
                c.rect(place, 9.0, "fill-ink");
                c.centered(center, &text, font, "text-reverse");
            }
        }
        let group = self.group("chart/numbers".to_owned(), c);
        self.add_above(group, PieceTiming::Always);
    }

    /// Draws the arrows that scroll the chart, if it has these columns to begin with.
    pub(super) fn draw_scrolling(&mut self, earlier: Option<usize>, later: Option<usize>) {
        let (mut c, width) = (Canvas::default(), self.frame.scale.left - 6.0);
        let mut arrow = |top: f32, height: f32, toward: f32| -> Area {
            let place = area(0.0, top, width, height);
            let center = place.center();
            let corners = [(-3.0, -6.0), (3.0, 0.0), (-3.0, 6.0)];
            let corners = corners.map(|(x, y)| point(center.x + x * toward, center.y + y));
            c.line(&corners, "pen hue-slate");
            place
        };
        let controls = &mut self.picture.controls;
        controls.earlier = earlier.map(|column| (arrow(3.0, 26.0, -1.0), column));
        controls.later = later.map(|column| (arrow(33.0, 26.0, 1.0), column));
        let group = self.group("chart/scrolling".to_owned(), c);
        self.add_above(group, PieceTiming::Fixed);
    }

    /// Says below the lanes what the picture leaves out.
    pub(super) fn draw_note(&mut self) {
        let (frame, chart) = (self.frame, self.frame.scale.chart());
        let (lang, mut c) = (frame.scale.words.lang, Canvas::default());
        let font = regular(frame.scale.font.min(13.0));
        let opened = frame.drawn_columns().next().map_or(0, |it| it.1.of_move);
        let next = chart
            .columns
            .get(frame.window.end)
            .map(|it| it.of_move.saturating_sub(1));
        let moves = opened..=next.unwrap_or(usize::MAX).min(frame.moves).max(opened);
        let all: usize = chart.moves[moves.clone()].iter().map(|it| it.votes).sum();
        let is_drawn = |it: &&Arrow| {
            it.is_arrived_vote() && it.end.is_some_and(|(end, _)| moves.contains(&end.of_move))
        };
        let drawn = chart.arrows.iter().filter(is_drawn).count();
        let is_of_votes = |it: Subject| matches!(it, Subject::Vote(_) | Subject::Quorum(_));
        let texts = match frame.missing_clients {
            0 if all > drawn && frame.drawn_columns().any(|it| is_of_votes(it.1.subject)) => vec![
                say!(
                    lang,
                    "{drawn} of {all} votes are drawn; the others decide nothing.",
                    "{all} 张选票中画出了 {drawn} 张，其余的不起作用。"; drawn, all
                ),
                say!(lang, "{drawn} of {all} votes", "{all} 张选票中的 {drawn} 张"; drawn, all),
            ],
            0 => return,
            n => vec![say!(lang, "clients without a lane: {n}", "另有 {n} 个客户端未画出"; n)],
        };
        let y = (frame.bottom() + 16.0).min(frame.height - font.size / 2.0 - 1.0);
        let centers = [(frame.scale.left, y), (frame.scale.right, y)];
        self.caption(&mut c, &centers, &texts, (font, "text-quiet"));
        let group = self.group("chart/note".to_owned(), c);
        self.add_above(group, PieceTiming::Fixed);
    }
}
