//! A canvas on which no label covers another, with what plots and strips both need: legends,
//! hatching and the numbers of an axis.

use crate::stage::layout::geometry::{Area, Fine, Point, area, point};
use crate::stage::layout::width::{Font, regular};
use crate::stage::svg::{Canvas, TextAnchor};
use crate::{Lang, Text};

pub(super) const SMALL: Font = regular(12.0);
pub(super) const LEGEND_LINE: f32 = 17.0;
pub(super) const QUIET: &str = "text-quiet";
/// The sign of a failed run.
pub(super) const HOLLOW: &str = r#"<circle r="7" class="plot-hollow"/>"#;

/// An entry of a legend: an icon in a box of 24 units, its class, and what it means.
pub(super) type Key = (&'static str, &'static str, Text);

pub(super) struct Sheet {
    pub(super) canvas: Canvas,
    pub(super) lang: Lang,
    pub(super) size: (f32, f32),
    /// The places of labels and icons.
    taken: Vec<Area>,
}

impl Sheet {
    pub(super) fn new(size: (f32, f32), lang: Lang) -> Self {
        Self {
            canvas: Canvas::default(),
            lang,
            size,
            taken: Vec::new(),
        }
    }

    /// Takes `place`, unless it leaves the sheet or something is there already.
    pub(super) fn take(&mut self, place: Area) -> bool {
        let is_free = place.x >= 0.0
            && place.y >= 0.0
            && place.right() <= self.size.0
            && place.bottom() <= self.size.1
            && !self.taken.iter().any(|it| it.overlaps(place));
        self.taken.extend(is_free.then_some(place));
        is_free
    }

    /// Writes a line of text if its place is free, and returns whether it did.
    pub(super) fn label(
        &mut self,
        at: Point,
        anchor: TextAnchor,
        text: &str,
        font: Font,
        class: &str,
    ) -> bool {
        let width = font.width(text);
        let x = match anchor {
            TextAnchor::Start => at.x,
            TextAnchor::Middle => at.x - width / 2.0,
            TextAnchor::End => at.x - width,
        };
        let is_free =
            !text.is_empty() && self.take(area(x, at.y - font.size / 2.0, width, font.size));
        if is_free {
            self.canvas.text(at, anchor, text, font, class);
        }
        is_free
    }

    /// Like [`Self::label`], for a text that starts at `at` and is cut off after `room`.
    pub(super) fn heading(&mut self, at: Point, room: f32, text: &Text, font: Font) {
        let text = font.shortened(room, text.get(self.lang));
        self.label(at, TextAnchor::Start, &text, font, "");
    }

    /// Begins a group, which lasts until [`Self::end`].
    pub(super) fn begin(&mut self, class: &str, attributes: &str) {
        self.canvas
            .write(format_args!(r#"<g class="{class}" {attributes}>"#));
    }

    /// Begins a group whose press chooses this run.
    pub(super) fn begin_run(&mut self, kind: &str, value: usize, run: usize) {
        let data = format!(r#"data-kind="{kind}" data-value="{value}" data-run="{run}""#);
        self.begin("plot-press", &data);
    }

    pub(super) fn end(&mut self) {
        self.canvas.write(format_args!("</g>"));
    }

    /// Hatches with lines, because a pattern would need definitions wherever the picture is used.
    pub(super) fn hatch(&mut self, place: Area, step: f32, class: &str) {
        let (mut path, mut reach) = (String::new(), step / 2.0);
        while reach < place.width + place.height {
            let (down, across) = (reach.min(place.height), reach.min(place.width));
            let from = point(place.x + reach - down, place.y + down);
            let to = point(place.x + across, place.y + reach - across);
            path += &format!("M{from}L{to}");
            reach += step;
        }
        self.canvas.path(&path, class);
    }

    pub(super) fn key_width(&self, key: &Key) -> f32 {
        28.0 + SMALL.width(key.2.get(self.lang))
    }

    /// Writes an entry of a legend that starts at `at`.
    pub(super) fn key(&mut self, at: Point, (icon, class, name): &Key) {
        let (start, name) = (point(at.x + 17.0, at.y), name.get(self.lang));
        if self.label(start, TextAnchor::Start, name, SMALL, QUIET) {
            self.canvas.icon(icon, point(at.x + 6.5, at.y), 13.0, class);
        }
    }
}

/// A number of an axis, without zeros at its end.
pub(super) fn number(value: f32) -> String {
    let text = Fine(value).to_string();
    match text.contains('.') {
        true => text.trim_end_matches('0').to_owned(),
        false => text,
    }
}

/// The smallest number from `least` on that is one of `digits` times a power of ten, and the index
/// of that digit.
pub(super) fn round_up(least: f32, digits: &[f32]) -> (f32, usize) {
    let mut power = 0.01;
    loop {
        // The tolerance keeps a value that is round already, such as 0.3.
        let found = digits.iter().position(|it| it * power >= least * 0.9999);
        if found.is_some() || power > 1e12 {
            let index = found.unwrap_or(0);
            return (digits[index] * power, index);
        }
        power *= 10.0;
    }
}
