//! The positions of the parts of a figure (an exported picture): the title, the drawings of one or two runs, and the text.

use std::rc::Rc;

use super::{Figure, FigureMoment, wrap};
use crate::stage::StageLayout;
use crate::stage::layout::geometry::{Area, Fine, area, point};
use crate::stage::layout::width::{bold, regular};
use crate::stage::svg::{Canvas, Escaped, TextAnchor};
use crate::stage::{Animation, SvgGroup};

pub const MARGIN: f32 = 24.0;
const TITLE: Type = Type(32.0);
const TEXT: Type = Type(23.0);
/// The height of the run's name above each picture when two runs are compared.
const NAME: f32 = 32.0;
/// The size of the picture of a single run. `HALF` is the size of each picture when two runs are shown side by side.
pub(super) const STAGE: (f32, f32) = (1_220.0, 600.0);
const HALF: (f32, f32) = (700.0, 360.0);
const ROW_GAP: f32 = 16.0;

/// A font size for the title and the running text.
#[derive(Clone, Copy)]
pub(super) struct Type(pub(super) f32);

/// The positions that stay the same throughout a figure, even if it is animated.
#[derive(Debug)]
pub(super) struct FigureLayout {
    pub(super) size: (f32, f32),
    stages: Vec<Area>,
    text_top: f32,
}

/// The pictures, title and text of one move, positioned by a `FigureLayout`.
#[derive(Debug)]
pub(super) struct Placed {
    stages: Vec<(Rc<str>, Animation)>,
    head: Rc<str>,
    text: Rc<str>,
}

/// An SVG group, with the transform that moves it to where its run is drawn in the figure.
pub(super) type PlacedGroup = (Rc<str>, SvgGroup);

impl Type {
    pub(super) fn line(self) -> f32 {
        self.0 * 1.4
    }

    /// Wraps a text into lines. It leaves 5% of the width unused, because the text is measured in the page's font, and a viewer
    /// may substitute a slightly wider serif font.
    pub(super) fn lines(self, text: &str, room: f32) -> Vec<&str> {
        wrap::lines(text, regular(self.0), room / 1.05)
    }

    /// Writes a text from the upper left corner of a box and returns its height.
    pub(super) fn write(self, c: &mut Canvas, text: &str, place: Area) -> f32 {
        let lines = self.lines(text, place.width);
        c.write(format_args!(r#"<g font-family="var(--text)">"#));
        for (nth, line) in lines.iter().enumerate() {
            let at = point(place.x, place.y + self.line() * (nth as f32 + 0.5));
            c.text(at, TextAnchor::Start, line, regular(self.0), "");
        }
        c.write(format_args!("</g>"));
        self.line() * lines.len() as f32
    }
}

impl Figure {
    /// Returns `text`, or an empty string if the figure is drawn without a caption.
    pub(super) fn caption<'a>(&self, text: &'a str) -> &'a str {
        if self.has_caption { text } else { "" }
    }

    /// Writes the title of a figure of this width and returns the y at which the picture begins.
    pub fn head(&self, c: &mut Canvas, width: f32) -> f32 {
        let place = area(MARGIN, MARGIN / 2.0, width - 2.0 * MARGIN, 0.0);
        place.y + TITLE.write(c, self.caption(self.title.get(self.lang)), place)
    }
}

impl FigureLayout {
    /// Computes a layout with room for the longest of `texts`.
    pub(super) fn of(figure: &Figure, moments: &[FigureMoment], texts: &[&str]) -> Self {
        let is_pair = moments.iter().any(|it| it.beside.is_some());
        let ((width, height), count, name) = match is_pair {
            false => (STAGE, 1, 0.0),
            true => (HALF, 2, NAME + 12.0),
        };
        // A file cannot scroll, so it is as high as the largest tree or chart needs.
        let shots = moments.iter().flat_map(|it| {
            [&it.shot]
                .into_iter()
                .chain(it.beside.iter().map(|(_, shot)| shot))
        });
        let growing = shots
            .filter(|it| it.layout() != StageLayout::Servers)
            .map(|it| {
                it.animation(width as u32, height as u32, figure.lang)
                    .area()
            });
        let height = growing
            .map(|it| (it.height * width / it.width).ceil())
            .fold(height, f32::max);
        let whole = MARGIN + (width + MARGIN) * count as f32;
        let top = figure.head(&mut Canvas::default(), whole) + name;
        let stage = |nth: usize| area(MARGIN + (width + MARGIN) * nth as f32, top, width, height);
        let text_top = top + height + MARGIN / 2.0;
        let lines = |text: &&str| TEXT.lines(figure.caption(text), whole - 2.0 * MARGIN).len();
        let text = match texts.iter().map(lines).max().unwrap_or(0) {
            0 => 0.0,
            lines => TEXT.line() * lines as f32 + MARGIN / 2.0,
        };
        Self {
            size: (whole, text_top + text),
            stages: (0..count).map(stage).collect(),
            text_top,
        }
    }

