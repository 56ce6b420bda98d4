//! Turns the SVG markup of the stage into a standalone file: classes become attributes, and whatever only the page needs is
//! removed.
//!
//! The parser is minimal, because the markup comes from the stage and all its text is escaped.
//! Every `<` begins a tag, and every `"` belongs to an attribute.

use super::style::StyledElement;
use super::value::plain;
use super::{Figure, Svg};
use crate::stage::definitions;
use crate::stage::layout::geometry::Coarse;
use crate::stage::svg::Escaped;

/// Overrides the CSS variable for the background, so that a figure is white even if the page is tinted.
const ON_PAPER: (&str, &str) = ("--paper", "var(--panel)");
/// The fonts for `·` and `…`. A system without Arial may fall back to a Chinese font, in which the
/// dot of a zxid is as wide as a whole character.
const NARROW: &str = "Arial,DejaVu Sans";

const DOTS: [char; 2] = ['·', '…'];

type Attributes<'a> = Vec<(&'a str, String)>;

impl Figure {
    /// Wraps a picture into a complete SVG file. A screen reader reads `description` after the
    /// title.
    pub fn file(&self, size: (f32, f32), description: &str, body: &str) -> Svg {
        let (width, height) = (size.0.ceil() as u32, size.1.ceil() as u32);
        // Browsers trim the space around Chinese punctuation and other viewers do not, so trimming
        // is turned off.
        let markup = format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}" xml:lang="{}" style="text-spacing-trim:space-all" role="img" class="stage"><title>{}</title><desc>{}</desc>{}<rect width="{width}" height="{height}" class="fill-paper"/>{body}</svg>"#,
            self.lang.tag(),
            Escaped(self.title.get(self.lang)),
            Escaped(description),
            definitions(),
        );
        Svg {
            text: self.with_attributes(&markup) + "\n",
            size: (width, height),
        }
    }

    fn with_attributes(&self, markup: &str) -> String {
        let mut out = String::with_capacity(markup.len() * 2);
        // `path` is the stack of open elements. For each of them, `scopes` records how long `variables` was when the element
        // opened, so that the element's CSS variables can be dropped when it closes.
        let (mut path, mut scopes) = (Vec::<StyledElement>::new(), Vec::new());
        let mut variables: Vec<(&str, &str)> = Vec::new();
        for (tag, text) in markup.split('<').filter_map(|it| it.split_once('>')) {
            let (is_end, is_empty) = (tag.starts_with('/'), tag.ends_with('/'));
            if is_end {
                out.extend(["<", tag, ">", text]);
            } else {
                let (element, mut attributes) = read(tag.trim_end_matches('/'));
                let name = element.tag.clone();
                // On the page, the style sheet preserves spaces in values. A file needs an
                // attribute for that.
                // LibreOffice also needs it for the spaces around a `<tspan>`.
                let has_outer_space = text.split(DOTS).any(|piece| piece.trim() != piece);
                if element.tag == "text" && (text.contains("  ") || has_outer_space) {
                    attributes.push(("xml:space", "preserve".to_owned()));
                }
                path.push(element);
                scopes.push(variables.len());
                let declared = self.style.declared(&path);
                variables.extend(declared.iter().filter(|(name, _)| name.starts_with("--")));
                variables.extend((path.len() == 1).then_some(ON_PAPER));
                let mut attributes = self.painted(attributes, &declared, &variables);
                if name == "text" {
                    write_halo(&mut out, &mut attributes, text);
                }
                begin_tag(&mut out, &name, &attributes);
                out.push_str(if is_empty { "/>" } else { ">" });
                if name == "text" {
                    write_label(&mut out, &attributes, text);
                } else {
                    out.push_str(text);
                }
            }
            if is_end || is_empty {
                path.pop();
                variables.truncate(scopes.pop().unwrap_or(0));
            }
        }
        out
    }

    /// Merges the style sheet declarations for an element into its attributes, resolving variables.
    fn painted<'a>(
        &self,
        mut attributes: Attributes<'a>,
        declared: &[(&'a str, &str)],
        variables: &[(&str, &str)],
    ) -> Attributes<'a> {
        for (name, value) in &mut attributes {
            if value.starts_with("var(") {
                *value = plain((name, value), variables, self.is_grey).unwrap_or_default();
            }
        }
        for (name, value) in declared.iter().filter(|(name, _)| !name.starts_with("--")) {
            attributes.retain(|(it, _)| it != name);
            let value = plain((name, value), variables, self.is_grey);
            attributes.extend(value.map(|it| (*name, it)));
        }
        attributes
    }
}

