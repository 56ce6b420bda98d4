//! The strips of an experiment. The measures choose which of a run's events become marks.

use std::ops::Range;

use super::curve::{draw_hidden, lens};
use super::sheet::{LEGEND_LINE, QUIET, SMALL, Sheet};
use super::shown::Shown;
use super::strip::{Kind, Mark, Ruler};
use super::{Measure, RUNS, RunResult, TallyKind};
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::layout::width::{bold, regular};
use crate::stage::svg::TextAnchor;
use zablab_store::base::Instant;

/// The messages of this many pixels of time share a bar.
const BAR: f32 = 18.0;
/// A strip shows at least one part in this many of its run.
const ZOOM_MAX: f32 = 3.0;
/// OKs that are at most this many milliseconds apart form one stretch.
const STRETCH_MS: f32 = 1_000.0;

/// The strips of all values that are shown, on one time axis.
struct Strips {
    ruler: Ruler,
    /// The marks of each value, which are none until its run has been played.
    rows: Vec<Vec<Mark>>,
}

/// Draws a strip for each value, with a heading, a time axis and a legend.
pub(super) fn draw_all(sheet: &mut Sheet, shown: &Shown<'_>, place: Area) {
    let values = &shown.results.values;
    let (head, y, size) = match shown.is_large {
        true => (40.0, 22.5, 14.0),
        false => (24.0, 13.5, 12.0),
    };
    let heading = match shown.chosen {
        Some((_, run)) => {
            text!(
                "What happens in run {run} of {all}", "第 {run} 次运行的经过（共 {all} 次）";
                run = run + 1, all = RUNS
            )
        }
        None => text!("A typical run at each value", "每个取值的一次典型运行"),
    };
    sheet.heading(
        point(place.x + 4.0, y),
        place.width - 4.0,
        &heading,
        regular(size + 1.0),
    );
    let widths = values.iter().map(|it| bold(size).width(it));
    let names = widths.fold(12.0, f32::max).min(place.width / 3.0);
    let x = place.x + names + size + 4.0;
    let strips = Strips::of(shown, x..place.right() - 4.0);
    let legend = strips.draw_legend(sheet, place.x + 4.0);
    let bottom = place.bottom() - legend - size - 6.0;
    if strips.rows.iter().any(|it| !it.is_empty()) {
        strips.ruler.axis(sheet, bottom + size / 2.0 + 2.0, 0.0);
    }
    let height = (bottom - head) / values.len() as f32;
    let row = |value: usize| area(place.x, head + height * value as f32, place.width, height);
    for (value, name) in values.iter().enumerate() {
        let (row, is_chosen, run) = (
            row(value),
            shown.is_chosen(value),
            shown.run_in_strip(value),
        );
        if let Some((run, _)) = run {
            sheet.begin_run("strip", value, run);
            sheet.canvas.rect(row, 4.0, lens(is_chosen));
        }
        let (font, class) = if is_chosen {
            (bold(size), "")
        } else {
            (regular(size), QUIET)
        };
        let at = point(x - size + 2.0, row.center().y);
        sheet.label(
            at,
            TextAnchor::End,
            &font.shortened(names, name),
            font,
            class,
        );
        if value < shown.runs.len() {
            let rows = row.y + height / 12.0..row.bottom() - height / 12.0;
            strips.ruler.draw(sheet, &strips.rows[value], rows);
        }
        if run.is_some() {
            sheet.end();
        }
    }
    if shown.hides() {
        let top = row(shown.runs.len()).y + 3.0;
        let hidden = area(x, top, place.right() - x, bottom - top);
        draw_hidden(sheet, hidden, hidden.center().x);
    }
}

/// Draws one strip and its legend at the bottom of the sheet, and returns their height.
pub(super) fn draw_one(sheet: &mut Sheet, shown: &Shown<'_>) -> f32 {
    let value = shown
        .chosen
        .map(|(value, _)| value)
        .or(shown.results.own)
        .unwrap_or(0);
    let (width, height) = sheet.size;
    let mut x = 2.0;
    // Without a slider, nothing else says which value it is.
    let name = shown
        .results
        .values
        .get(value)
        .filter(|_| shown.chosen.is_none());
    let name = name.map(|it| bold(12.0).shortened(width / 4.0, it));
    x += name.as_ref().map_or(0.0, |it| bold(12.0).width(it) + 8.0);
    let strips = Strips::of(shown, x..width);
    let legend = strips.draw_legend(sheet, 0.0) + 3.0;
    let own = strips.ruler.lanes.iter().sum::<f32>().min(44.0);
    let rows = height - legend - own..height - legend;
    if let Some(name) = name {
        sheet.label(
            point(0.0, rows.end - 8.0),
            TextAnchor::Start,
            &name,
            bold(12.0),
            "",
        );
    }
    if let Some((run, _)) = shown.run_in_strip(value) {
        sheet.begin_run("strip", value, run);
        sheet
            .canvas
            .rect(area(0.0, rows.start, width, own), 0.0, lens(false));
        strips.ruler.draw(sheet, &strips.rows[value], rows);
        sheet.end();
    }
    legend + own + 5.0
}

