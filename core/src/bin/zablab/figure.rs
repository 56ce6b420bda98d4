//! `zablab figure`: saves the stage as an SVG file.

use std::path::Path;

use serde::Serialize;
use zablab_core::base::Lang;
use zablab_core::base::Text;
use zablab_core::lab::scenarios::Scenario;
use zablab_core::lab::{Action, Lab, NoticeKind};
use zablab_core::scenario::decode_lossy;
use zablab_core::scenario::parser::parse_bytes;
use zablab_core::view::figure::{Figure, Style};

use crate::args::{FigureKind, FigureOptions};
use crate::lesson::bundled;
use crate::lesson::file::{LessonPaths, is_markdown};
use crate::output::file::Target;
use crate::output::{self, CliError};

pub const STYLE: &str = concat!(
    include_str!("../../../../static/tokens.css"),
    include_str!("../../../../static/stage.css"),
);

#[derive(Serialize)]
struct FigureJson {
    out: String,
    width: u32,
    height: u32,
    moves: usize,
}

/// Returns true if the expectations of the script held. The figure is written in either case.
pub fn run(options: &FigureOptions) -> Result<bool, CliError> {
    let inputs = std::slice::from_ref(&options.source);
    let target = Target::named(&options.out, inputs, "name another file after --out")?;
    let (mut lab, title, held) = open(&options.source)?;
    let wrong =
        |option: &str, why: &str| CliError::Input(format!("zablab figure: {option}: {why}"));
    let whole = without_questions(&lab, &options.source)?;
    for (option, name) in [("--at", &options.at), ("--from", &options.from)] {
        if let Some(Err(why)) = name.as_deref().map(|it| whole.place_of(it)) {
            return Err(wrong(option, why.get(options.lang)));
        }
    }
    let last = whole.beats().pop().map(|it| format!("beat:{it}"));
    let end = format!("t={}", whole.transport().total);
    if let Some(layout) = options.layout() {
        lab.dispatch(Action::KeepLayout(layout));
        if let Some(server) = layout.server().filter(|_| lab.layout() != layout) {
            let why = format!("the script has no server {server}; name one of its ensemble");
            return Err(wrong("--server", &why));
        }
    }
    if options.kind() == FigureKind::Chart {
        lab = lab.charted();
    }
    lab.dispatch(Action::Go(options.at.clone().or(last).unwrap_or(end)));

    let figure = Figure {
        is_grey: options.is_grey,
        has_caption: options.has_caption,
        ..Figure::new(title, options.lang, Style::of(STYLE))
    };
    let moves = match options.kind() {
        FigureKind::Moment => Ok(Vec::new()),
        _ => lab.moves_since(options.from.as_deref()),
    };
    let moves = moves.map_err(|why| wrong("--from", why.get(options.lang)))?;
    let svg = match options.kind() {
        FigureKind::Moment => Some(figure.still(&lab.present_moment())),
        FigureKind::Chart => figure.chart(&moves),
        FigureKind::Animation => figure.film(&moves).map(|it| it.to_svg()),
    };
    let still = options.lang.pick(
        "Only the second of the two runs moves there. Let the figure begin earlier.",
        "这一段里只有第二次运行有动作。请让图从更早的位置开始。",
    );
    let svg = svg.ok_or_else(|| wrong("--from", still))?;
    let out = options.out.display().to_string();
    target.write(&svg.text)?;
    let (width, height) = svg.size;
    match options.json {
        true => output::print_json(&FigureJson {
            out,
            width,
            height,
            moves: moves.len(),
        })?,
        false => output::print(&match options.lang {
            Lang::En => format!("{out}: {width} by {height} pixels\n"),
            Lang::Zh => format!("{out}: {width} × {height} 像素\n"),
        })?,
    }
    Ok(held)
}

/// The run in which to look up a moment. In a lesson, an open question hides those after it.
pub fn without_questions(lab: &Lab, source: &Path) -> Result<Lab, CliError> {
    match lab.lesson() {
        Some(lesson) => Lab::new(lesson.script()).map_err(|e| output::bad_script(source, &e)),
        None => Ok(lab.clone()),
    }
}

fn open_lesson(paths: &LessonPaths) -> Result<(Lab, Text, bool), CliError> {
    let lesson = std::sync::Arc::new(paths.read()?);
    let place = |line: u32| {
        let line = lesson.line_in_file(line);
        format!("{}:{line}", paths.lesson().display())
    };
    let lab = Lab::open_lesson(lesson.clone());
    let lab = lab.map_err(|e| CliError::Input(format!("{}: {}", place(e.at.line), e.problem)))?;
    let failed = lab.notice().filter(|it| it.kind == NoticeKind::Script);
    if let Some(notice) = &failed {
        eprintln!(
            "{}: {}",
            place(notice.place.map_or(1, |it| it.0)),
            notice.text.en
        );
    }
    Ok((lab, lesson.title().clone(), failed.is_none()))
}

/// Opens a lesson, a script or a bundled scenario. Returns the `Lab` that runs it, its title, and whether its expectations hold.
/// If a script is identical to the script of a bundled lesson, that lesson's texts are used.
pub fn open(source: &Path) -> Result<(Lab, Text, bool), CliError> {
    let built_in =
        |scenario: &Scenario| (Lab::open_story(Some(scenario.id)), scenario.title(), true);
    if !source.is_dir()
        && let Some(scenario) = bundled::find(source)?
    {
        return Ok(built_in(scenario));
    }
    if is_markdown(source) {
        return open_lesson(&LessonPaths::of(source));
    }
    let path = match source.is_dir() {
        true => source.join("scenario.zab"),
        false => source.to_owned(),
    };
    let bytes = output::script_bytes(&path)?;
    parse_bytes(&bytes).map_err(|e| output::bad_script(&path, &e))?;
    let script = decode_lossy(&bytes);
    if let Some(scenario) = Scenario::with_script(&script) {
        return Ok(built_in(scenario));
    }
    let mut lab = Lab::new(&script).map_err(|e| output::bad_script(&path, &e))?;
    let failed = lab.notice().filter(|it| it.kind == NoticeKind::Script);
    if let Some(notice) = &failed {
        let (line, column) = notice.place.unwrap_or((1, 1));
        eprintln!("{}:{line}:{column}: {}", path.display(), notice.text.en);
    }
    let texts = path.with_extension("toml");
    if texts.is_file() {
        eprintln!(
            "{}: not used; for a figure with its texts, run `zablab lesson convert` on the folder",
            texts.display()
        );
    }
    lab.ask_questions(true);
    let stem = source.file_stem().unwrap_or_default().to_string_lossy();
    let title = Text::same(lab.script_title().unwrap_or(&stem));
    Ok((lab, title, failed.is_none()))
}
