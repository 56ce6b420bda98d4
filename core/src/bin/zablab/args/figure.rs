//! The options of `figure`.

use std::path::{Path, PathBuf};

use clap::{ArgAction, Args};
use zablab_core::base::Lang;
use zablab_core::view::stage::StageLayout;

use super::values;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FigureKind {
    /// A still picture of the servers and clients at one moment.
    Moment,
    /// A sequence chart of the events that lead up to the chosen moment.
    Chart,
    /// An animation of the events that lead up to the chosen moment.
    Animation,
}

#[derive(Debug, Args)]
pub struct FigureOptions {
    /// A lesson, the id of a bundled one, or a script
    #[arg(value_name = "FILE|ID")]
    pub source: PathBuf,
    /// The file to write
    #[arg(long, value_name = "FILE.svg")]
    pub out: PathBuf,
    /// A beat, an episode or a phase (failover, commit#2), or 3.2s, t=14, commit:1.3, crash:S1
    /// (default: the last beat)
    #[arg(long, value_name = "MOMENT")]
    pub at: Option<String>,
    /// Draw the moves up to that moment as a numbered sequence chart
    #[arg(long)]
    chart: bool,
    /// Draw those moves as an animation
    #[arg(long)]
    animate: bool,
    /// Where the moves begin (default: the beat before)
    #[arg(long, value_name = "MOMENT")]
    pub from: Option<String>,
    /// The view to draw (default: that of the lesson or the script)
    #[arg(long, value_name = "VIEW", value_parser = values::layout(), ignore_case = true)]
    layout: Option<StageLayout>,
    /// The server of the storage view; it implies --layout storage
    #[arg(long, value_name = "N", value_parser = values::storage_of)]
    server: Option<StageLayout>,
    /// The language: en or zh-CN
    #[arg(long, default_value = "en", value_parser = values::lang)]
    pub lang: Lang,
    /// Use greys instead of colours
    #[arg(long = "grey")]
    pub is_grey: bool,
    /// Leave out the title and the text
    #[arg(long = "no-caption", action = ArgAction::SetFalse)]
    pub has_caption: bool,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

impl FigureOptions {
    pub fn layout(&self) -> Option<StageLayout> {
        self.server.or(self.layout)
    }

    pub fn kind(&self) -> FigureKind {
        if self.animate {
            FigureKind::Animation
        } else if self.chart || self.from.is_some() {
            FigureKind::Chart
        } else {
            FigureKind::Moment
        }
    }

    pub(super) fn check(&self) -> Result<(), &'static str> {
        check_svg_name(&self.out)?;
        if self.chart && self.animate {
            Err("choose one of --chart and --animate")
        } else if self.server.is_some() && self.layout.is_some_and(|it| !it.is_storage()) {
            Err("only the storage view shows one server; leave out --server or --layout")
        } else if self.kind() == FigureKind::Chart
            && self.layout().is_some_and(|it| it != StageLayout::Messages)
        {
            Err("a chart shows the messages; for another --layout, use --animate or only --at")
        } else {
            Ok(())
        }
    }
}

pub(super) fn check_svg_name(out: &Path) -> Result<(), &'static str> {
    match out.extension() {
        Some(it) if it.eq_ignore_ascii_case("svg") => Ok(()),
        _ => Err(
            "it writes SVG, so --out must end in .svg; `rsvg-convert x.svg -o x.png` makes a PNG of that",
        ),
    }
}