/// Writes a start tag without its closing bracket.
fn begin_tag(out: &mut String, tag: &str, attributes: &Attributes<'_>) {
    out.extend(["<", tag]);
    for (name, value) in attributes {
        out.extend([" ", name, "=\"", value, "\""]);
    }
}

/// Moves the stroke of a label to a copy behind it. The page uses `paint-order` for that, but
/// LibreOffice ignores it and would paint the stroke over the letters.
fn write_halo(out: &mut String, attributes: &mut Attributes<'_>, text: &str) {
    if let Some((_, colour)) = attributes.iter().find(|(name, _)| *name == "stroke") {
        let mut halo = attributes.clone();
        halo.retain(|(name, _)| *name != "fill");
        halo.extend([("fill", colour.clone()), ("aria-hidden", "true".to_owned())]);
        begin_tag(out, "text", &halo);
        out.push('>');
        write_label(out, &halo, text);
        out.push_str("</text>");
    }
    attributes.retain(|(name, _)| !name.starts_with("stroke"));
}

fn write_label(out: &mut String, attributes: &Attributes<'_>, text: &str) {
    // LibreOffice aligns each `<tspan>` by itself, so the pieces of a centred label would overlap.
    let may_split = attributes.contains(&("text-anchor", "start".to_owned()));
    for sign in text.chars() {
        if may_split && DOTS.contains(&sign) {
            *out += &format!(r#"<tspan font-family="{NARROW}">{sign}</tspan>"#);
        } else {
            out.push(sign);
        }
    }
}

/// Parses a start tag, given without its angle brackets.
fn read(tag: &str) -> (StyledElement, Attributes<'_>) {
    let (name, mut rest) = tag.split_once(' ').unwrap_or((tag, ""));
    let (mut classes, mut attributes) = (Vec::new(), Vec::new());
    while let Some((name, after)) = rest.split_once("=\"") {
        let (value, after) = after.split_once('"').unwrap_or((after, ""));
        match name.trim() {
            "class" => classes = value.split_whitespace().map(str::to_owned).collect(),
            name if name.starts_with("data-") => {}
            name => attributes.push((name, value.to_owned())),
        }
        rest = after;
    }
    measure_dashes(&mut attributes);
    let tag = name.to_owned();
    (StyledElement { tag, classes }, attributes)
}

/// Removes the `pathLength` attribute, which few SVG viewers support. On a message arrow it equals the real length, so nothing
/// changes. On a circle (a timeout's countdown ring), `stroke-dasharray` is rescaled to real lengths.
fn measure_dashes(attributes: &mut Attributes<'_>) {
    let value = |name: &str| number(&attributes.iter().find(|(it, _)| *it == name)?.1);
    let unit = value("r").zip(value("pathLength"));
    attributes.retain(|(name, _)| *name != "pathLength");
    let dashes = attributes.iter_mut().find(|it| it.0 == "stroke-dasharray");
    if let Some(((radius, length), (_, dashes))) = unit.zip(dashes) {
        let measured = |dash: f32| Coarse(dash / length * radius * std::f32::consts::TAU);
        let all = dashes.split(' ').filter_map(number).map(measured);
        *dashes = all.map(|it| it.to_string()).collect::<Vec<_>>().join(" ");
    }
}

/// Parses a plain decimal number from our own SVG markup. The standard float parser would add its lookup tables to the wasm
/// binary.
pub(super) fn number(text: &str) -> Option<f32> {
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    let digits: i32 = format!("{whole}{part}").parse().ok()?;
    Some(digits as f32 / 10_u32.checked_pow(part.len() as u32)? as f32)
}
