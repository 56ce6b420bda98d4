//! `zablab explore`: computes a failure map on all cores, or searches for a failure.

mod json;
mod program;
pub mod table;

use std::path::Path;
use std::sync::Arc;

use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use rayon::prelude::*;
use zablab_core::base::{Lang, Text};
use zablab_core::lab::explore::figure::{self, Labels};
use zablab_core::lab::explore::{
    Explorer, MapError, MapRun, MapView, Outcome, SEARCH_BUDGET, Wording,
};
use zablab_core::lab::lesson::Lesson;
use zablab_core::scenario::error::nearest;
use zablab_core::scenario::runner::under_profile;
use zablab_core::view::figure::Style;
use zablab_core::view::text::Notation;

use self::json::{CellInMap, CellJson, MapJson, SearchJson};
use crate::args::ExploreOptions;
use crate::boot;
use crate::figure::STYLE;
use crate::lesson::bundled;
use crate::lesson::file::{LessonPaths, is_markdown};
use crate::output::file::Target;
use crate::output::{self, CliError};

/// The number of runs that are handed to the cores at once. It is fixed, so that no result depends on the number of cores.
const BATCH: usize = 128;

/// Returns true if no run broke a guarantee, or with `--program`, if every cell holds.
pub fn run(options: &ExploreOptions) -> Result<bool, CliError> {
    let target = |out| {
        Target::named(
            out,
            options.path.as_slice(),
            "name another file after --out",
        )
    };
    let out = options.out.as_deref().map(target).transpose()?;
    let (Some(given), []) = (&options.path, &*options.program) else {
        return program::run(options, out.as_ref());
    };
    let (mut path, mut lesson) = (given.clone(), None);
    if path.is_dir() {
        path.push("run.zab");
        if !path.is_file() {
            return Err(wrong(given, "a map is made of one script; name its file"));
        }
    } else if let Some(bundled) = bundled::find(&path)? {
        lesson = Some(bundled.lesson());
    } else if is_markdown(&path) {
        let paths = LessonPaths::of(&path);
        (path, lesson) = (paths.lesson().to_owned(), Some(paths.read()?));
    }
    let mut explorer = explorer(&path, lesson.as_ref(), options)?;
    let lesson = lesson.unwrap_or_default();
    finish(&mut explorer);
    match explorer.error() {
        Some(MapError::Script(error)) => Err(output::bad_script(&path, error)),
        Some(error) => Err(wrong(&path, error.text().get(options.lang))),
        None if options.find => lesson.with_notation(Notation::Script, |wording| {
            print_search(&explorer, wording, options)
        }),
        None => lesson.with_notation(Notation::Script, |wording| {
            print_map(&explorer, wording, options, out.as_ref())
        }),
    }
}

fn wrong(path: &Path, why: &str) -> CliError {
    CliError::Input(format!("{}: {why}", path.display()))
}

fn explorer(
    path: &Path,
    lesson: Option<&Lesson>,
    options: &ExploreOptions,
) -> Result<Explorer, CliError> {
    let (mut program, base, compare) = match &options.chapter {
        None => (output::read_script(path)?.program, Default::default(), None),
        Some(id) => {
            let why = format!(
                "no chapter {id:?} has a valid map block; check its id, or use --from and --to"
            );
            let block = lesson
                .and_then(|lesson| lesson.map_at(id))
                .ok_or_else(|| wrong(path, &why))?
                .clone();
            (block.program, block.request, block.compare)
        }
    };
    if let Some(profile) = options.profile {
        program = program.with_config(Arc::new(under_profile(&program.config(), profile)));
    }
    let images = boot::images_of(path, &program)?;
    let mut explorer = match lesson {
        Some(_) => Explorer::of_lesson(&program, images, options.request(base)),
        None => Explorer::new(&program, images, options.request(base)),
    };
    explorer.compare(options.compare.as_deref().or(compare.as_deref()));
    explorer.repeat(options.repeat);
    let budget = options.budget.unwrap_or(SEARCH_BUDGET);
    if options.find && options.fault.is_some() {
        explorer.search_with_own_fault(budget);
    } else if options.find {
        explorer.search(budget);
    }
    Ok(explorer)
}

