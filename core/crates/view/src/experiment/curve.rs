//! The plot of one measure: its heading, a dot for each run, and a line through the means.

use super::sheet::{HOLLOW, Key, QUIET, SMALL, Sheet, number, round_up};
use super::shown::Shown;
use super::{Measure, RUNS};
use crate::Text;
use crate::stage::layout::geometry::{Area, Point, area, point, within};
use crate::stage::layout::width::{bold, regular};
use crate::stage::svg::TextAnchor;

const DIAMOND: &str = r#"<path d="M0-11 11 0 0 11-11 0Z" class="plot-mean"/>"#;
const DOT: &str = r#"<circle r="7" class="plot-dot"/>"#;
/// The leading digits of the upper ends that an axis may have, and into how many parts each is cut.
const ENDS: [f32; 9] = [1.0, 1.5, 2.0, 3.0, 4.0, 5.0, 6.0, 8.0, 9.0];
const PARTS: [u8; 9] = [2, 3, 2, 3, 2, 2, 3, 2, 3];
/// The room above and below the axis, for half a label.
const PADDING: f32 = 7.0;

/// The equally wide columns of the values.
#[derive(Clone, Copy)]
pub(super) struct Columns {
    pub(super) x: f32,
    pub(super) width: f32,
}

pub(super) struct Curve<'a> {
    shown: &'a Shown<'a>,
    /// The index of the measure.
    nth: usize,
    measure: Measure,
    head: Area,
    /// The area between zero and `end`.
    body: Area,
    end: f32,
    /// The height and the label of each grid line.
    grid: Vec<(f32, String)>,
}

impl Columns {
    pub(super) fn center(self, value: usize) -> f32 {
        self.x + self.width * (value as f32 + 0.5)
    }
}

const fn hue(measure: Measure) -> &'static str {
    match measure {
        Measure::Fsyncs | Measure::Snapshots => "hue-durable",
        Measure::Latency => "hue-committed",
        Measure::Messages | Measure::Replayed => "hue-volatile",
        Measure::Outage | Measure::Lost => "hue-loss",
        Measure::FalseAlarms => "hue-lead",
    }
}

/// The name of a measure where no amount stands before it.
fn heading(measure: Measure) -> Text {
    Text::from(match measure {
        Measure::Fsyncs => sentence!(
            "Fsyncs per write on each disk",
            "每次写入在每块磁盘上的 fsync 次数"
        ),
        Measure::Latency => sentence!("Time from request to OK", "从请求到返回成功的时间"),
        Measure::Messages => sentence!("Messages per write", "每次写入的消息数"),
        Measure::Replayed => sentence!("Records replayed", "需要重放的记录数"),
        Measure::Snapshots => sentence!("Snapshots per 100 writes", "每 100 次写入的快照数"),
        Measure::Outage => sentence!("Longest outage", "最长的写入中断"),
        Measure::FalseAlarms => sentence!("False alarms per run", "每次运行的误判次数"),
        Measure::Lost => sentence!("Confirmed writes lost", "丢失的已确认写入数"),
    })
}

impl<'a> Curve<'a> {
    pub(super) fn new(shown: &'a Shown<'a>, nth: usize, place: Area) -> Self {
        let measure = shown.results.measures[nth];
        let head = Area {
            height: if shown.is_large { 38.0 } else { 25.0 },
            ..place
        };
        let body = area(0.0, head.bottom(), place.width, place.height - head.height);
        let body = body.inset(0.0, PADDING);
        let most = shown
            .all_runs()
            .filter_map(|it| it.values[nth])
            .fold(0.0, f64::max);
        let (end, digit) = round_up(if most > 0.0 { most as f32 } else { 1.0 }, &ENDS);
        // An axis that ended just above the known values would suggest that the hidden ones do too.
        let end = if shown.hides() { 2.0 * end } else { end };
        let parts = if body.height < 42.0 { 1 } else { PARTS[digit] };
        let grid = (0..=parts).map(|part| {
            let share = f32::from(part) / f32::from(parts);
            let label = match measure.unit() {
                Some(unit) if part > 0 => format!("{} {unit}", number(end * share)),
                _ => number(end * share),
            };
            (body.bottom() - body.height * share, label)
        });
        Self {
            shown,
            nth,
            measure,
            head,
            body,
            end,
            grid: grid.collect(),
        }
    }