impl Strips {
    fn of(shown: &Shown<'_>, across: Range<f32>) -> Self {
        let measures = &shown.results.measures;
        let has = |measure| measures.contains(&measure);
        let has_faults = has(Measure::Outage) || has(Measure::FalseAlarms);
        let has_number = has(Measure::Replayed) || has(Measure::Lost);
        let lane = |is_used, height| if is_used { height } else { 0.0 };
        let writes = match measures[..] {
            [Measure::Latency] => 44.0,
            _ if has_faults || has_number || has(Measure::Snapshots) => 21.0,
            [Measure::Messages] => 10.0,
            _ => 14.0,
        };
        let runs = Vec::from_iter((0..shown.runs.len()).map(|it| Some(shown.run_in_strip(it)?.1)));
        let durations = runs.iter().flatten().map(|run| ms(run, run.span.end));
        let mut ruler = Ruler {
            x: across.start,
            // The end has room for an icon, and for the number behind it.
            width: across.end - across.start - if has_number { 42.0 } else { 16.0 },
            duration_ms: durations.fold(1.0, f32::max),
            lanes: [
                writes,
                lane(has(Measure::Fsyncs), 23.0),
                lane(has(Measure::Messages), 80.0),
                lane(has_faults, 18.0),
            ],
        };
        let of_run = |run: &Option<_>| run.map_or_default(|it| marks(it, measures, &ruler));
        let mut rows = Vec::from_iter(runs.iter().map(of_run));
        if !has_faults && !has_number && !has(Measure::Snapshots) {
            keep_fsyncs_legible(&mut ruler, &mut rows);
        }
        // Waits and numbers of messages are compared between strips, so all share the scale.
        for kinds in [&[Kind::Wait][..], &BAR_PARTS] {
            let scaled = rows.iter().flatten().filter(|it| kinds.contains(&it.kind));
            let most = scaled.map(|it| it.height).fold(1.0, f32::max);
            for mark in rows.iter_mut().flatten() {
                mark.height /= if kinds.contains(&mark.kind) {
                    most
                } else {
                    1.0
                };
            }
        }
        Self { ruler, rows }
    }

    /// Explains the kinds of marks that occur, at the bottom of the sheet. Returns the height.
    fn draw_legend(&self, sheet: &mut Sheet, left: f32) -> f32 {
        let occurs = |kind: &Kind| self.rows.iter().flatten().any(|it| it.kind == *kind);
        let (mut at, mut placed) = (point(left, 0.0), Vec::new());
        for key in Kind::in_legend().filter(occurs).filter_map(Kind::key) {
            if at.x + sheet.key_width(&key) - 10.0 > sheet.size.0 {
                at = point(left, at.y + LEGEND_LINE);
            }
            let start = at;
            at.x += sheet.key_width(&key);
            placed.push((start, key));
        }
        let first = sheet.size.1 - at.y - LEGEND_LINE / 2.0;
        for (at, key) in &placed {
            sheet.key(point(at.x, first + at.y), key);
        }
        at.y + LEGEND_LINE
    }
}

/// Shows only the start of the runs, if the fsyncs then have room for their numbers.
fn keep_fsyncs_legible(ruler: &mut Ruler, rows: &mut [Vec<Mark>]) {
    let fsyncs = rows.iter().flatten().filter(|it| it.kind == Kind::Fsync);
    let legible =
        |it: &Mark| (it.span.end - it.span.start) * ruler.width / (SMALL.width(&it.label) + 2.5);
    let end = fsyncs.map(legible).fold(ruler.duration_ms, f32::min);
    if end < ruler.duration_ms / ZOOM_MAX {
        return;
    }
    ruler.duration_ms = end;
    for marks in rows {
        let failure = marks.pop_if(|it| it.kind == Kind::Failure);
        let all = marks.len();
        marks.retain(|it| it.span.end <= end);
        if marks.len() < all {
            marks.push(Mark::new(Kind::More, end..end, 1.0, String::new()));
        }
        marks.extend(failure);
    }
}

/// The parts of a bar from the ground up, in the order of `MessageKind`.
const BAR_PARTS: [Kind; 4] = [Kind::Request, Kind::Proposal, Kind::Ack, Kind::Commit];

/// The milliseconds since the end of the run's set-up.
fn ms(run: &RunResult, at: Instant) -> f32 {
    at.0.saturating_sub(run.span.start.0) as f32 / 1_000.0
}

