//! The picture of an experiment, for the page, articles, print and files alike: a curve for each
//! measure above one horizontal axis, and the strips beside or below them.

use super::curve::{Columns, Curve};
use super::sheet::{QUIET, SMALL, Sheet};
use super::shown::{PlotState, Shown};
use super::{Results, strips};
use crate::figure::drawing::{MARGIN, lines};
use crate::figure::{Figure, Style, Svg};
use crate::stage::layout::geometry::{Area, Fine, area, point, within};
use crate::stage::layout::width::{bold, regular};
use crate::stage::svg::{Canvas, TextAnchor};
use crate::stage::{Label, Picture, SvgGroup};
use crate::{Lang, Text};

/// The size of a file's plot. In a larger box, as in a lecture, everything is enlarged.
const FULL_SIZE: (f32, f32) = (1_220.0, 490.0);
/// From this width on, every value has a strip beside the curves.
const WIDE: f32 = 560.0;
/// From this height on, a narrow picture has one strip below the curves.
const TALL: f32 = 300.0;
const CHEVRON: &str = r#"<path d="M-4-8 4 0-4 8" class="plot-chevron"/>"#;
const CHEVRON_BACK: &str = r#"<path d="M4-8-4 0 4 8" class="plot-chevron"/>"#;

/// An experiment's results, laid out for one box and language.
#[derive(Clone, Debug, PartialEq)]
pub struct Plot {
    /// Its dots and strips have `data-value` and `data-run`, and its columns `data-value`.
    pub picture: Picture,
    /// The part of the horizontal axis that can be chosen. It is `stops` equal columns wide.
    pub slider: Area,
    pub stops: usize,
    pub labels: Vec<Label>,
}