fn finish(explorer: &mut Explorer) {
    let bar = progress_bar("runs", 0);
    // After a search, the explorer would go on with the map, which is not printed then.
    while explorer.is_busy() && explorer.found(&Wording::default()).is_none() {
        let (done, planned) = explorer.progress();
        bar.set_length(planned as u64);
        bar.set_position(done as u64);
        explorer.advance_with(BATCH, &|jobs| jobs.par_iter().map(|it| it.run()).collect());
    }
}

/// A bar that is drawn only if standard error is a terminal, and disappears when it is dropped.
fn progress_bar(unit: &'static str, length: usize) -> ProgressBar {
    let style = ProgressStyle::with_template("[{bar:24}] {pos} of {len} {msg}");
    ProgressBar::new(length as u64)
        .with_style(style.expect("the template is valid").progress_chars("#."))
        .with_message(unit)
        .with_finish(ProgressFinish::AndClear)
}

fn print_map(
    explorer: &Explorer,
    wording: &Wording<'_>,
    options: &ExploreOptions,
    out: Option<&Target>,
) -> Result<bool, CliError> {
    let map = explorer.view(wording).expect("it ended without an error");
    let (compared, lang) = (explorer.compared(), options.lang);
    let names = explorer.outcome_names(wording);
    let chosen = options
        .cell
        .as_ref()
        .map(|it| find_cell(&map, it))
        .transpose()?;
    if let Some(out) = out {
        let (title, labels) = (
            figure::title(&map, compared),
            Labels::of_script(&map, &names),
        );
        let svg = figure::labelled_svg(&map, title, &labels, lang, Style::of(STYLE));
        out.write(svg.text)?;
    }
    let replay = |place: CellInMap<'_>| {
        let run = explorer.run(&place.row.key, place.event, wording);
        run.expect("the keys are those of the map")
    };
    if options.json {
        let places = chosen.map_or_else(|| CellInMap::all(&map), |it| vec![it]);
        let bar = progress_bar("scripts", places.len());
        let cells = places.into_par_iter().inspect(move |_| bar.inc(1));
        let cells = cells.map(|it| CellJson::of(it, replay(it), lang)).collect();
        output::print_json(&MapJson::of(&map, explorer, cells, lang))?;
    } else if let Some(place) = chosen {
        output::print(&with_comment(&replay(place), lang))?;
    } else {
        output::print(&table::text(&map, explorer, &names, lang))?;
    }
    Ok(match chosen {
        Some(place) => {
            place.cell.outcome != Outcome::Lost
                && place.cell.broken.is_empty()
                && map.broken_anyway.is_empty()
        }
        None => !explorer.broke_a_guarantee(),
    })
}

fn find_cell<'a>(
    map: &'a MapView,
    (row, event): &(String, String),
) -> Result<CellInMap<'a>, CliError> {
    let mut places = CellInMap::all(map);
    places.retain(|it| it.row.key.eq_ignore_ascii_case(row));
    if let Some(place) = places
        .iter()
        .find(|it| it.event.eq_ignore_ascii_case(event))
    {
        return Ok(*place);
    }
    let why = if places.is_empty() {
        let all = Text::list(map.rows.iter().map(|it| &it.key)).en;
        format!("{row:?} does not fail in this map; choose one of {all}")
    } else if let Some(meant) = nearest(event, places.iter().map(|it| it.event)) {
        format!("there is no event {event:?}; did you mean {meant:?}?")
    } else {
        format!("there is no event {event:?}; without --cell, each line of the map ends with one")
    };
    Err(CliError::Input(format!("zablab explore: --cell: {why}")))
}

fn print_search(
    explorer: &Explorer,
    wording: &Wording<'_>,
    options: &ExploreOptions,
) -> Result<bool, CliError> {
    let found = explorer.found(wording).expect("it ended without an error");
    let summary = found.summary.get(options.lang);
    match &found.failure {
        _ if options.json => output::print_json(&SearchJson::of(found, options.lang))?,
        Some(run) => {
            output::print(&(table::wrapped(summary, "# ") + &with_comment(run, options.lang)))?
        }
        None => output::print(&table::wrapped(summary, ""))?,
    }
    Ok(!explorer.broke_a_guarantee())
}

/// The sentences are a comment, so that the output can be saved and played.
fn with_comment(run: &MapRun, lang: Lang) -> String {
    table::wrapped(&json::sentence(run, lang), "# ") + &run.script
}
