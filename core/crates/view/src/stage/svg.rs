//! The SVG output: `Picture` is one frame of the animation as a list of `<g>` elements, and `Canvas` builds the markup inside one
//! of them.

use std::fmt::{self, Write};
use std::rc::Rc;

use super::layout::geometry::{Area, Coarse, Fine, Point, area};
use super::layout::width::Font;

/// One frame of the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// The `viewBox` attribute of the picture's `<svg>` element.
    pub view_box: String,
    /// The SVG groups, in the order in which they are painted.
    pub groups: Vec<SvgGroup>,
}

/// One `<g>` element. When it only moves or fades, its attributes change but its content does not.
#[derive(Clone, Debug, PartialEq)]
pub struct SvgGroup {
    /// Unique within a picture, and stable from one picture to the next.
    pub key: Rc<str>,
    /// The attributes of the element as names and values, which are not escaped yet.
    pub attributes: Vec<(&'static str, String)>,
    /// The child elements as SVG markup, with all text escaped.
    pub content: Rc<str>,
}

/// A text in the picture, with its bounding box.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    pub text: String,
    /// The bounding box of the text, or of its background shape if that is opaque.
    pub area: Area,
    /// The font size.
    pub size: f32,
}

impl Picture {
    /// A whole `<svg>`, to be styled by the page that holds it. `label` is its name for a screen reader.
    pub fn to_svg(&self, label: &str) -> String {
        let mut svg = format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" class="stage" viewBox="{}" role="img" aria-label="{}">{}"#,
            self.view_box,
            Escaped(label),
            super::definitions()
        );
        for group in &self.groups {
            svg.push_str("<g");
            for (name, value) in &group.attributes {
                svg.push_str(&format!(r#" {name}="{}""#, Escaped(value)));
            }
            svg.extend([">", &group.content, "</g>"]);
        }
        svg + "</svg>"
    }
}

impl SvgGroup {
    pub(crate) fn with(mut self, name: &'static str, value: impl ToString) -> Self {
        self.attributes.push((name, value.to_string()));
        self
    }

    pub(crate) fn faded(self, opacity: f32) -> Self {
        match opacity < 0.99 {
            true => self.with("opacity", Fine(opacity.max(0.0))),
            false => self,
        }
    }
}

/// Whether a text starts at, is centred on or ends at its position, like SVG's `text-anchor`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextAnchor {
    Start,
    Middle,
    End,
}

/// A buffer of SVG elements.
#[derive(Debug, Default)]
pub struct Canvas {
    svg: String,
    pub(crate) labels: Vec<Label>,
}

impl Canvas {
    pub fn content(&self) -> Rc<str> {
        Rc::from(&*self.svg)
    }

    pub(crate) fn write(&mut self, markup: fmt::Arguments<'_>) {
        // Writing to a `String` cannot fail.
        let _ = self.svg.write_fmt(markup);
    }

    pub fn rect(&mut self, area: Area, radius: f32, class: &str) {
        let [x, y, width, height, radius] = [
            area.x,
            area.y,
            area.width.max(0.0),
            area.height.max(0.0),
            radius,
        ]
        .map(Coarse);
        self.write(format_args!(
            r#"<rect x="{x}" y="{y}" width="{width}" height="{height}" rx="{radius}" class="{class}"/>"#
        ));
    }

    pub(crate) fn ellipse(&mut self, center: Point, (across, down): (f32, f32), class: &str) {
        let [x, y, across, down] = [center.x, center.y, across, down].map(Coarse);
        self.write(format_args!(
            r#"<ellipse cx="{x}" cy="{y}" rx="{across}" ry="{down}" class="{class}"/>"#
        ));
    }

    pub fn circle(&mut self, center: Point, radius: f32, class: &str) {
        self.ellipse(center, (radius, radius), class);
    }

    pub(crate) fn path(&mut self, data: &dyn fmt::Display, class: &str) {
        self.write(format_args!(r#"<path d="{data}" class="{class}"/>"#));
    }

    /// Straight lines through the points.
    pub fn line(&mut self, points: &[Point], class: &str) {
        let pieces: Vec<String> = points.iter().map(Point::to_string).collect();
        self.path(&format_args!("M{}", pieces.join("L")), class);
    }

    /// Draws an icon at `center` with this size. `markup` is designed for a box of 24 units around
    /// the origin.
    pub fn icon(&mut self, markup: &str, center: Point, size: f32, class: &str) {
        let scale = Fine(size / 24.0);
        self.write(format_args!(
            r#"<g transform="translate({center}) scale({scale})" class="{class}">{markup}</g>"#
        ));
    }

    /// Draws a line of text that is vertically centered on `at`.
    pub fn text(&mut self, at: Point, anchor: TextAnchor, text: &str, font: Font, class: &str) {
        if text.is_empty() {
            return;
        }
        let width = font.width(text);
        let (word, left) = match anchor {
            TextAnchor::Start => ("start", at.x),
            TextAnchor::Middle => ("middle", at.x - width / 2.0),
            TextAnchor::End => ("end", at.x - width),
        };
        let [x, y, size] = [at.x, at.y + font.size * 0.35, font.size].map(Coarse);
        let weight = if font.is_bold { "text-bold " } else { "" };
        self.write(format_args!(
            r#"<text x="{x}" y="{y}" font-size="{size}" text-anchor="{word}" class="{weight}{class}">{}</text>"#,
            Escaped(text)
        ));
        self.labels.push(Label {
            text: text.to_owned(),
            area: area(left, at.y - font.size / 2.0, width, font.size),
            size: font.size,
        });
    }

    pub fn centered(&mut self, at: Point, text: &str, font: Font, class: &str) {
        self.text(at, TextAnchor::Middle, text, font, class);
    }

    /// Draws a line of text that is rotated to read from bottom to top.
    pub(crate) fn upright(&mut self, center: Point, text: &str, font: Font, class: &str) {
        self.write(format_args!(r#"<g transform="rotate(-90 {center})">"#));
        self.centered(center, text, font, class);
        self.write(format_args!("</g>"));
        if let Some(label) = self.labels.last_mut().filter(|_| !text.is_empty()) {
            label.area = Area::around(center, label.area.height, label.area.width);
        }
    }
}

/// Escapes text for SVG content and attributes. Control characters are replaced, because XML does
/// not allow them.
pub(crate) struct Escaped<'a>(pub(crate) &'a str);

impl fmt::Display for Escaped<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.chars().try_for_each(|c| match c {
            '&' => f.write_str("&amp;"),
            '<' => f.write_str("&lt;"),
            '>' => f.write_str("&gt;"),
            '"' => f.write_str("&quot;"),
            _ if c.is_control() || c == '\u{fffe}' || c == '\u{ffff}' => f.write_char('\u{fffd}'),
            _ => f.write_char(c),
        })
    }
}