/// Draws the results so far in a box of this size. Without a `state`, it is a static figure whose
/// means are labelled.
pub fn plot(results: &Results, state: Option<PlotState>, size: (f32, f32), lang: Lang) -> Plot {
    let zoom = (size.0 / FULL_SIZE.0).min(size.1 / FULL_SIZE.1).max(1.0);
    let (width, height) = (size.0 / zoom, size.1 / zoom);
    let shown = Shown::of(results, state, width >= 900.0 && height >= 360.0);
    let (mut sheet, mut left) = (
        Sheet::new((width, height), lang),
        area(0.0, 0.0, width, height),
    );
    sheet.begin("plot", &format!(r#"transform="scale({})""#, Fine(zoom)));
    if width >= WIDE {
        left.width /= 2.0;
        let x = left.width + width / 40.0;
        strips::draw_all(&mut sheet, &shown, area(x, 0.0, width - x, height));
    } else if height >= TALL {
        left.height -= strips::draw_one(&mut sheet, &shown);
    }
    let slider = draw_curves(&mut sheet, &shown, left);
    sheet.end();
    let zoomed = |it: Area| area(it.x * zoom, it.y * zoom, it.width * zoom, it.height * zoom);
    for label in &mut sheet.canvas.labels {
        (label.area, label.size) = (zoomed(label.area), label.size * zoom);
    }
    Plot {
        picture: Picture {
            view_box: format!("0 0 {}", point(size.0, size.1)),
            groups: vec![SvgGroup {
                key: "plot".into(),
                attributes: Vec::new(),
                content: sheet.canvas.content(),
            }],
        },
        slider: zoomed(slider),
        stops: shown.runs.len(),
        labels: sheet.canvas.labels,
    }
}

/// The static figure as a file of its own, with its title.
pub fn svg(results: &Results, lang: Lang, style: Style) -> Svg {
    let figure = Figure::new(results.title.clone(), lang, style);
    let (mut canvas, width) = (Canvas::default(), FULL_SIZE.0 + 2.0 * MARGIN);
    let top = figure.head(&mut canvas, width) + 8.0;
    for group in plot(results, None, FULL_SIZE, lang).picture.groups {
        let (corner, content) = (point(MARGIN, top), group.content);
        canvas.write(format_args!(
            r#"<g transform="translate({corner})">{content}</g>"#
        ));
    }
    let count: usize = results.runs.iter().map(Vec::len).sum();
    let count = text!("{count} simulated runs.", "共 {count} 次模拟运行。"; count);
    let note = Text::joined([count].into_iter().chain(results.remarks()), " ", "");
    let mut y = top + FULL_SIZE.1;
    // A viewer may substitute a font that is wider than the measured one.
    for line in lines(note.get(lang), regular(14.0), FULL_SIZE.0 / 1.1) {
        y += 20.0;
        canvas.text(
            point(MARGIN, y),
            TextAnchor::Start,
            line,
            regular(14.0),
            QUIET,
        );
    }
    figure.file((width, y + MARGIN), note.get(lang), &canvas.content())
}

/// Returns the place of the slider.
fn draw_curves(sheet: &mut Sheet, shown: &Shown<'_>, place: Area) -> Area {
    let (axis_height, title_height) = match (shown.is_large, shown.chosen) {
        (true, Some(_)) => (38.0, 22.0),
        (_, Some(_)) => (28.0, 17.0),
        (_, None) => (20.0, 20.0),
    };
    let (results, top) = (shown.results, place.bottom() - axis_height - title_height);
    let height = top / results.measures.len() as f32;
    let curves = (0..results.measures.len()).map(|nth| {
        Curve::new(
            shown,
            nth,
            area(0.0, height * nth as f32, place.width, height),
        )
    });
    let curves: Vec<_> = curves.collect();
    let x = curves.iter().map(Curve::gutter).fold(0.0, f32::max);
    let columns = Columns {
        x,
        width: (place.width - x - 1.0) / results.values.len() as f32,
    };
    for curve in &curves {
        curve.draw(sheet, columns);
    }
    let axis = area(x, top, place.width - x, axis_height);
    draw_axis(sheet, shown, columns, axis);
    draw_axis_title(
        sheet,
        shown,
        area(x, axis.bottom(), axis.width, title_height),
    );
    Area {
        width: columns.width * shown.runs.len() as f32,
        ..axis
    }
}

/// Labels the values that have room. If one is chosen, the axis is drawn as a slider.
fn draw_axis(sheet: &mut Sheet, shown: &Shown<'_>, columns: Columns, place: Area) {
    let (values, y) = (&shown.results.values, place.center().y);
    let font = regular(if shown.is_large { 14.0 } else { 12.0 });
    // Each stop covers a stretch of the track.
    let mut stops = vec![(0.0, 0.0); values.len()];
    if let Some((value, _)) = shown.chosen.filter(|(value, _)| *value < values.len()) {
        let thumb = draw_thumb(sheet, shown, value, columns, place);
        stops[value] = (thumb.x, thumb.right());
    }
    // The ends come first, because they matter most where only some labels fit.
    let last = values.len().saturating_sub(1);
    for value in (0..values.len()).map(|nth| (nth + last) % values.len()) {
        if !shown.is_chosen(value) {
            let text = font.shortened(columns.width.max(90.0), &values[value]);
            let (x, half) = (columns.center(value), font.width(&text) / 2.0 + 2.0);
            let at = point(within(x, half, place.right() - half), y);
            stops[value] = (x - 2.0, x + 2.0);
            if sheet.take(Area::around(at, 2.0 * half, font.size)) {
                sheet.canvas.centered(at, &text, font, QUIET);
                stops[value] = (at.x - half - 2.0, at.x + half + 2.0);
            }
        }
    }
    let Some((chosen, _)) = shown.chosen else {
        return;
    };
    let mut start = 0.0_f32;
    for value in 0..last {
        start = start.max(stops[value].1);
        let end = stops[value + 1..]
            .iter()
            .map(|it| it.0)
            .fold(f32::MAX, f32::min);
        if end > start + 2.0 {
            let class = if value < chosen {
                "fill-ink"
            } else {
                "plot-track"
            };
            sheet
                .canvas
                .rect(area(start, y - 1.75, end - start, 3.5), 1.0, class);
        }
    }
}

fn draw_thumb(
    sheet: &mut Sheet,
    shown: &Shown<'_>,
    value: usize,
    columns: Columns,
    place: Area,
) -> Area {
    let font = bold(if shown.is_large { 16.0 } else { 13.0 });
    let text = font.shortened(place.width / 2.0, &shown.results.values[value]);
    let least = font.width(&text) + 12.0;
    let width = within(columns.width * 0.95, least, 78.0);
    let x = within(
        columns.center(value),
        width / 2.0,
        place.right() - width / 2.0,
    );
    let thumb = Area::around(point(x, place.center().y), width, place.height - 4.0);
    sheet.take(thumb.inset(0.0, 3.0));
    let (c, center) = (&mut sheet.canvas, thumb.center());
    c.rect(thumb, thumb.height / 2.0, "plot-thumb");
    c.centered(center, &text, font, "text-on-button");
    for (icon, side, leads_on) in [
        (CHEVRON_BACK, -1.0, value > 0),
        (CHEVRON, 1.0, value + 1 < shown.runs.len()),
    ] {
        if leads_on && width >= least + 24.0 {
            c.icon(
                icon,
                point(x + side * (width / 2.0 - 11.0), center.y),
                12.0,
                "",
            );
        }
    }
    thumb
}

/// The label of the key, followed by the key as a script spells it if there is room.
fn draw_axis_title(sheet: &mut Sheet, shown: &Shown<'_>, place: Area) {
    let (results, center) = (shown.results, place.center());
    let font = bold(if shown.is_large { 14.0 } else { 12.0 });
    let label = font.shortened(place.width, results.label.get(sheet.lang));
    let key = format!("({})", results.key);
    let (width, both) = (
        font.width(&label),
        font.width(&label) + 8.0 + SMALL.width(&key),
    );
    let is_evident = label
        .to_ascii_lowercase()
        .starts_with(&results.key.replace('-', ""));
    let has_key = shown.is_large && !is_evident && label != results.key && both <= place.width;
    let end = center.x + width - if has_key { both } else { width } / 2.0;
    sheet.label(point(end, center.y), TextAnchor::End, &label, font, "");
    if has_key {
        sheet.label(
            point(end + 8.0, center.y),
            TextAnchor::Start,
            &key,
            SMALL,
            QUIET,
        );
    }
}
