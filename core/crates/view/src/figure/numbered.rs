//! Exports moves as the chart of the messages view, above a numbered sentence for each.

use super::layout::{MARGIN, PlacedGroup, STAGE, Type, markup, stacked};
use super::{Figure, FigureMoment, Svg};
use crate::stage::Shot;
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::layout::width::bold;
use crate::stage::svg::Canvas;

const LEGEND: Type = Type(19.0);
/// The width of the column that holds the numbers of the sentences.
const GUTTER: f32 = 44.0;

pub(super) fn of(figure: &Figure, moments: &[FigureMoment]) -> Option<Svg> {
    let shots = moments.iter().map(|it| &*it.shot);
    let shots: Vec<&Shot> = shots.filter(|it| !it.is_still()).collect();
    let lines: Vec<&str> = shots.iter().map(|it| it.line.get(figure.lang)).collect();
    shots.first()?;
    let (mut words, width) = (Canvas::default(), STAGE.0 + 2.0 * MARGIN);
    let mut y = figure.head(&mut words, width) + MARGIN / 2.0;
    let from = |y: f32| area(MARGIN, y, STAGE.0, 0.0);
    // Even a figure without a caption names the first of two runs, because that run may use a
    // protocol that differs from ZooKeeper's.
    if let Some(([name, _], _)) = &moments[0].beside {
        y += LEGEND.write(&mut words, name.get(figure.lang), from(y));
    }
    let (mut groups, mut unwritten) = (Vec::<PlacedGroup>::new(), &lines[..]);
    for part in parts(&shots) {
        let rows = (part.last()?).chart_rows(part.len(), STAGE.0 as u32, figure.lang);
        rows.first()?;
        let (transforms, height) = stacked(&rows, from(y));
        for (transform, row) in transforms.iter().zip(&rows) {
            let own = row.at(u32::MAX).groups.into_iter();
            groups.extend(own.map(|it| (transform.as_str().into(), it)));
        }
        y += height + MARGIN / 2.0;
        let own = unwritten.split_off(..part.len())?;
        if figure.has_caption {
            y += legend(&mut words, own, from(y)) + MARGIN / 2.0;
        }
    }
    let body = format!("{}{}", words.content(), markup(&groups));
    Some(figure.file((width, y), &lines.join(" "), &body))
}

/// A long run has its moves built one stretch at a time, and a shot can chart only its own stretch.
/// So a range that reaches further back becomes several charts.
fn parts<'a>(mut shots: &'a [&'a Shot]) -> Vec<&'a [&'a Shot]> {
    let mut parts = Vec::new();
    while let Some((last, earlier)) = shots.split_last() {
        let beyond = earlier.partition_point(|it| it.before.steps < last.outline.start);
        let (rest, part) = shots.split_at(beyond);
        parts.insert(0, part);
        shots = rest;
    }
    parts
}

/// Writes the numbered lines in two columns and returns their height.
fn legend(c: &mut Canvas, lines: &[&str], place: Area) -> f32 {
    let (width, between) = (place.width / 2.0, 8.0);
    let room = width - GUTTER - MARGIN;
    let height = |line: &str| LEGEND.lines(line, room).len() as f32 * LEGEND.line() + between;
    let all: f32 = lines.iter().map(|it| height(it)).sum();
    let mut heights = [0.0_f32; 2];
    for (nth, line) in lines.iter().enumerate() {
        let column = usize::from(heights[1] > 0.0 || heights[0] + height(line) / 2.0 > all / 2.0);
        let (x, y) = (place.x + width * column as f32, place.y + heights[column]);
        number(c, nth + 1, (x, y + LEGEND.line() / 2.0));
        heights[column] += LEGEND.write(c, line, area(x + GUTTER, y, room, 0.0)) + between;
    }
    heights[0].max(heights[1])
}

/// Draws the number of a move in the gutter that begins at `x`.
fn number(c: &mut Canvas, number: usize, (x, y): (f32, f32)) {
    let center = point(x + GUTTER / 2.0, y);
    c.circle(center, 13.0, "fill-ink");
    c.centered(center, &number.to_string(), bold(15.0), "text-reverse");
}