    /// The width of the vertical axis' labels.
    pub(super) fn gutter(&self) -> f32 {
        let widths = self.grid.iter().map(|(_, label)| SMALL.width(label));
        widths.fold(18.0, f32::max) + 8.0
    }

    fn y(&self, amount: f64) -> f32 {
        self.body.bottom() - self.body.height * amount as f32 / self.end
    }

    fn mean(&self, value: usize) -> Option<f64> {
        self.shown.runs.get(value)?;
        self.shown.results.mean(value, self.nth)
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, columns: Columns) {
        sheet.begin(hue(self.measure), "");
        self.draw_head(sheet);
        self.draw_ground(sheet, columns);
        let values = 0..self.shown.runs.len();
        let mean = |value| Some(point(columns.center(value), self.y(self.mean(value)?)));
        let means: Vec<Option<Point>> = values.clone().map(mean).collect();
        let rings = values.filter_map(|value| self.draw_dots(sheet, value, columns));
        let ring = rings.last();
        for pair in means.windows(2) {
            if let [Some(from), Some(to)] = *pair {
                sheet.canvas.line(&[from, to], "plot-line");
            }
        }
        let size = if self.shown.is_large { 15.0 } else { 13.0 };
        for at in means.iter().flatten() {
            sheet.canvas.icon(DIAMOND, *at, size, "");
            sheet.take(Area::around(*at, 8.0, 8.0));
        }
        if let Some(at) = ring {
            sheet.canvas.circle(at, size * 0.6, "plot-ring");
        }
        if self.shown.chosen.is_none() {
            self.label_means(sheet, &means);
        }
        let mut runs = self.shown.all_runs().peekable();
        if runs.peek().is_some() && runs.all(|it| it.values[self.nth].is_none()) {
            let known = columns.width * self.shown.runs.len() as f32;
            let at = point(
                columns.x + known / 2.0,
                self.body.y + self.body.height / 4.0,
            );
            let note = text!("nothing to measure", "没有可测量的数据");
            sheet.label(at, TextAnchor::Middle, note.get(sheet.lang), SMALL, QUIET);
        }
        sheet.end();
    }

    /// The mean at the chosen value, the measure's name, and as much of the legend as fits.
    fn draw_head(&self, sheet: &mut Sheet) {
        let (shown, lang, y) = (self.shown, sheet.lang, self.head.center().y - 1.0);
        let (large, size) = if shown.is_large {
            (28.0, 15.0)
        } else {
            (19.0, 13.0)
        };
        let (mut at, mut font) = (point(0.0, y + (large - size) * 0.35), bold(size));
        if let Some((value, _)) = shown.chosen {
            let amount = self.mean(value).map(|it| self.measure.amount(it));
            let amount = amount.as_ref().map_or("–", |it| it.get(lang));
            sheet.label(
                point(0.0, y),
                TextAnchor::Start,
                amount,
                bold(large),
                "text-hue",
            );
            (at.x, font) = (bold(large).width(amount) + size / 2.0, regular(size));
        }
        let mut right = self.head.right();
        let mut add_key = |sheet: &mut Sheet, key: Key, from: f32| {
            if right - sheet.key_width(&key) >= from {
                right -= sheet.key_width(&key);
                sheet.key(point(right + 10.0, at.y), &key);
            }
        };
        let name = match shown.chosen {
            Some(_) => self.measure.name(),
            None => heading(self.measure),
        };
        if self.nth == 0 {
            // Failures must not go unexplained, so their entry comes before the end of the name.
            if shown.all_runs().any(|it| it.failure.is_some()) {
                add_key(sheet, (HOLLOW, "", text!("failed", "失败")), at.x);
            }
            let keys = [
                (DOT, "", text!("one run", "一次运行")),
                (DIAMOND, "", text!("mean", "平均值")),
            ];
            let from = at.x + font.width(name.get(lang));
            let spare = sheet.key_width(&keys[1]);
            for (key, spare) in keys.into_iter().zip([spare, 0.0]) {
                add_key(sheet, key, from + spare);
            }
        }
        sheet.heading(at, right - at.x, &name, font);
    }