    pub(super) fn place(&self, figure: &Figure, moment: &FigureMoment, text: &str) -> Placed {
        let (mut head, mut below) = (Canvas::default(), Canvas::default());
        figure.head(&mut head, self.size.0);
        let names = moment.beside.iter().flat_map(|(names, _)| names);
        for (name, stage) in names.zip(&self.stages) {
            let (at, font) = (point(stage.x, stage.y - NAME / 2.0), bold(19.0));
            let name = font.shortened(stage.width, name.get(figure.lang));
            head.text(at, TextAnchor::Start, &name, font, "");
        }
        let place = area(MARGIN, self.text_top, self.size.0 - 2.0 * MARGIN, 0.0);
        TEXT.write(&mut below, figure.caption(text), place);
        let other = moment.beside.iter().map(|(_, shot)| shot);
        let shots = [&moment.shot].into_iter().chain(other).zip(&self.stages);
        let stages = shots.map(|(shot, place)| {
            let animation = shot.animation(place.width as u32, place.height as u32, figure.lang);
            let scale = Fine(place.width / animation.area().width);
            let transform = format!("translate({}) scale({scale})", point(place.x, place.y));
            (transform.into(), animation)
        });
        Placed {
            stages: stages.collect(),
            head: head.content(),
            text: below.content(),
        }
    }
}

impl Placed {
    pub(super) fn motion_ms(&self) -> u32 {
        let all = self.stages.iter().map(|(_, it)| it.duration_ms());
        all.max().unwrap_or(0)
    }

    /// The SVG groups of the figure at `ms` milliseconds into its animation, in painting order.
    pub(super) fn at(&self, ms: u32) -> Vec<PlacedGroup> {
        let words = [("head", &self.head), ("text", &self.text)].map(|(key, content)| SvgGroup {
            key: key.into(),
            attributes: Vec::new(),
            content: Rc::clone(content),
        });
        let mut parts = words.map(|it| (Rc::from("scale(1)"), it)).to_vec();
        for (transform, animation) in &self.stages {
            let groups = animation.at(ms).groups.into_iter();
            parts.extend(groups.map(|it| (Rc::clone(transform), it)));
        }
        parts
    }
}

/// Puts the rows of a chart below each other, from the top of `place` and in its width. Returns the
/// transform of each row, and the height of all.
pub fn stacked(rows: &[Animation], place: Area) -> (Vec<String>, f32) {
    let (mut transforms, mut y) = (Vec::new(), place.y);
    for own in rows.iter().map(Animation::area) {
        y += if transforms.is_empty() { 0.0 } else { ROW_GAP };
        let (corner, scale) = (point(place.x, y), place.width / own.width);
        transforms.push(format!("translate({corner}) scale({})", Fine(scale)));
        y += own.height * scale;
    }
    (transforms, y - place.y)
}

/// The parts as SVG elements.
pub(super) fn markup(parts: &[PlacedGroup]) -> String {
    let mut svg = String::new();
    for stage in parts.chunk_by(|a, b| a.0 == b.0) {
        svg.extend([r#"<g transform=""#, &stage[0].0, r#"">"#]);
        for (_, group) in stage {
            svg.push_str("<g");
            for (name, value) in &group.attributes {
                svg.push_str(&format!(r#" {name}="{}""#, Escaped(value)));
            }
            svg.extend([">", &group.content, "</g>"]);
        }
        svg.push_str("</g>");
    }
    svg
}