/// The heights of waits and bars are left as amounts.
fn marks(run: &RunResult, measures: &[Measure], ruler: &Ruler) -> Vec<Mark> {
    let (tally, span, mut marks) = (&run.tally, &run.span, Vec::new());
    let has = |measure| measures.contains(&measure);
    let server_of = |measure| has(measure).then(|| tally.server(measure, span));
    let has_faults = has(Measure::Outage) || has(Measure::FalseAlarms);
    let has_stretches = !has(Measure::Latency)
        && (has(Measure::Replayed) || has(Measure::Snapshots) || has(Measure::Lost));
    let fsyncing = server_of(Measure::Fsyncs);
    let saving = server_of(Measure::Snapshots).or(server_of(Measure::Replayed));
    let between = |from, to| ms(run, from)..ms(run, to);
    let (mut stretch, mut last_crash) = (None::<usize>, span.start);
    for event in tally.events(span) {
        let (now, plain) = (between(event.at, event.at), String::new());
        // What is replayed or lost ends at the crash, however long the repair takes.
        let to_crash =
            |since, end| between(since, if last_crash > since { last_crash } else { end });
        let (kind, span, height, label) = match event.kind {
            TallyKind::Ok { latency, .. } if has(Measure::Latency) => {
                (Kind::Wait, now, latency.as_us() as f32, plain)
            }
            TallyKind::Ok { .. } if has_stretches => {
                let last: Option<&mut Mark> = stretch.and_then(|it| marks.get_mut(it));
                if let Some(last) = last.filter(|it| now.end - it.span.end <= STRETCH_MS) {
                    last.span.end = now.end;
                    continue;
                }
                stretch = Some(marks.len());
                (Kind::Writes, now, 0.65, plain)
            }
            TallyKind::Ok { .. } => (Kind::Ok, now, 0.8, plain),
            TallyKind::Fsync {
                server,
                began,
                records,
            } if Some(server) == fsyncing => (
                Kind::Fsync,
                between(began, event.at),
                1.0,
                records.to_string(),
            ),
            TallyKind::Snapshot { server } if Some(server) == saving => {
                (Kind::Snapshot, now, 1.0, plain)
            }
            TallyKind::Replayed { records, since, .. } if has(Measure::Replayed) => (
                Kind::Replayed,
                to_crash(since, event.at),
                0.65,
                records.to_string(),
            ),
            TallyKind::Lost {
                writes,
                since,
                until,
            } if has(Measure::Lost) => {
                (Kind::Lost, to_crash(since, until), 0.65, writes.to_string())
            }
            TallyKind::Backup if has(Measure::Lost) => (Kind::Backup, now, 1.0, plain),
            TallyKind::Crash { .. } => {
                last_crash = event.at;
                (Kind::Crash, now, 1.0, plain)
            }
            TallyKind::Fault if has_faults => (Kind::Fault, now, 1.0, plain),
            TallyKind::Leader { is_false_alarm, .. } if has_faults => (
                if is_false_alarm {
                    Kind::FalseAlarm
                } else {
                    Kind::Leader
                },
                now,
                1.0,
                plain,
            ),
            _ => continue,
        };
        marks.push(Mark::new(kind, span, height, label));
    }
    if has_faults {
        for (_, it) in tally.freezes(span) {
            marks.push(Mark::new(
                Kind::Frozen,
                between(it.start, it.end),
                1.0,
                String::new(),
            ));
        }
        let mut outages = tally.outages(span);
        // The longest gap is what was counted, even if it is too short to be called an outage.
        if outages.is_empty() && has(Measure::Outage) {
            let gaps = tally.gaps(span).into_iter();
            outages.extend(gaps.max_by_key(|it| it.end.since(it.start)));
        }
        for it in outages {
            let seconds = it.end.since(it.start).as_us() as f64 / 1e6;
            let label = Measure::Outage.amount(seconds).en;
            marks.push(Mark::new(
                Kind::Outage,
                between(it.start, it.end),
                1.0,
                label,
            ));
        }
    }
    if has(Measure::Messages) {
        add_bars(&mut marks, run, ruler.duration_ms * BAR / ruler.width);
    }
    if run.failure.is_some() {
        marks.push(Mark::new(
            Kind::Failure,
            between(span.end, span.end),
            1.0,
            String::new(),
        ));
    }
    marks
}

/// A bar begins with a message, so that those of one write stay together if writes are far apart.
fn add_bars(marks: &mut Vec<Mark>, run: &RunResult, bar_ms: f32) {
    let mut bars: Vec<(f32, [u32; 4])> = Vec::new();
    for event in run.tally.events(&run.span) {
        if let TallyKind::Message(kind) = event.kind {
            let at = ms(run, event.at);
            if bars.last().is_none_or(|(start, _)| at > start + bar_ms) {
                bars.push((at, [0; 4]));
            }
            if let Some((_, counts)) = bars.last_mut() {
                counts[kind as usize] += 1;
            }
        }
    }
    for (start, counts) in bars {
        let (all, mut sum) = (counts.iter().sum::<u32>(), 0);
        for (kind, count) in BAR_PARTS.into_iter().zip(counts).filter(|(_, it)| *it > 0) {
            sum += count;
            let label = if sum == all {
                all.to_string()
            } else {
                String::new()
            };
            marks.push(Mark::new(
                kind,
                start..start + 0.7 * bar_ms,
                sum as f32,
                label,
            ));
        }
    }
}
