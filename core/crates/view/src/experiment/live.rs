//! The strip of "Keep writing", with the number of confirmed writes before it.

use super::sheet::{QUIET, SMALL, Sheet};
use super::strip::{Kind, Mark, Ruler};
use crate::stage::Label;
use crate::stage::layout::geometry::point;
use crate::stage::layout::width::bold;
use crate::stage::svg::TextAnchor;
use crate::telling::live::WriteStrip;
use crate::{Lang, Text};

/// A lower picture has neither totals nor a time axis.
const FULL_HEIGHT: f32 = 54.0;
const TOTALS_WIDTH: f32 = 100.0;

/// The drawing of a [`WriteStrip`].
#[derive(Clone, Debug, PartialEq)]
pub struct LiveStrip {
    /// An `<svg>` in pixels, to be put into an element of the class `stage`.
    pub svg: String,
    pub labels: Vec<Label>,
    /// What a screen reader hears.
    pub name: Text,
}

/// Draws the last 20 seconds of steady writing in a box of this size.
pub fn live_strip(strip: &WriteStrip, size: (u32, u32), lang: Lang) -> LiveStrip {
    let size = (size.0 as f32, size.1 as f32);
    let (mut sheet, is_full) = (Sheet::new(size, lang), size.1 >= FULL_HEIGHT);
    let x = if is_full { TOTALS_WIDTH } else { 8.0 };
    let ruler = Ruler {
        x,
        width: size.0 - x - 8.0,
        duration_ms: WriteStrip::WIDTH_MS as f32,
        lanes: [20.0, 0.0, 0.0, 18.0],
    };
    let (undone, lost) = (strip.undone.total, strip.lost.total);
    let gone = [
        (undone > 0).then(|| {
            (
                text!("{undone} given up", "{undone} 次已放弃"; undone),
                QUIET,
            )
        }),
        (lost > 0).then(|| {
            (
                text!("{lost} lost", "{lost} 次丢失"; lost),
                "text-hue hue-loss",
            )
        }),
    ];
    if is_full {
        let mut y = if undone > 0 && lost > 0 { 7.0 } else { 17.0 };
        let mut write = |text: &str, font, class| {
            sheet.label(point(x - 12.0, y), TextAnchor::End, text, font, class);
            y += 13.5;
        };
        write(&strip.total.to_string(), bold(14.0), "");
        write(text!("confirmed", "次确认").get(lang), SMALL, QUIET);
        for (count, class) in gone.iter().flatten() {
            write(count.get(lang), bold(12.0), class);
        }
        ruler.axis(&mut sheet, 47.0, strip.offset_ms as f32);
    }
    ruler.draw(&mut sheet, &marks(strip, ruler.width, lang), 0.0..38.0);
    let mut name = text!(
        "Confirmed writes in the last 20 seconds: {count}. Outages: {gaps}.",
        "最近 20 秒内确认了 {count} 次写入，中断 {gaps} 次。";
        count = strip.ticks.len(), gaps = strip.gaps.len()
    );
    for (count, _) in gone.iter().flatten() {
        name = text!("{name} {count} in all.", "{name}共 {count}。"; name, count);
    }
    LiveStrip {
        svg: format!("<svg>{}</svg>", sheet.canvas.content()),
        labels: sheet.canvas.labels,
        name,
    }
}

fn marks(strip: &WriteStrip, width: f32, lang: Lang) -> Vec<Mark> {
    let mut marks = Vec::new();
    let mut add = |kind, (start, end): (u64, u64), height, label: &str| {
        marks.push(Mark::new(
            kind,
            start as f32..end as f32,
            height,
            label.to_owned(),
        ));
    };
    // The ticks of writes that are gone are shorter, so that colour is not the only difference.
    for (kind, ticks, height) in [
        (Kind::Ok, &strip.ticks, 0.9),
        (Kind::GivenUpOk, &strip.undone.ticks, 0.4),
        (Kind::LostOk, &strip.lost.ticks, 0.4),
    ] {
        ticks
            .iter()
            .for_each(|at| add(kind, (*at, *at), height, ""));
    }
    for gap in &strip.gaps {
        let long = text!("none for {length}", "中断 {length}"; length = gap.length);
        let room = (gap.span.end - gap.span.start) as f32 / WriteStrip::WIDTH_MS as f32 * width;
        let fits = SMALL.width(long.get(lang)) + 6.0 <= room;
        let label = if fits { &long } else { &gap.length };
        let kind = if gap.is_open {
            Kind::OpenOutage
        } else {
            Kind::Outage
        };
        add(kind, (gap.span.start, gap.span.end), 1.0, label.get(lang));
    }
    for mark in &strip.marks {
        let kind = match mark.kind {
            "leader" => Kind::Leader,
            "repair" => Kind::Repair,
            _ => Kind::Crash,
        };
        add(kind, (mark.at, mark.at), 1.0, mark.label.get(lang));
    }
    marks
}