    /// The columns, the hatching over hidden values, and the grid.
    fn draw_ground(&self, sheet: &mut Sheet, columns: Columns) {
        let (shown, body) = (self.shown, self.body.inset(0.0, -PADDING));
        let column = |value| {
            Area::around(
                point(columns.center(value), body.center().y),
                columns.width,
                body.height,
            )
        };
        for value in (0..shown.runs.len()).filter(|_| shown.chosen.is_some()) {
            sheet.begin(
                "plot-press",
                &format!(r#"data-kind="column" data-value="{value}""#),
            );
            sheet
                .canvas
                .rect(column(value), 4.0, lens(shown.is_chosen(value)));
            sheet.end();
        }
        for (nth, (y, label)) in self.grid.iter().enumerate() {
            let class = if nth == 0 { "connection" } else { "plot-grid" };
            sheet
                .canvas
                .line(&[point(columns.x, *y), point(body.right(), *y)], class);
            sheet.label(
                point(columns.x - 6.0, *y),
                TextAnchor::End,
                label,
                SMALL,
                QUIET,
            );
        }
        if shown.hides() {
            let x = column(shown.runs.len()).x + 2.0;
            let last = column(shown.results.values.len() - 1);
            draw_hidden(
                sheet,
                area(x, body.y, body.right() - x, body.height),
                last.center().x,
            );
        }
    }

    /// Returns the place of the chosen run, if it has this value.
    fn draw_dots(&self, sheet: &mut Sheet, value: usize, columns: Columns) -> Option<Point> {
        let (shown, mut ring) = (self.shown, None);
        // Runs that agree gather behind their mean, so that a spread shows only if there is one.
        let widest = (columns.width * 0.3).min(24.0);
        let range = shown.results.range(value, self.nth);
        let spread = range.map_or(0.0, |(low, high)| (self.y(low) - self.y(high)).min(widest));
        let radius = if shown.is_large { 3.0 } else { 2.4 };
        for (index, run) in shown.runs[value].iter().enumerate() {
            let (amount, spread, class) = match (run.values[self.nth], &run.failure) {
                (amount, Some(_)) => (amount.unwrap_or(0.0), widest, "plot-hollow"),
                (None, None) => continue,
                (Some(amount), None) if shown.is_chosen(value) => {
                    (amount, spread, "plot-dot plot-near")
                }
                (Some(amount), None) => (amount, spread, "plot-dot"),
            };
            let side = index as f32 / (RUNS / 2) as f32 - 1.0;
            let at = point(columns.center(value) + side * spread, self.y(amount));
            sheet.begin_run("dot", value, index);
            sheet.canvas.circle(at, radius, class);
            sheet.end();
            if shown.chosen == Some((value, index)) {
                ring = Some(at);
            }
        }
        ring
    }

    /// Writes each mean above its diamond, on the side from which the line leads away.
    fn label_means(&self, sheet: &mut Sheet, means: &[Option<Point>]) {
        let font = bold(if self.shown.is_large { 14.0 } else { 12.0 });
        for (value, at) in means.iter().enumerate() {
            let (Some(at), Some(mean)) = (at, self.mean(value)) else {
                continue;
            };
            let y = |value: usize| means.get(value).copied().flatten().map_or(at.y, |it| it.y);
            let fall = y(value + 1) - y(value.saturating_sub(1));
            let (text, class) = (&self.measure.figure(mean), "text-hue text-on-paper");
            let half = font.width(text) / 2.0 + 2.0;
            let aside = within(fall / 2.0, -half - 2.0, half + 2.0);
            for (across, down) in [
                (aside, -15.0),
                (0.0, -15.0),
                (-aside, 15.0),
                (0.0, 15.0),
                (0.0, -28.0),
            ] {
                let at = point((at.x + across).min(self.body.right() - half), at.y + down);
                let place = Area::around(at, 2.0 * half, font.size);
                let is_inside = place.y > self.head.y && place.bottom() < self.body.bottom();
                if is_inside && sheet.take(place) {
                    sheet.canvas.centered(at, text, font, class);
                    break;
                }
            }
        }
    }
}

/// The class of a column or a row, which is highlighted if its value is chosen.
pub(super) const fn lens(is_chosen: bool) -> &'static str {
    if is_chosen { "plot-lens" } else { "plot-blank" }
}

/// Hatches the place of hidden values, and asks for them at `x`.
pub(super) fn draw_hidden(sheet: &mut Sheet, place: Area, x: f32) {
    let at = point(x.min(place.right() - 14.0), place.center().y);
    sheet.hatch(place, 9.0, "plot-hatch");
    sheet.canvas.circle(at, 13.0, "plot-asked");
    sheet.label(at, TextAnchor::Middle, "?", bold(15.0), "");
}
