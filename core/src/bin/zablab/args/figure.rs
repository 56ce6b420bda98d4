//! The options of `figure`.

use std::path::PathBuf;

use lexopt::prelude::{Long, Short, Value};
use zablab_core::base::Lang;

use super::{Verb, bad, expected, text};
use crate::output::Failure;

/// What kind of picture is made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FigureKind {
    /// The stage at one moment.
    Moment,
    /// The moves up to it as a sequence chart.
    Chart,
    /// Those moves in motion.
    Animation,
}

/// Options of `figure`.
#[derive(Debug)]
pub struct FigureOptions {
    /// A script, the folder of one, or the id of a built-in scenario.
    pub source: PathBuf,
    /// Where the SVG goes.
    pub out: PathBuf,
    /// What it shows.
    pub kind: FigureKind,
    /// The name of the moment; the end of the run without one.
    pub at: Option<String>,
    /// The name of the moment at which the moves begin.
    pub from: Option<String>,
    /// The language of its words.
    pub lang: Lang,
    /// Greys instead of colours.
    pub is_grey: bool,
    /// With the title and the text.
    pub has_caption: bool,
    /// JSON instead of text.
    pub json: bool,
}

pub(super) fn parse(mut parser: lexopt::Parser) -> Result<Verb, Failure> {
    let (mut source, mut out, mut at, mut from) = (None, None, None, None);
    let (mut charts, mut animates, mut lang) = (false, false, Lang::En);
    let (mut is_grey, mut has_caption, mut json) = (false, true, false);
    while let Some(arg) = parser.next().map_err(bad)? {
        match arg {
            Long("out") => out = Some(PathBuf::from(parser.value().map_err(bad)?)),
            Long("at") => at = Some(text(&mut parser)?),
            Long("from") => from = Some(text(&mut parser)?),
            Long("chart") => charts = true,
            Long("animate") => animates = true,
            Long("lang") => {
                let tag = text(&mut parser)?;
                let unknown = || expected("a language", &tag, &["en", "zh-CN"]);
                lang = Lang::from_tag(&tag).ok_or_else(unknown)?;
            }
            Long("grey" | "gray") => is_grey = true,
            Long("no-caption") => has_caption = false,
            Long("json") => json = true,
            Short('h') | Long("help") => return Ok(Verb::Help),
            Value(value) if source.is_none() => source = Some(PathBuf::from(value)),
            other => return Err(bad(other.unexpected())),
        }
    }
    let wrong = |what: &str| Failure::Input(format!("zablab figure: {what}"));
    let source = source.ok_or_else(|| wrong("which FILE.zab, or which scenario?"))?;
    let out = out.ok_or_else(|| wrong("where to? Add --out FILE.svg"))?;
    if !out
        .extension()
        .is_some_and(|it| it.eq_ignore_ascii_case("svg"))
    {
        return Err(wrong(
            "it writes SVG, so --out must end in .svg; `rsvg-convert x.svg -o x.png` makes a PNG of that",
        ));
    }
    let kind = match (charts, animates) {
        (true, true) => return Err(wrong("choose one of --chart and --animate")),
        (false, true) => FigureKind::Animation,
        (false, false) if from.is_none() => FigureKind::Moment,
        (_, false) => FigureKind::Chart,
    };
    Ok(Verb::Figure(FigureOptions {
        source,
        out,
        kind,
        at,
        from,
        lang,
        is_grey,
        has_caption,
        json,
    }))
}
